//! The facts with which "why?" explains a controller quorum. Times are lengths in µs.

use serde::Serialize;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum QuorumFact {
    /// The active controller can talk to so many voters, itself included.
    Active {
        node: String,
        epoch: i32,
        reached: u32,
        voters: u32,
        needed: u32,
    },
    /// At most `reached` voters can talk to any one of them.
    NoMajority {
        reached: u32,
        voters: u32,
        needed: u32,
    },
    /// A majority can talk, but has no active controller yet.
    Electing,
    Follows {
        node: String,
        leader: String,
        epoch: i32,
        is_voter: bool,
    },
    Leads {
        node: String,
        epoch: i32,
        is_active: bool,
    },
    AsksForVotes {
        node: String,
        epoch: i32,
        pre_vote: bool,
        granted: u32,
        refused: u32,
        needed: u32,
    },
    Resigned {
        node: String,
        epoch: i32,
    },
    KnowsNoLeader {
        node: String,
    },
    /// The voter set names a disk that it no longer has.
    OnAnotherDisk {
        node: String,
    },
    Uncommitted {
        node: String,
        records: u32,
    },
    /// Its present role ends then, unless something arrives first.
    TimesOut {
        node: String,
        role: String,
        ends_in: i64,
    },
    AnswerWaits {
        node: String,
        api: String,
        offset: i64,
        high_watermark: i64,
    },
    /// A broker sends its requests to a controller that is not the active one.
    KnowsOldLeader {
        node: String,
        leader: String,
    },
}
