//! Deserialises a map whose keys are node ids.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer};

/// JSON keys are strings, and serde does not parse them as numbers inside a tagged enum.
pub(crate) fn by_node<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<BTreeMap<i32, T>, D::Error> {
    let by_text = BTreeMap::<String, T>::deserialize(from)?;
    let number = |(id, value): (String, T)| Ok((id.parse().map_err(serde::de::Error::custom)?, value));
    by_text.into_iter().map(number).collect()
}
