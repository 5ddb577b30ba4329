//! The facts about a controller quorum with which the page answers a user's "why?". Times are durations in µs.
//! `node` is the process that a fact is about, and `needed` the size of a majority.

use super::define::facts;

facts! {
    pub enum QuorumFact {
        /// The active controller can reach `reached` voters, itself included.
        Active { node: String, epoch: i32, reached: u32, voters: u32, needed: u32 } => { say "why-quorum-active"; }
        /// No voter can reach more than `reached` voters.
        NoMajority { reached: u32, voters: u32, needed: u32 } => { say "why-quorum-no-majority"; }
        /// A majority is connected, but has not elected an active controller yet.
        Electing => { say "why-quorum-electing"; }
        Follows { node: String, leader: String, epoch: i32, is_voter: bool } => { say "why-quorum-follows"; }
        Leads { node: String, epoch: i32, is_active: bool } => { say "why-quorum-leads"; }
        AsksForVotes { node: String, epoch: i32, pre_vote: bool, granted: u32, refused: u32, needed: u32 } => {
            say "why-quorum-asks-for-votes";
        }
        Resigned { node: String, epoch: i32 } => { say "why-quorum-resigned"; }
        KnowsNoLeader { node: String } => { say "why-quorum-knows-no-leader"; }
        /// The voter set lists this controller with a disk that it no longer has.
        OnAnotherDisk { node: String } => { say "why-quorum-on-another-disk"; }
        /// Its metadata log has this many records that the quorum has not committed.
        Uncommitted { node: String, records: u32 } => { say "why-quorum-uncommitted"; }
        /// It leaves its current role in `ends_in`, unless a message arrives first.
        TimesOut { node: String, role: String, ends_in: i64 } => { say "why-quorum-times-out"; }
        /// A controller holds back its answer until the quorum has committed `offset`.
        AnswerWaits { node: String, api: String, offset: i64, high_watermark: i64 } => {
            say "why-quorum-answer-waits";
        }
        /// A broker sends its requests to a controller that is not the active one.
        KnowsOldLeader { node: String, leader: String } => { say "why-quorum-knows-old-leader"; }
    }
}
