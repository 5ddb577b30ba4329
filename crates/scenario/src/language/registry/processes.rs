//! The story commands that stop, start and disturb processes and their disks.

use super::arguments::{PARTITION_ARG, SERVERS, WAIT, nodes, run_duration};
use crate::language::command::{Command, Group, Lab, RollWait};
use crate::language::error::{Code, StoryError};
use crate::language::menu::{Menu, MenuTarget, Prefill, When, field, prefilled};
use crate::language::spec::{
    Arg, Args, BuildResult, Extra, Spec, count, optional, repeated, required, unwrap_required,
};
use crate::language::value::Kind;

pub static COMMANDS: &[Spec] = &[CRASH, STOP, START, ROLL, PAUSE, RESUME, POWER_LOSS, LOSE_DISK, SLOW_DISK, RETENTION];

const PROCESSES: &[Arg] = &[repeated("process", Kind::Process, "")];

const CRASH: Spec = Spec {
    name: "crash",
    group: Group::Processes,
    positional: PROCESSES,
    named: &[],
    extra: Extra::Nothing,
    example: "crash b1",
    menu: Menu::of(&[
        MenuTarget::Broker,
        MenuTarget::Rack,
        MenuTarget::Controller,
        MenuTarget::Producer,
        MenuTarget::Consumer,
    ])
    .when(&[When::Up])
    .button(MenuTarget::Broker, &[When::NotPaused]),
    lab: Lab::Runs,
    build: |args| Ok(Command::Crash(nodes(args, "process"))),
};

const STOP: Spec = Spec {
    name: "stop",
    group: Group::Processes,
    positional: PROCESSES,
    named: &[],
    extra: Extra::Nothing,
    example: "stop b1",
    menu: Menu::of(&[MenuTarget::Broker, MenuTarget::Rack, MenuTarget::Controller]).when(&[When::Up]),
    lab: Lab::Runs,
    build: |args| Ok(Command::Stop(nodes(args, "process"))),
};

const START: Spec = Spec {
    name: "start",
    group: Group::Processes,
    positional: PROCESSES,
    named: &[],
    extra: Extra::Nothing,
    example: "start b1",
    menu: Menu::of(&[
        MenuTarget::Broker,
        MenuTarget::Rack,
        MenuTarget::Controller,
        MenuTarget::Producer,
        MenuTarget::Consumer,
    ])
    .when(&[When::Down])
    .button(MenuTarget::Broker, &[]),
    lab: Lab::Runs,
    build: |args| Ok(Command::Start(nodes(args, "process"))),
};

const ROLL: Spec = Spec {
    name: "roll",
    group: Group::Processes,
    positional: SERVERS,
    named: &[
        optional("wait", Kind::Word(&["isr", "unfenced"]), "argument-roll-wait"),
        WAIT,
        optional("background", Kind::Bool, "argument-roll-background"),
    ],
    extra: Extra::Nothing,
    example: "roll b1 b2 b3",
    menu: Menu::of(&[MenuTarget::Broker, MenuTarget::Rack, MenuTarget::Controller]).when(&[When::Up]),
    lab: Lab::Runs,
    build: roll,
};

fn roll(args: &mut Args<'_>) -> BuildResult {
    let wait = match args.text("wait").as_deref() {
        Some("unfenced") => RollWait::Unfenced,
        _ => RollWait::Isr,
    };
    let is_in_background = args.flag("background");
    if is_in_background && let Some((_, at)) = args.take("max") {
        let expected = "a restart in the background has no time limit";
        return Err(StoryError::new(Code::NotPossible, at, "use max= with background=true", expected));
    }
    let max = if is_in_background { None } else { Some(run_duration(args, "max")?) };
    let brokers = nodes(args, "process");
    Ok(Command::Roll { brokers, wait, max })
}

const PAUSE: Spec = Spec {
    name: "pause",
    group: Group::Processes,
    positional: PROCESSES,
    named: &[],
    extra: Extra::Nothing,
    example: "pause b1",
    menu: Menu::of(&[
        MenuTarget::Broker,
        MenuTarget::Rack,
        MenuTarget::Controller,
        MenuTarget::Producer,
        MenuTarget::Consumer,
    ])
    .when(&[When::Up, When::NotPaused]),
    lab: Lab::Runs,
    build: |args| Ok(Command::Pause(nodes(args, "process"))),
};

const RESUME: Spec = Spec {
    name: "resume",
    group: Group::Processes,
    positional: PROCESSES,
    named: &[],
    extra: Extra::Nothing,
    example: "resume b1",
    menu: Menu::of(&[
        MenuTarget::Broker,
        MenuTarget::Rack,
        MenuTarget::Controller,
        MenuTarget::Producer,
        MenuTarget::Consumer,
    ])
    .when(&[When::Paused])
    .button(MenuTarget::Broker, &[]),
    lab: Lab::Runs,
    build: |args| Ok(Command::Resume(nodes(args, "process"))),
};

const POWER_LOSS: Spec = Spec {
    name: "power-loss",
    group: Group::Processes,
    positional: SERVERS,
    named: &[],
    extra: Extra::Nothing,
    example: "power-loss b1 b2",
    menu: Menu::of(&[MenuTarget::Broker, MenuTarget::Rack, MenuTarget::Controller]).when(&[When::Up, When::HasDisk]),
    lab: Lab::Rejects("the lab can kill a process, but it can't discard the page cache"),
    build: |args| Ok(Command::PowerLoss(nodes(args, "process"))),
};

const LOSE_DISK: Spec = Spec {
    name: "lose-disk",
    group: Group::Processes,
    positional: SERVERS,
    named: &[],
    extra: Extra::Nothing,
    example: "lose-disk b3",
    menu: Menu::of(&[MenuTarget::Broker, MenuTarget::Controller]).when(&[When::Up, When::HasDisk]).rare(),
    lab: Lab::Runs,
    build: |args| Ok(Command::LoseDisk(nodes(args, "process"))),
};

const SLOW_DISK: Spec = Spec {
    name: "slow-disk",
    group: Group::Processes,
    positional: SERVERS,
    named: &[required("by", Kind::Duration, "argument-slow-disk-by")],
    extra: Extra::Nothing,
    example: "slow-disk b3 by=20ms",
    menu: Menu::of(&[MenuTarget::Broker, MenuTarget::Controller]).when(&[When::HasDisk]).form(&[field(
        "by",
        "200ms",
        &["0ms", "20ms", "200ms", "2s", "60s"],
    )]),
    lab: Lab::Rejects("the lab has no way to slow down a disk"),
    build: |args| Ok(Command::SlowDisk { brokers: nodes(args, "process"), per_append: run_duration(args, "by")? }),
};

const RETENTION: Spec = Spec {
    name: "retention",
    group: Group::Processes,
    positional: &[required("broker", Kind::Broker, "argument-broker"), PARTITION_ARG],
    named: &[required("below", count(0, i64::MAX), "argument-retention-below")],
    extra: Extra::Nothing,
    example: "retention b1 orders-0 below=2",
    menu: Menu::of(&[MenuTarget::Partition]).form(&[prefilled("below", Prefill::HighWatermark)]).rare(),
    lab: Lab::Rejects("Kafka's retention deletes by age and size, not up to a given offset"),
    build: retention,
};

fn retention(args: &mut Args<'_>) -> BuildResult {
    Ok(Command::Retention {
        broker: unwrap_required(args.node("broker")),
        partition: args.required_partition("partition"),
        below: args.required_number("below"),
    })
}
