//! The events of an interval, for the text export and for the notes of a sequence diagram.

use serde::Serialize;
use view::event::{Event, Happened};

use crate::event::{self, LogLine};
use crate::{Message, Subject};

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExportedEvents {
    pub lines: Vec<LogLine>,
    pub notes: Vec<Note>,
    /// The interval has more events than the limit.
    pub truncated: bool,
}

/// An event that no arrow of a sequence diagram shows.
#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Note {
    pub position: u64,
    pub time: i64,
    pub message: Message,
    pub partition: Option<String>,
    /// Where it happened: at one process or between two. Empty for an act, and none for the active controller.
    pub processes: Option<Vec<String>>,
}

pub fn events(events: &[Happened], limit: usize) -> ExportedEvents {
    let kept = &events[..events.len().min(limit)];
    ExportedEvents {
        lines: event::log(kept),
        notes: kept.iter().filter_map(note).collect(),
        truncated: events.len() > limit,
    }
}

fn note(&Happened { position, time, ref event, .. }: &Happened) -> Option<Note> {
    let message = event::message(event);
    let mut processes = message.subjects.iter().filter_map(|subject| match subject {
        Subject::Broker { id } => Some(format!("b{id}")),
        Subject::Controller { node } | Subject::Client { node } => Some(node.clone()),
        _ => None,
    });
    let processes = match event {
        Event::ProduceSent { .. } | Event::Fetched { .. } | Event::FetchAnswered { .. } => return None,
        Event::Acknowledged { .. } | Event::Refused { .. } | Event::Answered { .. } => return None,
        Event::Acted { .. } => Some(Vec::new()),
        Event::LinkCut { .. } | Event::LinkHealed { .. } | Event::LinkHeld { .. } | Event::LinkSlowed { .. } => {
            Some(processes.collect())
        }
        Event::Plain(plain) if matches!(plain.0.kind, "broker-fenced" | "broker-unfenced" | "broker-unregistered") => {
            None
        }
        _ => processes.next().map(|process| vec![process]),
    };
    Some(Note { position, time, partition: message.text_arg("partition").map(String::from), processes, message })
}
