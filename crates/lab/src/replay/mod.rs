//! Replays a recording on the engine: the same configuration, the same acts, and state read at the same points.
//!
//! The result is a second recording to compare with Kafka's. Sessions, lag checks, checkpoints and elections run on the
//! engine's own timers, so their occurrence and order are compared too. Where the lab waited for a condition or for the
//! cluster to settle, so does the engine.
//!
//! A story that gets several controllers only from a `# Lab:` comment has one here; a crash of one of them changes nothing.

mod asking;
mod entries;
mod fetch_session;
mod looking;
mod metadata;
mod printing;
mod quorum;
mod setup;
mod stepping;
mod story_lines;

use std::collections::BTreeMap;

use replication::base::config::ControllerConfig;
use replication::base::id::{BrokerId, ControllerId, NodeId, TopicPartition};
use replication::base::rule::Rule;
use replication::base::time::{Millis, SimTime};
use replication::message::alter_partition::ProposedIsr;
use replication::message::application::{Answer, Completion};
use replication::message::fetch_session::SessionId;
use replication::message::{Envelope, Purpose as ModelPurpose};
use scenario::language::declared::Declared;
use scenario::runner::Runner;
use serde_json::Value;
use simulation::act::{Act as Choice, Links, Operation};
use simulation::cluster::Cluster;
use simulation::event::Happening;
use simulation::raft::DiskFault;

use crate::act::{Act, FIRST_CONTROLLER, Link, Purpose};
use crate::facts::{self, Facts};
use crate::internal_log::without_idle_changes;
use crate::quorum::Controller;
use crate::recording::{Header, Line, Look, Played, Recording, Wait, Want, has_facts};

/// How long nothing may move before the cluster counts as at rest: longer than the longest wait for another attempt to connect.
const QUIET: Millis = Millis(600);
/// The lab's polling interval. When it notices a change, brokers have had this long to learn of it.
const POLL: Millis = Millis(30);
/// How long the lab waits for anything.
const PATIENCE: Millis = Millis(40_000);
/// Seeds tried for elections among combined nodes.
const SEEDS: u64 = 32;

/// Something the engine cannot be given.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unsupported(pub String);

type Outcome<T> = Result<T, Unsupported>;

/// A run in progress.
#[derive(Debug)]
pub struct Replay {
    runner: Runner,
    /// The names that story lines can refer to.
    declared: Declared,
    /// For each consumer that does not poll: the facts that the lab read at its last `poll()`.
    at_last_poll: BTreeMap<String, Facts>,
    /// The engine's controller for each recorded one.
    controllers: BTreeMap<i32, ControllerId>,
    controller_config: ControllerConfig,
    /// The controllers at Kafka's last look.
    last_on_kafka: BTreeMap<i32, Controller>,
    needs_another_seed: bool,
    /// Partitions by name.
    partitions: BTreeMap<String, TopicPartition>,
    next_tag: u32,
    answers: BTreeMap<u32, Answer>,
    /// Tags of requests left open, by the act's number.
    open: BTreeMap<u32, u32>,
    /// Metadata records already reported.
    seen: usize,
    /// A Fetch let through, and what it was answered with.
    stepped: Option<(Envelope, Option<Envelope>)>,
    /// The session granted last to an `Act::SessionFetch`.
    fetch_session: SessionId,
    /// AlterPartition requests sent since the last look.
    proposals: Vec<(BrokerId, ProposedIsr)>,
    /// Of each broker, how many it has sent; and had, when links were held the last time.
    proposed: BTreeMap<i32, u32>,
    proposed_before: BTreeMap<i32, u32>,
    /// Connections that brokers have closed on the lab.
    closed: u32,
    records: u32,
}

/// Plays a recording; without one of Kafka's rules, if so asked.
pub fn replay(recording: &Recording, without: Option<Rule>) -> Outcome<Recording> {
    replay_from_seed(recording, without, 1)
}

/// The seed decides the engine's latencies and random time-outs.
pub(crate) fn replay_from_seed(recording: &Recording, without: Option<Rule>, first: u64) -> Outcome<Recording> {
    for seed in first..first + SEEDS {
        let mut replay = Replay::new(&recording.header, without, seed)?;
        let replayed = play(&mut replay, recording);
        if !replay.needs_another_seed {
            return replayed;
        }
    }
    Err(Unsupported(format!("none of {SEEDS} seeds elects the controllers that Kafka elected")))
}

fn play(replay: &mut Replay, recording: &Recording) -> Outcome<Recording> {
    let mut lines = Vec::new();
    for line in &recording.lines {
        lines.push(match line {
            Line::Act(played) => Line::Act(Played { result: replay.act(played.n, &played.act)?, ..played.clone() }),
            Line::Wait(wait) => {
                let came = replay.wait(&wait.want)?;
                replay.run_for(POLL);
                Line::Wait(Wait { came, ..wait.clone() })
            }
            Line::Look(look) => Line::Look(Box::new(replay.look(look))),
            Line::Expect(expect) => Line::Expect(expect.of_the_engine()),
            other => other.clone(),
        });
    }
    Ok(Recording { header: recording.header.clone(), lines })
}

impl Replay {
    fn new(header: &Header, without: Option<Rule>, seed: u64) -> Outcome<Self> {
        let mut replay = Replay {
            runner: Runner::new(seed),
            declared: Declared::default(),
            at_last_poll: BTreeMap::new(),
            controllers: BTreeMap::new(),
            controller_config: ControllerConfig::default(),
            last_on_kafka: BTreeMap::new(),
            needs_another_seed: false,
            partitions: BTreeMap::new(),
            next_tag: 0,
            answers: BTreeMap::new(),
            open: BTreeMap::new(),
            seen: 0,
            stepped: None,
            fetch_session: SessionId::NONE,
            proposals: Vec::new(),
            proposed: BTreeMap::new(),
            proposed_before: BTreeMap::new(),
            closed: 0,
            records: 0,
        };
        if let Some(rule) = without {
            replay.operate(Operation::SwitchRule { rule, on: false })?;
        }
        setup::cluster(&mut replay, header)?;
        replay.settle();
        Ok(replay)
    }

    fn cluster(&self) -> &Cluster {
        &self.runner.history.world().cluster
    }

    fn node(&self, id: i32) -> NodeId {
        self.controllers.get(&id).map_or(NodeId::Broker(BrokerId(id)), |id| NodeId::Controller(*id))
    }

    /// The engine's links; of several controllers one stands for all.
    fn links(&self, links: &[Link]) -> Vec<Links> {
        let mut found: Vec<Links> = Vec::new();
        for link in links {
            let links = Links {
                from: self.node(link.from),
                to: self.node(link.to),
                purpose: link.purpose.map(purpose),
                both_ways: link.both_ways,
            };
            if links.from != links.to && !found.contains(&links) {
                found.push(links);
            }
        }
        found
    }

    /// Runs an act on the engine and returns its result in the recording's format.
    fn act(&mut self, n: u32, act: &Act) -> Outcome<Value> {
        match act {
            Act::Crash { node } | Act::Stop { node } | Act::Start { node }
                if *node >= FIRST_CONTROLLER && self.controllers.len() > 1 && self.cluster().quorum.is_none() => {}
            Act::Crash { node } => self.operate(Operation::Crash(self.node(*node)))?,
            Act::LoseDisk { node } => self.operate(match self.controllers.get(node) {
                Some(&id) => Operation::ControllerDisk { id, fault: DiskFault::Lost },
                None => Operation::LoseDisk(BrokerId(*node)),
            })?,
            Act::AddController { node } => self.add_controller(*node, ControllerId(*node))?,
            Act::ChangeVoter { node, add } => return self.change_voter(*node, *add),
            Act::Line { text } => return self.story_line(text),
            Act::Stop { node } => self.stop(*node)?,
            Act::Start { node } => self.start(*node)?,
            Act::Pause { node } => self.operate(Operation::Pause(self.node(*node)))?,
            Act::Resume { node } => self.operate(Operation::Resume(self.node(*node)))?,
            Act::Hold { links } => {
                self.proposed_before.clone_from(&self.proposed);
                self.each(links, &[Operation::Hold])?;
            }
            Act::Release { links } => self.each(links, &[Operation::Release])?,
            // A gate closes connections at once, and so does the engine here, rather than let requests time out.
            Act::Cut { links } => self.each(links, &[Operation::Reset, Operation::Cut])?,
            Act::Heal { links } => self.each(links, &[Operation::Heal, Operation::Reset])?,
            Act::Reset { links } => self.each(links, &[Operation::Reset])?,
            Act::Lose { link } => self.each(&[*link], &[Operation::Lose])?,
            Act::Step { link } => return self.step(*link),
            _ => return self.request(n, act),
        }
        Ok(Value::Null)
    }

    fn each(&mut self, links: &[Link], operations: &[fn(Links) -> Operation]) -> Outcome<()> {
        for links in self.links(links) {
            for operation in operations {
                self.operate(operation(links))?;
            }
        }
        Ok(())
    }

    fn operate(&mut self, operation: Operation) -> Outcome<()> {
        let step = self.runner.history.advance(&Choice::Operate(operation));
        self.note(&step.completed);
        match step.happening {
            Happening::Ineffective(why) => Err(Unsupported(format!("{why:?}"))),
            _ => Ok(()),
        }
    }

    fn add_controller(&mut self, recorded: i32, id: ControllerId) -> Outcome<()> {
        self.controllers.insert(recorded, id);
        self.operate(Operation::AddController { id, config: self.controller_config.clone() })
    }

    fn stop(&mut self, node: i32) -> Outcome<()> {
        let node = self.node(node);
        self.operate(Operation::Stop(node))?;
        let process = [Some(node), self.cluster().other_half(node)];
        self.until(|replay| process.iter().flatten().all(|node| replay.cluster().slots[node].process.is_none()));
        Ok(())
    }

    /// Starts a broker and waits, as the lab does, until its new incarnation is registered and unfenced.
    fn start(&mut self, id: i32) -> Outcome<()> {
        let node = self.node(id);
        self.operate(Operation::Start(node))?;
        let cluster = self.cluster();
        let broker = node.broker().or_else(|| cluster.other_half(node)?.broker());
        let Some(broker) = broker.filter(|_| cluster.quorum.is_none() || cluster.has_majority()) else { return Ok(()) };
        let incarnation = cluster.slots[&NodeId::Broker(broker)].incarnation;
        self.until(|replay| {
            let image = replay.cluster().metadata();
            let registration = image.and_then(|image| image.brokers.get(&broker));
            registration.is_some_and(|registration| registration.incarnation.0 == incarnation && !registration.fenced)
        });
        Ok(())
    }

    fn wait(&mut self, want: &Want) -> Outcome<bool> {
        Ok(match want {
            Want::Partition { partition, facts } => {
                let id = self.partition(partition)?;
                self.until(|replay| replay.record(id).is_some_and(|record| has_facts(&record, facts)))
            }
            Want::Rest => {
                self.settle();
                true
            }
            Want::Time { for_ms } => {
                self.run_for(Millis((*for_ms).into()));
                true
            }
            Want::Fenced { broker } => self.until(|replay| replay.is_fenced(*broker) == Some(true)),
            Want::Unfenced { broker } => self.until(|replay| replay.is_fenced(*broker) == Some(false)),
            Want::Quorum { active } => self.await_quorum(*active),
            Want::Facts { subject, facts } => {
                self.within(Millis(facts::PATIENCE_MS.into()), |replay| replay.has_facts(subject, facts))
            }
            Want::Held { link } => {
                let links = self.links(&[*link]);
                self.until(|replay| links.iter().any(|link| replay.held(*link).is_some()))
            }
            Want::Proposed { broker } => {
                self.until(|replay| replay.proposed.get(broker) > replay.proposed_before.get(broker))
            }
        })
    }

    fn is_fenced(&self, broker: i32) -> Option<bool> {
        let registration = self.cluster().metadata()?.brokers.get(&BrokerId(broker))?;
        Some(registration.fenced)
    }

    fn partition(&self, name: &str) -> Outcome<TopicPartition> {
        let found = self.partitions.get(name).copied();
        found.ok_or_else(|| Unsupported(format!("{name} does not exist")))
    }

    /// Runs until a condition holds; false on time-out.
    fn until(&mut self, is_so: impl FnMut(&Self) -> bool) -> bool {
        self.within(PATIENCE, is_so)
    }

    fn within(&mut self, patience: Millis, mut is_so: impl FnMut(&Self) -> bool) -> bool {
        let end = self.cluster().now + patience;
        loop {
            if is_so(self) {
                return true;
            }
            if !self.advance(end) {
                return false;
            }
        }
    }

    /// One step, if it is due by `end`.
    fn advance(&mut self, end: SimTime) -> bool {
        if self.cluster().next_due_at().is_none_or(|at| at > end) {
            self.runner.history.advance(&Choice::Wait(end));
            return false;
        }
        let step = self.runner.history.advance(&Choice::Due);
        if let Happening::Disconnected { told, .. } = step.happening
            && matches!(told, NodeId::Client(_))
        {
            self.closed += 1;
        }
        self.note(&step.completed);
        self.note_sent(step.number);
        true
    }

    fn note(&mut self, completed: &[Completion]) {
        for completion in completed {
            if let Completion::Answered { tag, answer } = completion {
                self.answers.insert(*tag, answer.clone());
            }
        }
    }

    /// Runs until nothing that is compared has moved for a while.
    fn settle(&mut self) {
        self.settle_with(&Facts::new());
    }

    /// Also waits for the groups, transactions and clients that `watched` has facts of.
    fn settle_with(&mut self, watched: &Facts) {
        let quiet = if watched.is_empty() { QUIET } else { Millis(facts::QUIET_MS.into()) };
        let state = |replay: &Self| (without_idle_changes(&replay.snapshot()), replay.facts_like(watched));
        let begin = self.cluster().now;
        let (mut last, mut since) = (state(self), begin);
        while self.cluster().now < begin + PATIENCE {
            self.run_for(Millis(20));
            let (current, now) = (state(self), self.cluster().now);
            let is_busy = facts::is_busy(&current.1) && now < begin + Millis(facts::BUSY_MS.into());
            if current != last {
                (last, since) = (current, now);
            } else if now >= since + quiet && !is_busy {
                return;
            }
        }
    }

    fn look(&mut self, kafka: &Look) -> Look {
        self.settle_with(&kafka.facts);
        self.name_partitions();
        self.last_on_kafka = kafka.quorum.iter().flat_map(|quorum| quorum.on.clone()).collect();
        Look {
            n: kafka.n,
            line: kafka.line,
            partitions: self.snapshot(),
            renamed_logs: self.renamed_logs(),
            quorum: self.read_quorum(),
            facts: self.facts_like(&kafka.facts),
            changes: self.new_changes(),
            proposals: self.new_proposals(),
            fetches: Vec::new(),
            ms: kafka.ms,
        }
    }
}

fn purpose(purpose: Purpose) -> ModelPurpose {
    match purpose {
        Purpose::Fetch => ModelPurpose::Fetch,
        Purpose::Heartbeat => ModelPurpose::Heartbeat,
        Purpose::AlterPartition => ModelPurpose::AlterPartition,
        Purpose::Metadata => ModelPurpose::Metadata,
        Purpose::Forwarding => ModelPurpose::Forwarding,
        Purpose::TxnMarkers => ModelPurpose::TxnMarkers,
        Purpose::TxnVerification => ModelPurpose::TxnVerification,
    }
}
