//! Describes the stage, the page's picture of logs: the state of each record, the notes on replicas and brokers, and
//! each client's results. The page decides where these go and which of them have room, and writes the
//! cards' other lines.
//!
//! A description depends on the position alone, and not on what the reader has switched on, so that a
//! reel can record it. What is shown only sometimes says when, by a `Detail`.

mod broker;
pub(crate) mod callout;
pub(crate) mod caption;
mod client;
mod contact;
mod context;
mod disk;
mod fetch;
mod gauge;
mod group;
mod internals;
mod log;
mod mark;
mod metric;
mod note;
mod outlook;
mod partition;
mod quorum;
mod replica;
mod speech;

use serde::Serialize;
use view::board::viewport::Viewport;
use view::board::{Board, BrokerView, PartitionView};
use view::session::SessionView;

pub use self::broker::BrokerNotes;
pub use self::callout::{Callout, CalloutKind, SubjectState};
pub use self::client::{ClientCard, ClientKind, Destination, ListedRecord};
pub use self::contact::Contact;
pub use self::disk::DiskNotes;
pub use self::fetch::{Fetch, FetchPhase};
pub use self::group::{GroupCard, MemberNotes};
pub use self::log::{Hole, RecordRun, Truncation};
pub use self::mark::{Mark, MarkKind};
pub use self::note::{BarPart, Chip, Countdown, Detail, Look, Note, Stress};
pub use self::outlook::{Admission, ProspectNotes};
pub use self::partition::{Isr, IsrToken, Lag, PartitionNotes, Water};
pub use self::quorum::VoterNotes;
pub use self::replica::ReplicaNotes;
pub use self::speech::{Speech, Wait};

/// More tapes than this are too narrow for words.
const MAX_TAPES_WITH_ROLES: usize = 3;

/// A board with its description.
#[derive(Serialize, Clone, PartialEq, Debug)]
pub struct DescribedBoard {
    #[serde(flatten)]
    pub board: Board,
    /// Absent if the viewport asks for no records.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<Stage>,
}

#[derive(Serialize, Clone, PartialEq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Stage {
    /// The partitions to show unless the reader or the caption wants others: those that have had a record. Empty for a
    /// paginated board, because which partitions that has depends on what is shown.
    pub busy_partitions: Vec<String>,
    pub brokers: Vec<BrokerNotes>,
    /// Those whose logs the viewport asks for.
    pub partitions: Vec<PartitionNotes>,
    /// The ISR of each of the board's tapes, in their order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<Isr>>", optional))]
    pub tape_isrs: Vec<Isr>,
    /// If the board has at most three tapes: the role of each of their replicas, in their order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<Vec<Note>>>", optional))]
    pub tape_roles: Vec<Vec<Note>>,
    /// For the replicas that are drawn, while an election is in sight. Empty unless the viewport asks for the outlook.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<ProspectNotes>>", optional))]
    pub prospects: Vec<ProspectNotes>,
    /// For the partitions in which the minimum ISR stops a write. Empty unless the viewport asks for the outlook.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<Admission>>", optional))]
    pub admissions: Vec<Admission>,
    /// That of the story's current caption. A narration has its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub callout: Option<Callout>,
    pub clients: Vec<ClientCard>,
    pub groups: Vec<GroupCard>,
    /// The controllers of a quorum.
    pub voters: Vec<VoterNotes>,
    /// For each message that has something to say.
    pub speech: Vec<Speech>,
    /// The metrics that any caption of the run names.
    pub metrics: Vec<Note>,
}

/// Seeks to a position, and returns the part of its board that the viewport asks for, described.
pub fn described_board(view: &mut SessionView, position: u64, viewport: &Viewport) -> DescribedBoard {
    let mut board = view.board(position, viewport);
    let stage = (viewport.records > 0).then(|| describe(view, &board, viewport));
    viewport.trim(&mut board);
    DescribedBoard { board, stage }
}

fn describe(view: &SessionView, board: &Board, viewport: &Viewport) -> Stage {
    let world = view.session().history().world();
    let cluster = &world.cluster;
    let is_busy = |it: &&PartitionView| board.topics.is_empty() && it.replicas.iter().any(|it| it.log_end_offset > 0);
    let is_open = |it: &&PartitionView| viewport.open_partitions.contains(&it.name);
    let tapes = board.tapes.iter().flat_map(|tapes| &tapes.partitions);
    let with_tapes =
        Vec::from_iter(tapes.filter_map(|tape| board.partitions.iter().find(|it| it.name == tape.partition)));
    let has_tape = |partition: &PartitionView| with_tapes.iter().any(|it| it.name == partition.name);
    let drawn = Vec::from_iter(board.partitions.iter().filter(|it| is_open(it) || has_tape(it)));
    let with_roles = if with_tapes.len() <= MAX_TAPES_WITH_ROLES { &with_tapes[..] } else { &[] };
    let with_outlook = if viewport.outlook { &drawn[..] } else { &[] };
    Stage {
        busy_partitions: board.partitions.iter().filter(is_busy).map(|partition| partition.name.clone()).collect(),
        brokers: board.brokers.iter().map(|broker| broker::describe(cluster, board, broker)).collect(),
        partitions: board.partitions.iter().filter(is_open).map(|it| partition::describe(world, board, it)).collect(),
        tape_isrs: with_tapes.iter().copied().map(partition::isr).collect(),
        tape_roles: with_roles.iter().flat_map(|it| partition::roles(cluster, board, it)).collect(),
        prospects: with_outlook.iter().flat_map(|it| outlook::of_replicas(cluster, board, it, view.clock())).collect(),
        admissions: if viewport.outlook { outlook::admissions(view.session(), board) } else { Vec::new() },
        callout: callout::of_caption(view.session()),
        clients: client::cards(view.session(), board, &drawn),
        groups: board.groups.iter().flatten().map(|group| group::card(board, group)).collect(),
        voters: quorum::voters(board),
        speech: board.messages.iter().filter_map(|message| speech::of(board, message)).collect(),
        metrics: metric::notes(view.session(), board),
    }
}

fn broker_by_id(board: &Board, id: i32) -> Option<&BrokerView> {
    board.brokers.iter().find(|broker| broker.id == id)
}

/// For leaving a field out of the JSON.
fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
