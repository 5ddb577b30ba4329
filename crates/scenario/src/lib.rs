//! Stories (scenario files that serve as test, lesson and documentation) and interactive sessions that continue them.
//!
//! `language` parses a story, `runner` runs it on a `simulation::History`, `facts` evaluates its expectations,
//! and `recording` writes its output. `session` adds a user's actions, `rebuild` edits start-up settings in a story's
//! text, `challenge` judges a player's moves, `sweep` moves an act through time, `verbs` tries what a reader can press,
//! `remedy` judges advice, `delivery` tries a producer's limits on an `engine_run`, and `catalog` lists the shipped stories.
//! `tools` is the interface to Kafka's tools, which the caller supplies. This crate changes the cluster only through acts.

pub mod catalog;
pub mod challenge;
pub mod checking;
pub mod delivery;
pub mod editing;
pub mod engine_run;
pub mod facts;
pub mod free_play;
pub mod language;
pub mod raw_request;
pub mod rebuild;
pub mod recording;
pub mod remedy;
pub mod runner;
pub mod session;
pub mod slices;
pub mod story;
pub mod sweep;
pub mod tools;
pub mod unclean_election;
mod unsettled;
pub mod verbs;
pub mod work_budget;

pub use printed;
