//! The story commands that stop, start and disturb processes and their disks.

use super::arguments::{PARTITION_ARG, SERVERS, WAIT, nodes, run_duration};
use crate::language::command::{Command, Group, Lab, RollWait};
use crate::language::spec::{
    Arg, Args, BuildResult, Extra, MenuTarget, Spec, count, optional, repeated, required, unwrap_required,
};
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
        (MenuTarget::Broker, "Crash (kill -9)"),
        (MenuTarget::Rack, "Crash (kill -9)"),
        (MenuTarget::Controller, "Crash (kill -9)"),
        (MenuTarget::Producer, "Crash (kill -9)"),
        (MenuTarget::Consumer, "Crash (kill -9)"),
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
    menu: &[
        (MenuTarget::Broker, "Stop (controlled)"),
        (MenuTarget::Rack, "Stop (controlled)"),
        (MenuTarget::Controller, "Stop (controlled)"),
    ],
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
        (MenuTarget::Broker, "Start"),
        (MenuTarget::Rack, "Start"),
        (MenuTarget::Controller, "Start"),
        (MenuTarget::Producer, "Start"),
        (MenuTarget::Consumer, "Start"),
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
    help: "Stops a process, starts it again, and waits until it is back. Several brokers or controllers are restarted \
           one after another.",
    example: "roll b1 b2 b3",
    menu: &[
        (MenuTarget::Broker, "Restart (controlled)"),
        (MenuTarget::Rack, "Restart (controlled)"),
        (MenuTarget::Controller, "Restart (controlled)"),
    ],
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
    words: PROCESSES,
    keys: &[],
    extra: Extra::Nothing,
    help: "Freezes the process until it is resumed. It keeps its memory and connections, as in a long GC or after \
           SIGSTOP.",
    example: "pause b1",
    menu: &[
        (MenuTarget::Broker, "Pause (long GC)"),
        (MenuTarget::Rack, "Pause (long GC)"),
        (MenuTarget::Controller, "Pause (long GC)"),
        (MenuTarget::Producer, "Pause (long GC)"),
        (MenuTarget::Consumer, "Pause (long GC)"),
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
        (MenuTarget::Broker, "Resume"),
        (MenuTarget::Rack, "Resume"),
        (MenuTarget::Controller, "Resume"),
        (MenuTarget::Producer, "Resume"),
        (MenuTarget::Consumer, "Resume"),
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
    help: "Crashes the process and discards the records that it has not flushed to disk.",
    example: "power-loss b1 b2",
    menu: &[
        (MenuTarget::Broker, "Power loss"),
        (MenuTarget::Rack, "Power loss"),
        (MenuTarget::Controller, "Power loss"),
    ],
    lab: Lab::Refuses("a process can be killed, but what the page cache holds survives it"),
    build: |args| Ok(Command::PowerLoss(nodes(args, "process"))),
};

const LOSE_DISK: Spec = Spec {
    name: "lose-disk",
    group: Group::Processes,
    words: SERVERS,
    keys: &[],
    extra: Extra::Nothing,
    help: "Crashes the process and wipes its disk.",
    example: "lose-disk b3",
    menu: &[(MenuTarget::Broker, "Wipe its disk"), (MenuTarget::Controller, "Wipe its disk")],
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
    menu: &[(MenuTarget::Broker, "Slow its disk"), (MenuTarget::Controller, "Slow its disk")],
    lab: Lab::Refuses("the lab has no disk that it could slow down"),
    build: |args| Ok(Command::SlowDisk { brokers: nodes(args, "process"), per_append: run_duration(args, "by")? }),
};

const RETENTION: Spec = Spec {
    name: "retention",
    group: Group::Processes,
    words: &[required("broker", Kind::Broker, "the broker that has the replica"), PARTITION_ARG],
    keys: &[required(
        "below",
        count(0, i64::MAX),
        "records below this offset are deleted, but none at or above the high watermark",
    )],
    extra: Extra::Nothing,
    help: "Deletes one replica's oldest records, as retention would.",
    example: "retention b1 orders-0 below=2",
    menu: &[(MenuTarget::Partition, "Delete old records")],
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
