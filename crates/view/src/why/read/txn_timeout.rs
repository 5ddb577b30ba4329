//! Finds out whether a coordinator has aborted a producer's transaction because it timed out. The state doesn't keep
//! why a transaction was aborted, so this looks at the steps in which transactions changed.

use replication::base::id::{BrokerId, ClientId};
use replication::base::time::SimTime;
use simulation::history::{History, Position};
use simulation::observe::{Change, MomentKind};
use simulation::txn;

use super::{Chain, ChainExt, LookupCache, WhyContext, one};
use crate::why::transaction::TxnFact;
use crate::why::{Cause, Fact};

/// How many of the newest changes of any transaction are searched.
const SEARCHED_MOMENTS: usize = 256;

#[derive(Clone, Debug)]
pub(super) struct Timeout {
    coordinator: BrokerId,
    at: SimTime,
    /// `transaction.timeout.ms`, in µs.
    limit: i64,
    /// What the producer's records or calls were waiting for at that time.
    waits: Chain,
}

/// Whether an answer about a producer or its transaction stops at an error or an abort, without its cause.
pub(super) fn lacks_cause(chain: &[Cause]) -> bool {
    let is_abort = |cause: &Cause| match &cause.fact {
        Fact::Transaction { fact: TxnFact::InError { .. } } => true,
        Fact::Transaction { fact: TxnFact::AtCoordinator { state, .. } } => state == "CompleteAbort",
        _ => false,
    };
    chain.first().is_some_and(is_abort) && chain.last().is_some_and(|last| last.branches.is_empty())
}

/// The timeout that had ended the producer's newest transaction by a position, and what had kept that open.
pub(super) fn timeout(history: &mut History, cache: &mut LookupCache, client: ClientId, by: Position) -> Option<Chain> {
    let id = txn::transactional_id(&history.world().cluster, client)?.to_string();
    let moments = history.track().moments_up_to(by).rev().filter(|it| it.kind == MomentKind::Transaction);
    let mut positions = Vec::from_iter(moments.map(|it| it.position).take(SEARCHED_MOMENTS));
    let key = (client, *positions.first()?);
    if cache.txn_timeout.as_ref().is_none_or(|(known, _)| *known != key) {
        positions.reverse();
        positions.dedup();
        cache.txn_timeout = Some((key, find(history, client, &id, &positions)));
    }
    let Timeout { coordinator, at, limit, waits } = cache.txn_timeout.as_ref()?.1.clone()?;
    let ago = history.world().cluster.now.since(at).0 as i64;
    let head = one(Fact::Transaction { fact: TxnFact::TimedOut { coordinator: coordinator.0, limit } });
    Some(if waits.is_empty() { head } else { head.then(one(Fact::StateThen { ago })).then(waits) })
}

fn find(history: &mut History, client: ClientId, transactional_id: &str, positions: &[Position]) -> Option<Timeout> {
    let mut found = None;
    history.steps_at(positions, &mut |observed, world| {
        for change in &observed.changes {
            let Change::TxnStateChanged { broker, id, state, expired, .. } = change else { continue };
            if **id != *transactional_id {
                continue;
            }
            if *expired {
                let cluster = &world.cluster;
                let waits = cluster.metadata().and_then(|image| WhyContext::of(world, image).producer_waits(client));
                let waits = waits.filter(|chain| chain.iter().all(|it| !it.fact.is_uneventful())).unwrap_or_default();
                let limit = txn::describe(cluster, id).map(|it| it.metadata.timeout.micros().0 as i64);
                found = limit.map(|limit| Timeout { coordinator: *broker, at: cluster.now, limit, waits });
            } else if &**state != "CompleteAbort" {
                // Another transaction has begun, or the producer has started again.
                found = None;
            }
        }
    });
    found
}
