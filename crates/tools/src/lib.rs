//! Kafka's command-line tools, from arguments to output and exit status, and the small shell of the page's console.
//!
//! `kafka` has one module for each tool. A tool checks its arguments as Kafka's does, reads the cluster, and changes it
//! only by giving its `Host` story lines, the commands in which scenarios are written. `printed` formats the output,
//! `annotate` finds the parts of it that the page explains, `shell` adds pipes, files and jobs, and `complete` suggests
//! the next word.

pub mod annotate;
pub mod complete;
mod context;
mod failure;
mod host;
mod json;
mod kafka;
mod options;
mod pattern;
pub mod printed;
mod properties;
pub mod shell;
mod standalone;
mod text;

pub use context::{Chunk, Effect, Output, Stream};
pub use host::{Action, ConsoleHost, FirstArgument, Host, SECOND, StoryCommand};
pub use properties::choices;
pub use standalone::{CommandError, CommandLine, Names};
