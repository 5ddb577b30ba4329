//! Lists the timers and arrivals that are due next.

use replication::base::id::NodeId;
use replication::base::raft::RaftTimer;
use replication::base::timer::Timer;
use replication::base::txn::TxnTimer;
use simulation::cluster::Cluster;
use simulation::event::Event;

use crate::name;
use crate::time::Clock;
use crate::timeline::ScheduledEvent;

/// The earliest pending event of each kind, in the order in which they are due. A kind is a timer's name, or one of
/// `message`, `transfer`, `feed` and `late`. An event is routine if its kind recurs in an idle cluster.
pub fn scheduled(cluster: &Cluster, clock: Clock) -> Vec<ScheduledEvent> {
    let mut next: Vec<ScheduledEvent> = Vec::new();
    for (at, event) in cluster.queue.iter() {
        let (kind, node, partition, routine) = match event {
            Event::Timer(node, timer) => {
                let (kind, routine) = timer_name(*timer);
                let partition = match timer {
                    Timer::Linger(partition) | Timer::RetryBackoff(partition) => Some(*partition),
                    _ => None,
                };
                (kind, *node, partition, routine)
            }
            Event::Arrival(link, direction) => {
                ("message", cluster.network.link(*link).receiver(*direction), None, true)
            }
            Event::Transfer(link, direction) => {
                ("transfer", cluster.network.link(*link).receiver(*direction), None, false)
            }
            // A feed is a producer's stream of records at a fixed rate.
            Event::Feed(number) => {
                let Some(feeding) = cluster.feeds.get(number) else {
                    continue;
                };
                ("feed", NodeId::Client(feeding.client), None, false)
            }
            // A call or signal that waited until its process was resumed.
            Event::Deferred(node, _) => ("late", *node, None, false),
            // It is due at once, so there is nothing to count down to.
            Event::Roll(_) => continue,
            // No process notices it.
            Event::OrphanTimeout(_) => continue,
        };
        if next.iter().all(|known| known.kind != kind) {
            next.push(ScheduledEvent {
                time: clock.time(at),
                kind: kind.to_string(),
                node: name::node(cluster, node),
                partition: partition.map(|id| name::partition(cluster.metadata(), id)),
                routine,
            });
        }
    }
    next
}

/// A timer's name in `messages/en/timers.ftl`, and whether it is routine, which means that it recurs in an idle
/// cluster.
fn timer_name(timer: Timer) -> (&'static str, bool) {
    match timer {
        Timer::BrokerHeartbeat => ("broker-heartbeat", true),
        Timer::InitialRegistration => ("initial-registration", false),
        Timer::ControlledShutdown => ("controlled-shutdown", false),
        Timer::IsrExpiration => ("isr-expiration", true),
        Timer::DelayedProduce(_) => ("delayed-produce", false),
        Timer::DelayedDeleteRecords(_) => ("delayed-delete-records", false),
        Timer::DelayedFetch => ("delayed-fetch", true),
        Timer::AlterPartitionRetry => ("alter-partition-retry", false),
        Timer::FetchBackoff(_) => ("fetch-backoff", false),
        Timer::FetchTimeout(_) => ("fetch-timeout", true),
        Timer::HighWatermarkCheckpoint => ("high-watermark-checkpoint", true),
        Timer::RecoveryPointCheckpoint => ("recovery-point-checkpoint", true),
        Timer::RequestTimeout(_) => ("request-timeout", true),
        Timer::MetadataFetchRetry => ("metadata-fetch-retry", false),
        Timer::FenceStaleBroker => ("fence-stale-broker", true),
        Timer::PreferredLeaderCheck => ("preferred-leader-check", false),
        Timer::UncleanElectionCheck => ("unclean-election-check", false),
        Timer::DelayedMetadataFetch(_) => ("delayed-metadata-fetch", true),
        Timer::Linger(_) => ("linger", false),
        Timer::RetryBackoff(_) => ("retry-backoff", false),
        Timer::DeliveryTimeout => ("delivery-timeout", false),
        Timer::MetadataRefresh => ("metadata-refresh", false),
        Timer::LogStartOffsetCheckpoint => ("log-start-checkpoint", true),
        Timer::LogRetention => ("log-retention", false),
        Timer::SegmentDeletion => ("segment-deletion", false),
        Timer::LogCleaner => ("log-cleaner", false),
        Timer::LogDirFailure => ("directory-failure", false),
        Timer::LogDirFailureTimeout => ("directory-failure-timeout", false),
        Timer::DirectoryMove => ("directory-move", false),
        Timer::TopicCreationRetry => ("topic-creation-retry", false),
        Timer::LogRecovery => ("log-recovery", false),
        Timer::LogDeletion => ("log-deletion", true),
        Timer::DirectoryAssignment => ("directory-assignment", false),
        Timer::Rebootstrap => ("rebootstrap", true),
        Timer::LeaderScan => ("leader-scan", false),
        Timer::AdminRetry(_) => ("admin-retry", false),
        Timer::MetadataMaxAge => ("metadata-max-age", true),
        Timer::Reconnect(_) => ("reconnect", false),
        Timer::CoordinatorLoad(_) => ("coordinator-load", false),
        Timer::CoordinatorWrite(_) => ("coordinator-write", false),
        Timer::GroupDeadline(_) => ("group-deadline", true),
        Timer::GroupPoll => ("group-poll", true),
        Timer::Raft(RaftTimer::Role) => ("quorum-timeout", true),
        Timer::Raft(RaftTimer::BeginQuorumEpoch) => ("begin-quorum-epoch", true),
        Timer::Raft(RaftTimer::Linger | RaftTimer::NoOp) => ("metadata-write", true),
        Timer::Raft(RaftTimer::FindLeader) => ("metadata-fetch-retry", true),
        Timer::Raft(RaftTimer::ParkedFetch(_)) => ("delayed-metadata-fetch", true),
        Timer::Raft(RaftTimer::Peer(_) | RaftTimer::Channel | RaftTimer::VoterChange) => ("request-timeout", true),
        Timer::Raft(RaftTimer::Shutdown) => ("quorum-shutdown", false),
        Timer::MaxBlock => ("max-block", false),
        Timer::ProducerIdRetry => ("producer-id-retry", false),
        Timer::ProducerIdExpiration => ("producer-id-expiration", true),
        Timer::Txn(TxnTimer::AbortTimedOut) => ("txn-timeout-check", true),
        Timer::Txn(TxnTimer::MarkerRetry | TxnTimer::RequestRetry) => ("txn-retry", false),
        Timer::Txn(TxnTimer::MarkerTimeout(_) | TxnTimer::Verification(_)) => ("request-timeout", true),
        Timer::Txn(TxnTimer::MaxBlock) => ("txn-max-block", false),
    }
}
