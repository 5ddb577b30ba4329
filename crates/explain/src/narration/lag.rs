//! Followers that have been dropped from the ISR for lagging. The captions of a partition and of a record both tell of them.

use view::board::PartitionView;
use view::event::consequence::{Kind, Reason};

use super::situation::{Situation, broker_of};
use crate::Message;

/// A sentence about the followers that their leader has taken out of the ISR since the act, and that are still out.
pub fn lagged(situation: &Situation<'_>, partition: &PartitionView) -> Option<Message> {
    let (mut brokers, mut limit) = (Vec::new(), 0);
    for departure in situation.since(Kind::LeftIsr, partition) {
        if let (Reason::Lagged(micros), Some(broker)) = (&departure.reason, broker_of(departure))
            && !partition.isr.contains(&broker)
            && !brokers.contains(&broker)
        {
            brokers.push(broker);
            limit = *micros;
        }
    }
    (!brokers.is_empty()).then(|| message!("narration-lagged", brokers, limit))
}
