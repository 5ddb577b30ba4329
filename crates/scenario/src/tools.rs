//! Kafka's command-line tools, as the story language sees them.
//!
//! A story line may call a tool, such as `kafka-topics.sh --create`, and the tool changes the cluster by issuing story
//! lines of its own. This crate does not know any tool's arguments: whoever parses a story passes the tools in, and
//! the story's runs use the same ones. The crate `kafka_tools` implements them.

mod host;
mod output;

use std::fmt::Debug;

use printed::Tool;

pub use self::host::{Action, ConsoleHost, FirstArgument, Host, SECOND, StoryCommand};
pub use self::output::{Chunk, Output, Stream};

/// The tools that a story may call.
pub type Tools = &'static dyn Toolbox;

/// Parses, checks and runs one call of a tool.
pub trait Toolbox: Debug + Sync {
    /// Reads a line with the shell's quoting. A prompt, a path and a wrapper such as `docker exec` may precede the
    /// tool. Returns `None` if the line does not call one of Kafka's tools. Otherwise returns the command, and its text
    /// without prompt and comment.
    fn parse<'a>(&self, line: &'a str) -> Option<Result<(CommandLine, &'a str), CommandError>>;

    /// The first flag that is on the wrong side of the subcommand, and where it belongs. Kafka rejects such a command,
    /// and so does the console, but `run` takes it.
    fn misplaced_flag(&self, command: &CommandLine) -> Option<(String, String)>;

    /// Checks the arguments without a cluster.
    fn check(&self, command: &CommandLine, names: &dyn Names) -> Result<Effect, CommandError>;

    /// Runs the tool to its end. `files` are the names and contents of the files that it may read.
    fn run(&self, command: &CommandLine, host: &mut dyn Host, files: &[(&str, &str)]) -> Output;

    /// Why no tool can run, in a program without them.
    fn why_unavailable(&self) -> Option<&'static str> {
        None
    }
}

/// A toolbox has no state, so it does not make two stories differ.
impl PartialEq for dyn Toolbox {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for dyn Toolbox {}

/// For lines that this crate writes itself, and for programs without the tools. With it, calling a tool is an error.
pub const NO_TOOLS: Tools = &NoTools;

#[derive(Debug)]
struct NoTools;

impl Toolbox for NoTools {
    fn parse<'a>(&self, line: &'a str) -> Option<Result<(CommandLine, &'a str), CommandError>> {
        let is_tool = |word: &str| {
            let name = word.rsplit(['/', '\\']).next().unwrap_or(word);
            name.starts_with("kafka-") || matches!(name, "kcat" | "kafkacat")
        };
        // Without a flag or a script's ending, such a word is a topic, or the story command `kafka-transactions`.
        let looks_like_a_call = [" -", ".sh", ".bat"].iter().any(|mark| line.contains(mark));
        let error = CommandError { message: self.why_unavailable()?.into(), is_not_modelled: false };
        (looks_like_a_call && line.split_whitespace().any(is_tool)).then_some(Err(error))
    }

    fn misplaced_flag(&self, _: &CommandLine) -> Option<(String, String)> {
        None
    }

    fn check(&self, command: &CommandLine, _: &dyn Names) -> Result<Effect, CommandError> {
        Err(CommandError { message: format!("{} is not available here", command.program), is_not_modelled: true })
    }

    fn run(&self, _: &CommandLine, _: &mut dyn Host, _: &[(&str, &str)]) -> Output {
        Output { chunks: Vec::new(), status: 1 }
    }

    fn why_unavailable(&self) -> Option<&'static str> {
        Some("Kafka's command-line tools work only in the playground and in the highwater command")
    }
}

/// A tool's name and its arguments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommandLine {
    program: String,
    args: Vec<String>,
}

impl CommandLine {
    /// `program` is a tool's name without a path, such as `kafka-topics`.
    pub fn new(program: &str, args: Vec<String>) -> CommandLine {
        CommandLine { program: program.into(), args }
    }

    /// Such as `kafka-topics`.
    pub fn program(&self) -> &str {
        &self.program
    }

    pub fn args(&self) -> &[String] {
        &self.args
    }
}

/// What a story has declared before a line.
pub trait Names {
    /// Whether a new client cannot have this name.
    fn is_taken(&self, name: &str) -> bool;

    fn has_controller(&self, id: i32) -> bool;

    fn topic_names(&self) -> Vec<String>;

    fn partition_count(&self, topic: &str) -> usize;
}

/// Why a command line cannot run on any cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommandError {
    pub message: String,
    /// Kafka accepts the command line; only the model cannot run it.
    pub is_not_modelled: bool,
}

/// What a command line will do, as far as its arguments tell.
#[derive(Clone, PartialEq, Debug)]
pub enum Effect {
    /// It only reads. Holds the story command that prints the same, if there is one.
    Query(Option<Tool>),
    /// It changes the cluster. Holds the story text that does the same, if there is one.
    Change(Option<String>),
    /// It asks for a change that the cluster always rejects.
    Rejection,
    /// It starts a client with this story line, and closes it again. It creates `topic` if that does not exist.
    Client { start: String, topic: Option<String> },
}
