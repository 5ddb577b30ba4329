//! What keeps a consumer group from catching up in one partition, as far as the pasted text shows.

use paste::group::{Group, Owner, Progress};

use crate::answer::Tone;

/// The causes of lag, the most severe first. `wording` explains each.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Cause {
    CannotCommit,
    NoLeader,
    HangingTransaction,
    CommittedPastLogEnd,
    Rebalancing,
    NoMember,
    CommittedOffsetStuck,
    NeverCommitted,
    TooSlow,
    /// There is lag, but a single output cannot show whether it changes.
    TrendUnknown,
    /// A lag of 1, which may be only a transaction marker.
    TransactionMarker,
    Falling,
    CaughtUp,
}

/// How an answer describes a cause.
pub(super) struct Wording {
    /// A few words, without a full stop.
    pub verdict: &'static str,
    pub explanation: &'static str,
}

/// What the paste says about a partition, apart from the group's offsets.
pub(super) struct PartitionContext {
    /// The group's partition of `__consumer_offsets` takes no writes.
    pub cannot_commit: bool,
    pub is_offline: bool,
    /// The first offset of a hanging transaction.
    pub hanging_transaction_start: Option<i64>,
}

impl Cause {
    /// The first cause that fits. `now` and `earlier` are the offsets in two outputs of kafka-consumer-groups.
    pub fn of(group: &Group, Progress { now, earlier, owner }: &Progress, context: PartitionContext) -> Cause {
        let lag = now.lag();
        let has_advanced = earlier.map(|earlier| now.committed > earlier.committed);
        // A hanging transaction stops neither a consumer that has passed it nor one that has yet to reach it. The
        // committed offset may stand one marker before it.
        let is_at_hanging = context
            .hanging_transaction_start
            .zip(now.committed)
            .is_some_and(|(start, committed)| start == committed || start.checked_sub(1) == Some(committed));
        match lag {
            _ if context.is_offline || now.end.is_none() && now.committed.is_some() => Cause::NoLeader,
            // A negative lag.
            Some(..=-1) => Cause::CommittedPastLogEnd,
            _ if lag == Some(0) || now.end == Some(0) => Cause::CaughtUp,
            _ if context.cannot_commit => Cause::CannotCommit,
            _ if is_at_hanging => Cause::HangingTransaction,
            Some(1) => Cause::TransactionMarker,
            // Consumers that assign partitions themselves commit without being members.
            _ if has_advanced == Some(true) => match earlier.and_then(|earlier| earlier.lag()) {
                None => Cause::TrendUnknown,
                // `before` is the lag in the earlier output.
                before if lag < before => Cause::Falling,
                _ => Cause::TooSlow,
            },
            _ if group.is_rebalancing => Cause::Rebalancing,
            _ if group.is_empty || *owner == Owner::Nobody => Cause::NoMember,
            None => Cause::NeverCommitted,
            _ if has_advanced.is_some() => Cause::CommittedOffsetStuck,
            _ => Cause::TrendUnknown,
        }
    }

    /// The severity. It relies on the order in which the causes are declared.
    pub fn tone(self) -> Tone {
        match self {
            _ if self <= Cause::CommittedOffsetStuck => Tone::Bad,
            _ if self <= Cause::TransactionMarker => Tone::Warning,
            _ => Tone::Good,
        }
    }

    pub fn wording(self) -> Wording {
        let (verdict, explanation) = match self {
            Cause::CannotCommit => (
                "The group's commits are failing",
                "The group's __consumer_offsets partition has no leader, or too few in-sync replicas. Members may \
                 keep reading, but they can't commit offsets.",
            ),
            Cause::NoLeader => (
                "The leader is unavailable",
                "A partition with no leader can't be read, and the tool prints no log end offset for it.",
            ),
            Cause::HangingTransaction => (
                "A hanging transaction is blocking it",
                "read_committed consumers stop at the transaction's first record, and no coordinator will ever \
                 complete the transaction.",
            ),
            Cause::CommittedPastLogEnd => (
                "The committed offset is past the end of the log",
                "Either the log has lost records, for example after an unclean election, or the offset was committed \
                 for a different log. A member that starts from this offset has to reset its position.",
            ),
            Cause::Rebalancing => (
                "The group is rebalancing",
                "Partitions that are changing owner aren't consumed during a rebalance. With the classic protocol's \
                 default assignor, all partitions are paused.",
            ),
            Cause::NoMember => (
                "No member is consuming it",
                "The consumers are down, have left the group, or no longer subscribe to the topic. Only consumers \
                 that use assign() can read without being listed.",
            ),
            Cause::CommittedOffsetStuck => (
                "The committed offset isn't advancing",
                "It is the same or lower in the later output. The consumer is stuck on a record, isn't committing, \
                 or uses read_committed and is waiting for an open transaction.",
            ),
            Cause::NeverCommitted => (
                "No offset has been committed",
                "The tool calculates lag only from committed offsets, so the consumer may still be reading. After a \
                 restart, auto.offset.reset determines where it starts.",
            ),
            Cause::TooSlow => (
                "The consumers can't keep up",
                "The committed offset is advancing, but the log is growing at least as fast.",
            ),
            Cause::TrendUnknown => (
                "One snapshot isn't enough to tell",
                "The consumer may be slow, stuck, between commits, or waiting for an open transaction. A second \
                 output would show whether the offset is advancing.",
            ),
            Cause::TransactionMarker => (
                "A lag of 1 may not be a record",
                "Every transaction ends with a marker, which takes up an offset but is never delivered to the \
                 application. An application that commits its last record's offset plus 1 stays just before the \
                 marker.",
            ),
            Cause::Falling => ("It is going down", "The lag is lower in the later output."),
            Cause::CaughtUp => ("There is no lag", "The group's committed offsets are at the end of every log."),
        };
        Wording { verdict, explanation }
    }
}
