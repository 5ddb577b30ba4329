# What each setting means. The id has the setting's name, with hyphens for its dots.
# setting-NAME-of-SCOPE is for a scope in which the name means something else, or for librdkafka.

setting-broker-rack = The broker's rack, used for replica placement and by rack-aware consumers.
setting-broker-heartbeat-interval-ms = How often a broker sends a heartbeat to the controller, and how long it waits for
    each response.
setting-broker-session-timeout-ms = A broker is fenced if the controller receives no heartbeat from it for this long.
setting-initial-broker-registration-timeout-ms = A broker exits if it can't register within this time.
setting-replica-lag-time-max-ms = A follower that hasn't caught up for this long is removed from the ISR.
setting-replica-fetch-wait-max-ms = The maximum time a follower's fetch waits at the leader.
setting-max-incremental-fetch-session-cache-slots = How many fetch sessions a broker caches, split evenly across eight
    shards.
setting-replica-fetch-min-bytes = The leader responds to a follower's waiting fetch once this many bytes are available.
setting-replica-fetch-max-bytes = The maximum bytes per partition in a response to a follower. The first batch is always
    returned.
setting-replica-fetch-response-max-bytes = The maximum bytes in a response to a follower. The first batch is always
    returned.
setting-fetch-max-bytes = The maximum bytes in any fetch response, regardless of how much was requested. The first batch
    is always returned.
setting-fetch-max-bytes-of-consumer = The maximum bytes in a fetch response. The first batch is always returned.
setting-replica-fetch-backoff-ms = How long a follower waits before fetching a partition again after an error.
setting-replica-socket-timeout-ms = Limits only how long a follower can take to connect. It must be at least
    replica.fetch.wait.max.ms.
setting-replica-selector-class = With RackAwareReplicaSelector, the leader redirects consumers to an in-sync replica in
    their own rack.
setting-replica-high-watermark-checkpoint-interval-ms = How often the high watermark is written to disk.
setting-log-flush-offset-checkpoint-interval-ms = How often the recovery point is written to disk.
setting-log-flush-start-offset-checkpoint-interval-ms = How often the log start offset is written to disk. Records
    deleted since the last write reappear after a crash.
setting-log-segment-delete-delay-ms = How long a deleted segment, or the log of a deleted replica, stays on disk.
setting-log-retention-check-interval-ms = How often the broker checks for segments that retention can delete.
setting-replication-quota-window-num = The number of samples over which a replication throttle averages the rate.
setting-replication-quota-window-size-seconds = The length of each replication throttle sample, in seconds.
setting-log-initial-task-delay-ms = How long after startup the background log tasks first run.
setting-producer-id-expiration-ms = The broker forgets a producer once its newest record is this old, unless it has an
    open transaction.
setting-producer-id-expiration-check-interval-ms = How often the broker checks for expired producer ids.
setting-request-timeout-ms = How long a follower waits for a fetch response before giving up.
setting-request-timeout-ms-of-producer = How long the client waits for a response. This also limits how long the broker
    holds an acks=all request.
setting-request-timeout-ms-of-consumer = How long the client waits for a response.
setting-request-timeout-ms-of-librdkafka = The maximum time the broker holds an acks=all request.
setting-offsets-topic-num-partitions = The number of partitions in __consumer_offsets. Each group's name hashes to one
    of them.
setting-offsets-topic-replication-factor = The replication factor of __consumer_offsets. With fewer brokers than this,
    the topic isn't created and consumer groups don't work.
setting-offsets-commit-timeout-ms = How long a group coordinator waits for the high watermark to pass a commit before it
    returns an error.
setting-group-initial-rebalance-delay-ms = How long an empty classic group waits for more members to join before its
    first assignment.
setting-group-min-session-timeout-ms = The minimum session.timeout.ms a classic member can request.
setting-group-max-session-timeout-ms = The maximum session.timeout.ms a classic member can request.
setting-group-consumer-session-timeout-ms = With group.protocol=consumer, a member is removed if it sends no heartbeat
    for this long.
setting-group-consumer-min-session-timeout-ms = The minimum value for group.consumer.session.timeout.ms.
setting-group-consumer-max-session-timeout-ms = The maximum value for group.consumer.session.timeout.ms.
setting-group-consumer-heartbeat-interval-ms = How often a member sends a heartbeat when group.protocol=consumer.
setting-group-consumer-min-heartbeat-interval-ms = The minimum value for group.consumer.heartbeat.interval.ms.
setting-group-consumer-max-heartbeat-interval-ms = The maximum value for group.consumer.heartbeat.interval.ms.
setting-group-consumer-assignment-interval-ms = The minimum time between target assignments when
    group.protocol=consumer.
setting-group-consumer-migration-policy = Whether a group that has members can switch to the consumer protocol (upgrade)
    or back (downgrade).
setting-transaction-state-log-num-partitions = The number of partitions in __transaction_state. Each transactional id
    hashes to one of them.
setting-transaction-state-log-replication-factor = The replication factor of __transaction_state. With fewer brokers
    than this, the topic isn't created.
setting-transaction-state-log-min-isr = The min.insync.replicas setting for __transaction_state.
setting-transaction-max-timeout-ms = The maximum transaction.timeout.ms a producer can request.
setting-transaction-abort-timed-out-transaction-cleanup-interval-ms = How often a coordinator checks for transactions
    that have timed out.
setting-transaction-partition-verification-enable = Whether the leader checks with the coordinator before a
    transaction's first write. With transaction.version 2, it always does.
setting-add-partitions-to-txn-retry-backoff-ms = How long the leader waits before asking the coordinator again while the
    producer's previous transaction is still completing.
setting-add-partitions-to-txn-retry-backoff-max-ms = How long the leader keeps retrying before it returns
    CONCURRENT_TRANSACTIONS.
setting-kafka = The Kafka version that all brokers and controllers run, in KRaft mode.
setting-auto-leader-rebalance-enable = Whether the controller automatically moves leadership back to the preferred
    replicas.
setting-leader-imbalance-check-interval-seconds = How often the controller checks for partitions that aren't led by
    their preferred replica, in seconds.
setting-unclean-leader-election-interval-ms = How often the controller attempts unclean elections for topics that allow
    them.
setting-delete-topic-enable = Whether topics can be deleted.
setting-default-replication-factor = The replication factor for topics created without one. In real Kafka, automatic
    topic creation uses the broker's value if it has one, so set both.
setting-num-partitions = The partition count for topics created without one. In real Kafka, automatic topic creation
    uses the broker's value if it has one, so set both.
setting-metadata-version = The feature level the cluster is formatted with, where 30 is 4.3-IV0. The model never changes
    it afterwards.
setting-eligible-leader-replicas-version = The feature level the cluster is formatted with, where 0 disables ELR. ELR
    requires metadata.version 23. The model never changes this level afterwards.
setting-transaction-version = The feature level the cluster is formatted with. Level 2 uses a new epoch for each
    transaction (KIP-890) and requires metadata.version 24. The model never changes this level afterwards.
setting-controller-quorum-election-timeout-ms = A round of voting lasts between one and two times this value.
setting-controller-quorum-fetch-timeout-ms = A voter that can't fetch for this long requests pre-votes. A leader resigns
    if it doesn't hear from a majority for 1.5 times this long.
setting-controller-quorum-election-backoff-max-ms = The maximum time a voter waits before starting an election after its
    leader resigns.
setting-controller-quorum-request-timeout-ms = How long a controller waits for a response from another controller.
setting-controller-quorum-retry-backoff-ms = The minimum wait after a failed request to another controller.
setting-controller-quorum-append-linger-ms = How long the quorum leader accumulates records before writing them.
setting-metadata-max-idle-interval-ms = How often the quorum leader writes a NoOp record. 0 disables these records.
setting-min-insync-replicas = The minimum number of in-sync replicas required to accept acks=all writes and to advance
    the high watermark.
setting-unclean-leader-election-enable = Whether a replica outside the ISR and the ELR can be elected leader when none
    of their members is alive.
setting-max-message-bytes = The largest record batch the leader accepts, in bytes.
setting-flush-messages = The log is flushed to disk after this many records.
setting-retention-bytes = A replica deletes its oldest segments as long as at least this many bytes would remain. -1
    means no limit.
setting-retention-ms = A segment is deleted once its newest record is older than this. -1 means no limit.
setting-segment-bytes = The maximum size of a segment. Retention always deletes whole segments.
setting-cleanup-policy = How old records are removed: by retention (delete), by a newer record with the same key
    (compact), or both.
setting-delete-retention-ms = How long a tombstone is kept after the cleaner first sees it. A replica or consumer that
    is offline for longer can miss the deletion.
setting-min-cleanable-dirty-ratio = The cleaner waits until more than this fraction of the closed segments is
    uncompacted.
setting-min-compaction-lag-ms = The cleaner skips a segment while it contains a record younger than this.
setting-max-compaction-lag-ms = A closed segment this old is compacted regardless of the dirty ratio. This value also
    caps segment.ms.
setting-log-cleaner-backoff-ms = How often the cleaner looks for logs to compact.
setting-log-dirs = The broker's log directories, each on its own disk, such as /data/1,/data/2. A change takes effect at
    the next start, and the broker loses the logs in any directory that is no longer listed.
setting-metadata-log-dir = The directory for the metadata log. The broker halts if it loses this directory. Defaults to
    the first of log.dirs.
setting-log-dir-failure-timeout-ms = A broker shuts down if it can't report a failed log directory within this time.
setting-vm-dirty_expire_centisecs = A setting of Linux: how long it leaves an append in memory, in hundredths of a second.
    For the worst case of a power loss, use 360000, which is an hour.
setting-replica-alter-log-dirs-io-max-bytes-per-second = The maximum rate at which a broker moves data between its log
    directories, in bytes per second.
setting-default-replication-factor-of-broker = The replication factor for topics this broker creates automatically. If
    it is empty, the controller's value applies.
setting-num-partitions-of-broker = The partition count for topics this broker creates automatically. If it is empty, the
    controller's value applies.
setting-auto-create-topics-enable = Whether a topic that doesn't exist is created when a client requests it. Empty
    means true. A story can only name a topic that no line has created if it sets this explicitly.
setting-allow-auto-create-topics = Whether this consumer allows the broker to create a topic it requests if that topic
    doesn't exist.
setting-segment-ms = A new segment is rolled when a record is this much newer than the first record in the current
    segment.
setting-leader-replication-throttled-replicas = The replicas whose leader-side traffic counts towards
    leader.replication.throttled.rate. Use partition:broker pairs such as 0:1,0:2, or * for all.
setting-follower-replication-throttled-replicas = The replicas whose follower-side traffic counts towards
    follower.replication.throttled.rate. Use partition:broker pairs such as 0:4, or * for all.
setting-leader-replication-throttled-rate = The maximum bytes per second a broker sends from its throttled replicas.
    Only followers outside the ISR are held back.
setting-follower-replication-throttled-rate = The maximum bytes per second a broker fetches for its throttled replicas.
    Only lagging replicas are held back.
setting-client = The client library. librdkafka, which many Python, .NET and Go clients are built on, has different
    defaults and isn't idempotent unless you enable it.
setting-partitioner = How a key is hashed to a partition when client=librdkafka. murmur2_random matches the Java client.
setting-socket-timeout-ms = How long the client waits for a response when client=librdkafka.
setting-acks = What the producer waits for: nothing (0), the leader's append (1), or the high watermark to pass the
    records (all).
setting-enable-idempotence = Whether the broker can detect a batch that was sent twice.
setting-transactional-id = Makes the producer transactional. A newer producer with the same id fences it.
setting-transaction-timeout-ms = The coordinator aborts a transaction that has been open for longer than this.
setting-batch-size = How large a batch can grow before it is sent, in bytes.
setting-linger-ms = How long the producer waits for more records before sending a batch.
setting-max-in-flight-requests-per-connection = The maximum number of requests that can be awaiting a response from each
    broker.
setting-max-request-size = The maximum size of a request, in bytes.
setting-buffer-memory = The memory for batches that are queued or in flight. When it is full, send() blocks.
setting-max-block-ms = How long send() can block while waiting for metadata or for room in buffer.memory.
setting-delivery-timeout-ms = The maximum time from send() to success or failure, including retries.
setting-retries = How many times a failed batch is resent, within the limit of delivery.timeout.ms.
setting-retry-backoff-ms = The wait before the first retry. It then doubles, up to retry.backoff.max.ms.
setting-retry-backoff-max-ms = The maximum wait between retries.
setting-metadata-max-age-ms = Metadata older than this is refreshed.
setting-metadata-max-idle-ms = The producer discards a topic's metadata if the topic hasn't been used for this long.
setting-metadata-recovery-rebootstrap-trigger-ms = If the client can't get metadata for this long, it starts over from
    its bootstrap servers.
setting-socket-connection-setup-timeout-ms = How long the client waits for a connection to be established. The timeout
    doubles after each failure, up to socket.connection.setup.timeout.max.ms.
setting-socket-connection-setup-timeout-ms-of-librdkafka = How long the client waits for a connection to be established.
setting-socket-connection-setup-timeout-max-ms = The maximum time the client waits for a connection to be established.
setting-reconnect-backoff-ms = The wait before reconnecting to a broker. It then doubles, up to
    reconnect.backoff.max.ms.
setting-reconnect-backoff-max-ms = The maximum wait between connection attempts.
setting-isolation-level = Whether the consumer reads up to the high watermark or only up to the last stable offset.
setting-fetch-min-bytes = The broker responds to a waiting fetch once this many bytes are available.
setting-fetch-max-wait-ms = The maximum time a fetch waits at the broker.
setting-max-partition-fetch-bytes = The maximum bytes per partition in a fetch response. The first batch is always
    returned.
setting-auto-offset-reset = Where the consumer resumes when its position doesn't exist: earliest, latest, none, or a
    duration such as by_duration:PT1H for the last hour of records.
setting-client-rack = The consumer's rack. A broker can redirect the consumer to a replica in that rack.
setting-group-id = The consumer's group. Its members share partitions and committed offsets.
setting-group-protocol = With classic, a rebalance stops every member. With consumer, it stops only the partitions that
    move (KIP-848).
setting-session-timeout-ms = A classic member is removed from the group if it sends no heartbeat for this long.
setting-heartbeat-interval-ms = How often a classic member sends a heartbeat.
setting-max-poll-interval-ms = A member leaves its group if the application doesn't call poll() for this long.
setting-enable-auto-commit = Whether poll() commits offsets automatically. This applies only to a consumer with a
    group.id.
setting-auto-commit-interval-ms = How often offsets are committed automatically.
setting-default-api-timeout-ms = How long commitSync() keeps retrying.
