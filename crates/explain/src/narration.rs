//! Narrates what follows an act, which is something that a user or a story does to the cluster.
//!
//! Everything comes from the state at the current position (the number of steps so far) and the steps since the act,
//! or from a trial on a clone, so the narration is true at any position. The submodules propose captions, each a headline
//! with a text, and the one with the highest `Rank` is shown. `problems` then sees to it that the worst open
//! problem is told. A caption is about one event, and its headline and its text each have two sentences at most.
//! In free play, `lesson` makes the last headline of an experiment say what it has shown.
//! `changes` lists everything that happened.

mod act;
mod application;
mod capacity;
mod caption;
mod changes;
mod exposure;
mod group;
mod lag;
mod lesson;
mod loss;
mod misplaced;
mod narrated_acts;
mod pace;
mod partition;
mod placement;
mod problems;
mod rack;
mod raft;
mod record;
mod restart;
mod sent_record;
mod silence;
mod situation;
mod steady;
mod storage;
mod suggestion;
mod tour;
mod txn;
mod wait;

use scenario::language::command::Command;
use serde::Serialize;
use view::awaited::Awaited;
use view::session::SessionView;
use view::timeline::subjects::Subjects;

use self::caption::{Caption, Rank};
pub use self::situation::Audience;
use self::situation::Situation;
pub use self::suggestion::{poll_suggested_fix, suggest};
pub use self::wait::NarratedWait;
use crate::Message;
use crate::stage::caption::add_subjects_of;
pub use crate::suggestion::{Action, Suggestion, TourStep};

/// A caption that lasts less than this (µs) is brief.
const BRIEF_MICROS: i64 = 10_000;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Narration {
    pub headline: Vec<Message>,
    pub text: Vec<Message>,
    #[cfg_attr(feature = "typescript", ts(type = "import('./view').Subjects"))]
    pub subjects: Subjects,
    /// The partition that the caption is about.
    pub partition: Option<String>,
    /// The changes since the act in order of time, followed by what went wrong with records. For the command
    /// line, the problems that are still open come last.
    pub changes: Vec<Message>,
    /// The last record that the user sent.
    pub record: Option<SentId>,
    /// A suggestion that cannot wait until the cluster is at rest.
    pub urgent: Option<Suggestion>,
    /// Playback should hurry, because the user has seen the like before.
    #[serde(rename = "isQuick")]
    pub is_quick: bool,
    /// Playback should hurry, because records queue behind an earlier request.
    #[serde(rename = "isQueueing")]
    pub is_queueing: bool,
    /// @internal
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub wait: Option<NarratedWait>,
}

impl Narration {
    /// Whether this caption takes the place of one that began `micros` ago, so that a reader need not see both: the
    /// earlier one was brief, and this one repeats it except for one sentence that is new, gone or different.
    pub fn merges_with(&self, earlier: &Narration, micros: i64) -> bool {
        let only_in = |one: &Narration, other: &Narration| {
            let is_new = |sentence: &&Message| !other.headline.contains(sentence) && !other.text.contains(sentence);
            one.headline.iter().chain(&one.text).filter(is_new).count()
        };
        micros < BRIEF_MICROS && only_in(self, earlier) <= 1 && only_in(earlier, self) <= 1
    }
}

/// A producer's record number `n`.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SentId {
    pub producer: String,
    pub n: u32,
}

/// The narration at the session's current position. `None` while there is no act to tell of.
pub fn narrate(view: &mut SessionView, audience: Audience) -> Option<Narration> {
    let awaited = if audience == Audience::Page { wait::read(view) } else { None };
    narrate_with(view, audience, awaited, /* has_lessons */ true)
}

/// The page's narration without forecasts and lessons, for a figure whose writer draws the conclusions. A stored draft finds its
/// captions by the ids of these plain headlines.
pub(crate) fn narrate_plainly(view: &mut SessionView) -> Option<Narration> {
    narrate_with(view, Audience::Page, /* awaited */ None, /* has_lessons */ false)
}

/// Without `awaited`, the narration makes no forecast of a wait.
fn narrate_with(
    view: &mut SessionView,
    audience: Audience,
    awaited: Option<Awaited>,
    has_lessons: bool,
) -> Option<Narration> {
    let situation = &Situation::read(view, audience)?;
    let urgent = suggestion::urgent(situation);
    let mut caption = choose(situation);
    let is_quick = urgent.is_none() && pace::is_quick(situation, &caption);
    if urgent.is_none() {
        pace::shorten(situation, &mut caption);
    }
    add_details(&mut caption, situation);
    if has_lessons {
        lesson::lead_with(&mut caption, situation);
        act::add_restart(&mut caption, situation);
    }
    if audience == Audience::Page {
        wait::add_timeout(&mut caption, situation);
    }
    caption.shorten();
    let wait = awaited.map(|awaited| wait::add_to(&mut caption, situation, &awaited));
    let wait = wait.or_else(|| wait::of_silence(situation));
    // Steady sending is played in real time, unless its own caption says otherwise.
    let is_shortened = caption.waits && (situation.steady.is_none() || caption.rank == Rank::Steady);
    if is_shortened && caption.has_room() && audience == Audience::Page {
        caption.text.push(message!("narration-wait-shortened"));
    }
    let (headline, text) = (caption.headline, caption.text);
    for message in headline.iter().chain(&text) {
        add_subjects_of(message, &mut caption.subjects);
    }
    let mut changes = changes::list(situation);
    if audience == Audience::CommandLine {
        changes.extend(problems::list(situation));
    }
    Some(Narration {
        headline,
        text,
        subjects: caption.subjects,
        partition: caption.partition,
        changes,
        record: situation.record.as_ref().map(|it| SentId { producer: it.producer.clone(), n: it.id.n }),
        urgent,
        is_quick,
        is_queueing: pace::is_queueing(situation),
        wait,
    })
}

/// For a story that only waits: the changes since its `begin`, and the problems that are still open.
pub fn changes_since_begin(view: &mut SessionView) -> Vec<Message> {
    let begin = view.session().executed().iter().position(|it| matches!(it.line.command, Command::Begin));
    let situation = begin.map(|index| Situation::after(view, index, Audience::CommandLine));
    situation.map_or_else(Vec::new, |it| [changes::list(&it), problems::list(&it)].concat())
}

/// Adds what bears on the caption's event, whichever caption was chosen.
fn add_details(caption: &mut Caption, situation: &Situation<'_>) {
    problems::add_to(caption, situation);
    silence::add_to(caption, situation);
    rack::add_to(caption, situation);
    if caption.rank == Rank::Lost {
        return;
    }
    placement::add_to(caption, situation);
    capacity::add_to(caption, situation);
    if caption.rank != Rank::Steady {
        storage::add_to(caption, situation);
        misplaced::add_to(caption, situation);
        application::add_to(caption, situation);
    }
}

/// Whether the page's caption at `later` merges with the one that began at `earlier`. It leaves the session at `later`.
pub fn captions_merge(view: &mut SessionView, earlier: u64, later: u64) -> bool {
    let mut caption_at = |position| {
        view.seek(position);
        Some((view.session().history().world().cluster.now, narrate(view, Audience::Page)?))
    };
    let both = caption_at(earlier).zip(caption_at(later)).filter(|_| earlier <= later);
    both.is_some_and(|((since, first), (now, second))| second.merges_with(&first, now.since(since).0 as i64))
}

/// The caption with the highest rank; the earlier one wins a tie.
fn choose(situation: &Situation<'_>) -> Caption {
    let mut best = act::caption(situation);
    let mut consider = |caption: Option<Caption>| {
        if let Some(caption) = caption.filter(|caption| caption.rank > best.rank) {
            best = caption;
        }
    };
    let of_cluster = steady::caption(situation);
    if of_cluster.is_none() {
        consider(loss::caption(situation));
    }
    consider(of_cluster);
    consider(capacity::caption(situation));
    if situation.board.producers.iter().any(|producer| producer.transaction.is_some()) {
        consider(txn::caption(situation));
    }
    if situation.board.groups.is_some() {
        consider(group::caption(situation));
    }
    consider(raft::halt_caption(situation));
    if let Some(quorum) = &situation.board.quorum {
        consider(raft::caption(situation, quorum));
    }
    consider(record::caption(situation));
    for partition in &situation.board.partitions {
        consider(partition::caption(situation, partition));
    }
    best
}
