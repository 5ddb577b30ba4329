# en: 67b21e96
bottleneck = { $kind ->
    [leader-throttle] Broker { $broker } 的 Leader 限流（{ $limit }）
    [follower-throttle] Broker { $broker } 的 Follower 限流（{ $limit }）
    [network-in] Broker { $broker } 的入站网络（{ $limit }）
    [network-out] Broker { $broker } 的出站网络（{ $limit }）
    [disk] Broker { $broker } 的磁盘（{ $limit }）
   *[other] { $kind }
}
# en: 25499937
event-acted-with-throttle = { $acted }限流为 { $rate }。
# en: 0ad74812
event-given-with-size = { $records ->
    [1] { $given }它的值大小为 { $size }。
   *[other] { $given }每个值的大小为 { $size }。
}
# en: b3f12e47
event-disk-full = Broker { $broker } 终止了：磁盘放不下一次追加，{ $size } 中已用 { $used_size }。磁盘上的记录完好无损。
# en: 4b76d353
event-start-failed = Broker { $broker } 在启动时退出了：磁盘已满，无法写入元数据日志。
# en: 00785b62
event-recovery-began = Broker { $broker } 上次没有正常关闭，所以开始恢复日志。它要扫描 { $size }，完成之前不提供任何服务。
# en: 29458c26
event-recovery-ended = Broker { $broker } 完成了日志恢复。
# en: 6b3ac6af
event-retention-deleted = { $cause ->
    [size] { event-segments-deleted }，因为日志超过了 retention.bytes。
    [time] { event-segments-deleted }，因为记录的时间戳超过了 retention.ms。
    [log-start] { event-segments-deleted }，因为记录低于日志起始偏移量。
   *[other] { event-segments-deleted }。
}
# en: 21731952
event-segments-deleted = Broker { $broker } 删除了 { $partition } 最旧的 { $segments } 个日志段（{ $size }）
# en: f9b3974e
event-follower-restarted = Broker { $broker } 清空了止于 { $from } 的日志，从 { $to } 继续：它的 Leader 已经删除了中间的记录。
# en: aa8a7e73
event-throttle-changed = { $limit ->
    [none] { event-throttle }已清除。
   *[other] { event-throttle }被设为 { $limit }。
}
# en: 9870b0ba
event-throttle = { $is_leader ->
    [true] Broker { $broker } 的 Leader 限流
   *[false] Broker { $broker } 的 Follower 限流
}
# en: 59803999
history-expired = 它后来因保留策略或应请求被删除。这不算丢失。
# en: 9f381009
means-halted = 它因磁盘已满而终止。它的记录完好无损。
# en: 36ab533a
means-recovering = 它在非正常关闭之后恢复日志，完成之前不提供任何服务。
# en: 58b93276
value-part-of = { $part } / { $whole }
# en: 01927624
label-recovery = 日志恢复
# en: d9084bef
value-recovery = 共 { $total }，还剩 { $left }，{ DURATION($micros) }
# en: ea17ea7d
means-recovery = 它以磁盘的速率，从检查点中最后的恢复点起扫描每个日志段。
# en: a11e9248
label-disk-space = 磁盘空间
# en: e2b7a6cf
means-disk-space = 它的日志占用的空间。一旦有追加放不下，Broker 就会终止。
# en: 59f4436d
label-awaiting-deletion = 等待移除
# en: cc0e85bd
means-awaiting-deletion = 已删除的日志段在 log.segment.delete.delay.ms 过去之前仍占用空间。
# en: 005065d1
label-resource = { $kind ->
    [in] 网络入站
    [out] 网络出站
   *[disk] 磁盘速率
}
# en: 8bdad63e
means-resource = 此刻的用量：生产者 { $produce }，复制 { $replication }，消费者 { $consume }。
# en: b25bc88b
label-size = 大小
# en: 75e39164
means-log-size = 它所有日志段的大小。
# en: 8fb9683e
means-value-size = 这个值按此大小计算。模型并不存储这些字节。
# en: f692dda4
means-message-size = 其中记录批次的大小。
# en: a1ac52a1
inspect-backlog = 追赶中
# en: d99c1197
label-backlog = 积压
# en: 2a8acfbe
means-backlog = Leader 的日志中它还没有复制的部分。
# en: 1bee2599
label-copy-rate = 复制速率
# en: a8de968a
means-copy-rate = 接下来几秒的平均值。Leader 的日志以 { $written } 增长。
# en: 70b27a0b
label-time-left = 剩余时间
# en: 428a7263
value-time-left = { $micros ->
    [none] 追不上
   *[other] { DURATION($micros) }
}
# en: 3938f68b
means-time-left = 其他条件不变时，它追上所需的时间。
# en: 95bcb084
label-throttled = 被限流
# en: cfd122cb
means-throttled = 它是否受复制限流的约束。
# en: df46f4c2
label-bottleneck = 瓶颈
# en: 0b443f8d
means-bottleneck = 决定记录复制速度的那项限制。
# en: a73bd210
label-transferred = 已传输
# en: e1355005
means-transferred = 当前速率为 { $rate }。
# en: d1836e71
means-stalled = 它没有在传输：它排在另一条消息后面，或者有进程暂停了。
# en: 0b74ef7e
ask-backlog = { $partition ->
    [none] Broker { $broker } 为什么落后，何时能追上？
   *[other] Broker { $broker } 在 { $partition } 中为什么落后，何时能追上？
}
# en: cae4610f
ask-reassignment = { $partition } 在迁移吗？迁移在等什么？
# en: 57d2eccb
asked-still-moving = { $partition } 的迁移为什么还没有完成？
# en: 7de4c9d0
ask-disk = Broker { $broker } 的磁盘有多满？为什么？
# en: 151d08d1
asked-directories = Broker { $broker } 如何使用它的日志目录？
# en: 9de96e03
ask-retention = 保留策略会从 { $partition } 删除什么？
# en: bb6922a9
ask-throttle = 限流是否限制了 { $partition } 中的 Broker { $broker }？如果没有，为什么？
# en: e89bcdc3
why-backlog = Broker { $broker } 还要复制 { $partition } 的 { $bytes }。
# en: 17ba50bd
why-catches-up = { $is_written ->
    [true] 它以 { $rate } 复制，而 Leader 的日志以 { $written } 增长，所以大约 { DURATION($ends_in) } 后追上。
   *[false] 它以 { $rate } 复制，所以大约 { DURATION($ends_in) } 后追上。
}
# en: b2288711
why-does-not-catch-up = 它追不上：它以 { $rate } 复制，而 Leader 的日志以 { $written } 增长。
# en: 536cfb76
why-copies-nothing = 它追不上：它没有复制任何内容。
# en: ae9ea8b4
why-no-backlog = Broker { $broker } 最多比 { $partition } 的 Leader 落后一次拉取。
# en: 1139f6ff
why-bottleneck = 瓶颈是 { $limit }。
# en: 694cf889
why-throttle = { $is_leader ->
    [true] 由它担任 Leader 的被限流副本超过此速率时，它不向 ISR 之外的 Follower 发送记录。
   *[false] 它的被限流副本超过此速率时，它停止为其中滞后的副本拉取。
}
# en: af117673
why-throttle-counts-in-sync = { $in_sync } 个同步 Follower 若有流量，不会被暂缓，但会占用同一份配额。
# en: 49f67664
why-throttle-is-shared = 它与另外 { $out_of_sync } 个正在追赶的副本共用这个速率。
# en: d16ee83d
why-copies-from = Broker { $broker } 从 Broker { $leader } 复制 { $partition }。两者各有自己的限流，它需要 Broker 上设有限额，且其副本在主题的列表中。
# en: de011590
why-throttle-not-set = Broker { $broker } 没有设置 { $side }.replication.throttled.rate，它的副本也不在 { $side }.replication.throttled.replicas 中。
# en: 396864dd
why-throttle-without-rate = Broker { $broker } 上的副本在 { $side }.replication.throttled.replicas 中，但不起作用：该 Broker 没有设置 { $side }.replication.throttled.rate。
# en: db940948
why-throttle-not-listed = Broker { $broker } 的 { $side }.replication.throttled.rate 为 { $limit }，但在这里不起作用：它的 { $partition } 副本不在主题的 { $side }.replication.throttled.replicas 中。
# en: fca7fff1
why-throttle-spares-in-sync = { $is_leader ->
    [true] Broker { $broker } 的 Leader 限流（{ $limit }）不会暂缓这个 Follower，因为它在 ISR 中。
   *[false] Broker { $broker } 的 Follower 限流（{ $limit }）不会暂缓它，因为它上一次拉取已达到高水位。
}
# en: 3e00749f
why-throttle-applies = Broker { $broker } 的 { $side }.replication.throttled.rate（{ $limit }）生效。它在配额窗口内的平均值为 { $measured }，{ $is_exceeded ->
    [true] 因此复制暂停。
   *[false] 因此下一次拉取无论多大都会通过。
}
# en: c41778b6
why-transfer = { $api ->
    [Fetch] 从 { NODE($from) } 到 { NODE($to) } 的 Fetch 响应正在传输：
   *[other] 从 { NODE($from) } 到 { NODE($to) } 的 { $api } 请求正在传输：
}共 { $total }，还剩 { $left }，按当前的 { $rate } 需要 { DURATION($ends_in) }。
# en: c8d7e467
why-transfer-of-backlog = 它携带着 { AND($catching_up) } 的积压。{ SUBJECT($to) } 对这个 Leader 同一时间只有一个拉取，所以它的所有分区都要等它。
# en: 85b8d241
why-shared-with = { COUNT($others) ->
    [0] 此刻没有别的流量使用它。
   *[other] 共用它的还有：{ JOIN($others, separator: "、") }。
}
# en: 725330fe
why-resource-user = { $kind ->
    [produce] { NODE($from) } 的记录（{ $rate }）
    [consume] { NODE($to) } 的读取（{ $rate }）
    [catch-up] { NODE($to) } 对 { NODE($from) } 的追赶（{ $rate }）
   *[replication] 从 { NODE($from) } 到 { NODE($to) } 的复制（{ $rate }）
}
# en: d23e428b
why-moving = { COUNT($brokers) ->
    [0] 如果仅靠新副本就能满足 min.insync.replicas，{ $partition } 的迁移会在下一次 ISR 变更时完成。
    [1] { broker-list } 加入 ISR 后，{ $partition } 的迁移就完成。
   *[other] { $partition } 的迁移在等 { broker-list } 加入 ISR。
}
# en: c66de26f
why-not-moving = { COUNT($brokers) ->
    [0] { $partition } 没有进行中的迁移。
   *[other] { $partition } 没有进行中的迁移，但它在 { broker-list } 上仍被限流。没有分区在迁移时，kafka-reassign-partitions --verify 会清除限流。
}
# en: 2ea7f079
why-disk-use = { $has_deleted ->
    [true] Broker { $broker } 的日志占用了 { $capacity } 中的 { $used }。其中有 { $deleted } 是已删除的文件，它们会保留 log.segment.delete.delay.ms。
   *[false] Broker { $broker } 的日志占用了 { $capacity } 中的 { $used }。
}
# en: df96f4b4
why-halted = Broker { $broker } 因磁盘放不下一次追加而终止。它的记录完好无损。在磁盘有更多空间之前，它无法启动。
# en: a8eab07c
why-needs-space = Broker { $broker } 的记录完好，但在获得更多磁盘空间之前无法再次启动。
# en: 780a3c74
why-log-size = { $partition } 的日志有 { $bytes }。
# en: 6e1f9885
why-kept-without-limit = 它的主题没有大小上限（retention.bytes=-1），而 Kafka 不会为腾出空间而删除任何内容。
# en: 88d5f59b
why-kept-below-limit = 这没有超过 retention.bytes（{ $limit }），而该设置不考虑磁盘大小。
# en: 5ef8d681
why-kept-in-whole-segments = 这超过了 retention.bytes（{ $limit }），但保留策略只删除完整的日志段（每段最多 { $segment }，segment.bytes），而且删除后剩余量不得低于该上限。
# en: 4a4b86b8
why-kept-until-check = 这超过了 retention.bytes（{ $limit }），但保留策略只删除已提交的记录，而且只在每 { DURATION($every) } 一次的检查时删除（{ $setting }）。
# en: 632a9d2e
why-limit-per-partition = retention.bytes（{ $limit }）按分区计算，因此 Broker { $broker } 上 { $topic } 的 { $partitions } 个分区合计可保留 { $total }。
# en: 67a4a108
why-recovering = Broker { $broker } 没有正常关闭，所以要先扫描 { $total } 日志才提供服务。还剩 { $left }，按磁盘的 { $rate } 需要 { DURATION($ends_in) }。在此之前它的端口关着，也不会请求解除隔离。
# en: 5af981a3
why-segments-deleted = { $by_size ->
    [true] { why-last-deletion }，因为日志超过了 retention.bytes。
   *[false] { why-last-deletion }，因为记录的时间戳已超过 retention.ms。时间戳默认由生产者设置，可能远早于写入时间。
}
# en: e593835e
why-last-deletion = Broker { $broker } 上的保留策略最近一次在 { DURATION($ago) } 前删除了 { $partition } 中偏移量 { $log_start_offset } 之前的 { $bytes }
# en: 221a6e03
why-retention = { COUNT($limits) ->
    [0] { $partition } 没有保留限制。
   *[other] 保留策略在以下情况删除 { $partition } 最旧的日志段：{ JOIN($limits, separator: "；或") }。下一次检查在 { DURATION($next_check_in) } 后。
}Leader 的日志有 { $segments } 个日志段，共 { $bytes }。
# en: c691eadc
why-retention-bytes = 删除后至少还剩 { $bytes }（retention.bytes）
# en: 0b118ad8
why-retention-time = { $days ->
    [0] 其中最新的记录已超过 { DURATION($time) }（retention.ms）
   *[other] 其中最新的记录已超过 { $days } 天（retention.ms）
}
# en: 12a12b2e
narration-device = { $device ->
    [network] 网络
    [disk] 磁盘
   *[both] 网络和磁盘
}
# en: e24b9fd2
narration-bandwidth = { $rate ->
    [none] 你取消了 { NODE($nodes) } 的{ narration-device }限速。
   *[other] 你把 { NODE($nodes) } 的{ narration-device }限制为 { $rate }。
}
# en: 65b5caa3
narration-bandwidth-text = { $rate ->
    [none] 记录在那里不再耗时。
   *[other] 生产者、复制和消费者共用这个速率。只有大记录才看得出影响。
}
# en: 3fbb38b1
narration-capacity = { $size ->
    [none] 你取消了 { NODE($nodes) } 的磁盘空间限制。
   *[other] 你把 { NODE($nodes) } 的磁盘空间设为 { $size }。
}
# en: bd490084
narration-capacity-text = { $size ->
    [none] 已终止的 Broker 仍需要启动。
   *[other] 一旦有追加放不下，Broker 就会终止。已终止的 Broker 在被启动之前一直宕机。
}
# en: 5260ffa6
narration-config-broker = 你请求为 { NODE($nodes) } 设置 { AND($settings) }。
# en: 2e15038c
narration-config-broker-text = 限流只作用于被其主题列为限流对象的副本。
# en: 46b767b6
narration-move-throttle = 复制被限流在 { $rate }，直到迁移经过验证。
# en: baaaad3a
narration-throttle-not-set = 迁移没有开始。
# en: f5b49288
narration-throttle-not-set-why = 工具先在迁移涉及的每个 Broker 上设置限流，但没有得到 { broker-list } 的响应。
# en: b6f66010
narration-without-throttle = 同样的重分配如果不限流，就会跳过这一步。
# en: ff907b7a
narration-verify = 你验证了迁移。
# en: f3e038c2
narration-verify-text = { $preserve_throttles ->
    [true] 限流保持不变。
   *[false] 如果已经没有分区在迁移，这也会清除限流。
}
# en: 60dab64a
narration-rack = { $capital ->
    [true] 机架 { $rack }
   *[false] 机架 { $rack }
}
# en: 0afd1b3f
narration-rack-replicas = { $partitions ->
    [0] 每个分区在 { broker-list } 之外都有副本。
   *[other] 有 { $partitions } 个分区在 { broker-list } 之外没有副本。
}
# en: c5e0e2cc
narration-rack-too-few = { $partition } 的 { $replicas } 个副本中有 { $inside } 个在 { broker-list } 上。剩下的少于 acks=all 所需的 { $needed } 个（min.insync.replicas）。
# en: 3242dd17
narration-split = 你分割了网络：一侧是 { NODE($side) }，另一侧是 { NODE($other) }。
# en: 0d607a7c
narration-split-text = 两侧之间什么也传不过去。不属于任何一侧的进程不受影响。
# en: f94139a7
narration-split-controller = { COUNT($brokers) ->
    [0] 这次分割没有切断任何 Broker 与{ NODE($node) }（活跃控制器）的连接。
   *[other] { broker-list } 连不上{ NODE($node) }（活跃控制器）。
}
# en: a6f949d5
narration-halted = Broker { AND($brokers) } 终止了：磁盘已满。
# en: 51491fa3
narration-halted-text = 磁盘上的记录完好无损。
# en: 7b0813bf
narration-recovering = Broker { $broker } 正在恢复日志。
# en: 890c97d5
narration-recovering-why = 它没有正常关闭，所以要以 { $rate } 扫描 { $size }。完成之前它不提供任何服务。
# en: 84d03418
narration-copying = Broker { AND($brokers) } 仍在复制 { $partition }，受限于{ $limit }。
# en: 6a6819ba
narration-not-catching-up = Broker { AND($brokers) } 追不上 { $partition }，受限于{ $limit }。
# en: 15e7214f
narration-transfer = 从 { NODE($from) } 到 { NODE($to) } 的记录受限于 { $limit }。
# en: 27ceeb79
narration-retention-deleted = { $by_size ->
    [true] 保留策略删除了 { $partition } 最旧的记录（retention.bytes）。
   *[false] 保留策略删除了 { $partition } 最旧的记录，它们的时间戳已超过 retention.ms。
}
# en: fc32f98f
narration-follower-restarted = 保留策略的删除越过了 Broker { $broker } 的进度：它清空了 { $partition } 的日志，从 Leader 日志的起点重新开始。
# en: 48491a8f
narration-change-halted = { SUBJECT($node) } 终止了：{ halt-cause }。
# en: e8c1402c
narration-change-recovery-began = { SUBJECT($node) } 开始恢复日志：它上次没有正常关闭。
# en: fc108640
narration-change-recovery-ended = { SUBJECT($node) } 完成了日志恢复。
# en: de049670
narration-change-retention = { $why ->
    [size] { SUBJECT($node) } 删除了 { $partitions } 最旧的日志段：日志超过了 retention.bytes。
    [time] { SUBJECT($node) } 删除了 { $partitions } 最旧的日志段：其中记录的时间戳已超过 retention.ms。时间戳默认由生产者设置。
   *[other] { SUBJECT($node) } 删除了 { $partitions } 最旧的日志段。
}
# en: 091a37b4
narration-change-follower-restarted = { SUBJECT($node) } 清空了 { $partitions } 的日志：Leader 已删除它接下来需要的记录。
# en: 77f4e6b3
why-never-finishes = { $partition } 的新计划替换了仍在执行的计划。新计划要移除 { broker-list }，但 Kafka 仍把它留在待添加的副本列表中。只有所有新增副本都在 ISR 中，重分配才会完成，而正在移除的副本不算在内。
