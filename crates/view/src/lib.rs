//! Turns a run into plain data for the page and the command line: the board (the cluster at one position, that is,
//! after some number of steps), events, the time line, the ledger (what became of each record), and answers to "why?".
//!
//! Nothing here changes a run. The data holds facts and names, but no coordinates and no wording (see `explain` for
//! that). Times are µs since the `begin` line of the story (the scenario as text), which ends its set-up. Partitions
//! are named like `orders-0`, brokers like `b1`, controllers like `c1`, and clients by their own names.
//!
//! A module `x` defines types, and `read_x` builds them. `session_view` is the entry point.

pub mod act;
pub mod backlog;
pub mod board;
pub mod capacity_fact;
pub mod check;
pub mod command;
pub mod config;
pub mod consequence;
pub mod console;
pub mod editing;
pub mod event;
mod event_records;
pub mod event_rule;
pub mod group_fact;
pub mod health;
mod internal;
pub mod json;
pub mod lane;
pub mod ledger;
pub mod lesson;
pub mod txn_fact;

pub mod message_trace;
pub mod metric;
pub mod name;
pub mod raft_fact;
pub mod read_board;
pub mod read_event;
pub mod read_lane;
pub mod read_ledger;
pub mod read_message;
pub mod read_schedule;
pub mod read_timeline;
pub mod read_why;
pub mod record_name;
mod record_status;
pub mod rule;
pub mod session_view;
pub mod story;
pub mod subjects;
pub mod time;
pub mod timeline;
pub mod tool_output;
pub mod viewport;
pub mod why;

#[cfg(test)]
mod typescript;
