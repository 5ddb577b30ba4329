//! Updates ghost state by comparing replicas before and after each input.
//!
//! Only partitions that the input can touch are compared, so the cost does not grow with the cluster. The old log is
//! kept only where the input may truncate it, because holding the pointer forces a copy on write.

use std::sync::Arc;

use replication::base::config::{Acks, ConfigResource};
use replication::base::id::{BrokerId, ClientId, NodeId, TopicPartition};
use replication::base::offset::Offset;
use replication::base::timer::Timer;
use replication::base::why::Why;
use replication::input::Input;
use replication::log::disk::Disk;
use replication::log::log::Log;
use replication::log::metadata_record::{MetadataRecord, PartitionRegistration};
use replication::log::record_batch::RecordBatch;
use replication::message::admin::ElectionType;
use replication::message::application::{Answer, Command, Completion, SendOutcome};
use replication::message::produce::ProduceRequest;
use replication::message::{Body, Connection, Envelope, Request, Response};
use replication::node::Node;
use replication::outbox::Effect;
use replication::quorum::image::MetadataImage;

use crate::cluster::{End, Moment, Watch};
use crate::ghost::{Election, Ended, Ghosts, Jump, Loss, LossCause, Outcome, Read, Rejection};
use crate::queries::{Replica, Role, accepts_requests, image_of, leading_of, proposes, replica_of};

/// By-products of the last step, and buffers that are reused from step to step.
#[derive(Clone, Debug, Default)]
pub struct Notes {
    /// Number of replicas changed and metadata records written: a measure of what replaying the step costs.
    pub work: u64,
    /// Connections on which a Produce, its answer or the answer to a Fetch was sent.
    pub(crate) sent_on: Vec<Connection>,
    /// Partitions at risk of which a replica or its checkpoint changed.
    pub(crate) may_have_recovered: Vec<TopicPartition>,
    /// How many inputs brokers handled. `reached` is that of the last.
    broker_inputs: u32,
    reached: Vec<TopicPartition>,
    before: Vec<Before>,
    effects: Vec<Effect>,
}

impl Notes {
    /// The only partitions that the acting broker can have changed, if they are known.
    pub(crate) fn reached(&self) -> Option<&[TopicPartition]> {
        (self.broker_inputs == 1).then_some(&self.reached)
    }
}

/// Ghosts at work during one step.
pub(crate) struct Watching<'a> {
    ghosts: &'a mut Ghosts,
    notes: &'a mut Notes,
}

/// A replica before an input that can touch it.
#[derive(Clone, Debug)]
struct Before {
    partition: TopicPartition,
    replica: Option<Replica>,
    /// As leader it waits to hear of a proposal; only noted where metadata may take it away.
    proposes: bool,
    log_end_offset: Offset,
    /// Only where the input may cut the log.
    log: Option<Arc<Log>>,
}

impl Ghosts {
    pub(crate) fn watching<'a>(&'a mut self, notes: &'a mut Notes) -> Watching<'a> {
        (notes.work, notes.broker_inputs) = (0, 0);
        notes.sent_on.clear();
        Watching { ghosts: self, notes }
    }
}

/// Whether the input can make a broker truncate a log.
fn may_truncate(input: &Input<'_>) -> bool {
    let Input::Message(envelope) = input else { return false };
    match &envelope.body {
        Body::Response(Response::Fetch(fetch)) => {
            fetch.partitions.iter().any(|answer| answer.diverging_epoch.is_some())
        }
        Body::Response(_) => true,
        Body::Request(_) => false,
    }
}

impl Watch for Watching<'_> {
    fn before(&mut self, moment: &Moment, id: NodeId, node: &Node, disk: &Disk, input: &Input<'_>) {
        self.notes.before.clear();
        match node {
            Node::Broker(broker) => {
                self.notes.broker_inputs += 1;
                broker.reach(disk, input, &mut self.notes.reached);
                self.look_before(node, disk, input);
            }
            Node::Controller(_) => {}
            Node::Producer(_) | Node::Consumer(_) | Node::Admin(_) => {
                let Some(client) = id.client() else { return };
                match input {
                    Input::Command(Command::Send { records, .. }) => {
                        let sender = self.ghosts.senders.entry(client).or_default();
                        for record in records {
                            sender.note_send(record.id, moment);
                        }
                    }
                    Input::Command(Command::Assign { partition, .. }) => {
                        self.ghosts.assigned.insert((client, *partition));
                    }
                    Input::Message(envelope) => self.raw_answer(moment, client, envelope),
                    _ => {}
                }
            }
        }
    }

    fn after(&mut self, moment: &Moment, id: NodeId, node: &Node, disk: &Disk, input: &Input<'_>, effects: &[Effect]) {
        for effect in effects {
            if let Effect::Explain(Why::Group(group, event)) = effect {
                self.ghosts.note_group_event(id, group, event);
            }
            if let Effect::Send(envelope) = effect
                && let Body::Request(Request::Produce(_)) | Body::Response(Response::Produce(_) | Response::Fetch(_)) =
                    envelope.body
            {
                self.notes.sent_on.push(envelope.connection);
            }
        }
        match (node, id) {
            (Node::Broker(_), NodeId::Broker(broker)) => {
                for n in 0..self.notes.before.len() {
                    self.compare(moment, broker, node, disk, n);
                }
                self.broker_did(broker, node, disk, input, effects);
                if matches!(input, Input::Timer(Timer::HighWatermarkCheckpoint)) {
                    self.checkpointed(broker);
                }
            }
            (Node::Controller(_), _) => self.controller_wrote(moment, node, disk, Some(input)),
            (_, NodeId::Client(client)) => self.client_did(moment, client, node, effects),
            _ => {}
        }
    }

    fn started(&mut self, moment: &Moment, id: NodeId, node: &Node, disk: &Disk, effects: &[Effect]) {
        match node {
            Node::Controller(_) => self.controller_wrote(moment, node, disk, None),
            Node::Broker(_) => {}
            Node::Producer(_) | Node::Consumer(_) | Node::Admin(_) => {
                if let Some(client) = id.client() {
                    self.client_did(moment, client, node, effects);
                }
            }
        }
    }

    fn committed(
        &mut self,
        moment: &Moment,
        records: &[Arc<MetadataRecord>],
        image: &MetadataImage,
        unclean_requested: bool,
    ) {
        self.note_metadata(moment, records, image, unclean_requested);
    }

    fn spare_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.notes.effects)
    }

    fn keep_effects(&mut self, effects: Vec<Effect>) {
        self.notes.effects = effects;
    }

    fn ended(&mut self, moment: &Moment, id: NodeId, end: End) {
        self.ghosts.ends.push(Ended { node: id, end, at: moment.at, step: moment.step });
        self.ghosts
            .restarted
            .extend(self.ghosts.reads.keys().copied().filter(|(client, _)| id.client() == Some(*client)));
        // Nobody is left to hear of the records that were under way.
        if let Some(sender) = id.client().and_then(|client| self.ghosts.senders.get_mut(&client)) {
            sender.told = sender.records.len() as u32;
        }
        if let (NodeId::Broker(broker), End::Crashed | End::PowerLost | End::DiskLost) = (id, end) {
            self.ghosts.harmed(broker, |harm| harm.unclean_ends += 1);
        }
    }

    fn harmed(&mut self, moment: &Moment, broker: BrokerId, before: &Disk, after: &Disk) {
        for (partition, log) in &before.logs {
            let (from, to, cause) = match after.log(*partition) {
                Some(left) => (log.log_end_offset(), left.log_end_offset(), LossCause::PowerLoss),
                None => (log.log_end_offset(), Offset::ZERO, LossCause::DiskLoss),
            };
            if to < from || cause == LossCause::DiskLoss {
                self.ghosts.harmed_partition(*partition, |harm| harm.lossy += 1);
                if let Some(ghost) = self.ghosts.partition_mut(*partition) {
                    ghost.damaged.insert(broker);
                    ghost.gaps.lost_while_proposed |= ghost.proposed_without_epoch.contains(&broker);
                }
                self.lost(moment, broker, *partition, log, to, cause, None);
            }
        }
    }
}

impl Watching<'_> {
    /// Records the replicas that the input can change.
    fn look_before(&mut self, node: &Node, disk: &Disk, input: &Input<'_>) {
        let is_metadata = matches!(
            input,
            Input::Message(Envelope { body: Body::Response(Response::MetadataFetch(_) | Response::RaftFetch(_)), .. })
        );
        let may_truncate = may_truncate(input);
        for &partition in &self.notes.reached {
            let log = disk.logs.get(&partition);
            self.notes.before.push(Before {
                partition,
                replica: replica_of(node, disk, partition),
                proposes: is_metadata && proposes(node, partition),
                log_end_offset: log.map_or(Offset::ZERO, |log| log.log_end_offset()),
                log: log.filter(|_| may_truncate).cloned(),
            });
        }
    }

    /// A broker has written its high watermarks to disk. This is also the periodic check for recoveries that change no replica.
    fn checkpointed(&mut self, broker: BrokerId) {
        let first = self.notes.may_have_recovered.len();
        for (partition, ghost) in self.ghosts.partitions.iter() {
            if ghost.is_at_risk() || ghost.stale_checkpoints.contains(&broker) {
                self.notes.may_have_recovered.push(*partition);
            }
        }
        for partition in &self.notes.may_have_recovered[first..] {
            if let Some(ghost) = self.ghosts.partition_mut(*partition) {
                ghost.stale_checkpoints.remove(&broker);
            }
        }
    }

    /// What an input did to one replica.
    fn compare(&mut self, moment: &Moment, broker: BrokerId, node: &Node, disk: &Disk, n: usize) {
        let before = &mut self.notes.before[n];
        let (partition, old_log, old_end) = (before.partition, before.log.take(), before.log_end_offset);
        let proposed = before.proposes;
        let before = before.replica;
        let Some(after) = replica_of(node, disk, partition) else {
            return;
        };
        if proposed && after.role == Role::Leader && !proposes(node, partition) {
            self.ghosts.overtaken(partition, &after);
        }
        if before == Some(after) {
            return;
        }
        let Some(log) = disk.log(partition) else { return };
        self.notes.work += 1;
        let is_leader = after.role == Role::Leader;
        let new_end = after.log_end_offset;
        let role = |replica: Replica| (replica.role, replica.leader_epoch);
        if is_leader && before.map(role) != Some(role(after)) && accepts_requests(node) {
            self.ghosts.term_began(partition, broker, &after);
            let led = before.filter(|before| before.role == Role::Leader);
            if let (Some(led), Some(leading)) = (led, leading_of(node, partition)) {
                self.ghosts.led_on(partition, broker, led.leader_epoch, &leading);
            }
        }
        if let Some(ghosts) = self.ghosts.txn.as_mut().filter(|_| is_leader && !accepts_requests(node)) {
            crate::txn::ghost::note_starting_leader(ghosts, partition, after.leader_epoch, new_end);
        }
        let old_high_watermark = before.map(|replica| replica.high_watermark);
        if before.is_some_and(|before| before.log_start_offset < after.log_start_offset)
            && let Some(ghost) = self.ghosts.partition_mut(partition)
        {
            ghost.deleted_below = ghost.deleted_below.max(after.log_start_offset);
        }
        if before.is_none()
            && let Some(ghost) = self.ghosts.partition_mut(partition)
        {
            ghost.gaps.stale_checkpoint |= ghost.has_stale_high_watermark(broker, &after);
            let checkpoint = disk.log_start_offset_checkpoint.get(&partition);
            ghost.gaps.stale_log_start |= ghost.has_stale_log_start(checkpoint, &after);
        }
        // Loading a log and truncating it can be one step, so a log that was wholly deleted and then cut counts too.
        let has_records = |log: &Log| log.log_start_offset() < log.log_end_offset();
        let was_cut_on_loading =
            before.is_none() && new_end < old_end && old_log.as_deref().is_some_and(|old| !has_records(old));
        if log.latest_epoch().is_none()
            && (has_records(log) || was_cut_on_loading)
            && let Some(ghost) = self.ghosts.partition_mut(partition)
        {
            ghost.gaps.lost_epochs = true;
        }
        if let Some(old) = old_log.filter(|_| new_end < old_end) {
            self.lost(moment, broker, partition, &old, new_end, LossCause::Truncation, old_high_watermark);
        }
        if is_leader && new_end > old_end.max(log.log_start_offset()) {
            self.ghosts.appended(moment, broker, log, old_end);
            if !accepts_requests(node)
                && self.ghosts.disk_lost_records(broker, partition)
                && let Some(ghost) = self.ghosts.partition_mut(partition)
            {
                ghost.gaps.reused_offsets = true;
            }
        }
        if is_leader && after.high_watermark != old_high_watermark.unwrap_or(Offset::ZERO) {
            self.ghosts.committed(moment, partition, log, &after);
        }
        if self.ghosts.partitions.get(&partition).is_some_and(|ghost| ghost.is_at_risk()) {
            self.notes.may_have_recovered.push(partition);
            if let Some(ghost) = self.ghosts.partition_mut(partition).filter(|_| is_leader) {
                ghost.damaged_replica_has_led |= ghost.damaged.contains(&broker);
            }
        }
    }

    #[expect(clippy::too_many_arguments, reason = "a loss has this many facts")]
    fn lost(
        &mut self,
        moment: &Moment,
        broker: BrokerId,
        partition: TopicPartition,
        log: &Log,
        to: Offset,
        cause: LossCause,
        high_watermark: Option<Offset>,
    ) {
        self.ghosts.losses.push(Arc::new(Loss {
            broker,
            partition,
            from: log.log_end_offset(),
            to,
            at: moment.at,
            step: moment.step,
            cause,
            high_watermark,
            batches: log.batches_from(to).cloned().collect(),
        }));
    }

    /// Reads what the controller added to the metadata log.
    fn controller_wrote(&mut self, moment: &Moment, node: &Node, disk: &Disk, input: Option<&Input<'_>>) {
        let records = disk.metadata_log.get(self.ghosts.metadata_end as usize..).unwrap_or_default();
        if let Some(image) = image_of(node).filter(|_| !records.is_empty()) {
            self.note_metadata(moment, records, image, input.is_some_and(asks_for_unclean_election));
        }
    }

    fn note_metadata(
        &mut self,
        moment: &Moment,
        records: &[Arc<MetadataRecord>],
        image: &MetadataImage,
        unclean_requested: bool,
    ) {
        self.notes.work += records.len() as u64;
        self.ghosts.metadata_end += records.len() as u64;
        // A new partition, another number of replicas or another setting: nothing else moves min ISR.
        let mut min_isr_of: Vec<TopicPartition> = Vec::new();
        for record in records {
            match &**record {
                MetadataRecord::Partition { partition, registration } => {
                    self.ghosts.registered(moment, *partition, registration.clone(), Election::Clean, false);
                    min_isr_of.push(*partition);
                }
                MetadataRecord::PartitionChange { partition, change } => {
                    min_isr_of.extend(change.replicas.is_some().then_some(*partition));
                    if let Some(ghost) = self.ghosts.partitions.get(partition) {
                        let old = ghost.registration.clone();
                        let new = old.merge(change);
                        let consent =
                            || unclean_requested || image.topic_config(partition.topic).unclean_leader_election;
                        let election = how_elected(&old, &new, consent);
                        let asked = election == Election::Unclean && unclean_requested;
                        self.ghosts.registered(moment, *partition, new, election, asked);
                    }
                }
                MetadataRecord::RemoveTopic { topic } => {
                    for (partition, ghost) in Arc::make_mut(&mut self.ghosts.partitions) {
                        if partition.topic == *topic {
                            Arc::make_mut(ghost).deleted_at = Some(moment.at);
                        }
                    }
                }
                MetadataRecord::ClearElr { .. } => {
                    for (partition, ghost) in Arc::make_mut(&mut self.ghosts.partitions) {
                        if let Some(cleared) = image.partitions.get(partition) {
                            Arc::make_mut(ghost).registration = cleared.clone();
                        }
                    }
                }
                MetadataRecord::Config { resource, name, .. } if &**name == "min.insync.replicas" => {
                    let of = |topic| image.topic_ids.get(topic).copied();
                    let partitions = self.ghosts.partitions.keys().copied();
                    min_isr_of.extend(partitions.filter(|partition| match resource {
                        ConfigResource::Topic(topic) => of(topic) == Some(partition.topic),
                        ConfigResource::Cluster => true,
                    }));
                }
                _ => {}
            }
        }
        for partition in min_isr_of {
            self.ghosts.min_isr_is(partition, image.effective_min_insync_replicas(partition));
        }
    }

    /// Records a broker's responses, and the acks=0 batches that it silently refuses.
    fn broker_did(&mut self, broker: BrokerId, node: &Node, disk: &Disk, input: &Input<'_>, effects: &[Effect]) {
        for effect in effects {
            if let (Effect::Explain(Why::DuplicateBatch { partition, .. }), Input::Message(request)) = (effect, input)
                && let Some(ghost) = self.ghosts.raw_batch(request, *partition)
            {
                ghost.is_raw_copy = true;
            }
            if let Effect::Send(Envelope { body: Body::Request(Request::AlterPartition(request)), .. }) = effect {
                self.ghosts.proposed(request);
            }
            if let Effect::Send(envelope) = effect
                && let Body::Response(Response::Fetch(fetch)) = &envelope.body
            {
                for batch in fetch.partitions.iter().flat_map(|answer| &answer.records) {
                    self.ghosts.carried(envelope, batch.size_in_bytes());
                }
            }
        }
        if let Input::Message(envelope) = input
            && let Body::Request(Request::Produce(produce)) = &envelope.body
            && produce.acks == Acks::None
        {
            for (partition, batch) in &produce.batches {
                let place = self.notes.reached.binary_search(partition);
                let end = disk.log(*partition).map_or(Offset::ZERO, Log::log_end_offset);
                if place.is_ok_and(|place| self.notes.before[place].log_end_offset == end)
                    && let Some(ghost) = self.ghosts.batch_mut(batch.records[0].id)
                {
                    let replica = replica_of(node, disk, *partition);
                    let led = replica.is_some_and(|replica| replica.role == Role::Leader);
                    ghost.turned_away = Some(Rejection { broker, led });
                }
            }
        }
    }

    fn client_did(&mut self, moment: &Moment, client: ClientId, node: &Node, effects: &[Effect]) {
        for effect in effects {
            if self.ghosts.txn.is_some() || concerns_transactions(effect) {
                crate::txn::ghost::note(self.ghosts, client, effect);
            }
            match effect {
                Effect::Send(envelope) => {
                    if let Body::Request(Request::Produce(produce)) = &envelope.body {
                        self.produced(moment, client, node, envelope, produce);
                    }
                }
                Effect::Complete(completion) => self.completed(moment, client, completion),
                // It reads on where auto.offset.reset says, or where its log was cut, and its application can know.
                Effect::Explain(
                    Why::PositionOutOfRange { partition, .. } | Why::PositionTruncated { partition, .. },
                ) => {
                    self.ghosts.assigned.insert((client, partition.partition));
                }
                _ => {}
            }
        }
    }

    fn produced(
        &mut self,
        moment: &Moment,
        client: ClientId,
        node: &Node,
        envelope: &Envelope,
        produce: &ProduceRequest,
    ) {
        for (partition, batch) in &produce.batches {
            let first = batch.records[0].id;
            let sender = self.ghosts.senders.entry(first.producer).or_default();
            let ghost = sender.batch_of(batch, moment);
            ghost.attempts += 1;
            // A retry into a new topic of the same name: what the deleted topic did with the batch no longer counts.
            if ghost.partition.replace(*partition).is_some_and(|before| before != *partition) {
                (ghost.append, ghost.copies, ghost.committed) = (None, Vec::new(), None);
            }
            ghost.acks = Some(produce.acks);
            ghost.sent_at.get_or_insert(moment.at);
            ghost.sent_to = envelope.connection.to.broker();
            ghost.turned_away = None;
            self.ghosts.carried(envelope, batch.size_in_bytes());
        }
        if matches!(node, Node::Admin(_)) {
            let firsts = produce.batches.iter().map(|(partition, batch)| (*partition, batch.records[0].id));
            self.ghosts.raw.insert((client, envelope.correlation), firsts.collect());
        }
    }

    /// A raw Produce request was answered.
    fn raw_answer(&mut self, moment: &Moment, client: ClientId, envelope: &Envelope) {
        let Body::Response(Response::Produce(answer)) = &envelope.body else {
            return;
        };
        let Some(firsts) = self.ghosts.raw.remove(&(client, envelope.correlation)) else {
            return;
        };
        for (partition, first) in firsts {
            let told = answer.partitions.iter().find(|p| p.partition == partition);
            let outcome = match told {
                Some(told) if told.error.is_error() => Outcome::Refused(told.error),
                Some(told) => Outcome::Acknowledged { base_offset: Some(told.base_offset) },
                None => Outcome::Unknown,
            };
            self.ghosts.tell(moment, &[first], outcome);
        }
    }

    fn completed(&mut self, moment: &Moment, client: ClientId, completion: &Completion) {
        match completion {
            Completion::Sent { records, outcome, .. } => {
                let outcome = match outcome {
                    SendOutcome::Acknowledged { base_offset } => Outcome::Acknowledged { base_offset: *base_offset },
                    SendOutcome::Failed { error, .. } => Outcome::Failed(*error),
                };
                self.ghosts.tell(moment, records, outcome);
            }
            Completion::Received { partition, batches, left_out, from, next } => {
                let shown = batches.iter().filter(|batch| left_out.binary_search(&batch.base_offset).is_err());
                let records: i64 = shown.map(|batch| batch.next_offset().0 - batch.base_offset.max(*from).0).sum();
                *self.ghosts.received.entry(client).or_default() += records as u64;
                let restarted = self.ghosts.restarted.remove(&(client, *partition));
                let reads = self.ghosts.reads.entry((client, *partition)).or_default();
                let told = self.ghosts.assigned.remove(&(client, partition.partition)) || restarted;
                if let Some(last) = reads.last()
                    && last.next != *from
                    && !told
                {
                    self.ghosts.jumps.push(Jump {
                        client,
                        partition: *partition,
                        from: last.next,
                        to: *from,
                        at: moment.at,
                        step: moment.step,
                    });
                }
                note_read(Arc::make_mut(reads), batches, *from, *next);
            }
            Completion::Answered {
                answer: Answer::Disconnected | Answer::NotExpected | Answer::Response(_), ..
            }
            | Completion::ReadFailed { .. } => {}
        }
    }
}

fn concerns_transactions(effect: &Effect) -> bool {
    match effect {
        Effect::Complete(Completion::Received { batches, .. }) => batches.iter().any(|batch| batch.is_transactional),
        Effect::Send(envelope) => matches!(envelope.body, Body::Request(Request::WriteTxnMarkers(_))),
        _ => matches!(effect, Effect::Explain(Why::Txn(_))),
    }
}

/// kafka-leader-election with `unclean`.
fn asks_for_unclean_election(input: &Input<'_>) -> bool {
    let Input::Message(envelope) = input else { return false };
    matches!(&envelope.body, Body::Request(Request::ElectLeaders(request)) if request.election == ElectionType::Unclean)
}

/// Whether the controller could be sure that the new leader has everything committed, and if not, whether somebody wanted it
/// to elect all the same.
fn how_elected(old: &PartitionRegistration, new: &PartitionRegistration, consent: impl Fn() -> bool) -> Election {
    match new.leader.filter(|_| old.elects_uncleanly(new)) {
        Some(leader) if old.last_known_elr.contains(&leader) => Election::LastKnownLeader,
        Some(_) if consent() => Election::Unclean,
        Some(_) => Election::WithoutConsent,
        None => Election::Clean,
    }
}

/// Adds what a consumer was given; runs that continue each other are one.
fn note_read(reads: &mut Vec<Read>, batches: &[Arc<RecordBatch>], from: Offset, next: Offset) {
    for batch in batches {
        let read =
            Read { from: batch.base_offset.max(from), next: batch.next_offset().min(next), epoch: batch.leader_epoch };
        match reads.last_mut() {
            Some(last) if last.next == read.from && last.epoch == read.epoch => last.next = read.next,
            _ => reads.push(read),
        }
    }
}
