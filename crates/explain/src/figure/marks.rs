//! Proposes the marks of a figure: the story's own captions, and each place where the narration has something new to say.

use replication::base::sort::sort_by_key;
use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use scenario::runner::{ExecutedLine, Mark};
use serde::Serialize;
use view::session::SessionView;
use view::steady::{is_record_traffic, live_sender};
use view::timeline::incidental::is_incidental;

use super::set_up_length;
use super::standing::with_tally;
use super::voice::{narration_at, opening};
use crate::Message;
use crate::narration::Narration;
use crate::narration::claim::{Claim, Partition, Record, Traffic};

/// How many acts get marks, before and after the position on screen.
const ACTS_BEFORE: usize = 60;
const ACTS_AFTER: usize = 20;
/// After one act, the narration is read at so many changes of the cluster, and so many stations of records.
const CHANGES: usize = 24;
const STATIONS: usize = 12;
/// The least weights of those moments.
const CHANGE_WEIGHT: u8 = 3;
const STATION_WEIGHT: u8 = 5;
/// Steady sending shows what a change has led to after about this time (µs).
const AFTERMATH: u64 = 2_000_000;
/// A caption that gets another fact within this time (µs) was not complete yet.
const BRIEF: u64 = 10_000;

/// A place in a run, with the caption that is proposed for it.
#[derive(Serialize, Clone, PartialEq, Debug)]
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
}

/// A mark whose caption tells of an act.
struct Narrated {
    at: Mark,
    /// Where the act began.
    act: Mark,
    narration: Narration,
}

/// The marks up to the position `end`, in order. The last one that is not after `now` has the logs and the tally of
/// `now`, unless a caption of the story applies there.
pub fn marks(view: &mut SessionView, now: u64, end: u64) -> Vec<FigureMark> {
    let session = view.session().clone();
    let (lines, begin) = (session.executed(), session.begin().time);
    let first = set_up_length(lines);
    let start = lines[..first].last().map_or(session.begin(), |last| last.to);
    let mut acts = Vec::from_iter((first..lines.len()).filter(|index| lines[*index].line.group.acts()));
    // The ending of a challenge plays lines that a figure does not have.
    let finish = acts.iter().map(|index| &lines[*index]).find(|it| matches!(it.line.command, Command::Finish));
    let end = end.min(finish.map_or(session.history().end(), |it| it.from.position)).max(start.position);
    // A story cannot say anything in the middle of a line.
    let surrounding = |position| session.acts().find(|it| it.from.position < position && position < it.to.position);
    let now = now.clamp(start.position, end);
    let now = surrounding(now).map_or(now, |act| act.to.position);
    let new_mark = |at: Mark, id: &str, key: String, (headline, text)| {
        let time = at.time as i64 - begin as i64;
        FigureMark { position: at.position, time, id: id.into(), key, headline, text }
    };

    let mut all: Vec<FigureMark> = Vec::new();
    for caption in session.captions().iter().skip(usize::from(is_free_play(&session))) {
        let at = caption.stop.unwrap_or(caption.at);
        if (start.position..=end).contains(&at.position) && surrounding(at.position).is_none() {
            let mark = new_mark(at, &caption.id, format!("say {}", caption.id), Default::default());
            all.retain(|earlier| (earlier.position, earlier.time) != (mark.position, mark.time));
            all.push(mark);
        }
    }
    if all.is_empty() {
        let at = acts.first().map(|index| lines[*index].from).filter(|at| at.position <= end).unwrap_or(start);
        view.seek(at.position);
        all.push(new_mark(at, "start", "start".into(), opening(&view.session().history().world().cluster)));
    }

    acts.retain(|index| lines[*index].to.position <= end && !is_incidental(lines, *index));
    let past = acts.partition_point(|index| lines[*index].from.position < now);
    let mut narrated = Vec::new();
    for number in past.saturating_sub(ACTS_BEFORE)..acts.len().min(past + ACTS_AFTER) {
        // The next press may begin with lines that only prepare its act.
        let next_press = acts.get(number + 1).and_then(|next| {
            let mut between = lines[acts[number] + 1..=*next].iter();
            between.find(|it| it.line.group.acts() && it.from.time == lines[*next].from.time)
        });
        let until = next_press.map_or(end, |next| next.from.position);
        narrate_act(view, &lines[acts[number]], until, &mut narrated);
    }
    let act = acts[..past].last().map(|index| lines[*index].from);
    narrated.retain(|it| surrounding(it.at.position).is_none());
    if let Some(act) = act {
        reach(view, now, act, &mut narrated);
    }

    for Narrated { at, act, narration } in narrated {
        if all.iter().any(|it| it.position == at.position) {
            continue;
        }
        let name = name_of(&narration).to_string();
        let id = unused(&name, &|id| all.iter().any(|it| it.id == id));
        let line = session.act_from(act.position).map_or("", |act| &act.line.text);
        let key = unused(&format!("{} {line} {name}", act.time), &|key| all.iter().any(|it| it.key == key));
        all.push(new_mark(at, &id, key, (narration.caption.headline, narration.caption.text)));
    }
    sort_by_key(&mut all, |mark| (mark.position, mark.time));
    all
}

/// Adds the marks between an act and the position `until`.
fn narrate_act(view: &mut SessionView, act: &ExecutedLine, until: u64, all: &mut Vec<Narrated>) {
    view.seek(act.to.position);
    let is_steady = live_sender(view.session()).is_some();
    let sends = matches!(act.line.command, Command::Produce(_) | Command::Rate { .. });
    for position in samples(view, act.to, until, is_steady) {
        let Some(narration) = narration_at(view, position) else { continue };
        let time = view.session().history().world().cluster.now.0;
        let next = Narrated { at: Mark { position, time }, act: act.from, narration };
        // Steady sending shows nothing at the instant at which it starts or changes.
        let is_taking_effect = is_steady && sends && time <= act.from.time + AFTERMATH;
        match all.last_mut() {
            Some(last) if says_the_same(&last.narration, &next.narration) => {
                if is_taking_effect && last.act == next.act {
                    last.at = next.at;
                }
            }
            Some(last) if is_superseded(last, &next, is_steady) => *last = next,
            _ => all.push(next),
        }
    }
}

/// The ascending positions at which the narration of an act may change.
fn samples(view: &mut SessionView, from: Mark, until: u64, is_steady: bool) -> Vec<u64> {
    let (mut changes, mut positions) = (Vec::new(), vec![from.position]);
    let moments = view.session().history().track().moments_from(from.position + 1);
    for moment in moments.take_while(|moment| moment.position <= until) {
        let weight = moment.kind.weight();
        if !is_record_traffic(moment.kind) {
            changes.extend((weight >= CHANGE_WEIGHT).then_some(moment));
        } else if !is_steady && weight >= STATION_WEIGHT && positions.len() <= STATIONS {
            positions.push(moment.position);
        }
    }
    changes.dedup_by_key(|moment| moment.position);
    // Of too many changes, the weightiest and the last count.
    let last = changes.last().copied();
    sort_by_key(&mut changes, |moment| (u8::MAX - moment.kind.weight(), moment.position));
    positions.extend(changes.iter().take(CHANGES).chain(&last).map(|moment| moment.position));
    if is_steady {
        let begin = view.session().begin().time;
        for time in [from.time, last.map_or(from.time, |last| last.at.0)] {
            positions.push(view.position_at((time + AFTERMATH - begin) as i64).position.min(until));
        }
    }
    sort_by_key(&mut positions, |position| *position);
    positions.dedup();
    positions
}

fn says_the_same(one: &Narration, other: &Narration) -> bool {
    one.caption.headline == other.caption.headline && one.caption.text == other.caption.text
}

/// Whether a reader who gets the later caption does not need the earlier one.
fn is_superseded(earlier: &Narrated, later: &Narrated, is_steady: bool) -> bool {
    let [old, new] =
        [earlier, later].map(|it| [&it.narration.caption.headline[..], &it.narration.caption.troubles].concat());
    let micros = later.at.time - earlier.at.time;
    if earlier.act != later.act {
        // One press can be several acts.
        return earlier.act.time == later.act.time;
    }
    let (was, is) = (headline_claims(&earlier.narration), headline_claims(&later.narration));
    let is_under_way =
        was.iter().any(|it| matches!(it, Claim::Record(Record::LooksForLeader | Record::SetsOut | Record::UnderWay)));
    micros == 0
        || old == new
        || is_under_way
        || is_steady && was == is && old.len() == new.len()
        || micros < BRIEF && later.narration.caption.statements.iter().any(|it| it.message == old[0])
}

fn headline_claims(narration: &Narration) -> Vec<Claim> {
    narration.caption.of_headline().iter().map(|it| it.claim).collect()
}

/// Sees to it that a figure can end with the logs and the tally of `now`. `act` is the last one before that.
fn reach(view: &mut SessionView, now: u64, act: Mark, all: &mut Vec<Narrated>) {
    let Some(mut narration) = narration_at(view, now) else { return };
    let at = Mark { position: now, time: view.session().history().world().cluster.now.0 };
    let count = all.partition_point(|it| it.at.position <= now);
    if let Some(last) = all[..count].last_mut() {
        if with_tally(view, last.at.position) == with_tally(view, now) {
            return;
        }
        if last.narration.caption.headline == narration.caption.headline {
            if at.time - last.at.time <= AFTERMATH {
                (last.at, last.narration) = (at, narration);
                return;
            }
            narration.caption.text = std::mem::replace(&mut narration.caption.headline, vec![message!("figure-later")]);
        }
    }
    all.insert(count, Narrated { at, act, narration });
}

/// A word or two for a caption, such as `record-lost`. An outage that only accompanies an event doesn't name it.
fn name_of(narration: &Narration) -> &str {
    let index = match headline_claims(narration)[..] {
        [
            _,
            Claim::Partition(Partition::NoNewLeader | Partition::UnderMinIsr)
            | Claim::Traffic(Traffic::StillWaiting | Traffic::OneCopy),
        ] => 0,
        _ => narration.caption.headline.len() - 1,
    };
    let id = &*narration.caption.headline[index].id;
    id.split_once('-').map_or(id, |(_, name)| name)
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
