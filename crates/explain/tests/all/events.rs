//! The English sentences of the event log.

use explain::Catalog;
use explain::event::log;
use view::event::{Event, OutOfSyncView, TimedEvent};
use view::session::SessionView;

/// The English log of events that all happen in one step.
fn lines(events: impl IntoIterator<Item = Event>) -> Vec<String> {
    let happened = events.into_iter().map(|event| TimedEvent {
        position: 7,
        time: 40_000,
        event,
        rule: "by-hand",
        records: Vec::new(),
    });
    let catalog = Catalog::english();
    log(&Vec::from_iter(happened)).iter().map(|line| catalog.format(&line.message)).collect()
}

/// The log's lines about these story lines, without the lines about their consequences.
fn act_lines(story_lines: &[&str]) -> Vec<String> {
    let cluster =
        "cluster brokers=1\ntopic t assignment=1\nproducer one\nproducer other\nproducer producer\nsettle\nbegin\n";
    let mut session = SessionView::open(&format!("{cluster}{}", story_lines.join("\n"))).unwrap();
    let end = session.timeline(0).end.position;
    let events = session.events_between(0, end, usize::MAX).into_iter().map(|happened| happened.event);
    lines(events.filter(|event| matches!(event, Event::Acted { .. })))
}

/// Broker 2 enters the ELR as its replica is removed. Source: observed on Kafka 4.3.1.
#[test]
fn the_elr_is_only_said_to_be_trusted() {
    let mut session =
        SessionView::open(&crate::catalog::read("crates/cli/tests/answers/a_removed_replica_stays_in_the_elr.story"))
            .unwrap();
    let end = session.timeline(0).end.position;
    let all = lines(session.events_between(0, end, usize::MAX).into_iter().map(|it| it.event));
    let line = all.iter().find(|it| it.contains("The ELR changed from empty to 2.")).expect("broker 2 enters it");
    assert!(line.contains("trusts them") && !line.contains("can be elected"), "{line}");
}

#[test]
fn a_restarted_follower_takes_its_high_watermark_from_its_disk() {
    let story = "cluster brokers=3\ntopic t assignment=1,2,3\nproduce t a count=3\nrun 10s\nbegin\n\
        crash b3\nrun 12s\nproduce t d\nrun 1s\nstart b3\nrun 5s";
    let mut session = SessionView::open(story).unwrap();
    let end = session.timeline(0).end.position;
    let mut events = session.events_between(0, end, usize::MAX);
    events.retain(|it| matches!(it.event, Event::HighWatermarkMoved { broker: 3, to: 3.., .. }));
    let [.., restored, learned] = &events[..] else { panic!("{events:?}") };
    assert_eq!([restored.rule, learned.rule], ["high-watermark-is-checkpointed", "heard-of"]);
    assert_eq!(
        lines([restored.event.clone(), learned.event.clone()]),
        [
            "Broker 3 restored a high watermark of 3 from its disk.",
            "Broker 3 learned that the high watermark had moved from 3 to 4.",
        ]
    );
}

#[test]
fn an_event_gives_its_numbers_and_its_consequence() {
    let partition = || "orders-0".to_string();
    let moved = |to, committed| Event::HighWatermarkMoved {
        broker: 1,
        partition: partition(),
        from: 42,
        to,
        leader: true,
        committed,
        is_loaded: false,
    };
    let proposed = Event::IsrProposed {
        broker: 1,
        partition: partition(),
        from: vec![1, 3],
        to: vec![1, 2],
        out_of_sync: vec![OutOfSyncView { broker: 3, log_end_offset: 42, behind_for: 31_200_000 }],
        caught_up: vec![2],
    };
    let offline = Event::LeaderElected { partition: partition(), from: Some(1), to: None, epoch: 3, unclean: false };
    assert_eq!(
        lines([moved(45, 3), moved(43, 1), proposed, offline]),
        [
            "The high watermark advanced from 42 to 45, so offsets 42–44 are now committed and readable.",
            "The high watermark advanced from 42 to 43, so offset 42 is now committed and readable.",
            "Broker 1 asked the controller to change the ISR from 1,3 to 1,2, because broker 3 (log end offset 42) had not caught up for 31.2 s and broker 2 had reached the high watermark.",
            "The partition lost its leader, broker 1, in epoch 3. No replica was eligible to take over, so it is offline.",
        ]
    );
}

#[test]
fn a_rejection_explains_its_error() {
    let refused = |error: &str| Event::Refused {
        broker: 1,
        api: "Produce".into(),
        from: "shop".into(),
        partition: Some("orders-0".into()),
        error: error.into(),
    };
    assert_eq!(
        lines([refused("NOT_ENOUGH_REPLICAS"), refused("UNHEARD_OF")]),
        [
            "Broker 1 rejected the Produce request from “shop”. NOT_ENOUGH_REPLICAS: the ISR is smaller than min.insync.replicas. Nothing was written in this attempt.",
            "Broker 1 rejected the Produce request from “shop”. UNHEARD_OF.",
        ]
    );
}

#[test]
fn one_response_to_several_followers_is_one_line() {
    let response = |broker| Event::FetchAnswered {
        broker,
        leader: 1,
        partition: "t-0".into(),
        base_offset: 42,
        records: 3,
        high_watermark: 42,
    };
    assert_eq!(
        lines([response(3), response(2)]),
        ["Broker 1 responded to brokers 2 and 3 with offsets 42–44 and a high watermark of 42."]
    );
}

#[test]
fn records_given_to_one_producer_at_once_are_one_line() {
    assert_eq!(
        act_lines(&[
            "produce t k1 value=\"a b\" from=one",
            "produce t key=k2 from=one",
            "produce t k3 from=other",
            "crash b1"
        ]),
        [
            "Client one was given 2 records with keys k1 and k2 to send to t.",
            "Client other was given a record with key k3 to send to t.",
            "Broker 1 crashed."
        ]
    );
    assert_eq!(
        act_lines(&["produce t a", "produce t b count=5", "produce t value=v", "produce t b count=100 rate=10"]),
        [
            "The producer was given 7 records with keys a and b to send to t.",
            "The producer started sending 100 records to t at 10 per second."
        ]
    );
}

#[test]
fn a_users_text_is_never_taken_for_a_missing_value() {
    let story = "cluster brokers=1\ntopic none assignment=1\nbegin\nproduce none key=\"{ $none }\"\nsettle";
    let mut session = SessionView::open(story).unwrap();
    let end = session.timeline(0).end.position;
    let first = &log(&session.events_between(0, end, 1))[0];
    assert_eq!(
        Catalog::english().format(&first.message),
        "The producer was given a record with key { $none } to send to none."
    );
}

#[test]
fn an_act_is_a_sentence_and_is_not_told_twice() {
    assert_eq!(
        act_lines(&[
            "config topic t min.insync.replicas=2",
            "slow-disk b1 by=20ms",
            "reset one-b1",
            "create-partitions t 3"
        ]),
        [
            "An operator asked to set min.insync.replicas to 2 for t.",
            "Appends on broker 1 were slowed by 20 ms each.",
            "The connections between “one” and broker 1 were reset.",
            "An operator asked to increase t to 3 partitions."
        ]
    );
    let mut session = SessionView::open("cluster brokers=1\nbegin\ncrash b1").unwrap();
    let events = session.events_between(0, u64::MAX, 9).into_iter().map(|happened| happened.event);
    assert_eq!(lines(events), ["Broker 1 crashed. The rest of the cluster does not know yet."]);
}

#[test]
fn every_command_of_a_menu_has_its_own_sentence() {
    let sentences = crate::catalog::read("messages/en/events.ftl");
    // The commands that change the cluster and that a menu of the page offers.
    let commands =
        scenario::language::registry::COMMANDS.iter().filter(|spec| spec.group.acts() && !spec.menu.targets.is_empty());
    let with_own_event = ["produce", "fail-disk", "repair-disk", "replace-disk"];
    for name in commands.map(|spec| spec.name.replace(' ', "-")).filter(|name| !with_own_event.contains(&&**name)) {
        assert!(sentences.contains(&format!("[{name}]")), "event-acted lacks {name}");
    }
}

#[test]
fn an_act_on_a_disk_names_its_directory() {
    for (command, ending) in
        [("fail", "failed"), ("repair", "was repaired"), ("replace", "was replaced with an empty one")]
    {
        let story = format!("cluster brokers=1 log.dirs=/a,/b\nfail-disk b1 /b\nbegin\n{command}-disk b1 /b");
        let mut session = SessionView::open(&story).unwrap();
        let logged = lines(session.events_between(0, u64::MAX, 9).into_iter().map(|happened| happened.event));
        assert!(logged.contains(&format!("The disk for /b on broker 1 {ending}.")), "{logged:?}");
    }
}

/// The whole log of a story, joined by line feeds.
fn log_of(story: &str) -> String {
    let events = SessionView::open(story).unwrap().events_between(0, u64::MAX, usize::MAX);
    let catalog = Catalog::english();
    Vec::from_iter(log(&events).iter().map(|line| catalog.format(&line.message))).join("\n")
}

/// The stage is the page's picture of the logs. It names a record by its key, or else by a letter.
#[test]
fn records_are_named_as_on_the_stage_all_along_their_way() {
    let log = log_of(
        "cluster brokers=2\ntopic t assignment=1,2\nconsume t-0\nbegin
        produce t value=v\nsettle\nproduce t value=v count=5\nsettle\nproduce t x\nproduce t y\nsettle
        cut b1-b2\nproduce t old acks=1\nrun 1s\ncrash b1\nheal b1-b2\nrun 12s\nproduce t new\nrun 1s\nstart b1\nrun 3s",
    );
    for part in [
        "producer sent record A to broker 1",
        "Broker 1 appended record A (offset 0).",
        "Broker 1 responded to broker 2 with 5 records from B to F (offsets 1–5)",
        "Broker 2 replicated records x and y (offsets 6–7) from",
        "record A (offset 0) is now committed",
        "producer got an acknowledgement for record A (offset 0) after",
        "consumer read record A (offset 0),",
        "Broker 2 appended record new (offset 8).",
        "does not have record old (offset 8)",
    ] {
        assert!(log.contains(part), "{part}\n\n{log}");
    }
}

#[test]
fn a_finite_stream_names_its_records_only_if_it_is_not_drawn_as_a_tape() {
    let log_of_stream =
        |stream| log_of(&format!("cluster brokers=1\ntopic t assignment=1\nbegin\nproduce t k{{n}} {stream}\nrun 1s"));
    for (stream, is_named) in [("count=99 rate=10", true), ("count=100 rate=9", true), ("count=100 rate=10", false)] {
        let log = log_of_stream(stream);
        assert_eq!((log.contains("record k5"), log.contains("offset 5")), (is_named, true), "{stream}\n\n{log}");
    }
}

#[test]
fn a_client_keeps_its_name_at_the_start_of_a_sentence() {
    let log = log_of("cluster brokers=1\nproducer billing\nbegin\npause billing\nresume billing\nstop billing\nrun 1s");
    assert!(log.starts_with("Client billing paused") && !log.contains("Billing"), "{log}");
}

#[test]
fn a_batch_is_not_named_after_records_that_went_to_another_partition() {
    let sends = String::from_iter((0..10).map(|n| format!("produce t k{n} partition={}\n", n % 2)));
    let log = log_of(&format!("cluster brokers=1\ntopic t assignment=1/1\nbegin\n{sends}settle"));
    assert!(log.contains("appended 5 records from k0 to k8") && !log.contains("k0 to k4"), "{log}");
}

#[test]
fn limits_and_what_follows_from_them_are_in_the_log() {
    let log = log_of(
        "cluster brokers=3 racks=a,a,b log.retention.check.interval.ms=1000\ntopic t assignment=1,2 segment.bytes=1048576 retention.bytes=1
        run 30s\nbegin\nbandwidth rack=a 10MB/s only=disk\ncapacity b2 1.5MB\nproduce t value=v size=600KB count=5\nrun 20s
        capacity b2 off\nstart b2\nrun 5s\nreassign t-0 replicas=1,3 throttle=2MB/s\nrun 5s\nreassign verify t-0\nsplit rack=a b3\nrun 1s",
    );
    for part in [
        "An operator limited the disk bandwidth of brokers 1 and 2 to 10 MB/s.",
        "The disk space on broker 2 was set to 1.5 MB.",
        "producer was given 5 records to send to t. Each value was 600 KB.",
        "Broker 2 halted because a write didn't fit on its disk (1.2 MB of 1.5 MB used).",
        "because the log exceeded retention.bytes.",
        "Broker 2 started log recovery",
        "Broker 2 discarded its log, which ended at offset 2,",
        "An operator asked to reassign t-0 to replicas 1, 3. The throttle was 2 MB/s.",
        "Broker 3's follower throttle was set to 2 MB/s.",
        "Broker 1's leader throttle was cleared.",
        "An operator verified the reassignment of t-0.",
        "The network was split, with brokers 1 and 2 on one side and broker 3 on the other.",
    ] {
        assert!(log.contains(part), "{part}\n\n{log}");
    }
    assert!(!log.contains("crashed"), "{log}");
}

#[test]
fn a_follower_that_never_caught_up_has_no_time_of_lag() {
    let proposed = Event::IsrProposed {
        broker: 1,
        partition: "orders-0".into(),
        from: vec![1, 3],
        to: vec![1],
        out_of_sync: vec![OutOfSyncView { broker: 3, log_end_offset: -1, behind_for: -1 }],
        caught_up: Vec::new(),
    };
    assert!(lines([proposed])[0].ends_with("broker 3 had never caught up to this leader's log end offset."));
}

#[test]
fn a_halt_names_its_recorded_cause() {
    let story =
        "cluster brokers=1 controllers=3\ntopic t assignment=1\nbegin\nlose-disk c1 c2 c3\nstart c1 c2 c3\nrun 10s";
    let mut session = SessionView::open(story).unwrap();
    let end = session.timeline(0).end.position;
    let all = lines(session.events_between(0, end, usize::MAX).into_iter().map(|happened| happened.event));
    let halt = "Broker 1 halted because the quorum leader is missing metadata that it knows was committed.";
    assert!(all.iter().any(|line| line == halt), "{all:?}");
}

/// KafkaProducer.doSend throws outside a transaction, before the record is queued.
#[test]
fn a_send_that_fails_within_its_call_is_an_event() {
    let story = "cluster brokers=3\ntopic t assignment=1\nproducer w transactional.id=x\nrun 3s\n\
        produce t a from=w\nrun 1s\nbegin\nproduce t b from=w";
    let mut session = SessionView::open(story).unwrap();
    let logged = lines(session.events_between(0, u64::MAX, 9).into_iter().map(|happened| happened.event));
    // One sentence for the call, and one for the record.
    assert_eq!(logged.iter().filter(|line| line.contains("IllegalStateException")).count(), 2, "{logged:?}");
}
