//! Sets up the engine with the brokers, controllers and settings in the header of a recording of real Kafka.

use replication::base::config::{BrokerConfig, ControllerConfig};
use replication::base::epoch::LeaderEpoch;
use replication::base::id::{BrokerId, ControllerId};
use replication::base::version::{KafkaVersion, VERSION_SETTING};
use simulation::act::Operation;
use simulation::raft::Setup;

use super::{Replay, ReplayResult, Unsupported};
use crate::act::{Act, FIRST_CONTROLLER, Tool};
use crate::quorum::{KRAFT_VERSION, PROCESS_ROLES};
use crate::recording::{Header, Line, RecordedAct, Recording};

/// Properties of real processes that no rule of replication depends on.
const NOT_MODELLED: &[&str] = &[
    "log.cleaner.dedupe.buffer.size",
    "num.io.threads",
    "num.network.threads",
    "num.replica.fetchers",
    "share.coordinator.state.topic.replication.factor",
];

/// Adds the recording's controllers and brokers to the engine.
pub fn cluster(replay: &mut Replay, recording: &Recording) -> ReplayResult<()> {
    let header = &recording.header;
    let (controller, broker) = parse_configs(header)?;
    replay.controller_config = controller;
    add_controllers(replay, recording)?;
    // Story lines in the recording are parsed later, and the parser needs a declared cluster. This call declares one
    // without a valid `cluster` line.
    replay.declared.declare_despite_error("cluster");
    replay.declared.version = replay.controller_config.version;
    replay.declared.creates_topics = broker.auto_create_topics == Some(true);
    replay.declared.most_automatic_partitions = replay.controller_config.num_partitions;
    if let Some(declared) = &mut replay.declared.cluster {
        declared.broker = broker.clone();
        declared.num_partitions = replay.controller_config.num_partitions;
    }
    for &id in &header.brokers {
        let config = BrokerConfig { rack: header.racks.get(&id).cloned(), ..broker.clone() };
        let id = BrokerId(id);
        replay.operate(Operation::AddBroker { id, config })?;
    }
    if replay.cluster().quorum.is_some() {
        replay.run_until(|replay| header.brokers.iter().all(|id| replay.is_fenced(*id) == Some(false)));
    }
    Ok(())
}

/// Whether a recorded line runs a tool as the page's console implements it.
fn runs_console_tool(line: &Line) -> bool {
    matches!(line, Line::Act(RecordedAct { act: Act::Tool(Tool::ReassignWith { .. } | Tool::Typed { .. }), .. }))
}

fn add_controllers(replay: &mut Replay, recording: &Recording) -> ReplayResult<()> {
    let header = &recording.header;
    // Without `kraft.version` the story has no quorum, and all recorded controllers map to a single one.
    let Some(version) = header.properties.get(KRAFT_VERSION) else {
        // The console's tools send their requests to c1. Otherwise the controller keeps its recorded id.
        let only_controller =
            ControllerId(if recording.lines.iter().any(runs_console_tool) { 1 } else { FIRST_CONTROLLER });
        replay.controllers = header.controllers.iter().map(|id| (*id, only_controller)).collect();
        return replay.add_controller(FIRST_CONTROLLER, only_controller);
    };
    // A combined controller has the id of its broker.
    let combined = header.properties.contains_key(PROCESS_ROLES);
    let engine_id = |id: &i32| ControllerId(if combined { id - FIRST_CONTROLLER + 1 } else { *id });
    let setup = |name: &dyn Fn(&i32) -> ControllerId| Setup {
        voters: header.controllers.iter().map(name).collect(),
        first_leader: name(&FIRST_CONTROLLER),
        first_epoch: LeaderEpoch(1),
        dynamic: version != "0",
        combined,
    };
    replay.quorum_setup = Some(setup(&|id| ControllerId(id - FIRST_CONTROLLER + 1)));
    replay.operate(Operation::FormatQuorum(Box::new(setup(&engine_id))))?;
    header.controllers.iter().try_for_each(|id| replay.add_controller(*id, engine_id(id)))
}

/// Applies the recorded properties to the default configurations. An unknown property is an error.
fn parse_configs(header: &Header) -> ReplayResult<(ControllerConfig, BrokerConfig)> {
    let mut controller = ControllerConfig::default();
    let mut broker = BrokerConfig::default();
    let version = header.properties.get(VERSION_SETTING).and_then(|name| KafkaVersion::named(name)).unwrap_or_default();
    // A real process ignores the properties that its version lacks.
    for (name, value) in header.properties.iter().filter(|(name, _)| version.has_setting(name)) {
        // `|` and not `||`: a property may apply to both.
        let is_known = broker.set(name, value).is_ok() | controller.set(name, value).is_ok();
        if !is_known && name != KRAFT_VERSION && name != PROCESS_ROLES && !NOT_MODELLED.contains(&name.as_str()) {
            return Err(Unsupported(format!("{name}={value}")));
        }
    }
    Ok((controller, broker))
}
