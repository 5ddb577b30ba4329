//! The inspector, a panel that lists each field of the selected item under Kafka's name, with its value and meaning.

mod capacity;
mod client;
mod network;
mod partition;
mod server;

use std::fmt::Debug;

use serde::Serialize;
use view::board::Board;

pub use crate::selection::Selection;
use crate::selection::replica;
use crate::why::{SuggestedQuestion, questions_about};
use crate::{Arg, Message, ToArg};

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InspectorContent {
    /// None if the selection is not on the board at this position.
    pub inspection: Option<Inspection>,
    pub questions: Vec<SuggestedQuestion>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Inspection {
    pub title: Arg,
    /// Sentences above the fields.
    pub notes: Vec<Message>,
    /// The first section has no title.
    pub sections: Vec<Section>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Section {
    pub title: Option<Arg>,
    pub fields: Vec<Field>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Field {
    pub name: Arg,
    pub value: Arg,
    pub meaning: Message,
}

impl Inspection {
    fn new(title: &dyn ToArg) -> Inspection {
        Inspection {
            title: title.to_arg(),
            notes: Vec::new(),
            sections: vec![Section { title: None, fields: Vec::new() }],
        }
    }

    fn note(&mut self, note: Message) {
        self.notes.push(note);
    }

    /// Later fields go into this section.
    fn section(&mut self, title: &dyn ToArg) {
        self.sections.push(Section { title: Some(title.to_arg()), fields: Vec::new() });
    }

    fn field(&mut self, name: &dyn ToArg, value: &dyn ToArg, meaning: Message) {
        let section = self.sections.last_mut().expect("there is always a first section");
        section.fields.push(Field { name: name.to_arg(), value: value.to_arg(), meaning });
    }
}

pub fn inspect(board: &Board, selection: &Selection) -> InspectorContent {
    InspectorContent { inspection: inspection(board, selection), questions: questions_about(board, selection) }
}

fn inspection(board: &Board, selection: &Selection) -> Option<Inspection> {
    Some(match selection {
        Selection::Broker { id } => server::broker(board, board.brokers.iter().find(|broker| broker.id == *id)?),
        Selection::Controller { node } => {
            server::controller(board, board.controllers.iter().find(|controller| controller.node == *node)?)
        }
        Selection::Partition { name } => {
            partition::partition(board.partitions.iter().find(|partition| partition.name == *name)?)
        }
        Selection::Replica { partition, broker } => {
            let (partition, replica) = replica(board, partition, *broker)?;
            partition::replica(partition, replica, board.time)
        }
        Selection::Record { partition, broker, offset } => {
            let (_, replica) = replica(board, partition, *broker)?;
            partition::record(partition, replica, replica.records.iter().find(|record| record.offset == *offset)?)
        }
        Selection::Message { key } => {
            network::message(board.messages.iter().find(|message| message.key == *key)?, board.time)
        }
        Selection::Parked { key } => {
            network::parked(board.parked.iter().find(|parked| parked.key == *key)?, board.time)
        }
        Selection::Connection { from, to } => network::connection(board, selection, from, to.as_deref()),
        Selection::Producer { node } => {
            client::producer(board.producers.iter().find(|producer| producer.node == *node)?)
        }
        Selection::Consumer { node } => {
            client::consumer(board.consumers.iter().find(|consumer| consumer.node == *node)?)
        }
        Selection::Group { name } => client::group(board.groups.iter().flatten().find(|group| group.name == *name)?),
    })
}

/// The value, or a placeholder where there is none.
fn or(value: &dyn ToArg, placeholder: &dyn ToArg) -> Arg {
    match value.to_arg() {
        Arg::None => placeholder.to_arg(),
        value => value,
    }
}

fn or_not_known(value: &dyn ToArg) -> Arg {
    or(value, &message!("not-known"))
}

/// The name of a one-word variant as the board spells it: `ProcessState::Running` is `running`.
fn variant_name(variant: &dyn Debug) -> String {
    format!("{variant:?}").to_ascii_lowercase()
}
