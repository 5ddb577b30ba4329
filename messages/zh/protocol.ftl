# en: 89859fb3
field-meaning = { $name ->
    [acks] 响应之前谁必须有这些记录：0 谁都不必，1 Leader，-1（all）每个同步副本。
    [timeoutMs] Leader 最多等待 Follower 多久。
    [records] 消息中的记录。
    [sessionId] 拉取会话，其中只列出有变化的分区；0 表示没有。
    [sessionEpoch] 会话中的请求计数。0 请求新会话，-1 表示不使用会话。
    [forgottenTopicsData] 退出拉取会话的分区。
    [partitions] 分配到该日志目录的副本数。
    [sizeInBytes] 批次的大小。
    [groupId] 消费组的名称。
    [keyType] 要查找的协调器类型。
    [coordinatorKeys] 消费组或事务 ID。它的哈希决定内部主题的分区。
    [nodeId] 担任该分区 Leader 的 Broker。
    [sessionTimeoutMs] 这么久没有心跳，成员就被移除。
    [rebalanceTimeoutMs] 它的 max.poll.interval.ms：重平衡等待它多久。
    [subscribedTopicNames] 它想读取的主题。
    [generationId] classic 消费组每重平衡一次就增大。
    [memberEpoch] 成员已达到的分配版本。0 表示加入，-1 表示退出。
    [generationIdOrMemberEpoch] 表明发送方是当前成员；不是成员则为 -1。
    [assignment] 成员应读取的分区。
    [topicPartitions] 成员持有的分区。
    [committedOffset] 下一个要读取的偏移量；没有提交过则为 -1。
    [committedLeaderEpoch] 最后消费的记录的 Leader epoch，使下一个读者能发现截断。
    [producerId] 向 Broker 标识幂等生产者。
    [producerEpoch] 生产者 epoch。旧值会被拒绝。
    [isTransactional] 批次属于一个事务。
    [transactionalId] 跨重启标识生产者，并决定它的协调器。
    [transactionTimeoutMs] 事务持续超过此时间，协调器就中止它。
    [verifyOnly] 只询问这些分区是否在事务中，不添加分区。
    [committed] true 提交事务，false 中止事务。
    [transactionResult] 事务如何结束，以日志中的标记为准。
    [coordinatorEpoch] 发送该标记的事务协调器的 epoch。
    [abortedTransaction] 读者必须略过其记录的事务：它的生产者 ID 和第一个偏移量。
    [producerIdStart] Broker 可以发放的这段生产者 ID 中的第一个。
    [producerIdLen] 这一段有多少个生产者 ID。
    [baseSequence] 生产者给第一条记录的序列号。Broker 据此发现重复的批次。
    [replicaId] 发送方：Follower 的 Broker ID，消费者为 -1，调试为 -2。
    [replicaEpoch] Follower 的 Broker epoch。Broker 每注册一次，它就增大。
    [rackId] 消费者的机架。Leader 可以把它引向该机架中的副本。
    [maxWaitMs] 响应最多等待记录多久。
    [minBytes] 可用字节数达到此值才响应。
    [maxBytes] 响应的最大大小。
    [currentLeaderEpoch] 发送方所知的 Leader epoch；-1 表示不检查。
    [fetchOffset] 想要的第一个偏移量。Follower 的拉取同时确认它拥有之前的全部记录。
    [lastFetchedEpoch] 发送方最后一条记录的 epoch。如果与 Leader 的日志不符，响应会指出分叉的位置。
    [logStartOffset] 发送方日志中现存的第一个偏移量。
    [brokerId] 发送方的 Broker ID。
    [brokerEpoch] 发送方的 Broker epoch。Broker 每注册一次，它就增大。
    [previousBrokerEpoch] 上次正常关闭时的 Broker epoch；没有则为 -1。
    [newIsr] Leader 请求的同步副本。
    [partitionEpoch] 消息所针对的分区元数据版本。
    [leaderEpoch] 消息所针对的 Leader epoch。
    [currentMetadataOffset] Broker 把元数据日志应用到了哪里。
    [wantFence] Broker 请求被隔离。
    [wantShutDown] Broker 请求关闭。它的 Leader 身份会先被移走。
    [topics] 客户端询问的主题。
    [errorCode] NONE，或被拒绝的原因。
    [baseOffset] 第一条记录的偏移量。
    [currentLeader] 当前的 Leader，供问错了 Broker 的客户端使用。
    [highWatermark] Leader 的高水位，Follower 会采用它。
    [lastStableOffset] read_committed 消费者停下的位置。
    [divergingEpoch] 日志分叉了：Follower 先截断到这里，再继续拉取。
    [preferredReadReplica] 请改从这个副本读取。
    [offset] 所请求的偏移量。
    [lowWatermark] 所有存活副本中最小的日志起始偏移量。
    [leaderId] Leader；没有则为 -1。
    [isr] 控制器元数据中的同步副本。
    [isCaughtUp] Broker 已应用足够多的元数据日志。
    [isFenced] 控制器已隔离它，或还没有解除隔离。
    [shouldShutDown] 它的 Leader 身份都已移走，可以关闭了。
    [brokers] 存活的 Broker。
    [isrNodes] 这个 Broker 所知的同步副本。
    [preVote] 只询问是否会得到投票。谁都不会因此改变 epoch。
    [voteGranted] 投票者是否同意。
    [lastOffset] 候选者元数据日志的末端。
    [lastOffsetEpoch] 它最后一条记录的 epoch。日志落后就得不到选票。
    [endOffset] 该 epoch 在这条日志中的结束位置。
   *[other] { "" }
}
