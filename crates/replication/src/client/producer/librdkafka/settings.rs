//! librdkafka's settings that depend on each other: which combinations it rejects, and which it adjusts silently.
//!
//! Source: rd_kafka_conf_finalize, rd_kafka_topic_conf_finalize.

use crate::base::config::{Acks, ProducerConfig};
use crate::base::time::Millis;
use crate::client::producer::config_rules::{ConfigException, MAX_IN_FLIGHT_FOR_IDEMPOTENCE};

/// Resolves the settings that depend on each other. `is_written` tells whether one was given explicitly.
pub fn settle(config: &mut ProducerConfig, is_written: &dyn Fn(&str) -> bool) -> Result<(), ConfigException> {
    const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
    let reject = |setting, message| Err(ConfigException::Librdkafka { setting, message });
    if config.enable_idempotence {
        if config.max_in_flight > MAX_IN_FLIGHT_FOR_IDEMPOTENCE && is_written(IN_FLIGHT) {
            return reject(IN_FLIGHT, "`max.in.flight` must be set <= 5 when `enable.idempotence` is true");
        }
        if config.retries == 0 {
            return reject("retries", "`retries` must be set >= 1 when `enable.idempotence` is true");
        }
        if config.acks != Acks::All {
            return reject("acks", "`acks` must be set to `all` when `enable.idempotence` is true");
        }
        config.max_in_flight = config.max_in_flight.min(MAX_IN_FLIGHT_FOR_IDEMPOTENCE);
    }
    if config.reconnect_backoff_max < config.reconnect_backoff {
        return reject("reconnect.backoff.max.ms", "`reconnect.backoff.max.ms` must be >= `reconnect.backoff.ms`");
    }
    // 0 means no limit. No run lasts as long as this.
    if config.delivery_timeout == Millis(0) {
        config.delivery_timeout = Millis(i32::MAX.into());
    }
    if config.delivery_timeout <= config.linger {
        if is_written("linger.ms") {
            return reject("message.timeout.ms", "`message.timeout.ms` must be greater than `linger.ms`");
        }
        config.linger = Millis(config.delivery_timeout.0 - 1);
    }
    config.connection_setup_timeout_max = config.connection_setup_timeout;
    Ok(())
}
