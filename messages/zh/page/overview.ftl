# en: ceffba54
find = 查找分区
# en: 442c680b
onlyTroubled = 只看异常的
# en: 6256165d
pageRange = { $first }–{ $last } / { $total }
# en: 9b32de3a
previous = 上一页分区
# en: 816934ec
next = 下一页分区
# en: 3802e15c
inSync = { $count }/{ $of } 同步
# en: b12004bf
partitionCount = { $count } 个分区
# en: c1ec8ad6
troubled =
    .noLeader = { $count } 无 Leader
    .underMinIsr = { $count } 低于最小 ISR
    .underReplicated = { $count } 副本不足
    .waiting = { $count } 有写入在等待
# en: 54c60b49
label = 整个集群：每个 Broker 及其分区
# en: 765667e1
wholeCluster = ‹ 整个集群
# en: d041ef04
holds = 分区数：{ $count }
# en: f81e3ff2
morePartitions = 此 Broker 上还有 { $count } 个分区
# en: dc55e5c2
moreBrokers = 另有 { $count } 个 Broker 未显示
# en: 7f13878e
noRoomForTiles = 没有空间显示分区
# en: 6b093432
andInternal = { $partitions } + { $count } 个内部分区
# en: ad6886e1
brokersDown = { $of } 个 Broker 中有 { $count } 个宕机
# en: c9d1b7f9
rackActions = 机架 { $rack } 的操作
# en: f68b4e22
tilesOf = 方块：{ $topic }
# en: 391a6762
stalled = 停滞

# en: 19c8507a
told = 生产者得知的结果
    .short = 生产者视角
    .shorter = 生产者
# en: c17e866e
sent = 生产者已发送的记录
    .short = 已发送的记录
    .shorter = 已发
# en: 3883c7b2
sendsTo = 仍发往 Broker { $id }
    .short = → Broker { $id }
    .shorter = → { $id }
# en: 75a74eaa
staleLeader = 自认为 Leader
    .short = 已过时
# en: 4d322a9c
watermark = 高水位
    .short = 高水位
    .shorter = HW
# en: 5c8ee125
whyStalled = 为什么停滞？
# en: 2147e80f
whyLost = 为什么丢失？
# en: 4459ee96
lost = ✕ { $count } 丢失
# en: c1746fb3
lostAfterNumber = { $count } 丢失
# en: 3441ee43
lostEarlier = 此前丢失 { $count }
# en: 6788670b
holdsLost = 其磁盘上已丢失的记录：{ $count } 条
# en: abe85b02
truncated = 已截断 { $count } 条
    .short = 已截断
# en: 891308ba
truncatedLost = 已截断 { $count } 条丢失的记录
# en: 84438029
truncatedSomeLost = 已截断 { $count } 条记录，其中 { $lost } 条已丢失
    .short = 截断 { $count }（丢失 { $lost }）
# en: a10294de
leavesIsr = { $seconds } 秒后移出 ISR
    .short = { $seconds } 秒后移出
    .shorter = { $seconds }s
# en: ef713032
awaitsController = 控制器响应之前仍留在 ISR 中
    .short = 等待控制器
    .shorter = …
# en: 5f66d32a
willReject = ISR 即将不足：acks=all 的写入将被拒绝。
    .short = acks=all 的写入将被拒绝。
# en: 727a07a9
allInSync = 所有副本已同步
# en: 3ce0759c
hasRead = 已读 { $count }
# en: 1a3bec10
lag = 滞后 { $count }
# en: 293fe411
description = { $partition }：高水位 { $highWatermark }，{ $waiting } 条等待中，{ $atRisk } 条有风险，{ $lost } 条丢失。
# en: 514639f6
deletedTopic = { $topic } 已删除
# en: 2862f9f2
waits = 等待 { $time }
# en: 79ce4943
tileDescription = { $behind ->
    [0] Broker { $broker } 上的 { $partition }：{ $marks }，日志末端偏移量 { $end }
   *[other] Broker { $broker } 上的 { $partition }：{ $marks }，日志末端偏移量 { $end }，落后 { $behind } 条
}
