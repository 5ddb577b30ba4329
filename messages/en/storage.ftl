### Compaction, log directories, and topics that create themselves.

write-error = { $why ->
    [full] the disk was full
    [broken] the disk had failed
   *[other] a write had failed
}
cleaning-cause = { $why ->
    [replaced] a newer record has the same key
    [expired] it was a tombstone or a transaction marker, and delete.retention.ms had elapsed
    [aborted] its transaction was aborted
    [no-key] it had no key
   *[other] { $why }
}

## The event log

event-disk-failed = The disk for { $path } on { NODE($nodes) } failed.
event-disk-repaired = The disk for { $path } on { NODE($nodes) } was repaired.
event-disk-replaced = The disk for { $path } on { NODE($nodes) } was replaced with an empty one.
event-disk-resized = { $size ->
    [none] The size limit for { $path } on { NODE($nodes) } was removed.
   *[other] The size of { $path } on { NODE($nodes) } was set to { $size }.
}
event-directory-failed = { $halts ->
    [true] Broker { $broker } halted because it can't run without { $path }, where { write-error }.
   *[false] Broker { $broker } took { $path } offline because { write-error }. The directory held { $replicas ->
        [0] no replicas
        [one] { $replicas } replica
       *[other] { $replicas } replicas
    }.
}
event-directory-unreported = Broker { $broker } started shutting down because it couldn't report its failed log
    directory within log.dir.failure.timeout.ms.
event-directory-changed = Broker { $broker } moved its replica of { $partition } to { $path }.
event-compacted = { $removed ->
    [one] Broker { $broker } compacted { $partition } below offset { $below } and removed 1 record
   *[other] Broker { $broker } compacted { $partition } below offset { $below } and removed { $removed } records
}{ $tombstones ->
    [0] { "." }
    [one] { " " }({ $tombstones } expired tombstone).
   *[other] , including { $tombstones } expired tombstones.
}
event-tombstone-missed = Broker { $broker } kept the deleted key { $key } in { $partition } because the leader had
    already removed the tombstone at offset { $offset }.
event-marker-missed = Broker { $broker } missed the end of a transaction in { $partition } because the leader had
    already removed the marker at offset { $offset }.
event-topic-auto-created = Broker { $broker } auto-created topic { $topic } with the default settings because
    { NODE($client) } requested it.
event-auto-creation-refused = Broker { $broker } couldn't auto-create topic { $topic } for { NODE($client) }
    ({ $error }).

## Captions

narration-same-brokers = Partition { $name } is on { broker-list }.
narration-directory-copying = A broker is copying the log to another of its disks, and keeps serving it in the meantime.
narration-directory-moved = Moving a replica between disks on the same broker doesn't change the leader or the ISR.
narration-change-auto-creation-refused = { SUBJECT($node) } requested a topic that doesn't exist, and auto-creation
    was rejected with { $error }.
narration-directory-text = A broker only notices a full or failed disk when a write to that disk fails.
narration-repair-disk-text = The records on the disk are intact. If the broker took the disk offline, it stays offline
    until the broker restarts.
narration-replace-disk-text = The broker has lost the replicas that were on that disk, but those on its other disks are
    intact.
narration-change-directory-failed = { SUBJECT($node) } took the replicas in { $path } offline because
    { write-error }.
narration-change-directory-unreported = { SUBJECT($node) } started shutting down because it couldn't report its
    failed log directory within log.dir.failure.timeout.ms.
narration-change-directory-changed = { SUBJECT($node) } moved { $partitions } to { $path }.
narration-change-compacted = { SUBJECT($node) } compacted its log of { $partitions }, whose remaining records keep
    their offsets.
narration-change-tombstone-missed = { SUBJECT($node) } kept the deleted key { $key } in { $partitions } because the
    leader removed the tombstone (delete.retention.ms) before it was replicated.
narration-change-marker-missed = { SUBJECT($node) } missed the end of a transaction in { $partitions } because the
    leader removed the marker (delete.retention.ms) before it was replicated.
narration-change-auto-created = { SUBJECT($node) } requested { $topic }, which didn't exist, so the topic was
    created with { $replicas ->
    [none] the default settings
    [1] only one replica
   *[other] { $replicas } replicas
} (auto.create.topics.enable).

## Why, and the ledger

why-places-by-count = Broker { $broker } puts each new replica in the log directory with the fewest replicas, regardless
    of their size, and never moves replicas between directories on its own.
why-directory-use = { $replicas ->
    [0] { $path } has no replicas and uses { $used }.
    [one] { $path } has 1 replica and uses { $used }.
   *[other] { $path } has { $replicas } replicas and uses { $used }.
}
why-directory-offline = Broker { $broker } took { $path } offline after a write error, because { write-error }. The
    replicas in that directory will stay offline until the broker restarts with a working disk.
why-cleaned = { $newer ->
    [none] Compaction removed offset { $offset } of { $partition } from broker { $broker }'s log because
        { cleaning-cause }.
   *[other] Compaction removed offset { $offset } of { $partition } from broker { $broker }'s log because the newer
        record at offset { $newer } has the same key.
}
why-undeleted = Key { $key } was deleted at offset { $tombstone }, but broker { $broker } never received the tombstone,
    because the leader had already removed it after delete.retention.ms. As a result, the value at offset { $offset } is
    still there.
why-not-cleaned = { $why ->
    [ratio] Broker { $broker }'s log cleaner hasn't processed offset { $offset } because the dirty part of the log
        doesn't exceed min.cleanable.dirty.ratio.
    [active-segment] Broker { $broker }'s log cleaner hasn't processed offset { $offset } because that offset is in the
        active segment, which can't roll until another record is written.
    [unstable] Broker { $broker }'s log cleaner hasn't processed offset { $offset } because cleaning stops at the first
        segment with a record that is uncommitted or part of an open transaction.
    [min-lag] Broker { $broker }'s log cleaner hasn't processed offset { $offset } because cleaning stops at the first
        segment with a record newer than min.compaction.lag.ms.
   *[other] Broker { $broker }'s log cleaner hasn't processed offset { $offset } yet.
}
history-cleaned = Compaction has since removed it because { cleaning-cause }. That doesn't count as a loss.
why-kept-by-policy = Retention doesn't apply, because the topic's cleanup.policy doesn't include “delete”.
