//! IncrementalAlterConfigs: settings of a topic or a broker, and cluster-wide defaults.
//!
//! Values are validated before they are written, so readers of the metadata log can rely on them. While ELR is on,
//! every change of `min.insync.replicas` empties the ELR it concerns, because the members entered it under the old
//! value.
//!
//! Differs: defaults for topics are stored under the names of the topic settings (`max.message.bytes` for Kafka's
//! `message.max.bytes`, and so on). A single broker can have only those of `TopicConfig::PER_BROKER`.
//!
//! Source: ConfigurationControlManager.incrementalAlterConfigs, createClearElrRecordsAsNeeded,
//! ControllerConfigurationValidator.

use std::sync::Arc;

use super::bootstrap::MIN_INSYNC_REPLICAS;
use super::{Batch, Controller, ControllerContext};
use crate::base::config::ConfigResource;
use crate::base::config_errors::validate_compaction_lags;
use crate::base::config_errors::{validate_broker_config, validate_topic_config, validate_topic_name};
use crate::base::error_code::ErrorCode;
use crate::base::version::KafkaVersion;
use crate::log::metadata_record::MetadataRecord;
use crate::message::admin::{AlterConfigsRequest, AlterConfigsResponse};
use crate::quorum::image::MetadataImage;

impl Controller {
    pub(super) fn alter_configs(
        &mut self,
        request: &AlterConfigsRequest,
        context: &mut ControllerContext<'_>,
    ) -> AlterConfigsResponse {
        match config_records(&self.image, context.config.version, &request.resource, &request.configs) {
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
    version: KafkaVersion,
    resource: &ConfigResource,
    configs: &[(Arc<str>, Option<Arc<str>>)],
) -> Result<Vec<MetadataRecord>, (ErrorCode, String)> {
    if let ConfigResource::Topic(name) = resource {
        validate_topic_name(name).map_err(|text| (ErrorCode::InvalidTopicException, text))?;
    }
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
                    validate_topic_config(version, name, value).map_err(|text| (ErrorCode::InvalidConfig, text))?
                }
                // In Kafka the broker that receives the request validates these, with its own error code.
                // Source: DynamicBrokerConfig.validateConfigs; observed on 4.3.1.
                _ => validate_broker_config(version, name, value).map_err(|text| (ErrorCode::InvalidRequest, text))?,
            }
        }
    }
    if matches!(resource, ConfigResource::Topic(_)) {
        let kept =
            image.settings_of(resource.clone()).filter(|(name, _)| configs.iter().all(|(other, _)| **other != **name));
        let given = configs.iter().filter_map(|(name, value)| Some((&**name, value.as_deref()?)));
        validate_compaction_lags(&mut kept.chain(given)).map_err(|text| (ErrorCode::InvalidConfig, text))?;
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
