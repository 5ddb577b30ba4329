//! Decides which version of Kafka the answers assume.

use super::Resolver;
use crate::facts::Version;

const DEFAULT: &str = "4.3";

impl Resolver<'_> {
    /// The user's choices win over the text.
    pub(super) fn decide_software(&mut self) -> Result<(), String> {
        let version = self.stated_version().map(String::from);
        let layout = &mut self.layout;
        match version.as_deref() {
            None => {}
            Some("3.6") => layout.older_kafka = Some("3.6"),
            Some("3.9") => (layout.older_kafka, layout.version) = (Some("3.9"), Version::Since3_7),
            Some(DEFAULT) => layout.version = Version::Since3_7,
            Some("4.4") => (layout.newer_kafka, layout.version) = (Some("4.4"), Version::Since3_7),
            Some(other) => return Err(format!("Kafka {other:.20} is not modelled; expected 3.6, 3.9, 4.3 or 4.4.")),
        }
        Ok(())
    }

    /// Says whose rules the answers follow.
    pub(super) fn note_on_version(&self) -> String {
        match self.stated_version() {
            version if self.facts.uses_zookeeper => {
                format!(
                    "The cluster uses ZooKeeper, but the model simulates Kafka {} in KRaft mode.",
                    version.unwrap_or(DEFAULT)
                )
            }
            Some(version) => format!("The cluster runs Kafka {version}, in KRaft mode."),
            None => format!("The cluster follows the rules of Kafka {DEFAULT}, whichever version it actually runs."),
        }
    }

    /// Whether a new cluster has eligible leader replicas, as far as the user's choice or the image tells.
    pub(super) fn starts_with_elr(&self) -> bool {
        self.stated_version().map_or(!self.facts.deployment.has_image_without_elr, |version| version.starts_with("4."))
    }

    fn stated_version(&self) -> Option<&str> {
        self.choices.kafka.as_deref().or(self.facts.kafka.as_deref())
    }
}
