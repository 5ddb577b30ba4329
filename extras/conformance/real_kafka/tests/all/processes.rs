//! Tests how the lab, which runs stories on a real Kafka, cleans up and reports missing tools. Java and Maven are
//! fakes, and most tests start the lab in a child process.

#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "real processes live in real time; no run depends on it"
)]

mod cleaning_up;
mod sandbox;
mod setting_up;

use real_kafka::cluster::{Cluster, properties};
use real_kafka::error::LabError;
use real_kafka::interrupted::unless_interrupted;
use real_kafka::spec::ClusterSpec;
use sandbox::wait;

const STORY: &str = "# A topic.\ncluster brokers=3\ntopic t assignment=1,2,3\n";
const STORY_WITH_CAPACITY: &str = "# A small disk.\ncluster brokers=3\ncapacity b2 5MB\n";

fn spec() -> ClusterSpec {
    ClusterSpec { brokers: vec![1, 2, 3], controllers: vec![100], properties: properties(), ..ClusterSpec::default() }
}

/// The lab under test. `Sandbox::spawn` runs it in a new process, and `ACTION` says what it does.
#[test]
#[ignore = "the others run it, in a process of its own"]
fn child_process() {
    let Ok(action) = std::env::var("ACTION") else {
        return;
    };
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    let done = runtime.block_on(unless_interrupted(async {
        let kafka = real_kafka::record::kafka().await?;
        println!("found with {}", kafka.java.display());
        match action.as_str() {
            "find" => Ok(()),
            "record" => real_kafka::record::record(&kafka, "a_story", STORY).await.map(|_| ()),
            "record-with-capacity" => {
                real_kafka::record::record(&kafka, "a_story", STORY_WITH_CAPACITY).await.map(drop)
            }
            "panic" => {
                let mut cluster = Cluster::prepare(&kafka, spec()).await?;
                for node in cluster.processes.nodes() {
                    cluster.processes.start(node)?;
                }
                // Each fake node leaves a file in this folder. Wait for the three brokers and the controller.
                wait("nodes", || {
                    std::fs::read_dir(std::env::var("FAKE_NODES").expect("set")).expect("a folder").count() >= 4
                });
                panic!("something in the lab is wrong")
            }
            other => Err(LabError(format!("nobody can {other}"))),
        }
    }));
    match done {
        Ok(()) => println!("done"),
        Err(error) => println!("{error}"),
    }
}
