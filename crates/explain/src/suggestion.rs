//! Something that *Try* or *Why* offers to do with one press.

use serde::Serialize;

use crate::Message;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Suggestion {
    pub words: Message,
    pub action: Action,
    /// Playback stops for it, because the chance passes sooner than one can read.
    pub pauses: bool,
    /// Present if it is a step of the tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub step: Option<TourStep>,
    /// Present if the tour goes on in another cluster. It sums up this run, which the tour's last caption can't see.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub recap: Option<Message>,
    /// Why a step that sounds risky is safe here, and what it costs.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub reason: Option<Vec<Message>>,
}

impl Suggestion {
    pub(crate) fn new(words: Message, action: Action) -> Suggestion {
        Suggestion { words, action, pauses: false, step: None, recap: None, reason: None }
    }
}

/// The place of a step in its part of the tour, counted from 1.
#[derive(Serialize, Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TourStep {
    #[cfg_attr(feature = "typescript", ts(type = "'records' | 'traffic' | 'partitions'"))]
    pub part: &'static str,
    /// Unlike the number, it stays the same when a step is added. The tests use it.
    #[serde(skip)]
    pub name: &'static str,
    pub number: u32,
    pub count: u32,
    /// The number of its lesson in the whole tour.
    pub lesson: u32,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "SuggestedAction"))]
pub enum Action {
    Line {
        line: String,
    },
    /// One record, with the key and value that the user has entered. It moves the choice of acks.
    Send {
        partition: String,
        #[cfg_attr(feature = "typescript", ts(type = "'1' | 'all'"))]
        acks: &'static str,
    },
    /// Send steadily with this value of acks.
    KeepSending {
        #[cfg_attr(feature = "typescript", ts(type = "'1' | 'all'"))]
        acks: &'static str,
    },
    /// Start free play from another cluster, given by its index in `scenario::free_play::CLUSTERS`.
    Cluster {
        index: u32,
    },
    /// Open the list of stories.
    Stories,
    /// Go on to the essay's figure in which the reader times a crash. The tour ends with this.
    Essay,
}
