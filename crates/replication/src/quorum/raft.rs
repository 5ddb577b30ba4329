//! KRaft: how controllers elect a leader and copy the metadata log from it, and how brokers follow as observers.
//!
//! Every input is handled and then followed by `poll`, which sends whatever the current role still has to send. The
//! owner of the client, a controller or a broker, then applies the records below `high_watermark`.
//!
//! | file | job |
//! | --- | --- |
//! | `election.rs` | roles, their time-outs, pre-votes and votes |
//! | `leader.rs` | appends, responses to Fetch, the high watermark, check-quorum |
//! | `follower.rs` | finding the leader, copying, truncating |
//! | `voter_change.rs` | AddRaftVoter and RemoveRaftVoter |
//! | `peers.rs` | one request at a time to each peer, time-outs and back-off |
//!
//! Source: KafkaRaftClient, QuorumState; KIP-595, KIP-853, KIP-996.

mod election;
mod follower;
#[cfg(test)]
mod harness;
mod leader;
mod peers;
#[cfg(test)]
mod tests;
mod voter_change;

use std::sync::{Arc, LazyLock};

pub use self::election::Votes;
use self::follower::LeaderSearch;
pub use self::leader::{Leader, Progress};
use self::peers::Peers;
use crate::base::cause::Halt;
use crate::base::config::{ControllerConfig, NodeConfig, ProcessConfig};
use crate::base::error_code::ErrorCode;
use crate::base::id::{ControllerId, NodeId};
use crate::base::raft::{RaftEvent, RaftTimer, Voter};
use crate::base::rule::{Rule, Rules};
use crate::base::time::{Millis, SimTime};
use crate::base::timer::Timer;
use crate::base::why::Why;
use crate::input::Input;
use crate::log::disk::Disk;
use crate::log::raft::RaftDisk;
use crate::message::raft::RaftStatus;
use crate::message::{Body, Envelope, Purpose, Request, Response};
use crate::outbox::{Delay, Outbox};

/// How long a stopping voter waits for another leader. Source: KafkaRaftClientDriver.initiateShutdown.
const SHUTDOWN_TIMEOUT: Millis = Millis(5_000);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RaftClient {
    pub role: Role,
    /// Records below it are known to be committed. It starts at 0 with the process and never falls.
    pub high_watermark: i64,
    pub is_stopping: bool,
    /// The client has detected a protocol violation. Kafka throws, and its fault handler ends the process.
    is_halted: bool,
    /// The client has asked for pre-votes since it last heard of a leader or a new epoch. Further rounds are not
    /// reported to the user.
    has_requested_pre_votes: bool,
    peers: Peers,
    search: LeaderSearch,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    /// Knows no leader of its epoch.
    Unattached,
    /// Asks whether it could win, without raising the epoch.
    Prospective(Votes),
    Candidate(Votes),
    Follower {
        /// A Fetch has succeeded since it took this role, so it knows its leader to be alive.
        has_fetched: bool,
    },
    Leader(Leader),
    /// It led this epoch and has given up the leadership.
    Resigned {
        /// The other voters, the most up to date first; empty after a restart.
        successors: Vec<Voter>,
        /// Those that have not responded to EndQuorumEpoch yet.
        voters_to_notify: Vec<Voter>,
    },
}

impl Role {
    /// As the metric `current-state` names it.
    pub fn name(&self, is_voter: bool) -> &'static str {
        match self {
            Role::Unattached => "unattached",
            Role::Prospective(_) => "prospective",
            Role::Candidate(_) => "candidate",
            Role::Follower { .. } if is_voter => "follower",
            Role::Follower { .. } => "observer",
            Role::Leader(_) => "leader",
            Role::Resigned { .. } => "resigned",
        }
    }
}

/// What the client may read and change besides its own state.
pub(crate) struct RaftContext<'a> {
    pub node: NodeId,
    pub disk: &'a mut Disk,
    pub at: SimTime,
    pub config: &'a ControllerConfig,
    pub rules: &'a Rules,
    pub out: &'a mut Outbox,
}

impl<'a> RaftContext<'a> {
    /// Simplified: brokers use Kafka's default request time-out and back-off.
    pub fn new(node: NodeId, disk: &'a mut Disk, at: SimTime, config: &'a NodeConfig, out: &'a mut Outbox) -> Self {
        static DEFAULTS: LazyLock<ControllerConfig> = LazyLock::new(ControllerConfig::default);
        let timeouts = if let ProcessConfig::Controller(own) = &config.process { own } else { &DEFAULTS };
        RaftContext { node, disk, at, config: timeouts, rules: &config.rules, out }
    }

    /// The quorum's state on this node's disk. `store` is the mutable counterpart.
    pub fn stored(&self) -> &RaftDisk {
        self.disk.raft.as_ref().expect("the disk was formatted for a quorum")
    }

    fn store(&mut self) -> &mut RaftDisk {
        Arc::make_mut(self.disk.raft.as_mut().expect("the disk was formatted for a quorum"))
    }

    fn is_me(&self, voter: &Voter) -> bool {
        voter.is(self.node, self.disk.directory())
    }

    fn is_voter(&self) -> bool {
        self.stored().voters().iter().any(|voter| self.is_me(voter))
    }

    fn is_only_voter(&self) -> bool {
        self.stored().voters().len() == 1 && self.is_voter()
    }

    fn other_voters(&self) -> Vec<Voter> {
        self.stored().voters().iter().filter(|voter| !self.is_me(voter)).copied().collect()
    }

    fn me(&self) -> Voter {
        Voter { id: self.node.controller().expect("only controllers stand"), directory: Some(self.disk.directory()) }
    }

    fn status(&self, error: ErrorCode) -> RaftStatus {
        RaftStatus { error, epoch: self.stored().election.epoch, leader: self.stored().election.leader }
    }

    fn set_timer(&mut self, timer: RaftTimer, delay: impl Into<Delay>) {
        self.out.set_timer(Timer::Raft(timer), delay);
    }

    fn cancel_timer(&mut self, timer: RaftTimer) {
        self.out.cancel_timer(Timer::Raft(timer));
    }

    pub fn report(&mut self, event: RaftEvent) {
        self.out.explain(Why::Raft(event));
    }
}

impl RaftClient {
    pub(crate) fn start(context: &mut RaftContext<'_>) -> Self {
        let mut client = RaftClient {
            role: Role::Unattached,
            high_watermark: 0,
            is_stopping: false,
            is_halted: false,
            has_requested_pre_votes: false,
            peers: Peers::new(context.at),
            search: LeaderSearch::default(),
        };
        client.take_stored_role(context);
        client.poll(context);
        client
    }

    pub fn as_leader(&self) -> Option<&Leader> {
        if let Role::Leader(leader) = &self.role { Some(leader) } else { None }
    }

    /// The offset up to which the controller or broker may apply the log: the high watermark, unless a story has
    /// switched that safety rule off. Source: KafkaRaftClient.updateListenersProgress.
    pub(crate) fn applicable_end(&self, context: &RaftContext<'_>) -> i64 {
        if context.rules.on(Rule::OnlyCommittedIsApplied) {
            self.high_watermark
        } else {
            context.stored().log.end_offset()
        }
    }

    /// Whether the process has to end now. A stopping voter stays to vote until it knows another leader.
    /// Source: KafkaRaftClient.maybeCompleteShutdown.
    pub(crate) fn is_finished(&self, context: &RaftContext<'_>) -> bool {
        let another_leads =
            || context.stored().election.leader.is_some_and(|id| NodeId::Controller(id) != context.node);
        self.is_halted || self.is_stopping && (!context.is_voter() || context.is_only_voter() || another_leads())
    }

    /// SIGTERM. A leader resigns, so that its successor need not wait for a time-out.
    pub(crate) fn stop(&mut self, context: &mut RaftContext<'_>) {
        if !std::mem::replace(&mut self.is_stopping, true) {
            context.set_timer(RaftTimer::Shutdown, SHUTDOWN_TIMEOUT);
            self.resign(context);
            self.poll(context);
        }
    }

    /// Returns whether the input was for the quorum.
    pub(crate) fn handle(&mut self, input: Input<'_>, context: &mut RaftContext<'_>) -> bool {
        match input {
            Input::Message(envelope) => match (&envelope.body, envelope.connection.to) {
                (Body::Request(request), NodeId::Controller(_)) => {
                    if !self.handle_request(envelope, request, context) {
                        return false;
                    }
                }
                (Body::Response(response), NodeId::Controller(peer))
                    if envelope.connection.purpose == Purpose::Metadata =>
                {
                    if self.peers.handle_response(peer, envelope.correlation, context) {
                        self.handle_response(peer, response, context);
                    }
                }
                _ => return false,
            },
            Input::Disconnected(lost) if lost.from == context.node && lost.purpose == Purpose::Metadata => {
                if let Some(peer) = lost.to.controller().filter(|peer| self.peers.disconnected(*peer, context)) {
                    self.request_failed(peer, context);
                }
            }
            Input::Timer(Timer::Raft(timer)) => match timer {
                RaftTimer::Role => self.role_timed_out(context),
                RaftTimer::BeginQuorumEpoch => self.announce_leadership(context),
                RaftTimer::Linger => self.flush(context),
                RaftTimer::Peer(peer) => {
                    if self.peers.timer_fired(peer, context) {
                        self.request_failed(peer, context);
                    }
                }
                RaftTimer::FindLeader => self.search.resume(),
                RaftTimer::ParkedFetch(node) => self.expire_fetch(node, context),
                RaftTimer::VoterChange => self.end_voter_change(ErrorCode::RequestTimedOut, None, context),
                RaftTimer::NoOp | RaftTimer::Shutdown | RaftTimer::Channel => return false,
            },
            _ => return false,
        }
        self.poll(context);
        true
    }

    /// Returns whether the request is one of the quorum's APIs.
    fn handle_request(&mut self, envelope: &Envelope, request: &Request, context: &mut RaftContext<'_>) -> bool {
        let response = match request {
            Request::Vote(vote) => Some(Response::Vote(self.handle_vote(vote, context))),
            Request::BeginQuorumEpoch(begin) => {
                Some(Response::BeginQuorumEpoch(self.handle_begin_epoch(begin, context)))
            }
            Request::EndQuorumEpoch(end) => Some(Response::EndQuorumEpoch(self.handle_end_epoch(end, context))),
            Request::RaftFetch(fetch) => self.handle_fetch(envelope, fetch, context),
            Request::AddRaftVoter(voter) => self.handle_voter_change(envelope, *voter, true, context),
            Request::RemoveRaftVoter(voter) => self.handle_voter_change(envelope, *voter, false, context),
            _ => return false,
        };
        if let Some(response) = response {
            context.out.reply(envelope.connection, envelope.correlation, response);
        }
        true
    }

    fn handle_response(&mut self, peer: ControllerId, response: &Response, context: &mut RaftContext<'_>) {
        let status = match response {
            Response::Vote(vote) => &vote.status,
            Response::BeginQuorumEpoch(status) | Response::EndQuorumEpoch(status) => status,
            Response::RaftFetch(fetched) => return self.handle_fetch_response(fetched, context),
            // The only other request is ApiVersions, which a leader sends to a voter that it is adding.
            _ => return self.handle_new_voter_response(peer, true, context),
        };
        self.learn(status.epoch, status.leader, context);
        match (response, &mut self.role) {
            _ if status.error == ErrorCode::InvalidVoterKey => self.peers.back_off(peer, context),
            (Response::Vote(vote), _) => self.count_vote(peer, vote.granted, context),
            (Response::EndQuorumEpoch(_), Role::Resigned { voters_to_notify, .. }) => {
                voters_to_notify.retain(|voter| voter.id != peer)
            }
            _ => {}
        }
    }

    fn request_failed(&mut self, peer: ControllerId, context: &mut RaftContext<'_>) {
        match self.role {
            Role::Unattached | Role::Follower { .. } => self.search.failed(peer, context),
            _ => self.handle_new_voter_response(peer, false, context),
        }
    }

    /// Source: KafkaRaftClient.pollCurrentState.
    fn poll(&mut self, context: &mut RaftContext<'_>) {
        match self.role {
            Role::Unattached | Role::Follower { .. } => self.maybe_fetch(context),
            Role::Prospective(_) | Role::Candidate(_) => self.request_votes(context),
            Role::Leader(_) => self.send_announcements(context),
            Role::Resigned { .. } => self.send_resignation(context),
        }
    }

    fn halt(&mut self, because: Halt, context: &mut RaftContext<'_>) {
        self.is_halted = true;
        context.report(RaftEvent::Halted { node: context.node, because });
    }
}
