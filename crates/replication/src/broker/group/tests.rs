//! Tests of which offset commits a group accepts. Source: OffsetMetadataManagerTest.

use std::sync::Arc;

use super::classic::ClassicGroup;
use super::consumer::ConsumerGroup;
use super::context::GroupContext;
use super::store::{Group, Membership};
use crate::base::config::{NodeConfig, ProcessConfig};
use crate::base::error_code::ErrorCode;
use crate::base::group::{CommittedOffset, GroupState, MemberId};
use crate::base::id::{BrokerId, ClientId, CorrelationId, NamedPartition, NodeId};
use crate::base::offset::Offset;
use crate::base::time::{Millis, SimTime};
use crate::broker::delayed::Requester;
use crate::log::group_record::{
    ClassicMember, ClassicMetadata, CurrentAssignment, GroupEntry, MemberMetadata, Subscription,
};
use crate::message::group::OffsetCommitRequest;
use crate::message::{Connection, Purpose, Request};

const MEMBER: MemberId = MemberId { client: ClientId(0), serial: 0 };

fn subscription() -> Subscription {
    Subscription { topics: [Arc::from("t")].into(), rebalance_timeout: Millis(5_000) }
}

/// A classic group in generation 1, whose only member is `MEMBER`.
fn classic(state: GroupState) -> Option<Membership> {
    let member = ClassicMember { subscription: subscription(), session_timeout: Millis(5_000), assignment: [].into() };
    let mut group = ClassicGroup::from(&ClassicMetadata {
        generation: 1,
        leader: Some(MEMBER),
        members: [(MEMBER, member)].into(),
    });
    group.state = state;
    Some(Membership::Classic(group))
}

fn request(member: Option<MemberId>, generation: i32) -> OffsetCommitRequest {
    OffsetCommitRequest { group: "foo".into(), member, generation, offsets: Vec::new() }
}

/// Sends an OffsetCommit to a group, which does not exist if `membership` is `None`. Generation -1 means a
/// non-member. Returns its error, or whether the group exists afterwards.
fn commit(membership: Option<Membership>, member: Option<MemberId>, generation: i32) -> Result<bool, ErrorCode> {
    let mut context = GroupContext {
        name: &"foo".into(),
        at: SimTime::ZERO,
        config: &NodeConfig { process: ProcessConfig::Broker(Default::default()), rules: Default::default() },
        image: &Default::default(),
        out: &mut Default::default(),
        deadlines: Default::default(),
        last_rebalance: None,
        exists: membership.is_some(),
        entries: Vec::new(),
        deferred: None,
    };
    let connection = Connection {
        from: NodeId::Client(MEMBER.client),
        to: NodeId::Broker(BrokerId(1)),
        purpose: Purpose::Coordinator,
    };
    let from = Requester { connection, correlation: CorrelationId(0), lost: false };
    let mut group = Group { membership: membership.unwrap_or_default(), ..Group::default() };
    group.handle(&mut context, from, &Request::OffsetCommit(Box::new(request(member, generation))))?;
    Ok(context.exists)
}

#[test]
fn a_classic_member_commits_in_its_generation_unless_the_assignment_is_awaited() {
    assert_eq!(commit(classic(GroupState::Stable), Some(MEMBER), 10), Err(ErrorCode::IllegalGeneration));
    assert_eq!(commit(classic(GroupState::CompletingRebalance), Some(MEMBER), 1), Err(ErrorCode::RebalanceInProgress));
    assert_eq!(commit(classic(GroupState::PreparingRebalance), Some(MEMBER), 1), Ok(true));
    assert_eq!(commit(classic(GroupState::Stable), None, -1), Err(ErrorCode::UnknownMemberId));
}

#[test]
fn only_a_commit_without_a_member_creates_a_group() {
    assert_eq!(commit(None, Some(MEMBER), 10), Err(ErrorCode::GroupIdNotFound));
    assert_eq!(commit(None, None, -1), Ok(true));
}

#[test]
fn an_older_member_epoch_counts_only_for_a_partition_held_since() {
    let partition = |partition| NamedPartition { topic: "t".into(), partition };
    // The member is in epoch 10. It has held partition 0 since epoch 7, and does not hold partition 1.
    let current = CurrentAssignment { epoch: 10, assigned: [(partition(0), 7)].into(), ..CurrentAssignment::default() };
    let mut group = ConsumerGroup::default();
    group.apply(&GroupEntry::Member(
        MEMBER,
        Some(MemberMetadata { subscription: subscription(), classic_session_timeout: None }),
    ));
    group.apply(&GroupEntry::Current(MEMBER, Some(current)));
    let stale = Err(ErrorCode::StaleMemberEpoch);
    for (epoch, index, expected) in [(10, 1, Ok(())), (9, 1, stale), (11, 0, stale), (7, 0, Ok(())), (6, 0, stale)] {
        let offsets = vec![(partition(index), CommittedOffset::new(Offset(100), None))];
        assert_eq!(
            group.validate_commit(&OffsetCommitRequest { offsets, ..request(Some(MEMBER), epoch) }),
            expected,
            "epoch {epoch}"
        );
    }
}
