//! With `auto.create.topics.enable=true`, a client that asks for the metadata of a missing topic brings it into being.
//!
//! The broker answers that the topic is unknown, and asks the controller to create it with the default numbers of
//! partitions and replicas. The client finds it when it asks again.
//!
//! Differs: Kafka's default is true. Here a story has to set it.
//!
//! Source: KafkaApis.getTopicMetadata, DefaultAutoTopicCreationManager.

use std::sync::Arc;

use super::{Broker, Context};
use crate::base::coordinator::{CoordinatorType, is_internal_topic};
use crate::base::error_code::ErrorCode;
use crate::base::id::NodeId;
use crate::base::time::SimTime;
use crate::base::why::Why;
use crate::message::admin::{CreatableTopic, CreateTopicsRequest, CreateTopicsResponse, Placement};
use crate::message::metadata::MetadataRequest;
use crate::message::{Purpose, Request};

/// A topic for which the controller has not answered yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct PendingTopic {
    name: Arc<str>,
    client: NodeId,
    /// When the request is given up.
    until: SimTime,
}

impl Broker {
    pub(super) fn create_missing_topics(
        &mut self,
        context: &mut Context<'_>,
        client: NodeId,
        request: &MetadataRequest,
    ) {
        let config = context.config.broker();
        if config.auto_create_topics != Some(true) || !request.allow_auto_topic_creation {
            return;
        }
        self.pending_topics.retain(|pending| pending.until > context.at);
        let mut topics = Vec::new();
        for name in request.topics.iter().flatten() {
            if self.metadata.image.topic_ids.contains_key(name) || self.pending_topics.iter().any(|it| it.name == *name)
            {
                continue;
            }
            if let Some(kind) = CoordinatorType::of_topic(name) {
                self.create_internal_topic(context, kind);
            } else if !is_internal_topic(name) {
                let until = context.at + config.request_timeout;
                self.pending_topics.push(PendingTopic { name: name.clone(), client, until });
                // -1 selects the default.
                let placement = Placement::Automatic { partitions: -1, replication_factor: -1 };
                topics.push(CreatableTopic { name: name.clone(), placement, configs: Vec::new() });
            }
        }
        if !topics.is_empty() {
            self.send_to_controller(
                context,
                Purpose::Forwarding,
                Request::CreateTopics(CreateTopicsRequest { topics }),
            );
        }
    }

    /// After a refusal, the client's next request for metadata tries again.
    pub(super) fn handle_created_topics(&mut self, context: &mut Context<'_>, response: &CreateTopicsResponse) {
        for created in &response.topics {
            for PendingTopic { name, client, .. } in self.pending_topics.extract_if(.., |it| it.name == created.name) {
                if !created.error.is_error() {
                    self.refused_topics.retain(|refused| *refused != name);
                    context.out.explain(Why::TopicAutoCreated { topic: name, client });
                } else if created.error != ErrorCode::TopicAlreadyExists && !self.refused_topics.contains(&name) {
                    self.refused_topics.push(name.clone());
                    context.out.explain(Why::AutoCreationRefused { topic: name, client, error: created.error });
                }
            }
        }
    }
}
