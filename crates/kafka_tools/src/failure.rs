//! The ways in which a command fails: with a Java exception or a plain message, as Kafka's tool would, or with a
//! rejection, which is Highwater's own and has no counterpart in Kafka.

use replication::base::error_code::ErrorCode;
use scenario::tools::{Output, Stream};

pub type Outcome<T = ()> = Result<T, Failure>;

/// Boxed, so that the many `Outcome`s stay small.
#[derive(Debug, Default)]
pub struct Failure(pub Box<Details>);

#[derive(Debug, Default)]
pub struct Details {
    /// The exception's class; empty if the tool exits without one.
    pub class: String,
    /// The exception's message, or else all that the tool prints.
    pub message: String,
    /// The `Caused by:` lines.
    pub causes: String,
    /// A note from Highwater, shown apart from Kafka's output.
    pub note: String,
    /// Whether the reason is that Kafka can do what was asked, and Highwater's model of it cannot.
    pub is_not_modelled: bool,
}

/// A tool's output when it fails.
impl From<String> for Failure {
    fn from(message: String) -> Self {
        Failure(Box::new(Details { message, ..Details::default() }))
    }
}

impl Failure {
    /// The tool prints this line and exits with status 1.
    pub fn line(message: &str) -> Self {
        Failure::from(format!("{message}\n"))
    }

    /// A rejection by Highwater: a note, without any output from the tool.
    pub fn rejection(note: impl Into<String>) -> Self {
        Failure::default().with_note(note.into())
    }

    /// Rejects `what`, which Kafka can do and the model cannot.
    pub fn not_modelled(what: &str) -> Self {
        Failure::rejection(format!("Not modelled: {what}. Nothing was done.")).marked_not_modelled()
    }

    pub fn too_large(what: &str, limit: usize) -> Self {
        Failure::rejection(format!("The console takes at most {limit} {what} at once."))
    }

    pub fn usage(usage: &str) -> Self {
        Failure::rejection(format!("This console understands: {usage}"))
    }

    pub fn exception(class: &str, message: &str) -> Self {
        Failure(Box::new(Details { class: class.into(), message: message.into(), ..Details::default() }))
    }

    pub fn illegal_argument(message: &str) -> Self {
        Failure::exception("java.lang.IllegalArgumentException", message)
    }

    pub fn command_failed(message: &str) -> Self {
        Failure::exception("org.apache.kafka.tools.AdminCommandFailedException", message)
    }

    pub fn operation_failed(message: &str) -> Self {
        Failure::exception("org.apache.kafka.tools.AdminOperationException", message)
    }

    pub fn number_format(text: &str) -> Self {
        Failure::exception("java.lang.NumberFormatException", &format!("For input string: \"{text}\""))
    }

    /// An error of the cluster, as it comes out of the Admin client's future.
    pub fn execution(error: ErrorCode, message: &str) -> Self {
        Failure::exception(&error.exception(), message).wrapped_in("java.util.concurrent.ExecutionException")
    }

    pub fn with_note(mut self, note: String) -> Self {
        self.0.note = note;
        self
    }

    pub fn marked_not_modelled(mut self) -> Self {
        self.0.is_not_modelled = true;
        self
    }

    pub fn caused_by(mut self, cause: &Failure) -> Self {
        self.0.causes = format!("Caused by: {}", cause.trace());
        self
    }

    /// Makes this exception the cause of a new one of `class`, as Java's `new Class(cause)` does.
    pub fn wrapped_in(self, class: &str) -> Self {
        let message = format!("{}: {}", self.0.class, self.0.message);
        Failure::exception(class, &message).caused_by(&self).with_note(self.0.note)
    }

    /// The stack trace without its frames.
    pub fn trace(&self) -> String {
        format!("{}: {}\n{}", self.0.class, self.0.message, self.0.causes)
    }

    /// The message on a line, then the trace. Most tools report an exception this way.
    pub fn message_and_trace(&self) -> String {
        self.message_line() + &self.trace()
    }

    pub fn message_line(&self) -> String {
        format!("{}\n", self.0.message)
    }
}

/// Source: Integer.parseInt.
pub fn parse_int(text: &str) -> Outcome<i32> {
    text.parse().map_err(|_| Failure::number_format(text))
}

/// Ends a command's output. A failure adds its message and note, and sets the exit status to 1.
pub fn end(output: &mut Output, outcome: Outcome) {
    if let Err(Failure(details)) = outcome {
        output.push(Stream::Stderr, &details.message);
        output.push(Stream::Note, &details.note);
        output.status = 1;
    }
}
