//! Starts a layout in the engine, with the operations that its story performs.

use paste::facts::{MIN_ISR, Settings};
use paste::layout::{Layout, NoteKind, Topic};
use paste::words::list;
use replication::base::config::{BrokerConfig, ControllerConfig, TopicConfig};
use replication::base::epoch::LeaderEpoch;
use replication::base::id::{BrokerId, ControllerId, NodeId};
use replication::quorum::image::ELR_FEATURE;
use simulation::act::Operation;
use simulation::raft::Setup;
use simulation::restore::{GivenPartition, GivenTopic, phases};

use crate::trial::{Trial, broker_ids};

/// Stands in for the controllers where the text names none.
const LONE_CONTROLLER: ControllerId = ControllerId(1);

/// The static settings that bear on the answers.
const CLUSTER_SETTINGS: [&str; 9] = [
    "auto.leader.rebalance.enable",
    "broker.heartbeat.interval.ms",
    "broker.session.timeout.ms",
    "leader.imbalance.check.interval.seconds",
    "offsets.topic.num.partitions",
    "offsets.topic.replication.factor",
    "replica.lag.time.max.ms",
    "transaction.state.log.num.partitions",
    "transaction.state.log.replication.factor",
];
/// Topic settings, and the names of their defaults on a broker. Source: ServerTopicConfigSynonyms.
const TOPIC_SETTINGS: [(&str, &str); 4] = [
    (MIN_ISR, MIN_ISR),
    (UNCLEAN_ELECTION, UNCLEAN_ELECTION),
    ("flush.messages", "log.flush.interval.messages"),
    ("max.message.bytes", "message.max.bytes"),
];
pub(crate) const UNCLEAN_ELECTION: &str = "unclean.leader.election.enable";

/// Leaves only the settings that the engine is given, with the defaults written into each topic, and notes the others.
pub(crate) fn keep_modelled_settings(layout: &mut Layout) {
    let (mut unused, mut invalid) = (Settings::new(), Settings::new());
    let mut defaults = std::mem::take(&mut layout.settings);
    let inherited = TOPIC_SETTINGS.map(|(name, on_broker)| (name, defaults.remove(on_broker)));
    for topic in &mut layout.topics {
        let mut own = std::mem::take(&mut topic.settings);
        for (name, default) in &inherited {
            let Some(value) = own.remove(*name).or(default.clone()).map(|value| value.to_lowercase()) else { continue };
            let is_valid = TopicConfig::default().set(name, &value).is_ok();
            if is_valid { &mut topic.settings } else { &mut invalid }.insert(name.to_string(), value);
        }
        topic.settings.insert(MIN_ISR.into(), topic.min_isr.to_string());
        unused.extend(own);
    }
    for name in CLUSTER_SETTINGS {
        let Some(value) = defaults.remove(name).map(|value| value.to_lowercase()) else { continue };
        let is_valid =
            BrokerConfig::default().set(name, &value).or(ControllerConfig::default().set(name, &value)).is_ok();
        if is_valid { &mut layout.settings } else { &mut invalid }.insert(name.into(), value);
    }
    layout.settings.insert(ELR_FEATURE.into(), u8::from(layout.elr_enabled).to_string());
    unused.extend(defaults);
    if !unused.is_empty() {
        layout.note(NoteKind::Read, format!("Settings that the answers do not use: {}.", list(unused.keys())));
    }
    for (name, value) in invalid {
        layout
            .note(NoteKind::NotUnderstood, format!("{name}={value:.40} is not a valid value, so the default is used."));
    }
}

pub(crate) fn restore(layout: &Layout) -> Result<Trial, String> {
    let (mut broker, mut controller) = (BrokerConfig::default(), ControllerConfig::default());
    for (name, value) in &layout.settings {
        broker.set(name, value).or(controller.set(name, value)).expect("only valid settings were kept");
    }
    let mut trial = Trial::new();
    let mut controllers = vec![LONE_CONTROLLER];
    if let Some(leader) = layout.quorum.leader {
        controllers = layout.quorum.voters.iter().copied().map(ControllerId).collect();
        trial.operate(Operation::FormatQuorum(Box::new(Setup {
            voters: controllers.clone(),
            first_leader: ControllerId(leader),
            first_epoch: LeaderEpoch(layout.quorum.epoch.unwrap_or(1)),
            dynamic: false,
            combined: layout.is_combined(),
        })));
    }
    for id in controllers {
        trial.operate(Operation::AddController { id, config: controller.clone() });
    }
    for of in &layout.brokers {
        let config = BrokerConfig { rack: of.rack.clone(), ..broker.clone() };
        trial.operate(Operation::AddBroker { id: BrokerId(of.id), config });
    }
    trial.settle()?;
    let topics: Vec<_> = layout.topics.iter().map(given).collect();
    for phase in phases(&trial.0.cluster, &topics, &broker_ids(&layout.down())) {
        phase.into_iter().for_each(|operation| trial.operate(operation));
        trial.settle()?;
    }
    for (id, (_, partition)) in trial.0.cluster.partitions().into_iter().zip(layout.partitions()) {
        partition.caught_up.iter().for_each(|broker| trial.release(*broker, vec![id]));
    }
    for id in &layout.quorum.silent {
        trial.operate(Operation::Crash(NodeId::Controller(ControllerId(*id))));
    }
    trial.settle()?;
    Ok(trial)
}

fn given(topic: &Topic) -> GivenTopic {
    let partitions = topic.partitions.iter().map(|partition| GivenPartition {
        number: partition.number,
        leader: partition.leader.map(BrokerId),
        replicas: broker_ids(&partition.replicas),
        isr: broker_ids(&partition.isr),
        elr: broker_ids(&partition.elr),
        last_known_elr: broker_ids(&partition.last_known_elr),
        adding: broker_ids(&partition.adding),
        removing: broker_ids(&partition.removing),
    });
    let configs = topic.settings.clone().into_iter().collect();
    GivenTopic { name: topic.name.clone(), configs, partitions: partitions.collect() }
}
