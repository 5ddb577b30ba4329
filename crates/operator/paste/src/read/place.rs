//! Whether a setting stands in a place that reaches the process it is meant for. Only then is its value read. Anywhere
//! else it is a hint, and in a few places it is known to have no effect.
//!
//! These places reach their process: a properties file or the output of a tool, Spring Boot's keys for the producer,
//! the `config` of Strimzi's resources, and the variables of an image in `image`.

use std::collections::BTreeSet;

use super::{Reader, values};
use crate::basis::Fact;
use crate::facts::Source;

/// The lines of the defaults for topics, by the roles of the process whose file has them.
#[derive(Default)]
pub(super) struct DefaultsByRole {
    on_brokers: Vec<(Fact, usize)>,
    /// The facts that each controller's file sets.
    on_controllers: Vec<BTreeSet<Fact>>,
}

/// Whether the line is written as in a properties file, or as Kafka's tools print a setting.
pub(super) fn is_property(text: &str) -> bool {
    let may_be_assigned = text.starts_with(|first: char| first.is_ascii_lowercase()) && text.contains('=');
    may_be_assigned
        && regex!(r#"^[a-z][\w.-]*\s*=\s*[^'"\s]"#).is_match(values::beginning(text))
        && !text.ends_with([',', ';'])
        || text.contains("onfigs for ")
}

/// Whether this is one of the keys that Spring Boot passes to its producer. Source: KafkaProperties.
pub(super) fn is_spring_key(name: &str, fact: Fact) -> bool {
    let passed_on =
        name.strip_prefix("spring.kafka.producer.properties.").or(name.strip_prefix("spring.kafka.properties."));
    matches!(fact, Fact::Acks | Fact::Idempotence)
        && (passed_on == fact.setting() || name == "spring.kafka.producer.acks")
}

/// Whether the name puts a topic's setting among those of a client.
pub(super) fn is_on_a_client(name: &str, fact: Fact) -> bool {
    fact == Fact::Copies && name.starts_with("spring.kafka.producer.properties.")
        || matches!(fact, Fact::MinIsr | Fact::UncleanElection)
        && regex!(r"(?i)(?:producer|consumer|spring.kafka)\W(?:(?:properties|override|configuration|config)\W)?(?:min.?insync|unclean)")
            .is_match(&name.replace('_', "."))
}

pub(super) fn ignored_by_clients(setting: &str) -> String {
    format!("producers and consumers ignore {setting}. It is a topic or broker setting.")
}

impl DefaultsByRole {
    /// `roles` is the file's `process.roles`.
    pub fn add_file(&mut self, roles: &str, defaults: Vec<(Fact, usize)>) {
        if roles.contains("controller") {
            self.on_controllers.push(defaults.into_iter().map(|(fact, _)| fact).collect());
        } else if roles.contains("broker") {
            self.on_brokers.extend(defaults);
        }
    }
}

impl Reader {
    /// Records that the current line's value for a fact is only a hint.
    pub(super) fn hint(&mut self, fact: Fact) {
        self.facts.hints.insert((fact, self.line));
    }

    pub(super) fn no_effect(&mut self, fact: Fact, reason: String) {
        self.facts.without_effect.insert(self.line, (fact, reason));
    }

    pub(super) fn misplaced_on_client(&mut self, fact: Fact) {
        let setting = fact.setting().unwrap_or_default().trim_start_matches("default.");
        self.no_effect(fact, ignored_by_clients(setting));
    }

    /// In KRaft the controllers decide the defaults for topics, so one is in force only if their files have it.
    /// Source: ActivationRecordsGenerator.recordsForEmptyLog, ReplicationControlManager.createTopic; observed on 4.3.1.
    pub(super) fn end_defaults(&mut self) {
        let DefaultsByRole { on_brokers, on_controllers } = std::mem::take(&mut self.defaults_by_role);
        let facts = &mut self.facts;
        // A client's file may have these names too.
        let may_be_a_client_s = !facts.deployment.configures_brokers
            && ["bootstrap.servers", "key.serializer"].iter().any(|name| facts.settings.contains_key(*name));
        for fact in [Fact::Copies, Fact::MinIsr, Fact::UncleanElection] {
            let Some(&(Source::Static, line)) = fact.setting().and_then(|name| facts.sources.get(name)) else {
                continue;
            };
            let having = on_controllers.iter().filter(|file| file.contains(&fact)).count();
            let is_on_brokers_only = having == 0 && on_brokers.contains(&(fact, line));
            if is_on_brokers_only || having < on_controllers.len() || may_be_a_client_s {
                facts.hints.insert((fact, line));
            }
            // Unclean election stays a warning.
            if is_on_brokers_only && !on_controllers.is_empty() && fact != Fact::UncleanElection {
                facts.on_brokers_only.insert(fact);
            }
        }
    }
}
