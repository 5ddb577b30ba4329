//! The inputs that a running process handles.

use crate::base::id::TopicPartition;
use crate::base::offset::Offset;
use crate::base::timer::Timer;
use crate::log::metadata_record::MetadataRecord;
use crate::message::application::Command;
use crate::message::{Connection, Envelope};

#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    Message(&'a Envelope),
    Timer(Timer),
    /// A call from a client's application, such as `send()`.
    Command(&'a Command),
    /// A story's `retention` command: delete a replica's committed records below this offset.
    Retention(TopicPartition, Offset),
    /// These replicas have just entered or left `Disk::held_back`, the set that a story keeps from fetching.
    HeldBack(&'a [TopicPartition]),
    /// The controller appends these records without validating them, so that a run can start from the state of a real
    /// cluster, whose tool output the user has pasted.
    WriteMetadata(&'a [MetadataRecord]),
    /// SIGTERM: begin a controlled shutdown.
    Stop,
    /// The peer closed the connection or crashed. Messages in flight on it are lost.
    Disconnected(Connection),
    /// The other machine has accepted a new connection, though its process has not read from it yet.
    Connected(Connection),
}
