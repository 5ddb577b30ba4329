//! The arguments of the calls, and how they are read from JavaScript. Their types admit only valid values.

use js_sys::Reflect;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

// What an argument must be, as its error says it.
pub const TEXT: &str = "a string";
pub const TIME: &str = "a finite number of milliseconds ≥ 0";
pub const BROKER_ID: &str = "a broker's ID, such as 1";
const EVENT_TYPE: &str = "'message', 'append', 'truncate', 'high-watermark', 'leader', 'isr', 'broker' or 'read'";

#[derive(Default, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields = nullable))]
pub struct ProduceOptions {
    /// By default the record has no key.
    pub key: Option<String>,
    /// By default the producer's partitioner chooses.
    pub partition: Option<u16>,
    /// By default the producer's own, which is `'all'` unless the story or a `producer` line sets another.
    pub acks: Option<Acks>,
}

impl ProduceOptions {
    pub fn read(options: JsValue) -> Result<Self, JsValue> {
        let [key, partition, acks] = properties(["key", "partition", "acks"], &options)?;
        Ok(ProduceOptions {
            key: read("key", TEXT, key)?,
            partition: read("partition", "a partition's number, such as 0", partition)?,
            acks: read("acks", "0, 1 or 'all'", acks)?,
        })
    }
}

#[derive(Default, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields = nullable))]
pub struct StateOptions {
    /// An earlier time to look at. The default is now.
    #[cfg_attr(test, ts(as = "Option<f64>"))]
    pub at: Option<Millis>,
    /// How many of the newest records each log and `sends` have. By default a log has 100, and `sends` has all.
    #[cfg_attr(test, ts(as = "Option<f64>"))]
    pub records: Option<Count>,
}

impl StateOptions {
    pub fn read(options: JsValue) -> Result<Self, JsValue> {
        let [at, records] = properties(["at", "records"], &options)?;
        Ok(StateOptions {
            at: read("at", TIME, at)?,
            records: read("records", "an integer ≥ 0, or Infinity", records)?,
        })
    }
}

#[derive(Default, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields = nullable))]
pub struct EventsOptions {
    /// The start of the period, which is included. The default is 0.
    #[cfg_attr(test, ts(as = "Option<f64>"))]
    pub since: Option<Millis>,
    /// The end of the period, which is left out. By default the period includes the present.
    #[cfg_attr(test, ts(as = "Option<f64>"))]
    pub before: Option<Millis>,
    /// By default all types are listed, including any that a later release adds.
    #[cfg_attr(test, ts(optional, type = r#"ReadonlyArray<ClusterEvent["type"]> | null"#))]
    pub types: Option<Vec<EventType>>,
}

impl EventsOptions {
    pub fn read(options: JsValue) -> Result<Self, JsValue> {
        let [since, before, types] = properties(["since", "before", "types"], &options)?;
        let types = if types.is_null_or_undefined() {
            None
        } else if types.is_array() {
            let each = array_from(&types)?.into_iter().map(|item| read("each of types", EVENT_TYPE, item));
            Some(each.collect::<Result<_, _>>()?)
        } else {
            return Err(mistake("types", "an array, such as ['leader']", &types));
        };
        Ok(EventsOptions { since: read("since", TIME, since)?, before: read("before", TIME, before)?, types })
    }
}

/// The `type` of a `ClusterEvent`.
#[derive(Deserialize, Clone, Copy, PartialEq, Debug)]
#[serde(rename_all = "kebab-case")]
pub enum EventType {
    Message,
    Append,
    Truncate,
    HighWatermark,
    Leader,
    Isr,
    Broker,
    Read,
}

/// A finite time that is not negative.
#[derive(Deserialize, Clone, Copy, Debug)]
#[serde(try_from = "f64")]
pub struct Millis(pub f64);

impl TryFrom<f64> for Millis {
    type Error = &'static str;

    fn try_from(ms: f64) -> Result<Self, Self::Error> {
        if ms.is_finite() && ms >= 0.0 { Ok(Millis(ms)) } else { Err("not a time") }
    }
}

#[derive(Deserialize, Clone, Copy, Debug)]
#[serde(try_from = "f64")]
pub struct Count(pub usize);

impl TryFrom<f64> for Count {
    type Error = &'static str;

    fn try_from(count: f64) -> Result<Self, Self::Error> {
        // The cast saturates, so `Infinity` becomes the largest count.
        if count >= 0.0 && count == count.floor() { Ok(Count(count as usize)) } else { Err("not a count") }
    }
}

/// Whose acknowledgement a producer waits for: nobody's (0), the leader's (1), or that of all in-sync replicas (-1).
#[derive(Serialize, Deserialize, Clone, Copy, PartialEq, Debug)]
#[serde(try_from = "NumberOrText", into = "NumberOrText")]
#[cfg_attr(test, derive(ts_rs::TS), ts(type = r#"0 | 1 | "all""#))]
pub struct Acks(pub i16);

impl Acks {
    pub const ALL: Acks = Acks(-1);
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum NumberOrText {
    Number(i16),
    Text(String),
}

impl TryFrom<NumberOrText> for Acks {
    type Error = &'static str;

    /// Takes what Kafka's setting takes, so a `<select>` can pass its value as it is.
    fn try_from(given: NumberOrText) -> Result<Self, Self::Error> {
        let number = match given {
            NumberOrText::Number(number) => Some(number),
            NumberOrText::Text(text) if text.eq_ignore_ascii_case("all") => Some(-1),
            NumberOrText::Text(text) => text.parse().ok(),
        };
        number.filter(|number| (-1..=1).contains(number)).map(Acks).ok_or("not a value of acks")
    }
}

impl From<Acks> for NumberOrText {
    fn from(acks: Acks) -> Self {
        if acks == Acks::ALL { NumberOrText::Text("all".into()) } else { NumberOrText::Number(acks.0) }
    }
}

// These can run the caller's getters. Without `catch`, an exception would skip Rust's destructors, and leave the
// cluster borrowed for good.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = Object, js_name = keys)]
    fn object_keys(object: &JsValue) -> Result<Vec<String>, JsValue>;

    #[wasm_bindgen(catch, js_namespace = Array, js_name = from)]
    fn array_from(array: &JsValue) -> Result<Vec<JsValue>, JsValue>;
}

/// Reads a string or a number. Serde's own message speaks of Rust's types, so it is replaced.
pub fn read<T: DeserializeOwned>(name: &str, expected: &str, value: JsValue) -> Result<T, JsValue> {
    // Serde would look into an object, and not catch what its getters throw.
    let is_primitive = !value.is_object() && !value.is_function();
    let found = if is_primitive { serde_wasm_bindgen::from_value(value.clone()).ok() } else { None };
    found.ok_or_else(|| mistake(name, expected, &value))
}

/// The values of these properties in an object of options, which has no others and may be left out.
fn properties<const N: usize>(names: [&str; N], options: &JsValue) -> Result<[JsValue; N], JsValue> {
    let mut values = [JsValue::UNDEFINED; N];
    if options.is_null_or_undefined() {
        return Ok(values);
    }
    if !options.is_object() || options.is_array() {
        return Err(mistake("options", "an object", options));
    }
    if let Some(unknown) = object_keys(options)?.iter().find(|key| !names.contains(&key.as_str())) {
        return Err(JsError::new(&format!("unknown option {unknown}; the options are {}", names.join(", "))).into());
    }
    for (value, name) in values.iter_mut().zip(names) {
        *value = Reflect::get(options, &name.into())?;
    }
    Ok(values)
}

fn mistake(name: &str, expected: &str, value: &JsValue) -> JsValue {
    let found = match (value.as_string(), value.as_f64()) {
        (Some(text), _) => format!("'{}'", String::from_iter(text.chars().take(40))),
        (_, Some(number)) => number.to_string().replace("inf", "Infinity"),
        _ if value.is_null() => "null".into(),
        _ if value.is_undefined() => "undefined".into(),
        _ if value.is_array() => "an array".into(),
        _ => format!("a value of type {}", value.js_typeof().as_string().unwrap_or_default()),
    };
    JsError::new(&format!("{name} must be {expected}, but is {found}")).into()
}
