//! Services for whoever edits a story's text: completion and renaming. Both read lines as the parser does.

pub mod complete;
pub mod rename;

use crate::language::spec::{Arg, Need, Spec};
use crate::language::token::Token;

/// The argument that a word with this key is, after the arguments `before`. `None` for a setting or a fact.
fn argument_of(spec: &Spec, before: &[Token], key: Option<&str>) -> Option<&'static Arg> {
    match key {
        Some(key) => spec.keys.iter().find(|arg| arg.name == key),
        None => {
            let index = before.iter().filter(|word| word.key.is_none()).count();
            spec.words.get(index).or(spec.words.last().filter(|arg| arg.need == Need::Many))
        }
    }
}
