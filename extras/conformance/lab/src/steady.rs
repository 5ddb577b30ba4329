//! Judges a *steady run*, a story with a fault under steady traffic, by its outcome.
//!
//! The offset at which such a fault strikes differs from run to run, so the logs cannot be compared record by record.
//! Instead, the engine plays the story as the playground does, with several seeds. What each producer experienced on
//! Kafka must then lie in the range of those seeds, give or take a tolerance.

use kafka_tools::TOOLS;
use replication::base::config::{Acks, ProducerConfig};
use replication::base::rule::Rule;
use scenario::facts::read_fact;
use scenario::language::command::{Command, Line};
use scenario::language::condition::{Condition, FactValue, Subject};
use scenario::language::value::duration;
use scenario::runner::Runner;
use scenario::story::Story;
use serde::Deserialize;

use crate::facts::BUSY_MS;
use crate::recording::{Header, Recording};
use crate::replay::Unsupported;

/// How often the engine plays a story.
pub const SEEDS: u64 = 12;
/// How long an outage lasts depends on where the fault falls between two heartbeats (2 s apart), two session checks
/// (1.125 s) and two lag checks (15 s). Each seed starts the traffic this much later, to cover the longest cycle.
const PHASE_STEP_MICROS: u64 = 15_000_000 / SEEDS;
/// The tolerance for a wait. After a leader change, the producer may need one more attempt than in the engine
/// (`retry.backoff.max.ms` or `reconnect.backoff.max.ms`, 1 s plus 20% jitter), and so may a follower
/// (`replica.fetch.backoff.ms`, 1 s).
pub const TOLERANCE_MS: u64 = 1_200 + 1_000;
/// The tolerance for duplicates. They come from the requests in flight at the fault, however long the outage lasts.
const TOLERANCE_DUPLICATES: u64 = 1;

#[derive(Deserialize, Clone, Copy, PartialEq, Eq, Debug)]
pub enum Measure {
    Lost,
    Duplicated,
    /// In milliseconds.
    LongestWait,
}

impl Measure {
    pub const ALL: [Measure; 3] = [Measure::Lost, Measure::Duplicated, Measure::LongestWait];

    /// Its name in an `expect` line.
    pub fn fact(self) -> &'static str {
        match self {
            Measure::Lost => "lost",
            Measure::Duplicated => "duplicated",
            Measure::LongestWait => "max-latency",
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Measure::Lost => "records lost",
            Measure::Duplicated => "records duplicated",
            Measure::LongestWait => "longest wait",
        }
    }

    pub fn print(self, value: u64) -> String {
        match self {
            Measure::LongestWait => format!("{}.{}", (value + 50) / 1000, (value + 50) % 1000 / 100),
            _ => value.to_string(),
        }
    }

    /// The smallest and largest of the values, such as "7.2–9.8 s".
    pub fn print_range(self, values: &[u64]) -> String {
        let [least, most] = bounds(values).map(|value| self.print(value));
        let unit = if self == Measure::LongestWait { " s" } else { "" };
        if least == most { format!("{least}{unit}") } else { format!("{least}–{most}{unit}") }
    }
}

fn bounds(values: &[u64]) -> [u64; 2] {
    [values.iter().min(), values.iter().max()].map(|bound| bound.copied().unwrap_or(0))
}

/// What the engine predicts for one measure of one steady producer.
#[derive(Deserialize, Clone, Debug)]
pub struct Prediction {
    pub producer: String,
    /// The producer's settings that decide about losses and duplicates, such as "acks=all, no idempotence".
    pub settings: String,
    pub measure: Measure,
    /// One value for each seed.
    pub values: Vec<u64>,
    /// The time between two of the producer's records.
    interval_micros: u64,
}

impl Prediction {
    fn tolerance(&self) -> u64 {
        match self.measure {
            Measure::LongestWait => TOLERANCE_MS,
            // The records that are sent in the time by which a wait may differ.
            Measure::Lost => TOLERANCE_MS * 1000 / self.interval_micros.max(1),
            Measure::Duplicated => TOLERANCE_DUPLICATES,
        }
    }

    /// Whether the seeds are more than two tolerances apart, so that agreeing with them shows little.
    pub fn is_wide(&self) -> bool {
        let [least, most] = bounds(&self.values);
        most - least > 2 * self.tolerance()
    }

    pub fn allows(&self, kafka: u64) -> bool {
        let [least, most] = bounds(&self.values);
        if self.measure == Measure::LongestWait {
            return (least.saturating_sub(self.tolerance())..=most + self.tolerance()).contains(&kafka);
        }
        // No tolerance bridges the gap between none and some. If no seed has any, Kafka must have none, and if every
        // seed has some, Kafka must have some too.
        let tolerance = self.tolerance().min(most);
        let fewest = least.saturating_sub(tolerance).max(least.min(1));
        (fewest..=most + tolerance).contains(&kafka)
    }

    /// The value that the lab measured. There is none if a partition ended without a leader.
    pub fn on_kafka(&self, recording: &Recording) -> Option<u64> {
        let value = recording.last_snapshot()?.facts.get(&self.producer)?.get(self.measure.fact())?;
        match self.measure {
            Measure::LongestWait => duration(value).map(|micros| micros / 1000),
            _ => value.parse().ok(),
        }
    }
}

/// Plays the story of a steady run with every seed, optionally with one safety rule switched off.
pub fn predict(header: &Header, without: Option<Rule>) -> Result<Vec<Prediction>, Unsupported> {
    let text = header.steady_story.as_deref().unwrap_or_default();
    let story = Story::parse(text, TOOLS).map_err(|error| Unsupported(error.to_string()))?;
    let mut predictions: Vec<Prediction> = Vec::new();
    for line in &story.lines {
        if let Command::Produce(produce) = &line.command
            && let Some(interval_micros) = produce.every
            && predictions.iter().all(|known| known.producer != produce.from.name)
        {
            predictions.extend(Measure::ALL.map(|measure| Prediction {
                producer: produce.from.name.clone(),
                settings: settings(&produce.config),
                measure,
                values: Vec::new(),
                interval_micros,
            }));
        }
    }
    for seed in 1..=SEEDS {
        let runner = play(&story, header, seed, without)?;
        for Prediction { producer, measure, values, .. } in &mut predictions {
            let subject = Subject::Producer(producer.clone());
            let condition = Condition { subject, subject_text: producer.clone(), facts: Vec::new() };
            values.push(match read_fact(measure.fact(), &condition, &runner.history, &runner.context) {
                FactValue::Number(count) => count.unsigned_abs(),
                FactValue::Time(micros) => micros / 1000,
                _ => return Err(Unsupported(format!("{producer} has no value for {}", measure.fact()))),
            });
        }
    }
    Ok(predictions)
}

fn settings(config: &ProducerConfig) -> String {
    let mut parts = vec![format!("acks={}", config.get("acks").unwrap_or_default())];
    // With other acks, a producer is never idempotent.
    if config.acks == Acks::All && !config.enable_idempotence {
        parts.push("no idempotence".into());
    }
    if config.max_in_flight == 1 {
        parts.push("one request in flight".into());
    }
    parts.join(", ")
}

fn play(story: &Story, header: &Header, seed: u64, without: Option<Rule>) -> Result<Runner, Unsupported> {
    let mut runner = Runner::new(seed, TOOLS);
    let mut first_write = None;
    for line in &story.lines {
        let mut command = line.command.clone();
        match &mut command {
            Command::Expect(_) | Command::ExpectFinding(_) | Command::ExpectPrinted { .. } => continue,
            Command::Cluster(cluster) => {
                // A `# Lab:` comment may have changed a timer. Each process ignores the properties of the other.
                for (name, value) in &header.properties {
                    let _ = (cluster.broker.set(name, value), cluster.controller.set(name, value));
                }
            }
            Command::Produce(produce) if produce.every.is_some() && first_write.is_none() => {
                first_write = Some(line);
                run(&mut runner, line, Command::Run(seed * PHASE_STEP_MICROS))?;
                if let Some(rule) = without {
                    run(&mut runner, line, Command::Rule { rule, on: false })?;
                }
            }
            _ => {}
        }
        run(&mut runner, line, command)?;
    }
    if let Some(line) = first_write {
        // The lab also lets the writers finish, and waits for their last results.
        let feeds = runner.history.world().cluster.feeds.values();
        let writing = feeds.map(|active| active.feed.every.map_or(0, |every| every.0) * active.feed.left).max();
        run(&mut runner, line, Command::Settle { max: writing.unwrap_or(0) + u64::from(BUSY_MS) * 1000 })?;
    }
    Ok(runner)
}

fn run(runner: &mut Runner, line: &Line, command: Command) -> Result<(), Unsupported> {
    // As in the lab, a cluster that a lasting fault keeps from settling is judged as it is.
    let may_time_out = matches!(command, Command::Settle { .. });
    match runner.line(&Line { command, ..line.clone() }, false) {
        Err(error) if !may_time_out => Err(Unsupported(error.to_string())),
        _ => Ok(()),
    }
}
