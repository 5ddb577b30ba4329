//! The steps of the tour, in the order in which *Try* offers them. The tour starts with single records, where cause and
//! effect can be followed, and then adds traffic and partitions.

use replication::base::config::Acks;
use view::problem::fault::FaultKind::{self, Cut, Down, Isolated};

use super::press::Press;
use super::run::Run;
use super::trial::Trial;
use crate::Message;

pub struct Step {
    pub name: &'static str,
    /// The button's words and its action. `None` where the step makes no sense.
    pub press: fn(&Run<'_>) -> Option<(Message, Press)>,
    /// What the press must achieve on a clone.
    pub goal: fn(&Trial<'_>) -> bool,
    /// Whether the run has shown the lesson, through *Try* or otherwise.
    pub is_shown: fn(&Run<'_>) -> bool,
    /// The faults of brokers that earlier steps leave open. Any other fault is fixed first.
    pub faults: &'static [FaultKind],
    /// Playback pauses for it, because the moment passes sooner than one can read.
    pub is_urgent: bool,
}

pub const RECORDS: &[Step] = &[
    // Followers pull the record, their next fetch tells the leader, and the high watermark moves.
    Step {
        name: "commit",
        press: |run| Some((message!("narration-try-send"), run.send("all")?)),
        goal: |trial| trial.is_committed(),
        is_shown: |run| run.first_commit().is_some(),
        faults: &[],
        is_urgent: false,
    },
    ACKNOWLEDGE_EARLY,
    LOSE_THE_RECORD,
    // The old leader returns as a follower, and truncates what was lost.
    Step {
        name: "restart-after-loss",
        press: |run| run.bring_back(run.holders_of(&run.lost())),
        goal: |trial| trial.are_all_in_sync(),
        is_shown: |run| run.has_truncated(&run.lost()),
        faults: &[Down],
        is_urgent: false,
    },
    // With acks=all, the producer is still waiting at that moment. On the way, it has to find the new leader.
    Step {
        name: "await-acknowledgement",
        press: |run| {
            let press = run.send_after("").filter(|_| run.has_lost())?;
            Some((message!("narration-try-send-with", acks = "all"), run.timed(press)))
        },
        goal: |trial| trial.crash_of_only_holder_leads_to(|later| later.is_saved_by_retry()),
        is_shown: |run| run.has_saved_by_retry(),
        faults: &[],
        is_urgent: false,
    },
    // The same crash now loses nothing, because the producer retries.
    Step {
        name: "retry",
        press: |run| {
            let applies = run.has_lost() && !run.departure()?.has_left();
            let press = run.crash_only_holder(/* is_acknowledged */ false).filter(|_| applies)?;
            Some((message!("narration-try-crash-now"), press))
        },
        goal: |trial| trial.is_saved_by_retry(),
        is_shown: |run| run.has_saved_by_retry(),
        faults: &[],
        is_urgent: true,
    },
    // Truncating an unacknowledged copy is not a loss.
    Step {
        name: "restart-after-retry",
        press: |run| run.bring_back(run.holders_of(&run.saved_by_retry())),
        goal: |trial| trial.are_all_in_sync(),
        is_shown: |run| run.has_truncated(&run.saved_by_retry()),
        faults: &[Down],
        is_urgent: false,
    },
    // A write waits for every in-sync replica, until the leader removes the one that lags.
    Step {
        name: "drop-follower",
        press: |run| Some((message!("narration-try-cut-follower"), run.cut_follower_and_send()?)),
        goal: |trial| trial.is_acknowledged() && !trial.are_all_in_sync(),
        is_shown: |run| run.has_dropped_follower(),
        faults: &[],
        is_urgent: false,
    },
    // The ISR falls below min.insync.replicas.
    Step {
        name: "shrink-isr",
        press: |run| run.crash_followers().filter(|_| run.has_dropped_follower() && run.send("all").is_some()),
        goal: |trial| trial.is_under_min_isr(),
        is_shown: |run| run.is_under_min_isr() || run.first_rejection().is_some(),
        faults: &[Cut],
        is_urgent: false,
    },
    // A write is then rejected, rather than stored on one broker.
    Step {
        name: "reject",
        press: |run| {
            let applies = run.is_under_min_isr() && run.has_dropped_follower();
            Some((message!("narration-try-send-another"), applies.then(|| run.send("all"))??))
        },
        goal: |trial| trial.is_rejected(),
        is_shown: |run| run.first_rejection().is_some(),
        faults: &[Cut, Down],
        is_urgent: false,
    },
    // The followers catch up, and the producer's retry succeeds.
    Step {
        name: "repair",
        press: |run| (run.is_rejected() && run.has_dropped_follower()).then(|| run.repair())?,
        goal: |trial| trial.is_acknowledged() && trial.are_all_in_sync(),
        is_shown: |run| run.has_recovered_from_rejection(),
        faults: &[Cut, Down],
        is_urgent: true,
    },
];

pub const TRAFFIC: &[Step] = &[
    KEEP_SENDING,
    Step {
        is_shown: |run| run.is_sending_with_weak_acks() || !run.lost_by_stale_leader().is_empty(),
        ..SWITCH_TO_ACKS_1
    },
    // A leader that has been replaced doesn't know it, and goes on acknowledging records. Any change of leader can lose
    // records with acks=1, even the controller's own return to the preferred leader, but that doesn't show this.
    Step {
        name: "isolate-leader",
        press: |run| run.isolate_leader().filter(|_| run.is_sending_with_weak_acks()),
        goal: |trial| trial.is_lost(),
        is_shown: |run| !run.lost_by_stale_leader().is_empty(),
        faults: &[],
        is_urgent: false,
    },
    // It has to give way to the newer epoch, and truncates what was lost.
    Step {
        name: "reconnect-leader",
        press: |run| run.bring_back(run.holders_of(&run.lost_by_stale_leader())),
        goal: |trial| trial.are_all_in_sync(),
        is_shown: |run| run.has_truncated(&run.lost_by_stale_leader()),
        faults: &[Down, Isolated],
        is_urgent: false,
    },
];

pub const PARTITIONS: &[Step] = &[
    // Only the partition that the broker led gets a new leader.
    Step {
        name: "fail-over",
        press: |run| run.crash_at_worst_moment().or_else(|| run.crash_leader()),
        goal: |trial| trial.has_failed_over(),
        is_shown: |run| run.has_displaced_preferred_leader(),
        faults: &[],
        is_urgent: false,
    },
    // It comes back in sync, but leads nothing.
    Step {
        name: "rejoin",
        press: |run| run.bring_back(run.displaced().into_iter().map(|(_, preferred)| preferred).collect()),
        goal: |trial| trial.are_all_in_sync(),
        is_shown: |run| run.has_had_preferred_leader_follow(),
        faults: &[Down],
        is_urgent: false,
    },
    // A preferred leader election gives it its partition back.
    Step {
        name: "elect-preferred",
        press: |run| run.elect_preferred(),
        goal: |trial| trial.has_restored_preferred_leader(),
        is_shown: |run| run.preferred_leader_restored_at().is_some(),
        faults: &[],
        is_urgent: false,
    },
];

/// The suggestions of the cluster with racks, which the tour does not lead to.
pub const RACKS: &[Step] = &[
    KEEP_SENDING,
    Step {
        name: "crash-rack",
        press: |run| run.crash_rack(),
        goal: |trial| trial.has_failed_over(),
        is_shown: |run| run.has_acted_on_rack(),
        faults: &[],
        is_urgent: false,
    },
    SWITCH_TO_ACKS_1,
    LOSE_RECORDS,
];

/// The part on partitions has no lesson on acks. These steps show the loss to a user whose own crash has missed it.
pub const AFTER_A_HARMLESS_CRASH: &[Step] = &[LOSE_RECORDS, ACKNOWLEDGE_EARLY, LOSE_THE_RECORD];

/// With acks=1, a record is acknowledged before any fetch has asked for it.
const ACKNOWLEDGE_EARLY: Step = Step {
    name: "acknowledge-early",
    press: |run| {
        let send = run.send("1").filter(|_| run.sender().is_none())?;
        Some((message!("narration-try-send-with", acks = "1"), run.timed(send)))
    },
    goal: |trial| trial.can_be_lost_now(),
    is_shown: |run| run.has_lost(),
    faults: &[],
    is_urgent: false,
};

/// The user's own send is not timed, so its record may leave at once. One that follows it has to wait for new fetches.
pub const SEND_ANOTHER_AT_ONCE: Step = Step {
    name: "send-at-once",
    press: |run| Some((message!("narration-try-send-at-once"), run.send_behind_departed()?)),
    goal: |trial| trial.can_be_lost_now(),
    is_shown: |run| run.has_lost(),
    faults: &[],
    is_urgent: true,
};

/// The controller elects a replica from the ISR, the epoch rises, and the record is lost.
pub const LOSE_THE_RECORD: Step = Step {
    name: "lose-record",
    press: |run| Some((message!("narration-try-crash-now"), run.crash_only_holder(/* is_acknowledged */ true)?)),
    goal: |trial| trial.is_lost(),
    is_shown: |run| run.has_lost(),
    faults: &[],
    is_urgent: true,
};

/// The price of acks=all is the wait. Somebody who has started with acks=1 gets to see the loss first.
const KEEP_SENDING: Step = Step {
    name: "keep-sending",
    press: |run| {
        let press = run.keep_sending("all").filter(|_| !run.is_sending_with_weak_acks() || run.has_lost())?;
        Some((message!("narration-try-keep-sending", acks = "all"), press))
    },
    goal: |trial| trial.is_acknowledged(),
    is_shown: |run| run.first_stream(|acks| acks == Acks::All).is_some(),
    faults: &[],
    is_urgent: false,
};

/// The price of acks=1 is that some records are always at risk.
const SWITCH_TO_ACKS_1: Step = Step {
    name: "switch-to-acks-1",
    press: |run| {
        let words = match run.sender() {
            Some(_) => message!("narration-try-switch-to-acks-1"),
            None => message!("narration-try-keep-sending", acks = "1"),
        };
        Some((words, run.keep_sending("1")?))
    },
    goal: |trial| trial.is_acknowledged(),
    is_shown: |run| run.is_sending_with_weak_acks() || run.has_lost(),
    faults: &[],
    is_urgent: false,
};

/// A crash at the worst moment loses those records.
const LOSE_RECORDS: Step = Step {
    name: "lose-records",
    press: |run| run.crash_at_worst_moment(),
    goal: |trial| trial.is_lost(),
    is_shown: |run| run.has_lost(),
    faults: &[],
    is_urgent: false,
};
