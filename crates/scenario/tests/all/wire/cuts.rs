//! No lesson depends on a record that dies behind a cut, although Linux would deliver it.
//!
//! The model drops what a cut has blocked when its sender crashes or closes the connection. A real kernel goes on
//! retransmitting, so the record arrives if the link heals in time (`docs/reference/not-modelled.md`, "The network").

use std::fs;
use std::path::Path;

use kafka_tools::TOOLS;
use replication::base::id::NodeId;
use replication::base::time::{Micros, SimTime};
use replication::message::{Body, Envelope, Request};
use replication::node::Node;
use scenario::runner::run;
use scenario::story::Story;
use scenario::sweep::Sweep;
use scenario::verbs::Verbs;
use scenario::verbs::walk::Walk;
use simulation::act::Direction;
use simulation::cluster::Cluster;
use simulation::history::History;
use simulation::network::{Packet, direction_of};

use super::scenes::read;

/// Linux gives up on a closed socket after eight retransmissions (`tcp_orphan_retries`), which take about this long.
const RETRANSMITTED_FOR: Micros = Micros(110_000_000);

/// A message with records that only its sender's kernel would still have.
struct Orphan {
    message: Envelope,
    dropped_at: SimTime,
    receivers_incarnation: u32,
}

fn incarnation(cluster: &Cluster, node: NodeId) -> Option<u32> {
    cluster.slot(node).filter(|slot| slot.node().is_some()).map(|slot| slot.incarnation)
}

/// The messages with records that have vanished from behind a cut in one step.
fn orphans_between(before: &Cluster, after: &Cluster) -> Vec<Orphan> {
    let pipes = before.network.links().flat_map(|link| [&link.requests, &link.responses]);
    let blocked = pipes.filter(|pipe| pipe.condition.cut && pipe.is_blocked()).flat_map(|pipe| &pipe.packets);
    let dropped = blocked.filter_map(Packet::message).filter(|it| {
        it.body.record_bytes() > 0 && after.packet(it.connection, direction_of(it), it.correlation).is_none()
    });
    let orphan = |message: &Envelope| {
        let receivers_incarnation = incarnation(after, message.receiver())?;
        Some(Orphan { message: message.clone(), dropped_at: after.now, receivers_incarnation })
    };
    dropped.filter_map(orphan).collect()
}

impl Orphan {
    fn is_retransmitted(&self, cluster: &Cluster) -> bool {
        !cluster.has_no_power(self.message.sender())
            && incarnation(cluster, self.message.receiver()) == Some(self.receivers_incarnation)
            && cluster.now < self.dropped_at + RETRANSMITTED_FOR
    }

    fn is_cut_off(&self, cluster: &Cluster) -> bool {
        let link = cluster.network.link(cluster.network.find(self.message.connection).unwrap());
        link.pipe(direction_of(&self.message)).condition.cut
    }

    /// Whether a follower still waits for this response, or this request's broker still leads one of its partitions.
    fn would_be_appended(&self, cluster: &Cluster) -> bool {
        let receiver = self.message.receiver();
        let (Some(Node::Broker(process)), Some(broker)) = (cluster.node(receiver), receiver.broker()) else {
            return false;
        };
        if let Body::Request(Request::Produce(produce)) = &self.message.body {
            return produce.batches.iter().any(|(partition, _)| cluster.leading(broker, *partition).is_some());
        }
        let fetcher = self.message.sender().broker().and_then(|source| process.fetchers.get(&source));
        direction_of(&self.message) == Direction::Response
            && fetcher.and_then(|it| it.in_flight).is_some_and(|it| it.correlation == self.message.correlation)
    }
}

/// Describes each message that Linux would deliver and the model doesn't. The set-up before `begin` counts too.
fn undelivered(history: &mut History) -> Vec<String> {
    let (mut before, end) = (history.world_at(0).cluster, history.end());
    let (mut orphans, mut found) = (Vec::new(), Vec::new());
    history.each_step(0, end, &mut |step, world| {
        let cluster = &world.cluster;
        orphans.extend(orphans_between(&before, cluster));
        orphans.retain(|orphan| orphan.is_retransmitted(cluster));
        for healed in orphans.extract_if(.., |orphan| !orphan.is_cut_off(cluster)) {
            if healed.would_be_appended(cluster) {
                let message = healed.message;
                found.push(format!("{:?} to {:?} in step {}", message.body.api(), message.receiver(), step.number));
            }
        }
        before = cluster.clone();
    });
    found
}

/// In the story as written, at every moment of its sweep, and after all presses of its verbs with all options.
fn undelivered_in(text: &str) -> Vec<String> {
    let parse = |text: &str| Story::parse(text, TOOLS).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let as_written = |text: &str| undelivered(&mut run(&parse(text)).unwrap().history);
    let (story, mut all) = (parse(text), as_written(text));
    for bar in Sweep::of(&story).unwrap().iter().flat_map(|sweep| &sweep.bars) {
        all.extend(bar.moments.iter().flat_map(|time| as_written(&bar.story(*time, true).unwrap())));
    }
    if let Some(verbs) = Verbs::of(&story).unwrap() {
        let mut walk = Walk::new(verbs.clone(), verbs.combinations());
        while let Some(run) = walk.advance().unwrap() {
            all.extend(undelivered(run.session.clone().history_mut()));
        }
    }
    all
}

#[test]
fn the_check_finds_what_a_real_kernel_delivered_and_nothing_else() {
    let count = |lines: &str| {
        let start =
            "cluster brokers=3; topic t assignment=1,2,3; producer p acks=1; produce t A from=p; settle; run 10ms";
        undelivered_in(&format!("{start}; {lines}; heal all; run 15s").replace("; ", "\n")).len()
    };
    let send = "produce t D from=p; run 50ms";
    // Source: observed on 4.3.1, except for the power loss.
    assert_eq!(count(&format!("isolate b1; {send}; crash b1")), 2);
    assert_eq!(count(&format!("cut p-b1; {send}; run 35s")), 1);
    assert_eq!(count(&format!("isolate b1; {send}; crash b1; run 12s")), 0, "healed after the election");
    assert_eq!(count(&format!("isolate b1; run 600ms; {send}; crash b1")), 0, "no fetch was waiting");
    assert_eq!(count(&format!("isolate b1; {send}; power-loss b1")), 0);
}

/// The name and text of each file in a folder of the repository whose name ends like this.
fn files(folder: &str, ending: &str) -> Vec<(String, String)> {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(folder)).unwrap();
    let names = entries.map(|entry| format!("{folder}/{}", entry.unwrap().file_name().to_string_lossy()));
    names.filter(|name| name.ends_with(ending)).map(|name| (name.clone(), read(&format!("../../{name}")))).collect()
}

/// Every story, level and figure that heals a link, with where it is.
fn lessons_that_heal() -> Vec<(String, String)> {
    let mut all = [files("crates/scenario/stories", ".story"), files("crates/scenario/course", ".story")].concat();
    for folder in [
        "extras/site/learn",
        "extras/site/runbooks/texts",
        "extras/site/reference",
        "extras/site/stories/guides",
        "docs",
    ] {
        let pages =
            files(folder, ".md").into_iter().filter(|(name, _)| !name.ends_with(".es.md") && !name.ends_with(".zh.md"));
        for (name, page) in pages {
            let fences =
                page.split("```highwater").skip(1).filter_map(|rest| rest.split_once("```")?.0.split_once('\n'));
            all.extend(fences.map(|(info, story)| (format!("{name}{info}"), story.to_string())));
        }
    }
    all.retain(|(_, text)| text.split(['\n', ' ', '"']).any(|word| word == "heal"));
    all
}

#[test]
fn no_lesson_loses_a_record_that_linux_would_deliver_without_saying_so() {
    let lessons = lessons_that_heal();
    assert!(lessons.len() > 25, "{}", lessons.len());
    let mut wrong = Vec::new();
    for (name, text) in lessons {
        let found = undelivered_in(&text);
        let says_so = text.lines().any(|line| line.starts_with("say ") && line.contains("simplification"));
        if !found.is_empty() && !says_so {
            wrong.push(format!("{name}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
