//! Reads rates as people and metrics write them, and prints amounts of bytes. KB, MB and GB are powers of ten.
//!
//! This accepts more than a story does: bits, exponents, spaces and underscores.

/// The highest rate that is read: 1 TB/s.
pub(crate) const MAX_RATE: u64 = 1_000_000_000_000;

/// Bytes per second, from `10MB/s`, `1.5 GiB/s`, `10 Gbit/s`, `1Gbps`, `1.2E7` or a plain number. Fractions of a byte
/// are dropped. `None` if the text is no rate, or one above `MAX_RATE`.
pub fn parse(text: &str) -> Option<u64> {
    let text = String::from_iter(text.chars().filter(|c| !c.is_whitespace() && *c != '_'));
    let (number, unit) = text.split_at(text.rfind(|c: char| c.is_ascii_digit())? + 1);
    let (digits, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
    let (integer_part, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    // Decimals after the ninth are ignored.
    let fraction = fraction.get(..9).unwrap_or(fraction);
    let bits = [integer_part, fraction].concat().parse::<u128>().ok()?.checked_mul(bits_per_unit(unit)?)?;
    // The digits were read without their decimal point, so the exponent drops by the number of decimals.
    let rate = match exponent.parse::<i32>().ok()?.checked_sub(fraction.len() as i32)? {
        exponent @ 0.. => bits.checked_mul(10u128.checked_pow(exponent.unsigned_abs())?)? / 8,
        exponent => 10u128.checked_pow(exponent.unsigned_abs()).map_or(0, |divisor| bits / 8 / divisor),
    };
    u64::try_from(rate).ok().filter(|rate| *rate <= MAX_RATE)
}

/// The bits in one unit such as `MB/s`, `GiB` or `Mbps`. Without a unit, a number counts bytes.
fn bits_per_unit(unit: &str) -> Option<u128> {
    let unit = ["/sec", "/s", "/S"].iter().find_map(|suffix| unit.strip_suffix(suffix)).unwrap_or(unit);
    let lower = unit.to_ascii_lowercase();
    let (factor, rest) = byte_size::split_prefix(&lower);
    let bits = match rest {
        "bit" | "bits" => 1,
        "bps" if !unit.ends_with("Bps") => 1,
        // `Gb` is a gigabit. `gb` is taken as a lazily typed GB.
        "b" if unit.starts_with(['M', 'G']) && unit.ends_with('b') => 1,
        "" | "b" | "bps" | "bytes" => 8,
        _ => return None,
    };
    Some(u128::from(factor) * bits)
}

/// "1.5 MB", rounded down to one decimal.
pub fn size(bytes: u64) -> String {
    byte_size::print_rounded_down(bytes)
}

/// "1.5 MB/s".
pub fn per_second(bytes: u64) -> String {
    size(bytes) + "/s"
}

#[cfg(test)]
mod tests {
    #[test]
    fn rates_are_read_in_common_notations() {
        for (expected, texts) in [
            (
                Some(10_000_000),
                &["10MB/s", " 10 mb/s ", "10M", "10000000", "10_000_000", "1.0E7", "0.01GB", "10MBps"][..],
            ),
            (Some(125_000_000), &["1Gbit/s", "1 Gbps", "1000 mbps", "1Gb/s"]),
            (Some(1_572_864), &["1.5MiB/s"]),
            (Some(0), &["0", "2.964393875E-314"]),
            (None, &["", "fast", "-1MB/s", "1,5MB", "10 MB/min", "2TB/s", "1e99", "9é9", "1.é2345678901"]),
        ] {
            texts.iter().for_each(|text| assert_eq!(super::parse(text), expected, "{text}"));
        }
    }
}
