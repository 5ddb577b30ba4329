//! `highwater plan`: what restarts, failures and reassignments would do to a pasted cluster.

use planner::Planner;

use crate::input::read_paste;

#[derive(clap::Args)]
pub struct Args {
    /// Output of kafka-topics --describe, settings or log lines; without a file, standard input is read
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    files: Vec<String>,
}

pub fn run(args: &Args) -> Result<(), String> {
    let planner = Planner::new(&read_paste(&args.files)?, &Default::default())?;
    outln!("Your cluster: {}.", planner.layout().summary());
    planner.layout().notes.iter().for_each(|note| outln!("  {note}"));
    for question in planner.questions() {
        out!("\n{}", planner.answer(&question)?);
    }
    Ok(())
}
