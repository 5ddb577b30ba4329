//! Finds out for how long each caption is true, so that a figure can take it down.
//!
//! A caption's *facts* are the `expect` lines that follow it before time passes. It lasts while they hold. A caption
//! without facts is only about its own moment, and lasts until the next thing happens.

use simulation::history::Position;

use super::Session;
use crate::facts::{holds, unmet};
use crate::language::command::Command;
use crate::runner::{Caption, ExecutedLine, Runner};

/// A moment below this weight, such as a heartbeat or an idle fetch, changes nothing that a caption could be about.
const MIN_WEIGHT: u8 = 3;

impl Session {
    /// For each caption, the first position after its stop at which it is no longer known to be true.
    ///
    /// Facts are read only at the ascending positions `shown`. One such as `lost` looks at every record, so reading it
    /// at each step of a long wait under traffic would take quadratic time.
    pub fn caption_ends(&self, shown: &[Position]) -> Vec<Position> {
        let Runner { captions, executed, context, history, .. } = &self.runner;
        let mut history = history.clone();
        let mut lines = &executed[..];
        let mut ends = Vec::new();
        for (index, caption) in captions.iter().enumerate() {
            let stop = caption.stop.unwrap_or(caption.at).position;
            let limit = captions.get(index + 1).map_or(history.end() + 1, |next| next.at.position).max(stop + 1);
            let facts = take_facts(&mut lines, caption, stop);
            let end = if facts.is_empty() {
                let moment = history.track().moments_from(stop + 1).find(|it| it.kind.weight() >= MIN_WEIGHT);
                let act = lines.iter().find(|line| line.line.group.acts() && line.from.position >= stop);
                moment.map(|it| it.position).into_iter().chain(act.map(|it| it.from.position + 1)).min()
            } else {
                shown.iter().copied().filter(|position| (stop + 1..limit).contains(position)).find(|position| {
                    history.seek(*position);
                    facts.iter().any(|fact| match fact {
                        Command::Expect(condition) => !unmet(condition, &history, context).is_empty(),
                        Command::ExpectCompound(formula) => !holds(formula, &history, context),
                        _ => false,
                    })
                })
            };
            ends.push(end.map_or(limit, |end| end.min(limit)));
        }
        ends
    }
}

/// The facts of a caption. `lines` is advanced past its `say` line.
fn take_facts<'a>(lines: &mut &'a [ExecutedLine], caption: &Caption, stop: Position) -> Vec<&'a Command> {
    let says = |line: &ExecutedLine| matches!(&line.line.command, Command::Say { id, .. } if *id == caption.id);
    // A caption of a challenge's ending has no line of its own.
    let Some(index) = lines.iter().position(says) else { return Vec::new() };
    *lines = &lines[index + 1..];
    let own = lines.iter().take_while(|line| !matches!(line.line.command, Command::Say { .. }));
    own.filter(|line| [caption.at.position, stop].contains(&line.from.position))
        .map(|line| &line.line.command)
        .filter(|command| matches!(command, Command::Expect(_) | Command::ExpectCompound(_)))
        .collect()
}
