//! The connections that librdkafka closes by itself, and its search for a leader that it cannot reach.

use super::SCAN_INTERVAL;
use crate::base::config::ProducerConfig;
use crate::base::id::BrokerId;
use crate::base::set::Set;
use crate::base::time::SimTime;
use crate::base::timer::Timer;
use crate::client::network::ConnectionState;
use crate::client::producer::Producer;
use crate::client::settings::ClientSettings;
use crate::outbox::Outbox;

impl Producer {
    /// librdkafka closes its bootstrap connection when the first metadata arrives. It then connects to the leaders of
    /// its records, or to any broker if there are none or it needs a producer id. Here the bootstrap connection stays
    /// open wherever it can stand for such a new one. Source: rd_kafka_metadata_decommission_unavailable_brokers.
    pub(in crate::client::producer) fn leave_bootstrap_broker(&mut self, out: &mut Outbox) {
        let known = self.client.metadata.snapshot();
        let leaders = Vec::from_iter(self.accumulator.queues().keys().filter_map(|id| known.leader(*id)));
        if !leaders.is_empty() && self.librdkafka.idempotence.is_none() {
            self.client.close_idle_except(&leaders, out);
        }
    }

    /// Gives up the requests to brokers that the metadata no longer lists, such as fenced ones. Java's producer waits.
    /// Source: rd_kafka_metadata_decommission_unavailable_brokers.
    pub(super) fn leave_unlisted_brokers(&mut self, at: SimTime, config: &ProducerConfig, out: &mut Outbox) {
        let known = self.client.metadata.snapshot();
        let asked = self.client.in_flight().map(|(broker, ..)| broker);
        for broker in Vec::from_iter(asked.filter(|broker| !known.is_bootstrap && !known.nodes.contains(broker))) {
            if let Some(lost) = self.client.close(broker, at, &ClientSettings::from(config), out) {
                self.handle_lost_requests(lost, at, config, out);
            }
        }
    }

    /// Keeps `Timer::LeaderScan` running while one of these leaders has not accepted its connection.
    pub(super) fn watch_leaders(&mut self, leaders: &Set<BrokerId>, out: &mut Outbox) {
        let waits = leaders.iter().any(|leader| self.client.state(*leader) == ConnectionState::Connecting);
        match (std::mem::replace(&mut self.librdkafka.awaits_scan, waits), waits) {
            (false, true) => out.set_timer(Timer::LeaderScan, SCAN_INTERVAL),
            (true, false) => out.cancel_timer(Timer::LeaderScan),
            _ => {}
        }
    }

    /// Asks another broker who leads. Source: rd_kafka_topic_scan_all, rd_kafka_toppar_needs_query.
    pub(in crate::client::producer) fn scan_leaders(
        &mut self,
        at: SimTime,
        settings: &ClientSettings,
        out: &mut Outbox,
    ) {
        self.librdkafka.awaits_scan = false;
        self.client.metadata.request_update(true);
        self.client.connect_any(at, settings, out);
    }
}
