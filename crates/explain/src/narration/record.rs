//! What has become of the record that the user sent.
//!
//! The act is the last thing that a user or a story did to the cluster. The ledger tells each record's `Fate`, and a
//! `BatchTruth` is what really happened to a batch, whatever its producer knows.

use replication::base::config::Acks;
use replication::base::error_code::ErrorCode;
use replication::base::id::{BrokerId, NodeId};
use replication::base::time::Micros;
use replication::base::timer::Timer;
use replication::client::producer::RecordState;
use replication::node::Node;
use scenario::free_play::is_free_play;
use scenario::language::command::Command;
use scenario::language::sign::Sign::{Controller, HighWatermark, Isr, Producer};
use simulation::ground_truth::{BatchTruth, Outcome as ProducerResult, appends};
use simulation::ledger::{Fate, Ledger};
use simulation::names::send_error;
use simulation::world::World;
use view::board::isr_exit::will_be_fenced;
use view::board::{LinkState, PartitionView, ProcessState};
use view::event::consequence::{Kind, Reason};
use view::ledger::misplaced::is_numbered;
use view::name;
use view::problem::ProblemKind;
use view::record::name::Names;

use super::capacity;
use super::caption::{Caption, Rank};
use super::exposure;
use super::lag::lagged;
use super::sent_record::SentRecord;
use super::situation::Situation;
use crate::departure::Departure;
use crate::message::acks_arg;
use crate::problem::in_seconds;
use crate::{Arg, Message};

/// A follower that has not confirmed a record after this long (µs) is late. In free play (the page without a story to
/// follow), a healthy follower takes up to 0.6 s.
const LATE_AFTER_MICROS: u64 = 1_000_000;
/// From this delay per append (µs) on, a disk is named as the cause of a wait at once.
const SLOW_DISK_MICROS: i64 = 500_000;

impl SentRecord {
    pub(super) fn acks(&self) -> Arg {
        acks_arg(&name::acks(self.acks))
    }

    /// An attempt has come to nothing, and its producer has no result yet.
    fn is_being_retried(&self) -> bool {
        let is_repeated = self.fate == Fate::Waiting || self.batch.as_ref().is_some_and(|it| it.attempts > 1);
        is_repeated && self.result().is_none() && self.acks != Acks::None
    }

    /// The time from `send()` to its acknowledgement, if that took several attempts.
    fn wait_with_retries(&self, world: &World) -> Option<Micros> {
        let result = self.batch.as_ref().filter(|batch| batch.attempts > 1)?.result?;
        let wait = result.at.since(world.truth.record(self.id)?.0.sent_at);
        matches!(result.outcome, ProducerResult::Acknowledged { .. }).then_some(wait)
    }

    /// It has no result, its producer has sent it again, and no response to it has had an error.
    fn is_retried_without_answer(&self) -> bool {
        self.batch.as_ref().is_some_and(|it| it.attempts > 1 && it.result.is_none() && it.error_response.is_none())
    }

    fn was_recognised(&self, situation: &Situation<'_>) -> bool {
        self.batch.as_ref().is_some_and(|batch| situation.world().truth.causes.was_recognised(batch))
    }

    /// A leader has rejected it for lack of in-sync replicas, and still would.
    fn is_rejected(&self, situation: &Situation<'_>) -> bool {
        let Some(partition) = self.partition.as_ref().and_then(|name| situation.partition(name)) else { return false };
        let too_few = Reason::Error(ErrorCode::NotEnoughReplicas.name().into());
        self.offset.is_none() && partition.under_min_isr && self.rejections(situation).contains(&&too_few)
    }

    /// Whether a running broker leads its partition or, until it has one, any partition of its topic.
    fn has_leader(&self, situation: &Situation<'_>, partition: Option<&PartitionView>) -> bool {
        let is_up = |broker: i32| !situation.is_down(broker);
        if let Some(partition) = partition {
            return partition.leader.is_some_and(is_up);
        }
        let Some(image) = situation.cluster().metadata() else { return false };
        let mut all = image.partitions.iter().filter(|(id, _)| image.topic_ids.get(&*self.topic) == Some(&id.topic));
        all.any(|(_, it)| it.leader.is_some_and(|leader| is_up(leader.0)))
    }

    /// Whether its producer has it in a request that is not answered yet.
    fn is_in_flight(&self, situation: &Situation<'_>) -> bool {
        let Some(Node::Producer(producer)) = situation.cluster().node(NodeId::Client(self.id.producer)) else {
            return false;
        };
        matches!(producer.record_state(self.id), Some(RecordState::InFlight { .. }))
    }

    /// The network is set to drop the next message to its producer.
    fn loses_answer(&self, situation: &Situation<'_>) -> bool {
        let mut conditions = situation.cluster().network.conditions().iter();
        self.result().is_none() && conditions.any(|(path, it)| it.lose && path.to == NodeId::Client(self.id.producer))
    }

    /// Why brokers have rejected its producer's requests for its partition since the act.
    fn rejections<'a>(&self, situation: &'a Situation<'_>) -> Vec<&'a Reason> {
        let of_this_record = (
            Kind::ProduceRefused,
            Some(NodeId::Client(self.id.producer)),
            self.batch.as_ref().and_then(|it| it.partition),
        );
        situation
            .consequences
            .iter()
            .filter(|one| (one.kind, one.process, one.partition) == of_this_record)
            .map(|one| &one.reason)
            .collect()
    }
}

/// The name of a batch's last record.
pub fn last_name(situation: &Situation<'_>, batch: &BatchTruth) -> String {
    Names::new(situation.session.history()).of(situation.world().truth.last_record_of(batch))
}

/// The progress of the user's record, if sending it is the current act. A stream of records gets no such caption.
pub fn caption(situation: &Situation<'_>) -> Option<Caption> {
    let record = situation.record.as_ref().filter(|record| !record.is_streamed && situation.steady.is_none())?;
    // A producer has a `state` only while it is down or paused.
    let is_running = situation.board.producers.iter().any(|it| it.node == record.producer && it.state.is_none());
    if !matches!(situation.command(), Command::Produce(_)) || record.fate == Fate::Lost || !is_running {
        return None;
    }
    let partition = record.partition.as_ref().and_then(|name| situation.partition(name));
    if record.partition.is_some() && partition.is_none() {
        // Its topic has been deleted.
        return None;
    }
    let mut caption = of_fate(situation, record, partition);
    if let Some(partition) = partition {
        let is_elected = !situation.since(Kind::Elected, partition).is_empty();
        let elected = partition.leader.filter(|_| is_elected).map(|broker| situation.is_now_leader(partition, broker));
        for event in [lagged(situation, partition), elected] {
            if caption.has_room() {
                caption = caption.preceded_by(event);
            }
        }
        caption.partition = Some(partition.name.clone());
    }
    Some(caption)
}

/// The caption for the record's current fate and result.
fn of_fate(situation: &Situation<'_>, record: &SentRecord, partition: Option<&PartitionView>) -> Caption {
    let caption_of = |headline, text, signs: &[_]| Caption::new(Rank::Client, headline, text, signs);
    let (acks, name) = (record.acks(), &record.name);
    let leader = partition.and_then(|partition| partition.leader);
    match (record.fate, record.result(), partition) {
        (Fate::Committed | Fate::Uncommitted, ..) if record.copies_at_leader > 1 => {
            let headline = message!("narration-duplicate", name, count = record.copies_at_leader);
            let ledger = Ledger::new(situation.world(), situation.session.history().track());
            let text = match record.batch.as_ref().is_some_and(|batch| is_numbered(&ledger, batch)) {
                true => message!("why-sequence-not-checked", producer = record.producer),
                false => message!("narration-duplicate-why"),
            };
            caption_of(headline, text, &[])
        }
        (Fate::Committed, Some(ProducerResult::Acknowledged { .. }), _)
            if record.is_resent && record.was_recognised(situation) && record.rejections(situation).is_empty() =>
        {
            caption_of(message!("narration-written-once", name), message!("narration-written-once-why"), &[])
        }
        (Fate::Committed, None, _) if record.is_resent && record.is_retried_without_answer() => {
            caption_of(message!("narration-resent", name), message!("narration-resent-why"), &[Producer])
        }
        (Fate::Committed, _, Some(partition)) => {
            let everywhere = partition.isr.iter().all(|broker| record.holders.contains(broker));
            let at_leader = partition.replicas.iter().find(|replica| Some(replica.broker) == leader);
            let deleted =
                at_leader.zip(record.offset).is_some_and(|(replica, offset)| offset < replica.log_start_offset);
            let headline = message!("narration-safe", name, deleted, alone = record.holders.len() == 1);
            caption_of(headline, message!("narration-safe-why", deleted, everywhere), &[HighWatermark])
        }
        (_, Some(ProducerResult::Failed(error)), _) if error.is_timeout() => {
            caption_of(message!("narration-gave-up"), message!("narration-gave-up-why"), &[Producer])
        }
        (_, Some(ProducerResult::Failed(error)), _) => {
            caption_of(message!("narration-send-failed"), message!("narration-error", error = send_error(error)), &[])
        }
        (Fate::Undecided, result, _) => {
            let text = message!("narration-undecided-why", has_result = result.is_some());
            caption_of(message!("narration-undecided", name), text, &[])
        }
        (_, result, _) if !record.has_leader(situation, partition) => {
            let text = match result {
                None if record.acks == Acks::None => message!("narration-will-send-once"),
                None => message!("narration-keeps-trying"),
                Some(_) => message!("narration-sent-once", acks),
            };
            caption_of(message!("narration-no-leader-for-record"), text, &[])
        }
        (_, None, Some(partition)) if record.is_rejected(situation) => {
            let headline = message!("narration-refused", partition = situation.name_if_needed(&partition.name));
            let why = message!("narration-refused-why", needed = partition.effective_min_insync_replicas);
            caption_of(headline, message!("narration-keeps-retrying"), &[Isr]).preceded_by(Some(why))
        }
        (Fate::Uncommitted, _, Some(partition)) => uncommitted(situation, record, partition),
        _ if !record.holders.is_empty() => {
            let headline = message!("narration-holders", brokers = record.holders, name);
            let mut caption = caption_of(headline, message!("narration-not-at-leader"), &[]);
            caption.text.extend(at_former_leader(situation, record, leader).map(|(_, text)| text));
            caption
        }
        _ => unwritten(situation, record, leader),
    }
}

/// The caption of a record that no broker has yet. It is on its way only while nothing is known to stop it.
fn unwritten(situation: &Situation<'_>, record: &SentRecord, leader: Option<i32>) -> Caption {
    let sent_at = situation.world().truth.record(record.id).map(|(truth, _)| truth.sent_at);
    let is_late = sent_at.is_some_and(|at| situation.cluster().now.since(at).0 > LATE_AFTER_MICROS);
    if let Some(caption) = leader.filter(|_| !is_late).and_then(|leader| finds_leader(situation, record, leader)) {
        return caption;
    }
    if let Some((broker, text)) = at_former_leader(situation, record, leader) {
        return Caption::new(Rank::Client, message!("narration-at-former-leader", broker), text, &[Producer]).waiting();
    }
    let obstacle = leader.and_then(|leader| Some((leader, obstacle(situation, &record.producer, leader, "client")?)));
    let producer = NodeId::Client(record.id.producer);
    let transfer = leader.and_then(|leader| capacity::transfer(situation, producer, NodeId::Broker(BrokerId(leader))));
    let rejection = record.batch.as_ref().and_then(|batch| batch.error_response).map(|rejection| rejection.error);
    let text = match (obstacle, rejection, transfer) {
        (Some((broker, obstacle)), ..) => message!("narration-leader-obstacle", broker, obstacle),
        _ if record.loses_answer(situation) => message!("narration-answer-gets-lost"),
        (_, Some(error), _) if error.is_invalid_metadata() => message!("narration-turned-away"),
        (_, Some(error), _) => message!("narration-last-answer", error = error.name()),
        (.., Some(transfer)) => transfer,
        _ if is_late && record.result().is_none() && !record.is_in_flight(situation) => {
            message!("narration-in-producer")
        }
        _ => message!("narration-waits-for", acks = record.acks()),
    };
    let headline = match is_late || obstacle.is_some() {
        true => message!("narration-not-written-yet"),
        false => message!("narration-sets-out"),
    };
    Caption::new(Rank::Client, headline, text, &[])
}

/// The caption while a producer finds a new leader in the usual way: it tries the old one, which rejects the write.
fn finds_leader(situation: &Situation<'_>, record: &SentRecord, leader: i32) -> Option<Caption> {
    let responds =
        |broker| !situation.is_down(broker) && obstacle(situation, &record.producer, broker, "client").is_none();
    let broker = record.former_leader(situation.cluster()).filter(|it| responds(*it) && responds(leader))?;
    let (headline, text) = match record.batch.as_ref().and_then(|batch| batch.error_response) {
        Some(_) => (message!("narration-redirected", broker), message!("narration-redirected-text")),
        // Free play draws its producers as one, which would seem to have forgotten the new leader.
        None if is_free_play(situation.session) && has_any_producer_switched(situation, record, leader) => {
            (message!("narration-outdated-leader", broker), message!("narration-own-producer"))
        }
        None => (message!("narration-outdated-leader", broker), message!("narration-outdated-leader-text")),
    };
    Some(Caption::new(Rank::Client, headline, text, &[Producer]))
}

/// Whether any producer knows this leader of the record's partition.
fn has_any_producer_switched(situation: &Situation<'_>, record: &SentRecord, leader: i32) -> bool {
    let (cluster, partition) = (situation.cluster(), record.batch.as_ref().and_then(|batch| batch.partition));
    cluster.slots.values().any(|slot| match (slot.node(), partition) {
        (Some(Node::Producer(it)), Some(id)) => it.client().metadata.snapshot().leader(id) == Some(BrokerId(leader)),
        _ => false,
    })
}

fn has_controller(situation: &Situation<'_>) -> bool {
    situation.problems.of_kind(ProblemKind::NoController).is_none()
}

/// The broker whose answer the producer waits for, if another one leads by now, and a sentence on what ends that wait.
fn at_former_leader(situation: &Situation<'_>, record: &SentRecord, leader: Option<i32>) -> Option<(i32, Message)> {
    let slot = situation.cluster().slot(NodeId::Client(record.id.producer))?;
    let Node::Producer(producer) = slot.node()? else { return None };
    let RecordState::InFlight { to, since, .. } = producer.record_state(record.id)? else { return None };
    // The first request that times out closes the connection.
    let timeouts = producer.client().connections().get(&to)?.in_flight.iter().filter_map(|request| {
        Some((slot.timers.get(&Timer::RequestTimeout(request.correlation))?.at, request.timeout_setting))
    });
    let (end, setting) = timeouts.min()?;
    let (broker, timeout) = (to.0, end.since(since).0);
    (leader? != broker).then(|| (broker, message!("narration-waits-for-former-leader", broker, timeout, setting)))
}

/// The caption of a record that the leader has but has not committed. It names the first reason that applies.
fn uncommitted(situation: &Situation<'_>, record: &SentRecord, partition: &PartitionView) -> Caption {
    let headline = exposure::headline(situation, record);
    let caption_of = |text| Caption::new(Rank::Client, headline.clone(), text, &[]);
    if record.holders.len() == 1 && is_leader_cut_off(situation, partition) {
        let is_cut_off = message!("narration-leader-cut-off", acks = record.acks());
        return Caption::new(Rank::Client, is_cut_off, headline, &[Controller]);
    }
    if partition.under_min_isr && situation.min_isr_holds_high_watermark() {
        return caption_of(message!("narration-stands-still"));
    }
    // The followers that the high watermark waits for: the leader does not know yet that they have the record.
    let counted = partition
        .replicas
        .iter()
        .filter(|replica| replica.counts_for_high_watermark && replica.leader_knows <= record.offset);
    let counted = Vec::from_iter(counted.map(|replica| replica.broker));
    let brokers = situation.those_down(&counted);
    if !brokers.is_empty() {
        return caption_of(message!("narration-counts-on", brokers));
    }
    let is_acknowledged = matches!(record.result(), Some(ProducerResult::Acknowledged { .. }));
    let is_at_leader_only = record.holders.len() == 1;
    let can_fail_over = partition.isr.len() > 1 && has_controller(situation);
    if is_acknowledged
        && can_fail_over
        && let Some(outlook) = exposure::outlook(situation, record)
    {
        return caption_of(outlook);
    }
    let appended = record.batch.as_ref().and_then(|batch| appends(batch).next_back());
    let is_late = appended.is_some_and(|append| situation.cluster().now.since(append.at).0 > LATE_AFTER_MICROS);
    let leader = BrokerId(partition.leader.unwrap_or_default());
    let to_follower = |id| capacity::transfer(situation, NodeId::Broker(leader), NodeId::Broker(BrokerId(id)));
    if let Some(transfer) = counted.iter().find_map(|broker| to_follower(*broker)) {
        return caption_of(transfer);
    }
    // The first of those followers that is in the ISR and is delayed, with the name of what delays it.
    let held_up = counted.iter().filter(|broker| partition.isr.contains(broker)).find_map(|&broker| {
        let slot = situation.cluster().slot(NodeId::Broker(BrokerId(broker)))?;
        let is_held = situation.partition_id(partition).is_some_and(|id| slot.disk.held_back.contains(&id));
        let known = obstacle(situation, &leader.to_string(), broker, "fetch").or(is_held.then_some("held-back"));
        // Under a bandwidth limit, a follower that has the record was delayed by the transfer, which is over.
        let has_arrived = record.holders.contains(&broker) && situation.cluster().has_bandwidth_limits();
        Some((broker, known.or((is_late && !has_arrived).then_some("late"))?))
    });
    if let (Some((broker, obstacle)), Some(slot)) = (held_up, situation.cluster().slot(NodeId::Broker(leader))) {
        let limit = slot.config.broker().replica_lag_time_max.0 * 1000; // From ms to µs.
        let why = message!("narration-follower-obstacle", broker, obstacle);
        return caption_of(message!("narration-lag-rule", limit)).preceded_by(Some(why)).waiting();
    }
    let loses_answer = record.loses_answer(situation);
    if !is_at_leader_only && !loses_answer && !record.is_retried_without_answer() {
        // One caption covers all followers, which fetch within moments of each other.
        let headline = message!("narration-replicating", name = record.name);
        return Caption::new(Rank::Client, headline, message!("narration-fetch-tells"), &[]);
    }
    caption_of(match record.result() {
        None if loses_answer => message!("narration-answer-gets-lost"),
        None if record.is_retried_without_answer() => {
            message!("narration-resent-why")
        }
        Some(_) => message!("narration-done-without-copy", acks = record.acks()),
        None if record.acks == Acks::All && record.departure(situation.cluster()).is_some_and(Departure::has_left) => {
            message!("narration-left-in-response")
        }
        None if record.acks == Acks::All => message!("narration-waits-for-followers"),
        None => message!("narration-answers-at-once"),
    })
}

/// Whether the leader runs, but reaches neither the controller nor its in-sync followers. They seem to lag, but it is the
/// leader that will be removed.
fn is_leader_cut_off(situation: &Situation<'_>, partition: &PartitionView) -> bool {
    let Some(leader) = partition.leader.filter(|it| situation.broker_state(*it) == ProcessState::Running) else {
        return false;
    };
    let is_unreachable = |member: &i32| {
        *member == leader
            || matches!(obstacle(situation, &BrokerId(leader).to_string(), *member, "fetch"), Some("cut" | "held"))
    };
    partition.isr.len() > 1
        && partition.isr.iter().all(is_unreachable)
        && will_be_fenced(situation.cluster(), BrokerId(leader))
}

/// What blocks the traffic of one `purpose`, such as "fetch", between the process `peer` and a broker. The result
/// selects a variant of a Fluent message, as its `$obstacle`.
fn obstacle(situation: &Situation<'_>, peer: &str, broker: i32, purpose: &str) -> Option<&'static str> {
    let broker = situation.board.brokers.iter().find(|one| one.id == broker)?;
    let has = |state| {
        situation.board.links.iter().any(|link| {
            let joins = link.from == peer && link.to == broker.node || link.from == broker.node && link.to == peer;
            joins && link.state == state && link.purpose.as_deref().is_none_or(|only| only == purpose)
        })
    };
    let all = [
        (has(LinkState::Cut), "cut"),
        (has(LinkState::Held), "held"),
        (broker.state == ProcessState::Paused, "paused"),
        (broker.slow_disk >= SLOW_DISK_MICROS, "slow-disk"),
    ];
    all.iter().find_map(|(applies, name)| applies.then_some(*name))
}

/// A sentence about the user's record, if it was still uncommitted in this partition at the time of the act.
pub fn progress_sentence(situation: &Situation<'_>, partition: &PartitionView) -> Option<Message> {
    let record = situation.record.as_ref().filter(|record| record.partition.as_ref() == Some(&partition.name))?;
    let committed_at = record.batch.as_ref().and_then(|batch| batch.committed).map(|(_, step)| step);
    let name = &record.name;
    Some(match record.fate {
        _ if record.is_streamed || committed_at.is_some_and(|step| step <= situation.act.from.position) => return None,
        Fate::Undecided => message!("narration-undecided", name),
        Fate::Waiting | Fate::Uncommitted | Fate::Committed if record.is_being_retried() => {
            message!("narration-still-has-it")
        }
        Fate::Committed if let Some(wait) = record.wait_with_retries(situation.world()) => {
            let wait = if wait.0 > LATE_AFTER_MICROS { in_seconds(wait.0) } else { wait.0 };
            message!("narration-safe-after-retry", name, wait)
        }
        Fate::Committed => message!("narration-safe-now", name),
        Fate::Uncommitted => message!("narration-not-safe-yet", name),
        Fate::Waiting | Fate::Lost | Fate::NotStored => return None,
    })
}
