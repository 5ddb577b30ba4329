//! Proposes the marks of a figure: the story's own captions, and the run's turning points.

use replication::base::sort::sort_by_key;
use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use scenario::runner::Mark;
use serde::Serialize;
use view::session::SessionView;

use super::set_up_length;
use super::voice::opening;
use crate::Message;
use crate::narration::claim::Statement;
use crate::narration::turning_points::{TurningPoint, other_moments, stretches, turning_points};

/// How many acts get marks, before and after the position on screen.
const ACTS_BEFORE: usize = 60;
const ACTS_AFTER: usize = 20;

/// A place in a run, with the caption that is proposed for it.
#[derive(Serialize, Clone, PartialEq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FigureMark {
    pub position: u64,
    pub time: i64,
    /// For its `say` line.
    pub id: String,
    /// Stays the same when the run goes on or branches later, even if the mark moves.
    pub key: String,
    /// Empty for a caption of the story, which the timeline has under `id`.
    pub headline: Vec<Message>,
    pub text: Vec<Message>,
    /// As a key has them: the names of the headline's sentences, and then those of all that the page says there.
    pub names: [Vec<String>; 2],
    /// A fault is in force, or another problem is open.
    pub is_troubled: bool,
    /// It is no turning point, and only offered as the place for a caption that a writer has typed.
    pub is_spare: bool,
}

/// The marks of the acts from the one in force at the position `from`, and up to the position `end`, in order. `now` is
/// the position on screen. The acts whose line is among `typed_for` get spare marks too.
pub fn marks(view: &mut SessionView, from: u64, now: u64, end: u64, typed_for: &[&str]) -> Vec<FigureMark> {
    let session = view.session().clone();
    let (lines, begin) = (session.executed(), session.begin().time);
    let (set_up, played) = lines.split_at(set_up_length(lines));
    let start = set_up.last().map_or(session.begin(), |last| last.to);
    // The ending of a challenge plays lines that a figure does not have.
    let finish = played.iter().find(|it| matches!(it.line.command, Command::Finish));
    let end = end.min(finish.map_or(session.history().end(), |it| it.from.position)).max(start.position);
    // A story cannot say anything in the middle of a line.
    let surrounding = |position| session.acts().find(|it| it.from.position < position && position < it.to.position);
    let now = now.clamp(start.position, end);
    let now = surrounding(now).map_or(now, |act| act.to.position);
    let new_mark = |at: Mark, id: &str, key: String| {
        let time = at.time as i64 - begin as i64;
        FigureMark { position: at.position, time, id: id.into(), key, ..FigureMark::default() }
    };

    let mut all: Vec<FigureMark> = Vec::new();
    for caption in session.captions().iter().skip(usize::from(is_free_play(&session))) {
        let at = caption.stop.unwrap_or(caption.at);
        if (start.position..=end).contains(&at.position) && surrounding(at.position).is_none() {
            let mark = new_mark(at, &caption.id, format!("say {}", caption.id));
            all.retain(|earlier| (earlier.position, earlier.time) != (mark.position, mark.time));
            all.push(mark);
        }
    }
    if all.is_empty() {
        let first_act = played.iter().find(|it| it.line.group.acts());
        let at = first_act.map(|it| it.from).filter(|at| at.position <= end).unwrap_or(start);
        view.seek(at.position);
        let (headline, text) = opening(&view.session().history().world().cluster);
        all.push(FigureMark { headline, text, ..new_mark(at, "start", "start".into()) });
    }

    let mut acts = stretches(&session, end);
    acts.retain(|it| it.line >= set_up.len() && it.until >= from);
    let past = acts.partition_point(|it| it.from.position < now);
    let acts = &acts[past.saturating_sub(ACTS_BEFORE)..acts.len().min(past + ACTS_AFTER)];
    let points = turning_points(view, acts, now);
    let typed = acts.iter().filter(|it| typed_for.contains(&&*lines[it.line].line.text));
    let mut spare = Vec::from_iter(typed.flat_map(|it| other_moments(view, it)));
    // A turning point stands for the moments at which the page has its sentences.
    let stands_for = |point: &TurningPoint, moment: &TurningPoint| {
        point.act == moment.act && moment.headline.last().is_some_and(|it| point.headline.contains(it))
    };
    spare.retain(|moment| !points.iter().any(|point| stands_for(point, moment)));

    for (index, point) in points.iter().chain(&spare).enumerate() {
        let TurningPoint { at, act, is_troubled, .. } = *point;
        if surrounding(at.position).is_some() || all.iter().any(|it| it.position == at.position) {
            continue;
        }
        let names = [&point.headline, &point.background].map(|it| Vec::from_iter(it.iter().map(name_of)));
        let name = &names[0][0];
        let id = unused(name, &|id| all.iter().any(|it| it.id == id));
        let line = session.act_from(act.position).map_or("", |act| &act.line.text);
        let key = unused(&format!("{} {line} {name}", act.time), &|key| all.iter().any(|it| it.key == key));
        let (headline, text, is_spare) = (point.headline_messages(), point.text.clone(), index >= points.len());
        all.push(FigureMark { headline, text, names, is_troubled, is_spare, ..new_mark(at, &id, key) });
    }
    sort_by_key(&mut all, |mark| (mark.position, mark.time));
    all
}

/// A word or two for a sentence, such as `record-lost`.
fn name_of(statement: &Statement) -> String {
    let id = &*statement.message.id;
    id.split_once('-').map_or(id, |(_, name)| name).into()
}

/// The first of `name`, `name-2`, `name-3`, … that is not taken.
fn unused(name: &str, is_taken: &dyn Fn(&str) -> bool) -> String {
    let (mut found, mut number) = (name.to_string(), 1);
    while is_taken(&found) {
        number += 1;
        found = format!("{name}-{number}");
    }
    found
}
