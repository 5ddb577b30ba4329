//! The turning points of a run: what the user did, how the cluster reacted, what that cost, and how it ended. They are
//! the marks of a figure, the frames of a strip, and the event log of steady sending.
//!
//! `occasion` finds the places at which something may have turned, without playing the run. `telling` reads the paused
//! page's caption at each, and says what is new in it. This file walks through them, and lets a turning point wait for
//! the caption that completes it.

mod occasion;
mod telling;

use scenario::runner::Mark;
use scenario::session::Session;
use view::session::SessionView;
use view::steady::is_sending;
use view::timeline::incidental::is_incidental;

use self::occasion::{Occasion, Visit};
use self::telling::{is_about, tell};
use super::claim::{Claim, Record, Statement};
use super::situation::{Audience, Situation};
use crate::Message;
use crate::standing::Standing;

/// For this long (µs), a later caption may take the place of a turning point's.
const COMPLETION_MICROS: u64 = 1_500_000;

#[derive(Clone, Debug)]
pub struct TurningPoint {
    /// Where its caption applies.
    pub at: Mark,
    /// When it happened, which may be a little earlier.
    pub time: u64,
    /// Where its act began.
    pub act: Mark,
    pub headline: Vec<Statement>,
    pub text: Vec<Message>,
    /// The statements of the page's whole caption, and of the harms and the outcome behind it.
    pub background: Vec<Statement>,
    /// A fault is in force, or another problem is open.
    pub is_troubled: bool,
    /// The records that the run has lost so far.
    lost: u32,
    occasions: Vec<Occasion>,
}

impl TurningPoint {
    pub fn headline_messages(&self) -> Vec<Message> {
        self.headline.iter().map(|it| it.message.clone()).collect()
    }
}

/// An act, and what follows it up to the next.
#[derive(Debug)]
pub struct Stretch {
    /// The index of the act among the executed lines.
    pub line: usize,
    pub from: Mark,
    to: Mark,
    pub until: u64,
}

/// The stretches of the acts that have ended by the position `end`.
pub fn stretches(session: &Session, end: u64) -> Vec<Stretch> {
    let (lines, mut all) = (session.executed(), Vec::<Stretch>::new());
    let acts = lines.iter().enumerate().filter(|(_, it)| it.line.group.acts());
    let mut press: Option<Mark> = None;
    for (line, act) in acts.filter(|(_, it)| it.from.position >= session.begin().position) {
        // A press may begin with lines that only prepare its act.
        let start = *press.insert(press.filter(|it| it.time == act.from.time).unwrap_or(act.from));
        if is_incidental(lines, line) {
            continue;
        }
        if let Some(previous) = all.last_mut() {
            previous.until = start.position.clamp(previous.to.position, end);
        }
        if act.to.position > end {
            break;
        }
        all.push(Stretch { line, from: act.from, to: act.to, until: end });
        press = None;
    }
    all
}

/// The turning points of consecutive stretches, in order. The last one up to the position `now`, and the last one of
/// all, is the outcome, or else the trouble that is still open there.
pub fn turning_points(view: &mut SessionView, stretches: &[Stretch], now: u64) -> Vec<TurningPoint> {
    let (Some(first), Some(last)) = (stretches.first(), stretches.last()) else { return Vec::new() };
    view.seek(last.until);
    let (waits, mut all) = (view.long_waits_since(first.from.position), Vec::new());
    for stretch in stretches {
        let is_within = |end: &u64| (stretch.to.position..=stretch.until).contains(end);
        let ends = Vec::from_iter([now, last.until].into_iter().filter(is_within));
        for visit in occasion::visits(view, stretch, &waits, &ends) {
            visit.seek(view, stretch);
            if visit.occasion == Occasion::End {
                come_to_rest(view, stretch, &mut all);
            }
            add(view, stretch, visit, &mut all);
        }
    }
    all
}

/// The page's captions between the turning points of a stretch, each where it first appears.
pub fn other_moments(view: &mut SessionView, stretch: &Stretch) -> Vec<TurningPoint> {
    let mut all = Vec::<TurningPoint>::new();
    for position in occasion::all_moments(view, stretch) {
        view.seek(position);
        let situation = Situation::read(view, Audience::Figure);
        all.extend(situation.and_then(|it| tell(&it, vec![Occasion::Station], &[])));
    }
    all.dedup_by(|later, earlier| (&later.headline, &later.text) == (&earlier.headline, &earlier.text));
    all
}

/// Adds what is new at the view's position, or lets it complete the last turning point.
fn add(view: &mut SessionView, stretch: &Stretch, visit: Visit, all: &mut Vec<TurningPoint>) {
    let Some(situation) = Situation::read(view, Audience::Figure) else { return };
    if let Some((last, earlier)) = all.split_last_mut().filter(|(last, _)| last.act == stretch.from)
        && let Some(completed) = complete(&situation, last, earlier, visit.occasion)
    {
        if (&completed.headline, &completed.text) != (&last.headline, &last.text) {
            *last = completed;
        } else {
            last.occasions = completed.occasions;
        }
    } else if let Some(point) = tell(&situation, vec![visit.occasion], all) {
        let time = if visit.occasion == Occasion::Act { stretch.from.time } else { point.time };
        all.push(TurningPoint { time, ..point });
    }
}

/// The last turning point as it is told now, if a reader does not need both.
fn complete(
    situation: &Situation<'_>,
    last: &TurningPoint,
    earlier: &[TurningPoint],
    occasion: Occasion,
) -> Option<TurningPoint> {
    use Occasion::*;
    let now = situation.cluster().now.0;
    let is_under_way =
        |it: &Statement| matches!(it.claim, Claim::Record(Record::LooksForLeader | Record::SetsOut | Record::UnderWay));
    let is_replaced = now == last.at.time || occasion == Station && last.headline.iter().any(is_under_way);
    let is_soon = now - last.time <= COMPLETION_MICROS
        && matches!(occasion, Check | WaitEnd | End)
        && !last.occasions.iter().any(|it| matches!(it, Act | Station));
    if !is_replaced && !is_soon {
        return None;
    }
    let told = tell(situation, [&last.occasions[..], &[occasion]].concat(), earlier)?;
    // Beside an event, it doesn't matter where the user's record happened to be.
    let is_kept = |old: &Statement| {
        matches!(old.claim, Claim::Record(_)) && last.headline.len() > 1
            || told.headline.iter().any(|new| is_about(new.claim, old.claim))
    };
    // An election or a truncation keeps its own moment, but anything else can share it with the end of a wait.
    let has_room = told.headline.len() <= last.headline.len()
        || occasion == WaitEnd && !last.occasions.iter().any(|it| matches!(it, Election | Truncation));
    (is_replaced || has_room && last.headline.iter().all(is_kept)).then_some(TurningPoint { time: last.time, ..told })
}

/// Unless records keep coming, sees to it that the last turning point has the logs that the view's position has.
fn come_to_rest(view: &mut SessionView, stretch: &Stretch, all: &mut Vec<TurningPoint>) {
    let history = view.session().history();
    let Some(last) = all.last().filter(|it| it.act == stretch.from && !is_sending(&history.world().cluster)) else {
        return;
    };
    let (end, standing, from) = (history.position(), Standing::of_user_topics(history.world()), last.at.position);
    let mut differs = |position| {
        view.seek(position);
        Standing::of_user_topics(view.session().history().world()) != standing
    };
    let (mut before, mut rest) = (from, if differs(from) { end } else { from });
    while before + 1 < rest {
        let middle = before.midpoint(rest);
        if differs(middle) { before = middle } else { rest = middle }
    }
    view.seek(rest);
    if rest > from
        && let Some(situation) = Situation::read(view, Audience::Figure)
    {
        match [Occasion::WaitEnd, Occasion::Station].into_iter().find_map(|it| tell(&situation, vec![it], all)) {
            Some(point) => all.push(point),
            None => {
                let last = all.pop().expect("it was found above");
                let at = Mark { position: rest, time: situation.cluster().now.0 };
                let told = tell(&situation, last.occasions.clone(), all);
                all.push(TurningPoint { at, time: last.time, ..told.unwrap_or(last) });
            }
        }
    }
    view.seek(end);
}
