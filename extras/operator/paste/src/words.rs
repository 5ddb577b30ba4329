//! Counts and lists in English sentences.

use std::fmt::Display;

/// "1 broker", "3 brokers".
pub fn count(n: impl Display, noun: &str) -> String {
    match n.to_string().as_str() {
        "1" => format!("1 {noun}"),
        _ => format!("{n} {noun}s"),
    }
}

/// "none", "a", "a and b", and so on up to four items. Of five or more it names three: "a, b, c and 7 more".
pub fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    let mut rest = items.into_iter();
    let items: Vec<String> = rest.by_ref().take(5).map(|item| item.to_string()).collect();
    match &items[..] {
        [] => "none".into(),
        [only] => only.clone(),
        [first @ .., last] if first.len() < 4 => format!("{} and {last}", first.join(", ")),
        _ => format!("{} and {} more", items[..3].join(", "), items.len() - 3 + rest.count()),
    }
}

/// Like `list`, but names every item.
pub fn full_list(items: &[impl Display]) -> String {
    match items {
        [first @ .., last] if first.len() > 1 => {
            format!("{} and {last}", Vec::from_iter(first.iter().map(ToString::to_string)).join(", "))
        }
        _ => list(items),
    }
}

/// "broker 1", "brokers 1 and 2".
pub fn brokers(ids: &[i32]) -> String {
    format!("{} {}", agree(ids.len(), "broker", "brokers"), list(ids))
}

/// The form of a word that agrees with a count.
pub fn agree<'a>(n: usize, singular: &'a str, plural: &'a str) -> &'a str {
    if n == 1 { singular } else { plural }
}

/// "1,2,3", as Kafka's tools and the playground's stories write a list.
pub fn commas(items: impl IntoIterator<Item = impl Display>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(",")
}
