//! Renders the conformance page: what was compared with a real Kafka in each story, what was not, and why.
//!
//! The page is generated from the recordings (the files of what a real Kafka did in each story) and from `trials`. A
//! test checks that this crate's `conformance.html` is up to date, and that the README and the manual have the same
//! figures. The page is self-contained: it has no script and loads no other file.

pub mod chart;
mod example;
pub mod trials;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use self::chart::SteadyResult;
use self::trials::Trials;
use crate::compare::{Comparison, with_engine};
use crate::exclusion::Exclusion;
use crate::quorum::PROCESS_ROLES;
use crate::recording::{Line, Recording, SecondRun};

/// A recording and its comparison with the engine.
#[derive(Debug)]
pub struct StoryResult {
    pub recording: Recording,
    /// The error says why the engine cannot replay the recording.
    pub compared: Result<Comparison, String>,
}

impl StoryResult {
    pub fn of(recording: Recording) -> StoryResult {
        let compared = with_engine(&recording, None).map_err(|unsupported| unsupported.0);
        StoryResult { recording, compared }
    }

    fn differs(&self) -> bool {
        self.compared.as_ref().map_or(true, |comparison| comparison.is_empty() || !comparison.differences.is_empty())
    }

    /// How a second recording of the story, made on a busy machine, compared with the first.
    fn second_run(&self) -> Option<&SecondRun> {
        match self.recording.lines.last() {
            Some(Line::End(end)) => end.again_under_load.as_ref(),
            _ => None,
        }
    }
}

/// How many stories the tests hold the engine to.
fn regression_tests(results: &[StoryResult]) -> usize {
    results.iter().filter(|result| !result.differs()).count()
}

/// The runs of each chart.
#[derive(Default, Debug)]
pub struct SteadyResults<'a> {
    pub outages: &'a [SteadyResult],
    pub incident: &'a [SteadyResult],
    pub handovers: &'a [SteadyResult],
    pub librdkafka: &'a [SteadyResult],
    pub pairs: &'a [SteadyResult],
    pub single_faults: &'a [SteadyResult],
}

/// The whole page as HTML.
pub fn page(results: &[StoryResult], steady: &SteadyResults<'_>, trials: &Trials) -> String {
    let mut html = String::from(include_str!("conformance/head.html"));
    let _ = write!(
        html,
        "<h1>How closely Highwater matches Kafka</h1>\n{}{}{}{}{}{}{}{}{}<h2>Recorded stories</h2>\n\
         <p>The engine matches {} of the {} recorded on Apache Kafka {}. We corrected it until it did, so these are \
         regression tests. The first tries above tell you more about a story that nobody has run yet.</p>\n{}",
        chart::trial_section("Long outages", "a long fault of the leader", steady.outages, &trials.outages),
        chart::trial_section("Check's second incident", "an isolated leader", steady.incident, &trials.incident),
        chart::handovers_section(steady.handovers, &trials.handovers),
        chart::trial_section("librdkafka", "a long fault", steady.librdkafka, &trials.librdkafka),
        chart::trial_section(
            "Pairs of faults",
            "two faults in a row under steady traffic",
            steady.pairs,
            &trials.pairs
        ),
        chart::single_faults_section(steady.single_faults, &trials.single_faults),
        chart::method(),
        trials.sections(),
        example::example(results),
        regression_tests(results),
        count_of(results.len(), "story", "stories"),
        versions(results),
        include_str!("conformance/method.html")
    );
    // A difference is never folded away.
    let open = if results.iter().any(StoryResult::differs) { " open" } else { "" };
    let _ = write!(html, "<details{open}><summary>Story by story</summary>");
    html.push_str(
        "\n<table class=\"by-story\">\n<thead><tr><th scope=\"col\">Story</th><th scope=\"col\">Cluster</th>",
    );
    html.push_str("<th scope=\"col\">The engine</th><th scope=\"col\">Second run, under load</th>");
    html.push_str("<th scope=\"col\">Kafka</th><th scope=\"col\">Recorded</th></tr></thead>\n<tbody>\n");
    for result in results {
        html.push_str(&row(result));
    }
    html.push_str("</tbody>\n</table>\n</details>\n");
    html.push_str(&fields_by_name(results));
    html.push_str(&left_out(results));
    html.push_str("</main>\n</body>\n</html>\n");
    html
}

/// One story's row of the table.
fn row(result: &StoryResult) -> String {
    let header = &result.recording.header;
    let cluster = format!(
        "{}, {}{}",
        count_of(header.brokers.len(), "broker", "brokers"),
        count_of(header.controllers.len(), "controller", "controllers"),
        if header.properties.contains_key(PROCESS_ROLES) { ", combined" } else { "" }
    );
    let mut row = format!(
        "<tr><th scope=\"row\"><code>{}</code><p>{}</p>",
        escaped(&header.story).replace('_', "_<wbr>"),
        escaped(&header.summary)
    );
    let verdict = match &result.compared {
        Ok(comparison) => {
            row.extend(comparison.measurements.iter().map(|sentence| format!("<p>{sentence}</p>")));
            row.push_str(&details(comparison));
            if result.differs() { "differs" } else { "matches" }
        }
        Err(why) => {
            let _ = write!(row, "<p>The engine cannot replay it: {}</p>", escaped(why));
            "differs"
        }
    };
    let class = if result.differs() { " class=\"differs\"" } else { "" };
    let _ = writeln!(
        row,
        "</th><td>{cluster}</td><td{class}>{verdict}</td><td>{}</td><td>{}</td><td class=\"date\">{}</td></tr>",
        second_run_cell(result.second_run()),
        escaped(&header.kafka),
        escaped(&header.date)
    );
    row
}

/// A story's compared and excluded fields, and each difference with both values.
fn details(comparison: &Comparison) -> String {
    let mut html = String::from("<details><summary>what was compared</summary><ul>");
    for (field, count) in &comparison.compared {
        let _ = write!(html, "<li>{} {}</li>", with_separators(*count), escaped(field));
    }
    for (kind, count) in &comparison.left_out {
        let _ =
            write!(html, "<li class=\"left\">{} not compared: {}</li>", with_separators(*count), escaped(kind.what()));
    }
    html.push_str("</ul></details>");
    for difference in &comparison.differences {
        let _ = write!(html, "<p class=\"differs\">{}</p>", escaped(&difference.to_string()));
    }
    html
}

fn second_run_cell(second_run: Option<&SecondRun>) -> String {
    match second_run {
        None => "none".into(),
        Some(SecondRun { differed, .. }) if differed.is_empty() => "the same".into(),
        Some(SecondRun { differed, .. }) => {
            let names: Vec<String> = differed
                .iter()
                .map(|(field, count)| format!("{} {}", with_separators(*count), escaped(field)))
                .collect();
            format!("different: {}", names.join(", "))
        }
    }
}

/// The list of the kinds of field that are compared.
fn fields_by_name(results: &[StoryResult]) -> String {
    let comparisons = results.iter().filter_map(|result| result.compared.as_ref().ok());
    let names = BTreeSet::from_iter(comparisons.flat_map(|comparison| comparison.compared.keys()));
    let items = String::from_iter(names.iter().map(|name| format!("<li>{}</li>", escaped(name))));
    format!("<details><summary>Compared fields</summary>\n<ul>{items}</ul>\n</details>\n")
}

/// The section that lists each kind of excluded value, with its count and its reason.
fn left_out(results: &[StoryResult]) -> String {
    let mut all: BTreeMap<Exclusion, u32> = BTreeMap::new();
    for comparison in results.iter().filter_map(|result| result.compared.as_ref().ok()) {
        for (kind, count) in &comparison.left_out {
            *all.entry(*kind).or_default() += count;
        }
    }
    let mut html = String::from(
        "<details><summary>What is not compared</summary>\n<p>These values depend on timing or chance, or cannot be observed. Everything else in a recording is compared.</p>\n<dl>\n",
    );
    for kind in Exclusion::ALL {
        let times = all.get(&kind).copied().unwrap_or_default();
        let _ = writeln!(
            html,
            "<dt>{} <span>excluded {} times</span></dt><dd>{}.</dd>",
            escaped(&capitalized(kind.what())),
            with_separators(times),
            escaped(&capitalized(kind.why()))
        );
    }
    html.push_str("</dl>\n</details>\n");
    html
}

/// The versions of Kafka on which the stories were recorded.
fn versions(results: &[StoryResult]) -> String {
    let versions: BTreeSet<&str> = results.iter().map(|result| result.recording.header.kafka.as_str()).collect();
    match Vec::from_iter(versions).split_last() {
        Some((only, [])) => only.to_string(),
        Some((newest, older)) => format!("{} and {newest}", older.join(", ")),
        None => String::new(),
    }
}

fn count_of(count: usize, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

/// Formats a number with thousands separators: 12,345.
fn with_separators(number: u32) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (i, digit) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or(String::new(), |first| first.to_uppercase().chain(letters).collect())
}

/// Escapes a text, and turns what it has between backticks into code.
fn prose(text: &str) -> String {
    let parts = text.split('`').map(escaped).enumerate();
    parts.map(|(index, part)| if index % 2 == 0 { part } else { format!("<code>{part}</code>") }).collect()
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
