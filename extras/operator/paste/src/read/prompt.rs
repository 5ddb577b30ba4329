//! Recognises the prompts of shells.

use super::values;

/// A shell's prompt, alone or with a command.
pub(super) fn is_prompt(text: &str) -> bool {
    after_prompt(text).len() < text.len()
}

/// The line without a shell's prompt.
pub(super) fn after_prompt(text: &str) -> &str {
    let prompt = regex!(
        r"^(?:\(\S+\) )?(?:[$%❯➜]|\[?[\w. !-]+@[\w.-]+[: ][^$#%]*[$#%]|[\w.-]+[$#]|[/~]\S* ?[$#]|(?:PS )?[A-Z]:\\[^>]*>\S*)(?: |$)"
    );
    let found =
        phrases!(["$", "#", "%", "❯", "➜", ">"]).any_in(text).then(|| prompt.find(values::beginning(text))).flatten();
    &text[found.map_or(0, |prompt| prompt.end())..]
}
