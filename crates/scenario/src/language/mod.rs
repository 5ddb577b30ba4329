//! The story language: from text to commands, with names checked and every mistake placed.
//!
//! `registry` is the table of commands; `token` cuts a line into words, `parse` gives each word its argument, `value` reads
//! it, the command's `spec` builds it. `declared` is what the story has named so far. `grammar` writes the one page about it all.

pub mod command;
pub mod condition;
pub mod declared;
pub mod error;
pub mod formula;
pub mod grammar;
pub mod group;
mod kafka_tool;
pub mod lesson;
pub mod limits;
mod parse;
pub mod raft;
mod refusable;
pub mod registry;
pub mod sign;
pub mod spec;
pub(crate) mod spelling;
pub mod suggest;
pub mod token;
pub mod txn;
pub mod value;

pub use parse::line;
pub(crate) use parse::split;
