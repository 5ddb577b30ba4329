//! The last mark of an incident, which says what it has cost.

use view::session::SessionView;
use view::steady::is_sending;

use super::{Topic, TurningPoint, state};
use crate::Message;
use crate::narration::claim::{Shared, Statement};
use crate::narration::fact::Fact;
use crate::standing::Standing;

/// An ending that needs its own mark comes this long (µs) after the last event, unless there is more to wait for.
const PAUSE_MICROS: i64 = 1_000_000;

fn cost(_view: &mut SessionView, _since: u64) -> Vec<Message> {
    vec![message!("figure-healthy")]
}

/// Ends the `marks` with the run's outcome at the position `until`. `incident` is where that began, if there is one.
pub fn add(view: &mut SessionView, marks: &mut Vec<TurningPoint>, incident: Option<u64>, until: u64) {
    let Some(last) = marks.last_mut() else { return };
    let rest = first_at_rest(view, incident, last.at.position, until);
    view.seek(rest);
    let Some(since) = incident else {
        last.at = super::mark_at(view);
        return;
    };
    let is_merged = rest == last.at.position && (rest == until || last.topic.can_end_incident() && !last.is_troubled);
    if rest == last.at.position && !is_merged {
        let later = view.position_at(view.current_place().time + PAUSE_MICROS).position;
        view.seek(later.clamp(rest + 1, until));
    }
    let costs = cost(view, since).into_iter().map(|sentence| Fact::aside(Statement::new(Shared::Cost, sentence)));
    let mut ending = if is_merged {
        marks.pop().expect("it has a last mark")
    } else {
        let facts = vec![state::outcome(view)];
        TurningPoint::new(view, last.act, Topic::End, facts, Default::default())
    };
    ending.facts.extend(costs);
    marks.push(TurningPoint {
        incident: since,
        ..TurningPoint::new(view, ending.act, ending.topic, ending.facts, ending.told)
    });
}

/// The first position from which the cost, the faults and, unless records keep coming, the logs are as at `until`.
fn first_at_rest(view: &mut SessionView, incident: Option<u64>, from: u64, until: u64) -> u64 {
    view.seek(until);
    let has_logs = !is_sending(&view.session().history().world().cluster);
    let mut outcome_at = |position| {
        view.seek(position);
        let logs = has_logs.then(|| Standing::of_user_topics(view.session().history().world()));
        (logs, incident.map(|since| (cost(view, since), super::is_troubled(view))))
    };
    let outcome = outcome_at(until);
    let (mut before, mut rest) = (from, if outcome_at(from) == outcome { from } else { until });
    while before + 1 < rest {
        let middle = before.midpoint(rest);
        if outcome_at(middle) == outcome { rest = middle } else { before = middle }
    }
    rest
}
