//! Replays a consumer's Fetch that belongs to an incremental fetch session (KIP-227).
//!
//! A recording lists the requests that real Kafka received, with their results. A replay sends the same requests to the
//! engine (the simulated Kafka), so that the results can be compared.

use replication::base::config::Isolation;
use replication::base::offset::Offset;
use replication::base::time::Millis;
use replication::message::fetch::{FetchPartition, FetchRequest, Reader};
use replication::message::fetch_session::{FetchMetadata, SessionId};
use replication::message::{Request, Response};
use serde_json::{Value, json};

use super::{Replay, ReplayResult, Unsupported};

impl Replay {
    /// Sends one Fetch to a broker, and returns the result in the recording's JSON format.
    ///
    /// A `session_epoch` of 0 opens a new session. Any other continues the session that a broker granted most recently.
    /// Without an `offset`, the request lists no partition.
    pub(super) fn session_fetch(
        &mut self,
        partition: &str,
        broker_id: i32,
        session_epoch: i32,
        offset: Option<i64>,
    ) -> ReplayResult<Value> {
        let partition = self.partition(partition)?;
        let requested_partition = offset.map(|offset| FetchPartition {
            partition,
            fetch_offset: Offset(offset),
            current_leader_epoch: None,
            last_fetched_epoch: None,
            log_start_offset: Offset::UNKNOWN,
            partition_max_bytes: i32::MAX,
        });
        let session_id = if session_epoch == 0 { SessionId::NONE } else { self.fetch_session };
        let request = FetchRequest {
            reader: Reader::Consumer { isolation: Isolation::ReadUncommitted, rack: None },
            max_wait: Millis(0),
            min_bytes: 0,
            max_bytes: i32::MAX,
            session: FetchMetadata { id: session_id, epoch: session_epoch },
            partitions: Vec::from_iter(requested_partition),
            forgotten: Vec::new(),
        };
        let Some(Response::Fetch(response)) = self.ask(self.node(broker_id), Request::Fetch(request)) else {
            return Err(Unsupported("a Fetch in a session got no answer".into()));
        };
        let in_session = response.session_id != SessionId::NONE;
        if in_session {
            self.fetch_session = response.session_id;
        }
        let high_watermark = response.partitions.first().map(|part| part.high_watermark.0);
        Ok(json!({"error": response.error.name(), "in_session": in_session, "hw": high_watermark}))
    }
}
