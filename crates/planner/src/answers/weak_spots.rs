//! Risks that are in the placement and the settings, before anything fails.

use paste::words::{count, list};

use super::names;
use crate::Planner;
use crate::answer::{Answer, Tone};
use crate::setup::UNCLEAN_ELECTION;
use crate::trial::PartitionState;

#[derive(Clone, Copy)]
enum WeakSpot {
    SingleCopy,
    OneRack,
    NoSpareCopy,
    MinIsrOne,
    UncleanElection,
}
use WeakSpot::*;

/// With label and consequence, the gravest first.
const WEAK_SPOTS: [(WeakSpot, &str, &str); 5] = [
    (SingleCopy, "A single copy", "offline at every restart, and lost with one disk"),
    (OneRack, "All copies in one rack", "offline if that rack fails"),
    (NoSpareCopy, "min.insync.replicas needs every copy", "every restart stops acks=all"),
    (MinIsrOne, "min.insync.replicas is 1", "acks=all can succeed with a record on one broker only"),
    (UncleanElection, "Unclean election is on", "a replica that lacks acknowledged records can become the leader"),
];

impl Planner {
    pub(crate) fn weak_spots(&self) -> Answer {
        let mut answer = Answer::to("Are there weak spots?");
        let mut states = self.present.states();
        // A partition that is moving is judged by where it ends.
        states.iter_mut().for_each(|state| state.replicas.retain(|id| !state.removing.contains(id)));
        let mut reasons = Vec::new();
        for (spot, label, consequence) in WEAK_SPOTS {
            let found: Vec<_> = states.iter().filter(|state| self.has(state, spot)).collect();
            let mut topics: Vec<_> = found.iter().map(|state| state.topic.as_str()).collect();
            topics.dedup();
            if !found.is_empty() {
                reasons.push(format!("{label} in {}: {consequence}.", list(&topics)));
                self.add_remedy(&mut answer, spot, &found, &topics);
                answer.find(Tone::Warning, label, names(found));
            }
        }
        match reasons.len() {
            0 => answer.conclude(
                Tone::Good,
                "None found.",
                "Every partition needs two copies to acknowledge, and has one to spare.",
            ),
            n => answer.conclude(Tone::Warning, format!("Yes, of {}.", count(n, "kind")), reasons.join(" ")),
        }
        if self.layout.min_isr_unknown {
            let command = self.tool("configs", "--describe --all --entity-type topics");
            answer.step("The text does not give min.insync.replicas. Add the output of this command.", command);
        }
        if self.racks().is_empty() {
            let command = self.tool("broker-api-versions", "| grep 'id:'");
            answer.step("No racks are known. If you have some, add the output of this command.", command);
        }
        self.qualify(&mut answer);
        answer
    }

    fn has(&self, state: &PartitionState, spot: WeakSpot) -> bool {
        let (topic, copies) = (self.layout.topic(&state.topic), state.replicas.len());
        match spot {
            SingleCopy => copies == 1,
            _ if copies <= 1 => false,
            OneRack => {
                let rack = self.rack_of(state.replicas[0]);
                rack.is_some() && state.replicas.iter().all(|id| self.rack_of(*id) == rack)
            }
            NoSpareCopy => topic.min_isr >= copies,
            MinIsrOne => topic.min_isr == 1,
            UncleanElection => topic.settings.get(UNCLEAN_ELECTION).is_some_and(|value| value == "true"),
        }
    }

    fn add_remedy(&self, answer: &mut Answer, spot: WeakSpot, found: &[&PartitionState], topics: &[&str]) {
        let set = |setting: &str| {
            Some(Vec::from_iter(topics.iter().map(|topic| self.alter_topic(topic, setting))).join("\n"))
        };
        // Keeps the first replicas, and adds others until there are `copies`.
        let spread = |kept: usize, copies: usize| {
            let moves = found.iter().enumerate().map(|(turn, state)| {
                let kept = state.replicas.iter().copied().take(kept).collect();
                Some((*state, self.filled_up(kept, copies.max(state.replicas.len()), &[], turn)?))
            });
            Some(self.reassign(&moves.collect::<Option<Vec<_>>>()?, "execute"))
        };
        let has_three = found.iter().all(|state| state.replicas.len() >= 3);
        let (remedy, command) = match spot {
            OneRack if self.racks().len() < 2 => ("add brokers in another rack", None),
            OneRack => ("spread the copies over the racks", spread(1, 2)),
            UncleanElection => ("turn unclean election off", set(&format!("{UNCLEAN_ELECTION}=false"))),
            NoSpareCopy | MinIsrOne if has_three => ("set min.insync.replicas to 2", set("min.insync.replicas=2")),
            _ => match (spread(usize::MAX, 3), spot) {
                (Some(command), _) => ("raise the copies to 3, then use min.insync.replicas=2", Some(command)),
                (None, NoSpareCopy) => (
                    "add a third broker and copy, or accept less durability with min.insync.replicas=1",
                    set("min.insync.replicas=1"),
                ),
                (None, _) => ("3 copies with min.insync.replicas=2 are safe, but need 3 running brokers", None),
            },
        };
        answer.step(format!("{}: {remedy}.", list(topics)), command);
    }
}
