brokers = Broker
topics = 主题
id = Id
rack = 机架
name = 名称
partitions = 分区数
copies = 副本数
minIsr = 最小 ISR
moreTopics = 另有 { $count } 个主题未列出。
addBroker = 添加 Broker
addTopic = 添加主题
remove = 移除 { $what }
fieldLabel = { $what } 的{ $field }
idTaken = 另一个 Broker 已使用此 ID。
quorumSize = { $combined ->
    [true] { $count } 个控制器，与 Broker 合并部署
   *[false] { $count } 个控制器
}
asPasted = 按粘贴内容，或一个永不故障的控制器
done = 完成
