# en: 4da7b710
brokers = Broker
# en: 9111ab2a
topics = 主题
# en: 17435ddf
id = Id
# en: 9d76d864
rack = 机架
# en: 159c89f6
name = 名称
# en: 0413b6c3
partitions = 分区数
# en: 6486b3fc
copies = 副本数
# en: 2343a1ec
minIsr = 最小 ISR
# en: 5fd948ce
moreTopics = 另有 { $count } 个主题未列出。
# en: 8efe2247
addBroker = 添加 Broker
# en: 93ed2284
addTopic = 添加主题
# en: da8c22fb
remove = 移除 { $what }
# en: b789aeb8
fieldLabel = { $what } 的{ $field }
# en: bbd53644
idTaken = 另一个 Broker 已使用此 ID。
# en: d2cafa66
quorumSize = { $combined ->
    [true] { $count } 个控制器，与 Broker 合并部署
   *[false] { $count } 个控制器
}
# en: f163b206
asPasted = 按粘贴内容，或一个永不故障的控制器
# en: 40bdbe75
done = 完成
