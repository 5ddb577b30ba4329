//! What a story can say and ask about a controller quorum.

use replication::base::config::ControllerConfig;
use replication::base::id::ControllerId;
use replication::base::set::Set;
use simulation::raft::{ROLES, Setup};

use super::condition::{FactKind, FactSpec, fact, word_fact};
use super::value::NodeName;

#[derive(Clone, PartialEq, Debug)]
pub enum QuorumCommand {
    Alias {
        name: String,
        of: NodeName,
    },
    AddController {
        id: ControllerId,
        config: Box<ControllerConfig>,
    },
    /// `name` is that of the answer.
    ChangeVoter {
        controller: NodeName,
        add: bool,
        name: Option<String>,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DeclaredQuorum {
    pub controllers: Vec<i32>,
    pub aliases: Set<String>,
    pub dynamic: bool,
    pub combined: bool,
    /// The settings with which a controller is added.
    pub config: ControllerConfig,
}

impl DeclaredQuorum {
    pub(super) fn of(setup: &Setup, config: &ControllerConfig) -> Self {
        let controllers = setup.voters.iter().map(|id| id.0).collect();
        DeclaredQuorum {
            controllers,
            aliases: Set::new(),
            dynamic: setup.dynamic,
            combined: setup.combined,
            config: config.clone(),
        }
    }

    /// Roles and aliases.
    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.aliases.iter().map(String::as_str).chain(ROLES)
    }
}

pub(super) static QUORUM: &[FactSpec] = &[
    word_fact(
        "state",
        &["active", "electing", "no-majority"],
        "active if the active controller reaches a majority; electing if some voter does; else no-majority",
    ),
    fact("leader", FactKind::Controllers, "the active controller, or none"),
    fact("epoch", FactKind::Number, "of the latest election that was won"),
    fact("hw", FactKind::Number, "end of the committed metadata log"),
    fact("voters", FactKind::Controllers, "as the latest leader has them"),
    fact("voter-count", FactKind::Number, "how many those are"),
    fact("topics", FactKind::Text, "topics in the committed metadata, sorted; or none"),
];
