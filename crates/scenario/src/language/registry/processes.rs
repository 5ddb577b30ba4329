//! The story commands that stop, start and disturb processes and their disks.

use super::arguments::{DELAY_FIELD, PARTITION_ARG, SERVERS, WAIT, nodes, run_duration};
use crate::language::command::{Command, Group, Lab, RollWait};
use crate::language::menu::{Menu, MenuTarget, Prefill, When, prefilled};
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
    help: "Ends the process at once. Its files and the page cache survive, as after kill -9.",
    example: "crash b1",
    menu: Menu::of(&[
        (MenuTarget::Broker, "Crash (kill -9)"),
        (MenuTarget::Rack, "Crash (kill -9)"),
        (MenuTarget::Controller, "Crash (kill -9)"),
        (MenuTarget::Producer, "Crash (kill -9)"),
        (MenuTarget::Consumer, "Crash (kill -9)"),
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
    help: "Hands over leadership, then exits. This is the controlled shutdown after SIGTERM; the command returns at \
           once.",
    example: "stop b1",
    menu: Menu::of(&[
        (MenuTarget::Broker, "Stop (controlled)"),
        (MenuTarget::Rack, "Stop (controlled)"),
        (MenuTarget::Controller, "Stop (controlled)"),
    ])
    .when(&[When::Up]),
    lab: Lab::Runs,
    build: |args| Ok(Command::Stop(nodes(args, "process"))),
};

const START: Spec = Spec {
    name: "start",
    group: Group::Processes,
    positional: PROCESSES,
    named: &[],
    extra: Extra::Nothing,
    help: "Starts the process with its old disk. The command returns at once. A consumer subscribes again.",
    example: "start b1",
    menu: Menu::of(&[
        (MenuTarget::Broker, "Start"),
        (MenuTarget::Rack, "Start"),
        (MenuTarget::Controller, "Start"),
        (MenuTarget::Producer, "Start"),
        (MenuTarget::Consumer, "Start"),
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
        optional(
            "wait",
            Kind::Word(&["isr", "unfenced"]),
            "continue when all its replicas are in sync, or as soon as it is unfenced; default: isr",
        ),
        WAIT,
    ],
    extra: Extra::Nothing,
    help: "Stops a process, starts it again, and waits until it is back. Several brokers or controllers are restarted \
           one after another.",
    example: "roll b1 b2 b3",
    menu: Menu::of(&[
        (MenuTarget::Broker, "Restart (controlled)"),
        (MenuTarget::Rack, "Restart (controlled)"),
        (MenuTarget::Controller, "Restart (controlled)"),
    ])
    .when(&[When::Up]),
    lab: Lab::Runs,
    build: roll,
};

fn roll(args: &mut Args<'_>) -> BuildResult {
    let wait = match args.text("wait").as_deref() {
        Some("unfenced") => RollWait::Unfenced,
        _ => RollWait::Isr,
    };
    let max = run_duration(args, "max")?;
    let brokers = nodes(args, "process");
    Ok(Command::Roll { brokers, wait, max })
}

const PAUSE: Spec = Spec {
    name: "pause",
    group: Group::Processes,
    positional: PROCESSES,
    named: &[],
    extra: Extra::Nothing,
    help: "Freezes the process until it is resumed. It keeps its memory and connections, as in a long GC or after \
           SIGSTOP.",
    example: "pause b1",
    menu: Menu::of(&[
        (MenuTarget::Broker, "Pause (long GC)"),
        (MenuTarget::Rack, "Pause (long GC)"),
        (MenuTarget::Controller, "Pause (long GC)"),
        (MenuTarget::Producer, "Pause (long GC)"),
        (MenuTarget::Consumer, "Pause (long GC)"),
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
    help: "Lets the paused process continue. It reads its sockets first, then fires overdue timers.",
    example: "resume b1",
    menu: Menu::of(&[
        (MenuTarget::Broker, "Resume"),
        (MenuTarget::Rack, "Resume"),
        (MenuTarget::Controller, "Resume"),
        (MenuTarget::Producer, "Resume"),
        (MenuTarget::Consumer, "Resume"),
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
    help: "Crashes the process and discards the records that it has not flushed to disk.",
    example: "power-loss b1 b2",
    menu: Menu::of(&[
        (MenuTarget::Broker, "Power loss"),
        (MenuTarget::Rack, "Power loss"),
        (MenuTarget::Controller, "Power loss"),
    ])
    .when(&[When::Up, When::HasDisk]),
    lab: Lab::Refuses("a process can be killed, but what the page cache holds survives it"),
    build: |args| Ok(Command::PowerLoss(nodes(args, "process"))),
};

const LOSE_DISK: Spec = Spec {
    name: "lose-disk",
    group: Group::Processes,
    positional: SERVERS,
    named: &[],
    extra: Extra::Nothing,
    help: "Crashes the process and wipes its disk.",
    example: "lose-disk b3",
    menu: Menu::of(&[(MenuTarget::Broker, "Wipe its disk"), (MenuTarget::Controller, "Wipe its disk")])
        .when(&[When::Up, When::HasDisk])
        .rare(),
    lab: Lab::Runs,
    build: |args| Ok(Command::LoseDisk(nodes(args, "process"))),
};

const SLOW_DISK: Spec = Spec {
    name: "slow-disk",
    group: Group::Processes,
    positional: SERVERS,
    named: &[required("by", Kind::Duration, "extra latency per append; 0ms removes it")],
    extra: Extra::Nothing,
    help: "Adds latency to every append.",
    example: "slow-disk b3 by=20ms",
    menu: Menu::of(&[(MenuTarget::Broker, "Slow its disk"), (MenuTarget::Controller, "Slow its disk")])
        .when(&[When::HasDisk])
        .form(&[DELAY_FIELD]),
    lab: Lab::Refuses("the lab has no disk that it could slow down"),
    build: |args| Ok(Command::SlowDisk { brokers: nodes(args, "process"), per_append: run_duration(args, "by")? }),
};

const RETENTION: Spec = Spec {
    name: "retention",
    group: Group::Processes,
    positional: &[required("broker", Kind::Broker, "the broker that has the replica"), PARTITION_ARG],
    named: &[required(
        "below",
        count(0, i64::MAX),
        "records below this offset are deleted, but none at or above the high watermark",
    )],
    extra: Extra::Nothing,
    help: "Deletes one replica's oldest records, as retention would.",
    example: "retention b1 orders-0 below=2",
    menu: Menu::of(&[(MenuTarget::Partition, "Delete old records")])
        .form(&[prefilled("below", Prefill::HighWatermark)])
        .rare(),
    lab: Lab::Refuses("Kafka deletes by age and size, not at a named offset"),
    build: retention,
};

fn retention(args: &mut Args<'_>) -> BuildResult {
    Ok(Command::Retention {
        broker: unwrap_required(args.node("broker")),
        partition: args.required_partition("partition"),
        below: args.required_number("below"),
    })
}
