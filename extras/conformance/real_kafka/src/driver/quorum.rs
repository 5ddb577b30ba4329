//! Runs the story lines about the controller quorum, and tracks which controller has which role or alias.

use lab::act::{Act, FIRST_CONTROLLER};
use lab::recording::WaitCondition;
use scenario::language::raft::QuorumCommand;

use super::Driver;
use crate::error::LabResult;

impl Driver<'_> {
    pub(super) async fn quorum_command(&mut self, command: &QuorumCommand) -> LabResult<()> {
        let act = match command {
            QuorumCommand::Alias { name, of } => {
                self.roles.insert(name.clone(), self.node(of)?);
                return Ok(());
            }
            QuorumCommand::AddController { id, .. } => Act::AddController { node: FIRST_CONTROLLER + id.0 - 1 },
            QuorumCommand::ChangeVoter { controller, add, .. } => {
                Act::ChangeVoter { node: self.node(controller)?, add: *add }
            }
        };
        self.act(act).await?;
        self.snapshot_if_stable().await
    }

    /// After anything that may have started an election, waits for its end and records who won. Then updates the
    /// roles by which a story names controllers: `active`, `standby1` and so on, and `longest-log`.
    pub(super) async fn await_election(&mut self) -> LabResult<()> {
        if !self.cluster.processes.spec.has_quorum() || !std::mem::take(&mut self.may_be_electing) {
            return Ok(());
        }
        let active = self.cluster.await_quorum().await?;
        self.record_wait(WaitCondition::Quorum { active }, true);
        self.roles.remove("active");
        self.roles.extend(active.map(|id| ("active".into(), id)));
        let quorum = &self.cluster.quorum;
        let standbys = quorum.voters.iter().filter(|id| **id != quorum.leader);
        self.roles.extend((1..).zip(standbys).map(|(n, id)| (format!("standby{n}"), *id)));
        // `max_by_key` takes the last of equals, so `rev` makes the lowest id win a tie.
        let longest = quorum.voters.iter().rev().max_by_key(|id| self.cluster.metadata_records(**id).len());
        self.roles.extend(longest.map(|id| ("longest-log".into(), *id)));
        Ok(())
    }

    /// The active controller if one is known, or else all controllers: those that a broker's requests may have to
    /// reach.
    pub(super) fn possibly_active_controllers(&self) -> Vec<i32> {
        self.roles.get("active").map_or_else(|| self.cluster.processes.spec.controllers.clone(), |active| vec![*active])
    }
}
