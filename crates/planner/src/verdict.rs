//! Combines the answers for all readings of a paste into one.
//!
//! A verdict stands only if every reading has the same outcome. Steps are shown only if they work on every reading. A good
//! verdict also needs a paste without gaps, and says which topics it covers.

use std::borrow::Cow;

use paste::facts::Version;
use paste::layout::{Broker, Gap, Scope};
use paste::words::{count, list};

use crate::Planner;
use crate::advice::Plan;
use crate::answer::{Answer, Fault, Outcome, Question, Step, Target, Tone};
use crate::model::cluster::Cluster;
use crate::model::reading::{Reading, Unknown};
use crate::story::{Excerpt, Scene};

/// The answer for one reading. The steps of its `answer` follow those of its plan.
#[derive(Clone)]
pub(crate) struct Draft<'a> {
    pub answer: Answer,
    /// `None` if there is nothing to do, or no way to do it.
    pub plan: Option<Plan<'a>>,
    pub scenes: Vec<Scene>,
    /// Why racks that the text does not give could turn a good verdict into a bad one.
    pub rack_doubt: Option<String>,
}

impl<'a> Draft<'a> {
    pub fn new(answer: Answer) -> Self {
        Draft { answer, plan: None, scenes: Vec::new(), rack_doubt: None }
    }

    /// `None` means that no steps reached what they are for, and the answer says so.
    pub fn with_plan(mut answer: Answer, plan: Option<Plan<'a>>) -> Self {
        if plan.is_none() {
            answer.add_sentence("No safe steps were found for the brokers that the text names.");
        }
        Draft { plan, ..Draft::new(answer) }
    }
}

type Readings<'a> = Vec<Cow<'a, (Reading, Cluster)>>;

impl Planner {
    /// Fails if the cluster lacks what the question is about, or if a trial does not come to rest, which extreme settings
    /// can cause.
    pub fn answer(&self, question: &Question) -> Result<Answer, String> {
        let brokers = if let Question::WhatIf { target, .. } = question { self.members(target) } else { Vec::new() };
        let Draft { mut answer, scenes, .. } = match question {
            Question::Lag { group } => self.lag(group)?,
            Question::WhatIf { target, .. } if brokers.is_empty() => {
                return Err(format!("This cluster has no {target}."));
            }
            _ => self.combine(question, &brokers)?,
        };
        let played = scenes.iter().flat_map(Scene::partitions).copied();
        let found = answer.findings.iter().flat_map(|finding| &finding.partitions);
        let affected = played.chain(found.filter_map(|name| self.index_named(name)));
        let excerpt = Excerpt::of(&self.layout, &Vec::from_iter(affected.take(Excerpt::PARTITIONS)), &brokers);
        (answer.setup, answer.play) = (excerpt.setup(), excerpt.play(&scenes, &answer.question));
        Ok(answer)
    }

    fn draft(&self, question: &Question, cluster: &Cluster) -> Result<Draft<'_>, String> {
        match question {
            Question::Health => Ok(self.health(cluster)),
            Question::WeakSpots => Ok(self.weak_spots(cluster)),
            Question::WhatIf { target, fault } => self.what_if(cluster, target, *fault),
            Question::RollingRestart => self.rolling_restart(cluster),
            Question::Reassignment => self.reassignment(cluster),
            Question::Controllers => self.controllers(cluster),
            Question::Lag { group } => self.lag(group),
        }
    }

    /// Where the text names no controllers, the brokers may be the voters. That makes one more reading if two voters can be
    /// away at once: one that is down and one of `brokers`, or two of `brokers`.
    fn readings_without(&self, brokers: &[i32]) -> Result<Readings<'_>, String> {
        let mut readings = Vec::from_iter(self.readings.iter().map(Cow::Borrowed));
        if !self.layout.quorum.voters.is_empty() || self.layout.uses_zookeeper {
            return Ok(readings);
        }
        let ids = self.layout.brokers.iter().filter(|broker| !broker.made_up).map(|broker| broker.id);
        let with_one_down = self
            .readings
            .iter()
            .find_map(|of| Some((of, ids.clone().find(|id| !of.1.runs(*id) && of.1.status(*id).is_some())?)));
        let (reading, cluster) = with_one_down.map_or(&self.readings[0], |(of, _)| of);
        let mut leaving = brokers.iter().copied().filter(|id| cluster.runs(*id));
        let Some(first) = leaving.next() else { return Ok(readings) };
        let Some(second) = with_one_down.map(|(_, down)| down).or_else(|| leaving.next()) else { return Ok(readings) };
        if let Some(other) = ids.clone().find(|id| cluster.runs(*id) && ![first, second].contains(id)) {
            let voters = vec![other, first, second];
            let with_quorum = || {
                let mut cluster = cluster.clone();
                cluster.set_voters(voters.clone()).map(|()| cluster)
            };
            let mut cluster = self.combined.get_or_init(with_quorum).clone()?;
            cluster.rename_voters(voters.clone());
            readings.push(Cow::Owned((Reading { combined: voters, ..reading.clone() }, cluster)));
        }
        Ok(readings)
    }

    fn combine(&self, question: &Question, brokers: &[i32]) -> Result<Draft<'_>, String> {
        let readings = self.readings_without(brokers)?;
        let drafts = readings.iter().map(|of| self.draft(question, &of.1)).collect::<Result<Vec<_>, _>>()?;
        let likely = &drafts[0].answer;
        // For the controllers, the number in the verdict is the answer.
        let disagrees = |other: &Answer| match question {
            Question::Controllers => other.verdict != likely.verdict,
            _ => other.outcome != likely.outcome,
        };
        let is_open = drafts.iter().any(|draft| disagrees(&draft.answer));
        let differing = Vec::from_iter((0..drafts.len()).filter(|at| match is_open {
            true => disagrees(&drafts[*at].answer),
            false => {
                let other = &drafts[*at].answer;
                other.verdict != likely.verdict || readings[*at].0.combined.is_empty() && harms(other) != harms(likely)
            }
        }));
        let mut unknown = deciding_facts(&readings, &differing);
        let assumption = |at: usize, other: usize| {
            let facts = readings[at].0.differences(&readings[other].0);
            list(facts.into_iter().map(|fact| readings[at].0.assumption(fact, &self.layout)))
        };
        let not_said = |facts: &[Unknown]| {
            let facts = Vec::from_iter(facts.iter().map(|fact| fact.describe(&self.layout)));
            format!("The text does not say {}.", facts.join(", nor "))
        };

        let mut answer = likely.clone();
        if let (Some(&other), true) = (differing.first(), is_open) {
            let (better, worse) = if likely.tone <= drafts[other].answer.tone { (0, other) } else { (other, 0) };
            let [good, bad] = [better, worse].map(|at| &drafts[at].answer);
            let [if_good, if_bad] = [assumption(better, worse), assumption(worse, better)];
            answer.conclude_unknown(format!("{} If {if_good}: {}", not_said(&unknown), good.verdict));
            answer.add_sentence(format!("If {if_bad}: {} {}", bad.verdict, bad.reason));
            answer.findings.clone_from(&bad.findings);
        } else if let Some(&other) = differing.first() {
            answer.add_sentence(format!("{} This is the answer if {}.", not_said(&unknown), assumption(0, other)));
            let verdict = &drafts[other].answer.verdict;
            if *verdict != likely.verdict {
                answer.add_sentence(format!("If {}: {verdict}", assumption(other, 0)));
            }
        }
        if self.layout.open.has_dead_voter && !unknown.contains(&Unknown::VoterState) {
            let guess = readings[0].0.assumption(Unknown::VoterState, &self.layout);
            answer.add_sentence(format!("That {guess} is a guess: the status shows that one is, but not which."));
            unknown.push(Unknown::VoterState);
        }
        let mut lookups = Vec::from_iter(unknown.iter().map(|fact| self.command_that_settles(*fact)));
        lookups.extend(self.qualify(question, &mut answer, brokers));
        if let Some(doubt) = &drafts[0].rack_doubt {
            match answer.outcome {
                Outcome::Ok => answer.conclude_unknown(format!("{doubt} If not: {} {}", answer.verdict, answer.reason)),
                _ => answer.add_sentence(doubt),
            }
            lookups.extend((answer.outcome == Outcome::Unknown).then(|| self.list_brokers()));
        }

        // Steps that repair something help whatever the verdict. Steps that do what was asked about need a verdict.
        let repairs = match question {
            Question::Health => likely.outcome == Outcome::Harmful,
            Question::WhatIf { fault, .. } => *fault != Fault::Stop,
            _ => false,
        };
        let mut candidates =
            Vec::from_iter((0..drafts.len()).filter(|_| repairs || answer.outcome != Outcome::Unknown));
        candidates.retain(|at| drafts[*at].plan.as_ref().is_some_and(|plan| !plan.steps().is_empty()));
        // Only the extremes of an unknown ISR are tried. What does no harm in both can do harm in between: a stop takes
        // nothing from a partition that is fully in sync, nor from one that refuses writes already.
        let lacks_isr = readings.iter().any(|of| of.0.only_leaders_in_sync);
        if lacks_isr && !matches!(question, Question::Health | Question::Controllers) {
            if answer.outcome == Outcome::Ok {
                answer.conclude_unknown(format!("{} If all are: {}", not_said(&[Unknown::Isr]), answer.verdict));
            }
            candidates.clear();
            lookups.push(self.command_that_settles(Unknown::Isr));
        }
        // Of several brokers that are down, only one is tried as a voter, and the order of the starts depends on which it is.
        let has_several_down =
            |cluster: &Cluster| self.layout.brokers.iter().filter(|broker| !cluster.runs(broker.id)).count() > 1;
        if repairs && readings.iter().any(|of| !of.0.combined.is_empty() && has_several_down(&of.1)) {
            candidates.clear();
            lookups.push(self.command_that_settles(Unknown::Roles));
        }
        if *question == Question::Health {
            // Where the ISR is unknown, the cluster is only known to be healthy after waiting for every follower.
            candidates.sort_by_key(|at| !readings[*at].0.only_leaders_in_sync);
        }
        let holds = |at: usize| {
            let mut others = readings.iter().enumerate().filter(|(other, _)| *other != at);
            drafts[at].plan.as_ref().is_some_and(|plan| others.all(|(_, reading)| plan.holds_for(&reading.1)))
        };
        let chosen = candidates.iter().copied().find(|at| holds(*at));
        if chosen.is_none() && !candidates.is_empty() {
            answer.add_sentence("No steps work for everything that the text leaves open.");
            let facts = deciding_facts(&readings, &Vec::from_iter(1..readings.len()));
            lookups.extend(facts.into_iter().map(|fact| self.command_that_settles(fact)));
        }
        answer.steps = self.lookup_step(lookups).into_iter().collect();
        answer
            .steps
            .extend(chosen.and_then(|at| drafts[at].plan.as_ref()).into_iter().flat_map(|of| self.steps_of(of)));
        let further = drafts[chosen.unwrap_or(0)].answer.steps.iter();
        answer.steps.extend(further.filter(|step| step.action.is_none() || chosen.is_some()).cloned());
        // The story is that of the layout, in which no doubtful voter is down.
        let mut scenes = if self.layout.open.has_dead_voter { Vec::new() } else { drafts[0].scenes.clone() };
        // The stage plays the likely reading, so it gets that draft's words. They also name no topic without a partition
        // number, which sharing would not replace.
        for scene in scenes.iter_mut().filter(|scene| matches!(scene, Scene::Verdict)) {
            *scene = match answer.outcome {
                Outcome::Unknown => {
                    Scene::say("answer", "The paste cannot tell. This is one possibility.", &likely.reason)
                }
                _ => Scene::say("answer", &likely.verdict, &likely.reason),
            };
        }
        Ok(Draft { scenes, ..Draft::new(answer) })
    }

    fn lookup_step(&self, mut commands: Vec<String>) -> Option<Step> {
        commands.sort();
        commands.dedup();
        let these = if commands.len() == 1 { "this command" } else { "these commands" };
        let step = Step::lookup(format!("Add the output of {these} to the paste."), commands.join("\n"));
        (!commands.is_empty()).then_some(step)
    }

    fn command_that_settles(&self, fact: Unknown) -> String {
        match fact {
            Unknown::MinIsr if self.layout.version == Version::Before3_7 => {
                self.tool("configs", "--describe --all --entity-type topics")
            }
            Unknown::MinIsr | Unknown::Isr => self.tool("topics", "--describe"),
            Unknown::BrokerState | Unknown::BrokerExistence => self.list_brokers(),
            Unknown::VoterState | Unknown::Roles => self.describe_quorum(),
        }
    }

    /// Why the paste cannot support a good verdict about partitions.
    fn gap(&self) -> Option<&'static str> {
        let first = self.layout.gaps.first().map(|gap| match gap {
            Gap::UnreadableRows => "Some rows of the text could not be read.",
            Gap::MissingRows => "A header counts more partitions than the text has rows for.",
            Gap::Filtered => "The command in the text lists only the partitions that pass its filter.",
            Gap::MadeUpTopics => "The text lists no replicas, so the partitions are made up.",
            Gap::PartialRows => "The text shows only a part of the state of some partitions.",
            Gap::ExtraControllers => "The quorum has more voters than the model runs.",
        });
        first.or(self.layout.topics.is_empty().then_some("The text lists no partition."))
    }

    /// Withdraws or limits a verdict that the paste does not support. Returns the command that would support it.
    fn qualify(&self, question: &Question, answer: &mut Answer, brokers: &[i32]) -> Option<String> {
        let (layout, describe) = (&self.layout, self.tool("topics", "--describe"));
        if *question == Question::Controllers {
            if layout.gaps.contains(&Gap::ExtraControllers) {
                answer.conclude_unknown(format!("The quorum has more voters than the model runs. {}", answer.reason));
            }
            return None;
        }
        if let Some(id) = brokers.iter().find(|id| layout.broker(**id).is_some_and(|broker| broker.made_up)) {
            answer.conclude_unknown(format!("Broker {id} is made up: the text does not name all brokers."));
            answer.findings.clear();
            return Some(describe);
        }
        let has_made_up_brokers = layout.brokers.iter().any(|broker| broker.made_up);
        if answer.outcome != Outcome::Ok {
            return (has_made_up_brokers || answer.outcome == Outcome::Unknown && self.gap().is_some())
                .then_some(describe);
        }
        if let Some(gap) = self.gap() {
            let shown = if layout.topics.is_empty() { "" } else { " For what it shows:" };
            let rest =
                if layout.topics.is_empty() { String::new() } else { format!(" {} {}", answer.verdict, answer.reason) };
            answer.conclude_unknown(format!("{gap}{shown}{rest}"));
            return Some(describe);
        }
        if !layout.ignored_topics.is_empty() {
            answer.add_sentence(format!("Ignored: {}.", list(&layout.ignored_topics)));
        }
        if *question == Question::Reassignment {
            return None;
        }
        if layout.quorum.voters.is_empty() && !matches!(question, Question::Health | Question::WeakSpots) {
            answer.add_sentence("The text names no controllers; they are taken to keep their majority.");
        }
        let covered = match layout.scope {
            Scope::AllTopics => return None,
            Scope::WithoutInternalTopics => {
                let topics = count(layout.topics.len(), "topic");
                answer.add_sentence(format!("This covers what the text has: {topics}, without __consumer_offsets."));
                return None;
            }
            Scope::SomeTopics => list(layout.topics.iter().map(|topic| &topic.name)),
            Scope::SomePartitions => format!("the {} shown", count(layout.partition_count(), "partition")),
        };
        answer.verdict = format!("{}, for {covered} only.", answer.verdict.trim_end_matches('.'));
        answer.add_sentence("The rest of the cluster was not looked at.");
        Some(describe)
    }

    /// What a restart would do, in a few words.
    pub(crate) fn restart_label(&self, broker: &Broker) -> Result<(Tone, String), String> {
        if broker.made_up {
            return Ok((Tone::Warning, "made up".into()));
        }
        if broker.down {
            return Ok((Tone::Bad, if broker.guessed { "taken as down" } else { "down" }.into()));
        }
        let readings = self.readings_without(&self.members(&Target::Broker(broker.id)))?;
        let mut impacts = Vec::new();
        for (_, cluster) in readings.iter().map(AsRef::as_ref) {
            impacts.push(if cluster.runs(broker.id) {
                cluster.impact_of_stop(&[broker.id])?
            } else {
                Default::default()
            });
        }
        let harmless = impacts.iter().filter(|impact| impact.is_harmless()).count();
        Ok(match self.headline(&impacts[0]) {
            Some(harm) if harmless == 0 => (impacts[0].tone(), harm),
            _ if harmless < impacts.len() || self.gap().is_some() => (Tone::Warning, "unknown".into()),
            _ if matches!(self.layout.scope, Scope::SomeTopics | Scope::SomePartitions) => {
                (Tone::Good, "harmless for these partitions".into())
            }
            _ => (Tone::Good, "may be restarted".into()),
        })
    }
}

fn harms(answer: &Answer) -> Vec<&str> {
    answer.findings.iter().filter(|of| of.tone != Tone::Good).map(|of| of.label.as_str()).collect()
}

/// The facts by which these readings differ from the first. One that differs in several facts adds them only if none of
/// them makes a difference by itself.
fn deciding_facts(readings: &Readings<'_>, differing: &[usize]) -> Vec<Unknown> {
    let mut facts = Vec::new();
    for at in differing {
        let differences = readings[*at].0.differences(&readings[0].0);
        if !differences.iter().any(|fact| facts.contains(fact)) {
            facts.extend(differences);
        }
    }
    facts
}
