//! Tests of the sentences that name a cause.

mod experiments;
mod pairs;
mod random_runs;
mod rerun;
mod table;
