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
    /// A client's application wants something.
    Command(&'a Command),
    /// The retention task of a broker deletes what a replica has below an offset, as far as segments end there.
    Retention(TopicPartition, Offset),
    /// These replicas of a broker were held back, or released.
    HeldBack(&'a [TopicPartition]),
    /// A controller writes these records without deciding anything: a run begins in a state that was observed elsewhere.
    WriteMetadata(&'a [MetadataRecord]),
    /// SIGTERM: end in an orderly way.
    Stop,
    /// The other side closed the connection, or died; what was in flight is gone.
    Disconnected(Connection),
    /// The other machine has accepted a new connection, though its process has not read from it yet.
    Connected(Connection),
}
