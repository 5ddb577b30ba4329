//! Checks the published trial of random stories against its recordings.

use std::fs;

use lab::random::ends_the_same;
use lab::recording::{Line, Partition, Recording};

use crate::page::trials;

fn recording_of(seed: u64) -> Option<Recording> {
    let text = fs::read_to_string(format!("{}/random/seed_{seed}.jsonl", env!("CARGO_MANIFEST_DIR"))).ok()?;
    Some(Recording::parse(&text).expect("a valid recording"))
}

fn matching_seeds() -> impl Iterator<Item = u64> {
    let trial = trials().random;
    let seeds = (trial.first_seed..).take(trial.count);
    seeds.filter(move |seed| !trial.differed.contains_key(seed) && !trial.not_run.contains_key(seed))
}

#[test]
fn the_seeds_that_matched_still_do() {
    for seed in matching_seeds() {
        assert_eq!(recording_of(seed).as_ref().map(ends_the_same), Some(Ok(true)), "seed {seed}");
    }
}

#[test]
fn another_leader_isr_log_or_high_watermark_is_another_ending() {
    let edits: [fn(&mut Partition); 4] = [
        |partition| partition.leader += 1,
        |partition| partition.isr.push(9),
        |partition| partition.on.values_mut().for_each(|replica| replica.log.push((99, 0, None, None))),
        |partition| partition.on.values_mut().for_each(|replica| replica.hw = 99.into()),
    ];
    for edit in edits {
        let mut recording = matching_seeds().find_map(recording_of).expect("a recording");
        let last = recording.lines.iter_mut().rev().find_map(|line| match line {
            Line::Snapshot(snapshot) => snapshot.partitions.values_mut().next(),
            _ => None,
        });
        edit(last.expect("a partition"));
        assert_eq!(ends_the_same(&recording), Ok(false));
    }
}
