//! What recordings cannot tell once the engine has been corrected: how it fared at the first try, and where it is known
//! to differ. `trials.json` keeps that. Whoever runs a trial edits the file; a repeat never counts as a first try.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::{escaped, prose};

#[derive(Deserialize, Clone, Debug)]
#[serde(deny_unknown_fields)]
pub struct Trials {
    /// The cluster and the machine on which the steady runs were recorded.
    pub steady_conditions: String,
    /// One for each case that the chart marks.
    pub steady_differences: Vec<KnownDifference>,
    pub random: RandomTrial,
    /// Stories that were written to find differences.
    pub new_stories: Trial,
    /// Recorded stories on another version of Kafka.
    pub replays: Trial,
    pub known_differences: Vec<KnownDifference>,
}

#[derive(Deserialize, Clone, Debug)]
#[serde(deny_unknown_fields)]
pub struct Trial {
    pub title: String,
    /// Who wrote the stories, and how they were chosen.
    pub chosen: String,
    /// The stories that matched at the first try.
    pub matched: Vec<String>,
    /// The others, each with what differed and what has become of that.
    pub differed: BTreeMap<String, String>,
}

#[derive(Deserialize, Clone, Debug)]
#[serde(deny_unknown_fields)]
pub struct KnownDifference {
    pub what: String,
    pub details: String,
}

pub(super) fn difference_list(differences: &[KnownDifference]) -> String {
    definition_list(differences.iter().map(|KnownDifference { what, details }| (prose(what), details)))
}

/// Each entry has a term in HTML, and a text.
fn definition_list<'a>(entries: impl Iterator<Item = (String, &'a String)>) -> String {
    let items = entries.map(|(term, text)| format!("<dt>{term}</dt><dd>{}</dd>\n", prose(text)));
    format!("<dl>\n{}</dl>\n", String::from_iter(items))
}

/// Consecutive seeds of `lab random`.
#[derive(Deserialize, Clone, Debug)]
#[serde(deny_unknown_fields)]
pub struct RandomTrial {
    pub first_seed: u64,
    pub count: usize,
    /// Paragraphs about the stories and how they were run.
    pub method: Vec<String>,
    /// How many agreed in every field along the way.
    pub exact: usize,
    /// The seeds that ended differently, each with the reason.
    pub differed: BTreeMap<u64, String>,
    /// The seeds that the lab could not run, each with the reason.
    pub not_run: BTreeMap<u64, String>,
}

impl RandomTrial {
    pub fn matched(&self) -> usize {
        self.count - self.differed.len() - self.not_run.len()
    }

    pub(super) fn headline(&self) -> String {
        format!(
            "Of {} random stories, {} ended with the same leaders, in-sync replicas, logs and high watermarks as on \
             a real cluster at the first try.",
            self.count,
            self.matched()
        )
    }

    fn html(&self) -> String {
        let RandomTrial { first_seed, count, exact, .. } = self;
        let not_run = match self.not_run.len() {
            0 => "The lab was able to run every story.".into(),
            number => format!("Our test tool, the lab, failed to run {number}, and we count those as mismatches."),
        };
        let mut html = format!(
            "<h3>Random stories: {} of {count} ended the same</h3>\n<p>{} In {exact} of them, everything we compared along the way agreed too. \
             {not_run} To repeat the trial, run <code>npm run lab -- random --seed {first_seed} --count {count}</code>.</p>\n",
            self.matched(),
            self.headline()
        );
        html.extend(self.method.iter().map(|paragraph| format!("<p>{}</p>\n", prose(paragraph))));
        let others = self.differed.iter().chain(&self.not_run);
        html + &definition_list(others.map(|(seed, why)| (format!("Seed {seed}"), why)))
    }
}

impl Trial {
    pub fn tried(&self) -> usize {
        self.matched.len() + self.differed.len()
    }

    fn html(&self) -> String {
        let name = |story: &str| format!("<code>{}</code>", escaped(story).replace('_', "_<wbr>"));
        let (title, count, tried) = (escaped(&self.title), self.matched.len(), self.tried());
        let differed = definition_list(self.differed.iter().map(|(story, what)| (name(story), what)));
        let matched = String::from_iter(self.matched.iter().map(|story| format!("<li>{}</li>", name(story))));
        format!(
            "<h3>{title}: {count} of {tried} matched</h3>\n<p>{}</p>\n{differed}\
             <details><summary>The {count} that matched</summary><ul>{matched}</ul></details>\n",
            prose(&self.chosen)
        )
    }
}

impl Trials {
    pub(super) fn sections(&self) -> String {
        let trials = [self.random.html(), self.new_stories.html(), self.replays.html()];
        format!(
            "<h2>First tries</h2>\n<p>A story is a script of faults and writes. Only its first run on Kafka can show how well \
             Highwater predicts something new, because we then fix what differed.</p>\n{}\
             <h2 id=\"known-differences\">Other known differences</h2>\n{}",
            trials.concat(),
            difference_list(&self.known_differences)
        )
    }
}
