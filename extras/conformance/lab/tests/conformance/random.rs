//! Checks the published trial of random stories against its recordings.

use std::fs;
use std::path::Path;

use lab::compare::with_engine;
use lab::random::ends_the_same;
use lab::recording::{Line, Partition, Recording};

use crate::page::trials;

/// The first tries. Its folder `earlier` has other seeds that ended the same.
const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/random");

fn read(path: impl AsRef<Path>) -> Recording {
    Recording::parse(&fs::read_to_string(path).expect("a recording")).expect("a valid recording")
}

fn first_tries_that_matched() -> impl Iterator<Item = Recording> {
    let trial = trials().random;
    let seeds = (trial.first_seed..).take(trial.count);
    let matched = seeds.filter(move |seed| !trial.differed.contains_key(seed) && !trial.not_run.contains_key(seed));
    matched.map(|seed| read(format!("{FOLDER}/seed_{seed}.jsonl")))
}

#[test]
fn the_seeds_that_matched_still_do() {
    let earlier =
        fs::read_dir(format!("{FOLDER}/earlier")).expect("a folder").map(|file| read(file.expect("a file").path()));
    for recording in first_tries_that_matched().chain(earlier) {
        assert_eq!(ends_the_same(&recording), Ok(true), "{}", recording.header.story);
    }
}

/// In each of these, an isolated leader asks in vain to shrink its ISR.
#[test]
fn a_request_on_a_cut_link_counts_on_neither_side() {
    for seed in ["seed_2008", "seed_2026", "seed_2032", "seed_2038", "earlier/seed_1013"] {
        let comparison = with_engine(&read(format!("{FOLDER}/{seed}.jsonl")), None).expect("the engine plays it");
        assert!(comparison.differences.is_empty(), "{:?}", comparison.differences);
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
        let mut recording = first_tries_that_matched().next().expect("a recording");
        let last = recording.lines.iter_mut().rev().find_map(|line| match line {
            Line::Snapshot(snapshot) => snapshot.partitions.values_mut().next(),
            _ => None,
        });
        edit(last.expect("a partition"));
        assert_eq!(ends_the_same(&recording), Ok(false));
    }
}
