//! Tells the comments of a settings file from other lines with a comment sign. Those may be a root shell's commands, or
//! output and errors that the user quotes, but a comment among settings only explains them.

use super::{Line, owner, settings};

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
        at = end;
    }
}

/// What kafka-configs prints is output, and has no comments.
fn is_setting(line: &Line) -> bool {
    line.is_in_document
        || owner::name_of(line).is_some()
        || settings::setting(&line.text).is_some() && !line.text.contains(" sensitive=")
}
