# en: 0ffc2538
value-yes-no = { $value ->
    [true] 是
   *[false] 否
}
# en: f454c319
value-duration = { DURATION($micros) }
# en: 6cabc8e1
value-ago = { DURATION($micros) } 前
# en: efbe04fe
value-in = { DURATION($micros) } 后
# en: 1fea6329
value-nothing = 无
# en: d89d8bdf
means-simulated-time = 模拟时间。
# en: fac1135d
inspect-process = { CAPITAL_NODE($node) }
# en: b1131ce0
inspect-leads-nothing = Broker { $broker } 不是任何分区的 Leader。
# en: 77694368
inspect-leads = Broker { $broker } 担任 Leader：{ inspect-partition-list }。
# en: 87023610
inspect-partition-list = { COUNT($names) ->
    [0] { n-partitions }
   *[other] { $partitions ->
        [0] { $names }
       *[other] { $names } 及另外 { $partitions } 个
    }
}
# en: 0495b7ad
inspect-does-not-lead = { $more ->
    [0] 不担任 Leader：{ JOIN($others, separator: "、") }。
   *[other] 不担任 Leader：{ JOIN($others, separator: "、") }及另外 { $more } 个。
}
# en: 10ca423e
inspect-led-by = { $leader ->
    [none] { $partition }（没有 Leader）
   *[other] { $partition }（Leader 是 Broker { $leader }）
}
# en: caf7d85c
inspect-no-replica = 没有副本：{ inspect-partition-list }。
# en: b3ba4254
inspect-stale-leader = 它仍认为自己是 { $partition } 的 Leader：它还没有收到新的元数据。
# en: ce570048
means-starting = 它已启动，但控制器还没有解除隔离，所以它不提供服务。
# en: fabf1a98
means-running = 它在运行，控制器能收到它的心跳。
# en: 9516a1f3
means-fenced = 它在运行，但已被控制器隔离，所以不是任何分区的 Leader。它自己可能还不知道。
# en: bb8629f8
means-stopping = 它正在受控关闭：控制器先把它的 Leader 身份移走。
# en: 56e14306
means-paused = 进程已暂停。它保留内存和连接，没有谁得到通知。
# en: f3037e80
means-down = 进程没有运行。它将从磁盘上的内容重新启动。
# en: 58bc404e
means-is-fenced = 控制器是否已隔离它。被隔离的 Broker 既不能担任 Leader，也不能加入 ISR。
# en: e06da6a8
value-session-ends = { DURATION($micros) } 后结束
# en: f2abd9c7
value-session-ended = 已结束
# en: 4f72ddde
value-no-session = 无会话
# en: 290da969
means-session = 没有心跳到来时，控制器何时隔离它：默认在最后一次心跳的 9 s 之后。
# en: 90dc7981
means-not-registered = 它没有向控制器注册。
# en: 44b395be
means-no-session = 它已注册，但处于隔离状态。它的下一次心跳会开始新会话。
# en: c7169783
means-no-controller = 它已注册，但没有活跃控制器：没有会话在计时，也没有谁会被隔离。
# en: 1b010e0c
means-broker-epoch = 注册时分配。Broker 每注册一次，它就增大。
# en: 0baf3a3d
label-metadata-offset = 元数据偏移量
# en: 6a9cb990
value-metadata-offset = { $behind ->
    [0] { $offset }
   *[other] { $offset }，落后 { $behind }
}
# en: 9f2ee6b6
means-metadata-offset = 它把元数据日志应用到了哪里。落后期间，它按过时的元数据行事。
# en: 377fbc95
means-rack = 它的机架，用于副本分布。
# en: 10941c12
label-slow-disk = 慢磁盘
# en: 602794e4
value-slow-disk = +{ DURATION($micros) }
# en: af672d11
means-slow-disk = 每次追加的额外延迟。
# en: 20522c85
inspect-lone-controller = { $active ->
    [true] 它是活跃控制器。这并不意味着它是分区的 Leader：Leader 都是 Broker，记录从不经过它。
   *[false] 它已宕机，也没有其他控制器。Leader 继续服务，但在它重新启动之前，Leader、ISR 和主题都不会变更。
}
# en: eb70aa1f
means-controller-running = 它在运行，并响应 Broker。
# en: 851587ef
means-controller-paused = 它已暂停，所以不会隔离 Broker，也不会选举 Leader。没有它，Leader 照常工作。
# en: e9e616b2
means-controller-down = 它已宕机，所以不会隔离 Broker，也不会选举 Leader。没有它，Leader 照常工作。
# en: 1a615054
means-voter-state = 它的进程状态。
# en: da5e95a3
means-active = 活跃控制器决定注册、隔离、选举和 ISR 变更。
# en: 7b449789
means-metadata-log-end = 它的元数据日志的末端。Broker 从它拉取这条日志。
# en: 3471a119
inspect-quorum = 仲裁组进行选举或提交，需要 { $voters } 个投票者中的 { $majority } 个。生产者的记录从不经过它。
# en: 38b5e7f2
inspect-combined = 它与 Broker { $broker } 共用一个进程：一个停止，两个都停止。
# en: 88154985
means-quorum-role = { $role ->
    [leader] 它写入元数据日志。多数派存下一项变更后，变更才生效。
    [follower] 它从 Leader 拉取元数据日志，随时准备接手。
    [observer] 它拉取元数据日志，但没有投票权，也不计入多数派。
    [prospective] 提升 epoch 之前，它先询问其他控制器是否愿意投票给它。
    [candidate] 它已提升 epoch，投了自己一票，正在请求投票。
    [resigned] 它已卸任 Leader，不再写入。
   *[unattached] 它不知道 Leader 是谁。它在等待 Leader 出现，或等待选举超时。
}
# en: 608d6004
means-quorum-epoch = 仲裁组每选举一次就增大。每个 epoch 最多一个 Leader。
# en: 4f404be6
means-vote = 它在那次选举中投的票，保存在磁盘上。
# en: df6a0428
means-quorum-log-end = 它的元数据日志的末端。空闲的仲裁组会追加空记录，舞台不显示它们。
# en: 5be1c2d5
means-quorum-high-watermark = 据它所知，多数投票者拥有此偏移量之前的全部记录。
# en: b0493735
inspect-metadata-changes = 元数据日志中的最新变更
# en: 2bee8eb1
label-offsets = { OFFSETS($offset, $records) }
# en: 6d0b7723
value-epoch = epoch { $epoch }
# en: 809614e0
means-change-elected = { CAPITAL_NODE($subject) } 成为仲裁组的 Leader。
# en: ebf8bc7e
means-change-voters = 投票者为 { $subject }。
# en: 963701cc
means-change-registered = { CAPITAL_NODE($subject) } 已注册。
# en: 5f034f36
means-change-unregistered = { CAPITAL_NODE($subject) } 已注销。
# en: ed0deda4
means-change-disks = { NODE($subject) } 的一个日志目录发生故障。
# en: d46081f0
means-change-fenced = { CAPITAL_NODE($subject) } 被隔离。
# en: 5e30b94d
means-change-unfenced = { CAPITAL_NODE($subject) } 解除隔离。
# en: 8a62cb92
means-change-stopping = { CAPITAL_NODE($subject) } 正在受控关闭。
# en: 1e50b40a
means-change-topic = 主题 { $subject } 已创建。
# en: 70bdee77
means-change-deleted = 主题 { $subject } 已删除。
# en: b42fe43a
means-change-leader = 某分区的 Leader 为 { NODE($subject) }。
# en: 5af7c589
means-change-isr = 某分区的 ISR 为 { $subject }。
# en: d3151ad0
means-change-replicas = { $subject } 的副本已分配。
# en: 8452ab08
means-change-config = 一项设置变更。
# en: cb8c2710
means-change-producer-ids = { CAPITAL_NODE($subject) } 得到一段生产者 ID。
# en: 5b66ae1f
inspect-partition = { $leader ->
    [none] 它没有 Leader，所以处于离线状态，不能写也不能读。
   *[other] Broker { $leader } 是它的 Leader。这是控制器的元数据；Broker 可能稍后才得知。
}
# en: 0c82a8d4
means-leader = 唯一接受写入的副本。
# en: 9e7b483f
means-leader-epoch = 每更换一次 Leader 就增大。较旧的 epoch 会被拒绝。
# en: f55d3d3f
means-partition-epoch = 分区的元数据每变更一次就增大。基于旧值的提议会被拒绝。
# en: a4d17479
means-replicas = 分配列表。第一个（Broker { $preferred }）是首选 Leader。
# en: 9b8b6d43
means-isr = 同步副本：acks=all 等待它们，下一任 Leader 也出自其中。
# en: f061d603
means-elr = 有资格当选的副本：不在 ISR 中，但已知拥有全部已提交记录。
# en: d0db1190
means-last-known-elr = 分区失去最后一任 Leader 时担任 Leader 的 Broker。
# en: 5cd220c3
value-capped-min-isr = { $configured }，按 { $effective } 计：分区只有这么多副本
# en: a055131d
means-min-isr = ISR 成员少于此值时，acks=all 被拒绝，高水位无法前进（自 Kafka 3.7 起）。
# en: 93657087
means-under-min-isr = ISR 有 { n-members }：acks=all 被拒绝，高水位无法前进（自 Kafka 3.7 起）。
# en: da95eec0
inspect-replica-title = Broker { $broker } 上的 { $partition }
# en: 32cfa8a1
inspect-replica-leads = Broker { $broker } 是这个分区在 epoch { $epoch } 的 Leader。
# en: 409d655b
inspect-replica-follows = { $leader ->
    [none] 这个分区没有 Leader。
   *[other] 它不是 Leader：Leader 是 Broker { $leader }，epoch 为 { $epoch }。
}
# en: d75455a3
inspect-replica-stale-leader = 它仍认为自己是 Leader。
# en: 941fc6fa
means-role-leader = 它在这个 Broker 的元数据中的角色：接受写入。
# en: 716c550b
means-role-follower = 它在这个 Broker 的元数据中的角色：从 Leader 拉取。
# en: 5390e2b2
means-role-offline = 它的进程已停止、日志目录发生故障，或还没有创建这个副本。显示的是它磁盘上的日志。
# en: a1b31244
means-replica-epoch = 这个 Broker 的元数据中的 Leader epoch。
# en: 8ab7bdd8
means-in-isr = 它在 ISR 中。
# en: 84ab761e
means-out-of-isr = 它不在 ISR 中：acks=all 不等待它。
# en: 74ccc7d1
means-joining-isr = Leader 已请求控制器加入它，并且已经计入它。
# en: 931e567d
means-leaving-isr = Leader 已请求控制器移除它，得到确认之前仍计入它。
# en: db37dffa
value-member = 成员
# en: 8a5c1185
means-in-elr = 它拥有全部已提交记录，ISR 成员都不能担任 Leader 时，它可以当选。
# en: 90b8c6b5
means-preferred = 它排在分配列表首位。
# en: 69088f82
means-log-start-offset = 它的日志中现存的第一个偏移量。
# en: 826a233e
means-log-end-offset = 它的下一条记录将得到的偏移量。
# en: 81769fe1
means-high-watermark = 这个副本所知的值。Follower 从下一个拉取响应中得知。
# en: 788d2029
means-last-stable-offset = read_committed 消费者停下的位置。
# en: cebb6477
means-recovery-point = 它之前的记录都已刷盘。acks 等的是复制，不是刷盘。
# en: 3a6d0f30
label-leader-knows = Leader 所知的 logEndOffset
# en: 1d52fc92
value-not-heard = 尚未拉取
# en: eeb76086
means-leader-knows = Leader 所知的它的位置，即它上一次拉取的偏移量。
# en: 1725d8b5
means-caught-up = Leader 上次发现它已追上的时间。超过 replica.lag.time.max.ms，它就退出 ISR。
# en: 3a664db4
value-epochs = { COUNT($epochs) ->
    [0] 空
   *[other] { $epochs }
}
# en: 638fbf47
value-epoch-start = { $epoch } 始于 { $offset }
# en: 6c501af7
means-epoch-checkpoint = 每个 Leader epoch 在这条日志中的起点。副本据此比较日志。
# en: a78488ef
inspect-record-title = { $partition } 的{ $record }
# en: f2f15e53
inspect-record = { $committed ->
    [none] Broker { $broker } 上的那一份，其进程已停止。
    [true] Broker { $broker } 上的那一份。它低于这个副本所知的高水位 { $high_watermark }：已提交。
   *[false] Broker { $broker } 上的那一份。它不低于这个副本所知的高水位 { $high_watermark }。
}
# en: 1ba41d0b
inspect-in-open-transaction = 它属于未结束的事务。
# en: 55913f8b
inspect-in-committed-transaction = 它属于已提交的事务。
# en: f8f90a25
inspect-in-aborted-transaction = 它属于已中止的事务。
# en: bb3f8a66
inspect-commit-marker = 它是提交标记。
# en: 0315457e
inspect-abort-marker = 它是中止标记。
# en: 5d8b2ae9
means-offset = 由 Leader 分配，在每个副本上都相同。
# en: acb95e73
means-record-epoch = 追加它的 Leader 的 epoch。
# en: 7d74b455
means-key = 键相同的记录进入同一个分区。
# en: db528bed
means-value = 记录的内容。
# en: c2f3b9be
label-header = 消息头 { $key }
# en: 03e7aa52
means-header = 与值存在一起。Broker 不读取它。
# en: e249661f
value-timestamp = { $millis } ms
# en: eba0c7d6
means-timestamp = 生产者创建它的时间，从故事开始算起。
# en: 09634123
means-flushed = 已在这个 Broker 的磁盘上，还是只在页缓存中。
# en: cc47c40c
value-sender = { $producer }，记录 { $n }
# en: 792eb2a8
means-sender = 谁发送了它。日志本身不存储这项信息。
# en: 1c0fc7e3
inspect-request-title = { $api } 请求
# en: 6d9f8c0c
inspect-response-title = { $api } 响应
# en: ca393e27
inspect-route = 从 { NODE($from) } 到 { NODE($to) }。
# en: 8007864c
label-sent-at = 发送于
# en: d0c86f77
value-clock = { CLOCK($time) } s
# en: e320748b
label-arrives = 到达
# en: d2a29b61
value-held = 被扣留
# en: 2fc65d98
means-held = 在送达前一刻被扣留，直到你放行。
# en: f8292ae6
inspect-parked-title = 挂起在 Broker { $broker } 上的 { $api }
# en: bbd067b3
inspect-parked-produce = 来自 { NODE($from) }。记录已写入；响应要等到每个同步副本都有了它们。
# en: e0644bf9
inspect-parked-fetch = 来自 { NODE($from) }。Follower 的拉取在等待记录。Leader 已经知道它的位置。
# en: 78aad50a
inspect-parked-consumer-fetch = 来自 { NODE($from) }。消费者的拉取在等待可读的记录。
# en: 3c15352d
label-waiting-for = 已等待
# en: b301afd7
label-ends-in = 剩余
# en: 952a8905
means-produce-timeout = 届时返回 REQUEST_TIMED_OUT。记录留在日志里。
# en: d77ea8d1
means-fetch-timeout = 届时有多少就返回多少。
# en: 042b47d7
label-required-offset = 所需偏移量
# en: 005ea495
means-required-offset = 高水位必须到达这里。
# en: 60842f61
means-awaited-offset = 它在等待这个偏移量上的记录。
# en: 6ca44eb4
inspect-connections-title = { NODE($from) } 的连接
# en: 985064b7
inspect-connection-title = { $from } 与 { NODE($to) }
# en: 3f2491f4
inspect-connection = { $faults ->
    [0] 消息照常通过。
   *[other] 生效中的网络故障：
}
# en: 1b0e757c
means-link-cut = 什么都通不过，也没有谁得到通知。
# en: f6bb13af
means-link-held = 消息在送达前一刻被扣留。
# en: 01bc39e9
means-link-slow = 每条消息耗时更长。
# en: d36d0378
inspect-producer = Java 生产者。它把记录组成批次，并重试失败的请求。
# en: c6f1ebbe
inspect-librdkafka-producer = librdkafka 生产者。它把记录组成批次，并重试失败的请求。只有明确要求时才是幂等的；此时如果 Leader 丢失了它最后已确认的记录，它会永久停止。
# en: 1336d88a
means-acks = { $acks ->
    [0] 它不等待响应，永远不知道记录的结局。
    [1] Leader 自己写入后就响应。
   *[all] 每个同步副本都有了记录，Leader 才响应。
}
# en: 66923928
label-sent = 已发送
# en: d7ff4d32
means-sent = 迄今交给 send() 的记录。
# en: 8c1a14a4
label-acknowledged = 已确认
# en: df64f574
means-acknowledged = 已得到 Broker 确认的记录。
# en: 846ef972
label-failed = 失败
# en: 2bd00fde
means-failed = 它得到了错误，或 delivery.timeout.ms 已到期。其中一些仍可能已存储。
# en: 3f64f43c
label-in-accumulator = 在累加器中
# en: 2cc1f7bd
means-in-accumulator = 等待发送：linger.ms、元数据或退避。
# en: 60e7a4e5
label-in-flight = 在途
# en: 8c975669
means-in-flight = 已发出，还没有响应。
# en: 0764d081
inspect-transaction = 它的事务
# en: ccf13185
means-transactional-id = 使用这个 ID 的新生产者会隔离旧的。
# en: 9a3e05aa
means-producer-state = 生产者自己的状态。
# en: 8bd3d5f0
means-exception = 它上一次事务调用抛出的异常。
# en: bb93d098
inspect-at-coordinator = 在协调器 Broker { $broker } 上
# en: 66fb5b3e
means-transaction-state = 存储在 { $partition } 中。
# en: c1e7b8cc
means-producer-id = 在生产者写入的批次中标识它。
# en: 0b584b9a
means-producer-epoch = 带着较旧生产者 epoch 的批次会被拒绝。
# en: b3b0e16e
means-transaction-partitions = 事务结束时，每个分区都得到一个事务标记。
# en: 3dae84f9
inspect-consumer = Java 消费者。它只读取低于高水位的记录。读取记录不会增加它的副本。
# en: aa20d47a
means-isolation = { $isolation ->
    [read_committed] 它读到最后稳定偏移量为止。
   *[read_uncommitted] 它读到高水位为止，包括仍可能被中止的事务。
}
# en: bafe8db6
means-position = 它将要读取的下一个偏移量。
# en: ac305787
label-saved = 已保存
# en: e9e3e80d
means-saved = 它重启后继续读取的偏移量。
# en: 2ad11b82
means-records-lag = { $isolation ->
    [read_committed] 上一个响应中的最后稳定偏移量减去它的消费位置：不是复制滞后。
   *[read_uncommitted] 上一个响应中的高水位减去它的消费位置：不是复制滞后。
}
# en: 7cd47f3c
inspect-group-title = 消费组 { $group }
# en: f401115d
inspect-group = 它的成员共同分担分区。它的偏移量和其他记录一样，存在一个有副本的分区里。
# en: cb526b0b
means-group-state = { $state ->
    [Empty] 它没有成员。它的偏移量仍然保留，可以重置。
    [Stable] 每个成员都有了自己的分区。
    [PreparingRebalance] 协调器在等待所有成员重新加入。
    [CompletingRebalance] 成员在等待消费组的 Leader 计算分配结果。
    [Assigning] 协调器还没有算出新的分配结果。
    [Reconciling] 一些分区正在成员之间转移。其间其他分区照常读取。
   *[none] 此刻没有协调器知道这个消费组。
}
# en: cf960526
means-group-protocol = { $protocol ->
    [classic] 由一个成员分配分区。
   *[consumer] 由协调器分配分区。
}
# en: 8742ae85
means-group-epoch = 每重平衡一次就增大。
# en: 4667f1b9
label-stored-in = 存储于
# en: caa6dce5
value-nowhere-yet = 尚未存储
# en: d99f1b70
means-stored-in = 由消费组名称的哈希决定。
# en: 9172d18e
means-coordinator = { $loading ->
    [true] 它还在加载那个分区。
   *[false] 那个分区的 Leader。
}
# en: be1fc98e
label-owner = 持有者
# en: 0d7b0b40
value-nobody = 无
# en: e5fa70fe
means-owner = 协调器把它分配给的成员。
# en: 5cb7dd3d
means-current-offset = 消费组的已提交偏移量，下一个持有者从这里继续。
# en: 7e4a035d
label-pending = 待定
# en: d528ce59
means-pending = 只有所在事务提交后才算提交的偏移量。
# en: 815ff2cb
means-group-lag = 高水位减去已存偏移量。事务标记和已中止的记录也计入。
