//! Whether a setting stands in a place that reaches the process it is meant for. Only then is its value read. Anywhere
//! else it is a hint, and in a few places it is known to have no effect.
//!
//! These places reach their process: a properties file or the output of a tool, the keys of a framework in `framework`,
//! the `config` of Strimzi's resources, and the variables of an image in `image`.

use super::{Reader, values};
use crate::basis::Fact;

/// Whether the line is written as in a properties file, or as Kafka's tools print a setting.
pub(super) fn is_property(text: &str) -> bool {
    let may_be_assigned = text.starts_with(|first: char| first.is_ascii_lowercase()) && text.contains('=');
    may_be_assigned
        && regex!(r#"^[a-z][\w.-]*\s*=\s*[^'"\s]"#).is_match(values::beginning(text))
        && !text.ends_with([',', ';'])
        || text.contains("onfigs for ")
}

/// Whether the name puts a topic's setting among those of a client.
pub(super) fn is_on_a_client(name: &str, fact: Fact) -> bool {
    fact == Fact::Copies && name.starts_with("spring.kafka.producer.properties.")
        || matches!(fact, Fact::MinIsr | Fact::UncleanElection)
        && regex!(r"(?i)(?:producer|consumer|spring.kafka|kafka.streams(?:.binder)?)\W(?:(?:properties|override|configuration|config)\W)?(?:min.?insync|unclean)")
            .is_match(&name.replace('_', "."))
}

pub(super) fn ignored_by_clients(setting: &str) -> String {
    format!("producers and consumers ignore {setting}. It is a topic or broker setting.")
}

impl Reader {
    /// Records that the current line's value for a fact is only a hint.
    pub(super) fn hint(&mut self, fact: Fact) {
        self.facts.hints.insert((fact, self.line));
    }

    pub(super) fn no_effect(&mut self, fact: Fact, reason: String) {
        self.facts.without_effect.insert(self.line, (Some(fact), reason));
    }

    pub(super) fn misplaced_on_client(&mut self, fact: Fact) {
        let setting = fact.setting().unwrap_or_default().trim_start_matches("default.");
        self.no_effect(fact, ignored_by_clients(setting));
    }

    pub(super) fn is_printed(&self, text: &str) -> bool {
        self.is_in_start_up_log || text.contains(" sensitive=") || text.contains("onfigs for ")
    }
}
