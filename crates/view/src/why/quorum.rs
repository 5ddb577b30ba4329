//! The facts about a controller quorum with which the page answers a user's "why?". Times are durations in µs.
//! `node` is the process that a fact is about, and `needed` the size of a majority.

use serde::Serialize;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum QuorumFact {
    /// The active controller can reach `reached` voters, itself included.
    Active {
        node: String,
        epoch: i32,
        reached: u32,
        voters: u32,
        needed: u32,
    },
    /// No voter can reach more than `reached` voters.
    NoMajority {
        reached: u32,
        voters: u32,
        needed: u32,
    },
    /// A majority is connected, but has not elected an active controller yet.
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
    /// The voter set lists this controller with a disk that it no longer has.
    OnAnotherDisk {
        node: String,
    },
    /// Its metadata log has this many records that the quorum has not committed.
    Uncommitted {
        node: String,
        records: u32,
    },
    /// It leaves its current role in `ends_in`, unless a message arrives first.
    TimesOut {
        node: String,
        role: String,
        ends_in: i64,
    },
    /// A controller holds back its answer until the quorum has committed `offset`.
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
