//! Small functions on lines, lists and names.

/// Splits at line feeds only. A final line feed does not begin another line.
pub fn lines(text: &str) -> Vec<&str> {
    text.split_terminator('\n').collect()
}

/// Splits a list as Java does, which drops empty items at its end. Source: String.split.
pub fn java_split(text: &str, separator: char) -> Vec<&str> {
    match text.trim_end_matches(separator) {
        "" if !text.is_empty() => Vec::new(),
        items => items.split(separator).collect(),
    }
}

/// The text after the last of these separators; all of it if it has none.
pub fn after_last<'a>(text: &'a str, separators: &[char]) -> &'a str {
    text.rsplit(separators).next().unwrap_or(text)
}

/// The last part of a path. The console has no folders, so `plans/plan.json` and `./plan.json` are the same file.
pub fn base_name(path: &str) -> &str {
    after_last(path, &['/', '\\'])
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

/// A value as one word of a command in a story, in double quotes only if it needs them.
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
    let mut closest = None;
    for name in names.iter().filter(|name| name.len().abs_diff(typed.len()) <= max_edits) {
        let edits = strsim::osa_distance(&typed, &name.to_ascii_lowercase());
        if edits <= max_edits && closest.is_none_or(|closest| (edits, *name) < closest) {
            closest = Some((edits, *name));
        }
    }
    let begun = || names.iter().copied().find(|name| typed.len() > 2 && name.starts_with(&typed));
    closest.map(|(_, name)| name).or_else(begun)
}
