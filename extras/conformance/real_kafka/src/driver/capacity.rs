//! Runs the story commands that limit or break a broker's disks. Also waits for what brokers do on their own:
//! halting on a full disk, and deleting records by retention.

use lab::act::Act;
use lab::recording::{RETENTION_CHECK_INTERVAL, WaitCondition};
use replication::base::id::BrokerId;
use simulation::act::DirectoryAct;

use super::{Driver, producing};
use crate::error::LabResult;

/// `await_retention` waits only if the story's check interval is at most this.
const LONGEST_CHECK_INTERVAL_MS: u32 = 5_000;

/// When a broker of 3.6 first checks retention. Source: LogManager.InitialTaskDelayMs.
const INITIAL_TASK_DELAY_MS: u32 = 30_000;
/// Enough for several checkpoints, the first of which reveals a broken disk.
const DISK_FAILURE_MS: u32 = 1_500;

impl Driver<'_> {
    pub(super) async fn act_on_directory(
        &mut self,
        brokers: &[BrokerId],
        path: &str,
        act: DirectoryAct,
    ) -> LabResult<()> {
        for &BrokerId(broker) in brokers {
            let dir = path.to_string();
            self.act(match act {
                DirectoryAct::Fail => Act::FailDisk { broker, dir },
                DirectoryAct::Repair => Act::RepairDisk { broker, dir },
                DirectoryAct::Replace => Act::ReplaceDisk { broker, dir },
                DirectoryAct::Resize(bytes) => Act::ResizeDisk { broker, dir, bytes },
            })
            .await?;
            match act {
                DirectoryAct::Fail => self.wait(WaitCondition::Time { for_ms: DISK_FAILURE_MS }).await?,
                DirectoryAct::Replace => _ = self.lost_disks.insert(broker),
                DirectoryAct::Repair | DirectoryAct::Resize(_) => {}
            }
        }
        Ok(())
    }

    pub(super) async fn set_capacity(&mut self, brokers: &[BrokerId], bytes: Option<u64>) -> LabResult<()> {
        for broker in brokers {
            self.act(Act::Capacity { broker: broker.0, bytes }).await?;
        }
        Ok(())
    }

    /// Waits until no more brokers halt on a full disk. A batch that halts its leader is retried on the next leader,
    /// and may halt that too.
    pub(super) async fn await_full_disk_halts(&mut self) -> LabResult<()> {
        // Only brokers `on_tmpfs` have a limited disk.
        while self.is_snapshot_stale && !self.cluster.processes.spec.on_tmpfs.is_empty() {
            if self.clients.have_work(self.cluster) {
                self.wait(WaitCondition::Rest).await?;
                producing::handle_responses_and_retry(self).await?;
            }
            self.wait(WaitCondition::Rest).await?;
            let down = self.brokers_awaiting_fencing();
            for &broker in &down {
                self.wait(WaitCondition::Fenced { broker }).await?;
            }
            // Stop if nothing changed: either no broker halted, or the waits for fencing timed out.
            if self.brokers_awaiting_fencing() == down {
                break;
            }
        }
        Ok(())
    }

    /// The interval of the retention check, in a story with retention settings.
    pub(super) fn retention_check_ms(&self) -> Option<u32> {
        self.cluster.processes.spec.properties.get(RETENTION_CHECK_INTERVAL)?.parse().ok()
    }

    /// Lets every broker check retention, so that a snapshot does not depend on when it is taken. A follower may need a
    /// second check, after it has learnt the high watermark.
    pub(super) async fn await_retention(&mut self) -> LabResult<()> {
        let Some(ms) = self.retention_check_ms().filter(|ms| *ms <= LONGEST_CHECK_INTERVAL_MS) else { return Ok(()) };
        let has_fixed_delay = !self.cluster.processes.kafka.version.has_setting("log.initial.task.delay.ms");
        let delay =
            if std::mem::take(&mut self.is_retention_starting) && has_fixed_delay { INITIAL_TASK_DELAY_MS } else { 0 };
        self.wait(WaitCondition::Time { for_ms: delay + 2 * ms }).await
    }
}
