//! How much a paste may hold. A story takes a cluster of the same size.

pub const TEXT_BYTES: usize = 16 * 1024 * 1024;
pub const BROKERS: usize = 64;
pub const VOTERS: usize = 5;
pub const TOPICS: usize = 300;
pub const PARTITIONS: usize = 2_000;
/// Source: Topic.MAX_NAME_LENGTH.
pub const NAME_CHARACTERS: usize = 249;
