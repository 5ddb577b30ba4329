//! The facts of the quorum and of its controllers, from the last look.

use lab::quorum::Quorum;
use scenario::language::condition::Found;

use super::{Seen, unseen};

const BY_CHANCE: &str = "winners and epochs of real elections are random, and an idle metadata log grows";

pub(super) fn of_quorum(quorum: &Quorum, name: &str) -> Seen {
    Ok(match name {
        "state" => Found::Text(if quorum.active.is_some() { "active" } else { "no-majority" }.into()),
        "voter-count" => Found::Number(quorum.voters.len() as i64),
        "topics" => Found::list(&quorum.topics),
        _ => return unseen(BY_CHANCE),
    })
}

pub(super) fn of_controller(quorum: &Quorum, id: Option<i32>, name: &str) -> Seen {
    let Some((id, controller)) = id.and_then(|id| quorum.on.get_key_value(&id)) else {
        return unseen("no controller is known by this name");
    };
    let is_active = quorum.active == Some(*id);
    Ok(match name {
        "state" => Found::Text(controller.state.replace("up", "running")),
        "uncommitted-topics" => Found::list(&controller.uncommitted_topics),
        "role" | "ActiveControllerCount" if controller.state != "up" => return unseen("it cannot be asked"),
        "ActiveControllerCount" => Found::Number(is_active.into()),
        "role" if is_active => Found::Text("leader".into()),
        "role" => return unseen("DescribeQuorum tells only the leader from the others"),
        "epoch" | "leader" | "voted-for" | "leo" | "hw" | "uncommitted" => return unseen(BY_CHANCE),
        _ => return unseen("the lab reads no metrics"),
    })
}
