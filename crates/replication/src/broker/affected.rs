//! Which of a broker's replicas an input (a message, a timer and so on) can change.
//!
//! Kafka has no counterpart. The simulation compares only these replicas before and after a step, so that the cost of a
//! step does not grow with the number of partitions. Frequent messages are listed individually; any other input is
//! assumed to affect every replica.

use std::sync::Arc;

use super::Broker;
use super::lifecycle::BrokerState;
use crate::base::config::ConfigResource;
use crate::base::coordinator::CoordinatorType;
use crate::base::id::TopicPartition;
use crate::base::sort::sort;
use crate::base::timer::Timer;
use crate::input::Input;
use crate::log::disk::Disk;
use crate::log::metadata_record::MetadataRecord;
use crate::message::fetch::Reader;
use crate::message::{Body, Request, Response};

impl Broker {
    /// Replaces the contents of `affected` with the partitions that `input` may change or create here, sorted.
    pub fn affected_partitions(&self, disk: &Disk, input: &Input<'_>, affected: &mut Vec<TopicPartition>) {
        affected.clear();
        // False if the input may change any replica.
        let is_list_complete = match input {
            Input::Message(envelope) => self.affected_by_message(disk, &envelope.body, affected),
            Input::Timer(Timer::IsrExpiration) => {
                affected.extend(self.may_have_lagging_followers());
                true
            }
            Input::Timer(Timer::DirectoryMove) => {
                affected.extend(self.moving_replica());
                true
            }
            Input::Timer(Timer::LogCleaner) => {
                affected.extend(self.compacted_partitions());
                true
            }
            // A transactional Produce may be waiting for its coordinator's verification. These inputs can fail the
            // verification of some partitions, and the Produce is then appended to the others.
            Input::Timer(Timer::Txn(_)) | Input::Disconnected(_)
                if self.txn.as_ref().is_some_and(|txn| !txn.unverified.is_empty()) =>
            {
                false
            }
            Input::Timer(timer) => !matches!(
                timer,
                Timer::InitialRegistration
                    | Timer::ControlledShutdown
                    | Timer::LogRetention
                    | Timer::LogRecovery
                    | Timer::LogDirFailure
                    | Timer::LogDirFailureTimeout
            ),
            Input::Disconnected(_) | Input::Connected(_) => true,
            _ => false,
        };
        if !is_list_complete {
            affected.extend(disk.logs.keys());
            // Until the broker has first applied its metadata, its assigned replicas may have no log yet.
            if !self.metadata.published {
                let assigned =
                    self.metadata.image.partitions.iter().filter(|(_, entry)| entry.replicas.contains(&self.id));
                affected.extend(assigned.map(|(id, _)| *id));
            }
        }
        // A coordinator may also write to its partitions after a time-out or a lost connection.
        if let Some(coordinators) = &self.coordinators
            && !matches!(input, Input::Message(_) | Input::Timer(Timer::DelayedFetch | Timer::BrokerHeartbeat))
        {
            affected.extend(coordinators.led.keys());
        }
        sort(affected);
        affected.dedup();
    }

    /// Adds the partitions that a message names. Returns whether it can change no others.
    fn affected_by_message(&self, disk: &Disk, body: &Body, affected: &mut Vec<TopicPartition>) -> bool {
        match body {
            Body::Request(Request::Produce(produce)) => {
                affected.extend((0..produce.batches.len()).map(|index| self.produce_target(produce, index)))
            }
            // Only a follower's Fetch can change a replica.
            Body::Request(Request::Fetch(fetch)) if !matches!(fetch.reader, Reader::Replica { .. }) => {}
            Body::Request(Request::Fetch(fetch)) => {
                affected.extend(fetch.partitions.iter().map(|p| p.partition));
                if let Some(session) = self.fetch_sessions.get(fetch.session.id) {
                    affected.extend(&session.active);
                }
            }
            Body::Response(Response::Fetch(fetch)) => affected.extend(fetch.partitions.iter().map(|p| p.partition)),
            Body::Response(Response::AlterPartition(altered)) => {
                affected.extend(altered.partitions.iter().map(|p| p.partition));
            }
            Body::Response(Response::MetadataFetch(fetched)) => {
                return self.affected_by_records(&fetched.records, affected);
            }
            Body::Response(Response::RaftFetch(fetched)) => {
                return self.affected_by_records(&self.unapplied_records(disk, fetched), affected);
            }
            // Unless the broker is running, the response may open or close the logs.
            Body::Response(Response::BrokerHeartbeat(_)) => return self.lifecycle.state == BrokerState::Running,
            Body::Request(
                Request::JoinGroup(_)
                | Request::SyncGroup(_)
                | Request::LeaveGroup(_)
                | Request::ConsumerGroupHeartbeat(_)
                | Request::OffsetCommit(_),
            ) => {
                for kind in CoordinatorType::ALL {
                    let Some(&topic) = self.metadata.image.topic_ids.get(kind.topic()) else { continue };
                    let logs = disk.logs.range(TopicPartition::new(topic, 0)..=TopicPartition::new(topic, i32::MAX));
                    affected.extend(logs.map(|(id, _)| *id));
                }
            }
            Body::Request(Request::FindCoordinator(_) | Request::Heartbeat(_) | Request::OffsetFetch(_)) => {}
            Body::Request(Request::Metadata(_) | Request::ApiVersions(_) | Request::ListOffsets(_)) => {}
            _ => return false,
        }
        true
    }

    /// Like `affected_by_message`, for metadata records.
    fn affected_by_records(&self, records: &[Arc<MetadataRecord>], affected: &mut Vec<TopicPartition>) -> bool {
        // The first records make the broker open all its logs.
        let opens_logs = !self.metadata.published;
        // `&` does not short-circuit: every record must add its partitions.
        records
            .iter()
            .fold(!opens_logs, |is_list_complete, record| self.affected_by_record(record, affected) & is_list_complete)
    }

    fn affected_by_record(&self, record: &MetadataRecord, affected: &mut Vec<TopicPartition>) -> bool {
        match record {
            MetadataRecord::Partition { partition, .. } | MetadataRecord::PartitionChange { partition, .. } => {
                affected.push(*partition);
                true
            }
            MetadataRecord::Topic { .. } | MetadataRecord::NoOp => true,
            // The settings of a new topic come with the records of its partitions, which add them. Those of an existing
            // topic may change replicas that are not listed.
            MetadataRecord::Config { resource: ConfigResource::Topic(name), .. } => {
                !self.metadata.image.topic_ids.contains_key(name)
            }
            _ => false,
        }
    }
}
