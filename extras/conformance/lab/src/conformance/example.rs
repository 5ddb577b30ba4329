//! The conformance page's example: one story's partition at each change, on Kafka and on the engine side by side.

use std::fmt::Write;

use super::{StoryResult, escaped};
use crate::act::Act;
use crate::recording::{Line, Partition, Recording};
use crate::replay::replay;

const STORY: &str = "unclean_election_loses_committed_records";

/// The section as HTML; empty if the story is not among the results.
pub fn example(results: &[StoryResult]) -> String {
    let mut recordings = results.iter().map(|result| &result.recording);
    let Some(kafka) = recordings.find(|recording| recording.header.story == STORY) else { return String::new() };
    let Ok(ours) = replay(kafka, None) else { return String::new() };
    let mut html = format!(
        "<h2>One story, side by side</h2>\n<p>{} Each row shows the cluster once it has settled, with the records in each log.</p>\n\
         <table class=\"example\">\n<thead><tr><th scope=\"col\">After</th><th scope=\"col\">Kafka {}</th>\
         <th scope=\"col\">Highwater</th></tr></thead>\n<tbody>\n",
        escaped(&kafka.header.summary),
        escaped(&kafka.header.kafka)
    );
    let mut rows = Vec::from_iter(states(kafka).into_iter().zip(states(&ours)));
    rows.dedup_by(|((_, kafka), (_, ours)), ((_, kafka_before), (_, ours_before))| {
        kafka == kafka_before && ours == ours_before
    });
    for ((act, kafka), (_, ours)) in rows {
        let class = if kafka == ours { "" } else { " class=\"differs\"" };
        let _ = writeln!(html, "<tr><th scope=\"row\">{act}</th><td>{kafka}</td><td{class}>{ours}</td></tr>");
    }
    html + "</tbody>\n</table>\n"
}

/// For each snapshot, the name of the last act that changed something, and its partition as HTML.
fn states(recording: &Recording) -> Vec<(String, String)> {
    let mut last_act = String::new();
    let mut states = Vec::new();
    for line in &recording.lines {
        match line {
            // These only read.
            Line::Act(recorded) if matches!(recorded.act, Act::Fetch { .. } | Act::Describe { .. }) => {}
            Line::Act(recorded) => last_act = recorded.act.name().replace('_', " "),
            Line::Snapshot(snapshot) => {
                states.extend(snapshot.partitions.values().map(|partition| (last_act.clone(), state(partition))));
            }
            _ => {}
        }
    }
    states
}

fn state(partition: &Partition) -> String {
    let leader = if partition.leader < 0 { "no leader".into() } else { format!("leader {}", partition.leader) };
    let mut isr = partition.isr.clone();
    isr.sort_unstable();
    let mut html = format!("{leader}, ISR {isr:?}");
    for (broker, replica) in &partition.on {
        let records = Vec::from_iter(replica.log.iter().map(|(_, _, _, value)| value.as_deref().unwrap_or("null")));
        let _ = write!(html, "<br>broker {broker}: <code>{}</code>", escaped(&records.join(" ")));
    }
    html
}
