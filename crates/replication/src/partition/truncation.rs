//! How a follower finds the offset at which its log diverges from the leader's, and truncates there.
//!
//! A follower fetches from its log end and sends the epoch of its last record. If the leader's log differs, it responds
//! with the largest epoch it has up to that one, and that epoch's end offset. Each round trip goes back at least one
//! epoch.
//!
//! Source: AbstractFetcherThread.getOffsetTruncationState; UnifiedLog.truncateTo; KIP-101, KIP-279, KIP-595.

use super::Partition;
use crate::base::epoch::LeaderEpoch;
use crate::base::offset::Offset;
use crate::base::rule::{Rule, Rules};
use crate::log::leader_epoch_cache::EpochEndOffset;
use crate::log::log::Log;

/// Where to cut after the leader has responded with a diverging epoch.
/// Source: AbstractFetcherThread.getOffsetTruncationState.
pub fn truncation_target(log: &Log, leader: EpochEndOffset) -> Offset {
    let log_end_offset = log.log_end_offset();
    // Without an epoch to compare, the leader's offset is all there is to go by.
    if leader.epoch == LeaderEpoch::UNDEFINED {
        return leader.end_offset.min(log_end_offset);
    }
    match log.epochs.end_offset_for(leader.epoch, log_end_offset) {
        // This log has no epoch as new as the leader's, so again only the leader's offset counts.
        None => leader.end_offset.min(log_end_offset),
        // One leader wrote the whole epoch, so the logs agree up to where the shorter copy of it ends.
        Some(mine) if mine.epoch == leader.epoch => mine.end_offset.min(leader.end_offset).min(log_end_offset),
        // This replica does not know the leader's epoch: back to the end of the one before, and ask again.
        Some(mine) => mine.end_offset.min(log_end_offset),
    }
}

impl Partition {
    /// Truncates the log, and lowers the high watermark to the new end if necessary. An epoch without records at the
    /// end is dropped even if no record is removed, unless a story has switched that safety rule off. Truncating also
    /// drops producers whose last timestamp is at most `expired_until` (ms).
    /// Source: UnifiedLog.truncateTo.
    pub fn truncate_to(&mut self, log: &mut Log, target: Offset, expired_until: i64, rules: &Rules) {
        if target >= log.log_end_offset() && !rules.on(Rule::TruncationForgetsEmptyEpochs) {
            return;
        }
        // The target is before the first record that is left, so nothing can be kept.
        if log.batches().next().is_some_and(|first| target < first.base_offset) {
            return self.truncate_fully_and_start_at(log, target);
        }
        log.truncate_to(target, expired_until);
        self.high_watermark = self.high_watermark.min(log.log_end_offset());
    }

    /// Empties the log; the next record gets `offset`. Source: UnifiedLog.truncateFullyAndStartAt.
    pub fn truncate_fully_and_start_at(&mut self, log: &mut Log, offset: Offset) {
        log.truncate_fully_and_start_at(offset);
        self.high_watermark = offset;
    }
}
