//! `highwater lab`: runs stories on a real Kafka cluster and compares it with the engine.

mod compare;
mod files;
mod random;
mod record;
mod replay;
mod trial;

use clap::ValueHint;
use real_kafka::error::LabResult;
use real_kafka::interrupted::unless_interrupted;

const REQUIREMENTS: &str = "\
The lab requires Java 25 or newer (JAVA_HOME, or java on the path). The first run also requires Maven, which downloads
Kafka to $XDG_CACHE_HOME/highwater or ~/.cache/highwater. Kafka's processes listen on 127.0.0.1, on ports from 20000 up,
and write to a temporary folder, highwater-lab-…. The processes and the folder are removed at the end. To keep the
folder and its logs, set HIGHWATER_LAB_KEEP=1.";

#[derive(clap::Args)]
#[command(after_help = REQUIREMENTS)]
pub struct Args {
    #[command(subcommand)]
    command: Option<LabCommand>,
}

#[derive(clap::Subcommand)]
enum LabCommand {
    /// Run a story on a real cluster, check its expectations there, and compare Kafka with the engine
    Run {
        /// A story file, or the name of a shipped story or of one in extras/conformance/lab/stories
        #[arg(value_hint = ValueHint::FilePath)]
        story: String,
    },
    /// Compare the engine with existing recordings; needs neither Java nor Maven
    Compare {
        /// A recording's file, or its name in extras/conformance/lab/recordings
        #[arg(value_name = "RECORDING", required = true, value_hint = ValueHint::FilePath)]
        recordings: Vec<String>,
        /// List every difference, not only the first ones
        #[arg(long)]
        all: bool,
    },
    /// Record stories on real clusters into extras/conformance/lab/recordings, which the tests compare with the engine
    Record(record::Args),
    /// Rerun the recorded stories with another version or client, and compare; resumes where the last run stopped
    Replay(replay::Args),
    /// Run random stories on real clusters, and count how many end as they do on the engine
    Random(random::Args),
    /// Store the engine's predictions for the stories of a trial, which Kafka has not run yet
    Predict(trial::Args),
    /// Run each predicted story of a trial once, on one cluster at a time; resumes where the last run stopped
    Trial(trial::Args),
}

pub fn run(args: &Args) -> Result<(), String> {
    let Some(command) = &args.command else {
        return crate::command::dispatch(&["highwater", "lab", "--help"].map(String::from)).map(drop);
    };
    let runtime = tokio::runtime::Runtime::new().map_err(|error| error.to_string())?;
    let outcome = runtime.block_on(unless_interrupted(execute(command)));
    compare::stop_spinner();
    outcome.map_err(|error| error.to_string())
}

async fn execute(command: &LabCommand) -> LabResult<()> {
    match command {
        LabCommand::Run { story } => compare::run_and_compare(story).await,
        LabCommand::Compare { recordings, all } => compare::compare(recordings, *all),
        LabCommand::Record(args) => record::record(args).await,
        LabCommand::Replay(args) => replay::replay(args).await,
        LabCommand::Random(args) => random::random(args).await,
        LabCommand::Predict(args) => trial::predict(args),
        LabCommand::Trial(args) => trial::run(args).await,
    }
}
