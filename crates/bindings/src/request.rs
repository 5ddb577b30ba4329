//! Decodes the objects that the page passes to the engine.
//!
//! Numbers arrive as `f64` and are converted with saturation, so `Infinity` means "all".

use serde::Deserialize;
use view::viewport::Viewport;
use view::why::Question;
use wasm_bindgen::JsValue;

/// A `Viewport` (the part of the cluster's state that the page wants) as the page writes it; see
/// web/src/engine/viewport.ts. The aliases are the names of version 0.1.0.
#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct ViewportFields {
    records: f64,
    #[serde(alias = "whole")]
    pagination_threshold: f64,
    #[serde(alias = "first")]
    page_start: f64,
    #[serde(alias = "count")]
    page_size: f64,
    open: Vec<String>,
    #[serde(alias = "unfolded")]
    expanded_topics: Vec<String>,
    #[serde(alias = "find")]
    name_filter: String,
    #[serde(alias = "troubled")]
    unhealthy_only: bool,
    idle: bool,
    fields: f64,
    #[serde(alias = "message")]
    selected_message: Option<String>,
}

pub fn viewport(value: JsValue) -> Result<Viewport, JsValue> {
    let request: ViewportFields = serde_wasm_bindgen::from_value(value)?;
    let page_start = request.page_start as usize;
    Ok(Viewport {
        records: request.records as usize,
        pagination_threshold: request.pagination_threshold as usize,
        rows: page_start..page_start.saturating_add(request.page_size as usize),
        open_partitions: request.open,
        expanded_topics: request.expanded_topics,
        name_filter: request.name_filter,
        unhealthy_only: request.unhealthy_only,
        routine_messages: request.idle,
        max_fields: request.fields as usize,
        selected_message: request.selected_message,
    })
}

/// The fields of all kinds of question. A tagged enum would bring serde's buffering code into the wasm file.
#[derive(Deserialize)]
struct QuestionFields {
    kind: String,
    partition: Option<String>,
    consumer: Option<String>,
    producer: Option<String>,
    group: Option<String>,
    node: Option<String>,
    /// Identifies a message in flight or a request in a broker's purgatory; not a record's key.
    key: Option<String>,
    offset: Option<f64>,
    broker: Option<f64>,
    position: Option<f64>,
    /// The number of a record among those that `producer` has sent.
    n: Option<f64>,
}

/// `None` if the kind is unknown, or a field that it needs is missing.
pub fn question(value: JsValue) -> Option<Question> {
    let QuestionFields { kind, partition, consumer, producer, group, node, key, offset, broker, position, n } =
        serde_wasm_bindgen::from_value(value).ok()?;
    let offset = offset.map(|offset| offset as i64);
    let broker = broker.map(|broker| broker as i32);
    let n = n.map(|n| n as u32);
    Some(match kind.as_str() {
        "record" => Question::Record { partition: partition?, offset: offset? },
        "readable" => Question::Readable { consumer: consumer?, partition: partition?, offset: offset? },
        "acknowledgement" => Question::Acknowledgement { producer: producer?, n: n? },
        "loss" => Question::Loss { producer: producer?, n: n? },
        "high-watermark" => Question::HighWatermark { partition: partition?, broker },
        "leadership" => Question::Leadership { partition: partition? },
        "membership" => Question::Membership { partition: partition?, broker: broker? },
        "parked" => Question::Parked { key: key? },
        "message" => Question::Message { key: key? },
        "producer" => Question::Producer { node: node? },
        "consumer" => Question::Consumer { node: node? },
        "last-stable-offset" => Question::LastStableOffset { partition: partition? },
        "transaction" => Question::Transaction { producer: producer? },
        "lag" => Question::Lag { group: group?, partition: partition? },
        "rebalance" => Question::Rebalance { group: group? },
        "commit" => Question::Commit { consumer: consumer? },
        "session" => Question::Session { broker: broker? },
        "metadata" => Question::Metadata { broker: broker? },
        "backlog" => Question::Backlog { partition: partition?, broker: broker? },
        "reassignment" => Question::Reassignment { partition: partition? },
        "disk" => Question::Disk { broker: broker? },
        "retention" => Question::Retention { partition: partition? },
        "quorum" => Question::Quorum,
        "controller" => Question::Controller { node: node? },
        "refusal" => Question::Refusal { position: position? as u64 },
        "last-refusal" => Question::LastRefusal { node: node? },
        _ => return None,
    })
}
