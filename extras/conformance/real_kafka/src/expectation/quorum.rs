//! The values that an `expect` line can check of the real quorum and its controllers, from the cluster's state as it
//! was last read.

use lab::quorum::Quorum;
use scenario::language::condition::FactValue;

use super::{Observation, unobservable};

/// Why a fact that differs from run to run is not checked.
const NOT_REPRODUCIBLE: &str = "winners and epochs of real elections are random, and an idle metadata log grows";

pub(super) fn of_quorum(quorum: &Quorum, name: &str) -> Observation {
    Ok(match name {
        "state" => FactValue::Text(if quorum.active.is_some() { "active" } else { "no-majority" }.into()),
        "voter-count" => FactValue::Number(quorum.voters.len() as i64),
        "topics" => FactValue::list(&quorum.topics),
        _ => return unobservable(NOT_REPRODUCIBLE),
    })
}

pub(super) fn of_controller(quorum: &Quorum, id: Option<i32>, name: &str) -> Observation {
    // `on` has the state of each controller, by its id.
    let Some((id, controller)) = id.and_then(|id| quorum.on.get_key_value(&id)) else {
        return unobservable("no controller is known by this name");
    };
    let is_active = quorum.active == Some(*id);
    Ok(match name {
        "state" => FactValue::Text(controller.state.replace("up", "running")),
        "uncommitted-topics" => FactValue::list(&controller.uncommitted_topics),
        "role" | "ActiveControllerCount" if controller.state != "up" => return unobservable("it cannot be asked"),
        "ActiveControllerCount" => FactValue::Number(is_active.into()),
        "role" if is_active => FactValue::Text("leader".into()),
        "role" => return unobservable("DescribeQuorum tells only the leader from the others"),
        "epoch" | "leader" | "voted-for" | "leo" | "hw" | "uncommitted" => return unobservable(NOT_REPRODUCIBLE),
        _ => return unobservable("the lab reads no metrics"),
    })
}
