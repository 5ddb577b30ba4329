//! Runs a story's consumer group commands: those for one consumer (subscribe, unsubscribe, polling, commit), and those
//! that act like kafka-consumer-groups (set or reset offsets, delete a group).

use printed::groups::{self, Reset, ResetError};
use replication::base::coordinator::CoordinatorType;
use replication::base::error_code::ErrorCode;
use replication::base::group::{CommittedOffset, NO_GENERATION};
use replication::base::id::{ClientId, NamedPartition, NodeId};
use replication::base::offset::Offset;
use replication::client::admin::API_TIMEOUT;
use replication::message::application::{Answer, Command as ClientCommand, GroupCall};
use replication::message::coordinator::FindCoordinatorRequest;
use replication::message::group::OffsetCommitRequest;
use replication::message::{Request, Response};

use super::clients::SUBSCRIBE_OR_ASSIGN;
use super::waiting::WaitTarget;
use super::{Outcome, Runner};
use crate::language::error::{SourceLocation, StoryError};
use crate::language::group::GroupCommand;
use crate::language::value::PartitionName;

/// The time between two attempts of the tool, in µs.
const RETRY_BACKOFF: u64 = 100_000;

impl Runner {
    /// Carries out a group command. Returns the output of kafka-consumer-groups, if the command is a run of that tool.
    pub(super) fn group_command(
        &mut self,
        command: &GroupCommand,
        at: SourceLocation,
    ) -> Result<Option<String>, StoryError> {
        let (by, call) = match command {
            GroupCommand::Subscribe { by, topics } => {
                self.check_may_subscribe(self.client(by, at)?, at)?;
                (by, GroupCall::Subscribe(topics.iter().map(|topic| topic.as_str().into()).collect()))
            }
            GroupCommand::Unsubscribe { by } => (by, GroupCall::Unsubscribe),
            GroupCommand::Polling { by, on } => (by, GroupCall::Polling(*on)),
            GroupCommand::Commit { by, partition, offset, sync } => (
                by,
                GroupCall::Commit {
                    partition: partition.as_ref().map(PartitionName::named),
                    offset: offset.map(Offset),
                    sync: *sync,
                },
            ),
            GroupCommand::GivenOffsets { group, offsets } => {
                let offsets: Vec<_> = offsets.iter().map(|(name, offset)| (name.named(), *offset)).collect();
                let reason = match self.ask_coordinator(group, &commit_as_tool(group, offsets), at)? {
                    ErrorCode::None => return Ok(None),
                    ErrorCode::UnknownMemberId => "the group has members",
                    // Any other error, including a time-out, is reported as a failure to write the offsets.
                    _ => "the group's __consumer_offsets partition is not accepting commits",
                };
                return Err(self.cannot_run(at, reason));
            }
            GroupCommand::ResetOffsets { reset, is_in_background: true } => {
                return self.reset_in_background(reset, at).map(|()| None);
            }
            GroupCommand::ResetOffsets { reset, .. } => {
                let (offsets, printed) = reset.plan(&self.history.world().cluster);
                if offsets.is_empty() {
                    return Ok(Some(printed));
                }
                let error = self.ask_coordinator(&reset.group, &commit_as_tool(&reset.group, offsets), at)?;
                return Ok(Some(if error.is_error() { groups::failed(error, "offsetCommit") } else { printed }));
            }
            GroupCommand::Delete { group, is_in_background } => {
                let request = Request::DeleteGroups(group.as_str().into());
                if *is_in_background {
                    return self.tell_coordinator(group, request, at).map(|()| None);
                }
                return Ok(Some(groups::deleted(group, self.ask_coordinator(group, &request, at)?)));
            }
        };
        self.call(self.client(by, at)?, ClientCommand::Group(call), at).map(|()| None)
    }

    /// Fails if the consumer has assigned itself partitions with `consume`.
    fn check_may_subscribe(&self, id: ClientId, at: SourceLocation) -> Outcome {
        let cluster = &self.history.world().cluster;
        let is_subscribed = |id| cluster.consumer(id).is_some_and(|consumer| consumer.is_subscribed());
        if !is_subscribed(id) && cluster.consumer(id).is_some_and(|consumer| !consumer.assigned().is_empty()) {
            return Err(self.cannot_run(at, SUBSCRIBE_OR_ASSIGN));
        }
        Ok(())
    }

    /// Such a line has no output, so it fails where the tool would only print why it resets nothing.
    fn reset_in_background(&mut self, reset: &Reset, at: SourceLocation) -> Outcome {
        match reset.new_offsets(&self.history.world().cluster, &mut String::new()) {
            Err(ResetError::Cluster(printed) | ResetError::Usage(printed)) => {
                Err(self.cannot_run(at, printed.trim_start().lines().next().unwrap_or_default()))
            }
            Ok(offsets) if offsets.is_empty() => Err(self.cannot_run(at, "the group has members, or no offsets")),
            Ok(offsets) => self.tell_coordinator(&reset.group, commit_as_tool(&reset.group, offsets), at),
        }
    }

    /// Sends the request to the group's present coordinator, once, and doesn't wait.
    fn tell_coordinator(&mut self, group: &str, request: Request, at: SourceLocation) -> Outcome {
        let Some(coordinator) = self.history.world().cluster.group_coordinator(group) else {
            return Err(self.cannot_run(at, "the group has no coordinator"));
        };
        self.ask(None, NodeId::Broker(coordinator), request, at).map(drop)
    }

    /// Finds the coordinator and sends it the request, with retries until the tool's time-out. Source: AdminApiDriver.
    fn ask_coordinator(&mut self, group: &str, request: &Request, at: SourceLocation) -> Result<ErrorCode, StoryError> {
        let deadline = self.mark().time + groups::TIMEOUT.micros().0;
        let find =
            Request::FindCoordinator(FindCoordinatorRequest { key_type: CoordinatorType::Group, key: group.into() });
        let brokers = self.history.world().cluster.brokers().filter(|(_, slot)| slot.node().is_some() && !slot.paused);
        // Each attempt asks the next running broker for the coordinator.
        for &broker in brokers.map(|(id, _)| NodeId::Broker(id)).collect::<Vec<_>>().iter().cycle() {
            if let Some(Response::FindCoordinator(found)) = self.ask_and_wait(broker, &find, at)?
                && let Some(coordinator) = found.coordinator
                && let Some(response) = self.ask_and_wait(NodeId::Broker(coordinator), request, at)?
                && !response.first_error().is_retriable()
            {
                return Ok(response.first_error());
            }
            if self.mark().time >= deadline {
                break;
            }
            // Let the simulation run for the back-off time before the next attempt.
            self.queue_run_to(self.mark().time + RETRY_BACKOFF, None)?;
            self.run_tasks(u64::MAX, at)?;
        }
        Ok(ErrorCode::RequestTimedOut)
    }

    /// Sends one request and runs until it is answered. `None` if the connection was lost or the request timed out.
    fn ask_and_wait(
        &mut self,
        to: NodeId,
        request: &Request,
        at: SourceLocation,
    ) -> Result<Option<Response>, StoryError> {
        let tag = self.ask(None, to, request.clone(), at)?;
        self.wait(WaitTarget::Answer { tag, api: request.api().name() }, API_TIMEOUT.micros().0, at)?;
        Ok(match self.history.track().answer(tag, self.history.position()) {
            Some(Answer::Response(response)) => Some((**response).clone()),
            _ => None,
        })
    }
}

/// The request that commits offsets without being a member of the group, as kafka-consumer-groups does.
fn commit_as_tool(group: &str, mut offsets: Vec<(NamedPartition, i64)>) -> Request {
    replication::base::sort::sort(&mut offsets);
    let offsets = offsets.into_iter().map(|(name, offset)| (name, CommittedOffset::new(Offset(offset), None)));
    let request = OffsetCommitRequest {
        group: group.into(),
        member: None,
        generation: NO_GENERATION,
        offsets: offsets.collect(),
    };
    Request::OffsetCommit(Box::new(request))
}
