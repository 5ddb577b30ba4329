//! Kafka's safety rules that a story can switch off, to show what they prevent. With all of them on, the engine is
//! Kafka 4.3.
//!
//! Each rule is checked in one place, by `Rules::on`, and has a test that shows what breaks without it. The page shows
//! the descriptions given here.

use crate::base::set::Set;
use crate::base::version::KafkaVersion;

macro_rules! rules {
    ($($rule:ident $name:literal $since:literal $source:literal $description:literal $without:literal),* $(,)?) => {
        /// A safety rule that a run may switch off.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Rule { $(#[doc = $description] #[doc = $without] $rule),* }

        impl Rule {
            pub const ALL: &[Rule] = &[$(Rule::$rule),*];

            /// The name used in stories.
            pub const fn name(self) -> &'static str {
                match self { $(Rule::$rule => $name),* }
            }

            pub fn description(self) -> &'static str {
                match self { $(Rule::$rule => $description),* }
            }

            /// What goes wrong when it is switched off.
            pub fn without(self) -> &'static str {
                match self { $(Rule::$rule => $without),* }
            }

            /// The Kafka method that implements the rule, and the KIP or issue that introduced it.
            pub fn source(self) -> &'static str {
                match self { $(Rule::$rule => $source),* }
            }

            /// The first version of Kafka that has it.
            pub fn since(self) -> &'static str {
                match self { $(Rule::$rule => $since),* }
            }
        }
    };
}

// Each entry: variant, name in stories, first Kafka version, source, what the rule says, what breaks without it.
rules! {
    OldSessionEndsFirst "old-session-ends-first" "2.8" "ClusterControlManager.registerBroker; KIP-631"
        "A restarted broker cannot register while its old session may still be alive."
        "Without it, and without new-incarnation-leaves-isr, a restarted leader continues in the same epoch.",
    NewIncarnationLeavesIsr "new-incarnation-leaves-isr" "4.0" "ReplicationControlManager.handleBrokerShutdown; KIP-966"
        "A broker that registers again loses its place in every ISR, and its leaderships."
        "Without it a restarted leader that lost records writes different ones at the same offsets in the same epoch.",
    UncleanShutdownLeavesElr "unclean-shutdown-leaves-elr" "4.0" "ReplicationControlManager.handleBrokerShutdown; KIP-966"
        "After an unclean shutdown a broker is removed from the ELR, and is not added when it leaves an ISR."
        "Without it a replica that lost records is elected as if it had them all.",
    FullIsrEmptiesElr "full-isr-empties-elr" "4.0" "PartitionChangeBuilder.maybePopulateTargetElr; KIP-966"
        "The ELR is emptied once the ISR has min.insync.replicas members."
        "Without it a replica that misses later, committed records is elected.",
    LastKnownLeaderIsActive "last-known-leader-is-active" "4.1" "PartitionChangeBuilder.canElectLastKnownLeader; KAFKA-19522"
        "The last known leader has to be active to be elected."
        "Without it a fenced broker leads.",
    UncleanElectionNeedsConsent "unclean-election-needs-consent" "0.11" "PartitionChangeBuilder.electAnyLeader; KIP-106"
        "A replica outside ISR and ELR leads only where the topic allows it."
        "Without it committed records are lost although nobody asked for that.",
    IsrMembersAreActive "isr-members-are-active" "3.3" "ReplicationControlManager.ineligibleReplicasForIsr; KIP-841"
        "A broker that is fenced or shutting down cannot join an ISR."
        "Without it a broker that the controller considers gone holds the high watermark back, or leads.",
    IsrMembersAreCurrent "isr-members-are-current" "3.5" "ReplicationControlManager.ineligibleReplicasForIsr; KIP-903"
        "A broker proposed for an ISR must have the broker epoch that is registered."
        "Without it a broker that restarted and lost records joins on the strength of its old log.",
    TruncationByEpoch "truncation-by-epoch" "0.11" "ReplicaManager.initialFetchOffset; KIP-101"
        "A follower truncates its log only where the leader's epochs show that the logs diverge."
        "Without it a follower truncates to its own high watermark, and acknowledged records are lost.",
    DivergenceNamesEpoch "divergence-names-epoch" "2.0" "LeaderEpochFileCache.endOffsetFor; KIP-279"
        "A leader that does not know the follower's last epoch names the one before it."
        "Without it the logs stay diverged after two elections in a row.",
    FetchFencedByLeaderEpoch "fetch-fenced-by-leader-epoch" "2.1" "Partition.checkCurrentLeaderEpoch; KIP-320"
        "A fetch whose leader epoch differs from the leader's is refused."
        "Without it, and without records-of-known-epochs, a follower that has not heard of an election is counted by a leader it does not know, and then cuts what was committed to follow one of the past.",
    JoinsFromEpochStart "joins-from-epoch-start" "2.0" "Partition.isFollowerInSync; KAFKA-7128"
        "A follower joins the ISR only from the offset at which the leader's epoch began."
        "Without it a follower that lacks committed records joins, because a new leader's high watermark is too low.",
    JoinsFromHighWatermark "joins-from-high-watermark" "0.8" "Partition.isFollowerInSync; KIP-16"
        "A follower joins the ISR only once it has reached the high watermark."
        "Without it a follower that lacks committed records joins.",
    UnknownFollowerHoldsHighWatermark "unknown-follower-holds-high-watermark" "0.8" "Partition.maybeIncrementLeaderHW"
        "A follower that has not fetched from the leader yet holds back the high watermark."
        "Without it a new leader commits what its ISR does not have.",
    LeavingMemberHoldsHighWatermark "leaving-member-holds-high-watermark" "2.7" "Partition.maybeIncrementLeaderHW; KIP-497"
        "A member that is about to leave the ISR holds back the high watermark until the controller has agreed."
        "Without it a record is committed without a member that may still be elected.",
    JoiningMemberHoldsHighWatermark "joining-member-holds-high-watermark" "2.7" "Partition.maybeIncrementLeaderHW; KIP-497"
        "A follower that is about to join the ISR holds back the high watermark at once."
        "Without it a record is committed without a member that may be elected the moment the controller agrees.",
    FetchFromCurrentIncarnation "fetch-from-current-incarnation" "3.7" "Replica.updateFetchStateOrThrow; KIP-903"
        "A fetch with an outdated broker epoch is refused."
        "Without it the position of a dead process counts for the restarted one.",
    ProposesCurrentIncarnation "proposes-current-incarnation" "3.5" "Partition.isReplicaIsrEligible; KIP-903"
        "A leader proposes a follower only if it fetched with its registered broker epoch."
        "Without it a broker that restarted is proposed on the strength of its old log.",
    NewEpochRestartsFetching "new-epoch-restarts-fetching" "2.1" "ReplicaManager.applyLocalFollowersDelta; KIP-320"
        "A follower restarts fetching in each new leader epoch, even with the same leader."
        "Without it the follower's fetches are refused for ever.",
    AnswerIsForPresentOffset "answer-is-for-present-offset" "0.8" "AbstractFetcherThread.processFetchRequest"
        "A follower ignores a response for any offset but its current fetch offset."
        "Without it, and without answer-is-for-present-epoch, records are appended where they do not belong.",
    AnswerIsForPresentEpoch "answer-is-for-present-epoch" "4.0" "AbstractFetcherThread.processFetchRequest; KAFKA-18723"
        "A follower ignores a response from any leader epoch but its current one."
        "Without it a late response from a former leader truncates committed records, or appends records that no longer count.",
    RecordsOfKnownEpochs "records-of-known-epochs" "4.0" "UnifiedLog.appendAsFollower; KAFKA-18723"
        "A follower appends no record of a later leader epoch than it knows."
        "Without it, and without fetch-fenced-by-leader-epoch, a follower that has not heard of the new leader copies from it and counts for it.",
    MinIsrHoldsHighWatermark "min-isr-holds-high-watermark" "3.7" "Partition.isUnderMinIsr; KIP-966"
        "The high watermark does not move while the ISR has fewer members than min.insync.replicas."
        "Without it a record is committed on fewer replicas than asked for.",
    TruncationForgetsEmptyEpochs "truncation-forgets-empty-epochs" "2.2" "UnifiedLog.truncateTo; KAFKA-7747"
        "A truncation removes an epoch that began at the log end, even if it removes no record."
        "Without it a follower is told again and again that its log diverges.",
    RefusedProposalStaysPending "refused-proposal-stays-pending" "2.7" "Partition.handleAlterPartitionError; KIP-497"
        "A proposal refused for an old partition epoch stays pending until new metadata arrives."
        "Without it the leader believes in an ISR that the controller never had.",
    DuplicatesAreRecognised "duplicates-are-recognised" "0.11" "UnifiedLog.analyzeAndValidateProducerState; KIP-98"
        "A leader acknowledges a repeated batch with its original offsets, and does not write it again."
        "Without it a batch whose answer was lost is written twice.",
    SequencesHaveNoGaps "sequences-have-no-gaps" "0.11" "ProducerAppendInfo.checkSequence; KIP-98"
        "A leader takes a producer's batches only in the order of their sequence numbers."
        "Without it a retried batch lands after batches that were sent after it.",
    ConsumersReadCommitted "consumers-read-committed" "0.8" "FetchIsolation.of"
        "A consumer reads up to the high watermark."
        "Without it a consumer reads records that may still be lost.",
    OneVotePerEpoch "one-vote-per-epoch" "2.8" "UnattachedState.canGrantVote; KIP-595"
        "A controller votes for one candidate in an epoch."
        "Without it two controllers win the same epoch.",
    VoteNeedsCurrentLog "vote-needs-current-log" "2.8" "KafkaRaftClient.handleVoteRequest; KIP-595"
        "A controller votes only for a candidate whose metadata log is at least as up to date as its own."
        "Without it a controller that lacks committed records is elected.",
    CommitNeedsMajority "commit-needs-majority" "2.8" "LeaderState.maybeUpdateHighWatermark; KIP-595"
        "A metadata record is committed once a majority of the voters has it."
        "Without it a leader that is cut off commits records that its successor never sees.",
    OnlyCommittedIsApplied "only-committed-is-applied" "2.8" "KafkaRaftClient.updateListenersProgress; KIP-631"
        "Brokers and standby controllers apply only committed metadata records."
        "Without it a broker acts on a decision that the next active controller never made.",
    ReadCommittedStopsAtOpen "read-committed-stops-at-open" "0.11" "UnifiedLog.lastStableOffset; KIP-98"
        "A read_committed consumer reads up to the first open transaction."
        "Without it the consumer is given records that may still be aborted.",
    FetchNamesAborted "fetch-names-aborted" "0.11" "LocalLog.addAbortedTransactions; KIP-98"
        "The answer to a read_committed fetch lists the aborted transactions among its records."
        "Without it the consumer cannot leave aborted records out.",
    CoordinatorFencesOldEpochs "coordinator-fences-old-epochs" "0.11" "TransactionCoordinator.endTransaction; KIP-98"
        "Only the newest epoch of a transactional.id may end a transaction."
        "Without it a replaced producer commits its successor's records and believes them to be its own.",
    TransactionStateIsReplicatedFirst "transaction-state-is-replicated-first" "0.11" "TransactionStateManager.appendTransactionToLog; KIP-98"
        "A transaction coordinator acts on a change only when the high watermark has passed its record."
        "Without it the next coordinator forgets partitions and decisions.",
    NewCoordinatorResendsMarkers "new-coordinator-resends-markers" "0.11" "TransactionStateManager.loadTransactionsForTxnTopicPartition; KIP-98"
        "A new coordinator sends the markers of every transaction that is decided and not complete."
        "Without it a partition that missed its marker keeps the transaction open.",
    LeaderAsksTransactionCoordinator "leader-asks-transaction-coordinator" "3.6" "ReplicaManager.handleProduceAppend; KIP-890"
        "A leader asks the coordinator before a transaction's first write to a partition."
        "Without it a record opens a transaction that no coordinator will end.",
    CommitWaitsForHighWatermark "commit-waits-for-high-watermark" "0.8" "CoordinatorRuntime.scheduleWriteOperation"
        "A group coordinator answers a commit only when the high watermark of __consumer_offsets has passed it."
        "Without it an acknowledged offset is lost with its coordinator, and records are read again.",
    CoordinatorLoadsWholeLog "coordinator-loads-whole-log" "0.11" "CoordinatorLoaderImpl.doLoad"
        "A new group coordinator reads its log to the end, beyond its own high watermark."
        "Without it the last acknowledged commits are forgotten, because a new leader's high watermark lags.",
    RevocationComesFirst "revocation-comes-first" "4.0" "CurrentAssignmentBuilder.computeNextAssignment; KIP-848"
        "A member gets a partition only after its former owner has given it up or was removed."
        "Without it two members of a group read the same partition.",
}

/// Which rules are switched on in one run.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Rules {
    off: Set<Rule>,
    /// An older version lacks some rules, although nobody has switched them off.
    pub version: KafkaVersion,
}

impl Rules {
    pub fn on(&self, rule: Rule) -> bool {
        !self.off.contains(&rule) && self.version.has_rule(rule)
    }

    /// The rules that are switched off.
    pub fn off(&self) -> impl Iterator<Item = Rule> {
        self.off.iter().copied()
    }

    pub fn switch_on(&mut self, rule: Rule) {
        self.off.remove(&rule);
    }

    pub fn switch_off(&mut self, rule: Rule) {
        self.off.insert(rule);
    }
}
