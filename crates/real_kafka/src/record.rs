//! Records a story on a real cluster.
//!
//! The head of a story may say how the lab runs it: `# Lab: controllers=3 replica.lag.time.max.ms=3600000`. Settings of its
//! cluster line hold as well. Only a story that cuts a link between brokers has a lag time: in the others the ISR must not shrink
//! by the clock.

use std::collections::BTreeMap;

use lab::act::FIRST_CONTROLLER;
use lab::compare::Comparison;
use lab::quorum::{KRAFT_VERSION, PROCESS_ROLES};
use lab::recording::{Again, End, FORMAT, Header, Line, Recording};
use replication::base::config::{BrokerConfig, ControllerConfig};
use scenario::language::command::{ClusterLine, Command};
use scenario::language::value::{LinksName, NodeName};
use scenario::story::Story;
use time::OffsetDateTime;

use crate::archives;
use crate::driver::Driver;
use crate::error::{Doing, LabError, Outcome};
use crate::kafka::{Kafka, VERSION};
use crate::lab::{Lab, NO_LAG, properties};
use crate::plan::{Plan, changed_settings};
use crate::support::{has_java_clients, left_out, mistakes_in_comments, refusals};
use crate::tape::Tape;

/// Of a fresh 4.3.1 cluster.
const METADATA_VERSION: &str = "4.3-IV0";
/// `# Lab: controllers=3 name=value …`
fn head(text: &str) -> BTreeMap<String, String> {
    let lines = text.lines().filter_map(|line| line.trim().strip_prefix("# Lab:"));
    let words = lines.flat_map(|line| line.split_whitespace());
    words.filter_map(|word| word.split_once('=')).map(|(name, value)| (name.into(), value.into())).collect()
}

fn plan(line: &ClusterLine, story: &Story, text: &str) -> Outcome<Plan> {
    let mut own = head(text);
    let controllers: i32 = match own.remove("controllers") {
        Some(count) => count.parse().doing("controllers")?,
        None => line.quorum.as_ref().map_or(1, |quorum| quorum.voters.len() as i32),
    };
    let racks = line.brokers.iter().copied().zip(line.racks.clone()).filter(|(_, rack)| !rack.is_empty());
    let mut properties = properties();
    if !story.lines.iter().any(|line| cuts_replication(&line.command)) {
        properties.insert("replica.lag.time.max.ms".into(), NO_LAG.into());
    }
    if let Some(quorum) = &line.quorum {
        // Kafka's own time-outs: an election on a busy machine must not cost a broker its session.
        properties.retain(|name, _| !name.starts_with("controller.quorum.") && name != "broker.session.timeout.ms");
        properties.insert("broker.heartbeat.interval.ms".into(), "500".into());
        properties.insert(KRAFT_VERSION.into(), u8::from(quorum.dynamic).to_string());
        properties.extend(quorum.combined.then(|| (PROCESS_ROLES.into(), "broker,controller".into())));
    }
    properties.extend(changed_settings(BrokerConfig::SETTINGS, |name| line.broker.get(name)));
    properties.extend(changed_settings(ControllerConfig::SETTINGS, |name| line.controller.get(name)));
    properties.extend(own);
    Ok(Plan {
        brokers: line.brokers.clone(),
        controllers: (0..controllers).map(|n| FIRST_CONTROLLER + n).collect(),
        racks: racks.collect(),
        properties,
    })
}

/// `1 controller and 3 brokers`
fn in_words(plan: &Plan) -> String {
    let counted = |count: usize, one: &str| format!("{count} {one}{}", if count == 1 { "" } else { "s" });
    format!("{} and {}", counted(plan.controllers.len(), "controller"), counted(plan.brokers.len(), "broker"))
}

/// Whether followers lose their leader and nothing else. The session of a broker cut off from everything ends first, long before
/// a lag time does.
fn cuts_replication(command: &Command) -> bool {
    let broker = |name: &NodeName| matches!(name, NodeName::Broker(_));
    match command {
        Command::Cut(LinksName::One(link)) => broker(&link.from) && broker(&link.to),
        _ => false,
    }
}

/// Fetches Kafka if need be, and makes it start fast.
pub async fn kafka() -> Outcome<Kafka> {
    let kafka = Kafka::find().await?;
    archives::build(&kafka).await?;
    Ok(kafka)
}

/// Parses a story for the lab. The error lists all its mistakes, or all lines that the lab cannot run.
pub fn runnable_story(name: &str, text: &str) -> Outcome<Story> {
    let mistakes: Vec<String> = Story::mistakes(text).iter().map(ToString::to_string).collect();
    let mistakes = [mistakes, mistakes_in_comments(text)].concat();
    if !mistakes.is_empty() {
        return Err(LabError(
            mistakes.iter().map(|mistake| format!("{name}: {mistake}")).collect::<Vec<_>>().join("\n"),
        ));
    }
    let story = Story::parse(text).doing(name)?;
    let refused = refusals(&story);
    match refused.is_empty() {
        true => Ok(story),
        false => Err(LabError(format!(
            "{name}: the lab cannot tell this story to a real cluster:\n  {}",
            refused.join("\n  ")
        ))),
    }
}

/// Runs a story and gives its recording.
pub async fn record(kafka: &Kafka, name: &str, text: &str) -> Outcome<Recording> {
    record_watched(kafka, name, text, None).await
}

/// The same, and shows each line as it is written.
pub async fn record_watched(kafka: &Kafka, name: &str, text: &str, watch: Option<fn(&Line)>) -> Outcome<Recording> {
    let story = runnable_story(name, text)?;
    let cluster = story.lines.iter().find_map(|line| match &line.command {
        Command::Cluster(cluster) => Some(cluster),
        _ => None,
    });
    let cluster = cluster.ok_or_else(|| LabError(format!("{name} has no cluster")))?;
    let plan = plan(cluster, &story, text)?;
    let mut tape = Tape::new(watch);
    if watch.is_some() {
        eprintln!("starting {} …", in_words(&plan));
    }
    let mut lab = Lab::start(kafka, plan.clone(), has_java_clients(&story)).await?;
    if watch.is_some() {
        let ms = tape.ms();
        eprintln!("ready after {}.{} s", ms / 1000, ms % 1000 / 100);
    }
    let result = Driver::new(&mut lab, &mut tape, &story).run(&story, text).await;
    result.map_err(|error| LabError(format!("{name}, {error}")))?;
    tape.write(Line::End(End { ms: tape.ms(), again_under_load: None }));
    let header = Header {
        format: FORMAT,
        story: name.into(),
        summary: story.summary.clone(),
        kafka: VERSION.into(),
        metadata_version: METADATA_VERSION.into(),
        date: OffsetDateTime::now_utc().date().to_string(),
        brokers: plan.brokers,
        controllers: plan.controllers,
        racks: plan.racks,
        left_out: left_out(&story),
        properties: plan.properties,
    };
    Ok(Recording { header, lines: tape.lines().to_vec() })
}

/// Writes into a recording what differed when its story was recorded again under load.
pub fn note_again(recording: &mut Recording, comparison: &Comparison) {
    let mut differed: BTreeMap<String, u32> = BTreeMap::new();
    for difference in &comparison.differences {
        *differed.entry(format!("{}: {}", difference.point, difference.field)).or_default() += 1;
    }
    for line in &mut recording.lines {
        if let Line::End(end) = line {
            end.again_under_load = Some(Again { fields: comparison.fields(), differed: differed.clone() });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_story_says_how_the_lab_runs_it() {
        let text = "# Three controllers.\n# Lab: controllers=3 replica.lag.time.max.ms=5\ncluster brokers=3\n";
        let own = head(text);
        assert_eq!(own["controllers"], "3");
        assert_eq!(own["replica.lag.time.max.ms"], "5");
    }
}
