//! Decodes the objects that the page passes to the engine.
//!
//! Numbers arrive as `f64` and are converted with saturation, so `Infinity` means "all". The fields are read by hand
//! because serde's error messages would bring all the code that prints floating-point numbers into the wasm file.

use explain::inspector::Selection;
use js_sys::Reflect;
use view::board::viewport::Viewport;
use view::why::Question;
use wasm_bindgen::{JsError, JsValue};

/// A `Viewport` (the part of the cluster's state that the page wants) as the page writes it; see
/// web/src/engine/viewport.ts. A field's second name is that of version 0.1.0.
pub fn viewport(object: &JsValue) -> Result<Viewport, JsValue> {
    if !object.is_object() {
        return Err(JsError::new("the viewport is not an object").into());
    }
    let count = |names| field(object, names, |value| Some(value.as_f64()? as usize));
    let page_start = count(&["pageStart", "first"])?;
    Ok(Viewport {
        records: count(&["records"])?,
        pagination_threshold: count(&["paginationThreshold", "whole"])?,
        rows: page_start..page_start.saturating_add(count(&["pageSize", "count"])?),
        max_fields: count(&["fields"])?,
        unhealthy_only: field(object, &["unhealthyOnly", "troubled"], JsValue::as_bool)?,
        routine_messages: field(object, &["idle"], JsValue::as_bool)?,
        open_partitions: field(object, &["open"], as_strings)?,
        expanded_topics: field(object, &["expandedTopics", "unfolded"], as_strings)?,
        name_filter: field(object, &["nameFilter", "find"], JsValue::as_string)?,
        selected_message: field(object, &["selectedMessage", "message"], |value| {
            if value.is_null_or_undefined() { Some(None) } else { value.as_string().map(Some) }
        })?,
    })
}

/// The viewport's field with one of these names, or the default if it has none. `convert` returns `None` for a value of
/// the wrong type.
fn field<T: Default>(object: &JsValue, names: &[&str], convert: fn(&JsValue) -> Option<T>) -> Result<T, JsValue> {
    let Some(value) = find(object, names)? else { return Ok(T::default()) };
    convert(&value).ok_or_else(|| malformed(names[0], "has the wrong type"))
}

/// The value under one of these names. Fails if the object has more than one of them.
fn find(object: &JsValue, names: &[&str]) -> Result<Option<JsValue>, JsValue> {
    let mut found = None;
    for name in names {
        let key = JsValue::from_str(name);
        if key.js_in(object) && found.replace(Reflect::get(object, &key)?).is_some() {
            return Err(malformed(names[0], "is given under both of its names"));
        }
    }
    Ok(found)
}

fn malformed(name: &str, problem: &str) -> JsValue {
    JsError::new(&format!("the viewport's field `{name}` {problem}")).into()
}

fn as_strings(list: &JsValue) -> Option<Vec<String>> {
    let mut strings = Vec::new();
    for item in js_sys::try_iter(list).ok()?? {
        strings.push(item.ok()?.as_string()?);
    }
    Some(strings)
}

/// A question or a selection: an object whose `kind` says which other fields it needs.
struct Tagged<'a>(&'a JsValue);

impl<'a> Tagged<'a> {
    /// `None` unless each field in `texts` is a string and each in `numbers` a number. Any may be missing or null.
    fn new(object: &'a JsValue, texts: &[&str], numbers: &[&str]) -> Option<Tagged<'a>> {
        let tagged = Tagged(object);
        let are_all = |names: &[&str], has_type: fn(&JsValue) -> bool| {
            names.iter().all(|name| tagged.get(name).is_none_or(|value| has_type(&value)))
        };
        (are_all(texts, JsValue::is_string) && are_all(numbers, |value| value.as_f64().is_some())).then_some(tagged)
    }

    fn get(&self, name: &str) -> Option<JsValue> {
        Reflect::get(self.0, &name.into()).ok().filter(|value| !value.is_null_or_undefined())
    }

    fn text(&self, name: &str) -> Option<String> {
        self.get(name)?.as_string()
    }

    fn number(&self, name: &str) -> Option<f64> {
        self.get(name)?.as_f64()
    }
}

/// `None` if the kind is unknown, a field that it needs is missing, or any field has the wrong type.
pub fn question(object: &JsValue) -> Option<Question> {
    let texts = ["partition", "consumer", "producer", "group", "node", "key"];
    let fields = Tagged::new(object, &texts, &["offset", "broker", "position", "n"])?;
    let text = |name| fields.text(name);
    let offset = fields.number("offset").map(|offset| offset as i64);
    let broker = fields.number("broker").map(|broker| broker as i32);
    // The number of a record among those that `producer` has sent.
    let n = fields.number("n").map(|n| n as u32);
    Some(match text("kind")?.as_str() {
        "record" => Question::Record { offset: offset?, partition: text("partition")? },
        "readable" => {
            Question::Readable { offset: offset?, consumer: text("consumer")?, partition: text("partition")? }
        }
        "acknowledgement" => Question::Acknowledgement { n: n?, producer: text("producer")? },
        "loss" => Question::Loss { n: n?, producer: text("producer")? },
        "high-watermark" => Question::HighWatermark { broker, partition: text("partition")? },
        "leadership" => Question::Leadership { partition: text("partition")? },
        "membership" => Question::Membership { broker: broker?, partition: text("partition")? },
        // `key` identifies a request in a broker's purgatory or a message in flight; it is not a record's key.
        "parked" => Question::Parked { key: text("key")? },
        "message" => Question::Message { key: text("key")? },
        "producer" => Question::Producer { node: text("node")? },
        "consumer" => Question::Consumer { node: text("node")? },
        "last-stable-offset" => Question::LastStableOffset { partition: text("partition")? },
        "transaction" => Question::Transaction { producer: text("producer")? },
        "lag" => Question::Lag { group: text("group")?, partition: text("partition")? },
        "rebalance" => Question::Rebalance { group: text("group")? },
        "commit" => Question::Commit { consumer: text("consumer")? },
        "session" => Question::Session { broker: broker? },
        "metadata" => Question::Metadata { broker: broker? },
        "backlog" => Question::Backlog { broker: broker?, partition: text("partition")? },
        "reassignment" => Question::Reassignment { partition: text("partition")? },
        "disk" => Question::Disk { broker: broker? },
        "retention" => Question::Retention { partition: text("partition")? },
        "quorum" => Question::Quorum,
        "controller" => Question::Controller { node: text("node")? },
        "refusal" => Question::Refusal { position: fields.number("position")? as u64 },
        "last-refusal" => Question::LastRefusal { node: text("node")? },
        _ => return None,
    })
}

/// `None` if the kind is unknown, a field that it needs is missing, or any field has the wrong type.
pub fn selection(object: &JsValue) -> Option<Selection> {
    let fields = Tagged::new(object, &["node", "name", "partition", "key", "from", "to"], &["id", "broker", "offset"])?;
    let text = |name| fields.text(name);
    let offset = fields.number("offset").map(|offset| offset as i64);
    let broker = fields.number("broker").map(|broker| broker as i32);
    Some(match text("kind")?.as_str() {
        "broker" => Selection::Broker { id: fields.number("id")? as i32 },
        "controller" => Selection::Controller { node: text("node")? },
        "partition" => Selection::Partition { name: text("name")? },
        "replica" => Selection::Replica { broker: broker?, partition: text("partition")? },
        "record" => Selection::Record { broker: broker?, offset: offset?, partition: text("partition")? },
        "message" => Selection::Message { key: text("key")? },
        "parked" => Selection::Parked { key: text("key")? },
        "producer" => Selection::Producer { node: text("node")? },
        "consumer" => Selection::Consumer { node: text("node")? },
        "group" => Selection::Group { name: text("name")? },
        "connection" => Selection::Connection { from: text("from")?, to: text("to") },
        _ => return None,
    })
}
