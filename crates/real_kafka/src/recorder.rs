//! Collects a recording: the file of what a real Kafka did while a story ran on it, one `Line` for each event.

use std::time::Instant;

use lab::recording::Line;

/// Collects the lines, numbers the acts and the waits for a condition, and keeps the time.
#[derive(Debug)]
pub struct Recorder {
    lines: Vec<Line>,
    number: u32,
    begun: Instant,
    /// Is called with each line as it is written.
    watch: Option<fn(&Line)>,
}

impl Recorder {
    pub fn new(watch: Option<fn(&Line)>) -> Self {
        Recorder { watch, lines: Vec::new(), number: 0, begun: Instant::now() }
    }

    /// Allocates the number of the next act or wait.
    pub fn next_number(&mut self) -> u32 {
        self.number += 1;
        self.number
    }

    /// The number of the latest act or wait.
    pub fn number(&self) -> u32 {
        self.number
    }

    pub fn begun(&self) -> Instant {
        self.begun
    }

    /// Real time since the recording began.
    pub fn ms(&self) -> u64 {
        self.begun.elapsed().as_millis() as u64
    }

    pub fn lines(&self) -> &[Line] {
        &self.lines
    }

    pub fn write(&mut self, line: Line) {
        if let Some(watch) = self.watch {
            watch(&line);
        }
        self.lines.push(line);
    }
}
