broker = Broker { $id }
rack = 机架 { $rack }
state =
    .starting = 启动中
    .running = { "" }
    .fenced = 已隔离
    .stopping = 关闭中
    .paused = 已暂停
    .down = 宕机
slowDisk = 慢磁盘
epoch = epoch { $epoch }
isr = { COUNT($isr) ->
    [0] ISR 为空
   *[other] ISR { $isr }
}
noLeader = 无 Leader
underReplicated = 副本不足
underMinIsr = 低于最小 ISR
leader = Leader
believesToLead = 自认为 Leader，epoch { $epoch }
notYetLeader = 已当选，尚不知情
follower = Follower
followerInEpoch = Follower，epoch { $epoch }
logOnDisk = 离线，日志保留
offline = 离线
noReplica = 无副本
membership =
    .in = ISR 内
    .out = ISR 外
    .joining = 正加入 ISR
    .leaving = 正退出 ISR
preferred = 首选
inElr = ELR
adding = 添加中
removing = 移除中
highWatermark = HW { $offset }
savedOffset = 已存 { $offset }
flushedOffset = { $offset } 已刷盘
tileRole =
    .leader = Leader
    .believes = 自认为 Leader
    .follower = Follower
    .offline = 离线
tileDescription = { $behind ->
    [0] Broker { $broker } 上的 { $partition }：{ $marks }，日志末端偏移量 { $end }
   *[other] Broker { $broker } 上的 { $partition }：{ $marks }，日志末端偏移量 { $end }，落后 { $behind } 条
}
brokers = Broker
replicaOn = Broker { $broker } 上的 { $partition }
offsetsDescription = { $highWatermark ->
    [none] 日志起始偏移量 { $logStartOffset }，高水位 未知，日志末端偏移量 { $logEndOffset }。
   *[other] 日志起始偏移量 { $logStartOffset }，高水位 { $highWatermark }，日志末端偏移量 { $logEndOffset }。
}
flushedDescription = { $offset } 之前的记录已刷盘。
divergenceDescription = 从 { $offset } 起，它的日志与 Leader 不一致。
followerDescription = { $offset ->
    [-1] 它在本 epoch 还没有收到 Broker { $broker } 的消息。
   *[other] 它知道 Broker { $broker } 位于 { $offset }。
}
consumerDescription = 消费者 { $node } 位于 { $position }。
acks = acks={ $acks }
fetchAt = { $offset ->
    [none] 拉取
   *[other] 从 { $offset } 拉取
}
recordCount = { $count } 条记录
recordRange = { $count ->
    [1] 记录 { $first }
   *[other] 记录 { $first }–{ $last }
}
nothingNew = 无新记录
acknowledgedRange = { $first ->
    [none] 已确认
   *[other] { $count ->
        [1] 已确认 { $first }
       *[other] 已确认 { $first }–{ $last }
    }
}
held = 扣留
addedLatency = { $one } 与 { $other } 之间：每条消息多花 { $ms } ms
connection = { $one } 与 { $other } 的连接
parkedRequest = { $kind ->
    [produce] 等待 HW { $offset }
   *[other] 拉取 { $offset } 等待中
}
timeLeft = 最多再等 { DURATION($micros) }
parkedDescription = 挂起在 Broker { $broker } 上，来自 { $from }：{ $what }
messageDescription = 从 { $from } 到 { $to } 的 { $api }：{ $what }
recordPlace = 偏移量 { $offset }，epoch { $epoch }
recordName = 记录 { $name }
transactionRoles =
    .open = 属于未结束的事务
    .committed = 属于已提交的事务
    .aborted = 属于已中止的事务
    .commit-marker = 提交标记
    .abort-marker = 中止标记
noKey = 无键
key = 键 { $key }
noValue = 无值
value = 值 { $value }
fromProducer = 来自 { $producer }
committed = { $isCommitted ->
    [true] 低于高水位
   *[false] 不低于高水位
}
