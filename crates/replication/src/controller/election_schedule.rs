//! When the controller checks for preferred and for unclean elections.
//!
//! 4.3 runs both checks periodically, from its activation on. In Kafka 3 a check is idle until a partition needs it, and
//! runs one whole interval after that.
//!
//! Source: PeriodicTask; QuorumController.maybeScheduleNextBalancePartitionLeaders and
//! maybeScheduleNextElectUncleanLeaders in 3.9.1.

use super::{Controller, ControllerContext};
use crate::base::id::TopicPartition;
use crate::base::timer::Timer;
use crate::log::metadata_record::PartitionRegistration;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum ElectionCheck {
    Preferred,
    Unclean,
}

impl ElectionCheck {
    pub(super) fn concerns(self, partition: &PartitionRegistration) -> bool {
        match self {
            ElectionCheck::Preferred => partition.leader != partition.preferred_leader(),
            ElectionCheck::Unclean => partition.leader.is_none(),
        }
    }

    pub(super) fn timer(self) -> Timer {
        match self {
            ElectionCheck::Preferred => Timer::PreferredLeaderCheck,
            ElectionCheck::Unclean => Timer::UncleanElectionCheck,
        }
    }

    fn start_interval(self, context: &mut ControllerContext<'_>) {
        let interval = match self {
            ElectionCheck::Preferred => context.imbalance_check_interval(),
            ElectionCheck::Unclean => context.config.unclean_election_interval,
        };
        context.out.set_timer(self.timer(), interval);
    }
}

impl Controller {
    /// Schedules a check after the controller's activation, or after its previous run.
    pub(super) fn schedule_check(&mut self, check: ElectionCheck, context: &mut ControllerContext<'_>) {
        let is_periodic = context.config.version.checks_elections_periodically();
        match is_periodic || self.image.partitions.values().any(|partition| check.concerns(partition)) {
            true => check.start_interval(context),
            false => self.idle_checks.push(check),
        }
    }

    /// Schedules the idle checks that one of these partitions now needs.
    pub(super) fn wake_checks(&mut self, changed: &[TopicPartition], context: &mut ControllerContext<'_>) {
        let changed = || changed.iter().filter_map(|id| self.image.partitions.get(id));
        for check in self.idle_checks.extract_if(.., |check| changed().any(|partition| check.concerns(partition))) {
            check.start_interval(context);
        }
    }
}
