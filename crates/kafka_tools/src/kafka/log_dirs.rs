//! kafka-log-dirs. Source: LogDirsCommand.

use printed::log_dirs;
use replication::base::id::BrokerId;
use scenario::tools::Effect;

use crate::context::Context;
use crate::failure::{Outcome, parse_int};
use crate::options::{BOOTSTRAP_SERVER, COMMAND_CONFIG, HELP, KafkaTool, Options, VERSION, flag, switch};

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
    let items_of =
        |flag| options.get(flag).unwrap_or_default().split(',').filter(|item| !item.is_empty()).collect::<Vec<_>>();
    let wanted_brokers =
        items_of("broker-list").into_iter().map(|id| parse_int(id).map(BrokerId)).collect::<Result<Vec<_>, _>>()?;
    context.announce(Effect::Query(None))?;
    context.finish(log_dirs::describe(&mut context.cluster().clone(), &wanted_brokers, &items_of("topic-list")))
}
