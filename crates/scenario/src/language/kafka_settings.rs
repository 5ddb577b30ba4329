//! What a story line does with a setting of Kafka that is not among the engine's settings for its command.
//!
//! If Kafka takes the setting in that place, it is either converted or left out with a remark. Otherwise the line is
//! wrong, and its error says where the setting belongs.

use kafka_settings::{self as settings, Scope, TopicDefault, topic_default, topic_defaults};
use replication::base::config::{TopicConfig, topic_setting_name};
use replication::base::version::{KafkaVersion, VERSION_SETTING};

use super::error::{Code, SourceLocation, StoryError};
use super::registry::COMMANDS;
use super::registry::arguments::setting_error;
use super::spec::{Args, Spec};

/// What the command's settings configure in Kafka.
fn scopes(spec: &Spec) -> &'static [Scope] {
    match spec.name {
        "cluster" | "config process" => &[Scope::Broker],
        // It also takes a default for topics by the name of the topic setting.
        "config cluster" => &[Scope::Dynamic, Scope::Topic],
        "config broker" => &[Scope::Dynamic],
        "topic" | "config topic" | "given topic" => &[Scope::Topic],
        "producer" | "console-producer" | "config producer" => &[Scope::Producer],
        "consumer" | "config consumer" => &[Scope::Consumer],
        _ => &[],
    }
}

/// The names of Kafka's settings that suit the command, whether the engine has them or not.
pub fn names_for(spec: &Spec) -> impl Iterator<Item = &'static str> {
    scopes(spec).iter().flat_map(|scope| scope.names()).chain(super::librdkafka::names_for(spec))
}

/// The names that the command converts to settings of the engine.
pub fn converted_by(spec: &Spec) -> impl Iterator<Item = &'static str> {
    let is_cluster = spec.name == "cluster";
    topic_defaults().filter(move |_| is_cluster).map(|default| default.name)
}

/// The command's own name for a setting. Those that change defaults for topics use the names of the topic settings:
/// `retention.ms` for `log.retention.ms`.
pub fn name_on<'a>(spec: &Spec, name: &'a str) -> &'a str {
    if scopes(spec).contains(&Scope::Dynamic) { topic_setting_name(name) } else { name }
}

/// Whether the setting has an effect on a line of this command.
pub fn works_on(spec: &Spec, name: &str) -> bool {
    let name = name_on(spec, name);
    let is_argument = spec.named.iter().any(|arg| arg.name == name);
    is_argument || spec.extra.has_setting(name) || converted_by(spec).any(|converted| converted == name)
}

/// Whether Kafka takes the setting in this place, and the engine has it on no line that configures the same thing.
pub fn is_ignored_by(spec: &Spec, name: &str) -> bool {
    scopes(spec).iter().any(|scope| scope.has(name))
        && !works_on(spec, name)
        && command_for_brokers(spec, name).is_none()
}

/// If `spec` configures brokers, the command for brokers on which the setting works.
fn command_for_brokers(spec: &Spec, name: &str) -> Option<&'static str> {
    let candidates = match spec.name {
        "cluster" | "config process" => ["config broker", "cluster"].as_slice(),
        "config broker" | "config cluster" => &["config cluster", "cluster"],
        _ => &[],
    };
    candidates.iter().copied().find(|command| works_on(command_named(command), name))
}

fn command_named(name: &str) -> &'static Spec {
    COMMANDS.iter().find(|spec| spec.name == name).expect("it is a command")
}

/// Says where one of Kafka's settings belongs that a line of `spec` cannot have. `None` if Kafka has no such setting.
pub fn placement_hint(spec: &Spec, name: &str) -> Option<String> {
    const OWNERS: [&str; 5] = ["topic", "producer", "consumer", "cluster", "config cluster"];
    if !settings::exists(name) {
        return None;
    }
    if let Some(default) = topic_default(name).filter(|_| scopes(spec) == [Scope::Topic]) {
        return Some(format!("this is a broker setting; the topic setting is {}", default.topic_setting));
    }
    let working = || OWNERS.into_iter().find(|owner| works_on(command_named(owner), name));
    if let Some(command) = command_for_brokers(spec, name).or_else(working) {
        return Some(format!("this setting belongs on a `{command}` line"));
    }
    Some(match OWNERS.into_iter().find(|owner| is_ignored_by(command_named(owner), name)) {
        Some(command) => format!("this setting belongs on a `{command}` line, and is not modelled"),
        None => "per-group settings are not modelled".into(),
    })
}

/// Removes a `cluster` line's defaults for topics from its settings, and returns them as topic settings.
pub fn take_topic_defaults(args: &mut Args<'_>) -> Result<Vec<(String, String)>, StoryError> {
    let mut taken: Vec<(String, String)> = Vec::new();
    let named_version = args.extra.iter().find(|(name, ..)| name == VERSION_SETTING);
    let version = named_version.and_then(|(_, name, ..)| KafkaVersion::named(name.trim())).unwrap_or_default();
    // They come in the order of their precedence.
    for default in topic_defaults() {
        let Some(index) = args.extra.iter().position(|(name, ..)| name == default.name) else { continue };
        let (name, text, key_at, text_at) = args.extra.remove(index);
        let value = convert(default, &text, text_at)?;
        TopicConfig::default()
            .set_in(version, default.topic_setting, &value)
            .map_err(|error| setting_error(error, &name, &text, key_at, text_at))?;
        if taken.iter().all(|(setting, _)| setting != default.topic_setting) {
            taken.push((default.topic_setting.into(), value));
        }
    }
    Ok(taken)
}

/// A time in milliseconds; any other value as it is. Source: KafkaConfig.logRetentionTimeMillis, validateValues.
fn convert(default: TopicDefault, text: &str, at: SourceLocation) -> Result<String, StoryError> {
    let is_retention = default.topic_setting == "retention.ms";
    if !is_retention && default.unit == 1 {
        return Ok(text.into());
    }
    // Kafka declares hours and minutes as INT.
    let most = if default.unit == 1 { i64::MAX } else { i32::MAX.into() };
    let unlimited = if is_retention { ", or -1 for no limit" } else { "" };
    let expected = format!("expected a whole number from 1 to {most}{unlimited}");
    match text.parse::<i64>() {
        Ok(..0) if is_retention => Ok("-1".into()),
        Ok(number) if (1..=most).contains(&number) => Ok((number * default.unit).to_string()),
        Ok(_) => Err(StoryError::quoting(Code::OutOfBounds, at, text, expected)),
        Err(_) => Err(StoryError::quoting(Code::BadValue, at, text, expected)),
    }
}
