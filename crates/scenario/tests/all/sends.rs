//! The history's index of the acts that send records.

use kafka_tools::TOOLS;
use replication::base::id::RecordId;
use scenario::session::Session;

/// For each record of the producer: its key, or else its place among the records without a key.
fn names(session: &Session) -> Vec<String> {
    let history = session.history();
    let producer = history.world().cluster.client_named("p").unwrap();
    let origins = (0..).map_while(|n| history.origin_of(RecordId { producer, n }, history.position()));
    origins.map(|origin| origin.key().unwrap_or_else(|| origin.letters_used.to_string())).collect()
}

#[test]
fn records_are_found_among_sends_and_feeds_and_forgotten_by_an_undo() {
    let story = "cluster brokers=1\ntopic t\nproducer p\nbegin\nproduce t value=v count=2 from=p\n\
                 produce t f{n} count=2 rate=10 from=p\nrun 1s\nproduce t k from=p\nrun 1s";
    let mut session = Session::open(story, TOOLS).unwrap();
    let end = session.end().position;
    session.act(end, "produce t value=v count=3 from=p").unwrap();
    assert_eq!(names(&session), ["0", "1", "f0", "f1", "k", "2", "3", "4"]);
    session.undo_to(end);
    session.act(end, "produce t value=v from=p").unwrap();
    assert_eq!(names(&session), ["0", "1", "f0", "f1", "k", "2"]);
}

/// The topic and value of each record of the producer.
fn arguments(session: &Session) -> Vec<String> {
    let history = session.history();
    let producer = history.world().cluster.client_named("p").unwrap();
    let sent = 0..history.world().cluster.sent_by(producer);
    let all = sent.map(|n| history.send_arguments(RecordId { producer, n }).unwrap());
    all.map(|it| format!("{}:{}", it.topic.unwrap(), it.value.unwrap())).collect()
}

#[test]
fn the_arguments_of_feeds_that_interleave_are_told_apart() {
    let story = "cluster brokers=1\ntopic t\ntopic u\nproducer p\nbegin\nproduce t a{n} rate=10 endless=true from=p\n\
                 run 150ms\nproduce u b{n} rate=10 count=2 from=p\nrun 120ms\nproduce u k from=p\nrun 150ms";
    let mut session = Session::open(story, TOOLS).unwrap();
    assert_eq!(arguments(&session), ["t:a0", "t:a1", "u:b0", "t:a2", "u:b1", "u:k", "t:a3", "t:a4"]);
    let second_feed = session.acts().find(|act| act.line.text.contains("b{n}")).unwrap().from.position;
    session.act(second_feed, "run 200ms").unwrap();
    assert_eq!(arguments(&session), ["t:a0", "t:a1", "t:a2", "t:a3"]);
}

#[test]
fn a_line_can_send_any_text() {
    let story = r#"cluster brokers=1
        topic t
        producer p
        begin
        produce t value="{n}\u000d\u0000é\u00E9" count=2 literal=true from=p
        produce t value={n} from=p"#;
    let session = Session::open(story, TOOLS).unwrap();
    assert_eq!(arguments(&session), ["t:{n}\r\0éé", "t:{n}\r\0éé", "t:0"]);
}
