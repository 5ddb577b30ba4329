//! The story commands of a sweep, which moves one act through a window of time and compares up to three settings.

use std::ops::RangeInclusive;

use replication::base::config::{BrokerConfig, ConsumerConfig, ControllerConfig, ProducerConfig, TopicConfig};

use super::arguments::run_duration;
use super::questions::misplaced;
use crate::language::command::{Command, Group, Lab};
use crate::language::error::{Code, StoryError, choices};
use crate::language::lesson::quoted_formula;
use crate::language::limits;
use crate::language::menu::Menu;
use crate::language::spec::{Args, BuildResult, Extra, Spec, optional, repeated, required};
use crate::language::spelling::keyword;
use crate::language::sweep::{DeclaredSweep, OUTCOMES, SweepCommand, Window};
use crate::language::value::{Kind, duration, print_duration};

pub static COMMANDS: &[Spec] = &[SWEEP, COMPARE, MARK, EXPECT_OUTCOMES];

const SWEEP: Spec = Spec {
    name: "sweep",
    group: Group::Sweeps,
    positional: &[required("label", Kind::Text, "what the act is, in a few words")],
    named: &[
        required("over", Kind::Duration, "the longest wait before the act"),
        optional("at", Kind::Duration, "the wait when the story is played as written; default: half of over="),
        optional("show", Kind::Word(&["act", "end"]), "the moment of each run that the stage shows; default: act"),
    ],
    extra: Extra::Nothing,
    help: "Moves the act on the next line through a window of time. A story has one sweep, after `begin`.",
    example: "sweep \"The leader dies\" over=700ms",
    menu: Menu::NONE,
    lab: Lab::Refuses("a point in model time means nothing to real processes"),
    build: sweep,
};

fn sweep(args: &mut Args<'_>) -> BuildResult {
    if !args.declared.begun || args.declared.sweep.is_some() || args.declared.lesson.challenge.is_some() {
        return Err(misplaced(args, "a story has one sweep, after `begin`, and a challenge has none"));
    }
    args.declared.sweep = Some(DeclaredSweep::default());
    let over = run_duration(args, "over")?;
    let at = args.duration("at").unwrap_or(over / 2);
    if over == 0 || at > over {
        let found = format!("at={} with over={}", print_duration(at), print_duration(over));
        return Err(StoryError::new(Code::OutOfBounds, args.at, found, "over= is more than 0, and at= at most over="));
    }
    let shows_end = args.text("show").as_deref() == Some("end");
    Ok(SweepCommand::Window(Window { label: args.required_text("label"), over, at, shows_end }).into())
}

fn declared_sweep<'a>(args: &'a mut Args<'_>) -> Result<&'a mut DeclaredSweep, StoryError> {
    let error = misplaced(args, "it belongs after a `sweep` line");
    args.declared.sweep.as_mut().ok_or(error)
}

const COMPARE: Spec = Spec {
    name: "compare",
    positional: &[optional("label", Kind::Text, "the bar's name; default: its settings")],
    named: &[
        optional("assignment", Kind::Text, "a topic's replicas"),
        optional("replication-factor", Kind::Text, "a topic's number of replicas"),
    ],
    extra: Extra::Settings(&[
        TopicConfig::SETTINGS,
        BrokerConfig::SETTINGS,
        ControllerConfig::SETTINGS,
        ProducerConfig::SETTINGS,
        ConsumerConfig::SETTINGS,
    ]),
    help: "Adds a bar to the sweep: the story with other values. Each replaces the value in every line that sets it, \
           so the story must set it somewhere. Without this line the sweep has one bar, the story as it is.",
    example: "compare acks=all",
    lab: Lab::Skips,
    build: compare,
    ..SWEEP
};

fn compare(args: &mut Args<'_>) -> BuildResult {
    let sweep = declared_sweep(args)?;
    sweep.bars += 1;
    if sweep.bars > limits::SWEEP_BARS {
        return Err(misplaced(args, &format!("a sweep has at most {} `compare` lines", limits::SWEEP_BARS)));
    }
    let mut settings = args.extra_pairs();
    for arg in args.command.named {
        settings.extend(args.text(arg.name).map(|value| (arg.name.to_string(), value)));
    }
    if settings.is_empty() {
        return Err(StoryError::new(Code::MissingArgument, args.at, "compare", "name a setting, such as acks=all"));
    }
    let written = Vec::from_iter(settings.iter().map(|(key, value)| format!("{key}={value}"))).join(" ");
    Ok(SweepCommand::Compare { label: args.text("label").unwrap_or(written), settings }.into())
}

const MARK: Spec = Spec {
    name: "mark",
    positional: &[
        required("text", Kind::Text, "a few words"),
        required("condition", Kind::Text, "as in `expect`; a bar in which it never holds has no such label"),
    ],
    named: &[],
    help: "Labels the sweep's time axis where a condition first holds, as long as the act has not happened.",
    example: "mark \"committed\" \"orders-0 hw=4\"",
    lab: Lab::Skips,
    build: mark,
    ..SWEEP
};

fn mark(args: &mut Args<'_>) -> BuildResult {
    let sweep = declared_sweep(args)?;
    sweep.marks += 1;
    if sweep.marks > limits::SWEEP_MARKS {
        return Err(misplaced(args, &format!("a sweep has at most {} `mark` lines", limits::SWEEP_MARKS)));
    }
    Ok(SweepCommand::Mark { text: args.required_text("text"), condition: quoted_formula(args, "condition")? }.into())
}

const EXPECT_OUTCOMES: Spec = Spec {
    name: "expect outcomes",
    positional: &[repeated(
        "outcome",
        Kind::Text,
        "the outcomes from left to right; between two may stand the time since `sweep` at which the second begins, \
         or a range",
    )],
    named: &[],
    help: "States the whole bar of the `compare` line above it. Only `check` tests it.",
    example: "expect outcomes safe 125ms..126ms lost safe",
    lab: Lab::Skips,
    build: expect_outcomes,
    ..SWEEP
};

fn expect_outcomes(args: &mut Args<'_>) -> BuildResult {
    declared_sweep(args)?;
    let mut stretches = Vec::new();
    let mut begins = None;
    while let Some((word, at)) = args.text_at("outcome") {
        let word = keyword(&word);
        let is_between_outcomes = begins.is_none() && !stretches.is_empty() && args.has("outcome");
        if let Some(outcome) = OUTCOMES.iter().find(|outcome| **outcome == word) {
            stretches.push((begins.take().unwrap_or(0..=u64::MAX), *outcome));
        } else if let Some(range) = time_range(&word).filter(|_| is_between_outcomes) {
            begins = Some(range);
        } else {
            let expected = format!("expected one of {}, or between two of them a time or a range", choices(OUTCOMES));
            return Err(StoryError::quoting(Code::BadValue, at, &word, expected));
        }
    }
    Ok(SweepCommand::Expect(stretches).into())
}

/// `5ms`, `5ms..6ms` or `5ms..`.
fn time_range(text: &str) -> Option<RangeInclusive<u64>> {
    let (from, to) = text.split_once("..").unwrap_or((text, text));
    Some(duration(from)?..=if to.is_empty() { u64::MAX } else { duration(to)? })
}

impl From<SweepCommand> for Command {
    fn from(command: SweepCommand) -> Command {
        Command::Sweep(Box::new(command))
    }
}
