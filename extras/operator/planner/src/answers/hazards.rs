//! Harm that the settings add to the stop of a broker, and that the pasted partitions do not show: a disk that does not
//! come back, an internal topic that is not listed, and records that only a leader has.

use paste::basis::{Fact, Origin, SAFE_COPIES, Volatility, copies_and_minimum};
use paste::facts::TRANSACTION_SETTINGS;
use paste::layout::{Describes, Layout, Scope};
use paste::notation::Definition;
use paste::words::count;
use replication::base::coordinator::{OFFSETS_TOPIC, TRANSACTION_STATE_TOPIC};

use crate::Planner;
use crate::answer::{Answer, Fault, Outcome, Severity, Tone, WeakSpot};
use crate::instruction::for_brokers;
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
    zookeeper.into_iter().chain(hazards.map(|hazard| hazard.weak_spot(Severity::StopsClients))).collect()
}

/// For a file of the brokers: how to give an internal topic the replicas that its minimum needs.
fn more_replicas(layout: &Layout, setting: &str, given: usize, min_isr: usize) -> String {
    let copies = SAFE_COPIES.max(min_isr + 1).to_string();
    let change = for_brokers(setting, &copies, &layout.notations.for_brokers(setting, &given.to_string(), &copies));
    format!("{change} That needs at least {copies} brokers, and a reassignment if the topic exists already.")
}

/// What an all-clear can't know about a ZooKeeper ensemble that the input names, but doesn't run.
pub(crate) fn zookeeper_doubt(layout: &Layout) -> Option<&'static str> {
    (layout.uses_zookeeper && layout.zookeeper_servers.is_none() && matches!(layout.zookeeper_addresses, 1 | 2))
        .then_some(
            "zookeeper.connect lists fewer than three addresses. Check that the ensemble has at least three servers, \
             because otherwise the loss of one stops all elections.",
        )
}

/// `None` also if the topic is listed, because the model then has its partitions.
fn offsets_hazard(layout: &Layout) -> Option<Hazard> {
    let is_given =
        !layout.is_default(Fact::OffsetsCopies) && layout.origin(Fact::OffsetsCopies) != Some(Origin::Unknown);
    let default_min_isr = layout.defaults.iter().find(|default| default.fact == Fact::MinIsr);
    // Without a topic of its own, a file's minimum is the default, whatever its key.
    let of_example = layout.topics.iter().find(|topic| topic.definition == Definition::BrokerDefaults);
    let of_example =
        of_example.filter(|_| layout.origin(Fact::MinIsr) != Some(Origin::Unknown)).map(|topic| topic.min_isr);
    let min_isr = default_min_isr.and_then(|default| default.value.parse().ok()).or(of_example).unwrap_or(1);
    let copies: usize =
        layout.value(Fact::OffsetsCopies).parse().ok().filter(|_| is_given && !is_listed(layout, OFFSETS_TOPIC))?;
    let harm = if copies == 1 { "have no coordinator" } else { "be unable to commit" };
    (copies <= min_isr).then(|| Hazard {
        headline: format!("consumer groups would {harm}"),
        explanation: format!(
            "If {OFFSETS_TOPIC} was created with offsets.topic.replication.factor={copies}, it has no replica to \
             spare. While a broker is down, the groups stored on it will {harm}."
        ),
        remedy: match (layout.describes, Fact::OffsetsCopies.setting()) {
            (Describes::Settings, Some(setting)) => more_replicas(layout, setting, copies, min_isr),
            _ => "__consumer_offsets needs more replicas than its min.insync.replicas. Once it has them, add its \
                  kafka-topics --describe output to your input."
                .into(),
        },
    })
}

/// Source: TransactionStateManager.appendTransactionToLog, which writes with acks=all.
fn transaction_hazard(layout: &Layout) -> Option<Hazard> {
    let (copies, minimum) = copies_and_minimum(layout.value(Fact::TransactionLog))?;
    (copies <= minimum && !is_listed(layout, TRANSACTION_STATE_TOPIC)).then(|| Hazard {
        headline: "transactions would stall".into(),
        explanation: format!(
            "With a replication factor of {copies} and transaction.state.log.min.isr={minimum}, \
             {TRANSACTION_STATE_TOPIC} has no replica to spare. While a broker is down, the transactions stored \
             on it can't begin or commit."
        ),
        remedy: match layout.describes {
            Describes::Settings => format!(
                "{} If no client uses transactions, mark the log as unused instead (--transaction-log unused).",
                more_replicas(layout, TRANSACTION_SETTINGS[0], copies.into(), minimum.into())
            ),
            _ => "Give the transaction log more replicas than its minimum ISR size, or mark it as unused \
                  (--transaction-log unused)."
                .into(),
        },
    })
}

fn is_listed(layout: &Layout, topic: &str) -> bool {
    layout.has_topic(topic) || layout.ignored_topics.iter().any(|name| name == topic)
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
        let [offsets, transactions] = [offsets_hazard(&self.layout), transaction_hazard(&self.layout)]
            .map(|hazard| hazard.filter(|_| self.layout.scope != Scope::AllTopics));
        let storage = self.storage_hazard().filter(|_| fault != Fault::Gone);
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
