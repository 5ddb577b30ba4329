//! Follows *Try* through free play. Leaders and offsets follow from the assignments and from Kafka's rules.
//!
//! `HIGHWATER_SEEDS=200` runs more seeds, and `HIGHWATER_SEEDS=17..18` chosen ones.

mod detours;
mod lessons;
mod visitor;

use explain::narration::Action;
use scenario::free_play::CLUSTERS;

use self::visitor::{SECOND, Visitor, number_of, words_of};
use crate::narration::menus::Dice;
use crate::narration::random_acts::seeds_or;

/// How long a visitor lets the run go on between two presses, in ms. A rejected record expires after 2 minutes, and the
/// controller restores the preferred leaders every 5.
const WAITS_MILLIS: [u64; 10] = [0, 0, 70, 300, 1_100, 4_000, 15_000, 118_000, 140_000, 320_000];

/// Presses *Try* up to the essay, checks each lesson, and returns the words of each press with its captions.
fn follow_tour(mut wait_millis: impl FnMut(&Visitor) -> u64) -> Vec<(String, Vec<String>)> {
    let (mut visitor, mut pressed) = (Visitor::of(CLUSTERS[0]), Vec::new());
    loop {
        let millis = wait_millis(&visitor);
        visitor.waits(millis * 1000);
        let suggestion = visitor.awaits_suggestion().expect("something is suggested");
        assert!(pressed.len() < 60, "the tour does not end: {pressed:#?}");
        match suggestion.action {
            Action::Essay => return pressed,
            Action::Cluster { index } => visitor = Visitor::of(CLUSTERS[index as usize]),
            _ => {
                let before = visitor.board();
                visitor.presses(&suggestion);
                lessons::check(&mut visitor, &before, &suggestion);
            }
        }
        pressed.push((format!("{}{}", number_of(&suggestion), words_of(&suggestion)), visitor.captions.clone()));
    }
}

#[test]
fn the_tour_has_single_records_then_traffic_then_partitions() {
    let pressed = follow_tour(|_| 0);
    for (words, captions) in &pressed {
        println!("{words}\n    {}", captions.join("\n    "));
    }
    assert_eq!(
        Vec::from_iter(pressed.iter().map(|(words, _)| words)),
        [
            "1/11 send one record",
            "2/11 send one with acks=1",
            "3/11 crash the leader now",
            "4/11 start broker 1 again",
            "5/11 send one with acks=all",
            "6/11 crash the leader now",
            "7/11 start broker 2 again",
            "8/11 cut off a follower and send",
            "9/11 crash the other follower",
            "10/11 send another record",
            "11/11 repair both followers",
            "1/4 keep sending with acks=all",
            "2/4 switch to acks=1",
            "3/4 crash the leader now",
            "4/4 start broker 1 again",
            "three partitions",
            "1/3 crash broker 1",
            "2/3 start broker 1 again",
            "3/3 elect the preferred leader",
        ]
    );
    for (words, captions) in &pressed {
        assert!(captions.len() <= 5, "{words}: {captions:#?}");
    }
    let told = |step: usize| pressed[step - 1].1.join("\n");
    assert!(told(3).contains("Broker 2 is now the leader, in epoch 1. Record E is lost."), "{}", told(3));
    assert!(told(5).contains("Broker 1 rejected the write because it's no longer the leader."), "{}", told(5));
    // Broker 1 has restarted with the high watermark of its checkpoint, and has had no news since.
    assert!(told(6).contains("high watermark starts at the last value it knew"), "{}", told(6));
    for step in 5..=8 {
        assert!(
            ["stuck", "gone for good", "still waiting"].iter().all(|it| !told(step).contains(it)),
            "{}",
            told(step)
        );
    }
    let mut repaired = pressed[10].1.iter().filter(|caption| caption.contains("back in sync"));
    assert!(repaired.all(|caption| !caption.contains("being rejected")), "{}", told(11));
}

#[test]
fn every_lesson_is_shown_whatever_the_waits_between_presses() {
    // The whole tour takes longer than a detour, so it gets a quarter of the seeds.
    for seed in seeds_or(8).filter(|seed| seed % 4 == 1) {
        println!("seed {seed}");
        let mut dice = Dice::new(seed);
        let pressed = follow_tour(|visitor| match dice.pick(&WAITS_MILLIS).unwrap() {
            // Playback has paused, so time passes only for somebody who lets the moment go.
            _ if visitor.is_paused && dice.index_below(4) > 0 => 0,
            // Minutes of traffic take long to compute.
            millis if visitor.is_sending() && dice.index_below(4) > 0 => millis.min(15_000),
            millis => millis,
        });
        let mut steps = Vec::from_iter(pressed.iter().filter_map(|(words, _)| words.split(' ').next()));
        // A moment that has passed is offered again, and the controller may restore the preferred leader by itself.
        steps.dedup();
        steps.pop_if(|last| *last == "3/3");
        let all = "1/11 2/11 3/11 4/11 5/11 6/11 7/11 8/11 9/11 10/11 11/11 1/4 2/4 3/4 4/4 three 1/3 2/3";
        assert_eq!(steps.join(" "), all, "seed {seed}");
    }
}

#[test]
fn a_visitor_who_does_something_else_gets_the_fix_and_then_the_first_lesson_not_shown() {
    let mut visitor = Visitor::of(CLUSTERS[0]);
    visitor.does("produce orders value=v").does("crash b2 b3");
    assert!(visitor.follows().starts_with("start broker"));
    while !visitor.board().problems.is_empty() {
        assert!(visitor.follows().starts_with("start broker"));
    }
    assert_eq!(visitor.follows(), "2/11 send one with acks=1");
    // The moment passes.
    visitor.waits(SECOND);
    assert_eq!(visitor.follows(), "2/11 send one with acks=1");
}

#[test]
fn a_lesson_counts_whoever_has_started_it() {
    let mut visitor = Visitor::of(CLUSTERS[0]);
    visitor.does("produce orders value=v from=producer-acks-1");
    let pressed = [(); 3].map(|()| visitor.follows());
    assert_eq!(pressed, ["3/11 crash the leader now", "4/11 start broker 1 again", "1/11 send one record"]);
    // That record is as good as the one of step 5.
    assert_eq!(visitor.follows(), "6/11 crash the leader now");
}

#[test]
fn a_tape_skips_the_single_records() {
    let mut visitor = Visitor::of(CLUSTERS[0]);
    visitor.does("produce orders a rate=15 endless=true from=producer-acks-1");
    let pressed = [(); 3].map(|()| visitor.follows());
    assert_eq!(pressed, ["3/4 crash the leader now", "4/4 start broker 1 again", "1/4 keep sending with acks=all"]);
    assert_eq!(visitor.awaits_suggestion().unwrap().action, Action::Cluster { index: 1 });
}

#[test]
fn the_racks_have_their_own_suggestions_without_a_count() {
    let mut visitor = Visitor::of(CLUSTERS[2]);
    let pressed = [(); 3].map(|()| visitor.follows());
    assert_eq!(pressed, ["keep sending with acks=all", "take rack a down", "start rack a again"]);
}
