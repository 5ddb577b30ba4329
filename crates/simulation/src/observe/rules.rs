//! The rules of Kafka that events follow. A rule is written `STATIC "name" "Kafka's source" "what it says" - Switch, …;`, where the
//! switches are the safety rules that take part in it. Most stand with their event; here are those chosen by an answer or error.

use replication::base::config::{Acks, ProcessConfig};
use replication::base::error_code::ErrorCode;
use replication::base::id::{ClientId, NodeId};
use replication::message::application::{Answer, Completion, SendError, SendOutcome};

use crate::cluster::Cluster;

/// A rule that events follow.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventRule {
    /// Stays the same in every language.
    pub name: &'static str,
    pub says: &'static str,
    /// `Partition.maybeIncrementLeaderHW; KIP-497`. Empty where it is no rule of Kafka.
    pub source: &'static str,
    /// Names of the rules that have a part in it and can be switched off.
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
        "What a person or a story does follows no rule of Kafka. What the cluster makes of it does.";
    NEXT_IN_SEQUENCE "next-in-sequence" "ProducerAppendInfo.checkSequence; KIP-98"
        "A leader takes a producer's batch only if its sequence number follows the last one, or is 0 in a new epoch. A producer of which it knows nothing may begin with any number."
        - SequencesHaveNoGaps;
    LATEST_PRODUCER_EPOCH "latest-producer-epoch" "ProducerAppendInfo.checkProducerEpoch; KIP-98"
        "A leader refuses batches of an earlier epoch of a producer than the one that it knows.";
    NOT_ANSWERED "not-answered" "Sender.sendProduceRequest, KafkaApis.handleProduceRequest"
        "With acks=0 the broker sends no answer. The producer counts records as sent when they have left, and learns neither offsets nor errors.";
    AFTER_WRITE "after-write" "ReplicaManager.appendRecords"
        "With acks=1 the leader answers when it has written the records. No follower need have them, and no disk was forced.";
    AFTER_COMMIT "after-commit" "DelayedProduce.tryComplete, Partition.checkEnoughReplicasReachOffset"
        "With acks=all the leader answers when its high watermark has reached the end of the batch: every in-sync replica has it. No disk was forced."
        - MinIsrHoldsHighWatermark;
    DELIVERY_TIMEOUT "delivery-timeout" "Sender.sendProducerData, RecordAccumulator.expiredBatches; KIP-91"
        "A producer retries until delivery.timeout.ms after send(), or until its metadata does not come in max.block.ms, and then gives up. It cannot know whether a request without an answer was stored.";
    NOT_RETRIED "not-retried" "Sender.canRetry, Sender.completeBatch"
        "A producer gives up at once on an error that another try would not mend, or when its retries are used up.";
    TOO_FEW_IN_SYNC "too-few-in-sync" "Partition.appendRecordsToLeader"
        "With acks=all a leader writes nothing while the ISR has fewer members than min.insync.replicas.";
    ONLY_LEADER_SERVES "only-leader-serves" "Partition.localLogWithEpochOrThrow"
        "Only the leader takes writes. A broker that does not lead answers NOT_LEADER_OR_FOLLOWER, and the client asks for metadata.";
    EPOCH_FENCES "epoch-fences" "Partition.checkCurrentLeaderEpoch; KIP-320"
        "A request that names another leader epoch than the leader's is refused: who is behind has to learn first who leads."
        - FetchFencedByLeaderEpoch;
    PRODUCE_GIVES_UP "produce-gives-up" "DelayedProduce.onExpiration"
        "A parked produce that the high watermark does not reach within request.timeout.ms is answered REQUEST_TIMED_OUT. Its records stay in the leader's log and may still be committed.";
    REFUSED "refused" "ReplicaManager.appendToLocalLog, ReplicaManager.readFromLog"
        "A broker that cannot do what a request asks answers with an error for that partition, and changes nothing.";
    ONE_AT_A_TIME "one-at-a-time" "RequestChannel, SocketServer.Processor"
        "A broker answers the requests of one connection in the order in which they came, one at a time.";
    READS_COMMITTED "reads-committed" "ReplicaManager.readFromLog, FetchIsolation.of"
        "A consumer is given records below the high watermark only; with isolation.level=read_committed only those below the first open transaction, too, and none of an aborted one. Its position is the next offset it will read."
        - ConsumersReadCommitted;
    MUST_HOLD "must-hold" ""
        "This holds in Kafka as long as its rules are followed and no disk lies.";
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

/// The rule behind what a client told its application.
pub(super) fn of_completion(cluster: &Cluster, client: ClientId, completion: &Completion) -> &'static EventRule {
    match completion {
        Completion::Sent { outcome: SendOutcome::Acknowledged { .. }, .. } => {
            match cluster.slot(NodeId::Client(client)).map(|slot| &slot.config.process) {
                Some(ProcessConfig::Producer(config)) if config.acks == Acks::None => &NOT_ANSWERED,
                Some(ProcessConfig::Producer(config)) if config.acks == Acks::Leader => &AFTER_WRITE,
                _ => &AFTER_COMMIT,
            }
        }
        Completion::Sent { outcome: SendOutcome::Failed { error: SendError::Timeout { .. }, .. }, .. } => {
            &DELIVERY_TIMEOUT
        }
        Completion::Sent { .. } => &NOT_RETRIED,
        Completion::Received { .. } | Completion::ReadFailed { .. } => &READS_COMMITTED,
        Completion::Answered { answer: Answer::Response(response), .. } => match response.first_error() {
            ErrorCode::None => &ONE_AT_A_TIME,
            error => of_error(error),
        },
        Completion::Answered { .. } => &REFUSED,
    }
}
