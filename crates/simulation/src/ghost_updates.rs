//! What each event that `watch.rs` notices does to ghost state.

use std::sync::Arc;

use replication::base::epoch::{BrokerEpoch, LeaderEpoch};
use replication::base::id::{BrokerId, RecordId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::set::Set;
use replication::log::log::Log;
use replication::log::metadata_record::PartitionRegistration;
use replication::log::record_batch::RecordBatch;
use replication::message::Envelope;
use replication::message::alter_partition::AlterPartitionRequest;

use crate::cluster::Moment;
use crate::gaps::Gaps;
use crate::ghost::{
    Append, BatchGhost, Election, Ghosts, Harm, Outcome, PartitionGhost, RecordGhost, Sender, Term, Told,
};
use crate::queries::{Leading, Replica};

impl Sender {
    pub(crate) fn note_send(&mut self, id: RecordId, moment: &Moment) {
        while self.records.len() <= id.n as usize {
            self.records.push(RecordGhost { sent_at: moment.at, batch: None });
        }
    }

    /// The ghost of this batch, made when it first sets out.
    pub(crate) fn batch_of(&mut self, batch: &RecordBatch, moment: &Moment) -> &mut BatchGhost {
        let ids: Vec<RecordId> = batch.records.iter().map(|record| record.id).collect();
        let place = self.place_of(&ids, moment);
        self.batches.get_mut(place).expect("a place is within the list")
    }

    /// The place of the batch that holds exactly these records.
    fn place_of(&mut self, ids: &[RecordId], moment: &Moment) -> usize {
        let first = ids[0];
        let known = self.records.get(first.n as usize).and_then(|record| record.batch);
        if let Some(place) = known
            && let Some(ghost) = self.batches.get(place as usize)
            && (ghost.first, ghost.records) == (first, ids.len() as u32)
        {
            return place as usize;
        }
        let place = self.batches.len();
        self.batches.push(BatchGhost {
            first,
            records: ids.len() as u32,
            partition: None,
            acks: None,
            sent_at: None,
            attempts: 0,
            sent_to: None,
            turned_away: None,
            is_raw_copy: false,
            told: None,
            append: None,
            copies: Vec::new(),
            committed: None,
        });
        // The records of a raw request have not been through `send()`. The last has the highest number.
        self.note_send(ids[ids.len() - 1], moment);
        for id in ids {
            if let Some(record) = self.records.get_mut(id.n as usize) {
                record.batch = Some(place as u32);
            }
        }
        place
    }
}

impl Ghosts {
    pub(crate) fn partition_mut(&mut self, partition: TopicPartition) -> Option<&mut PartitionGhost> {
        Arc::make_mut(&mut self.partitions).get_mut(&partition).map(Arc::make_mut)
    }

    pub(crate) fn proposed(&mut self, request: &AlterPartitionRequest) {
        for proposal in &request.partitions {
            for (member, _) in proposal.new_isr.iter().filter(|(_, epoch)| *epoch == BrokerEpoch::UNKNOWN) {
                if let Some(ghost) = self.partition_mut(proposal.partition)
                    && !ghost.registration.isr.contains(member)
                {
                    ghost.proposed_without_epoch.insert(*member);
                }
            }
        }
    }

    /// A batch was put on its way.
    pub(crate) fn carried(&mut self, envelope: &Envelope, bytes: i64) {
        let traffic = Arc::make_mut(&mut self.traffic);
        let between = traffic.entry((envelope.sender(), envelope.receiver())).or_default();
        between.batches += 1;
        between.bytes += bytes as u64;
    }

    /// The batch that a raw Produce request carries for a partition.
    pub(crate) fn raw_batch(&mut self, request: &Envelope, partition: TopicPartition) -> Option<&mut BatchGhost> {
        let batches = self.raw.get(&(request.sender().client()?, request.correlation))?;
        let (_, first) = *batches.iter().find(|(of, _)| *of == partition)?;
        self.batch_mut(first)
    }

    pub(crate) fn batch_mut(&mut self, first: RecordId) -> Option<&mut BatchGhost> {
        let sender = self.senders.get_mut(&first.producer)?;
        let place = sender.records.get(first.n as usize)?.batch?;
        sender.batches.get_mut(place as usize)
    }

    /// A leader wrote what its log holds from `from` on.
    pub(crate) fn appended(&mut self, moment: &Moment, broker: BrokerId, log: &Log, from: Offset) {
        for batch in log.batches_from(from) {
            let Some(ghost) = self.batch_mut(batch.records[0].id) else {
                continue;
            };
            let append = Append {
                broker,
                base_offset: batch.base_offset,
                epoch: batch.leader_epoch,
                at: moment.at,
                step: moment.step,
            };
            match ghost.append {
                None => ghost.append = Some(append),
                Some(_) => ghost.copies.push(append),
            }
        }
    }

    /// A leader's high watermark has moved.
    pub(crate) fn committed(&mut self, moment: &Moment, partition: TopicPartition, log: &Log, leader: &Replica) {
        let Some(ghost) = Arc::make_mut(&mut self.partitions).get_mut(&partition) else {
            return;
        };
        let (from, to) = (ghost.true_high_watermark, leader.high_watermark);
        if to <= from {
            return;
        }
        let ghost = Arc::make_mut(ghost);
        ghost.true_high_watermark = to;
        let record = &ghost.registration;
        let is_overtaken = ghost.overtaken == Some((leader.leader_epoch, leader.partition_epoch));
        ghost.committed_while_overtaken |= is_overtaken;
        let dropped_proposal_was_accepted = is_overtaken
            && record.leader_epoch == leader.leader_epoch
            && record.partition_epoch > leader.partition_epoch;
        // The ISR is large enough for an earlier setting, but not for the current one.
        let min_isr_was_raised =
            !record.elr.is_empty() && (ghost.least_min_isr..ghost.min_isr).contains(&(record.isr.len() as i32));
        ghost.gaps.committed_without_candidate |= dropped_proposal_was_accepted || min_isr_was_raised;
        if to == log.log_end_offset() && ghost.registration.isr.len() == ghost.registration.replicas.len() {
            ghost.harm = Harm::default();
        }
        let whole = log.batches_from(from).take_while(|batch| batch.next_offset() <= to);
        for batch in whole {
            if let Some(ghost) = self.batch_mut(batch.records[0].id) {
                ghost.committed.get_or_insert((moment.at, moment.step));
            }
        }
    }

    /// A leader gave up its proposal because of metadata.
    pub(crate) fn overtaken(&mut self, partition: TopicPartition, leader: &Replica) {
        if let Some(ghost) = self.partition_mut(partition) {
            let state = Some((leader.leader_epoch, leader.partition_epoch));
            ghost.committed_while_overtaken &= std::mem::replace(&mut ghost.overtaken, state) == state;
        }
    }

    /// A broker took up a leadership. One that the controller gave to somebody outside ISR and ELR starts a new lineage.
    pub(crate) fn term_began(&mut self, partition: TopicPartition, broker: BrokerId, replica: &Replica) {
        let Some(ghost) = self.partition_mut(partition) else {
            return;
        };
        let mine = |term: &&mut Term| term.epoch == replica.leader_epoch && term.leader == Some(broker);
        let Some(term) = ghost.terms.iter_mut().rev().find(mine) else {
            return;
        };
        term.start_offset = Some(replica.log_end_offset);
        if matches!(term.election, Election::LastKnownLeader | Election::Unclean) {
            ghost.true_high_watermark = ghost.true_high_watermark.min(replica.log_end_offset);
        }
    }

    /// A leader was elected again before it heard that it had been deposed. What it remembers of a follower is stale if another
    /// led meanwhile and began with less: the follower may have cut its log there.
    pub(crate) fn led_on(
        &mut self,
        partition: TopicPartition,
        broker: BrokerId,
        since: LeaderEpoch,
        leading: &Leading,
    ) {
        let Some(ghost) = Arc::make_mut(&mut self.partitions).get_mut(&partition) else {
            return;
        };
        let others = ghost.terms.iter().rev().take_while(|term| term.epoch > since);
        let others = others.filter(|term| term.leader != Some(broker));
        let least = others.filter_map(|term| term.start_offset).min();
        let most = leading.followers.iter().map(|follower| follower.log_end_offset).max();
        if least.zip(most).is_some_and(|(least, most)| most > least) {
            Arc::make_mut(ghost).gaps.overslept = true;
        }
    }

    /// The controller wrote a partition's record.
    pub(crate) fn registered(
        &mut self,
        moment: &Moment,
        partition: TopicPartition,
        new: PartitionRegistration,
        election: Election,
        asked: bool,
    ) {
        let term = Term {
            epoch: new.leader_epoch,
            leader: new.leader,
            election,
            asked,
            at: moment.at,
            step: moment.step,
            start_offset: None,
        };
        let registration = Arc::new(new);
        match Arc::make_mut(&mut self.partitions).get_mut(&partition) {
            None => {
                let ghost = PartitionGhost {
                    true_high_watermark: Offset::ZERO,
                    terms: vec![term],
                    harm: Harm::default(),
                    worst: Harm::default(),
                    damaged: Set::new(),
                    damaged_replica_has_led: false,
                    riskiest_election: Election::Clean,
                    least_min_isr: i32::MAX,
                    min_isr: i32::MAX,
                    overtaken: None,
                    committed_while_overtaken: false,
                    proposed_without_epoch: Set::new(),
                    gaps: Gaps::default(),
                    recovery: None,
                    stale_checkpoints: Set::new(),
                    reused_below: Offset::ZERO,
                    deleted_below: Offset::ZERO,
                    deleted_at: None,
                    registration,
                };
                Arc::make_mut(&mut self.partitions).insert(partition, Arc::new(ghost));
            }
            Some(ghost) => {
                let ghost = Arc::make_mut(ghost);
                let old = &ghost.registration;
                let counts_as_complete = |member: &BrokerId| {
                    registration.leader == Some(*member)
                        || registration.elr.contains(member)
                            && registration.replicas.contains(member)
                            && !registration.adding_replicas.contains(member)
                };
                ghost.gaps.trusted_while_added |=
                    old.adding_replicas.iter().filter(|member| old.elr.contains(member)).any(counts_as_complete);
                let was_moving = !old.adding_replicas.is_empty() || !old.removing_replicas.is_empty();
                let has_new_member = registration.isr.iter().any(|member| !old.isr.contains(member));
                ghost.gaps.reverted_to_fenced |= was_moving && registration.leader.is_none() && has_new_member;
                // The dropped proposal arrives only now.
                ghost.gaps.committed_without_candidate |= has_new_member
                    && ghost.committed_while_overtaken
                    && ghost.overtaken == Some((old.leader_epoch, old.partition_epoch));
                if election != Election::WithoutConsent {
                    ghost.riskiest_election = ghost.riskiest_election.max(election);
                }
                ghost.proposed_without_epoch = Set::new();
                let newer = ghost.terms.last().is_none_or(|last| last.epoch < term.epoch);
                ghost.registration = registration;
                if newer {
                    ghost.terms.push(term);
                }
            }
        }
    }

    pub(crate) fn min_isr_is(&mut self, partition: TopicPartition, now: i32) {
        if self.partitions.get(&partition).is_none_or(|ghost| ghost.min_isr == now) {
            return;
        }
        if let Some(ghost) = self.partition_mut(partition) {
            (ghost.least_min_isr, ghost.min_isr) = (ghost.least_min_isr.min(now), now);
        }
    }

    /// Something happened to a broker that hosts replicas.
    pub(crate) fn harmed(&mut self, broker: BrokerId, count: impl Fn(&mut Harm)) {
        let hosted = |ghost: &PartitionGhost| ghost.registration.replicas.contains(&broker);
        let partitions: Vec<_> = self.partitions.iter().filter(|(_, ghost)| hosted(ghost)).map(|(p, _)| *p).collect();
        for partition in partitions {
            self.harmed_partition(partition, &count);
        }
    }

    pub(crate) fn harmed_partition(&mut self, partition: TopicPartition, count: impl Fn(&mut Harm)) {
        let Some(ghost) = self.partition_mut(partition) else {
            return;
        };
        count(&mut ghost.harm);
        if ghost.harm.lossy > 0 {
            ghost.worst.lossy = ghost.worst.lossy.max(ghost.harm.lossy);
            ghost.worst.unclean_ends = ghost.worst.unclean_ends.max(ghost.harm.unclean_ends);
        }
    }

    /// Records the result of a batch. The first result is final.
    pub(crate) fn tell(&mut self, moment: &Moment, records: &[RecordId], outcome: Outcome) {
        let Some(first) = records.first() else { return };
        let sender = self.senders.entry(first.producer).or_default();
        let place = match records {
            // A raw request names its batch by the first record only.
            [only] => sender.records.get(only.n as usize).and_then(|record| record.batch).map(|place| place as usize),
            _ => None,
        };
        let place = place.unwrap_or_else(|| sender.place_of(records, moment));
        if let Some(ghost) = sender.batches.get_mut(place)
            && ghost.told.is_none()
        {
            ghost.told = Some(Told { outcome, at: moment.at, step: moment.step });
            sender.told += ghost.records;
            if let Outcome::Acknowledged { .. } = outcome {
                sender.acknowledged += ghost.records;
            }
        }
    }
}
