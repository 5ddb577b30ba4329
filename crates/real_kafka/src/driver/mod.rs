//! Drives a real cluster through a story. This file holds the state of the run and records each act and wait; `lines` maps the
//! story's lines to the other modules.
//!
//! Model time and real time are unrelated, so the lab keeps a story's order and not its times. `settle`, `run` and `run until`
//! let the cluster come to rest and take a snapshot. A `run` shorter than a broker session does not wait for a dead broker to be
//! fenced, and no snapshot is taken while such a session is still running.

mod admin;
mod checks;
mod consuming;
pub(crate) mod java_lines;
mod java_waits;
mod lines;
mod links;
mod processes;
mod producing;
mod quorum;
mod requests;
mod waiting;

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use lab::act::{Act, Link, Tool as LabTool};
use lab::recording::{Line, Played, Wait, Want};
use scenario::language::command::Command;
use scenario::story::Story;
use serde_json::Value;

use crate::clients::Clients;
use crate::error::Outcome;
use crate::expecting::Engine;
use crate::lab::Lab;
use crate::support::has_java_clients;
use crate::tape::Tape;

/// A wait that ends this fast found its condition already true.
const AT_ONCE: Duration = Duration::from_millis(25);
/// How long a request is waited for before the story goes on.
const PATIENCE_MS: u32 = 3_000;

/// A story in progress on a lab.
#[derive(Debug)]
pub struct Driver<'a> {
    pub lab: &'a mut Lab,
    pub tape: &'a mut Tape,
    clients: Clients,
    has_java_clients: bool,
    /// The processes that the story crashes, by name.
    crashing: BTreeSet<String>,
    engine: Engine,
    /// Raw requests by the story's names: their act's number.
    answers: BTreeMap<String, u32>,
    /// Links that are held, cut.
    held: Vec<Link>,
    cut: Vec<Link>,
    /// Something was done since the last look.
    moved: bool,
    /// The last that was done was a step on a held link.
    stepped: bool,
    /// Links were healed since the last look.
    healed: bool,
    /// A process was started since the cluster was last at rest.
    started: bool,
    /// Something was done to a process or a link since the quorum was last stable.
    may_elect: bool,
    /// How long the last request kept its tool waiting in vain.
    tool_timeout_ms: u32,
    /// Controllers by role and alias.
    roles: BTreeMap<String, i32>,
    /// The current line.
    line: u32,
    /// Requests that the story prints. Kafka's own tool sends them, so that its output can be compared.
    printed: BTreeSet<String>,
}

impl<'a> Driver<'a> {
    pub fn new(lab: &'a mut Lab, tape: &'a mut Tape, story: &Story) -> Self {
        let crashing = story.lines.iter().flat_map(|line| match &line.command {
            Command::Crash(names) => &names[..],
            _ => &[],
        });
        Driver {
            has_java_clients: has_java_clients(story),
            crashing: crashing.map(ToString::to_string).collect(),
            lab,
            tape,
            engine: Engine::new(story),
            clients: Clients::default(),
            answers: BTreeMap::new(),
            held: Vec::new(),
            cut: Vec::new(),
            moved: false,
            stepped: false,
            healed: false,
            started: false,
            may_elect: true,
            tool_timeout_ms: 0,
            roles: BTreeMap::new(),
            line: 0,
            printed: BTreeSet::new(),
        }
    }

    /// Does an act and writes it down.
    pub async fn act(&mut self, act: Act) -> Outcome<Value> {
        let n = self.tape.next_number();
        let result = self.lab.act(n, &act).await?;
        self.stepped = matches!(act, Act::Step { .. });
        let looks = match &act {
            Act::Tool(tool) => !matches!(tool, LabTool::Ask { .. } | LabTool::Line { changes: true, .. }),
            _ => matches!(act, Act::Describe { .. } | Act::Fetch { .. } | Act::ListOffsets { .. }),
        };
        self.moved |= !looks;
        self.may_elect |= !looks && (result.is_null() || matches!(act, Act::ChangeVoter { .. }));
        self.healed |= matches!(act, Act::Heal { .. });
        self.started |= matches!(act, Act::Start { .. });
        self.record_act(n, act, result.clone());
        Ok(result)
    }

    fn record_act(&mut self, n: u32, act: Act, result: Value) {
        let ms = self.tape.ms();
        self.tape.write(Line::Act(Played { n, line: self.line, act, result, ms }));
    }

    async fn wait(&mut self, want: Want) -> Outcome<()> {
        let begun = Instant::now();
        let came = self.lab.wait(&want).await?;
        self.started &= want != Want::Rest;
        // What was so already is no news.
        self.moved |= begun.elapsed() > AT_ONCE;
        self.record_wait(want, came);
        Ok(())
    }

    fn record_wait(&mut self, want: Want, came: bool) {
        let (n, ms) = (self.tape.next_number(), self.tape.ms());
        self.tape.write(Line::Wait(Wait { n, line: self.line, want, came, ms }));
    }
}
