//! Messages that say why a consumer group lags, rebalances or cannot commit.

use view::why::group::GroupFact;

use crate::Message;

pub fn message(fact: &GroupFact) -> Message {
    match fact {
        GroupFact::Lag { group, partition, committed, high_watermark } => match (committed, high_watermark) {
            (None, _) => message!("why-group-lag-without-offset", group, partition),
            (Some(committed), None) => message!("why-group-lag-without-leader", group, partition, committed),
            (Some(committed), Some(high_watermark)) => {
                message!("why-group-lag", group, partition, committed, high_watermark, lag = high_watermark - committed)
            }
        },
        GroupFact::OnlyMarkers => message!("why-group-only-markers"),
        GroupFact::PendingInTransaction { offset } => message!("why-group-pending-in-transaction", offset),
        GroupFact::NobodyReads { partition, members } => message!("why-group-nobody-reads", partition, members),
        GroupFact::Reads { consumer, position } => message!("why-group-reads", consumer, position),
        GroupFact::NextCommit { consumer, due_in } => message!("why-group-next-commit", consumer, due_in),
        GroupFact::Committing { consumer } => message!("why-group-committing", consumer),
        GroupFact::Committed { consumer } => message!("why-group-committed", consumer),
        GroupFact::CommitFailed { consumer, exception, error } => {
            message!("why-group-commit-failed", consumer, exception, error)
        }
        GroupFact::Is { group, state, epoch, members } => message!("why-group-is", group, state, epoch, members),
        GroupFact::LastChange { cause, member, ago } => message!("why-group-last-change", cause, member, ago),
        GroupFact::InitialDelay { ends_in } => message!("why-group-initial-delay", ends_in),
        GroupFact::WaitsFor { consumer, api, to_give_up } => message!("why-group-waits-for", consumer, api, to_give_up),
        GroupFact::Abandoned { consumer } => message!("why-group-abandoned", consumer),
        GroupFact::SessionEnds { consumer, ends_in } => message!("why-group-session-ends", consumer, ends_in),
        GroupFact::NextHeartbeat { consumer, due_in } => message!("why-group-next-heartbeat", consumer, due_in),
        GroupFact::NotPolling { consumer, leaves_in } => message!("why-group-not-polling", consumer, leaves_in),
        GroupFact::Throws { consumer, exception } => message!("why-group-throws", consumer, exception),
        GroupFact::NotFetching { consumer, phase } => match phase.as_str() {
            "stable" | "unsubscribed" => message!("why-group-fetches-offsets", consumer),
            _ => message!("why-group-joining", consumer),
        },
        GroupFact::Spare { consumer } => message!("why-group-spare", consumer),
        GroupFact::LivesIn { group, partition } => message!("why-group-lives-in", group, partition),
        GroupFact::PartitionMissing { partitions } => message!("why-group-partition-missing", partitions),
        GroupFact::Loading { broker } => message!("why-group-loading", broker),
        GroupFact::SeeksCoordinator { consumer } => message!("why-group-seeks-coordinator", consumer),
    }
}
