//! What each request does to a group.
//!
//! A refusal is answered at once. Any other answer waits until the high watermark has passed all that the coordinator
//! has written, even if the request wrote nothing: so while `__consumer_offsets` is stuck, heartbeats fail too.
//!
//! Source: GroupCoordinatorService, GroupCoordinatorShard, OffsetMetadataManager.

use super::classic::{ClassicGroup, join_error, sync_error};
use super::consumer::ConsumerGroup;
use super::store::{Group, Membership};
use super::turn::{Deferred, Turn};
use crate::base::error_code::ErrorCode;
use crate::base::group::{Assignment, GroupState, NO_GENERATION};
use crate::base::group_event::RebalanceCause;
use crate::base::id::{NamedPartition, TopicPartition};
use crate::base::time::Millis;
use crate::broker::delayed::Requester;
use crate::log::group_record::GroupEntry;
use crate::message::group::{
    ConsumerGroupHeartbeatResponse, JOIN_EPOCH, OffsetCommitRequest, OffsetCommitResponse, OffsetFetchResponse,
};
use crate::message::{Api, Request, Response};

pub(super) fn error_response(api: Api, error: ErrorCode) -> Response {
    match api {
        Api::JoinGroup => join_error(error, None),
        Api::SyncGroup => sync_error(error),
        // The member's session starts anew when loading ends, so it has nothing to do.
        Api::Heartbeat if error == ErrorCode::CoordinatorLoadInProgress => Response::Heartbeat(ErrorCode::None),
        Api::Heartbeat => Response::Heartbeat(error),
        Api::LeaveGroup => Response::LeaveGroup(error),
        Api::DeleteGroups => Response::DeleteGroups(error),
        Api::ConsumerGroupHeartbeat => Response::ConsumerGroupHeartbeat(ConsumerGroupHeartbeatResponse {
            error,
            member_epoch: 0,
            heartbeat_interval: Millis(0),
            assignment: Assignment::new(),
        }),
        // Source: GroupCoordinatorService.handleOffsetFetchException.
        Api::OffsetFetch if error == ErrorCode::CoordinatorNotAvailable => {
            error_response(api, ErrorCode::NotCoordinator)
        }
        Api::OffsetFetch => Response::OffsetFetch(OffsetFetchResponse { error, offsets: Vec::new() }),
        Api::TxnOffsetCommit => Response::TxnOffsetCommit(OffsetCommitResponse { error }),
        _ => Response::OffsetCommit(OffsetCommitResponse { error }),
    }
}

impl Group {
    pub(super) fn handle(&mut self, turn: &mut Turn<'_>, from: Requester, request: &Request) -> Result<(), ErrorCode> {
        let response = match request {
            Request::JoinGroup(join) => {
                let config = turn.config.broker();
                if !(config.group_min_session_timeout..=config.group_max_session_timeout)
                    .contains(&join.session_timeout)
                {
                    return Err(ErrorCode::InvalidSessionTimeout);
                }
                if join.member.is_none() && self.classic().is_err() {
                    self.change_protocol(turn, Membership::default())?;
                }
                return self.classic()?.join(turn, from, join);
            }
            Request::SyncGroup(sync) => return self.classic()?.sync(turn, from, sync),
            Request::Heartbeat(heartbeat) => Response::Heartbeat(self.classic()?.heartbeat(turn, heartbeat)?),
            Request::LeaveGroup(leave) => {
                Response::LeaveGroup(self.classic()?.leave(turn, leave.member, RebalanceCause::Left))
            }
            Request::ConsumerGroupHeartbeat(heartbeat) => {
                if heartbeat.member_epoch == JOIN_EPOCH && self.classic().is_ok() {
                    self.change_protocol(turn, Membership::Consumer(ConsumerGroup::default()))?;
                    turn.exists = true;
                }
                let Membership::Consumer(group) = &mut self.membership else { return Err(ErrorCode::GroupIdNotFound) };
                Response::ConsumerGroupHeartbeat(group.heartbeat(turn, heartbeat)?)
            }
            Request::OffsetCommit(commit) => Response::OffsetCommit(self.commit(turn, commit, false)?),
            Request::TxnOffsetCommit(request) => match self.commit(turn, &request.commit, true) {
                Err(ErrorCode::GroupIdNotFound | ErrorCode::StaleMemberEpoch) => {
                    return Err(ErrorCode::IllegalGeneration);
                }
                result => Response::TxnOffsetCommit(result?),
            },
            Request::OffsetFetch(fetch) => self.fetch_offsets(&fetch.partitions),
            Request::DeleteGroups(_) if !turn.exists => Response::DeleteGroups(ErrorCode::GroupIdNotFound),
            Request::DeleteGroups(_) if !self.is_empty() => Response::DeleteGroups(ErrorCode::NonEmptyGroup),
            Request::DeleteGroups(_) => {
                self.delete_offsets(turn, |_| true);
                turn.entries.extend(self.membership.tombstones());
                turn.exists = false;
                Response::DeleteGroups(ErrorCode::None)
            }
            _ => return Err(ErrorCode::InvalidRequest),
        };
        turn.deferred = Some(Deferred::Reply(from, response));
        Ok(())
    }

    fn is_empty(&self) -> bool {
        self.membership.state() == GroupState::Empty
    }

    pub(super) fn classic(&mut self) -> Result<&mut ClassicGroup, ErrorCode> {
        match &mut self.membership {
            Membership::Classic(group) => Ok(group),
            Membership::Consumer(_) => Err(ErrorCode::UnknownMemberId),
        }
    }

    /// Deletes an empty group but for its offsets. Differs: Kafka also converts a group that has members.
    fn change_protocol(&mut self, turn: &mut Turn<'_>, to: Membership) -> Result<(), ErrorCode> {
        if !self.is_empty() {
            return Err(ErrorCode::InconsistentGroupProtocol);
        }
        if std::mem::take(&mut turn.exists) {
            turn.entries.extend(self.membership.tombstones());
        }
        turn.deadlines.clear();
        self.membership = to;
        Ok(())
    }

    /// Only the sender is checked. An offset may go back, or lie beyond the end of its partition.
    fn commit(
        &mut self,
        turn: &mut Turn<'_>,
        request: &OffsetCommitRequest,
        is_transactional: bool,
    ) -> Result<OffsetCommitResponse, ErrorCode> {
        let is_known = |name: &NamedPartition| {
            let topic = turn.image.topic_ids.get(&name.topic);
            topic.is_some_and(|id| turn.image.partitions.contains_key(&TopicPartition::new(*id, name.partition)))
        };
        if !request.offsets.iter().all(|(name, _)| is_known(name)) {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }
        let needs_no_member = self.is_empty() || (is_transactional && request.member.is_none());
        match &self.membership {
            _ if request.generation == NO_GENERATION && needs_no_member => turn.exists = true,
            _ if !turn.exists => return Err(ErrorCode::GroupIdNotFound),
            Membership::Consumer(group) => group.validate_commit(request)?,
            Membership::Classic(group) => {
                let member = group.validate(request.member, request.generation)?;
                match group.state {
                    _ if is_transactional => {}
                    GroupState::CompletingRebalance => return Err(ErrorCode::RebalanceInProgress),
                    // Also while a rebalance is prepared: that is when members commit before they rejoin.
                    _ => group.renew_session(turn, member),
                }
            }
        }
        turn.entries
            .extend(request.offsets.iter().map(|(name, offset)| GroupEntry::Offset(name.clone(), Some(*offset))));
        Ok(OffsetCommitResponse { error: ErrorCode::None })
    }

    fn fetch_offsets(&self, partitions: &Assignment) -> Response {
        if self.pending.values().any(|pending| partitions.iter().any(|name| pending.contains_key(name))) {
            return error_response(Api::OffsetFetch, ErrorCode::UnstableOffsetCommit);
        }
        let offsets =
            partitions.iter().map(|name| (name.clone(), self.offsets.get(name).map(|stored| stored.committed)));
        Response::OffsetFetch(OffsetFetchResponse { error: ErrorCode::None, offsets: offsets.collect() })
    }

    pub(super) fn delete_offsets(&self, turn: &mut Turn<'_>, of_topic: impl Fn(&str) -> bool) {
        let names = self.pending.values().chain([&self.offsets]).flat_map(|offsets| offsets.keys());
        let names: Assignment = names.filter(|name| of_topic(&name.topic)).cloned().collect();
        turn.entries.extend(names.into_iter().map(|name| GroupEntry::Offset(name, None)));
    }
}
