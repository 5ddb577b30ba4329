//! The settings of the pasted producer as the engine takes them, and the rule for when it gives up too soon.

use paste::basis::{Fact, Origin};
use paste::delivery::{DELIVERY_TIMEOUT, REQUEST_TIMEOUT, RETRIES};
use paste::facts::{IDEMPOTENCE, Settings};
use paste::layout::Layout;
use replication::base::config::ProducerConfig;
use replication::base::librdkafka::{CLIENT_SETTING, ClientLibrary};
use replication::base::time::Millis;

const LINGER: &str = "linger.ms";

/// A producer needs up to two backoffs of a second, one to hear of the new leader and one to retry.
const SWITCH_MS: i64 = 2_000;
/// For a library that doesn't retry by default. That takes 100 s at the usual backoff, and sarama allocates memory for
/// each retry, so it must not be the largest number. Source: sarama's newPartitionProducer.
pub(crate) const MANY_RETRIES: i32 = 1_000;

/// How long a producer waits for a leader that has lost power before it tries another. librdkafka's
/// `request.timeout.ms` is only for the broker.
pub(crate) fn wait_for_response(client: ClientLibrary, request_timeout: Millis) -> Millis {
    if client == ClientLibrary::Java { request_timeout } else { Millis(0) }
}

/// The controller looks for expired sessions eight times in each session timeout.
/// Source: QuorumController.maybeFenceStaleBrokerPeriodNs, NetworkClient.handleTimedOutRequests.
pub(crate) fn outlasts_failover(delivery_timeout: Millis, wait_for_response: Millis, session_timeout: Millis) -> bool {
    delivery_timeout.0 >= wait_for_response.0.max(session_timeout.0 + session_timeout.0 / 8) + SWITCH_MS
}

pub(crate) fn recommended_delivery_timeout(wait_for_response: Millis) -> i64 {
    (2 * wait_for_response.0).clamp(ProducerConfig::default().delivery_timeout.0, i32::MAX.into())
}

/// The settings with which a story's producer behaves like the pasted one. Empty if the text says nothing about that.
pub(crate) fn producer_settings(layout: &Layout) -> Settings {
    let is_given = |fact| !layout.is_default(fact) && layout.origin(fact) != Some(Origin::Unknown);
    let (acks, idempotence) = (layout.value(Fact::Acks), layout.value(Fact::Idempotence));
    let mut settings =
        Settings::from_iter(layout.delivery.limits().map(|(name, limit)| (name.into(), limit.value.to_string())));
    if is_given(Fact::Acks) || acks != "all" {
        settings.insert("acks".into(), acks.into());
    }
    if layout.uses_librdkafka() {
        settings.insert(CLIENT_SETTING.into(), layout.library().name.into());
    }
    // Java's producer is idempotent by default, and librdkafka's is not. Both reject idempotence with weaker acks.
    let is_default = (idempotence == "true") != layout.uses_librdkafka();
    if acks == "all" && !is_default && layout.origin(Fact::Idempotence) != Some(Origin::Unknown) {
        settings.insert(IDEMPOTENCE.into(), idempotence.into());
    }
    settings
}

pub(crate) fn client_of(producer: &Settings) -> ClientLibrary {
    producer.get(CLIENT_SETTING).and_then(|name| ClientLibrary::named(name)).unwrap_or(ClientLibrary::Java)
}

/// Changes the settings that would keep the engine's producer from starting, and keeps its retries and its delivery
/// timeout. It may stand in for a library that accepts these settings.
pub(crate) fn startable(mut settings: Settings) -> Settings {
    let number = |name| settings.get(name).and_then(|value| value.parse::<i64>().ok());
    let defaults = ProducerConfig::default();
    let request_timeout = number(REQUEST_TIMEOUT).unwrap_or(defaults.request_timeout.0);
    let linger = number(LINGER).unwrap_or(defaults.linger.0);
    let too_short = number(DELIVERY_TIMEOUT).filter(|timeout| *timeout < request_timeout + linger);
    if number(RETRIES) == Some(0) {
        settings.retain(|name, value| name != IDEMPOTENCE || value != "true");
    }
    if let Some(timeout) = too_short.filter(|_| client_of(&settings) == ClientLibrary::Java) {
        settings.insert(REQUEST_TIMEOUT.into(), request_timeout.min(timeout).to_string());
        settings.insert(LINGER.into(), "0".into());
    }
    settings
}
