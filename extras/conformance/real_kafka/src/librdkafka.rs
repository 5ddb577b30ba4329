//! Installs librdkafka, as part of the Python package `confluent-kafka`, beside Kafka's jars.

use std::fs::{self, File};
use std::process::Stdio;

use tokio::process::Command;

use crate::error::{Context, LabError, LabResult};
use crate::kafka::{Kafka, acquire_lock};

/// The version of `confluent-kafka`, which contains the librdkafka of the same minor version.
pub const VERSION: &str = "2.16.2";
const HOST: &str = include_str!("../python/host.py");

/// The command that runs `python/host.py`. Installs the package unless it is cached.
pub(crate) async fn host_command(kafka: &Kafka) -> LabResult<Command> {
    let folder = kafka.cache.with_file_name(format!("confluent-kafka-{VERSION}"));
    let lock = File::create(kafka.of_tools().cache.join("lock")).context("the lock of the cache")?;
    acquire_lock(&lock).await?;
    if !folder.exists() {
        eprintln!("fetching confluent-kafka {VERSION} into {} (once) …", folder.display());
        let temporary = folder.with_file_name("confluent-kafka.new");
        let _ = fs::remove_dir_all(&temporary);
        let mut pip = Command::new("python3");
        pip.args(["-m", "pip", "install", "--quiet", &format!("confluent-kafka=={VERSION}"), "--target"]);
        let advice = "a story with client=librdkafka needs Python 3.15 or newer, with pip";
        let output = pip.arg(&temporary).stdin(Stdio::null()).kill_on_drop(true).output().await.context(advice)?;
        if !output.status.success() {
            return Err(LabError(format!("{advice}:\n{}", String::from_utf8_lossy(&output.stderr))));
        }
        fs::rename(temporary, &folder).context(folder.display())?;
    }
    let mut python = Command::new("python3");
    python.args(["-c", HOST]).env("PYTHONPATH", folder);
    Ok(python)
}
