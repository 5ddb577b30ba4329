//! The error codes in a response of any API.

use super::Response;
use crate::base::error_code::ErrorCode;
use crate::base::sort::sort_by_key;

impl Response {
    /// Every error code with Kafka's message, if the API has one. Real errors come before `NONE`. The error of a fetch
    /// session is not among them.
    pub fn errors(&self) -> Vec<(ErrorCode, Option<&str>)> {
        let mut errors = Vec::new();
        let mut add = |error| errors.push((error, None));
        match self {
            Response::FindCoordinator(response) => add(response.error),
            Response::JoinGroup(response) => add(response.error),
            Response::SyncGroup(response) => add(response.error),
            Response::ConsumerGroupHeartbeat(response) => add(response.error),
            Response::OffsetFetch(response) => add(response.error),
            Response::OffsetCommit(response) | Response::TxnOffsetCommit(response) => add(response.error),
            Response::Heartbeat(error)
            | Response::LeaveGroup(error)
            | Response::DeleteGroups(error)
            | Response::AlterReplicaLogDirs(error) => add(*error),
            Response::Vote(vote) => add(vote.status.error),
            Response::BeginQuorumEpoch(status) | Response::EndQuorumEpoch(status) => add(status.error),
            Response::RaftFetch(fetched) => add(fetched.status.error),
            Response::DeleteTopics(response) => add(response.error),
            Response::AssignReplicasToDirs(assigned) => add(assigned.error),
            Response::BrokerRegistration(registration) => add(registration.error),
            Response::BrokerHeartbeat(heartbeat) => add(heartbeat.error),
            Response::InitProducerId(response) => add(response.error),
            Response::AddOffsetsToTxn(added) => add(added.error),
            Response::EndTxn(ended) => add(ended.error),
            Response::AllocateProducerIds(response) => add(response.error),
            Response::Produce(produce) => produce.partitions.iter().for_each(|part| add(part.error)),
            Response::Fetch(fetch) => fetch.partitions.iter().for_each(|part| add(part.error)),
            Response::DeleteRecords(delete) => delete.partitions.iter().for_each(|part| add(part.error)),
            Response::ListOffsets(list) => list.partitions.iter().for_each(|part| add(part.error)),
            Response::OffsetForLeaderEpoch(epochs) => epochs.partitions.iter().for_each(|part| add(part.error)),
            Response::Metadata(metadata) => metadata.topics.iter().for_each(|topic| add(topic.error)),
            Response::AddPartitionsToTxn(added) => added.partitions.iter().for_each(|(_, error)| add(*error)),
            Response::AlterPartition(alter) => {
                add(alter.error);
                alter.partitions.iter().for_each(|part| add(part.error));
            }
            Response::WriteTxnMarkers(written) => {
                for marker in &written.markers {
                    marker.partitions.iter().for_each(|(_, error)| add(*error));
                }
            }
            // The APIs that have messages.
            Response::AddRaftVoter(change) | Response::RemoveRaftVoter(change) => {
                errors.push((change.error, change.message.as_deref()))
            }
            Response::CreatePartitions(response) => errors.push((response.error, response.message.as_deref())),
            Response::UnregisterBroker(response) => errors.push((response.error, response.message.as_deref())),
            Response::AlterConfigs(response) => errors.push((response.error, response.message.as_deref())),
            Response::CreateTopics(response) => {
                response.topics.iter().for_each(|topic| errors.push((topic.error, topic.message.as_deref())))
            }
            Response::ElectLeaders(response) => {
                response.partitions.iter().for_each(|(_, error, text)| errors.push((*error, text.as_deref())));
                errors.push((response.error, None));
            }
            Response::AlterPartitionReassignments(response) => {
                response.partitions.iter().for_each(|(_, error, text)| errors.push((*error, text.as_deref())))
            }
            Response::ListPartitionReassignments(_) | Response::MetadataFetch(_) | Response::ApiVersions(_) => {}
        }
        sort_by_key(&mut errors, |(error, _)| !error.is_error());
        errors
    }

    /// The first real error, or `NONE` if there is none.
    pub fn first_error(&self) -> ErrorCode {
        self.errors().first().map_or(ErrorCode::None, |(error, _)| *error)
    }
}
