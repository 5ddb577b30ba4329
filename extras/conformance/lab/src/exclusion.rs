//! The kinds of values that are excluded when the engine is compared with a recording of real Kafka, because they
//! depend on timing or chance or cannot be observed.
//!
//! Everything else in a recording is compared. Each exclusion is counted, and the conformance page lists the counts
//! with these texts. A field that differs between two recordings of one story either belongs here or shows a bug.
//!
//! In the texts, "the lab" is the program that runs a story on real Kafka and records it, and a held link is one on
//! which its proxy queues the messages.

use std::fmt;

/// A kind of value that is not compared. `what` describes each variant, and `why` gives its reason.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Exclusion {
    WallTime,
    HighWatermarkCheckpoint,
    UnheldFetches,
    SecondFencing,
    OrderInSets,
    OrderBetweenPartitions,
    OrderOfJoining,
    ProposedAgain,
    TopicId,
    RecordTime,
    ModelTime,
    RunningSession,
    Transient,
    WithoutRule,
    Unobservable,
    Address,
    LogFolder,
    OrderOfTopics,
    RandomPlan,
    ElectionWinner,
    QuorumEpoch,
    MetadataOffset,
    OrderOfRows,
    RandomId,
    ProducerId,
    OffsetsLog,
    OrderOfAdding,
    WhoTimedOut,
    FencingOvertaken,
    StackTrace,
    UsageText,
    FailedRebalances,
    GrowingLogs,
    AnswerBeforeHalt,
    DiskUsage,
    /// The order of metadata records about different brokers and partitions.
    OrderOfUnrelatedRecords,
    /// One broker's own defaults among the synonyms of a topic's setting.
    AnsweringBroker,
    NotReplayed,
    StartUp,
    RenamedLogs,
    UnreportedFact,
    OrderOfDirectoryReport,
    SkippedLine,
}

impl Exclusion {
    pub const ALL: [Exclusion; 43] = [
        Exclusion::WallTime,
        Exclusion::HighWatermarkCheckpoint,
        Exclusion::UnheldFetches,
        Exclusion::SecondFencing,
        Exclusion::OrderInSets,
        Exclusion::OrderBetweenPartitions,
        Exclusion::OrderOfJoining,
        Exclusion::ProposedAgain,
        Exclusion::TopicId,
        Exclusion::RecordTime,
        Exclusion::ModelTime,
        Exclusion::RunningSession,
        Exclusion::Transient,
        Exclusion::WithoutRule,
        Exclusion::Unobservable,
        Exclusion::Address,
        Exclusion::LogFolder,
        Exclusion::OrderOfTopics,
        Exclusion::RandomPlan,
        Exclusion::ElectionWinner,
        Exclusion::QuorumEpoch,
        Exclusion::MetadataOffset,
        Exclusion::OrderOfRows,
        Exclusion::RandomId,
        Exclusion::ProducerId,
        Exclusion::OffsetsLog,
        Exclusion::OrderOfAdding,
        Exclusion::WhoTimedOut,
        Exclusion::FencingOvertaken,
        Exclusion::StackTrace,
        Exclusion::UsageText,
        Exclusion::FailedRebalances,
        Exclusion::GrowingLogs,
        Exclusion::AnswerBeforeHalt,
        Exclusion::DiskUsage,
        Exclusion::OrderOfUnrelatedRecords,
        Exclusion::AnsweringBroker,
        Exclusion::NotReplayed,
        Exclusion::StartUp,
        Exclusion::RenamedLogs,
        Exclusion::UnreportedFact,
        Exclusion::OrderOfDirectoryReport,
        Exclusion::SkippedLine,
    ];

    /// What is left out.
    pub fn what(self) -> &'static str {
        match self {
            Exclusion::WallTime => "wall-clock times, except the duration of a throttled move",
            Exclusion::GrowingLogs => "records, epochs and high watermarks during a throttled move or a steady write",
            Exclusion::AnswerBeforeHalt => "whether a broker with a full disk responds before it halts",
            Exclusion::OrderOfUnrelatedRecords => "the order of unrelated metadata records",
            Exclusion::AnsweringBroker => "a single broker's own defaults among the synonyms of a topic's setting",
            Exclusion::NotReplayed => {
                "expectations about the lab's own clients, or about a controller identified by its role"
            }
            Exclusion::StartUp => "the order in which brokers first register and are unfenced",
            Exclusion::RenamedLogs => "renamed log directories, until a topic has been deleted",
            Exclusion::UnreportedFact => "facts about groups, transactions and Java clients that Kafka did not report",
            Exclusion::OrderOfDirectoryReport => "whether a replica's directory or its ISR change was recorded first",
            Exclusion::SkippedLine => "story lines that the lab skips",
            Exclusion::DiskUsage => "the number of bytes on a disk",
            Exclusion::HighWatermarkCheckpoint => "the high watermark in the checkpoint file",
            Exclusion::UnheldFetches => "Fetches on links that are not held",
            Exclusion::SecondFencing => "a second fencing or registration of a broker, with nothing in between",
            Exclusion::OrderInSets => "the order within ISR, ELR and last known ELR",
            Exclusion::OrderBetweenPartitions => "which of two partitions was written first",
            Exclusion::OrderOfJoining => "which of two followers joined the ISR first",
            Exclusion::ProposedAgain => "an AlterPartition request that is resent unchanged",
            Exclusion::TopicId => "topic ids",
            Exclusion::RecordTime => "record timestamps",
            Exclusion::ModelTime => "expectations about the story's clock",
            Exclusion::RunningSession => "expectations while a session timeout or a lag timeout is running",
            Exclusion::Transient => "expectations about a transient state",
            Exclusion::WithoutRule => "expectations that hold only with a rule switched off",
            Exclusion::Unobservable => "expectations that cannot be observed on a real cluster",
            Exclusion::Address => "addresses that a tool was given or prints",
            Exclusion::LogFolder => "the log directories in an assignment that a tool prints",
            Exclusion::OrderOfTopics => {
                "the order in which a tool lists partitions after an election or after deleting records"
            }
            Exclusion::ElectionWinner => "which of two equivalent controllers wins an election",
            Exclusion::QuorumEpoch => "the quorum's epoch number, and individual votes",
            Exclusion::MetadataOffset => "offsets and lags in the metadata log",
            Exclusion::OrderOfRows => "the order of voters, observers and group members in a tool's output",
            Exclusion::RandomId => "cluster, directory and group member ids, and column widths",
            Exclusion::ProducerId => "producer ids in a tool's output",
            Exclusion::OffsetsLog => "positions, leader epoch caches and membership records in __consumer_offsets",
            Exclusion::OrderOfAdding => "which of two partitions a transaction added first",
            Exclusion::WhoTimedOut => "whether a tool or its broker timed out first",
            Exclusion::FencingOvertaken => "whether a new controller fences a broker just before it re-registers",
            Exclusion::StackTrace => "stack traces that a tool logs",
            Exclusion::UsageText => "the list of options that a tool prints after a usage error",
            Exclusion::FailedRebalances => "the generation of a classic member that joined below min ISR",
            Exclusion::RandomPlan => "the order of replicas in a plan that a tool proposes",
        }
    }

    /// Why it is left out.
    pub fn why(self) -> &'static str {
        match self {
            Exclusion::WallTime => "no two runs of real processes take the same time",
            Exclusion::HighWatermarkCheckpoint => {
                "the file is only written periodically. The high watermark that a broker restarts with is compared"
            }
            Exclusion::UnheldFetches => {
                "the number of long polls a follower sends depends on timing, and the data they return shows up in \
                 the logs. On held links, every Fetch is compared"
            }
            Exclusion::SecondFencing => {
                "it is written when the old session expires or a registration response is late, and it changes \
                 nothing"
            }
            Exclusion::OrderInSets => "members are listed in the order they joined, which is a race",
            Exclusion::OrderBetweenPartitions => {
                "the two are decided independently at the same moment. The order of each partition's own records is \
                 compared"
            }
            Exclusion::OrderOfJoining => {
                "both have caught up, so it depends on whose Fetch arrives first. The ISR's size after each record is \
                 compared, as is the final ISR"
            }
            Exclusion::ProposedAgain => {
                "a leader that loses its connection to the controller keeps retrying until it runs out of time"
            }
            Exclusion::OrderOfUnrelatedRecords => {
                "it depends on which heartbeat or request arrives first. The order of each partition's records is \
                 compared. So is the order of each broker's records, including the changes that give it or cost it a \
                 leadership or a place in an ISR or ELR"
            }
            Exclusion::AnsweringBroker => "the tool can ask any broker, and each broker lists only its own defaults",
            Exclusion::NotReplayed => {
                "the replay has neither. Those clients' requests and responses are compared, as is each controller's \
                 state"
            }
            Exclusion::StartUp => {
                "the brokers start at the same time. The comparison checks that each one registers and is unfenced"
            }
            Exclusion::RenamedLogs => "the lab only starts listing them at that point",
            Exclusion::UnreportedFact => {
                "a closed client or a coordinator that is down reports nothing. The count covers the facts it \
                 reported earlier"
            }
            Exclusion::OrderOfDirectoryReport => {
                "the broker's report races with the leader's AlterPartition. Its order relative to elections is \
                 compared"
            }
            Exclusion::SkippedLine => "they switch off a rule, or print something that is not compared",
            Exclusion::TopicId => "they are generated at random",
            Exclusion::GrowingLogs => {
                "they change while they are being read. Log end offsets must then agree within 25 % or two records, \
                 and everything is compared exactly once the cluster has settled"
            }
            Exclusion::AnswerBeforeHalt => {
                "one thread sends KAFKA_STORAGE_ERROR while another halts the process. The producer retries either \
                 way"
            }
            Exclusion::DiskUsage => {
                "a real disk also holds indexes, checkpoints and the metadata log, all in whole pages. The comparison \
                 checks which append fails to fit"
            }
            Exclusion::RecordTime => {
                "the lab's records carry their real creation time, while the engine's carry simulated time"
            }
            Exclusion::ModelTime => "the lab follows the order of a story's steps, but not their timing",
            Exclusion::RunningSession => {
                "the lab reads the cluster only after it has settled, and by then the session has expired"
            }
            Exclusion::Transient => {
                "the lab reads the cluster only after it has settled, and by then the state has also ended in the engine"
            }
            Exclusion::WithoutRule => "a real Kafka cannot switch a rule off",
            Exclusion::Unobservable => "no request or broker file exposes the value",
            Exclusion::Address => "the lab uses whichever ports are free, and the console omits the cluster's address",
            Exclusion::LogFolder => "each lab run has its own folder, while the console shows Kafka's default",
            Exclusion::OrderOfTopics => "they come out of a Java hash map, while the console uses a fixed order",
            Exclusion::ElectionWinner => {
                "election timeouts are random. In the replay, voters that have the same changes in their logs and the \
                 same connections can swap names, and combined nodes are replayed with up to 32 seeds. The lab lets \
                 c1 win the first election"
            }
            Exclusion::QuorumEpoch => {
                "a split vote uses up an epoch. The comparison checks whether there was a new election"
            }
            Exclusion::MetadataOffset => {
                "an idle leader appends two no-op records per second. The records that change a broker or a partition \
                 are compared, along with which controllers have them"
            }
            Exclusion::OrderOfRows => {
                "controllers are matched by role, and observers and members are ordered by hashes of random ids"
            }
            Exclusion::RandomId => "the ids are random, and a column is as wide as its longest value",
            Exclusion::ProducerId => "each broker hands them out from its own block. Producer epochs are compared",
            Exclusion::OffsetsLog => {
                "automatic commits and heartbeats write there on a timer. On every replica, each partition's distinct \
                 commits and the transaction markers are compared in order"
            }
            Exclusion::OrderOfAdding => {
                "the producer's requests for them race. The number of partitions after each record is compared, as is \
                 the final set"
            }
            Exclusion::WhoTimedOut => {
                "both wait a minute for a controller, and they word the TimeoutException differently"
            }
            Exclusion::FencingOvertaken => {
                "once the broker's old session has expired, its registration races with the controller's periodic \
                 check"
            }
            Exclusion::StackTrace => {
                "the engine has no stack traces. The error message that the tool prints is compared"
            }
            Exclusion::UsageText => "the engine prints only the error. The error and the exit status are compared",
            Exclusion::FailedRebalances => {
                "each assignment that __consumer_offsets cannot commit uses up a generation, so the number depends on \
                 how many seconds the outage lasts"
            }
            Exclusion::RandomPlan => {
                "Kafka picks the first broker at random. The set of brokers that each partition goes to is compared"
            }
        }
    }
}

impl fmt::Display for Exclusion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.what())
    }
}
