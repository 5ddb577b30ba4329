//! Tests the story commands that exist to rebuild a real cluster: `given`, `restore`, `hold-replica`, `add-broker`, and
//! arbitrary broker ids. `highwater import` generates them; here they are written directly. `run` fails unless all of a
//! story's `expect` lines hold.

use kafka_tools::TOOLS;
use scenario::story::Story;

use crate::run;

/// Real clusters have arbitrary ids, here 0 and 44256. The added broker gets the next one, 44257.
#[test]
fn a_broker_that_is_added_takes_replicas() {
    run(
        "cluster ids=0,44256\ntopic t assignment=0,44256\nbegin\nproduce t value=x\nadd-broker rack=eu-West.1\nsettle\n\
         reassign t-0 replicas=44257,0\nsettle\nexpect b44257.t-0 leo=1\nexpect t-0 isr=0,44257",
    );
}

/// `hold-replica` keeps broker 2 from fetching t-0 only. replica.lag.time.max.ms is 30 s, and Partition.maybeShrinkIsr
/// checks it every 15 s, so the ISR shrinks after 30 to 45 s.
#[test]
fn a_broker_leaves_only_the_isr_of_the_partition_that_it_does_not_fetch() {
    run("cluster brokers=2\ntopic t assignment=1,2/1,2\nbegin\nhold-replica b2 t-0\n\
         produce t partition=0 value=x acks=1\nproduce t partition=1 value=x acks=1\n\
         run until t-0 isr=1\nexpect time at=29s..46s\nexpect t-1 isr=1,2 hw=1\n\
         release-replica b2\nsettle\nexpect t-0 isr=1,2");
}

#[test]
fn a_topic_name_may_be_as_long_as_in_kafka() {
    run(&format!("cluster brokers=3\ntopic {} replication-factor=3", "x".repeat(249)));
}

/// `given` lines describe the state of topics and partitions, and `restore` then puts the cluster into that state.
#[test]
fn each_mistake_gets_an_error_that_says_what_is_expected() {
    // Wrong story lines, each with its error.
    let mistakes = [
        ("given partition t-0 replicas=1 isr=2", "expected replicas of this partition"),
        ("given partition t-0 replicas=1,2 isr=1 leader=2", "expected a member of the ISR, or none"),
        ("given partition t-0 replicas=1,2 elr=2", "expected replicas outside the ISR"),
        ("given partition t-0 replicas=1\ngiven partition t-0 replicas=2", "this partition already has a given line"),
        ("given partition t-0 replicas=1\nbegin", "expected restore after the given lines"),
        ("given topic t\nrestore", "a given topic needs at least one given partition"),
        ("topic t\nrestore", "it can be used only once, before begin and before any topic is created"),
        ("topic t assignment=1,2\nhold-replica b1 t-0", "b1 is not a follower of t-0"),
        ("add-broker 2", "another node has this id"),
        (&format!("topic {}", "x".repeat(250)), "a name has at most 249 characters"),
        (
            "Topic: t\tPartition: 0",
            "this is output of kafka-topics: paste it into Your cluster, or use highwater import",
        ),
    ];
    for (lines, expected) in mistakes {
        let outcome =
            Story::parse(&format!("cluster brokers=2\n{lines}"), TOOLS).and_then(|story| scenario::runner::run(&story));
        assert_eq!(outcome.err().map(|error| error.expected.clone()).as_deref(), Some(expected));
    }
}

#[test]
fn the_story_in_the_manual_runs() {
    let manual = include_str!("../../../../../docs/your-cluster.md");
    run(manual.split("```").find_map(|block| block.strip_prefix("highwater")).unwrap());
}
