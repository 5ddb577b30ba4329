//! Checks and prints the values of settings as Kafka's `ConfigDef` does, whether or not the engine has them.
//!
//! `checks.tsv` is generated from Kafka's definitions. Its columns are scope, name, type and validator.
//!
//! Source: ConfigDef.parseType, convertToString, Range, ValidString, ValidList.

use itertools::Itertools;
use replication::base::config::{BrokerConfig, Kind, TopicConfig};
use replication::base::config_errors::{invalid_value, validate_topic_config};
use replication::base::version::KafkaVersion;

use crate::{Scope, is_unmodelled_topic_setting};

/// Kafka's message if it rejects this value for a topic, a producer or a consumer. A client ignores an unknown name.
pub fn check(scope: Scope, name: &str, value: &str) -> Result<(), String> {
    if scope == Scope::Topic && !is_unmodelled_topic_setting(name) {
        return validate_topic_config(KafkaVersion::default(), name, value);
    }
    let start = format!("\n{}\t{name}\t", scope.word());
    let definition = include_str!("checks.tsv").split_once(&start).and_then(|(_, rest)| rest.lines().next());
    let Some((kind, validator)) = definition.and_then(|line| line.split_once('\t')) else { return Ok(()) };
    let text = value.trim();
    match kind {
        "BOOLEAN" if text.eq_ignore_ascii_case("true") || text.eq_ignore_ascii_case("false") => Ok(()),
        "BOOLEAN" => Err(invalid_value(name, value, "Expected value to be either true or false")),
        "STRING" => check_choice(name, text, validator),
        "LIST" if text.is_empty() => Ok(()),
        "LIST" => text.split(',').try_for_each(|item| check_choice(name, item.trim(), validator)),
        _ => {
            let not_a_number = || invalid_value(name, value, &format!("Not a number of type {kind}"));
            let number = Number::parse(text, kind).ok_or_else(not_a_number)?;
            number.check_range(validator).map_err(|problem| invalid_value(name, &number.printed, &problem))
        }
    }
}

/// `validator` lists the choices: `[compact, delete]`.
fn check_choice(name: &str, text: &str, validator: &str) -> Result<(), String> {
    let choices = validator.trim_matches(['[', ']']);
    match choices.split(", ").contains(&text) {
        true => Ok(()),
        false => Err(invalid_value(name, text, &format!("String must be one of: {choices}"))),
    }
}

/// A number, by the whole numbers next to it. That is enough to compare it with a validator's bounds.
struct Number {
    floor: i64,
    ceiling: i64,
    printed: String,
}

impl Number {
    /// Differs: a DOUBLE is read only in decimal notation.
    fn parse(text: &str, kind: &str) -> Option<Number> {
        if kind != "DOUBLE" {
            let number: i64 = text.parse().ok()?;
            let fits = kind == "LONG" || i32::try_from(number).is_ok();
            return fits.then(|| Number { floor: number, ceiling: number, printed: number.to_string() });
        }
        let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
        let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
        let digits = [whole, fraction].concat();
        let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        let whole: i64 = format!("0{whole}").parse().ok().filter(|_| is_number)?;
        let fraction = fraction.trim_end_matches('0');
        let above = whole.saturating_add(i64::from(!fraction.is_empty()));
        let (sign, floor, ceiling) = if text.starts_with('-') { ("-", -above, -whole) } else { ("", whole, above) };
        Some(Number { floor, ceiling, printed: format!("{sign}{whole}.{fraction:0<1}") })
    }

    /// `validator` is `[0,...]` or `[1,...,17]`. Any other passes.
    fn check_range(&self, validator: &str) -> Result<(), String> {
        let range = validator.strip_prefix('[').and_then(|range| range.strip_suffix(']')?.split_once(",..."));
        let Some((least, most)) = range else { return Ok(()) };
        match (least.parse::<i64>(), most.trim_start_matches(',').parse::<i64>()) {
            (Ok(least), _) if self.floor < least => Err(format!("Value must be at least {least}")),
            (_, Ok(most)) if self.ceiling > most => Err(format!("Value must be no more than {most}")),
            _ => Ok(()),
        }
    }
}

/// The stored value of a setting as Kafka describes it: parsed, and printed again.
pub fn described(name: &str, value: &str) -> String {
    let mut settings = TopicConfig::SETTINGS.iter().chain(BrokerConfig::RECONFIGURABLE);
    match settings.find(|setting| setting.name == name).map(|setting| setting.kind) {
        Some(Kind::Bool) => value.to_ascii_lowercase(),
        Some(Kind::Replicas) => value.split(',').map(str::trim).join(","),
        _ => value.parse::<i64>().map_or_else(|_| value.into(), |number| number.to_string()),
    }
}

/// Like `described`, for a value that a topic inherits from the cluster-wide default.
pub fn described_default(name: &str, value: &str) -> String {
    let mut config = TopicConfig::default();
    config
        .set_default(KafkaVersion::OLDEST, name, value)
        .ok()
        .and_then(|()| config.get(name))
        .unwrap_or_else(|| value.into())
}
