//! The units of byte sizes: KB, MB and so on are powers of 1,000, and KiB, MiB and so on are powers of 1,024.
//!
//! The engine and the reader of pasted text both need them, and neither may depend on the other. The formats differ only
//! in how they round.

/// The unit at index n stands for 1,000 to the power of n bytes.
const UNITS: [&str; 7] = ["B", "KB", "MB", "GB", "TB", "PB", "EB"];
/// The index of TB, the largest unit that `split_prefix` reads.
const TERABYTES: u32 = 4;
const EXABYTES: u32 = 6;

/// "1.048576MB": exact and in one word, as a story writes it.
pub fn print_bytes(bytes: u64) -> String {
    print_exactly(bytes, TERABYTES, "")
}

/// "512 B", "1.05 MB", "20 GB": rounded half up to three digits.
pub fn print_rounded(bytes: u64) -> String {
    // The value of the third digit from the left.
    let step = 10u64.pow(bytes.max(100).ilog10() - 2);
    let steps = bytes / step + u64::from(bytes % step >= step.div_ceil(2));
    print_exactly(steps * step, EXABYTES, " ")
}

/// "1.5 MB": rounded down to one decimal.
pub fn print_rounded_down(bytes: u64) -> String {
    let tenth_of_unit = 1_000u64.pow(unit_index(bytes, TERABYTES)).div_ceil(10);
    print_exactly(bytes - bytes % tenth_of_unit, TERABYTES, " ")
}

/// The index of the largest unit that `bytes` reaches, but at most `largest_unit`.
fn unit_index(bytes: u64, largest_unit: u32) -> u32 {
    (bytes.max(1).ilog10() / 3).min(largest_unit)
}

/// The number, with as many decimals as it needs, then `separator` and the unit.
fn print_exactly(bytes: u64, largest_unit: u32, separator: &str) -> String {
    let index = unit_index(bytes, largest_unit);
    let (unit, name) = (1_000u64.pow(index), UNITS[index as usize]);
    let decimals = format!(".{:0digits$}", bytes % unit, digits = 3 * index as usize);
    format!("{}{}{separator}{name}", bytes / unit, decimals.trim_end_matches('0').trim_end_matches('.'))
}

/// Splits a unit in lower case into the factor of its prefix, from kilo to tera, and the rest: "mbit" gives 1,000,000
/// and "bit", "kib" gives 1,024 and "b". Without a prefix, the factor is 1.
pub fn split_prefix(unit: &str) -> (u64, &str) {
    let (power, rest) = match unit.as_bytes().first() {
        Some(b'k') => (1, &unit[1..]),
        Some(b'm') => (2, &unit[1..]),
        Some(b'g') => (3, &unit[1..]),
        Some(b't') => (4, &unit[1..]),
        _ => (0, unit),
    };
    // An `i` makes the prefix binary.
    let (base, rest) = rest.strip_prefix('i').map_or((1_000u64, rest), |rest| (1_024, rest));
    (base.pow(power), rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_rounded_to_three_digits() {
        let sizes = [0, 999, 1_000, 1_048_576, 10_450_000, 500_000, 999_499, 999_500, u64::MAX].map(print_rounded);
        assert_eq!(sizes, ["0 B", "999 B", "1 KB", "1.05 MB", "10.5 MB", "500 KB", "999 KB", "1 MB", "18.4 EB"]);
    }

    #[test]
    fn sizes_are_rounded_down_to_one_decimal() {
        let sizes = [0, 999, 1_099, 1_599_999, 999_999, 2_000_000_000_000_000].map(print_rounded_down);
        assert_eq!(sizes, ["0 B", "999 B", "1 KB", "1.5 MB", "999.9 KB", "2000 TB"]);
    }

    #[test]
    fn a_prefix_is_decimal_or_binary() {
        let units = ["", "b", "mbit", "kib", "t"].map(split_prefix);
        assert_eq!(units, [(1, ""), (1, "b"), (1_000_000, "bit"), (1_024, "b"), (1_000_000_000_000, "")]);
    }
}
