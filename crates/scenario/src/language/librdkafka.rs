//! Reads the settings of a producer with `client=librdkafka`, which has that library's names and bounds.

use replication::base::config::ProducerConfig;
use replication::base::librdkafka::{CLIENT_SETTING, ClientLibrary, NOT_MODELLED, PROPERTIES, Property, is_own_name};

use super::error::{Code, SourceLocation, StoryError};
use super::spec::{Args, Spec};
use super::token::Token;

fn configures_producer(spec: &Spec) -> bool {
    matches!(spec.name, "producer" | "config producer")
}

/// librdkafka's names for settings, if the command can have them.
pub fn names_for(spec: &Spec) -> impl Iterator<Item = &'static str> {
    let can_have_them = configures_producer(spec);
    let modelled = PROPERTIES.iter().flat_map(|property| property.names);
    modelled.chain(NOT_MODELLED).copied().filter(move |_| can_have_them)
}

/// Whether the line with these arguments starts or changes a producer that is librdkafka's.
pub(super) fn is_used_by(args: &Args<'_>, words: &[Token]) -> bool {
    let chooses_it = |word: &Token| {
        word.key.as_deref() == Some(CLIENT_SETTING)
            && word.text.trim().eq_ignore_ascii_case(ClientLibrary::Librdkafka.name())
    };
    let names_one = |word: &Token| {
        word.key.is_none() && args.declared.producer(&word.text, args.at).is_ok_and(ProducerConfig::is_librdkafka)
    };
    match args.command.name {
        "producer" => words.iter().any(chooses_it),
        "config producer" => words.iter().any(names_one),
        _ => false,
    }
}

/// Rejects a setting that only librdkafka has on the line of a Java producer.
pub(super) fn check_java_setting(spec: &Spec, key: &str, at: SourceLocation) -> Result<(), StoryError> {
    if is_own_name(key) && configures_producer(spec) && !kafka_settings::exists(key) {
        let expected = "the Java producer has no such setting; it requires a producer with client=librdkafka";
        return Err(StoryError::new(Code::UnknownKey, at, key, expected));
    }
    Ok(())
}

/// A setting of librdkafka, with its value written as the engine reads it.
pub(super) fn with_plain_value(key: &str, word: &Token) -> Token {
    let text = Property::named(key).map_or_else(|| word.text.clone(), |property| property.plain_value(&word.text));
    Token { text, ..word.clone() }
}

/// The name by which the engine knows one of librdkafka's settings; `None` if the setting is not modelled. Any other
/// name is returned as it is.
pub(super) fn setting<'a>(
    key: &'a str,
    text: &str,
    at: SourceLocation,
    text_at: SourceLocation,
) -> Result<Option<&'a str>, StoryError> {
    if let Some(property) = Property::named(key) {
        if let Some((least, most)) = property.bounds
            && text.trim().parse::<i64>().is_ok_and(|value| !(least..=most).contains(&value))
        {
            let expected = format!("expected a whole number from {least} to {most}");
            return Err(StoryError::quoting(Code::OutOfBounds, text_at, text, expected));
        }
        return Ok(Some(property.setting));
    }
    // librdkafka's `metadata.max.age.ms` is the lifetime of a cache, not the interval of the refresh.
    // It has no `buffer.memory`, but saved stories may set that.
    if NOT_MODELLED.contains(&key) || matches!(key, "metadata.max.age.ms" | "buffer.memory") {
        return Ok(None);
    }
    if key.starts_with("transaction") && ProducerConfig::default().get(key).is_some() {
        return Err(StoryError::new(Code::NotModelled, at, key, "librdkafka's transactions are not modelled"));
    }
    if key != CLIENT_SETTING && ProducerConfig::default().get(key).is_some() {
        let expected = match Property::of_setting(key) {
            Some(property) => format!("librdkafka calls it {}", property.names[0]),
            None => "only the Java producer has this setting".into(),
        };
        return Err(StoryError::new(Code::UnknownKey, at, key, expected));
    }
    Ok(Some(key))
}
