//! A coordinator's writes to its own partition, and the wait for the high watermark.
//!
//! A write that times out stays in the log, and may be committed later.
//!
//! Source: CoordinatorPartitionWriter.append, DeferredEventQueue; TransactionStateManager.appendTransactionToLog.

use crate::base::config::Acks;
use crate::base::error_code::ErrorCode;
use crate::base::id::TopicPartition;
use crate::base::offset::Offset;
use crate::base::time::{Millis, SimTime};
use crate::base::timer::{CorrelationKey, Timer};
use crate::broker::{Broker, Context};
use crate::log::producer_state_manager::AppendOrigin;
use crate::log::record_batch::RecordBatch;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct WriteId(pub u64);

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct PendingWrite {
    pub partition: TopicPartition,
    /// What the high watermark has to reach.
    pub required_offset: Offset,
    /// When the write times out.
    pub until: SimTime,
}

impl Broker {
    /// Appends a batch and returns the new end of the log. With `Acks::All` nothing is written below min ISR.
    pub(in crate::broker) fn append_as_coordinator(
        &mut self,
        context: &mut Context<'_>,
        partition: TopicPartition,
        batch: &RecordBatch,
        acks: Acks,
    ) -> Result<Offset, ErrorCode> {
        // Fetch sessions skip a partition in which nothing has changed, so mark it active before it changes.
        self.wake(partition);
        let origin = AppendOrigin::Coordinator { transaction_version: 2 };
        let appended = self.append(context, partition, batch, origin, acks)?;
        self.complete_after_appends(context, vec![(partition, appended.high_watermark_rose)]);
        Ok(appended.required_offset)
    }

    /// Waits for the high watermark to reach `required_offset`.
    /// `complete_write` gets the result, at the end of this step at the earliest.
    pub(in crate::broker) fn await_replication(
        &mut self,
        context: &mut Context<'_>,
        partition: TopicPartition,
        required_offset: Offset,
        timeout: Millis,
    ) -> WriteId {
        let coordinators = self.coordinators_mut();
        coordinators.next_write += 1;
        let id = WriteId(coordinators.next_write);
        coordinators.writes.insert(id, PendingWrite { partition, required_offset, until: context.at + timeout });
        context.out.set_timer(Timer::CoordinatorWrite(CorrelationKey(id.0)), timeout);
        id
    }

    /// Ends the writes whose result is known. It takes one at a time, because ending a write may begin another.
    pub(super) fn end_replicated_writes(&mut self, context: &mut Context<'_>) {
        while let Some((id, error)) = self.first_decided_write() {
            self.end_write(context, id, error);
        }
    }

    fn first_decided_write(&self) -> Option<(WriteId, ErrorCode)> {
        let mut writes = self.coordinators.as_ref()?.writes.iter();
        writes.find_map(|(id, write)| Some((*id, self.replication_result(write.partition, write.required_offset)?)))
    }

    /// Ends all pending writes to a partition that this broker no longer leads.
    pub(super) fn fail_writes(&mut self, context: &mut Context<'_>, partition: TopicPartition) {
        for (id, write) in self.coordinators_mut().writes.clone() {
            if write.partition == partition {
                self.end_write(context, id, ErrorCode::NotLeaderOrFollower);
            }
        }
    }

    /// Stops waiting for a write, and reports `error` (`ErrorCode::None` for success) to its coordinator.
    pub(super) fn end_write(&mut self, context: &mut Context<'_>, id: WriteId, error: ErrorCode) {
        let coordinators = self.coordinators_mut();
        let Some(write) = coordinators.writes.remove(&id) else { return };
        context.out.cancel_timer(Timer::CoordinatorWrite(CorrelationKey(id.0)));
        if let Some(&led) = coordinators.led.get(&write.partition) {
            self.complete_write(context, led.kind, write.partition, id, error);
        }
    }
}
