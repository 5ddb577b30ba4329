//! The changes that lead to the recommended settings, each under a key that the user's own text would take.

use std::fmt;
use std::rc::Rc;

use paste::basis::Fact;
use paste::clients::Library;
use paste::delivery::{DELIVERY_TIMEOUT, REQUEST_TIMEOUT, RETRIES};
use paste::facts::{ACKS, MIN_ISR};
use paste::layout::Layout;
use paste::notation::{Definition, Edit, EditPosition, Notations};
use replication::base::config::ProducerConfig;
use scenario::delivery::Shortfall;
use serde::Serialize;
use simulation::ledger::durability::Durability;

use super::LossCase;
use crate::instruction::{capped_minimum, for_brokers, for_producers, in_positions, unknown_key};
use crate::settings::UNCLEAN_ELECTION;

pub(crate) const REPLICATION_FACTOR: &str = "replication.factor";

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SettingChange {
    #[cfg_attr(
        feature = "typescript",
        ts(type = "'acks' | 'unclean.leader.election.enable' | 'replication.factor' | 'min.insync.replicas' | \
                   'flush.messages' | 'retries' | 'delivery.timeout.ms' | 'request.timeout.ms'")
    )]
    pub name: &'static str,
    pub value: String,
    pub place: Place,
    /// What to write. Empty if the key is unknown, or if the change takes a reassignment or the removal of a line.
    pub edits: Vec<Edit>,
    /// It isn't known how the user's framework, image or chart takes this setting.
    pub is_key_unknown: bool,
}

/// Where a setting is changed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Place {
    Topic,
    /// Strimzi's KafkaTopic.
    TopicResource,
    BrokerDefaults,
    Producer,
}

/// How the user has given the settings.
#[derive(Clone, Debug, Default)]
pub(crate) struct Form {
    pub definition: Definition,
    notations: Rc<Notations>,
    /// `None` without a paste. The producer is then one of the engine's.
    pub library: Option<&'static Library>,
}

impl Form {
    pub fn of(layout: &Layout, definition: Definition) -> Form {
        Form { definition, notations: layout.notations.clone(), library: Some(layout.library()) }
    }

    /// `given` is the setting's present value.
    fn topic_change(&self, name: &'static str, given: &str, value: String) -> SettingChange {
        let on_brokers = Fact::Copies.setting().filter(|_| name == REPLICATION_FACTOR).unwrap_or(name);
        let anywhere = |text: String| vec![Edit { text, position: EditPosition::Anywhere, in_file: None }];
        let (place, edits) = match (name, self.definition) {
            (_, Definition::BrokerDefaults) => {
                (Place::BrokerDefaults, self.notations.for_brokers(on_brokers, given, &value))
            }
            (REPLICATION_FACTOR, Definition::Resource) => {
                (Place::TopicResource, anywhere(format!("replicas: {value}")))
            }
            (_, Definition::Resource) => (Place::TopicResource, anywhere(format!("{name}: {value}"))),
            (REPLICATION_FACTOR, Definition::Listing) => (Place::Topic, Vec::new()),
            (_, Definition::Listing) => (Place::Topic, anywhere(format!("{name}={value}"))),
            (_, Definition::Settings) => {
                // A topic has no setting for its replication factor.
                let key = if name == REPLICATION_FACTOR { "--replication-factor ".into() } else { format!("{name}=") };
                let own = self.notations.for_topics(on_brokers, given, &value);
                (Place::Topic, own.unwrap_or_else(|| anywhere(key + &value)))
            }
        };
        let is_key_unknown = edits.is_empty() && self.definition != Definition::Listing;
        SettingChange { name, value, place, edits, is_key_unknown }
    }

    fn producer_change(&self, name: &'static str, value: String, library: &Library) -> SettingChange {
        if name == RETRIES && library.retries_by_default() {
            let value = ProducerConfig::default().retries.to_string();
            return SettingChange { name, value, place: Place::Producer, edits: Vec::new(), is_key_unknown: false };
        }
        let edits = self.notations.for_producers(name, &value, library);
        SettingChange { name, value, place: Place::Producer, is_key_unknown: edits.is_empty(), edits }
    }

    /// The changes that give a topic the recommended settings. In this order, the replicas are there before a higher
    /// minimum needs them.
    pub fn topic_changes(&self, given: Durability) -> Vec<SettingChange> {
        let safe = given.recommended();
        let all = [
            (REPLICATION_FACTOR, given.replicas.to_string(), safe.replicas.to_string()),
            (MIN_ISR, given.min_isr.to_string(), safe.min_isr.to_string()),
            (UNCLEAN_ELECTION, given.has_unclean_election.to_string(), safe.has_unclean_election.to_string()),
        ];
        let needed = all.into_iter().filter(|(_, given, value)| given != value);
        needed.map(|(name, given, value)| self.topic_change(name, &given, value)).collect()
    }

    /// The same for the producer, whose library is `client` unless a paste has named one.
    pub fn producer_changes(&self, has_weak_acks: bool, shortfall: Shortfall, client: &Library) -> Vec<SettingChange> {
        let library = self.library.unwrap_or(client);
        let all = [
            (ACKS, has_weak_acks.then(|| "all".into())),
            (RETRIES, shortfall.retries.map(|enough| enough.to_string())),
            (DELIVERY_TIMEOUT, shortfall.delivery_timeout.map(|it| it.max(library.delivery_timeout_ms()).to_string())),
            (REQUEST_TIMEOUT, shortfall.request_timeout.map(|enough| enough.to_string())),
        ];

        all.into_iter().filter_map(|(name, value)| Some(self.producer_change(name, value?, library))).collect()
    }
}

impl SettingChange {
    /// What to do, in sentences.
    pub(crate) fn instruction(&self) -> String {
        let SettingChange { name, value, edits, .. } = self;
        let line = edits.first().map_or("", |edit| &edit.text);
        let needs_brokers = format!("That needs at least {value} brokers");
        let on_topic = || match edits.first().map(|edit| edit.position) {
            Some(EditPosition::InLine { .. }) => in_positions(edits, ""),
            _ if self.is_key_unknown => unknown_key(&format!("Set the topic's {name} to {value}")),
            _ => format!("Set {line} on the topic."),
        };
        match (*name, self.place) {
            (RETRIES, _) if edits.is_empty() && !self.is_key_unknown => {
                "Remove the limit on retries from every producer. By default, the Java client and librdkafka retry \
                 until the delivery timeout."
                    .into()
            }
            (_, Place::Producer) => for_producers(name, value, edits),
            (REPLICATION_FACTOR, Place::BrokerDefaults) => format!(
                "{} {needs_brokers}, and applies only to new topics. Existing topics need a reassignment.",
                for_brokers(Fact::Copies.setting().unwrap_or(name), value, edits)
            ),
            // Source: ActivationRecordsGenerator.recordsForEmptyLog.
            (MIN_ISR, Place::BrokerDefaults) => format!(
                "{} Do so only once every topic has more than {value} replicas, including __consumer_offsets \
                 (offsets.topic.replication.factor). A running cluster with eligible leader replicas also needs it set \
                 with kafka-configs --entity-default.",
                for_brokers(name, value, edits)
            ),
            (_, Place::BrokerDefaults) => for_brokers(name, value, edits),
            (REPLICATION_FACTOR, Place::TopicResource) => {
                format!(
                    "Set {line} in the KafkaTopic's spec. {needs_brokers}, and Cruise Control for an existing topic."
                )
            }
            (REPLICATION_FACTOR, _) => {
                let change = match edits.first().map(|edit| edit.position) {
                    Some(EditPosition::InLine { .. }) => in_positions(edits, ""),
                    _ => format!("Raise the replication factor to {value}."),
                };
                format!("{change} {needs_brokers}, and a reassignment for an existing topic.")
            }
            (_, place) => {
                let change = match place {
                    Place::TopicResource => format!("Set {line} in the KafkaTopic's config."),
                    _ => on_topic(),
                };
                if *name == MIN_ISR {
                    format!("{change} Do so only once {value} replicas are in sync.")
                } else {
                    change
                }
            }
        }
    }

    /// Writes the instruction that `highwater find-loss` prints. `given` has the settings before the change.
    pub(super) fn write(&self, f: &mut fmt::Formatter<'_>, given: &LossCase) -> fmt::Result {
        writeln!(f, "  - {}", self.instruction())?;
        let warning = capped_minimum(given.copies, given.min_isr()).filter(|_| self.name == REPLICATION_FACTOR);
        warning.iter().try_for_each(|warning| writeln!(f, "    {warning}"))
    }
}
