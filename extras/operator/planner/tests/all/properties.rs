//! A properties file is read as `java.util.Properties.load` reads it. The expected values follow from that method's
//! specification, and from `ConfigDef.parseType`, which only trims a value before it parses it.

use planner::answer::Outcome::{self, Harmful, Unknown};

use crate::misread::input;
use crate::pastes::plan;
use crate::unseen::{edited, verdict};

const CLEAR: Outcome = Outcome::Ok;
const PRODUCER: &str = "bootstrap.servers=north:9092\nlinger.ms=5\n";

/// A sound file of eight lines.
fn broker(id: u8) -> String {
    format!(
        "process.roles=broker,controller\nnode.id={id}\ncontroller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n\
         log.dirs=/srv/kafka\ndefault.replication.factor=3\nmin.insync.replicas=2\n\
         offsets.topic.replication.factor=3\ntransaction.state.log.min.isr=2\n"
    )
}

/// Also as Windows saves the text, and as a chat quotes it.
#[track_caller]
fn check(text: &str, expected: Outcome) {
    let quoted = String::from_iter(text.lines().map(|line| format!("> {line}\n")));
    for text in [text.into(), format!("\u{feff}{}", text.replace('\n', "\r\n")), quoted] {
        assert_eq!(verdict(&text), Some(expected), "{text}\n{}", plan(&text, "weak-spots").text);
    }
}

#[test]
fn a_remark_is_part_of_the_value() {
    plan(&input("a-remark"), "weak-spots").exits(3).says(&["line 6", "comment", "min.insync.replicas"]);
    check(&broker(1), CLEAR);
    for line in broker(1).lines().filter(|line| !line.starts_with("node.id")) {
        check(&edited(&broker(1), line, &format!("{line}\t# as agreed")), Unknown);
    }
    for written in ["=2#x", "=2 // x", "=2 ! x", "=2;", "=\"2\"", "=2 (one may be down)", ": 2 # x", " 2 # x"] {
        check(&edited(&broker(1), "replicas=2", &format!("replicas{written}")), Unknown);
    }
    check(&(broker(1) + "num.partitions=3 # x"), Unknown);
    for text in ["acks=all # x", "spring.kafka.producer.acks=all # x", "bootstrap.servers=a:9092\nacks = -1 # x"] {
        check(text, Unknown);
    }
    let block = String::from_iter(input("a-remark").lines().map(|line| format!("    {line}\n")));
    check(&format!("kind: ConfigMap\ndata:\n  server.properties: |\n{block}"), Unknown);
    check(&edited(&broker(1), "replicas=2", "replicas=1 # x"), Harmful);
}

#[test]
fn other_formats_keep_their_comments() {
    check(&broker(1).replace('=', ": ").replace('\n', " # x\n"), CLEAR);
    check("KAFKA_DEFAULT_REPLICATION_FACTOR=3 # x\nKAFKA_MIN_INSYNC_REPLICAS=2 # x", CLEAR);
    for code in ["p = KafkaProducer(\n  acks=-1  # x\n)", "[producer]\nacks = \"all\"\nlinger.ms = 5 # x"] {
        plan(code, "weak-spots").omits(&["comment"]);
    }
    // The sign begins a comment only at the start of a line, and may be a part of any text.
    check(&(broker(1) + "  # min.insync.replicas=1\n! log.dirs=/tmp\nssl.principal.mapping.rules=a #b"), CLEAR);
}

#[test]
fn the_last_value_of_a_key_counts() {
    plan(&input("later-lines"), "weak-spots").exits(0).says(&["line 4: line 7 sets log.dirs again"]);
    let titles = "\n#### Internal Topic Settings ####\n#### Socket Server Settings ####\n# Our overrides\n";
    for (safe, weak) in [
        ("log.dirs=/srv/kafka", "log.dirs=/tmp/kafka-logs"),
        ("default.replication.factor=3", "default.replication.factor=1"),
        ("min.insync.replicas=2", "min.insync.replicas 1"),
        ("transaction.state.log.min.isr=2", "transaction.state.log.min.isr=1"),
        ("offsets.topic.replication.factor=3", "offsets.topic.replication.factor:1"),
        ("controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093", "controller.quorum.voters 1@a:9093"),
    ] {
        check(&format!("{}{titles}{safe}", edited(&broker(1), safe, weak)), CLEAR);
        check(&format!("{}{titles}{weak}", broker(1)), Harmful);
    }
    for (safe, weak) in [("acks=all", "acks=1"), ("delivery.timeout.ms=120000", "delivery.timeout.ms=31000")] {
        check(&format!("{PRODUCER}{weak}\n{safe}"), CLEAR);
        check(&format!("{PRODUCER}{safe}\n{weak}"), Harmful);
    }
}

#[test]
fn a_value_in_another_file_replaces_nothing() {
    let weak = edited(&broker(1), "offsets.topic.replication.factor=3", "offsets.topic.replication.factor=1");
    let reversed = |text: &str| String::from_iter(text.lines().rev().map(|line| format!("{line}\n")));
    for text in [
        format!("{weak}{}{}", broker(2), broker(3)),
        format!("{weak}{}", reversed(&broker(2))),
        format!("{}{}", reversed(&weak), reversed(&broker(2))),
        format!("{weak}# other.properties\noffsets.topic.replication.factor=3"),
        format!("{}\n# topic orders\nmin.insync.replicas=2", edited(&broker(1), "replicas=2", "replicas=1")),
        "# node 1\nlog.dirs=/a\nmin.insync.replicas=1\n# node 2\nmin.insync.replicas=2".into(),
        "default.replication.factor=3\nmin.insync.replicas=1\ndefault.replication.factor=3\nmin.insync.replicas=2"
            .into(),
        format!("{PRODUCER}acks=1\n{PRODUCER}acks=all"),
    ] {
        check(&text, Harmful);
    }
    check(&format!("{weak}offsets.topic.replication.factor=3\n{}{}", broker(2), broker(3)), CLEAR);
    // Nothing shows that these lines are one file.
    let excerpt = "default.replication.factor=3\nmin.insync.replicas=1\nmin.insync.replicas=2";
    plan(excerpt, "weak-spots").exits(3).says(&["lines 2 and 3"]);
}

#[test]
fn a_backslash_continues_a_value() {
    check(&edited(&broker(1), "2@b:9093,", "\\\n    2@b:9093,\\\n    "), CLEAR);
    check(&edited(&broker(1), "/srv/kafka", "\\\n  /tmp/kafka-logs"), Harmful);
    check(&edited(&broker(1), "2@b:9093,", "\\\n#   2@b:9093,\\\n"), Harmful);
    let before_minimum = |line: &str| edited(&broker(1), "min.insync", &format!("{line}\nmin.insync"));
    check(&before_minimum("super.users=User:a;\\"), Unknown);
    // Neither an escaped backslash nor a comment continues.
    check(&before_minimum("plugin.path=plugins\\\\"), CLEAR);
    check(&before_minimum("# see below \\"), CLEAR);
}
