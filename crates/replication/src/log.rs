//! A partition's log as one replica holds it: batches, offsets, the leader epoch cache, and the disk below it.

pub mod cleaner;
pub mod cleaner_index;
pub mod coordinator_record;
pub mod directories;
pub mod disk;
pub mod group_record;
pub mod leader_epoch_cache;
#[expect(clippy::module_inception, reason = "Kafka's own word for it")]
pub mod log;
pub mod metadata_record;
pub mod missed;
pub mod producer_state;
pub mod producer_state_manager;
pub mod raft;
pub mod record;
pub mod record_batch;
pub mod segments;
#[cfg(test)]
pub(crate) mod test_batches;
#[cfg(test)]
mod tests;
pub mod transaction_index;
pub mod txn_metadata;
pub mod txn_verification;
