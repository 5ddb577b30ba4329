//! The chart of steady runs: a table in which each cell plots Kafka's runs above the engine's seeds.

use std::fmt::Write;

use super::trials::{Trials, difference_list};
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
        self.runs.iter().all(|run| prediction.on_kafka(run).is_some_and(|value| prediction.allows(value)))
    }

    /// The values of each cell in a column, from both sides.
    fn values_of(&self, measure: Measure) -> impl Iterator<Item = Vec<u64>> {
        let column = self.predictions.iter().filter(move |prediction| prediction.measure == measure);
        column.map(|prediction| [self.on_kafka(prediction), prediction.values.clone()].concat())
    }

    /// The predictions for each producer.
    fn rows(&self) -> impl Iterator<Item = &[Prediction]> {
        self.predictions.chunks(Measure::ALL.len())
    }
}

/// How many rows agree in every measure and run, and how many rows there are.
pub fn score(results: &[SteadyResult]) -> (usize, usize) {
    let rows = results.iter().flat_map(|result| result.rows().map(|row| row.iter().all(|cell| result.agrees(cell))));
    rows.fold((0, 0), |(agreeing, all), agrees| (agreeing + usize::from(agrees), all + 1))
}

/// How many rows had any loss, and how many any duplicate, on either side. Two zeros agree, but show little.
pub fn what_was_compared(results: &[SteadyResult]) -> String {
    let [losses, duplicates] = [Measure::Lost, Measure::Duplicated].map(|measure| {
        let cells = results.iter().flat_map(|result| result.values_of(measure));
        match cells.filter(|values| values.iter().any(|count| *count > 0)).count() {
            0 => "none".to_string(),
            count => count.to_string(),
        }
    });
    format!("Of those cases, {losses} had a loss to compare, and {duplicates} had a duplicate.")
}

/// The chart, why some of its cases differ, and how they were measured.
pub(super) fn section(results: &[SteadyResult], trials: &Trials) -> String {
    let (agreeing, rows) = score(results);
    let compared = what_was_compared(results);
    let mut html = format!(
        "<p>We caused the same faults under steady traffic on a real Kafka cluster and in Highwater. The outcomes agree in \
         {agreeing} of {rows} cases. {compared} Each dot is one run: <b class=\"kafka\">● Kafka</b> above, \
         <b class=\"engine\">○ Highwater</b> below.</p>\n<table class=\"outcomes\">\n<thead><tr><th scope=\"col\">Producer</th>\
         <th scope=\"col\">Records lost</th><th scope=\"col\">Duplicates</th><th scope=\"col\">Longest wait</th></tr></thead>\n"
    );
    for result in results {
        let fault = escaped(result.runs[0].header.summary.trim_end_matches('.'));
        let _ = writeln!(html, "<tbody>\n<tr><th scope=\"rowgroup\" colspan=\"4\">{fault}</th></tr>");
        for row in result.rows() {
            let _ = write!(html, "<tr><th scope=\"row\">{}</th>", escaped(&row[0].settings));
            html.extend(row.iter().map(|prediction| cell(result, prediction, largest(results, prediction.measure))));
            html.push_str("</tr>\n");
        }
        html.push_str("</tbody>\n");
    }
    let (differences, conditions) = (difference_list(&trials.steady_differences), prose(&trials.steady_conditions));
    let tolerance = Measure::LongestWait.print_range(&[TOLERANCE_MS]);
    html + &format!(
        "</table>\n<h2>The cases that differ</h2>\n{differences}<h2>How we measured</h2>\n<p>{conditions}</p>\n\
         <p>A record is lost if its producer reported success but the final leader's log doesn't have it. The wait runs from \
         <code>send()</code> to the result. Highwater ran each fault {SEEDS} times, at different points between two heartbeats \
         and two lag checks.</p>\n\
         <p>A case agrees if the wait in every Kafka run is within {tolerance} of Highwater's range, which allows for one more retry by the \
         producer and one by a follower. The lost records can be off by the number sent in that time, but never by more \
         than Highwater's highest count. The duplicates can be off by one record. If Highwater never loses or duplicates \
         anything, Kafka must not either, and if Highwater always does, so must every run on Kafka. We set the tolerances for \
         waits and losses before recording. We added the one for duplicates and the last condition later, and judged every \
         recording again.</p>\n\
         <p>The two networks fail differently. On the real cluster, <code>cut</code> and <code>isolate</code> close the \
         connections, so both sides notice at once. In the playground, and in Highwater's runs above, a cut is silent and \
         requests wait until they time out.</p>\n"
    )
}

/// The end of a column's scale.
fn largest(results: &[SteadyResult], measure: Measure) -> u64 {
    results.iter().flat_map(|result| result.values_of(measure)).flatten().max().unwrap_or(0)
}

fn cell(result: &SteadyResult, prediction: &Prediction, largest: u64) -> String {
    let strip = |class: &str, name: &str, values: &[u64], verdict: &str| {
        let range = prediction.measure.print_range(values);
        let dots = String::from_iter(values.iter().map(|value| {
            let per_mille = value * 1000 / largest.max(1);
            format!("<circle cx=\"{}.{}%\" cy=\"50%\" r=\"4\"/>", per_mille / 10, per_mille % 10)
        }));
        format!(
            "<div class=\"{class}\"><svg role=\"img\" aria-label=\"{name}\">{dots}</svg><span>{range}{verdict}</span></div>"
        )
    };
    let verdict = if result.agrees(prediction) { "" } else { " <b class=\"differs\">differs</b>" };
    let kafka = strip("kafka", "Kafka", &result.on_kafka(prediction), verdict);
    format!("<td>{kafka}{}</td>", strip("engine", "Highwater", &prediction.values, ""))
}
