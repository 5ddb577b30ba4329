//! Says why a try at a challenge has missed a part of its goal. The sentences are those of *Why*: the course names the
//! questions that belong to each part. A challenge of the user's own gets the narration of the last move instead.
//! Before them stands the move that was the mistake, if replays have found it.

use serde::{Deserialize, Serialize};
use view::session::SessionView;
use view::session::lesson::{self, GoalState, Mistake};
use view::timeline::Place;
use view::why::Question;

use crate::label::Wording;
use crate::narration::{self, Audience};
use crate::why::{self, Step};
use crate::{Arg, Message};

/// Each question gives at most so many steps of its answer, unless it names another number.
const MAX_STEPS: usize = 2;

/// First steps of an answer that say nothing about the goal.
const PREAMBLES: [&str; 2] = ["why-none-refused", "why-does-not-act-yet"];
/// Later steps that only lead from a fact to its cause, or say which message or timer comes next.
const DETAILS: &[&str] = &[
    "why-on-its-way",
    "why-request-not-arrived",
    "why-response-not-arrived",
    "why-asked",
    "why-received",
    "why-waits-in-socket",
    "why-behind",
    "why-gives-up",
    "why-tries-again",
    "why-next-heartbeat",
    "why-next-registration",
    "why-session-ends",
    "why-leads-until",
    "why-asks-for-metadata",
    "why-kept-with",
    "why-fetch-parked",
    "why-metadata-behind",
    "why-fenced",
    "why-fenced-after-silence",
    "why-fenced-on-shutdown",
    "why-fenced-since-registration",
    "why-backs-off",
    "why-state-then",
    "why-never-fetched-in-epoch",
    "why-not-elected-fenced",
];

/// An entry of a level's `why` in `crates/scenario/course.json`. It has the fields of a `Question` besides these.
#[derive(Deserialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(optional_fields))]
pub struct GoalQuestion {
    /// That of a `Question`. `unmade` asks instead which move is missing for the part.
    pub kind: String,
    /// The moves that `unmade` is about. Default: all.
    pub lines: Option<Vec<String>>,
    /// How many steps of the answer are told.
    pub steps: Option<usize>,
    /// A question about one of its records may leave out the number `n`, and then means the newest one sent.
    pub producer: Option<String>,
    /// The answer about a record begins with the leader that wrote it, which matters where timing does.
    pub with_writer: Option<bool>,
    /// Says who leads without the terms that later chapters teach, such as the epoch.
    pub is_plain: Option<bool>,
    /// Keeps to what the answer says about this broker.
    pub about: Option<i64>,
    /// Asks it during the challenge's ending, and not where the try ends.
    pub during: Option<Phase>,
    /// The same entry read as a `Question`, if it is a complete one.
    #[serde(skip)]
    #[cfg_attr(feature = "typescript", ts(skip))]
    pub question: Option<Question>,
}

/// So many seconds after a caption.
#[derive(Deserialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Phase {
    pub caption: String,
    pub seconds: u32,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Reason {
    /// The index of the part of the goal.
    pub goal: usize,
    #[cfg_attr(feature = "typescript", ts(type = "import('./view').Mistake | null"))]
    pub mistake: Option<Mistake>,
    pub sentences: Vec<ReasonSentence>,
    /// The question whose whole answer *Why* can show, and the place that it is about.
    #[cfg_attr(feature = "typescript", ts(type = "import('./view').Question | null"))]
    pub question: Option<Question>,
    #[cfg_attr(feature = "typescript", ts(type = "import('./view').Place"))]
    pub place: Place,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum ReasonSentence {
    Message(Message),
    Label(Wording),
    /// The move with this index is missing.
    Unmade(usize),
}

/// `questions_for` gives the questions for the part of the goal with an index. `None` if every part holds.
pub fn reason(view: &mut SessionView, at: Place, questions_for: &dyn Fn(usize) -> Vec<GoalQuestion>) -> Option<Reason> {
    view.seek(at.position);
    let parts = lesson::verdict(view)?.parts;
    let first = |state| parts.iter().position(|part| *part == state);
    let goal = first(GoalState::Broken).or(first(GoalState::Open))?;
    let questions = questions_for(goal);
    let place = place_of(view, at, questions.first().and_then(|first| first.during.as_ref()));
    let mistake = lesson::mistake_at(view, at.position);
    let mut reason = Reason { goal, mistake, sentences: Vec::new(), question: None, place };
    for wanted in &questions {
        if wanted.kind == "unmade" {
            reason.sentences.extend(missing_move(view, place, wanted));
            continue;
        }
        let Some(question) = wanted.question.clone().or_else(|| about_newest_record(view, place, wanted)) else {
            return Some(Reason { sentences: vec![ReasonSentence::Label(label!("course.nothingSent"))], ..reason });
        };
        view.seek(place.position);
        let answer = why::ask_uncondensed(view, &question);
        let said = summary(&answer.chain, wanted);
        if said.is_empty() {
            continue;
        }
        // The answer about a record calls it "it", so the question is needed too.
        if matches!(question, Question::Loss { .. }) {
            reason.sentences.push(ReasonSentence::Message(answer.title));
        }
        reason.sentences.extend(said);
        reason.question = Some(question);
    }
    if reason.sentences.is_empty() && reason.mistake.as_ref().is_none_or(|mistake| mistake.rule.is_none()) {
        reason.sentences = narration_at(view, at);
    }
    Some(reason)
}

/// The place of a question about a phase of the challenge's ending, unless the run has not come so far.
fn place_of(view: &mut SessionView, at: Place, phase: Option<&Phase>) -> Place {
    let Some(phase) = phase else { return at };
    let caption = view.timeline(0).captions.into_iter().find(|caption| caption.id == phase.caption);
    let time = caption.map(|caption| caption.time + i64::from(phase.seconds) * 1_000_000);
    time.filter(|time| *time < at.time).map_or(at, |time| Place { position: view.position_at(time).position, time })
}

/// `None` if the learner has sent no record.
fn about_newest_record(view: &mut SessionView, place: Place, wanted: &GoalQuestion) -> Option<Question> {
    let producer = wanted.producer.clone()?;
    let begin = view.session().begin().position;
    let mut sent_at = |position| {
        view.seek(position);
        let world = view.session().history().world();
        let sender = world.cluster.client_named(&producer).and_then(|client| world.truth.senders.get(&client));
        sender.map_or(0, |sender| sender.records.len() as u32)
    };
    let n = Some(sent_at(place.position)).filter(|sent| *sent > sent_at(begin))? - 1;
    Some(if wanted.kind == "loss" { Question::Loss { producer, n } } else { Question::Acknowledgement { producer, n } })
}

/// The first step of an answer, and then those that are no detail and are about the wanted broker.
fn summary(chain: &[Step], wanted: &GoalQuestion) -> Vec<ReasonSentence> {
    let mut messages = Vec::new();
    collect_messages(chain, &mut messages);
    messages
        .retain(|it| !PREAMBLES.contains(&&*it.id) && (wanted.with_writer == Some(true) || it.id != "why-stored-by"));
    let is_about = |message: &Message, broker: i64| {
        message.arg("broker") == Some(&Arg::Number(broker)) || message.text_arg("node") == Some(&format!("b{broker}"))
    };
    let is_told =
        |message: &Message| !DETAILS.contains(&&*message.id) && wanted.about.is_none_or(|it| is_about(message, it));
    let told = messages.into_iter().enumerate().filter(|(index, message)| *index == 0 || is_told(message));
    let sentence = |(_, message): (usize, &Message)| match plainly(message).filter(|_| wanted.is_plain == Some(true)) {
        Some(label) => ReasonSentence::Label(label),
        None => ReasonSentence::Message(message.clone()),
    };
    told.take(wanted.steps.unwrap_or(MAX_STEPS)).map(sentence).collect()
}

fn plainly(message: &Message) -> Option<Wording> {
    let (partition, broker) = (message.arg("partition"), message.arg("broker"));
    match &*message.id {
        "why-leads" => Some(label!("course.leads", broker, partition)),
        "why-not-elected-eligible" => Some(label!("course.notItsTurn", broker)),
        "why-no-leader" | "why-no-candidates" => Some(label!("course.nobodyLeads", partition)),
        _ => None,
    }
}

/// The messages of a chain and its branches, in order. A step of several sentences gives each by itself.
fn collect_messages<'a>(chain: &'a [Step], all: &mut Vec<&'a Message>) {
    for Step { message, branches } in chain {
        match message.arg("all").filter(|_| message.id == "sentences") {
            Some(Arg::List(parts)) => {
                all.extend(parts.iter().filter_map(|part| if let Arg::Message(it) = part { Some(it) } else { None }));
            }
            _ => all.push(message),
        }
        branches.iter().for_each(|branch| collect_messages(branch, all));
    }
}

/// The first of the wanted moves that was not made.
fn missing_move(view: &mut SessionView, place: Place, wanted: &GoalQuestion) -> Option<ReasonSentence> {
    let moves = lesson::challenge(view)?.moves;
    let is_wanted = |line: &String| wanted.lines.as_ref().is_none_or(|lines| lines.contains(line));
    let mut acts = view.timeline(0).acts;
    acts.retain(|act| act.is_user_action && act.position <= place.position && is_wanted(&act.line));
    let is_missing = |line| is_wanted(line) && acts.iter().all(|act| act.line != *line);
    moves.iter().position(|it| is_missing(&it.line)).map(ReasonSentence::Unmade)
}

fn narration_at(view: &mut SessionView, at: Place) -> Vec<ReasonSentence> {
    view.seek(at.position);
    let Some(mut narration) = narration::narrate(view, Audience::Page) else {
        return vec![ReasonSentence::Label(label!("course.moveCount", moves = 0))];
    };
    let newest_changes = narration.changes.split_off(narration.changes.len().saturating_sub(2));
    narration.headline.into_iter().chain(newest_changes).map(ReasonSentence::Message).collect()
}
