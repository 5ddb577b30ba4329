//! Reads what a command is given: a file, a pipe, `-` for standard input, or the name of a shipped story.

use std::fs::File;
use std::io::{Read, stdin};
use std::path::Path;

use encoding_rs::UTF_8;
use scenario::catalog::{STORIES, find};
use scenario::story::check_decoding;

use crate::suggestions;

/// Far above any story or tool output; it keeps a wrong file, or an endless pipe, from filling the memory.
const MAX_MEBIBYTES: u64 = 64;

/// The text of a file or of `-`, in UTF-8 unless a byte order mark says UTF-16.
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
    let (text, ..) = UTF_8.decode(&bytes);
    if text.contains('\0') {
        return Err(format!("{path}: cannot be read as text; save it as plain text in UTF-8"));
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

/// The text of a story, given as a path, as `-` or by the name of a shipped one. `more_names` are not looked up: they
/// are only further suggestions in the error for an unknown name.
pub fn read_story(story: &str, more_names: &[String]) -> Result<String, String> {
    let path = Path::new(story);
    if story == "-" || (path.exists() && !path.is_dir()) {
        let text = read_text(story)?;
        check_decoding(&text).map_err(|error| format!("{story}: {error}"))?;
        return Ok(text);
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
