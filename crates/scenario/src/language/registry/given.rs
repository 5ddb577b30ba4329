//! The story commands that describe an existing cluster, as `highwater import` writes them, and those that keep a
//! follower from fetching.
//!
//! The parser collects the `given` lines in `declared.given`, and `restore` turns them into one command.

use replication::base::config::TopicConfig;
use replication::base::id::BrokerId;
use simulation::restore::{GivenPartition, GivenTopic, WRITER};

use super::arguments::{apply_settings, broker_ids};
use crate::language::command::{Command, Group, Lab};
use crate::language::declared::Client;
use crate::language::error::{Code, SourceLocation, StoryError};
use crate::language::limits;
use crate::language::menu::{Menu, MenuTarget, Prefill, prefilled};
use crate::language::spec::{Arg, Args, BuildResult, Extra, Spec, optional, required, unwrap_required};
use crate::language::value::{Kind, Value, check_new_topic};

pub static COMMANDS: &[Spec] = &[GIVEN_TOPIC, GIVEN_PARTITION, RESTORE, HOLD_REPLICA, RELEASE_REPLICA];

const LAB_CANNOT_RESTORE: Lab = Lab::Rejects("you can't set leaders and ISRs directly on a real controller");
const LAB_CANNOT_HOLD: Lab = Lab::Rejects("the lab can hold connections, but not individual replicas");

const GIVEN_TOPIC: Spec = Spec {
    name: "given topic",
    group: Group::SetUp,
    positional: &[required("name", Kind::Text, "argument-given-topic-name")],
    named: &[],
    extra: Extra::Settings(&[TopicConfig::SETTINGS]),
    example: "given topic payments min.insync.replicas=2",
    menu: Menu::NONE,
    lab: LAB_CANNOT_RESTORE,
    build: given_topic,
};

fn given_topic(args: &mut Args<'_>) -> BuildResult {
    let (name, at) = args.required_text_at("name");
    // This only checks the settings. They are kept as text.
    apply_settings(args, &mut |name, text| TopicConfig::default().set_in(args.declared.version, name, text))?;
    let configs = args.extra_pairs();
    find_or_declare_topic(args, &name, at)?.configs.extend(configs);
    Ok(Command::Given)
}

const GIVEN_PARTITION: Spec = Spec {
    name: "given partition",
    group: Group::SetUp,
    positional: &[required("name", Kind::Text, "argument-given-partition-name")],
    named: &[
        required("replicas", Kind::Replicas, "argument-given-partition-replicas"),
        optional("leader", Kind::Text, "argument-given-partition-leader"),
        optional("isr", Kind::Ids, "argument-given-partition-isr"),
        optional("elr", Kind::Ids, "argument-given-partition-elr"),
        optional("last-known-elr", Kind::Ids, "argument-given-partition-last-known-elr"),
        optional("adding", Kind::Ids, "argument-given-partition-adding"),
        optional("removing", Kind::Ids, "argument-given-partition-removing"),
        optional("offline", Kind::Ids, "argument-given-partition-offline"),
    ],
    extra: Extra::Nothing,
    example: "given partition payments-0 leader=2 replicas=1,2,3 isr=2,3",
    menu: Menu::NONE,
    lab: LAB_CANNOT_RESTORE,
    build: given_partition,
};

fn given_partition(args: &mut Args<'_>) -> BuildResult {
    let (name, at) = args.required_text_at("name");
    let parts = name.rsplit_once('-').and_then(|(topic, number)| Some((topic, number.parse::<u16>().ok()?.into())));
    let Some((topic, number)) = parts else {
        let expected = format!("expected a partition such as payments-0, numbered up to {}", u16::MAX);
        return Err(StoryError::quoting(Code::BadValue, at, &name, expected));
    };
    let replicas = broker_ids(&unwrap_required(args.replicas("replicas")));
    let isr = take_ids_among(args, "isr", &replicas)?.unwrap_or_else(|| replicas.clone());
    let outside_isr: Vec<_> = replicas.iter().copied().filter(|id| !isr.contains(id)).collect();
    if args.has("offline")
        && args.declared.cluster.as_ref().is_none_or(|cluster| cluster.broker.log_dir_paths().len() < 2)
    {
        let expected = "this needs several log directories, such as log.dirs=/data/1,/data/2 on the cluster line";
        return Err(StoryError::new(Code::ConfigConflict, at, "offline=", expected));
    }
    let partition = GivenPartition {
        number,
        leader: take_leader(args, &isr)?,
        elr: take_ids_among(args, "elr", &outside_isr)?.unwrap_or_default(),
        last_known_elr: take_ids_among(args, "last-known-elr", &replicas)?.unwrap_or_default(),
        adding: take_ids_among(args, "adding", &replicas)?.unwrap_or_default(),
        removing: take_ids_among(args, "removing", &replicas)?.unwrap_or_default(),
        offline: take_ids_among(args, "offline", &replicas)?.unwrap_or_default(),
        replicas,
        isr,
    };
    let total_partitions: usize = args.declared.given.iter().map(|topic| topic.partitions.len()).sum();
    if total_partitions as i64 >= limits::PARTITIONS_TOGETHER {
        let expected = format!("all topics together have at most {} partitions", limits::PARTITIONS_TOGETHER);
        return Err(StoryError::quoting(Code::OutOfBounds, at, &name, expected));
    }
    let partitions = &mut find_or_declare_topic(args, topic, at)?.partitions;
    let Err(place) = partitions.binary_search_by_key(&number, |partition| partition.number) else {
        return Err(StoryError::quoting(Code::NameTaken, at, &name, "this partition already has a given line"));
    };
    partitions.insert(place, partition);
    let count = args.declared.topics.entry(topic.into()).or_default();
    *count = (*count).max(number + 1);
    Ok(Command::Given)
}

/// The given topic of this name. Its first mention declares it.
fn find_or_declare_topic<'a>(
    args: &'a mut Args<'_>,
    name: &str,
    at: SourceLocation,
) -> Result<&'a mut GivenTopic, StoryError> {
    let declared = &mut *args.declared;
    let place = declared.given.iter().rposition(|topic| topic.name == name).unwrap_or(declared.given.len());
    if place == declared.given.len() {
        check_new_topic(name, at, declared)?;
        declared.topics.insert(name.into(), 0);
        declared.given.push(GivenTopic { name: name.into(), ..GivenTopic::default() });
    }
    Ok(&mut declared.given[place])
}

/// Takes the list of ids under `key`, if the line has it. Fails unless each is one of `allowed`.
fn take_ids_among(args: &mut Args<'_>, key: &str, allowed: &[BrokerId]) -> Result<Option<Vec<BrokerId>>, StoryError> {
    let Some((Value::Replicas(ids), at)) = args.take(key) else { return Ok(None) };
    let Some(invalid) = ids.iter().find(|id| !allowed.contains(&BrokerId(**id))) else {
        return Ok(Some(broker_ids(&ids)));
    };
    let expected =
        if key == "elr" { "expected replicas outside the ISR" } else { "expected replicas of this partition" };
    Err(StoryError::new(Code::BadValue, at, invalid.to_string(), expected))
}

/// Takes `leader=`: a member of the ISR, by default its first. `none` and `-1` mean no leader.
fn take_leader(args: &mut Args<'_>, isr: &[BrokerId]) -> Result<Option<BrokerId>, StoryError> {
    let Some((text, at)) = args.text_at("leader") else { return Ok(isr.first().copied()) };
    let leader = text.trim_start_matches('b').parse().ok().map(BrokerId).filter(|id| isr.contains(id));
    if leader.is_some() || text.eq_ignore_ascii_case("none") || text == "-1" {
        return Ok(leader);
    }
    Err(StoryError::quoting(Code::BadValue, at, &text, "expected a member of the ISR, or none"))
}

const RESTORE: Spec = Spec {
    name: "restore",
    group: Group::SetUp,
    positional: &[],
    named: &[optional("down", Kind::Replicas, "argument-restore-down")],
    extra: Extra::Nothing,
    example: "restore down=3",
    menu: Menu::NONE,
    lab: LAB_CANNOT_RESTORE,
    build: restore,
};

fn restore(args: &mut Args<'_>) -> BuildResult {
    let topics = std::mem::take(&mut args.declared.given);
    if let Some(empty) = topics.iter().find(|topic| topic.partitions.is_empty()) {
        let expected = "a given topic needs at least one given partition";
        return Err(StoryError::quoting(Code::MissingArgument, args.at, &empty.name, expected));
    }
    // Restoring starts a client of this name, which writes the records of each partition.
    args.declared.clients.insert(WRITER.into(), Client::Admin);
    Ok(Command::Restore { topics, down: broker_ids(&args.replicas("down").unwrap_or_default()) })
}

const REPLICA: &[Arg] = &[
    required("broker", Kind::Broker, "argument-broker"),
    optional("partition", Kind::Partition, "argument-hold-replica-partition"),
];

const HOLD_REPLICA: Spec = Spec {
    name: "hold-replica",
    group: Group::Processes,
    positional: REPLICA,
    named: &[],
    extra: Extra::Nothing,
    example: "hold-replica b3 orders-0",
    menu: Menu::of(&[MenuTarget::Partition]).form(&[prefilled("broker", Prefill::FirstFollower)]).rare(),
    lab: LAB_CANNOT_HOLD,
    build: |args| hold(args, true),
};

const RELEASE_REPLICA: Spec = Spec {
    name: "release-replica",
    example: "release-replica b3 orders-0",
    menu: Menu::of(&[MenuTarget::Partition]).form(&[prefilled("broker", Prefill::FirstFollower)]).rare(),
    build: |args| hold(args, false),
    ..HOLD_REPLICA
};

fn hold(args: &mut Args<'_>, held: bool) -> BuildResult {
    Ok(Command::HoldReplica {
        broker: unwrap_required(args.broker("broker")),
        partition: args.partition("partition"),
        held,
    })
}
