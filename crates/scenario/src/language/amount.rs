//! Amounts of bytes and rates in bytes per second, as a story writes them: `500KB`, `1.5 GiB`, `10MB/s`, `1Gbit/s`.

use super::error::{Code, SourceLocation, StoryError};
use super::value::{Kind, Value, print_bytes};

/// Parses an amount in any letter case; a number without a unit is in bytes. A fraction of a byte is dropped, and an
/// amount too large for `u64` saturates, so that the caller reports it as out of bounds.
pub fn bytes(text: &str) -> Option<u64> {
    let (number, unit) = text.split_at(text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len()));
    let unit = bytes_per_unit(&unit.trim_start().to_ascii_lowercase())?;
    let (integer, fraction) = number.split_once('.').unwrap_or((number, "0"));
    if integer.is_empty() || fraction.is_empty() || fraction.contains('.') {
        return None;
    }
    // The fraction in bytes, computed from its last digit to its first, which avoids floats and overflow.
    let fraction_bytes = fraction.bytes().rev().fold(0, |part, digit| (part + u64::from(digit - b'0') * unit) / 10);
    Some(integer.parse().unwrap_or(u64::MAX).saturating_mul(unit).saturating_add(fraction_bytes))
}

/// `None` unless the unit, in lower case, is empty, `bytes`, or one of B, KB, K, KiB, Ki and so on up to TiB.
fn bytes_per_unit(unit: &str) -> Option<u64> {
    match (unit, byte_size::split_prefix(unit)) {
        ("" | "b" | "byte" | "bytes", _) => Some(1),
        (_, (factor @ 2.., "b" | "")) => Some(factor),
        _ => None,
    }
}

/// Like `bytes`, with an optional `/s` at the end, or else any rate that the planner reads, such as `1Gbit/s`. `bytes`
/// comes first because stories have always read `Mb/s` as megabytes.
pub fn bytes_per_second(text: &str) -> Option<u64> {
    bytes(text.strip_suffix("/s").or(text.strip_suffix("/S")).unwrap_or(text)).or_else(|| byte_size::parse_rate(text))
}

/// The type of an argument that is an amount or a rate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Amount {
    pub least: u64,
    pub most: u64,
    pub is_rate: bool,
    /// The word `off` is allowed too.
    pub may_be_off: bool,
}

impl Amount {
    pub fn describe(self) -> String {
        let (what, per) = if self.is_rate { ("a rate such as 10MB/s", "/s") } else { ("a size such as 500KB", "") };
        let off = if self.may_be_off { ", or off" } else { "" };
        format!("{what}, from {}{per} to {}{per}{off}", print_bytes(self.least), print_bytes(self.most))
    }

    pub(super) fn read(self, text: &str, at: SourceLocation) -> Result<Value, StoryError> {
        let error = |code| Kind::Amount(self).error(code, text, at);
        match if self.is_rate { bytes_per_second(text) } else { bytes(text) } {
            Some(amount) if (self.least..=self.most).contains(&amount) => Ok(Value::Amount(Some(amount))),
            Some(_) => Err(error(Code::OutOfBounds)),
            None if self.may_be_off && text.eq_ignore_ascii_case("off") => Ok(Value::Amount(None)),
            None => Err(error(Code::BadValue)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_read_and_written_exactly() {
        for (text, amount, printed) in [
            ("0", 0, "0B"),
            ("999b", 999, "999B"),
            ("500KB", 500_000, "500KB"),
            ("1500kb", 1_500_000, "1.5MB"),
            ("1.005MB", 1_005_000, "1.005MB"),
            ("1MiB", 1_048_576, "1.048576MB"),
            ("1.5GiB", 1_610_612_736, "1.610612736GB"),
            ("0.25KiB", 256, "256B"),
            ("2TB", 2_000_000_000_000, "2TB"),
        ] {
            assert_eq!(bytes(text), Some(amount), "{text}");
            assert_eq!((print_bytes(amount).as_str(), bytes(printed)), (printed, Some(amount)));
        }
        assert_eq!(bytes("99999999999999999999999TB"), Some(u64::MAX));
        for text in ["", "MB", ".5MB", "1.MB", "1.2.3MB", "-1MB", "10Mbit", "10MB/s", "1é"] {
            assert_eq!(bytes(text), None, "{text}");
        }
    }

    #[test]
    fn sizes_and_rates_are_read_as_people_type_them() {
        for text in ["1 MB", "1\u{a0}mb", "1M", "1000 k", "1000000 bytes"] {
            assert_eq!(bytes(text), Some(1_000_000), "{text}");
        }
        for text in ["1Gbit/s", "1 Gbit/s", "1Gbps", "1000 mbit", "125 MB/s", "125MBps", "125MB/sec", "125Mb/s"] {
            assert_eq!(bytes_per_second(text), Some(125_000_000), "{text}");
        }
    }
}
