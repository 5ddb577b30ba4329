# en: 3a3e44db
broker = Broker { $id }
# en: 1d074bc0
rack = 机架 { $rack }
# en: 414029b5
state =
    .starting = 启动中
    .running = { "" }
    .fenced = 已隔离
    .stopping = 关闭中
    .paused = 已暂停
    .down = 宕机
# en: 6549bd6e
slowDisk = 慢磁盘
# en: 8daf3abd
epoch = epoch { $epoch }
# en: 0b432a0e
isr = { COUNT($isr) ->
    [0] ISR 为空
   *[other] ISR { $isr }
}
# en: ee084f5d
noLeader = 无 Leader
# en: 4ce4f32f
underReplicated = 副本不足
# en: 72a9103e
underMinIsr = 低于最小 ISR
# en: d60aeb0a
leader = Leader
# en: e095d9d6
believesToLead = 自认为 Leader，epoch { $epoch }
# en: 4b151602
notYetLeader = 已当选，尚不知情
# en: 9b37aff1
follower = Follower
# en: b9e42283
followerInEpoch = Follower，epoch { $epoch }
# en: 24206742
logOnDisk = 离线，日志保留
# en: 03cb95e8
offline = 离线
# en: b16f2bf9
noReplica = 无副本
# en: 71836216
membership =
    .in = ISR 内
    .out = ISR 外
    .joining = 正加入 ISR
    .leaving = 正退出 ISR
# en: fafd5b8d
preferred = 首选
# en: ebf8d20c
inElr = ELR
# en: ea6302bf
adding = 添加中
# en: b7c12d4a
removing = 移除中
# en: 808f787e
highWatermark = HW { $offset }
# en: 09cbe8e3
savedOffset = 已存 { $offset }
# en: 6085e6da
flushedOffset = { $offset } 已刷盘
# en: 66b9327a
tileRole =
    .leader = Leader
    .believes = 自认为 Leader
    .follower = Follower
    .offline = 离线
# en: 2fefc54d
brokers = Broker
# en: 79be362b
replicaOn = Broker { $broker } 上的 { $partition }
# en: a58b0f9e
offsetsDescription = { $highWatermark ->
    [none] 日志起始偏移量 { $logStartOffset }，高水位 未知，日志末端偏移量 { $logEndOffset }。
   *[other] 日志起始偏移量 { $logStartOffset }，高水位 { $highWatermark }，日志末端偏移量 { $logEndOffset }。
}
# en: 7cc7bf01
flushedDescription = { $offset } 之前的记录已刷盘。
# en: 72a97b28
divergenceDescription = 从 { $offset } 起，它的日志与 Leader 不一致。
# en: 771d4b5d
followerDescription = { $offset ->
    [-1] 它在本 epoch 还没有收到 Broker { $broker } 的消息。
   *[other] 它知道 Broker { $broker } 位于 { $offset }。
}
# en: c5b6a0ae
consumerDescription = 消费者 { $node } 位于 { $position }。
# en: 18f4c006
acks = acks={ $acks }
# en: 31cb9dee
fetchAt = { $offset ->
    [none] 拉取
   *[other] 从 { $offset } 拉取
}
# en: 0fd8ac5c
recordCount = { $count } 条记录
# en: d68192d7
recordRange = { $count ->
    [1] 记录 { $first }
   *[other] 记录 { $first }–{ $last }
}
# en: e17092ad
nothingNew = 无新记录
# en: 054a62e1
acknowledgedRange = { $first ->
    [none] 已确认
   *[other] { $count ->
        [1] 已确认 { $first }
       *[other] 已确认 { $first }–{ $last }
    }
}
# en: acd92404
held = 扣留
# en: d12dc917
addedLatency = { $one } 与 { $other } 之间：每条消息多花 { $ms } ms
# en: 15cedd83
connection = { $one } 与 { $other } 的连接
# en: bcc0da51
parkedRequest = { $kind ->
    [produce] 等待 HW { $offset }
   *[other] 拉取 { $offset } 等待中
}
# en: db562e74
parkedDescription = 挂起在 Broker { $broker } 上，来自 { $from }：{ $what }
# en: 7e431ca9
messageDescription = 从 { $from } 到 { $to } 的 { $api }：{ $what }
# en: f8451e68
recordPlace = 偏移量 { $offset }，epoch { $epoch }
# en: d0a264fd
recordName = 记录 { $name }
# en: 47dc4771
transactionRoles =
    .open = 属于未结束的事务
    .committed = 属于已提交的事务
    .aborted = 属于已中止的事务
    .commit-marker = 提交标记
    .abort-marker = 中止标记
# en: 1e8babbc
noKey = 无键
# en: b4f067b0
key = 键 { $key }
# en: 6876eb98
noValue = 无值
# en: 81226447
value = 值 { $value }
# en: 99023841
fromProducer = 来自 { $producer }
# en: 60400461
committed = { $isCommitted ->
    [true] 低于高水位
   *[false] 不低于高水位
}
