# en: 30ffc40a
error-explained = { $error ->
    [NONE] { $error }：没有错误。
    [OFFSET_OUT_OF_RANGE] { $error }：这个 Broker 的日志中没有该偏移量。
    [UNKNOWN_TOPIC_OR_PARTITION] { $error }：这个 Broker 不知道该分区，或者还不知道。
    [LEADER_NOT_AVAILABLE] { $error }：分区目前没有 Leader。
    [NOT_LEADER_OR_FOLLOWER] { $error }：这个 Broker 不是分区的 Leader。生产者和消费者随后会重新查找 Leader。
    [REQUEST_TIMED_OUT] { $error }：请求没有及时完成。超时本身不会移除已追加的记录。
    [NETWORK_EXCEPTION] { $error }：响应到来之前连接断了。不知道请求是否已执行。
    [COORDINATOR_LOAD_IN_PROGRESS] { $error }：协调器还在加载日志，或 Broker 在等待更多生产者 ID。请求会重试。
    [COORDINATOR_NOT_AVAILABLE] { $error }：协调器的分区没有 Leader，或没有及时复制一次写入。
    [NOT_COORDINATOR] { $error }：这个 Broker 不是协调器分区的 Leader。客户端会重新查找。
    [ILLEGAL_GENERATION] { $error }：这个成员上次加入之后，消费组已经重平衡过。
    [UNKNOWN_MEMBER_ID] { $error }：发送方不是消费组的成员，或已不再是。
    [MEMBER_ID_REQUIRED] { $error }：新成员得到了自己的 ID，将带着它重新加入。
    [REBALANCE_IN_PROGRESS] { $error }：消费组正在重平衡。成员必须重新加入。
    [INVALID_SESSION_TIMEOUT] { $error }：session.timeout.ms 超出了 Broker 允许的范围。
    [INCONSISTENT_GROUP_PROTOCOL] { $error }：该成员与消费组没有共同的分配器，或者它的 group.protocol 不允许加入该组。
    [GROUP_ID_NOT_FOUND] { $error }：协调器不知道这个消费组。
    [NON_EMPTY_GROUP] { $error }：消费组还有成员。
    [FENCED_MEMBER_EPOCH] { $error }：成员的 epoch 与协调器的不同。它会放弃分区并重新加入。
    [STALE_MEMBER_EPOCH] { $error }：这次提交来自该成员并不持有此分区的 epoch。
    [UNSTABLE_OFFSET_COMMIT] { $error }：一个未结束的事务为此分区提交了偏移量。请求会重试。
    [INVALID_VOTER_KEY] { $error }：这个控制器的目录 ID 与投票者集合中的不同。
    [DUPLICATE_VOTER] { $error }：已有这个 ID 的投票者。即使它的磁盘已经没了，也要先移除它。
    [VOTER_NOT_FOUND] { $error }：它不是投票者，或者是最后一个。
    [KAFKA_STORAGE_ERROR] { $error }：Broker 无法使用它的磁盘。
    [MESSAGE_TOO_LARGE] { $error }：批次超过了 Broker 接受的大小。
    [NOT_ENOUGH_REPLICAS] { $error }：ISR 的成员少于 min.insync.replicas 的要求。这次尝试没有写入任何内容。
    [NOT_ENOUGH_REPLICAS_AFTER_APPEND] { $error }：记录写入之后，ISR 降到了 min.insync.replicas 以下。记录留在日志里。
    [INVALID_REQUIRED_ACKS] { $error }：acks 只能是 0、1 或 all。
    [INVALID_TIMESTAMP] { $error }：时间戳超出了主题允许的范围。
    [OUT_OF_ORDER_SEQUENCE_NUMBER] { $error }：批次的序列号不是 Leader 期待这个生产者发来的下一个。这次尝试没有写入任何内容。
    [INVALID_PRODUCER_EPOCH] { $error }：Leader 或协调器已知道该生产者更新的 epoch。这次尝试没有写入任何内容。
    [INVALID_TXN_STATE] { $error }：请求与其生产者的事务状态不符。这次尝试没有写入任何内容。
    [TRANSACTION_COORDINATOR_FENCED] { $error }：该事务更新的协调器已在这里写入过。这次尝试没有写入任何内容。
    [PRODUCER_FENCED] { $error }：这个 transactional.id 有了更新的 epoch，来自另一个生产者或一次超时。
    [CONCURRENT_TRANSACTIONS] { $error }：这个 transactional.id 的上一项变更还没有完成。请求会重试。
    [TRANSACTION_ABORTABLE] { $error }：事务已无法提交。
    [INVALID_TRANSACTION_TIMEOUT] { $error }：transaction.timeout.ms 为 0，或大于 transaction.max.timeout.ms。
    [INVALID_PRODUCER_ID_MAPPING] { $error }：协调器不知道这个 transactional.id 对应此生产者 ID。
    [BufferExhaustedException] { $error }：在 send() 允许阻塞的时间内，生产者的 buffer.memory 一直是满的。
    [IllegalArgumentException] { $error }：batch.size 大于 buffer.memory，任何批次都放不进缓冲区。
    [IllegalStateException] { $error }：事务生产者只能在事务中发送。
    [TransactionAbortedException] { $error }：记录发出之前，事务已被中止。
    [INVALID_RECORD] { $error }：客户端不能发送这样的批次。这次尝试没有写入任何内容。
    [FENCED_LEADER_EPOCH] { $error }：发送方的 Leader epoch 比这个 Broker 的旧。
    [UNKNOWN_LEADER_EPOCH] { $error }：发送方的 Leader epoch 比这个 Broker 的新。
    [STALE_BROKER_EPOCH] { $error }：请求带着之前某次注册的 Broker epoch。
    [BROKER_ID_NOT_REGISTERED] { $error }：控制器没有这个 Broker 的注册信息。
    [INELIGIBLE_REPLICA] { $error }：被提议的某个副本不能进入 ISR：它的 Broker 已被隔离、正在关闭，或者 Broker epoch 不符。
    [INVALID_UPDATE_VERSION] { $error }：分区 epoch 与控制器的不同。Leader 会等待元数据。
    [NEW_LEADER_ELECTED] { $error }：同时选出了新的 Leader。
    [OPERATION_NOT_ATTEMPTED] { $error }：之前的变更失败了，所以没有尝试这一项。
    [NOT_CONTROLLER] { $error }：这个节点不是活跃控制器。
    [PREFERRED_LEADER_NOT_AVAILABLE] { $error }：首选 Leader 不在 ISR 中，或没有存活。
    [ELIGIBLE_LEADERS_NOT_AVAILABLE] { $error }：没有副本可以当选。
    [ELECTION_NOT_NEEDED] { $error }：首选副本已经是 Leader；对于 Unclean 选举，则是分区已有 Leader。
    [TimeoutException] { $error }：客户端的某个时限已到。
   *[other] { librdkafka-error-explained }
}
# en: b77e884f
librdkafka-error-explained = { IDENTIFIER($error) ->
    [MSG_TIMED_OUT] { $error }：message.timeout.ms 已到期，或最后一次尝试没有及时得到响应。
    [TRANSPORT] { $error }：最后一次尝试时连接断开。无法知道批次是否已写入。
    [MSG_SIZE_TOO_LARGE] { $error }：记录超过了生产者的 message.max.bytes，或它所在的批次超过了 Broker 接受的大小。
    [UNKNOWN_PARTITION] { $error }：生产者的元数据里没有这个分区，或已经没有了。
    [UNKNOWN_TOPIC_OR_PART] { $error }：在 topic.metadata.propagation.max.ms 内没有 Broker 知道这个主题。
    [UNKNOWN_TOPIC] { $error }：生产者刚刚发现这个主题不存在。
    [FATAL] { $error }：生产者因致命错误已经停止。应用必须创建新的生产者。
    [PURGE_QUEUE] { $error }：致命错误让生产者停止时，这条记录还在队列里。
   *[other] { $error }。
}
