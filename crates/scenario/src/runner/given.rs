//! Puts the cluster into the state that a story's `given` lines describe, and keeps single followers from fetching.

use replication::base::id::BrokerId;
use simulation::act::Operation;
use simulation::restore::{GivenTopic, phases};

use super::waiting::{Task, WaitTarget};
use super::{Outcome, Runner, SET_UP_TIMEOUT};
use crate::language::error::{Code, SourceLocation, StoryError};
use crate::language::value::PartitionName;

impl Runner {
    /// Puts a cluster without topics into the state that the `given` lines describe.
    pub(super) fn restore(&mut self, topics: &[GivenTopic], down: &[BrokerId], at: SourceLocation) -> Outcome {
        let cluster = &self.history.world().cluster;
        let had_topics =
            cluster.metadata().is_some_and(|image| !image.topics.is_empty() || !image.deleted_topics.is_empty());
        if self.begin.is_some() || had_topics {
            let expected = "it can be used only once, before begin and before any topic is created";
            return Err(StoryError::new(Code::NotPossible, at, "restore", expected));
        }
        // A phase is a list of operations, after which the cluster has to come to rest.
        for phase in phases(cluster, topics, down) {
            for operation in phase {
                self.tasks.push_back(Task::Operate(operation.into()));
            }
            self.queue_wait(WaitTarget::Settled, SET_UP_TIMEOUT)?;
        }
        Ok(())
    }

    /// Stops (`held`) or resumes a broker's fetching of one partition, or of all that it follows.
    pub(super) fn hold_replica(
        &mut self,
        broker: BrokerId,
        only: Option<&PartitionName>,
        held: bool,
        at: SourceLocation,
    ) -> Outcome {
        let cluster = &self.history.world().cluster;
        let mut partitions = match only {
            Some(name) => vec![self.partition(name, at)?],
            None => cluster.partitions(),
        };
        partitions.retain(|id| {
            cluster
                .registration(*id)
                .is_some_and(|state| state.replicas.contains(&broker) && state.leader != Some(broker))
        });
        if let Some(name) = only.filter(|_| partitions.is_empty()) {
            let expected = format!("{broker} is not a follower of {name}");
            return Err(self.cannot_run(at, expected));
        }
        self.operate(Operation::HoldReplicas { broker, partitions, held }, at)
    }
}
