//! Lets model time pass: to a given time, or until something holds.

use replication::base::time::SimTime;
use simulation::act::Act;

use super::{Outcome, Runner};
use crate::language::condition::Condition;
use crate::language::error::{Code, StoryError};
use crate::language::value::{At, print_duration};
use crate::reading::unmet;
use crate::unsettled::unsettled;

impl Runner {
    /// Runs to a time. With `steps`, takes only that many of the steps due at exactly that time.
    pub(super) fn run_to(&mut self, until: u64, steps: Option<u64>, at: At) -> Outcome {
        let due = |runner: &Self| runner.history.world().cluster.next_due_at().map(|at| at.0);
        let last_before = if steps.is_some() { until.saturating_sub(1) } else { until };
        while due(self).is_some_and(|due| due <= last_before) {
            self.advance(&Act::Due, at)?;
        }
        match steps {
            Some(steps) => {
                for _ in 0..steps {
                    self.advance(&Act::Due, at)?;
                }
            }
            None if self.mark().time < until => {
                self.advance(&Act::Wait(SimTime(until)), at)?;
            }
            None => {}
        }
        Ok(())
    }

    /// Runs until `pending` lists nothing; fails with `code` and that list after `max` µs.
    pub(super) fn wait(&mut self, pending: impl Fn(&Self) -> Vec<String>, max: u64, code: Code, at: At) -> Outcome {
        let until = self.mark().time.saturating_add(max);
        loop {
            let what = pending(self);
            if what.is_empty() {
                return Ok(());
            }
            let due = self.history.world().cluster.next_due_at();
            if due.is_none_or(|due| due.0 > until) {
                let expected = format!("it was waited for during {}", print_duration(max));
                return Err(StoryError::new(code, at, what.join(", "), expected));
            }
            self.advance(&Act::Due, at)?;
        }
    }

    pub(super) fn settle(&mut self, max: u64, at: At) -> Outcome {
        self.wait(|runner| unsettled(runner.history.world()), max, Code::NotSettled, at)
    }

    pub(super) fn run_until(&mut self, condition: &Condition, max: u64, at: At) -> Outcome {
        let pending = |runner: &Self| unmet(condition, &runner.history, &runner.memory);
        self.wait(pending, max, Code::NeverHappened, at).map_err(|error| match error.code {
            Code::NeverHappened => {
                let expected = format!("at the end of {} it was {}", print_duration(max), error.found);
                StoryError::new(Code::NeverHappened, at, condition.to_string(), expected)
            }
            _ => error,
        })
    }
}
