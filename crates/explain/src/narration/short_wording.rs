//! The shortest wording of a loss, a rejection or an outage, for a caption that has little room. It says only that such
//! a thing has happened, and so is true wherever the whole sentence is.

use view::problem::ProblemKind;

use super::claim::{Application, Claim, Partition, Removal, Statement, Traffic};
use crate::{Arg, Message};

/// The sentence itself if it is short already.
pub fn of(trouble: &Statement) -> Message {
    let is_bare = trouble.message.arg("because").is_none_or(|it| *it == Arg::None);
    let is_single = trouble.message.arg("count") == Some(&Arg::Number(1));
    let kind = match trouble.claim {
        Claim::Problem(ProblemKind::Offline) if is_bare && is_single => return trouble.message.clone(),
        Claim::Partition(Partition::Leaderless) | Claim::Problem(ProblemKind::Offline) => "leaderless",
        Claim::Partition(Partition::LeaderPaused) => "paused",
        Claim::Partition(Partition::UnderMinIsr) => "too-few",
        Claim::Problem(ProblemKind::Blocked) => "blocked",
        Claim::Problem(ProblemKind::DeadLeader) => "dead-leader",
        Claim::Problem(ProblemKind::NoController) => "no-controller",
        Claim::Problem(ProblemKind::Rejected) => "rejected",
        Claim::Problem(ProblemKind::Stalled) => "waiting",
        Claim::Application(Application::SendsFailed | Application::TimedOut) => "failed",
        Claim::Removal(Removal::Truncated) => "truncated",
        Claim::Removal(Removal::Wiped) => "erased",
        Claim::Traffic(Traffic::Unprotected) => "unprotected",
        _ => return trouble.message.clone(),
    };
    message!("narration-short", kind)
}
