//! Kafka's tools, one module each. `--help` and tab completion are generated from each tool's list of flags.

mod broker_api_versions;
mod cluster;
mod configs;
mod console_consumer;
mod console_producer;
mod consumer_groups;
mod consumer_options;
mod delete_records;
mod directory_moves;
mod get_offsets;
mod json_file;
mod kcat;
mod leader_election;
mod line_reader;
mod log_dirs;
pub(crate) mod metadata;
mod metadata_quorum;
pub(crate) mod producer_settings;
mod reassign_partitions;
mod server;
mod topics;
mod transactions;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::options::KafkaTool;
use crate::properties::is_listed;

pub static TOOLS: [&KafkaTool; 17] = [
    &topics::TOOL,
    &console_producer::TOOL,
    &console_consumer::TOOL,
    &consumer_groups::TOOL,
    &configs::TOOL,
    &get_offsets::TOOL,
    &reassign_partitions::TOOL,
    &leader_election::TOOL,
    &delete_records::TOOL,
    &transactions::TOOL,
    &metadata_quorum::TOOL,
    &cluster::TOOL,
    &log_dirs::TOOL,
    &broker_api_versions::TOOL,
    &server::STOP,
    &server::START,
    &kcat::TOOL,
];

/// A console client that is running.
#[derive(Clone, Debug)]
pub enum Job {
    Producer(console_producer::Producer),
    Consumer(console_consumer::Consumer),
}

impl Job {
    /// Ends the client and prints its final output.
    pub fn stop(&self, context: &mut Context<'_>) -> Outcome {
        match self {
            Job::Producer(producer) => producer.stop(context),
            Job::Consumer(consumer) => consumer.stop(context),
        }
    }
}

pub fn find(program: &str) -> Option<&'static KafkaTool> {
    let name = if program == "kafkacat" { "kcat" } else { program };
    TOOLS.iter().copied().find(|tool| tool.name == name)
}

/// Whether a program is one of Kafka's tools, modelled or not.
pub fn is_kafka_program(program: &str) -> bool {
    const UNMODELLED_TOOLS: &str = "acls client-metrics delegation-tokens dump-log e2e-latency features jmx metadata-shell \
        preferred-replica-election replica-verification run-class storage streams-application-reset verifiable-consumer \
        verifiable-producer verifiable-share-consumer";
    let is_unmodelled = |name: &str| {
        let is_console_client = name.contains("console-") && (name.ends_with("consumer") || name.ends_with("producer"));
        is_listed(UNMODELLED_TOOLS, name)
            || is_console_client
            || name.ends_with("groups")
            || name.ends_with("perf-test")
    };
    find(program).is_some() || program == "zookeeper-shell" || program.strip_prefix("kafka-").is_some_and(is_unmodelled)
}

pub fn execute(program: &str, args: &[String], context: &mut Context<'_>) -> Outcome {
    match find(program) {
        Some(tool) if tool.name == "kcat" => {
            let args = kcat::separate_flags(args);
            kcat::check_mode(&args).and_then(|()| tool.execute(&args, context))
        }
        Some(tool) => tool.execute(args, context),
        None => {
            let note = format!("{program} is not modelled. The console's help lists the tools that are.");
            Err(Failure::rejection(note).marked_not_modelled())
        }
    }
}
