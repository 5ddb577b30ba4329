//! `highwater import`: turns the output of Kafka's tools into a story.

use crate::input::read_paste;

#[derive(clap::Args)]
pub struct Args {
    /// Files with kafka-topics --describe output, settings or log lines; reads standard input if none is given
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    files: Vec<String>,
}

pub fn run(args: &Args) -> Result<(), String> {
    out!("{}", planner::import(&read_paste(&args.files)?)?);
    Ok(())
}
