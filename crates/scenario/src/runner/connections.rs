//! Carries out the story lines that disturb the network, such as `cut`, `isolate`, `split` and `step`.
//!
//! A line names *links*. A link is the traffic between two processes, over however many TCP connections they have; the
//! messages for the user call it a connection. A `LinkSelector` picks one link, or only one direction or kind of its
//! traffic.

use replication::base::set::Set;
use simulation::act::{LinkSelector, Operation, StepInput};
use simulation::event::StepKind;

use super::{Outcome, Runner};
use crate::language::error::{Code, SourceLocation, StoryError};
use crate::language::value::{LinksName, NodeName};

impl Runner {
    /// Applies one operation to each link that the name stands for.
    pub(super) fn on_links(
        &mut self,
        name: &LinksName,
        at: SourceLocation,
        operation: &dyn Fn(LinkSelector) -> Operation,
    ) -> Outcome {
        self.links(name, at)?.into_iter().try_for_each(|link| self.operate(operation(link), at))
    }

    /// Cuts each named process off from all other brokers and controllers, but not from clients.
    pub(super) fn isolate(&mut self, names: &[NodeName], at: SourceLocation) -> Outcome {
        for name in names {
            let all = self.links(&LinksName::Of(name.clone()), at)?;
            for link in all.into_iter().filter(|link| link.to.client().is_none()) {
                self.operate(Operation::Cut(link), at)?;
            }
        }
        Ok(())
    }

    /// Cuts every link between two groups of processes. One process can end up in both under different names, such as
    /// `b1` and `c1` of a combined broker and controller. It then belongs to the first group only.
    pub(super) fn split(&mut self, sides: &[Vec<NodeName>; 2], at: SourceLocation) -> Outcome {
        let mut groups = [Set::new(), Set::new()];
        for (group, names) in groups.iter_mut().zip(sides) {
            for name in names {
                group.extend(self.nodes_in_process(self.node(name, at)?));
            }
        }
        let [first, mut second] = groups;
        second.retain(|node| !first.contains(node));
        if second.is_empty() {
            return Err(self.cannot_run(at, "all named processes are on one side"));
        }
        for from in &first {
            for to in &second {
                self.operate(Operation::Cut(LinkSelector::both(*from, *to)), at)?;
            }
        }
        Ok(())
    }

    /// Carries out `step`. An earlier `hold` line makes messages wait; this delivers one of them on each named link, and
    /// does so `count` times. It fails if, one of those times, no link has a message waiting.
    pub(super) fn step(&mut self, name: &LinksName, count: i64, at: SourceLocation) -> Outcome {
        for _ in 0..count {
            let mut has_released = false;
            for link in self.links(name, at)? {
                let step = self.advance(&StepInput::Operate(Operation::StepLink(link)), at)?;
                has_released |= !matches!(step.kind, StepKind::Rejected(_));
            }
            if !has_released {
                return Err(StoryError::new(
                    Code::NotPossible,
                    at,
                    &self.line_text,
                    "no message is held on this connection",
                ));
            }
        }
        Ok(())
    }

    /// Resolves a name to one link, all links of a process, or the links between all pairs of nodes.
    fn links(&self, name: &LinksName, at: SourceLocation) -> Result<Vec<LinkSelector>, StoryError> {
        // The cluster has a slot for every process, running or not.
        let nodes = || self.history.world().cluster.slots.keys().copied();
        let mut links = Vec::new();
        match name {
            LinksName::One(link) => links.push(LinkSelector {
                from: self.node(&link.from, at)?,
                to: self.node(&link.to, at)?,
                purpose: link.purpose,
                both_ways: link.both_ways,
            }),
            LinksName::Of(name) => {
                let in_process = self.nodes_in_process(self.node(name, at)?);
                for other in nodes().filter(|other| !in_process.contains(other)) {
                    in_process.iter().for_each(|id| links.push(LinkSelector::both(*id, other)));
                }
            }
            LinksName::All => {
                for from in nodes() {
                    for to in nodes().filter(|to| from < *to) {
                        links.push(LinkSelector::both(from, to));
                    }
                }
            }
        }
        Ok(links)
    }
}
