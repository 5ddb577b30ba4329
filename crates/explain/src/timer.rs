//! Describes the next timer, which the page shows when a run has settled.

use serde::Serialize;
use view::timeline::ScheduledEvent;

use crate::Message;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct NextTimer {
    pub time: i64,
    /// Which timer it is, whose, and how long after `now`.
    pub due: Message,
    pub effect: Message,
}

/// The earliest timer that is not routine, or else the earliest of all. A routine timer, such as a heartbeat's, recurs
/// even in an idle cluster. `scheduled` is sorted by time, and times are in µs.
pub fn next(scheduled: &[ScheduledEvent], now: i64) -> Option<NextTimer> {
    let ScheduledEvent { time, kind, node, partition, .. } =
        scheduled.iter().find(|timer| !timer.routine).or(scheduled.first())?;
    Some(NextTimer {
        time: *time,
        due: message!("timer-due", kind, node, partition, due_in = time - now),
        effect: message!("timer-effect", kind),
    })
}
