//! `NOT_CONTROLLER` in the response of each API. Source: ControllerExceptions, AbstractRequest.getErrorResponse.

use crate::base::epoch::BrokerEpoch;
use crate::base::error_code::ErrorCode;
use crate::message::admin::{
    AlterConfigsResponse, CreatePartitionsResponse, CreateTopicsResponse, CreatedTopic, DeleteTopicsResponse,
    ElectLeadersResponse, UnregisterBrokerResponse,
};
use crate::message::alter_partition::AlterPartitionResponse;
use crate::message::broker_lifecycle::{
    AssignReplicasToDirsResponse, BrokerHeartbeatResponse, BrokerRegistrationResponse,
};
use crate::message::producer_id::AllocateProducerIdsResponse;
use crate::message::reassignment::AlterPartitionReassignmentsResponse;
use crate::message::{Body, Envelope, Request, Response};
use crate::outbox::Outbox;

/// Rejects a request that only the active controller may serve.
pub(super) fn not_controller(envelope: &Envelope, out: &mut Outbox) {
    let Envelope { connection, correlation, body: Body::Request(request) } = envelope else { return };
    let error = ErrorCode::NotController;
    let response = match request {
        Request::BrokerRegistration(_) => {
            Response::BrokerRegistration(BrokerRegistrationResponse { error, broker_epoch: BrokerEpoch::UNKNOWN })
        }
        Request::BrokerHeartbeat(_) => Response::BrokerHeartbeat(BrokerHeartbeatResponse {
            error,
            is_caught_up: false,
            is_fenced: true,
            should_shut_down: false,
        }),
        Request::AlterPartition(_) => {
            Response::AlterPartition(AlterPartitionResponse { error, partitions: Vec::new() })
        }
        Request::AllocateProducerIds(_) => {
            Response::AllocateProducerIds(AllocateProducerIdsResponse { error, block: None })
        }
        Request::AssignReplicasToDirs(_) => Response::AssignReplicasToDirs(AssignReplicasToDirsResponse { error }),
        Request::CreateTopics(create) => {
            let topics = create.topics.iter().map(|topic| CreatedTopic {
                name: topic.name.clone(),
                error,
                message: None,
                id: None,
            });
            Response::CreateTopics(CreateTopicsResponse { topics: topics.collect() })
        }
        Request::DeleteTopics(_) => Response::DeleteTopics(DeleteTopicsResponse { error }),
        Request::CreatePartitions(create) => {
            Response::CreatePartitions(CreatePartitionsResponse { topic: create.topic.clone(), error, message: None })
        }
        Request::UnregisterBroker(unregister) => {
            Response::UnregisterBroker(UnregisterBrokerResponse { broker: unregister.broker, error, message: None })
        }
        Request::ElectLeaders(_) => Response::ElectLeaders(ElectLeadersResponse { error, partitions: Vec::new() }),
        Request::AlterConfigs(_) => Response::AlterConfigs(AlterConfigsResponse { error, message: None }),
        Request::AlterPartitionReassignments(alter) => {
            let partitions = alter.partitions.iter().map(|moved| (moved.partition.clone(), error, None)).collect();
            Response::AlterPartitionReassignments(AlterPartitionReassignmentsResponse { partitions })
        }
        // For other APIs, close the connection: that also makes a broker look for the active controller.
        _ => return out.disconnect(*connection),
    };
    out.reply(*connection, *correlation, response);
}
