//! Lists the fields of FindCoordinator, and of the messages to and from a group coordinator, under Kafka's names.
//! Each method appends fields to the list that the page shows for one message.

use replication::base::coordinator::CoordinatorType;
use replication::base::group::{Assignment, CommittedOffset};
use replication::base::id::NamedPartition;
use replication::log::group_record::Subscription;
use replication::message::group::{MemberRequest, OffsetCommitRequest};
use replication::message::{Request, Response};

use super::{Fields, leader};

impl Fields<'_> {
    pub(super) fn of_group_request(&mut self, request: &Request) {
        match request {
            Request::FindCoordinator(find) => {
                self.add("keyType", if find.key_type == CoordinatorType::Group { "GROUP" } else { "TRANSACTION" });
                self.add("coordinatorKeys", &find.key);
            }
            Request::JoinGroup(join) => {
                self.add("groupId", &join.group);
                self.add("sessionTimeoutMs", join.session_timeout.0);
                self.subscription(&join.subscription);
            }
            Request::SyncGroup(sync) => {
                self.member(&sync.from);
                sync.assignments.values().for_each(|assignment| self.assignment("assignment", assignment));
            }
            Request::Heartbeat(heartbeat) => self.member(heartbeat),
            Request::LeaveGroup(MemberRequest { group, .. }) | Request::DeleteGroups(group) => {
                self.add("groupId", group)
            }
            Request::ConsumerGroupHeartbeat(heartbeat) => {
                self.add("groupId", &heartbeat.group);
                self.add("memberEpoch", heartbeat.member_epoch);
                self.subscription(&heartbeat.subscription);
                self.assignment("topicPartitions", &heartbeat.owned);
            }
            Request::OffsetCommit(commit) => self.commit(commit),
            Request::TxnOffsetCommit(request) => {
                self.add("transactionalId", &request.transactional_id);
                self.producer_and_epoch(Some(request.producer));
                self.commit(&request.commit);
            }
            Request::OffsetFetch(fetch) => {
                self.add("groupId", &fetch.group);
                fetch.partitions.iter().for_each(|partition| self.add("partition", partition));
            }
            _ => {}
        }
    }

    pub(super) fn of_group_response(&mut self, response: &Response) {
        self.error(response.first_error());
        match response {
            _ if response.first_error().is_error() => {}
            Response::FindCoordinator(found) => self.add("nodeId", leader(found.coordinator)),
            Response::JoinGroup(joined) => self.add("generationId", joined.generation),
            Response::SyncGroup(synced) => self.assignment("assignment", &synced.assignment),
            Response::ConsumerGroupHeartbeat(heartbeat) => {
                self.add("memberEpoch", heartbeat.member_epoch);
                self.assignment("assignment", &heartbeat.assignment);
            }
            Response::OffsetFetch(fetched) => {
                fetched.offsets.iter().for_each(|(name, offset)| self.committed(name, *offset))
            }
            _ => {}
        }
    }

    fn member(&mut self, request: &MemberRequest) {
        self.add("groupId", &request.group);
        self.add("generationId", request.generation);
    }

    fn subscription(&mut self, subscription: &Subscription) {
        self.add("rebalanceTimeoutMs", subscription.rebalance_timeout.0);
        self.add("subscribedTopicNames", subscription.topics.iter().as_slice().join(", "));
    }

    fn assignment(&mut self, name: &str, partitions: &Assignment) {
        let list = Vec::from_iter(partitions.iter().map(ToString::to_string)).join(", ");
        self.add(name, if list.is_empty() { "none" } else { &list });
    }

    fn commit(&mut self, commit: &OffsetCommitRequest) {
        self.add("groupId", &commit.group);
        self.add("generationIdOrMemberEpoch", commit.generation);
        commit.offsets.iter().for_each(|(name, offset)| self.committed(name, Some(*offset)));
    }

    fn committed(&mut self, partition: &NamedPartition, committed: Option<CommittedOffset>) {
        self.add("partition", partition);
        self.add("committedOffset", committed.map_or(-1, |committed| committed.offset.0));
        self.epoch("committedLeaderEpoch", committed.and_then(|committed| committed.leader_epoch));
    }
}
