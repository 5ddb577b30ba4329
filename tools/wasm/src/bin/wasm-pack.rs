//! wasm-pack's command line without its update check, so that it needs no network.

use clap::Parser;

fn main() {
    let cli = wasm_pack::Cli::parse();
    if let Err(error) = wasm_pack::command::run_wasm_pack(cli.cmd) {
        eprintln!("error: {error:?}");
        std::process::exit(1);
    }
}
