//! Tries elections on a copy of the metadata, for whoever wants to know their results in advance.
//!
//! Kafka has nothing like it. No rule is stated here: a trial calls the functions that the controller itself calls.

use std::sync::Arc;

use super::Batch;
use super::election::builder;
use super::fencing::{election_allowed, fence, shut_down, unfence};
use super::partition_change::Election;
use crate::base::epoch::BrokerEpoch;
use crate::base::id::{BrokerId, TopicId, TopicPartition};
use crate::base::rule::Rules;
use crate::base::why::ElectionGround;
use crate::quorum::image::MetadataImage;

/// Something that makes the controller look for a leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Occasion {
    Fenced(BrokerId),
    /// A new incarnation of a fenced broker registers.
    Registered {
        broker: BrokerId,
        previous_broker_epoch: BrokerEpoch,
    },
    Unfenced(BrokerId),
    /// One of the periodic checks.
    Check,
}

/// Whether one of these occasions, taken in order, could make `candidate` the leader.
///
/// Of the replicas that may lead, the controller takes the first in the assignment. So the trial puts the candidate
/// first: if it isn't elected from there, it is not eligible.
pub fn could_be_elected(
    image: &MetadataImage,
    rules: &Rules,
    id: TopicPartition,
    candidate: BrokerId,
    occasions: &[Occasion],
) -> bool {
    let mut trial = image.clone();
    // The topic's effective min ISR depends on its first partition. The others would only cost time.
    let first = image.partitions.keys().find(|other| other.topic == id.topic);
    trial.partitions.retain(|other, _| *other == id || Some(other) == first);
    let Some(partition) = trial.partitions.get_mut(&id) else { return false };
    let Some(place) = partition.replicas.iter().position(|replica| *replica == candidate) else { return false };
    Arc::make_mut(partition).replicas.swap(0, place);
    occasions.iter().any(|occasion| {
        for record in react(&mut trial, rules, id, *occasion).records {
            trial.apply(&record);
        }
        trial.partitions.get(&id).is_some_and(|partition| partition.leader == Some(candidate))
    })
}

/// The records that the controller writes on this occasion.
fn react(trial: &mut MetadataImage, rules: &Rules, id: TopicPartition, occasion: Occasion) -> Batch {
    match occasion {
        Occasion::Fenced(broker) => fence(trial, rules, broker, None),
        Occasion::Registered { broker, previous_broker_epoch } => {
            let Some(known) = trial.brokers.get_mut(&broker) else { return Batch::default() };
            known.in_controlled_shutdown = false;
            let stopped_cleanly = known.broker_epoch == previous_broker_epoch;
            shut_down(trial, rules, broker, stopped_cleanly)
        }
        Occasion::Unfenced(broker) => unfence(trial, rules, broker),
        Occasion::Check => {
            let mut batch = Batch::default();
            if let Some(partition) = trial.partitions.get(&id) {
                let election = election_allowed(trial, rules, id.topic);
                batch.change(id, builder(trial, rules, id, partition, election).build());
            }
            batch
        }
    }
}

/// Whether the controller holds unclean elections for this topic by itself.
pub fn elects_uncleanly(image: &MetadataImage, rules: &Rules, topic: TopicId) -> bool {
    election_allowed(image, rules, topic) == Election::Unclean
}

/// The replica to which a preferred leader election would move the leadership now, if it would move it.
pub fn preferred_successor(image: &MetadataImage, rules: &Rules, id: TopicPartition) -> Option<BrokerId> {
    let partition = image.partitions.get(&id)?;
    if partition.leader == partition.preferred_leader() {
        return None;
    }
    let elected = builder(image, rules, id, partition, Election::Preferred).current_election();
    if elected.ground == ElectionGround::Preferred { elected.leader } else { None }
}
