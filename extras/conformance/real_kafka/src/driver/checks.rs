//! Collects what an `expect` line needs from the real cluster, and records the verdict. A *snapshot* is the cluster's
//! state as read when it was last at rest.

use lab::act::Act;
use lab::recording::Line;
use scenario::language::command::Line as StoryLine;
use scenario::language::condition::{Condition, Subject};

use super::Driver;
use crate::error::LabResult;
use crate::expectation::{Observed, judge, requests_for};

impl Driver<'_> {
    /// Checks an `expect` line against the last snapshot. Takes a new one first if something has changed and the
    /// cluster can settle. `line` is the parsed line, and its text including any comment.
    pub(super) async fn expect(&mut self, line: (&StoryLine, &str), condition: &Condition) -> LabResult<()> {
        if condition.subject != Subject::Time {
            self.send_batches().await?;
            let awaiting_fencing = self.brokers_awaiting_fencing();
            // If the engine, which runs the story alongside, has already fenced these brokers, wait until Kafka has
            // too.
            match awaiting_fencing.iter().all(|broker| self.engine.has_fenced(*broker)) && !awaiting_fencing.is_empty()
            {
                true => self.settle().await?,
                false => self.snapshot_if_stable().await?,
            }
        }
        // If the line is about a Produce whose response has arrived since, record that response first.
        if let Subject::Answer(name) = &condition.subject
            && let Some(act_number) = self.request_act_numbers.get(name).copied()
            && self.cluster.answered_produces().contains(&act_number)
        {
            self.act(Act::Answer { of: act_number }).await?;
        }
        // Still stale if no snapshot could be taken, because a dead broker has not been fenced yet.
        let is_snapshot_stale = self.is_snapshot_stale;
        // Some facts (the named values that the line checks) need a read-only request of their own.
        if !is_snapshot_stale {
            for act in requests_for(condition, self.recorder.lines()) {
                self.act(act).await?;
            }
            self.is_snapshot_stale = false;
        }
        let observed = Observed {
            lines: self.recorder.lines(),
            answers: &self.request_act_numbers,
            clients: &self.clients,
            controllers: self.cluster.processes.spec.controllers.len(),
            roles: &self.roles,
            is_snapshot_stale,
        };
        let expect = judge(line, condition, &observed, &self.engine, self.recorder.last_number());
        self.recorder.write(Line::Expect(expect));
        Ok(())
    }
}
