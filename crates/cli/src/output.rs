//! Standard output that may be closed early, as by `highwater run STORY | head`.

use std::fmt::Arguments;
use std::io::{ErrorKind, Write, stdout};

/// `print!` that survives a closed pipe.
macro_rules! out {
    ($($argument:tt)*) => { $crate::output::write(format_args!($($argument)*)) };
}

/// `println!` that survives a closed pipe.
macro_rules! outln {
    () => { out!("\n") };
    ($($argument:tt)*) => { out!("{}\n", format_args!($($argument)*)) };
}

/// Ignores a closed pipe, so that the command finishes and its exit status still says whether the story passed.
pub fn write(text: Arguments<'_>) {
    if let Err(error) = crate::progress::suspend(|| stdout().write_fmt(text))
        && error.kind() != ErrorKind::BrokenPipe
    {
        eprintln!("cannot write the output: {error}");
        std::process::exit(1);
    }
}
