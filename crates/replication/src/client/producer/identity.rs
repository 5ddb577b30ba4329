//! The first part of an idempotent producer's sender loop: work out whether expired batches were stored, bump the epoch
//! if needed, and request a producer id if it has none. `self.transactions` is Kafka's TransactionManager, which keeps
//! the id and the sequence numbers even without transactions.
//!
//! Without an id Java's loop does nothing else, so nothing is sent and nothing expires. librdkafka shares only the
//! request for the id.
//!
//! Differs: Kafka's thread sleeps through `retry.backoff.ms` before it asks for an id again, and takes no response
//! meanwhile.
//!
//! Source: Sender.runOnce, maybeSendAndPollTransactionalRequest; TransactionManager.InitProducerIdHandler.

use super::batch::ProducerState;
use super::sender::{failed, report};
use super::{Producer, SentRequest};
use crate::base::config::ProducerConfig;
use crate::base::error_code::ErrorCode;
use crate::base::id::ProducerIdAndEpoch;
use crate::base::time::SimTime;
use crate::base::timer::Timer;
use crate::base::why::Why;
use crate::client::settings::ClientSettings;
use crate::message::application::SendError;
use crate::message::producer_id::InitProducerIdRequest;
use crate::message::{Body, Envelope, Request, Response};
use crate::outbox::Outbox;

/// The state of the request for a producer id.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum IdState {
    /// An id is requested as soon as a broker is ready.
    Wanted,
    Requested,
    /// `Timer::ProducerIdRetry` is running.
    BackingOff,
    Known(ProducerIdAndEpoch),
}

impl IdState {
    pub fn producer(self) -> Option<ProducerIdAndEpoch> {
        match self {
            IdState::Known(producer) => Some(producer),
            IdState::Wanted | IdState::Requested | IdState::BackingOff => None,
        }
    }
}

impl Producer {
    /// `None` without idempotence.
    pub fn id_state(&self) -> Option<IdState> {
        let of_librdkafka = self.librdkafka.idempotence.as_ref().map(|idempotence| idempotence.id);
        self.transactions.as_ref().map(|transactions| transactions.id).or(of_librdkafka)
    }

    pub(super) fn set_id_state(&mut self, id: IdState) {
        if let Some(transactions) = &mut self.transactions {
            transactions.id = id;
        } else if let Some(idempotence) = &mut self.librdkafka.idempotence {
            idempotence.id = id;
        }
    }

    /// Runs this part of the loop, and returns whether the loop may go on to send batches.
    /// Source: Sender.runOnce, maybeSendAndPollTransactionalRequest.
    pub(super) fn ensure_producer_id(&mut self, at: SimTime, settings: &ClientSettings, out: &mut Outbox) -> bool {
        let Some(transactions) = &mut self.transactions else {
            return true;
        };
        transactions.maybe_resolve_sequences();
        if let Some(error) = transactions.fatal() {
            self.abort_batches(error, at, out);
            return false;
        }
        if let Some(bump) = transactions.maybe_bump_epoch() {
            out.explain(Why::EpochBumped { producer: bump.producer, partitions: bump.partitions });
            self.renumber(bump.rewritten);
        }
        match self.id_state() {
            Some(IdState::Wanted) => self.request_producer_id(at, settings, out),
            Some(IdState::Requested | IdState::BackingOff) => self.client.maybe_update_metadata(at, settings, out),
            Some(IdState::Known(_)) | None => return true,
        }
        false
    }

    /// Source: TransactionManager.InitProducerIdHandler; NetworkClientUtils.awaitReady.
    pub(super) fn request_producer_id(&mut self, at: SimTime, settings: &ClientSettings, out: &mut Outbox) {
        self.client.maybe_update_metadata(at, settings, out);
        let Some(node) = self.client.ready_least_loaded(at, settings, out) else { return };
        self.set_id_state(IdState::Requested);
        let request = Request::InitProducerId(InitProducerIdRequest { transaction: None });
        self.client.send(node, request, SentRequest::InitProducerId, at, settings, out);
    }

    /// Source: TransactionManager.InitProducerIdHandler.handleResponse.
    pub(super) fn handle_init_producer_id_response(
        &mut self,
        envelope: &Envelope,
        config: &ProducerConfig,
        out: &mut Outbox,
    ) {
        let Body::Response(Response::InitProducerId(response)) = &envelope.body else { return };
        match (response.producer, &mut self.transactions) {
            (Some(producer), Some(transactions)) => {
                let renumbered = transactions.id_received(producer);
                self.renumber(renumbered);
            }
            (Some(producer), None) => self.set_id_state(IdState::Known(producer)),
            (None, Some(transactions)) if !response.error.is_retriable() => {
                transactions.set_fatal_error(response.error)
            }
            // librdkafka retries every error that a broker without ACLs sends. Source: rd_kafka_idemp_check_error.
            (None, _) => self.producer_id_failed(config, out),
        }
    }

    /// InitProducerId was lost or got a retriable error: it is repeated after `retry.backoff.ms`.
    pub(super) fn producer_id_failed(&mut self, config: &ProducerConfig, out: &mut Outbox) {
        self.set_id_state(IdState::BackingOff);
        out.set_timer(Timer::ProducerIdRetry, config.retry_backoff);
    }

    /// Assigns new sequences to these batches, given by their `number`, whether they are queued or in flight.
    pub(super) fn renumber(&mut self, renumbered: Vec<(u64, ProducerState)>) {
        for (number, state) in renumbered {
            self.accumulator.renumber(number, state);
            for batch in self.client.in_flight_mut().flat_map(SentRequest::batches_mut) {
                if batch.number == number {
                    batch.reset_producer_state(state);
                }
            }
        }
    }

    /// Fails every batch, queued or in flight, after a fatal error. Source: Sender.maybeAbortBatches.
    pub(super) fn abort_batches(&mut self, error: ErrorCode, at: SimTime, out: &mut Outbox) {
        let outcome = || failed(SendError::Broker(error), at);
        for batch in self.accumulator.abort() {
            report(&batch, outcome(), out);
        }
        for batch in self.client.in_flight_mut().flat_map(SentRequest::batches_mut) {
            if !std::mem::replace(&mut batch.is_done, true) {
                report(batch, outcome(), out);
            }
        }
    }
}
