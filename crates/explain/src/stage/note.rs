//! `Note`, a short phrase on the stage, and the `Detail`s that say when it is shown.

use serde::Serialize;
use view::why::Question;

use super::is_default;
use crate::label::Wording;

/// If not all notes fit, the page leaves out those of the lowest priority. The usual one is 0.
pub(super) const IMPORTANT: i8 = 1;
/// From here on a note gets its longest wording before any other gets its shortest.
pub(super) const OUTCOME: i8 = 2;
pub(super) const ASIDE: i8 = -1;

/// A name in `boxLooks` of `web/src/tokens/looks.ts`. Blue is data, amber a fault, and red a loss.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Look {
    // Of text.
    #[default]
    Quiet,
    Plain,
    Strong,
    Accent,
    StrongAccent,
    Fault,
    Loss,
    // Of a record.
    Committed,
    Uncommitted,
    /// No log has it yet.
    Unsent,
    /// Its broker is down.
    Dormant,
    Aborted,
    /// Compaction has removed it.
    Cleaned,
    Tombstone,
    Marker,
    /// It is duplicated or out of order.
    Anomalous,
    Diverging,
    Truncated,
    Lost,
    LostAndTruncated,
    Refused,
    // Of a replica among the tokens of the ISR.
    InSync,
    /// It is out of the ISR, but may lead (ELR).
    Eligible,
    OutOfSync,
    // Of a bar.
    InkBar,
    AccentBar,
    FaultBar,
}

/// Something that only the page knows: what the reader has switched on, and what the caption is about.
/// `web/src/scene/parts/subjects.ts` has the test of each.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Detail {
    FreePlay,
    Internals,
    /// No open question would be answered by a countdown or by a record's fate.
    Forecasts,
    // Layers of the picture.
    Followers,
    Fetches,
    HighWatermark,
    Isr,
    Epochs,
    Disks,
    /// The countdowns of brokers' sessions.
    Sessions,
    // A figure may come before its text has explained these.
    KnowsController,
    KnowsEpochs,
    KnowsElr,
    KnowsAcks,
    /// A figure without fetch arrows slows its links only so that the order of events can be seen.
    KnowsDelays,
    // Subjects of the caption.
    AboutFollowers,
    AboutHighWatermark,
    AboutPreferred,
    AboutRacks,
    AboutSavedOffsets,
    AboutSequences,
    AboutAcks,
    AboutMinIsr,
    // Subjects of any caption of the run, for what would change the layout if it came and went.
    EverAboutSavedOffsets,
    EverAboutGeneration,
}

#[derive(Serialize, Clone, PartialEq, Debug, Default)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Note {
    /// From the longest to the shortest. A label may itself have several.
    pub wordings: Vec<Wording>,
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Look>", optional))]
    pub look: Look,
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<i8>", optional))]
    pub priority: i8,
    /// What it is. On the page it has the class `st-PART`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub part: Option<&'static str>,
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub starts_line: bool,
    /// It is set in large type if there is space, and it has at most one chip.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_large: bool,
    /// The records that it is about, oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<Chip>>", optional))]
    pub chips: Vec<Chip>,
    /// How many more records it is about, which came before those.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<u32>", optional))]
    pub earlier: u32,
    /// The filled parts of the bar that it stands in.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<BarPart>>", optional))]
    pub bar: Vec<BarPart>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub countdown: Option<Countdown>,
    /// What a press on it asks.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional, type = "import('./view').Question"))]
    pub question: Option<Question>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub stress: Option<Stress>,
    /// It is shown only if all of these hold …
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<Detail>>", optional))]
    pub when: Vec<Detail>,
    /// … and none of these …
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<Detail>>", optional))]
    pub unless: Vec<Detail>,
    /// … and this offset is in sight …
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub offset: Option<i64>,
    /// … and this partition is on the stage.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub partition: Option<String>,
    /// It is an alternative to the note before it. Of a series of alternatives, the first that can be is shown.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_fallback: bool,
    /// It makes sense only with the note before it, so the two are shown together or not at all.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_attached: bool,
    /// It only follows from a fault, as "not in sync" does from a cut link. Free play shows it in grey.
    #[serde(skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_secondary: bool,
}

/// A small box with the name of a record.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Chip {
    pub name: String,
    pub look: Look,
    /// It is shown only while this offset is in sight. A note that has lost all its chips is not shown.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub offset: Option<i64>,
}

/// Fills `amount / of` of a bar.
#[derive(Serialize, Clone, Copy, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BarPart {
    pub amount: u64,
    pub of: u64,
    pub look: Look,
}

/// The page counts down between two steps. It gives the note's label the `seconds` that are left.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Countdown {
    pub since: i64,
    pub until: i64,
    /// Replaces the note's wordings once the time is over.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub over: Option<Wording>,
}

/// While the detail holds, the note is bold and has this priority.
#[derive(Serialize, Clone, Copy, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Stress {
    pub when: Detail,
    pub priority: i8,
}

impl Note {
    pub(super) fn new(look: Look, priority: i8, wording: Wording) -> Note {
        Note { wordings: vec![wording], look, priority, ..Note::default() }
    }

    pub(super) fn quiet(wording: Wording) -> Note {
        Note::new(Look::Quiet, 0, wording)
    }

    pub(super) fn plain(wording: Wording) -> Note {
        Note::new(Look::Plain, 0, wording)
    }

    /// A rejection or an outage. Red is kept for lost records.
    pub(super) fn failure(priority: i8, wording: Wording) -> Note {
        Note::new(Look::Fault, priority, wording)
    }

    pub(super) fn fault(wording: Wording) -> Note {
        Note::new(Look::Fault, IMPORTANT, wording)
    }

    /// Adds a shorter wording.
    pub(super) fn or(mut self, wording: Wording) -> Note {
        self.wordings.push(wording);
        self
    }

    pub(super) fn when(mut self, detail: Detail) -> Note {
        self.when.push(detail);
        self
    }

    pub(super) fn unless(mut self, detail: Detail) -> Note {
        self.unless.push(detail);
        self
    }

    pub(super) fn part(mut self, part: &'static str) -> Note {
        self.part = Some(part);
        self
    }

    /// A quiet note is grey already.
    pub(super) fn secondary(mut self) -> Note {
        self.is_secondary = self.look != Look::Quiet;
        self
    }

    pub(super) fn on_new_line(mut self) -> Note {
        self.starts_line = true;
        self
    }
}

/// Appends a series of alternatives, of which the page shows the first that it can.
pub(super) fn push_alternatives(notes: &mut Vec<Note>, alternatives: Vec<Note>) {
    let first = notes.len();
    notes.extend(alternatives);
    for note in notes.iter_mut().skip(first + 1) {
        note.is_fallback = true;
    }
}
