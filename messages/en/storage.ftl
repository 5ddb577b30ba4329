### Compaction, log directories, and topics that create themselves.

write-error = { $why ->
    [full] its disk is full
    [broken] its disk is broken
   *[other] a write has failed
}
cleaning-cause = { $why ->
    [replaced] a newer record has the same key
    [expired] it was a tombstone or a transaction's marker, and delete.retention.ms had passed
    [aborted] its transaction was aborted
    [no-key] it has no key
   *[other] { $why }
}

## The event log

event-disk-failed = The disk of { $path } on { NODE($nodes) } broke.
event-disk-repaired = The disk of { $path } on { NODE($nodes) } works again.
event-disk-replaced = The disk of { $path } on { NODE($nodes) } was replaced by an empty one.
event-disk-resized = { $size ->
    [none] The limit on the space of { $path } on { NODE($nodes) } was removed.
   *[other] The space of { $path } on { NODE($nodes) } was set to { $size }.
}
event-directory-failed = { $halts ->
    [true] Broker { $broker } halted. It cannot run without { $path }, and { write-error }.
   *[false] Broker { $broker } took { $path } offline: { write-error }. Replicas there: { $replicas }.
}
event-directory-unreported = Broker { $broker } began to shut down: it could not report its failed log directory within
    log.dir.failure.timeout.ms.
event-directory-changed = Broker { $broker } moved its replica of { $partition } to { $path }.
event-compacted = { $removed ->
    [one] Broker { $broker } compacted { $partition } below offset { $below }, and removed 1 record.
   *[other] Broker { $broker } compacted { $partition } below offset { $below }, and removed { $removed } records.
}{ $tombstones ->
    [0] { "" }
   *[other] { " " }Expired tombstones among them: { $tombstones }.
}
event-tombstone-missed = Broker { $broker } keeps the deleted key { $key } in { $partition }: its leader had already removed the
    tombstone at offset { $offset }.
event-marker-missed = Broker { $broker } missed the end of a transaction in { $partition }: its leader had already removed the
    marker at offset { $offset }.
event-topic-auto-created = Broker { $broker } had topic { $topic } created with the defaults, because { NODE($client) } asked for it.
event-auto-creation-refused = Broker { $broker } could not have topic { $topic } created for { NODE($client) }: { $error }.

## Captions

narration-same-brokers = The replicas of { $name } are on { broker-list }.
narration-directory-copying = A broker is copying its log to another of its disks, and goes on serving it.
narration-directory-moved = A move between one broker's disks changes neither the leader nor the ISR.
narration-change-auto-creation-refused = { CAPITAL_NODE($node) } asked for a missing topic, whose automatic creation was refused
    with { $error }.
narration-directory-text = A broker learns of a full or broken disk only when a write to it fails.
narration-repair-disk-text = Its records are intact. A broker that has taken it offline uses it again only after a restart.
narration-replace-disk-text = The replicas on it are gone from this broker, and those on its other disks are intact.
narration-change-directory-failed = { CAPITAL_NODE($node) } took { $path } offline, with the replicas there: { write-error }.
narration-change-directory-unreported = { CAPITAL_NODE($node) } began to shut down: it could not report its failed log directory within
    log.dir.failure.timeout.ms.
narration-change-directory-changed = { CAPITAL_NODE($node) } moved { $partitions } to { $path }.
narration-change-compacted = { CAPITAL_NODE($node) } compacted its log of { $partitions }; the remaining records keep their offsets.
narration-change-tombstone-missed = { CAPITAL_NODE($node) } kept the deleted key { $key } in { $partitions }: its leader had removed
    the tombstone after delete.retention.ms, before it was copied.
narration-change-marker-missed = { CAPITAL_NODE($node) } missed the end of a transaction in { $partitions }: its leader had removed
    the marker after delete.retention.ms, before it was copied.
narration-change-auto-created = { CAPITAL_NODE($node) } asked for { $topic }, which did not exist, so it was created with the
    defaults (auto.create.topics.enable).

## Why, and the ledger

why-places-by-count = Broker { $broker } puts a new replica in the directory with the fewest replicas. It ignores their sizes,
    and never moves one by itself.
why-directory-use = { $replicas ->
    [one] { $path } has 1 replica, and holds { $used }.
   *[other] { $path } has { $replicas } replicas, and holds { $used }.
}
why-directory-offline = Broker { $broker } took { $path } offline when a write failed: { write-error }. Its replicas stay offline
    until the broker restarts with a disk that works.
why-cleaned = { $newer ->
    [none] Compaction has removed offset { $offset } of { $partition } from the log of broker { $broker }: { cleaning-cause }.
   *[other] Compaction has removed offset { $offset } of { $partition } from the log of broker { $broker }: the record at offset
        { $newer } has the same key, and replaces it.
}
why-undeleted = Key { $key } was deleted at offset { $tombstone }, but broker { $broker } never got that tombstone: its leader had
    removed it after delete.retention.ms. So the value at offset { $offset } stays.
why-not-cleaned = { $why ->
    [ratio] The cleaner of broker { $broker } has not been over offset { $offset }: the new part of the log is not above
        min.cleanable.dirty.ratio.
    [active-segment] The cleaner of broker { $broker } has not been over offset { $offset }: it is in the active segment, which
        only a later record can close.
    [unstable] The cleaner of broker { $broker } has not been over offset { $offset }: it stops at a segment with a record that is
        not committed, or is in an open transaction.
    [min-lag] The cleaner of broker { $broker } has not been over offset { $offset }: it stops at a segment with a record that is
        younger than min.compaction.lag.ms.
   *[other] The cleaner of broker { $broker } has not been over offset { $offset } yet.
}
history-cleaned = Compaction has since removed it: { cleaning-cause }. That does not count as a loss.
why-kept-by-policy = Retention does not apply to it, because its cleanup.policy does not include delete.
