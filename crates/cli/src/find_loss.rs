//! `highwater find-loss`: the fewest faults that lose an acknowledged record, as a story.

use std::process::ExitCode;

use planner::loss::{FaultKind, LossOutcome, LossReport, LossRequest, LossSearch, LossSource, MAX_FAULTS};

use crate::input::read_story;
use crate::{play, progress};

/// The exit status of every error, so that none reads as "a loss was found".
pub const ERROR: u8 = 2;

/// Steps of the engine between two updates of the progress bar.
const STEPS_PER_UPDATE: u64 = 20_000;

const EXIT_STATUS: &str = "The exit status is 1 if a loss was found, 0 if none was, and 2 on an error.";

#[derive(clap::Args)]
#[command(after_help = EXIT_STATUS)]
pub struct Args {
    /// A story file, the name of a shipped story, or - for standard input; only its lines before `begin` are used
    #[arg(value_hint = clap::ValueHint::FilePath)]
    story: String,
    /// The most faults in one run
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u8).range(..=MAX_FAULTS as i64))]
    faults: u8,
    /// The faults that may happen
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = parse_fault_kind)]
    #[arg(default_value = "crash,isolate,power-loss,lose-disk")]
    allow: Vec<FaultKind>,
}

fn parse_fault_kind(word: &str) -> Result<FaultKind, String> {
    let kind = FaultKind::ALL.into_iter().find(|kind| kind.command().eq_ignore_ascii_case(word.trim()));
    kind.ok_or_else(|| "expected crash, isolate, power-loss or lose-disk".into())
}

pub fn run(args: &Args) -> ExitCode {
    let report = match search(args) {
        Ok(report) => report,
        Err(message) => {
            eprintln!("{message}");
            return ExitCode::from(ERROR);
        }
    };
    report.notes.iter().for_each(|note| eprintln!("{note}"));
    if let LossOutcome::Lost { story, .. } = &report.outcome {
        out!("{story}");
        return ExitCode::FAILURE;
    }
    print_what_was_tried(args, &report);
    ExitCode::SUCCESS
}

fn search(args: &Args) -> Result<LossReport, String> {
    let name = &args.story;
    let text = read_story(name, &[])?;
    // Parsed only to report all of the story's errors at once.
    play::parse(name, &text)?;
    let (faults, allow) = (args.faults.into(), args.allow.clone());
    let request = LossRequest {
        source: LossSource::SetUp,
        faults,
        allow,
        disk_faults: None,
        acks: None,
        client: None,
        kafka: None,
    };
    let with_story_name = |error| format!("{name}: {error}");
    let mut search = LossSearch::new(&text, request).map_err(with_story_name)?;
    // The search adds one fault at a time, and the bar counts the ways to add the next. Its length starts at 0 and is
    // set from each report.
    let bar = progress::bar(0, "ways");
    loop {
        let report = search.advance(STEPS_PER_UPDATE).map_err(with_story_name)?;
        let LossOutcome::Searching { faults, done, total } = report.outcome else { return Ok(report) };
        bar.set_length(total as u64);
        bar.set_position(done as u64);
        bar.set_message(format!("to add fault {faults} of {}", args.faults));
    }
}

fn print_what_was_tried(args: &Args, report: &LossReport) {
    let LossOutcome::NotFound { never_acknowledged, refusing_with_one_down } = &report.outcome else { return };
    let kinds = FaultKind::ALL.into_iter().filter(|kind| args.allow.contains(kind)).map(FaultKind::command);
    let faults = if args.faults == 1 { "1 fault".into() } else { format!("{} faults", args.faults) };
    outln!("No loss was found with up to {faults} ({}). That is not a proof.", Vec::from_iter(kinds).join(", "));
    outln!("Tried: {} runs, which reached {} different states, of", report.runs, report.states);
    for (index, case) in report.cases.iter().enumerate() {
        outln!("  {case}");
        if never_acknowledged.contains(&index) {
            outln!("    No run got its record acknowledged, so there was nothing to lose.");
        } else if refusing_with_one_down.contains(&index) {
            outln!("    With one more broker down, writes are refused.");
        }
    }
    outln!(
        "Each run sends one record. Faults strike the brokers that hold a copy, in any order, before the send or after its\n\
         acknowledgement. The cluster reacts to each, and brokers come back in any order.\n\
         Not tried: faults at other moments, single cut links, faults of clients or separate controllers, and other latencies."
    );
}
