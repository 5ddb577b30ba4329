//! Every event (a variant of `Change`), defined once. `diff` detects them by comparing the state before and after a
//! step.
//!
//! An entry gives the event's fields, and then these clauses, which have the fields and `cluster` (the state after the
//! step) in scope. A moment's weight is its importance, from 1 to 10.
//!
//! - `moment Kind("name", weight, "label") in partition if condition;` puts it on the time line. The first that applies counts;
//!   without the brackets it reuses another entry's kind. Only steps with a moment appear in the page's log and in `run`.
//!   Any number of `Cue`s may follow the label. They tell playback how to pace and group moments of this kind.
//! - `trace Always text;` is its line in a story's output; `trace Detail text;` appears only in a full trace.
//! - `page "kind";` hands its fields to the page under that kind, which then needs a sentence in the Fluent catalog.
//!   With `page custom;` the view builds the page's event itself; with `page none;` the page does not show it.
//! - `rule expression;` picks the rule of Kafka that it follows, and `where { … }` defines rules (see `rules`).

mod define;
pub mod field;
pub mod rules;
mod text;

use std::sync::Arc;

use replication::base::config::Acks;
use replication::base::config::ConfigResource;
use replication::base::epoch::{BrokerEpoch, LeaderEpoch, PartitionEpoch};
use replication::base::error_code::ErrorCode;
use replication::base::group::GroupState;
use replication::base::group_event::RebalanceCause;
use replication::base::id::{BrokerId, ClientId, NodeId, ProducerIdAndEpoch, RecordId, TopicId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::base::time::Micros;
use replication::base::why::DeletionCause;
use replication::log::leader_epoch_cache::EpochEndOffset;
use replication::message::Connection;
use replication::message::application::Completion;

use self::define::events;
use self::text::{
    assignment_text, completion_text, condition_text, deletion_cause, ids, leader_text, limit_text, path_text, plural,
};
use crate::cluster::Cluster;
use crate::cluster::End;
use crate::names::{self, Label, committer, print_bytes, print_duration};
use crate::network::{Condition, Path};
use crate::queries::Role;

/// What playback must know about a kind of moment, besides its weight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cue {
    /// A message's arrival causes it, so playback slows down for that message's flight.
    Arrival,
    /// It follows a message to or from a controller, which free play does not slow.
    Quorum,
    /// A client retries after it. Playback shows the whole loop as one moment.
    StartsRetries,
    /// It is part of its partition's retry loop, if one is under way.
    Retry,
    EndsRetries,
}

impl Cue {
    pub fn name(self) -> &'static str {
        match self {
            Cue::Arrival => "arrival",
            Cue::Quorum => "quorum",
            Cue::StartsRetries => "starts-retries",
            Cue::Retry => "retry",
            Cue::EndsRetries => "ends-retries",
        }
    }
}

events! {
    with cluster;

    // Moments that belong to no event but to a step as a whole. `track` assigns them.
    step_moment Acknowledged("acknowledged", 6, "acknowledged", Arrival, EndsRetries);
    step_moment Refused("refused", 8, "failed", EndsRetries);
    step_moment ConsumerRead("consumer-read", 4, "records read", Arrival);
    step_moment ConnectionLost("connection-lost", 3, "connection lost", StartsRetries, Retry);
    step_moment Acted("acted", 10, "act");
    step_moment Violation("finding", 10, "rule broken");
    ---

    /// Records were appended to a replica's log.
    Appended {
        broker: BrokerId,
        partition: TopicPartition,
        base_offset: Offset,
        next_offset: Offset,
        /// The leader epoch of the last batch.
        epoch: LeaderEpoch,
        as_leader: bool,
        /// The replica's high watermark after the append.
        high_watermark: Offset,
    } => {
        moment Appended("appended", 6, "appended", Arrival) in partition if *as_leader;
        moment Pulled("pulled", 5, "records copied", Arrival) in partition;
        trace Always {
            let verb = if *as_leader { "appends" } else { "copies" };
            let offsets = match next_offset.0 - 1 {
                last if last == base_offset.0 => last.to_string(),
                last => format!("{base_offset}..{last}"),
            };
            format!(
                "{broker} {verb} {offsets} of {}: leo {next_offset}, hw {high_watermark}, epoch {epoch}",
                partition.label(cluster)
            )
        };
        page custom;
        rule if *as_leader { &LEADER_APPENDS } else { &FOLLOWER_APPENDS };
        where {
            LEADER_APPENDS "leader-appends" "Partition.appendRecordsToLeader"
                "Only the leader appends a producer's records. It gives them the next offsets and its own leader epoch. The high watermark moves only when the other in-sync replicas have fetched them.";
            FOLLOWER_APPENDS "follower-appends" "ReplicaFetcherThread.processPartitionData, UnifiedLog.appendAsFollower"
                "A follower appends the leader's batches unchanged: the same offsets, epochs and order."
                - AnswerIsForPresentOffset, AnswerIsForPresentEpoch, RecordsOfKnownEpochs;
        }
    }

    /// A broker deleted a replica that is no longer assigned to it.
    ReplicaDeleted { broker: BrokerId, partition: TopicPartition } => {
        moment ReplicaDeleted("replica-deleted", 5, "replica deleted") in partition;
        trace Always format!("{broker} deletes its replica of {}", partition.label(cluster));
        page "replica-deleted";
        rule &REPLICA_REMOVED;
        where {
            REPLICA_REMOVED "stray-goes" "ReplicaManager.applyDelta, stopPartitions"
                "When a partition is no longer assigned to a broker, the broker stops the replica and renames its log directory to end in -delete. It removes the directory log.segment.delete.delay.ms later.";
        }
    }

    /// A broker removed the directory of a deleted replica.
    LogRemoved { broker: BrokerId, partition: TopicPartition } => {
        moment LogRemoved("log-removed", 3, "log directory removed") in partition;
        trace Always format!("{broker} removes the directory of {}", partition.label(cluster));
        page "log-removed";
        rule &REPLICA_REMOVED;
    }

    /// A starting broker found the log of a replica that it no longer has.
    StrayLogFound { broker: BrokerId, partition: TopicPartition } => {
        moment ReplicaDeleted in partition;
        trace Always format!("{broker} sets its log of {} aside as stray", partition.label(cluster));
        page "stray-log-found";
        rule &STRAY_LOG_KEPT;
        where {
            STRAY_LOG_KEPT "stray-stays" "LogManager.loadLog, isStrayReplica"
                "A starting broker renames a log to end in -stray if its topic id is unknown or the replica is no longer assigned to it. Kafka neither reads nor removes that directory.";
        }
    }

    /// The first offset of a log rose: records were deleted.
    LogStartMoved { broker: BrokerId, partition: TopicPartition, from: Offset, to: Offset } => {
        moment LogStartMoved("log-start-moved", 6, "old records deleted") in partition;
        trace Always format!("{broker} deletes of {}: log start {from} → {to}", partition.label(cluster));
        page "log-start-moved";
        rule &LOG_START_ADVANCES;
        where {
            LOG_START_ADVANCES "starts-later" "Partition.deleteRecordsOnLeader, UnifiedLog.maybeIncrementLogStartOffset"
                "Records are deleted from the start of a log, and only below its high watermark. A follower adopts its leader's log start offset from the next fetch response.";
        }
    }

    /// After a crash a log begins at its checkpointed start again: deleted records are back.
    LogStartRestored { broker: BrokerId, partition: TopicPartition, from: Offset, to: Offset } => {
        moment LogStartRestored("log-start-restored", 7, "deleted records restored") in partition;
        trace Always format!("{broker} has deleted records of {} again: log start {from} → {to}", partition.label(cluster));
        page "log-start-restored";
        rule &START_IS_CHECKPOINTED;
        where {
            START_IS_CHECKPOINTED "start-is-checkpointed" "LogLoader.load, LogManager.checkpointLogStartOffsets"
                "DeleteRecords moves the log start offset in memory. It is written to disk every log.flush.start.offset.checkpoint.interval.ms and at a clean stop; a crash before that undoes it.";
        }
    }

    /// The end of a log moved back.
    Truncated { broker: BrokerId, partition: TopicPartition, from: Offset, to: Offset } => {
        moment Truncated("truncated", 9, "log truncated", Arrival) in partition;
        trace Always format!("{broker} truncates {}: leo {from} → {to}", partition.label(cluster));
        page "truncated";
        rule &TRUNCATES_AT_DIVERGENCE;
        where {
            TRUNCATES_AT_DIVERGENCE "cut-where-logs-part" "AbstractFetcherThread.truncateOnFetchResponse; KIP-101, KIP-279, KIP-595"
                "A follower truncates its log at the offset where the leader epochs show that it diverges, and copies the leader's records from there. The longer log does not win."
                - TruncationByEpoch, DivergenceNamesEpoch, TruncationForgetsEmptyEpochs;
        }
    }

    HighWatermarkMoved { broker: BrokerId, partition: TopicPartition, from: Offset, to: Offset, is_leader: bool } => {
        moment HighWatermarkMoved("high-watermark-moved", 7, "high watermark moved", Arrival) in partition if *is_leader;
        moment HighWatermarkLearnt("high-watermark-learnt", 2, "follower's high watermark moved") in partition;
        trace Always {
            let whose = if *is_leader { "leader" } else { "follower" };
            format!("{broker} ({whose}) {}: hw {from} → {to}", partition.label(cluster))
        };
        page custom;
        rule if *is_leader { &LOWEST_LOG_END } else if to < from { &LOWERED_BY_TRUNCATION } else { &LEARNT_FROM_LEADER };
        where {
            LOWEST_LOG_END "smallest-position" "Partition.maybeIncrementLeaderHW; KIP-497, KIP-966"
                "The high watermark is the lowest log end offset, as the leader knows it, among the ISR and the caught-up followers about to join it. It never decreases under one leader, and does not move while the ISR has fewer than min.insync.replicas members."
                - UnknownFollowerHoldsHighWatermark, LeavingMemberHoldsHighWatermark, JoiningMemberHoldsHighWatermark, MinIsrHoldsHighWatermark;
            LOWERED_BY_TRUNCATION "back-with-log" "UnifiedLog.truncateTo"
                "A follower that truncates below its high watermark lowers the high watermark to its new log end offset."
                - TruncationByEpoch;
            LEARNT_FROM_LEADER "heard-of" "ReplicaFetcherThread.processPartitionData"
                "A follower learns the high watermark from the leader's fetch responses, so it is one fetch behind. It never sets it above its own log end offset.";
        }
    }

    /// A replica took up a role, or the same role in another epoch.
    RoleChanged {
        broker: BrokerId,
        partition: TopicPartition,
        role: Role,
        epoch: LeaderEpoch,
        /// The broker that it follows, or itself as leader.
        leader: Option<BrokerId>,
        log_end_offset: Offset,
        high_watermark: Offset,
    } => {
        moment RoleChanged("role-changed", 3, "role changed") in partition;
        trace Always format!(
            "{broker} is {} of {} in epoch {epoch}: leo {log_end_offset}, hw {high_watermark}",
            names::role(*role),
            partition.label(cluster)
        );
        page custom;
        rule if *role == Role::Leader { &BEGINS_TO_LEAD } else { &BEGINS_TO_FOLLOW };
        where {
            BEGINS_TO_LEAD "begins-to-lead" "Partition.makeLeader; KIP-101"
                "A new leader records its log end offset as the start of its epoch. It keeps its high watermark, which may be behind, and does not know a follower's position until that follower fetches."
                - UnknownFollowerHoldsHighWatermark, JoinsFromEpochStart;
            BEGINS_TO_FOLLOW "begins-to-follow" "Partition.makeFollower, ReplicaManager.applyLocalFollowersDelta"
                "A broker follows the leader that its metadata names. With every new leader epoch it restarts fetching, from the end of its own log."
                - NewEpochRestartsFetching, TruncationByEpoch;
        }
    }

    /// A leader recorded the start offset of its epoch.
    EpochAssigned { broker: BrokerId, partition: TopicPartition, epoch: LeaderEpoch, start_offset: Offset } => {
        trace Detail format!("{broker} notes that epoch {epoch} of {} begins at {start_offset}", partition.label(cluster));
        page none;
    }

    /// A leader learnt from a Fetch that a follower's log ends at the fetch offset `asked_for`. `knew` is the log end
    /// offset that it had recorded before.
    FollowerPositionUpdated {
        leader: BrokerId,
        follower: BrokerId,
        partition: TopicPartition,
        knew: Offset,
        asked_for: Offset,
    } => {
        moment Fetched("fetched", 4, "follower's position updated", Arrival) in partition;
        trace Always format!("{leader} hears that {follower} is at {asked_for} of {} (knew {knew})", partition.label(cluster));
        page custom;
        rule &FETCH_REPORTS_PROGRESS;
        where {
            FETCH_REPORTS_PROGRESS "fetch-tells" "Partition.updateFollowerFetchState, Replica.updateFetchStateOrThrow; KIP-903"
                "A follower that fetches from an offset has everything below it. That is the only way in which a leader learns a follower's position."
                - FetchFencedByLeaderEpoch, FetchFromCurrentIncarnation;
        }
    }

    /// A leader asks the controller for another ISR.
    IsrProposed { broker: BrokerId, partition: TopicPartition, from: Vec<BrokerId>, to: Vec<BrokerId> } => {
        moment IsrProposed("isr-proposed", 6, "ISR proposed") in partition;
        trace Always format!("{broker} asks for isr {} → {} of {}", ids(from), ids(to), partition.label(cluster));
        page custom;
        rule if from.iter().all(|member| to.contains(member)) { &JOINS_ISR } else { &LEAVES_ISR };
        where {
            JOINS_ISR "joins-isr" "Partition.maybeExpandIsr, Partition.isFollowerInSync; KIP-497"
                "A leader proposes to add a follower to the ISR once the follower has reached both the high watermark and the start of the leader's epoch, and its broker is active."
                - JoinsFromHighWatermark, JoinsFromEpochStart, ProposesCurrentIncarnation, JoiningMemberHoldsHighWatermark;
            LEAVES_ISR "leaves-isr" "Partition.maybeShrinkIsr"
                "A leader proposes to remove a follower from the ISR if it has not caught up for replica.lag.time.max.ms. The number of records by which it lags does not matter."
                - LeavingMemberHoldsHighWatermark, RefusedProposalStaysPending;
        }
    }

    /// The controller refused the ISR that this leader proposed.
    ProposalRefused { broker: BrokerId, partition: TopicPartition, error: ErrorCode } => {
        moment ProposalRefused("proposal-refused", 7, "ISR proposal refused") in partition;
        trace Always format!("{} refuses the isr that {broker} asks for of {}: {}", committer(cluster), partition.label(cluster), error.name());
        page "proposal-refused";
        rule &PROPOSAL_IS_CHECKED;
        where {
            PROPOSAL_IS_CHECKED "proposal-is-checked" "ReplicationControlManager.validateAlterPartitionData; KIP-497, KIP-841"
                "The controller accepts an ISR only from the present leader, for the present partition epoch, and with members whose brokers are active.";
        }
    }

    /// A leader's ISR proposal is no longer pending. `isr` is its committed ISR.
    ProposalSettled { broker: BrokerId, partition: TopicPartition, isr: Vec<BrokerId> } => {
        trace Always format!("{broker} has isr {} of {}", ids(isr), partition.label(cluster));
        page none;
    }

    /// A broker holds a Fetch in its purgatory. `key` identifies it there.
    FetchParked { broker: BrokerId, key: u64, connection: Connection } => {
        trace Detail format!("{broker} parks the fetch of {}", connection.from.label(cluster));
        page none;
    }

    /// A broker holds a Produce in its purgatory. `key` identifies it there.
    ProduceParked { broker: BrokerId, key: u64, connection: Connection } => {
        trace Detail format!("{broker} parks the produce of {}", connection.from.label(cluster));
        page none;
    }

    /// A client sent a batch to a broker.
    ProduceSent {
        client: ClientId,
        to: BrokerId,
        partition: TopicPartition,
        first: RecordId,
        records: u32,
        acks: Acks,
        attempt: u32,
    } => {
        moment ProduceSent("produce-sent", 4, "records sent", Retry) in partition;
        trace Always format!(
            "{} sends {} of {} to {to}",
            client.label(cluster),
            plural(u64::from(*records)),
            partition.label(cluster)
        );
        page custom;
        rule &SENT_TO_LEADER;
        where {
            SENT_TO_LEADER "sent-to-leader" "Sender.sendProducerData, RecordAccumulator.ready"
                "A producer sends each batch to the partition's leader according to its own metadata. Neither a controller nor a follower forwards records.";
        }
    }

    ProduceAnswered {
        broker: BrokerId,
        client: ClientId,
        partition: TopicPartition,
        base_offset: Offset,
        error: ErrorCode,
    } => {
        moment ProduceRefused("produce-refused", 7, "produce refused", Arrival, StartsRetries, Retry) in partition if error.is_error();
        trace Always format!(
            "{broker} answers the produce of {} to {}: {}",
            client.label(cluster),
            partition.label(cluster),
            error.name()
        );
        page custom;
        rule rules::of_error(*error);
    }

    /// A leader received a batch again, and answered with the offset of the first copy.
    DuplicateRecognised {
        broker: BrokerId,
        partition: TopicPartition,
        producer: ProducerIdAndEpoch,
        base_sequence: i32,
        last_sequence: i32,
        /// The offset of the first copy.
        base_offset: Offset,
    } => {
        moment DuplicateRecognised("duplicate-recognised", 7, "duplicate recognised", Arrival) in partition;
        trace Always {
            let sequences = match base_sequence == last_sequence {
                true => base_sequence.to_string(),
                false => format!("{base_sequence}..{last_sequence}"),
            };
            format!(
                "{broker} has {sequences} of producer {}, epoch {}, already: at {base_offset} of {}",
                producer.id,
                producer.epoch,
                partition.label(cluster)
            )
        };
        page custom;
        rule &DUPLICATE_BATCH;
        where {
            DUPLICATE_BATCH "known-batch" "UnifiedLog.analyzeAndValidateProducerState, ProducerStateEntry.findDuplicateBatch; KIP-98"
                "A leader remembers the last five batches of each producer. If one arrives again with the same epoch and sequence numbers, the leader answers with the offset of the first copy and writes nothing."
                - DuplicatesAreRecognised;
        }
    }

    /// A broker answered a fetch, of a follower or a consumer, with records, a divergence or an error.
    FetchAnswered {
        broker: BrokerId,
        reader: NodeId,
        partition: TopicPartition,
        /// The offset of the first record, or -1 if there is none.
        base_offset: Offset,
        records: u32,
        high_watermark: Offset,
        diverging_epoch: Option<EpochEndOffset>,
        error: ErrorCode,
    } => {
        moment FetchRefused("fetch-refused", 2, "fetch refused") in partition if error.is_error();
        moment FetchAnswered("fetch-answered", 3, "fetch answered") in partition if *records > 0;
        trace Detail format!(
            "{broker} answers the fetch of {} with {} of {}",
            reader.label(cluster),
            plural(u64::from(*records)),
            partition.label(cluster)
        );
        page custom;
        rule if error.is_error() { rules::of_error(*error) } else { &FETCH_ANSWERED };
        where {
            FETCH_ANSWERED "fetch-answered" "DelayedFetch.tryComplete, ReplicaManager.readFromLog"
                "A leader answers a fetch as soon as fetch.min.bytes are available, or when the fetch's maximum wait is over. The response carries the current high watermark.";
        }
    }

    MetadataApplied { broker: BrokerId, from: i64, to: i64 } => {
        trace Detail format!("{broker} applies metadata {from} → {to}");
        page none;
    }

    /// A log was forced to disk below the offset `to`.
    Flushed { broker: BrokerId, partition: TopicPartition, to: Offset } => {
        trace Detail format!("{broker} flushes {} up to {to}", partition.label(cluster));
        page none;
    }

    // Changes of the metadata.
    IsrChanged { partition: TopicPartition, from: Vec<BrokerId>, to: Vec<BrokerId> } => {
        moment IsrChanged("isr-changed", 8, "ISR changed") in partition;
        trace Always format!("{} {}: isr {} → {}", committer(cluster), partition.label(cluster), ids(from), ids(to));
        page custom;
        rule &CONTROLLER_WRITES_ISR;
        where {
            CONTROLLER_WRITES_ISR "isr-on-record" "ReplicationControlManager.alterPartition; KIP-497, KIP-841"
                "Only the controller writes the ISR: when a leader proposes another, and when a broker is fenced, shuts down or restarts."
                - IsrMembersAreActive, IsrMembersAreCurrent, NewIncarnationLeavesIsr;
        }
    }

    ElrChanged { partition: TopicPartition, from: Vec<BrokerId>, to: Vec<BrokerId> } => {
        moment ElrChanged("elr-changed", 6, "ELR changed") in partition;
        trace Always format!("{} {}: elr {} → {}", committer(cluster), partition.label(cluster), ids(from), ids(to));
        page "elr-changed";
        rule &CONTROLLER_WRITES_ELR;
        where {
            CONTROLLER_WRITES_ELR "elr-on-record" "PartitionChangeBuilder.maybePopulateTargetElr; KIP-966"
                "A replica that leaves the ISR enters the ELR if the ISR is then below min.insync.replicas. Nothing can be committed in that state, so it may still be elected. The ELR is emptied when the ISR is large enough again, and an unclean shutdown removes a broker from it."
                - UncleanShutdownLeavesElr, FullIsrEmptiesElr;
        }
    }

    LeaderChanged {
        partition: TopicPartition,
        from: Option<BrokerId>,
        to: Option<BrokerId>,
        epoch: LeaderEpoch,
        partition_epoch: PartitionEpoch,
        /// The new leader may lack committed records.
        unclean: bool,
    } => {
        moment LeaderChanged("leader-changed", 9, "leader changed", EndsRetries) in partition;
        trace Always {
            let how = if *unclean { ", unclean" } else { "" };
            format!(
                "{} {}: leader {} → {} in epoch {epoch}, partition epoch {}{how}", committer(cluster),
                partition.label(cluster),
                leader_text(from),
                leader_text(to),
                partition_epoch.0
            )
        };
        page custom;
        rule if to.is_none() { &NOBODY_ELIGIBLE } else if *unclean { &UNCLEAN_ELECTION } else { &FIRST_IN_ASSIGNMENT };
        where {
            NOBODY_ELIGIBLE "nobody-eligible" "PartitionChangeBuilder.electLeader; KIP-966"
                "When no member of the ISR or the ELR is active, the partition has no leader. It stays offline until one of them returns, or the topic allows an unclean election."
                - UncleanElectionNeedsConsent, LastKnownLeaderIsActive;
            UNCLEAN_ELECTION "unclean-election" "PartitionChangeBuilder.electAnyLeader; KIP-106, KIP-966"
                "An unclean election chooses a replica that may lack committed records, because it is the last known leader or the topic allows it. The records that it lacks are lost."
                - UncleanElectionNeedsConsent, LastKnownLeaderIsActive;
            FIRST_IN_ASSIGNMENT "first-in-assignment" "PartitionChangeBuilder.electLeader; KIP-966"
                "The controller elects the first active ISR member in assignment order, or the first active ELR member if the ISR is empty. It does not compare the lengths of logs. Each election starts a new leader epoch."
                - UncleanElectionNeedsConsent;
        }
    }

    ReplicasChanged { partition: TopicPartition, from: Vec<BrokerId>, to: Vec<BrokerId> } => {
        moment ReplicasChanged("replicas-changed", 6, "replicas changed") in partition;
        trace Always format!("{} {}: replicas {} → {}", committer(cluster), partition.label(cluster), ids(from), ids(to));
        page "replicas-changed";
        rule &ADDS_THEN_REMOVES;
        where {
            ADDS_THEN_REMOVES "adds-then-removes" "ReplicationControlManager.alterPartitionReassignment, PartitionReassignmentReplicas.maybeCompleteReassignment; KIP-455"
                "A reassignment first adds the new replicas to the old ones. The old ones are removed once every added replica is in the ISR, and that raises the leader epoch.";
        }
    }

    BrokerRegistered { broker: BrokerId, epoch: BrokerEpoch } => {
        moment BrokerRegistered("broker-registered", 3, "broker registered");
        trace Always format!("{} registers {broker}, broker epoch {}", committer(cluster), epoch.0);
        page "broker-registered";
        rule &REGISTERS;
        where {
            REGISTERS "registers" "ClusterControlManager.registerBroker; KIP-631"
                "A broker that starts registers with the controller and is given a broker epoch. It stays fenced until it has caught up with the metadata."
                - OldSessionEndsFirst, NewIncarnationLeavesIsr;
        }
    }

    BrokerFenced { broker: BrokerId } => {
        moment BrokerFenced("broker-fenced", 8, "broker fenced");
        trace Always format!("{} fences {broker}", committer(cluster));
        page "broker-fenced";
        rule &FENCED;
        where {
            FENCED "fenced" "ReplicationControlManager.maybeFenceStaleBroker; KIP-631"
                "The controller fences a broker after broker.session.timeout.ms without a heartbeat. A fenced broker leads nothing and leaves its ISRs; with ELR off, the last member of an ISR stays.";
        }
    }

    BrokerUnfenced { broker: BrokerId } => {
        moment BrokerUnfenced("broker-unfenced", 4, "broker unfenced");
        trace Always format!("{} unfences {broker}", committer(cluster));
        page "broker-unfenced";
        rule &UNFENCED;
        where {
            UNFENCED "unfenced" "BrokerHeartbeatManager.calculateNextBrokerState; KIP-631"
                "The controller unfences a broker that asks for it once it has applied the metadata up to its own registration.";
        }
    }

    BrokerUnregistered { broker: BrokerId } => {
        moment BrokerUnregistered("broker-unregistered", 8, "broker unregistered");
        trace Always format!("{} forgets {broker}", committer(cluster));
        page "broker-unregistered";
        rule &UNREGISTERED;
        where {
            UNREGISTERED "forgotten" "ReplicationControlManager.handleBrokerUnregistered"
                "When a broker is unregistered, the controller removes it from its ISRs (with ELR off, a last member stays) and elects other leaders. It does not check whether the broker still runs; a running broker is rejected until it restarts.";
        }
    }

    ControlledShutdownBegan { broker: BrokerId } => {
        moment Process("process", 7, "process started or ended");
        trace Always format!("{} lets {broker} shut down", committer(cluster));
        page "controlled-shutdown-began";
        rule &SHUTS_DOWN;
        where {
            SHUTS_DOWN "shuts-down" "BrokerHeartbeatManager.calculateNextBrokerState; KIP-631, KIP-841"
                "A stopping broker first gives up its leaderships and ISR memberships. It exits when every active broker has applied those changes.";
        }
    }

    /// Partitions were added to a topic, numbered from `first` on.
    PartitionsAdded { topic: TopicId, first: i32, count: u32 } => {
        moment PartitionsAdded("partitions-added", 6, "partitions added");
        trace Always format!("{} adds {count} partitions to {}, from {first} on", committer(cluster), topic.label(cluster));
        page "partitions-added";
        rule &TOPIC_PLACED;
        where {
            TOPIC_PLACED "topic-placed" "ReplicationControlManager.createTopics; KIP-631"
                "The controller assigns replicas when a topic is created. The first of each assignment leads, in epoch 0, and the active ones are the ISR.";
        }
    }

    TopicCreated { topic: TopicId, name: Arc<str>, partitions: u32 } => {
        moment TopicCreated("topic-created", 4, "topic created");
        trace Always format!("{} creates {name} with {partitions} partitions", committer(cluster));
        page custom;
        rule &TOPIC_PLACED;
    }

    TopicDeleted { topic: TopicId } => {
        moment TopicDeleted("topic-deleted", 9, "topic deleted");
        trace Always format!("{} deletes {}", committer(cluster), topic.label(cluster));
        page "topic-deleted";
        rule &TOPIC_REMOVED;
        where {
            TOPIC_REMOVED "topic-removed" "ReplicationControlManager.deleteTopics; KIP-516"
                "The controller deletes a topic with one metadata record and waits for no broker. The name is free at once; a new topic of that name gets another id.";
        }
    }

    ConfigChanged { resource: ConfigResource, name: Arc<str>, value: Option<Arc<str>> } => {
        moment ConfigChanged("config-changed", 4, "config changed");
        trace Always format!("{} sets {name}={}", committer(cluster), value.as_deref().unwrap_or_default());
        page "config-changed";
        rule &CONFIG_IS_METADATA;
        where {
            CONFIG_IS_METADATA "config-on-record" "ConfigurationControlManager.incrementalAlterConfigs"
                "A dynamic setting is a record in the metadata log. Each broker applies it after fetching it, so two brokers may disagree for a while.";
        }
    }

    // The controller quorum.
    /// A controller took up a role in the quorum.
    QuorumRoleChanged { controller: NodeId, role: Arc<str>, epoch: LeaderEpoch } => {
        moment QuorumRoleChanged("quorum-role-changed", 6, "role in the quorum changed", Quorum);
        trace Always format!("{} is {role} in quorum epoch {epoch}", controller.label(cluster));
        page "quorum-role-changed";
        rule &QUORUM_ROLES;
        where {
            QUORUM_ROLES "quorum-roles" "QuorumState; KIP-595, KIP-996"
                "A voter that cannot fetch for controller.quorum.fetch.timeout.ms asks for pre-votes, and raises the epoch only if a majority grants them. A leader resigns when it stops, or when no majority has fetched for 1.5 times as long.";
        }
    }

    /// A controller granted or refused a vote or a pre-vote.
    VoteAnswered { voter: NodeId, candidate: NodeId, epoch: LeaderEpoch, pre_vote: bool, verdict: Arc<str> } => {
        moment VoteAnswered("vote-answered", 5, "vote answered", Arrival, Quorum);
        trace Always {
            let asked = if *pre_vote { "pre-vote" } else { "vote" };
            format!("{} answers the {asked} of {} in epoch {epoch}: {verdict}", voter.label(cluster), candidate.label(cluster))
        };
        page "vote-answered";
        rule &VOTES;
        where {
            VOTES "votes" "KafkaRaftClient.handleVoteRequest; KIP-595, KIP-996"
                "A controller has one vote per epoch, for a candidate whose log is at least as up to date as its own. A pre-vote is not binding, and is refused by any voter that still fetches from a leader."
                - OneVotePerEpoch, VoteNeedsCurrentLog;
        }
    }

    /// The leader of the quorum began to act as the controller.
    ControllerActivated { controller: NodeId, epoch: LeaderEpoch } => {
        moment ControllerActivated("controller-activated", 9, "controller became active", Arrival, Quorum);
        trace Always format!("{} is the active controller in epoch {epoch}", controller.label(cluster));
        page "controller-activated";
        rule &ACTIVATES;
        where {
            ACTIVATES "activates" "QuorumController.claim, ClusterControlManager.activate"
                "A new leader becomes the active controller once the first record of its epoch is committed. Sessions are not in the log, so every unfenced broker gets a fresh one.";
        }
    }

    /// Records other than NoOp reached the log of a controller.
    MetadataAppended { controller: NodeId, from: Offset, to: Offset, as_leader: bool } => {
        moment MetadataAppended("metadata-appended", 4, "metadata appended", Arrival, Quorum);
        trace Always format!("{} {} metadata: leo {from} → {to}", controller.label(cluster), if *as_leader { "appends" } else { "copies" });
        page "metadata-appended";
        rule &MAJORITY_COMMITS;
    }

    /// Records other than NoOp were committed.
    MetadataCommitted { controller: NodeId, to: Offset } => {
        moment MetadataCommitted("metadata-committed", 5, "metadata committed", Quorum);
        trace Always format!("{} commits metadata: hw {to}", controller.label(cluster));
        page "metadata-committed";
        rule &MAJORITY_COMMITS;
        where {
            MAJORITY_COMMITS "majority-commits" "LeaderState.maybeUpdateHighWatermark; KIP-595"
                "Voters fetch the metadata log from its leader. A record is committed once a majority has it on disk, along with a record of the current epoch. Only then is it answered, and applied by others."
                - CommitNeedsMajority, OnlyCommittedIsApplied;
        }
    }

    /// A controller or broker cut its copy of the metadata log.
    MetadataTruncated { node: NodeId, from: Offset, to: Offset } => {
        moment MetadataTruncated("metadata-truncated", 8, "metadata log truncated", Arrival, Quorum);
        trace Always format!("{} truncates metadata: leo {from} → {to}", node.label(cluster));
        page "metadata-truncated";
        rule &METADATA_DIVERGES;
        where {
            METADATA_DIVERGES "metadata-diverges" "KafkaRaftClient.handleFetchResponse; KIP-595"
                "A Fetch names the epoch of the sender's last record. If that epoch ends earlier in the leader's log, the sender cuts its own log there.";
        }
    }

    /// The leader wrote a new voter set.
    VotersChanged { controller: NodeId, voter: NodeId, added: bool } => {
        moment VotersChanged("voters-changed", 8, "voters changed");
        trace Always format!("{} {} voter {}", controller.label(cluster), if *added { "adds" } else { "removes" }, voter.label(cluster));
        page "voters-changed";
        rule &ONE_VOTER_AT_A_TIME;
        where {
            ONE_VOTER_AT_A_TIME "one-voter-at-a-time" "AddVoterHandler, RemoveVoterHandler; KIP-853"
                "Voters change one at a time. The new set counts as soon as it is in the log, and a majority of it has to commit the change.";
        }
    }

    /// A broker learnt who leads the quorum.
    ControllerFound { broker: BrokerId, controller: NodeId } => {
        moment ControllerFound("controller-found", 3, "controller found", Quorum);
        trace Always format!("{broker} learns that {} leads the quorum", controller.label(cluster));
        page "controller-found";
        rule &FINDS_CONTROLLER;
        where {
            FINDS_CONTROLLER "finds-controller" "RaftControllerNodeProvider, NodeToControllerRequestThread"
                "A broker learns who leads the quorum from its own fetches of the metadata log. After NOT_CONTROLLER or a lost connection, it sends the request again to the current leader.";
        }
    }

    /// A request was refused with NOT_CONTROLLER for the first time.
    NotController { controller: NodeId, asker: NodeId } => {
        moment NotController("not-controller", 3, "not the controller");
        trace Always format!("{} gets NOT_CONTROLLER from {}", asker.label(cluster), controller.label(cluster));
        page "not-controller";
        rule &FINDS_CONTROLLER;
    }

    /// A process ended itself because the quorum contradicts its disk.
    RaftHalted { node: NodeId } => {
        moment RaftHalted("raft-halted", 9, "process halted");
        trace Always format!("{} halts: the quorum contradicts its disk", node.label(cluster));
        page "raft-halted";
        rule &HALTS;
        where {
            HALTS "halts" "KafkaRaftClient.maybeTransition, handleFetchResponse"
                "A process halts if it is told to cut committed metadata, hears of a second leader of one epoch, or is named as the leader of an epoch that it does not remember.";
        }
    }

    // Clients.
    /// A producer restarted its sequence numbers in a new epoch. `None` means that it needs a new producer id first.
    ProducerEpochBumped { client: ClientId, producer: Option<ProducerIdAndEpoch> } => {
        moment ProducerEpochBumped("producer-epoch-bumped", 6, "producer's epoch raised");
        trace Always {
            let client = client.label(cluster);
            match producer {
                Some(producer) => format!("{client} begins epoch {} of producer {}", producer.epoch, producer.id),
                None => format!("{client} needs a new producer id"),
            }
        };
        page custom;
        rule &NEW_PRODUCER_EPOCH;
        where {
            NEW_PRODUCER_EPOCH "new-producer-epoch" "TransactionManager.bumpIdempotentProducerEpoch; KIP-360"
                "A producer that does not know the fate of some sequence numbers raises its epoch, and renumbers its unacknowledged batches from 0. When the epochs are exhausted, it requests a new producer id.";
        }
    }

    /// A client returned a result to its application.
    Completed { client: ClientId, completion: Completion } => {
        trace Always format!("{} {}", client.label(cluster), completion_text(cluster, completion));
        page custom;
        rule rules::of_completion(cluster, *client, completion);
    }

    /// A consumer found that the new leader's log diverges below its position, and went back.
    PositionTruncated { consumer: ClientId, partition: TopicPartition, from: Offset, to: Offset } => {
        moment PositionJumped("position-jumped", 8, "consumer's position jumped") in partition;
        trace Always format!("{} finds {} truncated: position {from} → {to}", consumer.label(cluster), partition.label(cluster));
        page "position-truncated";
        rule &VALIDATES_POSITION;
        where {
            VALIDATES_POSITION "validates-position" "SubscriptionState.maybeCompleteValidation; KIP-320"
                "After a leader change a consumer asks where the epoch of its last record ends. If that is below its position, it has read records that are gone, and it goes back there unless auto.offset.reset=none.";
        }
    }

    /// A consumer's position did not exist at the leader, and was reset.
    PositionReset { consumer: ClientId, partition: TopicPartition, from: Offset, to: Offset } => {
        moment PositionJumped in partition;
        trace Always format!("{} resets {}: position {from} → {to}", consumer.label(cluster), partition.label(cluster));
        page "position-reset";
        rule &RESETS_POSITION;
        where {
            RESETS_POSITION "resets-position" "FetchCollector.handleInitializeErrors, OffsetFetcher.resetPositionsIfNeeded"
                "A consumer whose position is outside the leader's log continues where auto.offset.reset says. Its application gets no error.";
        }
    }

    /// A consumer without a group saved its position in its application's own store.
    Saved { client: ClientId, partition: TopicPartition, offset: Offset } => {
        moment ConsumerSaved("consumer-saved", 3, "position saved") in partition;
        trace Always format!("{} saves {offset} of {}", client.label(cluster), partition.label(cluster));
        page custom;
        rule &SAVES_POSITION;
        where {
            SAVES_POSITION "saves-position" "ConsumerCoordinator.commitOffsetsAsync"
                "A consumer saves the offset at which it would continue after a restart. This does not change the records, and is unrelated to the high watermark.";
        }
    }

    // Consumer groups.
    GroupLoaded { broker: BrokerId, group: Arc<str>, members: u32 } => {
        moment GroupCoordinator("group-coordinator", 7, "new group coordinator");
        trace Always format!("{broker} coordinates group {group}, members: {members}");
        page "group-loaded";
        rule &LOADS_GROUPS;
        where {
            LOADS_GROUPS "loads-groups" "CoordinatorLoaderImpl.doLoad, GroupMetadataManager.onLoaded"
                "The leader of a group's partition of __consumer_offsets is its coordinator. A new one reads members and offsets from that log, and starts every session anew."
                - CoordinatorLoadsWholeLog;
        }
    }

    GroupRebalances { group: Arc<str>, cause: RebalanceCause, member: Option<ClientId> } => {
        moment Rebalance("rebalance", 7, "rebalance");
        trace Always format!("group {group}: {}{}", member.map_or(String::new(), |id| id.label(cluster) + " "), cause.name());
        page "group-rebalances";
        rule &REBALANCES;
        where {
            REBALANCES "rebalances" "GroupMetadataManager.prepareRebalance, consumerGroupHeartbeat"
                "A group rebalances when its members, their subscriptions or the number of partitions change. A new partition leader or a new coordinator is no reason.";
        }
    }

    GroupStateChanged { group: Arc<str>, state: GroupState, epoch: i32 } => {
        moment Rebalance if !state.is_rebalancing();
        trace Always format!("group {group} is {} in epoch {epoch}", state.name());
        page "group-state-changed";
        rule &REBALANCES;
    }

    AssignmentChanged { consumer: ClientId, gained: Arc<str>, revoked: Arc<str>, lost: bool } => {
        moment Rebalance;
        trace Always format!("{} {}", consumer.label(cluster), assignment_text(gained, revoked, *lost));
        page "assignment-changed";
        rule &ONE_OWNER;
        where {
            ONE_OWNER "one-owner" "ConsumerCoordinator.onJoinPrepare, CurrentAssignmentBuilder; KIP-848"
                "A partition goes to another member only after its owner has given it up or was removed. Classic members give up everything in each rebalance; with group.protocol=consumer only what moves."
                - RevocationComesFirst;
        }
    }

    /// A member fetched its group's committed offset of a partition: -1 if there is none.
    MemberStarts { consumer: ClientId, partition: TopicPartition, offset: Offset } => {
        moment MemberStarts("member-starts", 4, "committed offset fetched") in partition;
        trace Always match *offset {
            Offset::UNKNOWN => format!("{} finds no committed offset of {}", consumer.label(cluster), partition.label(cluster)),
            _ => format!("{} starts {} at {offset}", consumer.label(cluster), partition.label(cluster)),
        };
        page "member-starts";
        rule &STARTS_AT_COMMITTED;
        where {
            STARTS_AT_COMMITTED "starts-at-committed" "ConsumerCoordinator.initWithCommittedOffsetsIfNeeded"
                "A member begins a partition at the group's committed offset, however far the former owner had read. Without one, auto.offset.reset decides.";
        }
    }

    OffsetCommitted { group: Arc<str>, partition: TopicPartition, offset: Offset } => {
        moment OffsetCommitted("offset-committed", 5, "offset committed") in partition;
        trace Always format!("group {group} has committed {offset} of {}", partition.label(cluster));
        page "offset-committed";
        rule &COMMIT_IS_A_RECORD;
        where {
            COMMIT_IS_A_RECORD "commit-is-a-record" "OffsetMetadataManager.commitOffset, CoordinatorRuntime"
                "A commit is a record in __consumer_offsets. The coordinator takes it from a current member only, and answers when that partition's high watermark has passed it."
                - CommitWaitsForHighWatermark;
        }
    }

    CommitFailed { consumer: ClientId, exception: Arc<str>, error: ErrorCode } => {
        moment MemberFailed("member-failed", 8, "commit or poll failed");
        trace Always format!("{} fails to commit: {exception} ({})", consumer.label(cluster), error.name());
        page "commit-failed";
        rule &COMMIT_IS_A_RECORD;
    }

    PollIntervalExceeded { consumer: ClientId, group: Arc<str> } => {
        moment Rebalance;
        trace Always format!("{} leaves group {group}: max.poll.interval.ms is over", consumer.label(cluster));
        page "poll-interval-exceeded";
        rule &POLLS_IN_TIME;
        where {
            POLLS_IN_TIME "polls-in-time" "AbstractCoordinator.handlePollTimeoutExpiry; KIP-62"
                "Heartbeats show only that the process lives. A member whose application has not polled for max.poll.interval.ms leaves by itself.";
        }
    }

    PollFailed { consumer: ClientId, exception: Arc<str> } => {
        moment MemberFailed;
        trace Always format!("poll() of {} throws {exception}", consumer.label(cluster));
        page "poll-failed";
        rule &POLL_THROWS;
        where {
            POLL_THROWS "poll-throws" "KafkaConsumer.poll"
                "poll() throws any error that the consumer cannot fix by retrying or rejoining.";
        }
    }

    // Processes and links.
    ProcessStarted { node: NodeId } => {
        moment Process;
        trace Always format!("{} starts", node.label(cluster));
        page "process-started";
        rule &READS_ITS_DISK;
        where {
            READS_ITS_DISK "reads-its-disk" "LogManager.loadLogs, ReplicaManager.becomeLeaderOrFollower"
                "A starting process knows only what is on its disk. A broker does not resume its old roles by itself: the metadata tells it what to lead and follow.";
        }
    }

    ProcessEnded { node: NodeId, end: End } => {
        moment Process;
        trace Always {
            let how = match end {
                End::Stopped => "stops",
                End::Crashed => "crashes",
                End::PowerLost => "loses power",
                End::DiskLost => "loses its disk",
                End::Halted => "halts",
            };
            format!("{} {how}", node.label(cluster))
        };
        page custom;
        rule if *end == End::Stopped { &CLEAN_SHUTDOWN } else if *end == End::Halted { &FULL_DISK_HALTS } else { &UNCLEAN_SHUTDOWN };
        where {
            CLEAN_SHUTDOWN "ends-in-order" "LogManager.shutdown"
                "A clean stop flushes every log and leaves a marker, so that the next start can skip log recovery.";
            UNCLEAN_SHUTDOWN "ends-at-once" "LogManager.loadLogs, UnifiedLog.flush"
                "A crash notifies nobody. What the process wrote is still in the operating system's page cache; only a power loss removes unflushed records.";
        }
    }

    ProcessPaused { node: NodeId } => {
        moment Process;
        trace Always format!("{} is paused", node.label(cluster));
        page "process-paused";
        rule &PAUSE_IS_UNNOTICED;
        where {
            PAUSE_IS_UNNOTICED "stands-still" "BrokerHeartbeatManager, Partition.maybeShrinkIsr"
                "Neither a paused process nor its peers are notified of the pause. The peers notice only through timeouts: its session at the controller, and its lag at its leaders.";
        }
    }

    ProcessResumed { node: NodeId } => {
        moment Process;
        trace Always format!("{} goes on", node.label(cluster));
        page "process-resumed";
        rule &PAUSE_IS_UNNOTICED;
    }

    DiskSlowed { broker: BrokerId, per_append: Micros } => {
        trace Always format!("{broker}: {} more per append", print_duration(per_append.0));
        page none;
    }

    LinkChanged { path: Path, from: Condition, to: Condition } => {
        trace Always format!("{} is {}", path_text(cluster, path), condition_text(to));
        page custom;
        rule &CONNECTION;
        where {
            CONNECTION "connection" "NetworkClient, Selector"
                "An open connection never loses, duplicates or reorders messages. When it breaks, the messages in flight are lost, and the sender of a request cannot tell whether it was processed.";
        }
    }

    /// A transactional method of a producer returned or threw.
    TxnCallEnded { producer: ClientId, method: Arc<str>, exception: Option<Arc<str>>, error: Option<Arc<str>> } => {
        moment TransactionFailed("transaction-failed", 8, "transactional call failed") if exception.is_some();
        moment Transaction("transaction", 6, "transaction");
        trace Always format!("{} {method}(): {}", producer.label(cluster), exception.as_deref().unwrap_or("ok"));
        page "txn-call-ended";
        rule &TRANSACTIONAL_CALLS;
        where {
            TRANSACTIONAL_CALLS "transactional-calls" "TransactionManager; KIP-98"
                "A producer commits only when all its records are acknowledged. After a failed record it can only abort; once fenced it can only close.";
        }
    }

    /// A record of `__transaction_state` took effect.
    TxnStateChanged { broker: BrokerId, id: Arc<str>, state: Arc<str>, epoch: i32, expired: bool, fenced: bool } => {
        moment Transaction;
        trace Always format!("{broker} records transaction {id}: {state}, epoch {epoch}{}", if *expired { ", timed out" } else { "" });
        page "txn-state-changed";
        rule &TRANSACTION_LOG;
        where {
            TRANSACTION_LOG "transaction-log" "TransactionCoordinator, TransactionStateManager; KIP-98, KIP-890"
                "A transaction's state is a record in __transaction_state, and takes effect once it is replicated. The leader of that partition sends the markers of every transaction that is decided there.";
        }
    }

    /// A new coordinator found a decided transaction that is not complete.
    TxnMarkersResumed { broker: BrokerId, id: Arc<str>, state: Arc<str> } => {
        moment Transaction;
        trace Always format!("{broker} resumes transaction {id}: {state}");
        page "txn-markers-resumed";
        rule &TRANSACTION_LOG;
    }

    /// A leader appended the marker that a coordinator sent.
    TxnMarkerWritten { partition: TopicPartition, offset: Offset, committed: bool } => {
        trace Always format!("{offset} of {} is a marker: {}", partition.label(cluster), if *committed { "commit" } else { "abort" });
        page "txn-marker-written";
        rule &TRANSACTION_LOG;
    }

    /// A leader could not confirm that its partition is in a transaction.
    TxnNotVerified { broker: BrokerId, id: Arc<str>, partition: TopicPartition, error: ErrorCode } => {
        trace Always format!("{broker} cannot verify {} for transaction {id}: {}", partition.label(cluster), error.name());
        page "txn-not-verified";
        rule &VERIFIES_TRANSACTION;
        where {
            VERIFIES_TRANSACTION "verifies-transaction" "ReplicaManager.handleProduceAppend; KIP-890"
                "Before a transaction's first write to a partition the leader asks the coordinator. If that cannot be reached, the producer is told NOT_ENOUGH_REPLICAS and retries.";
        }
    }

    // Bandwidth and disk space. Rates are in bytes per second.
    BandwidthChanged { broker: BrokerId, network: Option<u64>, disk: Option<u64> } => {
        trace Always format!("{broker}: network {}, disk {}", limit_text(network, "/s"), limit_text(disk, "/s"));
        page none;
    }

    CapacityChanged { broker: BrokerId, bytes: Option<u64> } => {
        trace Always format!("{broker}: disk space {}", limit_text(bytes, ""));
        page none;
    }

    /// An append did not fit on a broker's disk.
    DiskFull { broker: BrokerId, partition: TopicPartition, used: u64, capacity: u64 } => {
        moment DiskFull("disk-full", 9, "disk full");
        trace Always format!("{broker} cannot append to {}: disk full, {} of {} used", partition.label(cluster), print_bytes(*used), print_bytes(*capacity));
        page "disk-full";
        rule &FULL_DISK_HALTS;
        where {
            FULL_DISK_HALTS "full-disk-halts" "ReplicaManager.handleLogDirFailure, LogManager.handleLogDirFailure"
                "A failed write takes the log directory offline. A broker with no other directory then halts without a clean shutdown; the records on its disk stay intact.";
        }
    }

    /// A broker exited at its start, because its disk was full.
    StartFailed { broker: BrokerId } => {
        moment DiskFull;
        trace Always format!("{broker} cannot open its metadata log: disk full");
        page "start-failed";
        rule &FULL_DISK_HALTS;
    }

    /// A broker began to scan its logs after an unclean stop.
    RecoveryBegan { broker: BrokerId, bytes: u64 } => {
        moment LogRecovery("log-recovery", 7, "log recovery");
        trace Always format!("{broker} recovers its logs: {} to scan", print_bytes(*bytes));
        page "recovery-began";
        rule &RECOVERS_LOGS;
        where {
            RECOVERS_LOGS "recovers-logs" "LogLoader.recoverLog, BrokerServer.startup"
                "After an unclean stop a broker scans every segment from its last checkpointed recovery point on. Until it has finished, it serves nobody.";
        }
    }

    RecoveryEnded { broker: BrokerId } => {
        moment LogRecovery;
        trace Always format!("{broker} has recovered its logs");
        page "recovery-ended";
        rule &RECOVERS_LOGS;
    }

    /// A broker's retention task deleted the oldest segments of a log, which now starts at `to`.
    RetentionDeleted { broker: BrokerId, partition: TopicPartition, to: Offset, segments: u32, bytes: u64, cause: DeletionCause } => {
        moment Retention("retention", 6, "segments deleted") in partition;
        trace Always format!("{broker} deletes segments of {} by {}: {segments} with {}", partition.label(cluster), deletion_cause(*cause), print_bytes(*bytes));
        page "retention-deleted";
        rule &RETENTION;
        where {
            RETENTION "retention" "UnifiedLog.deleteOldSegments, LogManager.cleanupLogs"
                "Every log.retention.check.interval.ms, each replica deletes the oldest segments that exceed retention.ms or retention.bytes. It deletes only whole segments below its high watermark, whether or not every consumer and follower has read them.";
        }
    }

    /// Retention overtook a follower, so it emptied its log, which ended at `from`, and continues at `to`.
    FollowerRestarted { broker: BrokerId, partition: TopicPartition, from: Offset, to: Offset } => {
        moment FollowerRestarted("follower-restarted", 8, "follower restarted at the log start") in partition;
        trace Always format!("{broker} empties {} and starts again at the leader's log start: leo {from} → {to}", partition.label(cluster));
        page "follower-restarted";
        rule &RESTARTS_AT_LOG_START;
        where {
            RESTARTS_AT_LOG_START "restarts-at-log-start" "AbstractFetcherThread.fetchOffsetAndTruncate"
                "A follower whose log ends below its leader's log start offset gets OFFSET_OUT_OF_RANGE. It deletes its whole log and copies the leader's from that offset.";
        }
    }

    /// A broker's replication throttle was set, or cleared if the rate is `None`.
    ThrottleChanged { broker: BrokerId, is_leader: bool, rate: Option<u64> } => {
        moment ThrottleChanged("throttle-changed", 5, "throttle changed");
        trace Always format!("{} sets the {} throttle of {broker}: {}", committer(cluster), if *is_leader { "leader" } else { "follower" }, limit_text(rate, "/s"));
        page "throttle-changed";
        rule &THROTTLES;
        where {
            THROTTLES "throttles" "ReplicationQuotaManager, ReplicaManager.shouldLeaderThrottle; KIP-73"
                "A broker counts the replication traffic of all throttled replicas against its rate, and holds back those that are not in sync while it is exceeded. The throttle stays until it is cleared.";
        }
    }
}

/// The brokers that were removed from a list, and those that were added.
pub fn difference(from: &[BrokerId], to: &[BrokerId]) -> (Vec<BrokerId>, Vec<BrokerId>) {
    let set = |list: &[BrokerId]| list.iter().copied().collect::<Set<_>>();
    let (before, after) = (set(from), set(to));
    (before.difference(&after).copied().collect(), after.difference(&before).copied().collect())
}
