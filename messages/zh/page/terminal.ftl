# en: 9b154b44
command = Kafka 命令
# en: 861cafb0
placeholder = 输入或粘贴 Kafka 命令
# en: 188656b5
record = 要发送的记录
# en: 92c89fbb
recordPlaceholder = 每行一条记录
# en: fde4a057
run = 运行
# en: 24699509
send = 发送
# en: f4a1cabd
stop = 停止
# en: 917902c0
suggestions = 建议
# en: ec65cecd
transcript = 命令及其输出
# en: a2402435
runningOutput = { $command } 的输出
# en: 10f1f2de
waitingForRecords = 正在等待记录。其间可以继续输入命令。
# en: f8b9ff5b
failed = 失败
# en: d611c8a7
notInEffect = 已撤销，或晚于当前时刻
# en: a3582644
save = 保存
# en: 3c541901
saveAndRun = 保存并运行
# en: d12df616
cancel = 取消
# en: e7150a0b
earlierLines = 前面 { $count } 行未显示。可用 grep 或 head 缩小输出。
# en: f67d1b4f
stopped = 已停止。这一行没有改变任何内容，其后各行未运行。
