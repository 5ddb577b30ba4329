//! Checks the sentences about the cluster's problems and faults against its state, without the list of problems.

use explain::{Arg, Message};
use replication::base::id::{BrokerId, NodeId};
use replication::log::metadata_record::PartitionRegistration;
use replication::node::Node;
use simulation::cluster::End;
use simulation::network::Condition;
use view::ledger::ProducerResult;
use view::name;

use super::claims::{Checker, Verdict, number, word, words};

impl Checker<'_> {
    pub fn of_problem(&self, message: &Message) -> Option<Verdict> {
        let cluster = self.cluster();
        let image = cluster.metadata()?;
        let is_short = |id, it: &PartitionRegistration| {
            (it.isr.len() as i32)
                < cluster
                    .rules
                    .version
                    .effective_min_isr(image.topic_config(id).min_insync_replicas, it.replicas.len() as i32)
        };
        // Unused partitions of internal topics are not counted.
        let counts = |has: &dyn Fn(&PartitionRegistration, bool) -> bool| {
            let all = image.partitions.iter().filter(|(id, it)| has(it, is_short(id.topic, it)));
            let names = Vec::from_iter(all.map(|(id, _)| name::partition(Some(image), *id)));
            let own = names.iter().filter(|name| !name.starts_with("__")).count() as i64;
            Some(
                (own..=names.len() as i64).contains(&number(message, "count")?)
                    && number(message, "count")? - number(message, "internal")? == own
                    && names.contains(&word(message, "partition")?),
            )
        };
        let waits = |micros| {
            number(message, "count");
            self.ledger.rows.iter().any(|row| row.told == ProducerResult::Nothing && self.time - row.sent_at >= micros)
        };
        let has_ended = |broker| self.is_down(broker) || self.has_restarted(broker);
        let internal = image.partitions.keys().filter(|id| !image.is_user_topic(id.topic)).count() as i64;
        if number(message, "internal") > Some(internal) {
            return Some(Verdict::Is(false));
        }
        let holds = match &*message.id {
            "problem-faults" => true,
            "problem-cause" => {
                let named = word(message, "partition").and_then(|name| self.id_of(&name));
                let mut meant = image.partitions.iter().filter(|(id, _)| named.is_none_or(|named| named == **id));
                match &*word(message, "kind")? {
                    "offline" => meant.any(|(_, it)| it.leader.is_none()),
                    "dead-leader" => meant.any(|(_, it)| it.leader.is_some_and(has_ended)),
                    _ => waits(0),
                }
            }
            "problem-offline" => counts(&|it, _| it.leader.is_none())?,
            "problem-dead-leader" => counts(&|it, _| it.leader.is_some_and(has_ended))?,
            "problem-dead-follower" => counts(&|it, _| {
                it.leader.is_some_and(|it| !self.is_down(it)) && it.isr.iter().any(|it| self.is_down(*it))
            })?,
            "problem-blocked" => {
                let id = self.id_of(&word(message, "partition")?)?;
                let record = cluster.registration(id)?;
                let leader = NodeId::Broker(record.leader?);
                let is_stopped = |member: &BrokerId| {
                    let node = NodeId::Broker(*member);
                    let mut conditions = cluster.network.conditions().iter().filter(|(_, it)| it.cut || it.held);
                    cluster.slot(node).is_some_and(|slot| slot.paused || slot.disk.held_back.contains(&id))
                        || conditions.any(|(it, _)| [(node, leader), (leader, node)].contains(&(it.from, it.to)))
                };
                record.isr.iter().any(is_stopped) && number(message, "count")? <= image.partitions.len() as i64
            }
            "problem-lost" | "problem-lost-in-all" => number(message, "records")? == i64::from(self.ledger.counts.lost),
            "problem-under-min-isr" => counts(&|it, is_short| it.leader.is_some() && is_short)?,
            "problem-under-replicated" => counts(&|it, is_short| {
                it.leader.is_some() && !is_short && it.isr.len() + it.adding_replicas.len() < it.replicas.len()
            })?,
            "problem-no-controller" if cluster.quorum.is_some() => {
                cluster.working_controller().is_none()
                    && (word(message, "has_no_majority")? == "false" || !cluster.has_majority())
            }
            "problem-no-controller" => cluster
                .controllers()
                .filter_map(|id| cluster.slot(NodeId::Controller(id)))
                .all(|it| it.paused || it.node().is_none()),
            "problem-no-internal-topic" => {
                !image.topic_ids.contains_key(&*word(message, "topic")?)
                    && number(message, "brokers")? == image.brokers.len() as i64
                    && number(message, "replication_factor")? > image.brokers.len() as i64
            }
            "problem-rejected" => {
                let id = self.id_of(&word(message, "partition")?)?;
                waits(0) && cluster.leading(cluster.registration(id)?.leader?, id)?.under_min_isr
            }
            // Records that were rejected count at once.
            "problem-stalled" => {
                let mut batches = self.world.truth.senders.values().flat_map(|sender| sender.batches.iter());
                waits(2_000_000) || batches.any(|batch| batch.result.is_none() && batch.error_response.is_some())
            }
            "problem-knows-only" => {
                let Node::Producer(producer) = cluster.node(self.process(&word(message, "client")?)?)? else {
                    return None;
                };
                let known = producer.client().metadata.snapshot().nodes.iter().map(|id| id.0.to_string());
                known.eq(words(message, "brokers"))
            }
            "problem-silent-request" | "problem-silent-connect" | "problem-silent-acks-0" => {
                let broker = NodeId::Broker(BrokerId(number(message, "broker")? as i32));
                let client = self.process(&word(message, "client")?)?;
                let mut ends = self.world.truth.ends.iter().rev().filter(|ended| ended.node == broker);
                let is_off = cluster.node(broker).is_none();
                let mut links = cluster.network.links().filter(|it| it.open && it.connection.from == client);
                let awaits_response = message.id != "problem-silent-acks-0";
                links.any(|it| it.connection.to == broker && it.unanswered.is_empty() != awaits_response)
                    && match &*message.id {
                        "problem-silent-request" => {
                            number(message, "timeout")? > 0 && ends.any(|ended| ended.end == End::PowerLost)
                        }
                        _ => is_off && ends.next()?.end == End::PowerLost,
                    }
            }
            "why-process-halted" | "why-process-halted-with" => {
                let node = self.process(&word(message, "node")?)?;
                cluster.node(node).is_none() && self.world.truth.last_halt(node)?.1.name() == word(message, "why")?
            }
            _ => return Some(Verdict::Unknown),
        };
        let clauses = match message.arg("because").or(message.arg("faults")) {
            Some(Arg::Message(clauses)) => [nested(clauses, "others"), nested(clauses, "last")].concat(),
            _ => Vec::new(),
        };
        Some(Verdict::Is(holds && clauses.into_iter().all(|clause| self.is_in_force(clause) == Some(true))))
    }

    /// Whether the controller has registered an earlier process of a running broker.
    fn has_restarted(&self, broker: BrokerId) -> bool {
        let registered = self.cluster().metadata().unwrap().brokers[&broker].incarnation;
        !self.is_down(broker) && registered.0 != self.cluster().slot(NodeId::Broker(broker)).unwrap().incarnation
    }

    /// The processes in an argument, with the brokers of each rack in it.
    fn processes(&self, message: &Message, argument: &str) -> Vec<NodeId> {
        let of_word = |word: String| match self.process(&word).or_else(|| self.process(&format!("b{word}"))) {
            Some(process) => vec![process],
            None => self.cluster().brokers_in_rack(&word).into_iter().map(NodeId::Broker).collect(),
        };
        words(message, argument).into_iter().flat_map(of_word).collect()
    }

    fn is_in_force(&self, clause: &Message) -> Option<bool> {
        let (cluster, nodes) = (self.cluster(), self.processes(clause, "nodes"));
        let all_have = |has: &dyn Fn(&simulation::cluster::Slot) -> bool| {
            nodes.iter().all(|it| cluster.slot(*it).is_some_and(has))
        };
        let all_links = |side: &[NodeId], others: &[NodeId], has: &dyn Fn(&Condition) -> bool| {
            let is_faulty = |ends: [NodeId; 2]| {
                let mut conditions = cluster.network.conditions().iter();
                conditions.any(|(path, it)| has(it) && ends.contains(&path.from) && ends.contains(&path.to))
            };
            !others.is_empty() && side.iter().all(|one| others.iter().all(|other| is_faulty([*one, *other])))
        };
        let between_ends = |has: &dyn Fn(&Condition) -> bool| {
            let ends = *nested(clause, "ends").first()?;
            Some(match self.processes(ends, "brokers")[..] {
                [one, other] => all_links(&[one], &[other], has),
                _ => all_links(&self.processes(ends, "nodes"), &self.processes(ends, "peers"), has),
            })
        };
        let others = |is_wanted: fn(&NodeId) -> bool| {
            Vec::from_iter(cluster.slots.keys().copied().filter(|it| is_wanted(it) && !nodes.contains(it)))
        };
        let servers = others(|it| it.client().is_none());
        let is_isolated = servers.is_empty() || all_links(&nodes, &servers, &|it| it.cut);
        if clause.arg("is_isolated") == Some(&Arg::Bool(true)) && !is_isolated {
            return Some(false);
        }
        Some(match &*clause.id {
            "fault-down" => all_have(&|slot| slot.node().is_none()),
            "fault-halted" => {
                let has_broken_disk = all_have(&|slot| slot.disk.dirs.all.iter().any(|dir| dir.is_broken));
                (has_broken_disk || word(clause, "after_disk_failure")? == "false")
                    && all_have(&|slot| slot.node().is_none())
                    && nodes.iter().all(|it| self.world.truth.last_halt(*it).is_some())
            }
            "fault-paused" => all_have(&|slot| slot.paused),
            "fault-isolated" => is_isolated,
            "fault-client-cut-off" => all_links(&nodes, &others(|it| it.broker().is_some()), &|it| it.cut),
            "fault-cut-off" => all_links(&nodes, &self.processes(clause, "peers"), &|it| it.cut),
            "fault-cut" => between_ends(&|it| it.cut)?,
            "fault-held" => between_ends(&|it| it.held)?,
            "fault-slow-link" => between_ends(&|it| it.slow.is_some())?,
            "fault-slow-disk" => all_have(&|slot| Some(slot.slow_disk.0 as i64) == number(clause, "by")),
            "fault-broken-disk" => all_have(&|slot| slot.disk.dirs.all.iter().any(|dir| dir.is_broken)),
            "fault-held-back" => all_have(&|slot| !slot.disk.held_back.is_empty()),
            "fault-bandwidth" => {
                nodes.iter().all(|it| it.broker().is_some_and(|it| cluster.limits(it) != Default::default()))
            }
            "problem-shutting-down" => {
                let broker = BrokerId(number(clause, "broker")? as i32);
                cluster.metadata()?.brokers[&broker].in_controlled_shutdown
            }
            "problem-unregistered" => self.has_restarted(BrokerId(number(clause, "broker")? as i32)),
            "problem-log-recovery" => {
                self.processes(clause, "brokers").iter().all(|it| cluster.log_recovery(it.broker().unwrap()).is_some())
            }
            "problem-saturated" => {
                let broker = BrokerId(number(nested(clause, "limit").first()?, "broker")? as i32);
                let moved = word(clause, "partition").and_then(|name| cluster.registration(self.id_of(&name)?));
                cluster.transfers().iter().any(|it| it.bottleneck.is_some_and(|(limited, _)| limited == broker))
                    && moved.is_none_or(|record| !record.adding_replicas.is_empty())
            }
            _ => return None,
        })
    }
}

/// The messages in an argument.
fn nested<'a>(message: &'a Message, argument: &str) -> Vec<&'a Message> {
    let values = match message.arg(argument) {
        Some(Arg::List(all)) => &all[..],
        one => one.map_or(&[][..], std::slice::from_ref),
    };
    values.iter().filter_map(|value| if let Arg::Message(message) = value { Some(message) } else { None }).collect()
}
