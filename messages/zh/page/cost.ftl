# en: 6b884631
latencyTitle = 从 send() 到收到响应
# en: 66e338eb
latencyColumns =
    .acks = acks
    .records = 记录数
    .shortest = 最短
    .median = 中位数
    .longest = 最长
# en: 93bc0e94
latencyNote = 自故事开始起统计。acks=0 时，记录一发出就算完成。
# en: 16ffe0e6
noLatencies = 故事开始以来还没有记录得到确认。
# en: aef0242e
bytesTitle = 记录批次（字节）
# en: 19fdab6c
byteColumns =
    .broker = Broker
    .onDisk = 已存储
    .flushed = 已刷盘
    .fromProducers = 生产
    .fromLeaders = 复制流入
    .toFollowers = 复制流出
    .toConsumers = 消费
# en: 59a66ce0
bytesNote = “已存储”和“已刷盘”是当前大小，其他各列自故事开始起累计。不含协议开销。
# en: 0cb0e66a
replicaSizes = 各副本的大小
# en: 3af4cfc0
sizeColumns =
    .partition = 分区
    .broker = Broker
    .bytes = 字节
    .flushed = 已刷盘
# en: ef5e5081
moreReplicas = + { $count } 个副本
