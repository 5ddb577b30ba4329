//! The command line, as `cargo install` builds it.

fn main() -> std::process::ExitCode {
    cli::main()
}
