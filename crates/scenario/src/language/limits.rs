//! Limits of a story, which keep the page usable whatever story a shared link contains.
//!
//! Exceeding a limit is an error that names it; nothing is cut silently.

/// Bytes of the whole text.
pub const TEXT_BYTES: usize = 1024 * 1024;
/// Lines of the whole text.
pub const LINES: usize = 10_000;
/// Errors reported at once.
pub const ERRORS: usize = 50;
/// Characters of one line.
pub const LINE_CHARACTERS: usize = 200_000;
/// Brokers of a cluster.
pub const BROKERS: i64 = 64;
/// Controllers of a quorum, added ones included.
pub const CONTROLLERS: i64 = 9;
/// Topics of a story.
pub const TOPICS: usize = 300;
/// Of one broker.
pub const LOG_DIRS: usize = 64;
/// Partitions of one topic.
pub const PARTITIONS: i64 = 2_000;
/// Partitions of all topics together.
pub const PARTITIONS_TOGETHER: i64 = 2_000;
/// Brokers and connections that the racks in all lines stand for. One `cut` between two racks can mean thousands.
pub const RACK_TARGETS: usize = 20_000;
/// Clients of a story.
pub const CLIENTS: usize = 64;
/// Records of one `produce`.
pub const RECORDS_AT_ONCE: i64 = 10_000;
/// Bytes of one record's value.
pub const RECORD_BYTES: u64 = replication::log::record::MAX_VALUE_BYTES as u64;
/// Bytes of a disk, and bytes per second of a rate.
pub const BYTES: u64 = 1_000_000_000_000_000;
/// Records per second of a producer.
pub const RATE: i64 = 10_000;
/// Records of a whole run, apart from endless streams; and records of one such stream.
pub const RECORDS: u64 = 100_000;
/// Characters of a name. Source: Topic.MAX_NAME_LENGTH.
pub const NAME_CHARACTERS: usize = 249;
/// Model time of a whole run, in µs: one hour.
pub const MODEL_TIME: u64 = 3_600 * 1_000_000;
/// Steps of a whole run.
pub const STEPS: u64 = 1_000_000;
/// Batches that the cleaner of one broker reads in a whole run. Each pass reads all that it has kept before.
pub const CLEANED_BATCHES: u64 = 20_000_000;
/// How long `run until` and `settle` wait when no `max=` is given, in µs: one minute.
pub const DEFAULT_WAIT: u64 = 60 * 1_000_000;
/// Conditions joined by `and` and `or`.
pub const TERMS: usize = 16;
/// Answers of a question.
pub const ANSWERS: usize = 6;
/// `move` lines of a challenge and, counted separately, its `goal` lines.
pub const CHALLENGE_PARTS: usize = 24;
/// Records of a challenge's set-up, together with those of any one of its lines. A goal may look at each of them after every step.
pub const CHALLENGE_RECORDS: u64 = 1_000;
/// Moves of one attempt, in the search for a solution that is shorter than a challenge's own.
pub const SEARCH_MOVES: usize = 8;
/// Steps that this search takes in all.
pub const SEARCH_STEPS: u64 = 3_000_000;
/// `compare` lines of a sweep.
pub const SWEEP_BARS: usize = 3;
/// `mark` lines of a sweep.
pub const SWEEP_MARKS: usize = 4;
/// Runs of a sweep, over all its bars.
pub const SWEEP_RUNS: usize = 2_000;
/// The work of one run of a sweep, in steps of a small cluster. A run is computed in one piece.
pub const SWEEP_RUN_WORK: u64 = 50_000;
/// The work of all runs of a sweep together.
pub const SWEEP_WORK: u64 = 5_000_000;
/// `verb` lines of a story and, each counted separately, its `option` and `when` lines.
pub const VERB_LINES: usize = 24;
/// Runs of a figure with verbs: each combination of options with each sequence of presses. All are recorded.
pub const VERB_RUNS: usize = 200;
/// Runs of the search for an attack on one design.
pub const ATTACK_RUNS: usize = 2_000;
