//! The commands and facts of a controller quorum, and what the parser remembers about it.

use replication::base::config::ControllerConfig;
use replication::base::id::ControllerId;
use replication::base::set::Set;
use simulation::raft::{ROLES, Setup};

use super::condition::{FactKind, FactSpec, fact, word_fact};
use super::value::NodeName;

#[derive(Clone, PartialEq, Debug)]
pub enum QuorumCommand {
    /// Gives the controller `of` a second name.
    Alias {
        name: String,
        of: NodeName,
    },
    AddController {
        id: ControllerId,
        config: Box<ControllerConfig>,
    },
    /// Adds (`add`) or removes a voter. Later lines find the answer under `name`, which the line gives with `as=`.
    ChangeVoter {
        controller: NodeName,
        add: bool,
        name: Option<String>,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DeclaredQuorum {
    pub controllers: Vec<i32>,
    /// The second names that `alias` lines have given to controllers.
    pub aliases: Set<String>,
    /// Voters can be added and removed (`kraft.version=1`).
    pub dynamic: bool,
    /// A controller runs in the same process as the broker with its id.
    pub combined: bool,
    /// The settings with which a controller is added.
    pub config: ControllerConfig,
}

impl DeclaredQuorum {
    pub fn of(setup: &Setup, config: &ControllerConfig) -> Self {
        let controllers = setup.voters.iter().map(|id| id.0).collect();
        DeclaredQuorum {
            controllers,
            aliases: Set::new(),
            dynamic: setup.dynamic,
            combined: setup.combined,
            config: config.clone(),
        }
    }

    /// The words that name a controller besides its id: the aliases, and roles such as `active`.
    pub(super) fn names(&self) -> Vec<&str> {
        let mut names: Vec<_> = self.aliases.iter().map(String::as_str).collect();
        names.extend_from_slice(&ROLES);
        names
    }
}

/// The facts that `expect quorum …` can check. A fact is a property written as `name=value`.
pub(super) static QUORUM: &[FactSpec] = &[
    word_fact(
        "state",
        &["active", "electing", "no-majority"],
        "active if the active controller can reach a majority; electing if some other voter can; otherwise no-majority",
    ),
    fact("leader", FactKind::Controllers, "the active controller, or none"),
    fact("epoch", FactKind::Number, "the epoch of the most recently elected leader"),
    fact("hw", FactKind::Number, "the high watermark of the metadata log"),
    fact("voters", FactKind::Controllers, "the voters, according to the most recent leader"),
    fact("voter-count", FactKind::Number, "the number of voters"),
    fact("topics", FactKind::Text, "the topics in the committed metadata, sorted; or none"),
];
