//! Deserialises a map whose keys are node ids.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer};

/// JSON keys are strings, and serde does not parse them as numbers inside a tagged enum.
pub(crate) fn by_node<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<BTreeMap<i32, T>, D::Error> {
    let by_string_key = BTreeMap::<String, T>::deserialize(from)?;
    let parse_key = |(id, value): (String, T)| Ok((id.parse().map_err(serde::de::Error::custom)?, value));
    by_string_key.into_iter().map(parse_key).collect()
}
