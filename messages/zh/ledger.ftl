# en: a852d3c7
loss-request-reached-nobody = { $sent_to ->
    [none] 它的请求没有到达任何 Broker，而 acks=0 时生产者不等待响应。
   *[other] 它发往 Broker { $sent_to } 的请求没有到达，而 acks=0 时生产者不等待响应。
}
# en: 56b7ab3a
loss-not-appended = { $led ->
    [true] Broker { $broker } 拒绝了它。
   *[false] Broker { $broker } 不是 Leader，而 Follower 不接受写入。
}acks=0 时没有响应可以带回错误。
# en: 7dc9335d
loss-not-copied = Broker { $leader } 还没有复制它，{ $ending }；随后没有它的 Broker { $leader } 在 epoch { $epoch } 当选。
# en: 5a046c34
loss-leader-replaced = Broker { $broker } 就不再是 Leader 了
# en: 137350f6
loss-leader-stopped = Broker { $broker } 就停止了
# en: f4c28d84
loss-leader-crashed = Broker { $broker } 就崩溃了
# en: 270dd78e
loss-leader-lost-power = Broker { $broker } 就断电了
# en: 4f44cb6c
loss-leader-lost-disk = Broker { $broker } 就丢失了磁盘
# en: 4bfad874
loss-deposed-leader = Broker { $broker } 接收它时已不是 Leader：Broker { $leader } 已在 epoch { $epoch } 当选，而 Broker { $broker } 还不知道。
# en: 23af6938
loss-unclean-election = 不在 ISR 中、也没有这条记录的 Broker { $leader } 在 epoch { $epoch } 当选：{ $asked ->
    [true] 有人请求了 Unclean 选举。
   *[false] ISR 中没有可用的副本，而主题允许这样做。
}
# en: da63ed60
loss-last-known-leader = ISR 和 ELR 都为空，最后已知 Leader（Broker { $leader }）在 epoch { $epoch } 当选，却没有这条记录。
# en: c152ac58
loss-unflushed = { broker-list } 在将它刷盘之前断电了。
# en: 294063a0
loss-disk-lost = { broker-list } 丢失了磁盘。
# en: 9d958f7b
loss-then-elected = { $cause }随后 Broker { $leader } 在 epoch { $epoch } 当选，却没有这条记录。
# en: 354532cc
loss-rule-off = Broker { $leader } 是 epoch { $epoch } 的 Leader，却没有这条记录。Kafka 本会防止这种情况；本次运行关闭了 Kafka 的一条规则。
# en: 4a9d204d
loss-topic-deleted = 它的主题被删除了。
# en: b9a550ad
loss-metadata-lost = 控制器丢失了元数据日志中包含其主题的部分：它们选出的 Leader 没有这部分日志。
# en: 7765f3af
loss-cancelled-reassignment = 取消重分配时移除了所有拥有这条记录的副本。只有允许 Unclean 选举时，Kafka 才会这样做。
# en: 95031625
loss-former-replica = Broker { $leader } 的副本被移除后，它仍留在 ELR 中，因此带着空日志在 epoch { $epoch } 当选。
# en: 3ab80647
loss-leader-without = Broker { $leader } 是 epoch { $epoch } 的 Leader，却没有这条记录。
# en: 3f8a147e
remedies-title = { $count ->
    [0] 没有哪项设置能改变这个结果。
    [1] 这样做可以改变结果：
   *[other] 以下任何一项都可以改变结果：
}
# en: 238ddded
remedies-not-needed = 不缺任何设置：生产者没有报告成功，所以应用可以重发。
# en: 02ed2726
remedy-setting = { $name }={ $value }
# en: a44d2442
remedy-rule = 规则 { $name }
# en: 5bfc496d
remedy-rule-reason = Kafka 始终遵守这条规则。
# en: b8b79938
remedy-acks-all = 每个同步副本都有了它，生产者才得到答复；在此之前它会重发，也会发给下一任 Leader。
# en: befdd6b4
remedy-min-insync-replicas = 同步副本少于 { $value } 个时，生产请求被拒绝；达到这个数时，另一个完整的副本可以当选。
# en: 74629d27
remedy-clean-election = 只有拥有这条记录的副本才能成为 Leader，即使分区要一直离线到这样的副本回来。
# en: a51824a0
remedy-replication-factor = 另外两个 Broker 也有它，其中一个会成为 Leader。
# en: 86ef0ef6
remedy-flush = 每条记录在追加时强制刷盘。
# en: 88c02b43
remedy-elr = 带着全部已提交记录退出 ISR 的副本可以代替丢了记录的副本当选。
# en: ee596634
remedy-newest-version = 有了它的 ELR，带着全部已提交记录退出 ISR 的副本可以代替丢了记录的副本当选。
# en: d3d9b33c
remedy-idempotence = Leader 凭序列号认出这个批次，不再追加。使用 librdkafka 时，应用此后必须替换报告致命错误的生产者。
# en: b6cfb042
ledger-summary = { COUNT($parts) ->
    [0] { n-records }
   *[other] { n-records }：{ JOIN($parts, separator: "，") }
}
# en: f51a2764
ledger-count-lost = { $count } 条丢失
# en: aa83e83b
ledger-count-aborted = { $count } 条属于已中止的事务
# en: 0ce4a1ba
ledger-omitted = { $count } 条较早的记录未列出；{ $harmed ->
    [0] 其中没有丢失或重复的。
   *[other] 其中 { $harmed } 条丢失或重复。
}
# en: 1f85ecc4
history-at = { $before_begin ->
    [true] 在故事开始前
   *[false] 在 { CLOCK($time) } s 时
}
# en: 1d60d615
history-sent = { SUBJECT($producer) } { $at }以 acks={ $acks } 发送了它。
# en: 6949a3ac
history-sent-repeatedly = { history-sent }一共尝试了 { $attempts } 次。
# en: c17cc29b
history-not-sent-yet = { history-sent }它还没有离开生产者。
# en: a35e94be
history-told-nothing = 它的生产者还没有结果。
# en: 57cc165d
history-told-success = 它的生产者在 { DURATION($after) } 后报告成功，偏移量为 { $offset }。
# en: b0ddcbe7
history-told-unasked = 使用 acks=0，它在 { DURATION($after) } 后发出时就算完成。没有 Broker 给过生产者任何答复。
# en: 00b48b10
history-told-failure = 它的生产者在 { DURATION($after) } 后报告失败。{ error-explained }
# en: b941cb9d
history-told-failure-but-stored = { history-told-failure }记录却还是存下了。
# en: 463be755
history-timed-out = 它的生产者在 { DURATION($after) } 后放弃了它（TimeoutException）。{ $ever_sent ->
    [true] 它已经发出，所以生产者无法知道它是否已存储。
   *[false] 它从未发出。
}
# en: 5717a35e
history-connection-lost = 响应到来之前连接断了，请求也不会重试。
# en: 0db2a0f6
history-never-appended = 从没有 Leader 追加过它。
# en: 3e059252
history-appended = { $again ->
    [true] Broker { $broker } { $at }再次追加了它，偏移量为 { $offset }，epoch 为 { $epoch }。
   *[false] Broker { $broker } { $at }追加了它，偏移量为 { $offset }，epoch 为 { $epoch }。
}
# en: 8654a8df
history-in-no-log = 现在没有日志包含它。
# en: 74c5e978
history-holder = { $down ->
    [true] { $broker }（宕机）
   *[false] { $broker }
}
# en: 24c48db8
history-flushed = 已在 { broker-list } 上刷盘。
# en: 1d8ce381
history-in-page-cache = 在 { broker-list } 上，它只在页缓存中，断电就会丢失。
# en: e540c35e
history-committed = { $at }提交：高水位越过了它。{ history-readers }
# en: 61dc06a8
history-never-committed = 它从未提交。{ history-readers }
# en: 11e0ef2e
history-not-committed = 尚未提交。{ history-readers }
# en: a381f68c
history-readers = { COUNT($read_by) ->
    [0] { $readable ->
        [true] 消费者可以读取它，但还没有谁读过。
       *[false] 没有消费者读过它。
    }
   *[other] { $read_by } 读过它。
}
# en: 2044d3c6
history-transaction = { $state ->
    [committed] 它的事务已提交。
    [aborted] 它的事务已中止。它留在日志里：read_committed 略过它，read_uncommitted 会返回它。
   *[open] 它的事务在这里还没有标记：read_committed 消费者在它之前等待。
}
# en: f819f3b1
history-truncated = { $epoch ->
    [none] Broker { $broker } { $at }把它从日志中截断，以与 Leader 一致。
   *[other] Broker { $broker } { $at }跟随 epoch { $epoch }，把它从日志中截断。
}
# en: 6f4ec900
history-power-lost = Broker { $broker } { $at }断电，这条记录随之丢失。
# en: 03c10f5b
history-disk-lost = Broker { $broker } { $at }丢失了磁盘。
# en: 4478fa84
history-copied-again = { $removal }它现在又有了这条记录。
# en: 8b35b6f9
history-lost = 自 { CLOCK($time) } s 起丢失。{ $cause }{ $belief }
# en: abdb363a
history-belief-assumed = 它的生产者假定它已存储。
# en: 1656faf4
history-belief-success = 它的生产者报告了成功，永远不会知道它丢失了。
# en: b4d14441
history-duplicated = 它出现了 { COUNT($offsets) } 次，位于偏移量 { AND($offsets) }：之前的一次尝试已写入但未被确认，所以它被重发了。消费者每次都会读到它。
# en: 4041629e
history-duplicated-and-acknowledged = { history-duplicated }它的生产者只知道偏移量 { $offset }。
# en: e698552b
loss-leader-halted = Broker { $broker } 就因磁盘已满而终止了
# en: e68f57e7
ledger-with-duplicates = { $summary }（{ $count } 条重复）
# en: 00135c0d
ledger-count-safe = { $count } 条安全
# en: e22c7efa
ledger-count-waiting = { $count } 条等待中
# en: f1b6ab09
ledger-count-at-risk = { $count } 条有风险
# en: 29f28536
ledger-count-failed = { $stored ->
    [0] { $count } 条失败
   *[other] { $count } 条失败（其中 { $stored } 条仍被存储）
}
# en: a888aaaf
ledger-count-open = { $count } 条在未决事务中
# en: 37e9fe74
loss-handed-over = Broker { $broker } 在 epoch { $epoch } 把 Leader 身份交给了 Broker { $leader }。它在应用这一变更之前仍在接受写入，而 Broker { $leader } 还没拿到这条记录就停止了拉取。
