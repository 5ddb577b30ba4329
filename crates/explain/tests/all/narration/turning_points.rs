//! The marks of a figure, compared with what a walk through the run finds: every election, truncation and outage is
//! told, the losses add up to the tally, and no headline is a filler.
//!
//! `HIGHWATER_SEEDS=300` runs more seeds.

use std::collections::BTreeMap;

use explain::figure::{FigureMark, marks};
use explain::{Arg, Message};
use scenario::free_play::CLUSTERS;
use simulation::ground_truth::LossCause;
use view::board::ProblemKind;

use super::english;
use super::menus::Dice;
use super::random_acts::seeds_or;
use crate::tour::visitor::{SECOND, Visitor};

const SEEDS: u64 = 10;
/// An event's mark comes at most this much later (µs). Several leaders of a rack are replaced one after another.
const PROMPTLY: i64 = 5_000_000;
const READING_INTERVAL: usize = 500_000;
/// An outage counts if it is there at so many readings in a row.
const LASTING_READINGS: usize = 7;

const ELECTIONS: &[&str] = &["narration-elected", "narration-elected-but-down", "narration-steady-new-leaders"];
const TRUNCATIONS: &[&str] = &["narration-truncated", "narration-stale-truncated", "narration-lesson-truncated"];
const ONE_LOSS: &str = "narration-record-lost";
const LOSS_COUNTS: &[&str] = &[
    "problem-lost",
    "problem-lost-in-all",
    "narration-records-lost",
    "narration-committed-lost",
    "narration-stale-truncated",
];

/// The names of the sentences that tell of an outage. That a partition has no working leader implies that writes wait.
fn sentences_for(outage: ProblemKind) -> Vec<&'static str> {
    let offline = ["offline", "leaderless", "no-leader-for-record"];
    let dead_leader = ["dead-leader", "no-new-leader", "elected-but-down", "no-leader-for-record"];
    let waits = ["stalled", "rejected", "steady-still-waiting", "waited", "leader-paused"];
    // These are about the user's single record.
    let held = ["held-up", "leader-cut-off", "stuck", "refused", "at-former-leader", "not-written-yet", "holders"];
    match outage {
        ProblemKind::Offline => offline.into(),
        ProblemKind::DeadLeader => dead_leader.into(),
        ProblemKind::NoController => vec!["no-controller", "only-controller-down"],
        _ => [&offline[..], &dead_leader, &waits, &held].concat(),
    }
}

/// Free play with faults that overlap, a few repairs, and single sends or steady sending.
fn play(seed: u64) -> Visitor {
    let mut dice = Dice::new(seed);
    let cluster = [0, 0, 1, 0, 2][seed as usize % 5];
    let (mut visitor, brokers) = (Visitor::of(CLUSTERS[cluster]), if cluster == 2 { 6 } else { 3 });
    let acks = dice.word(&["1", "1", "all", "0"]);
    let mut lines = visitor.lines_to_keep_sending(Some(&acks)).filter(|_| !seed.is_multiple_of(3));
    let mut repairs = Vec::new();
    for _ in 0..9 {
        if lines.is_some_and(|lines| visitor.view.act(visitor.position(), &lines).is_ok()) {
            visitor.waits(
                [SECOND / 5, SECOND, 4 * SECOND, 12 * SECOND, 12 * SECOND, 12 * SECOND, 35 * SECOND]
                    [dice.index_below(7)],
            );
        }
        let leader = visitor.board().partitions[0].leader.filter(|_| dice.index_below(3) > 0);
        let [one, other] = [leader, None].map(|id| format!("b{}", id.unwrap_or(1 + dice.index_below(brokers) as i32)));
        let (fault, repair) = match if repairs.len() > 2 { 1 } else { dice.index_below(11) } {
            0..=2 if !repairs.is_empty() => (repairs.remove(dice.index_below(repairs.len())), None),
            3 | 4 if !visitor.is_sending() => (visitor.lines_to_send(&acks).unwrap_or_default(), None),
            0 | 3 | 5 => (format!("isolate {one}"), Some(format!("heal {one}"))),
            6 => (format!("cut {one}-{other}"), Some(format!("heal {one}-{other}"))),
            7 => (format!("pause {one}"), Some(format!("resume {one}"))),
            8 => ("crash c1".into(), Some("start c1".into())),
            _ => (
                format!("{} {one}", dice.word(&["crash", "crash", "stop", "power-loss"])),
                Some(format!("start {one}")),
            ),
        };
        repairs.extend(repair);
        lines = Some(fault);
    }
    visitor
}

/// What has happened in a run. Times are since its `begin`.
#[derive(Default)]
struct Events {
    /// The position and the time of each, with the sentences that would tell of it.
    instants: Vec<(u64, i64, &'static [&'static str])>,
    /// The first and the last reading of each.
    outages: Vec<(ProblemKind, i64, i64)>,
    lost: u32,
}

fn events(visitor: &mut Visitor) -> Events {
    let mut found = Events { lost: visitor.board().tally.unwrap().states.lost, ..Events::default() };
    let (view, mut leaders) = (&mut visitor.view, BTreeMap::new());
    let (begin, end, clock) = (view.session().begin().position, view.current_place(), view.clock());
    let mut removals = 0;
    view.session().history().clone().each_step(begin - 1, end.position, &mut |step, world| {
        let (cluster, time) = (&world.cluster, clock.time(world.cluster.now));
        for id in cluster.partitions() {
            let leader = cluster.registration(id).and_then(|it| it.leader);
            if leaders.insert(id, leader).is_some_and(|old| old != leader) && leader.is_some() {
                found.instants.push((step.number, time, ELECTIONS));
            }
        }
        let mut new = world.truth.losses.iter().skip(std::mem::replace(&mut removals, world.truth.losses.len()));
        if new.any(|it| it.cause == LossCause::Truncation && !it.batches.is_empty()) {
            found.instants.push((step.number, time, TRUNCATIONS));
        }
    });
    let readings = Vec::from_iter((0..end.time).step_by(READING_INTERVAL).map(|time| {
        view.position_at(time);
        (time, Vec::from_iter(view.problems().outages().map(|it| it.kind)))
    }));
    use ProblemKind::*;
    for kind in [Offline, DeadLeader, NoController, Rejected, Stalled] {
        let periods = readings.split(|(_, kinds)| !kinds.contains(&kind)).filter(|it| it.len() >= LASTING_READINGS);
        found.outages.extend(periods.map(|period| (kind, period[0].0, period[period.len() - 1].0)));
    }
    found
}

/// With those that a sentence lists.
fn sentences(mark: &FigureMark) -> Vec<&Message> {
    fn add<'a>(arg: &'a Arg, all: &mut Vec<&'a Message>) {
        match arg {
            Arg::Message(message) => all.push(message),
            Arg::List(list) => list.iter().for_each(|it| add(it, all)),
            _ => {}
        }
    }
    let mut all = Vec::from_iter(mark.headline.iter().chain(&mark.text));
    all.clone().iter().flat_map(|it| &it.args).for_each(|(_, arg)| add(arg, &mut all));
    all
}

fn faults_of(marks: &[FigureMark], events: &Events) -> Vec<String> {
    let mut faults = Vec::new();
    for (position, time, ids) in &events.instants {
        let mut prompt = marks.iter().filter(|it| it.position >= *position && it.time <= time + PROMPTLY);
        if !prompt.any(|mark| sentences(mark).iter().any(|it| ids.contains(&&*it.id))) {
            faults.push(format!("untold: {} at {time}", ids[0]));
        }
    }
    for &(kind, from, to) in &events.outages {
        // Its fault may come a little before, and the length of a wait is told after.
        let mut during = marks.iter().filter(|it| (from - PROMPTLY..=to + PROMPTLY).contains(&it.time));
        let tells = |it: &&Message| sentences_for(kind).iter().any(|name| it.id.ends_with(&format!("-{name}")));
        if !during.any(|mark| sentences(mark).iter().any(tells)) {
            faults.push(format!("untold: {kind:?} from {from} to {to}"));
        }
    }
    let count = |it: &Message| match it.arg("records") {
        _ if it.id == ONE_LOSS => Some(1),
        Some(Arg::Number(records)) if LOSS_COUNTS.contains(&&*it.id) => Some(*records),
        _ => None,
    };
    let told = marks.iter().rev().find_map(|mark| sentences(mark).into_iter().filter_map(count).max());
    if events.lost > 0 && told != Some(events.lost.into()) {
        faults.push(format!("miscounted: {told:?} of {} lost records", events.lost));
    }
    for pair in marks.windows(2) {
        let is_increment = pair[1].headline.iter().any(|it| it.id == "problem-more-lost");
        let [act, next_act] = [0, 1].map(|index| pair[index].key.rsplit_once(' ').map(|(act, _)| act));
        let is_repeat = act == next_act && pair[0].headline == pair[1].headline;
        let is_event = pair[1].headline.iter().any(|it| [ELECTIONS, TRUNCATIONS].concat().contains(&&*it.id));
        if is_increment || pair[1].headline.is_empty() || is_repeat && !is_event {
            faults.push(format!("filler at {}", pair[1].time));
        }
    }
    faults
}

fn figure_of(visitor: &mut Visitor) -> (Vec<FigureMark>, Events) {
    let end = visitor.position();
    let events = events(visitor);
    (marks(&mut visitor.view, 0, end, end), events)
}

#[test]
fn every_election_truncation_and_outage_is_told_and_the_losses_add_up() {
    let (mut failures, mut counts) = (Vec::new(), [0; 5]);
    for seed in seeds_or(SEEDS) {
        let visitor = &mut play(seed);
        let (marks, events) = figure_of(visitor);
        let count = |ids| events.instants.iter().filter(|it| it.2 == ids).count();
        let found = [marks.len(), count(ELECTIONS), count(TRUNCATIONS), events.outages.len(), events.lost as usize];
        counts.iter_mut().zip(found).for_each(|(sum, added)| *sum += added);
        let faults = faults_of(&marks, &events);
        if !faults.is_empty() {
            let line = |it: &FigureMark| format!("{} {} | {}\n", it.time, english(&it.headline), english(&it.text));
            failures.push(format!("seed {seed}: {faults:?}\n{}", String::from_iter(marks.iter().map(line))));
        }
    }
    println!("marks, elections, truncations, outages and lost records: {counts:?}");
    assert!(failures.is_empty(), "{} seeds failed\n{}", failures.len(), failures.join("\n"));
    assert!(seeds_or(SEEDS).count() < SEEDS as usize || !counts.contains(&0), "{counts:?}");
}

#[test]
fn the_check_catches_a_dropped_mark() {
    let visitor = &mut Visitor::of(CLUSTERS[0]);
    let sending = visitor.lines_to_keep_sending(Some("1")).unwrap();
    for (lines, seconds) in [(&*sending, 2), ("isolate b1", 12), ("heal b1", 20), ("crash c1", 8)] {
        visitor.view.act(visitor.position(), lines).unwrap();
        visitor.waits(seconds * SECOND);
    }
    let (marks, events) = figure_of(visitor);
    assert_eq!(faults_of(&marks, &events), [""; 0]);
    for (dropped, fault) in [
        ("elected", "untold: narration-elected"),
        ("stale-truncated", "untold: narration-truncated"),
        ("stale-truncated", "miscounted"),
        ("crash", "untold: NoController"),
    ] {
        let rest = Vec::from_iter(marks.iter().filter(|it| !it.id.starts_with(dropped)).cloned());
        let faults = faults_of(&rest, &events);
        assert!(faults.iter().any(|it| it.starts_with(fault)), "without {dropped}: {faults:?}");
    }
}
