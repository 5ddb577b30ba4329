//! The facts that narration and suggestions are chosen from.

use replication::base::coordinator::{OFFSETS_TOPIC, TRANSACTION_STATE_TOPIC};
use replication::base::id::{BrokerId, NodeId, TopicPartition};
use replication::base::sort::sort_by_key;
use scenario::language::command::Command;
use scenario::runner::Done;
use scenario::session::Session;
use simulation::act::{Act, Operation};
use simulation::cluster::Cluster;
use simulation::world::World;
use view::board::{Board, PartitionView, ProcessState};
use view::consequence::{Consequence, Kind, Losses};
use view::name;
use view::seen::Seen;
use view::session_view::SessionView;

use super::record::SentRecord;

/// Of a large cluster, the partitions that are considered for the caption for each reason.
const CANDIDATES: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Audience {
    /// The user's acts are told, unless a caption of the story has followed.
    Page,
    /// The story's acts are told too.
    CommandLine,
}

pub struct Situation<'a> {
    pub session: &'a Session,
    /// The acts so far that are told, the current one last.
    pub acts: Vec<&'a Done>,
    pub act: &'a Done,
    /// The processes that the act names.
    pub processes: Vec<String>,
    /// Since the act, by kind and then in order.
    pub consequences: Vec<Consequence>,
    pub losses: Losses,
    /// The last record of the last act that produced.
    pub record: Option<SentRecord>,
    /// Without records and messages. Of a large cluster it has only the partitions that the act concerns most.
    pub board: Board,
}

impl<'a> Situation<'a> {
    pub fn read(view: &'a mut SessionView, audience: Audience) -> Option<Situation<'a>> {
        let (session, position) = (view.session(), view.session().history().position());
        let acts = told_acts(session, audience);
        let act = *acts.last()?;
        let caption = session.captions().iter().rfind(|caption| caption.at.position <= position);
        // A challenge's ending brings its own captions.
        let first_told = act.from.position + u64::from(act.line.command != Command::Finish);
        if audience == Audience::Page && caption.is_some_and(|caption| caption.at.position > first_told) {
            return None;
        }
        let processes = view::act::processes(act, session.history());
        let record = SentRecord::last_of(view, &acts);
        let (mut consequences, losses) = view.consequences(act.from.position);
        sort_by_key(&mut consequences, |one| (one.kind, one.position, one.partition));

        let cluster = &view.session().history().world().cluster;
        let mut open = concerned(cluster, &processes, &consequences);
        open.extend(record.as_ref().and_then(|record| record.partition.clone()));
        let board = view.board(position, &Seen { records: 0, idle: false, fields: 0, open, ..Seen::default() });
        let session = view.session();
        let acts = told_acts(session, audience);
        Some(Situation { session, act: acts.last()?, acts, processes, consequences, losses, record, board })
    }

    pub fn world(&self) -> &'a World {
        self.session.history().world()
    }

    pub fn cluster(&self) -> &'a Cluster {
        &self.world().cluster
    }

    /// A Kafka command counts as the story command that does the same, unless the tool did nothing, in which case no time
    /// passes, or is the console consumer, which does more than that command.
    pub fn command(&self) -> &'a Command {
        let Done { line, from, to, .. } = self.act;
        let differs = from.time == to.time || matches!(line.command, Command::Consumer { .. });
        if line.tool.is_some() && differs { &Command::KafkaTool } else { &line.command }
    }

    pub fn partition(&self, name: &str) -> Option<&PartitionView> {
        self.board.partitions.iter().find(|partition| partition.name == name)
    }

    pub fn partition_id(&self, partition: &PartitionView) -> Option<TopicPartition> {
        self.cluster().partition_named(&partition.topic, partition.partition)
    }

    pub fn partition_name(&self, id: TopicPartition) -> String {
        name::partition(self.cluster().metadata(), id)
    }

    /// Whether a sentence must say which partition it is about.
    pub fn needs_naming(&self, partition: &str) -> bool {
        !self.board.topics.is_empty() || self.own_partitions().any(|other| other.name != partition)
    }

    /// Those that are not of an internal topic.
    pub fn own_partitions(&self) -> impl Iterator<Item = &PartitionView> {
        self.board.partitions.iter().filter(|partition| !is_internal(&partition.topic))
    }

    /// What of one kind has happened in a partition since the act, in order.
    pub fn since(&self, kind: Kind, partition: &PartitionView) -> Vec<&Consequence> {
        let id = self.partition_id(partition);
        self.consequences.iter().filter(|one| one.kind == kind && one.partition == id).collect()
    }

    pub fn names_broker(&self, broker: i32) -> bool {
        self.processes.contains(&BrokerId(broker).to_string())
    }

    pub fn broker_state(&self, broker: i32) -> ProcessState {
        self.board.brokers.iter().find(|one| one.id == broker).map_or(ProcessState::Down, |one| one.state)
    }

    pub fn is_down(&self, broker: i32) -> bool {
        self.broker_state(broker) == ProcessState::Down
    }
}

pub fn is_internal(topic: &str) -> bool {
    topic == OFFSETS_TOPIC || topic == TRANSACTION_STATE_TOPIC
}

pub fn broker_of(consequence: &Consequence) -> Option<i32> {
    consequence.process.and_then(NodeId::broker).map(|broker| broker.0)
}

/// The last operation of an act, up to the current position.
pub fn last_operation<'a>(session: &'a Session, act: &Done) -> Option<&'a Operation> {
    let history = session.history();
    let choices = history.choices().range(act.from.position..act.to.position.min(history.position()));
    choices.rev().find_map(|(_, choice)| if let Act::Operate(operation) = &choice.act { Some(operation) } else { None })
}

fn told_acts(session: &Session, audience: Audience) -> Vec<&Done> {
    let shown = session.begin().position..session.history().position();
    let is_told =
        |act: &&Done| (act.by_hand || audience == Audience::CommandLine) && shown.contains(&act.from.position);
    let mut acts: Vec<&Done> = session.acts().filter(is_told).collect();
    // Free play's Heal button slows the connection again to the pace of the others. Only the healing is news.
    acts.dedup_by(|next, before| match (&before.line.command, &next.line.command) {
        (Command::Heal(healed), Command::Slow { .. }) => {
            view::act::links(&next.line.command) == Some(healed) && next.from.time == before.from.time
        }
        _ => false,
    });
    acts
}

/// The partitions with the most important changes, those that the named brokers lead, and those that they hold.
fn concerned(cluster: &Cluster, processes: &[String], consequences: &[Consequence]) -> Vec<String> {
    let Some(image) = cluster.metadata() else { return Vec::new() };
    let named = Vec::from_iter(cluster.brokers().map(|(id, _)| id).filter(|id| processes.contains(&id.to_string())));
    let mut all = Vec::from_iter(consequences.iter().filter_map(|one| one.partition).take(CANDIDATES));
    for leads in [true, false] {
        let with_named = image.partitions.iter().filter(|(_, record)| {
            named.iter().any(|id| if leads { record.leader == Some(*id) } else { record.replicas.contains(id) })
        });
        all.extend(with_named.map(|(id, _)| *id).take(CANDIDATES));
    }
    all.into_iter().map(|id| name::partition(Some(image), id)).collect()
}
