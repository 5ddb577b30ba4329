//! The integration tests of this crate as one program: one link instead of one for each file.

mod acting;
mod as_typed;
mod captions;
mod cases;
mod challenges;
mod course;
mod describe;
mod errors;
mod gaps;
mod groups;
mod jumps;
mod language;
mod least_min_isr;
mod long_runs;
mod manual;
mod not_modelled;
mod playable;
mod printed;
mod questions;
mod quorum;
mod racks;
mod rate;
mod rules;
mod session;
mod stories;
mod user_actions;
