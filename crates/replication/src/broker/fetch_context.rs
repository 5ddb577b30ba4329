//! Incremental fetch sessions on the broker: which partitions a request reads, and which of them the response includes.
//! A partition in which nothing has changed is *idle* and is not read; to *wake* it makes it active again (see
//! `idle_partitions.rs`).
//!
//! Source: FetchManager.newContext, FetchContext; KIP-227.

use super::delayed::ParkedFetch;
use super::fetch_session_cache::FetchSession;
use super::{Broker, Context};
use crate::base::error_code::ErrorCode;
use crate::base::time::SimTime;
use crate::message::fetch::{FetchPartition, FetchRequest, FetchResponse, FetchedPartition, Reader};
use crate::message::fetch_session::{FetchMetadata, SessionId};

impl Broker {
    /// Applies a request to its session. Returns the request with the partitions that have to be read for it.
    pub(super) fn apply_to_session(&mut self, request: &FetchRequest, at: SimTime) -> Result<FetchRequest, ErrorCode> {
        if let Reader::Replica { broker, .. } = request.reader {
            for id in request.partitions.iter().map(|requested| &requested.partition).chain(&request.forgotten) {
                self.wake_for(*id, |replica| replica.broker == broker);
            }
        }
        let FetchMetadata { id, epoch } = request.session;
        if request.session.is_full() {
            self.close_session(id);
            return Ok(request.clone());
        }
        // If a consumer got a rack in the middle of its session, its idle partitions must be read again, because the
        // replica selector may now redirect it.
        if matches!(request.reader, Reader::Consumer { rack: Some(_), .. }) && self.has_idle_partitions(id) {
            self.wake_session(id);
        }
        let session = self.fetch_sessions.get_mut(id).ok_or(ErrorCode::FetchSessionIdNotFound)?;
        if session.epoch != epoch {
            return Err(ErrorCode::InvalidFetchSessionEpoch);
        }
        session.update(&request.partitions, &request.forgotten);
        if session.partitions.is_empty() {
            self.close_session(id);
            return Ok(FetchRequest { session: FetchMetadata::SESSIONLESS, ..request.clone() });
        }
        session.epoch += 1;
        session.last_used = at;
        let partitions = session.in_read_order(session.active.iter());
        Ok(FetchRequest { reader: request.reader.clone(), partitions, forgotten: Vec::new(), ..*request })
    }

    /// Builds the response from the partitions read, and updates the session. Epoch -1 is a fetch without a session, 0
    /// asks for a new one, and later epochs are incremental.
    /// Source: FetchContext.updateAndGenerateResponseData.
    pub(super) fn fetch_response(
        &mut self,
        context: &Context<'_>,
        request: &FetchRequest,
        mut partitions: Vec<FetchedPartition>,
    ) -> FetchResponse {
        let FetchMetadata { id: mut session_id, epoch } = request.session;
        match (epoch, self.fetch_sessions.get_mut(session_id)) {
            (..0, _) => session_id = SessionId::NONE,
            (0, _) => session_id = self.maybe_create_session(context, request, &partitions).unwrap_or(SessionId::NONE),
            // Evicted while the request was parked. The fetching follower or consumer finds out with its next request.
            (_, None) => {}
            // This request raised the epoch by one when it arrived. Any other value means that a later one has come.
            (_, Some(session)) if session.epoch != epoch + 1 => {
                return FetchResponse {
                    error: ErrorCode::InvalidFetchSessionEpoch,
                    session_id,
                    partitions: Vec::new(),
                };
            }
            (_, Some(session)) => {
                partitions.retain(|fetched| session.update_response_data(fetched));
                for fetched in partitions.iter().filter(|fetched| !fetched.records.is_empty()) {
                    session.move_to_end(fetched.partition);
                }
                self.mark_idle_partitions(context, request);
            }
        }
        FetchResponse { error: ErrorCode::None, session_id, partitions }
    }

    fn maybe_create_session(
        &mut self,
        context: &Context<'_>,
        request: &FetchRequest,
        response: &[FetchedPartition],
    ) -> Option<SessionId> {
        let mut session = FetchSession::new(matches!(request.reader, Reader::Replica { .. }), context.at);
        session.update(&request.partitions, &[]);
        for fetched in response {
            session.update_response_data(fetched);
        }
        let slot = self.fetch_sessions.find_slot(&session, context.config.broker().fetch_session_cache_slots)?;
        if let Some(evicted) = slot.evict {
            self.close_session(evicted);
        }
        self.fetch_sessions.insert(slot.id, session);
        Some(slot.id)
    }

    fn close_session(&mut self, id: SessionId) {
        self.wake_session(id);
        self.fetch_sessions.remove(id);
    }

    /// Everything that a parked fetch waits for, the idle partitions of its session included.
    pub fn awaited_by(&self, parked: &ParkedFetch) -> Vec<FetchPartition> {
        let Some(session) = self.fetch_sessions.get(parked.request.session.id) else {
            return parked.request.partitions.clone();
        };
        let is_known = |id: &&_| parked.unknown.iter().all(|(requested, _)| requested.partition != **id);
        session.in_read_order(session.partitions.keys().filter(is_known))
    }
}
