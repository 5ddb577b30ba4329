//! The state of the story's producers and consumers in the lab (which runs stories on a real Kafka): pending batches,
//! sequence numbers, positions. `driver` sends their requests.

use std::collections::{BTreeMap, VecDeque};

use lab::act::Numbered;
use lab::expectation::SkipReason;
use replication::base::config::{Acks, ConsumerConfig, Isolation, ProducerConfig};
use replication::client::partitioner::partition_for_key;
use scenario::language::command::Produce;
use scenario::language::condition::FactValue;

use crate::cluster::Cluster;
use crate::error::{LabError, LabResult};
use crate::wire::partition_of;

/// A key and a value.
type Record = (Option<String>, Option<String>);

#[derive(Debug)]
pub(crate) struct Batch {
    pub(crate) partition: String,
    pub(crate) records: Vec<Record>,
    /// The size of each value, if the story gives one.
    pub(crate) size: Option<u32>,
    pub(crate) acks: i16,
    /// The producer id, epoch and first sequence number, once an idempotent producer has assigned them.
    pub(crate) numbered: Option<Numbered>,
    /// The serial number of the act (the recorded action) that sent this batch, while its response is pending.
    pub(crate) pending_act: Option<u32>,
    /// Whether it has been sent at least once.
    pub(crate) was_sent: bool,
    /// Whether it accepts no more records.
    pub(crate) closed: bool,
}

#[derive(Debug)]
pub(crate) struct Producer {
    pub(crate) acks: i16,
    pub(crate) idempotent: bool,
    /// Whether consecutive records share a batch (`linger.ms` > 0).
    pub(crate) lingers: bool,
    batch_size: i64,
    pub(crate) retries: bool,
    /// The producer id and epoch.
    pub(crate) id: Option<(i64, i16)>,
    /// The next sequence number, by partition.
    pub(crate) next_sequences: BTreeMap<String, i32>,
    pub(crate) batches: VecDeque<Batch>,
    /// Counts of records, and the error of the last batch that failed.
    pub(crate) sent: i64,
    pub(crate) acknowledged: i64,
    pub(crate) failed: i64,
    pub(crate) error: Option<String>,
    /// The cached leader of each partition. Only acks=0 uses it.
    pub(crate) cached_leaders: BTreeMap<String, i32>,
}

#[derive(Debug)]
pub(crate) struct Consumer {
    pub(crate) rack: Option<String>,
    pub(crate) read_committed: bool,
    /// The next offset to read. This map and those below are keyed by partition name.
    pub(crate) positions: BTreeMap<String, i64>,
    /// Offsets committed without a group. As in the engine, the consumer stores them itself.
    pub(crate) saved: BTreeMap<String, i64>,
    /// The preferred read replica that the leader named.
    pub(crate) preferred: BTreeMap<String, i32>,
    /// The high watermark in the last Fetch response.
    pub(crate) high_watermarks: BTreeMap<String, i64>,
}

#[derive(Debug, Default)]
pub struct Clients {
    pub(crate) producers: BTreeMap<String, Producer>,
    pub(crate) consumers: BTreeMap<String, Consumer>,
}

/// The value of `acks` in a Produce request.
pub fn acks_number(acks: Acks) -> i16 {
    match acks {
        Acks::All => -1,
        Acks::None => 0,
        Acks::Leader => 1,
        Acks::Invalid(other) => other,
    }
}

impl Clients {
    pub fn add_producer(&mut self, name: &str, config: &ProducerConfig) {
        let producer = Producer {
            acks: acks_number(config.acks),
            idempotent: config.enable_idempotence && config.acks == Acks::All && config.retries > 0,
            lingers: config.linger.0 > 0,
            batch_size: config.batch_size.into(),
            retries: config.retries > 0,
            id: None,
            next_sequences: BTreeMap::new(),
            batches: VecDeque::new(),
            sent: 0,
            acknowledged: 0,
            failed: 0,
            error: None,
            cached_leaders: BTreeMap::new(),
        };
        self.producers.insert(name.into(), producer);
    }

    pub fn add_consumer(&mut self, name: &str, config: &ConsumerConfig) {
        let consumer = Consumer {
            rack: config.rack.clone(),
            read_committed: config.isolation == Isolation::ReadCommitted,
            positions: BTreeMap::new(),
            saved: BTreeMap::new(),
            preferred: BTreeMap::new(),
            high_watermarks: BTreeMap::new(),
        };
        self.consumers.insert(name.into(), consumer);
    }

    /// Commits the given offset, or else the current position.
    pub fn commit(&mut self, by: &str, partition: &str, offset: Option<i64>) {
        let Some(consumer) = self.consumers.get_mut(by) else {
            return;
        };
        if let Some(offset) = offset.or(consumer.positions.get(partition).copied()) {
            consumer.saved.insert(partition.into(), offset);
        }
    }

    /// Hands records to a producer.
    pub fn produce(&mut self, cluster: &Cluster, produce: &Produce) -> LabResult<()> {
        let name = &produce.from.name;
        if !self.producers.contains_key(name) {
            self.add_producer(name, &produce.config);
        }
        let partitions = cluster
            .partitions
            .iter()
            .filter(|partition| partition_of(partition).is_ok_and(|(topic, _)| topic == produce.topic));
        let count = partitions.count() as i32;
        let producer = self.producers.get_mut(name).expect("it was just added");
        for (key, value) in produce.records.texts() {
            let number = match (produce.partition, &key) {
                (Some(number), _) => number,
                (None, _) if count == 1 => 0,
                (None, Some(key)) => partition_for_key(key.as_bytes(), count),
                (None, None) => {
                    return Err(LabError(
                        "a record without a key goes to a random partition; name one with partition=".into(),
                    ));
                }
            };
            let partition = format!("{}-{number}", produce.topic);
            producer.append(partition, (key, value), produce.records.size.map(|size| size as u32));
        }
        Ok(())
    }

    /// The value of a fact (a named value) about a producer, for an `expect` line, or why the lab cannot check it.
    pub fn producer_fact(&self, name: &str, fact: &str) -> Result<FactValue, (SkipReason, Option<&'static str>)> {
        let Some(producer) = self.producers.get(name) else {
            return Err((
                SkipReason::Unobservable,
                Some("the producer has not started, or is a Java client that does not report it"),
            ));
        };
        Ok(match fact {
            "sent" => FactValue::Number(producer.sent),
            "acknowledged" => FactValue::Number(producer.acknowledged),
            "failed" => FactValue::Number(producer.failed),
            "error" => producer.error.clone().map_or(FactValue::Nothing, FactValue::Text),
            _ => {
                let why = "brokers hand out producer ids from blocks of their own, so they depend on who is asked";
                return Err((SkipReason::Unobservable, Some(why)));
            }
        })
    }

    /// The value of the fact `position` or `lag` of a consumer in one partition, or why the lab cannot check it.
    pub fn position_fact(
        &self,
        name: &str,
        partition: &str,
        fact: &str,
    ) -> Result<FactValue, (SkipReason, Option<&'static str>)> {
        if fact == "saved" {
            return Err((SkipReason::Unobservable, Some("the lab's consumers save only where a story says so")));
        }
        let consumer = self.consumers.get(name);
        let Some((consumer, position)) = consumer.and_then(|known| Some((known, *known.positions.get(partition)?)))
        else {
            return Err((
                SkipReason::Unobservable,
                Some("the consumer has not started, or is a Java client that does not report it"),
            ));
        };
        Ok(match (fact, consumer.high_watermarks.get(partition)) {
            ("position", _) => FactValue::Number(position),
            (_, Some(high_watermark)) => FactValue::Number(high_watermark - position),
            (_, None) => FactValue::Nothing,
        })
    }

    /// Whether a producer has something that is not acknowledged.
    pub fn is_waiting(&self, name: &str) -> bool {
        self.producers.get(name).is_some_and(|producer| !producer.batches.is_empty())
    }

    /// Whether a producer has a batch to send, or a response has arrived that is not handled yet.
    pub fn have_work(&self, cluster: &Cluster) -> bool {
        let waiting = |producer: &Producer| producer.batches.iter().any(|batch| batch.pending_act.is_none());
        self.producers.values().any(waiting) || !cluster.answered_produces().is_empty()
    }

    /// Whether any consumer has a partition to read.
    pub fn has_assigned_consumer(&self) -> bool {
        self.consumers.values().any(|consumer| !consumer.positions.is_empty())
    }
}

impl Producer {
    fn append(&mut self, partition: String, record: Record, size: Option<u32>) {
        let fits = |batch: &Batch| {
            let bytes = (batch.records.len() as i64 + 1) * i64::from(size.unwrap_or(0));
            batch.partition == partition && batch.size == size && bytes <= self.batch_size
        };
        let acks = self.acks;
        self.sent += 1;
        match self.batches.back_mut() {
            Some(batch) if self.lingers && !batch.closed && fits(batch) => batch.records.push(record),
            _ => self.batches.push_back(Batch {
                partition,
                records: vec![record],
                size,
                acks,
                numbered: None,
                pending_act: None,
                was_sent: false,
                closed: false,
            }),
        }
    }

    /// Bumps the producer epoch, so that sequence numbers begin at 0 again.
    /// Source: TransactionManager.canRetry, bumpIdempotentProducerEpoch; KIP-360.
    pub(crate) fn bump_epoch(&mut self) {
        self.id = self.id.map(|(id, epoch)| (id, epoch + 1));
        self.next_sequences.clear();
        for batch in self.batches.iter_mut().filter(|batch| batch.pending_act.is_none()) {
            batch.numbered = None;
        }
    }

    /// Closes the batch at index `at` for sending. An idempotent producer gives it sequence numbers if it has none.
    pub(crate) fn prepare_batch(&mut self, at: usize) {
        let batch = &mut self.batches[at];
        batch.closed = true;
        batch.was_sent = true;
        if let (Some((producer_id, producer_epoch)), None, true) = (self.id, batch.numbered, self.idempotent) {
            let next = self.next_sequences.entry(batch.partition.clone()).or_default();
            batch.numbered = Some(Numbered { producer_id, producer_epoch, sequence: *next, transactional: false });
            *next += batch.records.len() as i32;
        }
    }
}
