//! A broker's disks. The page draws each as a box around its replicas, filled as far as the disk is, or crossed out.

use serde::Serialize;
use view::board::BrokerView;
use view::why::Question;

use super::note::{BarPart, IMPORTANT, Look, Note, OUTCOME};
use crate::label::{bytes, verbatim};

const WARNING_PERCENT: u64 = 80;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DiskNotes {
    /// Its log directory. `None` if it is its broker's only one.
    pub path: Option<String>,
    /// Its name, with its use or its failure.
    pub label: Note,
    /// `None` if its size is not limited.
    pub fill: Option<BarPart>,
    pub has_failed: bool,
    /// How many replicas it holds. `None` if it holds all of its broker's.
    pub replicas: Option<u32>,
}

/// Empty for a single disk that works and has no limit.
pub(super) fn of_broker(broker: &BrokerView) -> Vec<DiskNotes> {
    let has_halted = broker.halted.is_some();
    let Some(dirs) = &broker.dirs else {
        let only = broker.disk.iter().map(|it| (it.used, Some(it.capacity)));
        return only.map(|usage| disk(broker, None, usage, has_halted.then_some("full"))).collect();
    };
    let disks = dirs.iter().map(|dir| {
        let failure = dir.offline.or(dir.is_broken.then_some("broken"));
        let path = (dirs.len() > 1).then_some(dir.path.as_str());
        DiskNotes { replicas: Some(dir.replicas), ..disk(broker, path, (dir.used, dir.capacity), failure) }
    });
    disks.collect()
}

/// `usage` is the bytes in use and the capacity. `failure` is `full` or `broken`.
fn disk(broker: &BrokerView, path: Option<&str>, usage: (u64, Option<u64>), failure: Option<&str>) -> DiskNotes {
    let (used, capacity) = usage;
    let name = path.map_or_else(|| label!("layers.disk"), verbatim);
    let is_filling = capacity.is_some_and(|it| used.saturating_mul(100) >= it.saturating_mul(WARNING_PERCENT));
    let label = match (failure, capacity) {
        (Some(why), _) => Note::failure(OUTCOME, label!("layers.diskFailed", name, why)),
        (None, Some(capacity)) => {
            let percent = used.saturating_mul(100) / capacity.max(1);
            let wording = label!("layers.diskUse", name, used = bytes(used), capacity = bytes(capacity), percent);
            Note::new(Look::Strong, IMPORTANT, wording)
        }
        (None, None) => Note::new(Look::Strong, IMPORTANT, name),
    };
    let look = if is_filling { Look::FaultBar } else { Look::AccentBar };
    DiskNotes {
        path: path.map(String::from),
        label: Note { question: Some(Question::Disk { broker: broker.id }), ..label },
        fill: capacity.map(|capacity| BarPart { amount: used.min(capacity), of: capacity.max(1), look }),
        has_failed: failure.is_some(),
        replicas: None,
    }
}
