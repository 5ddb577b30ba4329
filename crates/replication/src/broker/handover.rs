//! Recognises the metadata that makes a busy leader hand a partition over.
//!
//! Each broker applies metadata on a thread of its own. The successor stops fetching at once, but the old leader accepts
//! writes until it has become a follower, and no other replica ever gets those. A handler takes no time here, so the
//! simulation delays such a response instead.
//!
//! Source: BrokerMetadataPublisher.onMetadataUpdate, ReplicaManager.applyLocalLeadersDelta, Partition.makeFollower.

use std::sync::Arc;

use super::Broker;
use crate::base::time::SimTime;
use crate::log::disk::Disk;
use crate::log::metadata_record::MetadataRecord;
use crate::message::Response;

/// A partition is busy if it has a record of at most this age, in milliseconds.
const BUSY_MS: i64 = 1_000;

impl Broker {
    /// Whether the response gives another broker a busy partition that this one leads, and doesn't fence this one.
    pub fn hands_over(&self, disk: &Disk, now: SimTime, response: &Response) -> bool {
        let is_busy_leader = |id| {
            let newest = disk.log(id).and_then(|log| log.last_batch());
            self.partitions.get(&id).is_some_and(|partition| partition.as_leader().is_some())
                && newest.is_some_and(|batch| batch.max_timestamp() >= now.as_millis() - BUSY_MS)
        };
        let mut hands_over = false;
        for record in self.records_to_apply(disk, response) {
            match **record {
                MetadataRecord::PartitionChange { partition, ref change } => {
                    hands_over |= change.leader.flatten().is_some_and(|id| id != self.id) && is_busy_leader(partition);
                }
                MetadataRecord::BrokerRegistrationChange { broker, fenced: Some(true), .. }
                | MetadataRecord::UnregisterBroker { broker, .. }
                    if broker == self.id =>
                {
                    return false;
                }
                _ => {}
            }
        }
        hands_over
    }

    /// From a quorum, a record may come with one response and be committed by the next. Only that one counts.
    fn records_to_apply<'a>(&self, disk: &'a Disk, response: &'a Response) -> Vec<&'a Arc<MetadataRecord>> {
        let mut records = Vec::new();
        match (response, &disk.raft) {
            (Response::MetadataFetch(fetched), _) => records.extend(fetched.records.iter()),
            (Response::RaftFetch(fetched), Some(stored)) => {
                let batches = stored.log.batches_from(self.metadata.image.end_offset).chain(&fetched.batches);
                for batch in batches.take_while(|batch| Some(batch.end_offset()) <= fetched.high_watermark) {
                    records.extend(&batch.records);
                }
            }
            _ => {}
        }
        records
    }
}
