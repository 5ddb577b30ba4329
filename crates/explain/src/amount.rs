//! Bytes and rates as text, in powers of ten and with at most three digits. The units are the same in every language.

/// "512 B", "1.05 MB", "20 GB".
pub fn bytes(bytes: u64) -> String {
    const UNITS: [&str; 7] = ["B", "KB", "MB", "GB", "TB", "PB", "EB"];
    // Dividing by this leaves three digits, which are then rounded half up.
    let divisor = 10u64.pow(bytes.checked_ilog10().unwrap_or(0).saturating_sub(2));
    let digits = (bytes / divisor + u64::from(bytes % divisor >= divisor.div_ceil(2))).to_string();
    // Rounding can add a digit, so the length is taken afterwards.
    let total_digits = digits.len() + divisor.ilog10() as usize;
    let unit_index = (total_digits - 1) / 3;
    let (whole, fraction) = digits.split_at(total_digits - 3 * unit_index);
    let fraction = fraction.trim_end_matches('0');
    [whole, if fraction.is_empty() { "" } else { "." }, fraction, " ", UNITS[unit_index]].concat()
}

/// "10 MB/s".
pub fn rate(bytes_per_second: u64) -> String {
    bytes(bytes_per_second) + "/s"
}

#[test]
fn amounts_are_rounded_to_three_digits() {
    let amounts = [0, 999, 1_000, 1_048_576, 10_450_000, 500_000, 999_499, 999_500, u64::MAX].map(bytes);
    assert_eq!(amounts, ["0 B", "999 B", "1 KB", "1.05 MB", "10.5 MB", "500 KB", "999 KB", "1 MB", "18.4 EB"]);
}
