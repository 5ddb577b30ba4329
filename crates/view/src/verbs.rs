//! A story with verbs as plain data for the page: its texts and choices, and the runs that its presses lead to.
//! `scenario::verbs` has the terms.

use std::rc::Rc;

use kafka_tools::TOOLS;
use scenario::language::token::tokens;
use scenario::language::verb::{ChoiceOption, VerbCommand};
use scenario::story::Story;
use scenario::verbs::Verbs;
use scenario::verbs::walk::{Run, Walk};
use serde::Serialize;

use crate::session::SessionView;
use crate::story::hash::story_hash;
use crate::story::outline::{CLOSING_ID, DESIGN_ID};
use crate::story::{StoryError, story_error};

#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct VerbOutline {
    /// Each label is a headline.
    pub verbs: Vec<VerbText>,
    pub choices: Vec<ChoiceView>,
    /// Of the `when` lines.
    pub captions: Vec<VerbText>,
    pub design: Option<DesignView>,
}

/// It has the fields of a caption, and is translated like one.
#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct VerbText {
    pub id: String,
    pub headline: String,
    pub text: String,
}

#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ChoiceView {
    pub options: Vec<OptionView>,
    /// The index of the option that the story is written with.
    pub written: usize,
}

#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OptionView {
    /// The headline is the name of the choice, and the text that of the option.
    pub label: VerbText,
    pub cost: u32,
}

#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DesignView {
    pub task: VerbText,
    pub closing: VerbText,
    pub budget: u32,
    /// The most presses in one attack.
    pub presses: usize,
    /// The same for all stories that pose this challenge, whatever their wording and the options they are written with.
    pub hash: String,
}

/// The story with one option of each choice, after one sequence of presses.
#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct VerbRun {
    pub options: Vec<usize>,
    /// The indices of the verbs.
    pub presses: Vec<usize>,
    /// The position before the last press.
    pub from: u64,
    /// If a design has failed here: the index of the caption that says so, and the run as a story.
    pub attack: Option<(usize, String)>,
    /// The design has failed only in the wait after the last press.
    pub fails_later: bool,
    /// The indices of the choices in which one other option, within the budget, stops the attack.
    pub blamed: Vec<usize>,
}

fn read(text: &str) -> Result<Option<Verbs>, StoryError> {
    Story::parse(text, TOOLS).and_then(|story| Verbs::of(&story)).map_err(|error| story_error(&error))
}

fn text_of(id: &str, headline: &str, text: &str) -> VerbText {
    VerbText { id: id.into(), headline: headline.into(), text: text.into() }
}

fn challenge_hash(story: &Verbs) -> String {
    let without_wording = |line: &str| {
        let mut words = tokens(1, line).unwrap_or_default();
        // A value that an option has replaced is in quotes.
        words.iter_mut().for_each(|word| word.quoted = true);
        let labels = match words.first().map(|word| word.text.as_str()) {
            Some("verb") => 1..2,
            Some("option" | "design") => 1..3,
            Some("when") => 2..4,
            _ => 0..0,
        };
        let kept = words.iter().enumerate().filter(|(index, word)| match &word.key {
            Some(key) => key != "closing",
            None => !labels.contains(index),
        });
        Vec::from_iter(kept.map(|(_, word)| word.written())).join(" ")
    };
    let with_first_options = story.text(&vec![0; story.choices.len()]);
    story_hash(&Vec::from_iter(with_first_options.lines().map(without_wording)).join("\n"))
}

/// `None` if the story has no verbs.
pub fn outline(text: &str) -> Result<Option<VerbOutline>, StoryError> {
    let Some(story) = read(text)? else { return Ok(None) };
    let option = |it: &ChoiceOption| OptionView { label: text_of(&it.id, &it.choice, &it.label), cost: it.cost };
    let mut outline = VerbOutline { verbs: Vec::new(), choices: Vec::new(), captions: Vec::new(), design: None };
    for (options, &written) in story.choices.iter().zip(&story.written) {
        outline.choices.push(ChoiceView { options: options.iter().map(option).collect(), written });
    }
    for command in story.commands() {
        match command {
            VerbCommand::Verb(verb) => outline.verbs.push(text_of(&verb.id, &verb.label, "")),
            VerbCommand::When(when) => outline.captions.push(text_of(&when.id, &when.headline, &when.text)),
            VerbCommand::Design(design) => {
                outline.design = Some(DesignView {
                    task: text_of(DESIGN_ID, &design.task, &design.text),
                    closing: text_of(CLOSING_ID, &design.closing, ""),
                    budget: design.budget,
                    presses: design.presses,
                    hash: challenge_hash(&story),
                });
            }
            VerbCommand::Option(_) => {}
        }
    }
    Ok(Some(outline))
}

/// The story, written with these options, and without what follows its verbs.
pub fn with_options(text: &str, options: &[usize]) -> Result<String, StoryError> {
    Ok(read(text)?.map_or_else(|| text.into(), |story| story.text(options)))
}

/// The runs of a figure with all its options, or those of a design as it is written.
#[derive(Debug)]
pub struct WalkView {
    walk: Walk,
    latest: Option<Rc<Run>>,
}

impl WalkView {
    /// `None` if the story has no verbs.
    pub fn start(text: &str) -> Result<Option<WalkView>, StoryError> {
        Ok(read(text)?.map(|story| {
            let combinations = if story.design.is_some() { vec![story.written.clone()] } else { story.combinations() };
            WalkView { walk: Walk::new(story, combinations), latest: None }
        }))
    }

    /// Plays the next run; `None` after the last.
    pub fn advance(&mut self) -> Result<Option<VerbRun>, StoryError> {
        self.latest = self.walk.advance().map_err(|error| story_error(&error))?;
        Ok(self.latest.as_deref().map(|run| VerbRun {
            options: run.combination.clone(),
            presses: run.presses.clone(),
            from: run.from,
            attack: run.attack.clone(),
            fails_later: run.fails_later,
            blamed: if run.attack.is_some() { self.walk.blamed_choices(run) } else { Vec::new() },
        }))
    }

    /// The run that `advance` has last returned.
    pub fn session(&self) -> Option<SessionView> {
        self.latest.as_ref().map(|run| SessionView::of(run.session.clone()))
    }
}

/// The index of the first `when` line that holds at the current position.
pub fn when_now(view: &SessionView) -> Option<usize> {
    scenario::verbs::when_now(view.session())
}
