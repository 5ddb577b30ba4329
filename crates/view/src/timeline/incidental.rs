//! Tells the lines that one press of the page adds for its own sake from the act that the user asked for.
//!
//! Links and *What if …?* keep a run only as story text, so such a line is recognised by the lines around it, most of which run
//! at the same instant.

use std::mem::discriminant;

use scenario::free_play::{MAX_USUAL_DELAY, PRODUCERS};
use scenario::language::command::{Command, Line};
use scenario::language::value::{LinksName, NodeName};
use scenario::runner::ExecutedLine;

use super::act::{command_name, links, main_command};

/// Whether `lines[index]` only prepares or completes another act.
pub fn is_incidental(lines: &[ExecutedLine], index: usize) -> bool {
    use Command::*;
    let is_simultaneous = |other: &&ExecutedLine| other.from.time == lines[index].from.time && other.line.group.acts();
    let mut before = lines[..index].iter().rev().take_while(is_simultaneous).map(|it| main_command(&it.line));
    let mut after = lines[index + 1..].iter().take_while(is_simultaneous).map(|it| main_command(&it.line));
    let sends = |command: &Command| matches!(command, Produce(_) | Rate { every: Some(_), .. });
    let is_one_client = |names: &[NodeName]| matches!(names, [NodeName::Client(_)]);
    let is_stand_in =
        |end: &&NodeName| matches!(end, NodeName::Client(name) if PRODUCERS[1..].contains(&name.as_str()));
    let repeats_for_stand_in = |command: &Command| {
        links(command).is_some_and(|it| ends(it).iter().any(is_stand_in))
            && before.clone().next().is_some_and(|earlier| discriminant(earlier) == discriminant(command))
    };
    let is_of_new_copy = |links: &LinksName| match before.clone().find_map(started_producer) {
        Some(name) if name.contains("-acks-") => ends(links).contains(&&NodeName::Client(name.to_string())),
        _ => false,
    };
    match main_command(&lines[index].line) {
        // What is done to a link of free play's producer is repeated for those with other acks.
        command if repeats_for_stand_in(command) && is_free_play(lines) => true,
        // Links made before 0.14.0 repeat a producer's delays and cuts for its new copy.
        Slow { links, .. } | Cut(links) if is_of_new_copy(links) => true,
        // A new process is slowed down like the others, and a healed link gets its usual delay again.
        Slow { links, by, .. } if *by <= MAX_USUAL_DELAY => {
            before.find(|it| !matches!(it, Slow { .. })).is_some_and(|it| match it {
                AddBroker { id, .. } => ends(links).contains(&&NodeName::Broker(id.0)),
                Consumer { name, .. } | Producer { name, .. } => ends(links) == [&NodeName::Client(name.clone())],
                Heal(_) => true,
                _ => false,
            })
        }
        // One press heals all links of a fault.
        Heal(healed) => before.next().filter(|it| matches!(it, Heal(_))).and_then(links).is_some_and(|earlier| {
            matches!(healed, LinksName::One(_)) && ends(earlier).iter().any(|end| ends(healed).contains(end))
        }),
        // acks is fixed for a producer, so for another value one stops sending, and another is restarted and takes over.
        Rate { every: None, .. } => after.any(sends),
        Stop(names) if ends_console_input(&lines[..index], names) => true,
        Stop(names) if is_one_client(names) => after.next() == Some(&Start(names.clone())) && after.any(sends),
        Start(names) if is_one_client(names) => before.next() == Some(&Stop(names.clone())) && after.any(sends),
        // Free play's consumer is assigned the partitions that it has yet to read.
        Consume { .. } => is_free_play(lines) && after.any(sends),
        _ => false,
    }
}

/// Like `scenario::free_play::is_free_play`, for a run that is no session.
pub fn is_free_play(lines: &[ExecutedLine]) -> bool {
    lines
        .iter()
        .find(|it| matches!(it.line.command, Command::Say { .. }))
        .is_some_and(|it| it.line.text.starts_with("say free-play "))
}

/// Whether this is a console producer that has just sent its input, at the end of which it closes.
fn ends_console_input(earlier: &[ExecutedLine], names: &[NodeName]) -> bool {
    let [NodeName::Client(client)] = names else { return false };
    let is_own_send = |it: &&Line| matches!(&it.command, Command::Produce(produce) if produce.from.name == *client);
    let mut acts = earlier.iter().rev().map(|it| &*it.line).filter(|it| it.group.acts());
    acts.next().filter(is_own_send).is_some()
        && acts.any(|it| {
            matches!(&it.command, Command::Producer { name, .. } if name == client)
                && command_name(it) == "console-producer"
        })
}

fn started_producer(command: &Command) -> Option<&str> {
    match command {
        Command::Produce(produce) if produce.from.new => Some(&produce.from.name),
        _ => None,
    }
}

fn ends(links: &LinksName) -> Vec<&NodeName> {
    match links {
        LinksName::One(link) => vec![&link.from, &link.to],
        LinksName::Of(process) => vec![process],
        LinksName::All => Vec::new(),
    }
}
