//! The controllers of a cluster.

use super::Resolver;
use crate::choices::Controllers;
use crate::facts::Quorum;
use crate::layout::NoteKind::{Assumed, Guessed};
use crate::limits;
use crate::words::list;

/// Made-up controllers get ids from here on that no broker has.
const FIRST_ID: i32 = 101;

impl Resolver<'_> {
    /// Afterwards a quorum with voters has a leader among them, and `silent` has only voters that are no brokers.
    pub(super) fn decide_quorum(&mut self) {
        let down = self.layout.down();
        let mut quorum = std::mem::take(&mut self.layout.quorum);
        // `--status` has the epoch and `--replication` the lags, and a text may have both.
        for other in self.facts.quorums.iter().rev().take(2).filter(|other| other.leader == quorum.leader) {
            if quorum.epoch.is_some() && other.epoch.is_none() {
                quorum.silent.clone_from(&other.silent);
            }
            quorum.epoch = quorum.epoch.or(other.epoch);
        }
        quorum.epoch = quorum.epoch.filter(|epoch| (1..=1_000_000).contains(epoch));
        if let Some(Controllers { count, combined }) = self.choices.controllers {
            let brokers = self.ids.iter().copied().filter(|_| combined);
            let ids = brokers.chain((FIRST_ID..).filter(|id| !self.ids.contains(id)));
            quorum = Quorum { voters: ids.take(count.min(limits::VOTERS)).collect(), ..Quorum::default() };
        }
        quorum.voters.sort_unstable();
        quorum.voters.dedup();
        if quorum.voters.len() > limits::VOTERS {
            // Those that can make an answer worse are kept.
            quorum.voters.sort_by_key(|id| (!down.contains(id) && !quorum.silent.contains(id), !self.ids.contains(id)));
            let dropped = list(quorum.voters.split_off(limits::VOTERS));
            quorum.voters.sort_unstable();
            self.layout.caveats.insert("the controllers that were left out keep running");
            self.layout
                .note(Assumed, format!("The model has at most {} controllers. Left out: {dropped}.", limits::VOTERS));
        }
        quorum.silent.retain(|id| quorum.voters.contains(id) && !self.ids.contains(id));
        for id in &quorum.silent {
            self.remark(Guessed, format!("controller {id}"), "does not fetch from the active one. Taken as down.");
        }
        let rank = |id: &i32| (down.contains(id) || quorum.silent.contains(id), quorum.leader != Some(*id));
        quorum.leader = quorum.voters.iter().copied().min_by_key(rank);
        self.layout.quorum = quorum;
    }
}
