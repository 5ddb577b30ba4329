nothingToAsk = 选择一条记录、一个副本或一个等待中的请求来提问。
askAboutHighWatermark = 询问高水位
otherQuestions = 其他问题
rootCause = 根本原因
stepsBetween = 中间 { $count } 步
moreBranches = 另有 { $count } 个
allCausesApply = 以下同时成立：
