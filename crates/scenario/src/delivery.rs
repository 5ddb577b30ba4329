//! Whether a producer keeps trying for long enough to outlast the failure of one broker. *Why* and *Check* both advise by
//! this rule.

mod failover;

use std::cell::RefCell;

use replication::base::config::{BrokerConfig, ControllerConfig, ProducerConfig};
use replication::base::id::NodeId;
use replication::base::time::Millis;
use simulation::cluster::Cluster;

use self::failover::Failover;

/// For a library that doesn't retry by default. That takes 100 s at the usual backoff, and sarama allocates memory for
/// each retry, so it must not be the largest number. Source: sarama's newPartitionProducer.
const MANY_RETRIES: i64 = 1_000;
/// The longest delivery timeout, which stands for none.
pub const UNLIMITED: i64 = i32::MAX as i64;
/// A recommended delivery timeout is a multiple of this.
const MINUTE_MS: u64 = 60_000;

/// The limits of a producer that are too low for the failure of a broker, each with a value that is enough.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Shortfall {
    pub retries: Option<i64>,
    pub delivery_timeout: Option<i64>,
    pub request_timeout: Option<i64>,
}

/// The settings that decide how long a cluster takes to notice a failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FailureTimers {
    /// For a leader that has died.
    pub session_timeout: Millis,
    /// For a follower that has stopped fetching.
    pub replica_lag_time_max: Millis,
}

impl FailureTimers {
    pub fn new(broker: &BrokerConfig, controller: &ControllerConfig) -> FailureTimers {
        FailureTimers { session_timeout: controller.session_timeout, replica_lag_time_max: broker.replica_lag_time_max }
    }

    /// The longest that any of the cluster's nodes has.
    pub fn of(cluster: &Cluster) -> FailureTimers {
        let controllers = cluster.controllers().filter_map(|id| cluster.slot(NodeId::Controller(id)));
        let sessions = controllers.map(|slot| slot.config.controller().session_timeout);
        let lags = cluster.brokers().map(|(_, slot)| slot.config.broker().replica_lag_time_max);
        let defaults = FailureTimers::default();
        FailureTimers {
            session_timeout: sessions.max().unwrap_or(defaults.session_timeout),
            replica_lag_time_max: lags.max().unwrap_or(defaults.replica_lag_time_max),
        }
    }
}

impl Default for FailureTimers {
    fn default() -> FailureTimers {
        FailureTimers::new(&BrokerConfig::default(), &ControllerConfig::default())
    }
}

/// The delivery timeout that steady traffic to a frozen or isolated leader needs, in milliseconds.
///
/// Java's batch lingers, its producer takes up to twice `request.timeout.ms` to give that leader up, and a second
/// remains for reaching the new one. Source: NetworkClient.poll, Sender.sendProducerData; observed on 4.3.1.
///
/// librdkafka may reconnect to that leader without asking for metadata, and then waits for `socket.timeout.ms` a second
/// time. Source: rd_kafka_broker_fail, rd_kafka_broker_connect_up.
fn longest_request(producer: &ProducerConfig) -> i64 {
    match producer.is_librdkafka() {
        true => with_margin(Millis(2 * producer.socket_timeout.0)),
        false => producer.linger.0.saturating_add(2 * producer.request_timeout.0 + 1_000).min(UNLIMITED),
    }
}

/// The `request.timeout.ms` that an idempotent librdkafka needs to get away from an isolated leader, if its own is too
/// short. That leader answers one request with REQUEST_TIMED_OUT in each such time, and the producer just retries. It
/// asks another broker only if the last of its few requests in flight has waited for `socket.timeout.ms`.
/// Source: rd_kafka_handle_Produce_error, rd_kafka_broker_timeout_scan.
fn enough_request_timeout(producer: &ProducerConfig) -> Option<i64> {
    let needed = with_margin(producer.socket_timeout) / i64::from(producer.max_in_flight);
    let is_short = producer.is_librdkafka() && producer.enable_idempotence && producer.request_timeout.0 < needed;
    is_short.then(|| needed.max(ProducerConfig::default().request_timeout.0))
}

fn with_margin(time: Millis) -> i64 {
    (time.0 + time.0 / 4).min(UNLIMITED)
}

/// The failures that have been played, by the producer and the timers. Many topics share one producer.
#[derive(Clone, Debug, Default)]
pub struct Probes(RefCell<Vec<(ProducerConfig, FailureTimers, Failover)>>);

impl Probes {
    /// The producer must have a quarter more time and retries than its unluckiest failure takes in the engine.
    /// `retries_each_connection`: it stands in for a library that spends a retry on every refused connection.
    pub fn shortfall(
        &self,
        producer: &ProducerConfig,
        retries_each_connection: bool,
        timers: FailureTimers,
    ) -> Result<Shortfall, String> {
        let defaults = ProducerConfig::of_client(producer.client);
        // What has no bearing on a failover is left at its default.
        let paced = ProducerConfig {
            acks: defaults.acks,
            transactional_id: None,
            max_request_size: defaults.max_request_size,
            buffer_memory: defaults.buffer_memory.max(2 * i64::from(producer.batch_size)),
            delivery_timeout: defaults.delivery_timeout,
            ..producer.clone()
        };
        // A test shows that the defaults pass, so most answers need no run.
        let is_default = paced == ProducerConfig { enable_idempotence: paced.enable_idempotence, ..defaults.clone() }
            && producer.delivery_timeout >= defaults.delivery_timeout
            && timers == FailureTimers::default();
        if is_default {
            return Ok(Shortfall::default());
        }
        let retries = i64::from(producer.retries);
        let failover = self.failover(ProducerConfig { retries: (retries * 4 / 5) as i32, ..paced }, timers)?;
        let needed_retries = match retries_each_connection {
            true => with_margin(failover.election) / producer.retry_backoff.0.max(1) + 1,
            false => 0,
        };
        let needed_time = with_margin(failover.longest_stall).max(longest_request(producer));
        let enough_time = (needed_time as u64).next_multiple_of(MINUTE_MS) as i64;
        Ok(Shortfall {
            retries: (failover.runs_out_of_retries || retries < needed_retries)
                .then(|| needed_retries.max(MANY_RETRIES)),
            // The default outlasts stalls that no run here measures, so the advice never stays below it.
            delivery_timeout: (producer.delivery_timeout.0 < needed_time)
                .then(|| enough_time.clamp(defaults.delivery_timeout.0, UNLIMITED)),
            request_timeout: enough_request_timeout(producer),
        })
    }

    fn failover(&self, producer: ProducerConfig, timers: FailureTimers) -> Result<Failover, String> {
        let mut known = self.0.borrow_mut();
        if let Some((.., failover)) = known.iter().find(|it| it.0 == producer && it.1 == timers) {
            return Ok(*failover);
        }
        let failover = Failover::of(&producer, timers)?;
        known.push((producer, timers, failover));
        Ok(failover)
    }
}
