//! The Kafka rules that explain events on the page.
//!
//! A rule is written `CONSTANT "name" "Kafka's source" - Switch, …;`, where the switches are the safety
//! rules that it depends on, which a story can switch off to show what they prevent. Most rules are defined with their
//! event in `observe.rs`. This file has those that are chosen by a result or an error code.

use replication::base::config::{Acks, ProcessConfig};
use replication::base::error_code::ErrorCode;
use replication::base::id::{ClientId, NodeId};
use replication::message::application::{Answer, Completion, SendOutcome};

use crate::cluster::Cluster;

/// A Kafka rule that explains an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventRule {
    /// Its explanation is in `messages/en/help/event_rules.ftl`, under this name.
    pub name: &'static str,
    /// For example `Partition.maybeIncrementLeaderHW; KIP-497`. Empty if it is not a rule of Kafka.
    pub source: &'static str,
    /// The names of the safety rules that it depends on, which a story can switch off.
    pub switches: &'static [&'static str],
}

macro_rules! event_rules {
    ($($rule:ident $name:literal $source:literal $(- $($switch:ident),+)?;)*) => {
        $(pub static $rule: $crate::observe::rules::EventRule = $crate::observe::rules::EventRule {
            name: $name,
            source: $source,
            switches: &[$($(replication::base::rule::Rule::$switch.name()),+)?],
        };)*
        /// The rules defined in this module.
        pub static RULES: &[&$crate::observe::rules::EventRule] = &[$(&$rule),*];
    };
}

pub(super) use event_rules;

event_rules! {
    BY_HAND "by-hand" "";
    NEXT_IN_SEQUENCE "next-in-sequence" "ProducerAppendInfo.checkSequence; KIP-98"
        - SequencesHaveNoGaps;
    LATEST_PRODUCER_EPOCH "latest-producer-epoch" "ProducerAppendInfo.checkProducerEpoch; KIP-98";
    NOT_ANSWERED "not-answered" "Sender.sendProduceRequest, KafkaApis.handleProduceRequest";
    AFTER_WRITE "after-write" "ReplicaManager.appendRecords";
    AFTER_COMMIT "after-commit" "DelayedProduce.tryComplete, Partition.checkEnoughReplicasReachOffset"
        - MinIsrHoldsHighWatermark;
    DELIVERY_TIMEOUT "delivery-timeout" "Sender.sendProducerData, RecordAccumulator.expiredBatches; KIP-91";
    NOT_RETRIED "not-retried" "Sender.canRetry, Sender.completeBatch";
    TOO_FEW_IN_SYNC "too-few-in-sync" "Partition.appendRecordsToLeader";
    ONLY_LEADER_SERVES "only-leader-serves" "Partition.localLogWithEpochOrThrow";
    EPOCH_FENCES "epoch-fences" "Partition.checkCurrentLeaderEpoch; KIP-320"
        - FetchFencedByLeaderEpoch;
    PRODUCE_GIVES_UP "produce-gives-up" "DelayedProduce.onExpiration";
    REJECTED "refused" "ReplicaManager.appendToLocalLog, ReplicaManager.readFromLog";
    ONE_AT_A_TIME "one-at-a-time" "RequestChannel, SocketServer.Processor";
    READS_COMMITTED "reads-committed" "ReplicaManager.readFromLog, FetchIsolation.of"
        - ConsumersReadCommitted;
    MUST_HOLD "must-hold" "";
}

/// The rule behind an error that a broker answered.
pub(super) fn of_error(error: ErrorCode) -> &'static EventRule {
    match error {
        ErrorCode::NotEnoughReplicas => &TOO_FEW_IN_SYNC,
        ErrorCode::NotLeaderOrFollower => &ONLY_LEADER_SERVES,
        ErrorCode::FencedLeaderEpoch | ErrorCode::UnknownLeaderEpoch => &EPOCH_FENCES,
        ErrorCode::RequestTimedOut => &PRODUCE_GIVES_UP,
        ErrorCode::OutOfOrderSequenceNumber => &NEXT_IN_SEQUENCE,
        ErrorCode::InvalidProducerEpoch => &LATEST_PRODUCER_EPOCH,
        _ => &REJECTED,
    }
}

/// The rule behind a result that a client returned to its application.
pub(super) fn of_completion(cluster: &Cluster, client: ClientId, completion: &Completion) -> &'static EventRule {
    match completion {
        Completion::Sent { outcome: SendOutcome::Acknowledged { .. }, .. } => {
            match cluster.slot(NodeId::Client(client)).map(|slot| &slot.config.process) {
                Some(ProcessConfig::Producer(config)) if config.acks == Acks::None => &NOT_ANSWERED,
                Some(ProcessConfig::Producer(config)) if config.acks == Acks::Leader => &AFTER_WRITE,
                _ => &AFTER_COMMIT,
            }
        }
        Completion::Sent { outcome: SendOutcome::Failed { error, .. }, .. } if error.is_timeout() => &DELIVERY_TIMEOUT,
        Completion::Sent { .. } => &NOT_RETRIED,
        Completion::Received { .. } | Completion::ReadFailed { .. } => &READS_COMMITTED,
        Completion::Answered { answer: Answer::Response(response), .. } => match response.first_error() {
            ErrorCode::None => &ONE_AT_A_TIME,
            error => of_error(error),
        },
        // A story's single request that got no response.
        Completion::Answered { .. } => &REJECTED,
    }
}
