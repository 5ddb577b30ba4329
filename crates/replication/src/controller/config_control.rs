//! IncrementalAlterConfigs: settings of a topic or a broker, and cluster-wide defaults.
//!
//! Values are validated before they are written, so readers of the metadata log can rely on them. While ELR is on,
//! every change of `min.insync.replicas` empties the ELR it concerns, because the members entered it under the old
//! value.
//!
//! Differs: cluster-wide defaults are stored under the names of the topic settings (`max.message.bytes` for Kafka's
//! `message.max.bytes`, and so on). The only dynamic settings of a single broker are its throttle rates.
//!
//! Source: ConfigurationControlManager.incrementalAlterConfigs, createClearElrRecordsAsNeeded,
//! ControllerConfigurationValidator.

use std::sync::Arc;

use super::bootstrap::MIN_INSYNC_REPLICAS;
use super::{Batch, Controller, ControllerContext};
use crate::base::config::ConfigResource;
use crate::base::config::{ConfigError, DynamicBrokerConfig, Kind, TopicConfig, broker_setting_name};
use crate::base::error_code::ErrorCode;
use crate::log::metadata_record::MetadataRecord;
use crate::message::admin::{AlterConfigsRequest, AlterConfigsResponse};
use crate::quorum::image::MetadataImage;

impl Controller {
    pub(super) fn alter_configs(
        &mut self,
        request: &AlterConfigsRequest,
        context: &mut ControllerContext<'_>,
    ) -> AlterConfigsResponse {
        match config_records(&self.image, &request.resource, &request.configs) {
            Ok(records) => {
                self.write(Batch::of(records), context);
                AlterConfigsResponse { error: ErrorCode::None, message: None }
            }
            Err((error, message)) => AlterConfigsResponse { error, message: Some(message) },
        }
    }
}

/// Validates the settings and returns the records to write. A value of `None` removes its setting.
fn config_records(
    image: &MetadataImage,
    resource: &ConfigResource,
    configs: &[(Arc<str>, Option<Arc<str>>)],
) -> Result<Vec<MetadataRecord>, (ErrorCode, String)> {
    for (name, value) in configs {
        if image.elr_enabled()
            && *resource == ConfigResource::Cluster
            && &**name == MIN_INSYNC_REPLICAS
            && value.is_none()
        {
            let text = "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.";
            return Err((ErrorCode::InvalidConfig, text.into()));
        }
        if let Some(value) = value {
            match resource {
                ConfigResource::Topic(_) => {
                    validate_topic_config(name, value).map_err(|text| (ErrorCode::InvalidConfig, text))?
                }
                // In Kafka the broker that receives the request validates these, with its own error code.
                // Source: DynamicBrokerConfig.validateConfigs; observed on 4.3.1.
                _ => validate_broker_config(resource, name, value).map_err(|text| (ErrorCode::InvalidRequest, text))?,
            }
        }
    }
    if let ConfigResource::Broker(broker) = resource
        && !image.brokers.contains_key(broker)
    {
        return Err((ErrorCode::BrokerIdNotRegistered, format!("No node with id {} found.", broker.0)));
    }
    if let ConfigResource::Topic(name) = resource
        && !image.topic_ids.contains_key(name)
    {
        let text = format!("The topic '{name}' does not exist.");
        return Err((ErrorCode::UnknownTopicOrPartition, text));
    }
    let mut records = Vec::new();
    for (name, value) in configs {
        // A topic's setting is written only if it changes; any other always, so a cluster-wide one always empties the
        // ELRs.
        if !matches!(resource, ConfigResource::Topic(_))
            || image.configs.get(&(resource.clone(), name.clone())) != value.as_ref()
        {
            records.push(MetadataRecord::Config {
                resource: resource.clone(),
                name: name.clone(),
                value: value.clone(),
            });
        }
    }
    add_clear_elr_records(image, &mut records);
    Ok(records)
}

/// Adds one `ClearElr` per `min.insync.replicas` among these records, while ELR is on. One without a topic clears all.
/// Source: ConfigurationControlManager.createClearElrRecordsAsNeeded; KIP-966.
pub(super) fn add_clear_elr_records(image: &MetadataImage, records: &mut Vec<MetadataRecord>) {
    if !image.elr_enabled() {
        return;
    }
    for index in 0..records.len() {
        if let MetadataRecord::Config { resource, name, .. } = &records[index]
            && &**name == MIN_INSYNC_REPLICAS
        {
            let topic = match resource {
                ConfigResource::Topic(topic) => Some(topic.clone()),
                ConfigResource::Cluster | ConfigResource::Broker(_) => None,
            };
            records.push(MetadataRecord::ClearElr { topic });
        }
    }
}

/// Kafka's error for an unknown setting or an invalid value. Source: LogConfig.validate, ConfigDef.parseType,
/// ConfigDef.Range.
pub(super) fn validate_topic_config(name: &str, value: &str) -> Result<(), String> {
    describe_error(TopicConfig::default().set(name, value), name, value)
}

fn validate_broker_config(resource: &ConfigResource, name: &str, value: &str) -> Result<(), String> {
    match DynamicBrokerConfig::default().set(name, value) {
        Err(ConfigError::UnknownName { .. }) if *resource == ConfigResource::Cluster => {
            validate_topic_config(name, value).map_err(|text| text.replace(name, broker_setting_name(name)))
        }
        Err(ConfigError::UnknownName { .. }) => Err(format!("Cannot update these configs dynamically: [{name}]")),
        result => describe_error(result, name, value),
    }
}

/// Turns the result of setting `name` to `value` into Kafka's error text.
fn describe_error(result: Result<(), ConfigError>, name: &str, value: &str) -> Result<(), String> {
    let text = match result {
        Ok(()) => return Ok(()),
        Err(ConfigError::UnknownName { .. }) => return Err(format!("Unknown topic config name: {name}")),
        Err(ConfigError::NotOfKind { kind: Kind::Int { least, most } | Kind::Millis { least, most } }) => {
            let ty = if most > i64::from(i32::MAX) { "LONG" } else { "INT" };
            match value.trim().parse::<i64>() {
                Ok(number) if number < least => format!("Value must be at least {least}"),
                _ => format!("Not a number of type {ty}"),
            }
        }
        Err(ConfigError::NotOfKind { kind: Kind::Replicas }) => {
            return Err(format!(
                "Invalid value [{}] for configuration {name}: {name} must be the literal '*' or a list of replicas in the \
                 following format: [partitionId]:[brokerId],[partitionId]:[brokerId],...",
                value.replace(',', ", ")
            ));
        }
        Err(ConfigError::NotOfKind { .. }) => "Expected value to be either true or false".into(),
    };
    Err(format!("Invalid value {value} for configuration {name}: {text}"))
}

#[cfg(test)]
mod tests {
    // Partition notation: R replicas, I ISR, L leader (L- none), E ELR, K last known leader, rm/ad being removed/added,
    // rec recovering, le/pe leader/partition epoch. `harness.end()` is the end offset of the metadata log.
    use super::*;
    use crate::base::id::{BrokerId, TopicPartition};
    use crate::base::rule::Rules;
    use crate::controller::fencing::change_rules;
    use crate::controller::harness::ControllerHarness;

    /// Topics foo and bar, each with partitions on [1,2,4] and [1,3,4]; 4 and then 1 are fenced.
    /// The cluster-wide min ISR is 2 (`harness.set` takes "" for the cluster).
    fn with_1_in_every_elr() -> ControllerHarness {
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1, 2, 3, 4]);
        harness.set("", MIN_INSYNC_REPLICAS, Some("2"));
        harness.create("foo", &[&[1, 2, 4], &[1, 3, 4]], &[]);
        harness.create("bar", &[&[1, 2, 4], &[1, 3, 4]], &[]);
        harness.fence(4);
        harness.fence(1);
        assert_eq!(harness.partition("foo-0"), "R[1,2,4] I[2] L2 E[1] le1 pe2");
        assert_eq!(elr_sizes(&harness), [1; 4]);
        harness
    }

    fn elr_sizes(harness: &ControllerHarness) -> [usize; 4] {
        ["foo-0", "foo-1", "bar-0", "bar-1"]
            .map(|name| harness.controller.image().partitions[&harness.partition_id(name)].elr.len())
    }

    #[test]
    fn a_changed_min_isr_empties_the_elr_it_concerns() {
        // As on a real cluster, in the story min_isr_above_the_replication_factor_is_capped.
        let mut harness = with_1_in_every_elr();
        let end = harness.end();
        assert_eq!(harness.set("foo", MIN_INSYNC_REPLICAS, Some("1")), (ErrorCode::None, None));
        assert_eq!(harness.records_from(end), ["config foo min.insync.replicas=1", "clear-elr foo"]);
        assert_eq!(elr_sizes(&harness), [0, 0, 1, 1]);
        assert_eq!(harness.partition("foo-0"), "R[1,2,4] I[2] L2 le1 pe3");
        let mut harness = with_1_in_every_elr();
        let end = harness.end();
        harness.set("", MIN_INSYNC_REPLICAS, Some("2"));
        assert_eq!(harness.records_from(end), ["config cluster min.insync.replicas=2", "clear-elr *"]);
        assert_eq!(elr_sizes(&harness), [0; 4]);
    }

    #[test]
    fn a_partition_without_elr_is_not_touched() {
        // As Kafka's testElrsRemovedShouldNotBumpPartitionEpochIfNoChange.
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1]);
        harness.create("t", &[&[1]], &[]);
        harness.set("", MIN_INSYNC_REPLICAS, Some("1"));
        assert_eq!(harness.partition("t-0"), "R[1] I[1] L1 le0 pe0");
    }

    #[test]
    fn without_elr_there_is_nothing_to_clear() {
        let mut harness = ControllerHarness::without_elr();
        harness.join(&[1]);
        harness.create("t", &[&[1]], &[("min.insync.replicas", "2")]);
        let end = harness.end();
        harness.set("t", MIN_INSYNC_REPLICAS, Some("1"));
        harness.set("", MIN_INSYNC_REPLICAS, None);
        let records = ["config t min.insync.replicas=1", "config cluster min.insync.replicas=-"];
        assert_eq!(harness.records_from(end), records);
    }

    #[test]
    fn the_effective_min_isr_is_no_larger_than_the_assignment_of_partition_0() {
        // As Kafka's testEligibleLeaderReplicas_EffectiveMinIsr.
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1, 2, 3]);
        harness.create("t", &[&[1, 2, 3], &[1, 2, 3]], &[("min.insync.replicas", "5")]);
        let topic = harness.partition_id("t-1").topic;
        let rules = Rules::default();
        assert_eq!(change_rules(harness.controller.image(), &rules, topic).min_insync_replicas, 3);
        assert_eq!(harness.controller.image().effective_min_insync_replicas(TopicPartition::new(topic, 1)), 3);
    }

    #[test]
    fn invalid_settings_fail_with_kafkas_messages() {
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1]);
        harness.create("t", &[&[1]], &[]);
        let end = harness.end();
        let cases = [
            (
                "t",
                "min.insync.replicas",
                Some("0"),
                "Invalid value 0 for configuration min.insync.replicas: Value must be at least 1",
            ),
            (
                "t",
                "min.insync.replicas",
                Some("x"),
                "Invalid value x for configuration min.insync.replicas: Not a number of type INT",
            ),
            (
                "t",
                "flush.messages",
                Some("x"),
                "Invalid value x for configuration flush.messages: Not a number of type LONG",
            ),
            (
                "t",
                "unclean.leader.election.enable",
                Some("maybe"),
                "Invalid value maybe for configuration unclean.leader.election.enable: Expected value to be either true or false",
            ),
            ("t", "min.isr", Some("1"), "Unknown topic config name: min.isr"),
            (
                "",
                "min.insync.replicas",
                None,
                "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.",
            ),
        ];
        for (topic, name, value, text) in cases {
            assert_eq!(harness.set(topic, name, value), (ErrorCode::InvalidConfig, Some(text.into())));
        }
        let answer = harness.set("baz", "min.insync.replicas", Some("1"));
        let text = "The topic 'baz' does not exist.".to_string();
        assert_eq!(answer, (ErrorCode::UnknownTopicOrPartition, Some(text)));
        assert_eq!(harness.end(), end);
    }

    #[test]
    fn a_throttle_rate_needs_a_registered_broker_and_a_number_from_0() {
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1]);
        let set_rate = |broker, rate: &str| {
            let resource = ConfigResource::Broker(BrokerId(broker));
            let configs = [("leader.replication.throttled.rate".into(), Some(rate.into()))];
            let records = config_records(harness.controller.image(), &resource, &configs);
            records.map(|records| records.len())
        };
        let negative = "Invalid value -1 for configuration leader.replication.throttled.rate: Value must be at least 0";
        assert_eq!(set_rate(1, "-1"), Err((ErrorCode::InvalidRequest, negative.into())));
        let unknown = "No node with id 2 found.";
        assert_eq!(set_rate(2, "5"), Err((ErrorCode::BrokerIdNotRegistered, unknown.into())));
        assert_eq!(set_rate(1, "5"), Ok(1));
    }
}
