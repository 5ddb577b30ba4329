//! kafka-leader-election. Source: LeaderElectionCommand.

use printed::admin::election_timed_out;
use printed::text::duplicates;
use replication::base::time::Millis;

use super::json_file::{self, Format};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::options::{
    BOOTSTRAP_SERVER, COMMAND_CONFIG, HELP, KafkaTool, Options, VERSION, cannot_parse, flag, switch, unmodelled,
};
use crate::text::quoted;

pub static TOOL: KafkaTool = KafkaTool {
    name: "kafka-leader-election",
    summary: "elect the preferred replica, or one outside the ISR",
    flags: &[
        flag("election-type", "TYPE", "preferred, or unclean for partitions without a leader")
            .choices("preferred unclean"),
        switch("all-topic-partitions", "Every partition that needs it"),
        flag("topic", "TOPIC", "One topic, together with --partition"),
        flag("partition", "NUMBER", "One partition of that topic"),
        flag("path-to-json-file", "FILE", "A list of partitions; a new name opens an editor")
            .choices("partitions.json"),
        unmodelled("admin.config", "FILE"),
        BOOTSTRAP_SERVER,
        COMMAND_CONFIG,
        HELP,
        VERSION,
    ],
    report: |exception, _| {
        // Java's checked exceptions, from reading the file, arrive wrapped in a RuntimeException.
        let is_checked = exception.0.class.ends_with("IOException") || exception.0.class.ends_with("MappingException");
        if is_checked { exception.wrapped_in("java.lang.RuntimeException") } else { exception }.message_and_trace()
    },
    run,
    ..KafkaTool::DEFAULT
};

/// Source: LeaderElectionCommand.mainNoExit.
const TIMEOUT: Millis = Millis(30_000);
const FORMAT: Format =
    Format { list: "partitions", more_fields: |_| String::new(), invalid: "Replica election data is empty" };

fn run(options: &mut Options<'_>, context: &mut Context<'_>) -> Outcome {
    let failed = |message| Err(Failure::command_failed(message));
    let Some(written) = options.get("election-type") else {
        return failed("Missing required option(s): election-type");
    };
    if options.among("topic all-topic-partitions path-to-json-file").len() != 1 {
        return failed(
            "One and only one of the following options is required: topic, all-topic-partitions, path-to-json-file",
        );
    }
    match (options.has("topic"), options.has("partition")) {
        (true, false) => return failed("Missing required option(s): partition"),
        (false, true) => return failed("Option partition is only allowed if topic is used"),
        _ => {}
    }
    let election = written.to_ascii_lowercase();
    if election != "preferred" && election != "unclean" {
        let message = format!("Value [{written}] is not one of [[PREFERRED,UNCLEAN]]");
        let cause = Failure::exception("joptsimple.ValueConversionException", &message);
        return Err(cannot_parse("election-type", written, &cause));
    }
    let names = parse_partitions(options, context)?;
    // The request is made by a line of the story, the run's script. There, a list of partitions needs `elect each`.
    let command = if names.len() > 1 { "elect each" } else { "elect" };
    let names: String = names.iter().map(|name| format!(" {}", quoted(name))).collect();
    let line = format!("{command} {election}{names}");
    context.announce_request(&line)?;
    context.connect(TIMEOUT, ["electLeaders"; 2], &|message| election_timed_out(message, ""))?;
    context.finish_with_request(&line)
}

/// The names of the partitions to elect a leader for. An empty list stands for all.
fn parse_partitions(options: &Options<'_>, context: &mut Context<'_>) -> Outcome<Vec<String>> {
    if let Some((topic, partition)) = options.get("topic").zip(options.integer("partition")?) {
        return Ok(vec![format!("{topic}-{partition}")]);
    }
    let Some(path) = options.get("path-to-json-file") else { return Ok(Vec::new()) };
    let file = json_file::read(path, &FORMAT, context)?;
    let missing = || Failure::operation_failed("Replica election data is missing \"partitions\" field");
    let mut names = Vec::new();
    for item in file.list("partitions")?.ok_or_else(missing)? {
        names.push(json_file::partition(item)?.to_string());
    }
    if let Some(repeated) = duplicates(&names, ", ") {
        return Err(Failure::operation_failed(&format!(
            "Replica election data contains duplicate partitions: [{repeated}]"
        )));
    }
    if names.is_empty() { Err(json_file::empty()) } else { Ok(names) }
}
