# en: d53ed31d
stage = 集群：每行一个 Broker，每列一个分区
# en: 6c8ea80b
noTopic = 无主题
# en: 2844213d
filesStay = 旧文件（如有）仍在磁盘上
# en: dc4530fd
morePartitions = +{ $count }
# en: ee6e85c4
showPartition = 显示 { $name }
# en: e6cb9254
isr = { COUNT($ids) ->
    [0] 同步（ISR）：无
   *[other] 同步（ISR）：Broker { $ids }
}
# en: d1515a18
tooFew = 不足，下限 { $needed }
    .short = 不足
# en: 113e6d83
needs = 下限 { $needed }
    .short = ≥{ $needed }
# en: dc07e63a
later = { DURATION($micros) } 之后
# en: 963bb87b
verbs =
    .crash = 崩溃
    .start = 重新启动
    .resume = 恢复
    .reconnect = 重连
    .release = 放行
    .repair = 修复磁盘
    .restore = 恢复速度
# en: 69b58ad6
shortVerbs =
    .crash = 崩溃
    .start = 启动
    .resume = 恢复
    .reconnect = 重连
    .restore = 修复
# en: 8416f794
verbOn = { $verb }: { NODE($node) }
# en: 8ec7ea0c
others = 停止、暂停、断电等：{ NODE($node) }
# en: e7e1d6d3
topic = 主题 { $name }
# en: 3db13cba
links =
    .cut = 连接断开： { $peers }
    .held = 连接扣留： { $peers }
    .slow = 连接缓慢： { $peers }
    .cutOneWay = 无法发往 { $peers }
# en: 3cb77f76
linksBriefly =
    .cut = 连接断开
    .held = 连接扣留
    .slow = 连接缓慢
# en: c6bff189
leader = ★ Leader
    .short = ★
# en: ee274c31
stillNamed = 名义上仍是 Leader
# en: 95d1a865
named = 已被指定为 Leader
# en: 27ba7439
leaderInOldEpoch = ★ Leader，仍在 epoch { $epoch }
# en: 17e9e154
down = 宕机
# en: ffc7c53f
canLead = 可当选
# en: db431124
canLeadInSync = 已同步：可当选
# en: 4a7b97f1
canLeadOnReturn = 恢复后可当选
    .short = 恢复后
# en: b9a472f1
mayBeElected = 仍可能被选中
    .short = 可被选中
# en: 9342f4a6
lastKnownLeader = 最后已知的 Leader
    .short = 上任 Leader
# en: 25f607a7
cannotLead = 不可当选
# en: 7586b9ec
preferredLeader = 首选 Leader
    .short = 首选
# en: 2d630ba5
leadsIn = { $seconds } s 后的下次检查时当选
    .short = { $seconds } s 后当选
    .shorter = { $seconds } s 后
# en: 2f7b2888
noRebalancing = 自动重平衡已关闭
    .short = 不自动重平衡
# en: 33753cad
admission =
    .accepted = 接受
    .rejected = 拒绝
# en: e3b3a91f
aboutAdmission =
    .accepted = 接受，但从 Kafka 3.7 起，同步副本足够之前消费者读不到它。
    .rejected = 拒绝：同步副本太少。
# en: e641aab6
downBy =
    .stopped = 宕机：已停止
    .crashed = 宕机：崩溃
    .power-lost = 宕机：断电
    .disk-lost = 宕机：磁盘丢失
    .halted = 宕机
# en: da1ca19c
unregistered = 未注册
# en: 0e0bc606
membership =
    .in = 同步
    .out = 未同步
    .joining = 提议列为同步
    .leaving = 提议列为未同步
# en: 49576233
joined = 已恢复同步
# en: f76beb3d
leaderUnaware = Leader 尚不知
# en: 0d77d7f9
beingWritten = 正在写入
# en: 2ddaab82
stillInIsr = 仍列为同步
# en: b7ee0b8a
notAwaited = Leader 不等它
# en: 4144a49d
lastEpoch = 日志止于 epoch { $epoch }
# en: 19d759b3
eligible = 可当选（ELR）
# en: ef658ecd
notEligible = 无当选资格
# en: 12ab9b27
ledLast = 最后已知的 Leader
# en: 8faebd30
writeDelay = 每次写入 { DURATION($micros) }
# en: b19f8a47
linkDelay = 连接 +{ DURATION($micros) }
# en: 35b37672
logStart = { $offset } 之前已删除
# en: 91122134
endsOutOfSight = ← 日志止于 { $offset }
# en: 4852ccb3
leaderKnows = Leader 所见偏移量 { $offset }
# en: fffb3952
leaderOverestimates = Leader 仍以为偏移量是 { $offset }
# en: 37089ef8
sequence = #{ $number }
# en: a71dfd61
shownAs = 显示为
# en: deb07b45
lost = 丢失
# en: cf5022c1
diverges = 将被截断
    .short = 将被截断
# en: 602012f4
differs = 不一致
# en: dbf0976f
reused = 丢失：偏移量 { $offset } 已重用
# en: aa071839
behind = 落后 { $records } 条记录
# en: e1652c53
behindBriefly = 落后 { $records } 条
# en: 49266bf4
fetch = 拉取偏移量 { $offset }
    .short = 拉取 { $offset }
# en: 4f8b501e
asksFor = { $offset }?
# en: 21925bcb
fetching = 拉取中
# en: b0e536ee
fetchUnanswered = 拉取没有响应
    .short = 无响应
# en: 65efedfe
fetchesWait = { $count ->
    [1] 1 个拉取等待
   *[other] { $count } 个拉取等待
}
    .short = { $count } 个等待
# en: 2c17bd64
fetchHeld = fetch 被扣留
# en: b025fa51
answerHeld = 响应被扣留
# en: 5e3e7334
oldAnswerHeld = 旧响应被扣留
# en: d066fe7a
refused = 被拒绝
# en: b85b4217
ackWaits = 确认在等待副本
    .short = 确认等待
# en: d14f9c84
session = 会话剩余 { $seconds } s
    .short = 会话 { $seconds } s
    .shorter = { $seconds } s
# en: 82d0950e
lagTime = 距滞后上限 { $seconds } s
    .short = 滞后上限 { $seconds } s
    .shorter = { $seconds } s
# en: 441202b9
lagTimeOver = 已超滞后上限
# en: f7ee0fde
controller = 控制器
# en: 5d27de75
producer = 生产者
# en: 6a1f4be0
consumer = 消费者
# en: e35f261d
readsFrom = 从 Broker { $broker } 读取
    .short = 来自 Broker { $broker }
# en: f6fe4441
took = { $result }，用时 { DURATION($micros) }
# en: d6db5dae
withAcks = { $result }（acks={ $acks }）
# en: 6cfb0ab6
hasRead = 已读取
# en: 01686a6f
told =
    .waiting = 等待中
    .retrying = 重试中
    .written = ✓ 已写入
    .sent = 已发
    .failed = ✕ 失败
    .unknown = 无响应
# en: 7659d1cd
failedEarlier = ✕ 此前失败
# en: ca8b392a
resultAndFate = { $result }, { $fate }
# en: 28c370a8
toldMark =
    .lost = 但已丢失
    .duplicate = 重复
    .reordered = 乱序
    .stored = 但已存储
    .missed = { "" }
# en: 016750e3
readMark =
    .lost = 后来丢失
    .duplicate = 重读
    .reordered = 乱序
    .missed = 从未读到
    .stored = { "" }
# en: b4a87ab3
send = 发送一条记录
# en: 815bb654
keepSending = 持续发送
# en: e32a1698
keepSendingHint = 持续发送记录，按键分散到各个分区。此时时间以真实速度流逝。
# en: b64487c4
byKey = 按键分散记录
    .short = → 按键
# en: db9fab76
spreadByKey = 按键分散记录
# en: 612450da
addTopic = + 主题
# en: e64164fe
addBroker = + Broker
# en: 948b68a3
loseAnswer = 丢掉响应
# en: a3a641fe
loseAnswerHint = 发送一条记录，并让 Leader 的响应在返回途中丢失
# en: 5972ab6b
skipped = 跳过 { $count } 条
# en: 5ad91481
readAgain = 重复读取 { $count } 条
# en: 032b7df6
noWait = 不等待
# en: 780f198e
inSeconds = { $seconds } 秒
# en: c8ed7b6c
waitingFor = { $seconds } 秒…
# en: f34e4862
oldestWaiting = 最早的记录已等待 { $seconds } 秒。
# en: dd66f4ff
medianAckTime = 从发送到确认的时间中位数：{ DURATION($micros) }。
# en: b85a0299
lastAckTime = 上一条记录等了 { DURATION($micros) } 才得到结果。
# en: 6aba94eb
ackTimeKind =
    .last = 上次等待
    .median = 中位数
    .oldest = 已等待
# en: 0fc765dc
scale = 网络很慢，但 Kafka 的超时是真实的。
# en: 8cef5758
scaleOfTimes =
    .last = 上次确认耗时，网络已放慢。
    .median = 确认耗时中位数，网络已放慢。
    .oldest = 上方是等待确认已用的时间。
# en: 4dc27b32
waitFor = 每次发送等待
# en: 7f4688aa
acks =
    .none = 无需确认
    .leader = Leader
    .all = 同步副本
# en: e0de8a3e
why = 为何？
# en: 39105db4
whyOutage = 为何中断？
# en: 19f68b9e
uncleanElection = Unclean 选举
# en: d8d3fa02
isPending = 待生效
# en: 54aba878
stepperUnits =
    .partitions = 个分区
    .copies = 副本
    .minIsr = 个须同步
# en: 457f8d61
stepperLess =
    .partitions = 减少分区（重新开始）
    .copies = 减少副本
    .minIsr = 调低 min.insync.replicas
# en: ce4c9300
stepperMore =
    .partitions = 增加分区
    .copies = 增加副本
    .minIsr = 调高 min.insync.replicas
# en: 95fb0096
shortRoles =
    .leaderInOldEpoch = ★ Leader
    .believes-to-lead = 自认为 Leader
    .unaware = 已当选
    .follows-in-other-epoch = Follower
    .offline = 离线
# en: d603d1bc
writtenOnTry = ✓ 已写入（尝试 { $attempts } 次）
# en: 5c618196
linkVerbs =
    .slow = 减速
    .cut = 切断
    .heal = 恢复
# en: 1cf2e9e0
inSync = 同步（ISR）
    .short = ISR
# en: ce3b81dd
emptyIsr = 空
# en: 6d68524a
outOfIsr = 已移出
# en: 2e29455f
elr = ELR
# en: a99d0ed4
watermark = 高水位 { $offset }
    .short = HW { $offset }
# en: 84f4d637
ownWatermark = 它自己的高水位：{ $offset }
    .short = 高水位 { $offset }
# en: 8950c226
offset = 偏移量 { $offset }
# en: 0d842c48
partition = 分区 { $number }
# en: 93bbdfcc
position = { $node } 接着读 { $offset }
    .short = { $node } 在 { $offset }
# en: b8697caa
inPartition = { $words }，存于 { $partition }
# en: cb649737
onDisk = 已刷盘
    .short = 已刷盘
    .shorter = 磁盘
# en: 0b32f936
inMemory = 仅在内存中
    .short = 仅内存
    .shorter = 内存
# en: 13039592
onlyCopy = 唯一的副本
# en: c28b8b17
onlyCopyOf = { $name } 唯一的副本
    .short = 唯一副本：{ $name }
# en: a887bf44
ofRecord = { $name }：{ $note }
# en: 9c8fd48e
leaderTakesWrites = Leader 接收所有写入
# en: 9ae9533f
followersFetch = Follower 向它拉取
# en: 2a7aa93f
justCut = 已从日志中截断
    .short = 截断
# en: 8252a5bf
neverFlushed = 未刷盘
    .short = 已消失
# en: d9575f59
goneWithDisk = 随磁盘消失
    .short = 已消失
# en: 248371e8
calloutCommitted = 每个同步副本都有它
    .short = 同步副本都有
# en: b295e702
calloutOnlyCopy = 唯一的副本
# en: e06ce4a5
calloutLastCopy = 唯一的副本：将被截断
    .short = 将被截断
# en: 6a807b1a
calloutAcknowledgedButLost = 已确认，却丢失了
# en: 614fa1e9
calloutSentButLost = 已发送，却丢失了
# en: 5fe47435
calloutLagged = { DURATION($limit) } 未追上：已移出 ISR
    .short = 滞后：已移出 ISR
# en: c8411425
calloutRejected = 被拒绝：{ $inSync } 个同步，至少需要 { $needed } 个
    .short = 被拒绝：同步 { $inSync }，需 { $needed }
    .shorter = 被拒：ISR { $inSync }，需 { $needed }
# en: 5c7b34c3
ownEpochEnds = 我的 epoch { $epoch } 在偏移量 { $offset } 之前结束
    .short = 我的 epoch { $epoch } 在 { $offset } 之前结束
# en: b0320c2a
epochEnds = epoch { $epoch } 在偏移量 { $offset } 之前结束
    .short = epoch { $epoch } 在 { $offset } 之前结束
# en: 21d13e42
leaderChanged = Leader 已更换
    .short = 新 Leader
# en: a5151e38
heartbeats = ♡ 心跳正常
    .short = ♡
# en: b0a6282b
consumerLag = 消费滞后 { $lag }
    .short = 消费：{ $lag }
# en: bdc3058c
replicationLag = 复制滞后 { $lag }（Broker { $broker }）
    .short = 复制滞后 { $lag }
# en: b922ce3c
requestHeld = 请求被扣留
# en: d52accb0
refusedTimes = { $attempts ->
    [1] ↩ 被拒绝
   *[other] ↩ 被拒绝，已试 { $attempts } 次
}
# en: 5d84aa74
saysTo = 致 { $receivers }：{ $words }
# en: 2dbbcab1
inTransit = { $size } 传输中
# en: be11ce30
brokerLeads = Broker { $broker } 是 Leader
# en: 27eb7435
inEpoch = { $decision }，epoch { $epoch }
# en: ddf8f27a
heartbeatsFrom = { $count ->
    [0] 没有心跳
   *[other] { $isListed ->
        [true] 心跳来自 { $ids }
       *[false] 心跳：{ $count } 个 Broker
    }
}
# en: f05bdf4d
sessions = 心跳
    .short = ♡
# en: c48011d4
silentFor = Broker { $broker } 无心跳：会话剩余 { $seconds } s
    .short = Broker { $broker } 会话：{ $seconds } s
    .shorter = Broker { $broker }：剩余 { $seconds } s
# en: 90b40d8f
silent = { $count ->
    [1] Broker { $ids } 无心跳
   *[other] { $isListed ->
        [true] Broker { $ids } 无心跳
       *[false] { $count } 个 Broker 无心跳
    }
}
# en: 95f8cfa6
fenced = { $count ->
    [1] Broker { $ids } 已隔离
   *[other] { $isListed ->
        [true] Broker { $ids } 已隔离
       *[false] { $count } 个 Broker 已隔离
    }
}
# en: 54853256
hasReadNothing = 尚未读取
# en: ae165f6d
tally =
    .safe = 安全
    .waiting = 等待中
    .atRisk = 有风险
    .lost = 丢失
    .open = 未决
    .aborted = 已中止
    .failed = 失败
    .twice = 重复
# en: f2aa6158
counted = { $count } { $what }
# en: 1ede92fb
lostAfterCount = 丢失
# en: 12d81afe
topicSettings = { $copies } 个副本 · { $needed } 个须同步 ▾
    .short = { $copies } 个副本 · 设置 ▾
    .shorter = 主题设置 ▾
# en: e667b87f
settings = 设置 ▾
# en: 052970fc
moreActions = 更多操作…
# en: 6721f3e5
moreWaysToSend = 更多发送方式
# en: 1da26e77
writeRecord = 选择键和值…
# en: 347b1f9f
sendTo = 切换到 { $partition }
# en: a6785ed7
takeOver = 接手
# en: 15af0b24
takeOverHint = 显示用于让 Broker 崩溃和发送记录的按钮
# en: 92d50752
figureTime = 时间
# en: 155d47b9
figureHint = 拖动 →
# en: 6c59ae52
figureBetween = 接下来：{ $headline }
# en: 686d837a
lastWatermark = 高水位曾为 { $offset }
    .short = HW 曾为 { $offset }
# en: 09935826
safeToRead = 已提交，可读取 · 高水位 { $offset }
# en: ac99068f
watermarkDip = 高水位 { $offset }：原为 { $fellFrom }，Follower 拉取后回升
    .short = 高水位 { $offset }，原为 { $fellFrom }
# en: e857ff30
allProducers = 所有生产者
# en: 387d4a4a
more = 另有 { $count } 项
    .short = +{ $count }
# en: 01070f26
moreBrokers = 另有 { $count } 个 Broker
# en: d293c545
earlierRecords = 之前还有 { $count } 条
# en: 60565605
readElsewhere = 其他分区的 { $count } 条
# en: b7b098ce
toPartition = 发送到 { $partition }
    .short = → { $partition }
# en: 6fe862ab
folded = { $count } 条记录未画出
# en: 79078d67
hole = 空洞
    .short = ∅
# en: 77e00f3c
metrics = 指标
# en: 713463e1
eligibleButCrashed = 在 ELR，但已崩溃
# en: 64a670f5
sendingRate = 持续发送，每秒记录数

# en: 78b64d74
requests =
    .AlterPartition = 变更 ISR
    .AlterPartitionReassignments = 迁移分区
    .ApiVersions = 你好
    .BeginQuorumEpoch = 我当选
    .BrokerHeartbeat = 心跳
    .BrokerRegistration = 我已启动
    .EndQuorumEpoch = 我卸任
    .AllocateProducerIds = 申请生产者 ID
    .InitProducerId = 申请生产者 ID
    .ListOffsets = 哪个偏移量？
    .Metadata = 谁是 Leader？
    .OffsetForLeaderEpoch = 我的 epoch 止于何处？
# en: f2e65117
responses =
    .AlterPartition = ISR 已变更
    .AlterPartitionReassignments = 已接受
    .ApiVersions = 你好
    .BeginQuorumEpoch = { "" }
    .BrokerHeartbeat = { "" }
    .BrokerRegistration = 已注册
    .EndQuorumEpoch = { "" }
    .AllocateProducerIds = 生产者 ID
    .InitProducerId = 生产者 ID
    .ListOffsets = 这个偏移量
    .Metadata = 各 Leader
    .OffsetForLeaderEpoch = 止于此偏移量
# en: 7025df46
answer = 响应
# en: bfece9c4
deleted = 已删除
# en: a21b9893
createdAgain = 已重新创建
# en: 22568b28
diskFailed = 磁盘故障
# en: 18eabe2a
sentAgain = 已重发，这些将被截断
    .short = 已重发
# en: be4de4e2
inTrouble = { $brokers }，{ $count } 个有故障
# en: d0d4f5e0
memberCount = { $count } 个成员
# en: d5961bcd
readBeforeDeletion = 删除前的 { $count } 条
# en: bff9f051
removed = 已清
# en: 729ccfa0
removedRecords = 日志压缩已清除 { $count } 条记录
