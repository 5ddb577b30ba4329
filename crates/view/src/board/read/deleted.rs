//! The partitions of deleted topics, which keep their columns on the stage.

use replication::base::coordinator::is_internal_topic;
use simulation::history::History;

use crate::board::Board;
use crate::internal::is_undone;
use crate::name;

/// A board lists only the newest.
const MAX_LISTED: usize = 8;

pub fn add_deleted_partitions(board: &mut Board, history: &History) {
    let Some(image) = history.world().cluster.metadata().filter(|it| !it.deleted_topics.is_empty()) else { return };
    let newest_first = history.track().partitions().iter().rev().filter(|id| !is_undone(history.track(), id));
    for id in newest_first.filter(|id| image.deleted_topics.get(&id.topic).is_some_and(|it| !is_internal_topic(it))) {
        let name = name::partition(Some(image), *id);
        if board.deleted_partitions.len() < MAX_LISTED && !board.deleted_partitions.contains(&name) {
            board.deleted_partitions.insert(0, name);
        }
    }
}
