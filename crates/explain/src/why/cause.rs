//! Turns each fact in the answer to a "why?" into a message.
//!
//! `records.at` gives the phrase for the record at an offset; without a partition it uses the question's.
//! `about_its_arguments` makes the processes, partitions and groups among a message's arguments its `subjects`, the
//! things that it is about.

use view::board::{LinkState, ProcessState};
use view::why::{CountedAs, ElectionReason, Fact, LossKind, NotElectedReason, ProducerFaultView, ReplicaPosition};

use super::{Records, capacity, group, quorum, transaction};
use crate::loss::{self, Remedies, Remedy};
use crate::message::{acks_arg, sentences};
use crate::{Arg, Message};

pub(super) fn message(fact: &Fact, records: &Records<'_>) -> Message {
    let message = match fact {
        Fact::Transaction { fact } => transaction::message(fact),
        Fact::RecordCommitted { partition, offset, high_watermark } => {
            message!("why-record-committed", partition, record = records.at(Some(partition), *offset), high_watermark)
        }
        Fact::RecordNotCommitted { partition, offset, high_watermark } => {
            message!(
                "why-record-not-committed",
                partition,
                record = records.at(Some(partition), *offset),
                high_watermark
            )
        }
        Fact::RecordNotThere { partition, offset, log_end_offset } => {
            message!("why-record-not-there", partition, record = records.at(Some(partition), *offset), log_end_offset)
        }
        Fact::RecordDeleted { partition, offset, log_start_offset } => {
            message!("why-record-deleted", partition, offset, log_start_offset)
        }
        Fact::RecordNotStable { consumer, offset, last_stable_offset } => {
            message!("why-record-not-stable", consumer, record = records.at(None, *offset), last_stable_offset)
        }
        Fact::RecordUndecided { partition, offset } => {
            message!("why-record-undecided", partition, record = records.at(Some(partition), *offset))
        }
        Fact::RecordNotReadable { consumer, offset, high_watermark } => {
            message!("why-record-not-readable", consumer, record = records.at(None, *offset), high_watermark)
        }
        Fact::RecordReadable { consumer, offset, high_watermark, position } => {
            message!("why-record-readable", consumer, record = records.at(None, *offset), high_watermark, position)
        }
        Fact::NotToldYet { producer, acks, sent_ago } => followed_by(
            message!("why-not-told-yet", producer, sent_ago),
            (!acks.is_empty()).then(|| message!("why-acks-waits", acks = acks_arg(acks))),
        ),
        Fact::ToldFailed { producer, error, ever_sent, after } => {
            message!("why-told-failed", producer, error, ever_sent, after)
        }
        Fact::StoredBy { broker, partition, offset, epoch, ago, again } => followed_by(
            message!("why-stored-by", broker, partition, offset, epoch, ago),
            (*again > 0).then(|| message!("why-stored-again", again)),
        ),
        Fact::LostFrom { broker, cause, ago } => match cause {
            LossKind::Truncation => message!("why-lost-by-truncation", broker, ago),
            LossKind::PowerLoss => message!("why-lost-by-power-loss", broker, ago),
            LossKind::DiskLoss => message!("why-lost-by-disk-loss", broker, ago),
        },
        Fact::Lost { cause, committed, ago } => message!("why-lost", cause = loss::cause(cause), committed, ago),
        Fact::KeptWith { ways, promised } => {
            let Remedies { title, remedies } = loss::remedies(ways, *promised);
            let mut all = vec![title];
            for Remedy { settings, reason } in &remedies {
                all.push(message!("why-kept-with", settings, reason));
            }
            sentences(&all)
        }
        Fact::HighWatermarkIsSmallest { partition, counted, .. } => {
            let (brokers, positions) = positions(counted);
            message!("why-high-watermark-is-smallest", partition, brokers, positions)
        }
        Fact::HighWatermarkDoesNotGoBack { partition, high_watermark, counted } => {
            let (brokers, positions) = positions(counted);
            message!("why-high-watermark-does-not-go-back", partition, high_watermark, brokers, positions)
        }
        Fact::HighWatermarkFrozen { partition, high_watermark, isr, min_insync_replicas } => {
            let members = isr.len();
            message!("why-high-watermark-frozen", partition, high_watermark, isr, members, min_insync_replicas)
        }
        // A negative log end offset means that the leader does not know it yet.
        Fact::HeldBackBy { broker, partition, log_end_offset: log_end_offset @ 0.., last_fetch_ago: Some(ago) } => {
            message!("why-held-back-by", broker, partition, log_end_offset, ago)
        }
        Fact::HeldBackBy { broker, partition, .. } => message!("why-held-back-without-fetch", broker, partition),
        Fact::CountedThough { broker, because } => match because {
            CountedAs::Joining => message!("why-counted-as-joining", broker),
            CountedAs::Leaving => message!("why-counted-as-leaving", broker),
            CountedAs::CaughtUp => message!("why-counted-as-caught-up", broker),
        },
        Fact::HasMoreThanLeaderKnows { broker, partition, log_end_offset, leader_knows } => {
            message!("why-has-more-than-leader-knows", broker, partition, log_end_offset, leader_knows)
        }
        // `leaders` is the leader's high watermark.
        Fact::FollowerHighWatermark { broker, partition, high_watermark, leader, leaders } => {
            message!("why-follower-high-watermark", broker, partition, high_watermark, leader, leaders)
        }
        Fact::FetchWithoutIt { broker, leader, partition } => {
            message!("why-fetch-without-it", broker, leader, partition)
        }
        Fact::NotArrived { api, answer: true, from, to, ago } => {
            message!("why-response-not-arrived", api, from, to, ago)
        }
        Fact::NotArrived { api, from, to, ago, .. } => message!("why-request-not-arrived", api, from, to, ago),
        Fact::Asked { api, from, to, ago } => message!("why-asked", api, from, to, ago),
        Fact::WaitsInSocket { api, node } => message!("why-waits-in-socket", api, node),
        Fact::Behind { api, before } => message!("why-behind", api, before),
        Fact::AnswersOneAtATime { node, api, answers_first } => {
            message!("why-answers-one-at-a-time", node, api, answers_first)
        }
        Fact::LinkSlow { from, to, by } => message!("why-link-slow-by", from, to, by),
        Fact::InIsr { broker, partition, log_end_offset, caught_up_ago } => {
            message!("why-in-isr", broker, partition, log_end_offset, caught_up_ago)
        }
        Fact::NotInIsr { broker, partition } => message!("why-not-in-isr", broker, partition),
        Fact::Joining { broker, partition } => message!("why-joining", broker, partition),
        Fact::Leaving { broker, partition, log_end_offset, caught_up_ago } => {
            message!("why-leaving", broker, partition, log_end_offset, caught_up_ago)
        }
        Fact::NeedsHighWatermark { broker, log_end_offset, high_watermark } => {
            message!("why-needs-high-watermark", broker, log_end_offset, high_watermark)
        }
        Fact::NeedsEpochStart { broker, log_end_offset, epoch_start_offset } => {
            message!("why-needs-epoch-start", broker, log_end_offset, epoch_start_offset)
        }
        Fact::NeverFetchedInEpoch { broker, epoch } => message!("why-never-fetched-in-epoch", broker, epoch),
        Fact::FetchedAsFormer { broker } => message!("why-fetched-as-former", broker),
        Fact::IsrNeedsController { leader, partition } => message!("why-isr-needs-controller", leader, partition),
        Fact::ProposalPending { partition, leader, refused } => {
            message!("why-proposal-pending", partition, leader, refused)
        }
        Fact::LeaderHasOtherIsr { leader, isr, on_record } => {
            message!("why-leader-has-other-isr", leader, isr, on_record)
        }
        // A negative epoch means that the broker has no role in the partition.
        Fact::ActsInEpoch { broker, partition, epoch: ..0, on_record } => {
            message!("why-acts-without-role", broker, partition, on_record)
        }
        Fact::ActsInEpoch { broker, partition, epoch, on_record } => {
            message!("why-acts-in-epoch", broker, partition, epoch, on_record)
        }
        Fact::Leads { broker, partition, epoch, preferred } => {
            message!("why-leads", broker, partition, epoch, preferred)
        }
        Fact::Elected { broker, epoch, ground, ago, before } => {
            message!("why-elected", broker, epoch, ago, before, ground = elected_because(*ground, *broker))
        }
        Fact::DoesNotActYet { broker, partition, epoch } => {
            message!("why-does-not-act-yet", broker, partition, epoch)
        }
        Fact::StillActs { broker, partition, epoch } => message!("why-still-acts", broker, partition, epoch),
        Fact::NoLeader { partition, isr, elr, last_known } if isr.is_empty() && elr.is_empty() => {
            message!("why-no-candidates", partition, last_known)
        }
        Fact::NoLeader { partition, isr, elr, .. } => message!("why-no-leader", partition, isr, elr),
        Fact::NotElected { broker, because, .. } => not_elected(*broker, *because),
        Fact::BrokerIsFenced { broker, last_contact_ago: Some(ago), .. } => message!("why-fenced", broker, ago),
        Fact::BrokerIsFenced { broker, was_heard: true, .. } => message!("why-fenced-after-silence", broker),
        Fact::BrokerIsFenced { broker, .. } => message!("why-fenced-without-heartbeat", broker),
        Fact::BrokerNotRegistered { broker } => message!("why-broker-not-registered", broker),
        Fact::BrokerIsShuttingDown { broker } => message!("why-broker-is-shutting-down", broker),
        Fact::ShutdownWaits { broker, leads: true, .. } => message!("why-shutdown-waits-as-leader", broker),
        Fact::ShutdownWaits { broker, behind, .. } => message!("why-shutdown-waits", broker, brokers = behind),
        Fact::BrokerIsUnfenced { broker, last_contact_ago, session_ends_in } => {
            message!("why-broker-is-unfenced", broker, last_contact_ago, session_ends_in)
        }
        Fact::NeedsOwnRegistration { broker, metadata_offset, registration_offset } => {
            message!("why-needs-own-registration", broker, metadata_offset, registration_offset)
        }
        Fact::MetadataBehind { broker, metadata_offset, newest, behind } => {
            message!("why-metadata-behind", broker, metadata_offset, newest, records = behind)
        }
        Fact::ProducerHas { producer, waiting, in_flight } => {
            let counted = |records: &u32| message!("n-records", records);
            message!("why-producer-has", producer, waiting = counted(waiting), in_flight = counted(in_flight))
        }
        Fact::ConsumerAssigned { consumer, partitions } => message!("why-consumer-assigned", consumer, partitions),
        Fact::SendWaitsForMetadata { producer, topic, ends_in, behind } => {
            message!("why-send-waits-for-metadata", producer, topic, ends_in, behind)
        }
        Fact::BatchQueued { partition, records, attempts } => {
            message!("why-batch-queued", partition, records, attempts)
        }
        Fact::BatchBehindAnother { partition, numbered } => {
            message!("why-batch-behind-another", partition, numbered)
        }
        Fact::NoProducerId { node } => message!("why-no-producer-id", node),
        Fact::InFlightLimit { node, broker, limit } => message!("why-in-flight-limit", node, broker, limit),
        Fact::KnowsNoLeader { node, partition } => message!("why-knows-no-leader", node, partition),
        Fact::MetadataFirst { node } => message!("why-metadata-first", node),
        Fact::PositionUnsettled { consumer, partition, resets } => {
            message!("why-position-unsettled", consumer, partition, resets)
        }
        Fact::ProduceWaits { partition, required_offset, high_watermark, ends_in } => {
            message!("why-produce-waits", partition, required_offset, high_watermark, ends_in)
        }
        Fact::Refused { broker, api, from, partition, error } => {
            message!("why-refused", broker, api, from, partition, error)
        }
        Fact::ProposalRefused { leader, partition, error } => {
            message!("why-proposal-refused", leader, partition, error)
        }
        Fact::NotEnoughReplicas { partition, isr, min_insync_replicas } => {
            message!("why-not-enough-replicas", partition, isr, members = isr.len(), min_insync_replicas)
        }
        Fact::ProducerFault { partition, producer_id, epoch, sequence, fault } => match fault {
            ProducerFaultView::NotNext { expected } => {
                message!("why-batch-not-next", partition, producer_id, epoch, sequence, expected)
            }
            ProducerFaultView::NewEpochBeginsAtZero { known } => {
                message!("why-batch-in-new-epoch", partition, producer_id, epoch, sequence, known)
            }
            ProducerFaultView::TransactionOpen { since } => {
                message!("why-batch-outside-transaction", partition, producer_id, epoch, sequence, since)
            }
            ProducerFaultView::OldEpoch { known } => {
                message!("why-batch-in-old-epoch", partition, producer_id, epoch, known)
            }
            ProducerFaultView::OldCoordinatorEpoch { known } => {
                message!("why-marker-of-old-coordinator", partition, known)
            }
        },
        Fact::DoesNotLead { broker, partition, leader, epoch, leads } => {
            message!("why-does-not-lead", broker, partition, leader, epoch, leads)
        }
        // `brokers` is the epoch that the broker is in.
        Fact::SpokeOfEpoch { node, partition, epoch, broker, brokers, caught_up } => {
            message!("why-spoke-of-epoch", node, partition, epoch, broker, broker_epoch = brokers, caught_up)
        }
        Fact::HighWatermarkTooLate { partition, offset, high_watermark } => {
            message!("why-high-watermark-too-late", partition, offset, high_watermark)
        }
        Fact::LiesOn { brokers, flushed, all_flushed } => {
            let on_disk = match all_flushed {
                _ if flushed.is_empty() => message!("why-flushed-nowhere"),
                true => message!("why-flushed-everywhere"),
                false => message!("why-flushed-on", brokers = flushed),
            };
            sentences(&[message!("why-lies-on", brokers), on_disk])
        }
        Fact::LiesNowhere { partition, offset } => message!("why-lies-nowhere", partition, offset),
        Fact::NeverStored { producer } => message!("why-never-stored", producer),
        Fact::SenderGone { producer } => message!("why-sender-gone", producer),
        Fact::Promised { acks } => message!("why-promised", acks = acks_arg(acks)),
        Fact::Acknowledged { producer, acks, partition, base_offset, after } => {
            message!("why-acknowledged", producer, acks = acks_arg(acks), partition, base_offset, after)
        }
        Fact::ConsumerHasRead { consumer, offset, position } => {
            message!("why-consumer-has-read", consumer, offset, position)
        }
        Fact::ConsumerPassedOver { consumer, offset, position } => {
            message!("why-consumer-passed-over", consumer, offset, position)
        }
        Fact::NotAssigned { consumer, partition } => message!("why-not-assigned", consumer, partition),
        Fact::HighWatermarkAtLogEnd { partition, high_watermark } => {
            message!("why-high-watermark-at-log-end", partition, high_watermark)
        }
        Fact::HighWatermarkMayMove { partition, to } => message!("why-high-watermark-may-move", partition, to),
        Fact::ToldWithDivergence { broker, partition, leader, high_watermark } => {
            message!("why-told-with-divergence", broker, partition, leader, high_watermark)
        }
        Fact::FollowerHasHighWatermark { broker, partition, high_watermark } => {
            message!("why-follower-has-high-watermark", broker, partition, high_watermark)
        }
        Fact::OnItsWay { api, from, to, arrives_in } => message!("why-on-its-way", api, from, to, arrives_in),
        Fact::LinkIs { from, to, state } => match state {
            LinkState::Cut => message!("why-link-cut", from, to),
            LinkState::Held => message!("why-link-held", from, to),
            LinkState::Slow => message!("why-link-slow", from, to),
        },
        Fact::ProcessIs { node, state } => match state {
            ProcessState::Starting => message!("why-process-starting", node),
            ProcessState::Running => message!("why-process-running", node),
            ProcessState::Fenced => message!("why-process-fenced", node),
            ProcessState::Stopping => message!("why-process-stopping", node),
            ProcessState::Paused => message!("why-process-paused", node),
            ProcessState::Down => message!("why-process-down", node),
        },
        Fact::GivesUp { node, setting, ends_in } => message!("why-gives-up", node, setting, ends_in),
        Fact::TriesAgain { node, setting, ends_in } => {
            message!("why-tries-again", node, ends_in, setting = (!setting.is_empty()).then_some(setting))
        }
        Fact::FetchWaitsForBytes { node, setting, min_bytes, ends_in } => {
            message!("why-fetch-waits-for-bytes", node, setting, min_bytes, ends_in)
        }
        Fact::FetchParked { broker, leader, partition, fetch_offset, ends_in } => {
            message!("why-fetch-parked", broker, leader, partition, fetch_offset, ends_in)
        }
        Fact::FetchWaits { partition, fetch_offset, ends_in } => {
            message!("why-fetch-waits", partition, fetch_offset, ends_in)
        }
        Fact::ReplicaHeldBack { broker, partition } => message!("why-replica-held-back", broker, partition),
        Fact::FetchingStopped { broker, partition } => message!("why-fetching-stopped", broker, partition),
        Fact::WillLeaveIsr { broker, partition, lag_ends_in, checked_in, to, under_min_isr } => {
            message!("why-will-leave-isr", broker, partition, lag_ends_in, checked_in, to, under_min_isr)
        }
        Fact::MayLag { broker, limit, ends_in } => message!("why-may-lag", broker, limit, ends_in),
        Fact::AtLeadersEnd { broker, limit } => message!("why-at-leaders-end", broker, limit),
        Fact::LeaderIsInIsr { broker, partition } => message!("why-leader-is-in-isr", broker, partition),
        Fact::JoinsWithNextFetch { broker, partition } => message!("why-joins-with-next-fetch", broker, partition),
        Fact::NotAReplica { broker, partition, assigned } => {
            message!("why-not-a-replica", broker, partition, assigned)
        }
        Fact::LeadsUntil { broker, session_ends_in } => message!("why-leads-until", broker, session_ends_in),
        Fact::PreferredCheck { broker, ends_in } => message!("why-preferred-check", broker, ends_in),
        Fact::AwaitsElection { broker, ends_in } => message!("why-awaits-election", broker, ends_in),
        Fact::CannotStart { broker, setting } => message!("why-cannot-start", broker, setting),
        Fact::UncleanElection { allowed: true, ends_in } => message!("why-unclean-election-allowed", ends_in),
        Fact::UncleanElection { .. } => message!("why-unclean-election-disabled"),
        Fact::SessionEnds { broker, ends_in, every } => message!("why-session-ends", broker, ends_in, every),
        Fact::NextHeartbeat { broker, ends_in } => message!("why-next-heartbeat", broker, ends_in),
        Fact::OldSession { broker, ends_in } => message!("why-old-session", broker, ends_in),
        Fact::MetadataUpToDate { broker, metadata_offset } => {
            message!("why-metadata-up-to-date", broker, metadata_offset)
        }
        Fact::Lingers { partition, ends_in } => message!("why-lingers", partition, ends_in),
        Fact::NothingWaits { node } => message!("why-nothing-waits", node),
        Fact::ReadFailed { consumer, partition } => message!("why-read-failed", consumer, partition),
        Fact::NoneRefused { node, among_last } => message!("why-none-refused", node, among_last),
        Fact::AsksForMetadata { node, leader } => message!("why-asks-for-metadata", node, leader),
        Fact::Quorum { fact } => quorum::message(fact),
        Fact::Group { fact } => group::message(fact),
        Fact::Capacity { fact } => capacity::message(fact),
    };
    message.about_its_arguments()
}

/// One or two sentences as one message, with the subjects of the first.
fn followed_by(first: Message, second: Option<Message>) -> Message {
    match second {
        Some(second) => sentences(&[first.clone(), second]).with_subjects_of(&first.about_its_arguments()),
        None => first,
    }
}

/// The brokers that the leader counts for its high watermark, and their log end offsets in the same order. A negative
/// offset becomes "not known".
fn positions(counted: &[ReplicaPosition]) -> (Vec<i32>, Vec<Arg>) {
    let (mut brokers, mut offsets) = (Vec::new(), Vec::new());
    for &ReplicaPosition { broker, log_end_offset: offset, .. } in counted {
        brokers.push(broker);
        offsets.push(if offset < 0 { Arg::Message(message!("not-known")) } else { Arg::Number(offset) });
    }
    (brokers, offsets)
}

fn elected_because(ground: ElectionReason, broker: i32) -> Message {
    match ground {
        ElectionReason::LedAlready => message!("why-ground-led-already"),
        ElectionReason::Preferred => message!("why-ground-preferred", broker),
        ElectionReason::FirstInIsr => message!("why-ground-first-in-isr", broker),
        ElectionReason::FirstInElr => message!("why-ground-first-in-elr", broker),
        ElectionReason::LastKnownLeader => message!("why-ground-last-known-leader"),
        ElectionReason::Unclean => message!("why-ground-unclean"),
        ElectionReason::WithoutConsent => message!("why-ground-without-consent"),
    }
}

fn not_elected(broker: i32, reason: NotElectedReason) -> Message {
    match reason {
        NotElectedReason::NotRegistered => message!("why-not-elected-not-registered", broker),
        NotElectedReason::Fenced => message!("why-not-elected-fenced", broker),
        NotElectedReason::ShuttingDown => message!("why-not-elected-shutting-down", broker),
        NotElectedReason::Leaving => message!("why-not-elected-leaving", broker),
        NotElectedReason::UncleanShutdown => message!("why-not-elected-unclean-shutdown", broker),
        NotElectedReason::DirectoryLost => message!("why-not-elected-directory-lost", broker),
        NotElectedReason::NotInIsr => message!("why-not-elected-not-in-isr", broker),
        NotElectedReason::InElrButIsrNotEmpty => message!("why-not-elected-in-elr", broker),
        NotElectedReason::LastKnownButElrNotEmpty => message!("why-not-elected-last-known", broker),
        NotElectedReason::Eligible => message!("why-not-elected-eligible", broker),
    }
}
