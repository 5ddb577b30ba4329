//! Checks each sentence of a narration against the cluster's state at its position.
//!
//! The act is the last thing that the user did, and a position is the number of steps so far. A `Fact` is a change
//! since the act, found independently of the narration. The ledger tells what became of every record: a row's `places`
//! are where leaders appended it, and `told` is its producer's result.

use std::cell::RefCell;
use std::collections::BTreeSet;

use explain::narration::Narration;
use explain::{Arg, Message};
use replication::base::id::{BrokerId, NodeId, RecordId, TopicPartition};
use replication::base::offset::Offset;
use replication::log::metadata_record::PartitionRegistration;
use replication::message::Api;
use replication::node::Node;
use scenario::language::value::duration;
use simulation::cluster::{Cluster, End};
use simulation::txn;
use simulation::world::World;
use view::board::{Board, MessageKind, MessageView};
use view::ledger::{Fate, Ledger, LedgerRow, LossCause, ProducerResult};
use view::name;

use super::application_claims::is_about_an_application;
use super::oracle::Fact;

/// Sentences that state a rule of Kafka or say what to watch, and nothing about this run. So do those ending in `-text`
/// that no `of_` method checks.
const GENERAL_SENTENCES: [&str; 14] = [
    "own-producer",
    "nothing-moved",
    "wait-shortened",
    "leaderless-why",
    "dropped-from-elr-why",
    "unnoticed-why",
    "registers",
    "leader-decides",
    "fetch-tells",
    "gave-up-why",
    "goes-on",
    "error",
    "error-detail",
    "abort-by-tool",
];

/// The state at one position, and what has happened since the act.
pub struct Checker<'a> {
    pub world: &'a World,
    pub board: &'a Board,
    /// Since the story's begin, in µs.
    pub time: i64,
    pub narration: &'a Narration,
    /// The name of the act's command, such as `crash`.
    pub command: &'a str,
    /// The whole act, as a story writes it.
    pub line: &'a str,
    pub facts: Vec<&'a Fact>,
    /// The sends that have failed and the records that were received again, since the act.
    pub applications: Vec<&'a Fact>,
    /// The act's own request has ended without a response.
    pub is_unanswered: bool,
    /// The act has asked for nothing, or its tool has printed an error.
    pub has_tool_failed: bool,
    /// The APIs of the act's requests.
    pub requests: &'a [Api],
    /// The position before the act.
    pub from: u64,
    pub ledger: &'a Ledger,
    /// The rows of the records that have been lost since the act.
    pub lost: Vec<&'a LedgerRow>,
    /// The whole run, as a story writes it.
    pub story: &'a str,
    /// The caption has a forecast, and the run does as that says if it is left alone.
    pub comes_true: bool,
}

thread_local! {
    /// The names of the arguments that checks have read. It shows whether a sentence has a number that none has read.
    static READ: RefCell<BTreeSet<String>> = RefCell::default();
}

pub fn short_id(message: &Message) -> &str {
    message.id.strip_prefix("narration-").unwrap_or(&message.id)
}

/// A message's argument as strings: a list gives several, a missing value gives none, and a nested message gives those
/// of its first argument.
pub fn words(message: &Message, name: &str) -> Vec<String> {
    fn of(arg: &Arg) -> Vec<String> {
        match arg {
            Arg::None => Vec::new(),
            Arg::Bool(flag) => vec![flag.to_string()],
            Arg::Number(number) => vec![number.to_string()],
            Arg::Text(text) => vec![text.clone()],
            Arg::List(all) => all.iter().flat_map(of).collect(),
            Arg::Message(inner) => of(&inner.args[0].1),
        }
    }
    READ.with_borrow_mut(|read| read.insert(name.into()));
    message.arg(name).map_or_else(Vec::new, of)
}

/// The last of `words`, for an argument that has a single value.
pub fn word(message: &Message, name: &str) -> Option<String> {
    words(message, name).pop()
}

pub fn number(message: &Message, name: &str) -> Option<i64> {
    word(message, name).and_then(|word| word.parse().ok())
}

/// Whether a clause about a loss has the cause and the brokers that the ledger has.
fn is_lost_as_told(clause: &Message, cause: &LossCause) -> bool {
    use LossCause::*;
    let has = |name, broker: &i32| words(clause, name).contains(&broker.to_string());
    match (&*clause.id, cause) {
        ("problem-not-copied", NotCopied { appended_by, leader, .. })
        | ("problem-deposed-leader", DeposedLeader { appended_by, leader, .. }) => {
            has("broker", appended_by) && has("leader", leader)
        }
        ("problem-never-appended", NeverAppended { sent_to: Some(broker), .. }) => has("broker", broker),
        ("problem-leaders-replaced", NeverAppended { sent_to: Some(broker), .. })
        | (
            "problem-leaders-replaced",
            NotCopied { appended_by: broker, .. } | DeposedLeader { appended_by: broker, .. },
        ) => has("brokers", broker),
        ("problem-unclean-election", UncleanElection { leader, .. })
        | ("problem-last-known-leader", LastKnownLeader { leader, .. }) => has("leader", leader),
        ("problem-unflushed", Unflushed { brokers, .. }) | ("problem-disk-lost", DiskLost { brokers, .. }) => {
            brokers.iter().all(|broker| has("brokers", broker))
        }
        ("problem-then-elected", Unflushed { leader: Some(leader), .. } | DiskLost { leader: Some(leader), .. }) => {
            has("brokers", leader)
                && matches!(clause.arg("fault"), Some(Arg::Message(it)) if is_lost_as_told(it, cause))
        }
        _ => false,
    }
}

pub fn headline(narration: &Narration) -> Vec<&Message> {
    narration.headline.iter().collect()
}

impl Checker<'_> {
    /// Everything that is wrong or missing.
    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for message in headline(self.narration).into_iter().chain(&self.narration.text) {
            READ.take();
            if self.holds(message) != Some(true) {
                problems.push(format!("unchecked or false: {message:?}"));
            } else if let Some(name) = self.unchecked_number(message) {
                problems.push(format!("no check reads the number {name}: {message:?}"));
            }
        }
        let first = self.narration.headline.first().filter(|first| first.id.starts_with("narration-"));
        let named = first.and_then(|first| word(first, "partition"));
        if named.is_some() && named != self.narration.partition {
            problems.push(format!("the headline names another partition: {named:?}"));
        }
        let reported =
            Vec::from_iter(self.narration.changes.iter().filter(|message| short_id(message) != "change-lost"));
        let (misplaced, reported): (Vec<_>, Vec<_>) =
            reported.into_iter().partition(|message| matches!(short_id(message), "duplicated" | "overtaken"));
        problems.extend(self.misplacement_problem(&misplaced));
        let (of_applications, mut reported): (Vec<_>, Vec<_>) =
            reported.into_iter().partition(|it| is_about_an_application(it));
        problems.extend(self.application_problem(&of_applications));
        if let Some(failure) = reported.pop_if(|message| short_id(message) == "change-tool-failed") {
            problems.extend((!self.has_tool_failed).then(|| format!("did not happen: {failure:?}")));
        }
        problems.extend(self.order_problem(&reported));
        for message in &reported {
            let partitions = words(message, "partitions");
            let mut partitions = partitions.iter().map(Some).chain(partitions.is_empty().then_some(None));
            let happened_in = |partition: Option<&String>| {
                self.facts.iter().any(|fact| reports(message, fact) && fact.partition.as_ref() == partition)
            };
            if !partitions.all(happened_in) {
                problems.push(format!("did not happen: {message:?}"));
            }
        }
        for fact in &self.facts {
            // A sentence names only its first partitions, and counts the rest.
            let names = |message: &Message| {
                let has_more =
                    matches!(message.arg("partitions"), Some(Arg::Message(it)) if number(it, "more") > Some(0));
                has_more || fact.partition.as_ref().is_none_or(|it| words(message, "partitions").contains(it))
            };
            if !reported.iter().any(|message| reports(message, fact) && names(message))
                && !self.is_in_empty_internal_partition(fact)
            {
                problems.push(format!("untold: {fact:?}"));
            }
        }
        problems.extend(self.loss_problem());
        problems.extend(self.priority_problem());
        problems
    }

    /// A number in a sentence that its check has not read, and that is not a count or a duration in the act's line.
    fn unchecked_number(&self, message: &Message) -> Option<&'static str> {
        let (read, words) = (READ.take(), Vec::from_iter(self.line.split([' ', '='])));
        let is_in_line = |number: i64| {
            let is_it = |word: &&str| word.trim_start_matches('b').parse() == Ok(number);
            words.iter().any(is_it) || words.iter().any(|word| duration(word) == Some(number as u64))
        };
        let unread = message.args.iter().filter(|(name, _)| !read.contains(*name));
        // The cause of a loss is compared as a whole.
        let mut unread = unread.filter(|_| !message.id.starts_with("loss-"));
        unread.find(|(_, value)| matches!(value, Arg::Number(number) if !is_in_line(*number))).map(|(name, _)| *name)
    }

    /// The list of changes is in order of time. A sentence counts from the first change that it tells.
    fn order_problem(&self, reported: &[&Message]) -> Option<String> {
        let first_of = |message: &&Message| {
            let partitions = words(message, "partitions");
            let is_named = |fact: &&&Fact| fact.partition.as_ref().is_none_or(|it| partitions.contains(it));
            self.facts.iter().filter(|fact| reports(message, fact)).find(is_named).map(|fact| fact.position)
        };
        // A change with several true reasons may belong to another sentence.
        let is_plain = |message: &&&Message| self.facts.iter().all(|it| !reports(message, it) || it.reasons.len() < 2);
        let positions = Vec::from_iter(reported.iter().filter(is_plain).filter_map(first_of));
        (!positions.is_sorted()).then(|| format!("the changes are out of order: {positions:?}"))
    }

    pub fn cluster(&self) -> &Cluster {
        &self.world.cluster
    }

    /// Whether the fact is about an empty partition of an internal topic, which the narration may leave out.
    fn is_in_empty_internal_partition(&self, fact: &Fact) -> bool {
        let id = fact.partition.as_ref().filter(|name| name.starts_with("__")).and_then(|name| self.id_of(name));
        let is_empty = |id| self.cluster().logs(id).iter().all(|(_, log)| log.log_end_offset().0 == 0);
        id.is_some_and(is_empty)
    }

    pub fn id_of(&self, partition: &str) -> Option<TopicPartition> {
        name::find_partition(self.cluster().metadata()?, partition)
    }

    /// The list of changes must tell of exactly as many lost records in each partition as there are.
    fn loss_problem(&self) -> Option<String> {
        let told = self.narration.changes.iter().filter(|message| short_id(message) == "change-lost");
        let mut told =
            Vec::from_iter(told.flat_map(|it| vec![word(it, "partition"); number(it, "records").unwrap() as usize]));
        let mut lost = Vec::from_iter(self.lost.iter().map(|row| row.partition.clone()));
        told.sort();
        lost.sort();
        (told != lost).then(|| format!("told as lost: {told:?}, lost: {lost:?}"))
    }

    /// A loss, a missing leader and an election must not hide behind a lesser headline.
    fn priority_problem(&self) -> Option<String> {
        let ids = Vec::from_iter(headline(self.narration).into_iter().map(short_id));
        let is_user_partition = |partition: &Option<String>| {
            partition.as_ref().is_some_and(|it| !it.starts_with("__") && self.id_of(it).is_some())
        };
        if self.lost.iter().any(|row| is_user_partition(&row.partition)) && !ids.iter().any(|id| id.ends_with("-lost"))
        {
            return Some("the headline does not tell the loss".into());
        }
        let has_failed_over = self
            .facts
            .iter()
            .any(|fact| matches!(fact.kind, "elected" | "leaderless") && is_user_partition(&fact.partition));
        let crashed_leader = self.cluster().partitions().into_iter().any(|id| {
            let leader = self.cluster().registration(id).unwrap().leader;
            is_user_partition(&Some(name::partition(self.cluster().metadata(), id)))
                && leader.is_some_and(|leader| self.command == "crash" && self.names(&leader.to_string()))
        });
        let lesser_headlines =
            ["unnoticed", "left-isr", "joined-isr", "all-in-sync", "crash", "stop", "start", "back", "back-in-sync"];
        if (has_failed_over || crashed_leader) && lesser_headlines.contains(&ids[0]) {
            return Some("the headline does not tell of the leader".into());
        }
        let has_lagged = self
            .facts_in_partition("left-isr")
            .any(|fact| fact.reasons == ["lagged"] && !self.is_in_isr(fact.node.as_ref().unwrap()));
        let is_told = self.narration.text.iter().any(|message| short_id(message) == "lagged");
        (has_lagged && matches!(ids[0], "safe" | "left-isr") && !is_told)
            .then(|| "the caption omits the ISR shrink".into())
    }

    /// Whether the act's line names a process, directly or by its rack.
    pub fn names(&self, process: &str) -> bool {
        let rack = self.process(process).and_then(|node| self.cluster().rack_of(node.broker()?));
        self.line.split([' ', '-', '>', ':', '=', ',']).any(|word| word == process)
            || rack.is_some_and(|rack| self.line.contains(&format!("rack={rack}")))
            // The split above would tear apart a name with a hyphen. A short name such as `b1` must be a whole word.
            || self.line.contains(process) && process.len() > 2
    }

    /// The facts of a kind in the caption's partition.
    fn facts_in_partition(&self, kind: &'static str) -> impl Iterator<Item = &&Fact> {
        self.facts.iter().filter(move |fact| fact.kind == kind && fact.partition == self.narration.partition)
    }

    /// The caption's partition, and the controller's metadata about it.
    pub fn partition(&self) -> Option<(TopicPartition, &PartitionRegistration)> {
        let id = self.id_of(self.narration.partition.as_ref()?)?;
        Some((id, self.cluster().registration(id)?))
    }

    fn is_in_isr(&self, broker: &str) -> bool {
        self.partition().is_some_and(|(_, record)| record.isr.iter().any(|id| id.to_string() == broker))
    }

    pub fn is_down(&self, broker: BrokerId) -> bool {
        self.cluster().node(NodeId::Broker(broker)).is_none()
    }

    pub fn process(&self, name: &str) -> Option<NodeId> {
        self.cluster().slots.keys().copied().find(|id| name::node(self.cluster(), *id) == name)
    }

    /// Whether a sentence is true. Each `of_` method checks the sentences of one subject, by their ids without
    /// `narration-`. `None` if the sentence mentions something that does not exist, or has no check.
    fn holds(&self, message: &Message) -> Option<bool> {
        let id = short_id(message);
        let checks = [
            Self::of_problem,
            Self::of_application,
            Self::of_capacity,
            Self::of_placement,
            Self::of_misplacement,
            Self::of_partition,
            Self::of_record,
            Self::of_loss,
            Self::of_client,
            Self::of_quorum,
            Self::of_wait,
            Self::of_act,
        ];
        for check in checks {
            match check(self, message) {
                Some(Verdict::Unknown) => {}
                Some(Verdict::Is(holds)) => return Some(holds),
                None => return None,
            }
        }
        (GENERAL_SENTENCES.contains(&id) || id.ends_with("-text")).then_some(true)
    }

    fn of_partition(&self, message: &Message) -> Option<Verdict> {
        let cluster = self.cluster();
        let broker = || number(message, "broker").map(|id| BrokerId(id as i32));
        let brokers = Vec::from_iter(words(message, "brokers").iter().map(|id| BrokerId(id.parse().unwrap())));
        // `record` is the partition's metadata.
        let (id, record) = (|| Some(self.partition()?.0), || Some(self.partition()?.1));
        let leader = || record()?.leader;
        let happened =
            |kind, broker: BrokerId| self.facts_in_partition(kind).any(|fact| fact.node == Some(broker.to_string()));
        let elected_as = |reason: &str| {
            self.facts_in_partition("elected").last().is_some_and(|fact| fact.reasons.iter().any(|it| it == reason))
        };
        let is_controller_running = cluster.controllers().any(|id| {
            let slot = cluster.slot(NodeId::Controller(id)).unwrap();
            slot.node().is_some()
                && !slot.paused
                && (cluster.quorum.is_none() || cluster.active_controller() == Some(id))
        });
        // The broker that the headline is about.
        let started =
            || headline(self.narration).first().and_then(|it| number(it, "broker")).map(|id| BrokerId(id as i32));
        let is_back =
            || Some(self.command == "start" && self.names(&broker()?.to_string()) && !self.is_down(broker()?));
        let min_isr = || Some(cluster.metadata()?.effective_min_insync_replicas(id()?) as usize);
        Some(Verdict::Is(match short_id(message) {
            "leaderless" => leader().is_none() && record().is_some(),
            "awaited" => {
                let it = record()?;
                let first = [&it.isr, &it.elr, &it.last_known_elr].into_iter().find(|all| !all.is_empty());
                first.map_or(brokers.is_empty(), |all| *all == brokers)
            }
            "elr-crashed" => {
                let has_crashed = |broker: &BrokerId| {
                    let end = self.world.truth.ends.iter().rfind(|ended| ended.node == NodeId::Broker(*broker));
                    self.is_down(*broker) && end.is_some_and(|ended| ended.end != End::Stopped)
                };
                record()?.elr == brokers && brokers.iter().all(has_crashed)
            }
            "dropped-from-elr" => happened("left-elr", broker()?) && leader().is_none() && !self.is_down(broker()?),
            "crashed-leader" | "crashed-several" => {
                self.command == "crash" && self.names(&leader()?.to_string()) && self.is_down(leader()?)
            }
            "leader-down" => leader() == broker() && self.is_down(broker()?),
            "session-runs" => {
                let has_successor = record()?.isr.iter().any(|member| !self.is_down(*member));
                is_controller_running && word(message, "has_successor")? == has_successor.to_string()
            }
            "no-controller" => !is_controller_running,
            "elected" => {
                leader() == broker()
                    && happened("elected", broker()?)
                    && number(message, "epoch")? == i64::from(record()?.leader_epoch.0)
            }
            "others-keep-leaders" => {
                let others = self.user_partitions().into_iter().map(|(name, _)| Some(name));
                let others = Vec::from_iter(others.filter(|name| *name != self.narration.partition));
                let mut changes = self.facts.iter().filter(|fact| matches!(fact.kind, "elected" | "leaderless"));
                number(message, "partitions")? == others.len() as i64
                    && !changes.any(|it| others.contains(&it.partition))
            }
            "leads-nothing" => {
                let all = self.user_partitions();
                all.iter().all(|(_, it)| it.leader != broker())
                    && all.iter().any(|(_, it)| it.replicas.first().copied() == broker())
            }
            "elected-unclean" => elected_as("unclean"),
            "elected-last-known" => elected_as("last-known-leader"),
            "elected-from-elr" => {
                happened("joined-isr", leader()?) && !elected_as("unclean") && !elected_as("last-known-leader")
            }
            "had-no-leader" => self.facts_in_partition("leaderless").next().is_some(),
            "steady-not-eligible" => {
                let it = record()?;
                let first = [&it.isr, &it.elr, &it.last_known_elr].into_iter().find(|all| !all.is_empty())?;
                leader().is_none() && *first == brokers && !first.contains(&broker()?) && !self.is_down(broker()?)
            }
            "elected-preferred" => elected_as("preferred"),
            "turn-to-it" | "nothing-lost"
                if word(message, "has_followers")? != (record()?.replicas.len() > 1).to_string() =>
            {
                false
            }
            "turn-to-it" => true,
            "starts-lower" if !self.has_committed_beyond_high_watermark()? => false,
            "nothing-lost" | "nothing-lost-briefly" | "starts-lower" => {
                let start = |(_, log): (_, &replication::log::log::Log)| log.log_start_offset().0;
                let start = self.cluster().logs(self.partition()?.0).into_iter().map(start).max()?;
                let is_deleted = |offset| offset < start;
                let is_kept = |row: &LedgerRow| {
                    row.partition != self.narration.partition
                        || row.committed_at.is_none()
                        || row.places.iter().any(|it| it.holds || is_deleted(it.offset))
                };
                self.lost.iter().all(|row| row.partition != self.narration.partition)
                    && self.ledger.rows.iter().all(is_kept)
                    && !elected_as("unclean")
            }
            "too-few" | "refused-why" => {
                number(message, "needed")? as usize == min_isr()? && record()?.isr.len() < min_isr()?
            }
            "stands-still" => record()?.isr.len() < min_isr()?,
            "writing-goes-on" => record()?.isr.len() >= min_isr()? && !self.is_down(leader()?),
            "unnoticed" => {
                brokers.iter().all(|it| self.is_down(*it) && self.is_in_isr(&it.to_string()) && leader() != Some(*it))
            }
            "counts-on" => brokers.iter().all(|it| self.is_down(*it)) && self.row()?.fate == Fate::Uncommitted,
            "left-isr" => brokers.iter().all(|it| happened("left-isr", *it) && !self.is_in_isr(&it.to_string())),
            "lagged" if !self.is_lag_limit(number(message, "limit")?) => false,
            "lagged" => brokers.iter().all(|broker| {
                self.facts_in_partition("left-isr")
                    .any(|it| it.node == Some(broker.to_string()) && it.reasons.contains(&"lagged".into()))
            }),
            "joined-isr" => brokers.iter().all(|it| happened("joined-isr", *it) && self.is_in_isr(&it.to_string())),
            "all-in-sync" => record()?.isr.len() == record()?.replicas.len(),
            "any-could-lead" => record()?.isr.iter().all(|it| !self.is_down(*it)),
            "catches-up" if number(message, "leader").is_none() => {
                self.user_partitions().iter().all(|(_, it)| it.leader.is_some() && it.leader != started())
            }
            "keeps-leading" | "catches-up" => {
                number(message, "leader")? == i64::from(leader()?.0) && self.facts_in_partition("elected").count() == 0
            }
            "back" => is_back()?,
            "back-as-follower" => is_back()? && leader() != broker() && !record()?.isr.contains(&broker()?),
            "back-in-sync" => is_back()? && record()?.isr.contains(&broker()?),
            "cuts-tail" => is_back()? && happened("truncated", broker()?) && self.is_alone_if_said(message, broker()?),
            "tail-gone" => happened("truncated", started()?) && self.is_alone_if_said(message, started()?),
            "back-with-tail" => is_back()? && self.first_difference(id()?, broker()?, leader()?).is_some(),
            "back-with-resent-tail" => {
                let (offset, log) =
                    (self.first_difference(id()?, broker()?, leader()?)?, cluster.log(broker()?, id()?)?);
                let is_at_leader = |record| {
                    let log = cluster.log(leader().unwrap(), id().unwrap()).unwrap();
                    log.batches_from(log.log_start_offset()).any(|it| it.records.iter().any(|it| it.id == record))
                };
                is_back()? && log.batches_from(Offset(offset)).all(|batch| is_at_leader(batch.records[0].id))
            }
            "cuts-resent-tail" | "tail-replaced" => {
                let is_its = |removed: &view::ledger::LedgerRemoval| Some(BrokerId(removed.broker)) == started();
                let mut cut = self.ledger.rows.iter().filter(|row| row.removed.iter().any(is_its));
                happened("truncated", started()?) && cut.any(|row| row.attempts > 1 && row.fate != Fate::Lost)
            }
            "logs-part" => {
                self.first_difference(id()?, started()?, leader()?) == number(message, "offset")
                    && number(message, "leader")? == i64::from(leader()?.0)
            }
            _ => return Some(Verdict::Unknown),
        }))
    }

    /// Whether the leader has a record at or above its high watermark that was committed earlier.
    fn has_committed_beyond_high_watermark(&self) -> Option<bool> {
        let high_watermark = self.cluster().acting_leader(self.partition()?.0)?.1.high_watermark.0;
        let rows = self.ledger.rows.iter();
        let mut committed = rows.filter(|row| row.partition == self.narration.partition && row.committed_at.is_some());
        Some(committed.any(|row| row.places.iter().any(|it| it.holds && it.offset >= high_watermark)))
    }

    /// Whether some broker has this `replica.lag.time.max.ms`, in µs.
    fn is_lag_limit(&self, micros: i64) -> bool {
        self.cluster().brokers().any(|(_, slot)| slot.config.broker().replica_lag_time_max.0 * 1000 == micros)
    }

    /// The first offset at which a broker has a record that the leader does not have there.
    fn first_difference(&self, id: TopicPartition, broker: BrokerId, leader: BrokerId) -> Option<i64> {
        let (log, other) = (self.cluster().log(broker, id)?, self.cluster().log(leader, id)?);
        let differs = log.batches_from(other.log_start_offset()).find(|batch| {
            other.batch_at(batch.base_offset).is_none_or(|theirs| theirs.leader_epoch != batch.leader_epoch)
        });
        differs.map(|batch| batch.base_offset.0.max(log.log_start_offset().0).max(other.log_start_offset().0))
    }

    /// If the message says that the broker alone had what it truncated, checks that no other ever had the first such
    /// record.
    fn is_alone_if_said(&self, message: &Message, broker: BrokerId) -> bool {
        let first = self
            .facts_in_partition("truncated")
            .find(|fact| fact.node == Some(broker.to_string()))
            .and_then(|fact| fact.offsets);
        // The rows of that first record.
        let mut cut = self.ledger.rows.iter().filter(|row| {
            row.partition == self.narration.partition
                && row.places.len() == 1
                && row.removed.iter().any(|removed| removed.broker == broker.0)
                && first.is_some_and(|(offset, _)| row.places[0].offset == offset)
        });
        word(message, "alone").as_deref() == Some("false")
            || cut.clone().count() == 0
            || cut.any(|row| past_and_present_holders(row) == [broker.0].into())
    }

    /// The ledger's row of the user's record.
    pub fn row(&self) -> Option<&LedgerRow> {
        let record = self.narration.record.as_ref()?;
        self.ledger.rows.iter().find(|row| (&row.producer, row.n) == (&record.producer, record.n))
    }

    /// Where the logs of a partition hold the user's record, found by reading them.
    fn copies(&self) -> Option<Vec<(BrokerId, i64)>> {
        let row = self.row()?;
        let wanted = RecordId { producer: self.cluster().client_named(&row.producer)?, n: row.n };
        let mut copies = Vec::new();
        for (broker, log) in self.cluster().logs(self.partition()?.0) {
            for batch in log.batches_from(log.log_start_offset()) {
                let index = batch.records.iter().position(|record| record.id == wanted);
                copies.extend(index.map(|index| (broker, batch.base_offset.0 + index as i64)));
            }
        }
        Some(copies)
    }

    fn of_record(&self, message: &Message) -> Option<Verdict> {
        let cluster = self.cluster();
        let told = || Some(&self.row()?.told);
        if word(message, "acks").is_some()
            && !matches!(short_id(message), "never-finds-out" | "produce" | "produce-text" | "add-producer")
            && word(message, "acks")? != self.row()?.acks
        {
            return Some(Verdict::Is(false));
        }
        let leader = || self.partition()?.1.leader;
        let holders = || Some(BTreeSet::from_iter(self.copies()?.into_iter().map(|(broker, _)| broker)));
        let is_committed = || {
            let (broker, replica) = cluster.acting_leader(self.partition()?.0)?;
            Some(self.copies()?.iter().any(|(holder, at)| *holder == broker && *at < replica.high_watermark.0))
        };
        let has_succeeded =
            || Some(matches!(told()?, ProducerResult::Acknowledged { .. } | ProducerResult::Unasked { .. }));
        let has_no_result = || Some(*told()? == ProducerResult::Nothing);
        let is_named = || Some(self.row()?.name == word(message, "name")?);
        let at_leader = || Some(self.copies()?.iter().filter(|(broker, _)| Some(*broker) == leader()).count());
        let is_idempotent = || match &cluster.slot(self.process(&self.row()?.producer)?)?.config.process {
            replication::base::config::ProcessConfig::Producer(config) => {
                Some(config.enable_idempotence && self.row()?.acks == "all")
            }
            _ => None,
        };
        let refused = |error: Option<&str>| {
            let producer = self.row().map(|row| row.producer.clone());
            let own = |fact: &&Fact| fact.kind == "produce-refused" && fact.node == producer;
            self.facts.iter().copied().filter(own).any(|fact| error.is_none_or(|error| fact.reasons == [error]))
        };
        Some(Verdict::Is(match short_id(message) {
            "safe" | "safe-now" => {
                let (row, start) =
                    (self.row()?, self.world.truth.partitions.get(&self.partition()?.0)?.deleted_below.0);
                let has_expired = row.committed_at.is_some() && row.places.iter().any(|place| place.offset < start);
                let is_alone = word(message, "alone").map(|alone| alone == "true");
                let counts_copies =
                    is_alone.is_none_or(|is_alone| is_alone == holders().is_some_and(|it| it.len() == 1));
                (has_expired || is_committed()?) && is_named()? && counts_copies
            }
            "safe-why" => {
                word(message, "everywhere")? == "false"
                    || self.partition()?.1.isr.iter().all(|it| holders().unwrap().contains(it))
            }
            "safe-after-retry" => {
                let (row, wait) = (self.row()?, number(message, "wait")?);
                let ProducerResult::Acknowledged { at, .. } = told()? else { return Some(Verdict::Is(false)) };
                row.committed_at.is_some()
                    && row.attempts > 1
                    && (at - row.sent_at - wait).abs() <= 500_000
                    && is_named()?
            }
            "replicating" => holders()?.len() > 1 && is_committed() == Some(false) && is_named()?,
            "outdated-leader" | "redirected" => {
                let broker = BrokerId(number(message, "broker")? as i32);
                let Node::Producer(producer) = cluster.node(self.process(&self.row()?.producer)?)? else { return None };
                let is_as_told = match short_id(message) {
                    "redirected" => self
                        .world
                        .truth
                        .senders
                        .values()
                        .flat_map(|it| it.batches.iter())
                        .any(|it| it.error_response.is_some_and(|it| it.broker == broker)),
                    _ => producer.client().metadata.snapshot().leader(self.partition()?.0) == Some(broker),
                };
                is_as_told && leader()? != broker && has_no_result()?
            }
            "not-safe-yet" => is_committed() == Some(false) && is_named()?,
            "holders" => {
                Vec::from_iter(holders()?.iter().map(|it| it.0.to_string())) == words(message, "brokers") && is_named()?
            }
            "not-at-leader" => leader().is_none_or(|leader| !holders().unwrap().contains(&leader)),
            "undecided" => {
                cluster
                    .acting_leader(self.partition()?.0)
                    .is_none_or(|(it, _)| leader() != Some(it) || self.row().unwrap().fate == Fate::Undecided)
                    && !holders()?.is_empty()
            }
            "no-leader-for-record" => {
                let (topic, own) = (self.line.split(' ').nth(1)?, self.partition().map(|(id, _)| id));
                let of_topic = cluster
                    .partitions()
                    .into_iter()
                    .filter(|id| cluster.partition_named(topic, id.partition) == Some(*id));
                let mut possible = of_topic.filter(|id| own.is_none_or(|own| own == *id));
                possible.all(|id| cluster.registration(id).unwrap().leader.is_none_or(|leader| self.is_down(leader)))
            }
            "refused" => refused(Some("NOT_ENOUGH_REPLICAS")) && self.row()?.places.is_empty() && has_no_result()?,
            "turned-away" => refused(None),
            "last-answer" => refused(Some(&word(message, "error")?)),
            "in-producer" => has_no_result()? && self.request_of_record().is_none(),
            "send-failed" => matches!(told()?, ProducerResult::Failed { .. }),
            "gave-up" => matches!(told()?, ProducerResult::TimedOut { .. }),
            "undecided-why" => word(message, "has_result")? == (!has_no_result()?).to_string(),
            "sets-out" => self.time - self.row()?.sent_at <= 1_000_000 && self.is_not_at_former_leader(),
            "not-written-yet" => holders().is_none_or(|all| all.is_empty()) && self.is_not_at_former_leader(),
            "at-former-leader" | "waits-for-former-leader" => {
                let (to, timeout) = self.request_of_record()?;
                number(message, "broker")? == i64::from(to.0)
                    && leader()? != to
                    && number(message, "timeout").is_none_or(|told| told == timeout)
            }
            "keeps-trying" => has_no_result()?,
            "still-has-it" => has_no_result()? && cluster.node(self.process(&self.row()?.producer)?).is_some(),
            "waits-for" => self.row()?.places.iter().all(|place| !place.holds),
            "waits-for-followers" => has_no_result()? && self.row()?.acks == "all",
            "answers-at-once" => has_no_result()? && self.row()?.acks == "1",
            "will-send-once" => has_no_result()? && self.row()?.acks == "0",
            "sent-once" => has_succeeded()?,
            "duplicate" => at_leader()? as i64 == number(message, "count")? && is_named()?,
            "duplicate-why" => self.row()?.attempts > 1 && !is_idempotent()?,
            "resent" => is_committed()? && has_no_result()? && is_named()?,
            "answer-gets-lost" => {
                let producer = self.process(&self.row()?.producer)?;
                cluster.network.conditions().iter().any(|(path, it)| it.lose && path.to == producer)
            }
            "resent-why" => self.row()?.attempts > 1,
            "written-once" => self.row()?.attempts > 1 && at_leader()? == 1 && is_named()?,
            "written-once-why" => is_idempotent()?,
            // `tour::own_sends` tries the crash that these predict.
            "has-left" | "left-in-response" | "acknowledged-and-left" | "left-in-time" | "left-but-at-risk" => {
                let carries =
                    |it: &&MessageView| it.kind == MessageKind::FetchAnswer && it.parts.iter().any(|it| it.records > 0);
                let receivers = Vec::from_iter(self.board.messages.iter().filter(carries).map(|it| it.to.clone()));
                holders()? == [leader()?].into()
                    && !receivers.is_empty()
                    && words(message, "brokers").iter().all(|id| receivers.contains(&format!("b{id}")))
                    && number(message, "broker").is_none_or(|id| Some(BrokerId(id as i32)) == leader())
            }
            "at-risk" | "done-without-copy" => has_succeeded()? && holders()? == [leader()?].into(),
            "lag-rule" => {
                let limit = cluster.slot(NodeId::Broker(leader()?))?.config.broker().replica_lag_time_max.0 * 1000;
                number(message, "limit")? == limit
            }
            "keeps-retrying" => has_no_result()? && holders()?.is_empty(),
            "leader-cut-off" => {
                let node = NodeId::Broker(leader()?);
                let conditions = cluster.network.conditions().iter();
                let blocked =
                    conditions.filter(|(path, it)| (it.cut || it.held) && [path.from, path.to].contains(&node));
                let peers = Vec::from_iter(blocked.flat_map(|(path, _)| [path.from, path.to]));
                let is_cut_off = self.partition()?.1.isr.iter().all(|member| peers.contains(&NodeId::Broker(*member)));
                is_cut_off && !self.is_down(leader()?) && !is_committed()?
            }
            "leader-obstacle" | "follower-obstacle" => {
                let broker = BrokerId(number(message, "broker")? as i32);
                let (node, slot) = (NodeId::Broker(broker), cluster.slot(NodeId::Broker(broker))?);
                let (peer, fits) = match short_id(message) {
                    "leader-obstacle" => (self.process(&self.row()?.producer)?, leader()? == broker),
                    _ => (
                        NodeId::Broker(leader()?),
                        self.is_in_isr(&broker.to_string()) && is_committed() == Some(false),
                    ),
                };
                let between = cluster
                    .network
                    .conditions()
                    .iter()
                    .filter(|(path, _)| [(node, peer), (peer, node)].contains(&(path.from, path.to)));
                let mut between = between.map(|(_, condition)| condition);
                fits && match &*word(message, "obstacle")? {
                    "cut" => between.any(|condition| condition.cut),
                    "held" => between.any(|condition| condition.held),
                    "paused" => slot.paused,
                    "slow-disk" => slot.slow_disk.0 > 0,
                    "held-back" => slot.disk.held_back.contains(&self.partition()?.0),
                    // "late": the record was appended more than a second ago.
                    _ => self.row()?.places.last()?.at < self.time - 1_000_000,
                }
            }
            _ => return Some(Verdict::Unknown),
        }))
    }

    fn of_loss(&self, message: &Message) -> Option<Verdict> {
        let lost_in_partition =
            Vec::from_iter(self.lost.iter().filter(|row| row.partition == self.narration.partition));
        Some(Verdict::Is(match short_id(message) {
            "record-lost" => {
                lost_in_partition.len() == 1 && Some(&lost_in_partition[0].name) == word(message, "name").as_ref()
            }
            "records-lost" => lost_in_partition.len() as i64 == number(message, "records")?,
            "lost-differently" => {
                let cause = |row: &LedgerRow| explain::loss::cause(&row.loss.as_ref().unwrap().cause);
                lost_in_partition.iter().any(|row| cause(row) != cause(lost_in_partition[0]))
            }
            "lost-because" => {
                let Arg::Message(clause) = message.arg("because")? else { return None };
                lost_in_partition.iter().all(|row| is_lost_as_told(clause, &row.loss.as_ref().unwrap().cause))
            }
            "only-it-had" => lost_in_partition
                .iter()
                .any(|row| past_and_present_holders(row) == [number(message, "broker").unwrap() as i32].into()),
            "never-finds-out" => lost_in_partition.iter().any(|row| {
                Some(&row.acks) == word(message, "acks").as_ref()
                    && matches!(row.told, ProducerResult::Acknowledged { .. } | ProducerResult::Unasked { .. })
            }),
            // The ledger's own tests cover the causes.
            id if id.starts_with("loss-") => {
                lost_in_partition.iter().any(|row| explain::loss::cause(&row.loss.as_ref().unwrap().cause) == *message)
            }
            _ => return Some(Verdict::Unknown),
        }))
    }

    fn of_client(&self, message: &Message) -> Option<Verdict> {
        let cluster = self.cluster();
        let node = || self.process(&word(message, "node")?);
        let headline = headline(self.narration)[0];
        let member = || self.process(&word(headline, "node")?)?.client();
        let group_name =
            || word(headline, "name").or_else(|| Some(cluster.consumer(member()?)?.group()?.name.to_string()));
        let group_name = || group_name().or_else(|| Some(self.board.groups.as_ref()?.first()?.name.clone()));
        let group = || cluster.group(&group_name()?);
        let owned = || {
            let (client, group) = (node()?.client()?, group()?);
            let members = Vec::from_iter(group.members.iter().filter(|member| member.id.client == client));
            (!members.is_empty())
                .then(|| Vec::from_iter(members.iter().flat_map(|it| &it.assigned).map(ToString::to_string)))
        };
        // Whether the coordinator lists the member id that the running process has.
        let is_listed = || {
            let own = cluster.consumer(node()?.client()?)?.group()?.member?;
            Some(group()?.members.iter().any(|member| member.id == own))
        };
        let state = || Some(txn::session(cluster, node()?.client()?)?.state.name());
        // The transaction of the producer that the act names.
        let transaction = || {
            let mut named = self.board.producers.iter().filter(|it| self.names(&it.node));
            txn::describe(cluster, &named.find_map(|it| it.transaction.as_ref())?.id)
        };
        let coordinated = || Some(transaction()?.metadata.state.name());
        let has_timed_out = || self.facts.iter().any(|fact| fact.kind == "txn-timed-out");
        let is_current = || {
            let Node::Producer(producer) = cluster.node(node()?)? else { return None };
            let (own, stored) = (producer.transactions()?.producer()?, transaction()?.metadata.producer);
            Some(own.id != stored.id || own.epoch >= stored.epoch)
        };
        Some(Verdict::Is(match short_id(message) {
            "no-coordinator" => group()?.coordinator.is_none(),
            "no-member-text" => cluster.group_coordinator(&group_name()?)?.0 as i64 == number(message, "coordinator")?,
            "silent-member" => {
                let slot = cluster.slot(node()?)?;
                owned().is_some()
                    && match &*word(message, "silence")? {
                        "down" => slot.node().is_none(),
                        "paused" => slot.paused,
                        _ => !cluster.consumer(node()?.client()?)?.group()?.polling,
                    }
            }
            "rebalance" => group()?.state?.is_rebalancing(),
            "no-member" => group().is_some() && is_listed() != Some(true),
            "spare-member" => is_listed()? && owned()?.is_empty(),
            "member-reads" => is_listed()? && owned()? == words(message, "owns"),
            "txn-stopped" => {
                cluster.slot(node()?)?.node().is_none() == (word(message, "down")? == "true")
                    && (cluster.slot(node()?)?.paused || word(message, "down")? == "true")
            }
            "txn-open-text" | "txn-stopped-text" => word(message, "held").is_none_or(|name| {
                let id = self.id_of(&name).unwrap();
                cluster.logs(id).iter().any(|(broker, _)| txn::holder(cluster, *broker, id).is_some())
            }),
            "txn-exception" => {
                txn::session(cluster, node()?.client()?)?.last_thrown?.class() == word(message, "exception")?
            }
            "txn-init" => state()? == "initializing",
            "txn-open" => state()? == "in-transaction" && is_current() != Some(false),
            "txn-superseded" => state()? == "in-transaction" && !is_current()?,
            "txn-superseded-text" => word(message, "timed_out")? == "false" || has_timed_out(),
            "txn-failed" => state()?.ends_with("-error"),
            "txn-ready" => state()? == "ready",
            "txn-ending" => state()?.ends_with("ing") || coordinated()?.starts_with("Prepare"),
            "txn-committed" => coordinated()? == "CompleteCommit",
            "txn-aborted" => coordinated()? == "CompleteAbort",
            _ => return Some(Verdict::Unknown),
        }))
    }

    fn of_quorum(&self, message: &Message) -> Option<Verdict> {
        let cluster = self.cluster();
        let controller = || self.process(&word(message, "node")?)?.controller();
        let has_role = |role| {
            let epoch = cluster.raft_disk(NodeId::Controller(controller()?))?.election.epoch.0;
            Some(
                cluster.raft_role(controller()?) == Some(role)
                    && number(message, "epoch").is_none_or(|told| told == i64::from(epoch)),
            )
        };
        let voters = || cluster.voters().len() as i64;
        Some(Verdict::Is(match short_id(message) {
            "no-majority" => !cluster.has_majority(),
            "no-majority-text" | "controller-active-text" => {
                number(message, "voters")? == voters() && number(message, "majority")? == voters() / 2 + 1
            }
            "candidate-text" => number(message, "majority")? == voters() / 2 + 1,
            "controller-active" => cluster.active_controller() == controller() && has_role("leader")?,
            "process-halted" => {
                let node = word(message, "node");
                cluster.node(self.process(node.as_ref()?)?).is_none()
                    && self.facts.iter().any(|it| it.kind == "halted" && it.node == node)
            }
            "process-halted-why" => {
                self.facts.iter().any(|it| it.kind == "halted" && it.reasons.first() == word(message, "why").as_ref())
            }
            "no-commit" => cluster.working_controller().is_none(),
            "won" => has_role("leader")?,
            "candidate" => has_role("candidate")?,
            "prospective" => has_role("prospective")?,
            _ => return Some(Verdict::Unknown),
        }))
    }

    /// The caption of the act must be that of its command, and name what its line names.
    fn of_act(&self, message: &Message) -> Option<Verdict> {
        // The commands that may get this caption. Empty if the caption's id is the command's own name.
        let commands: &[&str] = match short_id(message) {
            "request-refused" => {
                return Some(Verdict::Is(self.facts.iter().any(|fact| fact.kind == "request-refused")));
            }
            "rate-text" => {
                return Some(Verdict::Is(number(message, "every") == number(headline(self.narration)[0], "every")));
            }
            "tool-refused" | "tool-failed" | "tool-printed" => return Some(Verdict::Is(self.has_tool_failed)),
            "unanswered" | "unanswered-text" => return Some(Verdict::Is(self.is_unanswered)),
            "elect-in-vain" => {
                return Some(Verdict::Is(
                    self.facts.iter().all(|fact| fact.kind != "elected" || self.is_in_empty_internal_partition(fact)),
                ));
            }
            id if id == self.command => &[],
            "request" if self.command.starts_with("request ") => &[],
            "add-producer" => &["producer", "console-producer"],
            "add-consumer" => &["consumer"],
            "add-broker" => &["add-controller"],
            "add-partitions" => &["create-partitions"],
            "change-voter" => &["add-voter", "remove-voter"],
            "hold-replica" => &["release-replica"],
            "config" => &["config topic", "config cluster"],
            "configure" => &["config process", "config producer", "config consumer"],
            "config-broker" => &["config broker"],
            "verify" => &["reassign verify"],
            "move" | "moved" | "not-moved" => &["reassign"],
            "cancel-move" => &["reassign cancel"],
            "close" => &["stop"],
            "reset-offsets" => &["groups reset-offsets"],
            "delete-group" => &["groups delete"],
            "other" => return Some(Verdict::Is(false)),
            _ => return Some(Verdict::Unknown),
        };
        // The caption of these commands may name something that their line leaves out.
        let is_implicit = matches!(self.command, "add-broker" | "add-controller" | "consume" | "commit");
        let named = ["node", "nodes", "side", "other", "topic", "name", "group"]
            .into_iter()
            .flat_map(|arg| words(message, arg));
        let is_named = is_implicit || named.into_iter().all(|name| self.names(&name));
        let image = self.cluster().metadata()?;
        let partitions = || {
            let topic = image.topic_ids.get(&*word(message, "topic")?)?;
            Some(image.partitions.keys().filter(|id| id.topic == *topic).count() as i64)
        };
        let is_true = match short_id(message) {
            "rate" => {
                number(message, "every").is_none_or(|every| self.line.ends_with(&format!(" {}", 1_000_000 / every)))
            }
            "step" => {
                number(message, "count")? == self.line.split([' ', '=']).find_map(|it| it.parse().ok()).unwrap_or(1)
            }
            "produce" => {
                let stated = |key| self.line.split(' ').find_map(|word| word.strip_prefix(key)?.parse::<i64>().ok());
                let keys = self.line.split(' ').skip(2).filter(|word| !word.is_empty() && !word.contains('=')).count();
                number(message, "count")? == stated("count=").unwrap_or(keys.max(1) as i64)
                    && number(message, "every").is_none_or(|every| Some(1_000_000 / every) == stated("rate="))
            }
            "not-moved" if self.facts.iter().any(|fact| fact.partition == word(message, "name")) => false,
            "moved" | "not-moved" => {
                let record = self.cluster().registration(self.id_of(&word(message, "name")?)?)?;
                Vec::from_iter(record.replicas.iter().map(|id| id.0.to_string())) == words(message, "brokers")
            }
            _ if word(message, "done").as_deref() != Some("true") => true,
            "topic" => partitions().is_some(),
            "delete-topic" => partitions().is_none(),
            "add-partitions" => partitions() == number(message, "count"),
            _ => true,
        };
        Some(Verdict::Is(
            (commands.is_empty() || commands.contains(&self.command)) && is_named && is_true && !self.is_unanswered,
        ))
    }
}

/// What one of the `of_` methods finds about a sentence.
pub enum Verdict {
    /// This check does not cover the sentence; the next one is tried.
    Unknown,
    Is(bool),
}

/// Whether a sentence of the list of changes tells this fact, in whichever partition.
fn reports(message: &Message, fact: &Fact) -> bool {
    let reason = word(message, "why").or_else(|| word(message, "error"));
    short_id(message).strip_prefix("change-") == Some(fact.kind)
        && word(message, "node") == fact.node
        && number(message, "other") == fact.other.map(i64::from)
        && reason.is_none_or(|reason| fact.reasons.contains(&reason))
        && number(message, "first").zip(number(message, "count")) == fact.offsets
}

/// The brokers that have or had a record.
fn past_and_present_holders(row: &LedgerRow) -> BTreeSet<i32> {
    let holders = row.copies.iter().filter(|copy| copy.offset.is_some()).map(|copy| copy.broker);
    holders.chain(row.removed.iter().map(|removed| removed.broker)).collect()
}
