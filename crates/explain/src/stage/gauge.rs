//! Bandwidth, disk space, throttles, log recovery and a follower's backlog are gauges: notes with a bar below them.

use replication::base::sort::sort_by_key;
use view::board::storage::LogDirView;
use view::board::{BacklogView, BandwidthView, BrokerView, Outlook, ProcessState, ReplicaView, ResourceView};
use view::why::Question;

use super::note::{BarPart, IMPORTANT, Look, Note, OUTCOME};
use super::replica::Replica;
use crate::label::{Wording, bytes, joined, whole_seconds};

const DISK_WARNING_PERCENT: u64 = 80;

/// `filled` of the bar's `whole` is amber in a warning, and otherwise blue.
fn gauge(wording: Wording, is_warning: bool, filled: u64, whole: u64) -> Note {
    let (look, bar_look) = if is_warning { (Look::Fault, Look::FaultBar) } else { (Look::Plain, Look::AccentBar) };
    let bar = vec![BarPart { amount: filled.min(whole), of: whole.max(1), look: bar_look }];
    Note { bar, ..Note::new(look, IMPORTANT, wording).part("gauge").on_new_line() }
}

/// A broker's card has room for this many directories. Failed ones come first, and then the fullest.
const LISTED_DIRECTORIES: usize = 3;

fn of_directories(broker: &BrokerView, dirs: &[LogDirView]) -> Vec<Note> {
    let has_failed = |dir: &LogDirView| dir.is_broken || dir.offline.is_some();
    let mut listed = Vec::from_iter(dirs);
    if dirs.len() > LISTED_DIRECTORIES {
        sort_by_key(&mut listed, |dir| (!has_failed(dir), u64::MAX - dir.used));
        listed.truncate(LISTED_DIRECTORIES - 1);
    }
    let question = (dirs.len() > 1).then_some(Question::Disk { broker: broker.id });
    let mut notes = Vec::from_iter(listed.iter().map(|dir| {
        let (path, whole) = (&dir.path, dir.capacity.unwrap_or(u64::MAX));
        let wording = match (dir.offline, dir.capacity) {
            (Some(why), _) => label!("layers.directoryOffline", path, why),
            _ if dir.is_broken => label!("layers.directoryBroken", path),
            (_, Some(capacity)) => {
                label!("layers.directoryUse", path, used = bytes(dir.used), capacity = bytes(capacity))
            }
            (_, None) => label!("layers.directory", path, count = dir.replicas),
        };
        let mut note =
            gauge(wording, has_failed(dir) || dir.used >= whole / 100 * DISK_WARNING_PERCENT, dir.used, whole);
        note.bar.retain(|_| dir.capacity.is_some());
        Note { question: question.clone(), ..note }
    }));
    if let count @ 1.. = dirs.len() - listed.len() {
        notes.push(Note { bar: Vec::new(), question, ..gauge(label!("layers.moreDirectories", count), false, 0, 1) });
    }
    notes
}

pub(super) fn of_broker(broker: &BrokerView, time: i64) -> Vec<Note> {
    let mut gauges = Vec::new();
    if let Some(recovery) = &broker.recovery {
        let micros = whole_seconds(recovery.ends_at - time);
        let wording = label!("layers.recovery", bytes = bytes(recovery.bytes_left), micros);
        gauges.push(gauge(wording, true, recovery.bytes.saturating_sub(recovery.bytes_left), recovery.bytes));
    }
    if let Some(dirs) = &broker.dirs {
        gauges.extend(of_directories(broker, dirs));
    } else if let Some(disk) = &broker.disk {
        let usage = label!("layers.usage", used = bytes(disk.used), capacity = bytes(disk.capacity));
        let has_halted = broker.halted.is_some();
        let wording = if has_halted { label!("layers.halted", usage) } else { label!("layers.disk", usage) };
        let is_warning =
            has_halted || disk.used.saturating_mul(100) >= disk.capacity.saturating_mul(DISK_WARNING_PERCENT);
        let question = Some(Question::Disk { broker: broker.id });
        gauges.push(Note { question, ..gauge(wording, is_warning, disk.used, disk.capacity) });
    }
    if broker.state == ProcessState::Down {
        return gauges;
    }
    if let Some(rate) = broker.throttle.iter().flat_map(|it| [it.leader, it.follower]).flatten().min() {
        let wording = label!("layers.throttle", rate = bytes(rate));
        gauges.push(Note::new(Look::Marker, IMPORTANT, wording).part("gauge").on_new_line());
    }
    if broker.recovery.is_none() {
        gauges.extend(broker.bandwidth.as_ref().and_then(bandwidth));
    }
    gauges
}

/// Shows the busiest of a broker's limited resources. The bar's second part is the share of replication.
fn bandwidth(all: &BandwidthView) -> Option<Note> {
    let used = |it: &ResourceView| u128::from(it.produce + it.consume + it.replication);
    let mut busiest: Option<(&str, &ResourceView)> = None;
    for (kind, resource) in [("networkOut", &all.network_out), ("networkIn", &all.network_in), ("disk", &all.disk)] {
        let Some(resource) = resource.as_ref().filter(|it| it.limit > 0) else { continue };
        if busiest.is_none_or(|(_, it)| used(resource) * u128::from(it.limit) > used(it) * u128::from(resource.limit)) {
            busiest = Some((kind, resource));
        }
    }
    let (kind, resource) = busiest?;
    let (limit, of_clients) = (resource.limit, resource.produce + resource.consume);
    let percent = |rate: u64| (rate.saturating_mul(100) + limit / 2) / limit;
    let (clients, replication) = (percent(of_clients), percent(resource.replication));
    let wording = if used(resource) > 0 {
        let name = label!("layers.resources", key = kind);
        label!("layers.inUse", name, limit = bytes(limit), clients, replication, used = clients + replication)
    } else {
        let name = label!("layers.resources", key = if kind == "disk" { kind } else { "both" });
        label!("layers.idle", name, limit = bytes(limit))
    };
    let mut note = gauge(wording, false, of_clients, limit);
    note.bar.push(BarPart { amount: resource.replication, of: limit, look: Look::InkBar });
    Some(note)
}

pub(super) fn backlog(Replica { board, partition, broker, view, .. }: Replica<'_>) -> Vec<Note> {
    let Some(backlog) = view.backlog.as_ref().filter(|_| broker.state != ProcessState::Down) else { return Vec::new() };
    let behind = label!("layers.behind", bytes = bytes(backlog.bytes));
    let mut note = Note { bar: Vec::new(), priority: OUTCOME, ..gauge(behind.clone(), true, 0, 1) };
    let outlook = match (backlog.outlook, backlog.ends_at) {
        (Outlook::NotCatchingUp, _) => Some(label!("layers.notCatchingUp")),
        (_, Some(ends_at)) => Some(label!("layers.timeLeft", micros = whole_seconds(ends_at - board.time))),
        (_, None) => None,
    };
    let mut notes = Vec::new();
    if let Some(outlook) = outlook {
        note.wordings.insert(0, joined(vec![behind, outlook], ", "));
        notes = rates(backlog);
    }
    notes.insert(0, note);
    let question = Question::Backlog { partition: partition.name.clone(), broker: broker.id };
    notes.into_iter().map(|note| Note { question: Some(question.clone()), ..note }).collect()
}

/// Two bars on one scale: how fast the leader's log grows, and how fast the follower copies it.
fn rates(backlog: &BacklogView) -> Vec<Note> {
    // A throttle limits a long average, so a few bursts can be faster. Their rate would seem to contradict it.
    let limit = backlog.bottleneck.filter(|it| backlog.throttled && it.kind.is_throttle()).map(|it| it.limit);
    let (copied, wording) = match limit.filter(|limit| backlog.rate > *limit) {
        Some(limit) => (limit, label!("layers.copiedInBursts", rate = bytes(limit))),
        None => (backlog.rate, label!("layers.copied", rate = bytes(backlog.rate))),
    };
    let (written, scale) = (backlog.write_rate, backlog.write_rate.max(copied));
    let mut written = gauge(label!("layers.written", rate = bytes(written)), false, written, scale);
    written.bar[0].look = Look::InkBar;
    let copied = gauge(wording, backlog.outlook == Outlook::NotCatchingUp, copied, scale);
    vec![Note { priority: OUTCOME, ..written }, Note { priority: OUTCOME, is_attached: true, ..copied }]
}

/// At the leader, if all its records have the same given size.
pub(super) fn record_size(view: &ReplicaView) -> Option<Note> {
    let size = view.records.first()?.size?;
    let is_shown = view.is_recorded_leader && view.records.iter().all(|record| record.size == Some(size));
    is_shown.then(|| Note::quiet(label!("layers.sizeOfEach", size = bytes(size.into()))).on_new_line())
}
