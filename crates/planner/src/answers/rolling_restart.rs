//! An order in which to restart all running brokers. Each step is tried on the result of the steps before it.

use paste::words::{self, count};
use simulation::act::Operation;

use super::names;
use crate::answer::{Answer, Tone};
use crate::trial::node;
use crate::{Planner, commands, story};

impl Planner {
    pub(crate) fn rolling_restart(&self) -> Result<Answer, String> {
        let order = self.restart_order()?;
        let mut answer = Answer::to("Can I restart all brokers in turn?");
        answer.play = story::caption("question", &answer.question, "This is your cluster as it is now.");
        let mut trial = self.present.clone();
        let (mut awaited, mut harmful) = (Vec::new(), Vec::new());
        for &id in &order {
            let mut impact = self.impact_of_stop(&trial, &[id])?;
            if let Some(cure) = self.cure(&trial, &[id], &impact)? {
                // Later steps count on everything that healed here, so the plan waits for all of it.
                self.add_healing_steps(&mut answer, &trial, &cure.all_that_healed(&trial));
                let back = format!("Back in sync: {}.", words::brokers(&cure.healing.brokers()));
                answer.play += &cure.healing.story_lines(&trial);
                answer.play +=
                    &story::caption(&format!("before-{id}"), &back, &format!("Broker {id} had to wait for that."));
                awaited.extend(cure.healing.brokers());
                (trial, impact) = (cure.healed, cure.remaining);
            }
            let mut text = format!("Stop broker {id}, on its machine.");
            if !impact.is_harmless() {
                harmful.push(id);
                text += &format!(" {}", impact.sentences());
                answer.find(
                    impact.tone(),
                    &format!("Interrupted while broker {id} is down"),
                    names(impact.leaderless.iter().chain(&impact.refusing)),
                );
            }
            answer.step(text, commands::STOP.to_string());
            answer.play += &story::on_brokers("stop", &[id]);
            answer.play +=
                &story::caption(&format!("stopped-{id}"), &format!("Broker {id} is stopped."), &impact.sentences());

            for operation in [Operation::Stop(node(id)), Operation::Start(node(id))] {
                trial.operate(operation);
                trial.settle()?;
            }
            let in_sync = count(trial.states().iter().filter(|state| state.isr.contains(&id)).count(), "partition");
            let text = format!("Start broker {id}, and wait until it is back in the ISR of {in_sync}.");
            answer.step(text, format!("{}\n{}", commands::START, self.describe("under-replicated")));
            answer.play += &story::on_brokers("start", &[id]);
            answer.play += &story::caption(
                &format!("started-{id}"),
                &format!("Broker {id} is back."),
                &format!("It is in the ISR of {in_sync}."),
            );
        }
        self.add_preferred_election(&mut answer);
        answer.play += &format!("elect preferred\n{}", story::SETTLE);
        answer.play +=
            &story::caption("done", "All brokers are restarted.", "Preferred replicas lead wherever they are in sync.");

        let in_order = format!("Restart {}, one at a time.", words::commas(&order).replace(',', ", "));
        if order.is_empty() {
            answer = Answer { steps: self.health()?.steps, ..Answer::to(answer.question) };
            answer.conclude(Tone::Bad, "None is running.", "Start the brokers first.");
        } else if !harmful.is_empty() {
            let reason = format!("{in_order} No order avoids an interruption at {}.", words::brokers(&harmful));
            answer.conclude(Tone::Bad, "Not without an outage.", reason);
        } else if !awaited.is_empty() {
            let reason =
                format!("{in_order} Where the plan says so, {} must be back in sync first.", words::brokers(&awaited));
            answer.conclude(Tone::Good, "Yes, with waits.", reason);
        } else {
            answer.conclude(Tone::Good, "Yes.", format!("{in_order} No partition stops taking writes."));
        }
        let mut down = self.layout.down();
        down.retain(|id| !trial.runs(*id));
        if !order.is_empty() && !down.is_empty() {
            answer.reason += &format!(" The plan leaves {} down.", words::brokers(&down));
        }
        self.qualify(&mut answer);
        Ok(answer)
    }

    /// Brokers that need no waiting go first, rack by rack. The active controller goes last, so that it changes only once.
    fn restart_order(&self) -> Result<Vec<i32>, String> {
        let mut order = Vec::new();
        for broker in self.layout.brokers.iter().filter(|broker| !broker.down) {
            let has_to_wait = !self.impact_of_stop(&self.present, &[broker.id])?.is_harmless();
            order.push((self.layout.quorum.leader == Some(broker.id), has_to_wait, &broker.rack, broker.id));
        }
        order.sort();
        Ok(order.into_iter().map(|(.., id)| id).collect())
    }
}
