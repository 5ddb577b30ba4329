//! Renders the conformance page: what was compared with a real Kafka in each story, what was not, and why.
//!
//! The page is generated from the recordings (the files of what a real Kafka did in each story) and from `trials`. A test checks
//! that `web/conformance.html` and the README's summary line are up to date. The page is self-contained: it has no
//! script and loads no other file.

mod example;
pub mod trials;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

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

/// The summary, which the README also shows.
pub fn summary(results: &[StoryResult], trials: &Trials) -> String {
    let differing = match results.iter().filter(|result| result.differs()).count() {
        0 => String::new(),
        count => format!(" The engine differs from {}.", count_of(count, "other recording", "other recordings")),
    };
    format!(
        "{} recorded on real Apache Kafka {} clusters serve as regression tests. The engine was fixed until it matched \
         them, so new stories are a tougher test.{differing} {}",
        count_of(regression_tests(results), "story", "stories"),
        versions(results),
        trials.headline()
    )
}

/// The whole page as HTML.
pub fn page(results: &[StoryResult], trials: &Trials) -> String {
    let mut html = String::from(HEAD);
    let _ = write!(
        html,
        "<h1>How closely Highwater matches Kafka</h1>\n{}<p>{}</p>\n{}{}<h2>The evidence</h2>\n{ABOUT}",
        figures(results, trials),
        escaped(&summary(results, trials)),
        trials.sections(),
        example::example(results)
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

/// The numbers at the top of the page.
fn figures(results: &[StoryResult], trials: &Trials) -> String {
    format!(
        "<ul class=\"figures\"><li><b>{} of {}</b> new stories matched on the first try</li>\
         <li><b>{}</b> recorded stories are regression tests</li></ul>\n",
        trials.new_stories.matched.len(),
        trials.new_stories.tried(),
        regression_tests(results)
    )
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

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

const ABOUT: &str = "<details><summary>How a story is compared</summary>
<p>Each story runs on Apache Kafka processes on one machine, with a proxy between them that can hold any Fetch. The lab \
records the controller's metadata records in order; every replica's log, leader epochs, log end offset and high watermark; each Fetch that was \
stepped through the proxy; the responses to requests; the output of Kafka's tools; and the value of each fact that the story checks. The engine then \
performs the same actions, and the two results are compared field by field, in both directions. The engine's own timers decide when a session expires or a follower has lagged \
too long.</p>
<p>Real elections are random, so the controllers in a quorum are compared by role: which one is active, what is committed, and which uncommitted \
records each one holds or truncates. Groups and transactions run on Kafka's own Java clients. Quorums, groups and transactions are compared only \
once they have settled, which excludes the steps within an election or a rebalance, a client's individual requests, and metadata snapshots. If a \
quorum story is recorded twice, both recordings are compared with the engine.</p>
<p>The duration of a throttled move, and how far the logs have grown during it, must agree within 25 %. A small tmpfs stands in for a full disk. \
The lab cannot limit a real broker's network or disk throughput, so <code>bandwidth</code> and log recovery times are not compared.</p>
<p>To try it on your own machine, install Java 17 and Maven and run <code>npm run lab -- run the_life_of_a_batch</code>.</p>
</details>
";

const HEAD: &str = "<!doctype html>
<html lang=\"en\">
<head>
<meta charset=\"utf-8\">
<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">
<title>How closely Highwater matches Kafka</title>
<style>
:root { color-scheme: light dark; --ink: #1d1f24; --quiet: #5b6069; --paper: #fffdf8; --line: #d9d6cd; --accent: #1f5fae; --bad: #a32014; }
@media (prefers-color-scheme: dark) { :root { --ink: #e9e9ea; --quiet: #a3a8b1; --paper: #15181d; --line: #363a42; --accent: #7db2f5; --bad: #ff9d8f; } }
body { margin: 0; background: var(--paper); color: var(--ink); font: 1rem/1.5 system-ui, sans-serif; }
main { max-width: 68rem; margin: auto; padding: 1.5rem 1rem 4rem; }
h1 { margin: 0; font-size: 1.6rem; letter-spacing: -0.015em; }
h2 { margin: 2.5rem 0 0.5rem; font-size: 1.15rem; }
h3 { margin: 1.5rem 0 0; font-size: 1rem; }
p { max-width: 44rem; }
.figures { display: flex; flex-wrap: wrap; gap: 1rem 3rem; padding: 0; list-style: none; }
.figures b { display: block; font-size: 2.25rem; }
main > details > summary { padding-block: 0.5rem; font-weight: 650; }
a { color: var(--accent); }
code { font: 0.92em/1.5 ui-monospace, monospace; overflow-wrap: anywhere; }
table { width: 100%; border-collapse: collapse; font-size: 0.92rem; }
th, td { padding: 0.5rem 0.75rem 0.5rem 0; border-block-end: 1px solid var(--line); text-align: start; vertical-align: top; }
thead th { color: var(--quiet); font-weight: 400; }
tbody th { font-weight: 400; }
th p { margin: 0.15rem 0 0; color: var(--quiet); }
.date { white-space: nowrap; }
.differs { color: var(--bad); font-weight: 650; }
summary { min-height: 1.5rem; color: var(--accent); cursor: pointer; }
details ul { margin: 0.25rem 0; padding: 0; list-style: none; columns: 15rem; color: var(--quiet); }
dt { margin-block-start: 0.75rem; font-weight: 650; }
dt span { color: var(--quiet); font-weight: 400; }
dd { margin: 0; max-width: 44rem; overflow-wrap: anywhere; }
@media (max-width: 46rem) {
  .by-story thead { display: none; }
  .by-story tr { display: flex; flex-wrap: wrap; column-gap: 1rem; padding-block: 0.5rem; border-block-end: 1px solid var(--line); }
  .by-story :is(th, td) { padding: 0.1rem 0; border: 0; }
  .by-story th { width: 100%; }
}
</style>
</head>
<body>
<main>
<p><a href=\"./\">The playground</a></p>
";
