### Bandwidth, throttles, disk space, recovery, retention and racks. Amounts and rates arrive as text: "1.5 MB", "10 MB/s".

bottleneck = { $kind ->
    [leader-throttle] broker { $broker }'s leader throttle ({ $limit })
    [follower-throttle] broker { $broker }'s follower throttle ({ $limit })
    [network-in] broker { $broker }'s inbound bandwidth ({ $limit })
    [network-out] broker { $broker }'s outbound bandwidth ({ $limit })
    [disk] broker { $broker }'s disk ({ $limit })
   *[other] { $kind }
}

## The event log

event-acted-with-throttle = { $acted } The throttle was { $rate }.
event-given-with-size = { $records ->
    [1] { $given } The value was { $size }.
   *[other] { $given } Each value was { $size }.
}
event-disk-full = Broker { $broker } halted because a write didn't fit on its disk ({ $used_size } of { $size }
    used). The records already on the disk are intact.
event-start-failed = Broker { $broker } exited during startup because its disk was too full to write the metadata log.
event-recovery-began = Broker { $broker } started log recovery after an unclean shutdown. It has to scan { $size }
    before it can serve requests.
event-recovery-ended = Broker { $broker } finished recovering its logs.
event-retention-deleted = { $cause ->
    [size] { event-segments-deleted } because the log exceeded retention.bytes.
    [time] { event-segments-deleted } because the records' timestamps were older than retention.ms.
    [log-start] { event-segments-deleted } because the records were below the log start offset.
   *[other] { event-segments-deleted }.
}
event-segments-deleted = { $segments ->
    [one] Broker { $broker } deleted the oldest segment of { $partition } ({ $size })
   *[other] Broker { $broker } deleted the { $segments } oldest segments of { $partition } ({ $size })
}
event-follower-restarted = Broker { $broker } discarded its log, which ended at offset { $from }, and resumed at offset
    { $to }, because the leader had already deleted the records in between.
event-throttle-changed = { $limit ->
    [none] { event-throttle } was cleared.
   *[other] { event-throttle } was set to { $limit }.
}
event-throttle = { $is_leader ->
    [true] Broker { $broker }'s leader throttle
   *[false] Broker { $broker }'s follower throttle
}

## The ledger

history-expired = It has since been deleted, either by retention or on request, which doesn't count as a loss.

## The inspector

means-halted = It halted because its disk was full. Its records are intact.
means-recovering = It is recovering its logs after an unclean shutdown, and can't serve requests until it has finished.
value-part-of = { $part } of { $whole }
label-recovery = log recovery
value-recovery = { $left } of { $total } left, { DURATION($micros) }
means-recovery = The broker scans every segment after the last checkpointed recovery point, as fast as its disk allows.
label-disk-space = disk space
means-disk-space = The space used by the broker's logs. The broker halts as soon as an append doesn't fit.
label-awaiting-deletion = awaiting deletion
means-awaiting-deletion = Deleted segments keep taking up space until log.segment.delete.delay.ms has elapsed.
label-resource = { $kind ->
    [in] network in
    [out] network out
   *[disk] disk rate
}
means-resource = Producers are currently using { $produce }, replication { $replication } and consumers { $consume }.
label-size = size
means-log-size = The total size of the log's segments.
means-value-size = The nominal size of the value. The simulation doesn't store the actual bytes.
means-message-size = The total size of the record batches in the message.
inspect-backlog = Catching up
label-backlog = backlog
means-backlog = How much of the leader's log the follower still has to copy.
label-copy-rate = copy rate
means-copy-rate = The average over the next few seconds. The leader's log is growing by { $written }.
label-time-left = time left
value-time-left = { $micros ->
    [none] not catching up
   *[other] { DURATION($micros) }
}
means-time-left = How long the follower will take to catch up if nothing else changes.
label-throttled = throttled
means-throttled = Whether a replication throttle applies to this replica.
label-bottleneck = bottleneck
means-bottleneck = The limit that determines how fast the records are copied.
label-transferred = transferred
means-transferred = The current rate is { $rate }.
means-stalled = The transfer has stalled, because it is queued behind another message or a process is paused.

## Why

ask-backlog = { $partition ->
    [none] Why is broker { $broker } behind, and when will it catch up?
   *[other] Why is broker { $broker } behind on { $partition }, and when will it catch up?
}
ask-reassignment = Is { $partition } being reassigned?
asked-still-moving = Why hasn't the reassignment of { $partition } finished?
ask-disk = What is using the disk space on broker { $broker }?
asked-directories = How is broker { $broker } using its log directories?
ask-retention = How does retention affect { $partition }?
ask-throttle = Is broker { $broker }'s replication of { $partition } being throttled?
why-backlog = Broker { $broker } still has { $bytes } of { $partition } to copy.
why-catches-up = { $is_written ->
    [true] It is copying at { $rate } while the leader's log grows by { $written }, so it will catch up in about
        { DURATION($ends_in) }.
   *[false] At { $rate }, it will catch up in about { DURATION($ends_in) }.
}
why-does-not-catch-up = It isn't catching up, because it is copying at { $rate } while the leader's log grows by
    { $written }.
why-copies-nothing = It isn't copying anything at the moment, so it isn't catching up.
why-no-backlog = Broker { $broker } is at most one fetch behind the leader of { $partition }.
why-bottleneck = The bottleneck is { $limit }.
why-throttle = { $is_leader ->
    [true] Whenever traffic for the throttled replicas it leads exceeds this rate, the broker stops sending records to
        their out-of-sync followers.
   *[false] Whenever traffic for its throttled replicas exceeds this rate, the broker stops fetching for the ones that
        are lagging.
}
why-throttle-counts-in-sync = { $in_sync ->
    [one] Traffic for { $in_sync } in-sync follower isn't throttled, but counts towards the same quota.
   *[other] Traffic for { $in_sync } in-sync followers isn't throttled, but counts towards the same quota.
}
why-throttle-is-shared = { $out_of_sync ->
    [one] The quota is shared with { $out_of_sync } other replica that is catching up.
   *[other] The quota is shared with { $out_of_sync } other replicas that are catching up.
}
why-copies-from = Broker { $broker } replicates { $partition } from broker { $leader }, and each side has its own
    throttle. A throttle only applies if the broker has a rate set and the topic lists that broker's replica as
    throttled.
why-throttle-not-set = Broker { $broker } has no { $side }.replication.throttled.rate set, and its replica isn't listed
    in { $side }.replication.throttled.replicas.
why-throttle-without-rate = Broker { $broker }'s replica is listed in { $side }.replication.throttled.replicas, but that
    has no effect because the broker has no { $side }.replication.throttled.rate set.
why-throttle-not-listed = Broker { $broker } has a { $side }.replication.throttled.rate of { $limit }, but that has no
    effect here because its replica of { $partition } isn't listed in the topic's
    { $side }.replication.throttled.replicas.
why-throttle-spares-in-sync = { $is_leader ->
    [true] Broker { $broker }'s leader throttle ({ $limit }) doesn't apply, because the follower is in the ISR.
   *[false] Broker { $broker }'s follower throttle ({ $limit }) doesn't apply, because its last fetch reached the high
        watermark.
}
why-throttle-applies = Broker { $broker }'s { $side }.replication.throttled.rate of { $limit } applies. Traffic has
    averaged { $measured } over the quota window, { $is_exceeded ->
    [true] so replication is paused for now.
   *[false] so the next fetch will go through, however large it is.
}
why-transfer = { $api ->
    [Fetch] A Fetch response from { NODE($from) } to { NODE($to) } is still being transferred,
   *[other] A { $api } request from { NODE($from) } to { NODE($to) } is still being transferred,
} with { $left } of { $total } to go. At the current rate of { $rate }, that will take { DURATION($ends_in) }.
why-transfer-of-backlog = The response contains the backlog of { AND($catching_up) }. { SUBJECT($to) } only sends
    one fetch at a time to this leader, so every partition it replicates from that leader has to wait.
why-shared-with = { COUNT($others) ->
    [0] Nothing else is using it at the moment.
   *[other] It is shared with { AND($others) }.
}
why-resource-user = { $kind ->
    [produce] writes from { NODE($from) } ({ $rate })
    [consume] reads by { NODE($to) } ({ $rate })
    [catch-up] catch-up traffic from { NODE($from) } to { NODE($to) } ({ $rate })
   *[replication] replication from { NODE($from) } to { NODE($to) } ({ $rate })
}
why-moving = { COUNT($brokers) ->
    [0] The reassignment of { $partition } will finish with the next ISR change, provided the new replicas satisfy
        min.insync.replicas on their own.
    [1] The reassignment of { $partition } will finish when { broker-list } joins the ISR.
   *[other] The reassignment of { $partition } is waiting for { broker-list } to join the ISR.
}
why-never-finishes = A new plan for { $partition } replaced one that was still running. Kafka kept { broker-list } on the
    list of replicas to add, although the new plan removes { COUNT($brokers) ->
    [1] it
   *[other] them
}. A reassignment only finishes once every added replica is in the ISR, and replicas that are being removed don't count.
why-not-moving = { COUNT($brokers) ->
    [0] No reassignment of { $partition } is in progress.
   *[other] No reassignment of { $partition } is in progress, but the partition is still throttled on { broker-list }.
        Running kafka-reassign-partitions --verify clears the throttle once all reassignments have finished.
}
why-disk-use = { $has_deleted ->
    [true] Broker { $broker }'s logs take up { $used } of its { $capacity } disk. That includes { $deleted } of deleted
        files, which are kept until log.segment.delete.delay.ms has elapsed.
   *[false] Broker { $broker }'s logs take up { $used } of its { $capacity } disk.
}
why-halted = Broker { $broker } halted because its disk was full. The records are intact, but the broker won't start
    again until it has more disk space.
why-needs-space = Broker { $broker }'s records are intact, but the broker won't start again until it has more disk
    space.
why-log-size = The log of { $partition } takes up { $bytes }.
why-kept-without-limit = The topic has no size limit (retention.bytes=-1), and Kafka never deletes data just to free up
    space.
why-kept-below-limit = That is within retention.bytes ({ $limit }), a limit that doesn't take the size of the disk into
    account.
why-kept-in-whole-segments = That exceeds retention.bytes ({ $limit }), but retention only deletes whole segments, which
    can be up to { $segment } (segment.bytes), and only if the remaining log is at least as large as the limit.
why-kept-until-check = That exceeds retention.bytes ({ $limit }), but retention only deletes committed records, and only
    runs every { DURATION($every) } ({ $setting }).
why-limit-per-partition = retention.bytes ({ $limit }) applies per partition, so the { $partitions } partitions of
    { $topic } on broker { $broker } can keep { $total } in total.
why-recovering = Broker { $broker } didn't shut down cleanly, so it has to scan { $total } of logs before it can serve
    requests. The remaining { $left } will take { DURATION($ends_in) } at the disk's rate of { $rate }. Until then, its
    port stays closed and it won't ask to be unfenced.
why-segments-deleted = { $by_size ->
    [true] { why-last-deletion } because the log exceeded retention.bytes.
   *[false] { why-last-deletion } because the records' timestamps were older than retention.ms. By default, the producer
        sets a record's timestamp, so it can be much earlier than the write.
}
why-last-deletion = The most recent deletion was { $ago ->
    [0] just now
   *[other] { DURATION($ago) } ago
}, when broker { $broker } removed { $bytes } of { $partition } below offset { $log_start_offset }
why-retention = { COUNT($limits) ->
    [0] { $partition } has no retention limit.
   *[other] Retention deletes the oldest segments of { $partition } { JOIN($limits, separator: ", or ") }. The next
        check is in { DURATION($next_check_in) }.
} { $segments ->
    [one] The leader's log currently holds { $bytes } in { $segments } segment.
   *[other] The leader's log currently holds { $bytes } in { $segments } segments.
}
why-retention-bytes = when the log would still hold at least { $bytes } without them (retention.bytes)
why-retention-time = { $days ->
    [0] when their newest record is more than { DURATION($time) } old (retention.ms)
    [one] when their newest record is more than { $days } day old (retention.ms)
   *[other] when their newest record is more than { $days } days old (retention.ms)
}

## The narration: acts

narration-device = { $device ->
    [network] network
    [disk] disk
   *[both] network and disk
}
narration-bandwidth = { $rate ->
    [none] You removed the { narration-device } bandwidth limit on { NODE($nodes) }.
   *[other] You limited the { narration-device } bandwidth of { NODE($nodes) } to { $rate }.
}
narration-bandwidth-text = { $rate ->
    [none] The size of a record no longer affects how long it takes to transfer there.
   *[other] Producers, replication and consumers all share that bandwidth. You'll only notice the limit with large
        records.
}
narration-capacity = { $size ->
    [none] You removed the disk space limit on { NODE($nodes) }.
   *[other] You set the disk space on { NODE($nodes) } to { $size }.
}
narration-capacity-text = { $size ->
    [none] A broker that has already halted still needs to be restarted.
   *[other] A broker halts as soon as an append doesn't fit, and then stays down until it is restarted.
}
narration-config-broker = You asked to set { AND($settings) } on { NODE($nodes) }.
narration-config-broker-text = A throttle only applies to replicas that are listed as throttled in their topic's
    configuration.
narration-move-throttle = Replication is throttled to { $rate } until you verify the reassignment.
narration-throttle-not-set = The reassignment didn't start.
narration-throttle-not-set-why = The tool first sets the throttle on every broker involved, and it got no response from
    { broker-list }.
narration-without-throttle = Running the same reassignment without a throttle skips that step.
narration-verify = You verified the reassignment.
narration-verify-text = { $preserve_throttles ->
    [true] The throttles stay in place.
   *[false] If all reassignments have finished, this also clears the throttles.
}
narration-rack = { $capital ->
    [true] Rack { $rack }
   *[false] rack { $rack }
}
narration-rack-replicas = { $partitions ->
    [0] No partition is stored only on { broker-list }.
    [one] { SPELLED($partitions) } partition is stored only on { broker-list }.
   *[other] { SPELLED($partitions) } partitions are stored only on { broker-list }.
}
narration-rack-too-few = Without { broker-list }, { $partition } loses { $inside } of its { $replicas } replicas,
    leaving fewer than the { $needed } that acks=all requires (min.insync.replicas).
narration-split = You split the network, with { NODE($side) } on one side and { NODE($other) } on the other.
narration-split-text = No traffic gets through between the two sides. A process that isn't on either side isn't
    affected.
narration-split-controller = { COUNT($brokers) ->
    [0] The split doesn't cut any broker off from { NODE($node) }, the active controller.
   *[other] { CAPITALIZE(broker-list) } can't reach { NODE($node) }, the active controller.
}

## The narration: what follows

narration-halted = { COUNT($brokers) ->
    [1] Broker { $brokers } has halted because its disk is full.
   *[other] Brokers { AND($brokers) } have halted because their disks are full.
}
narration-halted-text = The records already on disk are intact.
narration-recovering = Broker { $broker } is recovering its logs.
narration-recovering-why = It didn't shut down cleanly, so it has to scan { $size } at { $rate } before it can serve
    requests.
narration-copying = { COUNT($brokers) ->
    [1] Broker { $brokers } is
   *[other] Brokers { AND($brokers) } are
} still copying { $partition }, limited by { $limit }.
narration-not-catching-up = { COUNT($brokers) ->
    [1] Broker { $brokers } can't
   *[other] Brokers { AND($brokers) } can't
} catch up on { $partition } because of { $limit }.
narration-transfer = The transfer of records from { NODE($from) } to { NODE($to) } is limited by { $limit }.
narration-retention-deleted = { $by_size ->
    [true] Retention has deleted the oldest records of { $partition } (retention.bytes).
   *[false] Retention has deleted the oldest records of { $partition }, whose timestamps were older than
        retention.ms.
}
narration-follower-restarted = Broker { $broker } needed records that retention had deleted, so it discarded its log of
    { $partition } and resumed from the leader's log start offset.
narration-change-halted = { SUBJECT($node) } halted because { halt-cause }.
narration-change-recovery-began = { SUBJECT($node) } started log recovery after an unclean shutdown.
narration-change-recovery-ended = { SUBJECT($node) } finished recovering its logs.
narration-change-retention = { $why ->
    [size] { SUBJECT($node) } deleted the oldest segments of { $partitions } because the log exceeded
        retention.bytes.
    [time] { SUBJECT($node) } deleted the oldest segments of { $partitions } because their records' timestamps were
        older than retention.ms. By default, the producer sets a record's timestamp.
   *[other] { SUBJECT($node) } deleted the oldest segments of { $partitions }.
}
narration-change-follower-restarted = { SUBJECT($node) } discarded its log of { $partitions } because the leader
    had deleted the records it needed next.
