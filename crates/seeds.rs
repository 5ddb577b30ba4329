//! The seeds that an environment variable chooses for a test. The integration tests of several crates include this file.
//! `web/test/engine/seeds.mjs` reads the same spellings.

use std::ops::Range;

/// `None` if the variable isn't set. A plain count starts at the seed `first`.
pub fn chosen_seeds(variable: &str, first: u64) -> Option<Range<u64>> {
    let text = std::env::var_os(variable)?;
    let seeds = parse_seeds(&text.to_string_lossy(), first);
    assert!(
        seeds.is_some(),
        "{variable}={text:?} selects no seed. Expected a count such as 200, or a range: 17-18 includes its end, and \
         17..18 doesn't."
    );
    seeds
}

/// `None` if the text is unreadable, or the range empty.
pub fn parse_seeds(text: &str, first: u64) -> Option<Range<u64>> {
    let number = |digits: &str| digits.parse::<u64>().ok();
    let seeds = match (text.split_once(".."), text.split_once('-')) {
        (Some((start, end)), _) => number(start)?..number(end)?,
        (_, Some((start, last))) => number(start)?..number(last)?.checked_add(1)?,
        _ => first..number(text)?.checked_add(first)?,
    };
    (!seeds.is_empty()).then_some(seeds)
}
