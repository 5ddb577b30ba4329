//! Follows the advice of *Why* and *Try* in random troubled clusters, waits 15 minutes, and then reads the logs. It uses
//! neither the ledger nor `scenario::remedy`, so it doesn't share their mistakes.
//!
//! `HIGHWATER_SEEDS=1000` runs more seeds, and `HIGHWATER_SEEDS=17..18` chosen ones.

use std::collections::{BTreeMap, BTreeSet};

use explain::narration::{Action, Suggestion, suggest};
use explain::why::fix;
use explain::{Arg, Message};
use replication::base::id::{NodeId, RecordId};
use replication::base::time::Micros;
use replication::log::log::Log;
use simulation::act::StepInput;
use simulation::ground_truth::Outcome;
use simulation::world::World;
use view::name;
use view::session::SessionView;
use view::why::{Concern, Question};

use crate::narration::english;
use crate::narration::menus::Dice;
use crate::narration::random_acts::seeds_or;

const AFTERMATH: Micros = Micros(15 * 60_000_000);
const TOPICS: [&str; 3] = ["orders", "audit", "clicks"];

/// Every twelfth seed has combined nodes and a dynamic quorum. Idle followers fetch rarely, which makes waiting cheap.
/// The timers that lead to elections have Kafka's defaults.
fn set_up(dice: &mut Dice, brokers: usize) -> String {
    let quorum =
        if dice.seed % 12 == 11 { "controllers=3 process.roles=broker,controller kraft.version=1" } else { "" };
    let (elr, seed) = (dice.word(&["0", "1", "1"]), dice.seed);
    let mut story = format!(
        "cluster brokers={brokers} seed={seed} {quorum} eligible.leader.replicas.version={elr} \
         replica.fetch.wait.max.ms=8000\nproducer careful\nproducer eager acks=1\n"
    );
    for topic in TOPICS {
        let mut free = Vec::from_iter(1..=brokers);
        let count = dice.pick(&[1, 2, 2, 3, 3]).unwrap();
        let replicas = Vec::from_iter((0..count).map(|_| free.remove(dice.index_below(free.len())).to_string()));
        let (min_isr, is_unclean) = (count.min(1 + dice.index_below(2)), dice.index_below(4) == 0);
        story += &format!(
            "topic {topic} assignment={} min.insync.replicas={min_isr} unclean.leader.election.enable={is_unclean}\n\
             produce {topic} key=k{{n}} count=2 from=careful\nproduce {topic} key=e from=eager\n",
            replicas.join(",")
        );
    }
    story + "run 1s\nbegin"
}

/// A run that has had a few faults and repairs, with writes between them.
fn troubled_cluster(dice: &mut Dice) -> SessionView {
    let brokers = 3 + usize::from(dice.seed % 4 == 2);
    let mut view = SessionView::open(&set_up(dice, brokers)).unwrap();
    let (mut position, mut acts_left) = (view.session().begin().position, 2 + dice.index_below(5));
    while acts_left > 0 {
        let [one, other] = [(); 2].map(|()| 1 + dice.index_below(brokers));
        let act = match dice.index_below(20) {
            0..=10 => format!("{} b{one}", dice.word(&["stop", "stop", "crash", "lose-disk", "power-loss"])),
            11..=14 => format!("start b{one}"),
            15 => format!("{} b{one}", dice.word(&["isolate", "pause"])),
            16 => format!("cut b{one}-b{other}"),
            17 => dice.word(&["crash c1", "cut b1-c1", "cut b2-c1"]),
            _ => format!("elect unclean {}-0", dice.word(&TOPICS)),
        };
        let (wait, topic) = (dice.word(&["1s", "12s", "12s"]), dice.word(&TOPICS));
        let (count, producer) = (1 + dice.index_below(3), dice.word(&["careful", "eager"]));
        let lines = format!("{act}\nrun {wait}\nproduce {topic} key=k{{n}} count={count} from={producer}\nrun 1s");
        if let Ok(end) = view.act(position, &lines) {
            (position, acts_left) = (end.position, acts_left - 1);
        }
    }
    view
}

/// The records in each leader's log. For a partition without a leader, those on any disk that no later leader has
/// replaced.
fn stored_records(world: &World) -> BTreeSet<RecordId> {
    let mut all = BTreeSet::new();
    for id in world.cluster.partitions() {
        let leader = world.cluster.leaders_log(id);
        let logs: Vec<(_, &Log)> = leader.map_or_else(|| world.cluster.logs(id), |leader| vec![leader]);
        for batch in logs.iter().flat_map(|(_, log)| log.batches_from(log.log_start_offset())) {
            let mut later = world.truth.partitions[&id].leaderships.iter().filter(|it| it.epoch > batch.leader_epoch);
            if leader.is_some() || !later.any(|it| it.start_offset.is_some_and(|start| start <= batch.base_offset)) {
                all.extend(batch.records.iter().map(|record| record.id));
            }
        }
    }
    all
}

/// Follows advice, once for each different text. An empty text is the advice to wait.
struct Futures<'a> {
    view: &'a SessionView,
    known: BTreeMap<String, World>,
}

impl Futures<'_> {
    fn after(&mut self, lines: &str) -> &World {
        self.known.entry(lines.into()).or_insert_with(|| {
            let mut view = self.view.clone();
            if !lines.is_empty() {
                view.act(view.current_place().position, lines).expect("the advice can be followed");
            }
            let mut world = view.session().history().world().clone();
            let end = world.cluster.now + AFTERMATH;
            while world.cluster.next_due_at().is_some_and(|due| due <= end) {
                world.act(&StepInput::Due);
            }
            world
        })
    }

    /// The acknowledged records that are gone after `lines`. An uncommitted one doesn't count if it is also gone after
    /// `alternative`.
    fn lost(&mut self, lines: &str, alternative: &str) -> i64 {
        let now = self.view.session().history().world();
        let gone = &stored_records(now) - &stored_records(self.after(lines));
        let counts = |id: &RecordId| {
            let batch = now.truth.record(*id).unwrap().1.unwrap();
            batch.result.is_some_and(|result| matches!(result.outcome, Outcome::Acknowledged { .. }))
                && (batch.committed.is_some() || stored_records(self.after(alternative)).contains(id))
        };
        gone.into_iter().filter(counts).count() as i64
    }

    /// Whether a process that `lines` start is down again in the end.
    fn starts_in_vain(&mut self, lines: &str) -> bool {
        let started =
            Vec::from_iter(lines.lines().filter_map(|it| it.strip_prefix("start ")).flat_map(|it| it.split(' ')));
        let cluster = &self.after(lines).cluster;
        cluster.slots.iter().any(|(id, slot)| slot.node().is_none() && started.contains(&&*name::node(cluster, *id)))
    }
}

/// How many lost records these sentences announce.
fn announced(sentences: &[Message]) -> i64 {
    sentences.iter().filter_map(|it| if let Arg::Number(count) = it.arg("lost")? { Some(*count) } else { None }).sum()
}

fn lines_of(suggestion: &Suggestion) -> &str {
    let Action::Line { line } = &suggestion.action else { panic!("{suggestion:?} is not a fix") };
    line
}

/// The seeds in which each thing happened, with their stories.
type Findings = BTreeMap<&'static str, Vec<(u64, String)>>;

fn play(seed: u64, counts: &mut BTreeMap<&'static str, usize>, failures: &mut Findings) {
    let dice = &mut Dice::new(seed);
    let mut view = troubled_cluster(dice);
    if view.problems().open().next().is_none() {
        return;
    }
    let (story, start) = (view.clone().text(), view.clone());
    let mut futures = Futures { view: &start, known: BTreeMap::new() };
    let mut count = |what| *counts.entry(what).or_default() += 1;
    let mut forbid = |what, is_so: bool, said: &[Message]| {
        if is_so {
            failures.entry(what).or_default().push((seed, format!("{}\n{story}", english(said))));
        }
    };

    count("Try: asked");
    // Sending a record to see it rejected is a lesson, and not a remedy.
    let tried = suggest(&mut view).filter(|it| matches!(it.action, Action::Line { .. }));
    if let Some(tried) = &tried {
        count("Try: offers a fix");
        let said = std::slice::from_ref(&tried.words);
        forbid("Try loses records", futures.lost(lines_of(tried), "") > 0, said);
        forbid("a started process halts", futures.starts_in_vain(lines_of(tried)), said);
    }

    let cluster = &start.session().history().world().cluster;
    let down = cluster.brokers().filter(|(id, _)| cluster.node(NodeId::Broker(*id)).is_none());
    let offline = cluster.partitions().into_iter().filter(|id| cluster.acting_leader(*id).is_none());
    let mut specific = Vec::from_iter(down.map(|(id, _)| Question::Session { broker: id.0 }));
    specific.extend(offline.map(|id| Question::Leadership { partition: name::partition(cluster.metadata(), id) }));
    for question in [Question::Problem { about: Concern::Worst, node: None }].into_iter().chain(dice.pick(&specific)) {
        count("Why: asked");
        let Some(fix) = fix(&mut view, &question) else { continue };
        let (said, lines) = (&fix.sentences[..], fix.suggestion.as_ref().map_or("", lines_of));
        if !lines.is_empty() {
            count(if announced(said) == 0 { "Why: offers a fix" } else { "Why: offers steps that lose records" });
            forbid("Why loses more than it says", futures.lost(lines, "") > announced(said), said);
            forbid("a started process halts", futures.starts_in_vain(lines), said);
            let is_same_matter = matches!(question, Question::Problem { .. }) && announced(said) == 0;
            forbid("Why and Try disagree", is_same_matter && tried.as_ref().map(lines_of) != Some(lines), said);
        }
        if said.iter().any(|sentence| sentence.arg("wait").is_some()) {
            count(if lines.is_empty() { "Why: says to wait" } else { "Why: also says that waiting works" });
            forbid("waiting loses more than Why says", futures.lost("", lines) > announced(said), said);
        } else if lines.is_empty() {
            println!("no advice in seed {seed} for {question:?}: {}\n{story}", english(said));
        }
    }
}

#[test]
fn following_the_advice_loses_no_more_than_it_says() {
    let (mut counts, mut failures) = Default::default();
    seeds_or(12).for_each(|seed| play(seed, &mut counts, &mut failures));
    println!("{counts:#?}");
    for (what, all) in &failures {
        let seeds = BTreeSet::from_iter(all.iter().map(|(seed, _)| *seed));
        println!("{what}, in {} seeds: {seeds:?}\n{}", seeds.len(), all[0].1);
    }
    assert!(failures.is_empty());
    // Silence would lose nothing either.
    assert!(
        2 * counts["Why: offers a fix"] > counts["Why: asked"]
            && 2 * counts["Try: offers a fix"] > counts["Try: asked"]
    );
}
