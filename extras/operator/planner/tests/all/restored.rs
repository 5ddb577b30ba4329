//! Tests `planner::import`, which turns pasted output of Kafka's tools into a story. The story must run, and its
//! command `describe` must then print what was pasted.

use paste::choices::{CaughtUp, Choices};
use planner::Planner;
use planner::answer::Fault;

use crate::{FORMS, form, planner, run, what_if};

/// The numbered sample pastes of the `paste` crate.
fn sample_pastes() -> impl Iterator<Item = String> {
    let names = std::fs::read_dir(FORMS).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    names.filter(|name| name.starts_with(char::is_numeric)).map(|name| form(&name))
}

/// What `describe` prints a minute after the story. A broker is added to respond, in case all are down.
fn described(story: &str) -> String {
    run(&format!("{story}add-broker\nrun 1min\ndescribe\n")).executed.pop().unwrap().printed.unwrap()
}

#[test]
fn describe_prints_the_pasted_state_a_minute_later() {
    let sorted = |ids: &Option<Vec<i32>>| ids.clone().map(std::collections::BTreeSet::from_iter);
    for text in sample_pastes() {
        let printed = paste::read(&described(&planner::import(&text).unwrap())).unwrap();
        for (topic, pasted) in paste::read(&text).unwrap().topics {
            assert!(printed.topics[&topic].rows.keys().eq(pasted.rows.keys()), "{text}");
            for (pasted, printed) in pasted.rows.values().zip(printed.topics[&topic].rows.values()) {
                assert!(pasted.leader.is_none() || pasted.leader == printed.leader, "{text}");
                assert!(pasted.replicas.is_none() || pasted.replicas == printed.replicas, "{text}");
                assert!(pasted.isr.is_none() || sorted(&pasted.isr) == sorted(&printed.isr), "{text}");
                assert!(pasted.elr.is_none() || pasted.elr == printed.elr, "{text}");
            }
        }
    }
}

#[test]
fn every_answer_can_be_played_and_the_story_reads_as_the_same_cluster() {
    for text in sample_pastes() {
        let pasted = planner(&text);
        for question in pasted.questions() {
            let answer = pasted.answer(&question).unwrap();
            run(&(answer.setup + &answer.play));
        }
        let story = planner::import(&text).unwrap();
        let commands = |story: &str| story[story.find("\ncluster").unwrap()..].to_string();
        assert_eq!(commands(&planner::import(&story).unwrap()), commands(&story));
    }
}

#[test]
fn one_replica_of_a_live_broker_stays_behind_until_it_is_said_to_have_caught_up() {
    let text = "Topic: t PartitionCount: 2 Configs: min.insync.replicas=2\n\
        Topic: t Partition: 0 Leader: 1 Replicas: 1,2,44256 Isr: 1,2,44256\n\
        Topic: t Partition: 1 Leader: 1 Replicas: 1,2,44256 Isr: 1,2";
    let story = planner::import(text).unwrap();
    let more_records = "produce t partition=0 value=x\nproduce t partition=1 value=x\nroll b44256\nsettle\n\
        expect b44256.t-0 leo=4\nexpect b44256.t-1 leo=2\nexpect t-1 hw=4\n";
    assert!(
        described(&format!("{story}{more_records}"))
            .contains("Partition: 1\tLeader: 1\tReplicas: 1,2,44256\tIsr: 1,2\t")
    );
    assert_eq!(what_if(&planner(text), 2, Fault::Stop).verdict, "Not yet.");

    let choices =
        Choices { caught_up: vec![CaughtUp { broker: 44256, partition: Some("t-1".into()) }], ..Choices::default() };
    let healed = Planner::new(text, &choices).unwrap();
    assert_eq!(what_if(&healed, 2, Fault::Stop).verdict, format!("Yes, {}", crate::IF_AS_USUAL));
    run(&format!("{}expect t-1 isr=1,2,44256", crate::setup(&healed)));
}

#[test]
fn a_partition_takes_records_although_lower_numbers_are_missing() {
    let story = planner::import(&form("17-strimzi-roller.txt")).unwrap();
    run(&format!("{story}produce queue.a partition=19 value=x\nsettle\nexpect queue.a-19 hw=4"));
}

#[test]
fn a_cluster_at_the_limits_of_a_story_is_not_cut() {
    let row =
        |n: usize| format!("Topic: {:x>249} Partition: {} Replicas: {},{}\n", n % 300, n / 300, n % 64, (n + 1) % 64);
    let story = planner::import(&String::from_iter((0..2_000).map(row))).unwrap();
    assert_eq!(run(&story).history.world().cluster.partitions().len(), 2_000);
}

#[test]
fn lines_that_were_not_understood_and_host_names_stay_out_of_stories() {
    let text = "num.partitions=2\nssl.key.password=hunter2\npassword \"hunter2\";\nhunter2.example.com:9092\n\
        listeners=PLAINTEXT://hunter2:9092\n$ kafka-topics.sh --bootstrap-server hunter2:9092 --describe";
    let pasted = planner(text);
    assert!(pasted.overview().unwrap().notes.last().unwrap().text.contains("line 3"));
    let answers = pasted.questions().into_iter().map(|question| pasted.answer(&question).unwrap());
    for story in answers.map(|answer| answer.setup + &answer.play).chain([planner::import(text).unwrap()]) {
        assert!(!story.contains("hunter2"), "{story}");
    }
}
