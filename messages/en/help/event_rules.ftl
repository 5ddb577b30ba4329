# The rules of Kafka that events follow, by their names in crates/simulation/src/observe.rs.

event-rule-leader-appends = Only the leader appends a producer's records. It assigns them the next offsets and stamps
    them with its leader epoch. The high watermark doesn't advance until the other in-sync replicas have fetched them.
event-rule-follower-appends = A follower appends the leader's batches unchanged, with the same offsets and epochs and in
    the same order.
event-rule-stray-goes = When a partition is no longer assigned to a broker, the broker stops the replica and adds the
    suffix -delete to its log directory. It removes the directory after log.segment.delete.delay.ms.
event-rule-stray-stays = At startup, a broker adds the suffix -stray to any log whose topic id is unknown or whose
    replica is no longer assigned to it. Kafka loads that directory at every start, but never serves or removes it.
event-rule-starts-later = Records are deleted from the start of a log, and only below its high watermark. A follower
    picks up the leader's log start offset from the next fetch response.
event-rule-start-is-checkpointed = DeleteRecords advances the log start offset in memory. The new value is written to
    disk every log.flush.start.offset.checkpoint.interval.ms and on a clean shutdown, so a crash before then undoes the
    change.
event-rule-cut-where-logs-part = A follower uses leader epochs to find where its log diverges from the leader's. It
    truncates to that offset and fetches the leader's records from there, even if its own log was longer.
event-rule-smallest-position = The high watermark is the lowest log end offset the leader has seen among the ISR and any
    caught-up followers about to join it. It never moves backwards under the same leader, and it doesn't advance while
    the ISR is smaller than min.insync.replicas.
event-rule-back-with-log = If a follower truncates below its high watermark, it lowers the high watermark to its new log
    end offset.
event-rule-heard-of = A follower learns the high watermark from the leader's fetch responses, so its value is one fetch
    behind. It never sets its high watermark above its own log end offset.
event-rule-high-watermark-is-checkpointed = A broker regularly saves each high watermark in a checkpoint file. When it
    loads a log, it starts from the saved value, which may be out of date, but never from an offset outside that log.
event-rule-begins-to-lead = A new leader records its log end offset as the start of its epoch. It keeps its existing
    high watermark, which may be out of date, and doesn't know a follower's position until that follower fetches.
event-rule-begins-to-follow = A broker follows whichever leader is listed in its metadata. Each time the leader epoch
    changes, it restarts fetching from the end of its own log.
event-rule-fetch-tells = A fetch at a given offset tells the leader that the follower has everything below that offset.
    This is the only way a leader learns a follower's position.
event-rule-joins-isr = The leader proposes adding a follower to the ISR once the follower has reached both the high
    watermark and the start of the leader's epoch, provided its broker is active.
event-rule-leaves-isr = The leader proposes removing a follower from the ISR if it hasn't caught up within
    replica.lag.time.max.ms. It doesn't matter how many records the follower is behind.
event-rule-proposal-is-checked = The controller accepts an ISR change only if it comes from the current leader, carries
    the current partition epoch, and lists only active brokers.
event-rule-sent-to-leader = A producer sends each batch directly to the broker that its metadata lists as the
    partition's leader. Controllers and followers never forward records.
event-rule-known-batch = The leader remembers the last five batches from each producer. If one arrives again with the
    same epoch and sequence numbers, the leader returns the original offset without writing anything.
event-rule-fetch-answered = The leader responds to a fetch as soon as fetch.min.bytes of data is available or the
    fetch's maximum wait time expires. The response includes the current high watermark.
event-rule-isr-on-record = Only the controller can update the ISR. It does so when a leader proposes a change, and when
    a broker is fenced, shuts down or restarts.
event-rule-elr-on-record = A replica that leaves the ISR joins the ELR if the ISR is then smaller than
    min.insync.replicas. Nothing can be committed in that state, so the replica is still safe to elect. The ELR is
    cleared once the ISR is large enough again, and a broker is removed from it after an unclean shutdown.
event-rule-nobody-eligible = If no member of the ISR or the ELR is active, the partition has no leader. It stays offline
    until one of them returns or unclean election is enabled for the topic.
event-rule-unclean-election = An unclean election picks a replica that may be missing committed records, either because
    it is the last known leader or because the topic allows unclean elections. Any records it is missing are lost.
event-rule-first-in-assignment = The controller elects the first active ISR member in assignment order, or the first
    active ELR member if the ISR is empty. It doesn't compare log lengths. Each election starts a new leader epoch.
event-rule-adds-then-removes = A reassignment first adds the new replicas alongside the old ones. Once all the new
    replicas are in the ISR, the old ones are removed and the leader epoch is bumped.
event-rule-registers = At startup, a broker registers with the controller and is assigned a broker epoch. It stays
    fenced until it has caught up with the metadata log.
event-rule-fenced = The controller fences a broker after broker.session.timeout.ms without a heartbeat. A fenced broker
    loses its leaderships and is removed from every ISR. With ELR disabled, the last member of an ISR is not removed.
event-rule-unfenced = The controller unfences a broker on request, once the broker has applied the metadata log up to
    its own registration.
event-rule-forgotten = When a broker is unregistered, the controller removes it from every ISR (unless it is the last
    member and ELR is disabled) and elects new leaders. The controller doesn't check whether the broker is still
    running. If it is, it is rejected until it restarts.
event-rule-shuts-down = During a controlled shutdown, a broker first gives up its leaderships and leaves its ISRs. It
    exits once every active broker has applied those changes.
event-rule-topic-placed = The controller assigns replicas when a topic is created. The first replica in each assignment
    becomes the leader in epoch 0, and the active replicas form the ISR.
event-rule-topic-removed = The controller deletes a topic with a single metadata record and doesn't wait for any broker.
    The name can be reused immediately, and a new topic with that name gets a different id.
event-rule-config-on-record = A dynamic setting is stored as a record in the metadata log. Each broker applies it after
    fetching that record, so brokers can disagree for a while.
event-rule-quorum-roles = A voter that can't fetch for controller.quorum.fetch.timeout.ms requests pre-votes, and bumps
    the epoch only if a majority grants them. A leader resigns when it shuts down, or when it hasn't had fetches from a
    majority for 1.5 times that timeout.
event-rule-votes = A controller casts one vote per epoch, and only for a candidate whose log is at least as up to date
    as its own. Pre-votes are not binding, and a voter that is still fetching from a leader rejects them.
event-rule-activates = A new quorum leader becomes the active controller once the first record of its epoch is
    committed. Broker sessions aren't stored in the log, so every unfenced broker starts a fresh one.
event-rule-majority-commits = Voters fetch the metadata log from the quorum leader. A record is committed once a
    majority has it on disk, along with a record from the current epoch. Only then does the controller respond to the
    request, and only then do other nodes apply the record.
event-rule-metadata-diverges = A Fetch request includes the epoch of the sender's last record. If that epoch ends
    earlier in the leader's log, the sender truncates its own log to that point.
event-rule-one-voter-at-a-time = Voters are added or removed one at a time. The new voter set takes effect as soon as it
    is in the log, and a majority of that set must commit the change.
event-rule-finds-controller = A broker discovers the quorum leader by fetching the metadata log. After a NOT_CONTROLLER
    error or a lost connection, it resends its request to the current leader.
event-rule-halts = A process halts if it is asked to truncate committed metadata, sees two leaders for the same epoch,
    or is listed as the leader of an epoch it has no record of.
event-rule-new-producer-epoch = If a producer can't tell what happened to some of its sequence numbers, it bumps its
    epoch and renumbers its unacknowledged batches from 0. When it runs out of epochs, it requests a new producer id.
event-rule-validates-position = After a leader change, a consumer asks the leader where the epoch of its last record
    ends. If that offset is below its position, it has read records that no longer exist, so it rewinds to that offset
    unless auto.offset.reset=none.
event-rule-resets-position = If a consumer's position is outside the leader's log, it resets the position according to
    auto.offset.reset. The application doesn't see an error.
event-rule-saves-position = A consumer commits the offset where it would resume after a restart. Committing doesn't
    change any records and is unrelated to the high watermark.
event-rule-loads-groups = A group's coordinator is the leader of its __consumer_offsets partition. A new coordinator
    loads the members and offsets from that log and restarts every session timer.
event-rule-rebalances = A group rebalances when its membership, its subscriptions or the number of partitions changes. A
    new partition leader or a new coordinator doesn't trigger a rebalance.
event-rule-one-owner = A partition moves to another member only after its owner has given it up or been removed. Classic
    members give up all their partitions in every rebalance. With group.protocol=consumer, members give up only the
    partitions that move.
event-rule-starts-at-committed = A member starts reading a partition at the group's committed offset, regardless of how
    far the previous owner had read. If there is no committed offset, auto.offset.reset applies.
event-rule-commit-is-a-record = An offset commit is a record in __consumer_offsets. The coordinator accepts it only from
    a current member, and responds once that partition's high watermark has passed the record.
event-rule-polls-in-time = Heartbeats only show that the process is alive. If the application hasn't called poll() for
    max.poll.interval.ms, the member leaves the group on its own.
event-rule-poll-throws = poll() throws any error the consumer can't recover from by retrying or rejoining.
event-rule-reads-its-disk = At startup, a process knows only what is on its disk. A broker doesn't resume its old roles
    automatically. It learns from the metadata which partitions to lead and which to follow.
event-rule-ends-in-order = A clean shutdown flushes every log and leaves a marker file, so the next startup can skip log
    recovery.
event-rule-ends-at-once = When a process crashes, the operating system closes its connections and keeps its writes in
    the page cache. A machine that loses power closes no connections, and loses what hadn't reached its disk.
event-rule-stands-still = Neither a paused process nor its peers are notified of the pause. The peers only notice
    through timeouts: the controller sees its session expire, and its leaders see it lag.
event-rule-connection = An open connection never loses, duplicates or reorders messages. When it breaks, any messages in
    flight are lost, and the sender of a request can't tell whether it was processed.
event-rule-transactional-calls = A producer commits a transaction only after all its records have been acknowledged. If
    a record fails, the producer can only abort. If the producer is fenced, it can only close.
event-rule-transaction-log = A transaction's state is stored as a record in __transaction_state and takes effect once
    that record is replicated. The leader of that partition sends the markers for every transaction decided there.
event-rule-verifies-transaction = Before a transaction's first write to a partition, the leader verifies the transaction
    with its coordinator. If the coordinator is unreachable, the producer gets NOT_ENOUGH_REPLICAS and retries.
event-rule-checks-directories = A broker won't start if two of its log directories contain the same partition, or if its
    metadata log is in a directory other than the configured one.
event-rule-registers-in-time = A broker exits if it can't register with the active controller within
    initial.broker.registration.timeout.ms of starting.
event-rule-full-disk-halts = A failed write takes the log directory offline. If the broker has no other directory, it
    halts without a clean shutdown. The records on its disk remain intact.
event-rule-recovers-logs = After an unclean shutdown, a broker scans every segment from its last checkpointed recovery
    point onwards. It doesn't serve any requests until it has finished.
event-rule-retention = Every log.retention.check.interval.ms, each replica deletes the oldest segments that exceed
    retention.ms or retention.bytes. It deletes only whole segments below its high watermark, and it does so even if
    some consumers or followers haven't read them.
event-rule-restarts-at-log-start = A follower whose log ends below the leader's log start offset gets
    OFFSET_OUT_OF_RANGE. It deletes its entire log and starts fetching again from the leader's log start offset.
event-rule-throttles = A broker counts the replication traffic of all throttled replicas against its throttle rate.
    While that rate is exceeded, it holds back the replicas that are out of sync. The throttle stays in place until it
    is cleared.
event-rule-by-hand = You or the story did this. It isn't the result of a Kafka rule.
event-rule-next-in-sequence = The leader accepts a producer's batch only if its sequence number follows the previous
    one, or is 0 in a new epoch. A producer the leader has no state for can start at any number.
event-rule-latest-producer-epoch = The leader rejects any batch whose producer epoch is older than the latest one it has
    seen.
event-rule-not-answered = With acks=0, the broker sends no response. The producer reports success as soon as the records
    are sent, and never sees their offsets or any errors.
event-rule-after-write = With acks=1, the leader responds as soon as it has appended the records. They may not have
    reached any follower yet, and may not have been flushed to disk.
event-rule-after-commit = With acks=all, the leader responds once its high watermark reaches the end of the batch, which
    means every in-sync replica has it. The batch may not have been flushed to disk yet.
event-rule-delivery-timeout = A producer gives up on a record delivery.timeout.ms after send(), or after waiting
    max.block.ms for metadata. If a request got no response, the producer can't know whether its records were stored.
event-rule-not-retried = A producer gives up immediately if the error is not retriable or it has no retries left.
event-rule-too-few-in-sync = The leader rejects acks=all writes, without appending them, while the ISR is smaller than
    min.insync.replicas.
event-rule-only-leader-serves = Only the leader accepts writes. Any other broker responds with NOT_LEADER_OR_FOLLOWER,
    and the client then refreshes its metadata.
event-rule-epoch-fences = A broker rejects a request whose leader epoch differs from its own. Whichever side has the
    older epoch must refresh its metadata first.
event-rule-produce-gives-up = If the high watermark doesn't pass the records of a parked produce request within
    request.timeout.ms, the leader responds with REQUEST_TIMED_OUT. The records stay in the leader's log and can still
    be committed later.
event-rule-refused = If a broker can't carry out a request, it returns an error for the affected partition and changes
    nothing.
event-rule-one-at-a-time = A broker responds to the requests on a connection one at a time, in the order they arrived.
event-rule-reads-committed = A consumer receives only records below the high watermark. With
    isolation.level=read_committed, it also stops at the first open transaction and skips aborted ones. Its position is
    the next offset it will read.
event-rule-must-hold = Kafka guarantees this as long as its rules are followed and no disk loses flushed data.
event-rule-directory-goes-offline = A failed write takes a log directory offline until the broker restarts. The broker
    reports the failure, and the controller moves leadership only for the partitions in that directory. The broker halts
    if that was its last directory or the one holding the metadata log.
event-rule-moves-between-directories = The broker copies the log to the other directory, has the controller record the
    move, and then swaps the two logs. The leader and the ISR don't change.
event-rule-cleans-its-own-log = Each replica removes records that have been superseded by a newer record with the same
    key, but only in closed segments below its last stable offset. A tombstone is removed by a later pass, at least
    delete.retention.ms after the cleaner first saw it.
event-rule-crosses-gaps = A follower accepts any offsets as long as they increase, so it can't tell what compaction has
    removed in between.
event-rule-creates-missing-topic = With auto.create.topics.enable, requesting metadata for a topic that doesn't exist
    creates it, using num.partitions and default.replication.factor.
