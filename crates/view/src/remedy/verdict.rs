//! The verdict on a remedy that a caller has carried out itself, as the tests of the runbooks do.

use replication::base::id::NodeId;
use scenario::remedy::judge;
use scenario::session::Session;

use crate::name;

/// Judges all that the run has done from the position `from` up to the session's. Returns the acknowledged records that
/// no consumer can get any more, each as `producer#n`, or else describes harm of any other kind.
pub fn since(session: &Session, from: u64) -> Result<Vec<String>, String> {
    let Ok(verdict) = judge(session, from, "") else { unreachable!("only a step can fail") };
    let harms = verdict.effects(None).harms;
    if !harms.is_empty() {
        return Err(format!("The remedy does harm: {harms:?}."));
    }
    if verdict.lost_internal > 0 {
        return Err(format!("{} records of internal topics are lost.", verdict.lost_internal));
    }
    let batches = verdict.lost.iter().chain(&verdict.deleted).chain(&verdict.stranded);
    // The remedy may have deleted a topic.
    let before = session.history().clone().world_at(from);
    let records = batches.flat_map(|batch| before.truth.records_of_batch(batch.first, 0));
    Ok(records.map(|id| format!("{}#{}", name::node(&before.cluster, NodeId::Client(id.producer)), id.n)).collect())
}
