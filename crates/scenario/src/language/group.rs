//! Story lines about consumer groups, parsed.

use super::value::PartitionName;
pub use crate::printed::groups::Reset;

/// A call of a group member's API or of kafka-consumer-groups. `by` is the name of the calling consumer.
#[derive(Clone, PartialEq, Debug)]
pub enum GroupCommand {
    Subscribe {
        by: String,
        topics: Vec<String>,
    },
    Unsubscribe {
        by: String,
    },
    /// `commitSync()` if `sync`, else `commitAsync()`. Without an offset it commits the consumer's position, and
    /// without a partition all of its positions.
    Commit {
        by: String,
        partition: Option<PartitionName>,
        offset: Option<i64>,
        sync: bool,
    },
    /// The application resumes (`on`) or stops calling `poll()`.
    Polling {
        by: String,
        on: bool,
    },
    /// Commits offsets for a group that has no members yet.
    GivenOffsets {
        group: String,
        offsets: Vec<(PartitionName, i64)>,
    },
    /// In the background, this and `Delete` send one request to the coordinator, and don't wait for its response.
    ResetOffsets {
        reset: Reset,
        is_in_background: bool,
    },
    Delete {
        group: String,
        is_in_background: bool,
    },
}

impl GroupCommand {
    /// The equivalent call of kafka-consumer-groups; `None` for a call of the consumer's API.
    pub fn command_line(&self) -> Option<String> {
        match self {
            GroupCommand::ResetOffsets { reset, .. } => Some(reset.command()),
            GroupCommand::Delete { group, .. } => Some(format!("kafka-consumer-groups.sh --delete --group {group}")),
            _ => None,
        }
    }
}
