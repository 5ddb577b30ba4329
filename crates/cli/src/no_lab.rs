//! `highwater lab` in a build without the Cargo feature `lab`: it says how to get one with it.

#[derive(clap::Args)]
#[command(disable_help_flag = true, after_help = NOT_BUILT)]
pub struct Args {
    #[arg(hide = true, allow_hyphen_values = true)]
    arguments: Vec<String>,
}

const NOT_BUILT: &str = "this highwater was built without the lab: cargo run -p cli --features lab -- lab …";

pub fn run(_: &Args) -> Result<(), String> {
    Err(NOT_BUILT.into())
}
