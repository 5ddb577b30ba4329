//! An optimisation: the consumer fetches again without scanning all assigned partitions.
//!
//! Kafka's consumer builds every Fetch from its whole assignment. While it is *steady*, every partition is in an
//! unanswered Fetch, and a response without errors can only move positions (the next offsets to read). The next Fetch
//! to that broker is then the previous one with the new positions, so only the partitions in the response are looked
//! at. Any other input ends the steady state.

use super::fetcher::{fetch_partition, fetch_request};
use super::subscription::{FetchState, RequestedPartition};
use super::{Consumer, SentRequest};
use crate::base::config::ConsumerConfig;
use crate::base::id::BrokerId;
use crate::base::map::Map;
use crate::base::offset::Offset;
use crate::base::time::SimTime;
use crate::client::settings::ClientSettings;
use crate::message::fetch::FetchResponse;
use crate::message::fetch_session::SessionId;
use crate::outbox::Outbox;

impl Consumer {
    /// To be called when a consumer setting has changed, since the next Fetch may then differ in every partition.
    pub fn end_steady_state(&mut self) {
        self.is_steady = false;
    }

    /// Whether the Fetch requests in flight are exactly those that the consumer would send now.
    pub(super) fn is_fetching_everything(&self, config: &ConsumerConfig) -> bool {
        let is_current = |node: BrokerId, entry: &RequestedPartition<Offset>| {
            let partition = self.assigned.get(&entry.name)?;
            let FetchState::Fetching(position) = partition.state else { return None };
            let sent = self.fetch_sessions.get(&node)?.partitions().get(&entry.id)?;
            Some(
                !partition.is_paused
                    && partition.preferred_read_replica.is_none()
                    && position.current_leader.leader == Some(node)
                    && self.id_of(&entry.name) == Some(entry.id)
                    && *sent == fetch_partition(entry.id, position, config),
            )
        };
        let mut partitions_in_flight = 0;
        for (node, _, sent) in self.client.in_flight() {
            let SentRequest::Fetch(sent) = sent else { continue };
            if !sent.iter().all(|entry| is_current(node, entry) == Some(true)) {
                return false;
            }
            partitions_in_flight += sent.len();
        }
        partitions_in_flight == self.assigned.len()
    }

    /// Whether this response needs no more than taking its records and fetching again.
    pub(super) fn stays_steady(&self, response: &FetchResponse, at: SimTime) -> bool {
        !response.error.is_error()
            && response.session_id != SessionId::NONE
            && response.partitions.iter().all(|entry| !entry.error.is_error() && entry.preferred_read_replica.is_none())
            && self.group().is_none_or(|group| group.has_nothing_due(at))
    }

    /// Does what `poll` would after a response that `stays_steady` has accepted.
    pub(super) fn fetch_again(
        &mut self,
        node: BrokerId,
        mut sent: Vec<RequestedPartition<Offset>>,
        response: &FetchResponse,
        at: SimTime,
        config: &ConsumerConfig,
        out: &mut Outbox,
    ) {
        let settings = &ClientSettings::from(config);
        self.client.maybe_update_metadata(at, settings, out);
        self.is_steady = self.client.ready(node, at, settings, out).is_ok();
        if self.is_steady {
            // The partitions in the response, at their new positions, keyed by index in `sent` to keep the assignment's
            // order.
            let mut moved = Map::new();
            for fetched in &response.partitions {
                if let Some(index) = sent.iter().position(|entry| entry.id == fetched.partition)
                    && let Some(position) = self.assigned[&sent[index].name].position()
                {
                    sent[index].requested = position.offset;
                    moved.insert(index, fetch_partition(fetched.partition, position, config));
                }
            }
            let built = self.fetch_sessions.entry(node).or_default().build(moved.into_values().collect(), Vec::new());
            self.client.send(node, fetch_request(built, config), SentRequest::Fetch(sent), at, settings, out);
        }
        self.client.maybe_update_metadata(at, settings, out);
    }
}
