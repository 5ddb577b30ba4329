# en: fc31f671
ask-record = { $record } 是否已提交？为什么？
# en: 1a990c9d
ask-readable = { $consumer } 能否读取{ $record }？为什么？
# en: eb33b4eb
ask-acknowledgement = 它的生产者得到了什么答复？为什么？
# en: 17fef3f9
ask-loss = 它丢失了吗？还是存在哪里？
# en: 8f61aebc
ask-duplicate = 为什么这条记录在日志中不止一份？
# en: d9befe00
ask-order = 为什么这条记录的顺序乱了？
# en: 7a3e2209
ask-latency = 这次写入的时间花在了哪里？
# en: 136db816
ask-slowest-write = { $producer } 最近最慢的一次写入，时间花在了哪里？
# en: 93f6003c
ask-writes = { $partition } 是否接受写入？为什么？
# en: 709f8715
ask-placement = 为什么 { $partition } 的副本在这些 Broker 上？
# en: dbcb0923
ask-replica-placement = Broker { $broker } 是否有 { $partition } 的副本？为什么？
# en: 448dc30d
ask-high-watermark = { $partition ->
    [none] 高水位为什么在这里？
   *[other] { $partition } 的高水位为什么在这里？
}
# en: b229e029
ask-replica-high-watermark = { $partition ->
    [none] Broker { $broker } 的高水位为什么在这里？
   *[other] Broker { $broker } 上 { $partition } 的高水位为什么在这里？
}
# en: 2bd862d7
ask-leadership = { $partition ->
    [none] 谁是 Leader？为什么不是别的副本？
   *[other] 谁是 { $partition } 的 Leader？为什么不是别的副本？
}
# en: 58c7fbae
ask-membership = { $partition ->
    [none] Broker { $broker } 在 ISR 中吗？为什么？
   *[other] Broker { $broker } 在 { $partition } 的 ISR 中吗？为什么？
}
# en: ad9c5ec0
ask-last-stable-offset = { $partition ->
    [none] 是什么挡住了最后稳定偏移量？
   *[other] 是什么挡住了 { $partition } 的最后稳定偏移量？
}
# en: 77a02d3f
ask-lag = 消费组 { $group } 在 { $partition } 中滞后吗？为什么？
# en: 1ec1ba1b
ask-rebalance = 消费组 { $group } 在重平衡吗？为什么？
# en: a089dddc
ask-commit = { $consumer } 的上一次提交结果如何？
# en: 7bb1c70f
ask-transaction = { $producer } 的事务在等什么？
# en: 19a4efcb
ask-parked = 这个请求为什么在等待？
# en: 4affcca7
ask-message = 这条消息在哪里？什么耽误了它？
# en: f462d599
ask-client = { $node } 在等什么？
# en: 170ce38d
ask-session = Broker { $broker } 被隔离了吗？为什么？
# en: 6f3eb523
ask-metadata = Broker { $broker } 的元数据落后了吗？为什么？
# en: ca77bc54
ask-quorum = 控制器能做决定吗？为什么？
# en: da0a9470
ask-controller = { NODE($node) } 在做什么？为什么？
# en: ffc4f9d8
ask-refusal = 为什么被拒绝？
# en: a11b5020
ask-last-refusal = { NODE($node) } 的上一个请求为什么被拒绝？
# en: 0122c163
ask-delivery = { $consumer } 重复收到或跳过了哪些记录，为什么？
# en: 4e61b14f
ask-group-delivery = 消费组 { $group } 重复收到或跳过了哪些记录，为什么？
# en: 3b696d33
asked-committed = 为什么{ $record } 已提交？
# en: 150aeb28
asked-not-committed = 为什么{ $record } 没有提交？
# en: aac01869
asked-whether-committed = { $record } 是否已提交？
# en: 766ceedb
asked-where-offset = { $record } 在哪里？
# en: fb550564
asked-has-read = { $consumer } 读过偏移量 { $offset } 吗？
# en: ce421567
asked-may-read = { $consumer } 能否读取{ $record }？
# en: 2d442509
asked-not-told = 生产者为什么还没有得到{ $record } 的结果？
# en: a1d2b6dc
asked-told = 关于{ $record }，生产者得到了什么答复？
# en: 89be40a1
asked-fate = { $record } 的结局如何？
asked-why-lost = { $record } 为什么丢失了？
# en: 26324f54
asked-where-record = { $record } 在哪里？
# en: 194dcd80
asked-this-record = 这条记录
# en: 1a83d536
asked-duplicate = { $count ->
    [2] 为什么{ $record }在日志中有两份？
   *[other] 为什么{ $record }在日志中有 { $count } 份？
}
# en: 00696a59
asked-order = 为什么{ $record }的顺序乱了？
# en: 304a08f7
asked-writes-refused = 为什么对 { $partition } 的写入不成功？
# en: 23bf9082
asked-last-failure = { NODE($node) } 的发送为什么失败？
# en: 1354b3fc
asked-replica = 为什么 Broker { $broker } 有 { $partition } 的副本？
# en: 4bf5b8dc
asked-no-replica = 为什么 Broker { $broker } 没有 { $partition } 的副本？
# en: 898184bf
asked-negative-lag = 为什么消费组 { $group } 在 { $partition } 的滞后量为负？
# en: 3145255a
asked-high-watermark = { $broker ->
    [none] 高水位为什么是 { $high_watermark }？
   *[other] Broker { $broker } 的高水位为什么是 { $high_watermark }？
}
# en: b2a563e7
asked-no-leader = 为什么没有 Leader？
# en: fb3d1440
asked-leads = 为什么 Broker { $broker } 是 Leader？
# en: bb82d6f5
asked-who-leads = 谁是 Leader？为什么？
# en: e477cc55
asked-in-isr = Broker { $broker } 为什么在 ISR 中？
# en: 119e603a
asked-joining = Broker { $broker } 为什么还不在 ISR 中？
# en: ca689a36
asked-leaving = Broker { $broker } 为什么即将退出 ISR？
# en: 530a8399
asked-not-in-isr = Broker { $broker } 为什么不在 ISR 中？
asked-not-replicating = Broker { $broker } 为什么没有复制 { $partition }？
# en: dc953b00
asked-fenced = Broker { $broker } 为什么被隔离？
# en: 8fe70e72
asked-not-fenced = Broker { $broker } 为什么没有被隔离？
asked-what-is-wrong = Broker { $broker } 出了什么问题？
# en: 64642177
asked-metadata-behind = Broker { $broker } 的元数据为什么落后？
asked-no-metadata = Broker { $broker } 为什么没有拉取元数据？
asked-not-committing = { $consumer } 为什么没有提交偏移量？
