### What happened to a record, why it was lost, and which settings would have saved it.

## Why a record was lost

loss-request-reached-nobody = { $sent_to ->
    [none] The request never reached a broker, and with acks=0 the producer doesn't wait for a response.
   *[other] The request never reached broker { $sent_to }, and with acks=0 the producer doesn't wait for a response.
}
loss-not-appended = { $led ->
    [true] Broker { $broker } rejected the record.
   *[false] Broker { $broker } wasn't the leader, so it didn't write the record.
} With acks=0, there is no response to report the error.
loss-not-copied = { $ending } before broker { $leader } had replicated the record. Broker { $leader } was elected
    without it in epoch { $epoch }.
loss-leader-replaced = Broker { $broker } lost leadership
loss-leader-stopped = Broker { $broker } shut down
loss-leader-crashed = Broker { $broker } crashed
loss-leader-lost-power = Broker { $broker } lost power
loss-leader-halted = Broker { $broker } halted with a full disk
loss-leader-lost-disk = Broker { $broker } lost its disk
loss-handed-over = Broker { $broker } handed leadership over to broker { $leader }, in epoch { $epoch }. It kept accepting
    writes until it had applied that change, but broker { $leader } stopped fetching without the record.
loss-deposed-leader = Broker { $broker } accepted the record when it was no longer the leader. It didn't know that
    broker { $leader } had been elected in epoch { $epoch }.
loss-unclean-election = Broker { $leader } wasn't in the ISR and didn't have the record, but it was elected in epoch
    { $epoch } because { $asked ->
        [true] an unclean election was requested.
       *[false] no ISR member was available and the topic allows unclean elections.
    }
loss-last-known-leader = The ISR and ELR were empty, so the last known leader, broker { $leader }, was elected in epoch
    { $epoch } without the record.
loss-unflushed = { CAPITALIZE(broker-list) } lost power before flushing the record to disk.
loss-disk-lost = { COUNT($brokers) ->
    [1] { CAPITALIZE(broker-list) } lost its disk.
   *[other] { CAPITALIZE(broker-list) } lost their disks.
}
loss-then-elected = { $cause } Broker { $leader } was then elected in epoch { $epoch } without the record.
loss-rule-off = Broker { $leader } became the leader in epoch { $epoch } with records missing from its log. Kafka
    normally prevents this, but one of its safety rules is switched off in this run.
loss-topic-deleted = The topic was deleted.
loss-metadata-lost = The controllers elected a leader whose metadata log didn't include the topic, so that part of the
    log was lost.
loss-cancelled-reassignment = Cancelling the reassignment removed every replica that had the record, which Kafka only
    does if unclean elections are allowed.
loss-former-replica = Broker { $leader } stayed in the ELR after its replica was removed, so it was elected in epoch
    { $epoch } with an empty log.
loss-leader-without = Broker { $leader } is the leader in epoch { $epoch }, and doesn't have the record.

## The settings that would have prevented a loss or a duplicate

remedies-title = { $count ->
    [0] No setting would have prevented this.
    [1] This would have prevented it:
   *[other] Any one of these would have prevented it:
}
remedies-not-needed = No setting needs to change. The producer never reported success, so the application can send the
    record again.
remedy-setting = { $name }={ $value }
remedy-rule = the { $name } rule
remedy-rule-reason = it is a safeguard that real Kafka always applies.
remedy-acks-all = the record is only acknowledged once every in-sync replica has it. Until then the producer retries,
    with the next leader if necessary.
remedy-min-insync-replicas = a write is only accepted when at least { $value } replicas are in sync, which leaves
    another complete replica to take over.
remedy-clean-election = only a replica that has the record can lead, even if the partition is offline until one returns.
remedy-replication-factor = two other brokers also have the record, and one of them becomes the leader.
remedy-flush = each record is flushed to disk as it is appended.
remedy-elr = a replica that left the ISR with every committed record can be elected instead of one that has lost
    records.
remedy-newest-version = this version's eligible leader replicas (ELR) let a replica that left the ISR with every
    committed record be elected instead of one that has lost records.
remedy-idempotence = the leader recognises the batch by its sequence number and doesn't append it again. With
    librdkafka, the application must then replace any producer that reports a fatal error.

## Totals

ledger-summary = { COUNT($parts) ->
    [0] { n-records }
   *[other] { n-records }: { $parts }
}
ledger-with-duplicates = { $summary } ({ $count } duplicated)
ledger-count-safe = { $count } safe
ledger-count-waiting = { $count } waiting
ledger-count-at-risk = { $count } at risk
ledger-count-lost = { $count } lost
ledger-count-failed = { $stored ->
    [0] { $count } failed
   *[other] { $count } failed ({ $stored } stored anyway)
}
ledger-count-open = { $count } in open transactions
ledger-count-aborted = { $count } in aborted transactions
ledger-omitted = { $count ->
    [one] { $count } older record is not shown. { $harmed ->
        [0] It was not lost or duplicated.
       *[other] It was lost or duplicated.
    }
   *[other] { $count } older records are not shown. { $harmed ->
        [0] None of them were lost or duplicated.
        [one] { $harmed } of them was lost or duplicated.
       *[other] { $harmed } of them were lost or duplicated.
    }
}

## One record's history

history-at = { $before_begin ->
    [true] before the story started
   *[false] at { CLOCK($time) } s
}
history-sent = { SUBJECT($producer) } sent the record with acks={ $acks } { $at }.
history-sent-repeatedly = { history-sent } It took { $attempts } attempts.
history-not-sent-yet = { history-sent } It hasn't left the producer yet.
history-told-nothing = The producer has no result yet.
history-told-success = The producer reported success { DURATION($after) } later, with offset { $offset }.
history-told-unasked = With acks=0, the send counted as complete as soon as it left the producer, { DURATION($after) }
    later. No broker acknowledged it.
history-told-failure = The producer reported a failure { DURATION($after) } later. { error-explained }
history-told-failure-but-stored = { history-told-failure } The record was stored anyway.
history-timed-out = The producer gave up { DURATION($after) } later with a TimeoutException. { $ever_sent ->
    [true] The record had already been sent, so the producer can't tell whether it was stored.
   *[false] The record never left the producer.
}
history-connection-lost = The connection was lost before a response arrived, and the request is not retried.
history-never-appended = No leader ever appended it.
history-appended = { $again ->
    [true] Broker { $broker } appended it again { $at } (offset { $offset }, epoch { $epoch }).
   *[false] Broker { $broker } appended it { $at } (offset { $offset }, epoch { $epoch }).
}
history-in-no-log = It is no longer in any log.
history-holder = { $down ->
    [true] { $broker } (down)
   *[false] { $broker }
}
history-flushed = It has been flushed to disk on { broker-list }.
history-in-page-cache = On { broker-list }, it is only in the page cache, and wouldn't survive a power loss.
history-committed = It was committed { $at }, when the high watermark passed it. { history-readers }
history-never-committed = It was never committed. { history-readers }
history-not-committed = It hasn't been committed yet. { history-readers }
history-readers = { COUNT($read_by) ->
    [0] { $readable ->
        [true] Consumers can read it, but none has yet.
       *[false] No consumer has read it.
    }
   *[other] It was read by { AND($read_by) }.
}
history-transaction = { $state ->
    [committed] Its transaction was committed.
    [aborted] Its transaction was aborted. The record stays in the log, where read_committed consumers skip it and
        read_uncommitted consumers still receive it.
   *[open] Its transaction has no marker in this partition yet, so read_committed consumers can't read it.
}
history-truncated = { $epoch ->
    [none] Broker { $broker } truncated it from its log { $at } to match the leader.
   *[other] Broker { $broker } truncated it from its log { $at }, as a follower in epoch { $epoch }.
}
history-power-lost = Broker { $broker } lost the record in a power failure { $at }.
history-disk-lost = Broker { $broker } lost its disk { $at }.
history-copied-again = { $removal } The broker now has the record again.
history-lost = The record was lost at { CLOCK($time) } s. { $cause } { $belief }
history-belief-assumed = The producer assumes the record was stored.
history-belief-success = The producer reported success and will never learn of the loss.
history-duplicated = { COUNT($offsets) ->
    [2] The record is in the log twice, at offsets { AND($offsets) }.
   *[other] The record is in the log { COUNT($offsets) } times, at offsets { AND($offsets) }.
} An earlier attempt was written but not acknowledged, so the producer retried. Consumers receive every copy.
history-duplicated-and-acknowledged = { history-duplicated } The producer only knows about offset { $offset }.
