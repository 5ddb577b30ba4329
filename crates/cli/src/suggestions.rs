//! Suggestions for a mistyped name of a story or recording.

use std::path::Path;

const MAX_SUGGESTIONS: usize = 3;

/// Without a similar name, all known names are listed if there are at most this many.
const MAX_LISTED: usize = 20;

/// The error for an unknown name, with the nearest known ones. `noun` says what was looked for, such as "story".
pub fn unknown_name_error(noun: &str, name: &str, known: &[String]) -> String {
    let similar = similar_names(name, known);
    // A name with an extension may have been meant as a file.
    let no_such_thing = match Path::new(name).extension() {
        Some(_) => format!("no file or {noun} named"),
        None => format!("no {noun} named"),
    };
    match similar.is_empty() {
        true if known.len() > MAX_LISTED => {
            format!("there is {no_such_thing} {name}, and none of the {} known names is similar", known.len())
        }
        true => format!("there is {no_such_thing} {name}; the known names are {}", known.join(", ")),
        false => format!("there is {no_such_thing} {name}; did you mean {}?", similar.join(" or ")),
    }
}

/// Nearest first: names that share words with it, or differ in few letters.
fn similar_names<'a>(name: &str, known: &'a [String]) -> Vec<&'a str> {
    let name = name.rsplit('/').next().unwrap_or(name).trim_end_matches(".story");
    let name = name.to_lowercase().replace(['-', ' '], "_");
    // Words of one or two letters, such as "a" and "of", do not count as shared or missing.
    let words: Vec<&str> = name.split('_').filter(|word| word.len() > 2).collect();
    // For each similar name: the number of typed words that it lacks, its edit distance, and the name.
    let mut found: Vec<(usize, usize, &str)> = Vec::new();
    for candidate in known {
        let shared_words =
            words.iter().filter(|word| candidate.split('_').any(|candidate_word| candidate_word == **word)).count();
        let distance = strsim::levenshtein(&name, candidate);
        // Similar: at most a third of the letters differ, or more than half of the typed words occur.
        if distance <= name.len() / 3 || 2 * shared_words > words.len() {
            found.push((words.len() - shared_words, distance, candidate));
        }
    }
    // A missing word weighs as much as four wrong letters.
    found.sort_by_key(|(missing, distance, name)| (*distance + 4 * missing, *name));
    found.into_iter().take(MAX_SUGGESTIONS).map(|(_, _, name)| name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known() -> Vec<String> {
        ["the_life_of_a_batch", "acks_all_waits", "two_divergent_tails_meet", "longest_log_does_not_win"]
            .map(String::from)
            .to_vec()
    }

    #[test]
    fn a_mistyped_name_is_found() {
        assert_eq!(similar_names("the_live_of_a_batch", &known()), ["the_life_of_a_batch"]);
        assert_eq!(similar_names("stories/The-Life-of-a-Batch.story", &known()), ["the_life_of_a_batch"]);
        assert_eq!(similar_names("divergent_tails", &known()), ["two_divergent_tails_meet"]);
        assert!(similar_names("zookeeper", &known()).is_empty());
    }

    #[test]
    fn the_error_suggests_similar_names() {
        assert_eq!(
            unknown_name_error("story", "the_life_of_batch", &known()),
            "there is no story named the_life_of_batch; did you mean the_life_of_a_batch?"
        );
        assert!(
            unknown_name_error("story", "zookeeper", &known())
                .starts_with("there is no story named zookeeper; the known names are the_life")
        );
        assert!(
            unknown_name_error("story", "my.story", &known()).starts_with("there is no file or story named my.story; ")
        );
    }
}
