### The event log: what happened, in the past tense and with its numbers, and then the consequence if there is one.
###
### An event that the engine passes on unchanged has the id `event-` plus its kind, and its fields as variables.

## Acts

event-tool-run = An operator ran { $program }.
event-actors = { SUBJECT($nodes) }
# $command is the name of a story command, $name what it acts on, and $value its main argument.
event-acted = { $command ->
    [crash] { event-actors } crashed.
    [stop] { event-actors } received SIGTERM, which triggers a controlled shutdown.
    [close] { event-actors } called close().
    [start] { event-actors } started.
    [roll] A restart of { NODE($nodes) } began.
    [pause] { event-actors } paused.
    [resume] { event-actors } resumed.
    [power-loss] { event-actors } lost power. Any data that was only in memory is gone.
    [lose-disk] The disk on { NODE($nodes) } was wiped.
    [slow-disk] { $value ->
        [0] Disk speed on { NODE($nodes) } returned to normal.
       *[other] Appends on { NODE($nodes) } were slowed by { DURATION($value) } each.
    }
    [bandwidth] { $value ->
        [none] The { event-device } bandwidth limit on { NODE($nodes) } was removed.
       *[other] An operator limited the { event-device } bandwidth of { NODE($nodes) } to { $value }.
    }
    [capacity] { $value ->
        [none] The disk space limit on { NODE($nodes) } was removed.
       *[other] The disk space on { NODE($nodes) } was set to { $value }.
    }
    [retention] Retention was applied on { NODE($nodes) } to the records below offset { $value } in { $name }.
    [move-replica] { event-actors } was asked to move { $name } to another of its disks.
    [hold-replica] { event-actors } stopped fetching { narration-followed }.
    [release-replica] { event-actors } was allowed to fetch { narration-followed } again.
    [add-broker] { event-actors } was added to the cluster.
    [add-controller] { event-actors } was added as an observer.
    [alias] The story gave { NODE($nodes) } an alias.
    [isolate] The network between { NODE($nodes) } and the other brokers and controllers was cut.
    [split] The network was split, with { NODE($nodes) } on one side and { NODE($value) } on the other.
    [cut] The network was cut { $link }.
    [heal] The network was healed { $link }.
    [slow] { $value ->
        [0] The delay on messages { $link } was removed.
       *[other] A delay of { DURATION($value) } was added to messages { $link }.
    }
    [hold] { $value ->
        [true] Requests { $link } were put on hold.
       *[other] Messages { $link } were put on hold.
    }
    [release] The held messages { $link } were released.
    [step] { $value ->
        [1] One held message { $link } was let through.
       *[other] Up to { $value } held messages { $link } were let through.
    }
    [lose] The network was set to drop the next message { $link }.
    [reset] The connections { $link } were reset.
    [producer] The producer “{ $nodes }” was added.
    [console-producer] The console producer “{ $nodes }” was added.
    [consumer] The consumer “{ $nodes }” was added.
    [rate] { $value ->
        [none] { SUBJECT($nodes) } paused sending.
       *[other] { SUBJECT($nodes) } switched to sending a record every { DURATION($value) }.
    }
    [consume] { SUBJECT($nodes) } was assigned { $name }.
    [commit] { SUBJECT($nodes) } was asked to commit its offset.
    [subscribe] { SUBJECT($nodes) } subscribed to { AND($name) }.
    [unsubscribe] { SUBJECT($nodes) } unsubscribed.
    [stop-polling] { SUBJECT($nodes) } stopped calling poll().
    [resume-polling] { SUBJECT($nodes) } resumed calling poll().
    [request] A single request for { $name } was sent to { NODE($nodes) }.
    [transaction-init] { SUBJECT($nodes) } called initTransactions().
    [transaction-begin] { SUBJECT($nodes) } called beginTransaction().
    [transaction-commit] { SUBJECT($nodes) } called commitTransaction().
    [transaction-abort] { SUBJECT($nodes) } called abortTransaction().
    [transaction-offsets] { SUBJECT($nodes) } called sendOffsetsToTransaction().
    [transaction-copy] { SUBJECT($nodes) } started copying a consumer's records in a transaction.
    [kafka-transactions-abort] An operator asked to abort a hanging transaction.
    [kafka-transactions-force-terminate] An operator asked to terminate a transaction.
    [groups-reset-offsets] An operator asked to reset the offsets of group { $name }.
    [groups-delete] An operator asked to delete group { $name }.
    [topic] An operator asked to create topic { $name }.
    [create-partitions] An operator asked to increase { $name } to { $value } partitions.
    [delete-topic] An operator asked to delete topic { $name }.
    [elect] { event-election-asked }
    [elect-each] { event-election-asked }
    [reassign] An operator asked to reassign { $name } to replicas { $value }.
    [reassign-plan] An operator asked to reassign { AND($name) }.
    [reassign-cancel] An operator asked to cancel the reassignment of { AND($name) }.
    [reassign-verify] An operator verified the reassignment of { AND($name) }.
    [finish] The test started.
    [unregister] An operator asked to unregister { NODE($nodes) }.
    [add-voter] An operator asked to add { NODE($nodes) } as a voter.
    [remove-voter] An operator asked to remove { NODE($nodes) } as a voter.
    [config-topic] An operator asked to set { AND($value) } for { $name }.
    [config-cluster] An operator asked to set { AND($value) } for the whole cluster.
    [config-broker] An operator asked to set { AND($value) } for { NODE($nodes) }.
    [config-process] { event-configured }
    [config-producer] { event-configured }
    [config-consumer] { event-configured }
    [rule] { $value ->
        [true] The rule { $name } was switched on.
       *[false] The rule { $name } was switched off.
    }
   *[other] The story ran its command “{ $command }”.
}
event-device = { $name ->
    [network] network
    [disk] disk
   *[both] network and disk
}
event-configured = An operator set { AND($value) } for { NODE($nodes) }.
event-election-asked = { $value ->
    [true] An operator requested an unclean election.
   *[false] An operator requested a preferred leader election.
}
event-given = { COUNT($keys) ->
    [0] { SUBJECT($producer) } was given { n-records } to send to { $topic }.
    [1] { $records ->
        [1] { SUBJECT($producer) } was given a record with key { $keys } to send to { $topic }.
       *[other] { SUBJECT($producer) } was given { n-records } with key { $keys } to send to { $topic }.
    }
   *[other] { SUBJECT($producer) } was given { n-records } with keys { AND($keys) } to send to { $topic }.
}
event-given-at-rate = { SUBJECT($producer) } started sending { n-records } to { $topic } at { $rate } per second.
event-given-endlessly = { SUBJECT($producer) } started sending records to { $topic } continuously, at { $rate } per second.

## Producing. $what names records: "record G", or with its place in a log "record G (offset 6)".

event-produce-sent = { SUBJECT($producer) } sent { $what } to broker { $to } with acks={ $acks }.
event-appended = Broker { $broker } appended { $what }. Its log end offset rose from { $base_offset } to
    { $log_end_offset }, and the high watermark stayed at { $high_watermark }.
event-acknowledged = { $acks ->
    [0] { SUBJECT($producer) } counted { $what } as sent. With acks=0, brokers send no acknowledgement.
    [1] { $records ->
        [1] { event-acknowledged-after }, once the leader had written it (acks=1).
       *[other] { event-acknowledged-after }, once the leader had written them (acks=1).
    }
   *[all] { $records ->
        [1] { event-acknowledged-after }, once every in-sync replica had it (acks=all).
       *[other] { event-acknowledged-after }, once every in-sync replica had them (acks=all).
    }
}
event-acknowledged-after = { $base_offset ->
    [none] { SUBJECT($producer) } got an acknowledgement for { $what } after { DURATION($after) }
   *[other] { SUBJECT($producer) } got an acknowledgement for { $what } ({ OFFSETS($base_offset, $records) }) after
        { DURATION($after) }
}
event-send-failed = { $ever_sent ->
    [true] { SUBJECT($producer) } gave up on { $what }. { error-explained } The batch may still have been stored, unless every
        attempt was rejected before the append.
   *[false] { SUBJECT($producer) } gave up on { $what }. { error-explained } The batch never left the client.
}
event-duplicate-recognised = Broker { $broker } already had this producer's sequence number { $sequence }
    ({ n-records } at offset { $base_offset }), so it wrote nothing and repeated its original response.
event-producer-epoch-bumped = { $epoch ->
    [none] { SUBJECT($producer) } ran out of epochs and requested a new producer ID.
   *[other] { SUBJECT($producer) } bumped its epoch to { $epoch } and reset its sequence numbers to 0.
}
event-refused = Broker { $broker } rejected the { $api } request from { NODE($from) }. { error-explained }
event-answered = { $error ->
    [none] { SUBJECT($client) } received the { $api } response from { NODE($from) }.
   *[other] { SUBJECT($client) } received an error in the { $api } response from { NODE($from) }. { error-explained }
}

## Replicating

event-copied = Broker { $broker } replicated { $what } from broker { $leader }. The leader does not know that yet.
event-fetched-first = Broker { $broker } fetched from offset { $fetch_offset }. This first fetch of the epoch told
    broker { $leader } where the follower's log ends.
event-fetched-more = Broker { $broker } fetched from offset { $fetch_offset }, which told broker { $leader } that the
    follower's log end offset had advanced from { $knew } to { $fetch_offset }.
event-fetched-less = Broker { $broker } fetched from offset { $fetch_offset }, which told broker { $leader } that the
    follower's log end offset had dropped from { $knew } to { $fetch_offset }.
event-fetch-answered = { $records ->
    [0] Broker { $leader } responded to { broker-list } with no records and a high watermark of { $high_watermark }.
   *[other] Broker { $leader } responded to { broker-list } with { $what } and a high watermark of { $high_watermark }.
}
event-high-watermark-moved = { $committed ->
    [0] The high watermark moved from { $from } to { $to }.
    [1] The high watermark advanced from { $from } to { $to }, so { $what } is now committed and readable.
   *[other] The high watermark advanced from { $from } to { $to }, so { $what } are now committed and readable.
}
event-high-watermark-heard = Broker { $broker } learned that the high watermark had moved from { $from } to { $to }.
event-high-watermark-restored = Broker { $broker } restored a high watermark of { $to } from its disk.
event-truncated = Broker { $broker } truncated its log from offset { $from } back to { $to }, because the leader's log
    does not have { $what } from that epoch.

## The ISR and leadership

event-isr-changed = The controller changed the ISR from { COUNT($from) ->
    [0] empty
   *[other] { JOIN($from, separator: ",") }
} to { COUNT($to) ->
    [0] empty
   *[other] { JOIN($to, separator: ",") }
}.
event-isr-under-minimum = { $holds_high_watermark ->
    [false] { event-isr-changed } That is below min.insync.replicas={ $min_insync_replicas }, so acks=all writes are
        rejected.
   *[true] { event-isr-changed } That is below min.insync.replicas={ $min_insync_replicas }, so acks=all writes are
        rejected and the high watermark cannot advance.
}
event-isr-proposed = Broker { $broker } asked the controller to change the ISR from { JOIN($from, separator: ",") } to
    { JOIN($to, separator: ",") }{ COUNT($reasons) ->
        [0] { "." }
       *[other] , because { JOIN($reasons, separator: " and ") }.
    }
event-reason-lagging = broker { $broker } (log end offset { $log_end_offset }) had not caught up for
    { DURATION($behind_for) }
event-reason-never-caught-up = broker { $broker } had never caught up to this leader's log end offset
event-reason-caught-up = broker { $broker } had reached the high watermark
event-proposal-refused = The controller rejected broker { $broker }'s ISR change. { error-explained }
event-elr-changed = { COUNT($to) ->
    [0] The ELR changed from { JOIN($from, separator: ",") } to empty.
   *[other] The ELR changed from { COUNT($from) ->
        [0] empty
       *[other] { JOIN($from, separator: ",") }
    } to { JOIN($to, separator: ",") }. Its members are outside the ISR, but the controller trusts them to have
        every committed record.
}
event-leader-elected = { $to ->
    [none] { $from ->
        [none] The partition had no leader
       *[other] The partition lost its leader, broker { $from },
    } in epoch { $epoch }. No replica was eligible to take over, so it is offline.
   *[other] { $from ->
        [none] Leadership went
       *[other] Leadership moved from broker { $from }
    } to broker { $to } in epoch { $epoch }.{ $unclean ->
        [true] { " " }The new leader was not in sync, so committed records may have been lost.
       *[false] { "" }
    }
}
event-became-leader = Broker { $broker } became the leader in epoch { $epoch }, with log end offset { $log_end_offset }
    and high watermark { $high_watermark }.
event-became-follower = { $leader ->
    [none] Broker { $broker } learned that epoch { $epoch } has no leader, so it has no broker to fetch from.
   *[other] Broker { $broker } became a follower of broker { $leader } in epoch { $epoch }.
}

## Topics, replicas and logs

event-topic-created = Topic { $topic } was created with { n-partitions }.
event-topic-deleted = The controller deleted topic { $topic }. Each broker removes its replicas when it learns of the
    deletion.
event-partitions-added = { $count ->
    [1] Partition { $first } was added to topic { $topic }.
   *[other] Partitions { $first } to { $last } were added to topic { $topic }.
} Existing records stay where they are, but a key may now map to a different partition.
event-config-changed = { $is_set ->
    [true] { $name } was set to { $value } for { event-config-owner }.
   *[false] { $name } was reset to its default for { event-config-owner }.
}
event-config-owner = { $is_topic ->
    [true] { $resource }
   *[false] all brokers
}
event-replicas-changed = The replica list of { $partition } changed from { JOIN($from, separator: ",") } to
    { JOIN($to, separator: ",") }.
event-replica-deleted = Broker { $broker } deleted its replica of { $partition }, which is no longer assigned to it.
event-log-removed = Broker { $broker } removed the directory of its deleted { $partition } replica, freeing the disk
    space.
event-stray-log-found = Broker { $broker } found a log for { $partition } that no longer belongs to it, and marked it as
    stray. The log stays on disk until an operator removes it.
event-log-start-moved = Broker { $broker } deleted the oldest records in { $partition }, moving its log start offset
    from { $from } to { $to }.
event-log-start-restored = Deleted records in { $partition } reappeared on broker { $broker }. Its log start offset went
    back from { $from } to { $to }, because the process ended before the newer value reached the disk.

## Processes and connections

event-broker-registered = Broker { $broker } registered with the controller and was assigned broker epoch { $epoch }.
event-broker-fenced = The controller fenced broker { $broker }, which cannot be a leader until the controller hears from
    it again.
event-broker-unfenced = The controller unfenced broker { $broker }, which can now serve clients and join ISRs.
event-broker-unregistered = The controller unregistered broker { $broker }. It can no longer be a leader or join an ISR,
    but it stays in the assignments until its replicas are reassigned.
event-controlled-shutdown-began = Broker { $broker } requested a controlled shutdown. The controller first moves
    leadership to other brokers.
event-process-started = { SUBJECT($node) } started.
event-process-crashed = { SUBJECT($node) } crashed. The rest of the cluster does not know yet.
event-process-stopped = { SUBJECT($node) } stopped.
event-process-paused = { SUBJECT($node) } paused, as it would for a long garbage collection. It keeps its state but
    handles no messages.
event-process-resumed = { SUBJECT($node) } resumed. It reads the messages waiting in its sockets before any overdue
    timers fire.
event-link-cut = The connection from { NODE($from) } to { NODE($to) } was cut. Messages are stuck until it is healed.
event-link-healed = The connection from { NODE($from) } to { NODE($to) } was healed.
event-link-held = Messages from { NODE($from) } to { NODE($to) } were put on hold.
event-link-slowed = A delay of { DURATION($latency) } was added to messages from { NODE($from) } to { NODE($to) }.
event-finding = The invariant { $invariant } was violated: { $text }

## Consumers and groups

event-consumer-read = { SUBJECT($consumer) } read { $what }, advancing its position from { $from } to { $position }.
event-consumer-saved = { SUBJECT($consumer) } saved offset { $offset }, and will resume from there after a restart.
event-position-truncated = { SUBJECT($consumer) } moved its position back from { $from } to { $to }, because the new leader does
    not have the records it had read there.
event-position-reset = { SUBJECT($consumer) } jumped from offset { $from } to { $to }. Its position was not in the leader's log,
    so auto.offset.reset applied.
event-group-loaded = Broker { $broker } became the coordinator for group { $group }, and loaded the offsets and
    { n-members } from its log.
event-group-rebalances = Group { $group } started a rebalance because { rebalance-cause }.
event-group-state-changed = Group { $group } entered the { $state } state in epoch { $epoch }.
event-assignment-changed = { $change ->
    [lost] { SUBJECT($consumer) } lost { $revoked } because it was no longer a group member.
    [revoked] { SUBJECT($consumer) } gave up { $revoked }.
    [gained] { SUBJECT($consumer) } was assigned { $gained }.
   *[both] { SUBJECT($consumer) } gave up { $revoked } and was assigned { $gained }.
}
event-member-starts = { $offset ->
    [-1] { SUBJECT($consumer) } found no committed offset for { $partition }, so auto.offset.reset determines where it starts.
   *[other] { SUBJECT($consumer) } started reading { $partition } at the group's committed offset, { $offset }.
}
event-offset-committed = Group { $group } committed offset { $offset } for { $partition }. The partition's next owner
    will start there.
event-commit-failed = An offset commit by { NODE($consumer) } failed with { $exception }. { error-explained }
event-poll-interval-exceeded = { SUBJECT($consumer) } left group { $group } because the application had not called poll() within
    max.poll.interval.ms.
event-poll-failed = { SUBJECT($consumer) }'s call to poll() threw { $exception }.

## Transactions

event-txn-call-ended = { $exception ->
    [none] { event-txn-call-returned }
   *[other] { $error ->
        [none] { event-txn-call-threw }
       *[other] { SUBJECT($producer) }'s call to { $method }() threw { $exception }. { error-explained }
    }
}
event-txn-call-returned = { SUBJECT($producer) }'s call to { $method }() returned.{ $method ->
    [initTransactions] { " " }It now has an epoch, and earlier producers with the same transactional.id are fenced.
    [beginTransaction] { " " }No broker knows about the transaction yet.
    [sendOffsetsToTransaction] { " " }The offsets only take effect for the group if the transaction commits.
    [commitTransaction] { " " }The commit is final, and becomes visible to consumers as each partition gets its marker.
    [abortTransaction] { " " }The aborted records stay in the logs, but read_committed consumers skip them.
   *[other] { "" }
}
event-txn-call-threw = { SUBJECT($producer) }'s call to { $method }() threw { $exception }.{ $exception ->
    [TimeoutException] { " " }max.block.ms expired, but the request continues and may still succeed.
    [IllegalStateException] { " " }The call is not allowed in the producer's current state.
   *[other] { "" }
}
event-txn-state-changed = Broker { $broker } (the coordinator) moved { $id } to the { $state } state in
    producer epoch { $epoch }. { $expired ->
        [true] The transaction had been open for longer than transaction.timeout.ms.
       *[false] { $fenced ->
            [true] Another producer had claimed the transactional.id.
           *[false] { event-txn-state-meaning }
        }
    }
event-txn-state-meaning = { $state ->
    [Empty] Only a producer with this epoch can write.
    [Ongoing] The coordinator now knows which partitions will need a marker.
    [PrepareCommit] The commit is final, and the markers are written next.
    [PrepareAbort] The abort is final, and the markers are written next.
   *[other] Every partition now has its marker.
}
event-txn-marker-written = { $committed ->
    [true] A commit marker was written at offset { $offset }.
   *[false] An abort marker was written at offset { $offset }.
} It ends the transaction in { $partition } once the high watermark passes it.
event-txn-markers-resumed = Broker { $broker } took over as coordinator, found { $id } in the { $state } state in its
    log, and started sending the markers.
event-txn-not-verified = Broker { $broker } could not verify that { $partition } is part of { $id }'s transaction.
    { error-explained }

## The controller quorum

event-quorum-role-changed = { $role ->
    [prospective] { SUBJECT($controller) } had not heard from a leader, so it requested pre-votes. Its epoch stayed
        at { $epoch }.
    [candidate] { SUBJECT($controller) } became a candidate in epoch { $epoch } and voted for itself.
    [leader] { SUBJECT($controller) } won the election for epoch { $epoch }. It becomes active once a majority has
        its first record.
    [resigned] { SUBJECT($controller) } resigned as the leader of epoch { $epoch }.
    [unattached] { SUBJECT($controller) } moved to epoch { $epoch } with no known leader.
    [observer] { SUBJECT($controller) } started following the leader of epoch { $epoch } as a non-voting observer.
   *[follower] { SUBJECT($controller) } started following the leader of epoch { $epoch }.
}
event-vote-answered = { $verdict ->
    [granted] { SUBJECT($voter) } granted { NODE($candidate) }'s { event-vote }.
    [has-leader] { SUBJECT($voter) } rejected { NODE($candidate) }'s { event-vote } because it still had a leader.
    [already-voted] { SUBJECT($voter) } rejected { NODE($candidate) }'s { event-vote } because it had already voted
        in that epoch.
    [log-behind] { SUBJECT($voter) } rejected { NODE($candidate) }'s { event-vote } because its own log was more up
        to date.
   *[other] { SUBJECT($voter) } rejected { NODE($candidate) }'s { event-vote }.
}
event-vote = { $pre_vote ->
    [true] pre-vote request
   *[false] vote request for epoch { $epoch }
}
event-controller-activated = { SUBJECT($controller) } became the active controller in epoch { $epoch }, and gave
    every unfenced broker a fresh session.
event-metadata-appended = { $as_leader ->
    [true] { SUBJECT($controller) } wrote { OFFSETS($from, $count) } to the metadata log.
   *[false] { SUBJECT($controller) } replicated { OFFSETS($from, $count) } of the metadata log.
}
event-metadata-committed = { SUBJECT($controller) } committed the metadata records below offset { $to }.
event-metadata-truncated = { SUBJECT($node) } truncated its metadata log from offset { $from } back to { $to },
    because the leader does not have those records.
event-voters-changed = { $added ->
    [true] { SUBJECT($controller) } added { NODE($voter) } to the voter set.
   *[false] { SUBJECT($controller) } removed { NODE($voter) } from the voter set.
} The change takes effect immediately, before it is committed.
event-controller-found = Broker { $broker } learned that { NODE($controller) } is the quorum leader.
event-not-controller = { SUBJECT($asker) } got NOT_CONTROLLER from { NODE($controller) } and will retry.
event-raft-halted = { why-process-halted }
