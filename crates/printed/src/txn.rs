//! `kafka-transactions`: the read-only subcommands. Those that change something are in `abort.rs`.
//!
//! Differs: times are model milliseconds, and rows are sorted where Kafka's come in hash order.
//!
//! Source: TransactionsCommand, ToolsUtils.prettyPrintTable; KIP-664.

mod abort;

use replication::base::error_code::ErrorCode;
use replication::base::id::{BrokerId, TopicPartition};
use replication::base::map::Map;
use replication::base::sort::{sort, sort_by_key};
use replication::client::admin::API_TIMEOUT;
use replication::log::producer_state::ProducerStateEntry;
use replication::log::txn_metadata::TxnMetadata;
use simulation::cluster::Cluster;
use simulation::names::Label;
use simulation::txn::{self, TxnDescription};

pub use self::abort::{abort_command, abort_request, answered, terminate_command, terminate_request};
use crate::table::{pretty_table, row};
use crate::topics::listed_brokers;
use crate::waiting::{self, no_node, responds, wait};
use crate::{PartitionName, Text, hash_order};

const TOOL: &str = "kafka-transactions.sh";
const MINUTE_MS: i64 = 60_000;
const DEFAULT_HANGING_MINUTES: i64 = 15;

#[derive(Clone, PartialEq, Debug)]
pub enum Query {
    List { longer_than_ms: Option<i64> },
    Describe(String),
    DescribeProducers { partition: PartitionName, broker: Option<BrokerId> },
    FindHanging(HangingSearch),
}

#[derive(Clone, PartialEq, Debug)]
pub struct HangingSearch {
    pub topic: Option<String>,
    pub partition: Option<i32>,
    pub broker: Option<BrokerId>,
    /// `--max-transaction-timeout`: how long a transaction must have been idle to count as hanging.
    pub minutes: Option<i64>,
}

impl Query {
    pub fn command(&self) -> String {
        fn option(name: &str, value: Option<impl std::fmt::Display>) -> String {
            value.map_or_else(String::new, |value| format!(" --{name} {value}"))
        }
        let on = |broker: &Option<BrokerId>| option("broker-id", broker.map(|id| id.0));
        match self {
            Query::List { longer_than_ms } => format!("{TOOL} list{}", option("duration-filter", *longer_than_ms)),
            Query::Describe(id) => format!("{TOOL} describe --transactional-id {id}"),
            Query::DescribeProducers { partition: PartitionName { topic, partition }, broker } => {
                format!("{TOOL} describe-producers --topic {topic} --partition {partition}{}", on(broker))
            }
            Query::FindHanging(search) => format!(
                "{TOOL} find-hanging{}{}{}{}",
                option("topic", search.topic.as_ref()),
                option("partition", search.partition),
                on(&search.broker),
                option("max-transaction-timeout", search.minutes)
            ),
        }
    }

    pub fn output(&self, cluster: &mut Cluster) -> Text {
        match self {
            Query::List { longer_than_ms } => list(cluster, *longer_than_ms),
            Query::Describe(id) => describe(cluster, id),
            Query::DescribeProducers { partition, broker } => describe_producers(cluster, partition, *broker),
            Query::FindHanging(search) => find_hanging(cluster, search),
        }
    }
}

fn failure(what: &str, cause: &str) -> String {
    format!("Failed to {what}: {cause}. Enable debug logging for additional detail.\n")
}

/// Whether the tool can ask the coordinator of this id. Its own FindCoordinator would create `__transaction_state`.
pub fn reaches_coordinator(cluster: &Cluster, id: &str) -> bool {
    match txn::state_partition(cluster, id) {
        Some(_) => txn::coordinator(cluster, id).is_some_and(|broker| responds(cluster, broker)),
        None => waiting::any_broker(cluster).is_some(),
    }
}

/// Waits until the partitions' producers can be described by `broker`, or else by their leaders.
fn await_replicas(cluster: &mut Cluster, partitions: &[TopicPartition], broker: Option<BrokerId>) {
    wait(cluster, API_TIMEOUT, &mut |cluster| match broker {
        Some(broker) => responds(cluster, broker),
        None => partitions.iter().all(|id| waiting::leader(cluster, *id).is_some()),
    });
}

fn or_none(number: Option<i64>) -> String {
    number.map_or_else(|| "None".into(), |number| number.to_string())
}

fn list(cluster: &mut Cluster, longer_than_ms: Option<i64>) -> Text {
    let failed = |cause: String| failure("list transactions", &cause);
    waiting::connect(cluster, API_TIMEOUT, "listTransactions(api=METADATA)").map_err(failed)?;
    waiting::ask_each(cluster, API_TIMEOUT, listed_brokers(cluster))
        .map_err(|_| failed(no_node("listTransactions(api=LIST_TRANSACTIONS)")))?;
    // An id without a transaction passes any duration filter: in Kafka its start time is -1, which is long ago.
    let is_listed = |known: &TxnDescription<'_>| {
        let age = known.metadata.started.map(|started| cluster.now.as_millis() - started.as_millis());
        age.zip(longer_than_ms).is_none_or(|(age, min)| age > min)
    };
    // Rows are sorted by coordinator and by partition of its log; within a partition, in the order of a hash map.
    // Source: TransactionStateManager.listTransactionStates; observed on 4.3.1.
    let all = txn::list(cluster);
    let mut ids = hash_order::string_set(all.iter().map(|known| &**known.transactional_id).collect());
    let find = |id: &str| all.iter().find(|known| &**known.transactional_id == id);
    sort_by_key(&mut ids, |id| find(id).map(|known| (known.coordinator, known.state_partition.partition)));
    let rows = ids.into_iter().filter_map(find).filter(|known| is_listed(known)).map(|known| {
        row(&[&known.transactional_id, &known.coordinator.0, &known.metadata.producer.id, &known.metadata.state.name()])
    });
    Ok(pretty_table("TransactionalId Coordinator ProducerId TransactionState", rows.collect()))
}

fn describe(cluster: &mut Cluster, id: &str) -> Text {
    let failed = |cause: String| failure(&format!("describe transaction state of transactional-id `{id}`"), &cause);
    if !wait(cluster, API_TIMEOUT, &mut |cluster| reaches_coordinator(cluster, id)) {
        return Err(failed(no_node("describeTransactions(api=FIND_COORDINATOR)")));
    }
    let TxnDescription { coordinator, metadata, .. } = txn::describe(cluster, id).ok_or_else(|| {
        failed(format!(
            "DescribeTransactions request for transactionalId `{id}` failed because the ID could not be found"
        ))
    })?;
    let started = metadata.started.map(|started| started.as_millis());
    let row = row(&[
        &coordinator.0,
        &id,
        &metadata.producer.id,
        &metadata.producer.epoch,
        &metadata.state.name(),
        &metadata.timeout.0,
        &or_none(started),
        &or_none(started.map(|started| cluster.now.as_millis() - started)),
        &partition_names(cluster, metadata).join(","),
    ]);
    let headers = "CoordinatorId TransactionalId ProducerId ProducerEpoch TransactionState TransactionTimeoutMs \
                   CurrentTransactionStartTimeMs TransactionDurationMs TopicPartitions";
    Ok(pretty_table(headers, vec![row]))
}

/// The partitions of a transaction, sorted by name.
pub fn partition_names(cluster: &Cluster, metadata: &TxnMetadata) -> Vec<String> {
    let mut names: Vec<_> = metadata.partitions.iter().map(|partition| partition.label(cluster)).collect();
    sort(&mut names);
    names
}

/// A partition's producers by producer id, as DescribeProducers gets them from `broker`, or else from the leader.
/// `partition` is `None` if it does not exist. The error is the message of the Admin client's exception.
fn producers(
    cluster: &Cluster,
    partition: Option<TopicPartition>,
    broker: Option<BrokerId>,
) -> Result<&Map<i64, ProducerStateEntry>, String> {
    let asked = broker.or_else(|| Some(cluster.acting_leader(partition?)?.0));
    let (partition, asked) = partition.zip(asked).ok_or_else(|| no_node("describeProducers(api=METADATA)"))?;
    if !responds(cluster, asked) {
        return Err(no_node("describeProducers(api=DESCRIBE_PRODUCERS)"));
    }
    let log = cluster.log(asked, partition).ok_or_else(|| {
        format!(
            "Failed to describe active producers for partition {} on brokerId {}",
            partition.label(cluster),
            asked.0
        )
    })?;
    Ok(log.producers.producers())
}

fn describe_producers(cluster: &mut Cluster, name: &PartitionName, broker: Option<BrokerId>) -> Text {
    let partition = cluster.partition_named(&name.topic, name.partition);
    await_replicas(cluster, partition.as_slice(), broker);
    let producers = producers(cluster, partition, broker).map_err(|cause| {
        let on = broker.map_or_else(|| "leader".into(), |broker| format!("broker {}", broker.0));
        failure(&format!("describe producers for partition {name} on {on}"), &cause)
    })?;
    let rows = producers.iter().map(|(id, entry)| {
        let start = or_none(entry.current_txn_first_offset.map(|first| first.0));
        row(&[
            &id,
            &entry.producer_epoch,
            &entry.coordinator_epoch,
            &entry.last_sequence(),
            &entry.last_timestamp,
            &start,
        ])
    });
    let headers =
        "ProducerId ProducerEpoch LatestCoordinatorEpoch LastSequence LastTimestamp CurrentTransactionStartOffset";
    Ok(pretty_table(headers, rows.collect()))
}

fn searched_partitions(cluster: &Cluster, search: &HangingSearch) -> Result<Vec<TopicPartition>, String> {
    let topic = match (&search.topic, search.broker, search.partition) {
        (None, None, _) => {
            return Err(
                "The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search\n"
                    .into(),
            );
        }
        (None, _, Some(_)) => return Err("The --partition argument requires --topic to be provided\n".into()),
        (None, ..) => None,
        (Some(topic), _, index) => match cluster.partition_named(topic, index.unwrap_or(0)) {
            None => return Err(failure("describe 1 topics", ErrorCode::UnknownTopicOrPartition.message())),
            Some(only) if index.is_some() => return Ok(vec![only]),
            Some(first) => Some(first.topic),
        },
    };
    let hosts = |broker, id| cluster.registration(id).is_some_and(|record| record.replicas.contains(&broker));
    Ok(cluster
        .partitions()
        .into_iter()
        .filter(|id| {
            topic.is_none_or(|topic| topic == id.topic) && search.broker.is_none_or(|broker| hosts(broker, *id))
        })
        .collect())
}

/// Lists the open transactions that have been idle for too long, and for which no coordinator will write a marker.
fn find_hanging(cluster: &mut Cluster, search: &HangingSearch) -> Text {
    let partitions = searched_partitions(cluster, search)?;
    await_replicas(cluster, &partitions, search.broker);
    let failed = |cause: String| {
        // Kafka prints the broker as a Java `Optional`.
        let on = search.broker.map_or_else(|| "Optional.empty".into(), |broker| format!("Optional[{}]", broker.0));
        failure(&format!("describe producers for {} partitions on broker {on}", partitions.len()), &cause)
    };
    let mut rows = Vec::new();
    for &partition in &partitions {
        for (id, entry) in producers(cluster, Some(partition), search.broker).map_err(failed)? {
            let idle = cluster.now.as_millis() - entry.last_timestamp;
            if let Some(start) = entry.current_txn_first_offset
                && idle > search.minutes.unwrap_or(DEFAULT_HANGING_MINUTES) * MINUTE_MS
                && txn::owing_marker(cluster, *id, partition).is_none()
            {
                let topic = partition.topic.label(cluster);
                rows.push(row(&[
                    &topic,
                    &partition.partition,
                    &id,
                    &entry.producer_epoch,
                    &entry.coordinator_epoch,
                    &start.0,
                    &entry.last_timestamp,
                    &(idle / MINUTE_MS),
                ]));
            }
        }
    }
    Ok(pretty_table(
        "Topic Partition ProducerId ProducerEpoch CoordinatorEpoch StartOffset LastTimestamp Duration(min)",
        rows,
    ))
}
