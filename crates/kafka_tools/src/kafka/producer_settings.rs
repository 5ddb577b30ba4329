//! The settings of kafka-console-producer: its properties, the flags that override them, and the checks that the
//! producer makes when it is constructed. Source: ConsoleProducerOptions.producerProps, ProducerConfig.

use kafka_settings::{CONSOLE_PRODUCER_DEFAULTS, Scope, is_among};
use replication::base::config::ProducerConfig;
use replication::client::producer::config_rules::{ConfigException, settle};

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::options::Options;
use crate::properties::{CONFIG_EXCEPTION, Properties};

/// The Java type to which the tool converts a flag's value.
#[derive(Clone, Copy)]
enum Type {
    Integer,
    Long,
    String,
}

/// Each flag that stands for a setting, in the order in which the tool reads them. It wins over the properties.
const FLAGS: [(&str, &str, Type); 12] = [
    ("compression-codec", "compression.type", Type::String),
    ("timeout", "linger.ms", Type::Long),
    ("request-required-acks", "acks", Type::String),
    ("request-timeout-ms", "request.timeout.ms", Type::Integer),
    ("message-send-max-retries", "retries", Type::Integer),
    ("retry-backoff-ms", "retry.backoff.ms", Type::Long),
    ("socket-buffer-size", "send.buffer.bytes", Type::Integer),
    ("max-memory-bytes", "buffer.memory", Type::Long),
    ("batch-size", "batch.size", Type::Integer),
    ("max-partition-memory-bytes", "batch.size", Type::Integer),
    ("metadata-expiry-ms", "metadata.max.age.ms", Type::Long),
    ("max-block-ms", "max.block.ms", Type::Long),
];

/// The given settings that are modelled. Fails as the tool does if the producer rejects any of the given ones.
pub fn parse(options: &Options<'_>, context: &mut Context<'_>) -> Outcome<Properties> {
    let mut settings = Properties::of("command", options, context)?;
    if settings.remove("compression.type") {
        context.note("This tool overwrites compression.type. It compresses only with --compression-codec.");
    }
    let is_modelled = |name: &str| is_among(ProducerConfig::JAVA_SETTINGS, name);
    // The settings of the flags that are not modelled. A note has named those flags already.
    let mut only_checked = Properties::default();
    for (flag, setting, kind) in FLAGS {
        match kind {
            Type::Integer => drop(options.integer(flag)?),
            Type::Long => drop(options.long(flag)?),
            Type::String => {}
        }
        match options.get(flag) {
            Some(value) if is_modelled(setting) => settings.set(setting, value),
            // Without a value, `--compression-codec` means gzip.
            None | Some("") => {}
            Some(value) => only_checked.set(setting, value),
        }
    }
    only_checked.check(Scope::Producer)?;
    settings.check(Scope::Producer)?;
    let settings = settings.known_to(Scope::Producer, context).modelled(&is_modelled, context);
    check_combination(&settings).map(|()| settings)
}

fn check_combination(settings: &Properties) -> Outcome {
    let mut config = ProducerConfig::default();
    for (name, value) in
        CONSOLE_PRODUCER_DEFAULTS.into_iter().chain(settings.0.iter().map(|(name, value)| (&**name, &**value)))
    {
        // A value that only the model cannot take is reported by the story line.
        let _ = config.set(name, value);
    }
    settle(&mut config, |name| settings.get(name).is_some()).map_err(|conflict| {
        let exception = Failure::exception(CONFIG_EXCEPTION, &conflict.to_string());
        match conflict {
            ConfigException::DeliveryTimeoutTooShort => {
                Failure::exception("org.apache.kafka.common.KafkaException", "Failed to construct kafka producer")
                    .caused_by(&exception)
            }
            _ => exception,
        }
    })
}
