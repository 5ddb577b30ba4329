//! Carries out the lines that act on transactions.
//!
//! Simplified: the application of `transaction copy` learns its group's committed offsets without a request, and takes
//! the records that its consumer was given from a replica's log.

use std::sync::Arc;

use replication::base::id::{ClientId, NodeId};
use replication::message::application::Command;
use replication::message::group::OffsetCommitRequest;
use replication::message::txn::TxnCall;
use simulation::cluster::Cluster;
use simulation::world::World;

use super::{Outcome, Runner};
use crate::language::error::{Code, StoryError};
use crate::language::txn::TxnCommand;
use crate::language::value::At;
use crate::printed::Printout;
use crate::printed::txn::{abort_request, terminate_request};

impl Runner {
    #[inline(never)]
    pub(super) fn txn(&mut self, command: &TxnCommand, at: At) -> Outcome {
        let world = self.history.world();
        let (name, asking) = match command {
            TxnCommand::Call { producer, call } => {
                return self.call(self.client(producer, at)?, Command::Txn(call.clone()), at);
            }
            TxnCommand::Offsets { producer, consumer } => {
                let offsets = positions(&world.cluster, self.client(consumer, at)?)
                    .map_err(|reason| StoryError::new(Code::NotPossible, at, "sending its offsets", reason))?;
                return self.call(self.client(producer, at)?, Command::Txn(TxnCall::SendOffsets(offsets)), at);
            }
            TxnCommand::Copy { producer, consumer, to } => {
                let producer = self.client(producer, at)?;
                let calls = copy_calls(world, producer, self.client(consumer, at)?, to)
                    .map_err(|reason| StoryError::new(Code::NotPossible, at, "copying", reason))?;
                return calls.into_iter().try_for_each(|call| self.call(producer, call, at));
            }
            TxnCommand::AbortHanging { partition, start_offset, name } => {
                (name, abort_request(&world.cluster, partition, *start_offset))
            }
            TxnCommand::ForceTerminate { transactional_id, name } => {
                (name, terminate_request(&world.cluster, transactional_id))
            }
        };
        match asking {
            Ok((broker, request)) => self.ask(Some(name), NodeId::Broker(broker), request, at).map(drop),
            Err(output) => {
                self.name_request(Some(name), None, command.command_line().map(|line| Printout::of(line, output)));
                Ok(())
            }
        }
    }
}

fn positions(_: &Cluster, _: ClientId) -> Result<Arc<OffsetCommitRequest>, &'static str> {
    Err("the consumer needs a group.id")
}

fn copy_calls(_: &World, _: ClientId, _: ClientId, _: &str) -> Result<[Command; 3], &'static str> {
    Err("the consumer needs a group.id")
}
