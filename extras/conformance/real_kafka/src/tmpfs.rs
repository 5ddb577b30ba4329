//! A file system of limited size for a broker, by which the lab runs a story's `capacity` command on a real Kafka.
//!
//! It is a tmpfs inside the lab's temporary folder. It is mounted before the broker starts and resized while it runs.
//! The watchdog in `processes` unmounts it, however the lab ends.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::error::{Context, LabError, LabResult};

/// How the name of a mount point in a node's folder begins.
pub const MOUNT_POINT: &str = "tmpfs";

pub fn mount(folder: &Path) -> LabResult<()> {
    fs::create_dir_all(folder).context(folder.display())?;
    run_mount(&["-t", "tmpfs", "-o", "mode=700"], folder).map_err(|cause| {
        LabError(format!(
            "capacity: the lab cannot mount a tmpfs on {} ({cause}). This needs Linux and the right to mount. Without \
             root, put `unshare --user --map-root-user --mount` before the command.",
            folder.display()
        ))
    })
}

/// Sets the size of a mounted tmpfs. `None` restores the default size of a tmpfs, half of the memory.
pub fn resize(folder: &Path, bytes: Option<u64>) -> LabResult<()> {
    // To the kernel, size 0 means no limit, so ask for at least one byte.
    let size = bytes.map_or("50%".into(), |bytes| bytes.max(1).to_string());
    run_mount(&["-o", &format!("remount,size={size}")], folder).map_err(|cause| {
        LabError(format!("cannot resize the broker's tmpfs ({cause}); it cannot be made smaller than what it holds"))
    })
}

/// Runs `mount`, always with a source name. Otherwise a remount repeats the current options, whose `uid` a user namespace rejects.
fn run_mount(arguments: &[&str], folder: &Path) -> Result<(), String> {
    let output = Command::new("mount").args(arguments).arg("highwater-lab").arg(folder).stdin(Stdio::null()).output();
    let output = output.map_err(|error| format!("mount: {error}"))?;
    match output.status.success() {
        true => Ok(()),
        false => Err(String::from_utf8_lossy(&output.stderr).lines().next().unwrap_or_default().into()),
    }
}
