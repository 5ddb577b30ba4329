//! An error in a story: its position, what was found and what was expected.
//!
//! Error codes are stable across versions. The message is built from `code`, `found` and `expected` alone, so it can be
//! translated. Stories are untrusted input: an error is a `Result`, never a panic.

use std::fmt;
use std::ops::Deref;

use super::value::quoted;

/// A place in a story's text. Lines and columns count from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct SourceLocation {
    pub line: u32,
    pub column: u32,
}

impl SourceLocation {
    /// The start of the text. An error that concerns no particular line is reported here.
    pub const START: SourceLocation = SourceLocation::new(1, 1);

    pub const fn new(line: u32, column: u32) -> Self {
        SourceLocation { line, column }
    }
}

macro_rules! codes {
    ($($(#[$doc:meta])* $variant:ident = $id:literal $phrase:literal),* $(,)?) => {
        /// Kinds of mistakes in a story.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Code {
            $($(#[$doc])* $variant),*
        }

        impl Code {
            pub const ALL: &[Code] = &[$(Code::$variant),*];

            /// The stable name of the code, such as `unknown-broker`.
            pub fn id(self) -> &'static str {
                match self { $(Code::$variant => $id),* }
            }

            /// The first part of the message; `{}` stands for `StoryError::found`.
            fn phrase(self) -> &'static str {
                match self { $(Code::$variant => $phrase),* }
            }
        }
    };
}

codes! {
    // The text as a whole.
    TextTooLong = "text-too-long" "the story is too long: {}",
    LineTooLong = "line-too-long" "this line is too long: {}",
    UnclosedQuote = "unclosed-quote" "a quote is never closed: {}",
    ControlCharacter = "control-character" "unprintable character {}",
    // The shape of a line.
    UnknownCommand = "unknown-command" "unknown command {}",
    MissingArgument = "missing-argument" "missing argument after {}",
    UnexpectedWord = "unexpected-word" "unexpected argument {}",
    UnknownKey = "unknown-key" "unexpected option {}",
    KeyTwice = "key-twice" "{} is given twice",
    BadValue = "bad-value" "cannot read {}",
    OutOfBounds = "out-of-bounds" "{} is out of bounds",
    /// One of Kafka's tools would reject these arguments on any cluster.
    ToolArguments = "tool-arguments" "cannot run {}",
    /// Kafka can do this, and the model cannot.
    NotModelled = "not-modelled" "the model cannot run {}",
    /// A remark and no mistake: the line has settings of Kafka that the model lacks.
    SettingIgnored = "setting-ignored" "not modelled: {}",
    /// A remark too: the line plays, but Kafka's tool rejects a flag on that side of its subcommand.
    MisplacedFlag = "misplaced-flag" "Kafka would refuse {} here",
    /// A remark too: the cluster is an older Kafka, and this part of it was not compared with that version.
    NotCompared = "not-compared" "this follows the rules of Kafka 4.3: {}",
    // Names.
    NoCluster = "no-cluster" "{} needs a cluster",
    ClusterTwice = "cluster-twice" "a second {}",
    UnknownBroker = "unknown-broker" "unknown broker {}",
    UnknownRack = "unknown-rack" "unknown rack {}",
    UnknownNode = "unknown-node" "unknown process {}",
    UnknownTopic = "unknown-topic" "unknown topic {}",
    UnknownPartition = "unknown-partition" "unknown partition {}",
    UnknownClient = "unknown-client" "unknown client {}",
    UnknownConnection = "unknown-connection" "no such connection: {}",
    UnknownSubject = "unknown-subject" "unknown subject {}",
    UnknownFact = "unknown-fact" "this subject has no fact {}",
    UnknownLabel = "unknown-label" "unknown label {}",
    UnknownRule = "unknown-rule" "unknown rule {}",
    UnknownInvariant = "unknown-invariant" "unknown invariant {}",
    UnknownStory = "unknown-story" "unknown story {}",
    NameTaken = "name-taken" "the name {} is taken",
    /// The producer's settings contradict each other; the Java client throws a `ConfigException`.
    ConfigConflict = "config-conflict" "conflicting settings: {}",
    // The run.
    /// `found` is a verb phrase such as "crash b1", and `expected` is the cause.
    NotPossible = "not-possible" "cannot {}",
    /// A challenge has no such move, or not any more.
    NotAllowed = "not-allowed" "this challenge does not allow {}",
    /// A run refutes what a question or a challenge claims.
    LessonFailed = "lesson-failed" "{}",
    ExpectationFailed = "expectation-failed" "found {}",
    NeverHappened = "never-happened" "this has not happened: {}",
    NotSettled = "not-settled" "still unsettled: {}",
    RunTooLong = "run-too-long" "the run is too long: {}",
    SweepTooLarge = "sweep-too-large" "this sweep is too large: {}",
    TooMuchWork = "too-much-work" "this story exceeds the work limit for automatic playback: {}",
}

/// An error and its location. It is boxed, so that each `?` passes on a pointer and does not copy the fields.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct StoryError(Box<ErrorDetails>);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ErrorDetails {
    pub code: Code,
    /// Counted from 1.
    pub line: u32,
    /// From 1, in characters.
    pub column: u32,
    /// The offending text or value. It fills the `{}` in the phrase of `code`.
    pub found: String,
    /// What was expected instead, or how to correct it.
    pub expected: String,
}

impl StoryError {
    /// `at` is the line and the column.
    pub fn new(code: Code, at: SourceLocation, found: impl Into<String>, expected: impl Into<String>) -> Self {
        StoryError(Box::new(ErrorDetails {
            code,
            line: at.line,
            column: at.column,
            found: found.into(),
            expected: expected.into(),
        }))
    }

    /// An error that shows `word` as `quoted` writes it.
    pub fn quoting(code: Code, at: SourceLocation, word: &str, expected: impl Into<String>) -> Self {
        StoryError::new(code, at, quoted(word), expected)
    }

    /// `found` comes before the story has a cluster.
    pub fn no_cluster(at: SourceLocation, found: &str) -> Self {
        StoryError::new(Code::NoCluster, at, found, "a story must start with a line such as cluster brokers=3")
    }

    #[must_use]
    pub fn with_code(mut self, code: Code) -> Self {
        self.0.code = code;
        self
    }

    #[must_use]
    pub fn with_column(mut self, column: u32) -> Self {
        self.0.column = column;
        self
    }

    /// Moves the error to the right, for a piece of a line that was parsed as if it began in column 1.
    #[must_use]
    pub fn shifted_by(mut self, columns: u32) -> Self {
        self.0.column += columns;
        self
    }

    #[must_use]
    pub fn with_expected(mut self, expected: String) -> Self {
        self.0.expected = expected;
        self
    }

    /// The message without line and column.
    pub fn message(&self) -> String {
        let separator = if self.code == Code::NotPossible { ':' } else { ';' };
        format!("{}{separator} {}", self.code.phrase().replacen("{}", &self.found, 1), self.expected)
    }
}

impl Deref for StoryError {
    type Target = ErrorDetails;

    fn deref(&self) -> &ErrorDetails {
        &self.0
    }
}

impl fmt::Display for StoryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.message())
    }
}

impl std::error::Error for StoryError {}

/// Lists the valid choices for an error message: `b1, b2, b3`. A long list ends in `…`.
pub fn choices(all: impl IntoIterator<Item = impl fmt::Display>) -> String {
    shortened_list(all.into_iter().map(|item| item.to_string()).collect())
}

/// The part of `choices` that is not generic, so that it is compiled once.
fn shortened_list(mut names: Vec<String>) -> String {
    const SHOWN: usize = 12;
    if names.is_empty() {
        return "none".into();
    }
    if names.len() > SHOWN {
        names.truncate(SHOWN);
        names.push("…".into());
    }
    names.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_message_has_location_found_and_expected() {
        let error =
            StoryError::new(Code::UnknownBroker, SourceLocation::new(7, 12), "b9", "this cluster has b1, b2, b3");
        assert_eq!(error.to_string(), "line 7, column 12: unknown broker b9; this cluster has b1, b2, b3");
    }

    #[test]
    fn codes_are_distinct() {
        let ids: std::collections::BTreeSet<_> = Code::ALL.iter().map(|code| code.id()).collect();
        assert_eq!(ids.len(), Code::ALL.len());
    }
}
