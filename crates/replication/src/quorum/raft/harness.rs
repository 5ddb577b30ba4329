//! A test harness for one raft client, controller 1 (c1), whose peers are played by the test.

use std::sync::Arc;

use super::{RaftClient, RaftContext};
use crate::base::config::{ControllerConfig, NodeConfig, ProcessConfig};
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::{ControllerId, CorrelationId, DirectoryId, NodeId};
use crate::base::map::Map;
use crate::base::raft::{LogEnd, RaftTimer, Voter};
use crate::base::time::{Millis, SimTime};
use crate::base::timer::Timer;
use crate::input::Input;
use crate::log::disk::Disk;
use crate::log::metadata_record::MetadataRecord;
use crate::log::raft::{Election, Origin, RaftBatch, RaftDisk, RaftLog};
use crate::message::raft::{RaftFetchRequest, RaftFetchResponse, RaftStatus, VoteRequest, VoteResponse};
use crate::message::{Body, Connection, Envelope, Purpose, Request, Response};
use crate::outbox::{Delay, Effect, Outbox};

pub fn node(id: i32) -> NodeId {
    NodeId::Controller(ControllerId(id))
}

pub fn voter(id: i32) -> Voter {
    Voter { id: ControllerId(id), directory: Some(DirectoryId(0)) }
}

pub const GRANTED: bool = true;
pub const REJECTED: bool = false;

pub struct End {
    pub epoch: i32,
    pub offset: i64,
}

pub fn end(End { epoch, offset }: End) -> LogEnd {
    LogEnd { epoch: LeaderEpoch(epoch), offset }
}

pub struct Elected {
    pub epoch: i32,
    pub leader: Option<i32>,
    pub voted_for: Option<i32>,
}

pub fn election(Elected { epoch, leader, voted_for }: Elected) -> Election {
    Election { epoch: LeaderEpoch(epoch), leader: leader.map(ControllerId), voted_for: voted_for.map(voter) }
}

pub struct RaftHarness {
    client: Option<RaftClient>,
    disk: Disk,
    now: SimTime,
    /// When each running timer fires. A random time-out takes its least value.
    timers: Map<Timer, SimTime>,
    /// Requests that the test has not responded to, and responses that it has not read.
    sent: Vec<Envelope>,
}

pub struct Vote {
    pub from: i32,
    pub epoch: i32,
    pub log_end: LogEnd,
    pub pre_vote: bool,
}

pub struct Leading<'a> {
    pub voters: &'a [i32],
    pub log_epochs: &'a [i32],
}

pub struct Starting<'a> {
    pub voters: &'a [i32],
    pub election: Election,
    pub log_epochs: &'a [i32],
}

impl RaftHarness {
    /// `log_epochs` has the epoch of each record in the log.
    pub fn start(Starting { voters, election, log_epochs: epochs }: Starting<'_>) -> Self {
        let mut log = RaftLog::default();
        for (base_offset, epoch) in (0..).zip(epochs) {
            let records = vec![Arc::new(MetadataRecord::NoOp)];
            log.append(Arc::new(RaftBatch {
                base_offset,
                epoch: LeaderEpoch(*epoch),
                records,
                origin: Origin::default(),
            }));
        }
        let initial_voters = voters.iter().map(|id| Voter { directory: None, ..voter(*id) }).collect();
        let stored = RaftDisk { election, log, initial_voters, bootstrap: Arc::default(), is_combined: false };
        let disk = Disk { raft: Some(Arc::new(stored)), ..Disk::default() };
        let mut harness = RaftHarness { client: None, disk, now: SimTime::ZERO, timers: Map::new(), sent: Vec::new() };
        // Starts the client.
        harness.act(|_, _| {});
        harness
    }

    /// c1 as the leader of epoch 7; `voters` must begin with 1. Its log has one record for each of `log_epochs` and then
    /// its LeaderChange record.
    pub fn leader(Leading { voters, log_epochs: epochs }: Leading<'_>) -> Self {
        let mut harness = RaftHarness::start(Starting {
            voters,
            election: election(Elected { epoch: 7, leader: None, voted_for: Some(1) }),
            log_epochs: epochs,
        });
        voters[1..].iter().for_each(|id| harness.respond_to_vote(*id, GRANTED));
        voters[1..].iter().for_each(|id| harness.acknowledge_epoch(*id));
        harness
    }

    /// Runs `act` on the client, which is started on first use, and applies its effects.
    pub fn act(&mut self, act: impl FnOnce(&mut RaftClient, &mut RaftContext<'_>)) {
        let config =
            NodeConfig { process: ProcessConfig::Controller(ControllerConfig::default()), rules: Default::default() };
        let mut out = Outbox::default();
        let context = &mut RaftContext::new(node(1), &mut self.disk, self.now, &config, &mut out);
        act(self.client.get_or_insert_with(|| RaftClient::start(context)), context);
        for effect in out.into_effects() {
            match effect {
                Effect::Send(envelope) => self.sent.push(envelope),
                Effect::Disconnect(closed) => self.sent.retain(|envelope| envelope.connection != closed),
                Effect::SetTimer { timer, delay: Delay::Exactly(length) | Delay::Between(length, _) } => {
                    self.timers.insert(timer, self.now + length);
                }
                Effect::CancelTimer(timer) => drop(self.timers.remove(&timer)),
                _ => {}
            }
        }
    }

    fn input(&mut self, input: Input<'_>) {
        self.act(|client, context| assert!(client.handle(input, context)));
    }

    pub fn wait(&mut self, millis: i64) {
        let until = self.now + Millis(millis);
        while let Some((at, timer)) =
            self.timers.iter().map(|(timer, at)| (*at, *timer)).min().filter(|(at, _)| *at <= until)
        {
            self.now = at;
            self.timers.remove(&timer);
            self.input(Input::Timer(timer));
        }
        self.now = until;
    }

    pub fn stored(&self) -> &RaftDisk {
        self.disk.raft.as_ref().unwrap()
    }

    /// Role and epoch.
    pub fn state(&self) -> (&'static str, i32) {
        (self.client.as_ref().unwrap().role.name(true), self.stored().election.epoch.0)
    }

    pub fn high_watermark(&self) -> Option<i64> {
        self.client.as_ref()?.as_leader()?.high_watermark
    }

    pub fn append(&mut self, record: MetadataRecord) {
        self.act(|client, context| client.append(vec![record], Origin::default(), context));
        self.input(Input::Timer(Timer::Raft(RaftTimer::Linger)));
    }

    /// Appends NoOp records until the log ends at `offset`.
    pub fn grow_to(&mut self, offset: i64) {
        (self.stored().log.end_offset()..offset).for_each(|_| self.append(MetadataRecord::NoOp));
    }

    pub fn set_voters(&mut self, ids: &[i32]) {
        self.append(MetadataRecord::Voters { voters: ids.iter().copied().map(voter).collect() });
    }

    pub fn request_to(&self, id: i32) -> Option<&Request> {
        let Body::Request(request) = &self.sent.iter().find(|sent| sent.connection.to == node(id))?.body else {
            return None;
        };
        Some(request)
    }

    pub fn response_to(&self, id: i32) -> Option<Response> {
        let Body::Response(response) = &self.sent.iter().find(|sent| sent.connection.from == node(id))?.body else {
            return None;
        };
        Some(response.clone())
    }

    /// Sends c1 a request from this peer. Returns the response, or `None` if c1 holds it back.
    pub fn ask(&mut self, from: i32, request: Request) -> Option<Response> {
        let connection = Connection { from: node(from), to: node(1), purpose: Purpose::Metadata };
        self.sent.retain(|sent| sent.connection != connection);
        self.input(Input::Message(&Envelope {
            connection,
            correlation: CorrelationId(0),
            body: Body::Request(request),
        }));
        self.response_to(from)
    }

    pub fn vote(&mut self, Vote { from, epoch, log_end, pre_vote }: Vote) -> VoteResponse {
        let request =
            VoteRequest { epoch: LeaderEpoch(epoch), candidate: voter(from), voter: voter(1), log_end, pre_vote };
        let Some(Response::Vote(response)) = self.ask(from, Request::Vote(Box::new(request))) else {
            panic!("no response")
        };
        response
    }

    /// This peer sends c1 a Fetch. `None` if c1 parks it, that is, holds it until there is something new.
    pub fn fetch(&mut self, from: i32, log_end: LogEnd, high_watermark: i64) -> Option<RaftFetchResponse> {
        let request = RaftFetchRequest {
            epoch: self.stored().election.epoch,
            directory: DirectoryId(0),
            log_end,
            high_watermark,
        };
        let Response::RaftFetch(response) = self.ask(from, Request::RaftFetch(request))? else { return None };
        Some(*response)
    }

    /// A follower with the same records fetches at this offset. Returns the high watermark afterwards.
    pub fn fetch_at(&mut self, from: i32, offset: i64) -> Option<i64> {
        let epoch = self.stored().log.batches_from(offset - 1).next().unwrap().epoch;
        self.fetch(from, LogEnd { epoch, offset }, 0);
        self.high_watermark()
    }

    /// This peer responds to c1's oldest request to it. `response` is given a status with c1's own epoch and leader.
    pub fn respond(&mut self, from: i32, response: impl FnOnce(RaftStatus) -> Response) {
        let asked =
            self.sent.remove(self.sent.iter().position(|sent| sent.connection.to == node(from)).expect("it was asked"));
        let Election { epoch, leader, .. } = self.stored().election;
        let body = Body::Response(response(RaftStatus { error: ErrorCode::None, epoch, leader }));
        self.input(Input::Message(&Envelope { body, ..asked }));
    }

    pub fn respond_to_vote(&mut self, from: i32, granted: bool) {
        assert!(matches!(self.request_to(from), Some(Request::Vote(_))));
        self.respond(from, |status| Response::Vote(VoteResponse { status, granted }));
    }

    pub fn acknowledge_epoch(&mut self, from: i32) {
        assert!(matches!(self.request_to(from), Some(Request::BeginQuorumEpoch(_))));
        self.respond(from, Response::BeginQuorumEpoch);
    }

    pub fn respond_to_fetch(&mut self, from: i32, diverging: Option<LogEnd>) {
        self.respond(from, |status| {
            Response::RaftFetch(Box::new(RaftFetchResponse {
                status,
                high_watermark: None,
                diverging,
                batches: Vec::new(),
            }))
        });
    }
}
