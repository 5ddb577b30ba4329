//! The narration and suggestions of the first minutes of free play (acting without a story to follow),
//! and regression tests of single sentences. Leaders, ISRs and times follow from Kafka's defaults.

use explain::narration::{Audience, captions_merge, narrate};
use view::session::SessionView;

use super::user::User;
use super::{ENGLISH, english, narration_at};

/// The first caption after the user has crashed a leader.
const CRASHED_LEADER: &str = "You crashed the leader. No new leader has been elected yet. | After 9 s without a \
    heartbeat (broker.session.timeout.ms), the controller will replace broker 1 as leader. The wait is fast-forwarded.";

#[test]
fn nothing_is_narrated_before_the_first_act() {
    assert_eq!(narrate(&mut User::new().view, Audience::Page), None);
}

/// A new producer fetches metadata before its first record, so no former leader rejects that.
#[test]
fn after_a_failover_a_record_with_other_acks_goes_straight_to_the_new_leader() {
    for acks in ["0", "1"] {
        let mut user = User::new();
        user.acts("crash b1", 12).acts("start b1", 5).sends("0", acks, 3);
        let board = user.view.board(user.position, &Default::default());
        let producer = board.producers.iter().find(|producer| producer.acks == acks).unwrap();
        let record = producer.sends.as_ref().unwrap().last().unwrap();
        assert_eq!((record.sent_to, record.attempts, record.refusal), (Some(2), 1, None), "acks={acks}");
    }
}

#[test]
fn a_record_like_an_earlier_one_is_told_briefly() {
    let mut user = User::new();
    user.sends("0", "all", 3).sends("0", "all", 0);
    assert!(user.narration().is_quick);
    user.sends("0", "all", 3).assert_last_caption("Record F is safe.");
    assert_eq!(
        user.captions[0],
        "Record F is being written. | With acks=all, the producer waits for every in-sync replica."
    );
    assert!(!user.narration().is_quick && !user.sends("0", "0", 0).narration().is_quick);
}

#[test]
fn an_old_session_is_named_only_while_it_runs() {
    let mut user = User::new();
    user.acts("crash b3", 1).acts("start b3", 2);
    let old_session = "Broker 3 is running, but not back in the cluster yet. | Broker 3 can't register again until its old session expires.";
    assert!(user.captions.iter().all(|caption| caption.starts_with(old_session)), "{:#?}", user.captions);
    user.assert_last_caption(&format!("{old_session} After 9 s without a heartbeat (broker.session.timeout.ms)"));
}

#[test]
fn captions_that_differ_in_one_sentence_merge_only_within_milliseconds() {
    // The captions of a record on its way, each with the position at which it begins.
    let merging = |story: &str| {
        let mut view = SessionView::open(story).unwrap();
        let from = view.act(view.session().begin().position, "produce orders value=v acks=1").unwrap().position;
        let to = view.extend_by(3_000_000).end.position;
        let mut begins = |words: &str| {
            (from..=to).find(|at| english(&narration_at(&mut view, *at).caption.text).contains(words)).unwrap()
        };
        let [appended, answered, safe] = ["without waiting", "is done", "can read it"].map(&mut begins);
        [(appended, answered), (answered, safe)].map(|(earlier, later)| captions_merge(&mut view, earlier, later))
    };
    let story = "cluster brokers=3\ntopic orders assignment=1,2,3\nproducer producer acks=1\nproduce orders a\nsettle\n\
                 slow b1-b2 by=170ms where=sender\nslow b1-b3 by=190ms where=sender\nrun 1s\n";
    assert_eq!(merging(&format!("{story}begin")), [true, false]);
    assert_eq!(merging(&format!("{story}slow producer by=50ms where=sender\nbegin")), [false, false]);
}

#[test]
fn after_all_brokers_have_crashed_the_suggestion_brings_a_leader_back() {
    let mut user = User::new();
    user.acts("crash b1", 12)
        .acts("crash b2", 12)
        .acts("crash b3", 12)
        .assert_last_caption("You crashed broker 3. There is no leader, so");
    assert!(user.captions.last().unwrap().contains("will be dropped from the eligible leader replicas (ELR)"));
    // A second user continues from the same state, and starts only broker 2.
    let mut other = User { view: user.view.clone(), captions: Vec::new(), ..user };
    user.takes_suggestion("start brokers 2 and 3 again", 5).assert_last_caption("Broker 3 is now the leader, in epoch");

    other
        .acts("start b2", 5)
        .assert_last_caption("Broker 2 is back, but isn't eligible to be leader. | Broker 2 didn't shut down cleanly");
    other.takes_suggestion("start broker 3 again", 5).assert_last_caption("Broker 3 is now the leader, in epoch");
}

#[test]
fn a_caption_names_its_partition_when_there_are_several() {
    let mut user = User::new();
    user.acts("create-partitions orders 3 assignment=2,3,1/3,1,2", 3)
        .assert_last_caption("The topic orders now has 3 partitions.");
    assert!(user.captions.iter().all(|caption| !caption.contains("is now the leader")), "{:#?}", user.captions);
    assert_eq!(
        user.changes(),
        [
            "The controller created orders-1 with broker 2 as the leader.",
            "The controller created orders-2 with broker 3 as the leader."
        ]
    );
    user.acts("crash b2", 12).assert_last_caption("Each partition has one leader, and only orders-1 needed a new one. | Leadership is per partition, so the other 2 keep their leaders. Broker 3 is now the leader of orders-1, in epoch 1.");
    assert_eq!(
        user.captions[0],
        CRASHED_LEADER
            .replacen("the leader", "the leader of orders-1", 1)
            .replace("broker 1 as leader", "broker 2 as leader of orders-1")
    );
    assert_eq!(user.narration().partition.unwrap(), "orders-1");
    let why = "the controller received no heartbeat from it within the session timeout.";
    assert_eq!(
        user.changes(),
        [
            format!("Broker 3 was elected leader of orders-1. Broker 2 was replaced because {why}"),
            format!("Broker 2 left the ISR of orders-0, orders-1 and orders-2 because {why}"),
        ]
    );
}

#[test]
fn playback_pauses_for_a_suggestion_only_until_a_record_has_been_lost() {
    let mut user = User::new();
    assert!(!User::new().acts("produce orders value=v from=producer-acks-0", 3).suggestion().pauses);
    assert!(user.acts("produce orders value=v from=producer-acks-1", 3).suggestion().pauses);
    assert!(user.takes_suggestion("send another at once", 3).suggestion().pauses);
    user.takes_suggestion("crash the leader now", 12).acts("produce orders value=v from=producer-acks-1", 3);
    user.assert_last_caption("Record F is safe.");
}

#[test]
fn the_narration_is_the_same_however_one_got_to_a_position() {
    let mut user = User::new();
    user.acts("produce orders value=v from=producer-acks-1", 3);
    let before = user.position;
    let narrated = user.acts("crash b1", 12).narration();
    let end = user.position;
    user.position = before;
    // Go back, try another act, go back again, and repeat the first.
    user.acts("stop b1", 12).position = before;
    user.acts("crash b1", 12);
    user.view.seek(before);
    assert_eq!(narration_at(&mut user.view, end), narrated);
}

/// An admin client gives up after default.api.timeout.ms, 60 s.
#[test]
fn a_request_without_an_answer_is_told_as_such_once_its_time_is_up() {
    let mut user = User::new();
    user.acts("pause c1", 0).acts("create-partitions orders 2", 61).assert_last_caption("The request got no response.");
    assert!(!user.captions[0].contains("no response"), "{:#?}", user.captions);
}

#[test]
fn a_full_disk_a_recovery_and_the_copying_after_it_are_narrated() {
    let mut user = User::new();
    user.acts("capacity b3 4MB", 0).assert_last_caption("You set the disk space on broker 3 to 4 MB.");
    user.acts("produce orders value=v size=500KB count=20", 15)
        .assert_last_caption("Broker 3 has halted because its disk is full.");
    assert_eq!(user.changes()[0], "Broker 3 halted because its disk was full.");
    assert_ne!(ENGLISH.format(&user.suggestion().words), "start broker 3 again");
    user.acts("capacity b3 100MB\nbandwidth b3 1MB/s only=disk", 0)
        .assert_last_caption("You limited the disk bandwidth of broker 3 to 1 MB/s.");
    user.takes_suggestion("start broker 3 again", 20).assert_last_caption("Broker 3 is back in sync.");
    for words in [
        "Broker 3 is recovering its logs. | It didn't shut down cleanly, so it has to scan 3.5 MB at 1 MB/s before",
        "Broker 3 is still copying orders-0, limited by broker 3's disk (1 MB/s).",
    ] {
        assert!(user.captions.iter().any(|caption| caption.contains(words)), "{:#?}", user.captions);
    }
}

#[test]
fn a_rack_is_named_as_a_whole_and_a_split_by_its_sides() {
    let story = "cluster brokers=4 racks=a,a,b,b controllers=3\ntopic orders assignment=1,3/1,2\nbegin";
    let user = || User::of(story);
    let crashed = user().acts("crash rack=a", 1).captions.pop().unwrap();
    assert!(crashed.starts_with("You crashed rack a. Two partitions can't serve reads or writes."), "{crashed}");
    assert!(crashed.contains("One partition is stored only on brokers 1 and 2."), "{crashed}");
    user().acts("power-loss rack=b", 0).assert_last_caption("Rack b lost power, so");
    user().acts("isolate rack=b", 0).assert_last_caption("You isolated rack b.");
    user().acts("cut rack=a-b3", 0).assert_last_caption("You cut the network between rack a and broker 3.");
    user().acts("split rack=a rack=b,c1", 0).assert_last_caption(
        "You split the network, with rack a on one side and rack b and controller 1 on the other. New records in \
         orders-0 can't be committed right now. | Brokers 1 and 2 can't reach controller 1",
    );
}
