//! Tests the planner's answer to why a consumer group's lag does not fall, given pasted output of Kafka's tools.

use planner::answer::{Answer, Question};

use crate::{planner, run};

const TITLES: &str = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID";

/// The output of kafka-consumer-groups for t-0. `numbers` are its committed offset, log end offset and lag.
fn described(numbers: &str) -> String {
    format!("{TITLES}\nfoo t 0 {numbers} app-1 /10.0.0.1 app\n")
}

fn answer(text: &str) -> Answer {
    planner(text).answer(&Question::Lag { group: "foo".into() }).unwrap()
}

#[test]
fn each_pattern_of_offsets_has_its_cause() {
    let behind = described("144 200 56");
    let hanging_transaction = |start| format!("{behind}Topic Partition ProducerId StartOffset\nt 0 7 {start}");
    // "foo".hashCode() is 101574, so the group is stored in partition 24 of 50.
    let short_isr_in_offsets_topic = |n| {
        format!(
            "{behind}min.insync.replicas=2\nTopic: __consumer_offsets Partition: {n} Leader: 1 Replicas: 1,2 Isr: 1"
        )
    };
    // The numbers are committed offset, log end offset and lag. Two outputs in one text show a trend.
    for (text, verdict) in [
        (described("9 9 0"), "There is no lag."),
        (described("8 9 1"), "A lag of 1 may not be a record."),
        (described("- 9 -"), "No offset has been committed."),
        (described("8 - -"), "The leader is unavailable."),
        (described("12 9 -3"), "The committed offset is past the end of the log."),
        (behind.clone(), "One snapshot isn't enough to tell."),
        (behind.clone() + &described("144 260 116"), "The committed offset isn't advancing."),
        (behind.clone() + &described("150 260 110"), "The consumers can't keep up."),
        (behind.clone() + &described("250 260 10"), "It is going down."),
        ("foo t 0 5 9 4 - - -".into(), "No member is consuming it."),
        ("Warning: Consumer group 'foo' is rebalancing.".into(), "The group is rebalancing."),
        (hanging_transaction(144), "A hanging transaction is blocking it."),
        (hanging_transaction(100), "One snapshot isn't enough to tell."),
        (short_isr_in_offsets_topic(24), "The group's commits are failing."),
        (short_isr_in_offsets_topic(23), "One snapshot isn't enough to tell."),
    ] {
        assert_eq!(answer(&text).verdict, verdict, "{text}");
    }
}

#[test]
fn the_played_story_shows_the_lag_that_the_answer_describes() {
    let one_broker = "Topic: t Partition: 0 Leader: 5 Replicas: 5 Isr: 5\n";
    for (text, expected) in [
        (described("8 9 1"), "lag=1"),
        (described("8 9 1") + one_broker, "lag=1"),
        (described("- 9 -"), "saved=-1"),
        (described("5 9 4"), "lag=2"),
        ("foo t 0 5 9 4 - - -".into(), "lag=2 owner=none"),
    ] {
        // An expectation is put before each of two captions (its `say` lines).
        let play = answer(&text).play;
        assert!(play.contains("say answer"), "{text}");
        let checked = play.replace("say answer", &format!("expect foo.t-0 {expected}\nsay answer"));
        run(&(crate::setup(&planner(&text)) + &checked.replace("say ended", "expect foo.t-0 lag=0\nsay ended")));
    }
}

#[test]
fn a_groups_name_is_one_word_of_a_command() {
    let answer = planner("it's$HOME t 0 5 9 4 - - -").answer(&Question::Lag { group: "it's$HOME".into() }).unwrap();
    assert!(answer.to_string().contains(r"--group 'it'\''s$HOME' --describe"));
}
