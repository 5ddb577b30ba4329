//! Brokers pull the metadata log: the response is immediate if there are records, and otherwise the fetch is parked
//! until there are.
//!
//! In Kafka this is the raft Fetch of an observer. With one controller everything written is committed, so a fetch sees
//! the whole log and its end as the high watermark.
//! Not modelled: snapshots, byte limits, divergence, uncommitted records.
//!
//! Source: KafkaRaftClient.handleFetchRequest; KIP-595.

use super::{Controller, ControllerContext};
use crate::base::id::{BrokerId, CorrelationId};
use crate::base::timer::Timer;
use crate::log::disk::Disk;
use crate::message::metadata_fetch::{MetadataFetchRequest, MetadataFetchResponse};
use crate::message::{Connection, Response};

/// A fetch that waits for a record. Its `DelayedMetadataFetch` timer runs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ParkedMetadataFetch {
    pub connection: Connection,
    pub correlation: CorrelationId,
    /// Next offset the broker wants.
    pub fetch_offset: i64,
}

impl Controller {
    pub(super) fn fetch_metadata(
        &mut self,
        request: &MetadataFetchRequest,
        connection: Connection,
        correlation: CorrelationId,
        context: &mut ControllerContext<'_>,
    ) {
        let fetch = ParkedMetadataFetch { connection, correlation, fetch_offset: request.fetch_offset.max(0) };
        if fetch.fetch_offset < self.image.end_offset {
            respond(&fetch, context);
            return;
        }
        self.parked_fetches.insert(request.broker, fetch);
        context.out.set_timer(Timer::DelayedMetadataFetch(request.broker), request.max_wait);
    }

    /// Responds to every parked fetch for which there is now a record.
    pub(super) fn complete_metadata_fetches(&mut self, context: &mut ControllerContext<'_>) {
        let end_offset = self.image.end_offset;
        self.parked_fetches.retain(|broker, fetch| {
            let keeps_waiting = fetch.fetch_offset >= end_offset;
            if !keeps_waiting {
                context.out.cancel_timer(Timer::DelayedMetadataFetch(*broker));
                respond(fetch, context);
            }
            keeps_waiting
        });
    }

    pub(super) fn expire_metadata_fetch(&mut self, broker: BrokerId, context: &mut ControllerContext<'_>) {
        if let Some(fetch) = self.parked_fetches.remove(&broker) {
            respond(&fetch, context);
        }
    }

    /// Drops the parked fetch of a lost connection.
    pub(super) fn forget_metadata_fetches(&mut self, lost: Connection, context: &mut ControllerContext<'_>) {
        self.parked_fetches.retain(|broker, fetch| {
            let kept = fetch.connection != lost;
            if !kept {
                context.out.cancel_timer(Timer::DelayedMetadataFetch(*broker));
            }
            kept
        });
    }

    /// Brokers whose fetch of the metadata log is parked here, each with its fetch offset.
    pub fn parked_fetches(&self) -> impl Iterator<Item = (BrokerId, i64)> + '_ {
        self.parked_fetches.iter().map(|(broker, fetch)| (*broker, fetch.fetch_offset))
    }
}

fn respond(fetch: &ParkedMetadataFetch, context: &mut ControllerContext<'_>) {
    let response = Response::MetadataFetch(records_from(context.disk, fetch.fetch_offset));
    context.out.reply(fetch.connection, fetch.correlation, response);
}

/// The records from this offset on; none if it is at or past the log end.
fn records_from(disk: &Disk, offset: i64) -> MetadataFetchResponse {
    let log = &disk.metadata_log;
    let from = usize::try_from(offset).map_or(0, |from| from.min(log.len()));
    MetadataFetchResponse {
        leader: None,
        base_offset: offset,
        records: log[from..].to_vec(),
        high_watermark: log.len() as i64,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Millis;
    use crate::controller::harness::ControllerHarness;
    use crate::input::Input;
    use crate::message::{Purpose, Request};

    fn fetch(harness: &mut ControllerHarness, broker: i32, fetch_offset: i64) {
        let request = MetadataFetchRequest { broker: BrokerId(broker), fetch_offset, max_wait: Millis(500) };
        harness.send(ControllerHarness::connection(broker, Purpose::Metadata), Request::MetadataFetch(request));
    }

    /// Base offset, number of records and high watermark of each response. A fresh cluster's log has three records.
    fn responses(harness: &ControllerHarness) -> Vec<(i64, usize, i64)> {
        let summarise = |response| match response {
            Response::MetadataFetch(r) => Some((r.base_offset, r.records.len(), r.high_watermark)),
            _ => None,
        };
        harness.responses().into_iter().filter_map(summarise).collect()
    }

    #[test]
    fn available_records_are_returned_at_once() {
        let mut harness = ControllerHarness::new(&[]);
        fetch(&mut harness, 1, 0);
        assert_eq!(responses(&harness), [(0, 3, 3)]);
        fetch(&mut harness, 1, 2);
        assert_eq!(responses(&harness), [(2, 1, 3)]);
    }

    #[test]
    fn a_fetch_at_the_log_end_waits_for_a_record_or_its_timeout() {
        let mut harness = ControllerHarness::new(&[]);
        fetch(&mut harness, 1, 3);
        fetch(&mut harness, 2, 3);
        assert_eq!(responses(&harness), []);
        assert_eq!(harness.timer_set(Timer::DelayedMetadataFetch(BrokerId(2))), Some(500));
        harness.fire(Timer::DelayedMetadataFetch(BrokerId(2)));
        assert_eq!(responses(&harness), [(3, 0, 3)]);
        harness.register(3, None);
        assert_eq!(responses(&harness), [(3, 1, 4)]);
        assert_eq!(harness.controller.parked_fetches().count(), 0);
    }

    #[test]
    fn a_lost_connection_drops_its_parked_fetch() {
        let mut harness = ControllerHarness::new(&[]);
        fetch(&mut harness, 1, 3);
        harness.input(Input::Disconnected(ControllerHarness::connection(1, Purpose::Metadata)));
        harness.register(3, None);
        assert_eq!(responses(&harness), []);
    }
}
