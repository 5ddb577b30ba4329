//! BrokerRegistration: a broker process registers and gets its broker epoch.
//!
//! A new incarnation begins fenced and in no ISR; only a heartbeat that says it has caught up with the metadata log
//! unfences it. Not modelled, because they cannot mismatch here: cluster ids, supported features.
//!
//! Source: ClusterControlManager.registerBroker; KIP-631, KIP-966.

use super::fencing::shut_down;
use super::{Batch, Controller, ControllerContext};
use crate::base::cause::Fencing;
use crate::base::epoch::BrokerEpoch;
use crate::base::error_code::ErrorCode;
use crate::base::rule::Rule;
use crate::base::time::SimTime;
use crate::base::why::Why;
use crate::log::metadata_record::MetadataRecord;
use crate::message::broker_lifecycle::{BrokerRegistrationRequest, BrokerRegistrationResponse};

impl Controller {
    pub(super) fn register_broker(
        &mut self,
        request: &BrokerRegistrationRequest,
        context: &mut ControllerContext<'_>,
    ) -> BrokerRegistrationResponse {
        if let Some(ends_after) = self.blocking_session_end(request, context) {
            context.out.explain(Why::OldSessionMayBeAlive { broker: request.broker, ends_after });
            return BrokerRegistrationResponse {
                error: ErrorCode::DuplicateBrokerRegistration,
                broker_epoch: BrokerEpoch::UNKNOWN,
            };
        }
        let existing = self.image.brokers.get(&request.broker);
        let same_incarnation = existing.filter(|known| known.incarnation == request.incarnation);
        // A new incarnation gets the current end of the metadata log as its epoch; a retry keeps its epoch.
        let broker_epoch = same_incarnation.map_or(BrokerEpoch(self.image.end_offset), |known| known.broker_epoch);
        let registration = MetadataRecord::RegisterBroker {
            broker: request.broker,
            incarnation: request.incarnation,
            broker_epoch,
            rack: request.rack.clone(),
            directories: request.directories.clone(),
            fenced: same_incarnation.is_none_or(|known| known.fenced),
            in_controlled_shutdown: same_incarnation.is_some_and(|known| known.in_controlled_shutdown),
        };
        let mut batch = match same_incarnation {
            Some(_) => Batch::default(),
            None => {
                let stopped_cleanly = existing.is_some_and(|known| known.broker_epoch == request.previous_broker_epoch);
                let mut batch = shut_down(&self.image, context.rules, request.broker, stopped_cleanly);
                batch.reasons.push(Why::Fenced { broker: request.broker, because: Fencing::Registered });
                batch
            }
        };
        batch.records.push(registration);
        self.write(batch, context);
        BrokerRegistrationResponse { error: ErrorCode::None, broker_epoch }
    }

    /// The end of another incarnation's session, if it still blocks this registration. In 4.3 that holds even if the
    /// old one is fenced or shutting down. A broker that has sent this controller no heartbeat has no session.
    fn blocking_session_end(
        &self,
        request: &BrokerRegistrationRequest,
        context: &ControllerContext<'_>,
    ) -> Option<SimTime> {
        let known = self.image.brokers.get(&request.broker)?;
        let session = context.config.session_timeout;
        let is_alive = self.sessions.has_valid_session(request.broker, known.broker_epoch, context.at, session)
            && !(known.fenced && context.config.version.ties_session_to_fencing());
        // A story can switch this safety rule off, to show what it prevents.
        let is_rejected =
            is_alive && known.incarnation != request.incarnation && context.rules.on(Rule::OldSessionEndsFirst);
        let last_contact = self.sessions.last_contact(request.broker, known.broker_epoch)?;
        is_rejected.then_some(last_contact + session)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::id::BrokerId;
    use crate::controller::harness::{ControllerHarness, Wants};

    #[test]
    fn a_registration_sent_again_changes_nothing_and_a_new_incarnation_gets_a_new_epoch() {
        // As Kafka's ClusterControlManagerTest.testReRegistrationAndBrokerEpoch. 7 and 8 are incarnation ids.
        let mut harness = ControllerHarness::new(&[]);
        harness.register_as(1, 7, None);
        let first = harness.epoch(1);
        harness.unfence(1);
        assert_eq!(harness.register_as(1, 7, None), ErrorCode::None);
        assert_eq!(harness.epoch(1), first);
        assert!(harness.controller.image().is_active(BrokerId(1)));
        harness.fence(1);
        let next = harness.controller.image().end_offset;
        harness.register_as(1, 8, None);
        assert_eq!(harness.epoch(1), BrokerEpoch(next));
        assert!(!harness.controller.image().is_active(BrokerId(1)));
    }

    #[test]
    fn a_matching_previous_epoch_means_a_clean_shutdown() {
        // The ELR (`E`, beside the ISR `I` and leader `L`) keeps a broker only if it stopped cleanly. Either way, the
        // new registration is not in controlled shutdown.
        for (clean, elr) in [(true, "I[1] L1 E[2]"), (false, "I[1] L1")] {
            let mut harness = ControllerHarness::new(&[]);
            harness.join(&[1, 2]);
            harness.create("t", &[&[2, 1]], &[("min.insync.replicas", "2")]);
            harness.heartbeat(2, Wants { fence: false, shut_down: true });
            harness.fence(2);
            let previous = if clean { harness.epoch(2) } else { BrokerEpoch(harness.epoch(2).0 - 1) };
            harness.register(2, Some(previous));
            assert_eq!(harness.state("t-0"), elr);
            assert!(!harness.controller.image().brokers[&BrokerId(2)].in_controlled_shutdown);
        }
    }

    #[test]
    fn a_restarted_broker_waits_until_its_old_session_is_over() {
        // As Kafka's testDuplicateBrokerRegistrationWithActiveOldBroker.
        let mut harness = ControllerHarness::new(&[("broker.session.timeout.ms", "1000")]);
        harness.join(&[1]);
        harness.wait(500);
        assert_eq!(harness.register(1, None), ErrorCode::DuplicateBrokerRegistration);
        let ends_after = SimTime(1_000_000);
        assert_eq!(harness.reasons(), [Why::OldSessionMayBeAlive { broker: BrokerId(1), ends_after }]);
        harness.wait(1_000);
        assert_eq!(harness.register(1, None), ErrorCode::None);
    }

    #[test]
    fn only_the_age_of_the_last_contact_counts() {
        // A fenced broker this controller never heard of, and one in controlled shutdown.
        let mut harness = ControllerHarness::new(&[]);
        harness.register(1, None);
        harness.restart_controller();
        assert_eq!(harness.register(1, None), ErrorCode::None);
        harness.join(&[2, 3]);
        harness.create("t", &[&[2, 3]], &[]);
        harness.heartbeat(2, Wants { fence: false, shut_down: true });
        harness.wait(500);
        assert_eq!(harness.register(2, None), ErrorCode::DuplicateBrokerRegistration);
    }

    #[test]
    fn a_clean_stop_with_a_quick_restart_is_rejected_as_well() {
        let mut harness = ControllerHarness::new(&[]);
        harness.join(&[1]);
        assert!(harness.heartbeat(1, Wants { fence: false, shut_down: true }).should_shut_down);
        let previous = Some(harness.epoch(1));
        assert_eq!(harness.register(1, previous), ErrorCode::DuplicateBrokerRegistration);
        // Just over the default session of 9 s.
        harness.wait(9_001);
        assert_eq!(harness.register(1, previous), ErrorCode::None);
    }

    #[test]
    fn without_its_rules_a_restarted_leader_goes_on_in_its_epoch() {
        let mut harness = ControllerHarness::new(&[]);
        harness.config.rules.switch_off(Rule::OldSessionEndsFirst);
        harness.config.rules.switch_off(Rule::NewIncarnationLeavesIsr);
        harness.join(&[1, 2]);
        harness.create("t", &[&[1, 2]], &[]);
        assert_eq!(harness.register(1, None), ErrorCode::None);
        harness.unfence(1);
        assert_eq!(harness.partition("t-0"), "R[1,2] I[1,2] L1 le0 pe0");
    }
}
