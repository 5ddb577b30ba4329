//! The commands that play stories: `run`, `trace`, `check` and `digests`.

use scenario::catalog::STORIES;
use scenario::checking::{finding_text, unexpected};
use scenario::language::error::StoryError;
use scenario::language::value::print_duration;
use scenario::recording::recording;
use scenario::runner::{Runner, run};
use scenario::story::Story;
use simulation::invariant::Seen;

use crate::input::read_story;

type Outcome = Result<(), String>;

fn named(story: &str) -> impl Fn(StoryError) -> String {
    move |error| format!("{story}: {error}")
}

pub fn played(name: &str, text: &str) -> Result<(Story, Runner), String> {
    let story = Story::parse(text).map_err(named(name))?;
    let runner = run(&story).map_err(named(name))?;
    Ok((story, runner))
}

pub fn play(name: &str, every_step: bool) -> Outcome {
    let (story, mut runner) = played(name, &read_story(name, &[])?)?;
    out!("{}", recording(&mut runner, every_step || story.traces_all()));
    let mark = runner.mark();
    outln!("{} steps, {} of model time", mark.position, print_duration(mark.time));
    Ok(())
}

pub fn check(files: &[&str]) -> Outcome {
    let wrong: Vec<String> = files.iter().filter_map(|file| check_one(file).err()).collect();
    if wrong.is_empty() { Ok(()) } else { Err(wrong.join("\n")) }
}

/// What the story expects, and every invariant on the way. What is found because a rule is switched off is printed.
fn check_one(file: &str) -> Outcome {
    let (story, mut runner) = played(file, &read_story(file, &[])?)?;
    let found = unexpected(&story, &mut runner.history, &mut Seen::default());
    let world = runner.history.world();
    for (at, finding) in runner.history.track().findings() {
        outln!("{file}: {}", finding_text(world, *at, finding));
    }
    let texts: Vec<String> =
        found.iter().map(|(at, finding)| format!("{file}: {}", finding_text(world, *at, finding))).collect();
    if texts.is_empty() { Ok(()) } else { Err(texts.join("\n")) }
}

pub fn digests() -> Outcome {
    for listed in STORIES {
        let (_, runner) = played(listed.name, listed.text)?;
        let world = runner.history.world();
        let (state, outcome) = (world.state_digest(), world.outcome_digest());
        outln!("{} {state:016x} {outcome:016x}", listed.name);
    }
    Ok(())
}
