//! Reads the facts of a controller quorum and of its members. A *fact* is a named value that a story can test, as in
//! `expect quorum leader=c1`.

use replication::base::id::{ControllerId, NodeId};
use replication::log::metadata_record::MetadataRecord;
use simulation::cluster::Cluster;

use crate::language::condition::FactValue;

fn controllers(ids: &[ControllerId]) -> FactValue {
    FactValue::list(ids)
}

pub fn of_quorum(cluster: &Cluster, name: &str) -> Option<FactValue> {
    let quorum = cluster.quorum.as_ref()?;
    Some(match name {
        "state" => FactValue::text(cluster.quorum_state()),
        "leader" => controllers(cluster.active_controller().as_slice()),
        "epoch" => {
            let (epoch_of_last_leader, ..) = quorum.leaders.last()?;
            FactValue::Number(epoch_of_last_leader.0.into())
        }
        "hw" => FactValue::Number(quorum.committed.end_offset()),
        "voters" => controllers(&cluster.voters()),
        "voter-count" => FactValue::Number(cluster.voters().len() as i64),
        "topics" => FactValue::list(cluster.metadata()?.topic_ids.keys()),
        _ => return None,
    })
}

pub fn of_member(cluster: &Cluster, node: NodeId, name: &str) -> Option<FactValue> {
    // A combined node has a broker and a controller; its quorum facts are those of the controller, whose `NodeId`
    // sorts first.
    let node = cluster.colocated_node(node).map_or(node, |other| other.min(node));
    let stored = cluster.raft_disk(node)?;
    Some(match name {
        // A running broker is always an observer.
        "role" => FactValue::text(
            node.controller().map_or(cluster.node(node).and(Some("observer")), |id| cluster.raft_role(id))?,
        ),
        "epoch" => FactValue::Number(stored.election.epoch.0.into()),
        "leader" => controllers(cluster.believed_leader(node).as_slice()),
        "voted-for" => controllers(&[stored.election.voted_for?.id]),
        "leo" => FactValue::Number(stored.log.end_offset()),
        "hw" => FactValue::Number(cluster.raft(node)?.high_watermark),
        "uncommitted" => FactValue::Number(cluster.uncommitted(node.controller()?).len() as i64),
        "uncommitted-topics" => {
            let mut topics = Vec::new();
            for record in &cluster.uncommitted(node.controller()?) {
                if let MetadataRecord::Topic { name, .. } = &**record {
                    topics.push(name.to_string());
                }
            }
            FactValue::list(&topics)
        }
        _ => return None,
    })
}
