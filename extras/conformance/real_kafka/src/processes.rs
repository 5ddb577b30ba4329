//! The processes of one cluster: a folder, a block of ports, and a JVM for each node.
//!
//! Ports come in blocks of a hundred below the ephemeral range. A lab (a run of stories on a real Kafka) reserves a
//! block by binding its first port, so two labs never collide. A watchdog shell reads a pipe from the lab: however the
//! lab dies, the pipe closes, and the shell kills the nodes and removes the folder.
//!
//! A `node` is the lab's number for a broker (below 100) or a controller (from `FIRST_CONTROLLER`, 100). Usually each has
//! its own JVM. With combined nodes, controller 100 runs in the JVM of broker 1, controller 101 in that of broker 2, and so
//! on. `spec.process(node)` is the `node.id` of the JVM that a node runs in, and names its folder. `spec.raft_node(id)` goes
//! the other way: the controller in that JVM, or the id itself if there is none.

mod directories;

use std::collections::BTreeMap;
use std::fs;
use std::net::TcpListener;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use lab::act::FIRST_CONTROLLER;
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use replication::base::cause::Halt;
use replication::base::version::{KafkaVersion, VERSION_SETTING};
use tokio::time::sleep;

use crate::error::{Context, LabError, LabResult};
use crate::kafka::{CLUSTER_ID, Kafka};
use crate::spec::{ClusterSpec, ELR_VERSION, FEATURES};
use crate::tmpfs;

const FIRST_PORT: u16 = 20_000;
const PORTS_PER_BLOCK: u16 = 100;
const BLOCK_COUNT: u16 = 120;
// Where the three ranges of ports begin within a block. Inner ports are those behind the proxy.
const CLIENT_PORTS_START: u16 = 10;
const INNER_PORTS_START: u16 = 30;
const PROXY_PORTS_START: u16 = 60;
/// A broker logs this once each time it starts. Source: KafkaRaftServer.startup.
const START_MESSAGE: &str = "Kafka Server started";
/// Source: LogManager.handleLogDirFailure, ReplicaManager.handleLogDirFailure, MetaPropertiesEnsemble.verify.
const FATAL_DISK_MESSAGES: [&str; 2] = ["Shutdown broker because", "Encountered I/O error in metadata log directory"];
/// Source: LogManager.loadLog, KafkaRaftServer.initializeLogDirs.
const FAILED_START_MESSAGES: [(&str, Halt); 2] = [
    ("Duplicate log directories", Halt::DuplicateLogs),
    ("Found unexpected metadata location", Halt::MisplacedMetadataLog),
];
/// The time allowed for a controlled shutdown.
const STOP_TIMEOUT: Duration = Duration::from_secs(60);

/// A block of ports, reserved for as long as the first one is bound.
#[derive(Debug)]
struct Ports {
    first: u16,
    _held: TcpListener,
}

impl Ports {
    fn claim() -> LabResult<Ports> {
        for block in 0..BLOCK_COUNT {
            let first = FIRST_PORT + block * PORTS_PER_BLOCK;
            let Ok(held) = TcpListener::bind(("127.0.0.1", first)) else {
                continue;
            };
            let is_free = |port: u16| TcpListener::bind(("127.0.0.1", port)).is_ok();
            if (first + 1..first + PORTS_PER_BLOCK).all(is_free) {
                return Ok(Ports { first, _held: held });
            }
        }
        Err(LabError("no block of a hundred free ports on 127.0.0.1".into()))
    }
}

#[derive(Debug)]
struct Process {
    child: Child,
    paused: bool,
}

#[derive(Debug)]
pub struct Processes {
    pub(crate) kafka: Kafka,
    pub spec: ClusterSpec,
    pub folder: PathBuf,
    ports: Ports,
    /// The JVMs that were started, by their `node.id`.
    running: BTreeMap<i32, Process>,
    watchdog: Option<Child>,
}

impl Processes {
    /// Writes the files of every node, without starting any.
    pub fn prepare(kafka: &Kafka, spec: ClusterSpec) -> LabResult<Processes> {
        static CLUSTERS_PREPARED: AtomicU32 = AtomicU32::new(0);
        let number = CLUSTERS_PREPARED.fetch_add(1, Ordering::Relaxed);
        let folder = std::env::temp_dir().join(format!("highwater-lab-{}-{number}", std::process::id()));
        let ports = Ports::claim()?;
        fs::create_dir(&folder).context(folder.display())?;
        let mut processes =
            Processes { kafka: kafka.clone(), spec, ports, running: BTreeMap::new(), watchdog: None, folder };
        processes.watchdog = Some(start_watchdog(&processes.folder)?);
        for broker in &processes.spec.on_tmpfs {
            processes.mount_points(*broker, None).iter().try_for_each(|folder| tmpfs::mount(folder))?;
        }
        for node in processes.nodes() {
            processes.format(node)?;
        }
        Ok(processes)
    }

    pub fn nodes(&self) -> Vec<i32> {
        self.spec.controllers.iter().chain(&self.spec.brokers).copied().collect()
    }

    /// Where clients reach a broker: never through the proxy.
    pub fn client_port(&self, broker: i32) -> u16 {
        self.ports.first + CLIENT_PORTS_START + broker as u16
    }

    /// The port on which a node listens behind the proxy.
    pub fn inner_port(&self, node: i32) -> u16 {
        self.ports.first + INNER_PORTS_START + port_offset(node)
    }

    /// The node's advertised port, which is the proxy's.
    pub fn proxy_port(&self, node: i32) -> u16 {
        self.ports.first + PROXY_PORTS_START + port_offset(node)
    }

    pub fn node_folder(&self, node: i32) -> PathBuf {
        self.folder.join(format!("n{}", self.spec.process(node)))
    }

    /// Whether a broker is down, and the output of its last run shows that a full or broken disk has ended it.
    pub fn has_halted_on_disk_failure(&mut self, broker: i32) -> bool {
        if self.state(broker) != "down" {
            return false;
        }
        let log = fs::read_to_string(self.node_folder(broker).join("out.log")).unwrap_or_default();
        let last_run = log.rsplit(START_MESSAGE).next().unwrap_or_default();
        // With several directories, a broker can outlive a failed write.
        last_run.contains("No space left on device") && self.log_dirs(broker).len() == 1
            || FATAL_DISK_MESSAGES.iter().any(|message| last_run.contains(message))
    }

    /// Why a broker has exited during its start, by the engine's name for that cause.
    pub fn cause_of_failed_start(&self, broker: i32) -> Option<Halt> {
        let log = fs::read_to_string(self.node_folder(broker).join("out.log")).unwrap_or_default();
        let found = FAILED_START_MESSAGES.iter().filter_map(|(message, cause)| Some((log.rfind(message)?, *cause)));
        let last_start = log.rfind(START_MESSAGE);
        found.filter(|(at, _)| Some(*at) > last_start).max_by_key(|(at, _)| *at).map(|(_, cause)| cause)
    }

    /// Formats a node's directories, and writes its properties.
    pub(crate) fn format(&mut self, node: i32) -> LabResult<()> {
        let node = self.spec.process(node);
        self.folders(node).iter().try_for_each(|folder| self.format_directory(node, folder))?;
        self.write_properties(node)
    }

    /// Changes the properties of a broker that is down.
    pub(crate) fn configure(&mut self, broker: i32, set: &BTreeMap<String, String>) -> LabResult<()> {
        if self.state(broker) != "down" {
            return Err(LabError("a real process reads its static settings when it starts, so stop it first".into()));
        }
        self.spec.own_properties.entry(broker).or_default().extend(set.clone());
        self.write_properties(broker)
    }

    fn write_properties(&self, node: i32) -> LabResult<()> {
        let text: String = self.properties(node).iter().map(|(name, value)| format!("{name}={value}\n")).collect();
        fs::write(self.node_folder(node).join("server.properties"), text).context("server.properties")
    }

    /// Does what StorageTool would, without starting a JVM.
    fn format_directory(&self, node: i32, data: &Path) -> LabResult<()> {
        let node = self.spec.process(node);
        fs::create_dir_all(data).context(data.display())?;
        let meta = format!("version=1\ncluster.id={CLUSTER_ID}\nnode.id={node}\n");
        fs::write(data.join("meta.properties"), meta).context("meta.properties")?;
        let elr = self.kafka.is_kafka_4() && self.spec.properties.get(ELR_VERSION).is_none_or(|level| level != "0");
        let file = data.join(self.kafka.bootstrap_file());
        // From 4.4 on the records are a snapshot of the metadata log, which only a controller begins with.
        if let Some(log) = file.parent().filter(|folder| *folder != data) {
            if self.spec.raft_node(node) < FIRST_CONTROLLER || data != self.data(node) {
                return Ok(());
            }
            fs::create_dir_all(log).context(log.display())?;
        }
        let records = fs::read(self.kafka.bootstrap_checkpoint(elr)).context("bootstrap.checkpoint")?;
        fs::write(&file, records).context(file.display())
    }

    /// The `server.properties` of the JVM whose `node.id` is `node`.
    fn properties(&self, node: i32) -> BTreeMap<String, String> {
        let mut properties = self.spec.properties_of(node);
        properties.retain(|name, _| !FEATURES.contains(&name.as_str()) && name != VERSION_SETTING);
        let mut set = |name: &str, value: String| properties.insert(name.into(), value);
        let controller_list = |address: &dyn Fn(i32, u16) -> String| {
            let addresses =
                self.spec.controllers.iter().map(|id| address(self.spec.process(*id), self.proxy_port(*id)));
            Vec::from_iter(addresses).join(",")
        };
        set("node.id", node.to_string());
        match self.spec.has_dynamic_voters() {
            true => set("controller.quorum.bootstrap.servers", controller_list(&|_, port| format!("127.0.0.1:{port}"))),
            false => set("controller.quorum.voters", controller_list(&|id, port| format!("{id}@127.0.0.1:{port}"))),
        };
        set("controller.listener.names", "CONTROLLER".into());
        let protocols = "CLIENT:PLAINTEXT,REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT";
        set("listener.security.protocol.map", protocols.into());
        set(
            "log.dirs",
            Vec::from_iter(self.log_dirs(node).iter().map(|(_, folder)| folder.display().to_string())).join(","),
        );
        if self.spec.properties.contains_key("metadata.log.dir") {
            set("metadata.log.dir", self.data(node).display().to_string());
        }
        let mut roles = Vec::new();
        // Name, real port and advertised port.
        let mut listeners = Vec::new();
        // A combined node has both of the following roles.
        if let controller @ FIRST_CONTROLLER.. = self.spec.raft_node(node) {
            roles.push("controller");
            listeners.push(("CONTROLLER", self.inner_port(controller), self.proxy_port(controller)));
        }
        if node < FIRST_CONTROLLER {
            roles.push("broker");
            listeners.push(("CLIENT", self.client_port(node), self.client_port(node)));
            listeners.push(("REPLICATION", self.inner_port(node), self.proxy_port(node)));
            set("inter.broker.listener.name", "REPLICATION".into());
            if let Some(rack) = self.spec.racks.get(&node) {
                set("broker.rack", rack.clone());
            }
        }
        let address = |name: &str, port: u16| format!("{name}://127.0.0.1:{port}");
        let (real, advertised): (Vec<_>, Vec<_>) = listeners
            .into_iter()
            .map(|(name, real, advertised)| (address(name, real), address(name, advertised)))
            .unzip();
        set("process.roles", roles.join(","));
        set("listeners", real.join(","));
        // A controller of 3.6 must not advertise a listener. The others know it only by its address among the voters.
        if self.kafka.version > KafkaVersion::V3_6 || node < FIRST_CONTROLLER {
            set("advertised.listeners", advertised.join(","));
        }
        properties
    }

    pub fn start(&mut self, node: i32) -> LabResult<()> {
        let node = self.spec.process(node);
        let role = if node >= FIRST_CONTROLLER { "controller" } else { "broker" };
        let archive = self.kafka.archive(role);
        let archive = archive.exists().then(|| format!("-XX:SharedArchiveFile={}", archive.display()));
        self.start_with(node, archive)
    }

    /// Starts a node that leaves an archive of its classes when it ends.
    pub fn start_archiving(&mut self, node: i32, archive: &Path) -> LabResult<()> {
        self.start_with(node, Some(format!("-XX:ArchiveClassesAtExit={}", archive.display())))
    }

    fn start_with(&mut self, node: i32, option: Option<String>) -> LabResult<()> {
        let folder = self.node_folder(node);
        let out = fs::OpenOptions::new().create(true).append(true).open(folder.join("out.log")).context("out.log")?;
        let java = self.kafka.command();
        // The shell writes the pid file before it execs the JVM, so no node can run unknown to the watchdog.
        let child = Command::new("sh")
            .args(["-c", r#"echo $$ > pid && exec "$@""#, "sh", &java[0]])
            .args(option)
            .args(&java[1..])
            .arg("kafka.Kafka")
            .arg(folder.join("server.properties"))
            .current_dir(&folder)
            .stdin(Stdio::null())
            .stdout(out.try_clone().context("out.log")?)
            .stderr(out)
            .process_group(0)
            .spawn()
            .context("java")?;
        self.running.insert(node, Process { child, paused: false });
        Ok(())
    }

    /// `up`, `paused` or `down`.
    pub fn state(&mut self, node: i32) -> &'static str {
        let Some(process) = self.running.get_mut(&self.spec.process(node)) else {
            return "down";
        };
        match (process.child.try_wait(), process.paused) {
            (Ok(None), true) => "paused",
            (Ok(None), false) => "up",
            _ => {
                self.mark_as_exited(node);
                "down"
            }
        }
    }

    /// Those of `nodes` that are up and not paused.
    pub fn live(&mut self, nodes: &[i32]) -> Vec<i32> {
        nodes.iter().copied().filter(|node| self.state(*node) == "up").collect()
    }

    fn mark_as_exited(&mut self, node: i32) {
        let _ = fs::remove_file(self.node_folder(node).join("pid"));
        self.running.remove(&self.spec.process(node));
    }

    fn signal(&self, node: i32, signal: Signal) -> LabResult<()> {
        let process =
            self.running.get(&self.spec.process(node)).ok_or_else(|| LabError(format!("node {node} is down")))?;
        kill(Pid::from_raw(process.child.id() as i32), signal).context(format!("signal to node {node}"))
    }

    /// Kills the node's JVM with SIGKILL.
    pub fn crash(&mut self, node: i32) -> LabResult<()> {
        let process =
            self.running.get_mut(&self.spec.process(node)).ok_or_else(|| LabError(format!("node {node} is down")))?;
        process.child.kill().and_then(|()| process.child.wait()).context("kill")?;
        self.mark_as_exited(node);
        Ok(())
    }

    /// Sends SIGTERM, and waits for the controlled shutdown to end.
    pub async fn stop(&mut self, node: i32) -> LabResult<()> {
        self.signal(node, Signal::SIGTERM)?;
        let begin = Instant::now();
        while self.state(node) != "down" {
            if begin.elapsed() > STOP_TIMEOUT {
                return Err(LabError(format!("node {node} does not stop{}", self.log_tail(node))));
            }
            sleep(Duration::from_millis(20)).await;
        }
        Ok(())
    }

    pub fn pause(&mut self, node: i32, paused: bool) -> LabResult<()> {
        self.signal(node, if paused { Signal::SIGSTOP } else { Signal::SIGCONT })?;
        if let Some(process) = self.running.get_mut(&self.spec.process(node)) {
            process.paused = paused;
        }
        Ok(())
    }

    /// The last lines of a node's output, to append to an error message.
    pub fn log_tail(&self, node: i32) -> String {
        let text = fs::read_to_string(self.node_folder(node).join("out.log")).unwrap_or_default();
        let lines: Vec<&str> = text.lines().collect();
        let end = lines[lines.len().saturating_sub(15)..].join("\n  ");
        format!("; the log of node {node} ends with:\n  {end}")
    }
}

impl Drop for Processes {
    fn drop(&mut self) {
        for process in self.running.values_mut() {
            let _ = process.child.kill();
            let _ = process.child.wait();
        }
        for node in self.nodes() {
            self.mark_as_exited(node);
        }
        // The watchdog unmounts and removes the folder.
        if let Some(mut watchdog) = self.watchdog.take() {
            drop(watchdog.stdin.take());
            let _ = watchdog.wait();
        } else {
            let _ = fs::remove_dir_all(&self.folder);
        }
    }
}

/// A node's offset within a range of ports: a broker's id, or from 20 for controllers.
fn port_offset(node: i32) -> u16 {
    match node >= FIRST_CONTROLLER {
        true => (node - FIRST_CONTROLLER) as u16 + 20,
        false => node as u16,
    }
}

/// Waits until the lab's end of the pipe closes; then kills the nodes whose pid files are left, unmounts
/// their tmpfs and removes the folder.
fn start_watchdog(folder: &Path) -> LabResult<Child> {
    let script = r#"while read -r line; do :; done
for pid in "$1"/n*/pid; do [ -f "$pid" ] && kill -9 "$(cat "$pid")" 2>/dev/null; done
for disk in "$1"/n*/"$2"*; do [ -d "$disk" ] && umount -l "$disk"; done
[ -n "$HIGHWATER_LAB_KEEP" ] || rm -rf "$1" || { sleep 1; rm -rf "$1"; }"#;
    Command::new("sh")
        .args(["-c", script, "sh"])
        .arg(folder)
        .arg(tmpfs::MOUNT_POINT)
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .process_group(0)
        .spawn()
        .context("sh")
}
