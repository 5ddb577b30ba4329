//! Answers an operator's questions about a pasted cluster by trying things on copies of it in the engine.
//!
//! The command line and the page both use [`Planner`], sentences included. It runs a bare cluster, without history, story
//! language or views, which keeps the answers fast and its WebAssembly module small.

pub mod answer;
mod answers;
mod commands;
pub mod overview;
mod setup;
mod story;
mod trial;
#[cfg(test)]
mod typescript;

use paste::choices::Choices;
use paste::group::Group;
use paste::layout::Layout;

use answer::{Answer, Fault, Question, Target};
use trial::Trial;

#[derive(Debug)]
pub struct Planner {
    layout: Layout,
    /// The cluster in the pasted state. Questions are tried on clones of it.
    present: Trial,
}

/// The story of a pasted text, with what was read and guessed as comments.
pub fn import(text: &str) -> Result<String, String> {
    let layout = read(text, &Choices::default())?;
    Ok(story::setup(&layout, &layout.notes) + &story::reassignments(&layout))
}

fn read(text: &str, choices: &Choices) -> Result<Layout, String> {
    let mut layout = paste::resolve(&paste::read(text)?, choices)?;
    if layout.brokers.is_empty() {
        let found = "No broker or partition was found in this text.".to_string();
        return Err(layout.notes.iter().fold(found, |text, note| format!("{text}\n{note}")));
    }
    setup::keep_modelled_settings(&mut layout);
    Ok(layout)
}

impl Planner {
    pub fn new(text: &str, choices: &Choices) -> Result<Planner, String> {
        let layout = read(text, choices)?;
        Ok(Planner { present: setup::restore(&layout)?, layout })
    }

    pub fn layout(&self) -> &Layout {
        &self.layout
    }

    /// Every question that applies to this cluster.
    pub fn questions(&self) -> Vec<Question> {
        let mut questions = vec![Question::Health, Question::WeakSpots];
        questions.extend(self.has_reassignment().then_some(Question::Reassignment));
        questions.extend(self.groups_by_lag().into_iter().map(|(name, _)| Question::Lag { group: name.clone() }));
        questions.extend(self.layout.quorum.leader.map(|_| Question::Controllers));
        let brokers = self.layout.brokers.iter().map(|broker| Target::Broker(broker.id));
        for target in brokers.chain(self.racks().into_iter().map(Target::Rack)) {
            let is_down = self.members(&target).iter().all(|id| !self.present.runs(*id));
            let faults = [Fault::Stop, Fault::Crash, Fault::Gone].into_iter();
            let faults = faults.filter(|fault| !is_down || *fault != Fault::Crash);
            questions.extend(faults.map(|fault| Question::WhatIf { target: target.clone(), fault }));
        }
        questions.push(Question::RollingRestart);
        questions
    }

    /// Fails if a trial does not come to rest, which extreme settings can cause.
    pub fn answer(&self, question: &Question) -> Result<Answer, String> {
        match question {
            Question::Health => self.health(),
            Question::WeakSpots => Ok(self.weak_spots()),
            Question::WhatIf { target, fault } => self.what_if(target, *fault),
            Question::RollingRestart => self.rolling_restart(),
            Question::Reassignment => self.reassignment(),
            Question::Controllers => self.controllers(),
            Question::Lag { group } => self.lag(group),
        }
    }

    fn groups_by_lag(&self) -> Vec<(&String, &Group)> {
        let mut groups = Vec::from_iter(&self.layout.groups);
        groups.sort_by_cached_key(|(_, group)| -group.lag());
        groups
    }

    fn racks(&self) -> Vec<String> {
        let mut racks: Vec<_> = self.layout.brokers.iter().filter_map(|broker| broker.rack.clone()).collect();
        racks.sort();
        racks.dedup();
        racks
    }

    fn rack_of(&self, id: i32) -> Option<&str> {
        self.layout.brokers.iter().find(|broker| broker.id == id)?.rack.as_deref()
    }

    fn members(&self, target: &Target) -> Vec<i32> {
        let ids = self.layout.brokers.iter().map(|broker| broker.id);
        ids.filter(|id| match target {
            Target::Broker(broker) => id == broker,
            Target::Rack(rack) => self.rack_of(*id) == Some(rack),
        })
        .collect()
    }
}
