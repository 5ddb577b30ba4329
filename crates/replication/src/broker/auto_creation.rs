//! Unless `auto.create.topics.enable` is false, a client that asks for the metadata of a missing topic creates it.
//!
//! The broker responds that the topic is unknown, and asks the controller to create it. The client finds it when it
//! asks again. The broker keeps trying for a minute, even if the client has gone.
//!
//! Source: KafkaApis.getTopicMetadata, DefaultAutoTopicCreationManager.

use std::sync::Arc;

use super::lifecycle::RECONNECT;
use super::raft::channel::RETRY_TIMEOUT;
use super::{Broker, Context};
use crate::base::coordinator::{CoordinatorType, is_internal_topic};
use crate::base::error_code::ErrorCode;
use crate::base::id::NodeId;
use crate::base::time::SimTime;
use crate::base::timer::Timer;
use crate::base::why::Why;
use crate::message::admin::{CreatableTopic, CreateTopicsRequest, CreateTopicsResponse, Placement};
use crate::message::metadata::MetadataRequest;
use crate::message::{Purpose, Request};

/// A topic for which the controller has not responded yet.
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
        if config.auto_create_topics == Some(false) || !request.allow_auto_topic_creation {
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
                let until = context.at + RETRY_TIMEOUT;
                self.pending_topics.push(PendingTopic { name: name.clone(), client, until });
                topics.push(name.clone());
            }
        }
        self.request_topics(context, topics);
    }

    /// The connection to the single controller was lost. With a quorum, `raft/channel.rs` repeats the request.
    /// Source: NodeToControllerRequestThread.handleResponse.
    pub(super) fn topic_requests_failed(&self, context: &mut Context<'_>) {
        if self.quorum.is_none() && !self.pending_topics.is_empty() {
            context.out.set_timer(Timer::TopicCreationRetry, RECONNECT);
        }
    }

    pub(super) fn repeat_topic_requests(&mut self, context: &mut Context<'_>) {
        self.pending_topics.retain(|pending| pending.until > context.at);
        self.request_topics(context, self.pending_topics.iter().map(|pending| pending.name.clone()).collect());
    }

    fn request_topics(&mut self, context: &mut Context<'_>, names: Vec<Arc<str>>) {
        let config = context.config.broker();
        // -1 selects the controller's default.
        let unset = if context.config.rules.version.leaves_automatic_topics_to_controller() { -1 } else { 1 };
        let placement = Placement::Automatic {
            partitions: config.num_partitions.unwrap_or(unset),
            replication_factor: config.default_replication_factor.unwrap_or(unset),
        };
        let creatable = |name| CreatableTopic { name, placement: placement.clone(), configs: Vec::new() };
        let topics = Vec::from_iter(names.into_iter().map(creatable));
        if !topics.is_empty() {
            self.send_to_controller(
                context,
                Purpose::Forwarding,
                Request::CreateTopics(CreateTopicsRequest { topics }),
            );
        }
    }

    /// After a rejection, the client's next request for metadata tries again.
    pub(super) fn handle_created_topics(&mut self, context: &mut Context<'_>, response: &CreateTopicsResponse) {
        for created in &response.topics {
            for PendingTopic { name, client, .. } in self.pending_topics.extract_if(.., |it| it.name == created.name) {
                if !created.error.is_error() {
                    self.rejected_topics.retain(|refused| *refused != name);
                    context.out.explain(Why::TopicAutoCreated { topic: name, client });
                } else if created.error != ErrorCode::TopicAlreadyExists && !self.rejected_topics.contains(&name) {
                    self.rejected_topics.push(name.clone());
                    context.out.explain(Why::AutoCreationRefused { topic: name, client, error: created.error });
                }
            }
        }
    }
}
