//! `highwater lab random`: runs generated stories on Kafka, and counts how many end as they do on the engine.
//!
//! Only a story's first try counts. Its recording, or the reason why the lab failed, is therefore saved and reused.

use std::fs;
use std::path::{Path, PathBuf};

use lab::compare::with_engine;
use lab::random::{ends_the_same, story};
use lab::recording::Recording;
use real_kafka::error::{Context, LabError, LabResult};
use real_kafka::record::{kafka, record};

use super::files::{read_recording, save};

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
    let (mut same, mut exact, mut failed) = (0, 0, 0);
    for seed in (u64::from(args.seed)..).take(args.count as usize) {
        let compared = first_try(seed, &args.into).await?.and_then(|recording| {
            let comparison = with_engine(&recording, None).map_err(|error| error.0)?;
            Ok((ends_the_same(&recording).map_err(|error| error.0)?, comparison.differences))
        });
        match compared {
            Ok((is_same, differences)) => {
                same += u32::from(is_same);
                exact += u32::from(differences.is_empty());
                let ending = if is_same { "the same" } else { "differently" };
                outln!("seed {seed}: ended {ending}; fields that differ: {}", differences.len());
                if let Some(first) = differences.first() {
                    outln!("  {first}");
                }
            }
            Err(reason) => {
                failed += 1;
                outln!("seed {seed}: could not be run: {reason}");
            }
        }
    }
    outln!(
        "{same} of {} ended with the same leaders, ISRs, logs and high watermarks; {exact} agreed in every field; \
         {failed} could not be run",
        args.count
    );
    match same == args.count {
        true => Ok(()),
        false => Err(LabError(format!(
            "list a seed's differences with `lab compare {}/seed_N.jsonl`, or delete its file there to run it again",
            args.into.display()
        ))),
    }
}

/// The inner error is that of the story. The outer one, such as a missing Java, does not use up the first try.
async fn first_try(seed: u64, folder: &Path) -> LabResult<Result<Recording, String>> {
    let name = format!("seed_{seed}");
    let [recorded, failed] = ["jsonl", "failed"].map(|extension| folder.join(&name).with_extension(extension));
    if !recorded.exists() && !failed.exists() {
        match record(&kafka().await?, &name, &story(seed)).await {
            Ok(recording) => save(&recorded, &recording)?,
            Err(LabError(reason)) => fs::write(&failed, reason).context(failed.display())?,
        }
    }
    match fs::read_to_string(failed) {
        Ok(reason) => Ok(Err(reason)),
        Err(_) => read_recording(&recorded).map(Ok),
    }
}
