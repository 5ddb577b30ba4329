//! Decodes the Raft messages of the controller quorum.

use replication::message::raft::RaftStatus;
use replication::message::{Body, Envelope, Request, Response};
use simulation::cluster::Cluster;

use super::Fields;

/// Whether a Raft fetch or its response is routine, so that the page may hide it. A fetch is unless it confirms a
/// change that is not committed yet. A response is unless it carries a change or truncates the log.
pub(super) fn is_idle_fetch(cluster: &Cluster, envelope: &Envelope) -> bool {
    match &envelope.body {
        Body::Request(Request::RaftFetch(fetch)) => {
            let sender = envelope.sender();
            // A broker's fetch confirms nothing. From `idle_from` on, a log has only NoOp records.
            sender.controller().is_none()
                || cluster.raft_disk(sender).is_none_or(|disk| disk.log.idle_from <= fetch.high_watermark)
        }
        Body::Response(Response::RaftFetch(fetch)) => {
            fetch.diverging.is_none() && fetch.batches.iter().all(|batch| batch.is_idle())
        }
        _ => true,
    }
}

impl Fields<'_> {
    pub(super) fn of_raft_request(&mut self, request: &Request) {
        match request {
            Request::Vote(vote) => {
                self.add("replicaEpoch", vote.epoch);
                self.add("lastOffsetEpoch", vote.log_end.epoch);
                self.add("lastOffset", vote.log_end.offset);
                self.add("preVote", vote.pre_vote);
            }
            Request::BeginQuorumEpoch(begin) => {
                self.add("leaderId", begin.leader.0);
                self.add("leaderEpoch", begin.epoch);
            }
            Request::EndQuorumEpoch(end) => {
                self.add("leaderId", end.leader.0);
                self.add("leaderEpoch", end.epoch);
            }
            Request::RaftFetch(fetch) => {
                self.add("currentLeaderEpoch", fetch.epoch);
                self.add("fetchOffset", fetch.log_end.offset);
                self.add("lastFetchedEpoch", fetch.log_end.epoch);
            }
            _ => {}
        }
    }

    pub(super) fn of_raft_response(&mut self, response: &Response) {
        match response {
            Response::Vote(vote) => {
                self.raft_status(vote.status);
                self.add("voteGranted", vote.granted);
            }
            Response::BeginQuorumEpoch(status) | Response::EndQuorumEpoch(status) => self.raft_status(*status),
            Response::RaftFetch(fetch) => {
                self.raft_status(fetch.status);
                self.add("highWatermark", fetch.high_watermark.unwrap_or(-1));
                if let Some(end) = fetch.diverging {
                    self.add("divergingEpoch", format!("{} ends at {}", end.epoch, end.offset));
                }
                if let Some((first, last)) = fetch.batches.first().zip(fetch.batches.last()) {
                    self.add("records", format!("{}–{}", first.base_offset, last.end_offset() - 1));
                }
            }
            _ => {}
        }
    }

    fn raft_status(&mut self, status: RaftStatus) {
        self.error(status.error);
        self.add("leaderId", status.leader.map_or(-1, |leader| leader.0));
        self.add("leaderEpoch", status.epoch);
    }
}
