//! Racks and amounts in story lines: what they stand for, and their errors.

use kafka_tools::TOOLS;
use scenario::editing::rename::with_replaced_names;
use scenario::language::command::Command;
use scenario::language::error::Code;
use scenario::runner::run;
use scenario::story::Story;

const SET_UP: &str = "cluster brokers=4 racks=eu-1a,eu-1a,EU-1b,c\ntopic t assignment=1,2,3\nproducer shop\n";

/// The commands of these lines, without the three of `SET_UP`. A line that stands for several gives all of them.
fn commands(lines: &str) -> Vec<Command> {
    let story = Story::parse(&format!("{SET_UP}{lines}"), TOOLS).unwrap_or_else(|error| panic!("{lines}: {error}"));
    let commands = story.lines[3..].iter().flat_map(|line| match &line.command {
        Command::Each(commands) => commands.clone(),
        command => vec![command.clone()],
    });
    commands.collect()
}

#[test]
fn a_line_means_the_same_as_its_plain_form() {
    for (typed, plain) in [
        ("crash rack=eu-1a", "crash b1 b2"),
        ("Crash RACK = eu-1b c1", "crash b3 c1"),
        ("crash rack:c \"rack=eu-1a\"", "crash b4 b1 b2"),
        ("crash rack=eu-1a, c", "crash b1 b2 b4"),
        ("add-broker b5 rack=c\nstop rack=c", "add-broker b5 rack=c\nstop b4 b5"),
        ("cut rack=eu-1a-rack=EU-1b", "cut b1-b3\ncut b2-b3"),
        ("slow b4>rack=eu-1a:fetch by=5ms", "slow b4>b1:fetch by=5ms\nslow b4>b2:fetch by=5ms"),
        ("heal rack=eu-1a", "heal b1\nheal b2"),
        ("heal", "heal all"),
        ("config cluster log.retention.ms=5", "config cluster retention.ms=5"),
        ("reassign plan t-0 = 2, 4 throttle = 1 MB/s", "reassign plan t-0=2,4 throttle=1MB/s"),
        ("hold-replica rack=eu-1a t-0", "hold-replica b1 t-0\nhold-replica b2 t-0"),
        ("split c1,rack=eu-1a rack=c,shop", "split c1,b1,b2 b4,shop"),
        ("split B1, b2 b3", "split b1,b2 b3"),
        ("isolate rack=eu-1a", "split b1,b2 b3,b4,c1"),
        ("bandwidth rack=eu-1a b4 10 mb/S ONLY=disk", "bandwidth b1 b2 b4 10000000 only=disk"),
        ("bandwidth b1 OFF", "bandwidth b1 off"),
        ("capacity b1 1.5 GB", "capacity b1 1500MB"),
        ("produce t k size=1 KiB", "produce t k size=1024"),
        ("expect b1 disk-used=1 MB..2 MB", "expect b1 disk-used=1000000..2000000"),
    ] {
        assert_eq!(commands(typed), commands(plain), "{typed}");
    }
}

#[test]
fn an_error_names_the_word_and_what_was_expected() {
    for (line, code, column, message) in [
        ("crash b1 rack=x", Code::UnknownRack, 10, "unknown rack x; the racks are EU-1b, c, eu-1a"),
        ("cut rack=c-b4", Code::UnknownConnection, 5, "both ends are the same broker"),
        ("split b1,b2 rack=eu-1a", Code::NotPossible, 1, "cannot split the network: b1 is on both sides"),
        ("split b1 b9", Code::UnknownNode, 10, "the processes are b1, b2, b3, b4, c1, shop"),
        ("split b1,b2", Code::MissingArgument, 7, "other is required"),
        ("bandwidth b1", Code::MissingArgument, 11, "rate is required: a rate such as 10MB/s"),
        ("bandwidth b1 10MB/min", Code::BadValue, 14, "expected a rate such as 10MB/s"),
        ("bandwidth b1 0MB/s", Code::OutOfBounds, 14, ", or off"),
        ("bandwidth c1 1MB/s", Code::UnknownBroker, 11, "this cluster has b1"),
        ("capacity b1 99999999999999999999TB", Code::OutOfBounds, 13, "expected a size"),
        ("produce t k size=2GB", Code::OutOfBounds, 18, "from 1B to 1GB"),
        ("reassign t-0 replicas=4 throttle=off", Code::BadValue, 34, "expected a rate"),
        ("config cluster leader.replication.throttled.replicas=*", Code::UnknownKey, 16, "a `config topic` line"),
        ("config broker b1 min.insync.replicas=2", Code::UnknownKey, 18, "belongs on a `config cluster` line"),
        ("config process b1 leader.replication.throttled.rate=5", Code::UnknownKey, 19, "a `config broker` line"),
        ("config topic t retention.bytes=5MB", Code::BadValue, 32, "without a unit: 5000000"),
        ("expect rack=c state=down", Code::UnknownSubject, 8, "name one of its brokers"),
    ] {
        let error = Story::parse(&format!("{SET_UP}{line}"), TOOLS).expect_err(line);
        assert_eq!((error.code, error.column), (code, column), "{error}");
        assert!(error.message().contains(message), "{error}");
    }
}

#[test]
fn racks_cannot_multiply_a_story_without_bound() {
    let cluster = format!("cluster brokers=64 racks={}\n", ["a"; 64].join(","));
    for lines in ["cut rack=a-rack=a\n".repeat(9_000), format!("crash {}", "rack=a ".repeat(20_000))] {
        assert_eq!(Story::parse(&(cluster.clone() + &lines), TOOLS).unwrap_err().code, Code::OutOfBounds);
    }
}

#[test]
fn a_rack_skips_the_brokers_that_a_command_cannot_apply_to() {
    let play =
        |lines: &str| run(&Story::parse(&format!("{SET_UP}{lines}"), TOOLS).unwrap()).map_err(|error| error.message());
    play("crash b1\ncrash rack=eu-1a\nexpect b2 state=down\nstart b2\nstart rack=eu-1a\nsettle\nexpect b1 restarts=1")
        .unwrap();
    // Broker 1 leads, so only broker 2 can be held back.
    play("hold-replica rack=eu-1a\nproduce t k\nrun 1s\nexpect b2.t-0 leo=0\nexpect b3.t-0 leo=1").unwrap();
    assert_eq!(play("crash rack=eu-1a\ncrash rack=eu-1a").unwrap_err(), "cannot crash b1: it is already down");
}

#[test]
fn verifying_is_an_act_once_a_throttle_has_been_set() {
    let acts =
        |lines: &str| Story::parse(&format!("{SET_UP}{lines}"), TOOLS).unwrap().lines.last().unwrap().group.acts();
    let throttled = "reassign t-0 replicas=4 throttle=1MB/s\n";
    assert!(!acts("reassign verify t-0=4"));
    assert!(acts(&format!("{throttled}reassign verify t-0=4")));
    assert!(!acts(&format!("{throttled}reassign verify t-0=4 preserve-throttles=true")));
}

#[test]
fn sharing_replaces_racks_that_are_targets() {
    // A story can be shared with neutral names in place of its own. The racks in the user's actions get them too.
    let actions = "crash rack=eu-1a,c\ncut rack=eu-1a-rack=eu-1b:fetch\nsplit c1,rack:c b1";
    let (_, renamed) = with_replaced_names(SET_UP, actions, TOOLS);
    assert_eq!(renamed, "crash rack=r1,r3\ncut rack=r1-rack=r2:fetch\nsplit c1,rack:r3 b1");
}

#[test]
fn a_throttled_move_names_the_broker_that_cannot_be_throttled() {
    let story =
        Story::parse(&format!("{SET_UP}crash b3\nsettle\nreassign t-0 replicas=1,2,4 throttle=1MB/s"), TOOLS).unwrap();
    let message = run(&story).unwrap_err().message();
    let start = "cannot run `reassign t-0 replicas=1,2,4 throttle=1MB/s`: b3 is down or fenced";
    assert!(message.starts_with(start), "{message}");
}
