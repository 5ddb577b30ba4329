//! The integration tests of this crate as one program: one link instead of one for each file.

mod asking;
mod board;
mod complete;
mod editing;
mod ledger;
mod producers;
mod record_status;
mod subjects;
mod time_line;
mod travelled;
mod what_happened;
mod why;
mod why_of_groups;
mod why_of_losses_and_waits;
mod why_of_the_quorum;
mod why_of_transactions;
