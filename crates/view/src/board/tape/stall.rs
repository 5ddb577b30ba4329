//! Finds the stalled partitions of any cluster, whether it is drawn as tapes or as tiles.
//!
//! The picture must agree with the captions, which read the list of problems. So a partition whose writes that list has
//! as waiting is stalled, and none is while the list has nothing open. With acks=1 no write waits for a follower, so
//! the leader's log is read too: its oldest uncommitted record may have been there for as long.

use replication::base::id::TopicPartition;
use replication::base::map::Map;
use replication::base::time::SimTime;
use simulation::history::History;
use simulation::ledger::Ledger;

use super::log::LeaderLog;
use crate::board::Board;
use crate::time::Clock;

/// Adds `PartitionView::stalled_since` and `Board::stalled_count` to the board of the history's current position.
/// `stalls` begins with the partitions whose writes are waiting.
pub(crate) fn add_stalls(board: &mut Board, history: &History, mut stalls: Map<TopicPartition, SimTime>, clock: Clock) {
    let world = history.world();
    let Some(image) = world.cluster.metadata() else { return };
    let ledger = Ledger::new(world, history.track());
    for id in image.partitions.keys() {
        if let Some(since) = LeaderLog::of(&ledger, *id).and_then(|log| log.uncommitted_since()) {
            stalls.entry(*id).or_insert_with(|| since);
        }
    }
    let is_ordinary = |id: &&TopicPartition| image.is_user_topic(id.topic);
    board.stalled_count = Some(stalls.keys().filter(is_ordinary).count() as u32).filter(|count| *count > 0);
    for view in &mut board.partitions {
        let since = world.cluster.partition_named(&view.topic, view.partition).and_then(|id| stalls.get(&id));
        view.stalled_since = since.map(|since| clock.time(*since));
    }
}
