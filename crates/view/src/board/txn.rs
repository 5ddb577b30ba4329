//! Transactions on the board, the snapshot of the cluster that the page draws.

use serde::Serialize;

/// The transaction state of a producer that has a `transactional.id`.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TransactionView {
    #[serde(skip)]
    pub id: String,
    /// The producer's own state. None while it is down.
    #[cfg_attr(
        test,
        ts(
            type = "'initializing' | 'ready' | 'in-transaction' | 'committing' | 'aborting' | 'abortable-error' | 'fatal-error' | null"
        )
    )]
    pub state: Option<&'static str>,
    /// What its last transactional call threw.
    #[serde(skip)]
    pub exception: Option<String>,
    /// None while no coordinator knows the id.
    #[serde(skip)]
    pub coordinated: Option<CoordinatorTxnView>,
}

/// The coordinator's state of a transaction.
#[derive(Clone, PartialEq, Debug)]
pub struct CoordinatorTxnView {
    pub broker: i32,
    /// A partition of `__transaction_state`.
    pub stored_in: String,
    pub state: &'static str,
    pub producer_id: i64,
    pub producer_epoch: i32,
    pub partitions: Vec<String>,
}

/// The oldest undecided transaction in a log. The last stable offset stays at its first record.
#[derive(Clone, PartialEq, Debug)]
pub struct HolderView {
    pub producer_id: i64,
    pub node: Option<String>,
    /// No coordinator will ever end it.
    pub hanging: bool,
}
