### The inspector. `inspect-` is a title or a note, `label-` a field name that is not Kafka's own, `value-` a field's value,
### and `means-` what a field means.

value-yes-no = { $value ->
    [true] yes
   *[false] no
}
value-duration = { DURATION($micros) }
value-ago = { DURATION($micros) } ago
value-in = in { DURATION($micros) }
value-nothing = nothing
means-simulated-time = Simulated time.

## Brokers

inspect-process = { CAPITAL_NODE($node) }
inspect-leads-nothing = Broker { $broker } leads nothing.
inspect-leads = Broker { $broker } leads { inspect-partition-list }.
inspect-partition-list = { COUNT($names) ->
    [0] { n-partitions }
   *[other] { $partitions ->
        [0] { $names }
       *[other] { $names } and { $partitions } more
    }
}
inspect-does-not-lead = { $more ->
    [0] It does not lead { JOIN($others, separator: "; ") }.
   *[other] It does not lead { JOIN($others, separator: "; ") } and { $more } more.
}
inspect-led-by = { $leader ->
    [none] { $partition }, which nobody leads
   *[other] { $partition }, which broker { $leader } leads
}
inspect-no-replica = It has no replica of { inspect-partition-list }.
inspect-stale-leader = It still believes that it leads { $partition }: it has not received the new metadata.

means-starting = It is up, but the controller has not unfenced it yet, so it serves nothing.
means-running = It is running, and the controller receives its heartbeats.
means-fenced = It is running, but the controller has fenced it, so it leads nothing. It may not know that.
means-stopping = It is in controlled shutdown: the controller moves its leaderships away first.
means-paused = The process is paused. It keeps its memory and connections, and nobody is notified.
means-down = The process is not running. It will restart from what is on its disk.
means-is-fenced = Whether the controller has fenced it. A fenced broker may neither lead nor join an ISR.
value-session-ends = ends in { DURATION($micros) }
value-session-ended = ended
value-no-session = no session
means-session = When the controller fences it if no heartbeat arrives: 9 s after the last one by default.
means-not-registered = It is not registered with the controller.
means-no-session = It is registered, and fenced. Its next heartbeat begins a new session.
means-no-controller = It is registered, but no controller is active: no session runs, and nobody is fenced.
means-broker-epoch = Assigned at registration. It rises each time the broker registers.
label-metadata-offset = metadata offset
value-metadata-offset = { $behind ->
    [0] { $offset }
   *[other] { $offset }, { $behind } behind
}
means-metadata-offset = How far it has applied the metadata log. While it is behind, it acts on outdated metadata.
means-rack = Its rack, used for placing replicas.
label-slow-disk = slow disk
value-slow-disk = +{ DURATION($micros) }
means-slow-disk = Extra latency added to every append.

## Controllers

inspect-lone-controller = { $active ->
    [true] It is the active controller. That does not make it a partition leader: those are brokers, and records never pass through it.
   *[false] It is down, and there is no other. Leaders continue to serve, but no leader, ISR or topic changes until it is started again.
}
means-controller-running = It is running and answers brokers.
means-controller-paused = It is paused, so no broker is fenced and no leader elected. Leaders continue without it.
means-controller-down = It is down, so no broker is fenced and no leader elected. Leaders continue without it.
means-voter-state = The state of its process.
means-active = The active controller decides registrations, fencing, elections and ISR changes.
means-metadata-log-end = Where its metadata log ends. Brokers fetch that log from it.
inspect-quorum = The quorum needs { $majority } of its { $voters } voters to elect or to commit. Producers' records never pass through it.
inspect-combined = It shares a process with broker { $broker }: whatever stops one stops both.
means-quorum-role = { $role ->
    [leader] It writes the metadata log. A change counts once a majority has it.
    [follower] It fetches the metadata log from the leader, ready to take over.
    [observer] It fetches the metadata log, but has no vote and does not count towards a majority.
    [prospective] It asks whether the others would vote for it, before it raises the epoch.
    [candidate] It has raised the epoch, voted for itself, and asks for votes.
    [resigned] It has resigned as leader, and writes nothing.
   *[unattached] It knows no leader. It waits for one, or for its election time-out.
}
means-quorum-epoch = Rises with every election in the quorum. Each epoch has at most one leader.
means-vote = Its vote in that election. It is kept on disk.
means-quorum-log-end = Where its metadata log ends. An idle quorum appends empty records, which the stage leaves out.
means-quorum-high-watermark = As far as it knows, a majority of the voters has every record below this offset.
inspect-metadata-changes = Newest changes in its metadata log
label-offsets = { OFFSETS($offset, $records) }
value-epoch = epoch { $epoch }
means-change-elected = { CAPITAL_NODE($subject) } leads the quorum.
means-change-voters = The voters are { $subject }.
means-change-registered = { CAPITAL_NODE($subject) } is registered.
means-change-unregistered = { CAPITAL_NODE($subject) } is unregistered.
means-change-disks = A log directory of { NODE($subject) } has failed.
means-change-fenced = { CAPITAL_NODE($subject) } is fenced.
means-change-unfenced = { CAPITAL_NODE($subject) } is unfenced.
means-change-stopping = { CAPITAL_NODE($subject) } is in controlled shutdown.
means-change-topic = Topic { $subject } is created.
means-change-deleted = Topic { $subject } is deleted.
means-change-leader = A partition's leader is { NODE($subject) }.
means-change-isr = A partition's ISR is { $subject }.
means-change-replicas = Replicas of { $subject } are assigned.
means-change-config = A setting changes.
means-change-producer-ids = { CAPITAL_NODE($subject) } gets a block of producer ids.

## Partitions

inspect-partition = { $leader ->
    [none] It has no leader, so it is offline. Neither writes nor reads are served.
   *[other] Broker { $leader } leads it. This is the controller's metadata; a broker may hear of it later.
}
means-leader = The one replica that accepts writes.
means-leader-epoch = Rises with every change of leader. Older epochs are refused.
means-partition-epoch = Rises with every change of the partition's metadata. A proposal for an older one is refused.
means-replicas = The assignment. The first, broker { $preferred }, is the preferred leader.
means-isr = In-sync replicas: acks=all waits for these, and the next leader is one of them.
means-elr = Eligible leader replicas: out of the ISR, yet known to hold every committed record.
means-last-known-elr = The broker that led when the partition lost its last leader.
value-capped-min-isr = { $configured }, which counts as { $effective }: the partition has only that many replicas
means-min-isr = With fewer in the ISR, acks=all is refused and the high watermark cannot advance (since Kafka 3.7).
means-under-min-isr = The ISR has { n-members }: acks=all is refused, and the high watermark cannot advance (since Kafka 3.7).

## Replicas

inspect-replica-title = { $partition } on broker { $broker }
inspect-replica-leads = Broker { $broker } leads this partition in epoch { $epoch }.
inspect-replica-follows = { $leader ->
    [none] Nobody leads this partition.
   *[other] It is not the leader: broker { $leader } is, in epoch { $epoch }.
}
inspect-replica-stale-leader = It still believes that it leads.
means-role-leader = Its role according to this broker's metadata: it accepts writes.
means-role-follower = Its role according to this broker's metadata: it fetches from the leader.
means-role-offline = Its process is down, its log directory has failed, or it has not created the replica yet. The log shown is what is on its disk.
means-replica-epoch = The leader epoch according to this broker's metadata.
means-in-isr = It is in the ISR.
means-out-of-isr = It is not in the ISR: acks=all does not wait for it.
means-joining-isr = The leader has asked the controller to add it, and counts it already.
means-leaving-isr = The leader has asked the controller to remove it, and counts it until that is confirmed.
value-member = member
means-in-elr = It holds every committed record, and may lead when no ISR member can.
means-preferred = It is first in the assignment.
means-log-start-offset = The first offset still in its log.
means-log-end-offset = The offset its next record will get.
means-high-watermark = As this replica knows it. A follower learns it with the next fetch response.
means-last-stable-offset = Where read_committed consumers stop.
means-recovery-point = Everything below it is flushed to disk. acks waits for replication, not for a flush.
label-leader-knows = logEndOffset at the leader
value-not-heard = no fetch yet
means-leader-knows = Its position as the leader knows it: the offset of its last fetch.
means-caught-up = When the leader last found it caught up. After replica.lag.time.max.ms it leaves the ISR.
value-epochs = { COUNT($epochs) ->
    [0] empty
   *[other] { $epochs }
}
value-epoch-start = { $epoch } from { $offset }
means-epoch-checkpoint = Where each leader epoch begins in this log. Replicas compare their logs by it.

## Records

inspect-record-title = { CAPITALIZE($record) } of { $partition }
inspect-record = { $committed ->
    [none] The copy on broker { $broker }, whose process is down.
    [true] The copy on broker { $broker }. It is below the high watermark this replica knows, { $high_watermark }: committed.
   *[false] The copy on broker { $broker }. It is not below the high watermark this replica knows, { $high_watermark }.
}
inspect-in-open-transaction = It is in an open transaction.
inspect-in-committed-transaction = It is in a committed transaction.
inspect-in-aborted-transaction = It is in an aborted transaction.
inspect-commit-marker = It is a commit marker.
inspect-abort-marker = It is an abort marker.
means-offset = Assigned by the leader, and the same on every replica.
means-record-epoch = The epoch of the leader that appended it.
means-key = Records with the same key go to the same partition.
means-value = The record's payload.
label-header = header { $key }
means-header = Stored beside the value. Brokers do not read it.
value-timestamp = { $millis } ms
means-timestamp = When the producer created it, counted from the start of the story.
means-flushed = Whether it is on this broker's disk, or only in the page cache.
value-sender = { $producer }, record { $n }
means-sender = Who sent it. The log itself does not store this.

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
inspect-parked-produce = From { NODE($from) }. The records are written; the answer waits until every in-sync replica has them.
inspect-parked-fetch = From { NODE($from) }. A follower's fetch waits for records. The leader already knows its position.
inspect-parked-consumer-fetch = From { NODE($from) }. A consumer's fetch waits for records it may read.
label-waiting-for = has waited
label-ends-in = ends in
means-produce-timeout = Then the response is REQUEST_TIMED_OUT. The records stay in the log.
means-fetch-timeout = Then the answer goes out with whatever is available.
label-required-offset = required offset
means-required-offset = The high watermark has to reach it.
means-awaited-offset = It waits for a record at this offset.

## Connections

inspect-connections-title = Connections of { NODE($from) }
inspect-connection-title = { $from } and { NODE($to) }
inspect-connection = { $faults ->
    [0] Messages pass as usual.
   *[other] Network faults in effect:
}
means-link-cut = Nothing gets through, and nobody is notified.
means-link-held = Messages are held just before delivery.
means-link-slow = Each message takes longer.

## Producers

inspect-producer = A Java producer. It batches records and retries failed requests.
inspect-librdkafka-producer = A librdkafka producer. It batches records and retries failed requests. It is idempotent only if asked, and then stops for good if a leader has lost its last acknowledged records.
means-acks = { $acks ->
    [0] It waits for no answer and never learns what became of its records.
    [1] The leader answers once it has written them itself.
   *[all] The leader answers once every in-sync replica has them.
}
label-sent = sent
means-sent = Passed to send() so far.
label-acknowledged = acknowledged
means-acknowledged = Records that a broker has acknowledged.
label-failed = failed
means-failed = It got an error, or delivery.timeout.ms expired. Some may be stored nevertheless.
label-in-accumulator = in the accumulator
means-in-accumulator = Waiting to be sent: linger.ms, metadata or back-off.
label-in-flight = in flight
means-in-flight = Sent, without an answer yet.
inspect-transaction = Its transaction
means-transactional-id = A new producer with this id fences the old one.
means-producer-state = The producer's own state.
means-exception = The exception that its last transactional call threw.
inspect-at-coordinator = At its coordinator, broker { $broker }
means-transaction-state = Stored in { $partition }.
means-producer-id = Identifies the producer in the batches that it writes.
means-producer-epoch = Batches with an older producer epoch are refused.
means-transaction-partitions = Each gets a marker when the transaction ends.

## Consumers and groups

inspect-consumer = A Java consumer. It reads below the high watermark only. Reading a record does not add a replica of it.
means-isolation = { $isolation ->
    [read_committed] It reads up to the last stable offset.
   *[read_uncommitted] It reads up to the high watermark, including transactions that may yet be aborted.
}
means-position = The next offset it will read.
label-saved = saved
means-saved = The offset it would resume from after a restart.
means-records-lag = { $isolation ->
    [read_committed] The last stable offset of its last answer minus its position: not replication lag.
   *[read_uncommitted] The high watermark of its last answer minus its position: not replication lag.
}
inspect-group-title = Group { $group }
inspect-group = Its members share the partitions. Its offsets are records in a replicated partition, like any others.
means-group-state = { $state ->
    [Empty] It has no members. Its offsets stay, and can be reset.
    [Stable] Every member has its partitions.
    [PreparingRebalance] The coordinator waits for all members to join again.
    [CompletingRebalance] The members wait for the group's leader to compute the assignment.
    [Assigning] The coordinator has yet to compute the new assignment.
    [Reconciling] Some partitions are moving between members. The others are read meanwhile.
   *[none] No coordinator knows the group at this moment.
}
means-group-protocol = { $protocol ->
    [classic] A member assigns the partitions.
   *[consumer] The coordinator assigns the partitions.
}
means-group-epoch = Rises with every rebalance.
label-stored-in = stored in
value-nowhere-yet = nowhere yet
means-stored-in = Chosen by the hash of the group's name.
means-coordinator = { $loading ->
    [true] It is still loading that partition.
   *[false] The leader of that partition.
}
label-owner = owner
value-nobody = nobody
means-owner = The member that the coordinator has assigned it to.
means-current-offset = The group's committed offset, from which the next owner resumes.
label-pending = pending
means-pending = An offset that is committed only if its transaction commits.
means-group-lag = The high watermark minus the saved offset. Markers and aborted records count.
