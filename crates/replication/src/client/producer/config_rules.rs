//! Producer settings that depend on each other: which combinations are rejected, and which are adjusted silently.
//!
//! A default is adjusted where an explicit value would be rejected, so the rules need to know which settings are
//! explicit. The error texts are Kafka's.
//!
//! Source: ProducerConfig.postProcessAndValidateIdempotenceConfigs;
//! CommonClientConfigs.postProcessReconnectBackoffConfigs; KafkaProducer.configureDeliveryTimeout.

use std::fmt;

use crate::base::config::{Acks, ProducerConfig};
use crate::base::time::Millis;

/// Why the Java producer would reject its settings with a `ConfigException`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ConfigException {
    /// `enable.idempotence=true` is set explicitly, with acks other than all.
    IdempotenceNeedsAcksAll,
    /// `enable.idempotence=true` is set explicitly, with `retries=0`.
    IdempotenceNeedsRetries,
    /// More than five requests in flight, without `enable.idempotence=false`.
    IdempotenceNeedsFewInFlight {
        max_in_flight: i32,
    },
    /// An explicit `delivery.timeout.ms` is below `linger.ms` plus `request.timeout.ms`.
    DeliveryTimeoutTooShort,
    TransactionsNeedIdempotence,
    EmptyTransactionalId,
    /// librdkafka's rejection of a setting.
    Librdkafka {
        setting: &'static str,
        message: &'static str,
    },
}

impl fmt::Display for ConfigException {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConfigException::Librdkafka { message, .. } => f.write_str(message),
            ConfigException::IdempotenceNeedsAcksAll => f.write_str(
                "Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.",
            ),
            ConfigException::IdempotenceNeedsRetries => {
                f.write_str("Must set retries to non-zero when using the idempotent producer.")
            }
            ConfigException::IdempotenceNeedsFewInFlight { max_in_flight } => write!(
                f,
                "To use the idempotent producer, max.in.flight.requests.per.connection must be set to at most 5. \
                 Current value is {max_in_flight}."
            ),
            ConfigException::TransactionsNeedIdempotence => f.write_str("Cannot set a transactional.id without also enabling idempotence."),
ConfigException::EmptyTransactionalId => f.write_str("Invalid value  for configuration transactional.id: String must be non-empty"),
ConfigException::DeliveryTimeoutTooShort => {
                f.write_str("delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms")
            }
        }
    }
}

/// Most requests in flight with which idempotence keeps order. Source: ProducerConfig.
pub(super) const MAX_IN_FLIGHT_FOR_IDEMPOTENCE: i32 = 5;

/// Resolves the settings that depend on each other. `is_written` tells whether a setting was given explicitly.
/// Afterwards `config.enable_idempotence` tells whether the producer is idempotent.
pub fn settle(config: &mut ProducerConfig, is_written: impl Fn(&str) -> bool) -> Result<(), ConfigException> {
    if config.is_librdkafka() {
        return super::librdkafka::settle(config, &is_written);
    }
    if is_written("reconnect.backoff.ms") && !is_written("reconnect.backoff.max.ms") {
        config.reconnect_backoff_max = config.reconnect_backoff;
    }
    config.enable_idempotence = effective_idempotence(config, is_written("enable.idempotence"))?;
    match config.transactional_id {
        Some(_) if !config.enable_idempotence => return Err(ConfigException::TransactionsNeedIdempotence),
        // An empty value is read as `None`.
        None if is_written("transactional.id") => return Err(ConfigException::EmptyTransactionalId),
        _ => {}
    }
    let min_delivery_timeout = Millis(config.linger.0.saturating_add(config.request_timeout.0));
    if config.delivery_timeout < min_delivery_timeout {
        if is_written("delivery.timeout.ms") {
            return Err(ConfigException::DeliveryTimeoutTooShort);
        }
        config.delivery_timeout = min_delivery_timeout;
    }
    Ok(())
}

/// Whether the producer is idempotent. acks 0 or 1 and `retries=0` switch the default off, and conflict with an
/// explicit `true`. More than five requests in flight are rejected unless it is explicitly `false`, even if it would
/// have been switched off. `is_written` tells whether `enable.idempotence` was set explicitly.
pub fn effective_idempotence(config: &ProducerConfig, is_written: bool) -> Result<bool, ConfigException> {
    if !config.enable_idempotence {
        return Ok(false);
    }
    let no_retries = config.retries == 0;
    let acks_not_all = config.acks != Acks::All;
    if is_written && no_retries {
        return Err(ConfigException::IdempotenceNeedsRetries);
    }
    if is_written && acks_not_all {
        return Err(ConfigException::IdempotenceNeedsAcksAll);
    }
    let max_in_flight = config.max_in_flight;
    if max_in_flight > MAX_IN_FLIGHT_FOR_IDEMPOTENCE {
        return Err(ConfigException::IdempotenceNeedsFewInFlight { max_in_flight });
    }
    Ok(!no_retries && !acks_not_all)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settled(written: &[(&str, &str)]) -> Result<ProducerConfig, ConfigException> {
        let mut config = ProducerConfig::default();
        for (name, value) in written {
            config.set(name, value).expect("a setting within its bounds");
        }
        settle(&mut config, |name| written.iter().any(|(written, _)| *written == name))?;
        Ok(config)
    }

    #[test]
    fn conflicting_settings_disable_idempotence_or_are_rejected() {
        let too_many_in_flight = ConfigException::IdempotenceNeedsFewInFlight { max_in_flight: 6 };
        let on = ("enable.idempotence", "true");
        let off = ("enable.idempotence", "false");
        let in_flight = ("max.in.flight.requests.per.connection", "6");
        type Written<'a> = &'a [(&'a str, &'a str)];
        let table: &[(Written<'_>, Result<bool, ConfigException>)] = &[
            (&[], Ok(true)),
            (&[("acks", "0")], Ok(false)),
            (&[("acks", "1")], Ok(false)),
            (&[("acks", "1"), on], Err(ConfigException::IdempotenceNeedsAcksAll)),
            (&[("retries", "0")], Ok(false)),
            (&[("retries", "0"), on], Err(ConfigException::IdempotenceNeedsRetries)),
            (&[in_flight], Err(too_many_in_flight)),
            (&[in_flight, ("acks", "1")], Err(too_many_in_flight)),
            (&[in_flight, on], Err(too_many_in_flight)),
            (&[in_flight, off], Ok(false)),
            (&[on], Ok(true)),
        ];
        for (written, expected) in table {
            assert_eq!(settled(written).map(|config| config.enable_idempotence), *expected, "{written:?}");
        }
    }

    #[test]
    fn the_error_message_names_the_value() {
        let text = ConfigException::IdempotenceNeedsFewInFlight { max_in_flight: 6 }.to_string();
        assert_eq!(
            text,
            "To use the idempotent producer, max.in.flight.requests.per.connection must be set to at most 5. Current value is 6."
        );
    }

    #[test]
    fn a_short_delivery_timeout_is_rejected_if_explicit_and_raised_if_default() {
        // By default `linger.ms` is 5 and `request.timeout.ms` is 30,000.
        assert_eq!(settled(&[("request.timeout.ms", "200000")]).unwrap().delivery_timeout, Millis(200_005));
        assert_eq!(settled(&[("delivery.timeout.ms", "30004")]), Err(ConfigException::DeliveryTimeoutTooShort));
        assert_eq!(settled(&[("delivery.timeout.ms", "30005")]).unwrap().delivery_timeout, Millis(30_005));
    }

    #[test]
    fn an_explicit_reconnect_backoff_without_a_max_stays_constant() {
        assert_eq!(settled(&[("reconnect.backoff.ms", "20")]).unwrap().reconnect_backoff_max, Millis(20));
        assert_eq!(settled(&[]).unwrap().reconnect_backoff_max, Millis(1_000));
    }
}
