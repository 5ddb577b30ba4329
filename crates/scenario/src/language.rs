//! The story language: parses text into commands, checks names, and reports each error with its line and column.
//!
//! `registry` defines the commands. `token` splits a line into words, `parse` matches each word to an argument, `value`
//! parses the argument, and the command's `spec` builds the `Command`. `declared` tracks the names that the story has introduced.
//! `grammar` generates the story reference.

pub mod amount;
pub mod command;
pub mod condition;
pub mod declared;
pub mod error;
pub mod formula;
pub mod grammar;
pub mod group;
pub(crate) mod kafka_settings;
mod kafka_tool;
pub mod layer;
pub mod lesson;
mod librdkafka;
pub mod limits;
pub mod menu;
mod parse;
pub(crate) mod racks;
pub mod raft;
pub mod registry;
mod rejectable;
pub mod sign;
pub mod spec;
pub(crate) mod spelling;
pub mod suggest;
pub mod sweep;
pub mod token;
pub mod txn;
pub mod value;
pub mod verb;
pub mod version;

pub(crate) use parse::is_plain_slow;
pub use parse::line;
pub(crate) use parse::split;
