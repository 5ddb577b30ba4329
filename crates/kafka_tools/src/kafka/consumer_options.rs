//! Reads and checks the flags and settings of kafka-console-consumer, in the order in which Kafka's tool does.
//!
//! The tool only logs the exceptions that come after its checks, and the console leaves that log out. A note has the
//! message instead.
//!
//! Source: ConsoleConsumerOptions, DefaultMessageFormatter.configure.

use kafka_settings::{Scope, is_among};
use printed::console_consumer::{Formatter, total};
use replication::base::config::ConsumerConfig;
use replication::base::config_conflicts::check_consumer;
use replication::base::config_errors::validate_topic_name;

use super::metadata::TopicFilter;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::options::Options;
use crate::properties::{Properties, is_listed};

const FORMATTER_PROPERTIES: &str = "print.key print.offset print.partition print.timestamp print.headers print.epoch \
    print.delivery print.value key.separator line.separator headers.separator null.literal";

/// Longer than any run, and short enough to be added to a time in µs.
const MAX_TIMEOUT_MS: u64 = 1 << 31;

pub struct ConsumerOptions<'a> {
    /// `None` with `--include`.
    pub topic: Option<&'a str>,
    pub filter: TopicFilter,
    pub partition: Option<i32>,
    /// Where `--partition` begins: `earliest`, `latest` or an offset.
    pub start: String,
    /// `--timeout-ms`, in µs.
    pub timeout: Option<u64>,
    /// The consumer's settings that are modelled.
    pub settings: Properties,
    pub formatter: Formatter,
}

impl<'a> ConsumerOptions<'a> {
    pub fn parse(options: &mut Options<'a>, context: &mut Context<'_>) -> Outcome<Self> {
        let partition = check_required(options)?;
        let names_old_first = true;
        context.stdout(&options.replace_deprecated("command", "Option", names_old_first)?);
        let settings = parse_settings(options, context)?;
        let start = parse_start(options)?;
        let timeout = options.long("timeout-ms")?.and_then(|ms| u64::try_from(ms).ok());
        if let Some(class) = options.removed_class("formatter") {
            let note = "There is no such class. Kafka 4 has its formatters in org.apache.kafka.tools.consumer.";
            return Err(Failure::line(class).with_note(note.into()));
        }
        context.stdout(&options.replace_deprecated("formatter", "Option", names_old_first)?);
        let mut formatter = parse_formatter(options, context)?;

        settings.check(Scope::Consumer).map_err(logged)?;
        let mut settings = settings.known_to(Scope::Consumer, context);
        if settings.get("group.id").is_none() {
            check_own_group(&mut settings)?;
        }
        let settings = settings.modelled(&|name| is_among(ConsumerConfig::SETTINGS, name), context);
        let filter = TopicFilter::of_regex(options.get("include").unwrap_or(".*")).map_err(logged)?;
        let count = options.integer("max-messages").map_err(|it| Failure::from(total(0)).with_note(it.0.message))?;
        // Only -1 means no limit.
        formatter.max_messages = count.filter(|count| *count != -1).map(|count| count.max(0) as u64);
        let timeout = timeout.map(|ms| ms.min(MAX_TIMEOUT_MS) * 1_000);
        Ok(ConsumerOptions { topic: options.get("topic"), filter, partition, start, timeout, settings, formatter })
    }

    /// Why the first `poll()` would throw, whatever the cluster holds.
    pub fn first_poll_error(&self) -> Option<String> {
        let has_no_offset = self.partition.is_none() && self.settings.get("group.id").is_none();
        if has_no_offset && self.settings.get("auto.offset.reset") == Some("none") {
            return Some("A new group has no committed offsets, so auto.offset.reset=none ends the consumer.".into());
        }
        validate_topic_name(self.topic?).err()
    }
}

/// Turns an exception into a note. Any other failure is returned as it is.
fn logged(failure: Failure) -> Failure {
    if failure.0.class.is_empty() { failure } else { Failure::rejection(failure.0.message) }
}

/// Returns the value of `--partition`.
fn check_required(options: &Options<'_>) -> Outcome<Option<i32>> {
    let has = |name| options.has(name);
    options.reject_if(
        has("topic") == has("include"),
        "Exactly one of the following arguments is required: [topic], [include]",
    )?;
    let partition = options.integer("partition")?;
    options.reject_if(has("partition") && !has("topic"), "The topic is required when partition is specified.")?;
    options.reject_if(has("offset") && !has("partition"), "The partition is required when offset is specified.")?;
    options.reject_if(
        has("offset") && has("from-beginning"),
        "Options from-beginning and offset cannot be specified together.",
    )?;
    Ok(partition)
}

fn parse_settings(options: &Options<'_>, context: &mut Context<'_>) -> Outcome<Properties> {
    let mut settings = Properties::of("command", options, context)?;
    if let Some(group) = options.get("group") {
        if let Some(other) = settings.get("group.id").filter(|other| *other != group) {
            return Err(options.usage_error(&format!(
                "The group ids provided in different places (directly using '--group', via '--consumer-property', or \
                 via '--consumer.config') do not match. Detected group ids: '{group}', '{other}'"
            )));
        }
        settings.set("group.id", group);
    }
    let has_both = settings.get("group.id").is_some() && options.has("partition");
    options.reject_if(has_both, "Options group and partition cannot be specified together.")?;
    if let Some(level) = options.get("isolation-level") {
        settings.set("isolation.level", level);
    }
    if options.has("from-beginning") {
        if let Some(reset) = settings.get("auto.offset.reset").filter(|reset| *reset != "earliest") {
            return Err(Failure::line(&format!(
                "Can't simultaneously specify --from-beginning and 'auto.offset.reset={reset}', please remove one \
                 option"
            )));
        }
        settings.set("auto.offset.reset", "earliest");
    }
    Ok(settings)
}

/// Checks the settings for the group that Kafka's tool makes up, and removes the one that a consumer without a group
/// cannot have. Nobody reads that group's commits.
fn check_own_group(settings: &mut Properties) -> Outcome {
    settings.remove("enable.auto.commit");
    let mut config = ConsumerConfig::default();
    for (name, value) in settings.0.iter().map(|(name, value)| (&**name, &**value)).chain([("group.id", "console")]) {
        // A value that only the model cannot take is reported by the story line.
        let _ = config.set(name, value);
    }
    check_consumer(&config, &|name| settings.get(name).is_some()).map_err(|(_, message)| Failure::rejection(message))
}

fn parse_start(options: &Options<'_>) -> Outcome<String> {
    let Some(given) = options.get("offset") else {
        // With --partition the tool seeks by itself, whatever auto.offset.reset says.
        return Ok(if options.has("from-beginning") { "earliest" } else { "latest" }.into());
    };
    match (given.to_ascii_lowercase(), given.parse::<i64>()) {
        (_, Ok(offset @ 0..)) => Ok(offset.to_string()),
        (word, _) if is_listed("earliest latest", &word) => Ok(word),
        _ => Err(options.usage_error(&format!(
            "The provided offset value '{given}' is incorrect. Valid values are 'earliest', 'latest', or a \
             non-negative long."
        ))),
    }
}

fn parse_formatter(options: &Options<'_>, context: &mut Context<'_>) -> Outcome<Formatter> {
    let given = Properties::of("formatter", options, context)?;
    let given = given.modelled(&|name| is_listed(FORMATTER_PROPERTIES, name), context);
    // By default only the value is printed.
    let prints = |field: &str| given.is_true(&format!("print.{field}"), field == "value");
    let text = |name: &str, default: String| given.get(name).map_or(default, String::from);
    let default = Formatter::default();
    Ok(Formatter {
        timestamp: prints("timestamp"),
        partition: prints("partition"),
        offset: prints("offset"),
        delivery: prints("delivery"),
        epoch: prints("epoch"),
        headers: prints("headers"),
        key: prints("key"),
        value: prints("value"),
        separator: text("key.separator", default.separator),
        line_separator: text("line.separator", default.line_separator),
        headers_separator: text("headers.separator", default.headers_separator),
        null_literal: text("null.literal", default.null_literal),
        max_messages: None,
    })
}
