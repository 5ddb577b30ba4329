//! The parsed lines of a sweep, which plays a story once for every moment at which one of its acts can happen.
//! `crate::sweep` computes it. Times are in µs since the `sweep` line.

use std::ops::RangeInclusive;

use super::formula::Formula;

#[derive(Clone, PartialEq, Debug)]
pub enum SweepCommand {
    Window(Window),
    /// One bar of the sweep: the story with these values of its settings.
    Compare {
        label: String,
        settings: Vec<(String, String)>,
    },
    /// A label on the time axis, where the condition first holds without the act.
    Mark {
        text: String,
        condition: Formula,
    },
    /// The whole bar of the preceding `compare` line: each outcome, with the times at which it may begin.
    Expect(Vec<(RangeInclusive<u64>, &'static str)>),
}

/// The `sweep` line itself: a wait of any length from 0 to `over`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Window {
    pub label: String,
    pub over: u64,
    /// How long the line waits when the story is played as it is written.
    pub at: u64,
    /// The stage shows the end of a run, and not the moment of its act.
    pub shows_end: bool,
}

/// How many of each kind of line the story has had since its `sweep` line.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct DeclaredSweep {
    pub bars: usize,
    pub marks: usize,
}

/// The names of what can become of a run's records, as `expect outcomes` writes them.
pub const OUTCOMES: [&str; 7] = ["lost", "duplicated", "reordered", "failed", "undecided", "safe", "impossible"];
