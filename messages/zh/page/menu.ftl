# en: 0cb9aff7
actions = 操作
# en: 4161df93
moreActions = 更多操作
# en: ec2d0fb2
doesNotExist = 它在当前时刻不存在。请跳到它存在的时刻。
# en: 602bbac5
needsEngine = 引擎加载完成后会显示详情。
# en: 45aac10d
connections = 连接
# en: 232e8e27
connectionWith = 与 { NODE($node) }
# en: 4e2c0301
connection = { NODE($from) } 与 { NODE($to) } 之间
# en: 71a241d2
appliesOnlyTo = 仅 { CAPITAL_NODE($nodes) }
# en: a8c416b6
selectMore =
    .label = 同时选择其他项
    .help = 下一个操作将作用于所有选中项。
# en: 8a8c9179
chooseMore = 现在选择其他项。
# en: 011d9f06
actOnAll = 操作所有选中项
# en: 4925f8bf
clearSelection = 清除选择
# en: 8e66cf4e
nothingToDo = 此项没有可用的操作。
# en: 73f26e91
back = 返回
# en: 93c90ab5
storyLine = 故事语句：
# en: 58eee8a5
options = 更多选项
# en: 64ab53d1
optionsOf = “{ $action }”的选项
# en: da0a8ed5
presets = 常用值
# en: 4da7b710
brokers = Broker
# en: 25c04eb4
direction = 方向
# en: 5ad658e4
directions =
    .both = 双向
    .there = { $from } → { $to }
    .back = { $to } → { $from }
# en: b20d8a6d
traffic = 流量
# en: 6862baf9
allTraffic = 所有流量
# en: 6c25494e
addMember =
    .label = 添加消费组成员
    .help = 消费组的成员共同分担分区。
# en: 16d7604c
addTransactionalProducer =
    .label = 添加事务生产者
    .help = 发送记录，然后提交或中止。
# en: 3f2790b3
controllersLabel = 控制器（会重新运行故事）
# en: 09d59f17
quorum = { $combined ->
    [true] { $count } 个，合并部署
   *[false] { $count }
}
# en: 861f14f7
electionHelp =
    .preferred = 分配列表中的第一个副本重新成为 Leader。
    .unclean = 没有 Leader 时，任何存活的副本都可以担任。可能丢失记录。
# en: 584871bf
allItsConnections = 它的所有连接
# en: f61faecf
allConnectionsOf = { NODE($node) } 的所有连接
# en: 66c70f5d
fields =
    .by = 额外延迟
    .bandwidth-rate = 每秒字节数
    .bandwidth-only = 仅限制
    .capacity-size = 磁盘容量
    .split-side = 一侧
    .split-other = 另一侧
    .size = 每个值的大小
    .throttle = 限流
    .consume-by = 消费者
    .consume-from = 起始位置
    .create-partitions-count = 新的分区数
    .groups-reset-offsets-of = 主题或分区
    .transaction-copy-of = 消费者
    .transaction-copy-to = 目标主题
    .per-second = 每秒记录数
    .below = 删除此偏移量之前
    .max = 时限
    .wait = 等待
    .to = 新偏移量
    .name = 名称
    .key = 键
    .value = 值
    .count = 数量
    .headers = 消息头
    .partition = 分区
    .partitions = 分区数
    .assignment = 分配列表
    .replicas = 副本
    .replication-factor = 副本因子
    .group = 消费组
    .from = 来自
# en: 4e388d6b
sections =
    .cluster = 集群 { $name }
    .topic = 主题 { $name }
    .partition = 分区 { $name }
    .producer = 生产者 { $name }
    .consumer = 消费者 { $name }
    .group = 消费组 { $name }
    .rack = 机架 { $name }
# en: f2991645
quorumSection = 仲裁组
