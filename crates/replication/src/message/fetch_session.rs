//! The fetching side of an incremental fetch session (KIP-227), shared by followers and consumers.
//!
//! The first Fetch names every partition and asks for a session. Later ones name only the partitions whose offset or
//! epoch has changed, and those to forget. After any failure the fetcher starts over with a full Fetch.
//!
//! Source: FetchSessionHandler, FetchMetadata.

use super::fetch::{FetchPartition, FetchResponse};
use crate::base::error_code::ErrorCode;
use crate::base::id::TopicPartition;
use crate::base::map::Map;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct SessionId(pub i32);

impl SessionId {
    pub const NONE: SessionId = SessionId(0);
}

/// The session that a Fetch belongs to. The default asks for a new one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct FetchMetadata {
    /// In a full Fetch: a session to close.
    pub id: SessionId,
    /// 0 asks for a new session and -1 for none. Incremental requests count up from 1.
    pub epoch: i32,
}

impl FetchMetadata {
    pub const SESSIONLESS: FetchMetadata = FetchMetadata { id: SessionId::NONE, epoch: -1 };

    /// Whether the request names all of its partitions.
    pub fn is_full(self) -> bool {
        self.epoch <= 0
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct FetchSessionHandler {
    /// The session id and epoch that the next Fetch will carry.
    next: FetchMetadata,
    partitions: Map<TopicPartition, FetchPartition>,
}

/// The part of a Fetch that depends on the session. Source: FetchSessionHandler.FetchRequestData.
#[derive(Debug)]
pub struct FetchRequestData {
    pub session: FetchMetadata,
    pub partitions: Vec<FetchPartition>,
    pub forgotten: Vec<TopicPartition>,
}

impl FetchSessionHandler {
    /// The session in use; `None` while a full Fetch is due or unanswered.
    pub fn id(&self) -> Option<SessionId> {
        (!self.next.is_full()).then_some(self.next.id)
    }

    /// Everything that the last Fetch asked for, whether it named it or not.
    pub fn partitions(&self) -> &Map<TopicPartition, FetchPartition> {
        &self.partitions
    }

    /// Prepares the next Fetch. Within a session, `wanted` may omit partitions that have not changed, and `unwanted`
    /// are those to remove from it.
    pub fn build(&mut self, mut wanted: Vec<FetchPartition>, mut unwanted: Vec<TopicPartition>) -> FetchRequestData {
        if self.next.is_full() {
            self.partitions.clear();
        }
        unwanted.retain(|id| self.partitions.remove(id).is_some());
        // Record each wanted partition in the session, and send only those that are new or have changed.
        wanted.retain(|asked| self.partitions.insert(asked.partition, *asked) != Some(*asked));
        FetchRequestData { session: self.next, partitions: wanted, forgotten: unwanted }
    }

    pub fn handle_response(&mut self, response: &FetchResponse) {
        match (response.error, response.session_id) {
            (ErrorCode::FetchSessionIdNotFound, _) | (ErrorCode::None, SessionId::NONE) => {
                self.next = FetchMetadata::default();
            }
            (ErrorCode::None, id) => self.next = FetchMetadata { id, epoch: self.next.epoch + 1 },
            _ => self.start_over(),
        }
    }

    /// The next Fetch closes the session and asks for a new one. Source: FetchSessionHandler.handleError.
    pub fn start_over(&mut self) {
        self.next.epoch = 0;
    }
}
