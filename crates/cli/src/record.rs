//! `highwater lab record`: runs stories on real Kafka clusters and saves the recordings.
//!
//! On request each story runs a second time with every core kept busy, and the differences are noted in its recording.

#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "a recording takes real time; no run depends on it"
)]

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use lab::compare::{compare, with_engine};
use lab::recording::Recording;
use real_kafka::error::{LabError, Outcome};
use real_kafka::kafka::Kafka;
use real_kafka::load::Load;
use tokio::task::JoinSet;

use crate::lab_files::{RECORDINGS, name_of, recorded, story_text};

/// Differences printed of each recording; `lab compare` prints all.
const SHOWN: usize = 6;
/// A cluster keeps most of a core busy and takes up to a gigabyte.
const MOST_AT_ONCE: usize = 4;

pub async fn record(words: &[&str]) -> Outcome<()> {
    let adds_load = !words.contains(&"--no-load");
    let words: Vec<&str> = words.iter().copied().filter(|word| *word != "--no-load").collect();
    let (once, again, stories) = match words.as_slice() {
        ["--all"] => (true, true, recorded()?),
        ["--twice", stories @ ..] => (true, true, owned(stories)),
        ["--again", stories @ ..] => (false, true, owned(stories)),
        stories => (true, false, owned(stories)),
    };
    if stories.is_empty() {
        return Err(LabError("lab record needs a story or --all; highwater lab --help says more".into()));
    }
    let kafka = real_kafka::record::kafka().await?;
    let begin = Instant::now();
    let mut failed = Vec::new();
    if once {
        failed.extend(each(&kafka, &stories, record_one).await?);
    }
    if again {
        let stories: Vec<String> = stories.iter().filter(|story| !failed.contains(story)).cloned().collect();
        let _load = adds_load.then(Load::on_every_core);
        failed.extend(each(&kafka, &stories, record_again).await?);
    }
    outln!("{} stories, {} s", stories.len(), begin.elapsed().as_secs());
    match failed.is_empty() {
        true => Ok(()),
        false => Err(LabError(format!("not recorded: {}", failed.join(", ")))),
    }
}

fn owned(words: &[&str]) -> Vec<String> {
    words.iter().map(ToString::to_string).collect()
}

/// Runs `what` for each story, one cluster per core, and returns the stories that failed.
async fn each<F>(kafka: &Kafka, stories: &[String], what: impl Fn(Kafka, String) -> F) -> Outcome<Vec<String>>
where
    F: Future<Output = Outcome<String>> + Send + 'static,
{
    let at_once = std::thread::available_parallelism().map_or(1, usize::from).min(MOST_AT_ONCE);
    let mut waiting = stories.iter();
    let mut running = JoinSet::new();
    let mut failed = Vec::new();
    loop {
        while running.len() < at_once
            && let Some(story) = waiting.next()
        {
            let (story, done) = (story.clone(), what(kafka.clone(), story.clone()));
            running.spawn(async move {
                let begin = Instant::now();
                (story, done.await, begin.elapsed().as_secs())
            });
        }
        let Some(done) = running.join_next().await else {
            return Ok(failed);
        };
        let (story, done, seconds) = done.map_err(|error| LabError(error.to_string()))?;
        match done {
            Ok(summary) => outln!("{story}: {summary}, {seconds} s"),
            Err(error) => {
                outln!("{story}: {error}");
                failed.push(story);
            }
        }
    }
}

fn path_of(story: &str) -> PathBuf {
    Path::new(RECORDINGS).join(format!("{}.jsonl", name_of(story)))
}

fn keep(path: &Path, recording: &Recording) -> Outcome<()> {
    fs::write(path, recording.print()).map_err(|error| LabError(format!("{}: {error}", path.display())))
}

async fn record_one(kafka: Kafka, story: String) -> Outcome<String> {
    let text = story_text(&story)?;
    let recording = real_kafka::record::record(&kafka, &name_of(&story), &text).await?;
    keep(&path_of(&story), &recording)?;
    Ok(match with_engine(&recording, None) {
        Ok(comparison) => {
            for difference in comparison.differences.iter().take(SHOWN) {
                outln!("  {difference}");
            }
            let (fields, differ) = (comparison.fields(), comparison.differences.len());
            format!("recorded, {fields} fields compared with the engine, {differ} differ")
        }
        Err(unsupported) => format!("recorded, the engine cannot do it: {}", unsupported.0),
    })
}

/// Runs a recorded story again and notes the differences in its recording.
async fn record_again(kafka: Kafka, story: String) -> Outcome<String> {
    let path = path_of(&story);
    let text = fs::read_to_string(&path).map_err(|error| LabError(format!("{}: {error}", path.display())))?;
    let mut recording = Recording::parse(&text).map_err(|error| LabError(format!("{}: {error}", path.display())))?;
    let again = real_kafka::record::record(&kafka, &name_of(&story), &story_text(&story)?).await?;
    // Two real runs elect different controllers, and only the engine can follow either by role.
    let comparison = match again.header.properties.contains_key(lab::quorum::KRAFT_VERSION) {
        true => with_engine(&again, None).map_err(|unsupported| LabError(unsupported.0))?,
        false => compare(&recording, &again),
    };
    for difference in &comparison.differences {
        outln!("  under load: {difference}");
    }
    real_kafka::record::note_again(&mut recording, &comparison);
    keep(&path, &recording)?;
    Ok(format!("again under load, {} differ", comparison.differences.len()))
}
