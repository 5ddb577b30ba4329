//! Runs Kafka's own tools with the command line that the playground's console shows, and captures their output and exit
//! status.
//!
//! Stack frames are dropped from the output, and the cluster's temporary folder is written as `/lab`.

use std::process::Stdio;

use lab::act::Tool;
use lab::tool::{Invocation, topic_gaining_partitions};
use replication::base::id::BrokerId;
use replication::message::Request;
use scenario::printed::admin;
use serde_json::{Value, json};

use super::Cluster;
use crate::error::{Context, LabError, LabResult};

/// The Java main class behind one of Kafka's scripts.
fn class(script: &str) -> Option<&'static str> {
    Some(match script {
        "kafka-topics.sh" => "org.apache.kafka.tools.TopicCommand",
        "kafka-get-offsets.sh" => "org.apache.kafka.tools.GetOffsetShell",
        "kafka-reassign-partitions.sh" => "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
        "kafka-leader-election.sh" => "org.apache.kafka.tools.LeaderElectionCommand",
        "kafka-configs.sh" => "kafka.admin.ConfigCommand",
        "kafka-cluster.sh" => "org.apache.kafka.tools.ClusterTool",
        "kafka-metadata-quorum.sh" => "org.apache.kafka.tools.MetadataQuorumCommand",
        "kafka-consumer-groups.sh" => "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
        "kafka-transactions.sh" => "org.apache.kafka.tools.TransactionsCommand",
        "kafka-storage.sh" => "kafka.tools.StorageTool",
        _ => return None,
    })
}

impl Cluster {
    /// Runs a tool, and waits for any partitions that it creates.
    pub async fn run_tool(&mut self, tool: &Tool) -> LabResult<Value> {
        let unknown = || LabError(format!("no tool of Kafka does {tool:?}"));
        let invocation = tool.invocation(self.partitions.iter()).ok_or_else(unknown)?;
        let command = self.command(&invocation).ok_or_else(unknown)?;
        if let Some((name, text)) = invocation.file() {
            std::fs::write(self.processes.folder.join(name), text).context(name)?;
        }
        let result = self.run_command(&command).await?;
        if let Invocation::Change { request, .. } = &invocation {
            self.learn_partitions(request).await?;
        }
        Ok(result)
    }

    /// Runs a command line as the console shows it, and returns what a recording (the file of a run on real Kafka)
    /// keeps of it.
    pub(crate) async fn run_command(&mut self, command: &str) -> LabResult<Value> {
        let (output, exit) = self.output_of(command).await?;
        let folder = self.processes.folder.display().to_string();
        let kept = output.lines().filter(|line| !is_stack_frame(line));
        let printed: Vec<String> = kept.map(|line| line.replace(&folder, "/lab")).collect();
        Ok(json!({"command": command, "printed": printed, "exit": exit}))
    }

    /// The command, as the console shows it.
    fn command(&mut self, invocation: &Invocation) -> Option<String> {
        let (request, additional) = match invocation {
            Invocation::Query(tool) => return tool.query_command(),
            Invocation::Reassignment { command, .. } => return Some(command.clone()),
            Invocation::Change { request, additional } => (request, *additional),
        };
        let log = self.metadata();
        let growing_topic = topic_gaining_partitions(request).unwrap_or_default();
        let of_topic = log.partitions.iter().filter(|((topic, _), _)| topic == growing_topic);
        let assigned: Vec<Vec<BrokerId>> =
            of_topic.map(|(_, partition)| partition.replicas.iter().copied().map(BrokerId).collect()).collect();
        let is_any_reassigning =
            log.partitions.values().any(|partition| !(partition.adding.is_empty() && partition.removing.is_empty()));
        admin::command(request, &assigned, is_any_reassigning && additional)
    }

    /// Adds the partitions that a request has created to `self.partitions`, and waits until their replicas exist.
    pub(crate) async fn learn_partitions(&mut self, request: &Request) -> LabResult<()> {
        let Some(topic) = topic_gaining_partitions(request) else {
            return Ok(());
        };
        let log = self.metadata();
        let of_topic = log.partitions.iter().filter(|((of, _), _)| of == topic);
        let assignment: Vec<Vec<i32>> = of_topic.map(|(_, partition)| partition.replicas.clone()).collect();
        for n in 0..assignment.len() {
            let name = format!("{topic}-{n}");
            if !self.partitions.contains(&name) {
                self.partitions.push(name);
            }
        }
        self.await_replicas(topic, &assignment).await
    }
}

fn is_stack_frame(line: &str) -> bool {
    let line = line.trim_start_matches('\t');
    line.starts_with("at ") || line.starts_with("... ")
}

impl Cluster {
    /// Runs a command line with the real paths and addresses filled in. Returns standard output and standard error
    /// together, and the exit status.
    pub(crate) async fn output_of(&mut self, command: &str) -> LabResult<(String, i32)> {
        let mut words = command.split(' ');
        let script = words.next().unwrap_or_default();
        let class = class(script).ok_or_else(|| LabError(format!("{script} is not a tool that the lab can run")))?;
        let mut arguments = Vec::new();
        let mut has_server = false;
        for word in words {
            // After `--bootstrap-server`, a word such as `b2` stands for that broker's address.
            let broker_id = word.strip_prefix('b').and_then(|id| id.parse::<i32>().ok());
            arguments.push(match (word, broker_id) {
                ("plan.json" | "topics.json" | "partitions.json" | "controller.properties", _) => {
                    self.processes.folder.join(word).display().to_string()
                }
                (_, Some(broker)) if has_server => format!("127.0.0.1:{}", self.processes.client_port(broker)),
                _ => word.to_string(),
            });
            has_server |= word == "--bootstrap-server";
        }
        if !has_server && script != "kafka-storage.sh" {
            // These two take the address before their subcommand.
            let comes_first = ["kafka-metadata-quorum.sh", "kafka-transactions.sh"].contains(&script);
            let at = if comes_first { 0 } else { arguments.len() };
            arguments.splice(at..at, ["--bootstrap-server".into(), format!("127.0.0.1:{}", self.any_port()?)]);
        }
        if let Some(host) = &mut self.java_host {
            return host.tool(class, &arguments).await;
        }
        let java = self.processes.kafka.command();
        // A shell joins the two outputs, so that their lines keep their order.
        let mut tool = tokio::process::Command::new("sh");
        tool.args(["-c", "exec \"$@\" 2>&1", "sh"])
            .args(java.iter().filter(|word| !word.starts_with("-Dlog4j2")))
            .arg(self.processes.kafka.tool_logging())
            .arg(class)
            .args(arguments)
            .stdin(Stdio::null())
            .stderr(Stdio::null())
            .kill_on_drop(true);
        let output = tool.output().await.context(class)?;
        let status = output.status.code().unwrap_or(-1);
        Ok((String::from_utf8_lossy(&output.stdout).into_owned(), status))
    }
}
