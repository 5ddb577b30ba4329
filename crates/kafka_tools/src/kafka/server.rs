//! kafka-server-stop and kafka-server-start. Kafka's scripts act on the machine they run on. Here the user
//! names the broker, unless only one can be meant.

use itertools::Itertools;
use replication::base::id::{BrokerId, NodeId};
use replication::broker::lifecycle::BrokerState;
use replication::node::Node;
use scenario::tools::{Effect, SECOND};
use simulation::cluster::Cluster;

use crate::context::{Context, Mode};
use crate::failure::{Failure, Outcome};
use crate::options::{HELP, KafkaTool, Options, flag, switch};

/// How long kafka-server-start waits for a broker that is still shutting down.
const SHUTDOWN_TIMEOUT: u64 = 60 * SECOND;

pub static STOP: KafkaTool = KafkaTool {
    name: "kafka-server-stop",
    summary: "stop a broker with a controlled shutdown",
    runs_without_arguments: true,
    flags: &[flag("node-id", "BROKER", "The broker to stop"), flag("process-role", "ROLE", "Only broker"), HELP],
    report: |exception, _| exception.message_line(),
    run: |options, context| {
        if let Some(role) = options.get("process-role").filter(|role| *role != "broker") {
            return Err(Failure::not_modelled(&format!("--process-role={role}")));
        }
        let broker = choose_broker("stop", options.integer("node-id")?, context)?;
        context.act(&format!("stop {broker}")).map(drop)
    },
    ..KafkaTool::DEFAULT
};

pub static START: KafkaTool = KafkaTool {
    name: "kafka-server-start",
    summary: "start the broker that is down, or that of server-N.properties",
    runs_without_arguments: true,
    takes_operands: true,
    flags: &[
        flag("override", "NAME=VALUE", "node.id=N names the broker").choices("node.id=").repeatable(),
        switch("daemon", "Has no effect: the broker always starts in the background"),
        HELP,
    ],
    report: |exception, _| exception.message_line(),
    run: start,
    ..KafkaTool::DEFAULT
};

fn start(options: &mut Options<'_>, context: &mut Context<'_>) -> Outcome {
    let overrides = options.all("override");
    let overridden = overrides.iter().find_map(|pair| pair.strip_prefix("node.id=")?.parse().ok());
    let id = overridden.or_else(|| options.operands.iter().find_map(|path| id_in_file_name(path)));
    let broker = choose_broker("start", id, context)?;
    let others = overrides.iter().filter(|pair| !pair.starts_with("node.id="));
    context.note_ignored(&others.map(ToString::to_string).collect::<Vec<_>>());
    let line = format!("start {broker}");
    context.announce(Effect::Change(Some(line.clone())))?;
    context.wait_until(SHUTDOWN_TIMEOUT, &mut |host| !is_stopping(host.cluster(), broker))?;
    context.act(&line).map(drop)
}

/// The node id in a file name, such as 2 for `config/server-2.properties`.
pub fn id_in_file_name(path: &str) -> Option<i32> {
    let stem = path.strip_suffix(".properties")?;
    let digits = stem.bytes().rev().take_while(u8::is_ascii_digit).count();
    stem[stem.len() - digits..].parse().ok()
}

fn is_stopping(cluster: &Cluster, id: BrokerId) -> bool {
    let Some(Node::Broker(broker)) = cluster.node(NodeId::Broker(id)) else { return false };
    matches!(broker.lifecycle.state, BrokerState::PendingControlledShutdown | BrokerState::ShuttingDown)
}

/// The broker with this id; without one, the only broker that the action makes sense for.
fn choose_broker(action: &str, id: Option<i32>, context: &Context<'_>) -> Outcome<BrokerId> {
    let cluster = context.cluster();
    // `start` applies to brokers that are down or stopping, and `stop` to the others.
    let candidates = cluster
        .brokers()
        .filter(|(id, slot)| (slot.node().is_none() || is_stopping(cluster, *id)) == (action == "start"));
    let choices = match (id, &candidates.map(|(id, _)| id).collect::<Vec<_>>()[..]) {
        (Some(id), _) => return Ok(BrokerId(id)),
        (None, [only]) => return Ok(*only),
        // A command line that is only being checked has no real cluster, so the hint can only give an example.
        (None, _) if context.mode == Mode::Check => format!("{action} b1"),
        (None, []) => return Err(Failure::rejection(format!("There is no broker to {action}."))),
        (None, several) => several.iter().map(|broker| format!("{action} {broker}")).join(", "),
    };
    Err(Failure::rejection(format!("This script acts on the machine it runs on. Say which broker: {choices}.")))
}
