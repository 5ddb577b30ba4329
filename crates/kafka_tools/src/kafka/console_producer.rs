//! kafka-console-producer. It adds a producer to the simulated cluster, and sends each line of input as a record,
//! through `produce` lines of the story (the text from which the run is replayed). Source: ConsoleProducer.

use printed::Tool;
use replication::base::config::{ProcessConfig, ProducerConfig};
use replication::base::config_errors::validate_topic_name;
use replication::base::error_code::ErrorCode;
use replication::base::id::NodeId;
use scenario::tools::{Host, SECOND};

use super::line_reader::{LineReader, READER_PROPERTIES};
use super::{Job, metadata, producer_settings};
use crate::context::{Context, Mode};
use crate::failure::{Failure, Outcome};
use crate::options::{BOOTSTRAP_SERVER, HELP, KafkaTool, Options, VERSION, deprecated, flag, switch, unmodelled_once};
use crate::properties::{Properties, is_listed};
use crate::text::{lines, quoted};

pub static TOOL: KafkaTool = KafkaTool {
    name: "kafka-console-producer",
    summary: "send each line as a record",
    flags: &[
        flag("topic", "TOPIC", "The topic to write to"),
        BOOTSTRAP_SERVER,
        flag("command-config", "FILE", "Producer settings from a properties file"),
        HELP,
        VERSION,
        flag("command-property", "NAME=VALUE", "A producer setting, such as acks=1")
            .settings(ProducerConfig::JAVA_SETTINGS)
            .repeatable(),
        flag("reader-property", "NAME=VALUE", "How lines are read: parse.key=true, key.separator=:")
            .choices(READER_PROPERTIES)
            .repeatable(),
        flag("reader-config", "FILE", "Reader properties from a file"),
        switch("sync", "Wait for each record’s answer before the next"),
        flag("request-required-acks", "VALUE", "Sets acks"),
        flag("timeout", "VALUE", "Sets linger.ms"),
        flag("request-timeout-ms", "VALUE", "Sets request.timeout.ms"),
        flag("message-send-max-retries", "VALUE", "Sets retries"),
        flag("retry-backoff-ms", "VALUE", "Sets retry.backoff.ms"),
        flag("batch-size", "VALUE", "Sets batch.size"),
        flag("max-partition-memory-bytes", "VALUE", "Sets batch.size"),
        flag("metadata-expiry-ms", "VALUE", "Sets metadata.max.age.ms"),
        flag("max-block-ms", "VALUE", "Sets max.block.ms"),
        deprecated("producer-property", "NAME=VALUE", "command-property"),
        deprecated("producer.config", "FILE", "command-config"),
        deprecated("property", "NAME=VALUE", "reader-property"),
        unmodelled_once("compression-codec", "[CODEC]"),
        unmodelled_once("line-reader", "CLASS"),
        unmodelled_once("max-memory-bytes", "BYTES"),
        unmodelled_once("socket-buffer-size", "BYTES"),
    ],
    removed: &[("broker-list", "bootstrap-server")],
    report,
    run,
    ..KafkaTool::DEFAULT
};

/// The limit on `produce` lines from one call of `send`. Each becomes part of the story, and so of every link to it.
const MAX_LINES: usize = 500;
/// The defaults of max.block.ms and delivery.timeout.ms together: by then every record has its answer.
const FLUSH_TIMEOUT: u64 = 180 * SECOND;

fn report(exception: Failure, _while_parsing: bool) -> String {
    if exception.0.class.starts_with("joptsimple.") { exception.message_line() } else { exception.trace() }
}

fn run(options: &mut Options<'_>, context: &mut Context<'_>) -> Outcome {
    let topic = options.required("topic")?;
    let names_old_first = false;
    context.stdout(&options.replace_deprecated("", "Warning:", names_old_first)?);
    if options.has("max-partition-memory-bytes") {
        context.stdout(
            "Warning: --max-partition-memory-bytes is deprecated and will be removed in Apache Kafka 5.0. Use \
             --batch-size instead.\n",
        );
    }
    if context.mode != Mode::Console {
        return Err(Failure::rejection("This tool reads standard input, which a story does not have. Use produce."));
    }
    let mut producer = Producer::start(topic, options, context)?;
    let Some(input) = context.stdin.take() else {
        context.note("Each line you enter is a record. Ctrl+C or Stop ends the producer.");
        context.job = Some(Job::Producer(producer));
        return Ok(());
    };
    let sent = producer.send(&lines(&input), context);
    sent.and(producer.stop(context))
}

#[derive(Clone, Debug)]
pub struct Producer {
    name: String,
    topic: String,
    reader: LineReader,
    is_sync: bool,
}

impl Producer {
    fn start(topic: &str, options: &Options<'_>, context: &mut Context<'_>) -> Outcome<Producer> {
        if let Some(class) = options.removed_class("line-reader") {
            let note = "Kafka 4 has this reader as org.apache.kafka.tools.LineMessageReader, which is the default.";
            return Err(Failure::exception("java.lang.ClassNotFoundException", class).with_note(note.into()));
        }
        let reader = Properties::of("reader", options, context)?;
        let reader =
            LineReader::new(reader.modelled(&|name| is_listed(READER_PROPERTIES, &format!("{name}=")), context))?;
        let settings = producer_settings::parse(options, context)?;
        let name = context.free_name("console-producer");
        context.act(&format!("console-producer {name}{}", settings.story_words()))?;
        Ok(Producer { name, topic: topic.into(), reader, is_sync: options.has("sync") })
    }

    /// Sends each line as a record. Lines that differ only in a number that counts up become one `produce` line.
    pub fn send(&mut self, input: &[&str], context: &mut Context<'_>) -> Outcome {
        let may_join = !self.is_sync;
        let all_series = self.reader.series(input, may_join);
        if all_series.len() > MAX_LINES {
            return Err(Failure::too_large("lines of records", MAX_LINES));
        }
        if all_series.is_empty() {
            return Ok(());
        }
        if self.is_sync && validate_topic_name(&self.topic).is_err() {
            let message = format!("Invalid topics: [{}]", self.topic);
            return Err(Failure::execution(ErrorCode::InvalidTopicException, &message).trace().into());
        }
        metadata::auto_create(&self.topic, context)?;
        let acks = self.setting("acks", context.host);
        let mut unsent = String::new();
        let read_outcome = all_series.iter().try_for_each(|series| -> Outcome {
            let record = self.reader.read(series)?;
            unsent += &format!("produce {} {record} acks={acks} from={}\n", quoted(&self.topic), self.name);
            if self.is_sync {
                context.act(&std::mem::take(&mut unsent))?;
                self.flush(context)?;
                self.check_answer(context.host)?;
            }
            Ok(())
        });
        if unsent.is_empty() {
            return read_outcome;
        }
        // As in Kafka, the lines before a malformed one are sent.
        context.act(&unsent)?;
        read_outcome?;
        // Skip up to a second of linger.ms, during which the slow-motion animation would show nothing.
        let linger_ms = self.setting("linger.ms", context.host).parse::<u64>().unwrap_or(0);
        context.sleep(linger_ms.min(1_000) * 1_000)
    }

    /// With `--sync`, the first record that fails ends the tool with its exception. Source: ConsoleProducer.send.
    fn check_answer(&self, host: &mut dyn Host) -> Outcome {
        let output = host.print(&Tool::ConsoleProducer(self.name.clone())).output;
        let exception = output.lines().find(|line| !line.starts_with('['));
        match exception.map(|line| line.split_once(": ").unwrap_or((line, ""))) {
            Some((class, message)) => Err(Failure::exception(class, message)
                .wrapped_in("java.util.concurrent.ExecutionException")
                .trace()
                .into()),
            None => Ok(()),
        }
    }

    /// The value of one of this producer's settings; empty if the producer or the setting does not exist.
    fn setting(&self, name: &str, host: &dyn Host) -> String {
        let slot = host.cluster().client_named(&self.name).and_then(|id| host.cluster().slot(NodeId::Client(id)));
        match slot.map(|slot| &slot.config.process) {
            Some(ProcessConfig::Producer(config)) => config.get(name).unwrap_or_default(),
            _ => String::new(),
        }
    }

    /// Lets model time pass until every record has its answer. Returns false if `FLUSH_TIMEOUT` passes first.
    fn flush(&self, context: &mut Context<'_>) -> Outcome<bool> {
        context.wait_until(FLUSH_TIMEOUT, &mut |host| {
            let id = host.cluster().client_named(&self.name);
            let sender = host.history().zip(id).and_then(|(history, id)| history.world().truth.senders.get(&id));
            sender.is_none_or(|sender| sender.completed as usize >= sender.records.len())
        })
    }

    /// The warnings and errors that it has printed up to the run's current position.
    pub fn output(&self, host: &mut dyn Host) -> String {
        let output = host.print(&Tool::ConsoleProducer(self.name.clone())).output;
        // With `--sync` a failure is thrown, not logged.
        output.split_inclusive('\n').filter(|line| !self.is_sync || line.contains("] WARN ")).collect()
    }

    /// Waits for outstanding answers, prints the warnings, and closes the producer if all records were answered.
    pub fn stop(&self, context: &mut Context<'_>) -> Outcome {
        let is_flushed = self.flush(context)?;
        let output = self.output(context.host);
        context.stderr(&output);
        if is_flushed {
            return context.act(&format!("close {}", self.name)).map(drop);
        }
        context.note("Some records have no answer yet; the producer stays until they have one.");
        Ok(())
    }
}
