//! ISO 8601 durations of the form `PnDTnHnMn.nS`, as `auto.offset.reset=by_duration:…` and `--by-duration` take them.
//!
//! Source: java.time.Duration.parse, toString; KIP-1106.

use super::time::Millis;

/// `None` if the text is not of that form, or is negative. Anything finer than a millisecond is dropped.
pub fn parse(text: &str) -> Option<Millis> {
    let text = text.to_ascii_uppercase();
    let parts = text.strip_prefix('P').filter(|parts| !parts.is_empty() && !parts.ends_with('T'))?;
    let (date, time) = parts.split_once('T').unwrap_or((parts, ""));
    let total = sum_millis(date, &[('D', 86_400_000)])?
        .checked_add(sum_millis(time, &[('H', 3_600_000), ('M', 60_000), ('S', 1_000)])?)?;
    Some(Millis(total))
}

/// Adds up text such as `3H4M`, in ms. `units` are the allowed letters in order, each with its length in ms.
fn sum_millis(mut text: &str, units: &[(char, i64)]) -> Option<i64> {
    let is_digits = |text: &str| text.bytes().all(|digit| digit.is_ascii_digit());
    let mut total: i64 = 0;
    for (unit, ms) in units {
        let Some((number, rest)) = text.split_once(*unit) else { continue };
        let (whole, fraction) = number.split_once(['.', ',']).filter(|_| *unit == 'S').unwrap_or((number, ""));
        if !is_digits(whole) || !is_digits(fraction) {
            return None;
        }
        // Pad or cut the fraction to three digits, which are milliseconds.
        let fraction: i64 = format!("{fraction:0<3.3}").parse().ok()?;
        total = whole.parse::<i64>().ok()?.checked_mul(*ms)?.checked_add(fraction)?.checked_add(total)?;
        text = rest;
    }
    text.is_empty().then_some(total)
}

/// Formats a duration in the largest unit, up to hours, that gives a whole number.
pub fn print(Millis(ms): Millis) -> String {
    match [('H', 3_600_000), ('M', 60_000), ('S', 1_000)].into_iter().find(|(_, length)| ms % length == 0) {
        Some((unit, length)) => format!("PT{}{unit}", ms / length),
        None => format!("PT{}.{:03}S", ms / 1_000, ms % 1_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_as_java_reads_them() {
        for (text, ms) in [
            ("PT20.345S", 20_345),
            ("pt15m", 900_000),
            ("P2D", 172_800_000),
            ("P2DT3H4M", 183_840_000),
            ("PT0,5S", 500),
        ] {
            assert_eq!(parse(text), Some(Millis(ms)), "{text}");
            assert_eq!(parse(&print(Millis(ms))), Some(Millis(ms)), "{text}");
        }
        for text in
            ["", "P", "PT", "1H", "P1H", "PT1D", "PT1.5H", "PT1S1M", "-PT1H", "PT-1H", "P1W", "P999999999999999D"]
        {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
