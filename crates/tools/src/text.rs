//! Small functions on lines, lists and names.

use replication::base::sort::sort;

/// Splits at line feeds only. A final line feed does not begin another line.
pub fn lines(text: &str) -> Vec<&str> {
    text.split_terminator('\n').collect()
}

pub fn join_lines(lines: &[&str]) -> String {
    lines.iter().flat_map(|line| [line, "\n"]).collect()
}

/// The last part of a path. The console has no folders, so `plans/plan.json` and `./plan.json` are the same file.
pub fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

/// What `\w` matches.
pub fn is_word_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// The characters of topic names and setting names.
pub fn is_name_char(c: char) -> bool {
    is_word_char(c) || matches!(c, '.' | '-')
}

pub fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Splits a text after its leading characters that pass a test.
pub fn split_while(text: &str, passes: fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(|c| !passes(c)).unwrap_or(text.len()))
}

/// The items that occur more than once, each once. Source: ToolsUtils.duplicates.
pub fn duplicates(items: &[String]) -> Vec<&str> {
    let mut sorted = Vec::from_iter(items.iter().zip(0usize..));
    sort(&mut sorted);
    // Report each item in the order of its second occurrence.
    let mut second_indexes = Vec::from_iter(sorted.chunk_by(|a, b| a.0 == b.0).filter_map(|same| Some(same.get(1)?.1)));
    sort(&mut second_indexes);
    second_indexes.into_iter().map(|index| &*items[index]).collect()
}

pub fn to_strings(numbers: &[i32]) -> Vec<String> {
    numbers.iter().map(ToString::to_string).collect()
}

/// A value as one word of a command in a story (a scenario as text), in double quotes only if it needs them.
pub fn quoted(text: &str) -> String {
    if !text.is_empty() && text.chars().all(|c| is_name_char(c) || ":/+,>".contains(c)) {
        return text.into();
    }
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\t', "\\t"))
}

/// The name that a mistyped word was probably meant to be: it is one or two edits away, or the word is its beginning.
pub fn nearest<'a>(word: &str, names: &[&'a str]) -> Option<&'a str> {
    let typed = word.to_ascii_lowercase();
    let max_edits = if typed.len() > 4 { 2 } else { 1 };
    let comparable = names.iter().filter(|name| name.len().abs_diff(typed.len()) <= max_edits);
    let closest = comparable.map(|name| (strsim::osa_distance(&typed, &name.to_ascii_lowercase()), *name)).min();
    let closest = closest.filter(|(edits, _)| *edits <= max_edits).map(|(_, name)| name);
    closest.or_else(|| names.iter().copied().find(|name| typed.len() > 2 && name.starts_with(&typed)))
}
