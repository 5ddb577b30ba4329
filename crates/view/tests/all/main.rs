//! The integration tests of this crate as one program, so that the linker runs once and not for each file.

mod actions;
mod board;
mod capacity;
mod completeness;
mod cost;
mod derived_facts;
mod editing;
mod event_log;
mod help;
mod json;
mod ledger;
mod lost_or_not;
mod message_trace;
mod named;
mod outcome;
mod outline;
mod producers;
mod queries;
mod racks;
mod record_status;
mod subjects;
mod tape;
mod timeline;
mod why;
mod why_of_groups;
mod why_of_losses_and_waits;
mod why_of_the_quorum;
mod why_of_transactions;

#[path = "../../../seeds.rs"]
mod seeds;
