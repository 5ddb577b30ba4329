//! A run's text output, which follows `---` in a story file.
//!
//! One line per act and per event, with the time since `begin`; with `trace all`, every step. Reviewers read its diff
//! when the engine changes. The page has its own sentences.

use std::fmt::Write;

use replication::base::id::NodeId;
use simulation::act::Direction;
use simulation::cluster::Cluster;
use simulation::event::{Happening, Step};
use simulation::history::Observed;

use crate::checking::found_text;
use crate::language::command::Command;
use crate::reading::node_name;
use crate::runner::{Done, Mark, Runner};

/// The whole recording, from `begin` to the end.
pub fn recording(run: &mut Runner, trace_all: bool) -> String {
    let begin = run.begin.unwrap_or(Mark { position: 0, time: 0 });
    let mut out = Writing { zero: begin.time, out: String::new() };
    let findings = run.history.track().findings().to_vec();
    // The track keeps only the weightier moments of a long run, so every step is replayed and judged again.
    let mut replay = run.history.replay_from(begin.position);
    for done in run.done.iter().filter(|done| done.from.position >= begin.position) {
        out.line(done);
        while let Some((observed, after)) = replay.next_up_to(done.to.position) {
            let mut found = findings.iter().filter(|(at, _)| *at == observed.step.number).peekable();
            if trace_all || observed.is_moment() || found.peek().is_some() {
                out.step(&after.cluster, &observed, trace_all);
            }
            for (_, finding) in found {
                out.add(observed.step.at.0, &format!("! {}", found_text(&after.cluster, finding)));
            }
        }
    }
    out.out
}

struct Writing {
    zero: u64,
    out: String,
}

impl Writing {
    fn add(&mut self, time: u64, what: &str) {
        let since = time.saturating_sub(self.zero);
        let _ = writeln!(self.out, "{:>4}.{:06}  {what}", since / 1_000_000, since % 1_000_000);
    }

    fn line(&mut self, done: &Done) {
        let text = &done.line.text;
        match &done.line.command {
            Command::Say { headline, .. } => self.add(done.from.time, &format!("  -- {headline}")),
            _ if done.line.group.acts() && done.line.tool.is_none() => self.add(done.from.time, &format!("> {text}")),
            _ => {}
        }
        if let Some(printed) = &done.printed {
            self.add(done.from.time, &format!("> {text}"));
            self.out.push_str(printed);
        }
    }

    fn step(&mut self, cluster: &Cluster, observed: &Observed, trace_all: bool) {
        let step = &observed.step;
        if trace_all {
            let happened = happening(cluster, step);
            self.add(step.at.0, &format!("[{}] {happened}", step.number));
        }
        for change in &observed.changes {
            if let Some(what) = change.trace(cluster, trace_all) {
                self.add(step.at.0, &what);
            }
        }
    }
}

fn happening(cluster: &Cluster, step: &Step) -> String {
    let name = |id: NodeId| node_name(cluster, id);
    match &step.happening {
        Happening::Arrived { connection, direction, api, .. } => match direction {
            Direction::Request => format!("{} ← {} from {}", name(connection.to), api.name(), name(connection.from)),
            Direction::Response => {
                format!("{} ← answer to {} from {}", name(connection.from), api.name(), name(connection.to))
            }
        },
        Happening::Disconnected { connection, told, .. } => {
            let other = if *told == connection.from { connection.to } else { connection.from };
            format!("{} learns that its connection with {} is gone", name(*told), name(other))
        }
        Happening::Refused { connection } => format!("{} is refused by {}", name(connection.from), name(connection.to)),
        Happening::InSocket { connection, direction } => {
            let receiver = match direction {
                Direction::Request => connection.to,
                Direction::Response => connection.from,
            };
            format!("a message waits in a socket of {}", name(receiver))
        }
        Happening::Lost { connection, .. } => {
            format!("a message between {} and {} is lost", name(connection.from), name(connection.to))
        }
        Happening::TimerFired { node, timer, .. } => format!("{}: timer {timer:?}", name(*node)),
        Happening::TimerOverdue { node, timer } => format!("{}: timer {timer:?} is overdue", name(*node)),
        Happening::Late { node } => format!("{} gets what waited for it", name(*node)),
        Happening::Called { client } => format!("the application of {} sends", name(NodeId::Client(*client))),
        Happening::Operated => "done".into(),
        Happening::Waited => "time passes".into(),
        Happening::Ineffective(why) => format!("nothing: {why:?}"),
    }
}
