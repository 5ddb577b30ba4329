//! Reads what a command is given: a file, a pipe, `-` for standard input, or the name of a shipped story.

use std::fs::File;
use std::io::{Read, stdin};
use std::path::Path;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use scenario::catalog::{STORIES, find};

use crate::suggestions;

/// Far above any story or tool output; it keeps a wrong file, or an endless pipe, from filling the memory.
const MAX_MEBIBYTES: u64 = 64;

/// The text of a file or of `-`, in any encoding that editors and shells save in.
pub fn read_text(path: &str) -> Result<String, String> {
    let failed = |error: std::io::Error| format!("{path}: {error}");
    let source: Box<dyn Read> =
        if path == "-" { Box::new(stdin()) } else { Box::new(File::open(path).map_err(failed)?) };
    let mut bytes = Vec::new();
    // One byte more than the limit, to tell whether it is exceeded.
    source.take((MAX_MEBIBYTES << 20) + 1).read_to_end(&mut bytes).map_err(failed)?;
    if bytes.len() as u64 > MAX_MEBIBYTES << 20 {
        return Err(format!("{path}: too large; expected at most {MAX_MEBIBYTES} MiB of text"));
    }
    // A byte order mark overrides the guess.
    let (text, encoding, is_damaged) = guess_encoding(&bytes).decode(&bytes);
    if is_damaged || text.contains('\0') {
        return Err(format!("{path}: cannot be read as text; save it as plain text in UTF-8"));
    }
    if encoding == WINDOWS_1252 {
        eprintln!("{path}: not UTF-8, so it was read as Windows-1252");
    }
    Ok(text.into_owned())
}

/// The planner's input for these files. No file means standard input.
pub fn read_paste(files: &[String]) -> Result<String, String> {
    if files.is_empty() {
        return read_text("-");
    }
    let texts = files.iter().map(|file| read_text(file)).collect::<Result<Vec<_>, _>>()?;
    let names = files.iter().map(|file| if file == "-" { "standard input" } else { file });
    Ok(planner::join_files(&Vec::from_iter(names.zip(texts.iter().map(String::as_str)))))
}

/// Recognises UTF-16 by a zero among the first two bytes, since every valid input begins with an ASCII character.
fn guess_encoding(bytes: &[u8]) -> &'static Encoding {
    match bytes {
        [_, 0, ..] => UTF_16LE,
        [0, _, ..] => UTF_16BE,
        _ if str::from_utf8(bytes).is_ok() => UTF_8,
        _ => WINDOWS_1252,
    }
}

/// The text of a story, given as a path, as `-` or by the name of a shipped one. `more_names` are not looked up: they
/// are only further suggestions in the error for an unknown name.
pub fn read_story(story: &str, more_names: &[String]) -> Result<String, String> {
    let path = Path::new(story);
    if story == "-" || (path.exists() && !path.is_dir()) {
        return read_text(story);
    }
    match find(story) {
        Ok(listed) => Ok(listed.text.to_string()),
        Err(_) if path.is_dir() => {
            Err(format!("{story} is a folder; specify its files instead: {}", path.join("*.story").display()))
        }
        Err(_) => {
            let known = STORIES.iter().map(|listed| listed.name.to_string()).chain(more_names.iter().cloned());
            Err(suggestions::unknown_name_error("story", story, &Vec::from_iter(known)))
        }
    }
}
