//! kafka-transactions. Source: TransactionsCommand.

use printed::txn::{HangingSearch, Query, abort_request, reaches_coordinator, terminate_request};
use printed::{PartitionName, Tool, waiting};
use replication::base::id::BrokerId;
use replication::client::admin::API_TIMEOUT;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::options::{BOOTSTRAP_SERVER, COMMAND_CONFIG, HELP, KafkaTool, Options, VERSION, flag, unmodelled};
use crate::text::quoted;

pub static TOOL: KafkaTool = KafkaTool {
    name: "kafka-transactions",
    summary: "list and describe transactions, find and abort hanging ones",
    subcommands: &[
        ("list", "duration-filter transactional-id-pattern"),
        ("describe", "transactional-id"),
        ("describe-producers", "broker-id topic partition"),
        ("abort", "topic partition start-offset producer-id producer-epoch coordinator-epoch"),
        ("find-hanging", "broker-id max-transaction-timeout topic partition"),
        ("forceTerminateTransaction", "transactionalId"),
    ],
    leading_flags: "bootstrap-server command-config version",
    flags: &[
        flag("transactional-id", "TRANSACTIONAL-ID", "With describe: the id to describe"),
        flag("topic", "TOPIC", "With describe-producers, find-hanging and abort"),
        flag("partition", "NUMBER", "A partition of that topic"),
        flag("broker-id", "BROKER", "Ask this broker's replicas"),
        flag("start-offset", "OFFSET", "With abort: where the transaction starts"),
        flag("max-transaction-timeout", "MINUTES", "With find-hanging: how long it must have been idle; 15 without it"),
        flag("duration-filter", "MS", "With list: only transactions that began longer ago"),
        flag("transactionalId", "TRANSACTIONAL-ID", "With forceTerminateTransaction: the id to terminate"),
        unmodelled("transactional-id-pattern", "REGEX"),
        unmodelled("producer-id", "ID"),
        unmodelled("producer-epoch", "EPOCH"),
        unmodelled("coordinator-epoch", "EPOCH"),
        BOOTSTRAP_SERVER,
        COMMAND_CONFIG,
        HELP.short('h'),
        VERSION.short('v'),
    ],
    report: |exception, _| format!("kafka-transactions.sh: error: {}", exception.message_line()),
    run,
    ..KafkaTool::DEFAULT
};

fn run(options: &mut Options<'_>, context: &mut Context<'_>) -> Outcome {
    let subcommand = options.subcommand()?;
    let broker = options.optional_int_argument("broker-id")?.map(BrokerId);
    let query = match subcommand {
        "list" => {
            let min_ms = if options.has("duration-filter") { options.long_argument("duration-filter")? } else { -1 };
            Query::List { longer_than_ms: (min_ms >= 0).then_some(min_ms) }
        }
        "describe" => Query::Describe(options.argument("transactional-id")?.into()),
        "describe-producers" => Query::DescribeProducers { partition: partition(options)?, broker },
        "find-hanging" => Query::FindHanging(HangingSearch {
            topic: options.get("topic").map(String::from),
            partition: options.optional_int_argument("partition")?,
            broker,
            minutes: options.optional_int_argument("max-transaction-timeout")?.map(i64::from),
        }),
        "abort" => return abort(options, context),
        _ => return terminate(options.argument("transactionalId")?, context),
    };
    context.query(Tool::Transactions(query))
}

fn partition(options: &Options<'_>) -> Outcome<PartitionName> {
    Ok(PartitionName { topic: options.argument("topic")?.into(), partition: options.int_argument("partition")? })
}

fn abort(options: &Options<'_>, context: &mut Context<'_>) -> Outcome {
    let partition = partition(options)?;
    if !options.has("start-offset") {
        return Err(match options.has("producer-id") {
            true => Failure::not_modelled("abort without --start-offset"),
            false => Failure::line(
                "The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) or with \
                 --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)",
            ),
        });
    }
    let start = options.long_argument("start-offset")?;
    let line = format!("kafka-transactions abort {} start-offset={start}", quoted(&partition.to_string()));
    context.announce_request(&line)?;
    context.wait_for_cluster(API_TIMEOUT, &|cluster| {
        let id = cluster.partition_named(&partition.topic, partition.partition);
        id.is_none_or(|id| waiting::leader(cluster, id).is_some())
    })?;
    // Build the request only to fail early: if the tool would not send it, `line` is not added to the run's script.
    abort_request(context.cluster(), &partition, start)?;
    context.finish_with_request(&line)
}

fn terminate(id: &str, context: &mut Context<'_>) -> Outcome {
    let line = format!("kafka-transactions force-terminate {}", quoted(id));
    context.announce_request(&line)?;
    context.wait_for_cluster(API_TIMEOUT, &|cluster| reaches_coordinator(cluster, id))?;
    // As in `abort`, this only checks that the request can be sent.
    terminate_request(context.cluster(), id)?;
    context.finish_with_request(&line)
}
