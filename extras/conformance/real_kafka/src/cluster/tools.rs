//! Runs Kafka's own tools, and captures their output and exit status.
//!
//! A command that a story has typed keeps its words. Only what stands for something here is replaced: an address, and
//! JSON in the place of a file's name. For any other line it is the command line that the playground's console shows.
//!
//! Stack frames are dropped from the output, and the cluster's temporary folder is written as `/lab`.

use std::process::Stdio;

use kafka_tools::TOOLS;
use lab::act::{FIRST_CONTROLLER, Tool};
use lab::tool::{Invocation, topic_gaining_partitions};
use replication::base::id::BrokerId;
use replication::message::Request;
use scenario::printed::admin;
use serde_json::{Value, json};

use super::Cluster;
use crate::error::{Context, LabError, LabResult};

/// The Java main class behind one of Kafka's tools, which is named without `.sh`.
pub(crate) fn class(program: &str) -> Option<&'static str> {
    Some(match program {
        "kafka-topics" => "org.apache.kafka.tools.TopicCommand",
        "kafka-get-offsets" => "org.apache.kafka.tools.GetOffsetShell",
        "kafka-reassign-partitions" => "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
        "kafka-leader-election" => "org.apache.kafka.tools.LeaderElectionCommand",
        "kafka-configs" => "kafka.admin.ConfigCommand",
        "kafka-cluster" => "org.apache.kafka.tools.ClusterTool",
        "kafka-metadata-quorum" => "org.apache.kafka.tools.MetadataQuorumCommand",
        "kafka-consumer-groups" => "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
        "kafka-transactions" => "org.apache.kafka.tools.TransactionsCommand",
        "kafka-delete-records" => "org.apache.kafka.tools.DeleteRecordsCommand",
        "kafka-log-dirs" => "org.apache.kafka.tools.LogDirsCommand",
        "kafka-storage" => "kafka.tools.StorageTool",
        _ => return None,
    })
}

impl Cluster {
    /// Runs a tool, and waits for any partitions that it creates.
    pub async fn run_tool(&mut self, tool: &Tool) -> LabResult<Value> {
        let unknown = || LabError(format!("no tool of Kafka does {tool:?}"));
        let invocation = tool.invocation(self.partitions.iter()).ok_or_else(unknown)?;
        if let Invocation::Typed(text) = &invocation {
            return self.run_typed(text).await;
        }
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
        Ok(self.result(command, &output, exit))
    }

    /// Runs a story line that is one of Kafka's commands.
    async fn run_typed(&mut self, text: &str) -> LabResult<Value> {
        let Some(Ok((tool, _))) = TOOLS.parse(text) else {
            return Err(LabError(format!("{text} is not one of Kafka's commands")));
        };
        let words = tool.args();
        let mut arguments = Vec::new();
        for (index, word) in words.iter().enumerate() {
            let (flag, value) = word.split_once('=').filter(|_| word.starts_with("--")).unwrap_or(("", word));
            let owner = if flag.is_empty() { words[..index].last().map_or("", String::as_str) } else { flag };
            let real = self.real_value(owner, value)?;
            arguments.push(if flag.is_empty() { real } else { format!("{flag}={real}") });
        }
        let (mut output, exit) = self.run_class(tool.program(), arguments.clone()).await?;
        // A tool may repeat its arguments in an error.
        for (real, typed) in arguments.iter().zip(words).filter(|(real, typed)| real != typed) {
            output = output.replace(real, typed);
        }
        Ok(self.result(text, &output, exit))
    }

    /// What the typed value of a flag stands for on this cluster.
    fn real_value(&mut self, flag: &str, value: &str) -> LabResult<String> {
        let port = match (flag, value.strip_prefix('b').and_then(|id| id.parse().ok())) {
            ("--bootstrap-server", Some(broker)) => self.processes.client_port(broker),
            ("--bootstrap-server", None) => self.any_port()?,
            ("--bootstrap-controller", _) => self.processes.proxy_port(FIRST_CONTROLLER),
            _ if flag.ends_with("json-file") || flag == "--command-config" => {
                // A story has no files: JSON stands in place of a name, and the settings of a client are not needed here.
                let (name, text) =
                    if flag == "--command-config" { ("client.properties", "") } else { ("typed.json", value) };
                let path = self.processes.folder.join(name);
                std::fs::write(&path, self.processes.plan_with_folders(text).as_deref().unwrap_or(text))
                    .context(name)?;
                return Ok(path.display().to_string());
            }
            _ => return Ok(value.into()),
        };
        Ok(format!("127.0.0.1:{port}"))
    }

    fn result(&self, command: &str, output: &str, exit: i32) -> Value {
        let folder = self.processes.folder.display().to_string();
        let output = self.processes.with_story_paths(output);
        let kept = output.lines().filter(|line| !is_stack_frame(line));
        let printed: Vec<String> = kept.map(|line| line.replace(&folder, "/lab")).collect();
        json!({"command": command, "printed": printed, "exit": exit})
    }

    /// The command, as the console shows it.
    fn command(&mut self, invocation: &Invocation) -> Option<String> {
        let (request, additional) = match invocation {
            Invocation::Query(tool) => return tool.query_command(),
            Invocation::Typed(command) | Invocation::Reassignment { command, .. } => return Some(command.clone()),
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
        self.run_class(script.trim_end_matches(".sh"), arguments).await
    }

    /// Runs the main class of a tool such as `kafka-topics`. A broker's address is added if the arguments have none.
    async fn run_class(&mut self, program: &str, mut arguments: Vec<String>) -> LabResult<(String, i32)> {
        let class = class(program).ok_or_else(|| LabError(format!("{program} is not a tool that the lab can run")))?;
        if !arguments.iter().any(|word| word.starts_with("--bootstrap-")) && program != "kafka-storage" {
            // These two take the address before their subcommand.
            let comes_first = ["kafka-metadata-quorum", "kafka-transactions"].contains(&program);
            let at = if comes_first { 0 } else { arguments.len() };
            arguments.splice(at..at, ["--bootstrap-server".into(), format!("127.0.0.1:{}", self.any_port()?)]);
        }
        if let Some(host) = &mut self.java_host {
            return host.tool(class, &arguments).await;
        }
        let java = self.processes.kafka.of_tools().command();
        // A shell joins the two outputs, so that their lines keep their order.
        let mut tool = tokio::process::Command::new("sh");
        tool.args(["-c", "exec \"$@\" 2>&1", "sh"])
            .args(java.iter().filter(|word| !word.starts_with("-Dlog4j2")))
            .arg(self.processes.kafka.of_tools().tool_logging())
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
