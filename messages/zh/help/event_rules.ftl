# en: f6aa9698
event-rule-leader-appends = 只有 Leader 追加生产者的记录。它为记录分配后续偏移量和自己的 Leader epoch。其他同步副本都拉取到这些记录后，高水位才前进。
# en: 62a8d53b
event-rule-follower-appends = Follower 原样追加 Leader 的批次：偏移量、epoch 和顺序都相同。
# en: 7f8def68
event-rule-stray-goes = 分区不再分配给某个 Broker 时，它会停止该副本，并给日志目录名加上 -delete 后缀。log.segment.delete.delay.ms 之后删除该目录。
# en: 9fa477dd
event-rule-stray-stays = 如果日志的主题 ID 未知，或该副本不再分配给它，启动中的 Broker 会给日志加上 -stray 后缀。Kafka 每次启动都会加载该目录，但从不用它提供服务，也不删除它。
# en: e8f5cccb
event-rule-starts-later = 记录从日志开头删除，且只删除低于高水位的部分。Follower 从拉取响应中得知 Leader 的日志起始偏移量后，会随之调整。
# en: d48da0ff
event-rule-start-is-checkpointed = DeleteRecords 在内存中移动日志起始偏移量。它每隔 log.flush.start.offset.checkpoint.interval.ms 以及正常停止时写入磁盘；在此之前崩溃会使其失效。
# en: 62c4bbe8
event-rule-cut-where-logs-part = Follower 在 Leader epoch 所表明的分叉处截断日志，并从那里开始复制 Leader 的记录。更长的日志并不会胜出。
# en: 9b8a1d6a
event-rule-smallest-position = 高水位是 Leader 所知的、ISR 成员及已追上且即将加入的 Follower 中最小的日志末端偏移量。同一个 Leader 在任期间它从不后退；ISR 成员少于 min.insync.replicas 时它停止前进。
# en: 8225cc2d
event-rule-back-with-log = Follower 把日志截断到高水位以下时，高水位会退回到日志现在的末端。
# en: 79afc299
event-rule-heard-of = Follower 从拉取响应中得知高水位，所以比 Leader 晚一次拉取，而且从不让它超过自己日志的末端。
# en: f96e2b7a
event-rule-high-watermark-is-checkpointed = Broker 会定期把每个高水位保存到检查点文件中。加载日志时，它从保存的值开始；这个值可能已过时，但起点绝不会超出该日志的范围。
# en: 472904a3
event-rule-begins-to-lead = 新 Leader 把自己的日志末端偏移量记为其 epoch 的起点。它保留自己的高水位（可能偏低），在 Follower 拉取之前不知道其位置。
# en: 3f8fb598
event-rule-begins-to-follow = Broker 跟随元数据指定的 Leader。每到新的 Leader epoch，它都从自己日志的末端重新开始拉取。
# en: c3f75183
event-rule-fetch-tells = Follower 请求某个偏移量，就表示它拥有之前的全部记录。这是 Leader 得知 Follower 进度的唯一途径。
# en: 5e634bbe
event-rule-joins-isr = Follower 到达了 Leader 的高水位和 epoch 起点，且其 Broker 处于活跃状态时，Leader 提议让它加入 ISR。
# en: a2ece506
event-rule-leaves-isr = Leader 提议把超过 replica.lag.time.max.ms 没有追上的副本移出 ISR。落后多少条记录无关紧要。
# en: fd36fbb3
event-rule-proposal-is-checked = 控制器只接受现任 Leader 针对当前分区 epoch 提出的 ISR，且各成员的 Broker 必须处于活跃状态。
# en: d086a530
event-rule-sent-to-leader = 生产者把每个批次发给其元数据所示的分区 Leader。控制器和 Follower 都不转发记录。
# en: b06e3b4a
event-rule-known-batch = Leader 记着每个生产者最近的五个批次。epoch 和序列号都相同的批次再次到来时，它用第一份的偏移量响应，不再写入。
# en: b8087059
event-rule-fetch-answered = 可返回的数据一达到 fetch.min.bytes，或拉取的最长等待时间一到，Leader 就响应。响应带着当前的高水位。
# en: 427c4bfc
event-rule-isr-on-record = 只有控制器写入 ISR：在 Leader 提议新的 ISR 时，以及 Broker 被隔离、关闭或重启时。
# en: 8900d289
event-rule-elr-on-record = 副本退出 ISR 后，如果 ISR 低于 min.insync.replicas，它就进入 ELR。这种状态下无法提交任何记录，所以它仍可当选。ISR 重新达到足够大小时 ELR 被清空；非正常关闭会使 Broker 被移出 ELR。
# en: 6728d76d
event-rule-nobody-eligible = ISR 和 ELR 中都没有活跃成员时，就没有 Leader：分区离线，直到其中之一回来，或主题允许 Unclean 选举。
# en: 2740eb89
event-rule-unclean-election = Unclean 选举会选出可能缺少已提交记录的副本，因为它是最后已知 Leader，或主题允许这样做。它缺少的记录就丢失了。
# en: 2ecc3f58
event-rule-first-in-assignment = 控制器按分配列表的顺序选出第一个活跃的 ISR 成员；ISR 为空时，选第一个活跃的 ELR 成员。它不比较日志的长度。每次选举都开启一个新的 Leader epoch。
# en: a2d2ed7a
event-rule-adds-then-removes = 重分配先在旧副本之外加上新副本。新增的副本都进入 ISR 后，旧副本才被移除，Leader epoch 随之增加。
# en: 60f2fecd
event-rule-registers = 启动的 Broker 向控制器注册，得到一个 Broker epoch。追上元数据之前，它一直处于隔离状态。
# en: 0d012c52
event-rule-fenced = 控制器在 broker.session.timeout.ms 内没收到某个 Broker 的心跳，就隔离它。被隔离的 Broker 不担任 Leader，并退出各 ISR；ELR 关闭时，ISR 的最后一个成员会留下。
# en: f60168d3
event-rule-unfenced = Broker 把元数据应用到自己的注册记录之后，控制器会应其请求解除隔离。
# en: c8aa12ab
event-rule-forgotten = 注销 Broker 时，控制器把它移出各 ISR（ELR 关闭时，最后一个成员会留下），并另选 Leader。控制器不检查它是否仍在运行；仍在运行的 Broker 在重启之前都会被拒绝。
# en: a3cae543
event-rule-shuts-down = 正在停止的 Broker 先交出 Leader 身份和 ISR 成员身份，等所有活跃 Broker 都应用了这些变更才退出。
# en: d6b5b944
event-rule-topic-placed = 控制器在创建主题时分配副本。每个分配列表的第一个副本是 epoch 0 的 Leader，活跃的副本组成 ISR。
# en: dc06ed99
event-rule-topic-removed = 控制器用一条元数据记录删除主题，不等待任何 Broker。名称立即可用；同名的新主题会得到另一个 ID。
# en: 3497b694
event-rule-config-on-record = 一项动态设置就是元数据日志中的一条记录。每个 Broker 拉取到它之后才应用，所以两个 Broker 可能暂时不一致。
# en: 8e2f459a
event-rule-quorum-roles = 投票者在 controller.quorum.fetch.timeout.ms 内无法拉取时发起预投票，得到多数派同意才提升 epoch。Leader 在停止时卸任，或在 1.5 倍于此的时间内没有多数派来拉取时卸任。
# en: a98f4142
event-rule-votes = 控制器在一个 epoch 中只有一票，只投给日志至少与自己一样新的候选者。预投票没有约束力，仍在从 Leader 拉取的投票者会拒绝它。
# en: 1db9e811
event-rule-activates = 新 Leader 在其 epoch 的第一条记录提交后成为活跃控制器。会话不在日志中，所以每个未被隔离的 Broker 都得到新会话。
# en: 06a6c564
event-rule-majority-commits = 投票者从 Leader 拉取元数据日志。多数派把一条记录连同当前 epoch 的某条记录写入磁盘后，它才算提交。此后才会响应，其他节点才会应用它。
# en: 44826393
event-rule-metadata-diverges = Fetch 带着发送方最后一条记录的 epoch。如果该 epoch 在 Leader 的日志中结束得更早，发送方就在那里截断自己的日志。
# en: 6d0e86cc
event-rule-one-voter-at-a-time = 投票者一次只变更一个。新集合一写入日志就生效，且变更须由新集合的多数派提交。
# en: 559ebee5
event-rule-finds-controller = Broker 通过自己对元数据日志的拉取得知仲裁组的 Leader。收到 NOT_CONTROLLER 或连接断开后，它把同一请求重发给届时的 Leader。
# en: 31e74ffb
event-rule-halts = 进程若被要求截断已提交的元数据、得知同一个 epoch 有第二个 Leader，或被指为它不记得的某个 epoch 的 Leader，就会终止。
# en: 5a081828
event-rule-new-producer-epoch = 生产者不知道某些序列号的结局时，会提升自己的 epoch，把未确认的批次从 0 重新编号。epoch 用完后，它申请新的生产者 ID。
# en: 7b17ae96
event-rule-validates-position = Leader 变更后，消费者询问它最后一条记录的 epoch 在哪里结束。如果低于它的消费位置，说明它读过的记录已不存在，它会退回那里，除非 auto.offset.reset=none。
# en: 39c418de
event-rule-resets-position = 消费位置超出 Leader 的日志范围时，消费者从 auto.offset.reset 指定的位置继续。应用不会收到错误。
# en: f114e569
event-rule-saves-position = 消费者保存的是重启后继续读取的偏移量。这不会改变记录，也与高水位无关。
# en: 990018c3
event-rule-loads-groups = 消费组在 __consumer_offsets 中所属分区的 Leader 就是它的协调器。新协调器从该日志读取成员和偏移量，并重新开始每个会话。
# en: 4ce3d257
event-rule-rebalances = 成员、订阅或分区数变化时，消费组重平衡。更换分区 Leader 或协调器不会触发重平衡。
# en: fc40554d
event-rule-one-owner = 原持有者放弃分区或被移除后，分区才交给另一个成员。classic 成员在每次重平衡时放弃全部分区；group.protocol=consumer 时只放弃要转移的分区。
# en: 8e5d3102
event-rule-starts-at-committed = 无论原持有者读到了哪里，成员都从消费组的已提交偏移量开始读分区。没有该值时，由 auto.offset.reset 决定。
# en: 547a14d3
event-rule-commit-is-a-record = 一次提交是 __consumer_offsets 中的一条记录。协调器只接受当前成员的提交，并在该分区的高水位越过它后才响应。
# en: 6e681719
event-rule-polls-in-time = 心跳只表明进程还活着。应用超过 max.poll.interval.ms 没有调用 poll 时，成员会自行退出。
# en: e753ad33
event-rule-poll-throws = 消费者靠重试或重新加入无法解决的错误，都由 poll() 抛出。
# en: d1645fec
event-rule-reads-its-disk = 刚启动的进程只知道磁盘上的内容。Broker 不会自行恢复原来的角色：由元数据告诉它担任哪些分区的 Leader 和 Follower。
# en: ac4f7a30
event-rule-ends-in-order = 正常关闭会把每条日志刷盘并留下标记，下次启动就可以跳过日志恢复。
# en: a4458b04
event-rule-ends-at-once = 进程崩溃时，操作系统会关闭它的连接，它写过的内容仍在页缓存中。断电的机器不会关闭任何连接，并会丢失尚未落盘的内容。
# en: 16350f1c
event-rule-stands-still = 暂停的进程和其他进程都不会收到暂停的通知。其他进程只能通过超时察觉：控制器看它的会话，Leader 看它的滞后。
# en: f282b13a
event-rule-connection = 保持打开的连接从不丢失、重复或打乱消息。连接断开时，传输中的消息会丢失，请求的发送方无法知道它是否已被处理。
# en: cf128cde
event-rule-transactional-calls = 所有记录都得到确认后，生产者才提交。有记录失败后，它只能中止；被隔离后，它只能关闭。
# en: ee573015
event-rule-transaction-log = 事务的状态是 __transaction_state 中的一条记录，复制完成后才生效。该分区的 Leader 负责为其中已决定的事务写入标记。
# en: 4358d1b7
event-rule-verifies-transaction = 事务首次写入某分区之前，Leader 会询问协调器。如果联系不上，生产者会收到 NOT_ENOUGH_REPLICAS 并重试。
# en: fa0a049e
event-rule-full-disk-halts = 写入失败会使日志目录离线。没有其他目录的 Broker 随即终止，不经过正常关闭；磁盘上的记录完好无损。
# en: 07bcb68b
event-rule-recovers-logs = 非正常关闭之后，Broker 从检查点中最后的恢复点起扫描每个日志段。完成之前，它不提供任何服务。
# en: 29f40a4e
event-rule-retention = 每隔 log.retention.check.interval.ms，各副本删除超出 retention.ms 或 retention.bytes 的最旧日志段。它只删除低于高水位的完整日志段，不管消费者和 Follower 是否都已读过。
# en: 7886efad
event-rule-restarts-at-log-start = Follower 的日志末端低于 Leader 的日志起始偏移量时，会收到 OFFSET_OUT_OF_RANGE。它删除自己的整条日志，从该偏移量起复制 Leader 的日志。
# en: 0f091ec0
event-rule-throttles = Broker 把所有被限流副本的复制流量都计入限额，超出期间会暂缓未同步的副本。限流一直有效，直到被清除。
# en: 2715090b
event-rule-by-hand = 这是你或故事做的，不是 Kafka 的规则所致。
# en: 8140fbe5
event-rule-next-in-sequence = 只有序列号紧接上一个，或在新 epoch 中为 0 时，Leader 才接收生产者的批次。它不认识的生产者可以从任何编号开始。
# en: 84dc9689
event-rule-latest-producer-epoch = 批次的生产者 epoch 早于 Leader 所知的值时，Leader 会拒绝。
# en: 40434ba7
event-rule-not-answered = acks=0 时 Broker 不发送响应。记录一发出，生产者就报告成功，既不知道偏移量，也不知道错误。
# en: 8e9cb9d0
event-rule-after-write = acks=1 时，Leader 追加记录后立即响应。可能还没有任何 Follower 拥有它们，也不要求已刷盘。
# en: 51a5728a
event-rule-after-commit = acks=all 时，Leader 在高水位到达批次末端后响应，所以每个同步副本都有了它。不要求已刷盘。
# en: 53e508ba
event-rule-delivery-timeout = send() 之后过了 delivery.timeout.ms，或 max.block.ms 内仍未取得元数据，生产者就放弃。它无法知道没有响应的请求是否已存储。
# en: ae2507a5
event-rule-not-retried = 遇到不可重试的错误，或重试次数用完时，生产者立即放弃。
# en: f2dedb70
event-rule-too-few-in-sync = acks=all 时，只要 ISR 成员少于 min.insync.replicas，Leader 就不写入。
# en: d4595c9c
event-rule-only-leader-serves = 只有 Leader 接受写入。不是 Leader 的 Broker 返回 NOT_LEADER_OR_FOLLOWER，客户端随即请求元数据。
# en: 4d220780
event-rule-epoch-fences = 请求所带的 Leader epoch 与 Broker 的不同时会被拒绝。epoch 较旧的一方必须先刷新元数据。
# en: 53812bc2
event-rule-produce-gives-up = 挂起的生产请求在 request.timeout.ms 内没等到高水位，就返回 REQUEST_TIMED_OUT。它的记录留在 Leader 的日志里，仍可能提交。
# en: 5895991b
event-rule-refused = Broker 无法满足请求时，对该分区返回错误，不做任何改动。
# en: f2524e30
event-rule-one-at-a-time = Broker 按到达顺序逐个响应同一连接上的请求。
# en: a0cfba6a
event-rule-reads-committed = 消费者只会收到低于高水位的记录。使用 isolation.level=read_committed 时，它还会停在第一个未结束的事务处，并跳过已中止的事务。消费位置是它要读的下一个偏移量。
# en: 4fa8f2cb
event-rule-must-hold = 只要遵守 Kafka 的规则，且没有磁盘丢失已刷盘的数据，Kafka 就保证这一点。
# en: efc81f0f
event-rule-directory-goes-offline = 写入失败会让日志目录离线，直到重启。Broker 报告此事，控制器只为该目录中的分区更换 Leader。如果那是最后一个目录，或存有元数据日志，Broker 就会终止。
# en: 3014dbfe
event-rule-moves-between-directories = Broker 把日志复制到另一个目录，让控制器记下，然后切换过去。Leader 和 ISR 不变。
# en: 90853e84
event-rule-cleans-its-own-log = 每个副本在其最后稳定偏移量之前的已关闭日志段中，移除被同键新记录取代的记录。墓碑在首次被扫描到之后至少经过 delete.retention.ms，才会在某一轮清理中移除。
# en: d7981d98
event-rule-crosses-gaps = Follower 接受任何递增的偏移量，所以无法知道压实在中间移除了什么。
# en: a95fd327
event-rule-creates-missing-topic = 开启 auto.create.topics.enable 时，请求不存在的主题的元数据，就会按 num.partitions 和 default.replication.factor 创建它。
# en: 5fb78c60
event-rule-checks-directories = 如果 Broker 的两个日志目录含有同一个分区，或者元数据日志位于并非为它配置的目录中，Broker 就不会启动。
# en: 8c16c54f
event-rule-registers-in-time = 启动中的 Broker 如果没有在 initial.broker.registration.timeout.ms 内向活跃控制器注册，就会退出。
