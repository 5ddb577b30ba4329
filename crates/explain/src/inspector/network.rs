//! The inspector's fields for messages in flight, parked requests (waiting in a broker's purgatory) and connections.

use view::board::{Board, FieldView, LinkState, LinkView, MessageKind, MessageView, ParkedKind, ParkedView};

use super::{Inspection, Selection, capacity, variant_name};

pub(super) fn message(message: &MessageView, now: i64) -> Inspection {
    let MessageView { api, from, to, .. } = message;
    let title = if is_response(message.kind) {
        message!("inspect-response-title", api)
    } else {
        message!("inspect-request-title", api)
    };
    let mut out = Inspection::new(&title);
    out.note(message!("inspect-route", from, to));
    let sent_at = message!("value-clock", time = message.sent_at);
    out.field(&message!("label-sent-at"), &sent_at, message!("means-simulated-time"));
    // `held`: a `hold` command keeps the message back. Otherwise, one without a time of delivery is stalled.
    let (arrives, meaning) = match message.deliver_at.filter(|_| !message.held) {
        Some(time) => (message!("value-in", micros = (time - now).max(0)), message!("means-simulated-time")),
        None if !message.held => (message!("not-known"), message!("means-stalled")),
        None => (message!("value-held"), message!("means-held")),
    };
    out.field(&message!("label-arrives"), &arrives, meaning);
    capacity::message(message, &mut out);
    for FieldView { name, value } in &message.fields {
        // The fields are a flat list, in which a topic or partition starts a new section.
        match name.as_str() {
            "partition" => out.section(value),
            "topic" | "partitionIndex" => out.section(&format!("{name} {value}")),
            _ => out.field(name, value, message!("field-meaning", name)),
        }
    }
    out
}

fn is_response(kind: MessageKind) -> bool {
    use MessageKind as K;
    match kind {
        K::Produce | K::Fetch | K::ConsumerFetch | K::AlterPartition | K::Heartbeat => false,
        K::Registration | K::MetadataFetch | K::Metadata | K::Other => false,
        K::ProduceAnswer | K::FetchAnswer | K::ConsumerFetchAnswer | K::AlterPartitionAnswer | K::HeartbeatAnswer => {
            true
        }
        K::RegistrationAnswer | K::MetadataFetchAnswer | K::MetadataAnswer | K::OtherAnswer => true,
    }
}

pub(super) fn parked(parked: &ParkedView, now: i64) -> Inspection {
    let ParkedView { broker, from, .. } = parked;
    let is_produce = parked.kind == ParkedKind::Produce;
    let api = if is_produce { "Produce" } else { "Fetch" };
    let mut out = Inspection::new(&message!("inspect-parked-title", api, broker));
    out.note(match parked.kind {
        ParkedKind::Produce => message!("inspect-parked-produce", from),
        ParkedKind::Fetch => message!("inspect-parked-fetch", from),
        ParkedKind::ConsumerFetch => message!("inspect-parked-consumer-fetch", from),
    });
    let duration = |micros: i64| message!("value-duration", micros = micros.max(0));
    out.field(&message!("label-waiting-for"), &duration(now - parked.since), message!("means-simulated-time"));
    let at_timeout = if is_produce { message!("means-produce-timeout") } else { message!("means-fetch-timeout") };
    out.field(&message!("label-ends-in"), &duration(parked.until - now), at_timeout);
    for part in &parked.parts {
        out.section(&part.partition);
        if is_produce {
            out.field(&message!("label-required-offset"), &part.offset, message!("means-required-offset"));
        } else {
            out.field(&"fetchOffset", &part.offset, message!("means-awaited-offset"));
        }
    }
    out
}

pub(super) fn connection(board: &Board, selection: &Selection, from: &str, to: Option<&str>) -> Inspection {
    let mut out = Inspection::new(&match to {
        Some(to) => message!("inspect-connection-title", from, to),
        None => message!("inspect-connections-title", from),
    });
    let faults = Vec::from_iter(board.links.iter().filter(|link| selection.connects(&link.from, &link.to)));
    out.note(message!("inspect-connection", faults = faults.len()));
    for LinkView { from, to, purpose, state, .. } in faults {
        let name = match purpose {
            Some(purpose) => format!("{from} → {to}, {purpose}"),
            None => format!("{from} → {to}"),
        };
        let meaning = match state {
            LinkState::Cut => message!("means-link-cut"),
            LinkState::Held => message!("means-link-held"),
            LinkState::Slow => message!("means-link-slow"),
        };
        out.field(&name, &variant_name(state), meaning);
    }
    out
}
