//! Reading the output of `kafka-consumer-groups`. The tables are those of ConsumerGroupCommand; the values are
//! invented.

use paste::group::{Offsets, Owner};

use crate::{DISTORTIONS, layout, notes};

const DESCRIBED: &str = "
GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID                                             HOST            CLIENT-ID
billing         orders.placed   0          1894912089      1894912190      101             consumer-billing-1-35fccd5d-0000-49d8-9be8-21d50f2a4258 /10.0.0.7       consumer-billing-1
billing         orders.placed   12         -               40              -               consumer-billing-1-35fccd5d-0000-49d8-9be8-21d50f2a4258 /10.0.0.7       consumer-billing-1
billing         refunds         0          17              12              -5              -                                                       -               -
";

#[test]
fn offsets_and_owners_are_read_and_the_topics_made_up() {
    let read = layout(DESCRIBED);
    let group = &read.groups["billing"];
    assert_eq!(
        Vec::from_iter(group.partitions.values().map(|progress| progress.now.lag())),
        [Some(101), None, Some(-5)]
    );
    assert_eq!(group.partitions[&("refunds".into(), 0)].owner, Owner::Nobody);
    // The highest partition numbers imply 13 + 1 partitions, and made-up topics have three replicas.
    assert_eq!(read.summary(), "3 brokers, 2 topics, 14 partitions, 1 group");
    assert!(notes(&read).contains("Group billing: 3 partitions, read by 1 member, total lag 101."));
    assert!(!notes(&read).contains("Not understood"));
}

#[test]
fn a_table_reads_the_same_when_distorted_or_wrapped() {
    let wrapped = (50..=180).map(|width| {
        let pieces = DESCRIBED.lines().flat_map(|line| line.as_bytes().chunks(width));
        Vec::from_iter(pieces.map(String::from_utf8_lossy)).join("\n")
    });
    let separated = [" ", "\t", " | ", ","].map(|sign| {
        String::from_iter(DESCRIBED.lines().map(|line| Vec::from_iter(line.split_whitespace()).join(sign) + "\n"))
    });
    let without_titles = DESCRIBED[DESCRIBED.find("billing").unwrap()..].to_string();
    let distorted = DISTORTIONS.map(|distort| distort(DESCRIBED));
    for text in wrapped.chain(separated).chain(distorted).chain([without_titles, DESCRIBED.to_lowercase()]) {
        assert_eq!(paste::read(&text), paste::read(DESCRIBED), "{text}");
    }
}

#[test]
fn older_verbose_and_shortened_tables() {
    for text in [
        "GROUP, TOPIC, PARTITION, CURRENT OFFSET, LOG END OFFSET, LAG, OWNER\ng, t, 2, 1500, 1509, 9, none",
        "kafka-consumer-groups --describe --group g\nTOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG\nt 2 1,500 1,509 9 <- here",
        "Consumer group 'g' has no active members.\n\nTOPIC PARTITION CURRENT-OFFSET LAG\nt 2 1500 9",
        "GROUP TOPIC PARTITION LEADER-EPOCH CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\ng t 2 7 1500 1509 9 a…",
    ] {
        let now = layout(text).groups["g"].partitions[&("t".into(), 2)].now;
        assert_eq!(now, Offsets { committed: Some(1500), end: Some(1509) }, "{text}");
    }
    assert!(layout("my app t 2 5 9 4 - - -").groups.contains_key("my app"));
}

#[test]
fn states_and_hanging_transactions() {
    let read = layout(
        "GROUP  COORDINATOR (ID)  ASSIGNMENT-STRATEGY  STATE  #MEMBERS\ng  kafka:9092  (1)  -  PreparingRebalance  2\n\
         Topic\tPartition\tProducerId\tProducerEpoch\tCoordinatorEpoch\tStartOffset\tLastTimestamp\tDuration(min)\n\
         t\t7\t1000\t0\t-1\t144\t1600383743000\t30",
    );
    assert!(read.groups["g"].is_rebalancing);
    assert_eq!(read.hanging[&("t".into(), 7)], 144);
}

#[test]
fn more_partitions_than_a_cluster_may_have_are_all_read() {
    let rows = String::from_iter((0..20_000).map(|n| format!("g t{} {} 5 6 1 - - -\n", n / 20, n % 20)));
    assert_eq!(layout(&rows).groups["g"].lag(), 20_000);
}
