### What is scheduled next. $kind is the engine's name for the timer.

timer-due = { $kind ->
    [message] message to { timer-owner } in { DURATION($due_in) }
   *[other] { timer-name } on { timer-owner } in { DURATION($due_in) }
}
timer-owner = { $partition ->
    [none] { NODE($node) }
   *[other] { NODE($node) } for { $partition }
}
timer-name = { $kind ->
    [broker-heartbeat] heartbeat
    [initial-registration] initial.broker.registration.timeout.ms expiry
    [controlled-shutdown] controlled shutdown timeout
    [log-deletion] removal of a deleted log
    [log-retention] retention check
    [segment-deletion] removal of deleted segments
    [log-recovery] end of log recovery
    [log-cleaner] log cleaner run
    [directory-failure] log directory failure
    [directory-failure-timeout] timeout for reporting a failed directory
    [directory-move] move between log directories
    [topic-creation-retry] topic creation retry
    [transfer] end of a transfer
    [isr-expiration] ISR check
    [delayed-produce] timeout of a parked Produce request
    [delayed-delete-records] timeout of a parked DeleteRecords request
    [delayed-fetch] timeout of a parked fetch
    [alter-partition-retry] AlterPartition retry
    [fetch-backoff] replica.fetch.backoff.ms expiry
    [fetch-timeout] fetch timeout check
    [high-watermark-checkpoint] high watermark checkpoint
    [recovery-point-checkpoint] recovery point checkpoint
    [request-timeout] request timeout check
    [metadata-fetch-retry] metadata log fetch
    [fence-stale-broker] broker session check
    [preferred-leader-check] preferred leader check
    [unclean-election-check] unclean election check
    [delayed-metadata-fetch] timeout of a parked metadata fetch
    [linger] linger.ms expiry
    [retry-backoff] retry
    [delivery-timeout] delivery.timeout.ms expiry
    [metadata-refresh] metadata request
    [metadata-max-age] periodic metadata refresh
    [reconnect] reconnection attempt
    [quorum-timeout] quorum timeout
    [begin-quorum-epoch] BeginQuorumEpoch request
    [metadata-write] metadata log write
    [quorum-shutdown] shutdown timeout
    [max-block] max.block.ms expiry
    [coordinator-load] coordinator load
    [coordinator-write] coordinator write timeout
    [group-deadline] group timeout
    [group-poll] group heartbeat or offset commit
    [producer-id-retry] producer ID request
    [txn-timeout-check] transaction timeout check
    [txn-retry] transaction request retry
    [txn-max-block] timeout of a transactional call
    [producer-id-expiration] producer ID expiry check
    [log-start-checkpoint] log start offset checkpoint
    [directory-assignment] report of a new disk
    [leader-scan] check for unreachable leaders
    [rebootstrap] check for overdue metadata
    [admin-retry] admin call retry
    [feed] next record
    [late] delayed call
   *[other] { $kind }
}
timer-effect = { $kind ->
    [broker-heartbeat] The broker sends a heartbeat every broker.heartbeat.interval.ms.
    [initial-registration] The broker exits if it hasn't registered by then.
    [controlled-shutdown] The broker shuts down without the controller's approval.
    [log-deletion] The log's directory is removed log.segment.delete.delay.ms after it was renamed.
    [log-retention] Segments that exceed retention.bytes or retention.ms are deleted (log.retention.check.interval.ms).
    [segment-deletion] The disk space is freed log.segment.delete.delay.ms after the segments were deleted.
    [log-recovery] The broker finishes scanning its logs and asks to be unfenced.
    [log-cleaner] The broker compacts any logs that have enough new records (log.cleaner.backoff.ms).
    [directory-failure] A write has failed, so the broker takes the directory offline.
    [directory-failure-timeout] The broker shuts down unless the controller has responded by then
        (log.dir.failure.timeout.ms).
    [directory-move] The broker copies the next part of a replica to its new directory.
    [topic-creation-retry] The broker retries its request to the controller to create a topic.
    [transfer] At the current rate, this is when the last byte of the records is transferred.
    [isr-expiration] The leader proposes removing any follower that has lagged for longer than replica.lag.time.max.ms.
    [delayed-produce] Writes that aren't replicated by then get REQUEST_TIMED_OUT.
    [delayed-delete-records] The request gets REQUEST_TIMED_OUT if a live replica's log still starts below the offset.
    [delayed-fetch] The broker responds with whatever is available.
    [alter-partition-retry] The leader proposes its ISR change again.
    [fetch-backoff] The follower resumes fetching the partition.
    [fetch-timeout] A fetch fails if it gets no response within request.timeout.ms.
    [high-watermark-checkpoint] The high watermarks are written to disk (replica.high.watermark.checkpoint.interval.ms).
    [recovery-point-checkpoint] The recovery points are written to disk (log.flush.offset.checkpoint.interval.ms).
    [request-timeout] Any request that is overdue fails, and its connection is closed.
    [metadata-fetch-retry] The fetch is retried after a lost connection.
    [fence-stale-broker] The controller fences any broker it hasn't had a heartbeat from for broker.session.timeout.ms.
    [preferred-leader-check] Leadership returns to the preferred replicas (leader.imbalance.check.interval.seconds).
    [unclean-election-check] Offline partitions get a leader if unclean.leader.election.enable allows it.
    [delayed-metadata-fetch] The controller responds with whatever is available.
    [linger] The producer sends the batch.
    [retry-backoff] The producer resends the partition's first batch (retry.backoff.ms).
    [delivery-timeout] Records that aren't acknowledged by then fail.
    [metadata-refresh] The client requests metadata again after retry.backoff.ms.
    [metadata-max-age] The client's metadata is older than metadata.max.age.ms.
    [reconnect] The connection is retried after reconnect.backoff.ms.
    [quorum-timeout] A voter with no leader requests votes, and a leader with no majority resigns.
    [begin-quorum-epoch] The leader announces itself to any voters that aren't fetching.
    [metadata-write] The leader writes the records it has accumulated, or a NoOp record.
    [quorum-shutdown] The controller exits, even if no successor has been elected.
    [max-block] A send() call that is still waiting for metadata fails.
    [coordinator-load] The new coordinator finishes reading its log and starts serving clients.
    [coordinator-write] The client gets an error, but the record stays in the log.
    [group-deadline] The coordinator ends any session or rebalance that has reached its deadline.
    [group-poll] The consumer contacts its group coordinator.
    [producer-id-retry] The producer retries the request after retry.backoff.ms.
    [txn-timeout-check] The coordinator aborts transactions that have exceeded their transaction.timeout.ms.
    [txn-retry] A marker, or a request to a coordinator, is resent.
    [txn-max-block] The call throws TimeoutException after max.block.ms.
    [producer-id-expiration] The broker forgets producers that haven't written for producer.id.expiration.ms. The check
        runs every producer.id.expiration.check.interval.ms.
    [log-start-checkpoint] The log start offsets are written to disk (log.flush.start.offset.checkpoint.interval.ms).
    [directory-assignment] The broker tells the controller which replicas it has recreated, unless the controller
        already knows.
    [leader-scan] librdkafka requests metadata if the leader still hasn't accepted its connection.
    [rebootstrap] If metadata is overdue, the client starts over from its bootstrap brokers
        (metadata.recovery.rebootstrap.trigger.ms).
    [admin-retry] The call is retried until default.api.timeout.ms expires.
    [feed] The application passes the record to its producer.
    [message] The message arrives.
    [late] The process handles a call that was made while it was paused.
   *[other] { "" }
}
