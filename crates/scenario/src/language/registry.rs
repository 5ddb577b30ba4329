//! Every command of the language. Each is defined once, as a `Spec` in one of the modules below: its arguments, example,
//! menu entries, what the lab (which runs stories on a real Kafka) does with it, and the `Command` it stands for. The
//! parser, docs/reference/story-language.md, the page's menus and the editor's completion all read these definitions.

mod admin;
pub(super) mod arguments;
mod capacity;
mod challenges;
mod checks;
mod clients;
mod cluster;
mod connections;
mod directories;
mod given;
mod groups;
mod narration;
mod processes;
mod questions;
mod raft;
mod requests;
mod settings;
mod sweeps;
mod time;
mod tools;
mod topics;
mod transactions;
mod verbs;

pub(super) use topics::expect_auto_created;

use std::sync::LazyLock;

use super::spec::Spec;

/// Every command, in the order of the manual and the menus.
pub static COMMANDS: LazyLock<Vec<Spec>> = LazyLock::new(|| {
    [
        cluster::COMMANDS,
        topics::COMMANDS,
        clients::COMMANDS,
        requests::COMMANDS,
        processes::COMMANDS,
        capacity::COMMANDS,
        directories::COMMANDS,
        given::COMMANDS,
        connections::COMMANDS,
        admin::COMMANDS,
        settings::COMMANDS,
        time::COMMANDS,
        narration::COMMANDS,
        checks::COMMANDS,
        tools::COMMANDS,
        groups::COMMANDS,
        transactions::COMMANDS,
        raft::COMMANDS,
        sweeps::COMMANDS,
        verbs::COMMANDS,
        questions::COMMANDS,
        challenges::COMMANDS,
    ]
    .concat()
});

/// Finds the command that a line's first words name. A name of two words, such as `run until`, wins over one of one
/// word.
pub fn find(first: &str, second: Option<&str>) -> Option<&'static Spec> {
    let two = second.map(|second| format!("{first} {second}"));
    let named = |name: &str| COMMANDS.iter().find(|spec| spec.name == name);
    two.and_then(|two| named(&two)).or_else(|| named(first))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::language::command::Group;
    use crate::language::spec::Presence;

    #[test]
    fn names_are_distinct_and_arguments_stand_in_order() {
        for (place, spec) in COMMANDS.iter().enumerate() {
            assert!(COMMANDS[..place].iter().all(|other| other.name != spec.name), "{}", spec.name);
            let optional = spec.positional.iter().skip_while(|arg| arg.presence != Presence::Optional);
            assert!(optional.clone().all(|arg| arg.presence != Presence::Required), "{}", spec.name);
            // The parser can tell where a repeated argument ends only if at most one required word follows it.
            let after_repeated = spec.positional.iter().skip_while(|arg| arg.presence != Presence::Repeated).skip(1);
            assert!(
                matches!(Vec::from_iter(after_repeated.map(|arg| arg.presence))[..], [] | [Presence::Required]),
                "{}",
                spec.name
            );
        }
    }

    #[test]
    fn every_chapter_has_commands() {
        for (group, title) in Group::ALL {
            assert!(COMMANDS.iter().any(|spec| spec.group == *group), "{title}");
        }
    }
}
