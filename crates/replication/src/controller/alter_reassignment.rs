//! Starting, cancelling and listing reassignments.
//!
//! Starting a reassignment only writes the replica lists. The added replicas then fetch like any follower, and it
//! completes when the leader adds them to the ISR. Cancelling removes them again; if only they are in sync, the topic
//! must allow unclean elections. Target brokers must be registered, but need not be alive. Each partition succeeds or
//! fails independently, and all records form one batch.
//!
//! Source: ReplicationControlManager.alterPartitionReassignments, listPartitionReassignments; KIP-455, KIP-860.

use super::election::{builder, find_partition};
use super::fencing::election_allowed;
use super::partition_change::{BuildResult, Election};
use super::reassignment::{Replicas, without};
use super::topic_creation::validate_assignment;
use super::{Batch, Controller, ControllerContext};
use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, TopicPartition};
use crate::base::rule::Rules;
use crate::log::metadata_record::PartitionRegistration;
use crate::message::admin::NamedPartition;
use crate::message::reassignment::{
    AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse, ListPartitionReassignmentsRequest,
    ListPartitionReassignmentsResponse, OngoingReassignment,
};
use crate::quorum::image::MetadataImage;

/// In Kafka the admin client says this itself, and sends nothing. Source: AlterPartitionReassignmentsRequest; observed on
/// 3.6.2.
const OPTION_NOT_SUPPORTED: &str = "The broker does not support the AllowReplicationFactorChange option for the \
    AlterPartitionReassignments API. Consider re-sending the request without the option or updating the server version";

impl Controller {
    pub(super) fn alter_partition_reassignments(
        &mut self,
        request: &AlterPartitionReassignmentsRequest,
        context: &mut ControllerContext<'_>,
    ) -> AlterPartitionReassignmentsResponse {
        let mut batch = Batch::default();
        let mut partitions = Vec::new();
        for wanted in &request.partitions {
            let allow_factor_change = request.allow_replication_factor_change;
            let target = wanted.replicas.as_deref();
            let result = match allow_factor_change || context.config.version.can_reject_replication_factor_change() {
                true => alter(&self.image, context.rules, &wanted.partition, target, allow_factor_change),
                false => Err((ErrorCode::UnsupportedVersion, OPTION_NOT_SUPPORTED.into())),
            };
            let (error, message) = match result {
                Ok((id, built)) => {
                    batch.change(id, built);
                    (ErrorCode::None, None)
                }
                // An empty text stands for the error's default message, which is not sent.
                // Source: ApiError.fromThrowable; observed on 4.3.1.
                Err((error, text)) => (error, Some(text).filter(|text| !text.is_empty())),
            };
            partitions.push((wanted.partition.clone(), error, message));
        }
        self.write(batch, context);
        AlterPartitionReassignmentsResponse { partitions }
    }

    /// Omits partitions that are unknown or not being reassigned.
    pub(super) fn list_partition_reassignments(
        &self,
        request: &ListPartitionReassignmentsRequest,
    ) -> ListPartitionReassignmentsResponse {
        let wanted = request.partitions.clone().unwrap_or_else(|| self.all_partitions());
        let mut partitions = Vec::new();
        for named in wanted {
            if let Ok((_, partition)) = find_partition(&self.image, &named)
                && is_in_progress(partition)
            {
                partitions.push(OngoingReassignment {
                    partition: named,
                    replicas: partition.replicas.clone(),
                    adding_replicas: partition.adding_replicas.clone(),
                    removing_replicas: partition.removing_replicas.clone(),
                });
            }
        }
        ListPartitionReassignmentsResponse { partitions }
    }
}

/// Source: PartitionReassignmentReplicas.isReassignmentInProgress.
fn is_in_progress(partition: &PartitionRegistration) -> bool {
    !partition.removing_replicas.is_empty() || !partition.adding_replicas.is_empty()
}

/// Starts a reassignment to `target`, or cancels the current one if that is `None`.
/// Source: ReplicationControlManager.alterPartitionReassignment.
fn alter(
    image: &MetadataImage,
    rules: &Rules,
    named: &NamedPartition,
    target: Option<&[BrokerId]>,
    allow_factor_change: bool,
) -> Result<(TopicPartition, BuildResult), (ErrorCode, String)> {
    let NamedPartition { topic, partition } = named;
    if !image.topic_ids.contains_key(topic) {
        let text = format!("Unable to find a topic named {topic}.");
        return Err((ErrorCode::UnknownTopicOrPartition, text));
    }
    let (id, current) = find_partition(image, named).map_err(|_| {
        let text = format!("Unable to find partition {topic}:{partition}.");
        (ErrorCode::UnknownTopicOrPartition, text)
    })?;
    let built = match target {
        Some(target) => start(image, rules, id, current, target, allow_factor_change),
        None => cancel(image, rules, id, current, named),
    }?;
    Ok((id, built))
}

/// Source: ReplicationControlManager.changePartitionReassignment.
fn start(
    image: &MetadataImage,
    rules: &Rules,
    id: TopicPartition,
    current: &PartitionRegistration,
    target: &[BrokerId],
    allow_factor_change: bool,
) -> Result<BuildResult, (ErrorCode, String)> {
    validate_assignment(image, target, target.len()).map_err(|text| (ErrorCode::InvalidReplicaAssignment, text))?;
    // The replication factor; during a reassignment, the one that it will end with.
    let factor = without(&current.replicas, &current.removing_replicas).len();
    if !allow_factor_change && target.len() != factor {
        let text = format!("The replication factor is changed from {factor} to {}", target.len());
        return Err((ErrorCode::InvalidReplicationFactor, text));
    }
    let mut builder = builder(image, rules, id, current, Election::Online);
    builder.target = builder.target.started(target);
    let built = builder.build();
    // A broker stays in the ELR when a reassignment takes its replica away. If this one adds it again while nobody
    // leads, the election picks it, and Kafka throws when it looks up the directory of a replica that does not exist
    // yet.
    // Source: LeaderAcceptor.test, PartitionRegistration.directory; observed on 4.3.1.
    if built.elected.leader.is_some_and(|leader| !current.replicas.contains(&leader)) {
        return Err((ErrorCode::UnknownServerError, String::new()));
    }
    Ok(built)
}

/// Source: ReplicationControlManager.cancelPartitionReassignment.
fn cancel(
    image: &MetadataImage,
    rules: &Rules,
    id: TopicPartition,
    current: &PartitionRegistration,
    named: &NamedPartition,
) -> Result<BuildResult, (ErrorCode, String)> {
    if !is_in_progress(current) {
        return Err((ErrorCode::NoReassignmentInProgress, String::new()));
    }
    let election = election_allowed(image, rules, id.topic);
    let mut builder = builder(image, rules, id, current, election);
    // `unclean`: only replicas that were being added are in sync.
    let (reverted, unclean): (Replicas, bool) = builder.target.reverted();
    if unclean && election != Election::Unclean {
        let NamedPartition { topic, partition } = named;
        let text = format!(
            "Unable to revert partition assignment for {topic}:{partition} because it would require an unclean leader \
             election."
        );
        return Err((ErrorCode::InvalidReplicaAssignment, text));
    }
    builder.target = reverted;
    Ok(builder.build())
}

#[cfg(test)]
mod tests {
    // Partition notation: R replicas, I ISR, L leader (L- none), E ELR, K last known leader, rm/ad being removed/added,
    // rec recovering, le/pe leader/partition epoch. `harness.end()` is the end offset of the metadata log.
    use super::*;
    use crate::controller::harness::ControllerHarness;
    use crate::log::metadata_record::{MetadataRecord, PartitionChange};
    use crate::message::admin::ElectionType;

    fn cluster(brokers: &[i32], assignment: &[&[i32]]) -> ControllerHarness {
        let mut harness = ControllerHarness::without_elr();
        harness.join(brokers);
        harness.create("foo", assignment, &[]);
        harness
    }

    #[test]
    fn a_reassignment_sets_adding_and_removing_and_a_reorder_completes_at_once() {
        let mut harness = cluster(&[0, 1, 2, 3], &[&[1, 2, 3], &[3, 2, 1]]);
        let responses = [
            harness.reassign("foo-0", Some(&[3, 2, 1])),
            harness.reassign("foo-1", Some(&[0, 2, 1])),
            harness.reassign("foo-2", Some(&[0, 2, 1])),
        ];
        let unknown = "UNKNOWN_TOPIC_OR_PARTITION Unable to find partition foo:2.";
        assert_eq!(responses, ["NONE", "NONE", unknown]);
        assert_eq!(harness.partition("foo-0"), "R[3,2,1] I[1,2,3] L1 le0 pe1");
        assert_eq!(harness.partition("foo-1"), "R[0,2,1,3] I[3,2,1] L3 rm[3] ad[0] le0 pe1");
        assert_eq!(harness.reassignments(), ["foo-1 [0,2,1,3] adding [0] removing [3]"]);
        let end = harness.end();
        let responses = ["foo-0", "foo-1"].map(|name| harness.reassign(name, None));
        assert_eq!(responses, ["NO_REASSIGNMENT_IN_PROGRESS", "NONE"]);
        let record = "foo-1 {leader [3] replicas [2,1,3] removing [] adding []}";
        assert_eq!(harness.records_from(end), [record]);
        let missing = "UNKNOWN_TOPIC_OR_PARTITION Unable to find a topic named bar.";
        assert_eq!(harness.reassign("bar-0", None), missing);
    }

    #[test]
    fn a_removed_leader_gets_new_leader_elected_when_its_expansion_completes_the_move() {
        let mut harness = cluster(&[0, 1, 2, 3], &[&[1, 2, 3], &[3, 2, 1]]);
        harness.reassign("foo-1", Some(&[0, 2, 1]));
        let response = harness.propose(3, harness.proposal("foo-1", &[3, 0, 2, 1]));
        assert_eq!(response.error, ErrorCode::NewLeaderElected);
        assert_eq!(harness.partition("foo-1"), "R[0,2,1] I[0,2,1] L0 le1 pe2");
        assert_eq!(harness.reassignments(), [""; 0]);
    }

    #[test]
    fn removals_reorders_and_additions_reach_their_targets() {
        let mut harness = ControllerHarness::without_elr();
        harness.join(&[0, 1, 2, 4]);
        harness.register(3, None);
        harness.create("foo", &[&[1, 2, 3, 4], &[0, 1, 2, 3]], &[]);
        harness.create("bar", &[&[4, 3, 2]], &[]);
        // In Kafka's test broker 3 is fenced after the creation; here before it, so partition epochs are one lower.
        assert_eq!(harness.partition("foo-0"), "R[1,2,3,4] I[1,2,4] L1 le0 pe0");
        harness.reassign("foo-0", Some(&[1, 2, 4]));
        assert_eq!(harness.partition("foo-0"), "R[1,2,4] I[1,2,4] L1 le1 pe1");
        harness.reassign("foo-1", Some(&[1, 2, 3, 0]));
        assert_eq!(harness.partition("foo-1"), "R[1,2,3,0] I[0,1,2] L0 le0 pe1");
        harness.reassign("bar-0", Some(&[1, 2, 3, 4, 0]));
        assert_eq!(harness.partition("bar-0"), "R[1,2,3,4,0] I[4,2] L4 ad[0,1] le0 pe1");
        harness.reassign("bar-0", None);
        assert_eq!(harness.partition("bar-0"), "R[2,3,4] I[4,2] L4 le1 pe2");
    }

    #[test]
    fn a_second_reassignment_removes_what_the_first_was_adding() {
        // As Kafka's testReassignPartitionsHandlesNewReassignmentThatRemovesPreviouslyAddingReplicas.
        let mut harness = cluster(&[0, 1, 2, 3, 4, 5], &[&[0, 1]]);
        harness.reassign("foo-0", Some(&[2, 3]));
        assert_eq!(harness.partition("foo-0"), "R[2,3,0,1] I[0,1] L0 rm[0,1] ad[2,3] le0 pe1");
        harness.alter("foo-0", &[0, 1, 2]);
        harness.elect(ElectionType::Preferred, Some(&["foo-0"]));
        assert_eq!(harness.state("foo-0"), "I[0,1,2] L2 rm[0,1] ad[2,3]");
        harness.reassign("foo-0", Some(&[4, 5]));
        let after = "R[4,5,0,1,2,3] I[0,1,2] L2 rm[0,1,2,3] ad[4,5] le1 pe4";
        assert_eq!(harness.partition("foo-0"), after);
    }

    #[test]
    fn a_changed_replication_factor_can_be_forbidden() {
        // As Kafka's testAlterPartitionDisallowReplicationFactorChange.
        let targets: [(&[i32], &str); 3] = [
            (&[1, 2, 3], "NONE"),
            (&[0, 1], "INVALID_REPLICATION_FACTOR The replication factor is changed from 3 to 2"),
            (&[0, 1, 2, 3], "INVALID_REPLICATION_FACTOR The replication factor is changed from 3 to 4"),
        ];
        // The last argument of `reassign_as` is `allow_replication_factor_change`.
        for (target, expected) in targets {
            let mut harness = cluster(&[0, 1, 2, 3], &[&[0, 1, 2]]);
            assert_eq!(harness.reassign_as("foo-0", Some(target), false), expected);
            if expected == "NONE" {
                assert_eq!(harness.reassign_as("foo-0", Some(&[0, 1, 2]), false), "NONE", "counted on its way");
                assert_eq!(harness.reassign_as("foo-0", None, false), "NONE", "a cancel is never blocked");
            }
        }
    }

    #[test]
    fn a_target_may_be_fenced_but_not_unknown() {
        let mut harness = cluster(&[1], &[&[1]]);
        harness.register(2, None);
        let unknown = "INVALID_REPLICA_ASSIGNMENT The manual partition assignment includes broker 3, but no such broker is \
                       registered.";
        assert_eq!(harness.reassign("foo-0", Some(&[1, 3])), unknown);
        assert_eq!(harness.reassign("foo-0", Some(&[1, 2])), "NONE");
    }

    #[test]
    fn a_cancel_with_only_added_replicas_in_sync_needs_unclean_elections() {
        let mut harness = cluster(&[1, 2], &[&[1]]);
        harness.reassign("foo-0", Some(&[2, 1]));
        let stuck = PartitionChange {
            isr: Some(vec![BrokerId(2)]),
            adding_replicas: Some(vec![BrokerId(2)]),
            leader: Some(Some(BrokerId(2))),
            ..Default::default()
        };
        let id = harness.partition_id("foo-0");
        harness.write(vec![MetadataRecord::PartitionChange { partition: id, change: stuck }]);
        let refused = "INVALID_REPLICA_ASSIGNMENT Unable to revert partition assignment for foo:0 because it would require \
                       an unclean leader election.";
        assert_eq!(harness.reassign("foo-0", None), refused);
        harness.set("foo", "unclean.leader.election.enable", Some("true"));
        assert_eq!(harness.reassign("foo-0", None), "NONE");
        assert_eq!(harness.state("foo-0"), "I[1] L1");
    }

    #[test]
    fn a_reassignment_goes_record_by_record_as_in_a_real_cluster() {
        // As on a real cluster, in the story a_partition_is_reassigned_away_from_its_leader.
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1, 2, 3, 4]);
        harness.create("t", &[&[1, 2, 3]], &[]);
        let end = harness.end();
        harness.reassign("t-0", Some(&[4, 2, 3]));
        harness.propose(1, harness.proposal("t-0", &[1, 2, 3, 4]));
        let records = [
            "t-0 {replicas [4,2,3,1] removing [1] adding [4]}",
            "t-0 {isr [2,3,4] leader [4] replicas [4,2,3] removing [] adding []}",
        ];
        assert_eq!(harness.records_from(end), records);
        assert_eq!(harness.partition("t-0"), "R[4,2,3] I[2,3,4] L4 le1 pe2");
    }
}
