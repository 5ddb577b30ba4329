//! What a text refers to without showing it, such as an `env_file`, a mounted folder or an imported file.
//!
//! An all-clear needs every line that could affect it to be understood. So a reader that meets such a line records the
//! facts that it could change. That changes no value that the text has, and so can't hide a weak one. It keeps a safe
//! value from counting until the user, or the output of a tool, confirms it.

use std::collections::BTreeSet;

use crate::basis::Fact;
use crate::facts::Facts;

/// The facts that the settings of a broker or controller decide.
pub(crate) const OF_BROKERS: [Fact; 7] = [
    Fact::Copies,
    Fact::MinIsr,
    Fact::UncleanElection,
    Fact::OffsetsCopies,
    Fact::TransactionLog,
    Fact::Controllers,
    Fact::Storage,
];
pub(crate) const OF_INTERNAL_TOPICS: [Fact; 2] = [Fact::OffsetsCopies, Fact::TransactionLog];
pub(crate) const OF_PRODUCERS: [Fact; 2] = [Fact::Acks, Fact::Idempotence];

/// A line that could change a fact in a way that the text doesn't show.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Unseen {
    pub line: usize,
    /// A sentence that begins in lower case.
    pub cause: &'static str,
}

impl Facts {
    /// For each fact, the first line to be recorded is the one that an answer names.
    pub(crate) fn cannot_see(&mut self, facts: impl IntoIterator<Item = Fact>, line: usize, cause: &'static str) {
        for fact in facts {
            self.unseen.entry(fact).or_insert(Unseen { line, cause });
        }
    }

    /// For a line that loads settings. A key that the text lacks may be among them, so its default doesn't count.
    pub(crate) fn may_load(&mut self, facts: impl IntoIterator<Item = Fact>, line: usize, cause: &'static str) {
        for fact in facts {
            self.loaded.insert(fact);
            self.cannot_see([fact], line, cause);
        }
    }

    /// For a source that the variables of an application win over. `set` has the facts that those decide. If they leave
    /// neither open, the source could still shorten the delivery timeout.
    pub(crate) fn cannot_see_producer(&mut self, set: &BTreeSet<Fact>, line: usize, cause: &'static str) {
        self.may_load(OF_PRODUCERS.into_iter().filter(|fact| !set.contains(fact)), line, cause);
        if OF_PRODUCERS.iter().all(|fact| set.contains(fact)) {
            self.unseen_timeout.get_or_insert(line);
        }
    }

    /// For a line that could set anything.
    pub(crate) fn cannot_see_anything(&mut self, line: usize, cause: &'static str) {
        self.may_load(OF_BROKERS.into_iter().chain(OF_PRODUCERS), line, cause);
    }
}
