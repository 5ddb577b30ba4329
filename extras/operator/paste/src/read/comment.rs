//! Whole-line comments, which never supply a setting or a topic.
//!
//! A comment among settings only explains them. Any other may be a root shell's command, which says what the output below
//! it is, or an error that the user quotes. Headings are read by `owner`, `profile`, `properties` and `client_file`.

use super::command::is_command;
use super::{Line, Reader, owner, settings, table};

/// How Kafka's tools confirm a change. Source: TopicCommand.TopicService.createTopic; ConfigCommand.alterConfig;
/// ReassignPartitionsCommand.executeAssignment.
const CONFIRMATIONS: [&str; 4] = [
    "Current partition replica assignment",
    "Created topic ",
    "WARNING: Due to limitations in metric",
    "Completed updating ",
];

/// Marks the comments of one file that are in a document, or that lead up to a setting and follow nothing else. A
/// comment at the end is one only if the whole file is settings.
pub(super) fn mark(lines: &mut [Line]) {
    // A document's own lines have been emptied.
    let is_content = |line: &Line| !line.commented && (!line.text.is_empty() || line.is_in_document);
    let mut at = 0;
    while let Some(start) = lines[at..].iter().position(|line| line.commented).map(|offset| at + offset) {
        let end = lines[start..].iter().position(is_content).map_or(lines.len(), |offset| start + offset);
        let follows_setting = lines[at..start].iter().rfind(|line| is_content(line)).is_none_or(is_setting);
        let is_all_settings = || lines.iter().filter(|line| is_content(line)).all(is_setting);
        let is_among_settings = follows_setting && lines.get(end).map_or_else(is_all_settings, is_setting);
        for line in &mut lines[start..end] {
            line.is_remark = line.commented && (is_among_settings || line.is_in_document);
        }
        // Only its output shows that a command which sets something was run, and is no example.
        if lines.get(end).is_some_and(|next| CONFIRMATIONS.iter().any(|it| next.text.starts_with(it))) {
            let prompt = lines[start..end].iter().rposition(is_root_prompt).map_or(end, |offset| start + offset);
            lines[prompt..end].iter_mut().for_each(|line| line.commented = false);
        }
        at = end;
    }
}

/// What kafka-configs prints is output, and has no comments.
fn is_setting(line: &Line) -> bool {
    line.is_in_document
        || owner::name_of(line).is_some()
        || settings::setting(&line.text).is_some() && !line.text.contains(" sensitive=")
}

/// A sentence may name a command too. It begins with a capital, as otherwise only a variable does.
fn is_root_prompt(line: &Line) -> bool {
    let first_word = line.text.split(' ').next().unwrap_or_default();
    !line.is_remark
        && is_command(&line.text)
        && (!first_word.starts_with(char::is_uppercase) || first_word.contains('='))
}

impl Reader {
    pub(super) fn comment(&mut self, line: &Line) {
        let text = line.text.as_str();
        // A library's requirements are often quoted.
        if phrases!(["==", ">=", "~="]).any_in(text) {
            self.note_library_names(text);
        }
        if self.story_comment(text) || line.is_remark {
            return;
        }
        if is_root_prompt(line) {
            self.note_manager(text);
            // Only a command that lists something has output below it to describe. Any other may be an example.
            if phrases!(["--describe", " describe ", " -L", " get partitions "]).any_in(text) {
                self.command_line(text);
            } else {
                self.note_call(text);
            }
        } else if table::is_header(text) {
            self.table_line(text);
        } else {
            self.note_quoted_failure(text);
        }
    }
}
