//! What only steady sending has: its rate, and how long its writes have waited.

use replication::base::id::{NodeId, TopicPartition};
use replication::node::Node;
use scenario::language::command::Command;
use view::problem::ProblemKind;
use view::timeline::act::new_topic;

use super::fact::{Fact, Lesson, Role};
use super::situation::Situation;
use super::{lesson, outage};
use crate::message::acks_of;
use crate::problem::in_seconds;

/// The outcome of an act that starts steady sending or changes it.
pub fn outcome(situation: &Situation<'_>) -> Option<Fact> {
    let sends = matches!(situation.command(), Command::Produce(_) | Command::Rate { .. });
    let sender = situation.steady.filter(|_| sends)?;
    let acks = acks_of(sender.acks);
    let gives_way = outage::outlasts_act(situation);
    if gives_way || situation.problems.open().any(|it| it.kind <= ProblemKind::Blocked) {
        let role = if gives_way { Role::Aside } else { Role::Outcome };
        return Some(Fact { is_event: true, ..Fact::new(role, say!(Traffic::Acks, acks)) });
    }
    let Some(Node::Producer(producer)) = situation.cluster().node(NodeId::Client(sender.producer)) else { return None };
    // The producer hasn't asked about the topic since these partitions were added to it.
    let (known, all) = (producer.client().metadata.snapshot(), partitions_sent_to(situation));
    let unknown = all.iter().filter(|id| (1..=id.partition).contains(&known.partition_count(id.topic))).count();
    let says = say!(Traffic::Sending, rate = sender.rate, partitions = all.len() - unknown);
    let why = vec![match unknown {
        0 => say!(Record::WaitsFor, acks),
        partitions => say!(Traffic::UnknownPartitions, partitions),
    }];
    // *+ topic* also starts a stream to the topic, and that line is the act.
    let mut same_press = situation.acts.newest_first().take_while(|act| act.from.time == situation.act.from.time);
    let lesson = match same_press.find_map(|act| new_topic(&act.line.command)) {
        Some(topic) => {
            let done = situation.cluster().partition_named(&topic, 0).is_some();
            Some(Lesson { headline: vec![say!(Act::Topic, topic, done), says.clone()], why: why.clone() })
        }
        None => lesson::price_of_acks(situation)
            .map(|it| Lesson { headline: vec![it], why: [says.clone()].into_iter().chain(why.clone()).collect() }),
    };
    Some(Fact { why, lesson, ..Fact::outcome(says) })
}

/// A large cluster has more topics than streams, and a stream may name its partition.
fn partitions_sent_to(situation: &Situation<'_>) -> Vec<TopicPartition> {
    let cluster = situation.cluster();
    let running = view::steady::endless_feeds(cluster).filter(|active| active.feed.every.is_some());
    let streams = Vec::from_iter(
        running.filter_map(|it| Some((cluster.partition_named(&it.feed.topic, 0)?.topic, it.feed.partition))),
    );
    let all = situation.user_partitions().into_iter().map(|(id, _)| id);
    all.filter(|id| streams.contains(&(id.topic, None)) || streams.contains(&(id.topic, Some(id.partition)))).collect()
}

/// How long writes have waited, once they no longer do. It is rounded like the labels on the timeline.
pub fn longest_wait(situation: &Situation<'_>) -> Option<Fact> {
    let wait = situation.long_waits.iter().map(|period| in_seconds(period.longest.0)).max()?;
    (situation.steady.is_some() && !situation.do_writes_wait()).then(|| Fact::aside(say!(Traffic::Waited, wait)))
}
