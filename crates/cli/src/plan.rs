//! `highwater plan`: what restarts, failures and reassignments would do to a pasted cluster.

use std::process::ExitCode;

use planner::report::Request;

use crate::facts::FactArgs;
use crate::input::read_paste;

const EXIT_STATUS: &str = "\
Without a question, all answers are printed. With a question, the exit status is 0 for yes or harmless, 1 for no or
harmful, 3 for unknown, and 2 for unusable input. TARGET is a broker or controller id, a rack name, or rack:NAME.
To ask about several at the same time, separate them with commas, as in --gone 4,5.";

#[derive(clap::Args)]
#[command(after_help = EXIT_STATUS)]
pub struct Args {
    /// Files with kafka-topics --describe output, settings or log lines; reads standard input if none is given
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    files: Vec<String>,
    /// Ignore topics that match this pattern; * matches any characters
    #[arg(long, value_name = "PATTERN")]
    ignore_topic: Vec<String>,
    /// The network bandwidth of each broker, such as 125MB/s or 1Gbit/s
    #[arg(long, value_name = "RATE")]
    bandwidth: Option<String>,
    /// The producers' write rate, either in total, such as 20MB/s, or per topic, such as orders=15MB/s,payments=1MB/s
    #[arg(long, value_name = "RATE")]
    write_rate: Option<String>,
    /// The replication throttle to try, instead of the one in the input or the suggested one
    #[arg(long, value_name = "RATE")]
    throttle: Option<String>,
    /// The Kafka version to simulate: 3.6, 3.9, 4.3 or 4.4
    #[arg(long, value_name = "VERSION")]
    kafka: Option<String>,
    /// The producer's client library, such as java, librdkafka or sarama; overrides the one in the input
    #[arg(long, value_name = "CLIENT")]
    client: Option<String>,
    /// Exit with 3 instead of 0 if the answer relies on an assumption, and with 1 for a restart while another replica
    /// is recovering
    #[arg(long)]
    strict: bool,
    /// Print JSON, with all lists and commands in full
    #[arg(long)]
    json: bool,
    /// Print long lists in full, and the steps of every answer
    #[arg(long)]
    full: bool,
    /// Is the cluster healthy?
    #[arg(long, help_heading = "Questions")]
    health: bool,
    /// May I restart this broker or rack now?
    #[arg(long, value_name = "TARGET", help_heading = "Questions")]
    restart: Vec<String>,
    /// What if it crashes?
    #[arg(long, value_name = "TARGET", help_heading = "Questions")]
    crash: Vec<String>,
    /// What if it is gone for good?
    #[arg(long, value_name = "TARGET", help_heading = "Questions")]
    gone: Vec<String>,
    /// Will the reassignment finish?
    #[arg(long, help_heading = "Questions")]
    reassignment: bool,
    /// Can I do a rolling restart?
    #[arg(long, help_heading = "Questions")]
    rolling_restart: bool,
    /// Are there weak spots?
    #[arg(long, help_heading = "Questions")]
    weak_spots: bool,
    /// How many controllers can fail?
    #[arg(long, help_heading = "Questions")]
    controllers: bool,
    /// Why isn't this group's lag going down?
    #[arg(long, value_name = "GROUP", help_heading = "Questions")]
    lag: Vec<String>,
    #[command(flatten)]
    facts: FactArgs,
}

/// Whether the command is `plan` with a question: an option under the help heading "Questions", give or take two typos.
/// A usage error must then not exit with 1, which means "no".
pub fn is_question(arguments: &[String]) -> bool {
    let options = <Args as clap::Args>::augment_args(clap::Command::new("plan"));
    let questions = options.get_arguments().filter(|option| option.get_help_heading() == Some("Questions"));
    let names = Vec::from_iter(questions.filter_map(clap::Arg::get_long));
    let resembles_question = |word: &String| {
        let typed = word.strip_prefix("--").and_then(|rest| rest.split('=').next());
        typed.is_some_and(|typed| names.iter().any(|name| strsim::osa_distance(&typed.to_lowercase(), name) <= 2))
    };
    arguments.get(1).is_some_and(|command| command == "plan") && arguments.iter().any(resembles_question)
}

pub fn run(args: Args) -> ExitCode {
    let Args {
        files,
        ignore_topic,
        bandwidth,
        write_rate,
        throttle,
        kafka,
        client,
        strict,
        facts,
        json,
        full,
        health,
        restart,
        crash,
        gone,
        reassignment,
        rolling_restart,
        weak_spots,
        controllers,
        lag,
    } = args;
    let request = Request {
        health,
        weak_spots,
        rolling_restart,
        reassignment,
        controllers,
        restart,
        crash,
        gone,
        lag,
        ignore_topic,
        bandwidth: bandwidth.unwrap_or_default(),
        write_rate: write_rate.unwrap_or_default(),
        throttle: throttle.unwrap_or_default(),
        kafka: kafka.unwrap_or_default(),
        client: client.unwrap_or_default(),
        facts: facts.flags(),
        strict,
        json,
        full,
    };
    let report = request.run(read_paste(&files).as_deref().map_err(String::as_str));
    eprint!("{}", report.stderr);
    out!("{}", report.stdout);
    ExitCode::from(report.status)
}
