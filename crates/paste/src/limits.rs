//! The size limits of a paste. A story has tighter limits, so a story made from a large paste has only a part of its cluster.

pub const TEXT_BYTES: usize = 64 * 1024 * 1024;
pub const BROKERS: usize = 256;
pub const VOTERS: usize = 5;
pub const TOPICS: usize = 20_000;
pub const PARTITIONS: usize = 200_000;
/// Source: Topic.MAX_NAME_LENGTH.
pub const NAME_CHARACTERS: usize = 249;
