//! What happens if a broker or a rack stops, crashes or goes for good.

use paste::layout::Broker;
use paste::words::{count, list};
use replication::base::id::BrokerId;
use simulation::act::Operation;

use super::healing::Healing;
use super::impact::Impact;
use super::names;
use crate::answer::{Answer, Fault, Target, Tone};
use crate::trial::Trial;
use crate::{Planner, commands, story};

impl Planner {
    pub(crate) fn what_if(&self, target: &Target, fault: Fault) -> Result<Answer, String> {
        let members = self.members(target);
        let running: Vec<i32> = members.iter().copied().filter(|id| self.present.runs(*id)).collect();
        let (mut answer, lines) = match fault {
            _ if members.is_empty() => return Err(format!("This cluster has no {target}.")),
            Fault::Gone => (self.gone(target, &members)?, story::on_brokers("lose-disk", &members)),
            _ if running.is_empty() => (self.start(target, &members)?, story::on_brokers("start", &members)),
            Fault::Stop => (self.restart(target, &running)?, story::on_brokers("stop", &running)),
            Fault::Crash => (self.crash(target, &running)?, story::on_brokers("power-loss", &running)),
        };
        self.qualify(&mut answer);
        answer.play = story::caption("question", &answer.question, "This is your cluster as it is now.")
            + &lines
            + &story::caption("answer", &answer.verdict, &answer.reason);
        Ok(answer)
    }

    /// A good answer must not sound surer than the text allows.
    pub(super) fn qualify(&self, answer: &mut Answer) {
        if answer.tone != Tone::Good {
            return;
        }
        if self.layout.topics.is_empty() {
            let votes = if self.layout.quorum.voters.is_empty() { "" } else { " The controllers keep their majority." };
            answer.conclude(Tone::Warning, "Unknown.", format!("The text lists no partition.{votes}"));
        }
        if !self.layout.caveats.is_empty() {
            answer.reason += &format!(" This assumes that {}.", list(&self.layout.caveats));
        }
    }

    pub(crate) fn restart_label(&self, broker: &Broker) -> Result<(Tone, String), String> {
        if broker.down {
            return Ok((Tone::Bad, if broker.guessed { "taken as down" } else { "down" }.into()));
        }
        let impact = self.impact_of_stop(&self.present, &[broker.id])?;
        Ok(match impact.headline() {
            Some(harm) => (impact.tone(), harm),
            None if self.layout.topics.is_empty() => (Tone::Warning, "partitions unknown".into()),
            None => (Tone::Good, "may be restarted".into()),
        })
    }

    fn restart(&self, target: &Target, brokers: &[i32]) -> Result<Answer, String> {
        let impact = self.impact_of_stop(&self.present, brokers)?;
        let mut answer = Answer::to(format!("May I restart {target} now?"));
        impact.add_findings(&mut answer);
        let cure = self.cure(&self.present, brokers, &impact)?;
        let remaining = cure.as_ref().map_or(&impact, |cure| &cure.remaining);
        let verdict = match (impact.is_harmless(), remaining.is_harmless()) {
            (true, _) => "Yes.",
            (false, true) => "Not yet.",
            (false, false) => "Not without an outage.",
        };
        answer.conclude(impact.tone(), verdict, impact.sentences());
        if let Some(cure) = &cure {
            let partly = if remaining.is_harmless() { "" } else { "partly " };
            answer.reason += &format!(" That is {partly}because {}.", cure.healing.cause(&self.present));
            self.add_healing_steps(&mut answer, &self.present, &cure.healing);
        }
        if remaining.harmed().next().is_some() {
            let text = format!(
                "Waiting does not cure this: {} Add copies elsewhere first, or accept the outage.",
                remaining.sentences()
            );
            answer.step(text, self.more_copies(remaining, brokers));
        }
        let text = format!("Just before, check that {target} is in no ISR that has no replica to spare.");
        answer.step(text, self.describe("at-min-isr") + "\n" + &self.describe("under-min-isr"));
        answer.step(
            format!("Stop {target} with a controlled shutdown. The script stops every Kafka process on the machine."),
            commands::STOP.to_string(),
        );
        answer.step("Start it again once the process has ended.", commands::START.to_string());
        Ok(answer)
    }

    /// The reassignment that leaves `min.insync.replicas` copies outside these brokers, if there are brokers enough.
    fn more_copies(&self, impact: &Impact, brokers: &[i32]) -> Option<String> {
        let moves = impact.leaderless.iter().chain(&impact.refusing).enumerate().map(|(turn, state)| {
            let min_isr = self.layout.topic(&state.topic).min_isr;
            let stopped = state.replicas.iter().filter(|id| brokers.contains(id)).count();
            Some((state, self.filled_up(state.replicas.clone(), min_isr + stopped, brokers, turn)?))
        });
        Some(self.reassign(&moves.collect::<Option<Vec<_>>>()?, "execute"))
    }

    fn failure(&self, question: String, after: &Trial, brokers: &[i32]) -> (Answer, Impact) {
        let impact = self.impact(&self.present, after, brokers);
        let mut answer = Answer::to(question);
        let verdict = impact.headline().unwrap_or("The other brokers carry on".into());
        answer.conclude(impact.tone(), verdict + ".", impact.sentences());
        impact.add_findings(&mut answer);
        (answer, impact)
    }

    fn crash(&self, target: &Target, brokers: &[i32]) -> Result<Answer, String> {
        let after = self.present.without(brokers, |id| Operation::PowerLoss(BrokerId(id)))?;
        let (mut answer, impact) = self.failure(format!("What if {target} crashes?"), &after, brokers);
        let seconds = after.0.cluster.now.since(self.present.0.cluster.now).0.div_ceil(1_000_000);
        let text = format!(
            "The controller notices after about {seconds} s (broker.session.timeout.ms). Until then acks=all stalls wherever \
             {target} is in the ISR, and records acknowledged with acks=1 but not yet copied can be lost. Then see what is affected."
        );
        if impact.loses_quorum {
            answer.step(
                format!("No controller is left to notice. acks=all times out wherever {target} is in the ISR."),
                None,
            );
        } else {
            answer.step(text, self.describe("unavailable") + "\n" + &self.describe("under-min-isr"));
        }
        let mut text = format!("Start {target} again with its disk.");
        if !impact.lost.is_empty() {
            text += " If only the process died, its records are all there; if the machine did, those not yet flushed are gone.";
        }
        answer.step(text, commands::START.to_string());
        self.add_last_resort(&mut answer, &after, impact.leaderless.iter().filter(|_| !impact.loses_quorum));
        Ok(answer)
    }

    fn gone(&self, target: &Target, brokers: &[i32]) -> Result<Answer, String> {
        let after = self.present.without(brokers, |id| Operation::LoseDisk(BrokerId(id)))?;
        let (mut answer, _) = self.failure(format!("What if {target} is gone for good?"), &after, brokers);
        let mut states = after.states();
        states.retain(|state| state.replicas.iter().any(|id| brokers.contains(id)));
        let (wiped, short): (Vec<_>, Vec<_>) =
            states.iter().partition(|state| state.replicas.iter().all(|id| brokers.contains(id)));
        if !wiped.is_empty() {
            answer.reason += &format!(" No copy at all is left of {}.", list(names(wiped.clone())));
        }
        answer.find(Tone::Bad, "No copy left", names(wiped));
        answer.find(Tone::Good, "Short of copies until reassigned", names(short.clone()));
        self.add_last_resort(&mut answer, &after, states.iter().filter(|state| state.leader.is_none()));
        let moves = short.iter().enumerate().map(|(turn, state)| {
            let kept = state.replicas.iter().copied().filter(|id| !brokers.contains(id)).collect();
            Some((*state, self.filled_up(kept, state.replicas.len(), brokers, turn)?))
        });
        let Some(moves) = moves.collect::<Option<Vec<_>>>() else {
            let text = "Too few brokers are left to hold all copies. Start a new one with the same node.id: it copies from the leaders.";
            answer.step(text, commands::START.to_string());
            return Ok(answer);
        };
        if !moves.is_empty() {
            let text =
                format!("Kafka does not replace copies by itself. Reassign {}.", count(moves.len(), "partition"));
            answer.step(text, self.reassign(&moves, "execute"));
        }
        let unregister = brokers.iter().map(|id| self.tool("cluster unregister", &format!("--id {id}")));
        answer.step(format!("Remove {target} from the cluster."), Vec::from_iter(unregister).join("\n"));
        Ok(answer)
    }

    fn start(&self, target: &Target, brokers: &[i32]) -> Result<Answer, String> {
        let (before, after) = (self.present.states(), self.present.healed(brokers)?.states());
        let mut answer = Answer::to(format!("What if I start {target}?"));
        let hosted =
            before.iter().zip(&after).filter(|(state, _)| state.replicas.iter().any(|id| brokers.contains(id)));
        for (before, after) in hosted {
            let (tone, label) = match after.leader {
                None => (Tone::Bad, "Still no leader"),
                Some(_) if after.end < before.end => (Tone::Bad, "May lose acknowledged records"),
                Some(_) if after.refuses => (Tone::Warning, "Still refuse acks=all"),
                Some(_) if before.is_writable() => (Tone::Good, "One more copy in sync"),
                Some(_) => (Tone::Good, "Writable again"),
            };
            answer.find(tone, label, [after.name()]);
        }
        let tone = answer.findings.first().map_or(Tone::Good, |finding| finding.tone);
        let reasons =
            answer.findings.iter().map(|finding| format!("{}: {}. ", finding.label, list(&finding.partitions)));
        let reason = String::from_iter(reasons) + "Its disk is taken to be intact.";
        answer.conclude(tone, if tone == Tone::Good { "It rejoins." } else { "That is not enough." }, reason);
        let mut healing = Healing::of(&self.present, &before);
        healing.0.retain(|id, _| brokers.contains(id));
        self.add_healing_steps(&mut answer, &self.present, &healing);
        Ok(answer)
    }
}
