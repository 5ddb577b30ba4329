//! The story commands that let model time (the simulated clock) pass.

use super::arguments::{WAIT, run_duration};
use crate::language::command::{Command, Group, Lab};
use crate::language::menu::Menu;
use crate::language::spec::{Args, BuildResult, Extra, Spec, count, optional, required};
use crate::language::value::Kind;

pub static COMMANDS: &[Spec] = &[RUN, RUN_TO, RUN_UNTIL, SETTLE];

const RUN: Spec = Spec {
    name: "run",
    group: Group::Time,
    positional: &[required("time", Kind::Duration, "")],
    named: &[],
    extra: Extra::Nothing,
    example: "run 10s",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: |args| Ok(Command::Run(run_duration(args, "time")?)),
};

const RUN_TO: Spec = Spec {
    name: "run to",
    group: Group::Time,
    positional: &[required("time", Kind::Duration, "argument-run-to-time")],
    named: &[optional("steps", count(0, i64::MAX), "argument-run-to-steps")],
    extra: Extra::Nothing,
    example: "run to 3.2s steps=2",
    menu: Menu::NONE,
    lab: Lab::Rejects("simulated times have no equivalent in real processes"),
    build: run_to,
};

fn run_to(args: &mut Args<'_>) -> BuildResult {
    Ok(Command::RunTo { time: run_duration(args, "time")?, steps: args.number("steps").map(|steps| steps as u64) })
}

const RUN_UNTIL: Spec = Spec {
    name: "run until",
    group: Group::Time,
    positional: &[required("subject", Kind::Subject, "")],
    named: &[WAIT],
    extra: Extra::Facts,
    example: "run until orders-0 leader=2",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: run_until,
};

fn run_until(args: &mut Args<'_>) -> BuildResult {
    let max = run_duration(args, "max")?;
    Ok(Command::RunUntil { condition: args.condition()?, max })
}

const SETTLE: Spec = Spec {
    name: "settle",
    group: Group::Time,
    positional: &[],
    named: &[WAIT],
    extra: Extra::Nothing,
    example: "settle",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: |args| Ok(Command::Settle { max: run_duration(args, "max")? }),
};
