//! Starting a cluster.

use replication::base::config::{BrokerConfig, ConfigError, ControllerConfig};

use super::arguments::{apply_settings, given};
use crate::language::command::{ClusterLine, Command, Group, Lab};
use crate::language::declared::DeclaredCluster;
use crate::language::error::{Code, StoryError};
use crate::language::limits;
use crate::language::spec::{Args, Built, Extra, Spec, count, optional, required};
use crate::language::value::{Kind, Value};

pub static COMMANDS: &[Spec] = &[CLUSTER];

const CLUSTER: Spec = Spec {
    name: "cluster",
    group: Group::SetUp,
    words: &[],
    keys: &[
        required(
            "brokers",
            count(1, limits::BROKERS),
            "broker processes, b1 onwards; one controller, c1, stands apart",
        ),
        optional("racks", Kind::Racks, "rack of each broker"),
        optional("seed", count(0, i64::MAX), "decides latencies and time-outs within their ranges; 1 when left out"),
    ],
    extra: Extra::Settings(&[BrokerConfig::SETTINGS, ControllerConfig::SETTINGS]),
    help: "Starts a cluster and waits until every broker is unfenced. Static settings of brokers and controller go here.",
    example: "cluster brokers=3 racks=a,b,c",
    menu: &[],
    lab: Lab::Runs,
    build: cluster,
};

fn cluster(args: &mut Args<'_>) -> Built {
    if args.declared.cluster.is_some() {
        return Err(StoryError::new(Code::ClusterTwice, args.at, "cluster", "a story has one, on its first line"));
    }
    let brokers = given(args.number("brokers")) as i32;
    let racks_at = args.take("racks");
    let racks = match racks_at {
        Some((Value::Racks(racks), at)) if racks.len() != brokers as usize => {
            let expected = format!("expected one rack for each of {brokers} brokers");
            return Err(StoryError::new(Code::BadValue, at, racks.join(","), expected));
        }
        Some((Value::Racks(racks), _)) => racks,
        _ => Vec::new(),
    };
    let (mut broker, mut controller) = (BrokerConfig::default(), ControllerConfig::default());
    apply_settings(args, |name, text| match name {
        "broker.rack" => Err(ConfigError::UnknownName { known: vec!["racks"] }),
        // Some settings concern both kinds of process, for example the session's length.
        _ => match (broker.set(name, text), controller.set(name, text)) {
            (Err(ConfigError::UnknownName { .. }), outcome) | (outcome, Err(ConfigError::UnknownName { .. })) => {
                outcome
            }
            (outcome, also) => outcome.and(also),
        },
    })?;
    let num_partitions = controller.num_partitions;
    args.declared.cluster = Some(DeclaredCluster { brokers, num_partitions });
    Ok(Command::Cluster(Box::new(ClusterLine {
        brokers,
        racks,
        seed: args.number("seed").unwrap_or(1) as u64,
        broker,
        controller,
    })))
}
