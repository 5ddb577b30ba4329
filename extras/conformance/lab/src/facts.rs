//! Facts: the named values that a story can `expect` of groups, transactions and their clients.
//!
//! The lab (on real Kafka) and the replay (on the engine) share the time-outs and rules here, so that both wait for
//! facts in the same way.

use std::collections::BTreeMap;

use scenario::language::condition::{FactKind, FactValue};
use scenario::language::value::duration;

/// By subject (`g.orders-0`: group `g` in that partition), then by fact (`saved`: its committed offset). Values are
/// written as in a story.
pub type Facts = BTreeMap<String, BTreeMap<String, String>>;

/// Java clients back off for up to a second, so they count as idle only after this many ms without a change.
pub const SETTLE_TIME_MS: u32 = 1_500;
/// A call or a rebalance that takes longer than this many ms is stuck, and is recorded as it is.
pub const BUSY_MS: u32 = 15_000;
/// How long to wait for facts: longer than the default session of a member and the default transaction time-out.
pub const WAIT_TIMEOUT_MS: u32 = 80_000;

/// Whether a value is an intermediate state that ends by itself, unless something is stuck.
pub fn is_transient(name: &str, value: &str) -> bool {
    matches!(
        (name, value),
        ("state", "PreparingRebalance" | "CompletingRebalance" | "Assigning" | "Reconciling")
            | ("commit", "waiting")
            | ("transaction", "initializing" | "committing" | "aborting")
            | ("transaction-state", "PrepareCommit" | "PrepareAbort")
    )
}

/// Whether a rebalance or a client's call is in progress.
pub fn is_busy(facts: &Facts) -> bool {
    has_pending_records(facts) || facts.values().flatten().any(|(name, value)| is_transient(name, value))
}

/// Whether a producer has records without a result.
pub fn has_pending_records(facts: &Facts) -> bool {
    facts.values().any(has_open_sends)
}

/// The same for the facts of one producer.
pub fn has_open_sends(facts: &BTreeMap<String, String>) -> bool {
    let count = |name: &str| facts.get(name).and_then(|value| value.parse::<i64>().ok()).unwrap_or(0);
    count("sent") > count("acknowledged") + count("failed")
}

/// Whether a value is the wanted one, or lies in a wanted range such as `3..5`.
pub fn is_met(wanted: &str, found: &str) -> bool {
    let in_range = || {
        let (from, to) = wanted.split_once("..")?;
        Some((from.parse::<i64>().ok()?..=to.parse().ok()?).contains(&found.parse().ok()?))
    };
    wanted == found || in_range() == Some(true)
}

/// A recorded value in the form in which `expect` takes it.
pub fn found(kind: FactKind, value: &str) -> FactValue {
    match kind {
        FactKind::Number => value.parse().map_or(FactValue::Nothing, FactValue::Number),
        FactKind::Time => duration(value).map_or(FactValue::Nothing, FactValue::Time),
        FactKind::Broker => FactValue::Broker(value.parse().ok()),
        _ => FactValue::Text(value.into()),
    }
}
