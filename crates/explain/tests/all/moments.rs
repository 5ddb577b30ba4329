//! *What if it had happened at another moment?*: the story that is written for an act of a run, and its sweep.

use explain::compare::what_if;
use explain::sweep::{SweepReport, SweepView};
use kafka_tools::TOOLS;
use scenario::catalog::STORIES;
use scenario::free_play::STORY as FREE_PLAY;
use scenario::runner::run;
use scenario::story::Story;

fn report(story: &str) -> SweepReport {
    let mut sweep = SweepView::start(story).unwrap_or_else(|error| panic!("{error}\n{story}")).unwrap();
    while !sweep.advance().unwrap() {}
    sweep.report()
}

#[test]
fn an_acks_1_record_is_lost_between_its_append_and_its_departure() {
    // D uses up the waiting fetches, so E has to wait for the next ones.
    let send = "produce orders value=order from=producer-acks-1";
    let text = format!("{FREE_PLAY}{send}\nrun 165ms\n{send}\nrun to 4s steps=0\ncrash b1\n");
    let acts = what_if(&text, "", None).acts;
    assert_eq!(Vec::from_iter(acts.iter().map(|act| act.change.as_str())), ["moment=1", "moment=2", "moment=3"]);
    assert_eq!(acts[2].label, "crash b1");
    let report = report(&what_if(&text, "Moment = 3", None).sweep.unwrap());
    let stretches = &report.bars[0].stretches;
    let lost = stretches.iter().position(|stretch| stretch.outcome == "lost").unwrap();
    // After linger.ms and 80 ms to the leader, the acknowledgement is on the wire. Broker 2, the next leader, is 170 ms
    // away, and so fetches again 340 ms after D has left.
    assert_eq!(stretches[lost].from / 1_000, 85);
    assert!(stretches[lost + 1].from >= 255_000);
    assert_eq!(stretches[lost].record.as_deref(), Some("E"));
    assert_eq!(stretches.last().unwrap().outcome, "safe");
}

#[test]
fn an_act_that_the_run_lacks_is_a_problem() {
    for change in ["moment=0", "moment=1", "moment=x"] {
        let result = what_if(FREE_PLAY, change, None);
        assert!(result.sweep.is_none() && result.problem.is_some(), "{change}");
    }
}

#[test]
fn the_sweep_of_the_author_is_used_for_its_act() {
    let text = include_str!("../../../scenario/tests/sweeps/leader_dies.story");
    assert_eq!(what_if(text, "moment=2", None).sweep.as_deref(), Some(text.trim_end()));
    assert!(!what_if(text, "moment=1", None).sweep.unwrap().contains("compare"));
}

#[test]
fn the_last_act_of_a_shipped_story_keeps_its_time_in_the_written_story() {
    for shipped in STORIES.iter().step_by(7) {
        let Some(act) = what_if(shipped.text, "", None).acts.pop() else { continue };
        let text = what_if(shipped.text, &act.change, None).sweep.unwrap();
        let mut story = Story::parse(&text, TOOLS).unwrap_or_else(|error| panic!("{}: {error}", shipped.name));
        story.lines.truncate(story.lines.iter().position(|line| line.text.starts_with("sweep ")).unwrap() + 1);
        let runner = run(&story).unwrap();
        assert_eq!(runner.mark().time - runner.context.begin_time, act.time, "{}", shipped.name);
    }
}
