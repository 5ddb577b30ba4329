//! Which commands there are, and which function runs each.

use scenario::catalog::STORIES;
use scenario::language::suggest::did_you_mean;

use crate::bless::bless;
use crate::play::{check, digests, play};

pub const USAGE: &str = "\
highwater list              print the names of the shipped stories
highwater run NAME|FILE     play a story and print what changes; - reads standard input
highwater trace NAME|FILE   play a story and print every step
highwater check FILE…       play stories and check their expectations and every invariant
highwater import [FILE…]    turn kafka-topics --describe, settings or log lines into a story; no file reads standard input
highwater plan [FILE…]      for the same input, print what restarts, failures and reassignments would do
highwater bless             record the output of every story anew, the grammar and the digests of random walks
highwater digests           print name, state digest and outcome digest of every story
highwater fuzz [--seeds N] [--from N] [--minutes N] [--controllers N] [--groups] [--transactions] [--without RULE,…]
                            random runs with faults; saves each violation as a story that reproduces it
highwater fuzz mutations [--seeds N] [--controllers N] [--groups] [--transactions]
                            the same with one rule of Kafka switched off at a time: each must be noticed
highwater lab run STORY     run a story on a real Kafka cluster and compare the engine with it (Java 17 and Maven);
                            highwater lab --help says more
highwater budget            measure the engine natively and print figures beside targets (build with --release)";

pub fn dispatch(words: &[&str]) -> Result<(), String> {
    match words {
        ["help" | "--help" | "-h"] | ["run" | "trace" | "check" | "import" | "plan" | "fuzz", "--help" | "-h"] => {
            outln!("{USAGE}");
            Ok(())
        }
        ["--version" | "-V"] => {
            outln!("highwater {}", env!("CARGO_PKG_VERSION"));
            Ok(())
        }
        ["list"] => {
            STORIES.iter().for_each(|story| outln!("{}", story.name));
            Ok(())
        }
        ["run", story] => play(story, false),
        ["trace", story] => play(story, true),
        ["check", files @ ..] if !files.is_empty() => check(files),
        ["import", files @ ..] => crate::your_cluster::import(files),
        ["plan", files @ ..] => crate::your_cluster::plan(files),
        ["bless"] => bless(),
        ["digests"] => digests(),
        ["fuzz", "mutations", options @ ..] => crate::fuzz::mutations(options),
        ["fuzz", options @ ..] => crate::fuzz::fuzz(options),
        #[cfg(feature = "lab")]
        ["lab", words @ ..] => crate::lab::lab(words),
        #[cfg(not(feature = "lab"))]
        ["lab", ..] => Err("this highwater was built without the lab: cargo run -p cli --features lab -- lab …".into()),
        ["budget"] => {
            crate::budget::budget(|line| outln!("{line}"));
            Ok(())
        }
        [typed, ..] => Err(wrong_use(typed)),
        [] => Err(USAGE.into()),
    }
}

fn wrong_use(typed: &str) -> String {
    let commands = || USAGE.lines().filter_map(|line| line.strip_prefix("highwater ")?.split(' ').next());
    if commands().any(|command| command == typed) {
        return format!("wrong arguments for {typed}\n{USAGE}");
    }
    let hint = did_you_mean(typed, commands()).unwrap_or_else(|| "highwater --help lists the commands".into());
    format!("unknown command {typed}; {hint}")
}
