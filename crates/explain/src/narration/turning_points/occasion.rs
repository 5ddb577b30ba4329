//! The places after an act at which the run may have turned.
//!
//! Elections, truncations and changes of an ISR are in the history's track. A loss or a wait has no step of its own, so
//! the run is also checked a little after each of those.

use replication::base::sort::sort_by_key;
use replication::base::time::SimTime;
use scenario::language::command::Command;
use simulation::observe::MomentKind;
use view::long_wait::{LONG_WAIT, WaitPeriod};
use view::session::SessionView;
use view::steady::{is_record_traffic, live_sender};

use super::Stretch;
use crate::problem::is_internal;

/// In µs, like all times in this file. Changes of one sort that follow each other within this time are one.
const BURST: u64 = 2_000_000;
/// By then, the brokers and the producers have heard of a change.
const ROUND_TRIP: u64 = 250_000;
/// By then, the followers have fetched what was waiting.
const ROUND_OF_FETCHES: u64 = 1_000_000;
/// By then, a write that a change holds up counts as waiting.
const AFTERMATH: u64 = LONG_WAIT.0 + 500_000;
/// Of the lesser changes after an act, so many count at either end. Elections, outages and truncations all count.
const LESSER_CHANGES: usize = 12;
const MAX_STATIONS: usize = 12;
const MAX_MOMENTS: usize = 48;
/// The least weights of the moments that are a change of the cluster, a station of a record, or worth a look at all.
const CHANGE_WEIGHT: u8 = 6;
const STATION_WEIGHT: u8 = 5;
const MOMENT_WEIGHT: u8 = 3;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Occasion {
    Act,
    Election,
    /// A partition has lost its leader.
    Offline,
    Truncation,
    Isr,
    /// Of a healthy single send. Every new headline counts.
    Station,
    /// Only a new kind of headline or of trouble counts.
    Check,
    /// Writes that have waited long have their results.
    WaitEnd,
    /// The run is shared up to here.
    End,
}

#[derive(Clone, Copy)]
pub struct Visit {
    time: u64,
    /// Without one, it is the last position at that time.
    position: Option<u64>,
    pub occasion: Occasion,
}

impl Visit {
    fn at(time: SimTime, position: u64, occasion: Occasion) -> Visit {
        Visit { time: time.0, position: Some(position), occasion }
    }

    fn by(time: u64, occasion: Occasion) -> Visit {
        Visit { time, position: None, occasion }
    }

    fn order(&self) -> (u64, u64) {
        (self.time, self.position.unwrap_or(u64::MAX))
    }

    /// What happens while the act's line runs is told at its end, because a story can't say anything before.
    pub fn seek(self, view: &mut SessionView, stretch: &Stretch) {
        let position =
            self.position.unwrap_or_else(|| view.position_at(view.clock().time(SimTime(self.time))).position);
        view.seek(position.clamp(stretch.to.position, stretch.until));
    }
}

/// In order, beginning with the act. `ends` are positions within the stretch.
pub fn visits(view: &mut SessionView, stretch: &Stretch, waits: &[WaitPeriod], ends: &[u64]) -> Vec<Visit> {
    let mut all = changes(view, stretch);
    let mut checks = vec![Visit::by(stretch.to.time + AFTERMATH, Occasion::Check)];
    for (index, change) in all.iter().enumerate() {
        let soon = match change.occasion {
            Occasion::Election | Occasion::Truncation => Some(ROUND_TRIP),
            Occasion::Isr => Some(ROUND_OF_FETCHES),
            _ => None,
        };
        let is_last = all.get(index + 1).is_none_or(|next| next.time > change.time + AFTERMATH);
        let delays = soon.into_iter().chain(is_last.then_some(AFTERMATH));
        checks.extend(delays.map(|delay| Visit::by(change.time + delay, Occasion::Check)));
    }
    for wait in waits {
        let times = [wait.from.0, wait.to.0].into_iter().filter(|time| *time > stretch.to.time);
        checks.extend(times.map(|time| Visit::by(time + AFTERMATH, Occasion::Check)));
        checks.push(Visit::by(wait.to.0, Occasion::WaitEnd));
    }
    for &end in ends {
        view.seek(end);
        all.push(Visit::at(view.session().history().world().cluster.now, end, Occasion::End));
    }
    let lines = view.session().executed();
    let next = lines[stretch.line + 1..].iter().find(|it| it.line.group.acts() && it.from.position >= stretch.until);
    let last_time = next.map(|it| it.from.time).into_iter().chain(all.last().map(|it| it.time)).max();
    checks.retain(|it| it.time > stretch.to.time && Some(it.time) <= last_time);
    sort_by_key(&mut all, Visit::order);

    let mut act = Visit::at(SimTime(stretch.to.time), stretch.to.position, Occasion::Act);
    if matches!(lines[stretch.line].line.command, Command::Produce(_) | Command::Rate { .. }) {
        view.seek(stretch.to.position);
        let is_hindered = view.problems().open().any(|it| it.kind.harms_writes());
        if is_hindered || live_sender(view.session()).is_some() {
            // These show nothing at first, so they are told once they have taken effect, or before anything else happens.
            let late = Visit::by(act.time + AFTERMATH, Occasion::Act);
            act = all.first().filter(|it| it.time <= late.time).map_or(late, |next| {
                let position = next.position.map(|it| it - u64::from(next.occasion != Occasion::End));
                Visit { position, occasion: Occasion::Act, ..*next }
            });
            checks.retain(|it| it.time > act.time);
        } else {
            let moments = view.session().history().track().moments_from(stretch.to.position + 1);
            let stations = moments
                .take_while(|it| it.position <= stretch.until)
                .filter(|it| is_record_traffic(it.kind) && it.kind.weight() >= STATION_WEIGHT);
            all.extend(stations.take(MAX_STATIONS).map(|it| Visit::at(it.at, it.position, Occasion::Station)));
        }
    }
    all.extend(checks);
    sort_by_key(&mut all, Visit::order);
    all.insert(0, act);
    all.dedup_by_key(|it| (it.order(), it.occasion));
    all
}

/// The last step of each burst of changes, in order.
fn changes(view: &SessionView, stretch: &Stretch) -> Vec<Visit> {
    use MomentKind::*;
    let history = view.session().history();
    let is_shown = |id| !is_internal(&history.world().cluster, id);
    let [mut leaders, mut shrinks, mut expansions, mut truncations, mut rejections, mut others] =
        [(); 6].map(|()| Vec::new());
    for (_, lane) in history.track().lanes().iter().filter(|(id, _)| is_shown(**id)) {
        let first = lane.leaders.partition_point(|it| it.position <= stretch.from.position).saturating_sub(1);
        for pair in lane.leaders[first..].windows(2).take_while(|pair| pair[1].position <= stretch.until) {
            let (old, new) = (&pair[0], &pair[1]);
            let (list, occasion) = match new.leader {
                None if old.leader.is_some() => (&mut leaders, Occasion::Offline),
                Some(_) if old.leader != new.leader => (&mut leaders, Occasion::Election),
                _ if old.isr.len() > new.isr.len() => (&mut shrinks, Occasion::Isr),
                _ if old.isr != new.isr => (&mut expansions, Occasion::Isr),
                _ => continue,
            };
            list.push(Visit::at(new.at, new.position, occasion));
        }
    }
    for moment in history.track().moments_from(stretch.from.position + 1).take_while(|it| it.position <= stretch.until)
    {
        let (list, occasion) = match moment.kind {
            Truncated if moment.partition.is_some_and(is_shown) => (&mut truncations, Occasion::Truncation),
            Refused | ProduceRefused => (&mut rejections, Occasion::Check),
            // These lead up to the changes that the lanes have.
            LeaderChanged | IsrChanged | IsrProposed | ElrChanged | BrokerFenced => continue,
            _ if moment.position <= stretch.to.position || moment.kind == Acted => continue,
            kind if kind.weight() >= CHANGE_WEIGHT && !is_record_traffic(kind) => (&mut others, Occasion::Check),
            _ => continue,
        };
        list.push(Visit::at(moment.at, moment.position, occasion));
    }
    // A leader that is replaced leaves the ISRs of its other partitions too.
    shrinks.retain(|shrink| !leaders.iter().any(|it| it.time.abs_diff(shrink.time) <= BURST));

    let mut lesser = Vec::from_iter(bursts(&mut rejections).map(|burst| burst[0]));
    for list in [&mut shrinks, &mut expansions, &mut others] {
        lesser.extend(bursts(list).filter_map(<[Visit]>::last));
    }
    sort_by_key(&mut lesser, Visit::order);
    if lesser.len() > 2 * LESSER_CHANGES {
        lesser.drain(LESSER_CHANGES..lesser.len() - LESSER_CHANGES);
    }
    let mut all = Vec::new();
    for list in [&mut leaders, &mut truncations] {
        all.extend(bursts(list).filter_map(<[Visit]>::last));
    }
    all.extend(lesser);
    sort_by_key(&mut all, Visit::order);
    all
}

fn bursts(changes: &mut [Visit]) -> impl Iterator<Item = &[Visit]> {
    sort_by_key(changes, Visit::order);
    changes.chunk_by(|one, next| one.occasion == next.occasion && next.time - one.time <= BURST)
}

/// The positions at which the page's caption is likely to change.
pub fn all_moments(view: &mut SessionView, stretch: &Stretch) -> Vec<u64> {
    view.seek(stretch.to.position);
    let has_stations = live_sender(view.session()).is_none();
    let moments = view.session().history().track().moments_from(stretch.to.position + 1);
    let notable = moments.take_while(|it| it.position <= stretch.until).filter(|it| match is_record_traffic(it.kind) {
        true => has_stations && it.kind.weight() >= STATION_WEIGHT,
        false => it.kind.weight() >= MOMENT_WEIGHT,
    });
    let mut positions = Vec::from_iter([stretch.to.position].into_iter().chain(notable.map(|it| it.position)));
    positions.dedup();
    positions.truncate(MAX_MOMENTS);
    positions
}
