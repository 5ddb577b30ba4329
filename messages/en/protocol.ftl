### The fields of Kafka's requests and responses, by their names in the protocol. Each means the same in every API.

field-meaning = { $name ->
    [acks] Which replicas must have the records before the broker responds: none (0), the leader (1), or all in-sync
        replicas (-1).
    [timeoutMs] How long the leader can wait for the followers.
    [records] The records in the message.
    [sessionId] The fetch session, or 0 for none. Within a session, only changed partitions are listed.
    [sessionEpoch] Numbers the requests in the session. 0 requests a new session, and -1 means no session.
    [forgottenTopicsData] A partition to remove from the fetch session.
    [partitions] How many replicas are assigned to the log directory.
    [sizeInBytes] The size of the batch.
    [groupId] The name of the consumer group.
    [keyType] The kind of coordinator to find.
    [coordinatorKeys] The group ID or transactional ID. Its hash selects a partition of the internal topic.
    [nodeId] The broker that is the leader of that partition.
    [sessionTimeoutMs] The member is removed if no heartbeat arrives for this long.
    [rebalanceTimeoutMs] How long a rebalance waits for this member (its max.poll.interval.ms).
    [subscribedTopicNames] The topics the member subscribes to.
    [generationId] Increases with each rebalance of a classic group.
    [memberEpoch] The version of the assignment the member has reached. It sends 0 to join and -1 to leave.
    [generationIdOrMemberEpoch] Shows that the sender is a current member. A non-member sends -1.
    [assignment] The partitions assigned to a member.
    [topicPartitions] The partitions the member currently owns.
    [committedOffset] The next offset to read, or -1 if no offset has been committed.
    [committedLeaderEpoch] The leader epoch of the last consumed record, which lets the next consumer detect truncation.
    [producerId] Identifies an idempotent producer to the broker.
    [producerEpoch] The producer epoch. Older epochs are rejected.
    [isTransactional] Whether the batch is part of a transaction.
    [transactionalId] Identifies the producer across restarts, and determines its coordinator.
    [transactionTimeoutMs] The coordinator aborts a transaction that stays open for longer than this.
    [verifyOnly] Only checks whether the partitions are in the transaction, without adding them.
    [committed] true commits the transaction, and false aborts it.
    [transactionResult] The outcome of the transaction, as recorded by its marker in the log.
    [coordinatorEpoch] The epoch of the transaction coordinator that sent the marker.
    [abortedTransaction] The producer ID and first offset of a transaction whose records the consumer must skip.
    [producerIdStart] The first producer ID in the block that the broker can hand out.
    [producerIdLen] The number of producer IDs in the block.
    [baseSequence] The sequence number of the first record. The broker uses it to detect duplicate batches.
    [replicaId] Identifies the sender: a follower's broker ID, -1 for a consumer, or -2 for debugging.
    [replicaEpoch] The follower's broker epoch. It increases each time the broker registers.
    [rackId] The consumer's rack. The leader may redirect the consumer to a replica in that rack.
    [maxWaitMs] How long the broker can wait for records before responding.
    [minBytes] The broker delays its response until this many bytes are available.
    [maxBytes] The maximum size of the response.
    [currentLeaderEpoch] The latest leader epoch the sender knows about. -1 skips the check.
    [fetchOffset] The first offset to fetch. A follower's fetch also confirms that it has every earlier record.
    [lastFetchedEpoch] The epoch of the sender's last record. If it doesn't match the leader's log, the response says
        where the logs diverge.
    [logStartOffset] The first offset still in the sender's log.
    [brokerId] The sender's broker ID.
    [brokerEpoch] The sender's broker epoch. It increases each time the broker registers.
    [previousBrokerEpoch] The broker's epoch at its last clean shutdown, or -1 if there wasn't one.
    [newIsr] The ISR the leader is proposing.
    [partitionEpoch] The version of the partition's metadata that the message refers to.
    [leaderEpoch] The leader epoch that the message refers to.
    [currentMetadataOffset] How much of the metadata log the broker has applied.
    [wantFence] Whether the broker wants to be fenced.
    [wantShutDown] Whether the broker wants to shut down. Leadership is moved to other brokers first.
    [topics] The topics the client is asking about.
    [errorCode] NONE, or the reason the request was rejected.
    [baseOffset] The offset of the first record.
    [currentLeader] The current leader, returned to a client that contacted the wrong broker.
    [highWatermark] The leader's high watermark, which followers adopt.
    [lastStableOffset] The offset where read_committed consumers stop.
    [divergingEpoch] Where the logs diverge. The follower truncates to this point before it fetches again.
    [preferredReadReplica] The replica the consumer should read from instead.
    [offset] The requested offset.
    [lowWatermark] The lowest log start offset of all live replicas.
    [leaderId] The leader, or -1 if there is none.
    [isr] The in-sync replicas according to the controller's metadata.
    [isCaughtUp] Whether the broker has applied enough of the metadata log.
    [isFenced] Whether the controller has fenced the broker, or has yet to unfence it.
    [shouldShutDown] Whether leadership has moved off the broker, so that it can shut down.
    [brokers] The live brokers.
    [isrNodes] The in-sync replicas according to this broker's metadata.
    [preVote] Only asks whether the vote would be granted. A pre-vote doesn't change any epoch.
    [voteGranted] Whether the voter granted its vote.
    [lastOffset] The end of the candidate's metadata log.
    [lastOffsetEpoch] The epoch of the candidate's last record. Voters reject a candidate whose log is behind theirs.
    [endOffset] The offset where that epoch ends in this log.
   *[other] { "" }
}
