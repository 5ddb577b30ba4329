//! All that a command prints. A story or a pasted file can put any character into it, so control characters become
//! escapes, which a terminal doesn't obey. Standard output may be closed early, as by `highwater run STORY | head`.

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

/// These two take the place of the standard library's, so that no message can bypass the escapes.
macro_rules! eprint {
    ($($argument:tt)*) => { std::eprint!("{}", $crate::output::escaped(&format!($($argument)*))) };
}

macro_rules! eprintln {
    ($($argument:tt)*) => { eprint!("{}\n", format_args!($($argument)*)) };
}

/// Ignores a closed pipe, so that the command finishes and its exit status still says whether the story passed.
pub fn write(text: Arguments<'_>) {
    let text = escaped(&text.to_string());
    if let Err(error) = crate::progress::suspend(|| stdout().write_all(text.as_bytes()))
        && error.kind() != ErrorKind::BrokenPipe
    {
        eprintln!("cannot write the output: {error}");
        std::process::exit(1);
    }
}

/// Keeps tabs and line breaks, including CRLF. `web/cli/terminal.ts` does the same for the npm package.
pub fn escaped(text: &str) -> String {
    escape_except(text, |rest| rest.starts_with(['\t', '\n']) || rest.starts_with("\r\n"))
}

/// For a sentence, in which even a line break can only have come from a name or a key.
pub fn on_one_line(sentence: &str) -> String {
    escape_except(sentence, |_| false)
}

/// The escapes are those of stories and of JSON, so either stays valid. `is_kept` gets the text from a character on.
fn escape_except(text: &str, is_kept: fn(&str) -> bool) -> String {
    let mut all = String::with_capacity(text.len());
    for (index, character) in text.char_indices() {
        if character.is_control() && !is_kept(&text[index..]) {
            all += &format!("\\u{:04x}", u32::from(character));
        } else {
            all.push(character);
        }
    }
    all
}
