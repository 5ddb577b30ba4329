//! Finds the producers that a framework's keys configure: one for each channel, or else one for the whole application.

use std::collections::BTreeMap;

use super::framework::{Framework, STREAM};
use super::key::Key;
use super::mention::squeeze;
use super::profile::Profiles;

#[derive(Default)]
pub(super) struct Channel<'a> {
    /// As it is first written. `None` for the one producer of a text that names no channel.
    pub name: Option<&'a str>,
    /// Its binder, if that is known.
    pub binder: Option<String>,
    /// The keys that show that it exists, each with what follows the channel's name.
    pub keys: Vec<(&'a Key, &'a str)>,
}

impl<'a> Channel<'a> {
    fn values(&self, attribute: &'a str) -> impl Iterator<Item = &'a str> {
        self.keys.iter().filter(move |(_, own)| *own == attribute).map(|(key, _)| key.value.as_str())
    }

    /// The name of a binding tells its direction only by convention, so one in doubt counts as an output.
    fn is_input(&self) -> bool {
        let has = |start: &str| self.keys.iter().any(|(_, attribute)| attribute.starts_with(start));
        let words = super::mention::words(self.name.unwrap_or_default());
        let says = |wanted: &str| words.iter().any(|word| word == wanted);
        // As in `orders-in-0`, but not in `sign-in-events`.
        let ends_with_in = words.iter().rfind(|word| word.parse::<u32>().is_err()).is_some_and(|word| word == "in");
        let is_output = has("producer.") || says("out") || says("output");
        !is_output && (has("consumer.") || has("group") || says("input") || ends_with_in)
    }

    /// Whether it certainly doesn't belong to the Kafka Streams binder, which has keys of its own for its producers.
    fn has_plain_binder(&self) -> bool {
        self.values("binder").any(|name| name == "kafka")
            || self.keys.iter().any(|(_, own)| own.starts_with("producer.configuration."))
    }

    /// Whether it has no connector, or one only for some profiles. Quarkus then attaches it to Kafka.
    fn lacks_connector(&self, profiles: &Profiles) -> bool {
        let shared = Vec::from_iter(self.keys.iter().filter(|(key, _)| profiles.at(key.line).is_empty()));
        self.values("connector").next().is_none()
            || !shared.is_empty() && shared.iter().all(|(_, own)| *own != "connector")
    }
}

/// The channels that write to Kafka, by their squeezed names. Empty if the text only has channels that don't.
pub(super) fn channels<'a>(
    framework: Framework,
    keys: &'a [Key],
    profiles: &Profiles,
) -> BTreeMap<String, Channel<'a>> {
    let mut all = BTreeMap::<String, Channel<'a>>::new();
    for key in keys {
        let Some((name, attribute)) = framework.channel_of(key) else { continue };
        let channel = all.entry(squeeze(name)).or_default();
        channel.name.get_or_insert(name);
        channel.keys.push((key, attribute));
    }
    if framework == Framework::CloudStream {
        if keys.iter().any(|key| key.name.starts_with("spring.cloud.stream.kafka.streams.")) {
            all.retain(|_, channel| channel.has_plain_binder());
            if all.is_empty() {
                return all;
            }
        }
        // An application can also send through a binding that its file doesn't name.
        all.retain(|_, channel| !channel.is_input());
    }
    if all.is_empty() {
        let keys = keys.iter().filter(|key| framework.is_shown_by(key)).map(|key| (key, "")).collect();
        all.insert(String::new(), Channel { keys, ..Channel::default() });
    }
    let binders = binder_types(keys);
    let default_binder = keys.iter().find(|key| squeeze(&key.name) == "springcloudstreamdefaultbinder");
    let only_binder = binders.keys().next().filter(|_| binders.len() == 1);
    all.retain(|_, channel| {
        let named = channel.values("binder").next().or(default_binder.map(|key| key.value.as_str()));
        channel.binder = named.map(squeeze).or(only_binder.cloned()).filter(|_| framework == Framework::CloudStream);
        let binder_type = channel.binder.as_ref().map(|name| binders.get(name).copied().unwrap_or(name));
        let may_be_kafka = |connector: &str| connector.contains("kafka") || connector.contains("${");
        binder_type != Some("rabbit")
            && (channel.lacks_connector(profiles) || channel.values("connector").any(may_be_kafka))
    });
    all
}

/// The type of each binder that Spring Cloud Stream's keys define, by its squeezed name.
fn binder_types(keys: &[Key]) -> BTreeMap<String, &str> {
    let binder =
        |key: &Key| key.name.strip_prefix(STREAM)?.strip_prefix("binders.")?.strip_suffix(".type").map(squeeze);
    keys.iter().filter_map(|key| Some((binder(key)?, key.value.as_str()))).collect()
}
