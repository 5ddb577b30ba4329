//! The story commands that `highwater import` writes for a pasted cluster, as a person may write them.

use scenario::story::Story;

use crate::run;

#[test]
fn a_broker_that_is_added_takes_replicas() {
    run(
        "cluster ids=0,44256\ntopic t assignment=0,44256\nbegin\nproduce t value=x\nadd-broker rack=eu-West.1\nsettle\n\
         reassign t-0 replicas=44257,0\nsettle\nexpect b44257.t-0 leo=1\nexpect t-0 isr=0,44257",
    );
}

/// Partition.maybeShrinkIsr runs every half of replica.lag.time.max.ms, which is 30 s.
#[test]
fn a_replica_that_is_held_back_leaves_its_isr_and_no_other() {
    run("cluster brokers=2\ntopic t assignment=1,2/1,2\nbegin\nhold-replica b2 t-0\n\
         produce t partition=0 value=x acks=1\nproduce t partition=1 value=x acks=1\n\
         run until t-0 isr=1\nexpect time at=29s..46s\nexpect t-1 isr=1,2 hw=1\n\
         release-replica b2\nsettle\nexpect t-0 isr=1,2");
}

#[test]
fn a_topic_name_may_be_as_long_as_in_kafka() {
    run(&format!("cluster brokers=3\ntopic {} replication-factor=3", "x".repeat(249)));
}

#[test]
fn mistakes_say_what_is_expected() {
    let mistakes = [
        ("given partition t-0 replicas=1 isr=2", "expected replicas of this partition"),
        ("given partition t-0 replicas=1,2 isr=1 leader=2", "expected a member of the ISR, or none"),
        ("given partition t-0 replicas=1,2 elr=2", "expected replicas outside the ISR"),
        ("given partition t-0 replicas=1\ngiven partition t-0 replicas=2", "this partition has a given line already"),
        ("given partition t-0 replicas=1\nbegin", "expected restore after the given lines"),
        ("given topic t\nrestore", "a given topic needs at least one given partition"),
        ("topic t\nrestore", "it is allowed once, before begin and before any topic is created"),
        ("topic t assignment=1,2\nhold-replica b1 t-0", "b1 is not a follower of this partition"),
        ("add-broker 2", "another node has this id"),
        (&format!("topic {}", "x".repeat(250)), "a name has at most 249 characters"),
        (
            "Topic: t\tPartition: 0",
            "this is output of kafka-topics: paste it into Your cluster, or use highwater import",
        ),
    ];
    for (lines, expected) in mistakes {
        let outcome =
            Story::parse(&format!("cluster brokers=2\n{lines}")).and_then(|story| scenario::runner::run(&story));
        assert_eq!(outcome.err().map(|error| error.expected.clone()).as_deref(), Some(expected));
    }
}

#[test]
fn the_story_in_the_manual_runs() {
    let manual = include_str!("../../../../docs/your-cluster.md");
    run(manual.split("```").find_map(|block| block.strip_prefix("highwater")).unwrap());
}
