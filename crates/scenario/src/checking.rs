//! Checks every invariant along a whole run: what each step touched, and everything at the end.

pub mod lesson;

use replication::base::id::NodeId;
use replication::base::raft::METADATA_PARTITION;
use replication::base::set::Set;
use simulation::cluster::Cluster;
use simulation::history::{History, Position};
use simulation::invariant::Finding;
use simulation::world::World;

use crate::language::command::Command;
use crate::reading::{node_name, partition_name};
use crate::story::Story;

/// What was found although the story does not expect it. With every rule of Kafka on, nothing is expected.
pub fn unexpected(story: &Story, history: &mut History) -> Vec<(Position, Finding)> {
    let expects = |invariant| {
        let expected = |command: &Command| matches!(command, Command::ExpectFinding(some) if some.contains(&invariant));
        story.lines.iter().any(|line| expected(&line.command))
    };
    let mut found = history.track().findings().to_vec();
    found.extend(history.check());
    let mut told = Set::new();
    found.retain(|(_, finding)| !expects(finding.invariant) && told.insert((finding.invariant, finding.partition)));
    found
}

/// A finding as one line, with the position after the step that showed it.
pub fn finding_text(world: &World, position: Position, finding: &Finding) -> String {
    format!("step {position}: {}", found_text(&world.cluster, finding))
}

/// What was found, as one phrase.
pub fn found_text(cluster: &Cluster, finding: &Finding) -> String {
    let brokers: Vec<String> =
        finding.brokers.iter().map(|broker| node_name(cluster, NodeId::Broker(*broker))).collect();
    let facts: Vec<String> = finding.facts.iter().map(|(name, value)| format!("{name}={value}")).collect();
    format!(
        "{} does not hold for {}{}: {}",
        finding.invariant,
        partition_name(cluster, finding.partition),
        if finding.partition == METADATA_PARTITION && brokers.is_empty() {
            String::new()
        } else {
            format!(" ({})", brokers.join(", "))
        },
        facts.join(" ")
    )
}
