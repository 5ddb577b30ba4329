//! Decides which version of Kafka and which producer client the answers assume.

use super::Resolver;
use crate::facts::{CLIENT, LIBRDKAFKA, Version};
use crate::layout::NoteKind::Assumed;

pub(super) const NEWEST: &str = "4.3";

impl Resolver<'_> {
    /// The user's choices win over the text.
    pub(super) fn decide_software(&mut self) -> Result<(), String> {
        let layout = &mut self.layout;
        match self.choices.kafka.as_deref().or(self.facts.kafka.as_deref()) {
            None => {}
            Some("3.6") => layout.older_kafka = Some("3.6"),
            Some("3.9") => (layout.older_kafka, layout.version) = (Some("3.9"), Version::Since3_7),
            Some(NEWEST) => layout.version = Version::Since3_7,
            Some(other) => return Err(format!("Kafka {other:.20} is not modelled; expected 3.6, 3.9 or {NEWEST}.")),
        }
        match self.choices.client.as_deref() {
            None if layout.uses_librdkafka() => {
                layout.note(
                    Assumed,
                    "The producer uses librdkafka, because its settings are written as for that client.",
                );
            }
            None => {}
            Some("java") => _ = layout.producer.remove(CLIENT),
            Some(LIBRDKAFKA) => _ = layout.producer.insert(CLIENT.into(), LIBRDKAFKA.into()),
            Some(other) => {
                return Err(format!("The client {other:.20} is not modelled; expected java or {LIBRDKAFKA}."));
            }
        }
        Ok(())
    }
}
