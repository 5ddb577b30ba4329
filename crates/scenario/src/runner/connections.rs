//! Resolves the connections that a story line names, and acts on them. A *link* is the traffic between two processes.

use replication::base::id::NodeId;
use replication::base::set::Set;
use simulation::act::{Act, Links, Operation};
use simulation::event::StepKind;

use super::{Outcome, Runner};
use crate::language::error::{Code, StoryError};
use crate::language::value::{At, LinksName, NodeName};

impl Runner {
    /// Applies one operation to each link that the name stands for.
    pub(super) fn on_links(&mut self, name: &LinksName, at: At, operation: &dyn Fn(Links) -> Operation) -> Outcome {
        self.links(name, at)?.into_iter().try_for_each(|links| self.operate(operation(links), at))
    }

    /// Cuts each named process off from all other brokers and controllers, but not from clients.
    pub(super) fn isolate(&mut self, names: &[NodeName], at: At) -> Outcome {
        for name in names {
            let all = self.links(&LinksName::Of(name.clone()), at)?;
            for links in all.into_iter().filter(|links| links.to.client().is_none()) {
                self.operate(Operation::Cut(links), at)?;
            }
        }
        Ok(())
    }

    /// Cuts every connection between two groups. A process that is named on both sides, by a role or as a
    /// combined broker and controller, stays on the first.
    pub(super) fn split(&mut self, sides: &[Vec<NodeName>; 2], at: At) -> Outcome {
        let mut groups = [Set::new(), Set::new()];
        for (group, names) in groups.iter_mut().zip(sides) {
            for name in names {
                group.extend(self.nodes_in_process(self.node(name, at)?));
            }
        }
        let [side, mut other] = groups;
        other.retain(|node| !side.contains(node));
        if other.is_empty() {
            return Err(StoryError::new(
                Code::NotPossible,
                at,
                "split the network",
                "all named processes are on one side",
            ));
        }
        let mut pairs = side.iter().flat_map(|from| other.iter().map(|to| Links::both(*from, *to)));
        pairs.try_for_each(|links| self.operate(Operation::Cut(links), at))
    }

    /// Lets one message that `hold` has stopped through on each named link, `count` times. Fails if a round finds none.
    pub(super) fn step(&mut self, name: &LinksName, count: i64, at: At) -> Outcome {
        for _ in 0..count {
            let mut has_released = false;
            for links in self.links(name, at)? {
                let step = self.advance(&Act::Operate(Operation::StepLink(links)), at)?;
                has_released |= !matches!(step.kind, StepKind::Rejected(_));
            }
            if !has_released {
                return Err(StoryError::new(
                    Code::NotPossible,
                    at,
                    "let a message through",
                    "no message is held on this connection",
                ));
            }
        }
        Ok(())
    }

    /// Resolves a name to one link, all links of a process, or the links between all pairs of nodes.
    fn links(&self, name: &LinksName, at: At) -> Result<Vec<Links>, StoryError> {
        let all: Vec<NodeId> = self.history.world().cluster.slots.keys().copied().collect();
        Ok(match name {
            LinksName::One(link) => vec![Links {
                from: self.node(&link.from, at)?,
                to: self.node(&link.to, at)?,
                purpose: link.purpose,
                both_ways: link.both_ways,
            }],
            LinksName::Of(name) => {
                let in_process = self.nodes_in_process(self.node(name, at)?);
                let others = all.into_iter().filter(|other| !in_process.contains(other));
                others.flat_map(|other| in_process.iter().map(move |id| Links::both(*id, other))).collect()
            }
            LinksName::All => {
                let pairs = all.iter().enumerate();
                pairs.flat_map(|(n, a)| all[n + 1..].iter().map(|b| Links::both(*a, *b))).collect()
            }
        })
    }
}
