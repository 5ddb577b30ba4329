//! kafka-console-consumer. It adds a consumer to the simulated cluster, through lines of the story (the text from which
//! the run is replayed). Without a group id it joins no group, and assigns the partitions to itself.
//!
//! Source: ConsoleConsumer, ConsoleConsumerOptions, DefaultMessageFormatter.

use replication::base::config::ConsumerConfig;
use replication::base::id::TopicPartition;
use replication::base::offset::Offset;
use simulation::history::Position;
use simulation::names::partition_name;

use super::Job;
use super::console_producer::report;
use super::metadata::{self, TopicFilter};
use crate::context::{Context, Effect};
use crate::failure::{Failure, Outcome};
use crate::host::{Host, SECOND};
use crate::options::{BOOTSTRAP_SERVER, HELP, KafkaTool, Options, VERSION, deprecated, flag, switch, unmodelled};
use crate::printed::console_consumer::{Formatter, for_each_record, total};
use crate::printed::{PartitionName, Tool};
use crate::properties::{Properties, is_among, is_listed};
use crate::settings::Scope;
use crate::text::is_digits;

pub static TOOL: KafkaTool = KafkaTool {
    name: "kafka-console-consumer",
    summary: "print records as they become readable",
    flags: &[
        flag("topic", "TOPIC", "The topic to read"),
        switch("from-beginning", "Start at the oldest record, not after the newest"),
        flag("max-messages", "COUNT", "Exit after this many records"),
        flag("timeout-ms", "MS", "Exit when no record arrives for this long"),
        flag("partition", "NUMBER", "Read only this partition"),
        flag("offset", "OFFSET", "Where to start in that partition").choices("earliest latest"),
        flag("include", "REGEX", "Read all topics that match now"),
        flag("isolation-level", "LEVEL", "Sets isolation.level").choices("read_committed read_uncommitted"),
        flag("formatter-property", "NAME=VALUE", "What is printed: print.key=true, print.offset=true")
            .choices(
                "print.key=true print.offset=true print.partition=true print.timestamp=true print.headers=true \
                 print.epoch=true print.value=true key.separator=",
            )
            .repeatable(),
        flag("formatter-config", "FILE", "Formatter properties from a file"),
        BOOTSTRAP_SERVER,
        flag("command-config", "FILE", "Consumer settings from a properties file"),
        HELP,
        VERSION,
        flag("command-property", "NAME=VALUE", "A consumer setting, such as client.rack=a")
            .settings(ConsumerConfig::SETTINGS)
            .repeatable(),
        deprecated("consumer-property", "NAME=VALUE", "command-property"),
        deprecated("consumer.config", "FILE", "command-config"),
        deprecated("property", "NAME=VALUE", "formatter-property"),
        flag("group", "GROUP", "Join this group, and continue from its committed offsets"),
        unmodelled("formatter", "CLASS"),
        unmodelled("key-deserializer", "CLASS"),
        unmodelled("value-deserializer", "CLASS"),
        unmodelled("skip-message-on-error", ""),
        unmodelled("enable-systest-events", ""),
    ],
    removed: &[("whitelist", "include"), ("new-consumer", "bootstrap-server")],
    report,
    run,
    ..KafkaTool::DEFAULT
};

const FORMATTER_PROPERTIES: &str =
    "print.key print.offset print.partition print.timestamp print.headers print.epoch print.value key.separator";
/// The most times that `read_until_quiet` waits for a period without records.
const MAX_WAITS: usize = 5;
/// How long to wait for joining or leaving a group: longer than a first rebalance, and than two heartbeats of the
/// consumer protocol.
const JOIN_TIMEOUT: u64 = 12 * SECOND;

fn run(options: &mut Options<'_>, context: &mut Context<'_>) -> Outcome {
    check_flags(options)?;
    let names_old_first = true;
    context.stdout(&options.replace_deprecated("Option", names_old_first)?);
    let timeout_ms = options.integer("timeout-ms")?.and_then(|ms| u64::try_from(ms).ok());
    let consumer = Consumer::start(options, context)?;
    // The time to join a group counts towards `--timeout-ms`. Source: ConsumerWrapper.receive.
    if consumer.has_group && timeout_ms.is_none() {
        consumer.await_assignment(context)?;
    }
    let is_quiet = consumer.read_until_quiet(timeout_ms.map_or(SECOND, |ms| ms * 1_000), context)?;
    let has_ended = consumer.is_done(context.host) || (is_quiet && timeout_ms.is_some());
    if has_ended || context.must_end {
        consumer.stop(context)?;
    } else {
        context.job = Some(Job::Consumer(consumer));
    }
    if !has_ended && context.must_end {
        context.note("The consumer was ended after the last record, so that its output could be passed on.");
    }
    Ok(())
}

fn check_flags(options: &Options<'_>) -> Outcome {
    let has = |name| options.has(name);
    options.check(
        has("topic") == has("include"),
        "Exactly one of the following arguments is required: [topic], [include]",
    )?;
    options.check(has("partition") && !has("topic"), "The topic is required when partition is specified.")?;
    options.check(has("offset") && !has("partition"), "The partition is required when offset is specified.")?;
    options.check(
        has("offset") && has("from-beginning"),
        "Options from-beginning and offset cannot be specified together.",
    )?;
    let start = options.get("offset").unwrap_or("latest");
    let is_valid =
        is_listed("earliest latest", &start.to_ascii_lowercase()) || (is_digits(start) && start.parse::<i64>().is_ok());
    options.check(
        !is_valid,
        &format!(
            "The provided offset value '{start}' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long."
        ),
    )
}

fn parse_settings(options: &Options<'_>, context: &mut Context<'_>) -> Outcome<Properties> {
    let mut settings = Properties::of("command", options, context)?;
    if let Some(group) = options.get("group") {
        if let Some(other) = settings.get("group.id").filter(|other| *other != group) {
            return Err(options.usage_error(&format!(
                "The group ids provided in different places (directly using '--group', via '--consumer-property', or via \
                 '--consumer.config') do not match. Detected group ids: '{group}', '{other}'"
            )));
        }
        settings.set("group.id", group);
    }
    let has_both = settings.get("group.id").is_some() && options.has("partition");
    options.check(has_both, "Options group and partition cannot be specified together.")?;
    if let Some(level) = options.get("isolation-level") {
        settings.set("isolation.level", level);
    }
    if options.has("from-beginning") {
        if let Some(reset) = settings.get("auto.offset.reset").filter(|reset| *reset != "earliest") {
            return Err(Failure::line(&format!(
                "Can't simultaneously specify --from-beginning and 'auto.offset.reset={reset}', please remove one option"
            )));
        }
        settings.set("auto.offset.reset", "earliest");
    }
    // Kafka's tool only logs this exception, and the console leaves its log out.
    settings.check(Scope::Consumer).map_err(|exception| Failure::refusal(exception.0.message))?;
    Ok(settings.known_to(Scope::Consumer, context).modelled(&|name| is_among(ConsumerConfig::SETTINGS, name), context))
}

fn parse_formatter(options: &Options<'_>, context: &mut Context<'_>) -> Outcome<Formatter> {
    let given = Properties::of("formatter", options, context)?;
    let given = given.modelled(&|name| is_listed(FORMATTER_PROPERTIES, name), context);
    // By default only the value is printed.
    let prints = |field: &str| given.is_true(&format!("print.{field}"), field == "value");
    Ok(Formatter {
        timestamp: prints("timestamp"),
        partition: prints("partition"),
        offset: prints("offset"),
        epoch: prints("epoch"),
        headers: prints("headers"),
        key: prints("key"),
        value: prints("value"),
        separator: given.get("key.separator").unwrap_or("\t").into(),
        max_messages: options.integer("max-messages")?.and_then(|count| u64::try_from(count).ok()),
    })
}

fn partitions_to_read(
    filter: &TopicFilter,
    options: &Options<'_>,
    context: &mut Context<'_>,
) -> Outcome<Vec<PartitionName>> {
    let (topic, number) = (options.get("topic"), options.integer("partition")?);
    let topics = match topic {
        Some(topic) => metadata::auto_create(topic, context).map(|()| vec![topic])?,
        None => filter.select(metadata::topic_names(context.cluster()))?,
    };
    let is_wanted =
        |name: &PartitionName| topics.contains(&&*name.topic) && number.is_none_or(|number| number == name.partition);
    let partitions: Vec<_> =
        metadata::partitions(context.cluster()).into_iter().map(|(name, _)| name).filter(is_wanted).collect();
    match (partitions.is_empty(), topic) {
        (false, _) => Ok(partitions),
        (true, Some(topic)) => {
            Err(metadata::no_partition(&PartitionName { topic: topic.into(), partition: number.unwrap_or(0) }))
        }
        (true, None) => {
            let pattern = options.required("include")?;
            Err(Failure::refusal(format!("No topic matches {pattern}. Waiting for one to appear is not modelled.")))
        }
    }
}

/// A running console consumer. `name` is its client's name in the story.
#[derive(Clone, Debug)]
pub struct Consumer {
    name: String,
    formatter: Formatter,
    has_group: bool,
    /// Whether it commits when it closes: it is in a group, and enable.auto.commit is on.
    commits: bool,
    /// The number of steps that the run had taken when it started.
    started_at: Position,
}

impl Consumer {
    fn start(options: &Options<'_>, context: &mut Context<'_>) -> Outcome<Consumer> {
        let (settings, formatter) = (parse_settings(options, context)?, parse_formatter(options, context)?);
        let filter = TopicFilter::new(options.get("include"))?;
        // Reject a malformed number now: a command line that is only being checked gets no further than `announce`.
        options.integer("partition")?;
        let name = context.free_name("console-consumer");
        let line = format!("consumer {name}{}", settings.story_words());
        context.announce(Effect::Client { start: line.clone(), topic: options.get("topic").map(String::from) })?;
        let partitions = partitions_to_read(&filter, options, context)?;
        let has_group = settings.get("group.id").is_some();
        let commits = has_group && settings.is_true("enable.auto.commit", true);
        let consumer = Consumer { name, formatter, has_group, commits, started_at: context.cluster().steps };
        context.act(&line)?;
        if has_group {
            return consumer.subscribe(&partitions, context).map(|()| consumer);
        }
        // With --partition the tool seeks by itself, whatever auto.offset.reset says.
        let from_start = match options.has("partition") {
            true => options.has("from-beginning"),
            false => settings.get("auto.offset.reset") == Some("earliest"),
        };
        let from = options.get("offset").unwrap_or(if from_start { "earliest" } else { "latest" }).to_ascii_lowercase();
        let lines =
            partitions.iter().map(|partition| format!("consume {partition} from={from} by={}\n", consumer.name));
        context.act(&lines.collect::<String>())?;
        Ok(consumer)
    }

    fn subscribe(&self, partitions: &[PartitionName], context: &mut Context<'_>) -> Outcome {
        let mut topics: Vec<_> = partitions.iter().map(|name| &*name.topic).collect();
        topics.dedup();
        context.act(&format!("subscribe {} by={}", topics.join(" "), self.name)).map(drop)
    }

    /// A member that gets no partition waits for the whole `JOIN_TIMEOUT`.
    fn await_assignment(&self, context: &mut Context<'_>) -> Outcome {
        let mut has_partitions = |host: &mut dyn Host| {
            let consumer = host.cluster().client_named(&self.name).and_then(|id| host.cluster().consumer(id));
            consumer.is_some_and(|consumer| !consumer.assigned().is_empty())
        };
        context.wait_until(JOIN_TIMEOUT, &mut has_partitions).map(drop)
    }

    /// Lets model time pass until no record has come for `quiet_micros`, or `--max-messages` is reached.
    /// Returns false if records keep coming.
    fn read_until_quiet(&self, quiet_micros: u64, context: &mut Context<'_>) -> Outcome<bool> {
        for _ in 0..MAX_WAITS {
            let before = self.output(context.host).len();
            if context.wait_until(quiet_micros, &mut |host| self.is_done(host))?
                || self.output(context.host).len() == before
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// What it has printed up to the run's current position, including its last line after `--max-messages`.
    pub fn output(&self, host: &mut dyn Host) -> String {
        match self.formatter.max_messages {
            Some(0) => total(0),
            _ => {
                host.print(&Tool::ConsoleConsumer { name: self.name.clone(), formatter: self.formatter.clone() }).output
            }
        }
    }

    /// Whether it has printed `--max-messages` records, and only needs to be closed.
    pub fn is_done(&self, host: &mut dyn Host) -> bool {
        self.formatter.max_messages.is_some_and(|count| self.output(host).ends_with(&total(count)))
    }

    /// Prints the records and their total, closes the consumer, and waits until it has left its group.
    pub fn stop(&self, context: &mut Context<'_>) -> Outcome {
        let received = self.received(context.host);
        let printed = received.len().min(self.formatter.max_messages.map_or(usize::MAX, |count| count as usize));
        let (output, last_line) = (self.output(context.host), total(printed as u64));
        let is_done = self.formatter.max_messages == Some(printed as u64);
        // After `--max-messages` the output already ends with the total, which belongs on standard error.
        context.stdout(output.strip_suffix(&last_line).filter(|_| is_done).unwrap_or(&output));
        context.stderr(&last_line);
        if self.commits && printed < received.len() {
            self.commit_unprinted(&received[printed..], context)?;
        }
        context.act(&format!("close {}", self.name))?;
        let mut has_left = |host: &mut dyn Host| {
            let (id, groups) = (host.cluster().client_named(&self.name), host.cluster().groups());
            !groups.iter().any(|group| group.members.iter().any(|member| Some(member.id.client) == id))
        };
        context.wait_until(JOIN_TIMEOUT, &mut has_left).map(drop)
    }

    /// The partition and offset of each record that the consumer has handed to the tool, in order.
    fn received(&self, host: &mut dyn Host) -> Vec<(TopicPartition, Offset)> {
        let mut records = Vec::new();
        if let Some(history) = host.history() {
            history.each_step(self.started_at, history.position(), &mut |step, world| {
                for_each_record(step, world, &self.name, &mut |partition, offset, _| records.push((partition, offset)));
            });
        }
        records
    }

    /// Makes the group resume at the first record that was read but, because of `--max-messages`, not printed. Kafka's
    /// tool seeks back before it closes; this one commits those offsets, and leaves the group without another commit.
    /// Source: ConsumerWrapper.resetUnconsumedOffsets.
    fn commit_unprinted(&self, unprinted: &[(TopicPartition, Offset)], context: &mut Context<'_>) -> Outcome {
        // The arguments of each `commit` line. The first has none and commits all positions; the others then move each
        // partition back to its first unprinted record.
        let (mut commits, mut partitions) = (vec![String::new()], Vec::new());
        for (partition, offset) in unprinted {
            if !partitions.contains(partition) {
                partitions.push(*partition);
                commits.push(format!(" {} offset={}", partition_name(context.cluster(), *partition), offset.0));
            }
        }
        for commit in commits {
            context.act(&format!("commit{commit} by={}", self.name))?;
            context.sleep(SECOND / 10)?;
        }
        context.act(&format!("unsubscribe by={}", self.name)).map(drop)
    }
}
