//! `highwater import`: turns the output of Kafka's tools into a story.

use crate::input::read_paste;

#[derive(clap::Args)]
pub struct Args {
    /// Output of kafka-topics --describe, settings or log lines; without a file, standard input is read
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    files: Vec<String>,
}

pub fn run(args: &Args) -> Result<(), String> {
    out!("{}", planner::import(&read_paste(&args.files)?)?);
    Ok(())
}
