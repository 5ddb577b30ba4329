//! Why a cluster has not settled, as phrases for the error of a `settle` that timed out.
//!
//! A cluster has *settled* when nothing is in progress: no client waits, brokers know all metadata, live replicas are equal.

use replication::base::id::NodeId;
use simulation::settle::{NotSettled, settled};
use simulation::world::World;

use crate::facts::{node_name, partition_name};

/// One phrase for each reason; empty if the cluster has settled.
pub fn unsettled(world: &World) -> Vec<String> {
    match settled(world) {
        Ok(()) => Vec::new(),
        Err(reasons) => reasons.iter().map(|what| phrase(world, what)).collect(),
    }
}

fn phrase(world: &World, what: &NotSettled) -> String {
    let cluster = &world.cluster;
    let client = |id| node_name(cluster, NodeId::Client(id));
    let of = |partition| partition_name(cluster, partition);
    match *what {
        NotSettled::RecordsPending { client: id, records } => {
            format!("{} is waiting for the results of {records} records", client(id))
        }
        NotSettled::RecordsToSend { client: id, records } => {
            format!("{}'s application has {records} records to send", client(id))
        }
        NotSettled::Directories(broker) => {
            format!("the controller does not know the state of {broker}'s log directories yet")
        }
        NotSettled::MemberBusy(id) => {
            format!("{} has unfinished work with its group's coordinator", client(id))
        }
        NotSettled::NoOffsetsPartition(id) => format!(
            "{} cannot find a coordinator (__consumer_offsets needs as many brokers as \
             offsets.topic.replication.factor, and as many partitions as offsets.topic.num.partitions)",
            client(id)
        ),
        NotSettled::RequestOpen(id) => format!("a request from {} is still in flight", client(id)),
        NotSettled::TransactionEnds(partition) => {
            format!("a transaction marker has not been written to {} yet", of(partition))
        }
        NotSettled::ConsumerBehind { client: id, partition, next, high_watermark } => {
            format!(
                "{} is at offset {next} of {}, and the high watermark is {high_watermark}",
                client(id),
                of(partition)
            )
        }
        NotSettled::TimerRuns(node, timer) => {
            format!("{} is waiting for its timer {timer:?}", node_name(cluster, node))
        }
        NotSettled::SessionRuns(broker) => format!("the session of {broker} has not expired yet"),
        NotSettled::NoActiveController => "the controllers have not elected a leader".into(),
        NotSettled::QuorumMember(node, what) => format!("{} {what}", node_name(cluster, node)),
        NotSettled::Rolling(node) => format!("{} is being restarted", node_name(cluster, node)),
        NotSettled::Recovering(broker) => format!("{broker} is recovering its logs"),
        NotSettled::NotUnfenced(broker) => format!("{broker} is still fenced"),
        NotSettled::MetadataBehind { broker, applied, end } => {
            format!("{broker} has applied metadata up to {applied} of {end}")
        }
        NotSettled::LeaderNotActing(partition) => format!("no broker is acting as the leader of {}", of(partition)),
        NotSettled::ProposalPending(partition) => {
            format!("an ISR change for {} has not been confirmed yet", of(partition))
        }
        NotSettled::HighWatermarkBehind { partition, high_watermark, log_end_offset } => {
            format!("{} has leo {log_end_offset} and hw {high_watermark}", of(partition))
        }
        NotSettled::ReplicaBehind { broker, partition, log_end_offset, high_watermark } => {
            format!("{broker} has leo {log_end_offset} and hw {high_watermark} for {}", of(partition))
        }
        NotSettled::NotInIsr { broker, partition } => format!("{broker} is not in the ISR of {}", of(partition)),
    }
}
