//! Tools that `recorded.rs` cannot compare with a transcript of the real ones: the cluster is in a state that no
//! transcript has, or ids and times differ from run to run.

use crate::terminal::{STORY, Terminal, assert_contains, ok};

const RACKS: &str =
    "cluster brokers=3 racks=east,west,east\ntopic orders assignment=1,2/3,1\ntopic one assignment=3\nbegin";

#[test]
fn a_request_times_out_while_the_controller_is_down() {
    let mut terminal = Terminal::open(STORY);
    assert_eq!(terminal.enter("crash c1; kafka-topics --list").output, "orders\npayments\n");
    assert_contains(&terminal.enter("kafka-topics --describe").notes, "--bootstrap-server b1");
    assert_contains(&terminal.enter("kafka-topics --describe --bootstrap-server b1").output, "Isr: 1,2,3");
    let created = terminal.enter("kafka-topics --create --topic t");
    assert!(created.failed);
    assert_contains(&created.output, "timed out");
}

/// Source: BrokerApiVersionsCommand, Node.toString.
#[test]
fn api_versions_lists_the_brokers_that_are_not_fenced() {
    let mut terminal = Terminal::open(RACKS);
    let printed =
        terminal.enter("stop b3; sleep 5; kafka-broker-api-versions.sh --bootstrap-server localhost:9092 | grep 'id:'");
    assert_eq!(
        printed.output,
        "b1:9092 (id: 1 rack: east isFenced: false) -> (\nb2:9092 (id: 2 rack: west isFenced: false) -> (\n"
    );
}

/// Source: ClusterTool.listEndpoints.
#[test]
fn list_endpoints_has_fenced_brokers_only_on_request() {
    let mut terminal = Terminal::open(RACKS);
    let unfenced = "ID         HOST PORT       RACK STATE      ENDPOINT_TYPE  \n\
                    1          b1 9092       east unfenced   broker         \n\
                    2          b2 9092       west unfenced   broker         \n";
    assert_eq!(
        terminal.enter("stop b3; sleep 5; kafka-cluster.sh list-endpoints --bootstrap-server localhost:9092"),
        ok(unfenced)
    );
    let all = terminal.enter("kafka-cluster.sh list-endpoints --include-fenced-brokers").output;
    assert_eq!(all, unfenced.to_string() + "3          b3 9092       east fenced     broker         \n");
}

/// Observed on 3.6.2 and 3.9.1.
#[test]
fn older_brokers_cannot_list_the_fenced_ones() {
    for (kafka, version) in [("3.6", 0), ("3.9", 1)] {
        let mut terminal = Terminal::open(&format!("cluster brokers=1 kafka={kafka}\nbegin"));
        let rejection = format!("Attempted to write a non-default includeFencedBrokers at version {version}\n");
        assert_eq!(terminal.enter("kafka-cluster.sh list-endpoints --include-fenced-brokers"), ok(&rejection));
    }
}

#[test]
fn a_flag_that_fails_on_kafka_3_6_is_not_called_ignored() {
    let mut terminal = Terminal::open("cluster brokers=1 kafka=3.6\nbegin");
    let printed = terminal.enter("kafka-cluster.sh cluster-id --bootstrap-controller c1:9093");
    assert_contains(&printed.output, "The node does not support DESCRIBE_CLUSTER");
    assert_eq!(printed.notes, "");
}

/// Observed on 3.6.2. The message has the broker's address.
#[test]
fn kafka_3_6_cannot_list_groups_of_the_consumer_protocol() {
    let mut terminal = Terminal::open("cluster brokers=1 kafka=3.6\nbegin");
    assert_contains(
        &terminal.enter("kafka-consumer-groups.sh --list --type consumer").output,
        "UnsupportedVersionException: Error listing groups on b1:9092 (id: 1 rack: null isFenced: false): The broker only \
         supports ListGroups v4, but we need v5 or newer to request groups by type. Requested group types: [Consumer].",
    );
}

/// Source: metadata_print in kcat.c.
#[test]
fn kcat_lists_brokers_and_partitions() {
    let printed = Terminal::open(RACKS).enter("stop b3; sleep 5; kcat -b localhost:9092 -L");
    let expected = "\
Metadata for all topics (from broker 1: b1:9092/1):
 2 brokers:
  broker 1 at b1:9092 (controller)
  broker 2 at b2:9092
 2 topics:
  topic \"one\" with 1 partitions:
    partition 0, leader -1, replicas: 3, isrs: , Broker: Leader not available
  topic \"orders\" with 2 partitions:
    partition 0, leader 1, replicas: 1,2, isrs: 1,2
    partition 1, leader 1, replicas: 3,1, isrs: 1
";
    assert_eq!(printed, ok(expected));
}

/// Source: observed on 4.3.1.
#[test]
fn shifting_without_a_committed_offset_is_a_usage_error() {
    let printed = Terminal::open(STORY)
        .enter("kafka-consumer-groups --reset-offsets --group g --topic orders --shift-by 1 --execute");
    let message = "Cannot shift offset for partition orders-0 since there is no current committed offset\n";
    assert_eq!((&*printed.output, printed.failed), (message, true));
}

#[test]
fn a_voter_is_removed_by_the_ids_that_describe_prints_and_added_again() {
    let mut terminal = Terminal::open("cluster brokers=1 controllers=3 kraft.version=1\nsettle\nbegin");
    // The tool prints c3 as node 3003. Column 1 of its row is its directory id, and column 6 its status.
    let row_of_c3 = |terminal: &mut Terminal| {
        let row = terminal.enter("kafka-metadata-quorum describe --replication | grep ^3003").output;
        Vec::from_iter(row.split_whitespace().map(String::from))
    };
    assert!(terminal.enter("kafka-metadata-quorum remove-controller -i 3003 -d wrong").failed);
    let directory = row_of_c3(&mut terminal).remove(1);
    let removed = terminal.enter(&format!("kafka-metadata-quorum remove-controller -i 3003 -d {directory}; sleep 2"));
    assert_contains(&removed.output, "Removed  KRaft controller 3003");
    assert_eq!(row_of_c3(&mut terminal)[6], "Observer");
    let added = terminal.enter("kafka-metadata-quorum --command-config c3.properties add-controller");
    assert_contains(&added.output, "Added controller 3003");
    assert_eq!(row_of_c3(&mut terminal)[6], "Follower");
    let status = terminal.enter("crash c2 c3; sleep 5; kafka-metadata-quorum describe --status");
    assert!(status.failed);
    assert_contains(&status.output, "TimeoutException");
}

#[test]
fn an_open_transaction_is_aborted_or_terminated() {
    for command in ["abort --topic t --partition 0 --start-offset 0", "forceTerminateTransaction --transactionalId pay"]
    {
        let mut terminal = Terminal::open(
            "cluster brokers=3 transaction.state.log.num.partitions=1
            topic t assignment=1
            producer p transactional.id=pay
            transaction begin p
            produce t a from=p
            run until p acknowledged=1
            begin",
        );
        // The last column: the start offset of the open transaction.
        let start = |terminal: &mut Terminal| {
            let output = terminal.enter("kafka-transactions describe-producers --topic t --partition 0").output;
            output.split_whitespace().last().unwrap().to_string()
        };
        assert_eq!(
            terminal.enter("kafka-transactions describe --transactional-id pay | grep -c 'Ongoing.*t-0'"),
            ok("1\n")
        );
        assert_eq!(start(&mut terminal), "0");
        assert_eq!(terminal.enter(&format!("kafka-transactions {command}")), ok(""));
        assert_eq!(start(&mut terminal), "None");
    }
}
