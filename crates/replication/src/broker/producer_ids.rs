//! InitProducerId: hands out producer ids from the block that the controller gave to this broker.
//!
//! Without a block the response is `COORDINATOR_LOAD_IN_PROGRESS`, which a producer retries, and the controller is
//! asked for one; so the first producer that asks a broker waits a little longer than the others. When 90 % of a block
//! is used up the next one is asked for.
//!
//! Differs: a request for a block whose connection is lost counts as failed, where Kafka sends it again by itself; the next
//! producer that asks finds out.
//!
//! Source: TransactionCoordinator.handleInitProducerId, RPCProducerIdManager; KIP-730.

use super::lifecycle::SOCKET_TIMEOUT;
use super::{Broker, Context};
use crate::base::error_code::ErrorCode;
use crate::base::id::{CorrelationId, ProducerIdAndEpoch};
use crate::base::time::{Millis, SimTime};
use crate::base::timer::Timer;
use crate::message::producer_id::{
    AllocateProducerIdsRequest, AllocateProducerIdsResponse, InitProducerIdResponse, ProducerIdsBlock,
};
use crate::message::{Purpose, Request};

/// Wait after a failed request for a block. Source: RPCProducerIdManager.RETRY_BACKOFF_MS.
const RETRY_BACKOFF: Millis = Millis(50);

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct BlockInUse {
    block: ProducerIdsBlock,
    next: i64,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ProducerIdManager {
    current: Option<BlockInUse>,
    /// The prefetched next block.
    next_block: Option<ProducerIdsBlock>,
    in_flight: Option<CorrelationId>,
    /// The end of the back-off after a failed request.
    backoff_until: Option<SimTime>,
}

impl ProducerIdManager {
    pub(super) fn awaits(&self, correlation: CorrelationId) -> bool {
        self.in_flight == Some(correlation)
    }

    /// The next unused id, if any, and whether to request another block.
    /// Source: RPCProducerIdManager.generateProducerId.
    fn claim(&mut self) -> (Option<i64>, bool) {
        let used_up = self.current.is_none_or(|current| current.next >= current.end());
        if used_up && let Some(block) = self.next_block.take() {
            self.current = Some(BlockInUse { block, next: block.first_producer_id });
        }
        match &mut self.current {
            Some(current) if current.next < current.end() => {
                let id = current.next;
                current.next += 1;
                // Equality, so that the next block is requested once and usually arrives before this one runs out.
                (Some(id), id == current.prefetch_at())
            }
            _ => (None, true),
        }
    }
}

impl BlockInUse {
    fn end(&self) -> i64 {
        self.block.first_producer_id + i64::from(self.block.size)
    }

    /// The id at which 90 % of the block is used up. Source: RPCProducerIdManager.PID_PREFETCH_THRESHOLD.
    fn prefetch_at(&self) -> i64 {
        self.block.first_producer_id + i64::from(self.block.size) * 9 / 10
    }
}

impl Broker {
    pub(super) fn handle_init_producer_id(&mut self, context: &mut Context<'_>) -> InitProducerIdResponse {
        let (id, wants_block) = self.producer_ids.claim();
        if wants_block {
            self.maybe_request_producer_ids(context);
        }
        InitProducerIdResponse {
            error: match id {
                Some(_) => ErrorCode::None,
                None => ErrorCode::CoordinatorLoadInProgress,
            },
            producer: id.map(|id| ProducerIdAndEpoch { id, epoch: 0 }),
        }
    }

    /// Source: RPCProducerIdManager.maybeRequestNextBlock, sendRequest.
    fn maybe_request_producer_ids(&mut self, context: &mut Context<'_>) {
        let ids = &self.producer_ids;
        let backs_off = ids.backoff_until.is_some_and(|until| context.at < until);
        if backs_off || ids.next_block.is_some() || ids.in_flight.is_some() {
            return;
        }
        let request = Request::AllocateProducerIds(AllocateProducerIdsRequest {
            broker: self.id,
            broker_epoch: self.broker_epoch(),
        });
        let correlation = self.send_to_controller(context, Purpose::Forwarding, request);
        self.producer_ids.in_flight = Some(correlation);
        self.producer_ids.backoff_until = None;

        context.out.set_timer(Timer::RequestTimeout(correlation), SOCKET_TIMEOUT);
    }

    pub(super) fn handle_allocate_producer_ids_response(
        &mut self,
        context: &mut Context<'_>,
        correlation: CorrelationId,
        response: &AllocateProducerIdsResponse,
    ) {
        if !self.producer_ids.awaits(correlation) {
            return;
        }
        match response.block {
            Some(block) => {
                self.producer_ids.in_flight = None;
                self.producer_ids.next_block = Some(block);
                context.out.cancel_timer(Timer::RequestTimeout(correlation));
            }
            None => self.producer_ids_failed(context),
        }
    }

    /// Starts the back-off after a failed request for a block. The request is repeated when a producer next needs an id
    /// and the back-off has ended.
    /// Source: RPCProducerIdManager.handleUnsuccessfulResponse.
    pub(super) fn producer_ids_failed(&mut self, context: &mut Context<'_>) {
        if let Some(correlation) = self.producer_ids.in_flight.take() {
            context.out.cancel_timer(Timer::RequestTimeout(correlation));
            self.producer_ids.backoff_until = Some(context.at + RETRY_BACKOFF);
        }
    }
}
