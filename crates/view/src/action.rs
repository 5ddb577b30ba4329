//! What the user can do at a position, as story lines: menus with their forms, the buttons of the stage, and the
//! requests of the page's other controls.
//!
//! The page writes no story line itself. What a command needs and what its form holds is declared in its `Spec` (see
//! `scenario::language::menu`), and evaluated here against a board. Nothing here changes a run: the page hands the line
//! that the user chose back to the session.

mod admission;
mod clients;
mod condition;
mod controls;
mod form;
mod free_play;
mod growth;
mod line;
mod menu;
mod produce;
mod request;
mod sending;
mod stream;
mod undo;

use replication::base::coordinator::is_internal_topic as is_internal;
use scenario::language::menu::MenuTarget;
use scenario::session::Session;
use simulation::cluster::Cluster;

pub use self::admission::{Admission, admissions};
pub use self::controls::add_controls;
pub use self::form::FormFieldView;
pub use self::free_play::without_last_partition;
pub use self::line::{LineTemplate, line};
pub use self::menu::{Connection, Direction, MenuEntry, MenuSection, MenuView, Target, menu};
pub use self::produce::RecordsToSend;
pub use self::request::{Action, action_lines};
use crate::board::read::{board, remove_closed_clients};
use crate::board::viewport::Viewport;
use crate::board::{Board, PartitionView};
use crate::time::Clock;
use crate::{internal, name};

/// The process, partition, group or other thing that a command acts on.
#[derive(Clone, Copy, Debug)]
struct Subject<'a> {
    kind: MenuTarget,
    /// Such as `b1` or `orders-0`. Empty for the cluster.
    name: &'a str,
}

/// The state in which actions are offered: a session at its current position, and its board there.
#[derive(Clone, Copy)]
struct Context<'a> {
    session: &'a Session,
    board: &'a Board,
}

/// A board without records for a `Context`. In a large cluster it has only the partition `open`.
fn plain_board(session: &Session, clock: Clock, open: Option<&str>) -> Board {
    let world = session.history().world();
    let open_partitions = Vec::from_iter(open.map(String::from));
    let viewport = Viewport { records: 0, max_fields: 0, open_partitions, ..Viewport::default() };
    let mut board = board(&world.cluster, &world.truth, clock, &viewport);
    remove_closed_clients(&mut board, session.history());
    board
}

/// The first of `stem-1`, `stem-2`, … that is not taken.
fn unused_name(stem: &str, taken: &[String]) -> String {
    let mut names = (1..=taken.len() + 1).map(|number| format!("{stem}-{number}"));
    names.find(|name| !taken.contains(name)).expect("there is one more candidate than there are taken names")
}

fn join(items: impl IntoIterator<Item = impl ToString>, separator: &str) -> String {
    Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(separator)
}

impl<'a> Context<'a> {
    fn cluster(self) -> &'a Cluster {
        &self.session.history().world().cluster
    }

    fn is_free_play(self) -> bool {
        scenario::free_play::is_free_play(self.session)
    }

    fn partition(self, name: &str) -> Option<&'a PartitionView> {
        self.board.partitions.iter().find(|partition| partition.name == name)
    }

    /// The names of all partitions, also of those that are not on the board, except unused internal ones.
    fn partition_names(self) -> Vec<String> {
        let image = self.cluster().metadata();
        let unused = internal::unused(self.cluster());
        let ids = image.into_iter().flat_map(|image| image.partitions.keys());
        ids.filter(|id| !unused.contains(*id)).map(|id| name::partition(image, *id)).collect()
    }

    fn topic_names(self) -> Vec<String> {
        topics_of(&self.partition_names())
    }

    fn user_topic_names(self) -> Vec<String> {
        self.topic_names().into_iter().filter(|topic| !is_internal(topic)).collect()
    }

    fn broker_names(self) -> Vec<String> {
        self.board.brokers.iter().map(|broker| broker.node.clone()).collect()
    }

    fn producer_names(self) -> Vec<String> {
        self.board.producers.iter().map(|producer| producer.node.clone()).collect()
    }

    fn consumer_names(self) -> Vec<String> {
        self.board.consumers.iter().map(|consumer| consumer.node.clone()).collect()
    }

    /// A client that was closed is not on the board, but its name stays taken.
    fn unused_client_name(self, stem: &str) -> String {
        let cluster = self.cluster();
        unused_name(stem, &Vec::from_iter(cluster.slots.keys().map(|id| name::node(cluster, *id))))
    }
}

/// `orders` for `orders-0`.
fn topic_of(partition: &str) -> &str {
    partition.rsplit_once('-').map_or(partition, |(topic, _)| topic)
}

/// The topics of partitions that are listed topic by topic.
fn topics_of<'a>(partitions: impl IntoIterator<Item = &'a String>) -> Vec<String> {
    let mut topics = Vec::from_iter(partitions.into_iter().map(|partition| topic_of(partition)));
    topics.dedup();
    topics.into_iter().map(String::from).collect()
}
