//! Handles Ctrl-C and other signals by dropping the running task, which stops its processes and removes its folder.

use tokio::signal::unix::{SignalKind, signal};

use crate::error::{Context, LabError, LabResult};

/// Runs a task until it finishes, or the process gets SIGINT, SIGTERM or SIGHUP.
pub async fn unless_interrupted<T>(task: impl Future<Output = LabResult<T>>) -> LabResult<T> {
    let listen = |kind| signal(kind).context("signals");
    let mut interrupt = listen(SignalKind::interrupt())?;
    let mut terminate = listen(SignalKind::terminate())?;
    let mut hang_up = listen(SignalKind::hangup())?;
    tokio::select! {
        done = task => done,
        _ = interrupt.recv() => interrupted("SIGINT"),
        _ = terminate.recv() => interrupted("SIGTERM"),
        _ = hang_up.recv() => interrupted("SIGHUP"),
    }
}

fn interrupted<T>(by: &str) -> LabResult<T> {
    Err(LabError(format!("interrupted by {by}; all nodes were stopped")))
}
