//! The exact output of Kafka's command-line tools, standard output and standard error together.
//!
//! A position is the number of simulation steps so far. The output of a read-only tool, such as `kafka-get-offsets`,
//! follows from the state at one position. An admin tool's follows from the response to its earlier request, and a
//! console client's from all steps so far.
//!
//! Differs: a read-only tool waits on a clone (see `waiting`), so it takes no time in the run. In Kafka it asks brokers,
//! which may have different metadata. Commands are shown without `--bootstrap-server`.
//!
//! Source: org.apache.kafka.tools.

use std::fmt;

use itertools::Itertools;
use replication::base::id::NamedPartition;
use simulation::cluster::Cluster;
use simulation::history::{History, Position};

pub mod admin;
pub mod configs;
pub mod console_consumer;
pub mod console_producer;
pub mod delete_records;
pub mod directory_moves;
pub mod forwarding;
pub mod generate;
pub mod groups;
pub mod hash_order;
pub mod log_dirs;
mod log_line;
pub mod offsets;
pub mod partitions;
pub mod raft;
pub mod reassignment;
mod table;
pub mod text;
pub mod throttle;
pub mod topics;
pub mod txn;
pub mod waiting;

/// A partition by its topic's name, such as `orders.placed-0`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PartitionName {
    pub topic: String,
    pub partition: i32,
}

impl PartitionName {
    pub fn named(&self) -> NamedPartition {
        NamedPartition { topic: self.topic.as_str().into(), partition: self.partition }
    }
}

impl fmt::Display for PartitionName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.partition)
    }
}

/// What a tool prints: `Ok` if it exits with status 0, `Err` if it fails.
pub type Text = Result<String, String>;

/// What a line of a story asks to be printed.
#[derive(Clone, PartialEq, Debug)]
pub enum Tool {
    Describe(topics::DescribeOptions),
    DescribeConfigs {
        entities: configs::Entities,
        all: bool,
    },
    GetOffsets(offsets::OffsetsQuery),
    Groups(groups::GroupsTool),
    ListTopics {
        exclude_internal: bool,
    },
    LogDirs,
    Transactions(txn::Query),
    DescribeQuorum(raft::Report),
    ReassignmentList,
    /// Holds the plan: each partition with the ids of its target replicas.
    ReassignmentVerify(Vec<(PartitionName, Vec<i32>)>),
    ReassignmentGenerate {
        topics: Vec<String>,
        brokers: Vec<i32>,
    },
    /// The output of the admin tool that sent the request with this name.
    RequestOutput(String),
    /// Holds the producer's name.
    ConsoleProducer(String),
    ConsoleConsumer {
        name: String,
        formatter: console_consumer::Formatter,
    },
}

/// A command line and its output.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Printout {
    /// The command line, without `--bootstrap-server`.
    pub command: String,
    /// Each line ends with a line feed.
    pub output: String,
    /// The tool has exited, so nothing more will be printed.
    pub done: bool,
    /// The tool exits with a status other than 0.
    pub failed: bool,
}

impl Printout {
    /// The printout of a tool that has ended.
    pub fn of(command: String, text: Text) -> Self {
        let failed = text.is_err();
        let (Ok(output) | Err(output)) = text;
        Printout { command, output, done: true, failed }
    }

    pub fn text(self) -> Text {
        if self.failed { Err(self.output) } else { Ok(self.output) }
    }
}

impl Tool {
    /// The command line of a read-only tool.
    pub fn query_command(&self) -> Option<String> {
        Some(match self {
            Tool::Describe(options) => topics::command(options),
            Tool::DescribeConfigs { entities, all } => {
                format!("kafka-configs.sh {}", configs::arguments(entities, *all))
            }
            Tool::ListTopics { exclude_internal: false } => "kafka-topics.sh --list".into(),
            Tool::ListTopics { exclude_internal: true } => "kafka-topics.sh --list --exclude-internal".into(),
            Tool::GetOffsets(options) => offsets::command(options),
            Tool::Groups(tool) => tool.command(),
            Tool::DescribeQuorum(report) => report.command(),
            Tool::Transactions(query) => query.command(),
            Tool::LogDirs => "kafka-log-dirs.sh --describe".into(),
            Tool::ReassignmentList => "kafka-reassign-partitions.sh --list".into(),
            Tool::ReassignmentVerify(_) => {
                "kafka-reassign-partitions.sh --verify --reassignment-json-file plan.json".into()
            }
            Tool::ReassignmentGenerate { brokers, .. } => {
                let command =
                    "kafka-reassign-partitions.sh --generate --topics-to-move-json-file topics.json --broker-list ";
                command.to_string() + &brokers.iter().join(",")
            }
            Tool::RequestOutput(_) | Tool::ConsoleProducer(_) | Tool::ConsoleConsumer { .. } => return None,
        })
    }
}

/// The output of a read-only tool; `None` for any other.
pub fn query(cluster: &Cluster, tool: &Tool) -> Option<Printout> {
    let command = tool.query_command()?;
    let cluster = &mut cluster.clone();
    let output = match tool {
        Tool::Describe(options @ topics::DescribeOptions { from: Some(broker), .. })
            if !forwarding::reaches_controller(cluster, options.from) =>
        {
            let remark =
                format!("# what b{broker} believes; kafka-topics.sh --describe would time out without the controller");
            return Some(Printout::of(remark, topics::try_describe(cluster, options)));
        }
        Tool::Describe(options) => topics::try_describe(cluster, options),
        Tool::DescribeQuorum(report) => raft::describe(cluster, *report),
        Tool::Transactions(query) => query.output(cluster),
        Tool::LogDirs => log_dirs::describe(cluster, &[], &[]),
        Tool::ReassignmentList | Tool::ReassignmentVerify(_) if !forwarding::reaches_controller(cluster, None) => {
            Err(admin::listing_timed_out())
        }
        Tool::DescribeConfigs { entities, all } => {
            configs::describe(cluster, entities, *all, &configs::arguments(entities, *all))
        }
        Tool::ListTopics { exclude_internal } => topics::list(cluster, *exclude_internal),
        Tool::GetOffsets(options) => offsets::get_offsets(cluster, options),
        Tool::Groups(tool) => Ok(tool.output(cluster)),
        Tool::ReassignmentList => Ok(reassignment::list(cluster)),
        Tool::ReassignmentVerify(plan) => reassignment::verify(cluster, plan),
        Tool::ReassignmentGenerate { topics, brokers } => generate::generate(cluster, topics, brokers),
        Tool::RequestOutput(_) | Tool::ConsoleProducer(_) | Tool::ConsoleConsumer { .. } => return None,
    };
    Some(Printout::of(command, output))
}

/// A tool's output at the history's current position. `tag` gives the position at which a named request was sent.
pub fn print(history: &mut History, tool: &Tool, tag: impl Fn(&str) -> Option<u32>) -> Printout {
    if let Some(printout) = query(&history.world().cluster, tool) {
        return printout;
    }
    let position = history.position();
    let printout = match tool {
        Tool::RequestOutput(name) => tag(name).and_then(|tag| admin::printout(history, tag, position)),
        _ => ConsoleCache::default().print(history, tool),
    };
    printout.unwrap_or_else(|| Printout::of(String::new(), Ok(String::new())))
}

/// The output of the console clients that were printed most recently, the latest first.
/// A cache belongs to one history, and must be replaced if any of that history's steps change.
#[derive(Clone, Debug, Default)]
pub struct ConsoleCache(Vec<Console>);

impl ConsoleCache {
    const CAPACITY: usize = 8;

    /// A console client's output at the history's current position; `None` for any other tool.
    pub fn print(&mut self, history: &mut History, tool: &Tool) -> Option<Printout> {
        let (name, formatter) = match tool {
            Tool::ConsoleProducer(name) => (name, None),
            Tool::ConsoleConsumer { name, formatter } => (name, Some(formatter)),
            _ => return None,
        };
        let cached = self.0.iter().position(|console| console.name == *name && console.formatter.as_ref() == formatter);
        let new = || Console { name: name.clone(), formatter: formatter.cloned(), ..Console::default() };
        let console = cached.map_or_else(new, |index| self.0.remove(index));
        self.0.insert(0, console);
        self.0.truncate(Self::CAPACITY);
        Some(self.0[0].print(history))
    }
}

/// Caches a console client's output by step, so that printing it again costs only the new steps.
#[derive(Clone, Debug, Default)]
struct Console {
    name: String,
    /// A consumer has one; a producer has none. Together with `name` it is the key in `ConsoleCache`.
    formatter: Option<console_consumer::Formatter>,
    /// The position up to which steps have been scanned.
    scanned_to: Position,
    /// Each piece of output, with the position after the step that printed it.
    printed: Vec<(Position, String)>,
    count: console_consumer::MessageCount,
}

impl Console {
    /// The output at the history's current position. Always pass the same history.
    fn print(&mut self, history: &mut History) -> Printout {
        let position = history.position();
        if position > self.scanned_to {
            let Console { name, formatter, scanned_to, printed, count } = self;
            history.each_step(*scanned_to, position, &mut |step, world| {
                let lines = match formatter {
                    None => console_producer::lines(step, world, name),
                    Some(formatter) => console_consumer::lines(step, world, name, formatter, count),
                };
                if !lines.is_empty() {
                    printed.push((step.number, lines));
                }
            });
            self.scanned_to = position;
        }
        let so_far = self.printed.iter().take_while(|(at, _)| *at <= position);
        // The consumer exits in the step that prints its last line, which may lie ahead after a seek.
        let has_printed_all = self.printed.last().is_some_and(|(at, _)| *at <= position);
        Printout {
            command: match &self.formatter {
                None => console_producer::command(history.world(), &self.name),
                Some(formatter) => console_consumer::command(&history.world().cluster, &self.name, formatter),
            },
            output: so_far.map(|(_, lines)| lines.as_str()).collect(),
            done: self.count.has_exited && has_printed_all,
            failed: false,
        }
    }
}
