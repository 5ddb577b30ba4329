//! What an administrator's request does, and what to watch. A "move" is a partition reassignment.

use replication::base::config::ConfigResource;
use replication::message::Request;
use replication::message::admin::ElectionType;
use scenario::language::command::AdminRequest;
use scenario::language::sign::Sign::Preferred;
use simulation::observe::MomentKind;
use view::event::consequence::Kind;
use view::name;

use crate::amount;
use crate::event::act::altered_settings;
use crate::narration::fact::Fact;
use crate::narration::situation::Situation;
use crate::narration::{placement, rack};

/// `done` is true once the controller has accepted the request.
pub fn fact(situation: &Situation<'_>, admin: &AdminRequest, done: bool) -> Option<Fact> {
    let throttle = admin.throttle.map(|rate| say!(Act::MoveThrottle, rate = amount::rate(rate)));
    let fact = match &admin.request {
        Request::CreateTopics(request) => {
            let topic = &*request.topics.first()?.name;
            Fact::with_text(say!(Act::Topic, topic, done), say!(Rule::TopicText, done))
                .because(placement::on_fenced_brokers(situation, topic).filter(|_| done))
        }
        Request::CreatePartitions(request) => {
            let headline = say!(Act::AddPartitions, topic = &*request.topic, count = request.count, done);
            Fact::with_text(headline, say!(Rule::AddPartitionsText))
        }
        Request::DeleteTopics(request) => {
            Fact::with_text(say!(Act::DeleteTopic, topic = &*request.topic, done), say!(Rule::DeleteTopicText))
        }
        Request::UnregisterBroker(request) => {
            Fact::with_text(say!(Act::Unregister, broker = request.broker.0, done), say!(Rule::UnregisterText))
        }
        Request::ElectLeaders(request) => {
            let unclean = request.election == ElectionType::Unclean;
            let has_no_effect = done && situation.consequences.iter().all(|one| one.kind != Kind::Elected);
            let text = if has_no_effect { say!(Act::ElectInVain) } else { say!(Rule::ElectText, unclean) };
            Fact::with_text(say!(Act::Elect, unclean), text).with_signs(if unclean { &[] } else { &[Preferred] })
        }
        Request::AlterConfigs(request) if matches!(request.resource, ConfigResource::Broker(_)) => {
            let (settings, nodes) = (altered_settings(request), rack::targets(situation, /* starts_sentence */ false));
            let text = match request.configs.iter().any(|(name, _)| name.ends_with(".throttled.rate")) {
                true => say!(Rule::ConfigBrokerText),
                false => say!(Rule::ConfigText),
            };
            Fact::with_text(say!(Act::ConfigBroker, nodes, settings), text)
        }
        Request::AlterConfigs(request) => {
            let topic = if let ConfigResource::Topic(topic) = &request.resource { Some(&**topic) } else { None };
            let (settings, is_topic) = (altered_settings(request), topic.is_some());
            let headline = say!(Act::Config, topic, is_topic, settings, done);
            let is_min_isr = request.configs.iter().any(|(name, _)| &**name == "min.insync.replicas");
            let holds_high_watermark = situation.min_isr_holds_high_watermark();
            match is_min_isr {
                true => Fact::with_text(headline, say!(Rule::MinIsrText, holds_high_watermark)),
                false => Fact::with_text(headline, say!(Rule::ConfigText)),
            }
        }
        Request::AlterPartitionReassignments(request) => match &request.partitions[..] {
            [one] => {
                let name = one.partition.to_string();
                let Some(target) = &one.replicas else {
                    return Some(Fact::with_text(say!(Act::CancelMove, name), say!(Rule::CancelMoveText)));
                };
                let brokers = name::numbers(target);
                let has_moved = (done || moves_directory(situation))
                    && situation.partition(&name).is_some_and(|it| {
                        it.assigned == brokers && it.replicas.iter().all(|it| !it.adding && !it.removing)
                    });
                match has_moved {
                    true => moved(situation, &name, &brokers),
                    false => Fact::with_text(say!(Act::Move, name, brokers), say!(Rule::MoveText)).because(throttle),
                }
            }
            all if all.iter().all(|one| one.replicas.is_none()) => {
                Fact::with_text(say!(Act::CancelSeveral, count = all.len()), say!(Rule::CancelMoveText))
            }
            all => Fact::with_text(say!(Act::MoveSeveral, count = all.len()), say!(Rule::MoveText)).because(throttle),
        },
        _ => return None,
    };
    // The tool remarks on a plan that names directories.
    let mut printed = situation.act.printed.iter().flat_map(|text| text.lines());
    let ignores_directories = printed.any(|line| line.starts_with('#') && line.contains("log_dirs"));
    Some(fact.because(ignores_directories.then(|| say!(Rule::LogDirsIgnored))))
}

/// Whether a broker has accepted the tool's request to move a log between its directories.
fn moves_directory(situation: &Situation<'_>) -> bool {
    situation.act.printed.iter().any(|text| text.contains("Successfully started moving log directory"))
}

/// The fact of a partition that has the replicas that the act asked for.
fn moved(situation: &Situation<'_>, name: &str, brokers: &[i32]) -> Fact {
    let (history, act) = (situation.session.history(), situation.act);
    let id = situation.partition(name).and_then(|partition| situation.partition_id(partition));
    let has_happened = |kind| {
        let since_act = history.track().moments_from(act.from.position + 1);
        since_act.take_while(|it| it.position <= history.position()).any(|it| it.partition == id && it.kind == kind)
    };
    let mut disks = situation.cluster().brokers().map(|(_, slot)| &slot.disk);
    let is_copied = id.is_some_and(|id| disks.any(|disk| disk.future_logs.contains_key(&id)));
    // A move that had begun before may end without a change of the replicas, when its last one joins the ISR.
    let (headline, text) = if is_copied {
        (say!(Act::SameBrokers, name, brokers), say!(Act::DirectoryCopying))
    } else if has_happened(MomentKind::ReplicasChanged) || has_happened(MomentKind::IsrChanged) {
        (say!(Act::Moved, name, brokers), say!(Rule::MovedText))
    } else if moves_directory(situation) {
        (say!(Act::SameBrokers, name, brokers), say!(Act::DirectoryMoved))
    } else {
        return Fact::outcome(say!(Act::NotMoved, name, brokers)).because([say!(Rule::NothingMoved)]);
    };
    Fact::with_text(headline, text)
}
