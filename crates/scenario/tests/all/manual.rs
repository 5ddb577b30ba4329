//! What the introduction of docs/reference/story-language.md claims.

use kafka_tools::TOOLS;
use scenario::language::grammar;
use scenario::session::Session;
use scenario::story::Story;
use scenario::sweep;

fn check_runs(story: &str) {
    Session::open(story, TOOLS).unwrap_or_else(|error| panic!("{error}\n{story}"));
}

#[test]
fn the_examples_run() {
    let page = grammar::page();
    let examples = Vec::from_iter(page.split("```highwater\n").skip(1));
    assert_eq!(examples.len(), 3);
    for example in examples {
        let text = example.split_once("```").unwrap().0;
        check_runs(text);
        sweep::check(&Story::parse(text, TOOLS).unwrap()).unwrap();
    }
}

#[test]
fn stop_start_and_run_until_return_alike_before_and_after_begin() {
    for begin in ["", "begin"] {
        check_runs(&format!(
            "cluster brokers=2
            topic t assignment=1,2
            {begin}
            stop b1
            expect b1.t-0 role=leader
            run until t-0 leader=2
            expect b2.t-0 role=follower
            run until b1 state=down
            start b1
            expect b1 state=starting"
        ));
    }
}

#[test]
fn topic_waits_only_before_begin() {
    check_runs("cluster brokers=1\ntopic t\nexpect b1.t-0 role=leader\nbegin\ntopic u\nexpect c1 GlobalTopicCount=1");
}
