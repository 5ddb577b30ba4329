//! What `kafka-reassign-partitions` prints about the `log_dirs` of a plan.
//!
//! Source: ReassignPartitionsCommand.executeMoves, findLogDirMoveStates, replicaMoveStatesToString.

use std::fmt;

use replication::base::error_code::ErrorCode;
use replication::base::id::{BrokerId, TopicPartition};
use replication::message::application::Answer;
use simulation::cluster::Cluster;

use crate::{PartitionName, Printout};

/// A replica for which a plan names a directory. The tool sorts them in the order of these fields.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Move {
    pub broker: BrokerId,
    pub partition: PartitionName,
    pub path: String,
}

/// Source: TopicPartitionReplica.toString.
impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.partition, self.broker.0)
    }
}

/// The path of a replica's log, unless that is offline.
pub fn current_path(cluster: &Cluster, broker: BrokerId, partition: TopicPartition) -> Option<&str> {
    let dir = match cluster.log_dirs(broker) {
        [only] => only,
        _ => cluster.log_dir_of(broker, partition)?,
    };
    cluster.directory_failure(broker, dir).is_none().then_some(&dir.path)
}

impl Move {
    /// Where the replica is, and where it is moving. `None` if no online directory has it.
    pub fn paths<'a>(&self, cluster: &'a Cluster) -> Option<(&'a str, Option<&'a str>)> {
        let id = cluster.partition_named(&self.partition.topic, self.partition.partition)?;
        cluster.log(self.broker, id)?;
        let future = cluster.future_dir_of(self.broker, id).map(|dir| &*dir.path);
        Some((current_path(cluster, self.broker, id)?, future))
    }

    pub fn started(&self) -> String {
        let Move { broker, partition, path } = self;
        format!(
            "Successfully started moving log directory to {path} for replica {partition} with broker {} \n",
            broker.0
        )
    }

    /// Its line in the output of `--verify`.
    pub fn status(&self, cluster: &Cluster) -> String {
        let Move { broker: BrokerId(broker), partition, path } = self;
        match self.paths(cluster) {
            None => format!(
                "Partition {partition} is not found in any live log dir on broker {broker}. There is likely an offline \
                 log directory on the broker."
            ),
            Some((_, Some(future))) if future == path => {
                format!("Reassignment of replica {self} is still in progress.")
            }
            Some((_, Some(future))) => {
                format!(
                    "Partition {partition} on broker {broker} is being moved to log dir {future} instead of {path}."
                )
            }
            Some((current, None)) if current == path => {
                format!("Reassignment of replica {self} completed successfully.")
            }
            Some((current, None)) => {
                format!("Partition {partition} on broker {broker} is not being moved from log dir {current} to {path}.")
            }
        }
    }

    /// What the tool prints if the broker rejects with this exception.
    pub fn refused(&self, exception: &str) -> String {
        let text = format!("Failed to alter dir for {self}");
        format!(
            "Error: {text}\norg.apache.kafka.tools.AdminCommandFailedException: {text}\n\
             Caused by: java.util.concurrent.ExecutionException: {exception}Caused by: {exception}\n"
        )
    }
}

/// The line of the exception that the Admin client makes of an error.
pub fn exception(error: ErrorCode) -> String {
    format!("{}: {}\n", error.exception(), error.message())
}

/// The result of one AlterReplicaLogDirs request: nothing, or the exception.
pub(super) fn answered(answer: Option<&Answer>) -> Printout {
    let error = match answer {
        Some(Answer::Response(response)) => response.first_error(),
        Some(_) => ErrorCode::RequestTimedOut,
        None => ErrorCode::None,
    };
    let text = if error.is_error() { Err(exception(error)) } else { Ok(String::new()) };
    Printout { done: answer.is_some(), ..Printout::of("kafka-reassign-partitions.sh --execute".into(), text) }
}
