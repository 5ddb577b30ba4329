//! The error codes in a response of any API.

use super::Response;
use crate::base::error_code::ErrorCode;
use crate::base::sort::sort_by_key;

impl Response {
    /// Every error code with Kafka's message, if the API has one. Real errors come before `NONE`. The error of a fetch
    /// session is not among them.
    pub fn errors(&self) -> Vec<(ErrorCode, Option<&str>)> {
        fn with_message<'a>(error: &ErrorCode, text: &'a Option<String>) -> (ErrorCode, Option<&'a str>) {
            (*error, text.as_deref())
        }
        let without_message = |error| (error, None);
        let mut errors: Vec<_> = match self {
            Response::CreateTopics(response) => {
                let topics = response.topics.iter();
                topics.map(|topic| with_message(&topic.error, &topic.message)).collect()
            }
            Response::FindCoordinator(response) => vec![without_message(response.error)],
            Response::JoinGroup(response) => vec![without_message(response.error)],
            Response::SyncGroup(response) => vec![without_message(response.error)],
            Response::ConsumerGroupHeartbeat(response) => vec![without_message(response.error)],
            Response::OffsetFetch(response) => vec![without_message(response.error)],
            Response::OffsetCommit(response) | Response::TxnOffsetCommit(response) => {
                vec![without_message(response.error)]
            }
            Response::Heartbeat(error) | Response::LeaveGroup(error) | Response::DeleteGroups(error) => {
                vec![without_message(*error)]
            }
            Response::Vote(vote) => vec![(vote.status.error, None)],
            Response::BeginQuorumEpoch(status) | Response::EndQuorumEpoch(status) => vec![(status.error, None)],
            Response::RaftFetch(fetched) => vec![(fetched.status.error, None)],
            Response::AddRaftVoter(change) | Response::RemoveRaftVoter(change) => {
                vec![with_message(&change.error, &change.message)]
            }
            Response::DeleteTopics(response) => vec![(response.error, None)],
            Response::CreatePartitions(response) => vec![with_message(&response.error, &response.message)],
            Response::UnregisterBroker(response) => vec![with_message(&response.error, &response.message)],
            Response::AlterConfigs(response) => vec![with_message(&response.error, &response.message)],
            Response::ElectLeaders(response) => {
                let partitions = response.partitions.iter();
                let partitions = partitions.map(|(_, error, text)| with_message(error, text));
                partitions.chain([(response.error, None)]).collect()
            }
            Response::AlterPartitionReassignments(response) => {
                let partitions = response.partitions.iter();
                partitions.map(|(_, error, text)| with_message(error, text)).collect()
            }
            Response::Produce(produce) => {
                produce.partitions.iter().map(|part| part.error).map(without_message).collect()
            }
            Response::Fetch(fetch) => fetch.partitions.iter().map(|part| part.error).map(without_message).collect(),
            Response::DeleteRecords(delete) => {
                delete.partitions.iter().map(|part| part.error).map(without_message).collect()
            }
            Response::ListOffsets(list) => list.partitions.iter().map(|part| part.error).map(without_message).collect(),
            Response::OffsetForLeaderEpoch(epochs) => {
                epochs.partitions.iter().map(|part| part.error).map(without_message).collect()
            }
            Response::Metadata(metadata) => {
                metadata.topics.iter().map(|topic| topic.error).map(without_message).collect()
            }
            Response::AlterPartition(alter) => std::iter::once(alter.error)
                .chain(alter.partitions.iter().map(|part| part.error))
                .map(without_message)
                .collect(),
            Response::AssignReplicasToDirs(assigned) => vec![(assigned.error, None)],
            Response::BrokerRegistration(registration) => vec![(registration.error, None)],
            Response::BrokerHeartbeat(heartbeat) => vec![(heartbeat.error, None)],
            Response::InitProducerId(response) => vec![(response.error, None)],
            Response::AddPartitionsToTxn(added) => {
                added.partitions.iter().map(|(_, error)| without_message(*error)).collect()
            }
            Response::AddOffsetsToTxn(added) => vec![(added.error, None)],
            Response::EndTxn(ended) => vec![(ended.error, None)],
            Response::AllocateProducerIds(response) => vec![(response.error, None)],
            Response::WriteTxnMarkers(written) => {
                let parts = written.markers.iter().flat_map(|marker| &marker.partitions);
                parts.map(|(_, error)| *error).map(without_message).collect()
            }
            Response::ListPartitionReassignments(_) | Response::MetadataFetch(_) | Response::ApiVersions(_) => {
                Vec::new()
            }
        };
        sort_by_key(&mut errors, |(error, _)| !error.is_error());
        errors
    }

    /// The first real error, or `NONE` if there is none.
    pub fn first_error(&self) -> ErrorCode {
        self.errors().first().map_or(ErrorCode::None, |(error, _)| *error)
    }
}
