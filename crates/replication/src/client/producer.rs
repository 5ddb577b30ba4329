//! The Java producer: `send()` on the application's thread, and a sender that carries batches to the leaders.
//!
//! A record waits for its topic's metadata and for room in `buffer.memory` (together `max.block.ms`), joins a batch of
//! its partition (`batch.size`, `linger.ms`), travels with one batch of each ready partition of the same leader, and is
//! retried after retriable errors until `delivery.timeout.ms` is over. After each input (a message, timer or command)
//! the application's thread runs until it blocks, and then the sender's loop until it has nothing to do. An idempotent
//! producer first gets a producer id, and then gives its batches sequence numbers (`transaction_manager.rs`).
//!
//! Simplified: one application thread, so a `send()` that waits holds back the calls after it; all records of one call
//! are in the accumulator before the sender runs. Transactions are in `txn`. With `client=librdkafka` the
//! decisions are made in `librdkafka` instead.
//!
//! Source: KafkaProducer, Sender.

pub mod accumulator;
pub mod batch;
pub mod config_rules;
#[cfg(test)]
mod idempotence_tests;
pub mod identity;
pub mod librdkafka;
mod recreated_topic;
mod sender;
#[cfg(test)]
mod tests;
pub mod transaction_manager;
pub mod txn;

use std::sync::Arc;

use self::accumulator::{RecordAccumulator, allocation};
use self::batch::ProducerBatch;
use self::identity::IdState;
use self::librdkafka::Librdkafka;
use self::transaction_manager::TransactionManager;
use self::txn::TxnSession;
use super::metadata::Metadata;
use super::network::NetworkClient;
use super::partitioner::partition_for_key;
use super::settings::ClientSettings;
use crate::base::config::{NodeConfig, ProcessConfig, ProducerConfig};
use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, ClientId, RecordId, TopicId, TopicPartition};
use crate::base::map::Map;
use crate::base::queue::SharedQueue;
use crate::base::time::SimTime;
use crate::base::timer::Timer;
use crate::base::txn::TxnTimer;
use crate::base::why::{BatchWaits, Why};
use crate::input::Input;
use crate::log::record::Record;
use crate::message::application::{Command, Completion, FailedRecord, RecordToSend, SendError, SendOutcome};
use crate::outbox::{Delay, Outbox};

/// A `send()` that the application's thread has not completed yet. With librdkafka, a record that waits for its topic.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    pub topic: Arc<str>,
    pub record: RecordToSend,
    /// When the application passed the record.
    pub made: SimTime,
}

/// What the first pending `send()` is blocked on.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum BlockedOn {
    /// With the metadata version when it last asked. A newer one ends the wait, or causes another request.
    Metadata(u32),
    Memory,
}

/// An unanswered request, with the state needed to handle its response.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum SentRequest {
    Produce(Vec<ProducerBatch>),
    InitProducerId,
    /// A request of a transactional producer to a coordinator, or to find one.
    Txn,
}

impl SentRequest {
    fn batches_mut(&mut self) -> impl Iterator<Item = &mut ProducerBatch> {
        let batches = match self {
            SentRequest::Produce(batches) => batches.as_mut_slice(),
            SentRequest::InitProducerId | SentRequest::Txn => &mut [],
        };
        batches.iter_mut()
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Producer {
    pub(crate) client: NetworkClient<SentRequest>,
    accumulator: RecordAccumulator,
    /// The name of every topic id it has seen in metadata, deleted topics included.
    topic_names: Map<TopicId, Arc<str>>,
    /// Its Produce requests have the ids of topics, and not their names.
    sends_topic_ids: bool,
    /// Sequence numbers and epochs, with or without transactions; the name is Kafka's. `None` without idempotence,
    /// and with librdkafka.
    transactions: Option<TransactionManager>,
    librdkafka: Librdkafka,
    /// The transaction state. `None` without a `transactional.id`.
    txn: Option<Box<TxnSession>>,
    /// In the order called; in Java's producer only the first can be blocked.
    calls: SharedQueue<Call>,
    /// With the time since when. `Timer::MaxBlock` is running.
    blocked: Option<(BlockedOn, SimTime)>,
    /// When the running `Timer::DeliveryTimeout` fires.
    delivery_timer: Option<SimTime>,
    /// `close()` was called: everything is sendable, and the process ends when nothing is left.
    closing: bool,
    /// When the sender's `poll()` last returned, and so when it last looked for requests that have timed out.
    woke_at: SimTime,
}

/// Where a record is in the producer, until its result is known.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RecordState {
    /// Its `send()` waits for an earlier one to return.
    NotCalledYet,
    /// Its `send()` waits for metadata of the topic.
    WaitsForMetadata { since: SimTime },
    /// Its `send()`, or an earlier one, waits for room in `buffer.memory`.
    WaitsForMemory,
    /// In the accumulator.
    Queued {
        partition: TopicPartition,
        /// When the first record of its batch was appended.
        created: SimTime,
        /// Times its batch was put back after a failure.
        attempts: u32,
    },
    /// Sent, without a response yet.
    InFlight {
        partition: TopicPartition,
        to: BrokerId,
        since: SimTime,
        attempts: u32,
        /// Its failure was reported already; the response changes nothing.
        is_expired: bool,
    },
}

impl Producer {
    /// Starts the client; its sender asks the bootstrap brokers for metadata at once. `enable.idempotence` must have
    /// been settled by `config_rules::settle`.
    pub fn start(id: ClientId, bootstrap: Vec<BrokerId>, at: SimTime, config: &NodeConfig, out: &mut Outbox) -> Self {
        let asks_for_new_topics_alone = true;
        let mut producer = Producer {
            client: NetworkClient::new(id, Metadata::new(bootstrap, asks_for_new_topics_alone)),
            accumulator: RecordAccumulator::default(),
            topic_names: Map::new(),
            sends_topic_ids: config.rules.version.has_topic_ids_in_produce(),
            transactions: None,
            librdkafka: Librdkafka::default(),
            txn: None,
            calls: SharedQueue::default(),
            blocked: None,
            delivery_timer: None,
            closing: false,
            woke_at: at,
        };
        if let ProcessConfig::Producer(config) = &config.process {
            producer.txn = config.transactional_id.as_deref().map(|name| TxnSession::new(id, name));
            if config.is_librdkafka() {
                producer.librdkafka = Librdkafka::new(config);
                producer.sends_topic_ids = false;
            } else if config.enable_idempotence {
                producer.transactions = Some(TransactionManager::new(producer.txn.is_some()));
            }
            producer.run(at, config, out);
        }
        producer
    }

    pub fn handle(&mut self, at: SimTime, config: &NodeConfig, input: Input<'_>, out: &mut Outbox) {
        let ProcessConfig::Producer(config) = &config.process else {
            return;
        };
        // A pass of the sender's loop expires batches before it reads what the network brought.
        if self.delivery_timer.is_some_and(|due| due <= at) {
            self.run(at, config, out);
        }
        if self.txn.is_some() {
            self.note_txn_input(input, out);
        }
        let settings = ClientSettings::from(config);
        // These happen on the application's thread, which wakes the sender only if it has work for it.
        let is_on_application_thread = matches!(
            input,
            Input::Command(Command::Send { .. }) | Input::Timer(Timer::MaxBlock | Timer::Txn(TxnTimer::MaxBlock))
        );
        if !is_on_application_thread {
            self.woke_at = at;
        }
        match input {
            Input::Message(envelope) => {
                let metadata_version = self.client.metadata.update_version();
                let was_bootstrapping = self.client.metadata.snapshot().is_bootstrap;
                if let Some(completed) = self.client.receive(envelope, at, &settings, out) {
                    match completed.kind {
                        SentRequest::Produce(batches) => {
                            self.handle_produce_response(batches, envelope, at, config, out)
                        }
                        SentRequest::InitProducerId => self.handle_init_producer_id_response(envelope, config, out),
                        SentRequest::Txn => self.handle_txn_response(Some(&envelope.body), config, out),
                    }
                } else {
                    // The network client has handled the message itself, so the metadata may have changed.
                    self.follow_recreated_topics();
                    if config.is_librdkafka() && self.client.metadata.update_version() != metadata_version {
                        self.update_topics(at, config, out);
                        if was_bootstrapping {
                            self.leave_bootstrap_broker(out);
                        }
                    }
                }
            }
            Input::Timer(timer) => self.timer_fired(timer, at, config, &settings, out),
            Input::Command(Command::Send { topic, records }) if !self.closing => {
                let call = |record: &RecordToSend| Call { topic: topic.clone(), record: record.clone(), made: at };
                match config.is_librdkafka() {
                    true => records.iter().for_each(|record| self.produce(call(record), at, config, out)),
                    false => self.calls.extend(records.iter().map(call)),
                }
            }
            Input::Command(_) | Input::Retention(..) | Input::HeldBack(_) | Input::WriteMetadata(_) => {}
            Input::Stop => self.closing = true,
            Input::Connected(connection) => self.client.connected(connection, &settings, out),
            Input::Disconnected(connection) => {
                if let Some(lost) = self.client.disconnected(connection, at, &settings, out) {
                    self.handle_lost_requests(lost, at, config, out);
                }
            }
        }
        self.run(at, config, out);
    }

    fn timer_fired(
        &mut self,
        timer: Timer,
        at: SimTime,
        config: &ProducerConfig,
        settings: &ClientSettings,
        out: &mut Outbox,
    ) {
        match timer {
            Timer::Linger(partition) => self.accumulator.linger_is_over(partition),
            Timer::RetryBackoff(partition) => self.accumulator.backoff_is_over(partition),
            Timer::LeaderScan => self.scan_leaders(at, settings, out),
            Timer::ProducerIdRetry if self.id_state() == Some(IdState::BackingOff) => {
                self.set_id_state(IdState::Wanted)
            }
            Timer::MaxBlock => {
                let error = match self.blocked.take() {
                    Some((BlockedOn::Metadata(_), _)) => SendError::Timeout { ever_sent: false },
                    Some((BlockedOn::Memory, _)) => SendError::BufferExhausted,
                    None => return,
                };
                self.fail_transaction(ErrorCode::RequestTimedOut);
                if let Some(call) = self.calls.front() {
                    out.explain(Why::GaveUp { record: call.record.id, setting: "max.block.ms" });
                }
                self.fail_call(error, at, out);
            }
            _ => {
                for lost in self.client.timer_fired(timer, at, settings, out) {
                    self.handle_lost_requests(lost, at, config, out);
                }
            }
        }
    }

    /// Runs the application's thread until it blocks, then the sender loop until it has nothing to do.
    fn run(&mut self, at: SimTime, config: &ProducerConfig, out: &mut Outbox) {
        if self.txn.is_some() {
            return self.run_txn(at, config, out);
        }
        if config.is_librdkafka() {
            self.serve(at, config, out);
        } else {
            loop {
                while self.send_first(at, config, out) {}
                self.run_sender(at, config, out);
                // The sender frees memory when batches expire, or leave with acks=0.
                if !self.waits_for_memory() || !self.send_first(at, config, out) {
                    break;
                }
            }
        }
        if self.closing && self.calls.is_empty() && !self.has_undone_batches() {
            out.exit();
        }
    }

    /// Whether a batch is queued, or any request other than for metadata or API versions is unanswered.
    fn has_undone_batches(&self) -> bool {
        self.accumulator.has_undrained() || self.client.in_flight().next().is_some()
    }

    /// Runs the first pending `send()`. Returns false if there is none, or it blocks.
    /// Source: KafkaProducer.doSend, waitOnMetadata.
    fn send_first(&mut self, at: SimTime, config: &ProducerConfig, out: &mut Outbox) -> bool {
        let Some(call) = self.calls.front() else { return false };
        if let Some(error) = self.transactions.as_ref().and_then(TransactionManager::fatal) {
            self.fail_call(SendError::Broker(error), at, out);
            return true;
        }
        self.client.metadata.add_topic(&call.topic, at);
        if self.client.metadata.topic_error(&call.topic) == Some(ErrorCode::InvalidTopicException) {
            self.fail_transaction(ErrorCode::InvalidTopicException);
            self.fail_call(SendError::Broker(ErrorCode::InvalidTopicException), at, out);
            return true;
        }
        let snapshot = self.client.metadata.snapshot();
        let topic = snapshot.topics.get(&call.topic).copied();
        let partition_count = topic.map_or(0, |topic| snapshot.partition_count(topic));
        let required_count = call.record.partition.map_or(1, |partition| partition.saturating_add(1));
        match topic {
            Some(topic) if partition_count >= required_count => {
                self.append_first(topic, partition_count, at, config, out)
            }
            _ => {
                self.wait_for_metadata(at, config, out);
                false
            }
        }
    }

    /// Asks for the topic when the wait begins, and again after every response that did not have it.
    fn wait_for_metadata(&mut self, at: SimTime, config: &ProducerConfig, out: &mut Outbox) {
        let Some(topic) = self.calls.front().map(|call| call.topic.clone()) else { return };
        let on = BlockedOn::Metadata(self.client.metadata.update_version());
        match self.blocked {
            None => out.explain(Why::SendWaitsForMetadata { topic: topic.clone(), until: at + config.max_block }),
            Some((already_on, _)) if already_on == on => return,
            Some(_) => {}
        }
        self.block(on, at, config, out);
        self.client.metadata.request_update_for_topic(&topic);
        self.woke_at = at;
    }

    /// The waits of one call share its `max.block.ms`.
    fn block(&mut self, on: BlockedOn, at: SimTime, config: &ProducerConfig, out: &mut Outbox) {
        if self.blocked.is_none() {
            out.set_timer(Timer::MaxBlock, config.max_block);
        }
        self.blocked = Some((on, self.blocked.map_or(at, |(_, since)| since)));
    }

    /// The first `send()` returns.
    fn finish_call(&mut self, out: &mut Outbox) -> Option<Call> {
        if self.blocked.take().is_some() {
            out.cancel_timer(Timer::MaxBlock);
        }
        self.calls.pop_front()
    }

    /// Gives the first call's record a partition and a place in a batch. Returns false if it has to wait for memory.
    /// Source: KafkaProducer.doSend, partition, ensureValidRecordSize; BufferPool.allocate.
    fn append_first(
        &mut self,
        topic: TopicId,
        partitions: i32,
        at: SimTime,
        config: &ProducerConfig,
        out: &mut Outbox,
    ) -> bool {
        let Some(Call { record, .. }) = self.calls.front() else { return false };
        let snapshot = self.client.metadata.snapshot();
        let key = record.payload.key_of(record.id);
        let is_sticky = record.partition.is_none() && key.is_none();
        let index = match (record.partition, key) {
            (Some(partition), _) => partition,
            (None, Some(key)) => partition_for_key(key.as_bytes(), partitions),
            (None, None) => self.accumulator.sticky_partition(topic, snapshot, config),
        };
        let partition = TopicPartition::new(topic, index);
        let record = Record::new(record.id, at.as_millis(), record.payload.clone());
        let size = record.batch_size_upper_bound();
        let is_new_batch = !self.accumulator.has_room_for(partition, &record);
        let error = if index < 0 {
            // A ProducerRecord with a negative partition cannot be made.
            Some(SendError::Broker(ErrorCode::InvalidRequest))
        } else if size > config.buffer_memory.min(config.max_request_size.into()) {
            self.fail_transaction(ErrorCode::MessageTooLarge);
            Some(SendError::Broker(ErrorCode::MessageTooLarge))
        } else if i64::from(config.batch_size) > config.buffer_memory {
            Some(SendError::BatchAboveBuffer)
        } else if is_new_batch && allocation(size, config) > self.accumulator.free_memory(config) {
            self.block(BlockedOn::Memory, at, config, out);
            return false;
        } else {
            self.txn.as_mut().and_then(|txn| txn.add_record(record.id, partition, out).err())
        };
        if let Some(error) = error {
            self.fail_call(error, at, out);
            return true;
        }
        self.finish_call(out);
        let bytes = self.accumulator.append(partition, record, at, config);
        if is_new_batch || self.accumulator.has_full_batch(partition) {
            self.woke_at = at;
        }
        if is_sticky {
            self.accumulator.sticky_appended(topic, bytes, self.client.metadata.snapshot(), config);
        }
        true
    }

    /// A record that fails in `send()` keeps its transaction from committing, like one that fails later.
    fn fail_transaction(&mut self, error: ErrorCode) {
        if let Some(txn) = &mut self.txn {
            txn.record_failed(error);
        }
    }

    /// Batches do not linger while the producer closes, is out of memory, or ends a transaction.
    /// Source: RecordAccumulator.batchReady.
    fn is_flushing(&self) -> bool {
        self.closing || self.waits_for_memory() || self.txn.as_ref().is_some_and(|txn| txn.state.is_completing())
    }

    /// Fails the first `send()` before its record reaches the accumulator.
    fn fail_call(&mut self, error: SendError, at: SimTime, out: &mut Outbox) {
        if let Some(call) = self.finish_call(out) {
            let record = Record::new(call.record.id, at.as_millis(), call.record.payload);
            fail_record(call.topic, &record, error, at, out);
        }
    }
}

fn fail_record(topic: Arc<str>, record: &Record, error: SendError, at: SimTime, out: &mut Outbox) {
    out.complete(Completion::Sent {
        records: vec![record.id],
        partition: None,
        outcome: SendOutcome::Failed { error, at },
        failed: vec![failed_record(Some(topic), record, at)],
    });
}

/// The details of a record that the message about its failure needs. `key` and `value` are lengths in bytes.
fn failed_record(topic: Option<Arc<str>>, record: &Record, created: SimTime) -> FailedRecord {
    let [key, value] = record.lengths().map(|length| length.map(|bytes| bytes as u32));
    FailedRecord { topic, key, value, serialized: record.batch_size_upper_bound(), created }
}

/// Read-only accessors for the view and the invariants.
impl Producer {
    /// Calls that have not returned; the first may be blocked.
    pub fn calls(&self) -> &SharedQueue<Call> {
        &self.calls
    }

    /// Whether the first call is blocked because `buffer.memory` has no room for its batch.
    pub fn waits_for_memory(&self) -> bool {
        matches!(self.blocked, Some((BlockedOn::Memory, _)))
    }

    /// Batches that wait, by partition, the next to be sent first.
    pub fn accumulator(&self) -> &RecordAccumulator {
        &self.accumulator
    }

    /// Batches sent without a response yet: the leader asked, since when, and the batches of the request.
    pub fn in_flight(&self) -> impl Iterator<Item = (BrokerId, SimTime, &Vec<ProducerBatch>)> {
        self.client.in_flight().filter_map(|(broker, since, sent)| match sent {
            SentRequest::Produce(batches) => Some((broker, since, batches)),
            SentRequest::InitProducerId | SentRequest::Txn => None,
        })
    }

    /// How Java's idempotent producer numbers its batches; `None` for any other.
    pub fn transactions(&self) -> Option<&TransactionManager> {
        self.transactions.as_ref()
    }

    pub fn txn(&self) -> Option<&TxnSession> {
        self.txn.as_deref()
    }

    /// Connections and metadata.
    pub fn client(&self) -> &NetworkClient<SentRequest> {
        &self.client
    }

    /// Where a record is; `None` when its outcome is known, or it was never sent here.
    pub fn record_state(&self, id: RecordId) -> Option<RecordState> {
        let has_record = |batch: &&ProducerBatch| batch.records().iter().any(|record| record.id == id);
        if let Some((index, call)) = self.calls.iter().enumerate().find(|(_, call)| call.record.id == id) {
            return Some(match self.blocked {
                Some((BlockedOn::Memory, _)) => RecordState::WaitsForMemory,
                Some((BlockedOn::Metadata(_), since)) if index == 0 => RecordState::WaitsForMetadata { since },
                _ if self.librdkafka.has_topic(&call.topic) => RecordState::WaitsForMetadata { since: call.made },
                _ => RecordState::NotCalledYet,
            });
        }
        for queue in self.accumulator.queues().values() {
            if let Some(&ProducerBatch { partition, created, attempts, .. }) = queue.batches.iter().find(has_record) {
                return Some(RecordState::Queued { partition, created, attempts });
            }
        }
        self.in_flight().find_map(|(to, since, batches)| {
            let batch = batches.iter().find(has_record)?;
            Some(RecordState::InFlight {
                partition: batch.partition,
                to,
                since,
                attempts: batch.attempts,
                is_expired: batch.is_done,
            })
        })
    }

    /// When the first call stops waiting and fails, and the setting that says so.
    pub fn first_call_deadline(&self, config: &ProducerConfig) -> Option<(SimTime, &'static str)> {
        match config.is_librdkafka() {
            true => Some(self.call_deadline(self.calls.front()?, config)),
            false => Some((self.blocked?.1 + config.max_block, "max.block.ms")),
        }
    }

    /// Why the first batch of a partition's queue has not left.
    pub fn why_batch_waits(&self, partition: TopicPartition, at: SimTime, config: &ProducerConfig) -> Option<Why> {
        let snapshot = self.client.metadata.snapshot();
        let readiness = self.accumulator.readiness(partition, snapshot, at, config, self.is_flushing())?;
        let first_batch = self.accumulator.queues().get(&partition)?.batches.front()?;
        let stops = match &self.transactions {
            Some(transactions) => transactions.stops(first_batch),
            None => self.idempotence_stops(partition),
        };
        let because = match (readiness, stops) {
            (_, Some(because @ (BatchWaits::NoProducerId | BatchWaits::ProducerHasFailed))) => because,
            (Err(because), _) => because,
            (Ok(leader), stops) => match self.client.readiness(leader, &ClientSettings::from(config)) {
                Err(because) => BatchWaits::NodeNotReady { leader, because },
                Ok(()) => stops?,
            },
        };
        Some(Why::BatchWaits { partition, because })
    }
}

impl Producer {
    /// Sets `Timer::DeliveryTimeout` for the next record to expire, or cancels it if there is none.
    fn set_delivery_timer(&mut self, wanted: Option<SimTime>, at: SimTime, out: &mut Outbox) {
        if wanted == self.delivery_timer {
            return;
        }
        match wanted {
            Some(due) => out.set_timer(Timer::DeliveryTimeout, Delay::Exactly(due.since(at))),
            None => out.cancel_timer(Timer::DeliveryTimeout),
        }
        self.delivery_timer = wanted;
    }
}
