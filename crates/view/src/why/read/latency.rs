//! Explains where the time of a write went. The time from `send()` to the result is divided into phases, and the
//! longest is explained by what the record waited for in the middle of it.

use replication::base::config::Acks;
use replication::base::id::{ClientId, NodeId, RecordId};
use replication::base::time::{Micros, SimTime};
use simulation::ground_truth::{BatchTruth, GroundTruth, Outcome};
use simulation::history::History;

use super::retry::fact;
use super::{Chain, ChainExt, LookupCache, WhyContext, branch, position_at, record};
use crate::why::write::{Phase, WriteFact};
use crate::why::{Cause, Fact};

/// How many of a producer's newest batches are searched for the slowest.
const SEARCHED_BATCHES: usize = 256;

/// Explains a producer's `n`th record, or its slowest. A record without a result is explained by what it waits for.
pub(super) fn latency(history: &mut History, cache: &mut LookupCache, producer: &str, n: Option<u32>) -> Option<Chain> {
    let world = history.world();
    let client = world.cluster.client_named(producer)?;
    let id = RecordId { producer: client, n: n.or_else(|| slowest(&world.truth, client))? };
    let (sent, batch) = world.truth.record(id)?;
    let Some((batch, result)) = batch.and_then(|batch| Some((batch.clone().into_owned(), batch.result?))) else {
        return record::acknowledgement(history, producer, id.n);
    };
    let Some(partition) = batch.partition else { return record::acknowledgement(history, producer, id.n) };
    if let Some((_, chain)) = cache.latency.as_ref().filter(|(known, _)| *known == id) {
        return Some(chain.clone());
    }
    let partition = crate::name::partition(world.cluster.metadata(), partition);
    let total = result.at.since(sent.sent_at).0 as i64;
    let head = fact(WriteFact::Took { producer: producer.into(), n: id.n, partition, total });
    let phases = phases(&world.truth, sent.sent_at, &batch, result.at);
    let longest = phases.iter().max_by_key(|(_, from, to)| to.since(*from)).copied();
    let mut branches = Vec::new();
    for (phase, from, to) in phases {
        let mut chain = fact(WriteFact::Spent { phase, micros: to.since(from).0 as i64, attempts: batch.attempts });
        if longest == Some((phase, from, to)) {
            let middle = from + Micros(to.since(from).0 / 2);
            chain.extend(wait_at(history, id, sent.sent_at, middle).unwrap_or_default());
        }
        branches.push(chain);
    }
    let chain = branch(head, branches);
    cache.latency = Some((id, chain.clone()));
    Some(chain)
}

/// The first record of the batch that took longest from `send()` to its result.
fn slowest(truth: &GroundTruth, client: ClientId) -> Option<u32> {
    let batches = &truth.senders.get(&client)?.batches;
    let newest = batches.range(batches.len().saturating_sub(SEARCHED_BATCHES)..batches.len());
    let took = newest.filter_map(|it| Some((it.result?.at.since(truth.record(it.first)?.0.sent_at), it.first.n)));
    took.max().map(|(_, n)| n)
}

/// The phases that took time, each with its start and end. Together they reach from `called` to `ended`.
fn phases(truth: &GroundTruth, called: SimTime, batch: &BatchTruth, ended: SimTime) -> Vec<(Phase, SimTime, SimTime)> {
    // The same leader may append a retry again, but the record has been waiting for the followers since the first time.
    let appended = batch.append.map(|append| append.at).filter(|at| *at <= ended);
    let committed = if batch.acks == Some(Acks::All) { batch.committed.map_or(ended, |(at, _)| at) } else { called };
    let mut ends =
        vec![(Phase::InProducer, batch.sent_at.unwrap_or(ended)), (Phase::UntilAppend, appended.unwrap_or(ended))];
    let mut last = Phase::UntilAnswer;
    if let Some([gone, elected]) = failover(truth, batch, ended) {
        let retried = batch.repeated_appends.iter().map(|append| append.at).find(|at| *at >= elected);
        ends.extend([
            (Phase::Replicating, committed.min(gone)),
            (Phase::UntilAnswer, gone),
            (Phase::UntilElection, elected),
            (Phase::UntilRetry, retried.unwrap_or(elected)),
        ]);
        // The new leader had the batch already, and responded to the retry at once without appending it again.
        if retried.is_none() && batch.result.is_some_and(|it| matches!(it.outcome, Outcome::Acknowledged { .. })) {
            last = Phase::UntilRetry;
        }
    }
    ends.extend([(Phase::Replicating, committed), (last, ended)]);
    let (mut all, mut from) = (Vec::new(), called);
    for (phase, to) in ends {
        let to = to.min(ended);
        if to > from {
            all.push((phase, from, to));
            from = to;
        }
    }
    all
}

/// If the leader that first appended a batch never acknowledged it: when that leader went down or was replaced, and when
/// the last leader before `ended` was elected. If none was, the second time is `ended`.
fn failover(truth: &GroundTruth, batch: &BatchTruth, ended: SimTime) -> Option<[SimTime; 2]> {
    let has_failed = batch.result.is_some_and(|result| !matches!(result.outcome, Outcome::Acknowledged { .. }));
    let append = batch.append.filter(|_| batch.attempts > 1 || has_failed)?;
    let is_meanwhile = |at: &SimTime| (append.at..=ended).contains(at);
    let ends = truth.ends.iter().filter(|end| end.node == NodeId::Broker(append.broker));
    let down = ends.map(|end| end.at).find(is_meanwhile);
    let later = truth.partitions.get(&batch.partition?)?.leaderships.iter().filter(|it| it.epoch > append.epoch);
    let later = Vec::from_iter(later.filter(|it| is_meanwhile(&it.at)));
    let replaced = later.iter().find(|it| it.leader != Some(append.broker)).map(|it| it.at);
    let elected = later.last().filter(|it| it.leader.is_some()).map_or(ended, |it| it.at);
    Some([down.into_iter().chain(replaced).min()?, elected])
}

/// What a record waited for after the last step up to an earlier time.
fn wait_at(history: &mut History, id: RecordId, called: SimTime, at: SimTime) -> Option<Chain> {
    let position = position_at(history, at);
    let world = history.world_at(position);
    let mut waits = WhyContext::of(&world, world.cluster.metadata()?).pending_result(id)?;
    // The phases already say that it was sent, and when.
    if let [Cause { fact: Fact::Asked { .. }, .. }, _, ..] = waits[..] {
        waits.remove(0);
    }
    let after = world.cluster.now.since(called).0 as i64;
    (!waits.is_empty()).then(|| fact(WriteFact::Meanwhile { after }).then(waits))
}
