### The event log: past tense, numbers with their change, then the consequence if there is one.
###
### An event that the engine passes on unchanged has the id `event-` plus its kind, and its fields as variables.

## Acts

event-tool-run = An operator ran { $program }.
event-actors = { CAPITAL_NODE($nodes) }
# $command is the name of a story command, $name what it acts on, and $value its main argument.
event-acted = { $command ->
    [crash] { event-actors } crashed.
    [stop] { event-actors } got SIGTERM, which begins a controlled shutdown.
    [close] { event-actors } called close().
    [start] { event-actors } started.
    [roll] A restart of { NODE($nodes) } began.
    [pause] { event-actors } paused.
    [resume] { event-actors } resumed.
    [power-loss] { event-actors } lost power, and everything that was not flushed.
    [lose-disk] The disk of { NODE($nodes) } was wiped.
    [slow-disk] { $value ->
        [0] The disk of { NODE($nodes) } is no longer slowed.
       *[other] Each append of { NODE($nodes) } now takes { DURATION($value) } longer.
    }
    [bandwidth] { $value ->
        [none] The limit on the { event-device } of { NODE($nodes) } was removed.
       *[other] An operator limited the { event-device } of { NODE($nodes) } to { $value }.
    }
    [capacity] { $value ->
        [none] The limit on the disk space of { NODE($nodes) } was removed.
       *[other] The disk space of { NODE($nodes) } was set to { $value }.
    }
    [retention] Retention ran on { NODE($nodes) } for the records of { $name } below offset { $value }.
    [move-replica] { event-actors } was asked to move { $name } to another of its disks.
    [hold-replica] { event-actors } stopped fetching { narration-followed }.
    [release-replica] { event-actors } may fetch { narration-followed } again.
    [add-broker] { event-actors } was added to the cluster.
    [add-controller] { event-actors } was added as an observer.
    [alias] The story gave { NODE($nodes) } an alias.
    [isolate] The network between { NODE($nodes) } and the other brokers and controllers was cut.
    [split] The network was split: { NODE($nodes) } on one side, { NODE($value) } on the other.
    [cut] The network was cut { $link }.
    [heal] The network was healed { $link }.
    [slow] { $value ->
        [0] Messages { $link } are no longer slowed.
       *[other] Messages { $link } now take { DURATION($value) } longer.
    }
    [hold] { $value ->
        [true] Requests { $link } are held.
       *[other] Messages { $link } are held.
    }
    [release] Held messages { $link } were released.
    [step] { $value ->
        [1] One held message { $link } was let through.
       *[other] Up to { $value } held messages { $link } were let through.
    }
    [lose] The next message { $link } will be lost.
    [reset] The connections { $link } were reset.
    [producer] The producer { NODE($nodes) } was added.
    [console-producer] The console producer { NODE($nodes) } was added.
    [consumer] The consumer { NODE($nodes) } was added.
    [rate] { $value ->
        [none] { $nodes } paused its sending.
       *[other] { $nodes } now sends a record every { DURATION($value) }.
    }
    [consume] { $nodes } was assigned { $name }.
    [commit] { $nodes } was asked to commit its offset.
    [subscribe] { $nodes } subscribed to { AND($name) }.
    [unsubscribe] { $nodes } unsubscribed.
    [stop-polling] { $nodes } stopped calling poll().
    [resume-polling] { $nodes } calls poll() again.
    [request] A single request about { $name } was sent to { NODE($nodes) }.
    [transaction-init] { $nodes } called initTransactions().
    [transaction-begin] { $nodes } called beginTransaction().
    [transaction-commit] { $nodes } called commitTransaction().
    [transaction-abort] { $nodes } called abortTransaction().
    [transaction-offsets] { $nodes } called sendOffsetsToTransaction().
    [transaction-copy] { $nodes } began to copy a consumer's records in a transaction.
    [kafka-transactions-abort] An operator asked to abort a hanging transaction.
    [kafka-transactions-force-terminate] An operator asked to terminate a transaction.
    [groups-reset-offsets] An operator asked to reset the offsets of group { $name }.
    [groups-delete] An operator asked to delete group { $name }.
    [topic] An operator asked to create topic { $name }.
    [create-partitions] An operator asked for { $value } partitions of { $name }.
    [delete-topic] An operator asked to delete topic { $name }.
    [elect] { event-election-asked }
    [elect-each] { event-election-asked }
    [reassign] An operator asked to move { $name } to the replicas { $value }.
    [reassign-plan] An operator asked to move { AND($name) }.
    [reassign-cancel] An operator asked to cancel the move of { AND($name) }.
    [reassign-verify] An operator verified the move of { AND($name) }.
    [finish] The test began.
    [unregister] An operator asked to unregister { NODE($nodes) }.
    [add-voter] An operator asked to add { NODE($nodes) } to the voters.
    [remove-voter] An operator asked to remove { NODE($nodes) } from the voters.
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
    [true] An operator asked for an unclean election.
   *[false] An operator asked for a preferred-leader election.
}
event-given = { COUNT($keys) ->
    [0] { $producer } was given { n-records } for { $topic }.
    [1] { $records ->
        [1] { $producer } was given a record for { $topic }, key { $keys }.
       *[other] { $producer } was given { n-records } for { $topic }, key { $keys }.
    }
   *[other] { $producer } was given { n-records } for { $topic }, keys { AND($keys) }.
}
event-given-at-rate = { $producer } is given { n-records } for { $topic }, { $rate } a second.
event-given-endlessly = { $producer } is given records for { $topic } from now on, { $rate } a second.

## Producing. $what names records: "record G", or with its place in a log "record G (offset 6)".

event-produce-sent = { $producer } sent { $what } to broker { $to } with acks={ $acks }.
event-appended = Broker { $broker } appended { $what }. LEO { $base_offset } → { $log_end_offset },
    high watermark stays at { $high_watermark }.
event-acknowledged = { $acks ->
    [0] { $producer } counts { $what } as sent. With acks=0 no broker ever answers.
    [1] { $records ->
        [1] { event-acknowledged-after }, because the leader wrote it (acks=1).
       *[other] { event-acknowledged-after }, because the leader wrote them (acks=1).
    }
   *[all] { $records ->
        [1] { event-acknowledged-after }, because every in-sync replica has it (acks=all).
       *[other] { event-acknowledged-after }, because every in-sync replica has them (acks=all).
    }
}
event-acknowledged-after = { $base_offset ->
    [none] { $producer } was told that { $what } succeeded, { DURATION($after) } after it sent
   *[other] { $producer } was told { OFFSETS($base_offset, $records) } for { $what }, { DURATION($after) } after it sent
}
event-send-failed = { $ever_sent ->
    [true] { $producer } gave up on { $what }. { error-explained } Unless every attempt was refused before the append, the batch may still be stored.
   *[false] { $producer } gave up on { $what }. { error-explained } The batch never left the client.
}
event-duplicate-recognised = Broker { $broker } already had sequence number { $sequence } of this producer: { n-records }, at
    offset { $base_offset }. It wrote nothing, and answers as it did the first time.
event-producer-epoch-bumped = { $epoch ->
    [none] { $producer } has used up its epochs, and asks for a new producer id.
   *[other] { $producer } raised its epoch to { $epoch }. Its sequence numbers restart at 0.
}
event-refused = Broker { $broker } refused { $api } from { NODE($from) }. { error-explained }
event-answered = { $error ->
    [none] { $client } got its answer to { $api } from { NODE($from) }.
   *[other] { $client } got an error from { NODE($from) } to its { $api }. { error-explained }
}

## Replicating

event-copied = Broker { $broker } appended { $what }, copied from broker { $leader }.
    Broker { $leader } does not know yet.
event-fetched-first = Broker { $broker } fetched from offset { $fetch_offset }: its first fetch in this epoch.
    Now broker { $leader } knows its log end offset.
event-fetched-more = Broker { $broker } fetched from offset { $fetch_offset }. That told broker { $leader } that it has
    everything below: { $knew } → { $fetch_offset }.
event-fetched-less = Broker { $broker } fetched from offset { $fetch_offset }. That told broker { $leader } that it has less
    than before: { $knew } → { $fetch_offset }.
event-fetch-answered = { $records ->
    [0] Broker { $leader } answered { broker-list } with no records and its high watermark, { $high_watermark }.
   *[other] Broker { $leader } answered { broker-list } with { $what } and its high watermark, { $high_watermark }.
}
event-high-watermark-moved = { $committed ->
    [0] High watermark { $from } → { $to }.
    [1] High watermark { $from } → { $to }: { $what } is committed, and consumers may read it.
   *[other] High watermark { $from } → { $to }: { $what } are committed, and consumers may read them.
}
event-high-watermark-heard = Broker { $broker } heard of the high watermark: { $from } → { $to }.
event-truncated = Broker { $broker } truncated its log: LEO { $from } → { $to }. Its leader's log does not have
    { $what } of that epoch.

## The ISR and leadership

event-isr-changed = ISR { $from } → { $to }, written by the controller.
event-isr-under-minimum = { $holds_high_watermark ->
    [false] { event-isr-changed } That is fewer than min.insync.replicas={ $min_insync_replicas }: acks=all is refused.
   *[true] { event-isr-changed } That is fewer than min.insync.replicas={ $min_insync_replicas }: acks=all is
        refused and the high watermark cannot advance.
}
event-isr-proposed = { COUNT($reasons) ->
    [0] Broker { $broker } asked the controller for ISR { $from } → { $to }.
   *[other] Broker { $broker } asked the controller for ISR { $from } → { $to }: { JOIN($reasons, separator: "; ") }.
}
event-reason-lagging = broker { $broker } had not caught up for { DURATION($behind_for) } and is at { $log_end_offset }
event-reason-never-caught-up = broker { $broker } had not once caught up with this leader's log end
event-reason-caught-up = broker { $broker } has reached the high watermark
event-proposal-refused = The controller refused the ISR that broker { $broker } proposed. { error-explained }
event-elr-changed = { COUNT($to) ->
    [0] The ELR was emptied; it was { $from }.
   *[other] ELR { $from } → { $to }. Its members hold every committed record and may lead, though they are not in the ISR.
}
event-leader-elected = { $to ->
    [none] Leader { $from } → none in epoch { $epoch }. No replica may lead: the partition is offline.
   *[other] { $unclean ->
        [true] Leader { $from } → { $to }, in epoch { $epoch }. It was not in sync: records that were committed may be lost.
       *[false] Leader { $from } → { $to }, in epoch { $epoch }.
    }
}
event-became-leader = Broker { $broker } became the leader in epoch { $epoch }, with LEO { $log_end_offset } and high
    watermark { $high_watermark }.
event-became-follower = { $leader ->
    [none] Broker { $broker } learnt of epoch { $epoch }: there is no leader, so it does not fetch.
   *[other] Broker { $broker } became a follower of broker { $leader } in epoch { $epoch }.
}

## Topics, replicas and logs

event-topic-created = Topic { $topic } was created with { n-partitions }.
event-topic-deleted = The controller deleted topic { $topic }. Each broker drops its replicas when it hears of that.
event-partitions-added = { $count ->
    [1] Topic { $topic } got partition { $first }.
   *[other] Topic { $topic } got partitions { $first } to { $last }.
} A key may belong to another partition from now on; records stay where they are.
event-config-changed = { $is_set ->
    [true] { event-config-owner }: { $name }={ $value }.
   *[false] { event-config-owner }: { $name } went back to its default.
}
event-config-owner = { $is_topic ->
    [true] { $resource }
   *[false] All brokers
}
event-replicas-changed = Replicas of { $partition }: { $from } → { $to }.
event-replica-deleted = Broker { $broker } deleted its replica of { $partition }, which is no longer assigned to it.
event-log-removed = Broker { $broker } removed the directory of its deleted replica of { $partition }. The disk space is free now.
event-stray-log-found = Broker { $broker } found a log of { $partition } that is no longer its own, and renamed it as stray.
    It stays on disk until an operator removes it.
event-log-start-moved = Broker { $broker } deleted the first records of { $partition }: its log begins at { $to } instead of { $from }.
event-log-start-restored = Deleted records of { $partition } reappeared on broker { $broker }: its log begins at { $to } instead
    of { $from }. The log start offset was not on disk yet when its process ended.

## Processes and connections

event-broker-registered = Broker { $broker } registered with the controller and got broker epoch { $epoch }.
event-broker-fenced = The controller fenced broker { $broker }. It may not lead until the controller hears from it again.
event-broker-unfenced = The controller unfenced broker { $broker }. It may serve and join ISRs again.
event-broker-unregistered = The controller unregistered broker { $broker }. It can no longer lead or join an ISR, and it stays
    in the assignments until its replicas are reassigned.
event-controlled-shutdown-began = Broker { $broker } asked to shut down. The controller moves its leaderships away first.
event-process-started = { CAPITAL_NODE($node) } started.
event-process-crashed = { CAPITAL_NODE($node) } crashed. Nobody else knows yet.
event-process-stopped = { CAPITAL_NODE($node) } stopped.
event-process-paused = { CAPITAL_NODE($node) } paused, as in a long garbage collection. It keeps its state and handles no messages.
event-process-resumed = { CAPITAL_NODE($node) } resumed. It reads what is waiting in its sockets before its overdue timers fire.
event-link-cut = The connection from { NODE($from) } to { NODE($to) } was cut. Messages wait until it is healed or closed.
event-link-healed = The connection from { NODE($from) } to { NODE($to) } was healed.
event-link-held = Messages from { NODE($from) } to { NODE($to) } are held on their way.
event-link-slowed = Messages from { NODE($from) } to { NODE($to) } now take { DURATION($latency) } longer.
event-finding = The invariant { $invariant } was violated: { $text }

## Consumers and groups

event-consumer-read = { $consumer } read { $what }. Its position: { $from } → { $position }.
event-consumer-saved = { $consumer } saved offset { $offset }. After a restart it resumes from there.
event-position-truncated = { $consumer } went back: position { $from } → { $to }. The new leader does not have the records it
    had read there.
event-position-reset = { $consumer } jumped: position { $from } → { $to }. The leader's log does not have its position, so
    auto.offset.reset decided.
event-group-loaded = Broker { $broker } became the coordinator of group { $group }. It read the offsets and { n-members } from its log.
event-group-rebalances = Group { $group } has to rebalance: { rebalance-cause }.
event-group-state-changed = Group { $group } became { $state }, in epoch { $epoch }.
event-assignment-changed = { $change ->
    [lost] { $consumer } dropped { $revoked }: it is no longer a member.
    [revoked] { $consumer } gave up { $revoked }.
    [gained] { $consumer } was given { $gained }.
   *[both] { $consumer } gave up { $revoked } and was given { $gained }.
}
event-member-starts = { $offset ->
    [-1] { $consumer } found no committed offset of { $partition }, so auto.offset.reset decides where it begins.
   *[other] { $consumer } began { $partition } at its group's committed offset, { $offset }.
}
event-offset-committed = Group { $group } committed offset { $offset } of { $partition }. Whoever gets the partition next begins there.
event-commit-failed = A commit of { $consumer } failed with { $exception }. { error-explained }
event-poll-interval-exceeded = { $consumer } left group { $group }: its application had not called poll() for max.poll.interval.ms.
event-poll-failed = poll() of { $consumer } threw { $exception }.

## Transactions

event-txn-call-ended = { $exception ->
    [none] { event-txn-call-returned }
   *[other] { $error ->
        [none] { event-txn-call-threw }
       *[other] { $producer }: { $method }() threw { $exception }. { error-explained }
    }
}
event-txn-call-returned = { $producer }: { $method }() returned.{ $method ->
    [initTransactions] { " " }It has its epoch, and earlier producers with its transactional.id are fenced.
    [beginTransaction] { " " }No broker knows of it yet.
    [sendOffsetsToTransaction] { " " }The offsets count for the group only if the transaction commits.
    [commitTransaction] { " " }The commit is final. Readers see it as each partition gets its marker.
    [abortTransaction] { " " }What it wrote stays in the logs, and read_committed leaves it out.
   *[other] { "" }
}
event-txn-call-threw = { $producer }: { $method }() threw { $exception }.{ $exception ->
    [TimeoutException] { " " }max.block.ms has passed. The request continues and may still succeed.
    [IllegalStateException] { " " }The call is not allowed in the producer’s present state.
   *[other] { "" }
}
event-txn-state-changed = Broker { $broker }, the coordinator, recorded { $id } as { $state } in producer epoch { $epoch }. { $expired ->
    [true] It had been open for longer than transaction.timeout.ms.
   *[false] { $fenced ->
        [true] Another producer has claimed the transactional.id.
       *[false] { event-txn-state-meaning }
    }
}
event-txn-state-meaning = { $state ->
    [Empty] Only this epoch may write.
    [Ongoing] It now knows which partitions will need a marker.
    [PrepareCommit] The commit is final; the markers follow.
    [PrepareAbort] The abort is final; the markers follow.
   *[other] Every partition has its marker.
}
event-txn-marker-written = { $committed ->
    [true] Offset { $offset } is a commit marker.
   *[false] Offset { $offset } is an abort marker.
} It ends the transaction in { $partition } once the high watermark has passed it.
event-txn-markers-resumed = Broker { $broker }, the new coordinator, found { $id } as { $state } in its log and sends the markers.
event-txn-not-verified = Broker { $broker } could not confirm that { $partition } is in the transaction of { $id }. { error-explained }

## The controller quorum

event-quorum-role-changed = { $role ->
    [prospective] { CAPITAL_NODE($controller) } heard from no leader and asked for pre-votes. Its epoch stays { $epoch }.
    [candidate] { CAPITAL_NODE($controller) } stood for election in epoch { $epoch } and voted for itself.
    [leader] { CAPITAL_NODE($controller) } won epoch { $epoch }. It is not active until a majority has its first record.
    [resigned] { CAPITAL_NODE($controller) } gave up the leadership of epoch { $epoch }.
    [unattached] { CAPITAL_NODE($controller) } moved to epoch { $epoch }, in which it knows no leader.
    [observer] { CAPITAL_NODE($controller) } followed the leader of epoch { $epoch }, without a vote.
   *[follower] { CAPITAL_NODE($controller) } followed the leader of epoch { $epoch }.
}
event-vote-answered = { $verdict ->
    [granted] { CAPITAL_NODE($voter) } gave { NODE($candidate) } { event-vote }.
    [has-leader] { CAPITAL_NODE($voter) } refused { NODE($candidate) } { event-vote }: it still has a leader.
    [already-voted] { CAPITAL_NODE($voter) } refused { NODE($candidate) } { event-vote }: it has already voted in this epoch.
    [log-behind] { CAPITAL_NODE($voter) } refused { NODE($candidate) } { event-vote }: its own log is more up to date.
   *[other] { CAPITAL_NODE($voter) } refused { NODE($candidate) } { event-vote }.
}
event-vote = { $pre_vote ->
    [true] its pre-vote
   *[false] its vote for epoch { $epoch }
}
event-controller-activated = { CAPITAL_NODE($controller) } became the active controller in epoch { $epoch }.
    Every unfenced broker got a fresh session.
event-metadata-appended = { $as_leader ->
    [true] { CAPITAL_NODE($controller) } wrote { OFFSETS($from, $count) } of the metadata log.
   *[false] { CAPITAL_NODE($controller) } copied { OFFSETS($from, $count) } of the metadata log.
}
event-metadata-committed = { CAPITAL_NODE($controller) } committed the metadata log below offset { $to }.
event-metadata-truncated = { CAPITAL_NODE($node) } truncated its metadata log: { $from } → { $to }. The leader does not have those records.
event-voters-changed = { $added ->
    [true] { CAPITAL_NODE($controller) } wrote a voter set with { NODE($voter) }.
   *[false] { CAPITAL_NODE($controller) } wrote a voter set without { NODE($voter) }.
} It counts at once, before it is committed.
event-controller-found = Broker { $broker } learnt that { NODE($controller) } leads the quorum.
event-not-controller = { CAPITAL_NODE($asker) } got NOT_CONTROLLER from { NODE($controller) }. It will ask again.
event-raft-halted = { why-process-halted }
