//! Decides which version of Kafka and which producer client the answers assume.

use super::Resolver;
use crate::facts::{CLIENT, LIBRDKAFKA, Version};
use crate::layout::NoteKind::Assumed;

const NEWEST: &str = "4.3";

impl Resolver<'_> {
    /// The user's choices win over the text.
    pub(super) fn decide_software(&mut self) -> Result<(), String> {
        let version = self.stated_version().map(String::from);
        let layout = &mut self.layout;
        match version.as_deref() {
            None => {}
            Some("3.6") => layout.older_kafka = Some("3.6"),
            Some("3.9") => (layout.older_kafka, layout.version) = (Some("3.9"), Version::Since3_7),
            Some(NEWEST) => layout.version = Version::Since3_7,
            Some(other) => return Err(format!("Kafka {other:.20} is not modelled; expected 3.6, 3.9 or {NEWEST}.")),
        }
        let note = match self.choices.client.as_deref().map(str::to_lowercase).as_deref() {
            None if layout.uses_librdkafka() => {
                "The producer uses librdkafka, because its settings are written as for that client."
            }
            None if layout.producer.is_empty() => return Ok(()),
            None => "The producer is Java's, because nothing in the text points to librdkafka.",
            Some("java") => {
                layout.producer.remove(CLIENT);
                "The producer is Java's, as you chose."
            }
            Some(LIBRDKAFKA) => {
                layout.producer.insert(CLIENT.into(), LIBRDKAFKA.into());
                "The producer uses librdkafka, as you chose."
            }
            Some(other) => {
                return Err(format!("The client {other:.20} is not modelled; expected java or {LIBRDKAFKA}."));
            }
        };
        layout.note(Assumed, note);
        Ok(())
    }

    /// Says whose rules the answers follow.
    pub(super) fn note_on_version(&self) -> String {
        match self.stated_version() {
            Some(version) => format!("The cluster runs Kafka {version}, in KRaft mode."),
            None => format!("The cluster follows the rules of Kafka {NEWEST}, whichever version it runs."),
        }
    }

    fn stated_version(&self) -> Option<&str> {
        self.choices.kafka.as_deref().or(self.facts.kafka.as_deref())
    }
}
