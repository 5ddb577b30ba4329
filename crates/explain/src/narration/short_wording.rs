//! The shortest wording of a loss, a rejection or an outage, for a caption that has little room. It says only that such
//! a thing has happened, and so is true wherever the whole sentence is.

use view::problem::ProblemKind;

use super::claim::{Application, Claim, Partition, Removal, Statement, Traffic};
use crate::Message;

/// The sentence itself if it is short already.
pub fn of(trouble: &Statement) -> Message {
    let kind = match trouble.claim {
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
