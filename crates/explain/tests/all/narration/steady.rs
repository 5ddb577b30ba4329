//! Steady sending, in free play and elsewhere: its lines, captions, suggestions and curve. Leaders and times follow from the
//! assignments and from Kafka's defaults: a session ends 9 s after the last heartbeat, and those are 2 s apart.

use std::collections::BTreeSet;

use explain::compare::what_if;
use explain::narration::suggest;
use scenario::free_play::CLUSTERS;
use view::action::{Action as Request, Connection, Target};
use view::board::StepperAction;
use view::board::viewport::Viewport;

use super::user::User;
use super::{ENGLISH, english};

const SECOND: i64 = 1_000_000;

/// Crashes the leader while it has records that no fetch has asked for.
const CRASH_WITH_A_TAIL: &str = "hold b2>b1:fetch\nhold b3>b1:fetch\nrun 400ms\ncrash b1\nrelease all";

#[test]
fn the_same_crash_is_told_with_acks_all_and_with_acks_1() {
    let mut user = User::of(CLUSTERS[1]);
    user.keeps_sending(Some("all"), 4).assert_captions(&[
        "Under traffic, acks=all makes each write wait, but puts none at risk. | The producer is sending 15 records per \
         second to 3 partitions. With acks=all, the producer waits for every in-sync replica.",
    ]);
    user.takes_suggestion("crash broker 1", 25).assert_last_caption(
        "Broker 2 is now the leader of orders-0, in epoch 1. | Nothing was lost. Writes were blocked for",
    );
    assert_eq!(
        user.captions[0],
        "You crashed the leader of orders-0. No new leader has been elected yet. | After 9 s without a heartbeat \
         (broker.session.timeout.ms), the controller will replace broker 1 as leader of orders-0. The wait is \
         fast-forwarded."
    );
    assert_eq!(user.view.ledger(0).tally.states.lost, 0);

    // No partition answers until the session has ended.
    let steady = user.view.timeline(0).steady.unwrap();
    let [wait] = steady.outages[..] else { panic!("{:?}", steady.outages) };
    assert!(wait.to - wait.from > 7 * SECOND, "{wait:?}");
    assert_eq!(steady.answered[5..10], [0; 5]);

    user.takes_suggestion("start broker 1 again", 6).assert_last_caption("Broker 1 is back in sync.");
    assert!(user.captions.last().unwrap().contains("only a follower for now"), "{:#?}", user.captions);
    let mut user = User::of(CLUSTERS[1]);
    user.keeps_sending(Some("1"), 4).takes_suggestion("crash a leader", 14);
    let lost = user.view.ledger(0).tally.states.lost;
    let expected = if lost == 1 { "One record is lost.".into() } else { format!("{lost} records are lost.") };
    let caption = user.captions.last().unwrap();
    assert!(lost > 0 && caption.contains(&expected) && caption.contains("will never find out"), "{lost}: {caption}");
}

#[test]
fn four_presses_show_both_latencies_a_loss_and_its_truncation() {
    let mut user = User::new();
    user.keeps_sending(Some("all"), 4).takes_suggestion("switch to acks=1", 4);
    user.takes_suggestion("isolate the leader", 14);
    let forecast = "the controller will replace broker 1 as leader.";
    assert!(user.captions.iter().any(|caption| caption.contains(forecast)), "{:#?}", user.captions);
    user.assert_last_caption("Broker 1 doesn't know it was replaced. | Every record it acknowledges is lost.");
    user.takes_suggestion("reconnect broker 1", 4);
    assert!(user.captions.iter().all(|caption| !caption.contains("more record")), "{:#?}", user.captions);
    user.assert_last_caption("Broker 1 saw the newer epoch, and truncated");
    let board = user.view.board(user.position, &Viewport::default());
    assert_eq!(board.ack_times.iter().filter_map(|it| it.median).count(), 2);
    let truncation = board.tapes.unwrap().partitions[0].replicas[0].truncation.clone().unwrap();
    assert!(truncation.tail.runs.iter().any(|run| run.is_lost && run.records > 1), "{truncation:?}");
}

#[test]
fn a_restart_is_told_although_the_producer_is_still_switching_to_the_new_leader() {
    let mut user = User::new();
    user.keeps_sending(Some("1"), 4).acts(CRASH_WITH_A_TAIL, 0);
    user.acts("run until b2.orders-0 role=leader\nrun 100ms\nstart b1", 2);
    assert!(user.captions.iter().any(|caption| caption.contains("Broker 1 truncated")), "{:#?}", user.captions);
}

#[test]
fn a_menu_lists_one_producer_and_cutting_its_link_stops_the_writes_whatever_acks_is() {
    let mut user = User::new();
    user.keeps_sending(Some("1"), 1);
    assert_eq!(user.view.menu(&Target::Broker { id: 1 }).peers, ["b2", "b3", "c1", "producer", "consumer"]);
    let link = Connection { from: "b1".into(), to: Some("producer".into()), direction: None, traffic: None };
    let entries = user.view.menu(&Target::Connection(link)).sections.remove(0).entries;
    let line_of = |command| &entries.iter().find(|entry| entry.template.command == command).unwrap().line;
    let log_end =
        |user: &mut User| user.view.board(user.position, &Viewport::default()).partitions[0].replicas[0].log_end_offset;
    let before = log_end(user.acts(line_of("cut"), 4));
    assert!(user.captions.iter().all(|caption| !caption.contains("producer-acks")), "{:#?}", user.captions);
    for acks in ["0", "all", "1"] {
        assert_eq!(log_end(user.keeps_sending(Some(acks), 1)), before, "acks={acks}");
    }
    assert!(log_end(user.acts(line_of("heal"), 2)) > before);
}

#[test]
fn switching_leaves_one_stream_for_each_producer_and_none_running() {
    let mut user = User::of(CLUSTERS[1]);
    for acks in [Some("all"), Some("1"), None, Some("0")].repeat(6) {
        user.keeps_sending(acks, 1);
        let view = user.view.board(user.position, &Viewport::default()).free_play.unwrap();
        assert_eq!((view.is_sending_steadily, view.acks.as_deref()), (acks.is_some(), acks.or(Some("1"))));
    }
    user.keeps_sending(None, 3);
    let cluster = &user.view.session().history().world().cluster;
    assert!(cluster.feeds.len() == 3 && cluster.feeds.values().all(|active| active.feed.every.is_none()));
    let steady = user.view.timeline(0).steady.unwrap();
    assert_eq!((steady.periods.len(), steady.starts.len()), (7, 18));
    // The set-up has sent three records.
    assert_eq!(
        steady.answered.iter().sum::<u32>() + 3,
        user.view.board(user.position, &Viewport::default()).tally.unwrap().states.safe
    );
}

#[test]
fn a_topic_and_a_broker_are_added_while_it_sends() {
    let mut user = User::of(CLUSTERS[2]);
    user.keeps_sending(Some("all"), 1).requests(&Request::AddTopic, 0).requests(&Request::AddTopic, 5);
    user.assert_last_caption(
        "You created the topic shipments. | The producer is sending 30 records per second to 12 partitions.",
    );
    let board = user.view.board(user.position, &Viewport::default());
    let mut added = board.partitions.iter().filter(|partition| partition.topic == "payments");
    assert!(added.all(|partition| partition.replicas.len() == 3 && partition.replicas[0].log_end_offset > 0));
    user.requests(&Request::AddBroker, 1).assert_last_caption("You added broker 7");
}

#[test]
fn single_records_spread_by_key() {
    let mut user = User::of(CLUSTERS[1]);
    let partitions = BTreeSet::from_iter((0..6).map(|_| user.sends("by-key", "all", 2).narration().partition));
    assert_eq!(partitions.len(), 3);
}

/// Presses "+" for partitions twice without a pause, and waits a second.
fn add_two_partitions(user: &mut User) {
    for seconds in [0, 1] {
        let controls = user.view.board(user.position, &Viewport::default()).free_play.unwrap();
        let Some(StepperAction::Act { line }) = &controls.topics[0].steppers[0].increase else { panic!() };
        user.acts(line, seconds);
    }
}

#[test]
fn asking_for_a_partition_twice_adds_two_and_keys_reach_them() {
    let mut user = User::new();
    add_two_partitions(&mut user);
    let board = user.view.board(user.position, &Viewport::default());
    assert_eq!(Vec::from_iter(board.partitions.iter().map(|partition| partition.leader)), [1, 2, 3].map(Some));
    let partitions = BTreeSet::from_iter((0..6).map(|_| user.sends("by-key", "all", 3).narration().partition));
    assert_eq!(partitions.len(), 3);
}

#[test]
fn steady_sending_and_the_consumer_reach_added_partitions() {
    let mut user = User::new();
    user.keeps_sending(Some("all"), 1);
    add_two_partitions(&mut user);
    user.assert_last_caption("The producer is sending 15 records per second to 3 partitions.");
    // Kafka's producer does not notice by itself before metadata.max.age.ms, five minutes.
    user.acts("create-partitions orders 4", 4).sends("by-key", "all", 1).assert_last_caption(
        "The producer is sending 15 records per second to 3 partitions. | The producer doesn't know yet that the topic has \
         gained 1 partition.",
    );
    let board = user.view.board(user.position, &Viewport::default());
    let are_used = board.partitions.iter().map(|partition| partition.replicas[0].log_end_offset > 5);
    assert_eq!(Vec::from_iter(are_used), [true, true, true, false]);
    assert_eq!(board.consumers[0].partitions.len(), 4);
    user.keeps_sending(None, 0).assert_last_caption("The producer has stopped sending.");
}

#[test]
fn the_losses_of_an_isolated_leader_are_told_as_the_tally_counts_them() {
    let mut user = User::of(CLUSTERS[1]);
    user.keeps_sending(Some("1"), 1).acts("isolate b1", 4);
    user.view.seek(user.position);
    assert_eq!(suggest(&mut user.view), None, "a fix would hide the loss");
    user.position = user.view.extend_by(8_000_000).end.position;
    assert_eq!(ENGLISH.format(&user.suggestion().words), "reconnect broker 1");
    assert_eq!(english(&user.narration().caption.headline[..1]), "Broker 1 doesn't know it was replaced for orders-0.");
    user.acts("heal all", 8);
    let lost = user.view.board(user.position, &Viewport::default()).tally.unwrap().states.lost;
    let headline = english(&user.narration().caption.headline);
    assert!(headline.contains(&format!("truncated {lost} acknowledged records.")), "{headline}");
}

/// Brokers 1 and 3 hold two of the three replicas of orders-0 and orders-2.
#[test]
fn the_text_of_a_rejection_is_about_the_rejection() {
    let mut user = User::of(CLUSTERS[2]);
    user.keeps_sending(Some("all"), 2).acts("crash b1 b3", 45);
    let rejected = Vec::from_iter(user.captions.iter().filter(|caption| caption.contains("being rejected")));
    assert!(
        !rejected.is_empty() && rejected.iter().all(|it| it.contains("the producer will start to give up on records")),
        "{:#?}",
        user.captions
    );
}

/// Free play's producer with acks=all has one request in flight, and the one with acks=1 has five.
#[test]
fn what_if_gives_a_choice_of_acks_the_settings_that_it_has_on_the_stage() {
    let mut user = User::new();
    user.keeps_sending(Some("all"), 2).keeps_sending(Some("1"), 8);
    let sides = what_if(&user.view.text(), "acks=all", None).report.unwrap().sides;
    assert_eq!(Vec::from_iter(sides.iter().map(|side| ENGLISH.format(&side.label))), ["acks=1", "acks=all"]);
    assert_eq!(User::of(&sides[1].story).view.timeline(0).steady.unwrap().outages, []);
}

#[test]
fn try_warns_before_it_replaces_a_leader_that_acknowledges_alone() {
    for (acks, warning) in [("1", "With acks=1, this can lose records that only the current leader has."), ("all", "")]
    {
        let mut user = User::of(CLUSTERS[1]);
        user.acts("crash b1\nrun 12s\nstart b1", 8).keeps_sending(Some(acks), 7);
        let suggestion = user.suggestion();
        assert_eq!(ENGLISH.format(&suggestion.words), "elect the preferred leader");
        assert_eq!(super::english(&suggestion.reason.unwrap_or_default()), warning);
    }
}

#[test]
fn what_if_stops_the_sending_and_names_the_acts_in_sentences() {
    let mut user = User::of(CLUSTERS[1]);
    user.keeps_sending(Some("1"), 4).takes_suggestion("crash a leader", 0);
    let result = what_if(&user.view.text(), "acks=all", None);
    let sides = result.report.unwrap().sides;
    assert_eq!((sides[0].has_lost, sides[1].has_lost), (true, false));
    assert_eq!(
        ENGLISH.format(&result.acts[0].sentence),
        "A producer started sending continuously to orders with acks=1."
    );
    assert!(ENGLISH.format(&result.acts[1].sentence).ends_with(" crashed."));
}

/// The acks and the rate of *Keep sending*, if that is on.
fn sending(user: &mut User) -> Option<(String, u64)> {
    user.view.board(user.position, &Viewport::default()).sending.map(|it| (it.acks, it.rate))
}

fn at_rate(acks: &str, rate: u32) -> Request {
    Request::KeepSending { acks: Some(acks.into()), rate: Some(rate), topic: None, from: None }
}

/// A user who takes a story over at its end.
fn after_story(lines: &str) -> User {
    let mut user = User::of(&format!("cluster brokers=3\n{lines}\nsay end \"Over.\" \"Your turn.\"\nrun 1s"));
    user.position = user.view.timeline(0).end.position;
    user
}

#[test]
fn the_chosen_rate_outlasts_a_pause_other_acks_and_another_topic() {
    let mut user = User::of(CLUSTERS[2]);
    assert_eq!(sending(user.keeps_sending(Some("all"), 1)), Some(("all".into(), 30)));
    user.requests(&at_rate("all", 60), 1).assert_last_caption("The producer is sending 60 records per second to 6");
    assert_eq!(user.view.action_lines(&at_rate("all", 60)), None);
    assert_eq!(sending(user.keeps_sending(None, 1)), None);
    assert_eq!(sending(user.keeps_sending(Some("1"), 1)), Some(("1".into(), 60)));
    assert_eq!(sending(user.requests(&Request::AddTopic, 1).keeps_sending(Some("all"), 1)), Some(("all".into(), 60)));
}

#[test]
fn any_story_can_keep_sending_with_each_acks() {
    let stories = [
        "",
        "producer shop acks=1 linger.ms=20",
        "producer shop client=librdkafka enable.idempotence=true",
        "producer producer transactional.id=t",
        "producer producer\nproduce t k acks=1\ncrash producer-acks-1",
        "producer shop\nclose shop",
        "consumer producer",
        "producer shop\nproduce t k count=1000 rate=10 from=shop",
    ];
    for lines in stories {
        let mut user = after_story(&format!("topic t assignment=1,2,3/2,3,1\n{lines}"));
        for acks in ["all", "1", "0", "all"] {
            let headline = "The producer is sending 15 records per second to 2 partitions. |";
            user.keeps_sending(Some(acks), 1).assert_last_caption(headline);
            assert_eq!(sending(&mut user), Some((acks.into(), 15)), "{lines}");
        }
        user.keeps_sending(None, 1).assert_last_caption("The producer has stopped sending.");
        let board = user.view.board(user.position, &Viewport::default());
        assert!(board.sending.is_none() && board.tally.unwrap().states.safe >= 56, "{lines}: {:?}", board.tally);
        // The story's own sending goes on.
        let mut feeds = user.view.session().history().world().cluster.feeds.values();
        assert!(feeds.all(|active| active.feed.is_endless == active.feed.every.is_none()), "{lines}");
    }
}

#[test]
fn a_storys_own_stream_is_played_as_a_story_until_the_user_takes_charge() {
    let mut user = after_story("topic t assignment=1,2,3/2,3,1\nbegin\nproduce t k partition=1 rate=8 endless=true");
    assert_eq!((sending(&mut user), user.view.timeline(0).steady.unwrap().live), (None, vec![]));
    user.keeps_sending(Some("all"), 1).assert_last_caption("The producer is sending 8 records per second. |");
    let steady = user.view.timeline(0).steady.unwrap();
    assert_eq!((steady.periods[0].from, steady.live[0].from), (0, SECOND));
}

#[test]
fn a_cluster_with_many_topics_sends_to_the_one_in_view_and_keeps_the_rate() {
    let topics = Vec::from_iter((0..40).map(|n| format!("topic t{n} assignment=1,2,3")));
    let mut user = after_story(&topics.join("\n"));
    let request = Request::KeepSending { acks: Some("all".into()), rate: None, topic: Some("t39".into()), from: None };
    assert!(user.lines_of(&request).contains("produce t39 "));
    user.requests(&request, 1).assert_last_caption("The producer is sending 15 records per second to 15 partitions.");
}

#[test]
fn a_stream_that_reaches_its_limit_says_so_and_can_be_started_again() {
    let mut user = after_story("topic t assignment=1\nproducer shop acks=1 linger.ms=100");
    let lines = user.lines_of(&at_rate("1", 10_000));
    user.position = user.view.act(user.position, &format!("{lines}\nrun 11s")).unwrap().position;
    let ended_at = |user: &mut User| user.view.board(user.position, &Viewport::default()).sending_ended_at;
    assert_eq!((sending(&mut user), ended_at(&mut user)), (None, Some(100_000)));
    assert_eq!(english(&user.narration().caption.headline), "The producer has stopped sending.");
    assert_eq!(sending(user.requests(&at_rate("1", 5), 1)), Some(("1".into(), 5)));
    assert_eq!(ended_at(user.keeps_sending(None, 1)), None);
}

#[test]
fn a_crash_stops_the_commits_until_the_new_leader_has_heard_from_its_follower() {
    let mut user = User::new();
    user.keeps_sending(Some("1"), 4).acts("crash b1", 14);
    let [standstill] = user.view.timeline(0).steady.unwrap().standstills[..] else { panic!("one is expected") };
    assert!((7 * SECOND..12 * SECOND).contains(&(standstill.to - standstill.from)), "{standstill:?}");
}

#[test]
fn the_button_for_fewer_replicas_ends_at_its_outcome() {
    let mut user = User::new();
    let controls = user.view.board(user.position, &Viewport::default()).free_play.unwrap();
    let Some(StepperAction::Act { line }) = &controls.topics[0].steppers[1].decrease else { panic!("it has no lines") };
    assert!(
        user.acts(line, 1).captions.iter().all(|it| it.contains("is now on brokers 1 and 2")),
        "{:?}",
        user.captions
    );
}

#[test]
fn a_single_replica_is_a_single_copy_with_any_acks() {
    for (cluster, plan) in [(0, "orders-0=1"), (1, "orders-0=1 orders-1=2 orders-2=3")] {
        for acks in ["all", "1", "0"] {
            let mut user = User::of(CLUSTERS[cluster]);
            user.keeps_sending(Some(acks), 1).acts(&format!("reassign plan {plan}"), 4);
            assert!(user.captions.last().unwrap().contains("only one copy"), "{acks}: {:?}", user.captions);
        }
    }
}

/// A follower is in sync if a fetch reaches what was the log's end at its previous fetch. So it lags by two round trips
/// at most, which are 20 s with 5 s each way, and 80 s with 20 s. Source: Replica.updateFetchStateOrThrow.
#[test]
fn a_slow_follower_is_said_to_stay_in_sync_only_if_it_does() {
    let stays = "Broker 3 stays in sync, because it is less than 30 s behind the leader (replica.lag.time.max.ms).";
    for acks in ["all", "1"] {
        for (fault, does_stay) in [
            ("slow-disk b3 by=1s", true),
            ("slow b1-b3 by=5s where=wire", true),
            ("slow b1-b3 by=20s where=wire", false),
        ] {
            let mut user = User::new();
            user.keeps_sending(Some(acks), 1).acts(fault, 12);
            let played = user.narration().while_playing.map(|it| english(&it.text));
            for caption in user.captions.iter().chain(&played) {
                assert_eq!(caption.contains(stays), does_stay, "{fault}, acks={acks}: {caption}");
            }
        }
    }
}

/// Source: ClusterControlManager.registerBroker rejects a new process while the old one's session is valid.
#[test]
fn a_broker_that_cannot_register_is_not_back() {
    let mut user = User::of(CLUSTERS[1]);
    user.keeps_sending(Some("all"), 1).acts("crash b1", 1).acts("start b1", 3);
    assert!(user.captions.last().unwrap().contains("Broker 1 is running, but not back"), "{:?}", user.captions);
    let narration = user.narration();
    let played = narration.while_playing.unwrap_or(narration.caption).headline;
    assert!(!english(&played).contains("is back"), "{played:?}");
}

#[test]
fn an_isr_that_is_growing_is_not_about_to_be_too_small() {
    let mut user = User::of(CLUSTERS[1]);
    let from = user.keeps_sending(Some("1"), 2).acts("pause b2", 1).acts("crash b1", 22).position;
    for position in (from + 1..user.acts("resume b2\nstart b1", 3).position).step_by(3) {
        let board = user.view.board(position, &Viewport::default());
        assert!(board.tapes.unwrap().partitions.iter().all(|tape| !tape.will_be_under_min_isr), "at {}", board.time);
    }
}
