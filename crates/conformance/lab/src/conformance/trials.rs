//! What recordings cannot tell once the engine has been corrected: how it fared at the first try, and where it is known
//! to differ. `trials.json` keeps that. Whoever runs a trial edits the file; a repeat never counts as a first try.

use std::collections::BTreeMap;
use std::fmt::Write;

use serde::Deserialize;

use super::escaped;

#[derive(Deserialize, Clone, Debug)]
#[serde(deny_unknown_fields)]
pub struct Trials {
    /// The cluster and the machine on which the steady runs were recorded.
    pub steady_conditions: String,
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
            "Of {} random stories, {} ended with the same leaders, ISRs, logs and high watermarks as on a real cluster at the first try.",
            self.count,
            self.matched()
        )
    }

    fn html(&self) -> String {
        let RandomTrial { first_seed, count, exact, .. } = self;
        let not_run = match self.not_run.len() {
            0 => "The lab was able to run every story.".into(),
            number => format!("The lab could not run {number}, which we count as not matching."),
        };
        let mut html = format!(
            "<h3>Random stories: {} of {count} ended the same</h3>\n<p>{} In {exact}, every compared field along the way agreed too. \
             {not_run} To repeat the trial, run <code>npm run lab -- random --seed {first_seed} --count {count}</code>.</p>\n",
            self.matched(),
            self.headline()
        );
        html.extend(self.method.iter().map(|paragraph| format!("<p>{}</p>\n", escaped(paragraph))));
        let others = self.differed.iter().chain(&self.not_run);
        let others =
            String::from_iter(others.map(|(seed, why)| format!("<dt>Seed {seed}</dt><dd>{}</dd>\n", escaped(why))));
        html + &format!("<dl>\n{others}</dl>\n")
    }
}

impl Trial {
    pub fn tried(&self) -> usize {
        self.matched.len() + self.differed.len()
    }

    fn html(&self) -> String {
        let name = |story: &str| format!("<code>{}</code>", escaped(story).replace('_', "_<wbr>"));
        let (title, count, tried) = (escaped(&self.title), self.matched.len(), self.tried());
        let mut html =
            format!("<h3>{title}: {count} of {tried} matched</h3>\n<p>{}</p>\n<dl>\n", escaped(&self.chosen));
        for (story, what) in &self.differed {
            let _ = writeln!(html, "<dt>{}</dt><dd>{}</dd>", name(story), escaped(what));
        }
        let matched = String::from_iter(self.matched.iter().map(|story| format!("<li>{}</li>", name(story))));
        html + &format!("</dl>\n<details><summary>The {count} that matched</summary><ul>{matched}</ul></details>\n")
    }
}

impl Trials {
    pub(super) fn sections(&self) -> String {
        let trials = [self.random.html(), self.new_stories.html(), self.replays.html()];
        let mut html = format!("<h2>First tries</h2>\n{}", trials.concat());
        html.push_str("<h2 id=\"known-differences\">Known differences</h2>\n<dl>\n");
        for KnownDifference { what, details } in &self.known_differences {
            let _ = writeln!(html, "<dt>{}</dt><dd>{}</dd>", escaped(what), escaped(details));
        }
        html + "</dl>\n"
    }
}
