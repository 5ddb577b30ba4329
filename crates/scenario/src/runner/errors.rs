//! The errors of a line that cannot be carried out. Each names the command, its subject and the cause.

use replication::base::config::ConfigError;
use replication::base::id::NodeId;
use simulation::act::Operation;
use simulation::event::Rejected;
use simulation::names::Label;
use simulation::raft::DiskFault;

use super::Runner;
use crate::language::error::{Code, SourceLocation, StoryError};

/// Why the name of a client stands for no process.
pub(super) const NOT_CREATED: &str = "no line that has run so far creates it";

/// The most characters of a line that an error quotes.
const QUOTED_CHARACTERS: usize = 60;

impl Runner {
    /// An error that quotes the current line, such as "cannot run `hold-replica b3`: b3 is paused".
    pub(super) fn cannot_run(&self, at: SourceLocation, cause: impl Into<String>) -> StoryError {
        StoryError::new(Code::NotPossible, at, format!("run {}", self.quoted_line()), cause)
    }

    /// The error for a name that the parser has accepted, but that no process has at this point of the run.
    pub(super) fn unresolved(&self, code: Code, name: &str, at: SourceLocation, cause: &str) -> StoryError {
        StoryError::new(code, at, name, format!("{} needs it, but {cause}", self.quoted_line()))
    }

    /// The error for an operation that the cluster has rejected. A fault of one process is named by a verb, as in
    /// "cannot crash b1: it is already down", because its line may have several targets.
    pub(super) fn rejected(&self, operation: &Operation, why: &Rejected, at: SourceLocation) -> StoryError {
        let cluster = &self.history.world().cluster;
        match verb_and_target(operation) {
            Some((verb, node)) => {
                let action = format!("{verb} {}", node.label(cluster));
                StoryError::new(Code::NotPossible, at, action, cause(operation, why, &|_| "it".into()))
            }
            None if let Rejected::NoSuchDirectory(broker) = why => {
                let paths = Vec::from_iter(cluster.log_dirs(*broker).iter().map(|dir| &*dir.path)).join(", ");
                self.cannot_run(at, format!("the log directories of {broker} are {paths}"))
            }
            None => self.cannot_run(at, cause(operation, why, &|node| node.label(cluster).to_string())),
        }
    }

    pub(super) fn quoted_line(&self) -> String {
        match self.line_text.char_indices().nth(QUOTED_CHARACTERS) {
            Some((end, _)) => format!("`{}…`", &self.line_text[..end]),
            None => format!("`{}`", self.line_text),
        }
    }
}

/// What an operation does to a single process, and that process. `None` for other operations.
fn verb_and_target(operation: &Operation) -> Option<(&'static str, NodeId)> {
    let disk_verb = |fault| match fault {
        DiskFault::PowerLoss => "cut the power of",
        DiskFault::Lost => "wipe the disk of",
        DiskFault::Slow(_) => "slow the disk of",
    };
    Some(match *operation {
        Operation::AddBroker { id, .. } => ("add", NodeId::Broker(id)),
        Operation::AddController { id, .. } => ("add", NodeId::Controller(id)),
        Operation::Crash(node) => ("crash", node),
        Operation::Stop(node) => ("stop", node),
        Operation::Start(node) => ("start", node),
        Operation::Pause(node) => ("pause", node),
        Operation::Resume(node) => ("resume", node),
        Operation::Configure { node, .. } => ("configure", node),
        Operation::PowerLoss(broker) => (disk_verb(DiskFault::PowerLoss), NodeId::Broker(broker)),
        Operation::LoseDisk(broker) => (disk_verb(DiskFault::Lost), NodeId::Broker(broker)),
        Operation::SlowDisk { broker, per_append } => (disk_verb(DiskFault::Slow(per_append)), NodeId::Broker(broker)),
        Operation::ControllerDisk { id, fault } => (disk_verb(fault), NodeId::Controller(id)),
        Operation::Retention { broker, .. } => ("delete records on", NodeId::Broker(broker)),
        Operation::Rate { client, .. } => ("change the rate of", NodeId::Client(client)),
        _ => return None,
    })
}

/// Why an operation was rejected. `subject` gives the word for a process: its name, or "it".
fn cause(operation: &Operation, why: &Rejected, subject: &dyn Fn(NodeId) -> String) -> String {
    let about = |node: &NodeId, state: &str| format!("{} {state}", subject(*node));
    match (why, operation) {
        (Rejected::NotRunning(node), Operation::Crash(_) | Operation::Stop(_)) => about(node, "is already down"),
        (Rejected::NotRunning(node), _) => about(node, "is down"),
        (Rejected::AlreadyRunning(node), _) => about(node, "is already running"),
        (Rejected::AlreadyPaused(node), Operation::Pause(_)) => about(node, "is already paused"),
        (Rejected::AlreadyPaused(node), _) => about(node, "is paused"),
        (Rejected::NotPaused(node), _) => about(node, "is not paused"),
        (Rejected::Unknown(node), _) => about(node, "has not been added yet"),
        (Rejected::AlreadyThere(node), _) => about(node, "already exists"),
        (Rejected::NoSuchDirectory(broker), _) => format!("{broker} has no such log directory"),
        (Rejected::NobodyToTalkTo, _) => "there is no controller yet".into(),
        (Rejected::NeedsQuorum, _) => {
            "this needs a controller quorum; add controllers=1 or controllers=3 to the cluster line".into()
        }
        (Rejected::NothingDue, Operation::Rate { .. }) => {
            "it is not sending at a rate; start that with produce rate=".into()
        }
        (Rejected::NothingDue, _) => "there is nothing to act on at this point".into(),
        (Rejected::Config(ConfigError::UnknownName { .. }), Operation::Configure { name, .. }) => {
            format!("it has no setting {name}")
        }
        (Rejected::Config(_), Operation::Configure { name, value, .. }) => format!("{name} cannot be {value}"),
        (Rejected::Config(_), _) => "a setting is invalid".into(),
    }
}
