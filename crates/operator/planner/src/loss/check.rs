//! "Would our settings lose a record?": the shortest attack, and the smallest change of settings that stops it.
//!
//! A change counts as a *fix* only if two things hold. The same attack has to end with the record acknowledged and in
//! the leader's log, so rejecting the write is not enough. And a new search has to need more or graver faults than
//! before, so a change that escapes this one attack by luck is not enough either.

use std::collections::VecDeque;

use paste::basis::{SAFE_COPIES, SAFE_MIN_ISR};
use paste::facts::MIN_ISR;
use serde::Serialize;
use simulation::ledger::loss::Cause;

use super::configuration::REPLICATION_FACTOR;
use super::reading::Reading;
use super::start::add_trials_for;
use super::story::{self, Ending, WrittenRun};
pub use super::story::{AttackAct, AttackStep, RecordState};
use super::trial::Trial;
use super::{FaultKind, LossCase, LossOutcome, LossReport, LossSearch};
use crate::settings::{FLUSH_MESSAGES, UNCLEAN_ELECTION};

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct CheckReport {
    pub search: LossReport,
    /// The kinds of fault that were tried. A paste can add to those of the request.
    pub kinds: Vec<FaultKind>,
    /// Every case has acks=all, no unclean elections, a minimum ISR of at least 2 and a replica to spare.
    pub is_recommended: bool,
    pub attack: Option<AttackRun>,
    pub fix: Option<Fix>,
    /// Until then, the other fields may be incomplete.
    pub is_done: bool,
}

/// An attack, played against one set of settings.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct AttackRun {
    pub case: LossCase,
    pub story: String,
    pub steps: Vec<AttackStep>,
    /// Absent if the record is kept, or was lost in none of these ways.
    pub cause: Option<LossCause>,
    /// With these settings, writes stop once this many of the partition's brokers are down.
    pub writes_stop_with: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum LossCause {
    NeverAppended,
    NotCopied,
    DeposedLeader,
    UncleanElection,
    LastKnownLeader,
    Unflushed,
    DiskLost,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Fix {
    pub changes: Vec<SettingChange>,
    /// The same attack against the changed settings.
    pub run: AttackRun,
    /// The faults of the shortest attack on the changed settings; empty if the search found none.
    pub remaining: Vec<FaultKind>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SettingChange {
    #[cfg_attr(
        feature = "typescript",
        ts(type = "'acks' | 'unclean.leader.election.enable' | 'replication.factor' | 'min.insync.replicas' | \
                   'flush.messages'")
    )]
    pub name: &'static str,
    pub value: String,
}

/// A check that is computed a part at a time, by calls of `advance`.
#[derive(Debug)]
pub struct LossCheck {
    search: LossSearch,
    attack: Option<AttackRun>,
    /// The changes that have not been tried yet, the smallest first.
    candidates: VecDeque<Vec<SettingChange>>,
    /// A change that stops the attack, and the search for another attack on it.
    on_trial: Option<(Fix, LossSearch)>,
    fix: Option<Fix>,
}

impl LossCheck {
    pub fn new(search: LossSearch) -> LossCheck {
        LossCheck { search, attack: None, candidates: VecDeque::new(), on_trial: None, fix: None }
    }

    /// Continues for about this many steps of the engine, or to the end of one of its searches.
    pub fn advance(&mut self, steps: u64) -> Result<CheckReport, String> {
        let search = self.search.advance(steps)?;
        if self.attack.is_some() {
            self.look_for_fix(steps)?;
        } else if let Some((lost, written)) = &self.search.loss {
            self.attack = Some(AttackRun::new(&self.search.starts[lost.case.index], written.clone()));
            self.candidates = candidates(&lost.case.summary).into();
        }
        let is_searching = matches!(search.outcome, LossOutcome::Searching { .. });
        Ok(CheckReport {
            kinds: self.search.request.allow.clone(),
            is_recommended: !search.is_inconclusive && search.cases.iter().all(is_recommended),
            attack: self.attack.clone(),
            fix: self.fix.clone(),
            is_done: !is_searching && self.on_trial.is_none() && self.candidates.is_empty(),
            search,
        })
    }

    fn look_for_fix(&mut self, steps: u64) -> Result<(), String> {
        let Some((lost, _)) = &self.search.loss else { return Ok(()) };
        let Some((mut fix, mut search)) = self.on_trial.take() else {
            if let Some(changes) = self.candidates.pop_front() {
                self.on_trial = self.try_against(lost, changes)?;
            }
            return Ok(());
        };
        if matches!(search.advance(steps)?.outcome, LossOutcome::Searching { .. }) {
            self.on_trial = Some((fix, search));
            return Ok(());
        }
        let effort = |trial: &Trial| (trial.faults().count(), trial.severity());
        let next_loss = search.loss.as_ref().map(|(trial, _)| trial);
        if next_loss.is_none_or(|next| effort(next) > effort(lost)) {
            fix.remaining = next_loss.into_iter().flat_map(Trial::faults).map(|fault| fault.kind).collect();
            self.fix = Some(fix);
            self.candidates.clear();
        }
        Ok(())
    }

    /// Plays the attack of `lost` against the changed settings. `None` unless the record is kept.
    fn try_against(&self, lost: &Trial, changes: Vec<SettingChange>) -> Result<Option<(Fix, LossSearch)>, String> {
        let Some(start) = changed_start(lost, &changes) else { return Ok(None) };
        let repeated = start.repeating(&lost.repaired().events);
        if !repeated.is_kept() {
            return Ok(None);
        }
        let run = AttackRun::new(&start, story::write(&repeated, Ending::Kept)?);
        let search = LossSearch::starting_with(vec![start], Reading::default(), self.search.request.clone());
        Ok(Some((Fix { changes, run, remaining: Vec::new() }, search)))
    }
}

/// The trial without any move for the changed settings. `None` if they are beyond a limit of the search.
fn changed_start(lost: &Trial, changes: &[SettingChange]) -> Option<Trial> {
    let (mut configuration, mut trials) = (lost.case.configuration.clone()?, Vec::new());
    changes.iter().try_for_each(|change| configuration.set(change.name, &change.value)).ok()?;
    add_trials_for(&configuration, &mut trials).ok()?;
    trials.pop()
}

impl AttackRun {
    fn new(start: &Trial, WrittenRun { story, steps, cause }: WrittenRun) -> AttackRun {
        let cause = cause.and_then(|cause| match cause {
            Cause::NeverAppended { .. } => Some(LossCause::NeverAppended),
            Cause::NotCopied { .. } => Some(LossCause::NotCopied),
            Cause::DeposedLeader { .. } => Some(LossCause::DeposedLeader),
            Cause::UncleanElection { .. } => Some(LossCause::UncleanElection),
            Cause::LastKnownLeader { .. } => Some(LossCause::LastKnownLeader),
            Cause::Unflushed { .. } => Some(LossCause::Unflushed),
            Cause::DiskLost { .. } => Some(LossCause::DiskLost),
            Cause::RuleOff { .. } | Cause::LeaderWithout { .. } | Cause::TopicDeleted | Cause::MetadataLost => None,
        });
        let (case, writes_stop_with) = (start.case.summary.clone(), start.brokers_down_to_stop_writes());
        AttackRun { case, story, steps, cause, writes_stop_with }
    }
}

fn value_in<'a>(case: &'a LossCase, name: &str) -> Option<&'a str> {
    case.settings.iter().find_map(|setting| setting.strip_prefix(name)?.strip_prefix('='))
}

fn min_isr(case: &LossCase) -> usize {
    value_in(case, MIN_ISR).and_then(|value| value.parse().ok()).unwrap_or(1)
}

fn change(name: &'static str, value: impl ToString) -> SettingChange {
    SettingChange { name, value: value.to_string() }
}

/// The changes that lead to the recommended settings, the cheapest first. A higher minimum comes last, because without
/// a replica to spare it lets one failure stop all writes.
fn missing_recommendations(case: &LossCase) -> Vec<SettingChange> {
    let missing = [
        (value_in(case, "acks") != Some("all")).then(|| change("acks", "all")),
        value_in(case, UNCLEAN_ELECTION).map(|_| change(UNCLEAN_ELECTION, false)),
        (case.copies < SAFE_COPIES).then(|| change(REPLICATION_FACTOR, SAFE_COPIES)),
        (min_isr(case) < SAFE_MIN_ISR).then(|| change(MIN_ISR, SAFE_MIN_ISR)),
    ];
    missing.into_iter().flatten().collect()
}

fn is_recommended(case: &LossCase) -> bool {
    let has_rule_off = case.settings.iter().any(|setting| setting.ends_with("=off"));
    missing_recommendations(case).is_empty() && min_isr(case) < case.copies && !has_rule_off
}

/// The sets of changes to try, in order: the recommended settings, the fewest first; then those with one more replica;
/// then those with a flush of every record, which Kafka's documentation advises against.
fn candidates(case: &LossCase) -> Vec<Vec<SettingChange>> {
    let missing = missing_recommendations(case);
    let subset = |bits: usize| {
        let chosen = missing.iter().enumerate().filter(|(index, _)| bits >> index & 1 == 1);
        Vec::from_iter(chosen.map(|(_, change)| change.clone()))
    };
    let mut subsets = Vec::from_iter((0..1 << missing.len()).map(subset));
    subsets.sort_by_key(Vec::len);
    let mut all = subsets[1..].to_vec();
    for extra in [change(REPLICATION_FACTOR, case.copies.max(SAFE_COPIES) + 1), change(FLUSH_MESSAGES, 1)] {
        let others = subsets.iter().filter(|changes| changes.iter().all(|change| change.name != extra.name));
        all.extend(others.map(|changes| changes.iter().chain([&extra]).cloned().collect()));
    }
    all
}
