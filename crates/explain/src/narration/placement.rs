//! What the narration says when the number or the placement of replicas decides what an act leads to. The act is the
//! last thing that a user or a story did to the cluster.

use replication::base::id::{BrokerId, TopicPartition};
use replication::log::metadata_record::PartitionRegistration;
use scenario::language::command::Command;
use view::name;
use view::why::read::shared_rack;

use super::caption::{Caption, Rank};
use super::situation::Situation;
use crate::Message;

pub fn add_to(caption: &mut Caption, situation: &Situation<'_>) {
    use Command::*;
    // An act on a rack gets its own sentence about the placement.
    if !situation.act.line.racks.is_empty() {
        return;
    }
    let takes_brokers_away =
        matches!(situation.command(), Stop(_) | Roll { .. } | Pause(_) | PowerLoss(_) | LoseDisk(_));
    if caption.rank == Rank::Act && takes_brokers_away {
        let named = situation.board.brokers.iter().map(|broker| broker.id).filter(|id| situation.names_broker(*id));
        caption.text.extend(single_copies(situation, &Vec::from_iter(named)));
    }
    // It is the root cause, so it comes first.
    caption.text.splice(..0, of_partition(caption, situation));
}

/// The partitions outside internal topics, with their metadata.
pub fn user_partitions<'a>(situation: &Situation<'a>) -> Vec<(TopicPartition, &'a PartitionRegistration)> {
    let Some(image) = situation.cluster().metadata() else { return Vec::new() };
    let all = image.partitions.keys().filter(|id| image.is_user_topic(id.topic));
    all.filter_map(|id| Some((*id, situation.cluster().registration(*id)?))).collect()
}

/// A sentence that counts the partitions whose only replica is on one of these brokers, if there are any.
pub fn single_copies(situation: &Situation<'_>, brokers: &[i32]) -> Option<Message> {
    let is_single = |record: &PartitionRegistration| matches!(record.replicas[..], [only] if brokers.contains(&only.0));
    let (cluster, unused) = (situation.cluster(), view::internal::unused(situation.cluster()));
    let mut all = cluster.partitions();
    all.retain(|id| !unused.contains(id) && cluster.registration(*id).is_some_and(is_single));
    let (partitions, internal) = (all.len(), crate::problem::count_internal(cluster, &all));
    (partitions > 0).then(|| message!("narration-single-copies", partitions, internal, brokers))
}

/// The cause in the placement or the settings of the caption's partition, if that is in trouble or has a minimum that
/// it cannot meet.
fn of_partition(caption: &Caption, situation: &Situation<'_>) -> Option<Message> {
    let view = situation.partition(caption.partition.as_ref()?)?;
    let (cluster, id, partition) = (situation.cluster(), situation.partition_id(view)?, &view.name);
    let (configured, replicas) = (cluster.metadata()?.topic_config(id.topic).min_insync_replicas, view.assigned.len());
    if let ([broker], None) = (&view.assigned[..], view.leader.filter(|leader| !situation.is_down(*leader))) {
        return Some(message!("why-only-replica", partition, broker));
    }
    let is_safe = caption.headline[0].id == "narration-safe";
    if view.effective_min_insync_replicas < configured {
        // The cap causes no trouble. It only explains a success, or a minimum that differs from the setting.
        if is_safe || caption.text.iter().any(|sentence| sentence.arg("needed").is_some()) {
            return Some(message!("why-min-isr-capped", partition, configured, replicas));
        }
    } else if configured > replicas as i32 && (view.under_min_isr || is_safe) {
        return Some(message!("why-min-isr-out-of-reach", partition, configured, replicas));
    }
    let missing = view.assigned.iter().filter(|it| !view.isr.contains(it) && situation.is_down(**it));
    let missing = Vec::from_iter(missing.map(|broker| BrokerId(*broker)));
    let rack = shared_rack(cluster, &missing).filter(|_| view.under_min_isr || view.leader.is_none())?;
    let brokers = Vec::from_iter(view.assigned.iter().filter(|it| cluster.rack_of(BrokerId(**it)) == Some(rack)));
    Some(message!("why-shared-rack", partition, rack, brokers, replicas))
}

/// A sentence about the fenced brokers that have a replica in a topic's partitions, if there are any.
pub fn on_fenced_brokers(situation: &Situation<'_>, topic: &str) -> Option<Message> {
    let image = situation.cluster().metadata()?;
    let topic = image.topic_ids.get(topic)?;
    let has_replica =
        |broker| image.partitions.iter().any(|(id, it)| id.topic == *topic && it.replicas.contains(broker));
    let fenced = image.brokers.iter().filter(|(id, broker)| broker.fenced && has_replica(*id));
    let brokers = name::numbers(fenced.map(|(id, _)| id));
    (!brokers.is_empty()).then(|| message!("narration-on-fenced", brokers))
}

/// Whether each partition of a topic has a single replica.
pub fn is_unreplicated(situation: &Situation<'_>, topic: &str) -> bool {
    let id = situation.cluster().metadata().and_then(|image| image.topic_ids.get(topic));
    let own = Vec::from_iter(user_partitions(situation).into_iter().filter(|(it, _)| Some(&it.topic) == id));
    !own.is_empty() && own.iter().all(|(_, record)| record.replicas.len() == 1)
}
