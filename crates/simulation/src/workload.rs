//! Standard runs for benchmarks and tests: a started cluster with one topic, and a steady producer.
//!
//! The producer sends 100 records of 100 bytes a second in batches of 10, to each partition in turn.

use std::sync::Arc;

use replication::base::config::{Acks, BrokerConfig, ConsumerConfig, ControllerConfig, ProducerConfig};
use replication::base::id::{BrokerId, ClientId, ControllerId, NodeId, RecordId};
use replication::base::rule::Rule;
use replication::base::time::{Micros, SimTime};
use replication::log::record::Payload;
use replication::message::Request;
use replication::message::admin::{CreatableTopic, CreateTopicsRequest, Placement};
use replication::message::application::{Command, Completion, RecordToSend, SendOutcome, StartPosition};

use crate::act::{ClientKind, Operation, StepInput};
use crate::chooser::by_seed;
use crate::cluster::Cluster;
use crate::history::History;
use crate::recorder::StepNotes;
use crate::world::World;

/// The one topic of these runs.
pub const TOPIC: &str = "orders.placed";

const CONTROLLER: ControllerId = ControllerId(100);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WorkloadConfig {
    pub seed: u64,
    pub brokers: i32,
    pub partitions: i32,
    pub replication_factor: i32,
    pub min_insync_replicas: i32,
    pub acks: Acks,
    /// Whether a consumer reads all partitions.
    pub consumer: bool,
    /// A safety rule that is switched off from the start.
    pub without: Option<Rule>,
}

impl Default for WorkloadConfig {
    fn default() -> Self {
        WorkloadConfig {
            seed: 1,
            brokers: 3,
            partitions: 3,
            replication_factor: 3,
            min_insync_replicas: 2,
            acks: Acks::All,
            consumer: false,
            without: None,
        }
    }
}

/// A cluster with its topic and its producer, driven through a history.
#[derive(Clone, Debug)]
pub struct Workload {
    pub history: History,
    pub config: WorkloadConfig,
    pub producer: ClientId,
    pub load: SteadyProduce,
}

/// The load generator. It yields acts: a `send()` at each interval, and the steps and waits in between.
#[derive(Clone, Debug)]
pub struct SteadyProduce {
    producer: ClientId,
    partitions: i32,
    topic: Arc<str>,
    payload: Arc<Payload>,
    /// The number of records sent so far.
    sent: u32,
    next_send: SimTime,
}

const RECORDS_PER_BATCH: u32 = 10;
const BATCH_INTERVAL: Micros = Micros(100_000);

impl SteadyProduce {
    fn new(producer: ClientId, partitions: i32, begin: SimTime) -> Self {
        SteadyProduce {
            producer,
            partitions,
            topic: TOPIC.into(),
            payload: Payload::new(None, Some(&"v".repeat(100))).into(),
            sent: 0,
            next_send: begin,
        }
    }

    /// The next act up to `end`; `None` when that is reached.
    pub fn next(&mut self, cluster: &Cluster, end: SimTime) -> Option<StepInput> {
        if cluster.now >= end {
            return None;
        }
        if cluster.now >= self.next_send {
            self.next_send = self.next_send + BATCH_INTERVAL;
            let partition = (self.sent / RECORDS_PER_BATCH) as i32 % self.partitions;
            let client = self.producer;
            let command = self.send(partition, RECORDS_PER_BATCH);
            return Some(StepInput::Operate(Operation::Command { client, command }));
        }
        let until = self.next_send.min(end);
        match cluster.next_due_at() {
            Some(at) if at <= until => Some(StepInput::Due),
            _ => Some(StepInput::Wait(until)),
        }
    }

    /// The call that sends this many records to one partition.
    fn send(&mut self, partition: i32, records: u32) -> Command {
        let first = self.sent;
        self.sent += records;
        let record = |n| RecordToSend {
            id: RecordId { producer: self.producer, n },
            payload: self.payload.clone(),
            partition: Some(partition),
        };
        Command::Send { topic: self.topic.clone(), records: (first..self.sent).map(record).collect() }
    }
}

/// What happened during `fast_forward`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct StepCounts {
    /// Delivered messages and fired timers.
    pub steps: u64,
    /// The steps in which no replica changed and no client returned a result.
    pub idle_steps: u64,
    pub acknowledged: u64,
}

/// Produces for this long without recording a history or computing changes, which is how a seek replays.
pub fn fast_forward(world: &mut World, load: &mut SteadyProduce, length: Micros) -> StepCounts {
    let end = world.cluster.now + length;
    let mut chooser = by_seed(world.cluster.seed);
    let mut notes = StepNotes::default();
    let mut counts = StepCounts::default();
    while let Some(act) = load.next(&world.cluster, end) {
        let step = world.apply(&act, &mut chooser, &mut notes);
        if matches!(act, StepInput::Due) {
            counts.steps += 1;
            counts.idle_steps += u64::from(notes.work == 0 && step.completed.is_empty());
        }
        for completion in &step.completed {
            if let Completion::Sent { records, outcome: SendOutcome::Acknowledged { .. }, .. } = completion {
                counts.acknowledged += records.len() as u64;
            }
        }
    }
    counts
}

impl Workload {
    /// Starts the cluster, and runs until all brokers are unfenced and every partition has a leader.
    pub fn start(config: WorkloadConfig) -> Self {
        let mut history = History::new(config.seed);
        let operate = |history: &mut History, operation| history.append(&StepInput::Operate(operation));
        if let Some(rule) = config.without {
            operate(&mut history, Operation::SwitchRule { rule, on: false });
        }
        operate(&mut history, Operation::AddController { id: CONTROLLER, config: ControllerConfig::default() });
        for n in 1..=config.brokers {
            operate(&mut history, Operation::AddBroker { id: BrokerId(n), config: BrokerConfig::default() });
        }
        let producer = ProducerConfig {
            acks: config.acks,
            enable_idempotence: config.acks == Acks::All,
            ..ProducerConfig::default()
        };
        // Clients get their ids in this order: admin 0, producer 1, consumer 2.
        let mut kinds = vec![("admin", ClientKind::Admin), ("producer", ClientKind::Producer(producer))];
        if config.consumer {
            kinds.push(("consumer", ClientKind::Consumer(ConsumerConfig::default())));
        }
        for (name, kind) in kinds {
            let name = name.into();
            operate(&mut history, Operation::AddClient { name, kind });
        }
        let unfenced = |image: &replication::quorum::image::MetadataImage| {
            image.brokers.len() as i32 == config.brokers && image.brokers.values().all(|broker| broker.is_active())
        };
        history.run_until(|world| world.cluster.metadata().is_some_and(unfenced));
        let mut workload = Workload {
            history,
            config,
            producer: ClientId(1),
            load: SteadyProduce::new(ClientId(1), config.partitions, SimTime::ZERO),
        };
        workload.create_topic();
        workload.load.next_send = workload.now();
        workload
    }

    fn create_topic(&mut self) {
        let topic = CreatableTopic {
            name: TOPIC.into(),
            placement: Placement::Automatic {
                partitions: self.config.partitions,
                replication_factor: self.config.replication_factor,
            },
            configs: vec![("min.insync.replicas".into(), self.config.min_insync_replicas.to_string().into())],
        };
        let request = Request::CreateTopics(CreateTopicsRequest { topics: vec![topic] });
        self.command(
            ClientId(0),
            Command::Request { to: NodeId::Controller(CONTROLLER), request: Box::new(request), tag: 0 },
        );
        self.history.run_until(|world| {
            let partitions = world.cluster.partitions();
            !partitions.is_empty() && partitions.iter().all(|p| world.cluster.acting_leader(*p).is_some())
        });
        if self.config.consumer {
            for partition in 0..self.config.partitions {
                let topic = TOPIC.into();
                let from = StartPosition::Earliest;
                self.command(ClientId(2), Command::Assign { topic, partition, from });
            }
        }
    }

    pub fn command(&mut self, client: ClientId, command: Command) {
        self.history.append(&StepInput::Operate(Operation::Command { client, command }));
    }

    pub fn operate(&mut self, operation: Operation) {
        self.history.append(&StepInput::Operate(operation));
    }

    pub fn now(&self) -> SimTime {
        self.history.world().cluster.now
    }

    /// Sends this many records to one partition.
    pub fn send(&mut self, partition: i32, records: u32) {
        let command = self.load.send(partition, records);
        self.command(self.producer, command);
    }

    /// Lets model time pass without sending.
    pub fn run_for(&mut self, length: Micros) {
        let end = self.now() + length;
        while self.history.world().cluster.next_due_at().is_some_and(|at| at <= end) {
            self.history.append(&StepInput::Due);
        }
        self.history.append(&StepInput::Wait(end));
    }

    /// Produces at the steady rate for this long.
    pub fn produce_for(&mut self, length: Micros) {
        let end = self.now() + length;
        while let Some(act) = self.load.next(&self.history.world().cluster, end) {
            self.history.append(&act);
        }
    }

    /// The number of records acknowledged so far.
    pub fn acknowledged(&self) -> u64 {
        self.history.world().truth.senders.values().map(|sender| u64::from(sender.acknowledged)).sum()
    }
}
