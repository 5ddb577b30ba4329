//! The partition changes when a broker is fenced, is unfenced, shuts down or registers again.
//!
//! Each runs the partition change builder once per affected partition, with the broker removed from the ISR or accepted
//! as a candidate. The broker's own record comes after the partitions' when it leaves, and before them when it returns.
//! Unfencing adds no replica to an ISR and moves no leader; it only elects one for leaderless partitions.
//!
//! A `Batch` holds metadata records to write together. A `Rule` is a safety rule that is on unless a story switches it
//! off to show what it prevents.
//!
//! Differs: partitions come in the order of topic id and number; in Kafka in that of a hash map, because any order will
//! do.
//!
//! Source: ReplicationControlManager.handleBrokerFenced, handleBrokerUnfenced, handleBrokerInControlledShutdown,
//! handleBrokerShutdown, generateLeaderAndIsrUpdates, maybeFenceStaleBroker.

use super::partition_change::{AcceptableLeaders, ChangeRules, Election, PartitionChangeBuilder};
use super::reassignment::without;
use super::{Batch, Controller, ControllerContext};
use crate::base::cause::{Departure, Fencing};
use crate::base::epoch::BrokerEpoch;
use crate::base::id::DirectoryId;
use crate::base::id::{BrokerId, TopicId, TopicPartition};
use crate::base::rule::{Rule, Rules};
use crate::base::time::Millis;
use crate::base::timer::Timer;
use crate::base::why::{NotElected, Why};
use crate::log::metadata_record::{MetadataRecord, PartitionRegistration};
use crate::outbox::Delay;
use crate::quorum::image::MetadataImage;

/// How soon a periodic task runs again when it may have work left.
/// Source: QuorumController, PeriodicTask.
pub const NEXT_PASS_DELAY: Millis = Millis(10);

/// The change of a broker's state that partitions react to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum BrokerTransition {
    /// It is fenced or shuts down with its log intact, so it keeps its place in an ELR. It has no cause if it
    /// only asked to be fenced.
    Leaves(Option<Departure>),
    /// It may have lost records.
    StoppedUncleanly,
    Arrives,
}

impl Controller {
    /// Fences one broker whose session has expired, and checks again soon. Brokers that failed together are thus fenced
    /// one by one, and each election sees the one before.
    pub(super) fn maybe_fence_stale_broker(&mut self, context: &mut ControllerContext<'_>) {
        let expired = self.sessions.maybe_remove_expired(context.at, context.config.session_timeout);
        let next_check = match (context.config.version.ties_session_to_fencing(), expired) {
            (true, _) => Delay::Exactly(self.sessions.time_to_next_expiry(context.at, context.config.session_timeout)),
            (false, Some(_)) => NEXT_PASS_DELAY.into(),
            (false, None) => context.session_check_interval(),
        };
        let Some((broker, epoch, last_contact)) = expired else {
            context.out.set_timer(Timer::FenceStaleBroker, next_check);
            return;
        };
        let registered = self.image.brokers.get(&broker).filter(|known| known.broker_epoch == epoch);
        // Only 4.3 fences a broker that has shut down a second time, which repeats the elections in its partitions.
        if registered.is_some_and(|known| !(known.fenced && context.config.version.ties_session_to_fencing())) {
            let mut batch = fence(&self.image, context.rules, broker, Some(Fencing::SessionExpired));
            batch.reasons.insert(0, Why::SessionExpired { broker, last_contact });
            self.write(batch, context);
            if let Some(state) = self.heartbeats.get_mut(&broker) {
                state.controlled_shutdown_offset = None;
            }
        }
        context.out.set_timer(Timer::FenceStaleBroker, next_check);
    }
}

/// Source: ReplicationControlManager.handleBrokerFenced.
pub(super) fn fence(image: &MetadataImage, rules: &Rules, broker: BrokerId, because: Option<Fencing>) -> Batch {
    let leaves = BrokerTransition::Leaves(because.map(|because| match because {
        Fencing::SessionExpired => Departure::SessionExpired,
        Fencing::ShutsDown => Departure::ShutsDown,
        Fencing::Registered => Departure::Restarted,
    }));
    let mut batch = leader_and_isr_updates(image, rules, broker, leaves, &|_, p| p.isr.contains(&broker));
    // The session of a broker that has shut down expires too, but that is not why it is fenced.
    if let Some(because) = because.filter(|_| image.brokers.get(&broker).is_some_and(|known| !known.fenced)) {
        batch.reasons.push(Why::Fenced { broker, because });
    }
    batch.records.extend(registration_change(image, broker, Some(true), None));
    batch
}

/// Source: ReplicationControlManager.handleBrokerUnfenced.
pub(super) fn unfence(image: &MetadataImage, rules: &Rules, broker: BrokerId) -> Batch {
    let elections = leader_and_isr_updates(image, rules, broker, BrokerTransition::Arrives, &|_, p| p.leader.is_none());
    let mut batch = Batch::of(registration_change(image, broker, Some(false), None).into_iter().collect());
    batch.append(elections);
    batch
}

/// Source: ReplicationControlManager.handleBrokerInControlledShutdown.
pub(super) fn begin_controlled_shutdown(image: &MetadataImage, rules: &Rules, broker: BrokerId) -> Batch {
    let is_already_stopping = image.brokers.get(&broker).is_some_and(|r| r.in_controlled_shutdown);
    let mut batch = Batch::default();
    if !is_already_stopping {
        batch.records.extend(registration_change(image, broker, None, Some(true)));
    }
    let leaves = BrokerTransition::Leaves(Some(Departure::ShutsDown));
    batch.append(leader_and_isr_updates(image, rules, broker, leaves, &|_, p| p.isr.contains(&broker)));
    batch
}

/// Removes a broker from all ISRs because a new incarnation registers, and from all ELRs unless it stopped cleanly.
/// Source: ReplicationControlManager.handleBrokerShutdown; KIP-966.
pub(super) fn shut_down(image: &MetadataImage, rules: &Rules, broker: BrokerId, clean: bool) -> Batch {
    if !rules.on(Rule::NewIncarnationLeavesIsr) {
        return Batch::default();
    }
    let in_isr = |_, p: &PartitionRegistration| p.isr.contains(&broker);
    let keeps_elr = clean || !image.elr_enabled() || !rules.on(Rule::UncleanShutdownLeavesElr);
    if keeps_elr {
        let leaves = BrokerTransition::Leaves(Some(Departure::Restarted));
        return leader_and_isr_updates(image, rules, broker, leaves, &in_isr);
    }
    let in_elr = |_, p: &PartitionRegistration| p.elr.contains(&broker);
    let mut batch = leader_and_isr_updates(image, rules, broker, BrokerTransition::StoppedUncleanly, &in_isr);
    batch.append(leader_and_isr_updates(image, rules, broker, BrokerTransition::StoppedUncleanly, &in_elr));
    batch
}

/// Source: ReplicationControlManager.handleBrokerUnregistered.
pub(super) fn unregister(image: &MetadataImage, rules: &Rules, broker: BrokerId, broker_epoch: BrokerEpoch) -> Batch {
    let in_isr = |_, p: &PartitionRegistration| p.isr.contains(&broker);
    let in_elr = |_, p: &PartitionRegistration| p.elr.contains(&broker);
    let leaves = BrokerTransition::Leaves(Some(Departure::Unregistered));
    let mut batch = leader_and_isr_updates(image, rules, broker, leaves, &in_isr);
    batch.append(leader_and_isr_updates(image, rules, broker, leaves, &in_elr));
    batch.records.push(MetadataRecord::UnregisterBroker { broker, broker_epoch });
    batch
}

/// Treats the replicas in these directories as if their broker were fenced.
/// Source: ReplicationControlManager.handleDirectoriesOffline.
pub(super) fn take_offline(image: &MetadataImage, rules: &Rules, broker: BrokerId, offline: &[DirectoryId]) -> Batch {
    let is_offline = |id, p: &PartitionRegistration| {
        p.replicas.contains(&broker) && image.directory_of(broker, id).is_some_and(|it| offline.contains(&it))
    };
    leader_and_isr_updates(
        image,
        rules,
        broker,
        BrokerTransition::Leaves(Some(Departure::FailedDirectory)),
        &is_offline,
    )
}

/// Source: ReplicationControlManager.generateLeaderAndIsrUpdates.
fn leader_and_isr_updates(
    image: &MetadataImage,
    rules: &Rules,
    broker: BrokerId,
    transition: BrokerTransition,
    is_affected: &dyn Fn(TopicPartition, &PartitionRegistration) -> bool,
) -> Batch {
    let mut batch = Batch::default();
    let acceptable = AcceptableLeaders {
        brokers: &image.brokers,
        arriving: (transition == BrokerTransition::Arrives).then_some(broker),
        leaving: match transition {
            BrokerTransition::Leaves(_) => Some((broker, NotElected::Leaving)),
            BrokerTransition::StoppedUncleanly => Some((broker, NotElected::UncleanShutdown)),
            BrokerTransition::Arrives => None,
        },
    };
    let departure = match transition {
        BrokerTransition::Leaves(because) => because,
        BrokerTransition::StoppedUncleanly => Some(Departure::Restarted),
        BrokerTransition::Arrives => None,
    };
    for (id, partition) in &image.partitions {
        if !is_affected(*id, partition) {
            continue;
        }
        let election = election_allowed(image, rules, id.topic);
        let mut builder =
            PartitionChangeBuilder::new(partition, acceptable, change_rules(image, rules, id.topic), election);
        if transition != BrokerTransition::Arrives {
            builder.target.isr = without(&partition.isr, &[broker]);
            builder.removed.extend(departure.map(|because| (broker, because)));
        }
        if transition == BrokerTransition::StoppedUncleanly {
            builder.unclean_shutdown_replicas = vec![broker];
        }
        batch.change(*id, builder.build());
    }
    batch
}

/// The election type that the controller uses by itself for this topic.
/// Source: ReplicationControlManager.uncleanLeaderElectionEnabledForTopic.
pub(super) fn election_allowed(image: &MetadataImage, rules: &Rules, topic: TopicId) -> Election {
    let allows_unclean =
        image.topic_config(topic).unclean_leader_election && rules.version.obeys_unclean_election_setting();
    if allows_unclean || !rules.on(Rule::UncleanElectionNeedsConsent) { Election::Unclean } else { Election::Online }
}

/// The settings that govern changes to this topic's partitions. Min ISR is capped at the replica count of partition 0.
/// Source: ReplicationControlManager.getTopicEffectiveMinIsr.
pub(super) fn change_rules<'a>(image: &MetadataImage, rules: &'a Rules, topic: TopicId) -> ChangeRules<'a> {
    // A topic from pasted tool output may lack partition 0. Its lowest partition stands in.
    let zero = TopicPartition::new(topic, 0);
    let first = image.partitions.range(zero..).next().map_or(zero, |(first, _)| *first);
    ChangeRules {
        metadata_version: image.metadata_version(),
        elr_enabled: image.elr_enabled(),
        min_insync_replicas: image.effective_min_insync_replicas(first),
        rules,
    }
}

/// The record that sets a broker's `fenced` and `in_controlled_shutdown` flags; `None` leaves a flag unchanged.
fn registration_change(
    image: &MetadataImage,
    broker: BrokerId,
    fenced: Option<bool>,
    in_controlled_shutdown: Option<bool>,
) -> Option<MetadataRecord> {
    let broker_epoch: BrokerEpoch = image.brokers.get(&broker)?.broker_epoch;
    Some(MetadataRecord::BrokerRegistrationChange { broker, broker_epoch, fenced, in_controlled_shutdown })
}

#[cfg(test)]
mod tests {
    // Partition notation: R replicas, I ISR, L leader (L- none), E ELR, K last known leader, rm/ad being removed/added,
    // rec recovering, le/pe leader/partition epoch. `harness.end()` is the end offset of the metadata log.
    // The flag of `harness.start` and `harness.shut_down` tells whether the broker had stopped cleanly.
    use super::*;
    use crate::base::error_code::ErrorCode;
    use crate::controller::harness::{CLEAN, ControllerHarness, UNCLEAN, Wants};

    // `harness.fence` lets a broker's session of 9 s expire, and `harness.alter` has the leader set the ISR.
    // `timer_set` gives ms: 1,125 is the usual interval between session checks, and 10 is `NEXT_PASS_DELAY`.

    const MIN_2: &[(&str, &str)] = &[("min.insync.replicas", "2")];
    const MIN_3: &[(&str, &str)] = &[("min.insync.replicas", "3")];

    struct Layout<'a> {
        brokers: &'a [i32],
        replicas: &'a [i32],
        configs: &'a [(&'a str, &'a str)],
    }

    fn cluster(Layout { brokers, replicas, configs }: Layout<'_>) -> ControllerHarness {
        let mut harness = ControllerHarness::new(&[]);
        harness.join(brokers);
        harness.create("t", &[replicas], configs);
        harness
    }

    #[test]
    fn the_leader_itself_can_fill_and_empty_the_elr() {
        let mut harness = cluster(Layout { brokers: &[0, 1, 2], replicas: &[0, 1, 2], configs: MIN_2 });
        harness.alter("t-0", &[0]);
        assert_eq!(harness.state("t-0"), "I[0] L0 E[1,2]");
        harness.alter("t-0", &[0, 1]);
        assert_eq!(harness.state("t-0"), "I[0,1] L0");
    }

    #[test]
    fn a_replica_that_leaves_above_min_isr_does_not_join_the_elr() {
        let mut harness = cluster(Layout { brokers: &[0, 1, 2, 3], replicas: &[0, 1, 2, 3], configs: MIN_3 });
        harness.fence(2);
        harness.fence(3);
        assert_eq!(harness.state("t-0"), "I[0,1] L0 E[3]");
        harness.fence(1);
        assert_eq!(harness.state("t-0"), "I[0] L0 E[1,3]");
        for broker in [1, 2, 3] {
            harness.unfence(broker);
        }
        assert_eq!(harness.state("t-0"), "I[0] L0 E[1,3]");
    }

    #[test]
    fn an_elr_member_that_is_alive_is_elected_cleanly() {
        let mut harness = cluster(Layout { brokers: &[0, 1, 2, 3], replicas: &[0, 1, 2, 3], configs: MIN_3 });
        for broker in [1, 2, 3] {
            harness.fence(broker);
        }
        assert_eq!(harness.state("t-0"), "I[0] L0 E[2,3]");
        harness.unfence(2);
        harness.fence(0);
        assert_eq!(harness.partition("t-0"), "R[0,1,2,3] I[2] L2 E[0,3] le1 pe4");
    }

    #[test]
    fn an_unclean_shutdown_removes_a_broker_from_the_elr() {
        let mut harness = cluster(Layout { brokers: &[0, 1, 2, 3], replicas: &[0, 1, 2, 3], configs: MIN_3 });
        for broker in [1, 2, 3] {
            harness.fence(broker);
        }
        harness.shut_down(3, UNCLEAN);
        assert_eq!(harness.state("t-0"), "I[0] L0 E[2]");
        harness.shut_down(0, UNCLEAN);
        assert_eq!(harness.state("t-0"), "I[] L- E[2] K[0]");
    }

    #[test]
    fn a_clean_shutdown_of_the_last_member_fills_the_elr() {
        let mut harness = cluster(Layout { brokers: &[0, 1, 2], replicas: &[0, 1, 2], configs: MIN_3 });
        harness.fence(1);
        harness.fence(2);
        assert_eq!(harness.state("t-0"), "I[0] L0 E[1,2]");
        harness.shut_down(0, CLEAN);
        assert_eq!(harness.state("t-0"), "I[] L- E[0,1,2] K[0]");
    }

    #[test]
    fn after_all_are_fenced_the_cleanly_stopped_broker_is_elected() {
        let mut harness = cluster(Layout { brokers: &[0, 1, 2], replicas: &[0, 1, 2], configs: MIN_2 });
        harness.fence_all(&[0, 1, 2]);
        assert_eq!(harness.state("t-0"), "I[] L- E[1,2] K[2]");
        assert_eq!(harness.register(2, None), ErrorCode::None);
        harness.unfence(2);
        assert_eq!(harness.state("t-0"), "I[] L- E[1] K[2]");
        harness.register(1, Some(harness.epoch(1)));
        assert_eq!(harness.state("t-0"), "I[] L- E[1] K[2]");
        harness.unfence(1);
        assert_eq!(harness.state("t-0"), "I[1] L1");
    }

    #[test]
    fn sessions_that_expire_together_are_fenced_one_by_one() {
        let mut harness = cluster(Layout { brokers: &[1, 2, 3], replicas: &[1, 2, 3], configs: &[] });
        harness.wait(9_000);
        harness.fire(Timer::FenceStaleBroker);
        assert_eq!(harness.timer_set(Timer::FenceStaleBroker), Some(1_125), "a session is over only after 9 s");
        harness.wait(1);
        let end = harness.end();
        harness.fire(Timer::FenceStaleBroker);
        assert_eq!(harness.records_from(end), ["t-0 {isr [2,3] leader [2]}", "b1 fenced:true"]);
        assert_eq!(harness.timer_set(Timer::FenceStaleBroker), Some(10));
        harness.fire(Timer::FenceStaleBroker);
        assert_eq!(harness.records_from(end + 2), ["t-0 {isr [3] leader [3]}", "b2 fenced:true"]);
    }

    #[test]
    fn without_elr_the_last_member_stays_in_the_isr() {
        let mut harness = ControllerHarness::without_elr();
        harness.join(&[0, 1, 2, 3, 4]);
        harness.create("foo", &[&[1, 2, 3], &[2, 3, 4], &[0, 2, 1]], &[]);
        harness.fence_all(&[2, 3]);
        let states = |harness: &ControllerHarness| ["foo-0", "foo-1", "foo-2"].map(|name| harness.state(name));
        assert_eq!(states(&harness), ["I[1] L1", "I[4] L4", "I[0,1] L0"]);
        harness.fence(1);
        assert_eq!(states(&harness), ["I[1] L-", "I[4] L4", "I[0] L0"]);
    }

    #[test]
    fn four_of_five_replicas_are_fenced() {
        let mut harness = cluster(Layout { brokers: &[1, 2, 3, 4, 5], replicas: &[1, 2, 3, 4, 5], configs: &[] });
        harness.fence_all(&[2, 3, 4, 5]);
        assert_eq!(harness.state("t-0"), "I[1] L1");
    }

    #[test]
    fn elr_members_stop_and_start() {
        let mut harness = cluster(Layout { brokers: &[0, 1, 2, 3], replicas: &[0, 1, 2, 3], configs: MIN_3 });
        for broker in [0, 1, 2] {
            harness.stop(broker);
        }
        assert_eq!(harness.state("t-0"), "I[3] L3 E[1,2]");
        harness.stop(3);
        assert_eq!(harness.state("t-0"), "I[] L- E[1,2,3] K[3]");
        harness.start(1, CLEAN);
        assert_eq!(harness.state("t-0"), "I[1] L1 E[2,3]");
        harness.start(2, CLEAN);
        harness.alter("t-0", &[1, 2]);
        harness.start(0, CLEAN);
        harness.alter("t-0", &[0, 1, 2]);
        assert_eq!(harness.state("t-0"), "I[0,1,2] L1");
    }

    #[test]
    fn the_last_known_leader_leads_when_the_elr_is_used_up() {
        let mut harness = cluster(Layout { brokers: &[0, 1, 2, 3], replicas: &[0, 1, 2, 3], configs: MIN_3 });
        for broker in [0, 1, 2, 3] {
            harness.stop(broker);
        }
        harness.start(1, UNCLEAN);
        assert_eq!(harness.state("t-0"), "I[] L- E[2,3] K[3]");
        harness.start(0, UNCLEAN);
        harness.start(2, UNCLEAN);
        assert_eq!(harness.state("t-0"), "I[] L- E[3] K[3]");
        harness.start(3, UNCLEAN);
        assert_eq!(harness.state("t-0"), "I[3] L3");
    }

    #[test]
    fn a_leader_crashes_and_returns() {
        // Record by record as in Kafka's run of a_crashed_leader_returns_and_is_preferred.
        let mut harness = cluster(Layout { brokers: &[1, 2, 3], replicas: &[1, 2, 3], configs: MIN_2 });
        let mut end = harness.end();
        let mut new_records = |harness: &ControllerHarness| {
            let records = harness.records_from(end);
            end = harness.end();
            records
        };
        harness.fence(1);
        assert_eq!(new_records(&harness), ["t-0 {isr [2,3] leader [2]}", "b1 fenced:true"]);
        harness.register(1, None);
        harness.unfence(1);
        assert_eq!(new_records(&harness), ["b1 registers", "b1 fenced:false"]);
        harness.alter("t-0", &[1, 2, 3]);
        assert_eq!(new_records(&harness), ["t-0 {isr [1,2,3]}"]);
        harness.fire(Timer::PreferredLeaderCheck);
        assert_eq!(new_records(&harness), ["t-0 {leader [1]}"]);
        assert_eq!(harness.partition("t-0"), "R[1,2,3] I[1,2,3] L1 le2 pe3");
    }

    #[test]
    fn the_elr_allows_a_clean_election_that_is_impossible_without_it() {
        // The state after each step, with and without ELR: 2, 3 and 1 are fenced, then unfenced in the same order, and
        // last the leader adds 2 to the ISR.
        let with = [
            "I[1,3] L1 le0 pe1",
            "I[1] L1 E[3] le0 pe2",
            "I[] L- E[1,3] K[1] le1 pe3",
            "I[] L- E[1,3] K[1] le1 pe3",
            "I[3] L3 E[1] le2 pe4",
            "I[3] L3 E[1] le2 pe4",
            "I[2,3] L3 le2 pe5",
        ];
        let without = [
            "I[1,3] L1 le0 pe1",
            "I[1] L1 le0 pe2",
            "I[1] L- le1 pe3",
            "I[1] L- le1 pe3",
            "I[1] L- le1 pe3",
            "I[1] L1 le2 pe4",
            "I[1,2] L1 le2 pe5",
        ];
        for (mut harness, expected, isr) in
            [(ControllerHarness::new(&[]), with, &[2, 3]), (ControllerHarness::without_elr(), without, &[1, 2])]
        {
            harness.join(&[1, 2, 3]);
            harness.create("t", &[&[1, 2, 3]], MIN_2);
            let mut seen = Vec::new();
            let mut record_state =
                |harness: &ControllerHarness| seen.push(harness.partition("t-0").replace("R[1,2,3] ", ""));
            for broker in [2, 3, 1] {
                harness.fence(broker);
                record_state(&harness);
            }
            for broker in [2, 3, 1] {
                harness.unfence(broker);
                record_state(&harness);
            }
            harness.alter("t-0", isr);
            record_state(&harness);
            assert_eq!(seen, expected);
        }
    }

    #[test]
    fn the_last_leader_is_elected_again_and_recovers_only_after_an_unclean_stop() {
        for (clean, expected) in [(true, "R[1,2] I[1] L1 le2 pe3"), (false, "R[1,2] I[1] L1 rec le2 pe4")] {
            let mut harness = cluster(Layout { brokers: &[1, 2], replicas: &[1, 2], configs: &[] });
            harness.fence(2);
            harness.fence(1);
            assert_eq!(harness.partition("t-0"), "R[1,2] I[] L- E[1] K[1] le1 pe2");
            harness.unfence(2);
            assert_eq!(harness.partition("t-0"), "R[1,2] I[] L- E[1] K[1] le1 pe2");
            harness.start(1, clean);
            assert_eq!(harness.partition("t-0"), expected);
        }
    }

    #[test]
    fn all_stop_cleanly_record_by_record() {
        // Kafka's run of stopped_one_by_one_and_started_again: RF 3, min ISR 2.
        let mut harness = cluster(Layout { brokers: &[1, 2, 3], replicas: &[1, 2, 3], configs: MIN_2 });
        let end = harness.end();
        for broker in [3, 2, 1] {
            harness.stop(broker);
        }
        let records = [
            "t-0 {isr [1,2]}",
            "b3 fenced:true",
            "t-0 {isr [1] elr [2]}",
            "b2 fenced:true",
            "b1 in_controlled_shutdown:true",
            "t-0 {isr [] leader [-1] elr [1,2] lastKnownElr [1]}",
            "b1 fenced:true",
        ];
        assert_eq!(harness.records_from(end), records);
        let end = harness.end();
        harness.start(3, CLEAN);
        harness.start(2, CLEAN);
        harness.alter("t-0", &[2, 3]);
        // The sessions of those that stopped end one after the other; each is fenced once more.
        let new_records: Vec<String> =
            harness.records_from(end).into_iter().filter(|r| !r.ends_with("fenced:true")).collect();
        let expected = [
            "b3 registers",
            "b3 fenced:false",
            "b2 registers",
            "b2 fenced:false",
            "t-0 {isr [2] leader [2] elr [1] lastKnownElr []}",
            "t-0 {isr [2,3] elr []}",
        ];
        assert_eq!(new_records, expected);
        assert_eq!(harness.partition("t-0"), "R[1,2,3] I[2,3] L2 le2 pe5");
    }

    #[test]
    fn all_crash_record_by_record() {
        // Kafka's run of all_killed_and_the_last_known_leader_leads: as above, but no broker shuts down cleanly.
        let mut harness = cluster(Layout { brokers: &[1, 2, 3], replicas: &[1, 2, 3], configs: MIN_2 });
        for broker in [3, 2, 1] {
            harness.fence(broker);
        }
        assert_eq!(harness.partition("t-0"), "R[1,2,3] I[] L- E[1,2] K[1] le1 pe3");
        let end = harness.end();
        for broker in [3, 2, 1] {
            harness.start(broker, UNCLEAN);
        }
        let records = [
            "b3 registers",
            "b3 fenced:false",
            "t-0 {elr [1]}",
            "b2 registers",
            "b2 fenced:false",
            "t-0 {elr []}",
            "b1 registers",
            "b1 fenced:false",
            "t-0 {isr [1] leader [1] lastKnownElr [] Recovering}",
        ];
        assert_eq!(harness.records_from(end), records);
        harness.alter("t-0", &[1, 2]);
        assert_eq!(harness.partition("t-0"), "R[1,2,3] I[1,2] L1 le2 pe7");
    }

    #[test]
    fn a_broker_that_stopped_is_fenced_a_second_time_when_its_session_ends() {
        // Observed on 4.3.1.
        let mut harness = cluster(Layout { brokers: &[1, 2], replicas: &[1, 2], configs: &[] });
        harness.stop(2);
        let end = harness.end();
        harness.fence(2);
        assert_eq!(harness.records_from(end), ["b2 fenced:true"]);
    }

    #[test]
    fn an_old_incarnations_session_ends_silently() {
        let mut harness = cluster(Layout { brokers: &[1], replicas: &[1], configs: &[] });
        harness.config.rules.switch_off(Rule::OldSessionEndsFirst);
        harness.register(1, None);
        harness.unfence(1);
        harness.wait(5_000);
        harness.heartbeat(1, Wants { fence: false, shut_down: false });
        harness.wait(4_001);
        let end = harness.end();
        harness.fire(Timer::FenceStaleBroker);
        assert_eq!(harness.timer_set(Timer::FenceStaleBroker), Some(10));
        assert_eq!(harness.records_from(end), [""; 0]);
    }

    #[test]
    fn without_its_rule_an_uncleanly_stopped_broker_keeps_its_place() {
        let mut harness = cluster(Layout { brokers: &[1, 2], replicas: &[1, 2], configs: MIN_2 });
        harness.config.rules.switch_off(Rule::UncleanShutdownLeavesElr);
        harness.fence(2);
        harness.shut_down(2, UNCLEAN);
        assert_eq!(harness.state("t-0"), "I[1] L1 E[2]");
    }

    #[test]
    fn without_its_rule_any_live_replica_is_elected() {
        let mut harness = cluster(Layout { brokers: &[1, 2], replicas: &[1, 2], configs: &[] });
        harness.config.rules.switch_off(Rule::UncleanElectionNeedsConsent);
        harness.alter("t-0", &[1]);
        harness.fence(1);
        assert_eq!(harness.partition("t-0"), "R[1,2] I[2] L2 rec le1 pe2");
    }
}
