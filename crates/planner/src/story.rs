//! Writes a layout, and what is tried on it, in the story language.

use paste::facts::{Quorum, Settings};
use paste::layout::{Layout, Note, Partition};
use paste::words::commas;

/// Keeps a line below the story's limit, whatever the names and ids.
const MOVES_PER_LINE: usize = 8;

/// Long enough for a pasted session time-out.
pub(crate) const SETTLE: &str = "settle max=10min\n";

/// The story up to and including `begin`.
pub(crate) fn setup(layout: &Layout, notes: &[Note]) -> String {
    let mut lines = vec![format!("# Your cluster: {}.", layout.summary()), "#".into()];
    lines.extend(notes.iter().map(|note| format!("# {note}")));
    let mut cluster = format!("\ncluster ids={}", commas(layout.brokers.iter().map(|broker| broker.id)));
    if layout.brokers.iter().any(|broker| broker.rack.is_some()) {
        let racks = layout.brokers.iter().map(|broker| broker.rack.as_deref().unwrap_or_default());
        cluster += &format!(" racks={}", commas(racks));
    }
    lines.push(cluster + &quorum(layout) + &settings(&layout.settings));
    for topic in &layout.topics {
        lines.push(format!("given topic {}{}", topic.name, settings(&topic.settings)));
        lines.extend(topic.partitions.iter().map(|partition| given(&topic.name, partition)));
    }
    lines.push(format!("restore{}", optional("down", &layout.down())));
    let restored = lines.len();
    for (name, partition) in layout.partitions() {
        lines.extend(partition.caught_up.iter().map(|broker| format!("release-replica b{broker} {name}")));
    }
    lines.extend(layout.quorum.silent.iter().map(|id| format!("crash c{id}")));
    lines.extend((lines.len() > restored).then(|| "settle".into()));
    lines.join("\n") + "\nbegin\n"
}

fn quorum(layout: &Layout) -> String {
    let Quorum { leader: Some(active), epoch, voters, .. } = &layout.quorum else { return String::new() };
    let roles = if layout.is_combined() { " process.roles=broker,controller" } else { "" };
    format!(" controller-ids={} active={active}{}{roles}", commas(voters), optional("quorum-epoch", epoch.as_slice()))
}

fn given(topic: &str, partition: &Partition) -> String {
    let Partition { number, replicas, isr, elr, last_known_elr, adding, removing, .. } = partition;
    let leader = partition.leader.map_or("none".into(), |id| id.to_string());
    let lists = [("elr", elr), ("last-known-elr", last_known_elr), ("adding", adding), ("removing", removing)];
    let rest = lists.map(|(key, ids)| optional(key, ids)).concat();
    format!("given partition {topic}-{number} leader={leader} replicas={} isr={}{rest}", commas(replicas), commas(isr))
}

fn optional(key: &str, ids: &[i32]) -> String {
    if ids.is_empty() { String::new() } else { format!(" {key}={}", commas(ids)) }
}

fn settings(settings: &Settings) -> String {
    settings.iter().map(|(name, value)| format!(" {name}={value}")).collect()
}

/// The lines that carry out the pasted plan.
pub(crate) fn reassignments(layout: &Layout) -> String {
    let moves = layout.partitions().filter_map(|(name, p)| Some(format!("{name}={}", commas(p.target.as_ref()?))));
    let lines: String = Vec::from_iter(moves)
        .chunks(MOVES_PER_LINE)
        .map(|moves| format!("reassign plan {}\n", moves.join(" ")))
        .collect();
    if lines.is_empty() { lines } else { lines + "settle\n" }
}

/// A command on several brokers, and the wait for what follows from it.
pub(crate) fn on_brokers(command: &str, ids: &[i32]) -> String {
    let brokers: String = ids.iter().map(|id| format!(" b{id}")).collect();
    format!("{command}{brokers}\n{SETTLE}")
}

pub(crate) fn caption(id: &str, headline: &str, text: &str) -> String {
    format!("say {id} \"{headline}\" \"{text}\"\n")
}
