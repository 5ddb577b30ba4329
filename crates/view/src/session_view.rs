//! The API of a session for the page: board, events, explanations and time line.

use std::cell::LazyCell;
use std::sync::Arc;

use replication::base::map::Map;
use replication::base::time::SimTime;
use replication::client::partitioner::partition_for_key;
use scenario::catalog::{self, STORIES};
use scenario::language::command::Command;
use scenario::language::error::StoryError as Mistake;
use scenario::language::limits;
use scenario::rebuild;
pub use scenario::rebuild::without_expectations;
use scenario::runner::Mark as StoryMark;
use scenario::session::Session;
pub use scenario::session::by_hand::Wanted;
use scenario::session::console::SessionHost;
pub use scenario::session::opening::Opening;
use scenario::story::Story;
use simulation::act::Act;
use simulation::invariant::Finding;
use simulation::observe::rules::{BY_HAND, MUST_HOLD};

use crate::board::Board;
use crate::config::{ConfigView, set_in};
use crate::consequence::{self, Consequence, Losses};
use crate::console::Cursor;
use crate::event::{Event, Given, Happened};
use crate::event_records::named;
use crate::internal::Places;
use crate::lane::{Columns, Lanes};
use crate::ledger::Ledger;
use crate::metric::{MetricView, metrics};
use crate::printed::{Printed, SHOWN_LINES, Watched};
use crate::read_board::{board, remove_closed_clients};
use crate::read_event::{events, finding_event};
use crate::read_lane::lanes;
use crate::read_ledger::{Carried, ledger};
use crate::read_schedule::scheduled;
use crate::read_timeline::{mark, timeline};
use crate::read_why::{Past, why};
use crate::record_name::Names;
use crate::record_status::annotate;
use crate::seen::Seen;
use crate::story::{StoryError, StoryListing};
use crate::time::Clock;
use crate::timeline::{Mark, PlayedOn, Scheduled, TimelinePart};
use crate::travelled::{Filter, Travelled, travelled};
use crate::why::{Cause, Question};

/// The number of steps whose events are cached.
const KEPT: usize = 512;
/// Steps gone back through at most for the last few events, but for those of one time.
const BACK: usize = 64;

/// An open story and the current position. Clones are independent.
#[derive(Clone, Debug)]
pub struct SessionView {
    session: Session,
    clock: Clock,
    /// Bytes transferred before the story's `begin`.
    carried: Carried,
    /// Events by position, of steps asked for lately.
    read: Map<u64, Vec<Happened>>,
    /// What was looked up for answers.
    past: Past,
    consequences: consequence::Reader,
    watched: Watched,
    /// As of the last time line that was asked for.
    places: Places,
}

/// The stories that come with the engine, in the order in which to offer them.
pub fn stories() -> Vec<StoryListing> {
    STORIES
        .iter()
        .map(|story| StoryListing {
            name: story.name.to_string(),
            title: story.title(),
            summary: story.summary(),
            group: story.group.map(String::from),
        })
        .collect()
}

/// The text of a story by its name.
pub fn story_text(name: &str) -> Result<String, StoryError> {
    catalog::find(name).map(|story| story.text.to_string()).map_err(|mistake| told(&mistake))
}

/// Every mistake in a text that can be found without running it.
pub fn mistakes(text: &str) -> Vec<StoryError> {
    Story::mistakes(text).iter().map(told).collect()
}

/// A story with another setting of a process at its head; see `scenario::rebuild`.
pub fn with_setting(text: &str, whose: &str, name: &str, value: &str) -> Result<String, StoryError> {
    rebuild::with_setting(text, whose, name, value).map_err(|mistake| told(&mistake))
}

impl SessionView {
    /// Plays a story to its end and looks at its begin.
    pub fn open(text: &str) -> Result<SessionView, StoryError> {
        SessionView::open_with(text, Wanted::default())
    }

    /// The same, with what a person did in the story.
    pub fn open_with(text: &str, wanted: Wanted<'_>) -> Result<SessionView, StoryError> {
        SessionView::finish(Opening::new(text, wanted).map_err(|mistake| told(&mistake))?)
    }

    /// Plays what is left of a story that was opened in slices.
    pub fn finish(opening: Opening) -> Result<SessionView, StoryError> {
        let mut session = opening.finish().map_err(|mistake| told(&mistake))?;
        let begin = session.begin();
        session.history_mut().seek(begin.position);
        Ok(SessionView {
            carried: session.history().world().ghosts.traffic.clone(),
            clock: Clock { begin: SimTime(begin.time) },
            session,
            read: Map::new(),
            past: Past::default(),
            consequences: consequence::Reader::default(),
            watched: Watched::default(),
            places: Places::default(),
        })
    }

    /// What everything has set at the position looked at last.
    pub fn configs(&self) -> Vec<ConfigView> {
        set_in(&self.session.history().world().cluster)
    }

    /// Where a Java producer sends a record with this key: the hash of the key, and of nothing else. None for an unknown topic.
    /// Source: BuiltInPartitioner.partitionForKey.
    pub fn partition_for(&self, topic: &str, key: &str) -> Option<i32> {
        let image = self.session.history().world().cluster.metadata()?;
        let id = image.topic_ids.get(topic)?;
        let partitions = image.partitions.keys().filter(|partition| partition.topic == *id);
        Some(partition_for_key(key.as_bytes(), partitions.count() as i32))
    }

    /// The time line from a position on.
    pub fn timeline(&mut self, from: u64) -> TimelinePart {
        timeline(&mut self.session, from, self.clock, &mut self.places)
    }

    /// The lanes of some partitions, each by its place in the time line, for the columns that somebody draws.
    pub fn lanes(&self, columns: &Columns, full: &[u32], others: &[u32]) -> Lanes {
        let [full, others] =
            [full, others].map(|places| Vec::from_iter(places.iter().map(|place| self.places.in_track(*place))));
        let mut all = lanes(self.session.history().track(), columns, &full, &others, self.clock);
        let of_clients = all.clients.iter_mut().filter_map(|mark| mark.partition.as_mut());
        for place in all.lanes.iter_mut().map(|lane| &mut lane.partition).chain(of_clients) {
            *place = self.places.on_page(*place).unwrap_or(*place);
        }
        all
    }

    /// What happens next by itself at the position looked at last: the earliest of each kind, the next one first.
    pub fn scheduled(&self) -> Vec<Scheduled> {
        scheduled(&self.session.history().world().cluster, self.clock)
    }

    /// Goes to a position and shows as much of it as is asked for.
    pub fn board(&mut self, position: u64, seen: &Seen) -> Board {
        self.session.history_mut().seek(position);
        let world = self.session.history().world();
        let mut board = board(&world.cluster, &world.ghosts, self.clock, seen);
        remove_closed_clients(&mut board, self.session.history());
        if seen.records > 0 {
            annotate(&mut board, self.session.history(), self.clock);
        }
        board
    }

    /// The last position whose time is not after `time`.
    pub fn position_at(&mut self, time: i64) -> Mark {
        let at = self.clock.begin.0.saturating_add_signed(time);
        self.session.history_mut().seek_time(SimTime(at));
        self.here()
    }

    fn here(&self) -> Mark {
        let cluster = &self.session.history().world().cluster;
        Mark { position: cluster.steps, time: self.clock.time(cluster.now) }
    }

    /// The last `count` events up to a position, oldest first, extended back so that events of the same instant stay
    /// together.
    pub fn happened(&mut self, position: u64, count: usize) -> Vec<Happened> {
        let begin = self.session.begin().position;
        let moments = self.session.history().track().moments_up_to(position).rev();
        let mut positions: Vec<(u64, i64)> = Vec::new();
        for moment in moments.take_while(|moment| moment.position > begin) {
            let here = (moment.position, self.clock.time(moment.at));
            let is_whole = positions.last().is_some_and(|(_, time)| *time != here.1);
            if positions.len() >= BACK && is_whole {
                break;
            }
            if positions.last() != Some(&here) {
                positions.push(here);
            }
        }
        let mut happened: Vec<Happened> = Vec::new();
        let cut = |happened: &[Happened]| happened.get(count.wrapping_sub(1)).map(|last| last.time);
        // Almost every moment is an event: as many are read at once as are still wanted.
        while let Some((_, next)) = positions.first().copied().filter(|_| count > 0) {
            let wanted = match cut(&happened) {
                None => count - happened.len(),
                Some(time) if time == next => positions.iter().take_while(|(_, at)| *at == time).count(),
                Some(_) => break,
            };
            let some = positions.drain(..positions.len().min(wanted));
            let some: Vec<(u64, i64)> = some.collect();
            self.read_events(some.iter().map(|(position, _)| *position));
            for (position, _) in some {
                happened.extend(self.read.get(&position).into_iter().flatten().rev().cloned());
            }
        }
        if let Some(time) = cut(&happened) {
            let whole = happened.iter().skip(count).take_while(|one| one.time == time).count();
            happened.truncate(count + whole);
        }
        happened.reverse();
        happened
    }

    /// The first `count` events after `from` and up to `to`, oldest first.
    pub fn happened_between(&mut self, from: u64, to: u64, count: usize) -> Vec<Happened> {
        let from = from.max(self.session.begin().position);
        let moments = self.session.history().track().moments_up_to(to).filter(|moment| moment.position > from);
        let mut positions = Vec::from_iter(moments.map(|moment| moment.position));
        positions.dedup();
        let mut happened = Vec::new();
        for batch in positions.chunks(BACK) {
            if happened.len() >= count {
                break;
            }
            self.read_events(batch.iter().rev().copied());
            happened.extend(batch.iter().filter_map(|position| self.read.get(position)).flatten().cloned());
        }
        happened.truncate(count);
        happened
    }

    /// Reads off what happened in the steps that led to some positions, the latest first, where it is not known yet.
    fn read_events(&mut self, positions: impl DoubleEndedIterator<Item = u64> + ExactSizeIterator) {
        if self.read.len() + positions.len() > KEPT {
            self.read.clear();
        }
        let unread: Vec<u64> = positions.rev().filter(|position| !self.read.contains_key(position)).collect();
        let mut read = Vec::with_capacity(unread.len());
        self.session.history_mut().steps_at(&unread, &mut |observed, after| {
            read.push((observed.step.number, self.clock.time(observed.step.at), events(&observed, after)));
        });
        for (position, time, events) in read {
            let happened = |event, rule, records| Happened { position, time, event, rule, records };
            let mut list = Vec::from_iter(self.act_at(position).map(|act| happened(act, BY_HAND.name, Vec::new())));
            let names = LazyCell::new(|| Names::up_to(self.session.history(), position));
            for (event, rule, mentions) in events {
                list.push(happened(
                    event,
                    rule,
                    if mentions.is_empty() { Vec::new() } else { named(&mentions, &names) },
                ));
            }
            drop(names);
            let found = self.session.history().track().findings().iter();
            let here: Vec<Finding> =
                found.filter(|(at, _)| *at == position).map(|(_, finding)| finding.clone()).collect();
            if !here.is_empty() {
                let after = self.session.history_mut().world_at(position);
                list.extend(
                    here.iter().map(|finding| happened(finding_event(finding, &after), MUST_HOLD.name, Vec::new())),
                );
            }
            self.read.insert(position, list);
        }
    }

    /// The line that somebody did in the step that led to a position.
    fn act_at(&self, position: u64) -> Option<Event> {
        let before = position.checked_sub(1)?;
        if self.session.history().act_at(before) == Act::Due {
            return None;
        }
        let mut acts = self.session.acts();
        let act = acts.find(|act| act.from.position == before)?;
        let given = match &act.line.command {
            Command::Produce(produce) => Some(Given {
                producer: produce.from.name.clone(),
                topic: produce.topic.clone(),
                key: produce.records.key.clone(),
                records: produce.records.count,
                rate: produce.every.map(|micros| 1_000_000 / micros.max(1)),
            }),
            _ => None,
        };
        let processes = crate::act::processes(act, self.session.history());
        Some(Event::Acted { line: act.line.text.trim().to_string(), given, parsed: Arc::clone(&act.line), processes })
    }

    /// Answers at the position looked at last.
    pub fn why(&mut self, question: &Question) -> Vec<Cause> {
        why(self.session.history_mut(), &mut self.past, question)
    }

    /// What became of the records sent so far, at the position looked at last: a row for each of the `newest`, and for those
    /// that are lost or there twice.
    pub fn ledger(&self, newest: usize) -> Ledger {
        ledger(self.session.history(), self.clock, newest, &self.carried)
    }

    /// What happened after a position, up to the current one, and what is lost now.
    pub fn consequences(&mut self, after: u64) -> (Vec<Consequence>, Losses) {
        let history = self.session.history_mut();
        (self.consequences.since(history, after), self.consequences.losses(history, after))
    }

    pub fn seek(&mut self, position: u64) {
        self.session.history_mut().seek(position);
    }

    pub fn session(&self) -> &Session {
        &self.session
    }

    /// What a broker or controller reports to JMX at the position looked at last.
    pub fn metrics(&self, process: &str) -> Vec<MetricView> {
        metrics(&self.session.history().world().cluster, process)
    }

    /// What a story line that prints, such as `describe`, prints at the position looked at last; without one, what
    /// administrators have had printed so far.
    pub fn print(&mut self, line: &str) -> Result<Vec<Printed>, StoryError> {
        self.watched.print(&mut self.session, line, SHOWN_LINES)
    }

    /// The same with all lines of a long output.
    pub fn print_in_full(&mut self, line: &str) -> Result<Vec<Printed>, StoryError> {
        self.watched.print(&mut self.session, line, usize::MAX)
    }

    pub(crate) fn console_host(&mut self, at: Cursor) -> (SessionHost<'_>, Clock) {
        (SessionHost::new(&mut self.session, &mut self.watched.0, at.position, at.wait_until), self.clock)
    }

    /// Does one story line at a position by hand and says where the run ends now.
    pub fn act(&mut self, position: u64, line: &str) -> Result<Mark, StoryError> {
        self.finish_act(position, self.start_act(position, line)?)
    }

    /// Starts `act` on a copy of the run, to be played in slices.
    pub fn start_act(&self, position: u64, line: &str) -> Result<Opening, StoryError> {
        self.session.start_act(position, line).map_err(|mistake| told(&mistake))
    }

    /// Plays what is left of an act that was started at `position`. Its copy then replaces the run.
    pub fn finish_act(&mut self, position: u64, act: Opening) -> Result<Mark, StoryError> {
        self.session = act.finish().map_err(|mistake| told(&mistake))?;
        self.read.retain(|known, _| *known <= position);
        self.past = Past::default();
        self.consequences = consequence::Reader::default();
        self.watched.forget();
        Ok(self.here())
    }

    /// Goes back to a position, as if nothing had been done after it, and says where the run ends now.
    pub fn undo_to(&mut self, position: u64) -> Mark {
        let end = self.session.undo_to(position);
        self.read.retain(|known, _| *known <= end.position);
        self.past = Past::default();
        self.consequences = consequence::Reader::default();
        self.watched.forget();
        mark(end, self.clock)
    }

    /// Plays on beyond the end by at most so much model time.
    pub fn run_on(&mut self, micros: u64) -> PlayedOn {
        let until = self.session.end().time.saturating_add(micros);
        self.played(until, |session| session.run_on(micros))
    }

    /// Plays on until so many steps have been played.
    pub fn reach(&mut self, position: u64) -> PlayedOn {
        self.played(u64::MAX, |session| session.reach(position))
    }

    /// What was played, in a bounded piece; the position looked at stays.
    fn played(&mut self, until: u64, play: impl FnOnce(&mut Session) -> StoryMark) -> PlayedOn {
        let here = self.session.history().position();
        let end = play(&mut self.session);
        let due = self.session.history().world().cluster.next_due_at();
        let idle_to = due.map_or(until, |due| due.0.saturating_sub(1).min(until));
        let over = due.is_none_or(|due| due.0 > limits::MODEL_TIME) || end.position >= limits::STEPS;
        self.session.history_mut().seek(here);
        PlayedOn { end: mark(end, self.clock), time: self.clock.time(SimTime(idle_to.max(end.time))), over }
    }

    /// The run as a story, what was done by hand included.
    pub fn text(&mut self) -> String {
        self.session.text()
    }

    /// What was done by hand: the story opened with it is this run again.
    pub fn by_hand(&mut self) -> String {
        self.session.by_hand()
    }

    /// What is on its way at `from` or sent up to `to`, at most so many messages.
    pub fn travelled(&mut self, from: u64, to: u64, idle: bool, most: usize) -> Vec<Travelled> {
        self.travelled_where(from, to, &|message| idle || !message.idle, most)
    }

    /// The same, of the messages that are `wanted`.
    pub fn travelled_where(&mut self, from: u64, to: u64, wanted: Filter<'_>, most: usize) -> Vec<Travelled> {
        travelled(self.session.history_mut(), self.clock, from, to, wanted, most)
    }

    /// The process that took the step to each of these ascending positions, where it was a single one.
    pub fn actors(&mut self, positions: &[u64]) -> Vec<(u64, String)> {
        let mut actors = Vec::new();
        self.session.history_mut().steps_at(positions, &mut |observed, after| {
            let step = &observed.step;
            actors.extend(step.actor().map(|actor| (step.number, crate::name::node(&after.cluster, actor))));
        });
        actors
    }

    /// The digest of the outcome at the current position. It is stable across engine versions.
    pub fn outcome_digest(&self) -> u64 {
        self.session.history().world().outcome_digest()
    }

    /// Of all state at the position looked at last.
    pub fn state_digest(&self) -> u64 {
        self.session.history().world().state_digest()
    }
}

/// A mistake in a story, as plain data.
pub fn told(mistake: &Mistake) -> StoryError {
    StoryError {
        code: mistake.code.id().to_string(),
        line: mistake.line,
        column: mistake.column,
        found: mistake.found.clone(),
        expected: mistake.expected.clone(),
        message: mistake.to_string(),
        reason: mistake.message().into(),
    }
}
