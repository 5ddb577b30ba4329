//! The caption during steady sending. It tells the state of the cluster from the list of problems, and nothing of single
//! records.
//!
//! The act is the last thing that the user did. This caption follows a send, and the end or start of a broker, at once.
//! Any other act is first confirmed by its usual caption, which stays if nothing is wrong.

use replication::base::config::Acks;
use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::set::Set;
use replication::log::metadata_record::PartitionRegistration;
use replication::node::Node;
use scenario::language::command::Command;
use view::board::ProcessState;
use view::event::consequence::Kind;
use view::name;
use view::problem::fault::{Fault, FaultKind};
use view::problem::wait::Obstacle;
use view::problem::{Problem, ProblemKind};
use view::steady::SteadySender;
use view::timeline::act::new_topic;

use super::caption::{Caption, Rank};
use super::problems::longest_wait;
use super::situation::Situation;
use super::{placement, record};
use crate::Message;
use crate::message::acks_arg;
use crate::problem::{self, follows_from, with_whole_racks};

/// The text states at most this many outages besides that of the headline.
const MAX_OTHER_OUTAGES: usize = 2;

/// What the headline and the text are made of.
struct State<'a> {
    situation: &'a Situation<'a>,
    sender: SteadySender,
    /// The user's partitions that have had an election since the act, with their present leaders.
    elected: Vec<(TopicPartition, BrokerId)>,
    /// The problem whose effect the headline has. A broker that is catching up after its return is none.
    worst: Option<&'a Problem>,
    /// The lost records, if they belong in the headline.
    loss: Option<&'a Problem>,
}

pub fn caption(situation: &Situation<'_>) -> Option<Caption> {
    use Command::*;
    let (sender, problems) = (situation.steady?, &situation.problems);
    let elected = new_leaders(situation);
    // Right after a failover from a dead leader, the new leader is the news.
    let is_news = |problem: &&Problem| match problem.kind.is_outage() {
        true => elected.is_empty() || !is_aftermath(problem),
        false => !problem.causes.is_empty(),
    };
    let worst = problems.open().find(is_news);
    let has_outage = worst.is_some_and(|worst| worst.kind.is_outage());
    let loss = problems.loss().filter(|it| it.kind == ProblemKind::Lost || !situation.lost.is_empty() && !has_outage);
    let names_broker = situation.board.brokers.iter().any(|broker| situation.names_broker(broker.id));
    let applies = match situation.command() {
        Produce(_) | Rate { .. } => true,
        Start(_) if names_broker => true,
        Crash(_) | Stop(_) | PowerLoss(_) if names_broker => !named_brokers(situation, true).is_empty() || has_outage,
        _ => !situation.is_just_after_act() && (worst.is_some() || loss.is_some()),
    };
    let state = applies.then_some(State { situation, sender, elected, worst, loss })?;
    let headline = state.headline();
    let text = state.text(&headline);
    (!headline.is_empty()).then(|| Caption { headline, text, ..Caption::empty(Rank::Steady) })
}

/// Whether writes wait only because the producer is still on its way from a leader that is down to the next one.
fn is_aftermath(problem: &Problem) -> bool {
    let is_passing = |obstacle| matches!(obstacle, Obstacle::FormerLeader | Obstacle::LeaderNotReady | Obstacle::None);
    problem.wait().is_some_and(|wait| is_passing(wait.obstacle))
        && problem.causes.iter().all(|fault| fault.kind == FaultKind::Down)
}

/// The brokers that the act names, and that are down or else are not.
fn named_brokers(situation: &Situation<'_>, are_down: bool) -> Vec<NodeId> {
    let brokers = situation.board.brokers.iter().filter(|it| situation.names_broker(it.id));
    brokers.filter(|it| situation.is_down(it.id) == are_down).map(|it| NodeId::Broker(BrokerId(it.id))).collect()
}

impl State<'_> {
    /// The act if it is recent or all is well, the faults, and what has come of them.
    fn headline(&self) -> Vec<Message> {
        let (situation, world) = (self.situation, self.situation.world());
        let mut headline = Vec::new();
        if situation.is_just_after_act() || self.worst.is_none() {
            headline.extend(added_topic(situation).into_iter().chain(self.confirmation()));
        }
        let is_halt = self.worst.is_some_and(|worst| worst.kind == ProblemKind::Halted);
        headline.extend(problem::causes(world, &self.faults()).filter(|_| !is_halt));
        headline.extend(self.loss.map(|loss| self.lost(loss)));
        let effect = match (self.worst, &self.elected[..]) {
            (Some(worst), _) if matches!(worst.kind, ProblemKind::DeadLeader | ProblemKind::DeadFollower) => {
                Some(message!("narration-steady-unnoticed"))
            }
            (Some(worst), _) if worst.kind.is_outage() => Some(problem::effect(world, worst)),
            _ if self.loss.is_some() => None,
            (Some(worst), elected) if worst.kind == ProblemKind::UnderMinIsr || elected.is_empty() => {
                (worst.kind != ProblemKind::Fault).then(|| problem::effect(world, worst))
            }
            (_, []) => None,
            (_, [(id, leader)]) => {
                Some(message!("narration-steady-leads", broker = leader.0, name = situation.partition_name(*id)))
            }
            (_, all) => Some(message!("narration-steady-new-leaders", partitions = all.len())),
        };
        headline.extend(effect);
        let is_worst_told = self.loss.is_some() || self.worst.is_some_and(|worst| worst.kind.is_outage());
        if !is_worst_told && situation.problems.outages().any(is_aftermath) {
            headline.push(message!("narration-steady-still-waiting"));
        }
        headline
    }

    fn confirmation(&self) -> Option<Message> {
        let (situation, SteadySender { rate, acks, .. }) = (self.situation, self.sender);
        match situation.command() {
            Command::Start(_) => is_back(situation),
            Command::Produce(_) | Command::Rate { .. } if self.worst.is_some() || self.loss.is_some() => situation
                .is_just_after_act()
                .then(|| message!("narration-steady-acks", acks = acks_arg(&name::acks(acks)))),
            Command::Produce(_) | Command::Rate { .. } => {
                let partitions = partitions_sent_to(situation).len() - self.unknown_partitions();
                Some(message!("narration-steady", rate, partitions))
            }
            _ => None,
        }
    }

    /// The causes of the worst problem. Brokers that are down are named together, and always right after a crash.
    fn faults(&self) -> Vec<Fault> {
        let problems = &self.situation.problems;
        // A backlog has no cause of its own, and must not hide the faults that are still in force.
        let has_causes = |problem: &&Problem| !problem.causes.is_empty();
        let lesser = || self.worst.and(problems.open().find(has_causes));
        let mut faults = match self.worst.filter(has_causes).or(self.loss).or_else(lesser) {
            Some(problem) if problem.kind == ProblemKind::Fault => problems.faults.all.clone(),
            problem => problem.map_or_else(Vec::new, |problem| problem.causes.clone()),
        };
        let has_crashed = self.situation.is_just_after_act() && !named_brokers(self.situation, true).is_empty();
        if has_crashed || faults.iter().any(|fault| fault.kind == FaultKind::Down) {
            let down =
                problems.faults.all.iter().filter(|it| it.kind == FaultKind::Down && it.nodes[0].broker().is_some());
            let mut all = Vec::from_iter(down.cloned());
            faults.retain(|fault| !all.contains(fault));
            all.append(&mut faults);
            return all;
        }
        faults
    }

    /// Its total is that of the tally.
    fn lost(&self, loss: &Problem) -> Message {
        match self.situation.lost.iter().map(|loss| loss.records).sum::<u32>() {
            records if (1..loss.records).contains(&records) => {
                message!("problem-more-lost", records, total = loss.records)
            }
            _ => problem::effect(self.situation.world(), loss),
        }
    }

    fn text(&self, headline: &[Message]) -> Vec<Message> {
        let (situation, problems, world) = (self.situation, &self.situation.problems, self.situation.world());
        let mut text = self.waiting_writes();
        let is_over = text.is_empty() && problems.outages().next().is_none() && !problems.has_unnoticed_failure();
        let wait = longest_wait(&situation.long_waits).filter(|_| is_over);
        text.extend(wait.map(|wait| message!("narration-steady-waited", wait)));
        let loss = record::loss_caption(situation).filter(|_| self.loss.is_some());
        text.extend(loss.into_iter().flat_map(|it| it.text).filter(|it| it.id == "narration-never-finds-out"));
        let have_taken_over = self.elected.iter().all(|(id, _)| situation.cluster().acting_leader(*id).is_some());
        let is_decided = !problems.has_unnoticed_failure() && problems.of_kind(ProblemKind::Offline).is_none();
        let past_loss = problems.loss().filter(|_| self.loss.is_none());
        let mut past_loss = past_loss.map(|loss| message!("problem-lost-earlier", records = loss.records));
        if !self.elected.is_empty() && have_taken_over && is_decided && situation.lost.is_empty() {
            text.extend(past_loss.take());
            text.push(match problems.loss() {
                None => message!("narration-steady-nothing-lost"),
                Some(_) => message!("narration-steady-nothing-more-lost"),
            });
            if self.sender.acks != Acks::All && matches!(situation.command(), Command::Crash(_) | Command::PowerLoss(_))
            {
                text.push(message!("narration-steady-luck", acks = acks_arg(&name::acks(self.sender.acks))));
            }
        }
        let under_replicated = problems.of_kind(ProblemKind::UnderReplicated).filter(|_| is_over);
        text.extend(under_replicated.map(|it| problem::effect(world, it)).filter(|it| !headline.contains(it)));
        text.extend(past_loss);
        let partitions = self.unknown_partitions();
        text.extend((partitions > 0).then(|| message!("narration-steady-unknown-partitions", partitions)));
        if text.is_empty() {
            text.push(message!("narration-waits-for", acks = acks_arg(&name::acks(self.sender.acks))));
        }
        text
    }

    /// What keeps writes from being acknowledged or read, apart from what the headline says.
    fn waiting_writes(&self) -> Vec<Message> {
        let (problems, mut all) = (&self.situation.problems, Vec::new());
        // Nobody's records wait for a partition of an internal topic, and *Why* counts only those with waiting records.
        let written_to = Set::from_iter(placement::user_partitions(self.situation).into_iter().map(|(id, _)| id));
        let count = |kind| {
            let affected = problems.of_kind(kind).into_iter().flat_map(|problem| &problem.partitions);
            affected.filter(|id| written_to.contains(*id)).count()
        };
        let partitions = count(ProblemKind::Offline) + count(ProblemKind::DeadLeader);
        all.extend((partitions > 0).then(|| message!("narration-steady-wait-for-leader", partitions)));
        let waits_for_all = self.sender.acks == Acks::All;
        let with_dead_follower = problems.of_kind(ProblemKind::DeadFollower).filter(|_| waits_for_all);
        let partitions = if waits_for_all { count(ProblemKind::DeadFollower) } else { 0 };
        all.extend((partitions > 0).then(|| message!("narration-steady-wait-for-copy", partitions)));
        let partitions = problems.of_kind(ProblemKind::UnderMinIsr).map_or(0, |problem| problem.partitions.len());
        if partitions > 0 && !waits_for_all && self.situation.min_isr_holds_high_watermark() {
            all.push(message!("narration-steady-unreadable", partitions));
        }
        let is_told = |problem: &Problem| {
            let waits_for_follower = problem.wait().is_some_and(|wait| wait.obstacle == Obstacle::Follower);
            let is_dead_follower = |it: &Problem| problem.causes.iter().any(|fault| it.causes.contains(fault));
            Some(problem) == self.worst
                || matches!(problem.kind, ProblemKind::DeadLeader)
                || problems.list.iter().any(|other| follows_from(problem, other))
                || waits_for_follower && with_dead_follower.is_some_and(is_dead_follower)
        };
        let (world, named) = (self.situation.world(), self.faults());
        let sentence = |problem: &Problem| match problem.causes.iter().all(|fault| named.contains(fault)) {
            true => problem::effect(world, problem),
            false => problem::statement(world, problem),
        };
        // Waiting records come first: the tally shows them, and so raises the question.
        let mut others = Vec::from_iter(problems.outages().filter(|problem| !is_told(problem)));
        replication::base::sort::sort_by_key(&mut others, |problem| !problem.kind.is_wait());
        all.extend(others.into_iter().take(MAX_OTHER_OUTAGES).map(sentence));
        all
    }

    /// How many partitions were added to a topic after the sending producer last asked about it.
    fn unknown_partitions(&self) -> usize {
        let Some(Node::Producer(producer)) = self.situation.cluster().node(NodeId::Client(self.sender.producer)) else {
            return 0;
        };
        let (known, partitions) = (producer.client().metadata.snapshot(), partitions_sent_to(self.situation));
        partitions.iter().filter(|(id, _)| (1..=id.partition).contains(&known.partition_count(id.topic))).count()
    }
}

/// A large cluster has more topics than streams, and a stream may name its partition.
fn partitions_sent_to<'a>(situation: &Situation<'a>) -> Vec<(TopicPartition, &'a PartitionRegistration)> {
    let (cluster, mut partitions) = (situation.cluster(), placement::user_partitions(situation));
    let running = view::steady::endless_feeds(cluster).filter(|active| active.feed.every.is_some());
    let streams = Vec::from_iter(
        running.filter_map(|it| Some((cluster.partition_named(&it.feed.topic, 0)?.topic, it.feed.partition))),
    );
    partitions
        .retain(|(id, _)| streams.contains(&(id.topic, None)) || streams.contains(&(id.topic, Some(id.partition))));
    partitions
}

fn is_back(situation: &Situation<'_>) -> Option<Message> {
    let (started, partitions) = (named_brokers(situation, false), placement::user_partitions(situation));
    let in_sync = started.iter().filter_map(|node| node.broker()).all(|id| {
        let is_in_isr = |(_, it): &(_, &PartitionRegistration)| it.isr.contains(&id) || !it.replicas.contains(&id);
        situation.broker_state(id.0) == ProcessState::Running && partitions.iter().all(is_in_isr)
    });
    let nodes = with_whole_racks(situation.cluster(), &started, /* starts_sentence */ true);
    (!nodes.is_empty()).then(|| message!("narration-steady-back", nodes, in_sync))
}

/// *+ topic* also starts a stream to the topic, and that line is the act.
fn added_topic(situation: &Situation<'_>) -> Option<Message> {
    let mut same_press = situation.acts.newest_first().take_while(|act| act.from.time == situation.act.from.time);
    let topic = same_press.find_map(|act| new_topic(&act.line.command))?;
    Some(message!("narration-topic", done = situation.cluster().partition_named(&topic, 0).is_some(), topic))
}

fn new_leaders(situation: &Situation<'_>) -> Vec<(TopicPartition, BrokerId)> {
    let is_elected = |id| situation.consequences.iter().any(|it| it.kind == Kind::Elected && it.partition == Some(id));
    let partitions = placement::user_partitions(situation).into_iter().filter(|(id, _)| is_elected(*id));
    partitions.filter_map(|(id, record)| Some((id, record.leader?))).collect()
}
