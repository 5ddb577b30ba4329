//! Reads the settings that size the transaction log and Kafka's smaller internal topics, wherever a text has them.

use super::delivery::template_of_number;
use super::mention::squeeze;
use super::{Reader, values};
use crate::basis::{Fact, SAFE_COPIES, SAFE_MIN_ISR};
use crate::facts::{Source, TRANSACTION_SETTINGS};
use crate::internal_topic::{InternalTopic, OTHERS, TRANSACTIONS};
use crate::notation::{Holder, Template};

/// The setting that a name stands for, as a property, a variable or the key of a chart.
pub(super) fn setting_named(name: &str) -> Option<&'static str> {
    phrases!(any_case ["factor", "isr"]).any_in(name).then_some(())?;
    let squeezed = squeeze(name);
    OTHERS.iter().chain([&TRANSACTIONS]).flat_map(InternalTopic::settings).find(|it| squeezed.ends_with(&squeeze(it)))
}

/// The number that is assigned after a name, and whether that is only the default of a placeholder.
fn number_after(rest: &str) -> Option<(usize, bool)> {
    let found = regex!(r#"^['"\]]*\s*[=:\s]\s*['"]?(\$\{[\w.]+:?-?)?(\d{1,4})\b"#).captures(rest)?;
    Some((found[2].parse().ok().filter(|number| *number > 0)?, found.get(1).is_some()))
}

impl Reader {
    /// `key` is how a document writes the setting, if the text is one of its entries.
    pub(super) fn read_internal_topics(&mut self, text: &str, key: Option<&Template>, is_printed: bool) {
        let endings = phrases!(any_case ["factor", "isr"]);
        if !endings.any_in(text) || !phrases!(any_case ["state", "storage", "metadata"]).any_in(text) {
            return;
        }
        for (start, name) in values::names(text).filter(|(_, name)| endings.any_in(name)) {
            let Some(setting) = setting_named(name) else { continue };
            let rest = values::beginning(&text[start + name.len()..]);
            let safe = if setting.ends_with("min.isr") { SAFE_MIN_ISR } else { SAFE_COPIES };
            // The default of a placeholder is believed only as a warning.
            let Some((value, _)) = number_after(rest).filter(|(value, is_default)| !is_default || *value < safe) else {
                // A chart lists its options with empty values, and -1 asks for the brokers' default.
                let has_value = regex!(r#"^['"\]]*\s*[=:]\s*['"]?[^\s'"~]"#).is_match(rest)
                    && !regex!(r#"^\W+(?:-1|null)\b"#).is_match(rest);
                // Compose takes the value of a variable that has none from the shell.
                if has_value || self.is_in_document && name == text {
                    self.doubt_internal_topic(setting);
                }
                continue;
            };
            if !is_printed {
                let template = if start == 0 { key.cloned() } else { None };
                let template = template.or_else(|| template_of_number(text, start, name.len()));
                self.assign(setting, Holder::Brokers, &value.to_string(), "", template.as_ref());
            }
            if !TRANSACTION_SETTINGS.contains(&setting) {
                self.facts.set_for_internal_topic(setting, value);
            } else if value < safe && !is_printed {
                // `settings` knows whether a safe value is in force. An unsafe one counts wherever it stands.
                self.facts.set_default(Source::Static, setting.into(), value.to_string(), self.line);
            }
        }
    }

    /// Records that the current line has one of these settings, but no number for it.
    pub(super) fn doubt_internal_topic(&mut self, setting: &str) {
        if TRANSACTION_SETTINGS.contains(&setting) {
            self.unsettle(Fact::TransactionLog, setting);
        } else {
            self.unreadable_because(self.line, format!("{setting} needs a whole number"));
        }
    }
}
