# en: 7af4edf5
n-records = { $records } 条记录
# en: 1c5b27da
records-named = 记录 { AND($names) }
# en: a7210ed8
records-between = 记录 { $first } 到 { $last }（共 { $count } 条）
# en: 6d7e49aa
records-at = { $named ->
    [none] { OFFSETS($first, $count) }
   *[other] { $named }（{ OFFSETS($first, $count) }）
}
# en: 3d1b3a15
n-members = { $members } 个成员
# en: 9648b32c
n-partitions = { $partitions } 个分区
# en: b0bfc4bc
broker-list = Broker { AND($brokers) }
# en: 435533de
sentences = { JOIN($all, separator: "") }
# en: 43c3b3b7
not-known = 未知
# en: 5c71ddcc
rebalance-cause = { $cause ->
    [joined] { NODE($member) } 加入了
    [rejoined] { NODE($member) } 请求重新分配
    [left] { NODE($member) } 退出了
    [session-expired] { NODE($member) } 整个会话期间没有发送心跳，已被移除
    [too-slow] { NODE($member) } 没有在 max.poll.interval.ms 内完成自己的部分，已被移除
    [topics-changed] 其主题的分区发生了变化
    [write-failed] 其分配结果未能在 __consumer_offsets 中完成复制
   *[other] { $cause }
}
# en: 6c20841a
halt-cause = { $why ->
    [disk-full] 它的磁盘已满
    [disk-broken] 它必需的一块磁盘损坏了
    [duplicate-logs] 它在两个日志目录中发现了同一个分区（“Duplicate log directories”）
    [misplaced-metadata-log] 它发现元数据日志位于一个不再为其配置的目录中
    [two-leaders] 它得知仲裁组的同一个 epoch 有第二个 Leader
    [forgotten-leadership] 仲裁组把它当作某个 epoch 的 Leader，而它的磁盘上没有这个记录
    [logs-differ] 它的元数据日志与仲裁组 Leader 的日志矛盾
    [committed-records-missing] 仲裁组的 Leader 缺少它已知已提交的元数据
    [registration-timed-out] 它未能在 initial.broker.registration.timeout.ms 内向控制器注册
   *[other] { $why }
}
