# en: 64de62e5
narration-request-refused = 请求被拒绝了。
# en: 2cc03b96
narration-request-error = 错误是 { $error }。
# en: e47c427d
narration-unanswered = 请求没有得到响应。
# en: 146be9c1
narration-unanswered-text = 连接断开或超时了。发送方不知道它是否已执行。
# en: d450505c
narration-still-unanswered = 请求正在等待响应，而当前没有活跃控制器来处理它。
# en: e8dc52bd
narration-tool = 你运行了 { $program }。
# en: 26ca1706
narration-tool-text = 是否成功，请看工具的输出。
# en: 454efa52
narration-tool-refused = 工具拒绝了这条命令。
# en: b5797f0e
narration-tool-failed = 工具执行失败了。
# en: f8bda1bb
narration-tool-printed = 它输出了：“{ $printed }”。
# en: 1ffd2fc0
narration-change-tool-failed = { $outcome }{ narration-tool-printed }
# en: 3a5c4571
narration-other = 你改变了这次运行。
# en: 0e59bc35
narration-other-text = 从这里起，它与故事不同。
# en: a2c80b31
narration-crash = 你让 { NODE($nodes) } 崩溃了。
# en: 3b9f1f6a
narration-crash-text = 没有谁得到通知。Broker 的会话结束时，即最后一次心跳的 broker.session.timeout.ms 之后，控制器会隔离它。
# en: 3ceae04f
narration-fenced-text = { COUNT($nodes) ->
    [1] 控制器已隔离这个 Broker，所以没有 Leader 身份需要转移。
   *[other] 控制器已隔离这些 Broker，所以没有 Leader 身份需要转移。
}
# en: 98eae536
narration-stop = 你停止了 { NODE($nodes) }：受控关闭。
# en: 37abb565
narration-asked-to-stop = 你请求关闭 { NODE($nodes) }。
# en: 1c3fcc0f
narration-stop-text = { COUNT($nodes) ->
    [1] 退出之前，它会请求控制器把它移出 ISR，并移交它可能担任的 Leader 身份。
   *[other] 退出之前，它们会请求控制器把它们移出 ISR，并移交它们可能担任的 Leader 身份。
}
# en: a0156e54
narration-start = 你启动了 { NODE($nodes) }。
# en: 85bec021
narration-start-text = 先向控制器注册，再复制各副本缺少的记录，之后才能加入 ISR。
# en: 20af2acd
narration-roll = 你重启了 { NODE($nodes) }。
# en: b354750a
narration-roll-text = { COUNT($nodes) ->
    [1] 先停止，再启动，然后等它恢复。
   *[other] 逐个停止、启动并等待恢复。
}看看 Leader 如何移走，又是否会回来。
# en: c00af2f9
narration-pause = 你暂停了 { NODE($nodes) }。
# en: b54779e7
narration-pause-text = 长时间的垃圾回收就是这个样子。连接保持打开；会话结束时，控制器会将其隔离。
# en: 1b0b4d93
narration-resume = 你恢复了 { NODE($nodes) }。
# en: b35b6c2c
narration-resume-text = { COUNT($nodes) ->
    [1] 它带着暂停前的元数据恢复运行。看看它如何得知变化。
   *[other] 它们带着暂停前的元数据恢复运行。看看它们如何得知变化。
}
# en: 300e4597
narration-power-loss = { SUBJECT($nodes) } 断电了。只在内存中的内容丢失了。
# en: a4e6eaae
narration-power-loss-text = 默认情况下，Kafka 几乎不刷盘：持久性来自其他副本。与崩溃不同，断电不会关闭任何连接，客户端只能等到超时。
# en: 2e5758f0
narration-power-loss-when-down-text = 默认情况下，Kafka 几乎不刷盘：持久性来自其他副本。进程此前已经关闭了连接，所以客户端不受新的影响。
# en: 073a8794
narration-lose-disk = { SUBJECT($nodes) } 的磁盘丢失了，什么都没剩下。
# en: edfc7392
narration-lose-disk-text = 再次启动后，一切都得从 Leader 复制。这需要一个仍有这些记录的 Leader。
# en: 7a7cc9a5
narration-isolate = 你孤立了 { NODE($nodes) }。
# en: 7912eb1d
narration-isolate-text = { $is_running ->
    [false] 已停机的 Broker 再次启动后仍处于孤立状态，直到你恢复它的连接。
   *[true] 被孤立的 Broker 与集群的其余部分断开，但客户端仍能连上它。
}
# en: c4acc97a
narration-isolated-leader-text = 被孤立的 Leader 与集群断开，但客户端仍能连上它，所以它会继续收到写入。
# en: b853f85c
narration-slow-disk = { $by ->
    [0] { NODE($nodes) } 的磁盘不再减速。
   *[other] { NODE($nodes) } 的每次追加现在多花 { DURATION($by) }。
}
# en: e25106bf
narration-slow-text = { $by ->
    [0] 看看落后的一方如何追上。
   *[other] 看看谁因此落后，谁不得不等待。
}
# en: b0251646
narration-close = 你关闭了 { NODE($nodes) }。
# en: 9a38334a
narration-client-text = 它已写入或保存的内容保持不变。
# en: c64ca866
narration-crash-producer-text = 生产者还没发出的记录只在它的内存里，会随它一起消失，也不会报告失败。
# en: bdf56d65
narration-controller-text = 记录不经过控制器。活跃控制器负责选举 Leader，并批准 ISR 的每次变更。
# en: bed2ef0f
narration-link = { $both_ways ->
    [true] { NODE($from) } 与 { NODE($to) } 之间
   *[false] { NODE($from) } 到 { NODE($to) } 方向
}{ $purpose ->
    [none] { "" }
   *[other] （{ $purpose } 流量）
}
# en: 4ab7b2a6
narration-links-of = { NODE($node) } 与外界之间
# en: b92efde0
narration-all-links = 所有节点之间
# en: c01771bc
narration-cut = 你切断了 { $link }的网络。
# en: e7f3432d
narration-cut-text = 双方都不会得到通知。连接恢复之前，任何消息都无法通过。
# en: 15039a4a
narration-heal = { $reconnected ->
    [processes] 你重新连接了 { NODE($nodes) }。
    [link] 你恢复了 { $link }的连接。
    [all] 你重新连接了整个集群。
   *[none] 你恢复了 { $link }的网络。
}
# en: ca2d05fd
narration-heal-text = 等待中的消息会在 TCP 下一次重传时送达。
# en: c6c1dfcc
narration-goes-on = 等待中的消息继续传递，除非该链路同时被切断。
# en: 9f7ee859
narration-slow = { $by ->
    [0] { $link }的消息不再减速。
   *[other] { $link }的消息现在多花 { DURATION($by) }。
}
# en: b17c66b3
narration-hold = { $link }的消息被扣留。
# en: 3b8d3c0a
narration-hold-text = 它们在送达前一刻等待。逐条放行，看看每一条改变了什么。
# en: 35183105
narration-release = 你放行了 { $link }的消息。
# en: 95b235b6
narration-step = 你放行了 { $link }的 { $count } 条消息。
# en: 19613340
narration-step-text = 之后的消息仍会被扣留。
# en: 3da7dc8c
narration-lose = 你选择丢掉 { $link }的下一条消息。
# en: f112f51e
narration-reset = 你重置了 { $link }的连接。
# en: 605be8c0
narration-reset-text = 在 TCP 中，消息只会随连接一起丢失。双方都会得到通知，并重新连接。
# en: b3ab83ad
narration-add-producer = 你添加了生产者“{ $node }”，使用 acks={ $acks }。
# en: ccaf392c
narration-add-producer-text = 发送批次之前，它最多等待 { DURATION($linger) } 以收集更多记录（linger.ms）。
# en: 89502ba2
narration-add-consumer = 你添加了消费者“{ $node }”。
# en: 1c3839db
narration-add-consumer-text = 分到分区或订阅主题之前，它什么也不读。
# en: cf5c330b
narration-produce = { $count ->
    [1] 你的记录以 acks={ $acks } 发往 { $topic }
   *[other] 你的 { $count } 条记录以 acks={ $acks } 发往 { $topic }
}{ $every ->
    [none] 。
   *[other] ，每 { DURATION($every) } 一条。
}
# en: 7efea7b6
narration-produce-text = { $acks ->
    [0] 生产者什么也不等。看看记录丢失时有没有谁会察觉。
    [1] Leader 一写入就响应。看看响应如何在 Follower 请求之前就发出。
   *[all] 每个同步副本都有了它，响应才发出。看看 Follower 如何请求，高水位如何跟上。
}
# en: 3b119caa
narration-produce-unreplicated = { $topic } 没有 Follower，因此 Leader 写入记录后立即响应。
# en: 2e0fdcba
narration-rate = { $every ->
    [none] { SUBJECT($node) } 的应用暂时不再发送。
   *[other] { SUBJECT($node) } 的应用现在每 { DURATION($every) } 发送一条记录。
}
# en: fd6c3b8d
narration-rate-text = { $every ->
    [none] 还没发送的记录会等待新的速率。
   *[other] 看看副本是否跟得上。
}
# en: 39cf957c
narration-consume = 你让 { NODE($node) } 读取 { $name }。
# en: f0510dce
narration-consume-text = { $reads_committed ->
    [true] read_committed 消费者只能得到最后稳定偏移量之前的记录。
   *[false] 它只能得到高水位之前的记录。
}
# en: 35e045e9
narration-commit = 你让 { NODE($node) } 保存偏移量。
# en: b26387a6
narration-commit-text = 重启后它可以从那里继续。消费组的偏移量在 __consumer_offsets 中完成复制后才生效。
# en: 63041fe5
narration-reset-offsets = 你请求重置消费组 { $group } 的偏移量。
# en: a0b1a449
narration-delete-group = 你请求删除消费组 { $group }。
# en: 9e5ce1a2
narration-empty-group-text = 只有消费组没有成员时才能这样做。记录保持不变。
# en: 95541036
narration-abort-by-tool = 你请求从外部中止一个事务。
# en: 2e807466
narration-abort-by-tool-text = 它的记录留在日志里。有了中止标记后，read_committed 消费者会跳过它们。
# en: 2ebc262b
narration-request = 你向 { NODE($node) } 发送了单个请求。
# en: 6a33bd36
narration-request-text = 无论响应如何，它都不会重试。
# en: f3ab1ed4
narration-topic = { $done ->
    [true] 你创建了主题 { $topic }。
   *[false] 你请求创建主题 { $topic }。
}
# en: ce22c034
narration-topic-text = { $done ->
    [true] 各 Broker 从元数据日志得知此事，并创建各自的副本。
   *[false] 如果控制器接受，各 Broker 会从元数据日志得知此事并创建各自的副本。
}
# en: 696199b3
narration-on-fenced = 它在 { broker-list } 上也有副本：已被隔离但仍处于注册状态的 Broker 同样计入，并会在其他 Broker 不足时被使用。
# en: fdd1af02
narration-add-partitions = { $done ->
    [true] 主题 { $topic } 现在有 { $count } 个分区。
   *[false] 你请求把 { $topic } 增加到 { $count } 个分区。
}
# en: e7072113
narration-add-partitions-text = 每个分区是一条日志，有自己的 Leader。已有的记录不会移动，但同一个键以后可能落到另一个分区。
# en: 42183c96
narration-delete-topic = { $done ->
    [true] 你删除了主题 { $topic }。
   *[false] 你请求删除主题 { $topic }。
}
# en: 4551ed6c
narration-delete-topic-text = 它的记录随之删除。各 Broker 得知后会移除相应的日志。
# en: 275e7ce2
narration-unregister = { $done ->
    [true] 控制器已注销 Broker { $broker }。
   *[false] 你请求控制器注销 Broker { $broker }。
}
# en: ecee0249
narration-unregister-text = 它的副本仍分配给它。重启之前，它既不能当 Leader，也不能加入 ISR。
# en: 70d92ade
narration-elect = { $unclean ->
    [true] 你请求了 Unclean 选举。
   *[false] 你请求了首选 Leader 选举。
}
# en: b1cdec56
narration-elect-text = { $unclean ->
    [true] ISR 之外的副本可能当选。它没有的记录都会丢失，无论是否已提交。
   *[false] 分配列表中的第一个副本如果存活且在 ISR 中，就会重新成为 Leader。
}
# en: f01dbdf8
narration-elect-in-vain = 没有分区更换 Leader。
# en: c78e4ca6
narration-setting = { $is_default ->
    [true] { $name } 为默认值
   *[false] { $name }={ $value }
}
# en: 36eedf73
narration-config = { $done ->
    [true] 你设置了 { AND($settings) }
   *[false] 你请求设置 { AND($settings) }
}{ $is_topic ->
    [true] ，作用于 { $topic }。
   *[false] ，作用于整个集群。
}
# en: 5dbb7f22
narration-min-isr-text = { $holds_high_watermark ->
    [false] 同步副本少于该值时，acks=all 会被拒绝。
   *[true] 同步副本少于该值时，acks=all 会被拒绝，高水位停止推进。副本数更少的分区则需要全部副本同步。
}
# en: f93d9c6d
narration-config-text = 各 Broker 拉取到新元数据后应用它。
# en: ff4969ea
narration-config-controller-text = { $is_ignored ->
    [true] 这个 Kafka 版本的 KRaft 控制器接受该设置，但会忽略它。
   *[false] 只有控制器会在需要选举 Leader 时读取该设置。
}
# en: 784d52c9
narration-move = 你请求把 { $name } 迁到 { broker-list }。
# en: 47c90c4a
narration-move-several = 你请求迁移 { $count } 个分区。
# en: 9dfcea09
narration-move-text = { $adds ->
    [true] { $removes ->
        [true] 新副本先复制日志。{ $waits_for_kept ->
            [true] 新副本和保留的副本都进入 ISR 后，旧副本才被移除。
           *[false] 它们进入 ISR 后，旧副本才被移除。
        }
       *[false] 新副本先复制日志，然后加入 ISR。
    }
   *[false] { $waits_for_kept ->
        [true] 没有新副本。重分配要等到保留的每个副本都进入 ISR。
       *[false] 没有新副本，所以无需复制。
    }
}
# en: bc1a20b9
narration-moved = { $name } 的副本现在位于 { broker-list }。
# en: 2420f9ff
narration-moved-text = 迁移已完成。其中第一个是首选 Leader。
# en: a97618d0
narration-not-moved = { $name } 的副本原本就在 { broker-list } 上。
# en: 5897eb23
narration-nothing-moved = 没有迁移任何内容。
# en: 7a0d00a8
narration-log-dirs-ignored = 计划中的 log_dirs 未被建模：这里每个 Broker 只有一块磁盘。
# en: 47484e78
narration-cancel-move = 你请求取消 { $name } 的迁移。
# en: d33b66ec
narration-cancel-several = 你请求取消 { $count } 个分区的迁移。
# en: c1fec0f5
narration-cancel-move-text = 如有新增的副本，它们会被移除；分区保留原有的副本。
# en: 685ba007
narration-add-broker = 你添加了 { NODE($node) }。
# en: 007d6da3
narration-add-broker-text = 它会注册并解除隔离，但一直是空的。Kafka 不会自行把副本迁到它上面。
# en: 886b51ff
narration-add-controller-text = 它以观察者身份复制元数据日志，加入投票者之前没有投票权。
# en: 9d08c3d2
narration-change-voter = { $add ->
    [true] 你请求把 { NODE($node) } 加入投票者。
   *[false] 你请求把 { NODE($node) } 移出投票者。
}
# en: f4d7885e
narration-change-voter-text = 这项变更是元数据日志中的一条记录，须由新投票者中的多数派复制。
# en: 2458be60
narration-alias = 从这里起，{ $name } 代表 { NODE($node) }。
# en: 0256853c
narration-alias-text = 这只是一个名字：集群没有任何变化。
# en: c0797c68
narration-followed = { $name ->
    [none] 它的分区
   *[other] { $name }
}
# en: 64d83dab
narration-hold-replica = { $held ->
    [true] { SUBJECT($node) } 不再拉取 { narration-followed }。
   *[false] { SUBJECT($node) } 可以继续拉取 { narration-followed }。
}
# en: 882aa432
narration-hold-replica-text = { $held ->
    [true] Follower 缺少记录的时间达到 replica.lag.time.max.ms，就会被移出 ISR。
   *[false] Follower 到达高水位后就可以加入 ISR。
}
# en: c50adfd7
narration-retention = 你让 { NODE($node) } 上 { $name } 中偏移量 { $below } 之前的记录过期了。
# en: cc7292eb
narration-retention-text = Broker 只删除低于其高水位的记录。其他记录的偏移量不变。
# en: 36fb01b7
narration-configure = 你为 { NODE($node) } 设置了 { AND($settings) }。
# en: 84214337
narration-configure-text = 进程下一次读取它时生效。
# en: ff1f49d1
narration-rule = { $on ->
    [true] 规则 { $rule } 重新生效。
   *[false] 你关闭了规则 { $rule }。
}
# en: 50191bad
narration-rule-text = { $on ->
    [true] 它关闭期间造成的损害不会复原。
   *[false] 从这里起，这就不是 Kafka 了。看看这条规则原本防止了什么。
}
# en: 700d743e
narration-no-coordinator = 消费组 { $name } 还没有协调器。
# en: 160c4c07
narration-no-coordinator-text = { $stored_in ->
    [none] 协调器是 __consumer_offsets 某个分区的 Leader，而这个主题必须先创建。
   *[other] 协调器是 { $stored_in } 的 Leader。
}
# en: 56e0ba54
narration-silent-member = { $silence ->
    [down] { SUBJECT($node) } 已宕机，但仍算作成员。
    [paused] { SUBJECT($node) } 已暂停，但仍算作成员。
    [not-polling] { SUBJECT($node) } 不再调用 poll，但仍算作成员。
   *[other] { SUBJECT($node) } 仍算作成员。
}
# en: 4ce4a725
narration-silent-member-text = { $silence ->
    [not-polling] max.poll.interval.ms 过去之前，谁也得不到它的分区。
    [down] 它的会话结束之前，谁也得不到它的分区。
    [paused] 它的会话结束之前，谁也得不到它的分区。
   *[other] 在此期间，谁也得不到它的分区。
}
# en: 4012a035
narration-rebalance = 消费组 { $name } 正在重平衡。
# en: 7acb430c
narration-rebalance-text = { $protocol ->
    [classic] 每个成员都放弃自己的分区，重新加入。
   *[consumer] 原持有者放手后，分区才易主。其间其他分区照常读取。
}
# en: 995336d6
narration-no-member = { $joins ->
    [true] { SUBJECT($node) } 请求加入消费组 { $name }。
   *[false] { SUBJECT($node) } 已不在消费组 { $name } 中。
}
# en: 52b38f7a
narration-no-member-text = Broker { $coordinator } 是消费组的协调器。得到分区的成员从它的已存偏移量继续。
# en: e1d8a61d
narration-spare-member = { SUBJECT($node) } 是成员，但没有可读的分区。
# en: 6a59e0c6
narration-spare-member-text = 在消费组中，一个分区只有一个持有者。其他成员退出时，空闲的成员会接手。
# en: 994ee60d
narration-member-reads = { $many ->
    [true] { SUBJECT($node) } 为消费组 { $name } 读取 { COUNT($owns) } 个分区。
   *[false] { SUBJECT($node) } 为消费组 { $name } 读取 { AND($owns) }。
}
# en: 4a35bb02
narration-member-reads-text = 它的消费位置随读取前进。已存偏移量在提交时才跟上，崩溃后留下的只有后者。
# en: 41d2dbc6
narration-readers-wait = { $held } 的 read_committed 消费者停在它的第一条记录处等待
# en: a113e873
narration-txn-stopped = { $down ->
    [true] { SUBJECT($node) } 已宕机。
   *[false] { SUBJECT($node) } 已暂停。
}
# en: 04223c18
narration-txn-stopped-text = { $held ->
    [none] 它没有事务挡住消费者。
   *[other] 它的事务要到超时或 { NODE($node) } 回来才会结束：{ narration-readers-wait }。
}
# en: ec649598
narration-txn-exception = { SUBJECT($node) } 得到了 { $exception }。
# en: e2300689
narration-txn-exception-text = { $state ->
    [fatal-error] 只有新的生产者才能继续。
    [abortable-error] 它必须中止事务。
   *[other] 那次调用失败了；生产者可以继续。
}
# en: 073edc57
narration-txn-repeat-text = { $method }() 已超时，必须先再次调用它，才能做其他事。
# en: 48283f70
narration-txn-init = { SUBJECT($node) } 向协调器申请生产者 ID。
# en: 3362dbc7
narration-txn-init-text = 这会中止之前使用同一 transactional.id 的生产者未结束的事务。
# en: 315c78da
narration-txn-open = { SUBJECT($node) } 有一个未结束的事务。
# en: 3f8cfcc0
narration-txn-open-text = { $held ->
    [none] 发送记录，然后一起提交或中止。
   *[other] 它的记录照常复制，但 { narration-readers-wait }。
}
# en: a0e33e53
narration-txn-superseded = { $timed_out ->
    [true] 协调器已结束 { NODE($node) } 的事务，而它还不知道。
   *[false] 协调器的 epoch 比 { NODE($node) } 的新，而它还不知道。
}
# en: b09886fd
narration-txn-superseded-text = { $timed_out ->
    [true] 它已超时（transaction.timeout.ms）并被中止。
   *[false] 超时或另一个使用相同 transactional.id 的生产者提升了 epoch。
}生产者已无法提交。
# en: dcca0fc8
narration-txn-failed = { SUBJECT($node) } 的事务失败了。
# en: 893f00ac
narration-txn-failed-text = 它无法提交。
# en: c103f3a7
narration-txn-ending = { SUBJECT($node) } 正在结束事务。
# en: 1b8dcdd0
narration-txn-ending-text = 协调器先存下决定，再让每个分区写入事务标记。
# en: a9b66f75
narration-txn-committed = 事务已提交。
# en: ef35239b
narration-txn-committed-text = { $held ->
    [none] 没有消费者被挡住。
   *[other] 但 { $held } 的 read_committed 消费者仍要等待一个未结束的事务。
}在该事务写过的每个分区中，提交标记各占一个偏移量。
# en: d931a6af
narration-txn-aborted = 事务已中止。
# en: 9ffe4b29
narration-txn-aborted-text = 它的记录留在日志里。read_committed 消费者会跳过它们。
# en: 84edc282
narration-txn-ready = { SUBJECT($node) } 已就绪。
# en: 9505516b
narration-txn-ready-text = 它可以开始事务了。
# en: 861353a6
narration-no-majority = 控制器没有多数派。
# en: f8b95148
narration-no-majority-text = { $voters } 个中必须有 { $majority } 个能互相通信。担任 Leader 的 Broker 继续服务，但 Leader、ISR 和主题都无法变更。
# en: 4fe18516
narration-controller-active = { SUBJECT($node) } 是活跃控制器，epoch 为 { $epoch }。
# en: 0c0e09db
narration-controller-active-text = { COUNT($nodes) ->
    [0] 其他控制器只要能连上它，就复制它的元数据日志。
   *[other] { SUBJECT($nodes) } 缺席，仲裁组照常运行。
}{ $voters } 个投票者中有 { $majority } 个存下一项变更后，它才生效。
# en: a7bf3899
narration-won = { SUBJECT($node) } 赢得了 epoch { $epoch }。
# en: 1a98e94f
narration-won-text = 多数派复制了宣告此事的记录后，它才成为活跃控制器。
# en: a1c06c29
narration-candidate = { SUBJECT($node) } 在 epoch { $epoch } 中请求投票。
# en: 93eb791b
narration-candidate-text = 它需要 { $majority } 票，包括自己的一票。谁都不会投给日志比自己旧的候选者。
# en: d2675381
narration-prospective = { SUBJECT($node) } 询问其他控制器是否愿意投票给它。
# en: f4470bcf
narration-prospective-text = 这种预投票还不会改变什么。仍能收到 Leader 消息的投票者会拒绝。
# en: 97ea6112
narration-no-commit = 还没有控制器能提交变更。
# en: 12da67e0
narration-no-commit-text = 收不到 Leader 消息的投票者会选举新的 Leader。其间 Broker 继续服务。
# en: 289979c8
narration-process-halted = { SUBJECT($node) } 已终止。
# en: 11b253fd
narration-process-halted-why = 它自行退出了：{ halt-cause }。
# en: 703d81d0
narration-min-isr-not-per-broker = 请为主题设置它，或用 --entity-default 为整个集群设置。
# en: 859f8066
narration-only-controller-down = 唯一的控制器宕机了。
# en: d0aac6eb
narration-only-controller-down-text = 担任 Leader 的 Broker 继续提供服务，但 Leader、ISR 和主题都无法变更。
# en: 5766f8ca
narration-controller-active-again = { SUBJECT($node) } 再次成为活跃控制器。
# en: 42356909
narration-only-controller-text = 它是唯一的投票者，所以独自提交每项变更。
