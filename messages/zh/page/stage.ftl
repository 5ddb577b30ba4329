# en: d53ed31d
stage = 集群：每行一个 Broker，每列一个分区
# en: 6c8ea80b
noTopic = 无主题
# en: 28e914b1
filesStay = 旧文件（如有）仍在磁盘上
# en: dc4530fd
morePartitions = +{ $count }
# en: ee6e85c4
showPartition = 显示 { $name }
# en: a8a8108d
isr = { COUNT($ids) ->
    [0] 同步（ISR）：无
   *[other] 同步（ISR）：Broker { $ids }
}
    .short = { COUNT($ids) ->
        [0] ISR: 无
       *[other] ISR: Broker { $ids }
    }
    .shorter = ISR: b{ JOIN($ids, separator: " b") }
# en: 7c8e9c2d
tooFew = 不足，需 { $needed } 个副本
    .short = 不足
    .shorter = 不足
# en: 225d33e2
needs = 需要 { $needed } 个
# en: dc07e63a
later = { DURATION($micros) } 之后
# en: a70bffa6
verbs =
    .crash = 崩溃
    .start = 重新启动
    .resume = 恢复
# en: 8416f794
verbOn = { $verb }: { NODE($node) }
# en: 8ec7ea0c
others = 停止、暂停、断电等：{ NODE($node) }
# en: 415c2927
linkVerbOn = { $verb }：Broker { $from } 到 Broker { $to }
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
# en: 9c7652fe
leader = ★ Leader
# en: d95d596a
stillNamed = 名义上仍是 Leader
# en: 6ab41fac
named = 已被指定为 Leader
# en: 27ba7439
leaderInOldEpoch = ★ Leader，仍在 epoch { $epoch }
# en: 17e9e154
down = 宕机
# en: e641aab6
downBy =
    .stopped = 宕机：已停止
    .crashed = 宕机：崩溃
    .power-lost = 宕机：断电
    .disk-lost = 宕机：磁盘丢失
    .halted = 宕机
# en: df69d93a
membership =
    .in = 同步
    .out = 未同步
    .joining = 正加入 ISR
    .leaving = 正退出 ISR
# en: 9d668735
joined = 已加入 ISR
# en: f76beb3d
leaderUnaware = Leader 尚不知
# en: 0d77d7f9
beingWritten = 正在写入
# en: 2ddaab82
stillInIsr = 仍在 ISR 中
# en: 3929aeb6
notAwaited = Leader 不等它
# en: 4144a49d
lastEpoch = 日志止于 epoch { $epoch }
# en: c5fe9988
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
# en: bf8abfe0
copiesInBursts = 间歇复制，还剩 { DURATION($micros) }
# en: 659349ee
flag = 到此为止都安全：高水位
    .short = 安全：高水位
    .shorter = 高水位
# en: 8dcbcb3f
flagAt = 高水位 { $offset }
# en: 91122134
endsOutOfSight = ← 日志止于 { $offset }
# en: a2f7a846
leaderKnows = Leader 所知 { $offset }
# en: 37089ef8
sequence = #{ $number }
# en: 389c10ab
lastStable = 最后稳定偏移量
# en: a71dfd61
shownAs = 显示为
# en: b1edb2ee
onlyHere = 仅此处有
# en: deb07b45
lost = 丢失
# en: 6ac5d013
diverges = 将被截断
# en: 602012f4
differs = 不一致
# en: 896511d8
truncated = 截断
# en: d2355f5f
span =
    .lost = { $names } 丢失
    .duplicate = { $names } 重复
    .reordered = { $names } 乱序
# en: 25eea1ec
reused = { $names } 丢失，偏移量 { $offset } 已重用
# en: d63af5f7
lag = { $node } 滞后 { $records }
# en: aa071839
behind = 落后 { $records } 条记录
# en: cd387ab7
fetch = 拉取 { $offset }
# en: 5e61e6f0
fetchesWait = { $count ->
    [1] 1 个拉取等待
   *[other] { $count } 个拉取等待
}
# en: 2c17bd64
fetchHeld = fetch 被扣留
# en: 5e0b4183
answerHeld = 响应被扣留
# en: 5b1838fc
oldAnswerHeld = 旧响应被扣留
# en: 4bb5da60
refused = 被拒绝
# en: f6f66d73
ackWaits = 确认等待
# en: c0cddd24
session = 会话剩余 { $seconds } s
# en: a8157b9c
lagTime = 距滞后上限 { $seconds } s
# en: 441202b9
lagTimeOver = 已超滞后上限
# en: f7ee0fde
controller = 控制器
# en: 5d27de75
producer = 生产者
# en: 1389df18
producerTo = 生产者 → { $partition }
# en: 6a1f4be0
consumer = 消费者
# en: 0792fe2c
readsFrom = 来自 broker { $broker }
# en: 2d3702e9
readsNext = { COUNT($positions) ->
    [0] { "" }
   *[other] 下个偏移量 { $positions }
}
# en: f6fe4441
took = { $result }，用时 { DURATION($micros) }
# en: 3bd5ce25
wasTold = 得到答复
# en: 6cfb0ab6
hasRead = 已读取
# en: c52c81d5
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
# en: 67e694a7
readMark =
    .lost = 后来丢失
    .duplicate = 重读
    .reordered = 乱序
    .missed = 从未读到
    .stored = { "" }
# en: b4a87ab3
send = 发送一条记录
# en: d3ce3ac5
loseAnswer = 丢掉响应
# en: 2f298c15
loseAnswerHint = 发送一条记录，并让 Leader 的响应在返回途中丢失
# en: ce6eb227
waitFor = 并等待
# en: 7f4688aa
acks =
    .none = 不等
    .leader = Leader
    .all = 同步副本
# en: e0de8a3e
why = 为何？
# en: 9a560c9e
stepperUnits =
    .partitions = 个分区
    .copies = 副本
    .minIsr = 个须同步
# en: d71f63e2
stepperLess =
    .partitions = 减少分区（重新开始）
    .copies = 减少副本
    .minIsr = 调低 min.insync.replicas
# en: ff0fb92f
stepperMore =
    .partitions = 增加分区
    .copies = 增加副本
    .minIsr = 调高 min.insync.replicas
# en: 2bf9fb67
seconds = { $seconds } s
# en: 6533d03a
shortRoles =
    .leaderInOldEpoch = ★ Leader
    .believes-to-lead = 自认为 Leader
    .unaware = 已当选
    .follows-in-other-epoch = Follower
    .offline = 离线
# en: 4063bc39
writtenOnTry = ✓ 已写入（第 { $attempts } 次）
# en: 187f2d08
linkVerbs =
    .slow = 减速
    .cut = 切断
    .heal = 恢复
