//! The messages between processes: one struct per request and response of the Kafka protocol, one enum over them.
//!
//! Fields carry Kafka's names; what only serves encoding (versions, tags, compact arrays) is left out. Topics are named
//! by id, as in current protocol versions; a client that knows only a name asks for metadata first.

pub mod admin;
pub mod alter_partition;
pub mod api_versions;
pub mod application;
pub mod broker_lifecycle;
pub mod coordinator;
pub mod delete_records;
mod errors;
pub mod fetch;
pub mod fetch_session;
pub mod group;
pub mod list_offsets;
pub mod metadata;
pub mod metadata_fetch;
pub mod offset_for_leader_epoch;
pub mod produce;
pub mod producer_id;
pub mod raft;
pub mod reassignment;
pub mod transaction;
pub mod txn;

use std::sync::Arc;

use crate::base::error_code::ErrorCode;
use crate::base::id::{CorrelationId, NodeId};
use crate::base::raft::Voter;

// Defines the enums `Request`, `Response` and `Api` from rows of `Variant: request => response, "display name";`.
macro_rules! apis {
    ($($api:ident: $request:ty => $response:ty, $name:literal;)*) => {
        /// A request of any API.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum Request { $($api($request)),* }

        /// The response of any API.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum Response { $($api($response)),* }

        /// Which API a message belongs to.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Api { $($api),* }

        impl Request {
            pub fn api(&self) -> Api { match self { $(Request::$api(_) => Api::$api),* } }
        }

        impl Response {
            pub fn api(&self) -> Api { match self { $(Response::$api(_) => Api::$api),* } }
        }

        impl Api {
            /// As Kafka's `ApiKeys` spells it.
            pub fn name(self) -> &'static str { match self { $(Api::$api => $name),* } }
        }
    };
}

apis! {
    Produce: produce::ProduceRequest => produce::ProduceResponse, "Produce";
    Fetch: fetch::FetchRequest => fetch::FetchResponse, "Fetch";
    ListOffsets: list_offsets::ListOffsetsRequest => list_offsets::ListOffsetsResponse, "ListOffsets";
    Metadata: metadata::MetadataRequest => metadata::MetadataResponse, "Metadata";
    OffsetForLeaderEpoch: offset_for_leader_epoch::OffsetForLeaderEpochRequest => offset_for_leader_epoch::OffsetForLeaderEpochResponse, "OffsetForLeaderEpoch";
    ApiVersions: api_versions::ApiVersionsRequest => api_versions::ApiVersionsResponse, "ApiVersions";
    AlterPartition: alter_partition::AlterPartitionRequest => alter_partition::AlterPartitionResponse, "AlterPartition";
    BrokerRegistration: broker_lifecycle::BrokerRegistrationRequest => broker_lifecycle::BrokerRegistrationResponse, "BrokerRegistration";
    BrokerHeartbeat: broker_lifecycle::BrokerHeartbeatRequest => broker_lifecycle::BrokerHeartbeatResponse, "BrokerHeartbeat";
    MetadataFetch: metadata_fetch::MetadataFetchRequest => metadata_fetch::MetadataFetchResponse, "Fetch (metadata)";
    InitProducerId: producer_id::InitProducerIdRequest => producer_id::InitProducerIdResponse, "InitProducerId";
    AllocateProducerIds: producer_id::AllocateProducerIdsRequest => producer_id::AllocateProducerIdsResponse, "AllocateProducerIds";
    WriteTxnMarkers: transaction::WriteTxnMarkersRequest => transaction::WriteTxnMarkersResponse, "WriteTxnMarkers";
    DeleteRecords: delete_records::DeleteRecordsRequest => delete_records::DeleteRecordsResponse, "DeleteRecords";
    CreateTopics: admin::CreateTopicsRequest => admin::CreateTopicsResponse, "CreateTopics";
    CreatePartitions: admin::CreatePartitionsRequest => admin::CreatePartitionsResponse, "CreatePartitions";
    ElectLeaders: admin::ElectLeadersRequest => admin::ElectLeadersResponse, "ElectLeaders";
    AlterConfigs: admin::AlterConfigsRequest => admin::AlterConfigsResponse, "IncrementalAlterConfigs";
    AlterPartitionReassignments: reassignment::AlterPartitionReassignmentsRequest => reassignment::AlterPartitionReassignmentsResponse, "AlterPartitionReassignments";
    ListPartitionReassignments: reassignment::ListPartitionReassignmentsRequest => reassignment::ListPartitionReassignmentsResponse, "ListPartitionReassignments";
    UnregisterBroker: admin::UnregisterBrokerRequest => admin::UnregisterBrokerResponse, "UnregisterBroker";
    AssignReplicasToDirs: broker_lifecycle::AssignReplicasToDirsRequest => broker_lifecycle::AssignReplicasToDirsResponse, "AssignReplicasToDirs";
    DeleteTopics: admin::DeleteTopicsRequest => admin::DeleteTopicsResponse, "DeleteTopics";
    FindCoordinator: coordinator::FindCoordinatorRequest => coordinator::FindCoordinatorResponse, "FindCoordinator";
    JoinGroup: Box<group::JoinGroupRequest> => Box<group::JoinGroupResponse>, "JoinGroup";
    SyncGroup: Box<group::SyncGroupRequest> => group::SyncGroupResponse, "SyncGroup";
    Heartbeat: group::MemberRequest => ErrorCode, "Heartbeat";
    LeaveGroup: group::MemberRequest => ErrorCode, "LeaveGroup";
    ConsumerGroupHeartbeat: Box<group::ConsumerGroupHeartbeatRequest>
        => group::ConsumerGroupHeartbeatResponse, "ConsumerGroupHeartbeat";
    OffsetCommit: Box<group::OffsetCommitRequest> => group::OffsetCommitResponse, "OffsetCommit";
    TxnOffsetCommit: Box<group::TxnOffsetCommitRequest> => group::OffsetCommitResponse, "TxnOffsetCommit";
    OffsetFetch: group::OffsetFetchRequest => group::OffsetFetchResponse, "OffsetFetch";
    DeleteGroups: Arc<str> => ErrorCode, "DeleteGroups";
    Vote: Box<raft::VoteRequest> => raft::VoteResponse, "Vote";
    BeginQuorumEpoch: raft::BeginQuorumEpochRequest => raft::RaftStatus, "BeginQuorumEpoch";
    EndQuorumEpoch: raft::EndQuorumEpochRequest => raft::RaftStatus, "EndQuorumEpoch";
    RaftFetch: raft::RaftFetchRequest => Box<raft::RaftFetchResponse>, "Fetch (metadata)";
    AddRaftVoter: Voter => raft::VoterChangeResponse, "AddRaftVoter";
    RemoveRaftVoter: Voter => raft::VoterChangeResponse, "RemoveRaftVoter";
    AddPartitionsToTxn: Box<txn::AddPartitionsToTxnRequest> => txn::AddPartitionsToTxnResponse, "AddPartitionsToTxn";
    AddOffsetsToTxn: Box<txn::AddOffsetsToTxnRequest> => txn::AddOffsetsToTxnResponse, "AddOffsetsToTxn";
    EndTxn: txn::EndTxnRequest => txn::EndTxnResponse, "EndTxn";
    AlterReplicaLogDirs: reassignment::AlterReplicaLogDirsRequest => ErrorCode, "AlterReplicaLogDirs";
}

impl Request {
    /// An administrator's request that only the active controller can handle. Source: ApiKeys.forwardable.
    pub fn is_forwarded(&self) -> bool {
        matches!(
            self,
            Request::CreateTopics(_)
                | Request::CreatePartitions(_)
                | Request::DeleteTopics(_)
                | Request::ElectLeaders(_)
                | Request::AlterConfigs(_)
                | Request::AlterPartitionReassignments(_)
                | Request::ListPartitionReassignments(_)
                | Request::UnregisterBroker(_)
                | Request::AddRaftVoter(_)
                | Request::RemoveRaftVoter(_)
        )
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Body {
    Request(Request),
    Response(Response),
}

impl Api {
    /// Whether a group coordinator handles it.
    pub fn is_for_groups(self) -> bool {
        matches!(
            self,
            Api::JoinGroup
                | Api::SyncGroup
                | Api::Heartbeat
                | Api::LeaveGroup
                | Api::ConsumerGroupHeartbeat
                | Api::OffsetCommit
                | Api::TxnOffsetCommit
                | Api::OffsetFetch
                | Api::DeleteGroups
        )
    }
}

impl Body {
    pub fn api(&self) -> Api {
        match self {
            Body::Request(request) => request.api(),
            Body::Response(response) => response.api(),
        }
    }

    /// The size of the record batches in a Produce request or a Fetch response; 0 for any other message.
    pub fn record_bytes(&self) -> u64 {
        match self {
            Body::Request(Request::Produce(produce)) => produce.batches.iter().map(|(_, batch)| batch.size).sum(),
            Body::Response(Response::Fetch(fetch)) => {
                fetch.partitions.iter().map(|fetched| fetched.record_bytes()).sum()
            }
            _ => 0,
        }
    }
}

/// What a connection is for. Kafka keeps these apart, so a slow one does not hold up the others; each delivers in
/// order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Purpose {
    /// A follower's replica fetcher to the leader's broker.
    Fetch,
    /// Registration and heartbeats, broker to controller.
    Heartbeat,
    /// AlterPartition, broker to controller.
    AlterPartition,
    /// Fetches of the metadata log, broker to controller.
    Metadata,
    /// Producers, consumers, admin clients.
    Client,
    /// What a broker asks of the controller on behalf of clients: blocks of producer ids.
    Forwarding,
    /// A consumer to its group's coordinator, so that heartbeats do not wait behind a parked Fetch.
    Coordinator,
    /// WriteTxnMarkers, from a transaction coordinator to a leader.
    TxnMarkers,
    /// AddPartitionsToTxn, from a leader to a transaction coordinator.
    TxnVerification,
}

/// A connection is named by who opened it, to whom and for what; responses come back over the same one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Connection {
    /// The side that connected and sends requests.
    pub from: NodeId,
    pub to: NodeId,
    pub purpose: Purpose,
}

/// A message on its way, or just arrived.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Envelope {
    pub connection: Connection,
    pub correlation: CorrelationId,
    pub body: Body,
}

impl Envelope {
    pub fn sender(&self) -> NodeId {
        match self.body {
            Body::Request(_) => self.connection.from,
            Body::Response(_) => self.connection.to,
        }
    }

    pub fn receiver(&self) -> NodeId {
        match self.body {
            Body::Request(_) => self.connection.to,
            Body::Response(_) => self.connection.from,
        }
    }
}
