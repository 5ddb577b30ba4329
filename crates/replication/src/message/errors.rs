//! The error codes in a response of any API.

use super::Response;
use crate::base::error_code::ErrorCode;
use crate::base::sort::sort_by_key;

impl Response {
    /// Every error code with Kafka's message, if the API has one. Real errors come before `NONE`.
    pub fn errors(&self) -> Vec<(ErrorCode, Option<&str>)> {
        fn one<'a>(error: &ErrorCode, text: &'a Option<String>) -> (ErrorCode, Option<&'a str>) {
            (*error, text.as_deref())
        }
        let bare = |error| (error, None);
        let mut errors: Vec<_> = match self {
            Response::CreateTopics(response) => {
                let topics = response.topics.iter();
                topics.map(|topic| one(&topic.error, &topic.message)).collect()
            }
            Response::FindCoordinator(response) => vec![bare(response.error)],
            Response::JoinGroup(response) => vec![bare(response.error)],
            Response::SyncGroup(response) => vec![bare(response.error)],
            Response::ConsumerGroupHeartbeat(response) => vec![bare(response.error)],
            Response::OffsetFetch(response) => vec![bare(response.error)],
            Response::OffsetCommit(response) | Response::TxnOffsetCommit(response) => vec![bare(response.error)],
            Response::Heartbeat(error) | Response::LeaveGroup(error) | Response::DeleteGroups(error) => {
                vec![bare(*error)]
            }
            Response::Vote(vote) => vec![(vote.status.error, None)],
            Response::BeginQuorumEpoch(status) | Response::EndQuorumEpoch(status) => vec![(status.error, None)],
            Response::RaftFetch(fetched) => vec![(fetched.status.error, None)],
            Response::AddRaftVoter(change) | Response::RemoveRaftVoter(change) => {
                vec![one(&change.error, &change.message)]
            }
            Response::DeleteTopics(response) => vec![(response.error, None)],
            Response::CreatePartitions(response) => vec![one(&response.error, &response.message)],
            Response::UnregisterBroker(response) => vec![one(&response.error, &response.message)],
            Response::AlterConfigs(response) => vec![one(&response.error, &response.message)],
            Response::ElectLeaders(response) => {
                let partitions = response.partitions.iter();
                let partitions = partitions.map(|(_, error, text)| one(error, text));
                partitions.chain([(response.error, None)]).collect()
            }
            Response::AlterPartitionReassignments(response) => {
                let partitions = response.partitions.iter();
                partitions.map(|(_, error, text)| one(error, text)).collect()
            }
            Response::Produce(produce) => produce.partitions.iter().map(|part| part.error).map(bare).collect(),
            Response::Fetch(fetch) => fetch.partitions.iter().map(|part| part.error).map(bare).collect(),
            Response::DeleteRecords(delete) => delete.partitions.iter().map(|part| part.error).map(bare).collect(),
            Response::ListOffsets(list) => list.partitions.iter().map(|part| part.error).map(bare).collect(),
            Response::OffsetForLeaderEpoch(epochs) => {
                epochs.partitions.iter().map(|part| part.error).map(bare).collect()
            }
            Response::Metadata(metadata) => metadata.topics.iter().map(|topic| topic.error).map(bare).collect(),
            Response::AlterPartition(alter) => {
                std::iter::once(alter.error).chain(alter.partitions.iter().map(|part| part.error)).map(bare).collect()
            }
            Response::AssignReplicasToDirs(assigned) => vec![(assigned.error, None)],
            Response::BrokerRegistration(registration) => vec![(registration.error, None)],
            Response::BrokerHeartbeat(heartbeat) => vec![(heartbeat.error, None)],
            Response::InitProducerId(given) => vec![(given.error, None)],
            Response::AddPartitionsToTxn(added) => added.partitions.iter().map(|(_, error)| bare(*error)).collect(),
            Response::AddOffsetsToTxn(added) => vec![(added.error, None)],
            Response::EndTxn(ended) => vec![(ended.error, None)],
            Response::AllocateProducerIds(given) => vec![(given.error, None)],
            Response::WriteTxnMarkers(written) => {
                let parts = written.markers.iter().flat_map(|marker| &marker.partitions);
                parts.map(|(_, error)| *error).map(bare).collect()
            }
            Response::ListPartitionReassignments(_) | Response::MetadataFetch(_) | Response::ApiVersions(_) => {
                Vec::new()
            }
        };
        sort_by_key(&mut errors, |(error, _)| !error.is_error());
        errors
    }

    pub fn first_error(&self) -> ErrorCode {
        self.errors().first().map_or(ErrorCode::None, |(error, _)| *error)
    }
}
