//! The user's corrections and additions to a paste (the output of Kafka's tools, pasted into the page), or a whole
//! cluster built without one. They override the pasted text.
//!
//! A "late" replica is one that is out of the ISR although its broker runs. `copies` is a replication factor.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::basis::Fact;

#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(default, rename_all = "camelCase")]
pub struct Choices {
    /// Whether a broker is down, where the text leaves that open.
    pub down: BTreeMap<i32, bool>,
    pub caught_up: Vec<CaughtUp>,
    /// The default for topics that have no `min.insync.replicas` of their own.
    pub min_isr: Option<usize>,
    pub topic_min_isr: BTreeMap<String, usize>,
    /// An empty name removes the rack.
    pub racks: BTreeMap<i32, String>,
    pub added_brokers: Vec<i32>,
    pub added_topics: Vec<NewTopic>,
    pub removed_topics: Vec<String>,
    /// Patterns in which `*` stands for any characters. Matching topics are left out of the answers.
    pub ignored_topics: Vec<String>,
    pub controllers: Option<Controllers>,
    /// The version of Kafka, such as `3.9`.
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub kafka: Option<String>,
    /// The producer's client, by its name in `clients::LIBRARIES`.
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub client: Option<String>,
    /// Values for the facts that the text leaves open. They never replace a less safe value that the text has.
    #[cfg_attr(feature = "typescript", ts(as = "Option<BTreeMap<Fact, String>>", optional))]
    pub facts: BTreeMap<Fact, String>,
    // Rates as typed, such as `100MB/s`, or empty: each broker's network bandwidth, the writes to all topics together
    // (or a list such as `orders=20MB/s,payments=1MB/s`), and the replication throttle.
    pub bandwidth: String,
    pub write_rate: String,
    pub throttle: String,
}

impl Choices {
    /// The valid values of `facts`, with those of `min_isr` and `client`.
    pub(crate) fn chosen_facts(&self) -> Result<BTreeMap<Fact, String>, String> {
        let min_isr = self.min_isr.map(|value| (Fact::MinIsr, value.max(1).to_string()));
        let client = self.client.clone().map(|name| (Fact::Client, name));
        let parse = |(fact, written): (Fact, String)| match fact.parse(&written) {
            Some(value) => Ok((fact, value)),
            None => Err(format!(
                "\"{written:.40}\" is not a valid value for {}; expected {}.",
                fact.name(),
                fact.expected()
            )),
        };
        min_isr.into_iter().chain(client).chain(self.facts.clone()).map(parse).collect()
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Controllers {
    pub count: usize,
    /// The controllers run inside the first brokers.
    pub combined: bool,
}

/// A late replica that has caught up since the paste.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CaughtUp {
    pub broker: i32,
    /// Such as `orders-0`. `None` means all replicas of the broker.
    pub partition: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct NewTopic {
    pub name: String,
    pub partitions: usize,
    pub copies: usize,
}
