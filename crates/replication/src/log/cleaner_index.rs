//! Lets the cleaner skip what it has removed before.
//!
//! A batch that compaction has emptied stays in the log as a *gap*. Without this index every pass would read all gaps
//! again, and a run with frequent passes would take quadratic time. Kafka needs no such thing: its gaps are gone.

use std::hash::{Hash, Hasher};
use std::ops::Range;

use crate::base::offset::Offset;

/// It decides nothing, so it is no part of a log's equality or hash.
#[derive(Clone, Debug, Default)]
pub struct CleanerIndex {
    /// Ascending ranges of whole batches that are all gaps. There may be other gaps.
    pub(super) gaps: Vec<Range<Offset>>,
    /// How many batches all passes over this log have read.
    pub batches_read: u64,
}

impl CleanerIndex {
    /// The range must follow all others.
    pub(super) fn add(&mut self, gap: Range<Offset>) {
        match self.gaps.last_mut() {
            _ if gap.is_empty() => {}
            Some(last) if last.end == gap.start => last.end = gap.end,
            _ => self.gaps.push(gap),
        }
    }

    /// The known gaps that end above an offset.
    pub(super) fn gaps_from(&self, offset: Offset) -> &[Range<Offset>] {
        &self.gaps[self.gaps.partition_point(|gap| gap.end <= offset)..]
    }

    /// The offset itself or, within a known gap, the end of that.
    pub(super) fn skip_gap(&self, offset: Offset) -> Offset {
        self.gaps_from(offset).first().filter(|gap| gap.start <= offset).map_or(offset, |gap| gap.end)
    }
}

impl PartialEq for CleanerIndex {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for CleanerIndex {}

impl Hash for CleanerIndex {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
