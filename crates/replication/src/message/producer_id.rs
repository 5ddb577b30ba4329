//! InitProducerId and AllocateProducerIds: how a producer gets its producer id.
//!
//! Any broker hands out ids from a block that the controller has given to it alone. So no two producers get the same,
//! and the controller is asked only once per block.
//!
//! A producer without a `transactional.id` is given a new id each time it asks, and epoch 0.

use super::txn::InitTxn;
use crate::base::epoch::BrokerEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, ProducerIdAndEpoch};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct InitProducerIdRequest {
    /// `None` from a producer without a `transactional.id`.
    pub transaction: Option<Box<InitTxn>>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct InitProducerIdResponse {
    pub error: ErrorCode,
    /// `None` with an error.
    pub producer: Option<ProducerIdAndEpoch>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AllocateProducerIdsRequest {
    pub broker: BrokerId,
    pub broker_epoch: BrokerEpoch,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AllocateProducerIdsResponse {
    pub error: ErrorCode,
    /// `None` with an error.
    pub block: Option<ProducerIdsBlock>,
}

/// Ids that one broker may hand out. Source: ProducerIdsBlock.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ProducerIdsBlock {
    pub first_producer_id: i64,
    pub size: i32,
}
