//! What the search for a loss assumes about a paste, and what in it keeps "No loss was found" from being an assurance.

use paste::basis::{Basis, EPHEMERAL, Fact, Origin};
use paste::choices::Choices;
use paste::facts::FROM_THE_PASTE;
use paste::layout::Layout;

use super::{DECIDING_FACTS, FaultKind, LossRequest};
use crate::basis;
use crate::settings::ZOOKEEPER_CAVEAT;

/// How the text was read. `LossReport` describes the fields.
#[derive(Debug, Default)]
pub(super) struct Reading {
    pub notes: Vec<String>,
    pub warnings: Vec<String>,
    pub facts: Vec<Basis>,
    pub is_inconclusive: bool,
    /// The storage is ephemeral, so a broker that goes down can lose its disk.
    pub loses_disks: bool,
}

impl Reading {
    pub fn take_layout(&mut self, layout: &Layout, request: &LossRequest) {
        self.facts = basis::table(layout, &DECIDING_FACTS);
        // The storage matters only if a broker may go down, and its disk is not among the faults anyway.
        let allows = |kind| request.allow.contains(&kind);
        let needs_storage = (allows(FaultKind::Crash) || allows(FaultKind::PowerLoss)) && !allows(FaultKind::LoseDisk);
        self.facts.retain(|basis| basis.fact != Fact::Storage || needs_storage);
        for basis in &mut self.facts {
            match (basis.origin, &request.acks) {
                (_, Some(acks)) if basis.fact == Fact::Acks => {
                    (basis.value, basis.origin, basis.line) = (acks.clone(), Origin::Chosen, None);
                }
                // The search takes the lowest possible value.
                (Origin::Tried, _) => {
                    basis.value.truncate(basis.value.find(' ').unwrap_or(basis.value.len()));
                    basis.origin = Origin::Assumed;
                }
                _ => {}
            }
        }
        self.loses_disks = needs_storage && layout.value(Fact::Storage) == EPHEMERAL;
        if self.loses_disks {
            self.notes.push("The storage is ephemeral, so the search also tries losing a disk.".into());
        }
        self.notes.extend(layout.uses_zookeeper.then(|| ZOOKEEPER_CAVEAT.into()));
        self.warnings.extend(layout.warnings().map(ToString::to_string));
        let request = basis::request(&self.facts);
        self.is_inconclusive = request.is_some() || layout.gaps.iter().any(|gap| gap.is_flaw());
        self.warnings.extend(request);
    }

    /// Takes what the story of `highwater import` says about the paste behind it. Any other story says nothing.
    pub fn take_imported_story(&mut self, story: &str, request: &LossRequest) -> Result<(), String> {
        let is_marker = |line: &str| line.trim_start_matches(['#', ' ']).starts_with(FROM_THE_PASTE);
        if !story.lines().any(is_marker) {
            return Ok(());
        }
        let is_set_up =
            |line: &str| ["cluster ", "given ", "restore", "producer "].iter().any(|start| line.starts_with(start));
        let lines = story.lines().map(|line| if is_marker(line) || is_set_up(line) { line } else { "" });
        let text = Vec::from_iter(lines).join("\n");
        self.take_layout(&paste::resolve(&paste::read(&text)?, &Choices::default())?, request);
        Ok(())
    }

    pub fn condition(&self) -> String {
        basis::condition(&self.facts).unwrap_or_default().into()
    }
}
