//! Reports the invariants that a run violates: those found after each step, in what it touched, and those that a check
//! of everything finds at the end.

pub mod lesson;

use itertools::Itertools;
use replication::base::raft::METADATA_PARTITION;
use replication::base::set::Set;
use simulation::cluster::Cluster;
use simulation::history::{History, Position};
use simulation::invariant::Violation;
use simulation::world::World;

use crate::facts::partition_name;
use crate::language::command::Command;
use crate::story::Story;

/// The violations that no `expect finding` line of the story lists; only the first for each invariant and partition.
pub fn unexpected(story: &Story, history: &mut History) -> Vec<(Position, Violation)> {
    let expects = |invariant| {
        let expected = |command: &Command| matches!(command, Command::ExpectFinding(some) if some.contains(&invariant));
        story.lines.iter().any(|line| expected(&line.command))
    };
    let mut found = history.track().violations().to_vec();
    found.extend(history.check());
    let mut reported = Set::new();
    found.retain(|(_, violation)| {
        !expects(violation.invariant) && reported.insert((violation.invariant, violation.partition))
    });
    found
}

/// A violation as one line, with the position after the step that showed it.
pub fn violation_at_step(world: &World, position: Position, violation: &Violation) -> String {
    format!("step {position}: {}", describe_violation(&world.cluster, violation))
}

/// Describes a violation: the invariant, the partition, the brokers and the values involved.
pub fn describe_violation(cluster: &Cluster, violation: &Violation) -> String {
    let brokers = match violation.partition == METADATA_PARTITION && violation.brokers.is_empty() {
        true => String::new(),
        false => format!(" ({})", violation.brokers.iter().join(", ")),
    };
    let facts = violation.facts.iter().map(|(name, value)| format!("{name}={value}")).join(" ");
    format!(
        "{} does not hold for {}{brokers}: {facts}",
        violation.invariant,
        partition_name(cluster, violation.partition)
    )
}
