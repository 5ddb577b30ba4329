//! kafka-log-dirs. Source: LogDirsCommand.

use replication::base::collect::{collect, try_collect};
use replication::base::id::BrokerId;

use crate::context::Context;
use crate::failure::{Failure, Outcome, parse_int};
use crate::options::{BOOTSTRAP_SERVER, COMMAND_CONFIG, HELP, KafkaTool, Options, VERSION, flag, switch};
use crate::printed::log_dirs;
use crate::printed::topics::ids;

pub static TOOL: KafkaTool = KafkaTool {
    name: "kafka-log-dirs",
    summary: "print the size of each replica",
    flags: &[
        switch("describe", "Print the sizes, as JSON"),
        flag("topic-list", "TOPIC", "Only these topics, separated by commas"),
        flag("broker-list", "BROKER", "Only these brokers, separated by commas"),
        BOOTSTRAP_SERVER,
        COMMAND_CONFIG,
        HELP,
        VERSION,
    ],
    run,
    ..KafkaTool::DEFAULT
};

fn run(options: &mut Options<'_>, context: &mut Context<'_>) -> Outcome {
    options.required("describe")?;
    let items_of = |flag| collect(options.get(flag).unwrap_or_default().split(',').filter(|item| !item.is_empty()));
    let wanted_brokers = try_collect(items_of("broker-list").into_iter().map(|id| parse_int(id).map(BrokerId)))?;
    context.announce_broker_query(None)?;
    let mut brokers = log_dirs::brokers(context.cluster());
    let missing = collect(wanted_brokers.iter().copied().filter(|id| !brokers.contains(id)));
    if !missing.is_empty() {
        return Err(Failure::line(&format!(
            "ERROR: The given brokers do not exist from --broker-list: {}. Current existent brokers: {}",
            ids(&missing),
            ids(&brokers)
        )));
    }
    brokers.retain(|id| wanted_brokers.is_empty() || wanted_brokers.contains(id));
    context.finish(Ok(log_dirs::describe(context.cluster(), &brokers, &items_of("topic-list"))))
}
