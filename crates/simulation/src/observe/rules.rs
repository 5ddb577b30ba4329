//! The Kafka rules that explain events on the page.
//!
//! A rule is written `CONSTANT "name" "Kafka's source" "explanation" - Switch, …;`, where the switches are the safety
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
    /// An id that is the same in every language.
    pub name: &'static str,
    /// The explanation that the page shows, in English.
    pub says: &'static str,
    /// For example `Partition.maybeIncrementLeaderHW; KIP-497`. Empty if it is not a rule of Kafka.
    pub source: &'static str,
    /// The names of the safety rules that it depends on, which a story can switch off.
    pub switches: &'static [&'static str],
}

macro_rules! event_rules {
    ($($rule:ident $name:literal $source:literal $says:literal $(- $($switch:ident),+)?;)*) => {
        $(pub static $rule: $crate::observe::rules::EventRule = $crate::observe::rules::EventRule {
            name: $name,
            says: $says,
            source: $source,
            switches: &[$($(replication::base::rule::Rule::$switch.name()),+)?],
        };)*
        /// The rules defined in this module.
        pub static RULES: &[&$crate::observe::rules::EventRule] = &[$(&$rule),*];
    };
}

pub(super) use event_rules;

event_rules! {
    BY_HAND "by-hand" ""
        "This was done by you or by the story, not by a rule of Kafka.";
    NEXT_IN_SEQUENCE "next-in-sequence" "ProducerAppendInfo.checkSequence; KIP-98"
        "A leader accepts a producer's batch only if its sequence number follows the last one, or is 0 in a new epoch. A producer that the leader does not know may begin with any number."
        - SequencesHaveNoGaps;
    LATEST_PRODUCER_EPOCH "latest-producer-epoch" "ProducerAppendInfo.checkProducerEpoch; KIP-98"
        "A leader refuses batches from a producer epoch older than the latest one that it knows.";
    NOT_ANSWERED "not-answered" "Sender.sendProduceRequest, KafkaApis.handleProduceRequest"
        "With acks=0 the broker sends no response. The producer reports success once the records are sent, and learns neither offsets nor errors.";
    AFTER_WRITE "after-write" "ReplicaManager.appendRecords"
        "With acks=1 the leader answers as soon as it has appended the records. No follower may have them yet, and they need not be flushed.";
    AFTER_COMMIT "after-commit" "DelayedProduce.tryComplete, Partition.checkEnoughReplicasReachOffset"
        "With acks=all the leader answers when its high watermark has reached the end of the batch, so every in-sync replica has it. It need not be flushed."
        - MinIsrHoldsHighWatermark;
    DELIVERY_TIMEOUT "delivery-timeout" "Sender.sendProducerData, RecordAccumulator.expiredBatches; KIP-91"
        "A producer gives up delivery.timeout.ms after send(), or after max.block.ms without metadata. It cannot know whether an unanswered request was stored.";
    NOT_RETRIED "not-retried" "Sender.canRetry, Sender.completeBatch"
        "A producer gives up at once on an error that is not retriable, or when it has no retries left.";
    TOO_FEW_IN_SYNC "too-few-in-sync" "Partition.appendRecordsToLeader"
        "With acks=all a leader writes nothing while the ISR has fewer members than min.insync.replicas.";
    ONLY_LEADER_SERVES "only-leader-serves" "Partition.localLogWithEpochOrThrow"
        "Only the leader takes writes. A broker that does not lead answers NOT_LEADER_OR_FOLLOWER, and the client asks for metadata.";
    EPOCH_FENCES "epoch-fences" "Partition.checkCurrentLeaderEpoch; KIP-320"
        "A request with a leader epoch other than the broker's is refused. The side with the older epoch has to refresh its metadata first."
        - FetchFencedByLeaderEpoch;
    PRODUCE_GIVES_UP "produce-gives-up" "DelayedProduce.onExpiration"
        "A parked produce that the high watermark does not reach within request.timeout.ms is answered REQUEST_TIMED_OUT. Its records stay in the leader's log and may still be committed.";
    REFUSED "refused" "ReplicaManager.appendToLocalLog, ReplicaManager.readFromLog"
        "A broker that cannot do what a request asks answers with an error for that partition, and changes nothing.";
    ONE_AT_A_TIME "one-at-a-time" "RequestChannel, SocketServer.Processor"
        "A broker answers the requests of one connection in the order in which they came, one at a time.";
    READS_COMMITTED "reads-committed" "ReplicaManager.readFromLog, FetchIsolation.of"
        "A consumer receives only records below the high watermark. With isolation.level=read_committed it also stops at the first open transaction, and skips aborted ones. Its position is the next offset that it will read."
        - ConsumersReadCommitted;
    MUST_HOLD "must-hold" ""
        "Kafka guarantees this as long as its rules are followed and no disk loses flushed data.";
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
        _ => &REFUSED,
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
        Completion::Answered { .. } => &REFUSED,
    }
}
