//! Kafka's checks of the topic names and settings that are stored in the metadata log, with Kafka's error messages.
//!
//! Source: ConfigDef.parseType, ConfigDef.Range, LogConfig.validate, DynamicBrokerConfig.validateConfigs,
//! KafkaConfig.validateValues.

use super::cleanup::{CleanupPolicy, billionths};
use super::config::{ConfigError, Kind, TopicConfig, broker_setting_name, check_dynamic_setting};
use super::version::KafkaVersion;

/// Source: Topic.MAX_NAME_LENGTH.
const MAX_NAME_LENGTH: usize = 249;

/// Source: Topic.validate.
pub fn validate_topic_name(name: &str) -> Result<(), String> {
    let legal = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    let fault = match name {
        "" => "the empty string is not allowed".into(),
        "." | ".." => format!("'{name}' is not allowed"),
        _ if name.len() > MAX_NAME_LENGTH => {
            format!("the length of '{name}' is longer than the max allowed length {MAX_NAME_LENGTH}")
        }
        _ if !name.chars().all(legal) => {
            format!("'{name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'")
        }
        _ => return Ok(()),
    };
    Err(format!("Topic name is invalid: {fault}"))
}

/// Checks one setting of a topic.
pub fn validate_topic_config(version: KafkaVersion, name: &str, value: &str) -> Result<(), String> {
    TopicConfig::default().set_in(version, name, value).map_err(|error| message(&error, name, value))
}

/// Checks a topic's own settings against each other. A later value replaces an earlier one of the same name.
/// Source: LogConfig.validateValues.
pub fn validate_compaction_lags(settings: &mut dyn Iterator<Item = (&str, &str)>) -> Result<(), String> {
    let mut config = TopicConfig::default();
    settings.for_each(|(name, value)| drop(config.set(name, value)));
    match (config.min_compaction_lag.0, config.max_compaction_lag.0) {
        (min, max) if min > max => {
            Err(format!("conflict topic config setting min.compaction.lag.ms ({min}) > max.compaction.lag.ms ({max})"))
        }
        _ => Ok(()),
    }
}

/// Checks a dynamic setting of brokers. A default for topics has the name of its topic setting.
pub fn validate_broker_config(version: KafkaVersion, name: &str, value: &str) -> Result<(), String> {
    // These bounds are not part of the settings' definitions, so they have messages of their own.
    let requirement = match (name, value.trim_ascii().parse::<i64>()) {
        ("retention.ms", Ok(0)) => {
            "requirement failed: log.retention.ms must be unlimited (-1) or, greater than or equal to 1"
        }
        ("segment.ms", Ok(..1)) => "requirement failed: log.roll.ms must be greater than or equal to 1",
        ("group.consumer.assignment.interval.ms", Ok(15_001..=0x7fff_ffff)) => {
            "group.consumer.assignment.interval.ms must be less than or equal to group.consumer.max.assignment.interval.ms"
        }
        _ => {
            return check_dynamic_setting(version, name, value)
                .map_err(|error| message(&error, broker_setting_name(name), value));
        }
    };
    Err(requirement.into())
}

/// The message of a ConfigException.
pub fn invalid_value(name: &str, value: &str, problem: &str) -> String {
    format!("Invalid value {value} for configuration {name}: {problem}")
}

fn message(error: &ConfigError, name: &str, value: &str) -> String {
    match *error {
        ConfigError::UnknownName { .. } => format!("Unknown topic config name: {name}"),
        ConfigError::NotOfKind { kind: Kind::Int { least, most } | Kind::Millis { least, most } } => {
            let is_long = most > i64::from(i32::MAX);
            match value.trim_ascii().parse::<i64>() {
                Ok(number) if number < least && (is_long || i32::try_from(number).is_ok()) => {
                    invalid_value(name, &number.to_string(), &format!("Value must be at least {least}"))
                }
                _ if is_long => invalid_value(name, value, "Not a number of type LONG"),
                _ => invalid_value(name, value, "Not a number of type INT"),
            }
        }
        ConfigError::NotOfKind { kind: Kind::Replicas } => {
            let items = Vec::from_iter(value.split(',').map(str::trim_ascii)).join(", ");
            let problem = format!(
                "{name} must be the literal '*' or a list of replicas in the following format: \
                 [partitionId]:[brokerId],[partitionId]:[brokerId],..."
            );
            invalid_value(name, &format!("[{items}]"), &problem)
        }
        ConfigError::NotOfKind { kind: Kind::CleanupPolicy } => {
            let item = CleanupPolicy::from_text(value).err().unwrap_or(value);
            invalid_value(name, item, "String must be one of: compact, delete")
        }
        ConfigError::NotOfKind { kind: Kind::Ratio } => {
            let as_double = if value.contains(['.', 'e', 'E']) { value.into() } else { format!("{value}.0") };
            match billionths(value.trim_ascii()) {
                Some(..0) => invalid_value(name, &as_double, "Value must be at least 0"),
                Some(_) => invalid_value(name, &as_double, "Value must be no more than 1"),
                None => invalid_value(name, value, "Not a number of type DOUBLE"),
            }
        }
        ConfigError::NotOfKind { .. } => invalid_value(name, value, "Expected value to be either true or false"),
    }
}
