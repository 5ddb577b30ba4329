//! A JVM that runs Kafka's own clients and tools for the lab (the runner of stories on a real Kafka). Its sources are
//! in `java/`, and are compiled on first use.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::PathBuf;
use std::process::Stdio;

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};

use crate::error::{Context, LabError, LabResult};
use crate::kafka::{JVM, Kafka, acquire_lock};
use crate::librdkafka;

const SOURCES: [(&str, &str); 6] = [
    ("Application.java", include_str!("../java/Application.java")),
    ("ConsumerApplication.java", include_str!("../java/ConsumerApplication.java")),
    ("Host.java", include_str!("../java/Host.java")),
    ("Internals.java", include_str!("../java/Internals.java")),
    ("ProducerApplication.java", include_str!("../java/ProducerApplication.java")),
    ("Tools.java", include_str!("../java/Tools.java")),
];

/// A producer or consumer of the story that runs on a real client: Java's, or librdkafka.
#[derive(Debug, Default)]
pub struct JavaClient {
    /// `producer` or `consumer`.
    pub kind: &'static str,
    /// Its index among the story's Java clients, in order of creation. A consumer uses it to choose its member id.
    pub rank: usize,
    pub config: BTreeMap<String, String>,
    /// The story crashes it at some point, so it runs in `own_host`, a JVM of its own.
    pub will_crash: bool,
    /// It is a librdkafka producer, so `own_host` is a Python process.
    pub is_librdkafka: bool,
    /// The calls that its application makes each time it starts.
    pub start_calls: Vec<Value>,
    pub is_running: bool,
    pub is_polling: bool,
    pub own_host: Option<JavaHost>,
    /// The record counts (`sent`, `received` and so on) when the client last ended. A restarted client adds to them.
    pub earlier_counts: BTreeMap<&'static str, i64>,
}

/// A running JVM, which takes requests and gives replies as lines of JSON. Dropping it kills the JVM with SIGKILL.
#[derive(Debug)]
pub struct JavaHost {
    _process: Child,
    requests: ChildStdin,
    replies: BufReader<ChildStdout>,
}

impl JavaHost {
    pub async fn start(kafka: &Kafka) -> LabResult<JavaHost> {
        let kafka = &kafka.of_tools();
        let classes = compile_host(kafka).await?;
        let mut java = Command::new(&kafka.java);
        // The brokers' class archive (AppCDS) fits any class path that begins with theirs. JVM logging is off, because
        // its warnings would get mixed with the replies.
        java.args(JVM).arg(format!("-XX:SharedArchiveFile={}", kafka.archive("broker").display()));
        java.args(["-Xlog:disable", &kafka.tool_logging(), "-cp"]);
        java.arg(format!("{}:{}", kafka.class_path(), classes.display())).arg("Host");
        JavaHost::spawn(java, "java")
    }

    /// Starts a process that runs one librdkafka producer, and takes the same requests as the JVM.
    pub async fn start_librdkafka(kafka: &Kafka) -> LabResult<JavaHost> {
        JavaHost::spawn(librdkafka::host_command(kafka).await?, "python3")
    }

    fn spawn(mut command: Command, program: &str) -> LabResult<JavaHost> {
        let mut process =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true).spawn().context(program)?;
        let requests = process.stdin.take().expect("it is piped");
        let replies = BufReader::new(process.stdout.take().expect("it is piped"));
        Ok(JavaHost { _process: process, requests, replies })
    }

    pub async fn ask(&mut self, request: &Value) -> LabResult<Value> {
        const ENDED: &str = "the process of clients and tools has ended";
        self.requests.write_all(format!("{request}\n").as_bytes()).await.context(ENDED)?;
        let mut line = String::new();
        self.replies.read_line(&mut line).await.context(ENDED)?;
        let reply: Value = serde_json::from_str(&line).context(ENDED)?;
        match reply["failure"].as_str() {
            Some(failure) => Err(LabError(failure.into())),
            None => Ok(reply),
        }
    }

    /// Runs a tool's main class. Returns its standard output and error together, and its exit status.
    pub async fn tool(&mut self, class: &str, arguments: &[String]) -> LabResult<(String, i32)> {
        let reply = self.ask(&json!({"do": "tool", "class": class, "arguments": arguments})).await?;
        Ok((reply["output"].as_str().unwrap_or_default().into(), reply["exit"].as_i64().unwrap_or(-1) as i32))
    }
}

/// Compiles the sources unless they are cached, and returns the folder of the classes. Its name has a hash of the sources.
async fn compile_host(kafka: &Kafka) -> LabResult<PathBuf> {
    let mut hasher = DefaultHasher::new();
    SOURCES.hash(&mut hasher);
    let folder = kafka.cache.join(format!("host-{:016x}", hasher.finish()));
    let lock = File::create(kafka.cache.join("lock")).context("the lock of the cache")?;
    acquire_lock(&lock).await?;
    if folder.exists() {
        return Ok(folder);
    }
    let temporary = folder.with_extension("new");
    fs::create_dir_all(&temporary).context(temporary.display())?;
    let mut javac = Command::new(&kafka.java);
    javac.args(JVM).args(["-cp", &kafka.class_path(), "com.sun.tools.javac.Main"]);
    javac.args(["--release", "25", "-proc:none", "-Xlint:all,-path,-classfile"]);
    for (name, text) in SOURCES {
        fs::write(temporary.join(name), text).context(name)?;
        javac.arg(temporary.join(name));
    }
    let output = javac.stdin(Stdio::null()).kill_on_drop(true).output().await.context("java")?;
    if !output.status.success() {
        // The likely cause is a Java runtime without a compiler. Only stories that use this Java host need one.
        return Err(LabError(format!(
            "Stories with a quorum, groups, transactions, throttles, a steady writer or Kafka's commands need a JDK (Debian: apt install \
             openjdk-25-jdk-headless). Compiling the lab's clients failed:\n{}",
            String::from_utf8_lossy(&output.stderr)
        )));
    }
    fs::rename(&temporary, &folder).context(folder.display())?;
    Ok(folder)
}
