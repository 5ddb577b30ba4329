//! Letting model time pass.

use super::arguments::{WAIT, run_duration};
use crate::language::command::{Command, Group, Lab};
use crate::language::spec::{Args, Built, Extra, Spec, count, optional, required};
use crate::language::value::Kind;

pub static COMMANDS: &[Spec] = &[RUN, RUN_TO, RUN_UNTIL, SETTLE];

const RUN: Spec = Spec {
    name: "run",
    group: Group::Time,
    words: &[required("time", Kind::Duration, "")],
    keys: &[],
    extra: Extra::Nothing,
    help: "Lets so much model time pass.",
    example: "run 10s",
    menu: &[],
    lab: Lab::Runs,
    build: |args| Ok(Command::Run(run_duration(args, "time")?)),
};

const RUN_TO: Spec = Spec {
    name: "run to",
    group: Group::Time,
    words: &[required("time", Kind::Duration, "since begin")],
    keys: &[optional("steps", count(0, i64::MAX), "only so many of the steps due at that very moment")],
    extra: Extra::Nothing,
    help: "Goes on to a moment; written by the page to place what a person did.",
    example: "run to 3.2s steps=2",
    menu: &[],
    lab: Lab::Refuses("a point in model time means nothing to real processes"),
    build: run_to,
};

fn run_to(args: &mut Args<'_>) -> Built {
    Ok(Command::RunTo { time: run_duration(args, "time")?, steps: args.number("steps").map(|steps| steps as u64) })
}

const RUN_UNTIL: Spec = Spec {
    name: "run until",
    group: Group::Time,
    words: &[required("subject", Kind::Subject, "")],
    keys: &[WAIT],
    extra: Extra::Facts,
    help: "Goes on, step by step, until a condition holds; an error if it does not in time.",
    example: "run until orders-0 leader=2",
    menu: &[],
    lab: Lab::Runs,
    build: run_until,
};

fn run_until(args: &mut Args<'_>) -> Built {
    let max = run_duration(args, "max")?;
    Ok(Command::RunUntil { condition: args.condition()?, max })
}

const SETTLE: Spec = Spec {
    name: "settle",
    group: Group::Time,
    words: &[],
    keys: &[WAIT],
    extra: Extra::Nothing,
    help: "Goes on until nothing is under way: no client waits, brokers know all metadata, live replicas are equal.",
    example: "settle",
    menu: &[],
    lab: Lab::Runs,
    build: |args| Ok(Command::Settle { max: run_duration(args, "max")? }),
};
