//! `highwater completions`: prints a completion script for a shell.

use clap_complete::Shell;

#[derive(clap::Args)]
#[command(after_help = "Example:\n  source <(highwater completions bash)")]
pub struct Args {
    /// The shell that will run the script
    #[arg(ignore_case = true)]
    shell: Shell,
}

pub fn run(args: &Args, mut command: clap::Command) -> Result<(), String> {
    // The generator panics if it cannot write, so it gets a buffer instead of a pipe that may be closed.
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut command, "highwater", &mut script);
    out!("{}", String::from_utf8_lossy(&script));
    Ok(())
}
