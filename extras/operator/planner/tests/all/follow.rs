//! Follows the planner's advice as an operator would, on the whole cluster in one run of the engine, with its real
//! quorum and with every invariant checked. The planner itself only runs one partition at a time.
//!
//! The run is driven by lines of a story.

use std::collections::BTreeMap;

use kafka_tools::TOOLS;
use planner::Planner;
use planner::advice::Action;
use planner::answer::{Answer, Step};
use replication::base::id::{BrokerId, ControllerId, NodeId};
use scenario::language::declared::Declarations;
use scenario::runner::Runner;
use scenario::story::Story;
use simulation::cluster::Cluster;
use simulation::queries::fetches_from;

/// The story line that runs the cluster until it has finished reacting.
const SETTLE: &str = "settle max=10min";

pub struct Operator {
    runner: Runner,
    /// What the story has declared so far, which the parser needs for further lines.
    declared: Declarations,
    /// The setup, and a line for everything that was played or run as a step since.
    pub story: String,
    /// False alarms: the advice said that a stop would interrupt a partition, but it went on taking writes.
    pub needless_warnings: Vec<String>,
}

/// One partition, as the engine has it.
#[derive(Clone, Debug)]
pub struct PartitionState {
    pub is_writable: bool,
    /// A follower in the ISR doesn't fetch, so the leader can't acknowledge a write with acks=all. That lasts for as long
    /// as no controller is active to shrink the ISR.
    pub is_stalled: bool,
    pub is_in_sync: bool,
    pub replicas: Vec<i32>,
    pub isr: Vec<i32>,
    /// The leader's records or, without a leader, the most that any disk has.
    pub records: i64,
}

impl Operator {
    pub fn new(setup: &str) -> Operator {
        let declared = Story::parse(setup, TOOLS).unwrap().declared;
        Operator {
            runner: crate::run(setup),
            declared,
            story: format!("{}\n", setup.trim_end()),
            needless_warnings: Vec::new(),
        }
    }

    pub fn play(&mut self, lines: &str) -> Result<(), String> {
        lines.lines().try_for_each(|text| {
            let line = scenario::language::line(1, text, &mut self.declared).unwrap().unwrap();
            self.story += &format!("{text}\n");
            self.runner.line(&line, false).map_err(|error| format!("{text}: {error}"))
        })
    }

    /// The standard output of one of Kafka's tools, which has to succeed.
    pub fn output_of(&mut self, command: &str) -> String {
        let output = self.runner.run_tool(command, &[]).unwrap();
        assert_eq!(output.status, 0, "{command}: {}", output.printed());
        output.stdout()
    }

    /// The simulated time since the story's start.
    pub fn seconds(&self) -> u64 {
        self.cluster().now.0 / 1_000_000
    }

    /// The bytes that a broker lacks, in all partitions.
    pub fn backlog(&self, broker: i32) -> u64 {
        self.cluster().partitions().into_iter().map(|id| self.cluster().backlog(BrokerId(broker), id)).sum()
    }

    fn cluster(&self) -> &Cluster {
        &self.runner.history.world().cluster
    }

    fn runs(&self, broker: BrokerId) -> bool {
        self.cluster().node(NodeId::Broker(broker)).is_some()
    }

    pub fn observe(&self) -> BTreeMap<String, PartitionState> {
        let cluster = self.cluster();
        let image = cluster.metadata().unwrap();
        let observed = image.partitions.iter().map(|(id, registration)| {
            let leader = registration.leader.filter(|leader| self.runs(*leader));
            let records = |broker: &BrokerId| cluster.log(*broker, *id).map_or(0, |log| log.log_end_offset().0);
            let fetches = |broker: &BrokerId| {
                cluster.node(NodeId::Broker(*broker)).is_some_and(|node| !fetches_from(node, *id).is_empty())
            };
            let partition = PartitionState {
                is_stalled: !cluster.controller_is_up()
                    && registration.isr.iter().any(|member| Some(*member) != leader && !fetches(member)),
                is_writable: leader.is_some()
                    && registration.isr.len() as i32 >= image.effective_min_insync_replicas(*id),
                is_in_sync: leader.is_some()
                    && registration.replicas.iter().all(|id| registration.isr.contains(id) && self.runs(*id)),
                replicas: registration.replicas.iter().map(|id| id.0).collect(),
                isr: registration.isr.iter().map(|id| id.0).collect(),
                records: leader.as_ref().map(records).or(registration.replicas.iter().map(records).max()).unwrap(),
            };
            (format!("{}-{}", image.topic_name(id.topic).unwrap(), id.partition), partition)
        });
        observed.collect()
    }

    /// Fails if a command is rejected, a wait does not end, or a step does harm that it has not announced.
    pub fn follow(&mut self, planner: &Planner, answer: &Answer) -> Result<(), String> {
        let names = Vec::from_iter(planner.layout().partitions().map(|(name, _)| name));
        for step in answer.single_steps() {
            // Cancelling is offered in place of the steps before it.
            let Some(action) = step.action.as_ref().filter(|action| !matches!(action, Action::CancelMoves(_))) else {
                continue;
            };
            let before = self.observe();
            self.perform(step, action, &names).map_err(|error| format!("{}: {error}", step.text))?;
            for (name, after) in self.observe() {
                if after.records < before[&name].records && !step.loses.contains(&name) {
                    return Err(format!("{}: {name} loses records", step.text));
                }
                let took_writes = before[&name].is_writable && !before[&name].is_stalled;
                if took_writes && !after.is_writable && !step.interrupts.contains(&name) {
                    return Err(format!("{}: {name} stops taking writes", step.text));
                }
                // Without a controller, the metadata that `observe` reads does not follow the stop.
                let is_stop = matches!(action, Action::Stop(_)) && self.cluster().controller_is_up();
                if is_stop && after.is_writable && step.interrupts.contains(&name) {
                    self.needless_warnings.push(format!("{}: {name} still takes writes", step.text));
                }
            }
            if !self.cluster().controller_is_up()
                && matches!(action, Action::Stop(_))
                && !step.text.contains("majority")
            {
                return Err(format!("{}: the majority is lost", step.text));
            }
        }
        Ok(())
    }

    fn perform(&mut self, step: &Step, action: &Action, names: &[String]) -> Result<(), String> {
        match action {
            Action::Start(id) | Action::Replace(id) => {
                let broker = NodeId::Broker(BrokerId(*id));
                let is_broker = self.cluster().slot(broker).is_some();
                let node = if is_broker { broker } else { NodeId::Controller(ControllerId(*id)) };
                if self.cluster().node(node).is_none() {
                    self.play(&format!("start {}{id}", if is_broker { 'b' } else { 'c' }))?;
                    if step.text.contains("Continue with the next step immediately") {
                        return self.play("run 10s");
                    }
                    self.play(&format!("{SETTLE}\nrun 1s"))?;
                    // A broker that nobody has fenced can't register again until its old session expires, and `settle`
                    // doesn't wait for that.
                    if is_broker && self.cluster().controller_is_up() {
                        self.play(&format!("run until b{id} state=running"))?;
                    }
                }
            }
            Action::Stop(ids) => {
                let is_broker = |id: i32| self.cluster().slot(NodeId::Broker(BrokerId(id))).is_some();
                let nodes = ids.iter().map(|id| format!(" {}{id}", if is_broker(*id) { 'b' } else { 'c' }));
                self.play(&format!("stop{}", String::from_iter(nodes)))?
            }
            Action::RepairLogDirectory(_) => {}
            Action::AwaitIsr { broker, partitions } => {
                for name in partitions.iter().map(|index| &names[*index]) {
                    self.catch_up(*broker, name)?;
                    if !self.observe()[name].isr.contains(broker) {
                        return Err(format!("it never joins the ISR of {name}"));
                    }
                }
                self.run_commands(step)?;
            }
            Action::AwaitMoves(moves) => {
                for planned in moves {
                    let name = &names[planned.partition];
                    let (topic, number) = name.rsplit_once('-').unwrap();
                    let id = self.cluster().partition_named(topic, number.parse().unwrap()).unwrap();
                    for broker in self.cluster().registration(id).unwrap().adding_replicas.clone() {
                        self.catch_up(broker.0, name)?;
                    }
                    if self.observe()[name].replicas != planned.target {
                        return Err(format!("the move of {name} never ends"));
                    }
                }
                self.run_commands(step)?;
            }
            _ => self.run_commands(step)?,
        }
        self.play(SETTLE)
    }

    /// Releases a replica that the story keeps from fetching, and lets it catch up.
    fn catch_up(&mut self, broker: i32, name: &str) -> Result<(), String> {
        let (topic, number) = name.rsplit_once('-').unwrap();
        let id = self.cluster().partition_named(topic, number.parse().unwrap()).unwrap();
        if self.cluster().is_held_back(BrokerId(broker), id) {
            self.play(&format!("release-replica b{broker} {name}\n{SETTLE}"))?;
        }
        Ok(())
    }

    /// Runs the step's commands as they are printed, through the checks of Kafka's tools.
    pub fn run_commands(&mut self, step: &Step) -> Result<(), String> {
        // The name and content of the file that the last `echo` has written.
        let mut files: Vec<(&str, &str)> = Vec::new();
        for line in step.command.iter().flat_map(|command| command.lines()) {
            if let Some((json, name)) = line.strip_prefix("echo '").and_then(|rest| rest.split_once("' > ")) {
                files = vec![(name, json)];
                continue;
            }
            let mut run = |command: &str| {
                // A story has no files, so its line has the JSON in place of the file's name.
                let inline = files.first().map(|(name, json)| command.replace(name, &format!("'{json}'")));
                self.story += &format!("{}\n", inline.as_deref().unwrap_or(command));
                self.runner.run_tool(command, &files).map_err(|error| format!("{line}: {error}"))
            };
            let (first, fallback) =
                line.split_once(" || ").map_or((line, None), |(first, second)| (first, Some(second)));
            let mut output = run(first)?;
            if let Some(fallback) = fallback.filter(|_| output.status != 0) {
                output = run(fallback)?;
            }
            let printed = output.stdout() + &output.stderr();
            if output.status != 0 || printed.contains("Error") || printed.contains("still in progress") {
                return Err(format!("{line}: {printed}{}", output.notes()));
            }
        }
        Ok(())
    }
}
