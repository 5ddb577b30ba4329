# en: 3fc93a7c
setting-broker-rack = 此 Broker 的机架；用于副本分布和感知机架的消费者。
# en: 045a0011
setting-broker-heartbeat-interval-ms = Broker 向控制器发送心跳的间隔，也是每次心跳等待响应的时间。
# en: 69911d86
setting-broker-session-timeout-ms = 这么久没有心跳的 Broker 会被隔离。
# en: 7976b9b2
setting-initial-broker-registration-timeout-ms = 在此时间内无法注册的 Broker 会退出。
# en: 77a2bd4f
setting-replica-lag-time-max-ms = 这么久没有追上的 Follower 会退出 ISR。
# en: be536ed2
setting-replica-fetch-wait-max-ms = Follower 的 Fetch 在 Leader 上挂起的最长时间。
# en: 7581c2db
setting-max-incremental-fetch-session-cache-slots = Broker 保留的拉取会话数，均分为八个分片。
# en: 88b1603b
setting-replica-fetch-min-bytes = 可用字节数达到此值时，响应 Follower 挂起的 Fetch。
# en: 20b49d71
setting-replica-fetch-max-bytes = 发给 Follower 的一个响应中每个分区的字节数；第一个批次总会发送。
# en: cc1c932e
setting-replica-fetch-response-max-bytes = 发给 Follower 的一个响应的字节数；第一个批次总会发送。
# en: 8b3438ee
setting-fetch-max-bytes = 对任何 Fetch 的一个响应的字节数，无论发送方请求多少；第一个批次总会发送。
# en: 1c9a9270
setting-fetch-max-bytes-of-consumer = 一个响应的字节数；第一个批次总会返回。
# en: a238856b
setting-replica-fetch-backoff-ms = 出错后暂停拉取该分区的时间。
# en: 99f3d99f
setting-replica-socket-timeout-ms = 只限制 Follower 建立连接的时间；不得小于 replica.fetch.wait.max.ms。
# en: f365bc64
setting-replica-selector-class = 使用 RackAwareReplicaSelector 时，Leader 把消费者引向其所在机架的同步副本。
# en: 78ed41ec
setting-replica-high-watermark-checkpoint-interval-ms = 把高水位写入磁盘的间隔。
# en: 1529d4a2
setting-log-flush-offset-checkpoint-interval-ms = 把恢复点写入磁盘的间隔。
# en: fed32bdf
setting-log-flush-start-offset-checkpoint-interval-ms = 把日志起始偏移量写入磁盘的间隔；崩溃会使此后删除的记录重现。
# en: 3a30a63b
setting-log-segment-delete-delay-ms = 已删除的日志段或已删除副本的日志在磁盘上保留的时间。
# en: b437d661
setting-log-retention-check-interval-ms = 检查保留策略可删除哪些日志段的间隔。
# en: 37767f25
setting-replication-quota-window-num = 复制限流计算平均速率所用的样本数。
# en: 9ac6bdbc
setting-replication-quota-window-size-seconds = 复制限流的一个样本的时长，以秒计。
# en: 40277669
setting-log-initial-task-delay-ms = 启动后多久首次运行后台日志任务。
# en: b1787526
setting-producer-id-expiration-ms = 最新记录已这么旧的生产者会被遗忘，除非它有未结束的事务。
# en: 0d527e62
setting-producer-id-expiration-check-interval-ms = 检查过期生产者 ID 的间隔。
# en: 164d255d
setting-request-timeout-ms = Fetch 这么久没有响应，Follower 就放弃。
# en: ceb4106f
setting-request-timeout-ms-of-producer = 客户端等待响应的时间；Broker 挂起 acks=all 请求也不超过此时间。
# en: 40d24268
setting-request-timeout-ms-of-consumer = 客户端等待响应的时间。
# en: 0f621896
setting-request-timeout-ms-of-librdkafka = Broker 挂起 acks=all 请求的最长时间。
# en: 095c17b4
setting-offsets-topic-num-partitions = __consumer_offsets 的分区数；消费组名称哈希到其中之一。
# en: 89174554
setting-offsets-topic-replication-factor = __consumer_offsets 的副本数；Broker 少于此数时不会创建，消费组都无法工作。
# en: 0999801a
setting-offsets-commit-timeout-ms = 消费组协调器等待高水位多久后返回错误。
# en: 97f7e860
setting-group-initial-rebalance-delay-ms = 空的 classic 消费组在首次分配前等待更多成员的时间。
# en: 1b583cee
setting-group-min-session-timeout-ms = classic 成员可请求的最小 session.timeout.ms。
# en: 1d33f3fd
setting-group-max-session-timeout-ms = classic 成员可请求的最大 session.timeout.ms。
# en: bc7867cd
setting-group-consumer-session-timeout-ms = group.protocol=consumer 时：这么久没有心跳的成员会被移除。
# en: ffc557c6
setting-group-consumer-min-session-timeout-ms = group.consumer.session.timeout.ms 的下限。
# en: fc07aa1d
setting-group-consumer-max-session-timeout-ms = group.consumer.session.timeout.ms 的上限。
# en: be8bf1d0
setting-group-consumer-heartbeat-interval-ms = group.protocol=consumer 时：成员的心跳间隔。
# en: 14673407
setting-group-consumer-min-heartbeat-interval-ms = group.consumer.heartbeat.interval.ms 的下限。
# en: 27673187
setting-group-consumer-max-heartbeat-interval-ms = group.consumer.heartbeat.interval.ms 的上限。
# en: 22fee5a7
setting-group-consumer-assignment-interval-ms = group.protocol=consumer 时：两次目标分配之间的最短间隔。
# en: dd35d580
setting-group-consumer-migration-policy = 有成员的消费组能否切换到 consumer 协议（upgrade），以及切换回去（downgrade）。
# en: a9d3c81c
setting-transaction-state-log-num-partitions = __transaction_state 的分区数；事务 ID 哈希到其中之一。
# en: 93e0e5bc
setting-transaction-state-log-replication-factor = __transaction_state 的副本数；Broker 少于此数时不会创建。
# en: 05ea2aff
setting-transaction-state-log-min-isr = __transaction_state 的 min.insync.replicas。
# en: b321f4d3
setting-transaction-max-timeout-ms = 生产者可请求的最大 transaction.timeout.ms。
# en: cbd3daa6
setting-transaction-abort-timed-out-transaction-cleanup-interval-ms = 协调器检查超时事务的间隔。
# en: c5ef9f1a
setting-transaction-partition-verification-enable = 事务首次写入前，Leader 是否向协调器核实；transaction.version 为 2 时总会询问。
# en: 3ab9196c
setting-add-partitions-to-txn-retry-backoff-ms = 生产者的上一个事务还在结束时，Leader 再次询问前的等待时间。
# en: 34141785
setting-add-partitions-to-txn-retry-backoff-max-ms = Leader 持续询问多久后返回 CONCURRENT_TRANSACTIONS。
# en: 69c83135
setting-kafka = 所有 Broker 和控制器运行的 Kafka 版本，采用 KRaft 模式。
# en: 8945e8f4
setting-auto-leader-rebalance-enable = 控制器是否自动把 Leader 身份交还给首选副本。
# en: 50b61b32
setting-leader-imbalance-check-interval-seconds = 检查 Leader 不是首选副本的分区的间隔，单位为秒。
# en: 9fe47449
setting-unclean-leader-election-interval-ms = 对允许 Unclean 选举的主题执行该选举的间隔。
# en: 36229d59
setting-delete-topic-enable = 是否允许删除主题。
# en: b151f8aa
setting-default-replication-factor = 创建主题时未指定副本因子所用的值。在 Kafka 中，自动创建使用 Broker 的值（如果设置了），所以两处都要设置。
# en: 5ebdf824
setting-num-partitions = 创建主题时未指定分区数所用的值。在 Kafka 中，自动创建使用 Broker 的值（如果设置了），所以两处都要设置。
# en: 109623f2
setting-metadata-version = 格式化集群时的特性级别，30 = 4.3-IV0；模型之后不会再更改它。
# en: 7df2a3df
setting-eligible-leader-replicas-version = 格式化集群时的特性级别，0 = 无 ELR，需要 metadata.version 23；模型之后不会再更改它。
# en: af6ada7d
setting-transaction-version = 格式化集群时的特性级别，2 = 每个事务一个新 epoch（KIP-890），需要 metadata.version 24；模型之后不会再更改它。
# en: baa1714e
setting-controller-quorum-election-timeout-ms = 一轮投票的时长在此值到其两倍之间。
# en: 49f0a666
setting-controller-quorum-fetch-timeout-ms = 这么久无法拉取的投票者会发起预投票。Leader 失去多数派达此值的 1.5 倍后卸任。
# en: 91e86c2c
setting-controller-quorum-election-backoff-max-ms = Leader 卸任后，投票者参选前的最长等待时间。
# en: 571ef946
setting-controller-quorum-request-timeout-ms = 控制器等待另一个控制器响应的时间。
# en: aafafb52
setting-controller-quorum-retry-backoff-ms = 向另一个控制器的请求失败后的最短等待时间。
# en: 5fe68647
setting-controller-quorum-append-linger-ms = 仲裁组的 Leader 在写入前收集记录的时间。
# en: 49ae9f6b
setting-metadata-max-idle-interval-ms = 仲裁组的 Leader 写入 NoOp 记录的间隔；0 表示不写。
# en: 74cd6486
setting-min-insync-replicas = 接受 acks=all 和推进高水位所需的同步副本数。
# en: 7b762352
setting-unclean-leader-election-enable = ISR 和 ELR 没有存活成员时，是否允许其外的副本成为 Leader。
# en: 134da86b
setting-max-message-bytes = Leader 接受的最大记录批次，单位为字节。
# en: 04918af7
setting-flush-messages = 每写入这么多条记录，日志刷盘一次。
# en: a7759c89
setting-retention-bytes = 只要还能剩下这么多字节，副本就删除最旧的日志段；-1 表示不限。
# en: b9e69811
setting-retention-ms = 日志段中最新的记录超过这个时长后，该段被删除；-1 表示不限。
# en: 9f35abdc
setting-segment-bytes = 日志段的最大大小；保留策略以日志段为单位删除。
# en: 27351538
setting-cleanup-policy = 旧记录因何被移除：保留策略（delete）、同键的新记录（compact），或两者。
# en: 6d594a6d
setting-delete-retention-ms = 墓碑在清理器首次看到它之后保留多久。离开更久的副本或消费者可能错过这次删除。
# en: 01a7ec0d
setting-min-cleanable-dirty-ratio = 已关闭的日志段中，新内容超过这个比例，清理器才开始工作。
# en: f29c3ded
setting-min-compaction-lag-ms = 只要日志段中还有未满这个时长的记录，清理器就不动它。
# en: 3e5abb35
setting-max-compaction-lag-ms = 已关闭的日志段达到这个时长就会被压实，不论未清理的比例。它也限制 segment.ms。
# en: bc58a0bd
setting-log-cleaner-backoff-ms = 清理器多久查找一次需要压实的日志。
# en: 23f99c8d
setting-log-dirs = Broker 的日志目录，各在一块磁盘上：/data/1,/data/2。修改在下次启动时生效，不再列出的目录中的日志随之消失。
# en: e7217980
setting-metadata-log-dir = 元数据日志所在的目录，没有它 Broker 会终止；默认：log.dirs 的第一个。
# en: 0d930881
setting-log-dir-failure-timeout-ms = Broker 在这段时间内无法报告日志目录故障，就会关闭。
# en: 8d16cd75
setting-vm-dirty_expire_centisecs = Linux 的设置：追加的数据在内存中停留多久，单位为百分之一秒。要得到断电的最坏情况，请用 360000，即一小时。
# en: fb0cca17
setting-replica-alter-log-dirs-io-max-bytes-per-second = Broker 每秒在其日志目录之间迁移的字节数。
# en: 10e443f9
setting-auto-create-topics-enable = 客户端请求不存在的主题时是否创建它。留空表示 true。只有显式设置了它，故事才能使用没有任何一行创建过的主题。
# en: 349392d3
setting-allow-auto-create-topics = 这个消费者是否允许 Broker 创建它所请求但不存在的主题。
# en: 70f4b00f
setting-segment-ms = 记录比所在日志段的第一条晚这么久时，就开启新的日志段。
# en: 203eea70
setting-leader-replication-throttled-replicas = 作为 Leader 的流量计入 leader.replication.throttled.rate 的副本：“分区:Broker”对，如 0:1,0:2；* 表示全部。
# en: d9c14fbc
setting-follower-replication-throttled-replicas = 作为 Follower 的流量计入 follower.replication.throttled.rate 的副本：“分区:Broker”对，如 0:4；* 表示全部。
# en: 0aadfef2
setting-leader-replication-throttled-rate = Broker 每秒从被限流副本发出的字节数；只有 ISR 之外的 Follower 会被暂缓。
# en: 14fef7c6
setting-follower-replication-throttled-rate = Broker 每秒为被限流副本拉取的字节数；只有滞后的副本会被暂缓。
# en: c56ccfa2
setting-client = 客户端库。Python、.NET 和 Go 常用的 librdkafka 默认值不同，只有明确要求时才是幂等的。
# en: 79510a46
setting-partitioner = 使用 client=librdkafka 时：如何把键哈希到分区；murmur2_random 与 Java 一致。
# en: fd7088a6
setting-socket-timeout-ms = 使用 client=librdkafka 时：客户端等待响应的时间。
# en: 2df61bde
setting-acks = 生产者等待什么：0 不等待，1 等 Leader 追加，all 等高水位。
# en: 11ad7377
setting-enable-idempotence = Broker 是否识别发送了两次的批次。
# en: 878523fb
setting-transactional-id = 使生产者成为事务生产者；之后使用相同 ID 的生产者会隔离它。
# en: 07186a88
setting-transaction-timeout-ms = 事务持续超过此时间，协调器就中止它。
# en: dd0dd43c
setting-batch-size = 批次在发送前最多可增长到的字节数。
# en: fb9488ea
setting-linger-ms = 批次等待更多记录的时间。
# en: f39523eb
setting-max-in-flight-requests-per-connection = 每个 Broker 允许的未响应请求数。
# en: 05c9d4de
setting-max-request-size = 最大请求，单位为字节。
# en: 6de2fe93
setting-buffer-memory = 用于排队中和在途批次的内存。占满后，send() 会阻塞。
# en: b5279dfd
setting-max-block-ms = send() 等待元数据或等待 buffer.memory 腾出空间的最长时间。
# en: 1f3bdb06
setting-delivery-timeout-ms = 从 send() 到成功或失败的最长时间，包括重试。
# en: 65006bfb
setting-retries = 失败的批次在 delivery.timeout.ms 内重发的次数。
# en: 4acac942
setting-retry-backoff-ms = 首次重试前的等待时间；逐次加倍，直到 retry.backoff.max.ms。
# en: 4a0b20c2
setting-retry-backoff-max-ms = 两次重试之间的最长等待时间。
# en: 2fcd0f68
setting-metadata-max-age-ms = 元数据旧于此时间就会刷新。
# en: 4b416d07
setting-metadata-max-idle-ms = 这么久未使用的主题，其元数据会被遗忘。
# en: d9bf75e5
setting-metadata-recovery-rebootstrap-trigger-ms = 这么久得不到元数据，客户端就从引导 Broker 重新开始。
# en: 4009de35
setting-socket-connection-setup-timeout-ms = 建立连接的时限；逐次加倍，直到 socket.connection.setup.timeout.max.ms。
# en: 3bacace6
setting-socket-connection-setup-timeout-ms-of-librdkafka = 建立连接最多可用的时间。
# en: 45513690
setting-socket-connection-setup-timeout-max-ms = 建立连接的最长时限。
# en: 74d2dd9a
setting-reconnect-backoff-ms = 重连 Broker 前的等待时间；逐次加倍，直到 reconnect.backoff.max.ms。
# en: a86ed808
setting-reconnect-backoff-max-ms = 两次连接尝试之间的最长等待时间。
# en: e167ec64
setting-isolation-level = 读取停在高水位，还是停在最后稳定偏移量。
# en: 9ef99c0b
setting-fetch-min-bytes = 可用字节数达到此值时，响应挂起的 Fetch。
# en: 96442694
setting-fetch-max-wait-ms = Fetch 在 Broker 上挂起的最长时间。
# en: e58491ad
setting-max-partition-fetch-bytes = 一个响应中每个分区的字节数；第一个批次总会返回。
# en: 9891a27e
setting-auto-offset-reset = 消费位置不存在时从哪里继续：earliest、latest、none，或 by_duration:PT1H（最近一小时的记录）。
# en: 07f09ff9
setting-client-rack = 此消费者的机架；Broker 可以把它引向那里的副本。
# en: 9007b2dc
setting-group-id = 消费组，其成员共用分区和已提交偏移量。
# en: f37d9ad2
setting-group-protocol = classic：重平衡让所有成员停下。consumer：只影响要转移的分区（KIP-848）。
# en: 49084c8e
setting-session-timeout-ms = 这么久没有心跳的 classic 成员会被移除。
# en: 7f21157c
setting-heartbeat-interval-ms = classic 成员的心跳间隔。
# en: 761dcab1
setting-max-poll-interval-ms = 应用这么久没有调用 poll，成员就退出消费组。
# en: 46dc68fd
setting-enable-auto-commit = 有 group.id 时：poll() 是否自动提交消费位置。
# en: 9b5fd0f1
setting-auto-commit-interval-ms = 自动提交的间隔。
# en: 2898d38e
setting-default-api-timeout-ms = commitSync() 持续尝试的时间。
# en: 0e1573de
setting-default-replication-factor-of-broker = 此 Broker 自动创建的主题的副本因子。留空则使用控制器的值。
# en: ce1a4325
setting-num-partitions-of-broker = 此 Broker 自动创建的主题的分区数。留空则使用控制器的值。
