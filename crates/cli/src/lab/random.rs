//! `highwater lab random`: runs generated stories on Kafka, and counts how many end as they do on the engine.
//!
//! Only a story's first try counts. Its result is therefore saved and reused, even if the lab couldn't finish the story.
//! The recording is kept only if something differed.

use std::fs::{self, OpenOptions};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process::Command;

use lab::random::first_try::{FirstTry, Outcome, RESULTS_FILE, Score};
use lab::random::story;
use real_kafka::error::{Context, LabError, LabResult};
use real_kafka::record::{kafka, record};

use super::files::{RECORDINGS, read_recording, save};

#[derive(clap::Args)]
pub struct Args {
    /// The first seed
    #[arg(long, default_value_t = 1)]
    seed: u32,
    /// How many consecutive seeds to run
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..))]
    count: u32,
    /// Where to keep the results; a seed that has one is not run again
    #[arg(long, value_name = "FOLDER", default_value = "target/lab-random", value_hint = clap::ValueHint::DirPath)]
    into: PathBuf,
    /// Print the seed's story instead of running it
    #[arg(long, conflicts_with = "count")]
    print: bool,
}

pub async fn random(args: &Args) -> LabResult<()> {
    if args.print {
        outln!("{}", story(args.seed.into()).trim_end());
        return Ok(());
    }
    fs::create_dir_all(&args.into).context(args.into.display())?;
    let commit = commit_of_checkout();
    let mut tries = Vec::new();
    for seed in (u64::from(args.seed)..).take(args.count as usize) {
        let result = match saved_result(seed, commit.as_deref(), &args.into)? {
            Some(result) => result,
            None => run(seed, commit.as_deref(), &args.into).await?,
        };
        outln!("seed {seed}: {}", result.outcome);
        if let Some(detail) = &result.detail {
            outln!("  {detail}");
        }
        tries.push(result);
    }
    let Score { count, same_ending, exact, unfinished } = Score::of(&tries);
    outln!(
        "{same_ending} of {count} ended with the same leaders, ISRs, logs and high watermarks; {exact} agreed in every \
         field; {unfinished} could not be run"
    );
    match same_ending == count {
        true => Ok(()),
        false => Err(LabError(format!(
            "list a seed's differences with `lab compare {}/seed_N.jsonl`. To run it again, choose another folder with --into",
            args.into.display()
        ))),
    }
}

/// Ends in `-dirty` if a tracked file has changed. `None` unless the lab runs at the top of a checkout of Highwater.
fn commit_of_checkout() -> Option<String> {
    let commit = git(&["rev-parse", "--short", "HEAD"])?;
    let changes = git(&["status", "--porcelain", "--untracked-files=no"])?;
    Some(if changes.is_empty() { commit } else { format!("{commit}-dirty") })
}

/// The output of a git command. It runs in the folder of the recordings, which another project's checkout doesn't have.
fn git(args: &[&str]) -> Option<String> {
    let output = Command::new("git").args(args).current_dir(RECORDINGS).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_string())
}

fn recording_path(seed: u64, folder: &Path) -> PathBuf {
    folder.join(format!("seed_{seed}.jsonl"))
}

/// The result of a seed that has been run. If the engine panicked on its recording, that is judged now.
fn saved_result(seed: u64, commit: Option<&str>, folder: &Path) -> LabResult<Option<FirstTry>> {
    let path = folder.join(RESULTS_FILE);
    let text = match fs::read_to_string(&path) {
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        read => read.context(path.display())?,
    };
    let results = FirstTry::parse_all(&text).context(path.display())?;
    if let Some(result) = results.into_iter().find(|result| result.seed == seed) {
        return Ok(Some(result));
    }
    let recorded = recording_path(seed, folder);
    let recording = recorded.exists().then(|| read_recording(&recorded)).transpose()?;
    Ok(recording.map(|recording| FirstTry::judge(seed, commit, Ok(&recording))))
}

/// Runs a seed on Kafka and saves its result. An error, such as a missing Java, does not use up the first try.
async fn run(seed: u64, commit: Option<&str>, folder: &Path) -> LabResult<FirstTry> {
    let recorded = record(&kafka().await?, &format!("seed_{seed}"), &story(seed)).await;
    let recording_path = recording_path(seed, folder);
    // Saved before the engine replays it, so that a panic there can't erase the try.
    if let Ok(recording) = &recorded {
        save(&recording_path, recording)?;
    }
    let result = FirstTry::judge(seed, commit, recorded.as_ref().map_err(|LabError(reason)| reason.as_str()));
    // A single append, so that several labs can share the folder.
    let path = folder.join(RESULTS_FILE);
    let file = OpenOptions::new().create(true).append(true).open(&path);
    file.and_then(|mut file| file.write_all(result.print().as_bytes())).context(path.display())?;
    if result.outcome == Outcome::Exact {
        fs::remove_file(&recording_path).context(recording_path.display())?;
    }
    Ok(result)
}
