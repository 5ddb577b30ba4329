//! FindCoordinator: any broker tells who coordinates a group or a transactional id, from its own metadata.

use std::sync::Arc;

use crate::base::coordinator::CoordinatorType;
use crate::base::error_code::ErrorCode;
use crate::base::id::BrokerId;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FindCoordinatorRequest {
    pub key_type: CoordinatorType,
    pub key: Arc<str>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FindCoordinatorResponse {
    pub error: ErrorCode,
    pub coordinator: Option<BrokerId>,
}
