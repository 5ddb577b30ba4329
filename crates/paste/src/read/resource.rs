//! Strimzi's custom resources in YAML. The settings of a KafkaTopic belong to that topic, and its name may come last.

use super::{Reader, settings, values};
use crate::facts::Form;

/// What has been read so far of one resource.
#[derive(Default)]
pub(super) struct Resource {
    /// It is a KafkaTopic. The settings of any other kind are taken as the brokers'.
    is_topic: bool,
    name: Option<String>,
    partitions: Option<usize>,
    /// The replication factor.
    replicas: Option<usize>,
    settings: Vec<(String, String)>,
}

impl Reader {
    /// Collects a line of the current resource, which begins at `kind: Kafka…`. Returns whether the line was taken.
    pub(super) fn resource_line(&mut self, text: &str) -> bool {
        let text = text.strip_prefix("- ").unwrap_or(text);
        let (key, value) = text.split_once(':').map_or(("", ""), |(key, value)| (key, value.trim()));
        // The keys of a resource begin with a small letter, unlike tool output, log lines and prompts.
        let is_property = text.split(':').next().is_some_and(|start| start.contains('='));
        let is_yaml = !text.starts_with(|c: char| c.is_uppercase() || c.is_numeric() || matches!(c, '[' | '$'))
            && !is_property
            && !super::is_command(text);
        let begins_resource = key == "kind" && value.starts_with("Kafka");
        if begins_resource || !is_yaml || key == "apiVersion" {
            self.end_resource();
        }
        if begins_resource {
            self.end_row();
            self.resource = Some(Resource { is_topic: value == "KafkaTopic", ..Resource::default() });
        }
        // `apiVersion` usually comes just before `kind`, and is taken although no resource has begun.
        let Some(resource) = &mut self.resource else { return key == "apiVersion" };
        match key {
            // The first `name` wins. Only `topicName` overrides it.
            "name" if resource.name.is_some() => {}
            "name" | "topicName" => resource.name = values::name(value).map(String::from),
            "partitions" => resource.partitions = values::number(value),
            "replicas" => resource.replicas = values::number(value),
            _ if resource.is_topic => resource.settings.extend(settings::setting(text)),
            _ => drop(self.settings_line(text)),
        }
        true
    }

    /// Adds the collected KafkaTopic to the facts. It is only the desired state, so values that a tool has printed are
    /// kept.
    pub(super) fn end_resource(&mut self) {
        let Some(Resource { is_topic: true, name: Some(name), partitions, replicas, settings }) = self.resource.take()
        else {
            return;
        };
        self.facts.forms.insert(Form::Settings);
        let topic = self.facts.topic(&name);
        topic.partition_count = topic.partition_count.or(partitions);
        topic.replication_factor = topic.replication_factor.or(replicas);
        for (name, value) in settings {
            topic.settings.entry(name).or_insert(value);
        }
    }
}
