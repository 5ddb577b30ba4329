//! Measures in the engine (the simulator of Kafka) how fast a replica catches up through one broker's throttle and
//! network.
//!
//! The *bottleneck* is the lower of throttle and bandwidth. The run is scaled, so it costs the same for megabytes and
//! for terabytes: rates are divided until the bottleneck carries four full fetches a second, and all partitions that
//! pass the broker become one. Time is not scaled, so quota windows and back-offs have their real effect. A copy that
//! outlasts the run is extrapolated from the progress that was measured.

use std::cell::RefCell;
use std::collections::BTreeMap;

use replication::base::config::{
    Acks, BrokerConfig, ConfigResource, ControllerConfig, FOLLOWER_THROTTLED_RATE, FOLLOWER_THROTTLED_REPLICAS,
    LEADER_THROTTLED_RATE, LEADER_THROTTLED_REPLICAS,
};
use replication::base::id::{BrokerId, ControllerId, NodeId, RecordId, TopicId, TopicPartition};
use replication::base::time::{Micros, Millis};
use replication::log::metadata_record::MetadataRecord;
use replication::log::record::{Payload, Record};
use replication::log::record_batch::RecordBatch;
use replication::message::Request;
use replication::message::application::Command;
use replication::message::produce::ProduceRequest;
use scenario::engine_run::EngineRun;
use simulation::act::{Device, Operation};
use simulation::restore::{GivenPartition, GivenTopic, WRITER, phases};

/// One record just fills a fetch of `replica.fetch.max.bytes`, as the many small batches of a real log do.
const RECORD_BYTES: u32 = 1_048_400;
/// The run advances in ticks. The bottleneck carries one record in a tick.
const TICKS_PER_SECOND: u64 = 4;
/// A throttle lets data pass in bursts, so progress is the difference between the mean backlogs of two periods. Each period lasts
/// four quota windows of 11 s. The first begins after two windows, and the second ends with the run.
const PERIOD_TICKS: u64 = 44 * TICKS_PER_SECOND;
const FIRST_PERIOD_START: u64 = 22 * TICKS_PER_SECOND;
const TICKS_BETWEEN_PERIODS: u64 = 2 * PERIOD_TICKS;
const RUN_TICKS: u64 = FIRST_PERIOD_START + TICKS_BETWEEN_PERIODS + PERIOD_TICKS;
/// More than can be copied during a run, even with the burst with which a throttle begins.
const MAX_BACKLOG_RECORDS: u64 = RUN_TICKS + PERIOD_TICKS;
/// A backlog that shrinks at less than this share of the bottleneck's rate, in thousandths, counts as not shrinking.
const MIN_SPEED_PER_MILLE: u64 = 10;
/// Scaled rates are multiples of the bottleneck's rate divided by this, so that similar copies share a run.
const RESOLUTION: u64 = 200;
/// A limit that is this many times the bottleneck's rate has no effect any more.
const MAX_RATIO_TO_BOTTLENECK: u64 = 10;

const LEADER: BrokerId = BrokerId(0);
const LAGGING: BrokerId = BrokerId(1);
const IN_SYNC: BrokerId = BrokerId(2);

/// The partition that the lagging broker copies.
const COPIED_PARTITION: TopicPartition = TopicPartition { topic: TopicId(0), partition: 0 };
/// A partition that is in sync, and stands for the traffic of in-sync followers.
const IN_SYNC_PARTITION: TopicPartition = TopicPartition { topic: TopicId(0), partition: 1 };

/// What has to pass one broker, in bytes and in bytes per second.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct CopyLoad {
    pub backlog: u64,
    /// The writes to the partitions that are being copied, which add to the backlog.
    pub writes: u64,
    /// What in-sync followers fetch of those partitions. It counts against a leader's throttle, but is not held back (KIP-73).
    pub in_sync_traffic: u64,
    pub throttle: Option<u64>,
    pub bandwidth: u64,
}

impl CopyLoad {
    /// The bottleneck's rate: the lower of bandwidth and throttle.
    pub fn limit(&self) -> u64 {
        self.bandwidth.min(self.throttle.unwrap_or(u64::MAX)).max(1)
    }
}

#[derive(Clone, Copy, Debug)]
enum Measurement {
    InSyncAfter {
        ticks: u64,
    },
    /// By how many records the backlog shrank in the run, and its steady speed in records per 1,000 ticks.
    Unfinished {
        copied: u64,
        speed: u64,
    },
}

/// The results of the runs so far, by their scaled load: the backlog in records, and the rates in `RESOLUTION`ths of
/// the bottleneck's rate.
#[derive(Debug, Default)]
pub(crate) struct CopyRuns(RefCell<BTreeMap<CopyLoad, Measurement>>);

impl CopyRuns {
    /// The seconds until the replica is in sync, or `None` if it does not gain on its leader.
    pub fn seconds(&self, load: CopyLoad) -> Result<Option<u64>, String> {
        let limit = load.limit();
        // A rate in `RESOLUTION`ths of the bottleneck's rate, rounded, and capped at `max` times the bottleneck's rate.
        let share = |rate: u64, max: u64| (rate.min(max * limit) * RESOLUTION + limit / 2) / limit;
        let records = load.backlog.saturating_mul(TICKS_PER_SECOND).div_ceil(limit);
        let scaled = CopyLoad {
            backlog: records.min(MAX_BACKLOG_RECORDS),
            writes: share(load.writes, 1),
            in_sync_traffic: share(load.in_sync_traffic, 1),
            throttle: load.throttle.map(|rate| share(rate.max(1), MAX_RATIO_TO_BOTTLENECK)),
            bandwidth: share(load.bandwidth.max(1), MAX_RATIO_TO_BOTTLENECK),
        };
        let known = self.0.borrow().get(&scaled).copied();
        let measurement = known.map_or_else(|| measure(scaled), Ok)?;
        self.0.borrow_mut().insert(scaled, measurement);
        let ticks = match measurement {
            Measurement::InSyncAfter { ticks } => ticks,
            Measurement::Unfinished { speed: ..MIN_SPEED_PER_MILLE, .. } => return Ok(None),
            Measurement::Unfinished { copied, speed } => {
                (records.saturating_sub(copied).saturating_mul(1_000) / speed).saturating_add(RUN_TICKS)
            }
        };
        Ok(Some(ticks / TICKS_PER_SECOND))
    }
}

/// Runs the scaled load until the lagging replica joins the ISR, for at most `RUN_TICKS`.
fn measure(scaled: CopyLoad) -> Result<Measurement, String> {
    let mut run = CopyRun::start()?;
    (0..scaled.backlog).for_each(|_| run.produce(COPIED_PARTITION));
    run.engine.settle()?;
    run.set_limits(scaled)?;
    run.engine.operate(Operation::HoldReplicas { broker: LAGGING, partitions: vec![COPIED_PARTITION], held: false });

    let mut backlogs = Vec::new();
    for tick in 0..RUN_TICKS {
        if run.engine.cluster().registration(COPIED_PARTITION).is_some_and(|known| known.isr.contains(&LAGGING)) {
            return Ok(Measurement::InSyncAfter { ticks: tick });
        }
        backlogs.push(run.backlog());
        for (partition, share) in [(COPIED_PARTITION, scaled.writes), (IN_SYNC_PARTITION, scaled.in_sync_traffic)] {
            // Sends a record in `share` out of every `RESOLUTION` ticks, evenly spread.
            if (tick + 1) * share / RESOLUTION > tick * share / RESOLUTION {
                run.produce(partition);
            }
        }
        run.engine.run_for(Micros(1_000_000 / TICKS_PER_SECOND));
    }
    let sum_from = |start: u64| backlogs[start as usize..][..PERIOD_TICKS as usize].iter().sum::<u64>();
    let decrease = sum_from(FIRST_PERIOD_START).saturating_sub(sum_from(RUN_TICKS - PERIOD_TICKS));
    let speed = decrease * 1_000 / PERIOD_TICKS / TICKS_BETWEEN_PERIODS;
    Ok(Measurement::Unfinished { copied: scaled.backlog.saturating_sub(run.backlog()), speed })
}

struct CopyRun {
    engine: EngineRun,
    next_record: RecordId,
    /// The records sent to `COPIED_PARTITION`.
    sent: u64,
}

impl CopyRun {
    /// A cluster in which the lagging replica is held back: it does not fetch until it is released.
    fn start() -> Result<CopyRun, String> {
        let mut engine = EngineRun::default();
        engine.operate(Operation::AddController { id: ControllerId(0), config: ControllerConfig::default() });
        for id in [LEADER, LAGGING, IN_SYNC] {
            engine.operate(Operation::AddBroker { id, config: BrokerConfig::default() });
        }
        engine.settle()?;
        let given = |number, follower, isr| GivenPartition {
            number,
            replicas: vec![LEADER, follower],
            leader: Some(LEADER),
            isr,
            ..GivenPartition::default()
        };
        let topic = GivenTopic {
            name: "copied".into(),
            configs: vec![
                (LEADER_THROTTLED_REPLICAS.into(), "*".into()),
                // Partition 0 on broker 1, which is the lagging replica.
                (FOLLOWER_THROTTLED_REPLICAS.into(), "0:1".into()),
            ],
            partitions: vec![given(0, LAGGING, vec![LEADER]), given(1, IN_SYNC, vec![LEADER, IN_SYNC])],
        };
        for phase in phases(engine.cluster(), &[topic], &[]) {
            phase.into_iter().for_each(|operation| engine.operate(operation));
            engine.settle()?;
        }
        let producer = engine.cluster().client_named(WRITER).expect("a restored cluster has its writer");
        // Setting up the topic has written three records to each of the two partitions, so the next is number 6.
        Ok(CopyRun { engine, next_record: RecordId { producer, n: 6 }, sent: 0 })
    }

    fn set_limits(&mut self, scaled: CopyLoad) -> Result<(), String> {
        let rate = |share: u64| share * TICKS_PER_SECOND * u64::from(RECORD_BYTES) / RESOLUTION;
        let bandwidth = Some(rate(scaled.bandwidth));
        self.engine.operate(Operation::Bandwidth { broker: LEADER, device: Some(Device::Network), rate: bandwidth });
        if let Some(share) = scaled.throttle {
            let records = [LEADER_THROTTLED_RATE, FOLLOWER_THROTTLED_RATE].map(|name| MetadataRecord::Config {
                resource: ConfigResource::Cluster,
                name: name.into(),
                value: Some(rate(share).to_string().into()),
            });
            self.engine.operate(Operation::WriteMetadata(records.into()));
        }
        self.engine.settle()
    }

    fn produce(&mut self, partition: TopicPartition) {
        let payload = Payload::new(None, Some("assumed")).with_value_size(RECORD_BYTES);
        let record = Record::new(self.next_record, self.engine.cluster().now.as_millis(), payload);
        self.next_record.n += 1;
        self.sent += u64::from(partition == COPIED_PARTITION);
        let request = Box::new(Request::Produce(ProduceRequest {
            topic_names: Vec::new(),
            transactional_id: None,
            acks: Acks::Leader,
            timeout: Millis(30_000),
            batches: [(partition, RecordBatch::of([record].into_iter().collect()))].into_iter().collect(),
        }));
        let command = Command::Request { to: NodeId::Broker(LEADER), request, tag: 0 };
        self.engine.operate(Operation::Command { client: self.next_record.producer, command });
    }

    /// The records that the lagging replica lacks, including those that still wait for the leader's network.
    fn backlog(&self) -> u64 {
        let copied = self.engine.cluster().log(LAGGING, COPIED_PARTITION).map_or(0, |log| log.size_in_bytes());
        self.sent.saturating_sub(copied / u64::from(RECORD_BYTES))
    }
}
