//! Names the timer that a send or a recovery is waiting for, says what will happen when it expires, and tells playback
//! what to do about the wait. `view::awaited` finds the timer on a clone of the run.
//!
//! This applies wherever the user decides what happens next: in free play, and in a story that they have taken over.

use replication::base::error_code::ErrorCode;
use replication::base::id::{BrokerId, NodeId};
use replication::base::set::Set;
use replication::base::time::Micros;
use scenario::free_play::is_free_play;
use scenario::runner::ExecutedLine;
use scenario::session::Session;
use serde::Serialize;
use view::awaited::{Awaited, AwaitedTimer, Effect, PartitionChanges, TimerKind};
use view::event::consequence::{Kind, Reason};
use view::long_wait::LONG_WAIT;
use view::name;
use view::record::name::Names;
use view::session::SessionView;

use super::caption::{Caption, Rank, sentences_in};
use super::sent_record::SentRecord;
use super::situation::{Audience, Situation, narrated_acts};
use super::{application, steady};
use crate::problem::{self, silence};
use crate::{Arg, Message};

/// On free play's network, a single record that nothing stops has reached its leader by this time.
const REACHES_LEADER: Micros = Micros(300_000);
/// Steady sending plays in real time, so a wait that ends sooner than this (µs) is not worth a press.
const SHORT_WAIT_MICROS: u64 = 4_000_000;
/// The sentences that say in general terms what the timer's sentence says about this run.
const GENERAL_OUTLOOKS: [&str; 6] = [
    "narration-keeps-retrying",
    "narration-keeps-trying",
    "narration-lag-rule",
    "narration-session-runs",
    "narration-steady-will-drop",
    "narration-unnoticed-why",
];

/// The sentences that a record gets while nothing is known to hold it up.
const COMMONPLACES: [&str; 2] = ["narration-in-producer", "narration-waits-for"];

/// What playback has to know about a wait that is under way.
/// @internal
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct NarratedWait {
    /// When it will end, unless somebody acts before then.
    pub until: i64,
    /// Playback doesn't shorten it, and offers to go to its end.
    pub is_offered: bool,
}

/// Whether nothing will follow the act unless the user acts again. A challenge plays its own ending.
fn is_up_to_user(session: &Session, act: &ExecutedLine) -> bool {
    is_free_play(session) || view::steady::is_live(session) || act.is_user_action && session.attempt().is_none()
}

/// What is awaited at the view's position. `None` if that depends on a story, or on the rest of the act.
pub fn read(view: &mut SessionView) -> Option<Awaited> {
    let session = view.session();
    let act = narrated_acts(session, Audience::Page).newest_first().next()?;
    if !is_up_to_user(session, act) || session.history().position() < act.to.position {
        return None;
    }
    let before_act = act.from.position;
    if view::steady::live_sender(session).is_some() {
        return view.awaited(LONG_WAIT);
    }
    let too_few = Reason::Error(ErrorCode::NotEnoughReplicas.name().into());
    let is_rejected =
        view.consequences(before_act).iter().any(|it| it.kind == Kind::ProduceRefused && it.reason == too_few);
    let record = SentRecord::last_of(view, narrated_acts(view.session(), Audience::Page));
    let has_reached_leader = is_rejected || record.is_some_and(|record| record.offset.is_some());
    view.awaited(if has_reached_leader { Micros(0) } else { REACHES_LEADER })
}

/// Reports the sends that have timed out since the act, in the headline, because the user has been waiting for that.
pub fn add_timeout(caption: &mut Caption, situation: &Situation<'_>) {
    let newest =
        application::failed_sends(situation).next().filter(|_| is_up_to_user(situation.session, situation.act));
    let Some(setting) = newest.and_then(|failed| failed.setting).filter(|setting| *setting != "retries") else {
        return;
    };
    if caption.headline[0].id == "narration-gave-up" {
        caption.text = vec![message!("narration-gave-up-after", setting)];
    } else {
        let is_single = application::failed_sends(situation).take(2).map(|failed| failed.records).sum::<u32>() == 1;
        let timed_out = message!("narration-timed-out", is_single, setting);
        caption.text.retain(|sentence| sentence.id != "narration-sends-failed");
        // A message of two sentences would have to leave the headline as a whole.
        // Nor may a duplicate become its first sentence, since that can be about another partition than the caption.
        let is_misplaced = |last: &&Message| matches!(&*last.id, "narration-duplicated" | "narration-overtaken");
        match caption.headline.last().filter(|last| !is_misplaced(last)).map(sentences_in) {
            Some(1) => caption.headline.push(timed_out),
            _ => caption.text.insert(0, timed_out),
        }
    }
}

/// Puts the timer into a caption that has been shortened.
pub fn add_to(caption: &mut Caption, situation: &Situation<'_>, awaited: &Awaited) -> NarratedWait {
    let is_offered = is_offered(situation, awaited);
    let wait = NarratedWait { until: awaited.until.0 as i64 - situation.session.begin().time as i64, is_offered };
    caption.waits &= !is_offered;
    // A wait that ends well can be explained a little later, or not at all if it would push out the cause of a loss.
    let explains_act = caption.rank <= Rank::Done && situation.is_just_after_act();
    let has_priority = explains_act || caption.rank >= Rank::Halted || caption.rank == Rank::Rejected;
    let Some(timer) = awaited.timer.filter(|_| is_offered || !has_priority) else { return wait };

    let is_single = situation.steady.is_none();
    caption.waits |= is_single && !is_offered;
    let names_timer = |sentence: &&Message| sentence.arg("setting") == Some(&Arg::Text(timer.setting.into()));
    if let Some(told) = caption.text.iter().find(names_timer).filter(|_| awaited.effect == Effect::Acknowledged) {
        let then = (sentences_in(told) == 1).then(|| message!("narration-timer-then-retry"));
        caption.text = [told.clone()].into_iter().chain(then).collect();
        return wait;
    }
    caption.text =
        reason(caption, situation).into_iter().chain([sentence(situation, timer, &awaited.effect)]).collect();
    // These headlines only say where the record is, which would read like progress.
    let is_station =
        matches!(&*caption.headline[0].id, "narration-holders" | "narration-has-left" | "narration-not-written-yet");
    if let (Some(record), Effect::Failed(failing)) = (&situation.record, &awaited.effect)
        && is_station
        && failing.contains(&record.id)
    {
        caption.headline[0] = message!("narration-stuck", name = record.name);
    }
    wait
}

/// The one sentence that stays beside the timer's. For a record that is held up, any cause is better than a commonplace.
fn reason(caption: &Caption, situation: &Situation<'_>) -> Option<Message> {
    let fits = |sentence: &&Message| sentences_in(sentence) == 1 && !GENERAL_OUTLOOKS.contains(&&*sentence.id);
    let (causes, commonplaces): (Vec<_>, Vec<_>) =
        caption.text.iter().filter(fits).partition(|sentence| !COMMONPLACES.contains(&&*sentence.id));
    let of_record = || {
        let producer = NodeId::Client(situation.record.as_ref().filter(|_| caption.rank == Rank::Client)?.id.producer);
        let wait = situation.problems.open().find(|it| it.kind.is_wait() && it.processes.contains(&producer))?;
        problem::cause(situation.world(), wait)
    };
    let stranded = situation.problems.open().find_map(|it| problem::knows_no_broker(situation.world(), it));
    stranded
        .or_else(|| causes.first().copied().cloned())
        .or_else(of_record)
        .or_else(|| commonplaces.first().copied().cloned())
}

/// The wait of a client that has no send to follow, such as a consumer, for a broker that has lost power. `silence`
/// has put it into the caption.
pub fn of_silence(situation: &Situation<'_>) -> Option<NarratedWait> {
    let cluster = is_free_play(situation.session).then(|| situation.cluster())?;
    let until =
        cluster.slots.keys().filter_map(|client| silence::holding_up(cluster, *client)).map(|it| it.until).min()?;
    Some(NarratedWait { until: until.0 as i64 - situation.session.begin().time as i64, is_offered: false })
}

/// A wait that ends in a failure is never shortened unasked. Nor is that of a tape while other tapes advance, or while
/// only its producer waits. A broker's session is short enough to sit through.
fn is_offered(situation: &Situation<'_>, Awaited { until, timer, effect }: &Awaited) -> bool {
    if situation.steady.is_none() {
        return matches!(effect, Effect::Failed(_));
    }
    let is_session = timer.is_some_and(|timer| matches!(timer.kind, TimerKind::Session(_)));
    let passes = matches!(effect, Effect::Partitions(_)) && (is_session || steady::has_standstill(situation));
    !passes && until.since(situation.cluster().now).0 > SHORT_WAIT_MICROS
}

fn sentence(situation: &Situation<'_>, AwaitedTimer { setting, kind }: AwaitedTimer, effect: &Effect) -> Message {
    let (timer, length) = match kind {
        TimerKind::Session(length) => ("session", Some(length.0)),
        TimerKind::Lag(length) => ("lag", Some(length.0)),
        TimerKind::Response(length) => ("response", Some(length.0)),
        TimerKind::Delivery(length) => ("delivery", Some(length.0)),
        TimerKind::Check => ("check", None),
        TimerKind::Other => ("other", None),
    };
    let effect = match effect {
        Effect::Partitions(changes) => of_partitions(situation, changes),
        Effect::Acknowledged => message!("narration-timer-retry"),
        Effect::Failed(records) => {
            let named = records.first().filter(|_| records.len() == 1 && !situation.has_tape());
            let name = named.map(|id| Names::new(situation.session.history()).of(*id));
            let has_failed =
                records.first().is_some_and(|first| problem::has_failed_sends(situation.world(), first.producer));
            message!("narration-timer-fail", name, has_failed)
        }
    };
    message!("narration-timer", timer, length, setting, effect)
}

/// The most important of the changes.
fn of_partitions(situation: &Situation<'_>, changes: &PartitionChanges) -> Message {
    let PartitionChanges { leaders, left_isr, joined_isr } = changes;
    let offline = Vec::from_iter(leaders.iter().filter(|(_, (_, after))| after.is_none()).map(|(id, _)| *id));
    let deposed: Set<BrokerId> = leaders.values().filter_map(|(before, _)| *before).collect();
    let elected: Set<BrokerId> = leaders.values().filter_map(|(_, after)| *after).collect();
    match offline.first() {
        Some(first) => {
            message!("narration-timer-offline", count = offline.len(), partition = situation.partition_name(*first))
        }
        None if !deposed.is_empty() => {
            let first = leaders.keys().next().map(|id| situation.partition_name(*id));
            let partition = first.as_ref().and_then(|name| situation.name_if_needed(name));
            message!("narration-timer-replace", brokers = name::numbers(&deposed), count = leaders.len(), partition)
        }
        None if !elected.is_empty() => message!("narration-timer-elect", brokers = name::numbers(&elected)),
        None if !left_isr.is_empty() => message!("narration-timer-remove", brokers = name::numbers(left_isr)),
        None => message!("narration-timer-rejoin", brokers = name::numbers(joined_isr)),
    }
}
