//! Ghost state of transactions: which records belong together, what their producer was told, and what consumers left
//! out.

use std::sync::Arc;

use replication::base::config::Isolation;
use replication::base::epoch::LeaderEpoch;
use replication::base::id::{ClientId, RecordId, TopicPartition};
use replication::base::map::Map;
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::base::txn::TxnEvent;
use replication::base::why::Why;
use replication::message::application::Completion;
use replication::message::fetch::Reader;
use replication::message::{Body, Envelope, Request};
use replication::outbox::Effect;

use super::Outcome;
use crate::ghost::Ghosts;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TxnGhosts {
    /// By the first record of each transaction: whether it committed, once its producer knows.
    told: Map<RecordId, Option<bool>>,
    /// Base offsets of the batches that a consumer left out as aborted.
    skipped: Set<(ClientId, TopicPartition, Offset)>,
    /// Producer ids for which an operator has sent a marker. Kafka promises nothing about their transactions.
    pub ended_by_hand: Set<i64>,
    /// Consumers that have fetched with read_uncommitted; a story may change the setting later.
    pub read_uncommitted: Set<ClientId>,
    /// Log ends of restarted brokers that took up their old leadership before they accepted requests.
    pub led_at_startup: Set<(TopicPartition, LeaderEpoch, Offset)>,
}

impl TxnGhosts {
    /// The first record of a record's transaction, and the outcome that its producer knows.
    pub fn transaction_of(&self, record: RecordId) -> Option<(RecordId, Option<Outcome>)> {
        let (first, told) = self.told.range(RecordId { n: 0, ..record }..=record).next_back()?;
        Some((*first, told.map(|committed| if committed { Outcome::Committed } else { Outcome::Aborted })))
    }

    #[inline(never)]
    pub fn has_skipped(&self, consumer: ClientId, partition: TopicPartition, base_offset: Offset) -> bool {
        self.skipped.contains(&(consumer, partition, base_offset))
    }
}

#[inline(never)]
pub(crate) fn note_starting_leader(
    ghosts: &mut Arc<TxnGhosts>,
    partition: TopicPartition,
    epoch: LeaderEpoch,
    end: Offset,
) {
    Arc::make_mut(ghosts).led_at_startup.insert((partition, epoch, end));
}

/// Notes an effect of a client that concerns transactions.
#[inline(never)]
pub(crate) fn note(ghosts: &mut Ghosts, client: ClientId, effect: &Effect) {
    let ghosts = ghosts.txn.get_or_insert_default();
    match effect {
        Effect::Explain(Why::Txn(event)) => {
            let (first, told) = match **event {
                TxnEvent::FirstRecord(first) => (first, None),
                TxnEvent::Ended { first_record, committed } => (first_record, Some(committed)),
                _ => return,
            };
            Arc::make_mut(ghosts).told.insert(first, told);
        }
        Effect::Complete(Completion::Received { partition, batches, left_out, .. }) => {
            for batch in batches.iter().filter(|batch| batch.control.is_none()) {
                if left_out.binary_search(&batch.base_offset).is_ok() {
                    Arc::make_mut(ghosts).skipped.insert((client, *partition, batch.base_offset));
                }
            }
        }
        Effect::Send(Envelope { body: Body::Request(Request::Fetch(fetch)), .. })
            if matches!(fetch.reader, Reader::Consumer { isolation: Isolation::ReadUncommitted, .. })
                && !ghosts.read_uncommitted.contains(&client) =>
        {
            Arc::make_mut(ghosts).read_uncommitted.insert(client);
        }
        Effect::Send(Envelope { body: Body::Request(Request::WriteTxnMarkers(request)), .. }) => {
            Arc::make_mut(ghosts).ended_by_hand.extend(request.markers.iter().map(|marker| marker.producer.id));
        }
        _ => {}
    }
}
