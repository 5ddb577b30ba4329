# en: a6dd5a5d
title = 内部细节
# en: e089ad92
messagesHeading = 传输中或已挂起
# en: cbd76b6e
noMessages = 无
# en: 3b5c29dd
more = 另有 { $count } 个
# en: d43e6b87
logEnd = LEO { $offset }
# en: aabafdc4
lastStable = LSO { $offset }
# en: a69a3864
logStart = 始于 { $offset }
# en: 10015701
notHeardYet = Leader 尚未收到它的消息
# en: 1dd58960
followerLag = 落后 { DURATION($micros) }
# en: 26569979
highWatermarkWaitsFor = { COUNT($ids) ->
    [0] HW 等待：无
   *[other] HW 等待：Broker { $ids }
}
# en: 578133e3
highWatermarkWaitsForIsr = HW 停滞：ISR 低于下限
# en: 65c8af11
active = 活跃
# en: 78ad166e
metadata = 元数据
# en: 1dbad9ce
metadataOffset = 偏移量 { $offset }
# en: e652ed70
metadataBehind = 元数据 −{ $count }
# en: 8939c7d7
everyBrokerHasMetadata = 运行中的 Broker 都已是最新
# en: 69855103
brokerBehind = Broker { $id } 缺 { $count } 条记录
# en: c37adc31
elr = ELR { $ids }
# en: 034a8143
minInsync = min.insync.replicas { $count }
# en: cbb9f194
sent = 已发 { $count }
# en: 373fc19f
acknowledged = 确认 { $count }
# en: d60e4e98
failed = 失败 { $count }
# en: fb9f07ba
waiting = 累加器中 { $count }
# en: 5dd88313
inFlight = 在途 { $count }
# en: b9e8d252
position = { $offset ->
    [none] 位置 未知
   *[other] 位置 { $offset }
}
# en: d5d077be
lag = 滞后 { $lag }
# en: 30bfbf37
waitedFor = { $request }，已等 { DURATION($micros) }
# en: 2133b883
connectionState = { $from } → { $to } { $state }

# en: 2ea1cbe9
rackState =
    .up = { "" }
    .partly-down = 部分宕机
    .down = 宕机
# en: 87126acd
isolated = 失联
# en: 9d217b04
controls =
    .crash = 崩溃
    .start = 启动
    .isolate = 切断
    .heal = 修复
# en: 4161df93
moreActions = 更多操作
# en: 36885341
split = 分割
# en: f8256e74
splitDescription = { $one } 与 { $other } 之间的网络被分割
# en: 0795d3eb
resources =
    .networkIn = 网络入站
    .networkOut = 网络出站
    .disk = 磁盘速度
    .both = 带宽
# en: ac2969dd
idle = { $name } { $limit }/s，空闲
# en: 1cb4bb1e
inUse = { $name } { $limit }/s：复制 { $replication }%，客户端 { $clients }%
    .short = { $name } { $limit }/s：已用 { $used }%
# en: 5b5797cd
throttle = 复制限流 { $rate }/s
    .short = 限流 { $rate }/s
# en: e4f86907
disk = 磁盘
# en: 231b4856
recovery = 日志恢复中：待读 { $bytes }，还需 { DURATION($micros) }
    .short = 恢复中，还需 { DURATION($micros) }
# en: c4c07f9a
sizeOfEach = 每条 { $size }
# en: 74fdfaed
behind = 落后 { $bytes }
# en: 9853733d
notCatchingUp = 追不上
# en: 6ba05280
noRack = 无机架
# en: c2be88e5
timeLeft = 还需 { DURATION($micros) }
# en: 780a3a29
written = 写入 { $rate }/s
# en: 816496d2
copied = 复制 { $rate }/s
# en: 81a58927
cleanedCell = 已清
# en: 90a1d15f
tombstoneCell = null
# en: 97be7f5c
undeleted = 已删除，却仍在

# en: c9113c86
controllers = 控制器
# en: dfcd028f
log = 元数据日志
# en: 1e7843ae
quorumState = { $state ->
    [active] 需 { $majority }/{ $voters } 同意
    [electing] 即将选举
   *[no-majority] 无多数派
}
# en: c78e446b
whyState = 为什么？控制器的状态
# en: 2f7e3717
batchDescription = { $state ->
    [diverges] { OFFSETS($offset, $records) }，epoch { $epoch }：{ $change }；将被截断
    [committed] { OFFSETS($offset, $records) }，epoch { $epoch }：{ $change }；已提交
    [uncommitted] { OFFSETS($offset, $records) }，epoch { $epoch }：{ $change }；不知是否已提交
   *[other] { OFFSETS($offset, $records) }，epoch { $epoch }：{ $change }
}
# en: 941c6059
emptyBatch = 空
# en: 1358257a
metadataLogEnd = 日志止于 { $offset }
# en: 5ead60e8
uncommitted = { $count } 条记录未提交
# en: b661195e
cutOff = 与 { $names } 断开
# en: c69ac7d2
voterIsolated = 失联
# en: 7c89550a
firstLine = { $change ->
    [elected] 新
    [voters] 投票者
    [registered] { $subject }
    [unregistered] { $subject }
    [disks] { $subject }
    [fenced] { $subject }
    [unfenced] { $subject }
    [stopping] { $subject }
    [topic] 主题
    [deleted] 删除
    [leader] { $subject }
    [isr] 同步
    [replicas] 分配
    [config] 设置
   *[producer-ids] 生产者
}
# en: 0e2470cd
secondLine = { $change ->
    [elected] Leader
    [voters] { $subject }
    [registered] 启动
    [unregistered] 已移除
    [disks] 磁盘
    [fenced] 失联
    [unfenced] 就绪
    [stopping] 停止
    [topic] { $subject }
    [deleted] { $subject }
    [leader] 当选
    [isr] { $subject }
    [replicas] { $subject }
    [config] 已变更
   *[producer-ids] ID
}
# en: eb324f1f
change = { $change ->
    [elected] { $subject } 成为仲裁组的 Leader
    [voters] 投票者为 { $subject }
    [registered] { $subject } 已注册
    [unregistered] { $subject } 已注销
    [disks] { $subject } 的一个日志目录发生故障
    [fenced] { $subject } 被隔离
    [unfenced] { $subject } 解除隔离
    [stopping] { $subject } 正在受控关闭
    [topic] 主题 { $subject } 已创建
    [deleted] 主题 { $subject } 已删除
    [leader] 某分区的 Leader 为 { $subject }
    [isr] 某分区的 ISR 为 { $subject }
    [replicas] { $subject } 的副本已分配
    [config] 一项设置变更
   *[producer-ids] { $subject } 得到一段生产者 ID
}
# en: 0b80a982
role = { $role ->
    [leader] { $isActive ->
        [true] ★ 活跃
       *[false] ☆ 自认为 Leader
    }
    [follower] 跟随
    [observer] 观察者
    [prospective] 拉票中
    [candidate] { $votes }/{ $majority } 票
    [resigned] 已卸任
   *[unattached] { $hasVoted ->
        [true] 已投票
       *[false] 无 Leader
    }
}
# en: b18e4707
sameNode = 与 { NODE($node) } 同一节点
    .short = + { NODE($node) }

# en: db605b50
members = { $count } 个成员
# en: d316be2f
name = 组 { $name }
# en: c876f548
groupLag = { $lag ->
    [none] 滞后 未知
   *[other] 滞后 { $lag }
}
# en: 0463e58c
epochLabel = { $protocol ->
    [classic] 代次 { $epoch }
   *[other] 组 epoch { $epoch }
}
# en: 5591074c
whyLag = 为什么？消费组 { $name } 的滞后
# en: 6419ec0e
coordinator = { $coordinator ->
    [none] 无协调器
   *[other] { $loading ->
        [true] Broker { $coordinator } 加载中
       *[false] Broker { $coordinator } 负责协调
    }
}
# en: a3380e76
addMember = 添加成员
# en: 430d80eb
saved = { $group } 已存 { $offset }
    .short = 已存 { $offset }
# en: f282b2aa
savedWithLag = { $group } 已存 { $offset }，滞后 { $lag }
    .short = 已存 { $offset }，滞后 { $lag }
    .shorter = 滞后 { $lag }
# en: a74a6a57
coordinatorRole = 协调器
# en: 92639d58
pending = 事务提交后为 { $offset }
    .short = 待定 { $offset }
# en: 82a3b882
nothingSaved = 尚未保存
# en: 4fc364c7
noMembers = 无成员
# en: 803d3a0d
rebalancing = 重平衡中
# en: 519402b2
reads = 读取 { $partitions }
# en: 8cfc4b89
holds = 持有 { $partitions }
# en: 0f8ecf61
doesNotPoll = 未调用 poll
# en: c75b43bc
hasNoPartition = 未分到分区
# en: 7360db80
notAMember = 不是成员
# en: b12004bf
partitionCount = { $count } 个分区
# en: 919b3347
recordKinds =
    .empty = 空
    .open = 进行
    .commit = 提交
    .abort = 中止
    .done = 完成
    .delete = 删除
    .group = 组
# en: c8cc121f
savedAt = 到 { $offset }

# en: 86a5fcee
transactionState =
    .initializing = 初始化中
    .ready = 无事务
    .in-transaction = 事务进行中
    .committing = 提交中
    .aborting = 中止中
    .abortable-error = 必须中止
    .fatal-error = 致命错误
# en: 2fa91d48
buttons =
    .begin = 开始
    .commit = 提交
    .abort = 中止
# en: 48ea831a
buttonLabel = { $verb }：{ $node } 的事务
# en: a1320c60
lastStableLabels = { $isHanging ->
    [true] 最后稳定偏移量：悬挂，来自 { $who }
   *[false] 最后稳定偏移量：受阻于 { $who }
}
    .short = { $isHanging ->
        [true] LSO：悬挂，来自 { $who }
       *[false] LSO：受阻于 { $who }
    }
    .shorter = { $isHanging ->
        [true] 悬挂，来自 { $who }
       *[false] 受阻于 { $who }
    }
# en: 5be4b436
openCell = 未决
# en: b85624ba
commitCell = 提交
    .short = ✓
# en: 4fd54ea7
abortCell = 中止
    .short = ✕
# en: 4c1d33cc
producerId = 生产者 { $id }
# en: d164d2a8
safeToReadEnds = 可读取到此为止 · { $label }

# en: 75b8cc50
requests =
    .FindCoordinator = 谁是协调器？
    .JoinGroup = 加入
    .SyncGroup = 我的分区？
    .Heartbeat = 心跳
    .ConsumerGroupHeartbeat = 心跳
    .LeaveGroup = 退出
    .OffsetCommit = 保存偏移量
    .OffsetFetch = 存到哪了？
    .TxnOffsetCommit = 偏移量
    .AddPartitionsToTxn = 加入事务
    .AddOffsetsToTxn = 加入消费组
    .EndTxn = 结束事务
    .WriteTxnMarkers = 写入标记
# en: b39995c9
responses =
    .FindCoordinator = 这个 Broker
    .JoinGroup = 已加入
    .SyncGroup = 分配结果
    .Heartbeat = { "" }
    .ConsumerGroupHeartbeat = 分配结果
    .LeaveGroup = 已退出
    .OffsetCommit = 偏移量已保存
    .OffsetFetch = 已存偏移量
    .TxnOffsetCommit = 待定
    .AddPartitionsToTxn = 已加入
    .AddOffsetsToTxn = 已加入
    .EndTxn = 已决定
    .WriteTxnMarkers = 标记已写入
# en: d7b52c11
vote = { $isPreVote ->
    [true] 你会投我吗？
   *[false] 请投我
}
# en: 2a802c65
voteAnswer = { $isGranted ->
    [true] 同意
   *[false] 拒绝
}
# en: cd387ab7
fetch = 拉取 { $offset }
# en: 4f8607df
diverging = 请截断日志
# en: 10f085a9
metadataRequest = 元数据
# en: b8878a5b
diskUse = { $name }：{ $used } / { $capacity }
    .short = { $name } { $percent } %
    .shorter = { $percent } %
# en: 5f093d29
diskFailed = { $why ->
    [full] ✕ { $name } 已满
   *[broken] ✕ { $name } 故障
}
    .short = ✕ { $name }
    .shorter = ✕
# en: 616d861e
throttledTo = 复制限流 { $rate }/s
    .short = 限流 { $rate }/s
# en: 5c5298a0
controllersDown = { $of } 个中 { $count } 个宕机
