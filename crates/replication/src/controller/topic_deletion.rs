//! DeleteTopics: one record removes a topic with its partitions, its settings and any reassignment in progress.
//!
//! The controller waits for no broker, so the deletion succeeds even while replicas are offline, and the name is free
//! at once.
//!
//! Source: ControllerApis.deleteTopics; ReplicationControlManager.findTopicIds, deleteTopic.

use super::{Batch, Controller, ControllerContext};
use crate::base::error_code::ErrorCode;
use crate::log::metadata_record::MetadataRecord;
use crate::message::admin::{DeleteTopicsRequest, DeleteTopicsResponse};

impl Controller {
    pub(super) fn delete_topic(
        &mut self,
        request: &DeleteTopicsRequest,
        context: &mut ControllerContext<'_>,
    ) -> DeleteTopicsResponse {
        let error = match self.image.topic_ids.get(&request.topic) {
            _ if !context.config.delete_topic_enable => ErrorCode::TopicDeletionDisabled,
            None => ErrorCode::UnknownTopicOrPartition,
            Some(&topic) => {
                self.write(Batch::of(vec![MetadataRecord::RemoveTopic { topic }]), context);
                ErrorCode::None
            }
        };
        DeleteTopicsResponse { error }
    }
}
