//! Checks the narration's sentences about limits, disks, retention, racks and splits against the cluster's state.
//!
//! A sentence's id is that of its Fluent message. The act is the last thing that the user did, and `self.line` is its
//! command as a story writes it.

use explain::{Arg, Message};
use replication::base::id::{BrokerId, NodeId};
use replication::broker::quota::Side;
use replication::message::Api;
use simulation::cluster::End;
use simulation::network::Path;
use view::board::Outlook;
use view::process::as_broker;

use super::claims::{Checker, Verdict, number, short_id, word, words};

/// Whether an amount such as "1.05 MB" or "50 KB/s" is `bytes` rounded to three digits.
fn is_amount(text: &str, bytes: u64) -> bool {
    let (digits, unit) = text.trim_end_matches("/s").split_once(' ').unwrap();
    let power = ["B", "KB", "MB", "GB"].iter().position(|known| *known == unit).unwrap();
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let hundredths: u64 = format!("{whole}{fraction:0<2}").parse().unwrap();
    // Rounding to three digits is off by at most half a percent.
    (hundredths * 1000u64.pow(power as u32) / 100).abs_diff(bytes) <= bytes / 200
}

/// Whether the message's argument `name` is this limit, or both are absent.
fn gives_limit(message: &Message, name: &str, limit: Option<u64>) -> bool {
    let text = word(message, name);
    text.is_some() == limit.is_some() && text.zip(limit).is_none_or(|(text, limit)| is_amount(&text, limit))
}

impl Checker<'_> {
    /// Checks one sentence, chosen by its id without `narration-`. `None` if it mentions something that does not exist.
    pub fn of_capacity(&self, message: &Message) -> Option<Verdict> {
        let cluster = self.cluster();
        let broker = || number(message, "broker").map(|id| BrokerId(id as i32));
        let brokers = Vec::from_iter(words(message, "brokers").iter().map(|id| BrokerId(id.parse().unwrap())));
        // The brokers that the act's line names.
        let named = || cluster.brokers().map(|(id, _)| id).filter(|id| self.names(&id.to_string()));
        let partition = || self.id_of(&word(message, "partition")?);
        // Whether a change of this kind has happened since the act, in the message's partition and, if given, on this
        // broker.
        let happened = |kind, broker: Option<BrokerId>| {
            let mut facts =
                self.facts.iter().filter(|fact| fact.kind == kind && fact.partition == word(message, "partition"));
            facts.any(|fact| broker.is_none_or(|id| fact.node == Some(id.to_string())))
        };
        let is_cut = |from, to| cluster.network.condition_of(Path { from, to, purpose: None }).cut;
        let holds = match short_id(message) {
            "event-disk-failed" | "event-disk-repaired" | "event-disk-replaced" => {
                let (nodes, path) = (words(message, "nodes"), word(message, "path")?);
                let mut named = cluster.brokers().filter(|(id, _)| nodes.contains(&id.to_string())).peekable();
                named.peek().is_some()
                    && named.all(|(_, slot)| {
                        slot.disk.dirs.at_path(&path).map(|dir| dir.is_broken)
                            == Some(message.id == "event-disk-failed")
                    })
            }
            "halted" => brokers.iter().all(|id| {
                let node = NodeId::Broker(*id);
                happened("halted", Some(*id))
                    && cluster.node(node).is_none()
                    && self.world.truth.last_end(node) == Some(End::Halted)
            }),
            "recovering" => {
                cluster.log_recovery(broker()?).is_some()
                    && cluster
                        .partitions()
                        .iter()
                        .all(|id| view::process::hosted_partition(cluster, broker().unwrap(), *id).is_none())
            }
            "recovering-why" => cluster.brokers().any(|(id, _)| {
                let size = cluster.log_recovery(id).map(|recovery| recovery.bytes);
                gives_limit(message, "size", size) && gives_limit(message, "rate", cluster.limits(id).disk)
            }),
            // The tests of `view` compare the outlook with what then happens.
            id @ ("copying" | "not-catching-up") => {
                let name = word(message, "partition")?;
                let replicas = &self.board.partitions.iter().find(|it| it.name == name)?.replicas;
                let (partition, leader) = (partition()?, cluster.registration(partition()?)?.leader?);
                let is_limited = |broker: &BrokerId| {
                    let outlook = replicas.iter().find(|it| it.broker == broker.0)?.backlog.as_ref()?.outlook;
                    Some(
                        cluster.backlog(*broker, partition) > 0
                            && (outlook == Outlook::NotCatchingUp) == (id == "not-catching-up")
                            && self.is_limit_between(message, [*broker, leader].map(NodeId::Broker))?,
                    )
                };
                brokers.iter().all(|broker| is_limited(broker) == Some(true))
            }
            "transfer" => {
                let ends = [self.process(&word(message, "from")?)?, self.process(&word(message, "to")?)?];
                cluster.transfers().iter().any(|it| [it.from, it.to] == ends) && self.is_limit_between(message, ends)?
            }
            "retention-deleted" => happened("retention", None),
            "follower-restarted" => happened("follower-restarted", broker()),
            "rack-replicas" => {
                let image = cluster.metadata()?;
                let inside = image.partitions.iter().filter(|(id, it)| {
                    !image.topic_name(id.topic).unwrap().starts_with("__")
                        && it.replicas.iter().all(|id| brokers.contains(id))
                });
                brokers.iter().all(|id| self.names(&id.to_string()))
                    && inside.count() as i64 == number(message, "partitions")?
            }
            "split-controller" => {
                let controller = self.process(&word(message, "node")?)?;
                let is_active = cluster.quorum.is_none() || cluster.active_controller() == controller.controller();
                is_active && brokers.iter().all(|id| is_cut(NodeId::Broker(*id), controller))
            }
            "move-throttle" => self.line.contains(&format!("throttle={}", word(message, "rate")?.replace(' ', ""))),
            "throttle-not-set" => {
                self.line.contains("throttle=") && !self.requests.contains(&Api::AlterPartitionReassignments)
            }
            "throttle-not-set-why" => brokers.iter().all(|id| {
                view::board::backlog::throttle(cluster, *id).is_none() || !cluster.metadata().unwrap().is_active(*id)
            }),
            // A line for a rack takes one step per broker, and is narrated from the first on.
            "bandwidth-text" => named().any(|id| {
                let limits = cluster.limits(id);
                gives_limit(message, "rate", if self.line.contains("only=disk") { limits.disk } else { limits.network })
            }),
            "capacity-text" => named().any(|id| gives_limit(message, "size", cluster.capacity(id))),
            _ => return Some(Verdict::Unknown),
        };
        Some(Verdict::Is(holds))
    }

    /// Whether the bottleneck that a message names is a limit that the sender or the receiver really has.
    fn is_limit_between(&self, message: &Message, ends: [NodeId; 2]) -> Option<bool> {
        let Arg::Message(limit) = message.arg("limit")? else { return None };
        let broker = BrokerId(number(limit, "broker")? as i32);
        // A throttle counts from when its broker has learnt of it.
        let (limits, process) = (self.cluster().limits(broker), self.cluster().slot(NodeId::Broker(broker)));
        let throttle = |side| Some(as_broker(process?)?.quota(side, self.cluster().now)?.limit);
        let configured = match &*word(limit, "kind")? {
            "leader-throttle" => throttle(Side::Leader),
            "follower-throttle" => throttle(Side::Follower),
            "disk" => limits.disk,
            _ => limits.network,
        };
        Some(ends.contains(&NodeId::Broker(broker)) && gives_limit(limit, "limit", configured))
    }
}
