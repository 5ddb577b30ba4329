//! Turns each fact in the answer to a "why?" into a message.
//!
//! `records.at` gives the phrase for the record at an offset; without a partition it uses the question's.
//! `about_its_arguments` makes the processes, partitions and groups among a message's arguments its `subjects`, the
//! things that it is about.

use view::board::{LinkState, ProcessState};
use view::why::{Because, CountedAs, ElectionReason, LossKind, NotElectedReason, ProducerFaultView, ReplicaPosition};

use super::{Records, capacity, group, quorum, transaction};
use crate::loss::{self, Remedies, Remedy};
use crate::message::{acks_arg, sentences};
use crate::{Arg, Message};

pub(super) fn message(because: &Because, records: &Records<'_>) -> Message {
    let message = match because {
        Because::Transaction { fact } => transaction::message(fact),
        Because::RecordCommitted { partition, offset, high_watermark } => {
            message!("why-record-committed", partition, record = records.at(Some(partition), *offset), high_watermark)
        }
        Because::RecordNotCommitted { partition, offset, high_watermark } => {
            message!(
                "why-record-not-committed",
                partition,
                record = records.at(Some(partition), *offset),
                high_watermark
            )
        }
        Because::RecordNotThere { partition, offset, log_end_offset } => {
            message!("why-record-not-there", partition, record = records.at(Some(partition), *offset), log_end_offset)
        }
        Because::RecordDeleted { partition, offset, log_start_offset } => {
            message!("why-record-deleted", partition, offset, log_start_offset)
        }
        Because::RecordNotStable { consumer, offset, last_stable_offset } => {
            message!("why-record-not-stable", consumer, record = records.at(None, *offset), last_stable_offset)
        }
        Because::RecordUndecided { partition, offset } => {
            message!("why-record-undecided", partition, record = records.at(Some(partition), *offset))
        }
        Because::RecordNotReadable { consumer, offset, high_watermark } => {
            message!("why-record-not-readable", consumer, record = records.at(None, *offset), high_watermark)
        }
        Because::RecordReadable { consumer, offset, high_watermark, position } => {
            message!("why-record-readable", consumer, record = records.at(None, *offset), high_watermark, position)
        }
        Because::NotToldYet { producer, acks, sent_ago } => followed_by(
            message!("why-not-told-yet", producer, sent_ago),
            (!acks.is_empty()).then(|| message!("why-acks-waits", acks = acks_arg(acks))),
        ),
        Because::ToldFailed { producer, error, ever_sent, after } => {
            message!("why-told-failed", producer, error, ever_sent, after)
        }
        Because::StoredBy { broker, partition, offset, epoch, ago, again } => followed_by(
            message!("why-stored-by", broker, partition, offset, epoch, ago),
            (*again > 0).then(|| message!("why-stored-again", again)),
        ),
        Because::LostFrom { broker, cause, ago } => match cause {
            LossKind::Truncation => message!("why-lost-by-truncation", broker, ago),
            LossKind::PowerLoss => message!("why-lost-by-power-loss", broker, ago),
            LossKind::DiskLoss => message!("why-lost-by-disk-loss", broker, ago),
        },
        Because::Lost { cause, committed, ago } => message!("why-lost", cause = loss::cause(cause), committed, ago),
        Because::KeptWith { ways, promised } => {
            let Remedies { title, remedies } = loss::remedies(ways, *promised);
            let remedies =
                remedies.iter().map(|Remedy { settings, reason }| message!("why-kept-with", settings, reason));
            sentences(&Vec::from_iter([title].into_iter().chain(remedies)))
        }
        Because::HighWatermarkIsSmallest { partition, counted, .. } => {
            let (brokers, positions) = positions(counted);
            message!("why-high-watermark-is-smallest", partition, brokers, positions)
        }
        Because::HighWatermarkDoesNotGoBack { partition, high_watermark, counted } => {
            let (brokers, positions) = positions(counted);
            message!("why-high-watermark-does-not-go-back", partition, high_watermark, brokers, positions)
        }
        Because::HighWatermarkFrozen { partition, high_watermark, isr, min_insync_replicas } => {
            let members = isr.len();
            message!("why-high-watermark-frozen", partition, high_watermark, isr, members, min_insync_replicas)
        }
        // A negative log end offset means that the leader does not know it yet.
        Because::HeldBackBy { broker, partition, log_end_offset: log_end_offset @ 0.., last_fetch_ago: Some(ago) } => {
            message!("why-held-back-by", broker, partition, log_end_offset, ago)
        }
        Because::HeldBackBy { broker, partition, .. } => message!("why-held-back-without-fetch", broker, partition),
        Because::CountedThough { broker, because } => match because {
            CountedAs::Joining => message!("why-counted-as-joining", broker),
            CountedAs::Leaving => message!("why-counted-as-leaving", broker),
            CountedAs::CaughtUp => message!("why-counted-as-caught-up", broker),
        },
        Because::HasMoreThanLeaderKnows { broker, partition, log_end_offset, leader_knows } => {
            message!("why-has-more-than-leader-knows", broker, partition, log_end_offset, leader_knows)
        }
        // `leaders` is the leader's high watermark.
        Because::FollowerHighWatermark { broker, partition, high_watermark, leader, leaders } => {
            message!("why-follower-high-watermark", broker, partition, high_watermark, leader, leaders)
        }
        Because::FetchWithoutIt { broker, leader, partition } => {
            message!("why-fetch-without-it", broker, leader, partition)
        }
        Because::NotArrived { api, answer: true, from, to, ago } => {
            message!("why-response-not-arrived", api, from, to, ago)
        }
        Because::NotArrived { api, from, to, ago, .. } => message!("why-request-not-arrived", api, from, to, ago),
        Because::Asked { api, from, to, ago } => message!("why-asked", api, from, to, ago),
        Because::WaitsInSocket { api, node } => message!("why-waits-in-socket", api, node),
        Because::Behind { api, before } => message!("why-behind", api, before),
        Because::AnswersOneAtATime { node, api, answers_first } => {
            message!("why-answers-one-at-a-time", node, api, answers_first)
        }
        Because::LinkSlow { from, to, by } => message!("why-link-slow-by", from, to, by),
        Because::InIsr { broker, partition, log_end_offset, caught_up_ago } => {
            message!("why-in-isr", broker, partition, log_end_offset, caught_up_ago)
        }
        Because::NotInIsr { broker, partition } => message!("why-not-in-isr", broker, partition),
        Because::Joining { broker, partition } => message!("why-joining", broker, partition),
        Because::Leaving { broker, partition, log_end_offset, caught_up_ago } => {
            message!("why-leaving", broker, partition, log_end_offset, caught_up_ago)
        }
        Because::NeedsHighWatermark { broker, log_end_offset, high_watermark } => {
            message!("why-needs-high-watermark", broker, log_end_offset, high_watermark)
        }
        Because::NeedsEpochStart { broker, log_end_offset, epoch_start_offset } => {
            message!("why-needs-epoch-start", broker, log_end_offset, epoch_start_offset)
        }
        Because::NeverFetchedInEpoch { broker, epoch } => message!("why-never-fetched-in-epoch", broker, epoch),
        Because::FetchedAsFormer { broker } => message!("why-fetched-as-former", broker),
        Because::IsrNeedsController { leader, partition } => message!("why-isr-needs-controller", leader, partition),
        Because::ProposalPending { partition, leader, refused } => {
            message!("why-proposal-pending", partition, leader, refused)
        }
        Because::LeaderHasOtherIsr { leader, isr, on_record } => {
            message!("why-leader-has-other-isr", leader, isr, on_record)
        }
        // A negative epoch means that the broker has no role in the partition.
        Because::ActsInEpoch { broker, partition, epoch: ..0, on_record } => {
            message!("why-acts-without-role", broker, partition, on_record)
        }
        Because::ActsInEpoch { broker, partition, epoch, on_record } => {
            message!("why-acts-in-epoch", broker, partition, epoch, on_record)
        }
        Because::Leads { broker, partition, epoch, preferred } => {
            message!("why-leads", broker, partition, epoch, preferred)
        }
        Because::Elected { broker, epoch, ground, ago, before } => {
            message!("why-elected", broker, epoch, ago, before, ground = elected_because(*ground, *broker))
        }
        Because::DoesNotActYet { broker, partition, epoch } => {
            message!("why-does-not-act-yet", broker, partition, epoch)
        }
        Because::StillActs { broker, partition, epoch } => message!("why-still-acts", broker, partition, epoch),
        Because::NoLeader { partition, isr, elr, last_known } if isr.is_empty() && elr.is_empty() => {
            message!("why-no-candidates", partition, last_known)
        }
        Because::NoLeader { partition, isr, elr, .. } => message!("why-no-leader", partition, isr, elr),
        Because::NotElected { broker, because, .. } => not_elected(*broker, *because),
        Because::BrokerIsFenced { broker, last_contact_ago: Some(ago), .. } => message!("why-fenced", broker, ago),
        Because::BrokerIsFenced { broker, was_heard: true, .. } => message!("why-fenced-after-silence", broker),
        Because::BrokerIsFenced { broker, .. } => message!("why-fenced-without-heartbeat", broker),
        Because::BrokerNotRegistered { broker } => message!("why-broker-not-registered", broker),
        Because::BrokerIsShuttingDown { broker } => message!("why-broker-is-shutting-down", broker),
        Because::ShutdownWaits { broker, leads: true, .. } => message!("why-shutdown-waits-as-leader", broker),
        Because::ShutdownWaits { broker, behind, .. } => message!("why-shutdown-waits", broker, brokers = behind),
        Because::BrokerIsUnfenced { broker, last_contact_ago, session_ends_in } => {
            message!("why-broker-is-unfenced", broker, last_contact_ago, session_ends_in)
        }
        Because::NeedsOwnRegistration { broker, metadata_offset, registration_offset } => {
            message!("why-needs-own-registration", broker, metadata_offset, registration_offset)
        }
        Because::MetadataBehind { broker, metadata_offset, newest, behind } => {
            message!("why-metadata-behind", broker, metadata_offset, newest, records = behind)
        }
        Because::ProducerHas { producer, waiting, in_flight } => {
            let [waiting, in_flight] = [waiting, in_flight].map(|records| message!("n-records", records));
            message!("why-producer-has", producer, waiting, in_flight)
        }
        Because::ConsumerAssigned { consumer, partitions } => message!("why-consumer-assigned", consumer, partitions),
        Because::SendWaitsForMetadata { producer, topic, ends_in, behind } => {
            message!("why-send-waits-for-metadata", producer, topic, ends_in, behind)
        }
        Because::BatchQueued { partition, records, attempts } => {
            message!("why-batch-queued", partition, records, attempts)
        }
        Because::BatchBehindAnother { partition, numbered } => {
            message!("why-batch-behind-another", partition, numbered)
        }
        Because::NoProducerId { node } => message!("why-no-producer-id", node),
        Because::InFlightLimit { node, broker, limit } => message!("why-in-flight-limit", node, broker, limit),
        Because::KnowsNoLeader { node, partition } => message!("why-knows-no-leader", node, partition),
        Because::MetadataFirst { node } => message!("why-metadata-first", node),
        Because::PositionUnsettled { consumer, partition, resets } => {
            message!("why-position-unsettled", consumer, partition, resets)
        }
        Because::ProduceWaits { partition, required_offset, high_watermark, ends_in } => {
            message!("why-produce-waits", partition, required_offset, high_watermark, ends_in)
        }
        Because::Refused { broker, api, from, partition, error } => {
            message!("why-refused", broker, api, from, partition, error)
        }
        Because::ProposalRefused { leader, partition, error } => {
            message!("why-proposal-refused", leader, partition, error)
        }
        Because::NotEnoughReplicas { partition, isr, min_insync_replicas } => {
            message!("why-not-enough-replicas", partition, isr, members = isr.len(), min_insync_replicas)
        }
        Because::ProducerFault { partition, producer_id, epoch, sequence, fault } => match fault {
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
        Because::DoesNotLead { broker, partition, leader, epoch, leads } => {
            message!("why-does-not-lead", broker, partition, leader, epoch, leads)
        }
        // `brokers` is the epoch that the broker is in.
        Because::SpokeOfEpoch { node, partition, epoch, broker, brokers, caught_up } => {
            message!("why-spoke-of-epoch", node, partition, epoch, broker, broker_epoch = brokers, caught_up)
        }
        Because::HighWatermarkTooLate { partition, offset, high_watermark } => {
            message!("why-high-watermark-too-late", partition, offset, high_watermark)
        }
        Because::LiesOn { brokers, flushed, all_flushed } => {
            let on_disk = match all_flushed {
                _ if flushed.is_empty() => message!("why-flushed-nowhere"),
                true => message!("why-flushed-everywhere"),
                false => message!("why-flushed-on", brokers = flushed),
            };
            sentences(&[message!("why-lies-on", brokers), on_disk])
        }
        Because::LiesNowhere { partition, offset } => message!("why-lies-nowhere", partition, offset),
        Because::NeverStored { producer } => message!("why-never-stored", producer),
        Because::SenderGone { producer } => message!("why-sender-gone", producer),
        Because::Promised { acks } => message!("why-promised", acks = acks_arg(acks)),
        Because::Acknowledged { producer, acks, partition, base_offset, after } => {
            message!("why-acknowledged", producer, acks = acks_arg(acks), partition, base_offset, after)
        }
        Because::ConsumerHasRead { consumer, offset, position } => {
            message!("why-consumer-has-read", consumer, offset, position)
        }
        Because::ConsumerPassedOver { consumer, offset, position } => {
            message!("why-consumer-passed-over", consumer, offset, position)
        }
        Because::NotAssigned { consumer, partition } => message!("why-not-assigned", consumer, partition),
        Because::HighWatermarkAtLogEnd { partition, high_watermark } => {
            message!("why-high-watermark-at-log-end", partition, high_watermark)
        }
        Because::HighWatermarkMayMove { partition, to } => message!("why-high-watermark-may-move", partition, to),
        Because::ToldWithDivergence { broker, partition, leader, high_watermark } => {
            message!("why-told-with-divergence", broker, partition, leader, high_watermark)
        }
        Because::FollowerHasHighWatermark { broker, partition, high_watermark } => {
            message!("why-follower-has-high-watermark", broker, partition, high_watermark)
        }
        Because::OnItsWay { api, from, to, arrives_in } => message!("why-on-its-way", api, from, to, arrives_in),
        Because::LinkIs { from, to, state } => match state {
            LinkState::Cut => message!("why-link-cut", from, to),
            LinkState::Held => message!("why-link-held", from, to),
            LinkState::Slow => message!("why-link-slow", from, to),
        },
        Because::ProcessIs { node, state } => match state {
            ProcessState::Starting => message!("why-process-starting", node),
            ProcessState::Running => message!("why-process-running", node),
            ProcessState::Fenced => message!("why-process-fenced", node),
            ProcessState::Stopping => message!("why-process-stopping", node),
            ProcessState::Paused => message!("why-process-paused", node),
            ProcessState::Down => message!("why-process-down", node),
        },
        Because::GivesUp { node, setting, ends_in } => message!("why-gives-up", node, setting, ends_in),
        Because::TriesAgain { node, setting, ends_in } => {
            message!("why-tries-again", node, ends_in, setting = (!setting.is_empty()).then_some(setting))
        }
        Because::FetchWaitsForBytes { node, setting, min_bytes, ends_in } => {
            message!("why-fetch-waits-for-bytes", node, setting, min_bytes, ends_in)
        }
        Because::FetchParked { broker, leader, partition, fetch_offset, ends_in } => {
            message!("why-fetch-parked", broker, leader, partition, fetch_offset, ends_in)
        }
        Because::FetchWaits { partition, fetch_offset, ends_in } => {
            message!("why-fetch-waits", partition, fetch_offset, ends_in)
        }
        Because::ReplicaHeldBack { broker, partition } => message!("why-replica-held-back", broker, partition),
        Because::FetchingStopped { broker, partition } => message!("why-fetching-stopped", broker, partition),
        Because::WillLeaveIsr { broker, partition, lag_ends_in, checked_in, to, under_min_isr } => {
            message!("why-will-leave-isr", broker, partition, lag_ends_in, checked_in, to, under_min_isr)
        }
        Because::MayLag { broker, limit, ends_in } => message!("why-may-lag", broker, limit, ends_in),
        Because::AtLeadersEnd { broker, limit } => message!("why-at-leaders-end", broker, limit),
        Because::LeaderIsInIsr { broker, partition } => message!("why-leader-is-in-isr", broker, partition),
        Because::JoinsWithNextFetch { broker, partition } => message!("why-joins-with-next-fetch", broker, partition),
        Because::NotAReplica { broker, partition, assigned } => {
            message!("why-not-a-replica", broker, partition, assigned)
        }
        Because::LeadsUntil { broker, session_ends_in } => message!("why-leads-until", broker, session_ends_in),
        Because::PreferredCheck { broker, ends_in } => message!("why-preferred-check", broker, ends_in),
        Because::AwaitsElection { broker, ends_in } => message!("why-awaits-election", broker, ends_in),
        Because::CannotStart { broker, setting } => message!("why-cannot-start", broker, setting),
        Because::UncleanElection { allowed: true, ends_in } => message!("why-unclean-election-allowed", ends_in),
        Because::UncleanElection { .. } => message!("why-unclean-election-disabled"),
        Because::SessionEnds { broker, ends_in, every } => message!("why-session-ends", broker, ends_in, every),
        Because::NextHeartbeat { broker, ends_in } => message!("why-next-heartbeat", broker, ends_in),
        Because::OldSession { broker, ends_in } => message!("why-old-session", broker, ends_in),
        Because::MetadataUpToDate { broker, metadata_offset } => {
            message!("why-metadata-up-to-date", broker, metadata_offset)
        }
        Because::Lingers { partition, ends_in } => message!("why-lingers", partition, ends_in),
        Because::NothingWaits { node } => message!("why-nothing-waits", node),
        Because::ReadFailed { consumer, partition } => message!("why-read-failed", consumer, partition),
        Because::NoneRefused { node, among_last } => message!("why-none-refused", node, among_last),
        Because::AsksForMetadata { node, leader } => message!("why-asks-for-metadata", node, leader),
        Because::Quorum { fact } => quorum::message(fact),
        Because::Group { fact } => group::message(fact),
        Because::Capacity { fact } => capacity::message(fact),
    };
    message.about_its_arguments()
}

/// One or two sentences as one message, with the subjects of the first.
fn followed_by(first: Message, second: Option<Message>) -> Message {
    match second {
        Some(second) => {
            Message { subjects: first.clone().about_its_arguments().subjects, ..sentences(&[first, second]) }
        }
        None => first,
    }
}

/// The brokers that the leader counts for its high watermark, and their log end offsets in the same order. A negative
/// offset becomes "not known".
fn positions(counted: &[ReplicaPosition]) -> (Vec<i32>, Vec<Arg>) {
    let position =
        |offset| if offset < 0 { Arg::Message(Box::new(message!("not-known"))) } else { Arg::Number(offset) };
    counted.iter().map(|replica| (replica.broker, position(replica.log_end_offset))).unzip()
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
