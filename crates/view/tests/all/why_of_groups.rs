//! Answers to "why?" about consumer groups lead to the cause that the story has set up.

use view::board::viewport::Viewport;
use view::session::SessionView;
use view::why::Question;

/// Consumer `a` of group `g` reads `t-0`, and has committed offset 0. `b` has not subscribed. Broker 2 coordinates.
const GROUP: &str = "cluster brokers=3 offsets.topic.num.partitions=1\ntopic t assignment=1\n\
    topic __consumer_offsets assignment=2,3 min.insync.replicas=2\n\
    consumer a group.id=g max.poll.interval.ms=20000\nconsumer b group.id=g\nsubscribe t by=a\n\
    run until g.t-0 saved=0\nsettle\nbegin\n";

/// Plays `GROUP` and then `lines`, and checks that the `Debug` text of the answer contains `parts`, in this order.
fn check(lines: &str, question: &Question, parts: &[&str]) {
    let mut session = SessionView::open(&format!("{GROUP}{lines}")).unwrap();
    let end = session.timeline(0).end.position;
    session.board(end, &Viewport::default());
    let answer = format!("{:?}", session.why(question));
    let found = parts.iter().try_fold(answer.as_str(), |rest, part| rest.split_once(part).map(|(_, after)| after));
    assert!(found.is_some(), "{lines}\nexpected {parts:?} in {answer}");
}

#[test]
fn a_lag_is_traced_to_whoever_does_not_read_or_commit() {
    let lag = Question::Lag { group: "g".into(), partition: "t-0".into() };
    check(
        "produce t k\nrun 1s",
        &lag,
        &["committed: Some(0), high_watermark: Some(1)", "position: Some(1)", "NextCommit"],
    );
    check("crash a\nproduce t k\nrun 1s", &lag, &["Reads", "Down", "SessionEnds"]);
    check("stop-polling a\nproduce t k\nrun 1s", &lag, &["position: Some(0)", "leaves_in: Some(19000000)"]);
    check("close a\nsettle\nproduce t k\nrun 1s", &lag, &["NobodyReads", "members: 0"]);
    check("stop b3\nproduce t k\nrun 7s", &lag, &["Committing", "LivesIn", "HighWatermarkFrozen"]);
}

#[test]
fn a_rebalance_names_its_cause_and_whom_it_waits_for() {
    let rebalance = Question::Rebalance { group: "g".into() };
    check(
        "stop-polling a\nsubscribe t by=b\nrun 5s",
        &rebalance,
        &["PreparingRebalance", "joined", "JoinGroup", "NotPolling"],
    );
    check("crash a\nstart a\nrun 5s", &rebalance, &["PreparingRebalance", "Abandoned", "SessionEnds"]);
    check("subscribe t by=b\nsettle", &Question::Consumer { node: "b".into() }, &["Spare"]);
}

#[test]
fn a_failed_commit_is_traced_to_the_group_or_to_its_partition() {
    let commit = Question::Commit { consumer: "a".into() };
    check("stop-polling a\nrun 21s\ncommit by=a", &commit, &["CommitFailedException", "Empty", "left"]);
    check("crash b2\ncommit by=a mode=async\nrun 1s", &commit, &["RetriableCommitFailedException", "LivesIn", "Down"]);
}

#[test]
fn what_several_partitions_wait_for_is_said_once() {
    let story = "cluster brokers=3\ntopic t assignment=1/1/2\nconsumer a group.id=g\nsubscribe t by=a\nsettle\nbegin\n";
    // There is one fetch for each broker, and one application.
    for (lines, fact, count) in
        [("hold a>b1\nhold a>b2\nrun 2s", "Asked {", 2), ("stop-polling a\nrun 2s", "NotPolling", 1)]
    {
        let mut session = SessionView::open(&format!("{story}{lines}")).unwrap();
        let end = session.timeline(0).end.position;
        session.board(end, &Viewport::default());
        let answer = format!("{:?}", session.why(&Question::Consumer { node: "a".into() }));
        assert_eq!(answer.matches(fact).count(), count, "{answer}");
    }
}
