//! What Kafka's command line prints at a position: the commands of a console with their output.

use scenario::printed::{Console, Printout, Tool, admin};
use scenario::session::Session;
use serde::Serialize;

use crate::session_view::told;
use crate::story::StoryError;

/// Lines of one output that are shown; of a longer one the last.
const LINES: usize = 400;
/// Console clients whose output is kept between calls.
const WATCHED: usize = 8;

/// A command, and what it has printed.
#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Printed {
    /// As one would type it, without where the cluster is.
    pub command: String,
    /// Each line ends with a line feed.
    pub output: String,
    /// Earlier lines that are left out.
    pub left_out: u32,
    /// It has ended; one that has not waits, or runs on.
    pub done: bool,
}

/// The console clients that were asked for lately, the latest first, with what they have printed.
#[derive(Clone, Debug, Default)]
pub struct Watched(Vec<Console>);

impl Watched {
    /// Drops the cache after the run or its past changed.
    pub fn forget(&mut self) {
        self.0.clear();
    }

    /// What a story line that prints would print at the position looked at last; without one, what administrators have had
    /// printed so far.
    pub fn print(&mut self, session: &mut Session, line: &str) -> Result<Vec<Printed>, StoryError> {
        if line.is_empty() {
            let position = session.history().position();
            let all = admin::transcript(session.history_mut(), position);
            return Ok(all.into_iter().map(shown).collect());
        }
        let tool = session.printing(line).map_err(|mistake| told(&mistake))?;
        let printed = match tool {
            Tool::ConsoleProducer(_) | Tool::ConsoleConsumer { .. } => {
                let known = self.0.iter().position(|console| console.tool == tool);
                let console = known.map_or_else(|| Console::new(tool), |at| self.0.remove(at));
                self.0.insert(0, console);
                self.0.truncate(WATCHED);
                self.0[0].print(session.history_mut())
            }
            _ => session.print(&tool),
        };
        Ok(vec![shown(printed)])
    }
}

fn shown(Printout { command, output, done }: Printout) -> Printed {
    Printed { command, output, left_out: 0, done }
}

impl Printed {
    /// With only its last lines.
    pub(crate) fn shortened(self) -> Printed {
        let left_out = self.output.lines().count().saturating_sub(LINES);
        let output = self.output.split_inclusive('\n').skip(left_out).collect();
        Printed { output, left_out: left_out as u32, ..self }
    }
}
