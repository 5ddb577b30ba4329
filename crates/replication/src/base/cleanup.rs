//! The values of the settings that govern compaction.

/// `cleanup.policy`: a list of `compact` and `delete`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CleanupPolicy {
    /// The cleaner removes the records that a newer one of their key has replaced.
    pub compact: bool,
    /// `retention.ms` and `retention.bytes` apply.
    pub delete: bool,
}

impl CleanupPolicy {
    pub const NAMES: [&str; 3] = ["delete", "compact", "compact,delete"];

    /// Fails with the first item that is no policy.
    pub fn from_text(text: &str) -> Result<Self, &str> {
        let mut policy = CleanupPolicy { compact: false, delete: false };
        for item in text.split(',').map(str::trim_ascii).filter(|_| !text.is_empty()) {
            match item {
                "compact" => policy.compact = true,
                "delete" => policy.delete = true,
                _ => return Err(item),
            }
        }
        Ok(policy)
    }

    pub fn name(self) -> &'static str {
        match (self.compact, self.delete) {
            (true, true) => "compact,delete",
            (true, false) => "compact",
            (false, true) => "delete",
            (false, false) => "",
        }
    }
}

/// A number from 0 to 1, in billionths. The state of a run holds no floats.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ratio(u32);

const DECIMALS: i32 = 9;
const ONE: u32 = 1_000_000_000;

impl Ratio {
    pub fn from_text(text: &str) -> Option<Ratio> {
        u32::try_from(billionths(text)?).ok().filter(|value| *value <= ONE).map(Ratio)
    }

    pub fn to_text(self) -> String {
        let fraction = format!("{:09}", self.0 % ONE);
        format!("{}.{:0<1}", self.0 / ONE, fraction.trim_end_matches('0'))
    }

    /// Whether `part / whole` is greater than this ratio.
    pub fn is_exceeded_by(self, part: u64, whole: u64) -> bool {
        u128::from(part) * u128::from(ONE) > u128::from(whole) * u128::from(self.0)
    }
}

/// Reads a decimal number such as `0.5`, `.5` or `5E-1`. Further decimals are cut off.
pub(super) fn billionths(text: &str) -> Option<i128> {
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    if !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let digits: i128 = [whole, fraction].concat().parse().ok()?;
    let shift = DECIMALS + i32::from(exponent.parse::<i16>().ok()?) - fraction.len() as i32;
    let scale = 10_i128.saturating_pow(shift.unsigned_abs());
    Some(if shift < 0 { digits / scale } else { digits.saturating_mul(scale) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ratio_is_read_in_the_notations_of_a_java_double() {
        for (text, printed) in [("0.5", "0.5"), (".01", "0.01"), ("1", "1.0"), ("0", "0.0"), ("1.0E-3", "0.001")] {
            assert_eq!(Ratio::from_text(text).map(Ratio::to_text).as_deref(), Some(printed));
        }
        for text in ["", ".", "1.1", "-0.1", "0,5", ".+5", "50%", "1e400"] {
            assert_eq!(Ratio::from_text(text), None, "{text}");
        }
    }
}
