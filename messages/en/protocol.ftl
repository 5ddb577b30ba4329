### The fields of Kafka's requests and responses, by their names in the protocol. Each means the same in every API.

field-meaning = { $name ->
    [acks] Who has to have the records before the answer: 0 nobody, 1 the leader, -1 (all) every in-sync replica.
    [timeoutMs] How long the leader may wait for the followers.
    [records] The records in the message.
    [sessionId] The fetch session, in which only changed partitions are named; 0 for none.
    [sessionEpoch] Counts the requests of the session. 0 asks for a new session, -1 for none.
    [forgottenTopicsData] A partition that leaves the fetch session.
    [partitions] How many replicas are assigned to the log directory.
    [sizeInBytes] The size of the batch.
    [groupId] The name of the consumer group.
    [keyType] The kind of coordinator to find.
    [coordinatorKeys] The group or transactional id. Its hash picks a partition of the internal topic.
    [nodeId] The broker that leads that partition.
    [sessionTimeoutMs] Without a heartbeat for this long the member is removed.
    [rebalanceTimeoutMs] Its max.poll.interval.ms: how long a rebalance waits for it.
    [subscribedTopicNames] The topics it wants to read.
    [generationId] Rises with each rebalance of a classic group.
    [memberEpoch] The assignment that the member has reached. 0 joins, -1 leaves.
    [generationIdOrMemberEpoch] Shows that the sender is a current member; -1 if it is none.
    [assignment] The partitions that a member is to read.
    [topicPartitions] The partitions that the member holds.
    [committedOffset] The next offset to read; -1 if none was committed.
    [committedLeaderEpoch] The leader epoch of the last consumed record, so that the next reader can detect a truncation.
    [producerId] Identifies an idempotent producer to the broker.
    [producerEpoch] The producer epoch. An older one is refused.
    [isTransactional] The batch belongs to a transaction.
    [transactionalId] Identifies the producer across restarts, and determines its coordinator.
    [transactionTimeoutMs] The coordinator aborts a transaction that is open for longer.
    [verifyOnly] Only asks whether the partitions are in the transaction, and adds none.
    [committed] true commits the transaction, false aborts it.
    [transactionResult] How a transaction ended, as its marker in the log says.
    [coordinatorEpoch] The epoch of the transaction coordinator that sent the marker.
    [abortedTransaction] A transaction whose records the reader has to leave out: its producer id and first offset.
    [producerIdStart] The first producer id of the block that the broker may hand out.
    [producerIdLen] How many producer ids the block has.
    [baseSequence] The producer's sequence number of the first record. The broker detects a repeated batch by it.
    [replicaId] The sender: a follower's broker id, -1 for a consumer, -2 for debugging.
    [replicaEpoch] The follower's broker epoch. It rises each time the broker registers.
    [rackId] The consumer's rack. The leader may redirect it to a replica in that rack.
    [maxWaitMs] How long the response may wait for records.
    [minBytes] The response waits until this many bytes are available.
    [maxBytes] The maximum size of the response.
    [currentLeaderEpoch] The leader epoch that the sender knows; -1 is not checked.
    [fetchOffset] The first offset wanted. A follower's fetch also confirms that it has everything below.
    [lastFetchedEpoch] The epoch of the sender's last record. If the leader's log disagrees, the response says where the logs diverge.
    [logStartOffset] The first offset still in the sender's log.
    [brokerId] The sender's broker id.
    [brokerEpoch] The sender's broker epoch. It rises each time the broker registers.
    [previousBrokerEpoch] The broker epoch at its last clean shutdown; -1 if there was none.
    [newIsr] The in-sync replicas the leader asks for.
    [partitionEpoch] The version of the partition's metadata that the message refers to.
    [leaderEpoch] The leader epoch that the message refers to.
    [currentMetadataOffset] How far the broker has applied the metadata log.
    [wantFence] The broker asks to be fenced.
    [wantShutDown] The broker asks to shut down. Its leaderships are moved first.
    [topics] The topics that the client asks about.
    [errorCode] NONE, or why it was refused.
    [baseOffset] Offset of the first record.
    [currentLeader] The current leader, for a client that asked the wrong broker.
    [highWatermark] The leader's high watermark, which a follower adopts.
    [lastStableOffset] Where read_committed consumers stop.
    [divergingEpoch] The logs diverge: the follower truncates to this point before it fetches again.
    [preferredReadReplica] Read from this replica instead.
    [offset] The requested offset.
    [lowWatermark] The smallest log start offset of all live replicas.
    [leaderId] The leader; -1 if there is none.
    [isr] The in-sync replicas in the controller's metadata.
    [isCaughtUp] The broker has applied enough of the metadata log.
    [isFenced] The controller has fenced it, or not yet unfenced it.
    [shouldShutDown] All its leaderships have moved, so it may shut down.
    [brokers] The live brokers.
    [isrNodes] The in-sync replicas, as this broker knows them.
    [preVote] Only asks whether the vote would be granted. Nobody changes its epoch for it.
    [voteGranted] Whether the voter agrees.
    [lastOffset] Where the candidate's metadata log ends.
    [lastOffsetEpoch] The epoch of its last record. A log that is behind gets no vote.
    [endOffset] Where that epoch ends in this log.
   *[other] { "" }
}
