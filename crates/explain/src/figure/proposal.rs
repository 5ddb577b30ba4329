//! Which marks *Share* proposes for a figure: the last incident, from its set-up to its outcome.

use super::FigureMark;
use crate::narration::turning_points::{Topic, TurningPoint};

/// Without an incident among so many of the last marks, those are proposed.
const USUAL_MARKS: usize = 10;
/// Of more marks than this, the least important are left out. Acts, elections, losses and outages always stay.
const MAX_MARKS: usize = 12;

/// `points` are the turning points among the `marks`, and `now` is the position on screen.
pub fn choose(marks: &mut [FigureMark], points: &[TurningPoint], now: u64) {
    let end = marks.partition_point(|mark| mark.position <= now).max(1).min(marks.len());
    let marks = &mut marks[..end];
    let usual = end.saturating_sub(USUAL_MARKS);
    let points = &points[..points.partition_point(|point| point.at.position <= now)];
    let trouble = points.iter().rposition(|point| point.is_troubled && point.at.position >= marks[usual].position);
    let first = match trouble.map(|index| &points[..=index]) {
        Some(earlier) => {
            // A story's caption, or the ending of the incident before, may have taken the place of the set-up.
            let began = earlier[earlier.len() - 1].incident;
            marks.partition_point(|mark| mark.position <= began).saturating_sub(1)
        }
        None => usual,
    };
    marks[first..].iter_mut().for_each(|mark| mark.is_proposed = true);

    let mut lesser = Vec::new();
    for index in first + 1..end.saturating_sub(1) {
        let point = points.iter().find(|point| point.at.position == marks[index].position);
        let weights = point.and_then(|point| point.topics().map(Topic::weight).collect::<Option<Vec<_>>>());
        if let Some(weights) = weights {
            lesser.push((weights.into_iter().max(), marks[index + 1].time - marks[index].time, index));
        }
    }
    replication::base::sort::sort_by_key(&mut lesser, |entry| *entry);
    for (.., index) in lesser.into_iter().take((end - first).saturating_sub(MAX_MARKS)) {
        marks[index].is_proposed = false;
    }
}
