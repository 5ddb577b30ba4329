//! Errors of the lab (the runner of stories on a real Kafka) itself, worded for the person who runs it.

use std::fmt;

#[derive(Clone, PartialEq, Eq)]
pub struct LabError(pub String);

pub type LabResult<T> = Result<T, LabError>;

impl fmt::Display for LabError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Debug for LabError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for LabError {}

/// Prefixes an error with what was being done.
pub trait Context<T> {
    fn context(self, what: impl fmt::Display) -> LabResult<T>;
}

impl<T, E: fmt::Display> Context<T> for Result<T, E> {
    fn context(self, what: impl fmt::Display) -> LabResult<T> {
        self.map_err(|error| LabError(format!("{what}: {error}")))
    }
}
