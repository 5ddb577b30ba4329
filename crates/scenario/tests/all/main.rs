//! The integration tests of this crate as one program: one link instead of one for each file.

mod acting;
mod as_typed;
mod caption_ends;
mod captions;
mod cases;
mod challenges;
mod clients_and_versions;
mod course;
mod describe;
mod designs;
mod errors;
mod gaps;
mod groups;
mod handover;
mod jumps;
mod kafka_definitions;
mod kafka_settings;
mod language;
mod least_min_isr;
mod long_runs;
mod manual;
mod mistakes;
mod not_modelled;
mod playable;
mod printed;
mod producer;
mod questions;
mod quorum;
mod racks;
mod rate;
mod rules;
mod sends;
mod session;
mod socket;
mod stories;
mod sweeps;
mod user_actions;
mod verbs;
mod wire;

#[path = "../../../seeds.rs"]
mod seeds;
