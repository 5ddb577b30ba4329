# en: 934ab16d
bottleneck = { $kind ->
    [leader-throttle] Broker { $broker } 的 Leader 限流（{ $limit }）
    [follower-throttle] Broker { $broker } 的 Follower 限流（{ $limit }）
    [network-in] Broker { $broker } 的入站网络（{ $limit }）
    [network-out] Broker { $broker } 的出站网络（{ $limit }）
    [disk] Broker { $broker } 的磁盘（{ $limit }）
   *[other] { $kind }
}
# en: dce883a6
event-acted-with-throttle = { $acted }限流为 { $rate }。
# en: d0a831a8
event-given-with-size = { $records ->
    [1] { $given }它的值大小为 { $size }。
   *[other] { $given }每个值的大小为 { $size }。
}
# en: 8a4964e6
event-disk-full = Broker { $broker } 终止了：磁盘放不下一次追加，{ $size } 中已用 { $used_size }。磁盘上的记录完好无损。
# en: 0f0ae2cf
event-start-failed = Broker { $broker } 在启动时退出了：磁盘已满，无法写入元数据日志。
# en: acd0c6e9
event-recovery-began = Broker { $broker } 上次没有正常关闭，所以开始恢复日志。它要扫描 { $size }，完成之前不提供任何服务。
# en: 29458c26
event-recovery-ended = Broker { $broker } 完成了日志恢复。
# en: b42e257a
event-retention-deleted = { $cause ->
    [size] { event-segments-deleted }，因为日志超过了 retention.bytes。
    [time] { event-segments-deleted }，因为记录的存在时间超过了 retention.ms。
    [log-start] { event-segments-deleted }，因为记录低于日志起始偏移量。
   *[other] { event-segments-deleted }。
}
# en: 21731952
event-segments-deleted = Broker { $broker } 删除了 { $partition } 最旧的 { $segments } 个日志段（{ $size }）
# en: 8fdfd818
event-follower-restarted = Broker { $broker } 清空了止于 { $from } 的日志，从 { $to } 继续：它的 Leader 已经删除了中间的记录。
# en: aa8a7e73
event-throttle-changed = { $limit ->
    [none] { event-throttle }已清除。
   *[other] { event-throttle }被设为 { $limit }。
}
# en: df8dfec5
event-throttle = { $is_leader ->
    [true] Broker { $broker } 的 Leader 限流
   *[false] Broker { $broker } 的 Follower 限流
}
# en: 86659cf5
history-expired = 它后来因保留策略或应请求被删除。这不算丢失。
# en: 9f381009
means-halted = 它因磁盘已满而终止。它的记录完好无损。
# en: dac5147b
means-recovering = 它在非正常关闭之后恢复日志，完成之前不提供任何服务。
# en: 58b93276
value-part-of = { $part } / { $whole }
# en: 01927624
label-recovery = 日志恢复
# en: d9084bef
value-recovery = 共 { $total }，还剩 { $left }，{ DURATION($micros) }
# en: fa667f02
means-recovery = 它以磁盘的速率，从检查点中最后的恢复点起扫描每个日志段。
# en: a11e9248
label-disk-space = 磁盘空间
# en: e9f731eb
means-disk-space = 它的日志占用的空间。一旦有追加放不下，Broker 就会终止。
# en: 59f4436d
label-awaiting-deletion = 等待移除
# en: 024494a5
means-awaiting-deletion = 已删除的日志段在 log.segment.delete.delay.ms 过去之前仍占用空间。
# en: 005065d1
label-resource = { $kind ->
    [in] 网络入站
    [out] 网络出站
   *[disk] 磁盘速率
}
# en: 6a2cfc5f
means-resource = 此刻的用量：生产者 { $produce }，复制 { $replication }，消费者 { $consume }。
# en: b25bc88b
label-size = 大小
# en: d2598a44
means-log-size = 它所有日志段的大小。
# en: c59c0987
means-value-size = 这个值按此大小计算。模型并不存储这些字节。
# en: 6512507a
means-message-size = 其中记录批次的大小。
# en: a1ac52a1
inspect-backlog = 追赶中
# en: d99c1197
label-backlog = 积压
# en: 1e11e022
means-backlog = Leader 的日志中它还没有复制的部分。
# en: 66e76d8f
label-copy-rate = 复制速率
# en: 0a73954e
means-copy-rate = 接下来几秒的平均值。Leader 的日志以 { $written } 增长。
# en: 70b27a0b
label-time-left = 剩余时间
# en: 428a7263
value-time-left = { $micros ->
    [none] 追不上
   *[other] { DURATION($micros) }
}
# en: 6d67a5a3
means-time-left = 其他条件不变时，它追上所需的时间。
# en: 95bcb084
label-throttled = 被限流
# en: add27667
means-throttled = 它是否受复制限流的约束。
# en: df46f4c2
label-bottleneck = 瓶颈
# en: bc43ea9e
means-bottleneck = 决定记录复制速度的那项限制。
# en: a73bd210
label-transferred = 已传输
# en: e1355005
means-transferred = 当前速率为 { $rate }。
# en: 428cf498
means-stalled = 它没有在传输：它排在另一条消息后面，或者有进程暂停了。
# en: 0f3970d3
ask-backlog = { $partition ->
    [none] Broker { $broker } 为什么落后，何时能追上？
   *[other] Broker { $broker } 在 { $partition } 中为什么落后，何时能追上？
}
# en: 6d683eba
ask-reassignment = { $partition } 在迁移吗？迁移在等什么？
# en: 75344d6d
asked-still-moving = { $partition } 的迁移为什么还没有完成？
# en: cd7cb8c4
ask-disk = Broker { $broker } 的磁盘有多满？为什么？
asked-directories = Broker { $broker } 如何使用它的日志目录？
# en: e0039364
ask-retention = 保留策略会从 { $partition } 删除什么？
# en: 0775b0c8
ask-throttle = 限流是否限制了 { $partition } 中的 Broker { $broker }？如果没有，为什么？
# en: 15f34e47
why-backlog = Broker { $broker } 还要复制 { $partition } 的 { $bytes }。
# en: cf7a4879
why-catches-up = { $is_written ->
    [true] 它以 { $rate } 复制，而 Leader 的日志以 { $written } 增长，所以大约 { DURATION($ends_in) } 后追上。
   *[false] 它以 { $rate } 复制，所以大约 { DURATION($ends_in) } 后追上。
}
# en: aef61bee
why-does-not-catch-up = 它追不上：它以 { $rate } 复制，而 Leader 的日志以 { $written } 增长。
# en: 020726a1
why-copies-nothing = 它追不上：它没有复制任何内容。
# en: ae9ea8b4
why-no-backlog = Broker { $broker } 最多比 { $partition } 的 Leader 落后一次拉取。
# en: 1139f6ff
why-bottleneck = 瓶颈是 { $limit }。
# en: 6feed989
why-throttle = { $is_leader ->
    [true] 由它担任 Leader 的被限流副本超过此速率时，它不向 ISR 之外的 Follower 发送记录。
   *[false] 它的被限流副本超过此速率时，它停止为其中滞后的副本拉取。
}
# en: e6ec1187
why-throttle-counts-in-sync = { $in_sync } 个同步 Follower 若有流量，不会被暂缓，但会占用同一份配额。
# en: e808008f
why-throttle-is-shared = 它与另外 { $out_of_sync } 个正在追赶的副本共用这个速率。
# en: 07b0a1b4
why-copies-from = Broker { $broker } 从 Broker { $leader } 复制 { $partition }。两者各有自己的限流，它需要 Broker 上设有限额，且其副本在主题的列表中。
# en: e2701785
why-throttle-not-set = Broker { $broker } 没有设置 { $side }.replication.throttled.rate，它的副本也不在 { $side }.replication.throttled.replicas 中。
# en: 2cca2e8e
why-throttle-without-rate = Broker { $broker } 上的副本在 { $side }.replication.throttled.replicas 中，但不起作用：该 Broker 没有设置 { $side }.replication.throttled.rate。
# en: a69c7262
why-throttle-not-listed = Broker { $broker } 的 { $side }.replication.throttled.rate 为 { $limit }，但在这里不起作用：它的 { $partition } 副本不在主题的 { $side }.replication.throttled.replicas 中。
# en: 84ff0bb7
why-throttle-spares-in-sync = { $is_leader ->
    [true] Broker { $broker } 的 Leader 限流（{ $limit }）不会暂缓这个 Follower，因为它在 ISR 中。
   *[false] Broker { $broker } 的 Follower 限流（{ $limit }）不会暂缓它，因为它上一次拉取已达到高水位。
}
# en: 2559052f
why-throttle-applies = Broker { $broker } 的 { $side }.replication.throttled.rate（{ $limit }）生效。它在配额窗口内的平均值为 { $measured }，{ $is_exceeded ->
    [true] 因此复制暂停。
   *[false] 因此下一次拉取无论多大都会通过。
}
# en: 5c3c80d6
why-transfer = { $api ->
    [Fetch] 从 { NODE($from) } 到 { NODE($to) } 的 Fetch 响应正在传输：
   *[other] 从 { NODE($from) } 到 { NODE($to) } 的 { $api } 请求正在传输：
}共 { $total }，还剩 { $left }，按当前的 { $rate } 需要 { DURATION($ends_in) }。
# en: cb1b96ae
why-transfer-of-backlog = 它携带着 { AND($catching_up) } 的积压。{ CAPITAL_NODE($to) } 对这个 Leader 同一时间只有一个拉取，所以它的所有分区都要等它。
# en: 6ff3abbb
why-shared-with = { COUNT($others) ->
    [0] 此刻没有别的流量使用它。
   *[other] 共用它的还有：{ JOIN($others, separator: "、") }。
}
# en: 9db40119
why-resource-user = { $kind ->
    [produce] { NODE($from) } 的记录（{ $rate }）
    [consume] { NODE($to) } 的读取（{ $rate }）
    [catch-up] { NODE($to) } 对 { NODE($from) } 的追赶（{ $rate }）
   *[replication] 从 { NODE($from) } 到 { NODE($to) } 的复制（{ $rate }）
}
# en: 57b57ef5
why-moving = { COUNT($brokers) ->
    [0] 如果仅靠新副本就能满足 min.insync.replicas，{ $partition } 的迁移会在下一次 ISR 变更时完成。
    [1] { broker-list } 加入 ISR 后，{ $partition } 的迁移就完成。
   *[other] { $partition } 的迁移在等 { broker-list } 加入 ISR。
}
# en: ebb0a824
why-not-moving = { COUNT($brokers) ->
    [0] { $partition } 没有进行中的迁移。
   *[other] { $partition } 没有进行中的迁移，但它在 { broker-list } 上仍被限流。没有分区在迁移时，kafka-reassign-partitions --verify 会清除限流。
}
# en: a163e631
why-disk-use = { $has_deleted ->
    [true] Broker { $broker } 的日志占用了 { $capacity } 中的 { $used }。其中有 { $deleted } 是已删除的文件，它们会保留 log.segment.delete.delay.ms。
   *[false] Broker { $broker } 的日志占用了 { $capacity } 中的 { $used }。
}
# en: 3840dffc
why-halted = Broker { $broker } 因磁盘放不下一次追加而终止。它的记录完好无损。在磁盘有更多空间之前，它无法启动。
why-needs-space = Broker { $broker } 的记录完好，但在获得更多磁盘空间之前无法再次启动。
# en: aed8bb47
why-log-size = { $partition } 的日志有 { $bytes }。
# en: 2c7e040e
why-kept-without-limit = 它的主题没有大小上限（retention.bytes=-1），而 Kafka 不会为腾出空间而删除任何内容。
# en: 319dc812
why-kept-below-limit = 这没有超过 retention.bytes（{ $limit }），而该设置不考虑磁盘大小。
# en: 7e3c73f7
why-kept-in-whole-segments = 这超过了 retention.bytes（{ $limit }），但保留策略只删除完整的日志段（每段最多 { $segment }，segment.bytes），而且删除后剩余量不得低于该上限。
# en: 029d526c
why-kept-until-check = 这超过了 retention.bytes（{ $limit }），但保留策略只删除已提交的记录，而且只在每 { DURATION($every) } 一次的检查时删除（{ $setting }）。
# en: ed827cde
why-limit-per-partition = retention.bytes（{ $limit }）按分区计算，因此 Broker { $broker } 上 { $topic } 的 { $partitions } 个分区合计可保留 { $total }。
# en: ba8ab84e
why-recovering = Broker { $broker } 没有正常关闭，所以要先扫描 { $total } 日志才提供服务。还剩 { $left }，按磁盘的 { $rate } 需要 { DURATION($ends_in) }。在此之前它的端口关着，也不会请求解除隔离。
# en: 09af2866
why-segments-deleted = { $by_size ->
    [true] { why-last-deletion }，因为日志超过了 retention.bytes。
   *[false] { why-last-deletion }，因为记录的存在时间超过了 retention.ms。
}
# en: ce18e529
why-last-deletion = Broker { $broker } 上的保留策略最近一次在 { DURATION($ago) } 前删除了 { $partition } 中偏移量 { $log_start_offset } 之前的 { $bytes }
# en: 602db8a7
why-retention = { COUNT($limits) ->
    [0] { $partition } 没有保留限制。
   *[other] 保留策略在以下情况删除 { $partition } 最旧的日志段：{ JOIN($limits, separator: "；或") }。下一次检查在 { DURATION($next_check_in) } 后。
}Leader 的日志有 { $segments } 个日志段，共 { $bytes }。
# en: a8699721
why-retention-bytes = 删除后至少还剩 { $bytes }（retention.bytes）
# en: f40bc3bc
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
# en: fa35562a
narration-bandwidth = { $rate ->
    [none] 你取消了 { NODE($nodes) } 的{ narration-device }限速。
   *[other] 你把 { NODE($nodes) } 的{ narration-device }限制为 { $rate }。
}
# en: f14f19de
narration-bandwidth-text = { $rate ->
    [none] 记录在那里不再耗时。
   *[other] 生产者、复制和消费者共用这个速率。只有大记录才看得出影响。
}
# en: 097ede14
narration-capacity = { $size ->
    [none] 你取消了 { NODE($nodes) } 的磁盘空间限制。
   *[other] 你把 { NODE($nodes) } 的磁盘空间设为 { $size }。
}
# en: 21cc9dd0
narration-capacity-text = { $size ->
    [none] 已终止的 Broker 仍需要启动。
   *[other] 一旦有追加放不下，Broker 就会终止。已终止的 Broker 在被启动之前一直宕机。
}
# en: 279d43ce
narration-config-broker = 你请求为 { NODE($nodes) } 设置 { AND($settings) }。
# en: b53f221a
narration-config-broker-text = 限流只作用于被其主题列为限流对象的副本。
# en: 8d7aa1bb
narration-move-throttle = 复制被限流在 { $rate }，直到迁移经过验证。
# en: 7de2e646
narration-throttle-not-set = 迁移没有开始。
# en: 7ed13915
narration-throttle-not-set-why = 工具先在迁移涉及的每个 Broker 上设置限流，但没有得到 { broker-list } 的响应。同样的迁移如果不限流，就会跳过这一步。
# en: a7f018cb
narration-verify = 你验证了迁移。
# en: 0c30fc81
narration-verify-text = { $preserve_throttles ->
    [true] 限流保持不变。
   *[false] 如果已经没有分区在迁移，这也会清除限流。
}
# en: 60dab64a
narration-rack = { $capital ->
    [true] 机架 { $rack }
   *[false] 机架 { $rack }
}
# en: c027aeb6
narration-rack-replicas = { $partitions ->
    [0] 每个分区在 { broker-list } 之外都有副本。
   *[other] 有 { $partitions } 个分区在 { broker-list } 之外没有副本。
}
# en: bbfc72d8
narration-rack-too-few = { $partition } 的 { $replicas } 个副本中有 { $inside } 个在 { broker-list } 上。剩下的少于 acks=all 所需的 { $needed } 个（min.insync.replicas）。
# en: c8eec53c
narration-split = 你分割了网络：一侧是 { NODE($side) }，另一侧是 { NODE($other) }。
# en: ad1409e1
narration-split-text = 两侧之间什么也传不过去。不属于任何一侧的进程能连上两侧。
# en: 0c85a874
narration-split-controller = { COUNT($brokers) ->
    [0] 这次分割没有切断任何 Broker 与{ NODE($node) }（活跃控制器）的连接。
   *[other] { broker-list } 连不上{ NODE($node) }（活跃控制器）。
}
# en: 09a9d7a4
narration-halted = Broker { AND($brokers) } 终止了：磁盘已满。
# en: e3182c06
narration-halted-text = 磁盘上的记录完好无损。
# en: b6d9d66c
narration-halted-others = 其他副本会复制同样的记录，因此同样大小的磁盘也可能写满。
# en: 7b0813bf
narration-recovering = Broker { $broker } 正在恢复日志。
# en: e7b797c7
narration-recovering-why = 它没有正常关闭，所以要以 { $rate } 扫描 { $size }。完成之前它不提供任何服务。
# en: 84d03418
narration-copying = Broker { AND($brokers) } 仍在复制 { $partition }，受限于{ $limit }。
# en: 6f4c47e3
narration-not-catching-up = Broker { AND($brokers) } 追不上 { $partition }，受限于{ $limit }。
# en: ba706722
narration-transfer = 从 { NODE($from) } 到 { NODE($to) } 的记录受限于 { $limit }。
# en: 59d9c003
narration-retention-deleted = { $by_size ->
    [true] 保留策略删除了 { $partition } 最旧的记录（retention.bytes）。
   *[false] 保留策略删除了 { $partition } 最旧的记录（retention.ms）。
}
# en: 2670fba8
narration-follower-restarted = 保留策略的删除越过了 Broker { $broker } 的进度：它清空了 { $partition } 的日志，从 Leader 日志的起点重新开始。
# en: 7db68055
narration-change-halted = { CAPITAL_NODE($node) } 终止了：{ halt-cause }。
# en: 1dd5b222
narration-change-recovery-began = { CAPITAL_NODE($node) } 开始恢复日志：它上次没有正常关闭。
# en: 52829c83
narration-change-recovery-ended = { CAPITAL_NODE($node) } 完成了日志恢复。
# en: b94c4062
narration-change-retention = { $why ->
    [size] { CAPITAL_NODE($node) } 删除了 { $partitions } 最旧的日志段：日志超过了 retention.bytes。
    [time] { CAPITAL_NODE($node) } 删除了 { $partitions } 最旧的日志段：它们的存在时间超过了 retention.ms。
   *[other] { CAPITAL_NODE($node) } 删除了 { $partitions } 最旧的日志段。
}
# en: 6bd94f77
narration-change-follower-restarted = { CAPITAL_NODE($node) } 清空了 { $partitions } 的日志：Leader 已删除它接下来需要的记录。
