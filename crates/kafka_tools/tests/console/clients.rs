//! The console producer and consumer.

use kafka_tools::TOOLS;
use replication::base::id::NodeId;
use scenario::facts::state;
use scenario::printed::console_consumer::Formatter;
use scenario::printed::{ConsoleCache, Tool};
use scenario::session::Session;

use crate::terminal::{READ, STORY, Terminal, assert_contains};

/// What each console client that is still running has printed.
fn outputs(terminal: &mut Terminal) -> Vec<String> {
    terminal.jobs().into_iter().map(|job| job.output).collect()
}

#[test]
fn any_text_is_carried_unchanged_and_a_running_consumer_follows_the_position() {
    let mut terminal = Terminal::open(STORY);
    let lines = ["a \"b\" \\ c\td", "  # x=1 | y", "“curly” – é\u{a0}🙂", "<b>5 s</b>"];
    let before = terminal.position();
    terminal.enter("kafka-console-consumer --topic orders");
    let started = terminal.position();
    terminal.enter("kafka-console-producer --topic orders");
    for line in lines {
        terminal.enter(line);
    }
    terminal.stop();
    terminal.enter("sleep 1");
    assert_eq!(outputs(&mut terminal), [lines.join("\n") + "\n"]);
    // Going back in the run takes the consumer, and what it has printed, back too.
    terminal.session.history_mut().seek(before);
    assert_eq!(terminal.jobs(), []);
    terminal.session.history_mut().seek(started);
    assert_eq!(outputs(&mut terminal), [""]);
    assert_eq!(terminal.stop().output, "Processed a total of 0 messages\n");
    let cluster = &terminal.session.history().world().cluster;
    assert_eq!(cluster.client_named("console-producer"), None);
    assert_eq!(state(cluster, NodeId::Client(cluster.client_named("console-consumer").unwrap())), "down");
}

#[test]
fn a_numbered_series_is_one_story_line_and_every_record_is_piped() {
    let mut terminal = Terminal::open(STORY);
    let read = terminal.enter(&format!("seq 2000 | kafka-console-producer --topic orders; {READ} | cat")).output;
    assert_eq!(read, terminal.enter("seq 2000").output);
    assert_eq!(terminal.session.text().matches("\nproduce ").count(), 1);
}

#[test]
fn a_rejection_below_min_isr_is_reported_after_three_retries() {
    let output =
        Terminal::open(STORY).enter("stop b2 b3; sleep 10; echo x | kafka-console-producer --topic orders").output;
    assert_eq!(output.matches("attempts left). Error: NOT_ENOUGH_REPLICAS").count(), 3);
    assert_contains(&output, "NotEnoughReplicasException");
}

#[test]
fn a_missing_topic_is_created_and_what_is_not_modelled_is_named() {
    let printed = Terminal::open(STORY).enter(
        "echo x | kafka-console-producer --compression-codec --topic fresh --command-property client.id=me; \
         kafka-get-offsets --topic fresh",
    );
    assert_eq!(printed.output, "fresh:0:1\n");
    for part in ["--compression-codec", "client.id", "auto.create.topics.enable"] {
        assert_contains(&printed.notes, part);
    }
}

/// Source: ConsoleConsumer.ConsumerWrapper.resetUnconsumedOffsets.
#[test]
fn a_group_commits_only_the_records_that_were_printed() {
    let mut terminal = Terminal::open(&STORY.replace("brokers=4", "brokers=4 offsets.topic.num.partitions=1"));
    terminal.enter("seq 5 | kafka-console-producer --topic orders");
    let read = "kafka-console-consumer --include 'ord.*' --group g --from-beginning --max-messages 2 2>/dev/null";
    assert_eq!(terminal.enter(&format!("{read}; {read}")).output, "1\n2\n3\n4\n");
}

#[test]
fn a_consumer_that_exits_after_its_last_message_runs_again_after_a_seek_back() {
    let story = format!("{STORY}\nconsumer app\nconsume orders-0 by=app\nproduce orders k count=2\nrun 2s");
    let mut session = Session::open(&story, TOOLS).unwrap();
    let formatter = Formatter { max_messages: Some(2), ..Formatter::default() };
    let tool = Tool::ConsoleConsumer { name: "app".into(), formatter };
    let mut cache = ConsoleCache::default();
    for (position, has_exited) in [(session.end().position, true), (session.begin().position, false)] {
        session.history_mut().seek(position);
        assert_eq!(cache.print(session.history_mut(), &tool).unwrap().done, has_exited);
    }
}
