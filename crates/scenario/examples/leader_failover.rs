//! Crashes a partition's leader, waits for the election, and then rewinds.
//!
//! Run it with `cargo run -p scenario --example leader_failover`. The Rust API is not stable.

use replication::base::id::BrokerId;
use scenario::language::error::StoryError;
use scenario::session::Session;

const STORY: &str = "cluster brokers=3\ntopic orders assignment=1,2,3\nbegin\n";
const MICROS_PER_SECOND: u64 = 1_000_000;

fn main() -> Result<(), StoryError> {
    let mut session = Session::open(STORY, kafka_tools::TOOLS)?;
    let before_the_crash = session.end().position;

    // Every action is a line of the story language.
    session.act(before_the_crash, "crash b1")?;
    // The controller fences the broker after `broker.session.timeout.ms`, which is 9 s.
    session.extend_by(15 * MICROS_PER_SECOND);
    let (leader, isr) = leader_and_isr(&session);
    println!("15 s after the crash, broker {leader} is the leader and the ISR is {isr:?}.");
    assert_eq!((leader, isr), (2, vec![2, 3]));

    session.history_mut().seek(before_the_crash);
    let (leader, isr) = leader_and_isr(&session);
    println!("After rewinding, broker {leader} is the leader and the ISR is {isr:?}.");
    assert_eq!((leader, isr), (1, vec![1, 2, 3]));
    Ok(())
}

/// Reads orders-0 from the controller's metadata, at the session's current position.
fn leader_and_isr(session: &Session) -> (i32, Vec<i32>) {
    let cluster = &session.history().world().cluster;
    let partition = cluster.partition_named("orders", 0).and_then(|id| cluster.registration(id));
    let partition = partition.expect("the story creates it");
    let BrokerId(leader) = partition.leader.expect("an in-sync replica is running");
    (leader, partition.isr.iter().map(|BrokerId(id)| *id).collect())
}
