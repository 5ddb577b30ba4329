//! CreateTopics: names, settings and assignments are checked, and each partition gets its first leader and ISR.
//!
//! A new partition's ISR is its active replicas, and the first of them leads, which need not be the preferred one. A
//! replica that is fenced at that time is in neither the ISR nor the ELR. Not modelled: policies, quotas,
//! `validateOnly`, and what the message cannot express (an assignment together with numbers, gaps in partition ids).
//!
//! Source: ReplicationControlManager.createTopics, createTopic, validateManualPartitionAssignment; Topic.validate.

use super::config_control::add_clear_elr_records;
use super::placement::{UsableBroker, place};
use super::{Batch, Controller, ControllerContext};
use crate::base::config::ConfigResource;
use crate::base::config::ControllerConfig;
use crate::base::config_errors::validate_compaction_lags;
use crate::base::config_errors::{validate_topic_config, validate_topic_name};
use crate::base::coordinator::{INERT_TOPIC_SETTING, OFFSETS_TOPIC, TRANSACTION_STATE_TOPIC};
use crate::base::epoch::{LeaderEpoch, PartitionEpoch};
use crate::base::error_code::ErrorCode;
use crate::base::id::{BrokerId, TopicId, TopicPartition};
use crate::base::sort::sort;
use crate::base::version::KafkaVersion;
use crate::log::metadata_record::{LeaderRecoveryState, MetadataRecord, PartitionRegistration};
use crate::message::admin::{CreatableTopic, CreateTopicsRequest, CreateTopicsResponse, CreatedTopic, Placement};
use crate::quorum::image::MetadataImage;

/// Most partitions one request may ask for. Source: ReplicationControlManager.MAX_PARTITIONS_PER_BATCH.
const MAX_PARTITIONS_PER_BATCH: i64 = 10_000;

pub(super) type ApiError = (ErrorCode, String);

impl Controller {
    /// Each topic succeeds or fails independently. The records of those that succeed form one batch.
    pub(super) fn create_topics(
        &mut self,
        request: &CreateTopicsRequest,
        context: &mut ControllerContext<'_>,
    ) -> CreateTopicsResponse {
        let has_too_many_partitions = total_partitions(request, context.config) > MAX_PARTITIONS_PER_BATCH;
        let mut records = Vec::new();
        let mut next_topic = self.next_topic;
        let mut created = Vec::new();
        for topic in &request.topics {
            let is_duplicate = request.topics.iter().filter(|other| other.name == topic.name).count() > 1;
            let result = if has_too_many_partitions {
                let text = "Excessively large number of partitions per request.";
                Err((ErrorCode::PolicyViolation, text.into()))
            } else if is_duplicate {
                Err((ErrorCode::InvalidRequest, "Duplicate topic name.".into()))
            } else if &*topic.name == "__cluster_metadata" {
                Err(match context.config.version.explains_reserved_topic() {
                    true => {
                        (ErrorCode::InvalidRequest, format!("Creation of internal topic {} is prohibited.", topic.name))
                    }
                    false => (ErrorCode::TopicAuthorizationFailed, "Authorization failed.".into()),
                })
            } else {
                self.create_topic(next_topic, topic, context.config)
            };
            created.push(topic_result(topic, next_topic, result.as_ref().err()));
            if let Ok(of_topic) = result {
                records.extend(of_topic);
                next_topic = TopicId(next_topic.0 + 1);
            }
        }
        self.write(Batch::of(records), context);
        CreateTopicsResponse { topics: created }
    }

    fn create_topic(
        &mut self,
        id: TopicId,
        topic: &CreatableTopic,
        config: &ControllerConfig,
    ) -> Result<Vec<MetadataRecord>, ApiError> {
        validate_name(&self.image, &topic.name)?;
        let is_internal = [OFFSETS_TOPIC, TRANSACTION_STATE_TOPIC].contains(&&*topic.name);
        let is_inert = |name: &str| is_internal && name == INERT_TOPIC_SETTING;
        for (name, value) in topic.configs.iter().filter(|(name, _)| !is_inert(name)) {
            validate_topic_config(config.version, name, value).map_err(|text| (ErrorCode::InvalidConfig, text))?;
        }
        validate_compaction_lags(&mut topic.configs.iter().map(|(name, value)| (&**name, &**value)))
            .map_err(|text| (ErrorCode::InvalidConfig, text))?;
        let partitions = match &topic.placement {
            Placement::Assignment(assignment) if !assignment.is_empty() => {
                assigned_partitions(&self.image, assignment, 0, assignment[0].len())?
            }
            // As on the wire, an empty assignment means automatic placement; -1 selects the defaults.
            Placement::Assignment(_) => self.placed_partitions(-1, -1, config)?,
            Placement::Automatic { partitions, replication_factor } => {
                self.placed_partitions(*partitions, *replication_factor, config)?
            }
        };
        let mut records = vec![MetadataRecord::Topic { topic: id, name: topic.name.clone() }];
        for (name, value) in &topic.configs {
            let resource = ConfigResource::Topic(topic.name.clone());
            records.push(MetadataRecord::Config { resource, name: name.clone(), value: Some(value.clone()) });
        }
        add_clear_elr_records(&self.image, &mut records);
        add_partition_records(&mut records, id, 0, partitions);
        Ok(records)
    }

    /// Like `placed`, for a new topic: validates the two numbers, where -1 stands for the configured default.
    fn placed_partitions(
        &mut self,
        partitions: i32,
        replication_factor: i32,
        config: &ControllerConfig,
    ) -> Result<Vec<PartitionRegistration>, ApiError> {
        if replication_factor == 0 || replication_factor < -1 {
            let text = "Replication factor must be larger than 0, or -1 to use the default value.";
            return Err((ErrorCode::InvalidReplicationFactor, text.into()));
        }
        if partitions == 0 || partitions < -1 {
            let text = "Number of partitions was set to an invalid non-positive value.";
            return Err((ErrorCode::InvalidPartitions, text.into()));
        }
        let or_default = |n: i32, default: i32| if n == -1 { default } else { n };
        let partitions = or_default(partitions, config.num_partitions);
        let replication_factor = or_default(replication_factor, config.default_replication_factor);
        let unable = |text: String| unable_to_replicate(replication_factor, &text);
        self.placed(config.version, partitions, replication_factor, &unable)
    }

    /// Places new partitions automatically. `format_error` formats the placer's errors.
    pub(super) fn placed(
        &mut self,
        version: KafkaVersion,
        partitions: i32,
        replication_factor: i32,
        format_error: &dyn Fn(String) -> String,
    ) -> Result<Vec<PartitionRegistration>, ApiError> {
        let to_api_error = |text: String| (ErrorCode::InvalidReplicationFactor, format_error(text));
        let usable = self.usable_brokers();
        let mut draw = |bound| self.placement_draws.next_int(bound);
        let placed = place(version, partitions, replication_factor, &usable, &mut draw).map_err(to_api_error)?;
        let mut registrations = Vec::new();
        for replicas in placed {
            let Some(registration) = initial_registration(&self.image, replicas) else {
                // Kafka uses this wording for both CreateTopics and CreatePartitions.
                let text = "All brokers are currently fenced or in controlled shutdown.";
                return Err((ErrorCode::InvalidReplicationFactor, unable_to_replicate(replication_factor, text)));
            };
            registrations.push(registration);
        }
        Ok(registrations)
    }

    /// The registered brokers that are not shutting down, fenced or not. Source: BrokerHeartbeatManager.usableBrokers.
    fn usable_brokers(&self) -> Vec<UsableBroker> {
        let mut usable = Vec::new();
        for (&id, state) in &self.heartbeats {
            if let Some(registration) = self.image.brokers.get(&id)
                && !state.is_shutting_down()
            {
                usable.push(UsableBroker { id, rack: registration.rack.clone(), fenced: registration.fenced });
            }
        }
        usable
    }
}

/// Adds a record for each new partition, numbered from `first`.
pub(super) fn add_partition_records(
    records: &mut Vec<MetadataRecord>,
    topic: TopicId,
    first: i32,
    partitions: Vec<PartitionRegistration>,
) {
    for (number, registration) in (first..).zip(partitions) {
        records.push(MetadataRecord::Partition { partition: TopicPartition::new(topic, number), registration });
    }
}

fn unable_to_replicate(replication_factor: i32, why: &str) -> String {
    format!("Unable to replicate the partition {replication_factor} time(s): {why}")
}

/// The error for an assignment without an active broker.
fn no_active_replica(partition: i32) -> String {
    format!(
        "All brokers specified in the manual partition assignment for partition {partition} are fenced or in controlled \
         shutdown."
    )
}

fn total_partitions(request: &CreateTopicsRequest, config: &ControllerConfig) -> i64 {
    let of_topic = |topic: &CreatableTopic| match &topic.placement {
        Placement::Assignment(assignment) if !assignment.is_empty() => assignment.len() as i64,
        Placement::Automatic { partitions, .. } if *partitions > 0 => i64::from(*partitions),
        Placement::Assignment(_) | Placement::Automatic { .. } => i64::from(config.num_partitions),
    };
    request.topics.iter().map(of_topic).sum()
}

fn topic_result(topic: &CreatableTopic, id: TopicId, error: Option<&ApiError>) -> CreatedTopic {
    CreatedTopic {
        name: topic.name.clone(),
        error: error.map_or(ErrorCode::None, |(code, _)| *code),
        message: error.map(|(_, text)| text.clone()),
        id: error.is_none().then_some(id),
    }
}

/// Source: Topic.validate, ReplicationControlManager.validateNewTopicNames.
fn validate_name(image: &MetadataImage, name: &str) -> Result<(), ApiError> {
    validate_topic_name(name).map_err(|text| (ErrorCode::InvalidTopicException, text))?;
    if image.topic_ids.contains_key(name) {
        let text = format!("Topic '{name}' already exists.");
        return Err((ErrorCode::TopicAlreadyExists, text));
    }
    // Names that differ only in `.` and `_` collide, because metric names write both as `_`.
    let unified = |name: &str| name.replace('.', "_");
    match image.topic_ids.keys().find(|existing| unified(existing) == unified(name)) {
        Some(existing) => {
            let text = format!("Topic '{name}' collides with existing topic: {existing}");
            Err((ErrorCode::InvalidTopicException, text))
        }
        None => Ok(()),
    }
}

/// Validates a manual assignment of new partitions, numbered from `first`, and returns their initial state.
/// Source: ReplicationControlManager.createTopic, createPartitions, validateManualPartitionAssignment.
pub(super) fn assigned_partitions(
    image: &MetadataImage,
    assignment: &[Vec<BrokerId>],
    first: i32,
    replication_factor: usize,
) -> Result<Vec<PartitionRegistration>, ApiError> {
    let invalid = |text: String| (ErrorCode::InvalidReplicaAssignment, text);
    let mut partitions = Vec::new();
    for (number, replicas) in (first..).zip(assignment) {
        validate_assignment(image, replicas, replication_factor).map_err(invalid)?;
        let registration =
            initial_registration(image, replicas.clone()).ok_or_else(|| invalid(no_active_replica(number)))?;
        partitions.push(registration);
    }
    Ok(partitions)
}

/// Checks one partition's replica list, which must have `expected` brokers. They are checked in ascending order of id.
/// Source: ReplicationControlManager.validateManualPartitionAssignment.
pub(super) fn validate_assignment(image: &MetadataImage, replicas: &[BrokerId], expected: usize) -> Result<(), String> {
    if replicas.is_empty() {
        return Err("The manual partition assignment includes an empty replica list.".into());
    }
    let mut sorted = replicas.to_vec();
    sort(&mut sorted);
    for (index, id) in sorted.iter().enumerate() {
        let number = id.0;
        if !image.brokers.contains_key(id) {
            return Err(format!(
                "The manual partition assignment includes broker {number}, but no such broker is registered."
            ));
        }
        if sorted.get(index + 1) == Some(id) {
            return Err(format!("The manual partition assignment includes the broker {number} more than once."));
        }
    }
    if replicas.len() != expected {
        return Err(format!(
            "The manual partition assignment includes a partition with {} replica(s), but this is not consistent with \
             previous partitions, which have {expected} replica(s).",
            replicas.len()
        ));
    }
    Ok(())
}

/// The first state of a partition, unless none of its replicas is active.
/// Source: ReplicationControlManager.buildPartitionRegistration.
fn initial_registration(image: &MetadataImage, replicas: Vec<BrokerId>) -> Option<PartitionRegistration> {
    let isr: Vec<BrokerId> = replicas.iter().copied().filter(|id| image.is_active(*id)).collect();
    let leader = *isr.first()?;
    Some(PartitionRegistration {
        in_lost_directory: Vec::new(),
        replicas,
        removing_replicas: Vec::new(),
        adding_replicas: Vec::new(),
        isr,
        elr: Vec::new(),
        last_known_elr: Vec::new(),
        leader: Some(leader),
        leader_epoch: LeaderEpoch::ZERO,
        partition_epoch: PartitionEpoch(0),
        leader_recovery_state: LeaderRecoveryState::Recovered,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::controller::harness::{ControllerHarness, Wants, ids};

    fn automatic(partitions: i32, replication_factor: i32) -> Placement {
        Placement::Automatic { partitions, replication_factor }
    }

    #[track_caller]
    fn assert_rejected(
        harness: &mut ControllerHarness,
        name: &str,
        placement: Placement,
        error: ErrorCode,
        text: &str,
    ) {
        let end = harness.end();
        assert_eq!(harness.create_as(name, placement, &[]), (error, Some(text.into())));
        assert_eq!(harness.end(), end);
    }

    #[test]
    fn a_topic_needs_brokers() {
        let mut harness = ControllerHarness::new(&[("default.replication.factor", "3")]);
        let text = "Unable to replicate the partition 3 time(s): All brokers are currently fenced, or have all their log \
                    directories cordoned.";
        // As Kafka's testCreateTopics.
        assert_rejected(&mut harness, "foo", automatic(-1, -1), ErrorCode::InvalidReplicationFactor, text);
        // A shutting-down broker is hidden from the placer.
        harness.join(&[0]);
        harness.register(1, None);
        harness.create("other", &[&[0]], &[]);
        harness.heartbeat(0, Wants { fence: false, shut_down: true });
        assert_rejected(&mut harness, "foo", automatic(-1, -1), ErrorCode::InvalidReplicationFactor, text);
    }

    #[test]
    fn a_placement_without_an_active_broker_is_rejected() {
        // After a restart of the controller, the registration says "controlled shutdown", but the heartbeat state,
        // by which brokers are hidden from the placer, does not.
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[0]);
        harness.register(1, None);
        harness.register(2, None);
        harness.create("other", &[&[0]], &[]);
        harness.heartbeat(0, Wants { fence: false, shut_down: true });
        harness.restart_controller();
        let text = "Unable to replicate the partition 3 time(s): All brokers are currently fenced or in controlled \
                    shutdown.";
        assert_rejected(&mut harness, "foo", automatic(1, 3), ErrorCode::InvalidReplicationFactor, text);
    }

    #[test]
    fn the_first_active_replica_leads_and_the_others_start_outside_the_isr() {
        // As Kafka's testCreateTopicsISRInvariants.
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[0, 1]);
        harness.register(2, None);
        harness.create("other", &[&[1]], &[]);
        harness.heartbeat(1, Wants { fence: false, shut_down: true });
        harness.create("foo", &[&[1, 0, 2]], &[("min.insync.replicas", "2")]);
        assert_eq!(harness.partition("foo-0"), "R[1,0,2] I[0] L0 le0 pe0");
    }

    #[test]
    fn an_assignment_is_checked_from_the_lowest_broker_up() {
        // As Kafka's testValidateBadManualPartitionAssignments.
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[0, 1, 2]);
        harness.register(5, None);
        harness.register(6, None);
        let cases: [(&[&[i32]], &str); 6] = [
            (&[&[]], "The manual partition assignment includes an empty replica list."),
            (&[&[1, 3]], "The manual partition assignment includes broker 3, but no such broker is registered."),
            (&[&[1, 2, 1]], "The manual partition assignment includes the broker 1 more than once."),
            (&[&[9, 1, 1]], "The manual partition assignment includes the broker 1 more than once."),
            (
                &[&[0, 1], &[2]],
                "The manual partition assignment includes a partition with 1 replica(s), but this is not consistent with \
                 previous partitions, which have 2 replica(s).",
            ),
            (
                &[&[0, 1], &[5, 6]],
                "All brokers specified in the manual partition assignment for partition 1 are fenced or in controlled \
                 shutdown.",
            ),
        ];
        for (assignment, text) in cases {
            let placement = Placement::Assignment(assignment.iter().map(|replicas| ids(replicas)).collect());
            assert_rejected(&mut harness, "foo", placement, ErrorCode::InvalidReplicaAssignment, text);
        }
    }

    #[test]
    fn numbers_and_names_are_checked() {
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[0, 1, 2]);
        harness.create("a.b", &[&[0]], &[]);
        let factor = "Replication factor must be larger than 0, or -1 to use the default value.";
        let number = "Number of partitions was set to an invalid non-positive value.";
        let many = "Excessively large number of partitions per request.";
        let cases = [
            ("foo", automatic(1, 0), ErrorCode::InvalidReplicationFactor, factor),
            ("foo", automatic(0, 1), ErrorCode::InvalidPartitions, number),
            ("foo", automatic(10_001, 1), ErrorCode::PolicyViolation, many),
            ("a.b", automatic(1, 1), ErrorCode::TopicAlreadyExists, "Topic 'a.b' already exists."),
            ("a_b", automatic(1, 1), ErrorCode::InvalidTopicException, "Topic 'a_b' collides with existing topic: a.b"),
            (
                "",
                automatic(1, 1),
                ErrorCode::InvalidTopicException,
                "Topic name is invalid: the empty string is not allowed",
            ),
            (
                "a/b",
                automatic(1, 1),
                ErrorCode::InvalidTopicException,
                "Topic name is invalid: 'a/b' contains one or more characters other than ASCII alphanumerics, '.', '_' and \
                 '-'",
            ),
        ];
        for (name, placement, error, text) in cases {
            assert_rejected(&mut harness, name, placement, error, text);
        }
    }

    #[test]
    fn records_come_in_the_order_of_a_real_cluster() {
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1, 2]);
        let end = harness.end();
        harness.create("t", &[&[1, 2], &[2, 1]], &[("min.insync.replicas", "2"), ("max.message.bytes", "100")]);
        let records = [
            "topic t",
            "config t min.insync.replicas=2",
            "config t max.message.bytes=100",
            "clear-elr t",
            "t-0 R[1,2] I[1,2] L1 le0 pe0",
            "t-1 R[2,1] I[2,1] L2 le0 pe0",
        ];
        assert_eq!(harness.records_from(end), records);
    }

    #[test]
    fn automatic_placement_spreads_a_topic() {
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1, 2, 3]);
        assert_eq!(harness.create_as("t", automatic(3, 2), &[]), (ErrorCode::None, None));
        let leaders: crate::base::set::Set<_> =
            harness.controller.image().partitions.values().map(|p| p.leader).collect();
        assert_eq!(leaders.len(), 3);
    }
}
