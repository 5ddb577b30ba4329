//! Collects what an `expect` line needs from the cluster, and records the verdict.

use lab::act::Act;
use lab::recording::Line;
use scenario::language::command::Line as StoryLine;
use scenario::language::condition::{Condition, Subject};

use super::Driver;
use crate::error::Outcome;
use crate::expecting::{Observed, judge, questions};

impl Driver<'_> {
    /// Judges an `expect` line by what was last seen; afresh, if something moved and the cluster is at rest.
    pub(super) async fn expect(&mut self, line: (&StoryLine, &str), condition: &Condition) -> Outcome<()> {
        if condition.subject != Subject::Time {
            self.send_batches().await?;
            let running = self.sessions_running();
            match running.iter().all(|broker| self.engine.has_fenced(*broker)) && !running.is_empty() {
                true => self.settle().await?,
                false => self.look_if_stable().await?,
            }
        }
        if let Subject::Answer(name) = &condition.subject
            && let Some(of) = self.answers.get(name).copied()
            && self.lab.open().contains(&(of, true))
        {
            self.act(Act::Answer { of }).await?;
        }
        let moved = self.moved;
        if !moved {
            for act in questions(condition, self.tape.lines()) {
                self.act(act).await?;
            }
            self.moved = false;
        }
        let observed = Observed {
            lines: self.tape.lines(),
            answers: &self.answers,
            clients: &self.clients,
            controllers: self.lab.processes.plan.controllers.len(),
            roles: &self.roles,
            moved,
        };
        let expect = judge(line, condition, &observed, &self.engine, self.tape.number());
        self.tape.write(Line::Expect(expect));
        Ok(())
    }
}
