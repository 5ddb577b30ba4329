//! Captions that visitors have found false or incomplete off the tour. Leaders follow from the assignments, and times
//! from Kafka's defaults: a session ends after 9 s, and a send times out after 2 minutes.

use std::collections::BTreeSet;

use scenario::free_play::CLUSTERS;
use view::board::RecordMark;

use super::random_acts::lost_records;
use super::user::User;
use super::{english, narration_at};

#[track_caller]
fn assert_ends_with(user: &User, sentences: &[&str]) {
    let last = user.captions.last().unwrap();
    assert!(sentences.iter().all(|it| last.contains(it)), "{sentences:?}\n{:#?}", user.captions);
}

#[test]
fn a_failed_send_that_is_committed_later_is_not_called_safe() {
    let mut user = User::new();
    user.acts("crash b2\ncrash b3\nproduce orders value=order from=producer\nrun 125s\nstart b2", 5);
    user.assert_last_caption("The send of record D failed, yet consumers can now read it. |");
    assert!(!user.captions.concat().contains("safe"), "{:#?}", user.captions);
    let board = user.view.board(user.position, &Default::default());
    assert_eq!(board.producers[0].sends.as_ref().unwrap().last().unwrap().mark, Some(RecordMark::Stored));
}

#[test]
fn only_the_earlier_writes_are_rejected_after_a_switch_to_acks_1() {
    let mut user = User::new();
    user.keeps_sending(Some("all"), 1).acts("crash b2 b3", 45);
    assert_ends_with(&user, &["Writes to orders-0 are being rejected"]);
    user.keeps_sending(Some("1"), 5);
    assert!(user.captions.iter().all(|it| it.contains("Earlier acks=all writes to orders-0")), "{:#?}", user.captions);
}

#[test]
fn a_resumed_leader_gets_few_headlines() {
    for acks in [None, Some("all"), Some("1")] {
        let mut user = User::new();
        if acks.is_some() {
            user.keeps_sending(acks, 2);
        }
        let from = user.acts("pause b1", 12).position;
        let start = user.view.current_place().time;
        user.acts("resume b1", 10);
        // The page reads the caption of steady sending twice a second.
        let mut headlines = Vec::from_iter((1..20).map(|half| {
            let position = user.view.position_at(start + half * 500_000).position.max(from + 1);
            english(&narration_at(&mut user.view, position).caption.headline)
        }));
        headlines.dedup();
        assert!(headlines.len() <= 3, "{acks:?}: {headlines:#?}");
    }
}

#[test]
fn a_record_on_the_wire_is_counted_as_at_risk_and_the_caption_says_of_what() {
    let mut user = User::new();
    assert_ends_with(
        user.sends("0", "1", 3),
        &["| No follower has it yet. The record would survive a crash of broker 1, but not a broken network."],
    );
    assert_eq!(user.view.board(user.position, &Default::default()).tally.unwrap().states.at_risk, 1);
}

#[test]
fn a_timer_leaves_room_for_the_cause_of_a_loss() {
    let mut user = User::of(CLUSTERS[1]);
    user.keeps_sending(Some("1"), 2).acts("power-loss b1", 1).acts("isolate b2", 14);
    let mut losses = user.captions.iter().filter(|it| it.starts_with("Records are being lost")).peekable();
    assert!(losses.peek().is_some() && losses.all(|it| it.contains("cut off")), "{:#?}", user.captions);
}

#[test]
fn records_that_come_back_in_several_partitions_are_counted_together() {
    let mut user = User::of(CLUSTERS[1]);
    user.acts("config topic orders unclean.leader.election.enable=true", 1).acts("crash b2", 12);
    user.keeps_sending(Some("1"), 1).acts("isolate b3", 14).keeps_sending(None, 1).acts("crash b1", 12);
    let before = lost_records(&user.view);
    user.acts("heal all", 8);
    let back = before.difference(&lost_records(&user.view)).count();
    // Broker 3 led two partitions for the 14 s of its isolation, and each got 5 records a second.
    assert!(back > 100, "{back}");
    assert_ends_with(&user, &[&format!("{back} lost records are back")]);
}

#[test]
fn an_isolated_leader_is_said_to_go_on_leading_even_without_traffic() {
    for cluster in CLUSTERS {
        let mut user = User::of(cluster);
        assert_ends_with(
            user.acts("isolate b1", 12),
            &["Broker 1 doesn't know it was replaced, and still acts as the leader"],
        );
        assert!(user.acts("heal b1", 1).captions[0].starts_with("You reconnected broker 1."), "{:#?}", user.captions);
    }
}

/// Returns the captions since the first send.
fn send_below_the_minimum(user: &mut User) -> Vec<String> {
    user.acts("crash b2 b3", 12);
    let mut captions = user.sends("0", "all", 2).captions.clone();
    captions.extend(user.acts("run 2s", 0).sends("0", "1", 2).captions.clone());
    captions
}

#[test]
fn a_record_that_another_acks_value_overtakes_gets_its_reason() {
    let mut user = User::new();
    send_below_the_minimum(&mut user);
    assert_ends_with(
        user.acts("start b2", 6),
        &["Record E overtook record D.", "Each acks value has its own producer"],
    );
}

#[test]
fn an_acknowledged_record_is_never_said_to_be_being_written() {
    for millis in (0..1500).step_by(150) {
        let mut user = User::new();
        send_below_the_minimum(&mut user);
        user.acts(&format!("start b2\nrun {millis}ms"), 0);
        let lines = "produce orders value=v acks=1 from=producer-acks-1";
        let from = user.view.act(user.position, lines).unwrap().position;
        let to = user.view.extend_by(3_000_000).end.position;
        let headlines =
            Vec::from_iter((from..=to).map(|at| english(&narration_at(&mut user.view, at).caption.headline)));
        let mut later = headlines.iter().skip_while(|it| !it.contains("F is acknowledged"));
        assert!(later.all(|it| !it.contains("being written")), "{millis} ms: {headlines:#?}");
        let reminders = BTreeSet::from_iter(headlines.iter().filter(|it| it.contains("still waiting")));
        assert!(reminders.len() <= 1, "{millis} ms: {reminders:#?}");
    }
}

#[test]
fn a_record_with_acks_0_that_has_left_the_leader_is_never_said_to_be_being_written() {
    let mut user = User::new();
    // The second send is told more briefly than the first.
    for _ in 0..2 {
        let from = user.position + 1;
        let played = Vec::from_iter((from..=user.sends("0", "0", 2).position).map(|position| {
            let narration = narration_at(&mut user.view, position);
            english(&narration.while_playing.unwrap_or(narration.caption).headline)
        }));
        let left = played.iter().position(|it| !it.contains("being written")).expect("it gets further");
        assert!(left > 0 && played[left..].iter().all(|it| !it.contains("being written")), "{played:#?}");
    }
}

#[test]
fn too_few_replicas_are_recalled_once_and_then_left_to_the_picture() {
    let mut user = User::new();
    assert_ends_with(user.acts("crash b2 b3", 12), &["has too few in-sync replicas"]);
    let mut captions = user.sends("0", "1", 2).captions.clone();
    captions.extend(user.sends("0", "1", 2).captions.clone());
    captions.extend(user.acts("start b2", 5).captions.clone());
    assert_eq!(captions.iter().filter(|it| it.contains("still has too few")).count(), 1, "{captions:#?}");
    assert_ends_with(user.acts("crash b2", 12), &["has too few in-sync replicas"]);
}

/// Kafka 3.6 doesn't cap the minimum at the number of replicas. Source: Partition.appendRecordsToLeader.
#[test]
fn the_callout_of_a_rejection_names_the_leaders_own_minimum() {
    let story =
        "cluster brokers=3 kafka=3.6\ntopic orders assignment=1,2 min.insync.replicas=3\nstop b2\nrun 5s\nbegin";
    let callout = User::of(story).acts("produce orders A", 2).narration().caption.subject.unwrap().callout.unwrap();
    let wording = serde_json::to_string(&callout.wording).unwrap();
    assert!(wording.contains(r#""needed":3"#), "{wording}");
}
