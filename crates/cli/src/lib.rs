//! The playground without a page: runs, checks and records stories, and measures the engine. See docs/command-line.md.

#![deny(clippy::print_stdout, reason = "println! panics on a closed pipe; outln! does not")]

#[macro_use]
mod output;

mod bless;
mod budget;
mod command;
mod fuzz;
mod input;
#[cfg(feature = "lab")]
mod lab;
#[cfg(feature = "lab")]
mod lab_files;
mod naming;
mod play;
#[cfg(feature = "lab")]
mod record;
mod your_cluster;

use std::process::ExitCode;

/// Runs the command that the process was started with.
pub fn main() -> ExitCode {
    #[allow(clippy::disallowed_methods, reason = "a command line has arguments; no run depends on them")]
    let words: Vec<String> = std::env::args_os().skip(1).map(|word| word.to_string_lossy().into()).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match command::dispatch(&words) {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}
