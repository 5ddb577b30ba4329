//! The arguments of the calls, and how they are read from JavaScript. Their types admit only valid values.

use js_sys::{Array, Object};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use wasm_bindgen::{JsCast, JsError, JsValue};

// What an argument must be, as its error says it.
pub const TEXT: &str = "a string";
pub const TIME: &str = "a finite number of milliseconds ≥ 0";
pub const BROKER_ID: &str = "a broker's ID, such as 1";

/// Each option's name, and what it must be.
type Expected = &'static [(&'static str, &'static str)];

#[derive(Deserialize, Default, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields = nullable))]
pub struct ProduceOptions {
    /// By default the record has no key.
    pub key: Option<String>,
    /// By default the producer's partitioner chooses.
    pub partition: Option<u16>,
    /// The default is `'all'`.
    pub acks: Option<Acks>,
}

impl ProduceOptions {
    pub const EXPECTED: Expected =
        &[("key", TEXT), ("partition", "a partition's number, such as 0"), ("acks", "0, 1 or 'all'")];
}

#[derive(Deserialize, Default, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields = nullable))]
pub struct StateOptions {
    /// An earlier time to look at. The default is now.
    #[cfg_attr(test, ts(as = "Option<f64>"))]
    pub at: Option<Millis>,
    /// How many of the newest records each log and `sends` have. The default is 100, and `Infinity` gives all.
    #[cfg_attr(test, ts(as = "Option<f64>"))]
    pub records: Option<Count>,
}

impl StateOptions {
    pub const EXPECTED: Expected = &[("at", TIME), ("records", "an integer ≥ 0, or Infinity")];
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

/// Reads one argument. Serde's own message speaks of Rust's types, so it is replaced.
pub fn read<T: DeserializeOwned>(name: &str, expected: &str, value: JsValue) -> Result<T, JsError> {
    serde_wasm_bindgen::from_value(value.clone()).map_err(|_| mistake(name, expected, &value))
}

/// Reads an object of options, which may be left out.
pub fn read_options<T: DeserializeOwned + Default>(known: Expected, options: JsValue) -> Result<T, JsError> {
    if options.is_null_or_undefined() {
        return Ok(T::default());
    }
    if !options.is_object() || options.is_array() {
        return Err(mistake("options", "an object", &options));
    }
    // serde-wasm-bindgen ignores unknown fields, and doesn't say which field is wrong. So each is first read alone.
    for entry in Object::entries(options.unchecked_ref()) {
        let entry: Array = entry.unchecked_into();
        let name = entry.get(0).as_string().unwrap_or_default();
        let Some((_, expected)) = known.iter().find(|(known, _)| *known == name) else {
            let names = Vec::from_iter(known.iter().map(|(name, _)| *name)).join(", ");
            return Err(JsError::new(&format!("unknown option {name}; the options are {names}")));
        };
        let alone = Object::from_entries(&Array::of1(&entry)).unwrap_or_default();
        serde_wasm_bindgen::from_value::<T>(alone.into()).map_err(|_| mistake(&name, expected, &entry.get(1)))?;
    }
    read("options", "an object with valid options", options)
}

fn mistake(name: &str, expected: &str, value: &JsValue) -> JsError {
    let found = match (value.as_string(), value.as_f64()) {
        (Some(text), _) => format!("'{}'", String::from_iter(text.chars().take(40))),
        (_, Some(number)) => number.to_string().replace("inf", "Infinity"),
        _ if value.is_null() => "null".into(),
        _ if value.is_undefined() => "undefined".into(),
        _ if value.is_array() => "an array".into(),
        _ => format!("a value of type {}", value.js_typeof().as_string().unwrap_or_default()),
    };
    JsError::new(&format!("{name} must be {expected}, but is {found}"))
}
