//! Builds the timeline from the history's track (its summary of the run) and the story's captions and acts.
//!
//! An act is something done to the cluster, and a position is a number of steps. A moment is a step worth showing, and
//! a finding is a violated invariant.

use replication::base::id::TopicPartition;
use replication::base::set::Set;
use replication::quorum::image::MetadataImage;
use scenario::free_play::{Preparation, is_free_play};
use scenario::language::command::Group;
use scenario::runner::Mark as StoryMark;
use scenario::session::Session;
use simulation::raft::Quorum;
use simulation::track::MomentKind;

use crate::internal::{self, LaneIndexes};
use crate::name;
use crate::steady::is_record_traffic;
use crate::time::Clock;
use crate::timeline::extent::extents;
use crate::timeline::incidental::is_incidental;
use crate::timeline::steady::{self, SteadySending};
use crate::timeline::{ActView, Caption, FindingMark, LessonKind, MomentKindView, PartitionId, Place, TimelinePart};
use crate::timeline::{act, client, named, subjects};
use crate::waits::WaitReader;

/// Every kind of moment. `TimelinePart::moments` refers to them by index.
pub fn moment_kinds() -> Vec<MomentKindView> {
    MomentKind::ALL
        .iter()
        .map(|kind| MomentKindView {
            name: kind.name().to_string(),
            weight: u32::from(kind.weight()),
            cues: (!kind.cues().is_empty()).then(|| kind.cues().iter().map(|cue| cue.name()).collect()),
        })
        .collect()
}

/// The timeline from a position, or from the story's `begin` if that is later, to the end of the run so far.
/// It also sets `indexes` to the numbering of partitions that the result uses.
pub(crate) fn timeline(
    session: &mut Session,
    from: u64,
    clock: Clock,
    indexes: &mut LaneIndexes,
    waits: &mut WaitReader,
) -> TimelinePart {
    let begin = session.begin();
    let preparation = Preparation::of(session);
    let from = from.max(begin.position);
    let history = session.history_mut();
    let final_world = history.world_at(history.end());
    let steady = steady::read(session, &final_world, clock, waits);
    let final_cluster = final_world.cluster;
    let end = StoryMark { position: final_cluster.steps, time: final_cluster.now.0 };
    let image = final_cluster.metadata();
    let track = session.history().track();
    let partition_name = |id: &_| name::partition(image, *id);
    let mut hidden = internal::unused(&final_cluster);
    hidden.extend(track.partitions().iter().filter(|id| internal::is_undone(track, id)).copied());
    *indexes = LaneIndexes::without(track.partitions(), &hidden);
    let has_captions = session.captions().last().is_some_and(|last| last.at.position >= from);
    let keys = if has_captions { subjects::keys_in(session) } else { Set::new() };
    let on_page = track.partitions().iter().zip(0..).filter(|(_, index)| indexes.on_page(*index).is_some());
    let is_internal = |id: &TopicPartition| image.is_some_and(|it| it.is_internal_topic(id.topic));
    TimelinePart {
        begin: mark(begin, clock),
        end: mark(end, clock),
        partitions: on_page.clone().map(|(id, _)| partition_name(id)).collect(),
        extents: extents(session.history(), &final_cluster, &Vec::from_iter(on_page.clone().map(|(id, _)| *id))),
        partition_ids: on_page
            .clone()
            .map(|(id, _)| PartitionId { topic: name::topic_of(image, *id), number: id.partition })
            .collect(),
        internal_partitions: on_page.filter(|(id, _)| is_internal(id)).map(|(id, _)| partition_name(id)).collect(),
        moments: moments(session, from, clock, indexes, steady.as_ref()),
        captions: session
            .captions()
            .iter()
            .filter(|caption| caption.at.position >= from)
            .map(|caption| Caption {
                id: caption.id.clone(),
                position: caption.at.position,
                time: mark(caption.at, clock).time,
                headline: caption.headline.clone(),
                text: caption.text.clone(),
                focus: caption.focus.entities.clone(),
                subjects: subjects::of_caption(caption, &keys, &final_cluster),
                stop: caption.stop.map(|stop| mark(stop, clock)),
            })
            .collect(),
        acts: session
            .executed()
            .iter()
            .enumerate()
            .filter(|(_, act)| act.line.group.acts())
            .filter(|(_, act)| act.from.position >= begin.position && act.from.position + 1 >= from)
            .map(|(index, act)| ActView {
                // `act.from` is the position before the act's step.
                position: act.from.position + 1,
                time: mark(act.from, clock).time,
                line: match &final_cluster.quorum {
                    Some(quorum) if act.line.group == Group::Processes || act.line.text.starts_with("isolate ") => {
                        without_aliases(&act.line.text, quorum)
                    }
                    _ => act.line.text.clone(),
                },
                command: act::command_name(&act.line).into(),
                processes: act::targets(act, session.history()),
                names_rack: act::names_rack(&act.line).then_some(true),
                new_topic: act::new_topic(&act.line.command),
                label: if act.is_user_action { act::label(&act.line) } else { String::new() },
                is_user_action: act.is_user_action,
                is_incidental: is_incidental(session.executed(), index).then_some(true),
                prepared_for: preparation.filter(|it| index < it.lines).map(|it| it.lesson),
                printed: act.printed.clone(),
                moment: (!is_incidental(session.executed(), index))
                    .then(|| named::of_act(session, act, steady.as_ref())),
            })
            .collect(),
        findings: violations(session, from, image, clock),
        lesson: lesson_kind(session),
        steady,
        is_free_play: is_free_play(session).then_some(true),
        clients: client::names(session, &final_cluster),
    }
}

fn lesson_kind(session: &Session) -> Option<LessonKind> {
    if session.attempt().is_some() {
        return Some(LessonKind::Challenge);
    }
    (!session.questions().is_empty()).then_some(LessonKind::Ask)
}

/// Replaces the names that a story has given to controllers with ids such as `c1`, because the page knows only those.
fn without_aliases(line: &str, quorum: &Quorum) -> String {
    let words = line.split(' ').map(|word| quorum.aliases.get(word).map_or(word.into(), ToString::to_string));
    Vec::from_iter(words).join(" ")
}

/// Four numbers for each moment: its position, its time, the index of its kind, and the index of its partition or -1.
fn moments(
    session: &Session,
    from: u64,
    clock: Clock,
    indexes: &LaneIndexes,
    steady: Option<&SteadySending>,
) -> Vec<i64> {
    let mut numbers = Vec::new();
    for moment in session.history().track().moments_from(from) {
        if is_record_traffic(moment.kind) && steady.is_some_and(|steady| steady.is_on_at(clock.time(moment.at))) {
            continue;
        }
        let index = moment.partition_index.map_or(Some(-1), |index| indexes.on_page(index.into()).map(i64::from));
        let Some(index) = index else { continue };
        numbers.extend_from_slice(&[moment.position as i64, clock.time(moment.at), moment.kind as i64, index]);
    }
    numbers
}

fn violations(session: &Session, from: u64, image: Option<&MetadataImage>, clock: Clock) -> Vec<FindingMark> {
    let track = session.history().track();
    let found = track.violations().iter().filter(|(at, _)| *at >= from);
    let time = |position: u64| {
        let first_moment = track.moments_from(position).next();
        first_moment.map_or(0, |moment| clock.time(moment.at))
    };
    found
        .map(|(position, violation)| FindingMark {
            position: *position,
            time: time(*position),
            invariant: violation.invariant.to_string(),
            statement: violation.statement().to_string(),
            partition: name::partition(image, violation.partition),
        })
        .collect()
}

/// Converts a position and time to the page's clock, which starts at the story's `begin`.
pub fn mark(mark: StoryMark, clock: Clock) -> Place {
    Place { position: mark.position, time: mark.time as i64 - clock.begin.0 as i64 }
}
