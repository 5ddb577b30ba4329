//! Handles ListOffsets and OffsetForLeaderEpoch. Both always get their responses at once.
//!
//! Source: KafkaApis.handleListOffsetRequest, handleOffsetForLeaderEpochRequest.

use super::{Broker, Context};
use crate::base::epoch::LeaderEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::id::TopicPartition;
use crate::base::offset::Offset;
use crate::log::leader_epoch_cache::EpochEndOffset;
use crate::log::log::Log;
use crate::message::fetch::Reader;
use crate::message::list_offsets::{ListOffsetsPartition, ListOffsetsRequest, ListOffsetsResponse, ListedOffset};
use crate::message::offset_for_leader_epoch::{
    EpochEndOffsetResult, OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse, OffsetForLeaderPartition,
};
use crate::partition::Partition;
use crate::partition::read::FoundOffset;

impl Broker {
    pub(super) fn handle_list_offsets(
        &self,
        context: &Context<'_>,
        request: &ListOffsetsRequest,
    ) -> ListOffsetsResponse {
        let list = |requested| self.list_offset(context, &request.reader, requested);
        ListOffsetsResponse { partitions: request.partitions.iter().map(list).collect() }
    }

    fn list_offset(&self, context: &Context<'_>, reader: &Reader, requested: &ListOffsetsPartition) -> ListedOffset {
        let found = self.hosted_log(context, requested.partition).and_then(|(partition, log)| {
            partition.find_offset(log, reader, requested.current_leader_epoch, requested.spec, &context.config.rules)
        });
        let (error, found) = match found {
            Ok(found) => (ErrorCode::None, found),
            Err(error) => (error, None),
        };
        let found = found.unwrap_or(FoundOffset {
            offset: Offset::UNKNOWN,
            timestamp: -1,
            leader_epoch: LeaderEpoch::UNDEFINED,
        });
        ListedOffset {
            partition: requested.partition,
            error,
            offset: found.offset,
            timestamp: found.timestamp,
            leader_epoch: found.leader_epoch,
            current_leader: None,
        }
    }

    pub(super) fn handle_offset_for_leader_epoch(
        &self,
        context: &Context<'_>,
        request: &OffsetForLeaderEpochRequest,
    ) -> OffsetForLeaderEpochResponse {
        let end_offset = |question| self.end_offset_for_epoch(context, question);
        OffsetForLeaderEpochResponse { partitions: request.partitions.iter().map(end_offset).collect() }
    }

    fn end_offset_for_epoch(
        &self,
        context: &Context<'_>,
        requested: &OffsetForLeaderPartition,
    ) -> EpochEndOffsetResult {
        let end = self.hosted_log(context, requested.partition).and_then(|(partition, log)| {
            partition.end_offset_for_epoch(
                log,
                requested.current_leader_epoch,
                requested.leader_epoch,
                &context.config.rules,
            )
        });
        let (error, end) = match end {
            Ok(end) => (ErrorCode::None, end),
            Err(error) => (error, None),
        };
        let end = end.unwrap_or(EpochEndOffset { epoch: LeaderEpoch::UNDEFINED, end_offset: Offset::UNKNOWN });
        EpochEndOffsetResult {
            partition: requested.partition,
            error,
            leader_epoch: end.epoch,
            end_offset: end.end_offset,
        }
    }

    fn hosted_log<'a>(
        &'a self,
        context: &'a Context<'_>,
        partition: TopicPartition,
    ) -> Result<(&'a Partition, &'a Log), ErrorCode> {
        let hosted = self.hosted(partition)?;
        let log = context.disk.log(partition).ok_or(ErrorCode::KafkaStorageError)?;
        Ok((hosted, log))
    }
}
