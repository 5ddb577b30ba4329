//! A test's sandbox: fake Java and Maven, a cache and a temporary folder. The lab (the runner of stories on a real
//! Kafka) runs there with an otherwise empty
//! environment.

use std::fs;
use std::io::Read;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use real_kafka::kafka::VERSION;

/// A fake Java: prints a version, formats like StorageTool, and as a node records its pid and sleeps or exits.
const JAVA: &str = r#"#!/bin/sh
case "$*" in
-version) echo "openjdk version \"${FAKE_VERSION:-25.0.1}\" 2026-01-01" >&2 ;;
*StorageTool*)
  for properties in "$@"; do :; done
  data=$(sed -n 's/^log.dirs=//p' "$properties")
  mkdir -p "$data" && echo records > "$data/bootstrap.checkpoint" ;;
*)
  echo $$ > "$FAKE_NODES/$$"
  if [ -n "$FAKE_DEATH" ]; then echo "$FAKE_DEATH"; exit 1; fi
  exec sleep 600 ;;
esac
"#;

/// A fake Maven: writes all jars, or only one if `FAKE_DOWNLOAD` tells it to fail.
const MAVEN: &str = r#"#!/bin/sh
echo run >> "$FAKE_NODES/../maven"
for word in "$@"; do case "$word" in -DoutputDirectory=*) libs=${word#-DoutputDirectory=} ;; esac; done
mkdir -p "$libs" && echo jar > "$libs/first.jar"
case "$FAKE_DOWNLOAD" in
breaks) echo "the connection was lost"; exit 1 ;;
hangs)
  echo $$ > "$FAKE_NODES/$$"
  exec sleep 600 ;;
empty) exit 0 ;;
esac
echo jar > "$libs/kafka_2.13-KAFKA.jar"
"#;

/// How long anything is waited for. The machine may be busy.
const WAIT_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Debug)]
pub struct Sandbox {
    pub folder: PathBuf,
}

impl Sandbox {
    /// With Java, Maven and a full cache.
    pub fn new() -> Sandbox {
        let sandbox = Sandbox::bare();
        sandbox.install("java", JAVA);
        sandbox.install("mvn", &MAVEN.replace("KAFKA", VERSION));
        let libs = sandbox.cache().join("libs");
        fs::create_dir_all(&libs).expect("a folder for jars");
        for name in [&format!("libs/kafka_2.13-{VERSION}.jar"), "libs.complete", "controller.jsa", "broker.jsa"] {
            fs::write(sandbox.cache().join(name), "").expect("a file in the cache");
        }
        sandbox
    }

    /// With only basic shell tools on the path.
    pub fn bare() -> Sandbox {
        static SANDBOXES: AtomicU32 = AtomicU32::new(0);
        let number = SANDBOXES.fetch_add(1, Ordering::Relaxed);
        let folder = std::env::temp_dir().join(format!("highwater-test-{}-{number}", std::process::id()));
        for sub in ["bin", "cache", "tmp", "nodes"] {
            fs::create_dir_all(folder.join(sub)).expect("a folder of the test");
        }
        let sandbox = Sandbox { folder };
        for tool in ["sh", "sleep", "sed", "mkdir", "rm", "cat"] {
            let found = ["/bin", "/usr/bin"].map(|folder| Path::new(folder).join(tool));
            let found = found.iter().find(|path| path.exists()).expect("a shell's tool");
            std::os::unix::fs::symlink(found, sandbox.folder.join("bin").join(tool)).expect("a link to a tool");
        }
        sandbox
    }

    /// Puts a script on the sandbox's `PATH` under this name.
    pub fn install(&self, name: &str, script: &str) {
        let path = self.folder.join("bin").join(name);
        fs::write(&path, script).expect("a script");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).expect("a script that can be run");
    }

    pub fn remove(&self, name: &str) {
        fs::remove_file(self.folder.join("bin").join(name)).expect("a script to remove");
    }

    pub fn cache(&self) -> PathBuf {
        self.folder.join(format!("cache/highwater/kafka-{VERSION}"))
    }

    pub fn empty_cache(&self) {
        fs::remove_dir_all(self.cache()).expect("the cache to empty");
    }

    /// Runs the ignored test `child_process` in a new process. `action` selects what it does (see `main.rs`).
    pub fn spawn(&self, action: &str, environment: &[(&str, &str)]) -> LabProcess {
        let child = Command::new(std::env::current_exe().expect("this test"))
            .args(["--exact", "processes::child_process", "--ignored", "--nocapture", "--test-threads=1"])
            .env_clear()
            .env("ACTION", action)
            .env("PATH", self.folder.join("bin"))
            .env("TMPDIR", self.folder.join("tmp"))
            .env("XDG_CACHE_HOME", self.folder.join("cache"))
            .env("FAKE_NODES", self.folder.join("nodes"))
            .envs(environment.iter().copied())
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("a process");
        LabProcess { child }
    }

    /// Like `spawn`, but waits for the process to exit and returns its output.
    pub fn run(&self, action: &str, environment: &[(&str, &str)]) -> String {
        self.spawn(action, environment).end()
    }

    /// The pid of every fake node that was ever started.
    pub fn nodes(&self) -> Vec<Pid> {
        let entries = fs::read_dir(self.folder.join("nodes")).expect("the folder of nodes");
        let names = entries.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok());
        names.map(Pid::from_raw).collect()
    }

    /// Waits until `count` nodes have been started.
    pub fn wait_for_nodes(&self, count: usize) {
        wait(&format!("{count} nodes"), || self.nodes().len() >= count);
    }

    /// Whether every node has exited and the lab's temporary folders are gone.
    pub fn is_clean(&self) -> bool {
        let alive = |pid: &Pid| kill(*pid, None::<Signal>).is_ok();
        !self.nodes().iter().any(alive) && self.folders().is_empty()
    }

    /// The names of the temporary folders that labs have created and not removed.
    pub fn folders(&self) -> Vec<String> {
        let entries = fs::read_dir(self.folder.join("tmp")).expect("the folder of temporary files");
        let names = entries.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
        names.filter(|name| name.starts_with("highwater-lab-")).collect()
    }
}

impl Drop for Sandbox {
    fn drop(&mut self) {
        for node in self.nodes() {
            let _ = kill(node, Signal::SIGKILL);
        }
        let _ = fs::remove_dir_all(&self.folder);
    }
}

#[derive(Debug)]
pub struct LabProcess {
    child: Child,
}

impl LabProcess {
    pub fn signal(&self, signal: Signal) {
        kill(Pid::from_raw(self.child.id() as i32), signal).expect("a process to signal");
    }

    /// Waits for the process to exit, and returns its output.
    pub fn end(mut self) -> String {
        let child = &mut self.child;
        wait("the end of a lab", || child.try_wait().expect("a child").is_some());
        let mut output = String::new();
        for stream in [
            self.child.stdout.take().map(|stream| Box::new(stream) as Box<dyn Read>),
            self.child.stderr.take().map(|stream| Box::new(stream) as Box<dyn Read>),
        ]
        .into_iter()
        .flatten()
        {
            let mut bytes = Vec::new();
            let mut stream = stream;
            stream.read_to_end(&mut bytes).expect("readable output");
            output.push_str(&String::from_utf8_lossy(&bytes));
        }
        output
    }
}

impl Drop for LabProcess {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

pub fn wait(what: &str, mut condition: impl FnMut() -> bool) {
    let begin = Instant::now();
    while !condition() {
        assert!(begin.elapsed() < WAIT_TIMEOUT, "timed out waiting for {what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}
