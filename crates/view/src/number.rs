//! Reads the integers of a request from JavaScript's numbers.
//!
//! A fraction is cut off, a number out of range becomes the nearest integer, and NaN becomes 0. So a count of
//! `Infinity` means "all".

use serde::{Deserialize, Deserializer};

/// An integer type that a field of a request can have.
pub trait Integer {
    fn saturating_from(number: f64) -> Self;
}

macro_rules! integers {
    ($($type:ty),*) => {
        $(impl Integer for $type {
            fn saturating_from(number: f64) -> Self {
                number as $type
            }
        })*
    };
}
integers!(i32, u32, i64, u64, usize);

pub fn saturating<'de, D: Deserializer<'de>, T: Integer>(deserializer: D) -> Result<T, D::Error> {
    f64::deserialize(deserializer).map(T::saturating_from)
}

pub fn saturating_option<'de, D: Deserializer<'de>, T: Integer>(deserializer: D) -> Result<Option<T>, D::Error> {
    Ok(Option::deserialize(deserializer)?.map(T::saturating_from))
}
