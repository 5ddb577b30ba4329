//! Committing positions, and starting from what was committed.
//!
//! Source: ConsumerCoordinator.commitOffsetsSync, commitOffsetsAsync, initWithCommittedOffsetsIfNeeded;
//! CommitRequestManager.

use super::{GroupClient, Member, Phase};
use crate::base::error_code::ErrorCode;
use crate::base::group::{Assignment, CommittedOffset};
use crate::base::group_event::{CommitFailure, GroupEvent};
use crate::base::id::NamedPartition;
use crate::base::map::Map;
use crate::base::offset::Offset;
use crate::base::time::SimTime;
use crate::client::consumer::subscription::{AssignedPartition, FetchPosition, FetchState, reset_strategy};
use crate::client::consumer::{Consumer, id_of};
use crate::message::group::{OffsetCommitRequest, OffsetFetchRequest};
use crate::message::{Api, Request};

type Offsets = Vec<(NamedPartition, CommittedOffset)>;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum CommitKind {
    /// Retried until `default.api.timeout.ms`. The application waits.
    Sync,
    /// Never retried.
    Async,
    ByTime,
    /// Also before closing. Retried until the rebalance time-out.
    BeforeRevocation,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Commit {
    pub kind: CommitKind,
    pub deadline: SimTime,
    offsets: Offsets,
    last_error: ErrorCode,
}

/// A position that is being validated is left out. Source: SubscriptionState.allConsumed.
fn positions(assigned: &Map<NamedPartition, AssignedPartition>) -> Offsets {
    let valid = assigned.iter().filter_map(|(name, partition)| match partition.state {
        FetchState::Fetching(at) => {
            Some((name.clone(), CommittedOffset { offset: at.offset, leader_epoch: at.offset_epoch }))
        }
        _ => None,
    });
    valid.collect()
}

impl GroupClient {
    fn commit_of(&self, offsets: Offsets) -> OffsetCommitRequest {
        let member = self.member.filter(|_| self.phase != Phase::Unsubscribed);
        OffsetCommitRequest { group: self.name.clone(), member, generation: self.generation, offsets }
    }
}

impl Consumer {
    /// Its positions and `groupMetadata()`, as an application passes them to `sendOffsetsToTransaction()`.
    pub fn offsets_to_commit(&self) -> Option<OffsetCommitRequest> {
        Some(self.group.as_ref()?.commit_of(positions(&self.assigned)))
    }
}

impl Member<'_> {
    pub(super) fn commit_by_hand(&mut self, partition: Option<&NamedPartition>, offset: Option<Offset>, sync: bool) {
        let mut offsets = positions(self.assigned);
        match (partition, offset) {
            (Some(name), Some(offset)) => {
                offsets = vec![(name.clone(), CommittedOffset { offset, leader_epoch: None })]
            }
            (Some(name), None) => offsets.retain(|(other, _)| other == name),
            (None, _) => {}
        }
        self.group.last_manual_commit = Some(Ok(()));
        self.queue_commit(if sync { CommitKind::Sync } else { CommitKind::Async }, offsets);
    }

    /// It commits whether or not a position has moved.
    pub(super) fn maybe_commit_by_time(&mut self) {
        if self.group.next_auto_commit <= self.at && self.group.coordinator.is_some() && !self.group.is_committing() {
            self.group.next_auto_commit = self.at + self.config.auto_commit_interval;
            self.auto_commit(CommitKind::ByTime);
        }
    }

    pub(super) fn auto_commit(&mut self, kind: CommitKind) {
        if self.config.enable_auto_commit {
            self.queue_commit(kind, positions(self.assigned));
        }
    }

    fn queue_commit(&mut self, kind: CommitKind, offsets: Offsets) {
        let timeout = if kind == CommitKind::BeforeRevocation {
            self.config.max_poll_interval
        } else {
            self.config.default_api_timeout
        };
        if !offsets.is_empty() {
            self.group.commits.push(Commit {
                kind,
                deadline: self.at + timeout,
                offsets,
                last_error: ErrorCode::RequestTimedOut,
            });
        }
    }

    /// Ends commits whose time is over, and those that a member without a valid generation does not even send.
    pub(super) fn expire_commits(&mut self) {
        while let Some(commit) = self.group.commits.first() {
            let is_checked =
                (self.is_classic() || commit.kind == CommitKind::BeforeRevocation) && !self.awaits(Api::OffsetCommit);
            match self.group.phase {
                _ if commit.deadline <= self.at => {
                    self.finish_commit(Err(CommitFailure { exception: "TimeoutException", error: commit.last_error }))
                }
                Phase::Joining | Phase::Syncing if is_checked => self.commit_ended(ErrorCode::RebalanceInProgress),
                Phase::Fenced | Phase::Failed if is_checked => self.commit_ended(ErrorCode::UnknownMemberId),
                _ => return,
            }
        }
    }

    pub(super) fn commit_request(&self) -> Option<Request> {
        let commit = self.group.commits.first().filter(|_| !self.awaits(Api::OffsetCommit))?;
        Some(Request::OffsetCommit(Box::new(self.group.commit_of(commit.offsets.clone()))))
    }

    /// An attempt of the first commit has ended. If the commit stays in the queue, it is sent again.
    pub(super) fn commit_ended(&mut self, error: ErrorCode) {
        let is_classic = self.is_classic();
        let Some(commit) = self.group.commits.first_mut() else { return };
        commit.last_error = error;
        let exception = match (error, commit.kind) {
            (ErrorCode::None, _) => return self.finish_commit(Ok(())),
            (ErrorCode::StaleMemberEpoch, CommitKind::BeforeRevocation) => return,
            (ErrorCode::UnknownTopicOrPartition, CommitKind::BeforeRevocation) if !is_classic => {
                "UnknownTopicOrPartitionException"
            }
            (_, CommitKind::Sync | CommitKind::BeforeRevocation) if error.is_retriable() => return,
            (_, kind) if error.is_retriable() => {
                if kind == CommitKind::ByTime {
                    self.group.next_auto_commit = self.at + self.config.retry_backoff;
                }
                "RetriableCommitFailedException"
            }
            (ErrorCode::RebalanceInProgress, _) => "RebalanceInProgressException",
            (ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration | ErrorCode::StaleMemberEpoch, _) => {
                "CommitFailedException"
            }
            _ => "KafkaException",
        };
        self.finish_commit(Err(CommitFailure { exception, error }));
    }

    fn finish_commit(&mut self, result: Result<(), CommitFailure>) {
        let is_manual = matches!(self.group.commits.remove(0).kind, CommitKind::Sync | CommitKind::Async);
        self.group.commit_count += 1;
        if is_manual {
            self.group.last_manual_commit = Some(result);
        }
        let is_news = self.group.last_commit.replace(result) != Some(result);
        if let Some(failure) = result.err().filter(|_| is_manual || is_news) {
            self.report(GroupEvent::CommitFailed(failure));
        }
    }

    pub(super) fn offset_fetch_request(&self) -> Option<Request> {
        let unpositioned = self.assigned.iter().filter(|(name, partition)| {
            partition.state == FetchState::Initializing
                && !partition.is_paused
                && id_of(&self.client.metadata, name).is_some()
        });
        let partitions: Assignment = unpositioned.map(|(name, _)| name.clone()).collect();
        (!partitions.is_empty() && !self.awaits(Api::OffsetFetch))
            .then(|| Request::OffsetFetch(OffsetFetchRequest { group: self.group.name.clone(), partitions }))
    }

    pub(super) fn start_from_committed(&mut self, offsets: &[(NamedPartition, Option<CommittedOffset>)]) {
        for (name, committed) in offsets {
            let partition = self.assigned.get_mut(name).filter(|partition| partition.state == FetchState::Initializing);
            let (Some(partition), Some(id)) = (partition, id_of(&self.client.metadata, name)) else { continue };
            match (committed, reset_strategy(self.config.auto_offset_reset)) {
                (Some(CommittedOffset { offset, leader_epoch }), _) => {
                    if let Some(epoch) = leader_epoch {
                        self.client.metadata.update_last_seen_epoch_if_newer(id, *epoch);
                    }
                    let current_leader = self.client.metadata.current_leader(id);
                    partition.seek_unvalidated(FetchPosition {
                        offset: *offset,
                        offset_epoch: *leader_epoch,
                        current_leader,
                    });
                }
                (None, Some(strategy)) => partition.request_reset(strategy),
                (None, None) => {
                    self.throw("NoOffsetForPartitionException");
                    continue;
                }
            }
            self.report(GroupEvent::Starts { partition: id, offset: committed.map(|committed| committed.offset) });
        }
    }
}
