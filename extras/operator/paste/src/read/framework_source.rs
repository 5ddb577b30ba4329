//! The keys of a framework that could change a producer's settings in a way that the text doesn't show: imports,
//! profiles whose files are missing, arguments from a variable, and keys that aren't known.

use std::collections::BTreeSet;

use super::framework::Framework;
use super::key::{Key, Keys};
use super::mention::{Mention, squeeze, words};
use super::profile::Profiles;
use super::{Line, channel};
use crate::basis::Fact;
use crate::facts::Facts;
use crate::unseen::OF_PRODUCERS;

/// How the keys begin that add a source of configuration, as `squeeze` gives them.
/// Source: Spring Boot's "Externalized Configuration"; Quarkus's "Configuration Reference Guide".
const IMPORTS: [&str; 17] = [
    "springconfigimport",
    "springconfiglocation",
    "springconfigadditionallocation",
    "springconfigname",
    "springapplicationjson",
    "springcloudconfiguri",
    "springcloudconfigdiscovery",
    "springcloudconsulconfig",
    "springcloudkubernetesconfig",
    "springcloudnacosconfig",
    "springcloudzookeeperconfig",
    "apollobootstrap",
    "quarkusconfiglocations",
    "quarkusconsulconfig",
    "quarkuskubernetesconfig",
    "quarkusspringcloudconfig",
    "smallryeconfiglocations",
];
const ACTIVATIONS: [&str; 5] =
    ["springprofilesactive", "springprofilesinclude", "springprofilesdefault", "springprofilesgroup", "quarkusprofile"];

/// The variables from which Java, or the start script of an image or a build tool, takes system properties.
const JAVA_OPTIONS: [&str; 6] =
    ["javaopts", "javaoptsappend", "javaoptions", "javatooloptions", "jdkjavaoptions", "jvmopts"];

/// A key under Spring's Kafka prefix that has one of these words is known, or is about something that no answer depends on.
/// The maps `properties` and `configuration` go to Kafka's client, which ignores the names that it doesn't have.
/// Source: KafkaProperties in Spring Boot 3.5; KafkaBinderConfigurationProperties and KafkaProducerProperties in Spring
/// Cloud Stream 4.3.
const UNDERSTOOD_WORDS: &str = "properties configuration acks retries idempotence timeout backoff linger flight \
    replication replicas insync consumer consumers listener admin streams retry template dlq dlt group offset poll \
    concurrency bootstrap bootstrapservers broker brokers server servers host port url zk client id topic topics \
    partition partitions partitioner serializer deserializer serde schema registry json avro key header headers batch \
    buffer size bytes compression security ssl sasl jaas username password certificate transaction transactional \
    transactions interceptor metrics metadata observation health block sync";

/// Further words in the attributes of an outgoing channel. Source: KafkaConnector in SmallRye Reactive Messaging 4.28.
const CHANNEL_WORDS: &str = "connector enabled merge broadcast cloud tracing propagate inflight lazy pooled tls \
    address exchange queue routing durable destination";

/// `lines` are those that are left once the documents have been taken out.
pub(super) fn note(keys: &Keys, lines: &[Line], profiles: &Profiles, facts: &mut Facts) {
    let set_by_variables = BTreeSet::from_iter(
        keys.all.iter().filter(|key| key.is_variable).filter_map(|key| Some(Mention::of(&key.name)?.fact)),
    );
    let switched_off = keys.all.iter().filter(|key| key.value == "false");
    let switched_off = Vec::from_iter(switched_off.filter_map(|key| key.name.strip_suffix("enabled")).take(100));
    let channel_of = |key| Some(Framework::SmallRye.channel_of(key)?.0);
    let connectors = keys.all.iter().filter(|key| key.name.ends_with(".connector"));
    let (of_kafka, others): (Vec<_>, Vec<_>) = connectors.partition(|key| channel::may_be_kafka(&key.value));
    let [of_kafka, others] =
        [of_kafka, others].map(|keys| BTreeSet::from_iter(keys.into_iter().filter_map(channel_of)));
    let is_of_another_system = |key| channel_of(key).is_some_and(|it| others.contains(it) && !of_kafka.contains(it));
    for key in keys.all.iter().filter(|key| !key.value.is_empty() && !is_of_another_system(*key)) {
        let name = squeeze(&key.name);
        let is_off = || switched_off.iter().any(|start| start.contains("config") && key.name.starts_with(start));
        let cause = match () {
            () if name.starts_with("mpmessagingoutgoing") && name.ends_with("kafkaconfiguration") => {
                "this channel takes its producer's settings from a bean in the application's code."
            }
            () if is_unknown(key) => {
                let cause = "Highwater doesn't know this key, which the application may use to configure its producer.";
                facts.cannot_see([Fact::Acks], key.line, cause);
                continue;
            }
            () => {
                let own = if is_off() { None } else { source_in(&name, &key.value, profiles) };
                let Some(cause) = own.or_else(|| source_in_arguments(&key.value, profiles)) else { continue };
                cause
            }
        };
        // A variable wins over every file.
        facts.cannot_see_producer(&set_by_variables, key.line, cause);
    }
    note_unseen_arguments(keys, facts);
    if let Some(line) = channel::binding_of_unknown_binder(&keys.all) {
        let cause = "the input doesn't say which binder this binding uses. Only that of Kafka Streams has acks=all.";
        facts.cannot_see([Fact::Acks], line, cause);
    }
    note_keys_in_other_text(keys, lines, facts);
}

/// If a key adds a source of configuration that the text doesn't have, a sentence that says so. `name` is squeezed.
fn source_in(name: &str, value: &str, profiles: &Profiles) -> Option<&'static str> {
    let begins = |starts: &[&str]| starts.iter().any(|start| name.starts_with(start));
    // Inline JSON is read like any other text.
    if begins(&IMPORTS) && !value.starts_with('{') {
        return Some(
            "this imports configuration that the input doesn't show, and that can override the producer's settings.",
        );
    }
    (begins(&ACTIVATIONS) && !profiles.shows_all(value)).then_some(
        "this activates a profile that the input doesn't show, and whose file can override the producer's settings.",
    )
}

/// The same for the keys in a command or among Java's options, as in `-Xmx1g -Dspring.config.location=/etc/app/`.
fn source_in_arguments(text: &str, profiles: &Profiles) -> Option<&'static str> {
    let arguments = text.split(' ').filter_map(|word| word.strip_prefix("-D").or(word.strip_prefix("--")));
    arguments.filter_map(|it| it.split_once('=')).find_map(|(name, value)| source_in(&squeeze(name), value, profiles))
}

/// A placeholder that stands for whole arguments can set any key, and wins even over the variables.
fn note_unseen_arguments(keys: &Keys, facts: &mut Facts) {
    let is_for_java = |key: &Key| key.is_variable && JAVA_OPTIONS.contains(&&*squeeze(&key.name));
    let given = BTreeSet::from_iter(
        keys.all.iter().filter(|key| key.is_variable && !key.value.contains('$')).map(|key| squeeze(&key.name)),
    );
    let has_unseen_arguments = |key: &&Key| {
        let placeholders = key.value.split(' ').filter(|word| word.starts_with('$')).map(squeeze);
        let mut unseen = placeholders.filter(|name| !given.contains(name));
        match is_for_java(key) {
            true => unseen.next().is_some(),
            false => key.value.contains("java ") && unseen.any(|it| phrases!(["opt", "arg", "flag"]).any_in(&it)),
        }
    };
    let is_application =
        |key: &Key| Framework::ALL.into_iter().any(|it| it != Framework::Connect && it.is_shown_by(key));
    if let Some(key) = keys.all.iter().find(has_unseen_arguments)
        && keys.all.iter().any(is_application)
    {
        let cause =
            "this gives Java arguments that the input doesn't show, and that can override the producer's settings.";
        facts.may_load(OF_PRODUCERS, key.line, cause);
    }
}

/// Whether the key is under one of Spring's prefixes for Kafka or belongs to an outgoing channel, and says nothing that is understood.
fn is_unknown(key: &Key) -> bool {
    if let Some((_, attribute)) = Framework::SmallRye.channel_of(key) {
        // A name with dots goes to Kafka's client.
        let is_known = attribute.contains('.') || attribute.starts_with("waitFor") && key.value == "true";
        let has_known_word = words(attribute).iter().any(|word| CHANNEL_WORDS.split(' ').any(|known| known == word));
        return !key.is_variable && !is_known && !has_known_word && !is_understood(key, attribute);
    }
    let name = key.name.split_once(".environment.").map_or(key.name.as_str(), |(_, name)| name);
    let Some(rest) = name.strip_prefix("spring.kafka.").or(name.strip_prefix("spring.cloud.stream.kafka.")) else {
        return false;
    };
    // The name of a binding is the user's.
    let rest = Framework::CloudStream.channel_of(key).map_or(rest, |(_, rest)| rest);
    !matches!(rest, "enabled" | "enable") && !is_understood(key, rest)
}

/// `rest` is the part of the key after its prefix.
fn is_understood(key: &Key, rest: &str) -> bool {
    let is_known = |word: &str| match key.is_variable {
        // A variable joins the words of a key.
        true => UNDERSTOOD_WORDS.split(' ').any(|known| word == known || known.len() > 3 && word.contains(known)),
        false => UNDERSTOOD_WORDS.split(' ').any(|known| word == known),
    };
    words(rest).iter().any(|word| is_known(word.trim_end_matches(char::is_numeric)))
}

/// A channel in a command or in code isn't found as one, and yet may have its framework's default of acks=1.
fn note_keys_in_other_text(keys: &Keys, lines: &[Line], facts: &mut Facts) {
    if keys.all.iter().any(|key| Framework::ALL.into_iter().any(|it| it.has_weak_acks() && it.is_shown_by(key))) {
        return;
    }
    let prefixes =
        phrases!(["spring.cloud.stream.", "SPRING_CLOUD_STREAM_", "mp.messaging.outgoing.", "MP_MESSAGING_OUTGOING_"]);
    let texts = lines.iter().filter(|line| !line.commented).map(|line| (line.number, &line.text));
    let mut texts = texts.chain(keys.all.iter().map(|key| (key.line, &key.value)));
    if let Some((line, _)) = texts.find(|(_, text)| prefixes.any_in(text)) {
        facts.cannot_see([Fact::Acks], line, "this has the key of a framework whose producers use acks=1 by default.");
    }
}
