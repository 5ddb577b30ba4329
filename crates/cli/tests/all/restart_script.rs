//! Runs the two scripts of docs/your-cluster.md, as they are printed there, against `simulated_cluster.sh`.

use std::fs;
use std::os::unix::fs::symlink;
use std::process::Command;

const MANUAL: &str = include_str!("../../../../docs/your-cluster.md");
const STAND_INS: [&str; 5] =
    ["kafka-topics.sh", "kafka-broker-api-versions.sh", "kafka-metadata-quorum.sh", "sleep", "restart-broker"];
/// The restart command fails for the `FAILING` broker, the `UNREACHABLE` one is listed but doesn't respond, and one may
/// host a topic's `SOLE_REPLICA`. The second line is in seconds: a stop is `UNNOTICED` until the broker's session ends,
/// and during the outage every tool times out.
const USUAL_CLUSTER: &str = "BROKERS=3 MIN_ISR=1 FAILING=none UNREACHABLE=none SOLE_REPLICA=none \
    DELAY=0 UNNOTICED=0 DOWNTIME=40 RECOVERY=10 RETURNS_AFTER=0 REBALANCE=300 OUTAGE_FROM=0 OUTAGE_TO=0";

fn script_with(words: &str) -> &'static str {
    let block = MANUAL.split("```").skip(1).step_by(2).find(|block| block.contains(words)).unwrap();
    block.split_once('\n').unwrap().1
}

/// Whether the script succeeds, and which brokers it restarts. Fails the test if two are ever out of the ISR together,
/// or if it succeeds before the last is back. `earlier` are lines for the file `restarts`.
fn run(cluster: &str, earlier: &str) -> (bool, Vec<u32>) {
    let folder = format!("{}/restart/{}-{}", env!("CARGO_TARGET_TMPDIR"), cluster.replace(' ', "-"), earlier.len());
    fs::remove_dir_all(&folder).ok();
    fs::create_dir_all(&folder).unwrap();
    for name in STAND_INS {
        symlink(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/simulated_cluster.sh"), format!("{folder}/{name}"))
            .unwrap();
    }
    symlink(env!("CARGO_BIN_EXE_highwater"), format!("{folder}/highwater")).unwrap();
    for (name, text) in [("collect.sh", script_with("> cluster.txt 2>&1")), ("clock", "0\n"), ("restarts", earlier)] {
        fs::write(format!("{folder}/{name}"), text).unwrap();
    }
    let variables = USUAL_CLUSTER.split(' ').chain(cluster.split(' ')).filter_map(|pair| pair.split_once('='));
    let output = Command::new("sh")
        .args(["-c", &script_with("restart-broker").replace("attempts=120", "attempts=9")])
        .current_dir(&folder)
        .env("PATH", format!("{folder}:/usr/bin:/bin"))
        .envs(variables)
        .output()
        .unwrap();
    let read = |name: &str| fs::read_to_string(format!("{folder}/{name}")).unwrap();
    let numbers = |line: &str| Vec::from_iter(line.split(' ').map(|number| number.parse::<u32>().unwrap()));
    let restarts = Vec::from_iter(read("restarts").lines().map(numbers));
    let printed = format!("{cluster}: {restarts:?}\n{}", String::from_utf8_lossy(&output.stdout));
    assert!(restarts.windows(2).all(|pair| pair[0][3] <= pair[1][1]), "{printed}");
    let end = numbers(read("clock").trim())[0];
    assert!(!output.status.success() || restarts.iter().all(|restart| restart[3] <= end), "{printed}");
    (output.status.success(), restarts[earlier.lines().count()..].iter().map(|restart| restart[0]).collect())
}

#[test]
fn every_broker_is_restarted_and_never_two_at_once() {
    for cluster in [
        "MIN_ISR=1",
        "MIN_ISR=2",
        "RECOVERY=100",
        "DELAY=60",
        "UNNOTICED=18",
        "OUTAGE_FROM=3 OUTAGE_TO=25",
        "OUTAGE_FROM=40 OUTAGE_TO=70",
        // The command returns when the broker runs again, or when the restart has left no trace.
        "RETURNS_AFTER=40 RECOVERY=60 REBALANCE=0",
        "RETURNS_AFTER=50 REBALANCE=0",
    ] {
        assert_eq!(run(cluster, ""), (true, vec![1, 2, 3]), "{cluster}");
    }
}

#[test]
fn it_waits_for_a_broker_that_was_down_before_it_began() {
    assert_eq!(run("MIN_ISR=1", "3 0 30 60\n"), (true, vec![1, 2, 3]));
}

#[test]
fn it_takes_the_brokers_from_the_cluster() {
    assert_eq!(run("BROKERS=5", ""), (true, vec![1, 2, 3, 4, 5]));
}

#[test]
fn it_fails_unless_each_broker_is_restarted_and_catches_up() {
    for (cluster, restarted) in [
        ("FAILING=1", &[][..]),
        ("OUTAGE_TO=9999", &[]),
        ("UNREACHABLE=2", &[]),
        ("SOLE_REPLICA=3", &[]),
        ("FAILING=3", &[1, 2]),
        ("RECOVERY=9999", &[1]),
        ("DOWNTIME=9999", &[1]),
    ] {
        assert_eq!(run(cluster, ""), (false, restarted.to_vec()), "{cluster}");
    }
}
