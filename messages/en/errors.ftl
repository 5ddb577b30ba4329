### What an error of the Kafka protocol, or of a Java client, means for whoever gets it.

error-explained = { $error ->
    [NONE] { $error }: there was no error.
    [OFFSET_OUT_OF_RANGE] { $error }: the requested offset is outside this broker's log.
    [UNKNOWN_TOPIC_OR_PARTITION] { $error }: the broker doesn't know about this partition, at least not yet.
    [LEADER_NOT_AVAILABLE] { $error }: the partition currently has no leader.
    [NOT_LEADER_OR_FOLLOWER] { $error }: the broker isn't the partition's leader. Clients react by looking up the leader
        again.
    [REQUEST_TIMED_OUT] { $error }: the request didn't complete in time. The timeout doesn't remove any records that
        were already appended.
    [NETWORK_EXCEPTION] { $error }: the connection was lost before the response arrived. The request may or may not have
        been processed.
    [COORDINATOR_LOAD_IN_PROGRESS] { $error }: the coordinator is still loading its log, or the broker is waiting for
        more producer IDs. The client retries the request.
    [COORDINATOR_NOT_AVAILABLE] { $error }: the coordinator's partition has no leader, or couldn't replicate a write in
        time.
    [NOT_COORDINATOR] { $error }: the broker isn't the leader of the coordinator's partition. The client looks up the
        coordinator again.
    [ILLEGAL_GENERATION] { $error }: the group has rebalanced since this member last joined.
    [UNKNOWN_MEMBER_ID] { $error }: the sender isn't currently a member of the group.
    [MEMBER_ID_REQUIRED] { $error }: the new member has been given an ID, and has to rejoin with it.
    [REBALANCE_IN_PROGRESS] { $error }: the group is rebalancing, so the member has to rejoin.
    [INVALID_SESSION_TIMEOUT] { $error }: session.timeout.ms is outside the range that the broker allows.
    [INCONSISTENT_GROUP_PROTOCOL] { $error }: the member has no assignor in common with the group, or its group.protocol
        isn't allowed in this group.
    [GROUP_ID_NOT_FOUND] { $error }: the coordinator has no group with that ID.
    [NON_EMPTY_GROUP] { $error }: the group still has members.
    [FENCED_MEMBER_EPOCH] { $error }: the member's epoch doesn't match the coordinator's. The member releases its
        partitions and rejoins.
    [STALE_MEMBER_EPOCH] { $error }: the commit is from an epoch in which the member didn't own the partition.
    [UNSTABLE_OFFSET_COMMIT] { $error }: an open transaction has a pending offset commit for this partition. The client
        retries the request.
    [INVALID_VOTER_KEY] { $error }: the controller's directory ID doesn't match the one in the voter set.
    [DUPLICATE_VOTER] { $error }: a voter with this ID already exists. Remove it first, even if its disk is gone.
    [VOTER_NOT_FOUND] { $error }: the controller either isn't a voter or is the last remaining one.
    [KAFKA_STORAGE_ERROR] { $error }: the broker can't use its disk.
    [MESSAGE_TOO_LARGE] { $error }: the batch exceeds the broker's size limit.
    [NOT_ENOUGH_REPLICAS] { $error }: the ISR is smaller than min.insync.replicas. Nothing was written in this attempt.
    [NOT_ENOUGH_REPLICAS_AFTER_APPEND] { $error }: the ISR shrank below min.insync.replicas after the records were
        appended. They remain in the log.
    [INVALID_REQUIRED_ACKS] { $error }: acks must be 0, 1 or all.
    [INVALID_TIMESTAMP] { $error }: the timestamp is outside the range that the topic allows.
    [OUT_OF_ORDER_SEQUENCE_NUMBER] { $error }: the batch doesn't have the sequence number that the leader expects next
        from this producer. Nothing was written in this attempt.
    [INVALID_PRODUCER_EPOCH] { $error }: the leader or the coordinator has seen a newer epoch for this producer. Nothing
        was written in this attempt.
    [INVALID_TXN_STATE] { $error }: the request isn't valid in the transaction's current state. Nothing was written in
        this attempt.
    [TRANSACTION_COORDINATOR_FENCED] { $error }: a newer transaction coordinator has already written to this partition.
        Nothing was written in this attempt.
    [PRODUCER_FENCED] { $error }: another producer or a timeout has bumped the epoch of this transactional.id.
    [CONCURRENT_TRANSACTIONS] { $error }: the previous operation on this transactional.id hasn't finished. The client
        retries the request.
    [TRANSACTION_ABORTABLE] { $error }: the transaction can no longer be committed.
    [INVALID_TRANSACTION_TIMEOUT] { $error }: transaction.timeout.ms is 0 or exceeds transaction.max.timeout.ms.
    [INVALID_PRODUCER_ID_MAPPING] { $error }: the coordinator doesn't associate this producer ID with the
        transactional.id.
    [BufferExhaustedException] { $error }: the producer's buffer.memory stayed full for as long as send() may block.
    [IllegalArgumentException] { $error }: no batch fits in the buffer, because batch.size is larger than buffer.memory.
    [IllegalStateException] { $error }: a transactional producer can only send inside a transaction.
    [TransactionAbortedException] { $error }: the transaction was aborted before the record was sent.
    [INVALID_RECORD] { $error }: clients aren't allowed to send this kind of batch. Nothing was written in this attempt.
    [FENCED_LEADER_EPOCH] { $error }: the leader epoch in the request is out of date.
    [UNKNOWN_LEADER_EPOCH] { $error }: the leader epoch in the request is newer than the broker's.
    [STALE_BROKER_EPOCH] { $error }: the broker epoch in the request is from an earlier registration.
    [BROKER_ID_NOT_REGISTERED] { $error }: the broker isn't registered with the controller.
    [INELIGIBLE_REPLICA] { $error }: the proposed ISR includes a broker that is fenced, is shutting down or has a
        different broker epoch.
    [INVALID_UPDATE_VERSION] { $error }: the partition epoch doesn't match the controller's. The leader waits for a
        metadata update.
    [NEW_LEADER_ELECTED] { $error }: a new leader was elected at the same time.
    [OPERATION_NOT_ATTEMPTED] { $error }: the previous change failed, so this one wasn't attempted.
    [NOT_CONTROLLER] { $error }: this node isn't the active controller.
    [PREFERRED_LEADER_NOT_AVAILABLE] { $error }: the preferred leader is offline or isn't in the ISR.
    [ELIGIBLE_LEADERS_NOT_AVAILABLE] { $error }: no replica is eligible to become leader.
    [ELECTION_NOT_NEEDED] { $error }: the preferred replica is already the leader or, for an unclean election, the
        partition already has a leader.
    [TimeoutException] { $error }: one of the client's timeouts expired.
   *[other] { librdkafka-error-explained }
}

# The names that only librdkafka has.
librdkafka-error-explained = { IDENTIFIER($error) ->
    [MSG_TIMED_OUT] { $error }: message.timeout.ms expired, or the last attempt didn't get a response in time.
    [TRANSPORT] { $error }: the connection was lost during the last attempt. The batch may or may not have been written.
    [MSG_SIZE_TOO_LARGE] { $error }: the record exceeds the producer's message.max.bytes, or its batch exceeds the
        broker's size limit.
    [UNKNOWN_PARTITION] { $error }: the partition isn't in the producer's current metadata.
    [UNKNOWN_TOPIC_OR_PART] { $error }: no broker reported the topic within topic.metadata.propagation.max.ms.
    [UNKNOWN_TOPIC] { $error }: the producer had just found out that the topic doesn't exist.
    [FATAL] { $error }: the producer has stopped after a fatal error. The application must create a new one.
    [PURGE_QUEUE] { $error }: the record was still queued when a fatal error stopped the producer.
   *[other] { $error }.
}
