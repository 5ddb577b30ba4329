//! The list of commands, and the parsing of the command line. Each command's module declares its own arguments.

use std::process::ExitCode;

use clap::error::{ContextKind, ContextValue};
use clap::{CommandFactory, Parser};

use crate::{bless, budget, completions, find_loss, fuzz, import, lab, narrate, plan, play, why};

/// Runs stories on a model of Apache Kafka's replication.
#[derive(Parser)]
#[command(name = "highwater", bin_name = "highwater", version, args_override_self = true)]
enum Command {
    /// Print the names of the shipped stories
    List,
    /// Play a story and print what changes
    Run(play::StoryArgs),
    /// Play a story and print every message and timer
    Trace(play::StoryArgs),
    /// Check a story's expectations, and check every invariant after every step
    Check(play::CheckArgs),
    /// Answer the playground's Why questions about a partition, process or group at a given point in a story
    Why(why::Args),
    /// Print the playground's narration after each action in a story
    Explain(play::StoryArgs),
    /// Convert output from Kafka's tools into a story
    Import(import::Args),
    /// Print what restarts, failures and reassignments would do to your cluster
    Plan(plan::Args),
    /// Search for the fewest faults that lose an acknowledged record, and print them as a story
    FindLoss(find_loss::Args),
    /// Run random stories with faults, and save each violation as a story that reproduces it
    Fuzz(fuzz::Args),
    /// Run stories on a real Kafka cluster and compare it with the engine
    Lab(lab::Args),
    /// Print the state digest and outcome digest of every shipped story
    Digests,
    /// Benchmark the native engine and print the results next to their targets (build with --release)
    Budget,
    /// Regenerate the repository's generated files: story output, reference pages and fuzzer digests
    Bless,
    /// Print a completion script for a shell
    Completions(completions::Args),
}

/// Runs the command that `arguments` names. The first argument is the program.
pub fn dispatch(arguments: &[String]) -> Result<ExitCode, String> {
    let command = match Command::try_parse_from(arguments) {
        Ok(command) => command,
        // `use_stderr` tells a usage error from a request for help or the version. Status 1 means "no" for a question
        // to `plan`, and "loss found" for `find-loss`, so their usage errors exit with 2.
        Err(error) if error.use_stderr() && plan::is_question(arguments) => {
            eprint!("{error}");
            return Ok(ExitCode::from(planner::report::UNUSABLE_INPUT));
        }
        Err(error) if error.use_stderr() && arguments.get(1).is_some_and(|command| command == "find-loss") => {
            eprint!("{error}");
            return Ok(ExitCode::from(find_loss::ERROR));
        }
        // Not `error.exit()`: usage errors exit with 1 like all others, where clap would use 2.
        Err(error) if error.use_stderr() => return Err(with_suggestion(error).to_string().trim_end().into()),
        Err(help_or_version) => {
            out!("{help_or_version}");
            return Ok(ExitCode::SUCCESS);
        }
    };
    let result = match command {
        Command::List => play::list(),
        Command::Run(args) => play::play(&args.story, /* every_step */ false),
        Command::Trace(args) => play::play(&args.story, /* every_step */ true),
        Command::Check(args) => play::check(&args.stories),
        Command::Explain(args) => narrate::run(&args),
        Command::Why(args) => why::run(&args),
        Command::Import(args) => import::run(&args),
        Command::Plan(args) => return Ok(plan::run(args)),
        Command::FindLoss(args) => return Ok(find_loss::run(&args)),
        Command::Fuzz(args) => fuzz::run(&args),
        Command::Lab(args) => lab::run(&args),
        Command::Digests => play::digests(),
        Command::Budget => budget::run(),
        Command::Bless => bless::bless(),
        Command::Completions(args) => completions::run(&args, Command::command()),
    };
    result.map(|()| ExitCode::SUCCESS)
}

/// Suggests a command for a typo. Clap's own measure of likeness misses two swapped letters in a short word, such as
/// `rnu`.
fn with_suggestion(mut error: clap::Error) -> clap::Error {
    if let (Some(ContextValue::String(typed)), None) =
        (error.get(ContextKind::InvalidSubcommand), error.get(ContextKind::SuggestedSubcommand))
    {
        let command = Command::command();
        let names = command.get_subcommands().map(clap::Command::get_name);
        let similar = Vec::from_iter(names.filter(|name| strsim::osa_distance(typed, name) == 1).map(String::from));
        if !similar.is_empty() {
            error.insert(ContextKind::SuggestedSubcommand, ContextValue::Strings(similar));
        }
    }
    error
}

#[test]
fn the_argument_definitions_are_consistent() {
    Command::command().debug_assert();
}
