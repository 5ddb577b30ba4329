# en: 0ffc2538
value-yes-no = { $value ->
    [true] 是
   *[false] 否
}
# en: f454c319
value-duration = { DURATION($micros) }
# en: e4a0bfe5
value-ago = { DURATION($micros) } 前
# en: dbfecac5
value-in = { DURATION($micros) } 后
# en: 1fea6329
value-nothing = 无
# en: d89d8bdf
means-simulated-time = 模拟时间。
# en: 96afc0ca
inspect-process = { SUBJECT($node) }
# en: a152aa46
inspect-leads-nothing = Broker { $broker } 不是任何分区的 Leader。
# en: d193c567
inspect-leads = Broker { $broker } 担任 Leader：{ inspect-partition-list }。
# en: e15394b9
inspect-partition-list = { COUNT($names) ->
    [0] { n-partitions }
   *[other] { $partitions ->
        [0] { $names }
       *[other] { $names } 及另外 { $partitions } 个
    }
}
# en: bf4b9558
inspect-does-not-lead = { $more ->
    [0] 不担任 Leader：{ JOIN($others, separator: "、") }。
   *[other] 不担任 Leader：{ JOIN($others, separator: "、") }及另外 { $more } 个。
}
# en: 86d379df
inspect-led-by = { $leader ->
    [none] { $partition }（没有 Leader）
   *[other] { $partition }（Leader 是 Broker { $leader }）
}
# en: caf7d85c
inspect-no-replica = 没有副本：{ inspect-partition-list }。
# en: bf2f35db
inspect-stale-leader = 它仍认为自己是 { $partition } 的 Leader：它还没有收到新的元数据。
# en: e104d9fe
means-starting = 它已启动，但控制器还没有解除隔离，所以它不提供服务。
# en: 6e085197
means-running = 它在运行，控制器能收到它的心跳。
# en: 9dc7a96b
means-fenced = 它在运行，但已被控制器隔离，所以不是任何分区的 Leader。它自己可能还不知道。
# en: d85edfc8
means-stopping = 它正在受控关闭：控制器先把它的 Leader 身份移走。
# en: 3c1b4512
means-paused = 进程已暂停。它保留内存和连接，没有谁得到通知。
# en: e27a37a2
means-down = 进程没有运行。它将从磁盘上的内容重新启动。
# en: 13536607
means-is-fenced = 控制器是否已隔离它。被隔离的 Broker 既不能担任 Leader，也不能加入 ISR。
# en: 82ebd12a
value-session-ends = { DURATION($micros) } 后结束
# en: be35a2ee
value-session-ended = 已结束
# en: 4f72ddde
value-no-session = 无会话
# en: 48a499ca
means-session = 没有心跳到来时，控制器何时隔离它：默认在最后一次心跳的 9 s 之后。
# en: 8ec6e841
means-not-registered = 它没有向控制器注册。
# en: 7043b808
means-no-session = 它已注册，但处于隔离状态。它的下一次心跳会开始新会话。
# en: 5d7a9b69
means-no-controller = 它已注册，但没有活跃控制器：没有会话在计时，也没有谁会被隔离。
# en: 2239ba32
means-broker-epoch = 注册时分配。Broker 每注册一次，它就增大。
# en: 0baf3a3d
label-metadata-offset = 元数据偏移量
# en: ae4cd0fa
value-metadata-offset = { $behind ->
    [0] { $offset }
   *[other] { $offset }，落后 { $behind }
}
# en: 615c970d
means-metadata-offset = 它把元数据日志应用到了哪里。落后期间，它按过时的元数据行事。
# en: 2f58bfb5
means-rack = 它的机架，用于副本分布。
# en: 10941c12
label-slow-disk = 慢磁盘
# en: 602794e4
value-slow-disk = +{ DURATION($micros) }
# en: af672d11
means-slow-disk = 每次追加的额外延迟。
# en: 1c4fdc27
inspect-lone-controller = { $active ->
    [true] 它是活跃控制器。这并不意味着它是分区的 Leader：Leader 都是 Broker，记录从不经过它。
   *[false] 它已宕机，也没有其他控制器。Leader 继续服务，但在它重新启动之前，Leader、ISR 和主题都不会变更。
}
# en: ba7aeb4e
means-controller-running = 它在运行，并响应 Broker。
# en: 3458afc6
means-controller-paused = 它已暂停，所以不会隔离 Broker，也不会选举 Leader。没有它，Leader 照常工作。
# en: e61027d5
means-controller-down = 它已宕机，所以不会隔离 Broker，也不会选举 Leader。没有它，Leader 照常工作。
# en: 38b4becf
means-voter-state = 它的进程状态。
# en: 46dac2f9
means-active = 活跃控制器决定注册、隔离、选举和 ISR 变更。
# en: 16ecceb7
means-metadata-log-end = 它的元数据日志的末端。Broker 从它拉取这条日志。
# en: c6f95ef5
inspect-quorum = 仲裁组进行选举或提交，需要 { $voters } 个投票者中的 { $majority } 个。生产者的记录从不经过它。
# en: ebe55563
inspect-combined = 它与 Broker { $broker } 共用一个进程：一个停止，两个都停止。
# en: 75cfc2d8
means-quorum-role = { $role ->
    [leader] 它写入元数据日志。多数派存下一项变更后，变更才生效。
    [follower] 它从 Leader 拉取元数据日志，随时准备接手。
    [observer] 它拉取元数据日志，但没有投票权，也不计入多数派。
    [prospective] 提升 epoch 之前，它先询问其他控制器是否愿意投票给它。
    [candidate] 它已提升 epoch，投了自己一票，正在请求投票。
    [resigned] 它已卸任 Leader，不再写入。
   *[unattached] 它不知道 Leader 是谁。它在等待 Leader 出现，或等待选举超时。
}
# en: 326ddf2a
means-quorum-epoch = 仲裁组每选举一次就增大。每个 epoch 最多一个 Leader。
# en: b903185c
means-vote = 它在那次选举中投的票，保存在磁盘上。
# en: bc87710f
means-quorum-log-end = 它的元数据日志的末端。空闲的仲裁组会追加空记录，舞台不显示它们。
# en: 90a969b8
means-quorum-high-watermark = 据它所知，多数投票者拥有此偏移量之前的全部记录。
# en: 231fc360
inspect-metadata-changes = 元数据日志中的最新变更
# en: 2bee8eb1
label-offsets = { OFFSETS($offset, $records) }
# en: 6d0b7723
value-epoch = epoch { $epoch }
# en: d4b80c44
means-change-elected = { SUBJECT($subject) } 成为仲裁组的 Leader。
# en: a9958126
means-change-voters = 投票者为 { $subject }。
# en: 36630e30
means-change-registered = { SUBJECT($subject) } 已注册。
# en: bc6aa8bd
means-change-unregistered = { SUBJECT($subject) } 已注销。
# en: ecfa46d4
means-change-disks = { NODE($subject) } 的一个日志目录发生故障。
# en: 04052de0
means-change-fenced = { SUBJECT($subject) } 被隔离。
# en: 310afb17
means-change-unfenced = { SUBJECT($subject) } 解除隔离。
# en: 5e296f95
means-change-stopping = { SUBJECT($subject) } 正在受控关闭。
# en: e6ba650c
means-change-topic = 主题 { $subject } 已创建。
# en: 0f84d589
means-change-deleted = 主题 { $subject } 已删除。
# en: b8e0496a
means-change-leader = 某分区的 Leader 为 { NODE($subject) }。
# en: 87f1da61
means-change-isr = 某分区的 ISR 为 { $subject }。
# en: 4e5790a8
means-change-replicas = { $subject } 的副本已分配。
# en: 474f1fd9
means-change-config = 一项设置变更。
# en: 2ebc3710
means-change-producer-ids = { SUBJECT($subject) } 得到一段生产者 ID。
# en: 99505ba7
inspect-partition = { $leader ->
    [none] 它没有 Leader，所以处于离线状态，不能写也不能读。
   *[other] Broker { $leader } 是它的 Leader。这是控制器的元数据；Broker 可能稍后才得知。
}
# en: 3520c0fb
means-leader = 唯一接受写入的副本。
# en: fa8b9372
means-leader-epoch = 每更换一次 Leader 就增大。较旧的 epoch 会被拒绝。
# en: b5a8c861
means-partition-epoch = 分区的元数据每变更一次就增大。基于旧值的提议会被拒绝。
# en: 0c6f5673
means-replicas = 分配列表。第一个（Broker { $preferred }）是首选 Leader。
# en: dd9df7f3
means-isr = 同步副本：acks=all 等待它们，下一任 Leader 也出自其中。
# en: 0fa96394
means-elr = 有资格当选的副本：不在 ISR 中，但被认为拥有全部已提交记录。
# en: 72cdf46c
means-last-known-elr = 分区失去最后一任 Leader 时担任 Leader 的 Broker。
# en: 07712add
value-capped-min-isr = { $configured }，按 { $effective } 计：分区只有这么多副本
# en: 9e748908
means-min-isr = ISR 成员少于此值时，acks=all 被拒绝，高水位无法前进（自 Kafka 3.7 起）。
# en: 8b21aa8e
means-under-min-isr = ISR 有 { n-members }：acks=all 被拒绝，高水位无法前进（自 Kafka 3.7 起）。
# en: da95eec0
inspect-replica-title = Broker { $broker } 上的 { $partition }
# en: 9a65a41c
inspect-replica-leads = Broker { $broker } 是这个分区在 epoch { $epoch } 的 Leader。
# en: 07893101
inspect-replica-follows = { $leader ->
    [none] 这个分区没有 Leader。
   *[other] 它不是 Leader：Leader 是 Broker { $leader }，epoch 为 { $epoch }。
}
# en: 4af32e9b
inspect-replica-stale-leader = 它仍认为自己是 Leader。
# en: e0a4b3d5
means-role-leader = 它在这个 Broker 的元数据中的角色：接受写入。
# en: 616dc8df
means-role-follower = 它在这个 Broker 的元数据中的角色：从 Leader 拉取。
# en: 0e146cd0
means-role-offline = 它的进程已停止、日志目录发生故障，或还没有创建这个副本。显示的是它磁盘上的日志。
# en: a1b31244
means-replica-epoch = 这个 Broker 的元数据中的 Leader epoch。
# en: cf8e771f
means-in-isr = 它在 ISR 中。
# en: e0f0a8c3
means-out-of-isr = 它不在 ISR 中：acks=all 不等待它。
# en: 769d01e4
means-joining-isr = Leader 已请求控制器加入它，并且已经计入它。
# en: 6d925e72
means-leaving-isr = Leader 已请求控制器移除它，得到确认之前仍计入它。
# en: db37dffa
value-member = 成员
# en: 639ee3d0
means-in-elr = 它拥有全部已提交记录，ISR 成员都不能担任 Leader 时，它可以当选。
# en: 0d1e37d7
means-preferred = 它排在分配列表首位。
# en: 6c4f6c13
means-log-start-offset = 它的日志中现存的第一个偏移量。
# en: 9fda206a
means-log-end-offset = 它的下一条记录将得到的偏移量。
# en: 8c1f1fbe
means-high-watermark = 这个副本所知的值。Follower 从下一个拉取响应中得知。
# en: 8bf210ec
means-last-stable-offset = read_committed 消费者停下的位置。
# en: 2e5f98fb
means-recovery-point = 它之前的记录都已刷盘。acks 等的是复制，不是刷盘。
# en: 3a6d0f30
label-leader-knows = Leader 所知的 logEndOffset
# en: 1d52fc92
value-not-heard = 尚未拉取
# en: 384e006e
means-leader-knows = Leader 所知的它的位置，即它上一次拉取的偏移量。
# en: 2ae6cb00
means-caught-up = Leader 上次发现它已追上的时间。超过 replica.lag.time.max.ms，它就退出 ISR。
# en: 3a664db4
value-epochs = { COUNT($epochs) ->
    [0] 空
   *[other] { $epochs }
}
# en: a977fcde
value-epoch-start = { $epoch } 始于 { $offset }
# en: 5ef98886
means-epoch-checkpoint = 每个 Leader epoch 在这条日志中的起点。副本据此比较日志。
# en: 8e42261a
inspect-record-title = { $partition } 的{ $record }
# en: e6dcff4a
inspect-record = { $committed ->
    [none] Broker { $broker } 上的那一份，其进程已停止。
    [true] Broker { $broker } 上的那一份。它低于这个副本所知的高水位 { $high_watermark }：已提交。
   *[false] Broker { $broker } 上的那一份。它不低于这个副本所知的高水位 { $high_watermark }。
}
# en: 1cb288e1
inspect-in-open-transaction = 它属于未结束的事务。
# en: 23c038fe
inspect-in-committed-transaction = 它属于已提交的事务。
# en: 5a27b3d0
inspect-in-aborted-transaction = 它属于已中止的事务。
# en: 05646fec
inspect-commit-marker = 它是提交标记。
# en: 7e3cdb7f
inspect-abort-marker = 它是中止标记。
# en: 5d8b2ae9
means-offset = 由 Leader 分配，在每个副本上都相同。
# en: 02bec457
means-record-epoch = 追加它的 Leader 的 epoch。
# en: 7d74b455
means-key = 键相同的记录进入同一个分区。
# en: db528bed
means-value = 记录的内容。
# en: c2f3b9be
label-header = 消息头 { $key }
# en: 8342e9ac
means-header = 与值存在一起。Broker 不读取它。
# en: e249661f
value-timestamp = { $millis } ms
# en: 3ac0d725
means-timestamp = 生产者创建它的时间，从故事开始算起。
# en: 6217798b
means-flushed = 已在这个 Broker 的磁盘上，还是只在页缓存中。
# en: cc47c40c
value-sender = { $producer }，记录 { $n }
# en: f378fb90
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
# en: 193cd297
inspect-parked-produce = 来自 { NODE($from) }。记录已写入；响应要等到每个同步副本都有了它们。
# en: 155cf5e7
inspect-parked-fetch = 来自 { NODE($from) }。Follower 的拉取在等待记录。Leader 已经知道它的位置。
# en: 0a8c5090
inspect-parked-consumer-fetch = 来自 { NODE($from) }。消费者的拉取在等待可读的记录。
# en: 4555f17a
label-waiting-for = 已等待
# en: b15698c1
label-ends-in = 剩余
# en: ed935f33
means-produce-timeout = 届时返回 REQUEST_TIMED_OUT。记录留在日志里。
# en: d4c18aea
means-fetch-timeout = 届时有多少就返回多少。
# en: 042b47d7
label-required-offset = 所需偏移量
# en: 41eb3c73
means-required-offset = 高水位必须到达这里。
# en: cb5d2ccf
means-awaited-offset = 它在等待这个偏移量上的记录。
# en: 265ecab2
inspect-connections-title = { NODE($from) } 的连接
# en: e0d772df
inspect-connection-title = { SUBJECT($from) } 与 { NODE($to) }
# en: 1ee09147
inspect-connection = { $faults ->
    [0] 消息照常通过。
   *[other] 生效中的网络故障：
}
# en: ccb511fe
means-link-cut = 什么都通不过，也没有谁得到通知。
# en: f6bb13af
means-link-held = 消息在送达前一刻被扣留。
# en: 298dadd6
means-link-slow = 每条消息耗时更长。
# en: d36d0378
inspect-producer = Java 生产者。它把记录组成批次，并重试失败的请求。
# en: a46f6910
inspect-librdkafka-producer = librdkafka 生产者。它把记录组成批次，并重试失败的请求。只有明确要求时才是幂等的；此时如果 Leader 丢失了它最后已确认的记录，它会永久停止。
# en: d2fa065e
means-acks = { $acks ->
    [0] 它不等待响应，永远不知道记录的结局。
    [1] Leader 自己写入后就响应。
   *[all] 每个同步副本都有了记录，Leader 才响应。
}
# en: 66923928
label-sent = 已发送
# en: 03b0af88
means-sent = 迄今交给 send() 的记录。
# en: 8c1a14a4
label-acknowledged = 已确认
# en: df64f574
means-acknowledged = 已得到 Broker 确认的记录。
# en: 846ef972
label-failed = 失败
# en: 03e0fd0d
means-failed = 它得到了错误，或 delivery.timeout.ms 已到期。其中一些仍可能已存储。
# en: 3f64f43c
label-in-accumulator = 在累加器中
# en: 027fe76a
means-in-accumulator = 等待发送：linger.ms、元数据或退避。
# en: 60e7a4e5
label-in-flight = 在途
# en: 577f1679
means-in-flight = 已发出，还没有响应。
# en: 743a6243
inspect-transaction = 它的事务
# en: c01c4d88
means-transactional-id = 使用这个 ID 的新生产者会隔离旧的。
# en: 2d18168c
means-producer-state = 生产者自己的状态。
# en: ec070ef1
means-exception = 它上一次事务调用抛出的异常。
# en: 89405171
inspect-at-coordinator = 在协调器 Broker { $broker } 上
# en: 66fb5b3e
means-transaction-state = 存储在 { $partition } 中。
# en: 6ad22ab1
means-producer-id = 在生产者写入的批次中标识它。
# en: 24b0b56a
means-producer-epoch = 带着较旧生产者 epoch 的批次会被拒绝。
# en: 4040c530
means-transaction-partitions = 事务结束时，每个分区都得到一个事务标记。
# en: d62af2cb
inspect-consumer = Java 消费者。它只读取低于高水位的记录。读取记录不会增加它的副本。
# en: 983dda31
means-isolation = { $isolation ->
    [read_committed] 它读到最后稳定偏移量为止。
   *[read_uncommitted] 它读到高水位为止，包括仍可能被中止的事务。
}
# en: dd2bf7f3
means-position = 它将要读取的下一个偏移量。
# en: ac305787
label-saved = 已保存
# en: 0d64d7e9
means-saved = 它重启后继续读取的偏移量。
# en: 8af981cb
means-records-lag = { $isolation ->
    [read_committed] 上一个响应中的最后稳定偏移量减去它的消费位置：不是复制滞后。
   *[read_uncommitted] 上一个响应中的高水位减去它的消费位置：不是复制滞后。
}
# en: 7cd47f3c
inspect-group-title = 消费组 { $group }
# en: ea97231f
inspect-group = 它的成员共同分担分区。它的偏移量和其他记录一样，存在一个有副本的分区里。
# en: b8f94545
means-group-state = { $state ->
    [Empty] 它没有成员。它的偏移量仍然保留，可以重置。
    [Stable] 每个成员都有了自己的分区。
    [PreparingRebalance] 协调器在等待所有成员重新加入。
    [CompletingRebalance] 成员在等待消费组的 Leader 计算分配结果。
    [Assigning] 协调器还没有算出新的分配结果。
    [Reconciling] 一些分区正在成员之间转移。其间其他分区照常读取。
   *[none] 此刻没有协调器知道这个消费组。
}
# en: 3d45a0e4
means-group-protocol = { $protocol ->
    [classic] 由一个成员分配分区。
   *[consumer] 由协调器分配分区。
}
# en: 6937873c
means-group-epoch = 每重平衡一次就增大。
# en: 4667f1b9
label-stored-in = 存储于
# en: caa6dce5
value-nowhere-yet = 尚未存储
# en: 8f6bd8ec
means-stored-in = 由消费组名称的哈希决定。
# en: a7a37e77
means-coordinator = { $loading ->
    [true] 它还在加载那个分区。
   *[false] 那个分区的 Leader。
}
# en: be1fc98e
label-owner = 持有者
# en: ca441fc6
value-nobody = 无
# en: d1768f7a
means-owner = 协调器把它分配给的成员。
# en: 366c360a
means-current-offset = 消费组的已提交偏移量，下一个持有者从这里继续。
# en: 7e4a035d
label-pending = 待定
# en: ba712e61
means-pending = 只有所在事务提交后才算提交的偏移量。
# en: e0fcdb50
means-group-lag = 高水位减去已存偏移量。事务标记和已中止的记录也计入。
