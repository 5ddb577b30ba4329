//! Converts the engine's times to the page's: µs since the `begin` line that ends the set-up of a story.

use replication::base::time::{Micros, SimTime};

#[derive(Clone, Copy, Debug)]
pub struct Clock {
    pub begin: SimTime,
}

impl Clock {
    /// Times before `begin` are negative.
    pub fn time(self, at: SimTime) -> i64 {
        at.0 as i64 - self.begin.0 as i64
    }
}

/// The first time after `time` of a periodic check that is next due at `next`.
pub(crate) fn first_after(next: SimTime, period: Micros, time: SimTime) -> SimTime {
    let overdue_micros = time.since(next).0;
    if next > time {
        return next;
    }
    next + Micros((overdue_micros / period.0.max(1) + 1) * period.0)
}
