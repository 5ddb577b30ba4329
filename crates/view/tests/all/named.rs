//! What the engine names for the page: clients, partitions, the timeline's moments, and the work that a link may cause.

use scenario::free_play::CLUSTERS;
use view::board::viewport::Viewport;
use view::session::SessionView;
use view::story::link::work_limit;
use view::timeline::lane::{Columns, PartitionChange};
use view::timeline::named::ActMoment;

fn open(lines: &str) -> SessionView {
    let story = format!("cluster brokers=3\ntopic t assignment=1,2,3\n{lines}");
    SessionView::open(&story).unwrap_or_else(|error| panic!("{}", error.message))
}

/// `node → name`, with the translatable word in brackets.
fn client_names(view: &mut SessionView) -> Vec<String> {
    let shown = view.timeline(0).clients.into_iter().map(|it| match it.suffix {
        Some(suffix) => format!("{} → [{:?}]{suffix}", it.node, it.role),
        None => format!("{} → {}", it.node, it.name),
    });
    shown.collect()
}

#[test]
fn only_a_stand_in_shares_the_name_of_the_producer() {
    let declared = "producer producer-acks-1\nproducer producer\nconsumer consumer-2\nconsumer producer-3";
    assert_eq!(
        client_names(&mut open(declared)),
        [
            "producer-acks-1 → producer-acks-1",
            "producer → [Producer]",
            "consumer-2 → [Consumer]-2",
            "producer-3 → producer-3"
        ]
    );
    let started = "producer producer\nproducer shop\nproduce t k acks=1\nproduce t k acks=1 from=shop";
    assert_eq!(
        client_names(&mut open(started)),
        ["producer → [Producer]", "shop → shop", "producer-acks-1 → [Producer]", "shop-acks-1 → shop-acks-1"]
    );
    let mut free_play = SessionView::open(CLUSTERS[0]).unwrap();
    assert_eq!(client_names(&mut free_play)[1..3], ["producer-acks-1 → [Producer]", "producer-acks-0 → [Producer]"]);
    assert_eq!((free_play.timeline(0).is_free_play, open("").timeline(0).is_free_play), (Some(true), None));
}

#[test]
fn a_partition_has_its_topic_and_number() {
    let ids = open("topic t-1 partitions=2 replication-factor=1").timeline(0).partition_ids;
    assert_eq!(Vec::from_iter(ids.iter().map(|id| (&*id.topic, id.number))), [("t", 0), ("t-1", 0), ("t-1", 1)]);
}

#[test]
fn a_failover_with_a_loss_has_its_moments() {
    let mut view = open(
        "producer p acks=1\nbegin\nproduce t kept from=p\nsettle\nproduce t x count=2 from=p\nsettle\nisolate b1\n\
         produce t gone from=p\nrun 1s\ncrash b1\nrun 12s\nheal all\nstart b1\nrun 12s",
    );
    let timeline = view.timeline(0);
    use ActMoment::*;
    let moments = Vec::from_iter(timeline.acts.iter().flat_map(|act| act.moment.clone()));
    assert_eq!(moments, [Send, Send, Change, Send, Change, Repair, Repair]);
    let changes = view.lanes(&Columns::default(), &[0], &[]).moments.into_iter().map(|moment| moment.change);
    assert_eq!(
        Vec::from_iter(changes),
        [PartitionChange::Leader { leader: Some(2) }, PartitionChange::Isr { size: 3 }]
    );
    let sends = view.board(timeline.end.position, &Viewport::default()).sends;
    assert_eq!(
        Vec::from_iter(sends.iter().map(|send| (send.position, &*send.name, send.is_lost))),
        [(timeline.acts[0].position, "kept", false), (timeline.acts[3].position, "gone", true)]
    );
}

#[test]
fn a_topic_that_is_created_again_continues_its_moments() {
    let mut view = open("begin\nrun 1s\ndelete-topic t\nrun 1s\ntopic t assignment=3,2,1\nrun 1s");
    assert_eq!(view.timeline(0).partitions, ["t-0", "t-0"]);
    let moments = view.lanes(&Columns::default(), &[0, 1], &[]).moments;
    assert_eq!(moments.last().map(|it| it.change), Some(PartitionChange::Leader { leader: Some(3) }));
}

#[test]
fn a_link_may_work_longer_if_time_ran_on_by_itself() {
    let story = "cluster brokers=3\ntopic t assignment=1,2,3\nsay start \"free-play\" \"endless=true\"";
    let usual = work_limit(story, "run to 1s steps=1\nproduce t \"endless=true\" # endless=true");
    assert_eq!(usual, work_limit("", ""));
    assert!(work_limit(story, "run to 1s steps=1\nproduce t k rate=5 endless=true") > usual);
    assert!(CLUSTERS.iter().all(|cluster| work_limit(cluster, "") > usual));
}
