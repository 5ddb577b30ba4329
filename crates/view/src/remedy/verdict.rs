//! The verdict on a remedy, by the names that the board and the ledger use.

use replication::base::id::{NodeId, TopicPartition};
use scenario::remedy::{Records, judge};
use scenario::session::Session;
use serde::Serialize;

use crate::name;

/// `scenario::remedy::Verdict` explains the fields.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RemedyVerdict {
    pub fixed: Vec<String>,
    pub worse: Vec<String>,
    pub lost: Vec<JudgedRecord>,
    pub lost_internal: u32,
    pub deleted: Vec<JudgedRecord>,
    pub stranded: Vec<JudgedRecord>,
    pub halted: Vec<String>,
    pub is_quorum_weaker: bool,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct JudgedRecord {
    pub partition: String,
    pub producer: String,
    pub n: u32,
}

/// Judges all that the run has done from the position `from` up to the session's.
pub fn since(session: &Session, from: u64) -> RemedyVerdict {
    let Ok(verdict) = judge(session, from, "") else { unreachable!("only a step can fail") };
    // The remedy may have deleted a topic.
    let before = session.history().clone().world_at(from);
    let partition = |id: &TopicPartition| name::partition(before.cluster.metadata(), *id);
    let node = |id: &NodeId| name::node(&verdict.world.cluster, *id);
    let records = |batches: &[Records]| {
        let mut all = Vec::new();
        for batch in batches {
            all.extend(before.truth.records_of_batch(batch.first, 0).map(|id| JudgedRecord {
                partition: partition(&batch.partition),
                producer: node(&NodeId::Client(id.producer)),
                n: id.n,
            }));
        }
        all
    };
    RemedyVerdict {
        fixed: verdict.fixed.iter().map(partition).collect(),
        worse: verdict.worse.iter().map(partition).collect(),
        lost: records(&verdict.lost),
        lost_internal: verdict.lost_internal,
        deleted: records(&verdict.deleted),
        stranded: records(&verdict.stranded),
        halted: verdict.halted.iter().map(node).collect(),
        is_quorum_weaker: verdict.is_quorum_weaker,
    }
}
