//! The exact output of Kafka's command-line tools, standard output and standard error together.
//!
//! A read-only tool's output (`kafka-topics --describe`, `kafka-get-offsets`) follows from the state at a position. An
//! admin tool's follows from the response to its earlier request, and a console client's from all steps so far.
//!
//! Differs: a read-only tool takes no time here. In Kafka it asks brokers, which may have different metadata or keep it
//! waiting. Commands are shown without `--bootstrap-server`.
//!
//! Source: org.apache.kafka.tools.

use simulation::cluster::Cluster;
use simulation::history::{History, Position};

use crate::language::value::PartitionName;

pub mod admin;
pub mod configs;
pub mod console_consumer;
pub mod console_producer;
mod delete_records;
mod forwarding;
mod generate;
pub mod groups;
mod hash_order;
mod log_dirs;
mod log_line;
pub mod offsets;
pub mod raft;
pub mod reassignment;
pub mod topics;
pub mod txn;

/// What a line of a story asks to be printed.
#[derive(Clone, PartialEq, Debug)]
pub enum Tool {
    Describe(topics::Described),
    DescribeConfigs {
        entities: configs::Entities,
        all: bool,
    },
    GetOffsets(offsets::Wanted),
    Groups(groups::GroupsTool),
    ListTopics {
        exclude_internal: bool,
    },
    LogDirs,
    Transactions(txn::Query),
    DescribeQuorum(raft::Report),
    ReassignmentList,
    ReassignmentVerify(Vec<(PartitionName, Vec<i32>)>),
    ReassignmentGenerate {
        topics: Vec<String>,
        brokers: Vec<i32>,
    },
    /// What a tool said about the answer to a request of this name.
    Answer(String),
    ConsoleProducer(String),
    ConsoleConsumer {
        name: String,
        formatter: console_consumer::Formatter,
    },
}

/// A command line and its output.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Printout {
    /// As one would type it, without where the cluster is.
    pub command: String,
    /// Each line ends with a line feed.
    pub output: String,
    /// It has ended: nothing more will be printed.
    pub done: bool,
}

impl Printout {
    pub(crate) fn of(command: String, output: String) -> Self {
        Printout { command, output, done: true }
    }
}

impl Tool {
    /// The command line of a read-only tool.
    pub fn looking_command(&self) -> Option<String> {
        Some(match self {
            Tool::Describe(wanted) => topics::command(wanted),
            Tool::DescribeConfigs { entities, all } => configs::command(entities, *all),
            Tool::ListTopics { exclude_internal: false } => "kafka-topics.sh --list".into(),
            Tool::ListTopics { exclude_internal: true } => "kafka-topics.sh --list --exclude-internal".into(),
            Tool::GetOffsets(wanted) => offsets::command(wanted),
            Tool::Groups(tool) => tool.command(),
            Tool::DescribeQuorum(report) => report.command(),
            Tool::Transactions(query) => query.command(),
            Tool::LogDirs => "kafka-log-dirs.sh --describe".into(),
            Tool::ReassignmentList => "kafka-reassign-partitions.sh --list".into(),
            Tool::ReassignmentVerify(_) => {
                "kafka-reassign-partitions.sh --verify --reassignment-json-file plan.json".into()
            }
            Tool::ReassignmentGenerate { brokers, .. } => {
                let brokers: Vec<String> = brokers.iter().map(ToString::to_string).collect();
                let command =
                    "kafka-reassign-partitions.sh --generate --topics-to-move-json-file topics.json --broker-list ";
                command.to_string() + &brokers.join(",")
            }
            Tool::Answer(_) | Tool::ConsoleProducer(_) | Tool::ConsoleConsumer { .. } => return None,
        })
    }
}

/// The output of a read-only tool.
pub fn look(cluster: &Cluster, tool: &Tool) -> Option<Printout> {
    let output = match tool {
        Tool::Describe(wanted @ topics::Described { from: Some(broker), .. })
            if !forwarding::reaches_controller(cluster, wanted.from) =>
        {
            let remark =
                format!("# what b{broker} believes; kafka-topics.sh --describe would time out without the controller");
            return Some(Printout::of(remark, topics::describe(cluster, wanted)));
        }
        Tool::Describe(wanted) => topics::describe(cluster, wanted),
        Tool::DescribeQuorum(report) => raft::describe(cluster, *report),
        Tool::Transactions(query) => query.output(cluster),
        Tool::LogDirs => log_dirs::describe(cluster),
        Tool::ReassignmentList | Tool::ReassignmentVerify(_) if !forwarding::reaches_controller(cluster, None) => {
            admin::listing_timed_out()
        }
        Tool::DescribeConfigs { entities, all } => configs::describe(cluster, entities, *all),
        Tool::ListTopics { exclude_internal } => topics::list(cluster, *exclude_internal),
        Tool::GetOffsets(wanted) => offsets::get_offsets(cluster, wanted),
        Tool::Groups(tool) => tool.output(cluster),
        Tool::ReassignmentList => reassignment::list(cluster),
        Tool::ReassignmentVerify(plan) => reassignment::verify(cluster, plan),
        Tool::ReassignmentGenerate { topics, brokers } => generate::generate(cluster, topics, brokers),
        Tool::Answer(_) | Tool::ConsoleProducer(_) | Tool::ConsoleConsumer { .. } => return None,
    };
    Some(Printout::of(tool.looking_command()?, output))
}

/// A tool's output at the history's current position. `tag` resolves a request's name.
pub fn print(history: &mut History, tool: &Tool, tag: impl Fn(&str) -> Option<u32>) -> Printout {
    if let Tool::DescribeQuorum(report) = tool {
        return raft::describe_after_election(history.world(), *report);
    }
    if let Some(printout) = look(&history.world().cluster, tool) {
        return printout;
    }
    match tool {
        Tool::Answer(name) => {
            let position = history.position();
            let asked = tag(name).and_then(|tag| admin::printout(history, tag, position));
            asked.unwrap_or_else(|| Printout::of(String::new(), String::new()))
        }
        _ => Console::new(tool.clone()).print(history),
    }
}

/// Caches a console client's output by step, so that printing it again costs only the new steps.
#[derive(Clone, Debug)]
pub struct Console {
    pub tool: Tool,
    /// Steps that were looked at.
    seen: Position,
    /// By the position after the step that printed it.
    printed: Vec<(Position, String)>,
    count: console_consumer::Count,
}

impl Console {
    pub fn new(tool: Tool) -> Self {
        Console { tool, seen: 0, printed: Vec::new(), count: console_consumer::Count::default() }
    }

    /// The output at the history's current position. Always pass the same history.
    pub fn print(&mut self, history: &mut History) -> Printout {
        let position = history.position();
        if position > self.seen {
            let Console { tool, seen, printed, count } = self;
            history.each_step(*seen, position, &mut |step, world| {
                let lines = match tool {
                    Tool::ConsoleProducer(name) => console_producer::lines(step, world, name),
                    Tool::ConsoleConsumer { name, formatter } => {
                        console_consumer::lines(step, world, name, formatter, count)
                    }
                    _ => return,
                };
                if !lines.is_empty() {
                    printed.push((step.number, lines));
                }
            });
            self.seen = position;
        }
        let so_far = self.printed.iter().take_while(|(at, _)| *at <= position);
        Printout {
            command: match &self.tool {
                Tool::ConsoleProducer(name) => console_producer::command(history.world(), name),
                Tool::ConsoleConsumer { name, formatter } => {
                    console_consumer::command(&history.world().cluster, name, formatter)
                }
                _ => String::new(),
            },
            output: so_far.map(|(_, lines)| lines.as_str()).collect(),
            done: self.count.is_over,
        }
    }
}
