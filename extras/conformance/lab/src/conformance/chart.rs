//! The charts of steady runs: tables in which each cell plots Kafka's runs above the engine's seeds.

use std::fmt::Write;

use super::trials::{TrafficTrial, difference_list};
use super::{escaped, prose};
use crate::recording::Recording;
use crate::steady::{Measure, Prediction, SEEDS, TOLERANCE_MS};

/// Kafka's runs of one story, and what the engine predicts for it.
#[derive(Debug)]
pub struct SteadyResult {
    /// At least one.
    pub runs: Vec<Recording>,
    pub predictions: Vec<Prediction>,
}

impl SteadyResult {
    pub fn on_kafka(&self, prediction: &Prediction) -> Vec<u64> {
        self.runs.iter().filter_map(|run| prediction.on_kafka(run)).collect()
    }

    pub fn agrees(&self, prediction: &Prediction) -> bool {
        self.runs.iter().all(|run| prediction.agrees_with(run))
    }

    /// A cell's values from both sides.
    fn values(&self, prediction: &Prediction) -> Vec<u64> {
        [self.on_kafka(prediction), prediction.values.clone()].concat()
    }

    /// The predictions for each producer.
    fn rows(&self) -> impl Iterator<Item = &[Prediction]> {
        self.predictions.chunk_by(|one, next| one.producer == next.producer)
    }
}

/// Counts of cases. A case is one producer in one story, which is a row of the chart.
#[derive(PartialEq, Eq, Debug)]
pub struct Tally {
    pub cases: usize,
    /// Those that agree in every measure and run.
    pub agreeing: usize,
    /// Those with a loss on either side. Two zeros agree too, but show little.
    pub with_loss: usize,
    /// Those of them in which Kafka's count is within the engine's range, without any tolerance.
    pub with_loss_in_range: usize,
    pub with_duplicate: usize,
    pub with_failed_send: usize,
    /// Those with a wide prediction for any measure.
    pub wide: usize,
}

impl Tally {
    pub fn of<'a>(results: impl IntoIterator<Item = &'a SteadyResult>) -> Tally {
        let rows = Vec::from_iter(results.into_iter().flat_map(|result| result.rows().map(move |row| (result, row))));
        let rows_with = |is_counted: &dyn Fn(&SteadyResult, &Prediction) -> bool| {
            rows.iter().filter(|(result, row)| row.iter().any(|cell| is_counted(result, cell))).count()
        };
        let rows_with_any = |measure| {
            rows_with(&|result, cell| cell.measure == measure && result.values(cell).iter().any(|count| *count > 0))
        };
        Tally {
            cases: rows.len(),
            agreeing: rows.len() - rows_with(&|result, cell| !result.agrees(cell)),
            with_loss: rows_with_any(Measure::Lost),
            with_loss_in_range: rows_with(&|result, cell| {
                cell.measure == Measure::Lost
                    && result.values(cell).iter().any(|count| *count > 0)
                    && result.runs.iter().all(|run| cell.on_kafka(run).is_some_and(|count| cell.spans(count)))
            }),
            with_duplicate: rows_with_any(Measure::Duplicated),
            with_failed_send: rows_with_any(Measure::Failed),
            wide: rows_with(&|_, cell| cell.is_wide()),
        }
    }
}

/// A trial in which we predicted what `faults` would cost a producer. Nothing until one of its stories has run.
pub(super) fn trial_section(title: &str, faults: &str, results: &[SteadyResult], trial: &TrafficTrial) -> String {
    if results.is_empty() {
        return String::new();
    }
    let Tally { cases, agreeing, with_loss, with_duplicate, with_failed_send, wide, .. } = Tally::of(results);
    let failed = if with_failed_send > 0 { format!(", {with_failed_send} had a failed send") } else { String::new() };
    format!(
        "<h2>{title}</h2>\n<p>We predicted what {faults} would cost a producer, and then measured that on a real \
         Kafka cluster. The prediction was right in {agreeing} of {cases} cases. Of all cases, {with_loss} had a loss{failed}, and \
         {with_duplicate} had a duplicate. In {wide}, the predicted range is so wide that agreeing with it shows little.</p>\n{}",
        chart(results, trial)
    )
}

/// A handover takes milliseconds, so the tolerance alone would accept far too many counts.
pub(super) fn handovers_section(results: &[SteadyResult], trial: &TrafficTrial) -> String {
    let Tally { with_loss, with_loss_in_range, .. } = Tally::of(results);
    let in_range = format!(
        " The tolerance is too generous for a handover, so compare the counts: Kafka's is within Highwater's range in \
         {with_loss_in_range} of the {with_loss} cases with a loss.</p>"
    );
    trial_section("Handovers", "a clean change of leader", results, trial).replacen("</p>", &in_range, 1)
}

pub(super) fn single_faults_section(results: &[SteadyResult], trial: &TrafficTrial) -> String {
    let Tally { with_loss, with_duplicate, .. } = Tally::of(results);
    let (predicted, corrected) = trial.predicted_and_corrected(results);
    format!(
        "<h2>Single faults</h2>\n<p>Highwater agrees with Kafka in {} of the {} cases that led to no correction, and in {} of \
         the {} that did. Of all cases, {with_loss} had a loss, and {with_duplicate} had a duplicate.</p>\n{}",
        predicted.agreeing,
        predicted.cases,
        corrected.agreeing,
        corrected.cases,
        chart(results, trial)
    )
}

/// The chart, why some of its cases differ, and the conditions of its runs.
fn chart(results: &[SteadyResult], trial: &TrafficTrial) -> String {
    // Short faults fail no send, and a column of zeros would only take room.
    let has_failures = largest(results, Measure::Failed) > 0;
    let mut html = format!(
        "<p>Each dot is one run: <b class=\"kafka\">● Kafka</b> above, <b class=\"engine\">○ Highwater</b> below.</p>\n\
         <table class=\"outcomes\">\n<thead><tr><th scope=\"col\">Producer</th><th scope=\"col\">Records lost</th>\
         <th scope=\"col\">Duplicates</th>{}<th scope=\"col\">Longest wait</th></tr></thead>\n",
        if has_failures { "<th scope=\"col\">Failed sends</th>" } else { "" }
    );
    let columns = 4 + usize::from(has_failures);
    for result in results {
        let fault = escaped(result.runs[0].header.summary.trim_end_matches('.'));
        let _ = writeln!(html, "<tbody>\n<tr><th scope=\"rowgroup\" colspan=\"{columns}\">{fault}</th></tr>");
        for row in result.rows() {
            let _ = write!(html, "<tr><th scope=\"row\">{}</th>", escaped(&row[0].settings));
            let shown = row.iter().filter(|prediction| has_failures || prediction.measure != Measure::Failed);
            html.extend(shown.map(|prediction| cell(result, prediction, largest(results, prediction.measure))));
            html.push_str("</tr>\n");
        }
        html.push_str("</tbody>\n");
    }
    html.push_str("</table>\n");
    if !trial.differences.is_empty() {
        html += &format!("<h3>What differs</h3>\n{}", difference_list(&trial.differences));
    }
    html + &format!("<h3>The runs on Kafka</h3>\n<p>{}</p>\n", prose(&trial.conditions))
}

/// How the cases of the charts are judged.
pub(super) fn method() -> String {
    let tolerance = Measure::LongestWait.print_range(&[TOLERANCE_MS]);
    format!(
        "<h2>How we measured</h2>\n\
         <p>A record is lost if its producer reported success but the final leader's log doesn't have it. The wait runs from \
         <code>send()</code> to the result, so a send that is still open at the end has none. \
         Highwater ran each story {SEEDS} times, at different points between two heartbeats \
         and two lag checks.</p>\n\
         <p>A case agrees if the wait in every Kafka run is within {tolerance} of Highwater's range, which allows for one more retry by the \
         producer and one by a follower. The lost records and the failed sends can be off by the number sent \
         in that time, but never by more \
         than Highwater's highest count. The duplicates can be off by one record. If Highwater never loses, duplicates or fails \
         a send, Kafka must not either, and if Highwater always does, so must every run on Kafka. The last two rules were set \
         after the single faults had been recorded, and before the pairs ran. Failed sends weren't compared for the pairs.</p>\n\
         <p>The two networks fail differently. On the real cluster, <code>cut</code> and <code>isolate</code> close the \
         connections, so both sides notice at once. Highwater's runs above close them too, except for the pairs, which were \
         predicted with the playground's cut. That is silent, so requests wait until they time out.</p>\n"
    )
}

/// The end of a column's scale.
fn largest(results: &[SteadyResult], measure: Measure) -> u64 {
    let cells = results.iter().flat_map(|result| result.predictions.iter().map(move |cell| (result, cell)));
    cells.filter(|(_, cell)| cell.measure == measure).flat_map(|(result, cell)| result.values(cell)).max().unwrap_or(0)
}

fn cell(result: &SteadyResult, prediction: &Prediction, largest: u64) -> String {
    let strip = |class: &str, name: &str, values: &[u64], is_open: bool, verdict: &str| {
        let range = prediction.measure.print_runs(values, is_open);
        let dots = String::from_iter(values.iter().map(|value| {
            let per_mille = value * 1000 / largest.max(1);
            format!("<circle cx=\"{}.{}%\" cy=\"50%\" r=\"4\"/>", per_mille / 10, per_mille % 10)
        }));
        format!(
            "<div class=\"{class}\"><svg role=\"img\" aria-label=\"{name}\">{dots}</svg><span>{range}{verdict}</span></div>"
        )
    };
    let verdict = if result.agrees(prediction) { "" } else { " <b class=\"differs\">differs</b>" };
    let is_open = result.runs.iter().any(|run| prediction.is_open_on_kafka(run));
    let kafka = strip("kafka", "Kafka", &result.on_kafka(prediction), is_open, verdict);
    format!("<td>{kafka}{}</td>", strip("engine", "Highwater", &prediction.values, prediction.may_stay_open(), ""))
}
