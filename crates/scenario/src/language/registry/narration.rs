//! The commands that say how the page presents a story: where it begins, its captions, where playback stops for each,
//! and its pace.

use super::arguments::run_duration;
use crate::language::command::{Command, Group, Lab, Pace};
use crate::language::error::{Code, StoryError};
use crate::language::layer::LAYERS;
use crate::language::menu::Menu;
use crate::language::sign::Focus;
use crate::language::spec::{Args, BuildResult, Extra, Spec, optional, repeated, required};
use crate::language::value::{Kind, Value};

pub static COMMANDS: &[Spec] = &[BEGIN, SAY, FOCUS, DRAW, SHOW_UNTIL, SHOW_FOR, PACE, LABEL];

const BEGIN: Spec = Spec {
    name: "begin",
    group: Group::Narration,
    positional: &[],
    named: &[],
    extra: Extra::Nothing,
    example: "begin",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: begin,
};

/// Marks the set-up as ended. Fails if an earlier `begin` has done so.
fn begin(args: &mut Args<'_>) -> BuildResult {
    if std::mem::replace(&mut args.declared.begun, true) {
        return Err(StoryError::new(Code::NotPossible, args.at, "begin again", "a story has only one begin"));
    }
    Ok(Command::Begin)
}

const SAY: Spec = Spec {
    name: "say",
    group: Group::Narration,
    positional: &[
        required("id", Kind::Name, ""),
        required("headline", Kind::Text, "argument-say-headline"),
        optional("text", Kind::Text, "argument-say-text"),
    ],
    named: &[],
    extra: Extra::Nothing,
    example: "say elected \"Broker 2 is now the leader.\"",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: say,
};

fn say(args: &mut Args<'_>) -> BuildResult {
    let (id, at) = args.required_text_at("id");
    if !args.declared.captions.insert(id.clone()) {
        return Err(StoryError::new(Code::NameTaken, at, id, "another caption has this id"));
    }
    Ok(Command::Say { id, headline: args.required_text("headline"), text: args.text("text").unwrap_or_default() })
}

const FOCUS: Spec = Spec {
    name: "focus",
    group: Group::Narration,
    positional: &[repeated("target", Kind::Focus, "")],
    named: &[],
    extra: Extra::Nothing,
    example: "focus b2 orders-0@1 isr epochs",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: focus,
};

fn require_caption(args: &Args<'_>, command: &str) -> Result<(), StoryError> {
    if args.declared.captions.is_empty() {
        return Err(StoryError::new(Code::NotPossible, args.at, format!("use {command}"), "no `say` comes before it"));
    }
    Ok(())
}

fn focus(args: &mut Args<'_>) -> BuildResult {
    require_caption(args, "focus")?;
    // An entity is a process, topic, partition, group or record. A sign is another element of the picture, such as the
    // ISR.
    let mut focus = Focus::default();
    while let Some((value, _)) = args.take("target") {
        match value {
            Value::Text(entity) => focus.add(entity),
            Value::Sign(sign) => focus.signs.push(sign),
            _ => unreachable!("it was parsed as an entity or a sign"),
        }
    }
    Ok(Command::Focus(focus))
}

const DRAW: Spec = Spec {
    name: "draw",
    group: Group::Narration,
    positional: &[repeated("layer", Kind::Word(LAYERS), "")],
    named: &[],
    extra: Extra::Nothing,
    example: "draw offsets producer",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: |args| Ok(Command::Draw(std::iter::from_fn(|| args.text("layer")).collect())),
};

const SHOW_UNTIL: Spec = Spec {
    name: "show until",
    group: Group::Narration,
    positional: &[required("subject", Kind::Subject, "")],
    named: &[],
    extra: Extra::Facts,
    example: "show until b2.orders-0 role=leader",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: |args| {
        require_caption(args, "show until")?;
        Ok(Command::ShowUntil(args.condition()?))
    },
};

const SHOW_FOR: Spec = Spec {
    name: "show for",
    group: Group::Narration,
    positional: &[required("time", Kind::Duration, "")],
    named: &[],
    extra: Extra::Nothing,
    example: "show for 150us",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: |args| {
        require_caption(args, "show for")?;
        Ok(Command::ShowFor(run_duration(args, "time")?))
    },
};

const PACE: Spec = Spec {
    name: "pace",
    group: Group::Narration,
    positional: &[required("pace", Kind::Word(&["event", "steady"]), "")],
    named: &[optional("per-second", Kind::Duration, "argument-pace-per-second")],
    extra: Extra::Nothing,
    example: "pace steady per-second=5ms",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: pace,
};

fn pace(args: &mut Args<'_>) -> BuildResult {
    const DEFAULT_MICROS_PER_SECOND: u64 = 1_000_000;
    let rate = args.take("per-second");
    match (args.required_text("pace").as_str(), rate) {
        ("steady", rate) => Ok(Command::Pace(Pace::Steady(match rate {
            Some((Value::Duration(micros), _)) => micros.max(1),
            _ => DEFAULT_MICROS_PER_SECOND,
        }))),
        (_, None) => Ok(Command::Pace(Pace::Event)),
        (_, Some((_, at))) => {
            Err(StoryError::new(Code::UnknownKey, at, "per-second", "event pace has no rate; steady pace has one"))
        }
    }
}

const LABEL: Spec = Spec {
    name: "label",
    group: Group::Narration,
    positional: &[required("name", Kind::NewLabel, "")],
    named: &[],
    extra: Extra::Nothing,
    example: "label crashed",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: label,
};

fn label(args: &mut Args<'_>) -> BuildResult {
    let name = args.required_text("name");
    args.declared.labels.insert(name.clone());
    Ok(Command::Label(name))
}
