//! Command lines of Kafka's tools. Topic names and the address contain no character that a shell interprets.
//!
//! Source: the options of TopicCommand, ConfigCommand, LeaderElectionCommand, ReassignPartitionsCommand, LogDirsCommand and
//! ClusterTool in 4.3.

use paste::words::commas;

use crate::Planner;
use crate::trial::PartitionState;

pub(crate) const STOP: &str = "kafka-server-stop.sh";
pub(crate) const START: &str = "kafka-server-start.sh -daemon config/server.properties";

impl Planner {
    pub(crate) fn tool(&self, tool: &str, options: &str) -> String {
        let server = self.layout.bootstrap_server.as_deref().unwrap_or("localhost:9092");
        // kafka-cluster wants its subcommand before all options.
        let tool = tool.split_once(' ').map_or(format!("{tool}.sh"), |(tool, action)| format!("{tool}.sh {action}"));
        format!("kafka-{tool} --bootstrap-server {server} {options}")
    }

    /// Unlike a topic's name, a group's may contain any character.
    pub(crate) fn group_tool(&self, group: &str, options: &str) -> String {
        let is_plain = group.chars().all(paste::is_name_character);
        let word = if is_plain { group.into() } else { format!("'{}'", group.replace('\'', r"'\''")) };
        self.tool("consumer-groups", &format!("--group {word} {options}"))
    }

    pub(crate) fn describe(&self, filter: &str) -> String {
        self.tool("topics", &format!("--describe --{filter}-partitions"))
    }

    pub(crate) fn alter_topic(&self, topic: &str, setting: &str) -> String {
        self.tool("configs", &format!("--alter --entity-type topics --entity-name {topic} --add-config {setting}"))
    }

    pub(crate) fn elect_unclean(&self, partitions: &[&PartitionState]) -> String {
        let elect = |PartitionState { topic, number, .. }: &&PartitionState| {
            self.tool("leader-election", &format!("--election-type unclean --topic {topic} --partition {number}"))
        };
        Vec::from_iter(partitions.iter().map(elect)).join("\n")
    }

    /// Writes the moves to a file, and runs `--execute`, `--verify` or `--cancel` on it.
    pub(crate) fn reassign(&self, moves: &[(&PartitionState, Vec<i32>)], action: &str) -> String {
        let entries = moves.iter().map(|(PartitionState { topic, number, .. }, replicas)| {
            format!(r#"{{"topic":"{topic}","partition":{number},"replicas":[{}]}}"#, commas(replicas))
        });
        let run = self.tool("reassign-partitions", &format!("--reassignment-json-file highwater-plan.json --{action}"));
        format!("echo '{{\"version\":1,\"partitions\":[{}]}}' > highwater-plan.json\n{run}", commas(entries))
    }
}
