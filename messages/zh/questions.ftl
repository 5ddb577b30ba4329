# en: 1073b120
ask-record = { $record } 是否已提交？为什么？
# en: 0908ac68
ask-readable = { NODE($consumer) } 能否读取{ $record }？为什么？
# en: 19339871
ask-acknowledgement = 它的生产者得到了什么答复？为什么？
# en: 3ea7048f
ask-loss = 它丢失了吗？还是存在哪里？
# en: 8f61aebc
ask-duplicate = 为什么这条记录在日志中不止一份？
# en: d9befe00
ask-order = 为什么这条记录的顺序乱了？
# en: fc2416e7
ask-latency = 这次写入用了多久？为什么？
# en: 8c971aff
ask-slowest-write = 是什么拖慢了{ NODE($producer) }最近最慢的一次写入？
# en: 2ad37d10
ask-writes = { $partition } 是否接受写入？为什么？
# en: 709f8715
ask-placement = 为什么 { $partition } 的副本在这些 Broker 上？
# en: 92b6fbb1
ask-replica-placement = Broker { $broker } 是否有 { $partition } 的副本？为什么？
# en: 741e3fbb
ask-high-watermark = { $partition ->
    [none] 高水位为什么在这里？
   *[other] { $partition } 的高水位为什么在这里？
}
# en: 147a971f
ask-replica-high-watermark = { $partition ->
    [none] Broker { $broker } 的高水位为什么在这里？
   *[other] Broker { $broker } 上 { $partition } 的高水位为什么在这里？
}
# en: 74fefaf2
ask-leadership = { $partition ->
    [none] 谁是 Leader？为什么不是别的副本？
   *[other] 谁是 { $partition } 的 Leader？为什么不是别的副本？
}
# en: deda0f05
ask-membership = { $partition ->
    [none] Broker { $broker } 在 ISR 中吗？为什么？
   *[other] Broker { $broker } 在 { $partition } 的 ISR 中吗？为什么？
}
# en: 4d57ac90
ask-last-stable-offset = { $partition ->
    [none] 是什么挡住了最后稳定偏移量？
   *[other] 是什么挡住了 { $partition } 的最后稳定偏移量？
}
# en: 47ddde11
ask-lag = 消费组 { $group } 在 { $partition } 中滞后吗？为什么？
# en: 614bada5
ask-rebalance = 消费组 { $group } 在重平衡吗？为什么？
# en: fa3e018d
ask-commit = { NODE($consumer) } 的上一次提交结果如何？
# en: 8269079d
ask-transaction = { NODE($producer) } 的事务在等什么？
# en: a8ff064f
ask-parked = 这个请求为什么在等待？
# en: 447f0600
ask-message = 这条消息在哪里？什么耽误了它？
# en: 7eababe5
ask-client = { NODE($node) } 在等什么？
# en: c3204144
ask-session = Broker { $broker } 被隔离了吗？为什么？
# en: 1985afae
ask-metadata = Broker { $broker } 的元数据落后了吗？为什么？
# en: aee30610
ask-quorum = 控制器能做决定吗？为什么？
# en: e65c0597
ask-controller = { NODE($node) } 在做什么？为什么？
# en: 94af5e24
ask-refusal = 为什么被拒绝？
# en: 33ce44e6
ask-last-refusal = { NODE($node) } 的上一个请求为什么被拒绝？
# en: 62a88fae
ask-delivery = { NODE($consumer) } 重复收到或跳过了哪些记录，为什么？
# en: 21a195fb
ask-group-delivery = 消费组 { $group } 重复收到或跳过了哪些记录，为什么？
# en: 3b696d33
asked-committed = 为什么{ $record } 已提交？
# en: 150aeb28
asked-not-committed = 为什么{ $record } 没有提交？
# en: aac01869
asked-whether-committed = { $record } 是否已提交？
# en: 766ceedb
asked-where-offset = { $record } 在哪里？
# en: 64cfeea7
asked-has-read = { NODE($consumer) } 读过偏移量 { $offset } 吗？
# en: e5a1784b
asked-may-read = { NODE($consumer) } 能否读取{ $record }？
# en: 7fb2f4ba
asked-not-told = 生产者为什么还没有得到{ $record } 的结果？
# en: a05808b7
asked-told = 关于{ $record }，生产者得到了什么答复？
# en: 0fad4d4a
asked-fate = { $record } 的结局如何？
# en: a31e1991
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
# en: 5516ca26
asked-writes-refused = 为什么对 { $partition } 的写入不成功？
# en: 268149e3
asked-last-failure = { NODE($node) } 的发送为什么失败？
# en: 1354b3fc
asked-replica = 为什么 Broker { $broker } 有 { $partition } 的副本？
# en: 8f370483
asked-no-replica = 为什么 Broker { $broker } 没有 { $partition } 的副本？
# en: e87bce8a
asked-negative-lag = 为什么消费组 { $group } 在 { $partition } 的滞后量为负？
# en: 3145255a
asked-high-watermark = { $broker ->
    [none] 高水位为什么是 { $high_watermark }？
   *[other] Broker { $broker } 的高水位为什么是 { $high_watermark }？
}
# en: b5d29e3b
asked-no-leader = 为什么没有 Leader？
# en: e64225f5
asked-leads = 为什么 Broker { $broker } 是 Leader？
# en: 125da26a
asked-who-leads = 谁是 Leader？为什么？
# en: e477cc55
asked-in-isr = Broker { $broker } 为什么在 ISR 中？
# en: 119e603a
asked-joining = Broker { $broker } 为什么还不在 ISR 中？
# en: ca689a36
asked-leaving = Broker { $broker } 为什么即将退出 ISR？
# en: 530a8399
asked-not-in-isr = Broker { $broker } 为什么不在 ISR 中？
# en: 5a7c0a40
asked-not-replicating = Broker { $broker } 为什么没有复制 { $partition }？
# en: dc953b00
asked-fenced = Broker { $broker } 为什么被隔离？
# en: 8fe70e72
asked-not-fenced = Broker { $broker } 为什么没有被隔离？
# en: 2998092d
asked-what-is-wrong = Broker { $broker } 出了什么问题？
# en: 80320173
asked-metadata-behind = Broker { $broker } 的元数据为什么落后？
# en: d1f64128
asked-no-metadata = Broker { $broker } 为什么没有拉取元数据？
# en: bf8ec0a7
asked-not-committing = { NODE($consumer) } 为什么没有提交偏移量？
# en: c4686776
asked-slowest-write = 为什么{ NODE($producer) }最近最慢的一次写入用了 { DURATION($total) }？
