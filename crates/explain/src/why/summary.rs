//! What an answer to "Why?" starts with when the question is about a problem: the cause, and then the fix.

use serde::Serialize;
use simulation::world::World;
use view::ledger::read::{alternatives, cause};
use view::problem::fault::Fault;
use view::problem::loss::{Loss, Prevention};
use view::problem::remedy::{self, HORIZON, Remedy};
use view::problem::{Problem, ProblemKind};
use view::session::SessionView;
use view::why::Question;

use super::Step;
use crate::problem::{self, follows_from, in_seconds};
use crate::suggestion::{Action, Suggestion};
use crate::{Message, compare, loss};

/// A summary states at most this many problems, apart from those of lost and waiting records.
const MAX_PROBLEMS: usize = 3;

#[derive(Serialize, Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Fix {
    /// They belong after the first sentence of the answer's summary.
    pub sentences: Vec<Message>,
    /// The act that they name, if any.
    pub suggestion: Option<Suggestion>,
}

/// The first sentence has the first problem and its cause. `chain` has the steps behind it, and `record` names the record
/// that the question is about, if any.
pub(super) fn sentences(
    world: &World,
    question: &Question,
    record: Option<&Message>,
    problems: &[Problem],
    chain: &[Step],
) -> Vec<Message> {
    let mut all = Vec::new();
    let (mut named, mut stated) = (Vec::new(), 0);
    for (index, problem) in problems.iter().enumerate() {
        let (mut problem, earlier) = (problem.clone(), &problems[..index]);
        let is_of_records = problem.kind.is_loss() || problem.kind.is_wait();
        let is_repeated = match problem.kind {
            ProblemKind::Rejected | ProblemKind::Stalled => {
                earlier.iter().any(|it| it.kind.is_wait() && follows_from(&problem, it))
            }
            kind if kind.is_loss() || kind.is_outage() => false,
            _ => index > 0 && problem.causes.iter().all(|fault| named.contains(fault)),
        };
        if is_repeated || stated >= MAX_PROBLEMS && !is_of_records {
            continue;
        }
        if problem.kind == ProblemKind::Fault {
            problem.causes.retain(|fault| !named.contains(fault));
        }
        let (because, records) = (problem::because(world, &problem), problem.records);
        let has_waits = earlier.iter().any(|it| it.kind.is_wait());
        // Further waits are details of the first, and anything else is another matter.
        let adverb = (index > 0 && !(has_waits && problem.kind.is_wait())).then_some("also");
        let mut statement = if problem.kind.is_loss() {
            message!("why-records-lost", record = record.filter(|_| records == 1), records, because)
        } else {
            // The question about a missing replica has stated the effect.
            let causes =
                problem::causes(world, &problem.causes).filter(|_| matches!(question, Question::Membership { .. }));
            causes.unwrap_or_else(|| problem::sentence(world, &problem, because, adverb))
        };
        // Where the list has no cause, the steps or the ledger have.
        let cause = match problem.losses().last() {
            _ if statement.arg("because") != Some(&crate::Arg::None) => None,
            Some(lost) => Some(loss::cause(&cause(lost.explanation.cause.clone()))),
            None if index > 0 || statement.text_arg("obstacle") == Some("restarted") => None,
            // A back-off is how a client waits, and never why.
            None => chain
                .last()
                .filter(|last| last.branches.is_empty() && last.message.id != "why-backs-off")
                .map(|last| last.message.clone()),
        };
        if let Some(cause) = cause {
            statement = crate::message::sentences(&[statement, cause]);
        }
        all.push(statement);
        // The first wait stands for all of them.
        if !has_waits {
            all.extend(problem::of_wait(world, &problem));
        }
        stated += 1;
        named.append(&mut problem.causes);
    }
    all
}

/// What ends the problem that a question is about, at the session's position. It runs trials, and so is not part of the
/// answer. `None` if the question is about no problem, and in a challenge, which has its own hints.
pub fn fix(view: &mut SessionView, question: &Question) -> Option<Fix> {
    let behind = view.problems_behind(question);
    let problem = behind.first().filter(|_| view.session().attempt().is_none())?;
    let (problems, prevention) = (view.problems(), problem.losses().last().map(|lost| prevention(view, lost)));
    let (session, world) = (view.session(), view.session().history().world());
    let suggestion = |faults: &[Fault], line| {
        let words = problem::fix(world, faults);
        Some(Suggestion { words, action: Action::Line { line }, pauses: false })
    };
    if let Some(prevention) = prevention {
        let in_force =
            problems.open().filter(|it| it.kind == ProblemKind::Fault && problem.causes.contains(&it.causes[0]));
        let undoing = |problem: &Problem| match remedy::find(session, &problems.faults, problem) {
            Remedy::Undo { faults, lines, .. } => suggestion(&faults, lines),
            _ => None,
        };
        // A loss can't be undone. What can be is the fault behind it, or else an outage that has come with it.
        let of_fault = Problem::merged(in_force).and_then(|faults| undoing(&faults));
        let of_fault = of_fault.map(|it| (message!("fix-fault-of-loss", fix = it.words), it));
        let of_outage = || {
            let suggestion = undoing(behind.iter().find(|problem| problem.kind.is_outage())?)?;
            Some((message!("fix-outage", fix = suggestion.words), suggestion))
        };
        let (next, suggestion) = of_fault.or_else(of_outage).unzip();
        return Some(Fix { sentences: [prevention].into_iter().chain(next).collect(), suggestion });
    }
    let only = |sentence| Fix { sentences: vec![sentence], suggestion: None };
    let found = remedy::find(session, &problems.faults, problem);
    Some(match &found {
        Remedy::Wait(wait) => only(message!("fix-wait", wait = in_seconds(wait.0))),
        Remedy::Undo { faults, lines, or_wait } => {
            let mut sentences = vec![message!("fix-works", fix = problem::fix_after(world, faults, problem))];
            sentences.extend(or_wait.map(|wait| message!("fix-or-wait", wait = in_seconds(wait.0))));
            Fix { sentences, suggestion: suggestion(faults, lines.clone()) }
        }
        Remedy::OnlyWithLoss(faults) => only(message!("fix-loses-records", fix = problem::fix(world, faults))),
        Remedy::UncleanElection(faults) => {
            only(message!("fix-unclean-election", fix = (!faults.is_empty()).then(|| problem::fix(world, faults))))
        }
        // Its sentence names the setting to change.
        Remedy::Unknown if problem.kind == ProblemKind::NoInternalTopic => return None,
        Remedy::Unknown => only(message!("fix-unknown", horizon = HORIZON.0)),
    })
}

/// The settings that prevent a loss. The ledger suggests them, and the run is played again with them.
fn prevention(view: &mut SessionView, lost: &Loss) -> Message {
    let words = |settings| Vec::from_iter(alternatives(&[settings]).iter().flatten().map(loss::setting));
    if !lost.explanation.promised && lost.explanation.kept_with.is_empty() {
        return loss::remedies(&[], /* promised */ false).title;
    }
    match view.prevention(lost, compare::prevention) {
        Prevention::Untried(settings) if settings.is_empty() => loss::remedies(&[], /* promised */ true).title,
        Prevention::Works(settings) => message!("fix-prevent-loss", settings = words(settings)),
        Prevention::Fails(settings) => message!("fix-prevention-fails", settings = words(settings)),
        Prevention::Untried(settings) => message!("fix-prevention-untried", settings = words(settings)),
    }
}
