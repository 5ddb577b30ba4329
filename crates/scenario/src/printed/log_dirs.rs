//! `kafka-log-dirs --describe`: the size of every replica, on each broker that is running and unfenced.
//!
//! `offsetLag` is a replica's own high watermark minus its own log end, never below 0, so it is 0 for a lagging follower too.
//!
//! Source: LogDirsCommand, ReplicaManager.getLogEndOffsetLag; observed on 4.3.1.

use replication::base::id::BrokerId;
use simulation::cluster::Cluster;

use super::hash_order;
use super::reassignment::is_alive;
use super::topics::ids;
use crate::reading::partition_name;

pub fn describe(cluster: &Cluster) -> String {
    let running = cluster.brokers().filter(|(_, slot)| slot.process.is_some()).map(|(id, _)| id);
    let brokers = hash_order::broker_set(running.filter(|id| is_alive(cluster, *id)));
    let described: Vec<String> = brokers.iter().map(|id| broker(cluster, *id)).collect();
    format!(
        "Querying brokers for log directories information\nReceived log directory information from brokers {}\n\
         {{\"brokers\":[{}],\"version\":1}}\n",
        ids(&brokers),
        described.join(",")
    )
}

fn broker(cluster: &Cluster, id: BrokerId) -> String {
    let replicas = cluster.partitions().into_iter().filter_map(|partition| {
        let size: i64 = cluster.log(id, partition)?.batches().map(|batch| batch.size_in_bytes()).sum();
        let name = partition_name(cluster, partition);
        Some(format!(r#"{{"partition":"{name}","size":{size},"offsetLag":0,"isFuture":false}}"#))
    });
    let replicas = replicas.collect::<Vec<_>>().join(",");
    format!(
        r#"{{"broker":{},"logDirs":[{{"partitions":[{replicas}],"error":null,"logDir":"/tmp/kafka-logs"}}]}}"#,
        id.0
    )
}
