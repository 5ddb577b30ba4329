//! The requests of the page's controls that are neither menu entries nor buttons on the board, and their story lines.

use replication::base::librdkafka::CLIENT_SETTING;
use replication::base::version::VERSION_SETTING;
use scenario::free_play::slow_line;
use scenario::session::Session;
use serde::Deserialize;

use super::line::{named, quoted};
use super::produce::{self, RecordsToSend};
use super::{Context, growth, join, plain_board, stream};
use crate::story::config::ConfigScope;
use crate::time::Clock;

#[derive(Deserialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ActionRequest"))]
pub enum Action {
    /// With `loses_answer`, the network drops the leader's response.
    Produce {
        records: RecordsToSend,
        loses_answer: bool,
    },
    /// Starts steady sending with this value of acks, or changes to it. Without a value, stops it.
    KeepSending {
        #[cfg_attr(test, ts(type = "'0' | '1' | 'all' | null"))]
        acks: Option<String>,
        /// Records per second. Without it, the rate stays what it was.
        #[cfg_attr(test, ts(optional))]
        rate: Option<u32>,
        /// A topic that must be among those sent to, if the cluster has too many to send to all.
        #[cfg_attr(test, ts(optional))]
        topic: Option<String>,
        /// As in `RecordsToSend`.
        #[cfg_attr(test, ts(optional))]
        from: Option<String>,
    },
    /// Free play's *+ topic* and *+ broker*.
    AddTopic,
    AddBroker,
    /// Lets time pass until this many µs after the story's `begin`.
    WaitUntil {
        micros: u64,
    },
    /// Adds latency to the connection between two processes.
    SlowConnection {
        from: String,
        to: String,
        millis: u32,
    },
    /// Switches one of Kafka's safety rules on or off.
    SwitchRule {
        name: String,
        is_on: bool,
    },
    /// Changes a setting in the middle of the run. An empty `owner` is the cluster, and an empty `value` the default.
    Configure {
        scope: ConfigScope,
        owner: String,
        name: String,
        value: String,
    },
    /// Runs a command that prints, with an `option` such as `time=earliest`. Without a topic it covers all.
    RunTool {
        command: String,
        topic: Option<String>,
        option: String,
    },
    /// Prints what the console producer or consumer would print for a client.
    PrintClient {
        client: String,
        option: String,
    },
}

/// The story lines that carry out an action at the session's current position. `None` if no line can: a rack, the
/// version, the client and the settings of all brokers together change only when the story runs again.
pub fn action_lines(session: &Session, clock: Clock, action: &Action) -> Option<String> {
    let words = |words: &[&str]| join(words.iter().filter(|word| !word.is_empty()), " ");
    let with_board = |write: &dyn Fn(Context<'_>) -> Option<String>| {
        write(Context { session, board: &plain_board(session, clock, None) })
    };
    Some(match action {
        Action::KeepSending { acks: None, .. } => with_board(&stream::stop)?,
        Action::KeepSending { acks: Some(acks), rate, topic, from } => {
            with_board(&|context| stream::keep_sending(context, acks, *rate, topic.as_deref(), from.as_deref()))?
        }
        Action::AddTopic => with_board(&growth::add_topic)?,
        Action::AddBroker => with_board(&growth::add_broker)?,
        Action::Produce { records, loses_answer } => {
            let board = plain_board(session, clock, Some(&records.partition_name()));
            produce::lines(Context { session, board: &board }, records, *loses_answer)
        }
        Action::WaitUntil { micros } => format!("run to {micros}us"),
        Action::SlowConnection { from, to, millis } => {
            slow_line(&format!("{from}-{to}"), &format!("{millis}ms"), session.delay_place())
        }
        Action::SwitchRule { name, is_on } => words(&["rule", name, if *is_on { "on" } else { "off" }]),
        Action::Configure { scope, owner, name, value } => {
            let change = if value.is_empty() { format!("{name}=") } else { named(name, value) };
            words(&[config_command(*scope, owner, name)?, owner, &change])
        }
        Action::RunTool { command, topic, option } if command == "reassign generate" => {
            let board = plain_board(session, clock, None);
            let topics =
                topic.clone().map_or_else(|| Context { session, board: &board }.topic_names(), |one| vec![one]);
            if topics.is_empty() {
                return None;
            }
            let brokers = named("brokers", &join(board.brokers.iter().map(|broker| broker.id), ","));
            words(&[command, &join(topics.iter().map(|topic| quoted(topic)), " "), &brokers, option])
        }
        Action::RunTool { command, topic, option } => {
            let topic = if matches!(command.as_str(), "describe" | "get-offsets") { topic.as_deref() } else { None };
            words(&[command, &topic.map(quoted).unwrap_or_default(), option])
        }
        Action::PrintClient { client, option } => words(&["print", client, option]),
    })
}

fn config_command(scope: ConfigScope, owner: &str, setting: &str) -> Option<&'static str> {
    match scope {
        ConfigScope::Topic if owner.is_empty() => Some("config cluster"),
        _ if owner.is_empty() || ["broker.rack", VERSION_SETTING, CLIENT_SETTING].contains(&setting) => None,
        ConfigScope::Topic => Some("config topic"),
        ConfigScope::Broker | ConfigScope::Controller => Some("config process"),
        ConfigScope::Producer => Some("config producer"),
        ConfigScope::Consumer => Some("config consumer"),
    }
}
