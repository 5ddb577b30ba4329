//! The console's shell and Kafka's tools, on real runs.

mod clients;
mod outages;
mod pasting;
mod plans;
mod recorded;
mod settings;
mod shell;
mod story_lines;
mod terminal;
mod throttles;
mod unrecorded;
