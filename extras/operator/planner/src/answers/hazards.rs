//! Harm that the settings add to the stop of a broker, and that the pasted partitions do not show: a disk that does not
//! come back, an internal topic that is not listed, and records that only a leader has.

use paste::basis::Volatility;
use paste::layout::{Describes, Layout, Scope};
use paste::words::count;
use replication::base::coordinator::{OFFSETS_TOPIC, TRANSACTION_STATE_TOPIC};

use super::internal_topics::{self, SizedTopic};
use crate::Planner;
use crate::answer::{Answer, Fault, Outcome, Severity, Tone, WeakSpot};
use crate::instruction::adding_replicas;
use crate::model::cluster::Cluster;

pub(crate) struct Hazard {
    /// A clause, without a full stop.
    pub headline: String,
    pub explanation: String,
    pub remedy: String,
}

impl Hazard {
    pub fn weak_spot(self, severity: Severity) -> WeakSpot {
        WeakSpot::new(severity, self.explanation, self.remedy)
    }
}

/// The weak spots that stop something other than the partitions of the input, and so show in none of their runs.
pub(crate) fn beside_the_partitions(layout: &Layout) -> Vec<WeakSpot> {
    let hazards = offsets_hazard(layout).into_iter().chain(transaction_hazard(layout));
    let zookeeper = layout.zookeeper_servers.filter(|servers| *servers < 3).map(|servers| {
        let problem = format!(
            "ZooKeeper has {}, and none to spare. While one is down, no leader can be elected and no ISR can change.",
            count(servers, "server")
        );
        let change = "Add servers one at a time until there are three, each on a persistent disk.";
        WeakSpot::new(Severity::StopsWrites, problem, change)
    });
    let hazards = hazards.map(|hazard| hazard.weak_spot(Severity::StopsClients));
    zookeeper.into_iter().chain(hazards).chain(internal_topics::weak_spots(layout)).collect()
}

/// What an all-clear can't know about a ZooKeeper ensemble that the input names, but doesn't run.
pub(crate) fn zookeeper_doubt(layout: &Layout) -> Option<&'static str> {
    (layout.uses_zookeeper && layout.zookeeper_servers.is_none() && matches!(layout.zookeeper_addresses, 1 | 2))
        .then_some(
            "The input doesn't show how many servers ZooKeeper has. Check that there are at least three, because \
             otherwise the loss of one stops all elections.",
        )
}

fn offsets_hazard(layout: &Layout) -> Option<Hazard> {
    let topic = SizedTopic::offsets(layout)?;
    let SizedTopic { copies, minimum, .. } = topic;
    let harm = if copies == 1 { "have no coordinator" } else { "be unable to commit" };
    (!topic.has_spare_replica()).then(|| Hazard {
        headline: format!("consumer groups would {harm}"),
        explanation: format!(
            "If {OFFSETS_TOPIC} was created with offsets.topic.replication.factor={copies}, it has no replica to \
             spare. While a broker is down, the groups stored on it will {harm}."
        ),
        remedy: match layout.describes {
            Describes::Settings => topic.change(layout),
            _ => adding_replicas(
                copies,
                minimum,
                "__consumer_offsets needs more replicas than its min.insync.replicas. Once it has them, add its \
                 kafka-topics --describe output to your input.",
            ),
        },
    })
}

/// Source: TransactionStateManager.appendTransactionToLog, which writes with acks=all.
fn transaction_hazard(layout: &Layout) -> Option<Hazard> {
    let topic = SizedTopic::transactions(layout)?;
    let SizedTopic { copies, minimum, .. } = topic;
    (!topic.has_spare_replica()).then(|| Hazard {
        headline: "transactions would stall".into(),
        explanation: format!(
            "With a replication factor of {copies} and transaction.state.log.min.isr={minimum}, \
             {TRANSACTION_STATE_TOPIC} has no replica to spare. While a broker is down, the transactions stored \
             on it can't begin or commit."
        ),
        remedy: match layout.describes {
            Describes::Settings => topic.change(layout),
            _ => adding_replicas(
                copies,
                minimum,
                "Give the transaction log more replicas than its minimum ISR size, or mark it as unused \
                 (--transaction-log unused).",
            ),
        },
    })
}

impl Planner {
    pub(super) fn storage_hazard(&self) -> Option<Hazard> {
        let volatility = self.layout.volatility?;
        let comes = if volatility == Volatility::EphemeralVolume { "comes" } else { "can come" };
        Some(Hazard {
            headline: format!("a broker {comes} back with an empty disk"),
            explanation: format!(
                "{} The broker then has to copy everything again. If that happens to several brokers together, any \
                 data that only they had is lost.",
                volatility.explanation()
            ),
            remedy: volatility.remedy(self.layout.stray_logs.as_ref()),
        })
    }

    /// With acks=0 or acks=1, any change of leader can lose records, even that of a controlled shutdown.
    fn acks_hazard(&self, cluster: &Cluster, brokers: &[i32]) -> Option<Hazard> {
        let acks = self.weak_acks()?;
        let mut led = cluster.hosted_by(brokers);
        led.retain(|index| cluster.partition(*index).leader().is_some_and(|id| brokers.contains(&id)));
        (!led.is_empty()).then(|| Hazard {
            headline: format!("records sent with acks={acks} can be lost"),
            explanation: format!("The producer doesn't wait for its writes to {} to be replicated.", self.list(&led)),
            remedy: self.acks_instruction(),
        })
    }

    /// The hazards of a fault of these nodes, the gravest first.
    pub(crate) fn hazards(&self, cluster: &Cluster, nodes: &[i32], fault: Fault) -> Vec<Hazard> {
        if self.are_separate_controllers(nodes) {
            return Vec::new();
        }
        // A listing of all topics shows that no client has needed these topics yet.
        let [offsets, transactions] = match self.layout.scope {
            Scope::AllTopics => [None, None],
            _ => [offsets_hazard(&self.layout), transaction_hazard(&self.layout)],
        };
        let storage = if fault == Fault::Gone { None } else { self.storage_hazard() };
        [storage, offsets, transactions, self.acks_hazard(cluster, nodes)].into_iter().flatten().collect()
    }

    /// Adds the hazards to an answer. The first of them replaces a good verdict.
    pub(super) fn add_hazards(&self, answer: &mut Answer, cluster: &Cluster, nodes: &[i32], fault: Fault) {
        for Hazard { headline, explanation, remedy } in self.hazards(cluster, nodes, fault) {
            if answer.outcome == Outcome::Ok {
                let (verdict, reason) = match fault {
                    Fault::Stop => (format!("Not safely: {headline}."), explanation),
                    _ => (
                        format!("{}{}.", headline[..1].to_uppercase(), &headline[1..]),
                        match self.layout.describes {
                            Describes::State => format!("{explanation} {}", answer.reason),
                            _ => explanation,
                        },
                    ),
                };
                answer.conclude(Tone::Warning, verdict, reason);
            } else {
                answer.add_sentence(explanation);
            }
            if fault == Fault::Stop {
                answer.lookup(remedy, None);
            }
        }
    }
}
