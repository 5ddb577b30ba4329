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
    positional: &[required("label", Kind::Text, "argument-sweep-label")],
    named: &[
        required("over", Kind::Duration, "argument-sweep-over"),
        optional("at", Kind::Duration, "argument-sweep-at"),
        optional("show", Kind::Word(&["act", "end"]), "argument-sweep-show"),
    ],
    extra: Extra::Nothing,
    example: "sweep \"The leader dies\" over=700ms",
    menu: Menu::NONE,
    lab: Lab::Rejects("simulated times have no equivalent in real processes"),
    build: sweep,
};

fn sweep(args: &mut Args<'_>) -> BuildResult {
    if !args.declared.begun || args.declared.sweep.is_some() || args.declared.lesson.challenge.is_some() {
        return Err(misplaced(
            args,
            "a story can have only one sweep, which must come after `begin`; a challenge cannot have one",
        ));
    }
    if !args.declared.verb_lines.is_empty() {
        return Err(misplaced(args, "a story with verbs cannot have a sweep"));
    }
    args.declared.sweep = Some(DeclaredSweep::default());
    let over = run_duration(args, "over")?;
    let at = args.duration("at").unwrap_or(over / 2);
    if over == 0 || at > over {
        let found = format!("at={} with over={}", print_duration(at), print_duration(over));
        return Err(StoryError::new(
            Code::OutOfBounds,
            args.at,
            found,
            "over= must be greater than 0, and at= must not exceed over=",
        ));
    }
    let shows_end = args.text("show").as_deref() == Some("end");
    Ok(SweepCommand::Window(Window { label: args.required_text("label"), over, at, shows_end }).into())
}

fn declared_sweep<'a>(args: &'a mut Args<'_>) -> Result<&'a mut DeclaredSweep, StoryError> {
    let error = misplaced(args, "it belongs after a `sweep` line");
    args.declared.sweep.as_mut().ok_or(error)
}

/// The settings whose values a variant of a story can replace.
pub(super) const REPLACED_SETTINGS: Extra = Extra::Settings(&[
    TopicConfig::SETTINGS,
    BrokerConfig::SETTINGS,
    ControllerConfig::SETTINGS,
    ProducerConfig::SETTINGS,
    ConsumerConfig::SETTINGS,
]);

/// The line's settings, with its named arguments that have not been taken yet.
pub(super) fn replaced_settings(args: &mut Args<'_>) -> Result<Vec<(String, String)>, StoryError> {
    let mut settings = args.extra_pairs();
    for arg in args.command.named {
        settings.extend(args.text(arg.name).map(|value| (arg.name.to_string(), value)));
    }
    if settings.is_empty() {
        let expected = "name a setting, such as acks=all";
        return Err(StoryError::new(Code::MissingArgument, args.at, args.command.name, expected));
    }
    Ok(settings)
}

const COMPARE: Spec = Spec {
    name: "compare",
    positional: &[optional("label", Kind::Text, "argument-compare-label")],
    named: &[
        optional("assignment", Kind::Text, "argument-compare-assignment"),
        optional("replication-factor", Kind::Text, "argument-compare-replication-factor"),
    ],
    extra: REPLACED_SETTINGS,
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
    let settings = replaced_settings(args)?;
    let written = Vec::from_iter(settings.iter().map(|(key, value)| format!("{key}={value}"))).join(" ");
    Ok(SweepCommand::Compare { label: args.text("label").unwrap_or(written), settings }.into())
}

const MARK: Spec = Spec {
    name: "mark",
    positional: &[
        required("text", Kind::Text, "argument-mark-text"),
        required("condition", Kind::Text, "argument-mark-condition"),
    ],
    named: &[],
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
    positional: &[repeated("outcome", Kind::Text, "argument-expect-outcomes-outcome")],
    named: &[],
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
            let expected =
                format!("expected one of {}, or a time or time range between two of them", choices(OUTCOMES));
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
