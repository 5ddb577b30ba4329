//! Cuts a story's text into styled pieces for the editor.

use crate::language::error::SourceLocation;
use crate::language::token::tokens;
use crate::story::text_lines;

/// In a longer text only the lines with an error are styled, so that typing stays quick.
const MAX_STYLED_BYTES: usize = 64 * 1024;

/// A style and its text. The styles are `command`, `key`, `comment`, `error`, and the empty one.
pub type Piece = (&'static str, String);

/// The pieces of each line, which concatenate to that line. The word at each location in `errors` has the style
/// `error`.
pub fn highlight(text: &str, errors: &[SourceLocation]) -> Vec<Vec<Piece>> {
    // The line feed keeps an empty last line, which an editor shows.
    let terminated = format!("{text}\n");
    let mut lines = Vec::new();
    for (number, line) in (1..).zip(text_lines(&terminated)) {
        lines.push(match errors.iter().find(|error| error.line == number).map(|error| error.column as usize) {
            None if text.len() > MAX_STYLED_BYTES => vec![("", line.into())],
            error => pieces(line, error),
        });
    }
    lines
}

fn pieces(line: &str, error_column: Option<usize>) -> Vec<Piece> {
    let words = tokens(1, line);
    // One style for each character. Columns count from 1.
    let mut styles = vec![""; line.chars().count()];
    let length = styles.len();
    // Styles the columns `from..to`.
    let mut paint = |from: usize, to: usize, style| {
        styles.iter_mut().take(to.saturating_sub(1)).skip(from.saturating_sub(1)).for_each(|slot| *slot = style);
    };
    if let Ok(words) = &words {
        // Whatever follows the last word is blank or a comment.
        paint(words.last().map_or(1, |last| last.end as usize), length + 1, "comment");
        for (index, word) in words.iter().enumerate() {
            match index {
                0 => paint(word.column as usize, word.end as usize, "command"),
                // Only the `key=` of an argument; without a key the range is empty.
                _ => paint(word.column as usize, word.text_column as usize, "key"),
            }
        }
    }
    if let Some(column) = error_column {
        // An error past the last character, such as a missing value, marks that character.
        let column = column.min(length);
        let end = words.iter().flatten().map(|word| word.end as usize).find(|end| *end > column);
        paint(column, end.unwrap_or(length + 1), "error");
    }
    let mut pieces: Vec<Piece> = Vec::new();
    for (character, style) in line.chars().zip(styles) {
        match pieces.last_mut() {
            Some((last, text)) if *last == style => text.push(character),
            _ => pieces.push((style, character.into())),
        }
    }
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;

    fn marked(text: &str, errors: &[(u32, u32)]) -> String {
        let errors = &Vec::from_iter(errors.iter().map(|&(line, column)| SourceLocation { line, column }));
        let piece = |(style, text): &Piece| if style.is_empty() { text.clone() } else { format!("<{style} {text}>") };
        Vec::from_iter(highlight(text, errors).iter().map(|line| String::from_iter(line.iter().map(piece)))).join("|")
    }

    #[test]
    fn commands_keys_and_comments_are_found_outside_quotes() {
        assert_eq!(
            marked("# a\r\nproduce t value=\"a # b=c\" # why\n", &[]),
            "<comment # a>|<command produce> t <key value=>\"a # b=c\"<comment  # why>|"
        );
    }

    #[test]
    fn an_error_marks_its_word_by_characters() {
        assert_eq!(marked("say 🐘 \"b c\" d", &[(1, 7)]), "<command say> 🐘 <error \"b c\"> d");
        assert_eq!(marked("say \"open end", &[(1, 5)]), "say <error \"open end>");
        assert_eq!(marked("slow by=\n", &[(1, 9), (2, 1), (7, 1)]), "<command slow> <key by><error =>|");
    }

    #[test]
    fn a_long_text_is_styled_only_where_it_is_wrong() {
        let lines = highlight(&"crash b1\n".repeat(9_000), &[SourceLocation::new(2, 7)]);
        assert_eq!((lines.len(), lines[0].len(), &lines[1][2]), (9_001, 1, &("error", "b1".into())));
    }
}
