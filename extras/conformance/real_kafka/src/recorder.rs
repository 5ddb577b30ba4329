//! Collects a recording: the file of what a real Kafka did while a story ran on it, one `Line` for each event.

use std::time::Instant;

use lab::recording::Line;

/// Collects the lines, numbers the acts and the waits for a condition, and keeps the time.
#[derive(Debug)]
pub struct Recorder {
    lines: Vec<Line>,
    last_number: u32,
    started_at: Instant,
    /// Is called with each line as it is written.
    watch: Option<fn(&Line)>,
}

impl Recorder {
    pub fn new(watch: Option<fn(&Line)>) -> Self {
        Recorder { watch, lines: Vec::new(), last_number: 0, started_at: Instant::now() }
    }

    /// Allocates the number of the next act or wait.
    pub fn next_number(&mut self) -> u32 {
        self.last_number += 1;
        self.last_number
    }

    /// The number of the latest act or wait.
    pub fn last_number(&self) -> u32 {
        self.last_number
    }

    /// Real time since the recording began.
    pub fn elapsed_ms(&self) -> u64 {
        self.started_at.elapsed().as_millis() as u64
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
