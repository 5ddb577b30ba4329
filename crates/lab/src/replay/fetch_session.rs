//! A consumer's Fetch in an incremental session, sent to the engine in a replay of what real Kafka was sent.

use replication::base::config::Isolation;
use replication::base::offset::Offset;
use replication::base::time::Millis;
use replication::message::fetch::{FetchPartition, FetchRequest, Reader};
use replication::message::fetch_session::{FetchMetadata, SessionId};
use replication::message::{Request, Response};
use serde_json::{Value, json};

use super::{Replay, ReplayResult, Unsupported};

impl Replay {
    /// `epoch` is the session epoch; 0 opens a new session, and any other continues the one granted last. Without an
    /// `offset`, the request lists no partition. `to` is the broker's id. Returns the result as the JSON that a
    /// recording of real Kafka has for this act.
    pub(super) fn session_fetch(
        &mut self,
        partition: &str,
        to: i32,
        epoch: i32,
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
        let request = FetchRequest {
            reader: Reader::Consumer { isolation: Isolation::ReadUncommitted, rack: None },
            max_wait: Millis(0),
            min_bytes: 0,
            max_bytes: i32::MAX,
            session: FetchMetadata { id: if epoch == 0 { SessionId::NONE } else { self.fetch_session }, epoch },
            partitions: Vec::from_iter(requested_partition),
            forgotten: Vec::new(),
        };
        let Some(Response::Fetch(answer)) = self.ask(self.node(to), Request::Fetch(request)) else {
            return Err(Unsupported("a Fetch in a session got no answer".into()));
        };
        let in_session = answer.session_id != SessionId::NONE;
        if in_session {
            self.fetch_session = answer.session_id;
        }
        let high_watermark = answer.partitions.first().map(|part| part.high_watermark.0);
        Ok(json!({"error": answer.error.name(), "in_session": in_session, "hw": high_watermark}))
    }
}
