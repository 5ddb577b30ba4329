//! The size limits of a paste, which is the text about a cluster that the user pastes. Each constant is a maximum. A
//! story has tighter limits, so a story made from a large paste has only a part of its cluster.

pub const TEXT_BYTES: usize = 64 * 1024 * 1024;
pub const BROKERS: usize = 256;
/// Voters of the controller quorum.
pub const VOTERS: usize = 5;
pub const TOPICS: usize = 20_000;
/// Of all topics together.
pub const PARTITIONS: usize = 200_000;
/// Source: Topic.MAX_NAME_LENGTH.
pub const NAME_CHARACTERS: usize = 249;
/// The levels of a document in YAML or JSON.
pub const NESTING: usize = 64;
/// The keys and values of all such documents together.
pub const DOCUMENT_VALUES: usize = 1_000_000;
/// The same for what aliases stand for, which uses up that limit sooner: a few lines must not take seconds to read.
pub const ALIASED_VALUES: usize = 100_000;
