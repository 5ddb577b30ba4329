//! What the page calls the producers and consumers of a run.
//!
//! acks is fixed for a producer, so an application that changes it needs another one. Free play declares one for each
//! value, and a `produce` line with other acks starts one. To the reader they are all the same "producer". So is a copy
//! that the user's own send has started, whatever the producer is called. Any other client has the name that its story gives it.

use replication::base::config::ProcessConfig;
use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use scenario::session::Session;
use serde::Serialize;
use simulation::cluster::Cluster;

use crate::name;

/// The stand-ins of the producer that is called `producer`, with their acks.
const STAND_INS: [(&str, &str); 2] = [("producer-acks-0", "0"), ("producer-acks-1", "1")];

#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ClientName {
    /// Its name in story lines, and everywhere else in the engine's results.
    pub node: String,
    pub role: ClientRole,
    /// The name to show.
    pub name: String,
    /// Present if `name` is the word for its role, which can be translated, followed by this: `-2`, or nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub suffix: Option<String>,
    /// Present if it stands in for another producer, and shares that one's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub acks: Option<&'static str>,
    /// Present if the user has started it by sending with other acks: the producer whose card it shares.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub copy_of: Option<String>,
}

#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ClientRole {
    Producer,
    Consumer,
}

/// `cluster` is that at the end of the run, which has every client that was ever started.
pub(super) fn names(session: &Session, cluster: &Cluster) -> Vec<ClientName> {
    let clients = cluster.slots.iter().filter_map(|(id, slot)| {
        let (role, word) = match slot.config.process {
            ProcessConfig::Producer(_) => (ClientRole::Producer, "producer"),
            ProcessConfig::Consumer(_) => (ClientRole::Consumer, "consumer"),
            _ => return None,
        };
        let node = name::node(cluster, *id);
        let copy = users_copy(session, &node);
        let original = copy.map_or(node.as_str(), |(original, _)| original);
        let acks = copy.map(|(_, acks)| acks).or_else(|| stand_in_acks(session, &node));
        let name = if stand_in_acks(session, original).is_some() { word } else { original }.to_string();
        let copy_of = copy.map(|(original, _)| original.to_string());
        let suffix = name.strip_prefix(word).filter(|suffix| is_generated_suffix(suffix)).map(String::from);
        Some(ClientName { node, role, name, suffix, acks, copy_of })
    });
    clients.collect()
}

/// The acks for which a producer stands in. `None` if an author has declared it, whatever its name.
fn stand_in_acks(session: &Session, node: &str) -> Option<&'static str> {
    let (_, acks) = STAND_INS.iter().find(|(name, _)| *name == node)?;
    (is_free_play(session) || session.acts().any(|act| starts(&act.line.command, node))).then_some(acks)
}

/// For a copy that a `produce` line of the user has started: the producer that it was made from, and its own acks.
fn users_copy<'a>(session: &Session, node: &'a str) -> Option<(&'a str, &'static str)> {
    let (original, acks) = node.rsplit_once("-acks-")?;
    let acks = ["0", "1", "all"].into_iter().find(|value| *value == acks)?;
    session.acts().any(|act| act.is_user_action && starts(&act.line.command, node)).then_some((original, acks))
}

fn starts(command: &Command, producer: &str) -> bool {
    matches!(command, Command::Produce(it) if it.from.new && it.from.name == producer)
}

fn is_generated_suffix(suffix: &str) -> bool {
    let is_number = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    matches!(suffix, "" | "-acks-all") || suffix.strip_prefix('-').is_some_and(is_number)
}
