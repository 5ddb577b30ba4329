### The inspector. `inspect-` is a title or a note, `label-` a field name that is not Kafka's own, `value-` a field's
### value, and `means-` what a field means.

value-yes-no = { $value ->
    [true] yes
   *[false] no
}
value-duration = { DURATION($micros) }
value-ago = { $micros ->
    [0] just now
   *[other] { DURATION($micros) } ago
}
value-in = { $micros ->
    [0] now
   *[other] in { DURATION($micros) }
}
value-nothing = nothing
means-simulated-time = Simulated time.

## Brokers

inspect-process = { SUBJECT($node) }
inspect-leads-nothing = Broker { $broker } is not the leader of any partition.
inspect-leads = Broker { $broker } is the leader of { inspect-partition-list }.
inspect-partition-list = { COUNT($names) ->
    [0] { n-partitions }
   *[other] { $partitions ->
        [0] { AND($names) }
       *[other] { $names } and { $partitions } more
    }
}
inspect-does-not-lead = { $more ->
    [0] It is not the leader of { JOIN($others, separator: " or ") }.
   *[other] It is not the leader of { JOIN($others, separator: ", ") } or { $more } more.
}
inspect-led-by = { $leader ->
    [none] { $partition } (no leader)
   *[other] { $partition } (led by broker { $leader })
}
inspect-no-replica = It has no replica of { inspect-partition-list }.
inspect-stale-leader = It still thinks it is the leader of { $partition }, because it hasn't received the new metadata.

means-starting = The broker is up, but can't serve requests until the controller unfences it.
means-running = The broker is running, and the controller is receiving its heartbeats.
means-fenced = The broker is running, but the controller has fenced it, so it isn't the leader of any partition. It may
    not know that yet.
means-stopping = The broker is in controlled shutdown. The controller moves leadership to other brokers first.
means-paused = The process is paused. It keeps its memory and connections, and other processes aren't notified.
means-down = The process isn't running. When it restarts, it will have only what is on its disk.
means-is-fenced = Whether the controller has fenced the broker. A fenced broker can't be a leader or join an ISR.
value-session-ends = expires in { DURATION($micros) }
value-session-ended = expired
value-no-session = no session
means-session = When the controller will fence the broker if no heartbeat arrives. The default is 9 s after the last
    heartbeat.
means-not-registered = The broker isn't registered with the controller.
means-no-session = The broker is registered but fenced. Its next heartbeat starts a new session.
means-no-controller = The broker is registered, but without an active controller there are no sessions and no broker
    gets fenced.
means-broker-epoch = Assigned at registration. It increases each time the broker registers.
label-metadata-offset = metadata offset
value-metadata-offset = { $behind ->
    [0] { $offset }
   *[other] { $offset } ({ $behind } behind)
}
means-metadata-offset = How much of the metadata log the broker has applied. While it is behind, it acts on stale
    metadata.
means-rack = The broker's rack, which is used for replica placement.
label-slow-disk = slow disk
value-slow-disk = +{ DURATION($micros) }
means-slow-disk = Extra latency added to every append.

## Controllers

inspect-lone-controller = { $active ->
    [true] This is the active controller. Records never pass through it, because only brokers can be partition leaders.
   *[false] The only controller is down. Leaders keep serving clients, but no leader, ISR or topic can change until it
        is restarted.
}
means-controller-running = The controller is running and responding to brokers.
means-controller-paused = The controller is paused, so it can't fence brokers or elect leaders. Existing leaders carry
    on without it.
means-controller-down = The controller is down, so it can't fence brokers or elect leaders. Existing leaders carry on
    without it.
means-voter-state = The state of the controller's process.
means-active = The active controller handles registrations, fencing, elections and ISR changes.
means-metadata-log-end = The end of the controller's metadata log, which brokers fetch.
inspect-quorum = The quorum needs { $majority } of its { $voters } voters to elect a leader or commit a change.
    Producers' records never pass through it.
inspect-combined = This controller shares a process with broker { $broker }, so anything that stops one stops both.
means-quorum-role = { $role ->
    [leader] It writes to the metadata log. A change is committed once a majority of the voters have it.
    [follower] It fetches the metadata log from the leader and is ready to take over.
    [observer] It fetches the metadata log, but can't vote and doesn't count towards a majority.
    [prospective] It is asking whether the others would vote for it, before it bumps the epoch.
    [candidate] It has bumped the epoch and voted for itself, and is now requesting votes.
    [resigned] It has resigned as leader and no longer writes to the log.
   *[unattached] It doesn't know of a leader, and is waiting for one to appear or for its election timeout to expire.
}
means-quorum-epoch = Increases with every quorum election. Each epoch has at most one leader.
means-vote = The controller's vote in this epoch, which is stored on disk.
means-quorum-log-end = The end of the controller's metadata log. An idle quorum appends empty records, which aren't
    drawn.
means-quorum-high-watermark = As far as this controller knows, a majority of the voters have every record below this
    offset.
inspect-metadata-changes = Latest changes in its metadata log
label-offsets = { OFFSETS($offset, $records) }
value-epoch = epoch { $epoch }
means-change-elected = { SUBJECT($subject) } became the quorum leader.
means-change-voters = The voters were set to { $subject }.
means-change-registered = { SUBJECT($subject) } registered.
means-change-unregistered = { SUBJECT($subject) } was unregistered.
means-change-disks = A log directory on { NODE($subject) } failed.
means-change-fenced = { SUBJECT($subject) } was fenced.
means-change-unfenced = { SUBJECT($subject) } was unfenced.
means-change-stopping = { SUBJECT($subject) } entered controlled shutdown.
means-change-topic = Topic { $subject } was created.
means-change-deleted = Topic { $subject } was deleted.
means-change-leader = A partition's leader changed to { NODE($subject) }.
means-change-isr = A partition's ISR changed to { $subject }.
means-change-replicas = Replicas were assigned for { $subject }.
means-change-config = A setting changed.
means-change-producer-ids = { SUBJECT($subject) } was allocated a block of producer IDs.

## Partitions

inspect-partition = { $leader ->
    [none] The partition has no leader, so it is offline and can't be written or read.
   *[other] Broker { $leader } is the leader. This is the controller's view, and brokers may learn about it later.
}
means-leader = The only replica that accepts writes.
means-leader-epoch = Increases with every leader change. Requests with an older epoch are rejected.
means-partition-epoch = Increases with every change to the partition's metadata. An ISR change based on an older epoch
    is rejected.
means-replicas = The assigned replicas. The first one, broker { $preferred }, is the preferred leader.
means-isr = The in-sync replicas. Writes with acks=all wait for them, and the next leader is chosen from among them.
means-elr = The eligible leader replicas, which are outside the ISR but trusted to have every committed record.
means-last-known-elr = The broker that was the leader just before the partition went offline.
value-capped-min-isr = { $configured } (capped at { $effective }, the number of replicas)
means-min-isr = If the ISR is smaller than this, acks=all writes are rejected and (since Kafka 3.7) the high watermark
    can't advance.
means-under-min-isr = The ISR has { n-members }, so acks=all writes are rejected and (since Kafka 3.7) the high
    watermark can't advance.

## Replicas

inspect-replica-title = { $partition } on broker { $broker }
inspect-replica-leads = Broker { $broker } is the leader of this partition in epoch { $epoch }.
inspect-replica-follows = { $leader ->
    [none] This partition has no leader.
   *[other] This replica is not the leader. Broker { $leader } is the leader in epoch { $epoch }.
}
inspect-replica-stale-leader = This replica still thinks it is the leader.
means-role-leader = The replica's role according to this broker's metadata. A leader accepts writes.
means-role-follower = The replica's role according to this broker's metadata. A follower fetches from the leader.
means-role-offline = The broker is down, its log directory has failed, or it hasn't created the replica yet. The log
    shown is the one on its disk.
means-replica-epoch = The leader epoch according to this broker's metadata.
means-in-isr = The replica is in the ISR.
means-out-of-isr = The replica isn't in the ISR, so acks=all writes don't wait for it.
means-joining-isr = The leader has asked the controller to add this replica, and already treats it as in sync.
means-leaving-isr = The leader has asked the controller to remove this replica, but treats it as in sync until that is
    confirmed.
value-member = member
means-in-elr = The replica has every committed record, and can be elected when no ISR member is available.
means-preferred = This is the first replica in the assignment.
means-log-start-offset = The first offset still in the log.
means-log-end-offset = The offset the next record will get.
means-high-watermark = This replica's view of the high watermark. A follower gets updates in fetch responses.
means-last-stable-offset = The offset where read_committed consumers stop.
means-recovery-point = Everything below this offset has been flushed to disk. Acknowledgements wait for replication, but
    not for a flush.
label-leader-knows = logEndOffset at the leader
value-not-heard = no fetch yet
means-leader-knows = The leader's view of this follower's position, taken from its last fetch offset.
means-caught-up = When the leader last saw this follower caught up. It is removed from the ISR after
    replica.lag.time.max.ms.
value-epochs = { COUNT($epochs) ->
    [0] empty
   *[other] { $epochs }
}
value-epoch-start = { $epoch } from offset { $offset }
means-epoch-checkpoint = Where each leader epoch starts in this log. Replicas use it to compare their logs.

## Records

inspect-record-title = { CAPITALIZE($record) } in { $partition }
inspect-record = { $committed ->
    [none] This is the copy on broker { $broker }, which is down.
    [true] This is the copy on broker { $broker }. It is below that replica's high watermark of { $high_watermark }, so
        it is committed.
   *[false] This is the copy on broker { $broker }. That replica's high watermark, { $high_watermark }, hasn't passed it
        yet.
}
inspect-in-open-transaction = The record is part of an open transaction.
inspect-in-committed-transaction = The record is part of a committed transaction.
inspect-in-aborted-transaction = The record is part of an aborted transaction.
inspect-commit-marker = The record is a commit marker.
inspect-abort-marker = The record is an abort marker.
means-offset = Assigned by the leader, and the same on every replica.
means-record-epoch = The epoch of the leader that appended the record.
means-key = Records with the same key go to the same partition.
means-value = The record's payload.
label-header = header { $key }
means-header = Stored alongside the value. Brokers don't read it.
value-timestamp = { $millis } ms
means-timestamp = When the producer created the record, measured from the start of the story.
means-flushed = Whether the record is on this broker's disk or only in the page cache.
value-sender = { $producer }, record { $n }
means-sender = The producer that sent the record. The log itself doesn't store this.

## Messages

inspect-request-title = { $api } request
inspect-response-title = { $api } response
inspect-route = From { NODE($from) } to { NODE($to) }.
label-sent-at = sent at
value-clock = { CLOCK($time) } s
label-arrives = arrives
value-held = held
means-held = Held just before delivery, until you release it.

inspect-parked-title = { $api } parked on broker { $broker }
inspect-parked-produce = This request is from { NODE($from) }. The records have been written, and the response is
    delayed until every in-sync replica has them.
inspect-parked-fetch = This follower fetch from { NODE($from) } is waiting for new records. The leader already knows the
    follower's position.
inspect-parked-consumer-fetch = This consumer fetch from { NODE($from) } is waiting for readable records.
label-waiting-for = time waited
label-ends-in = times out in
means-produce-timeout = On timeout, the broker responds with REQUEST_TIMED_OUT. The records stay in the log.
means-fetch-timeout = On timeout, the broker responds with whatever is available.
label-required-offset = required offset
means-required-offset = The offset the high watermark has to reach.
means-awaited-offset = The fetch is waiting for a record at this offset.

## Connections

inspect-connections-title = Connections to and from { NODE($from) }
inspect-connection-title = { SUBJECT($from) } and { NODE($to) }
inspect-connection = { $faults ->
    [0] Messages are flowing normally.
   *[other] Network faults in effect:
}
means-link-cut = Nothing gets through, and neither side is notified.
means-link-held = Messages are held just before delivery.
means-link-slow = Each message takes longer to arrive.

## Producers

inspect-producer = A Java producer. It batches records and retries failed requests.
inspect-librdkafka-producer = A librdkafka producer. It batches records and retries failed requests. Idempotence is off
    by default. With it on, the producer stops permanently if a leader loses its last acknowledged records.
means-acks = { $acks ->
    [0] The producer doesn't wait for an acknowledgement, and never learns what happened to its records.
    [1] The leader acknowledges records once it has written them to its own log.
   *[all] The leader acknowledges records once every in-sync replica has them.
}
label-sent = sent
means-sent = Records passed to send().
label-acknowledged = acknowledged
means-acknowledged = Records that a broker has acknowledged.
label-failed = failed
means-failed = Records that got an error or exceeded delivery.timeout.ms. Some may have been stored anyway.
label-in-accumulator = in the accumulator
means-in-accumulator = Unsent records that are waiting for linger.ms, metadata or a retry backoff.
label-in-flight = in flight
means-in-flight = Records that have been sent and are awaiting a response.
inspect-transaction = Transaction
means-transactional-id = A new producer with this ID fences the old one.
means-producer-state = The transaction state as the producer sees it.
means-exception = The exception thrown by the last transactional call.
inspect-at-coordinator = At the coordinator, broker { $broker }
means-transaction-state = Stored in { $partition }.
means-producer-id = Identifies the producer in the batches it writes.
means-producer-epoch = Batches with an older producer epoch are rejected.
means-transaction-partitions = Each of these partitions gets a marker when the transaction ends.

## Consumers and groups

inspect-consumer = A Java consumer. It can only read below the high watermark. Reading a record doesn't create another
    replica.
means-isolation = { $isolation ->
    [read_committed] The consumer reads up to the last stable offset.
   *[read_uncommitted] The consumer reads up to the high watermark, including transactions that may still be aborted.
}
means-position = The next offset the consumer will read.
label-saved = saved
means-saved = The offset the consumer would resume from after a restart.
means-records-lag = { $isolation ->
    [read_committed] The last stable offset in the latest fetch response, minus the consumer's position. This is not
        replication lag.
   *[read_uncommitted] The high watermark in the latest fetch response, minus the consumer's position. This is not
        replication lag.
}
inspect-group-title = Group { $group }
inspect-group = The members share the partitions between them. The group's offsets are stored as ordinary records in a
    replicated partition.
means-group-state = { $state ->
    [Empty] The group has no members. Its offsets are kept, and can be reset.
    [Stable] Every member has its assigned partitions.
    [PreparingRebalance] The coordinator is waiting for all members to rejoin.
    [CompletingRebalance] The members are waiting for the group leader to compute the assignment.
    [Assigning] The coordinator hasn't computed the new assignment yet.
    [Reconciling] Some partitions are moving between members, while the rest are still being consumed.
   *[none] No coordinator currently knows about the group.
}
means-group-protocol = { $protocol ->
    [classic] One of the members assigns the partitions.
   *[consumer] The coordinator assigns the partitions.
}
means-group-epoch = Increases with every rebalance.
label-stored-in = stored in
value-nowhere-yet = nowhere yet
means-stored-in = Chosen by hashing the group's name.
means-coordinator = { $loading ->
    [true] The coordinator is still loading the partition that stores the group.
   *[false] The leader of the partition that stores the group.
}
label-owner = owner
value-nobody = none
means-owner = The member the coordinator has assigned this partition to.
means-current-offset = The group's committed offset, where the next owner will resume.
label-pending = pending
means-pending = An offset that will only be committed if its transaction commits.
means-group-lag = The high watermark minus the committed offset. It includes markers and aborted records.
