//! Converts the engine's times to the page's: µs since the `begin` line that ends the set-up of a story (a scenario).

use replication::base::time::SimTime;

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
