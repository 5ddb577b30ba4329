//! Checks that the conformance page, which reports how the engine compares with the recordings of real Kafka, and the
//! README's summary line are up to date. `BLESS=1` regenerates them.

use std::fs;
use std::path::Path;

use lab::conformance::trials::Trials;
use lab::conformance::{chart, page, summary};

use crate::steady::STEADY;
use crate::{RESULTS, results};

const CRATE_DIR: &str = env!("CARGO_MANIFEST_DIR");
/// The README's summary runs from these words to the end of their line.
const SUMMARY_PREFIX: &str = "**Compared with Kafka:** ";

/// A file of the repository, by its path from this crate.
pub fn read(file: &str) -> String {
    fs::read_to_string(Path::new(CRATE_DIR).join(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

/// `docs/trust.md`, without the breaks between its lines.
pub fn manual_on_one_line() -> String {
    read("../../../docs/trust.md").replace('\n', " ")
}

pub fn trials() -> Trials {
    Trials::parse(&read("trials.json"), &read("random/results.jsonl")).expect("the trials are complete")
}

/// Checks or, with `BLESS`, rewrites a file of the repository. `generate` maps its present text to the wanted one.
fn check_generated(file: &str, generate: impl Fn(&str) -> String) {
    let path = Path::new(CRATE_DIR).join("../../..").join(file);
    let found = fs::read_to_string(&path).unwrap_or_default();
    let wanted = generate(&found);
    if std::env::var_os("BLESS").is_some() {
        fs::write(&path, &wanted).expect("the file can be written");
    } else {
        assert!(found == wanted, "{file} is out of date: BLESS=1 cargo test -p lab --test conformance");
    }
}

#[test]
fn page_and_readme_say_what_the_recordings_say() {
    check_generated("extras/conformance/lab/conformance.html", |_| page(&RESULTS, &STEADY, &trials()));
    check_generated("README.md", |readme| {
        assert!(readme.contains(SUMMARY_PREFIX), "the README has a line with {SUMMARY_PREFIX}");
        let summary = summary(&STEADY, &trials());
        let line = |line: &str| match line.split_once(SUMMARY_PREFIX) {
            Some((before, _)) => format!("{before}{SUMMARY_PREFIX}{summary} [Method](docs/trust.md#how-it-is-tested)."),
            None => line.into(),
        };
        readme.lines().map(|one| line(one) + "\n").collect()
    });
}

/// The manual's table is written by hand.
#[test]
fn the_manual_has_the_figures_of_the_trials() {
    let Trials { random, new_stories, replays, .. } = trials();
    let [written, replayed] =
        [new_stories, replays].map(|trial| (trial.matched.len(), trial.matched.len() + trial.differed.len()));
    let (agreeing, cases) = chart::score(&STEADY);
    let wanted = [
        format!("{} of {}", random.score().same_ending, random.count),
        format!("{} of {}", written.0, written.1),
        format!("{} of {}", replayed.0, replayed.1),
        format!("{agreeing} of {cases}"),
    ];
    let manual = read("../../../docs/trust.md");
    let table = manual.lines().skip_while(|line| !line.starts_with("| trial |")).take_while(|line| !line.is_empty());
    let last_cells = table.skip(2).filter_map(|row| row.trim_end_matches(" |").rsplit("| ").next());
    assert_eq!(Vec::from_iter(last_cells), wanted);
    let compared = chart::what_was_compared(&STEADY);
    assert!(manual_on_one_line().contains(&compared), "docs/trust.md should say: {compared}");
}

/// The essay is written by hand, in three languages.
#[test]
fn the_essay_has_the_figure_of_the_first_tries() {
    let random = trials().random;
    for language in ["en", "es", "zh"] {
        let essay = read(&format!("../../site/learn/essay.{language}.md"));
        let line = essay.lines().find(|line| line.contains("/conformance.html")).expect("it links to the page");
        let numbers =
            Vec::from_iter(line.split(|letter: char| !letter.is_ascii_digit()).filter_map(|word| word.parse().ok()));
        assert!(numbers.contains(&random.count) && numbers.contains(&random.score().same_ending), "{language}: {line}");
    }
}

#[test]
fn the_stories_of_the_trials_exist() {
    let Trials { new_stories, replays, .. } = trials();
    for story in [&new_stories, &replays].iter().flat_map(|trial| trial.matched.iter().chain(trial.differed.keys())) {
        let files = [format!("stories/{story}.story"), format!("recordings/{story}.jsonl")];
        assert!(files.iter().any(|file| Path::new(CRATE_DIR).join(file).exists()), "{story}");
    }
}

/// A page that could not show a difference would prove nothing.
#[test]
fn a_difference_is_shown_on_the_page_with_both_values() {
    let mut results = results("the_life_of_a_batch");
    let comparison = results[0].compared.as_mut().expect("the engine plays it");
    comparison.differences.push(lab::compare::Difference {
        story: "a <story>".into(),
        point: "snapshot after 3 (line 9)".into(),
        line: 9,
        field: "b1 hw".into(),
        kafka: 41.into(),
        ours: 42.into(),
    });
    let page = page(&results, &[], &trials());
    assert!(page.contains("a &lt;story&gt;, snapshot after 3 (line 9), b1 hw: Kafka has 41, ours is 42"));
    assert!(page.contains("The engine matches 0 of the 1 story"));
}
