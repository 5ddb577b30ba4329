//! Stopping, starting and disturbing processes and their disks.

use super::arguments::{OF_PARTITION, SERVERS, WAIT, given, nodes, run_duration};
use crate::language::command::{Command, Group, Lab, RollWait};
use crate::language::spec::{Arg, Args, Built, Extra, MenuOf, Spec, count, optional, repeated, required};
use crate::language::value::Kind;

pub static COMMANDS: &[Spec] = &[CRASH, STOP, START, ROLL, PAUSE, RESUME, POWER_LOSS, LOSE_DISK, SLOW_DISK, RETENTION];

const PROCESSES: &[Arg] = &[repeated("process", Kind::Process, "")];

const CRASH: Spec = Spec {
    name: "crash",
    group: Group::Processes,
    words: PROCESSES,
    keys: &[],
    extra: Extra::Nothing,
    help: "Ends the process at once. Its files and the page cache survive, as after kill -9.",
    example: "crash b1",
    menu: &[
        (MenuOf::Broker, "Crash (kill -9)"),
        (MenuOf::Controller, "Crash (kill -9)"),
        (MenuOf::Producer, "Crash (kill -9)"),
        (MenuOf::Consumer, "Crash (kill -9)"),
    ],
    lab: Lab::Runs,
    build: |args| Ok(Command::Crash(nodes(args, "process"))),
};

const STOP: Spec = Spec {
    name: "stop",
    group: Group::Processes,
    words: PROCESSES,
    keys: &[],
    extra: Extra::Nothing,
    help: "Hands over leadership, then exits. This is the controlled shutdown after SIGTERM; the command returns at \
           once.",
    example: "stop b1",
    menu: &[(MenuOf::Broker, "Stop (controlled)"), (MenuOf::Controller, "Stop (controlled)")],
    lab: Lab::Runs,
    build: |args| Ok(Command::Stop(nodes(args, "process"))),
};

const START: Spec = Spec {
    name: "start",
    group: Group::Processes,
    words: PROCESSES,
    keys: &[],
    extra: Extra::Nothing,
    help: "Starts the process with its old disk. The command returns at once. A consumer subscribes again.",
    example: "start b1",
    menu: &[
        (MenuOf::Broker, "Start"),
        (MenuOf::Controller, "Start"),
        (MenuOf::Producer, "Start"),
        (MenuOf::Consumer, "Start"),
    ],
    lab: Lab::Runs,
    build: |args| Ok(Command::Start(nodes(args, "process"))),
};

const ROLL: Spec = Spec {
    name: "roll",
    group: Group::Processes,
    words: SERVERS,
    keys: &[
        optional(
            "wait",
            Kind::Word(&["isr", "unfenced"]),
            "continue when all its replicas are in sync, or as soon as it is unfenced; default: isr",
        ),
        WAIT,
    ],
    extra: Extra::Nothing,
    help: "Stops, starts, and waits until it is back. Several brokers or controllers are restarted one after another.",
    example: "roll b1 b2 b3",
    menu: &[(MenuOf::Broker, "Restart (controlled)"), (MenuOf::Controller, "Restart (controlled)")],
    lab: Lab::Runs,
    build: roll,
};

fn roll(args: &mut Args<'_>) -> Built {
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
    words: PROCESSES,
    keys: &[],
    extra: Extra::Nothing,
    help: "Freezes the process until it is resumed. It keeps its memory and connections, as in a long GC or after \
           SIGSTOP.",
    example: "pause b1",
    menu: &[
        (MenuOf::Broker, "Pause (long GC)"),
        (MenuOf::Controller, "Pause (long GC)"),
        (MenuOf::Producer, "Pause (long GC)"),
        (MenuOf::Consumer, "Pause (long GC)"),
    ],
    lab: Lab::Runs,
    build: |args| Ok(Command::Pause(nodes(args, "process"))),
};

const RESUME: Spec = Spec {
    name: "resume",
    group: Group::Processes,
    words: PROCESSES,
    keys: &[],
    extra: Extra::Nothing,
    help: "Lets the paused process continue. It reads its sockets first, then fires overdue timers.",
    example: "resume b1",
    menu: &[
        (MenuOf::Broker, "Resume"),
        (MenuOf::Controller, "Resume"),
        (MenuOf::Producer, "Resume"),
        (MenuOf::Consumer, "Resume"),
    ],
    lab: Lab::Runs,
    build: |args| Ok(Command::Resume(nodes(args, "process"))),
};

const POWER_LOSS: Spec = Spec {
    name: "power-loss",
    group: Group::Processes,
    words: SERVERS,
    keys: &[],
    extra: Extra::Nothing,
    help: "Crashes and loses unflushed records.",
    example: "power-loss b1 b2",
    menu: &[(MenuOf::Broker, "Power loss"), (MenuOf::Controller, "Power loss")],
    lab: Lab::Refuses("a process can be killed, but what the page cache holds survives it"),
    build: |args| Ok(Command::PowerLoss(nodes(args, "process"))),
};

const LOSE_DISK: Spec = Spec {
    name: "lose-disk",
    group: Group::Processes,
    words: SERVERS,
    keys: &[],
    extra: Extra::Nothing,
    help: "Crashes and wipes the disk.",
    example: "lose-disk b3",
    menu: &[(MenuOf::Broker, "Wipe its disk"), (MenuOf::Controller, "Wipe its disk")],
    lab: Lab::Runs,
    build: |args| Ok(Command::LoseDisk(nodes(args, "process"))),
};

const SLOW_DISK: Spec = Spec {
    name: "slow-disk",
    group: Group::Processes,
    words: SERVERS,
    keys: &[required("by", Kind::Duration, "extra latency per append; 0ms removes it")],
    extra: Extra::Nothing,
    help: "Adds latency to every append.",
    example: "slow-disk b3 by=20ms",
    menu: &[(MenuOf::Broker, "Slow its disk"), (MenuOf::Controller, "Slow its disk")],
    lab: Lab::Refuses("the lab has no disk that it could slow down"),
    build: |args| Ok(Command::SlowDisk { brokers: nodes(args, "process"), per_append: run_duration(args, "by")? }),
};

const RETENTION: Spec = Spec {
    name: "retention",
    group: Group::Processes,
    words: &[required("broker", Kind::Broker, "the broker that has the replica"), OF_PARTITION],
    keys: &[required(
        "below",
        count(0, i64::MAX),
        "the end of the last expired segment; never above the high watermark",
    )],
    extra: Extra::Nothing,
    help: "Deletes one replica's oldest records, as retention would.",
    example: "retention b1 orders-0 below=2",
    menu: &[(MenuOf::Partition, "Delete old records")],
    lab: Lab::Refuses("Kafka deletes by age and size, not at a named offset"),
    build: retention,
};

fn retention(args: &mut Args<'_>) -> Built {
    Ok(Command::Retention {
        broker: given(args.node("broker")),
        partition: given(args.partition("partition")),
        below: given(args.number("below")),
    })
}
