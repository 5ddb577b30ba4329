//! The verdicts of `scenario::remedy::judge`, on which all advice rests.

use scenario::remedy::{Failure, Harm, Verdict, count, judge};
use scenario::session::Session;

fn try_judging(story: &str, steps: &str) -> Result<Verdict, Failure> {
    let session = Session::open(story, kafka_tools::TOOLS).unwrap();
    judge(&session, session.history().position(), steps)
}

fn verdict(story: &str, steps: &str) -> Verdict {
    try_judging(story, steps).unwrap()
}

/// Broker 1 led last and has lost its disk. Broker 2 has all five records.
fn with_empty_last_leader(settings: &str) -> String {
    format!(
        "cluster brokers=2 {settings}\ntopic t assignment=1,2\nproduce t k{{n}} count=5\nsettle\nstop b2\nsettle\nbegin\n\
         lose-disk b1\nrun 12s\nstart b2\nrun 12s"
    )
}

#[test]
fn the_order_of_starts_and_elections_decides_what_is_lost() {
    let outcome = |steps| {
        let verdict = verdict(&with_empty_last_leader(""), steps);
        (verdict.fixed.len(), count(&verdict.lost), count(&verdict.stranded))
    };
    assert_eq!(outcome(""), (0, 0, 5));
    assert_eq!(outcome("start b1"), (1, 5, 0));
    assert_eq!(outcome("elect unclean t-0\nrun 1s\nstart b1"), (1, 0, 0));
    assert!(matches!(try_judging(&with_empty_last_leader(""), "start b2"), Err(Failure::Step(_))));
}

#[test]
fn an_election_is_awaited_even_if_its_timer_is_longer_than_the_default() {
    let settings = "leader.imbalance.check.interval.seconds=600 unclean.leader.election.interval.ms=600000";
    assert_eq!(count(&verdict(&with_empty_last_leader(settings), "start b1").lost), 5);
}

#[test]
fn a_tail_that_no_order_would_keep_is_not_the_remedys_loss() {
    let crashed = "cluster brokers=2\ntopic t assignment=1,2\nbegin\ncut b1-b2\nproduce t a acks=1\nrun 1s\ncrash b1";
    let losses = |story: &str| {
        let verdict = verdict(story, "heal all\nstart b1");
        (count(&verdict.lost), count(&verdict.lost_anyway))
    };
    assert_eq!(losses(crashed), (0, 1));
    // Broker 2 has taken over, so the record is lost already.
    assert_eq!(losses(&format!("{crashed}\nrun 12s")), (0, 0));
}

/// With acks=0, a send has succeeded once it is written to the socket. Source: NetworkClient.handleCompletedSends.
#[test]
fn records_in_the_producers_buffer_count_but_later_sends_do_not() {
    let story = "cluster brokers=2\ntopic t assignment=1,2\nproducer p acks=0 linger.ms=2000\nproduce t a from=p\nrun 3s\n\
                 begin\nproduce t b from=p count=2\nrun 1s";
    let lost = |steps| verdict(story, steps).lost_waiting;
    assert_eq!(["", "power-loss b1", "produce t c from=p\npower-loss b1"].map(lost), [0, 2, 2]);
}

#[test]
fn deleted_records_count_only_if_waiting_keeps_them() {
    let deleted = |retention| {
        let story =
            format!("cluster brokers=1\ntopic t assignment=1 retention.ms={retention}\nproduce t a\nsettle\nbegin");
        count(&verdict(&story, "config topic t retention.ms=1000").deleted)
    };
    assert_eq!([3_600_000, 20_000].map(deleted), [1, 0]);
}

#[test]
fn a_broker_that_cannot_register_halts() {
    let verdict = verdict("cluster brokers=2\ntopic t assignment=1,2\nbegin\ncut b2-c1", "crash b2\nstart b2");
    assert_eq!((verdict.halted.len(), verdict.worse.len()), (1, 1));
}

#[test]
fn a_controller_on_a_new_disk_weakens_the_quorum_until_it_votes_again() {
    let story = "cluster brokers=1 controllers=3 kraft.version=1\nbegin\nlose-disk c3\nrun 5s";
    let steps = ["crash c2", "start c3", "start c3\nremove-voter c3\nrun 5s\nadd-voter c3"];
    assert_eq!(steps.map(|steps| verdict(story, steps).is_quorum_weaker), [true, true, false]);
}

#[test]
fn harm_rules_out_a_fix_unless_waiting_does_the_same_harm() {
    let story = "cluster brokers=3\ntopic single assignment=1\ntopic pair assignment=2,3\nbegin\ncut b2-c1\nrun 15s";
    let harms = |story: &str, steps| verdict(story, steps).effects(Some(&verdict(story, ""))).harms;
    assert!(matches!(harms(story, "stop b1")[..], [Harm::TakesOffline(_)]));
    assert!(matches!(harms(story, "crash b2\nstart b2")[..], [Harm::Halts(_)]));
    assert!(matches!(harms(&format!("{story}\nheal all\nrun 40s"), "stop b2")[..], [Harm::ShrinksIsr(_)]));
    // The controller is about to fence broker 1 anyway.
    assert_eq!(harms(&format!("{story}\nisolate b1"), "crash b1"), []);
}

#[test]
fn a_temporary_outage_is_a_cost_and_no_harm() {
    let effects = verdict("cluster brokers=2\ntopic t assignment=1\nbegin", "roll b1").effects(None);
    assert_eq!((effects.is_fix(), effects.interrupted.len()), (true, 1));
}

#[test]
fn deleted_records_are_a_loss_only_if_the_steps_change_the_retention() {
    let story =
        "cluster brokers=1\ntopic t assignment=1 retention.ms=20000\nproduce t a\nsettle\nbegin\nstop b1\nrun 5s";
    assert_eq!(verdict(story, "start b1").effects(None).lost, 0);
    assert_eq!(verdict(story, "config topic t retention.ms=1000\nstart b1").effects(None).lost, 1);
}
