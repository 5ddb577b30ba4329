//! `fuzz` runs many seeds; `mutations` does so with one of Kafka's rules switched off at a time.
//!
//! Seeds are independent and run on one thread per core. Wall time is used only for the printed rate.

#![allow(clippy::disallowed_types, reason = "a rate needs a clock; no run depends on it")]
#![allow(clippy::float_arithmetic, reason = "figures for people")]

use std::fs;
use std::path::PathBuf;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

use explorer::{Found, GROUP_MUTATIONS, MUTATIONS, Plan, QUORUM_MUTATIONS, TRANSACTION_MUTATIONS, fuzz as walk};
use replication::base::rule::Rule;
use scenario::language::limits::CONTROLLERS;

/// The folder for stories that reproduce a finding.
const KEPT: &str = "target/fuzz";

struct Options {
    from: u64,
    seeds: u64,
    plan: Plan,
}

fn options(words: &[&str]) -> Result<Options, String> {
    let mut options = Options { from: 1, seeds: 200, plan: Plan::default() };
    let mut words = words.iter();
    while let Some(word) = words.next() {
        if *word == "--groups" {
            options.plan.groups = true;
            continue;
        }
        if *word == "--transactions" {
            options.plan.transactions = true;
            continue;
        }
        let value = words.next().ok_or(format!("{word} needs a value"))?;
        let number = || value.parse::<u64>().map_err(|_| format!("{word}: {value} is not a whole number"));
        match *word {
            "--seeds" => options.seeds = number()?,
            "--from" => options.from = number()?,
            "--minutes" => options.plan.length = number()?.min(50) * 60_000_000,
            "--controllers" => match number()? {
                count if (1..=CONTROLLERS as u64).contains(&count) => options.plan.controllers = Some(count),
                _ => return Err(format!("{word}: expected an integer from 1 to {CONTROLLERS}")),
            },
            "--without" => options.plan.without = value.split(',').map(rule).collect::<Result<_, _>>()?,
            _ => {
                return Err(format!(
                    "{word}: expected --seeds, --from, --minutes, --controllers, --groups, --transactions or --without"
                ));
            }
        }
    }
    Ok(options)
}

fn rule(name: &str) -> Result<&'static str, String> {
    let known = Rule::ALL.iter().find(|rule| rule.name() == name);
    let names = || Rule::ALL.iter().map(|rule| rule.name()).collect::<Vec<_>>().join(", ");
    known.map(|rule| rule.name()).ok_or_else(|| format!("no rule is called {name}; there are {}", names()))
}

pub fn fuzz(words: &[&str]) -> Result<(), String> {
    let Options { from, seeds, plan } = options(words)?;
    let begin = Instant::now();
    let ran = run(from, seeds, &plan, usize::MAX);
    let seconds = begin.elapsed().as_secs_f64();
    for (seed, found) in &ran.found {
        outln!("seed {seed}, step {}: {}", found.position, found.text);
        outln!("  {}", keep(*seed, found)?);
    }
    for seed in &ran.panicked {
        outln!("seed {seed} panicked");
    }
    let failed = ran.found.len() + ran.panicked.len();
    outln!(
        "{} seeds from {from}, {} steps in {seconds:.0} s: {:.1} seeds/s, {:.2} M steps/s, {failed} found something",
        ran.seeds,
        ran.steps,
        ran.seeds as f64 / seconds,
        ran.steps as f64 / seconds / 1e6,
    );
    if failed == 0 { Ok(()) } else { Err(format!("{failed} of {} seeds failed", ran.seeds)) }
}

pub fn mutations(words: &[&str]) -> Result<(), String> {
    let Options { from, seeds, plan } = options(words)?;
    let mut unnoticed = Vec::new();
    let mutations = if plan.transactions {
        &TRANSACTION_MUTATIONS[..]
    } else if plan.groups {
        &GROUP_MUTATIONS[..]
    } else if plan.controllers.is_some() {
        &QUORUM_MUTATIONS[..]
    } else {
        &MUTATIONS
    };
    for mutation in mutations {
        let plan = Plan { without: mutation.rules.to_vec(), ..plan.clone() };
        let ran = run(from, seeds, &plan, 1);
        let rules = mutation.rules.join(", ");
        if let Some(seed) = ran.panicked.first() {
            return Err(format!("without {rules}: seed {seed} panicked"));
        }
        match ran.found.first() {
            Some((seed, found)) => {
                let place = keep(*seed, found)?;
                outln!("without {rules}: {} at seed {seed}, number {} of them; {place}", found.what, seed - from + 1);
            }
            None => {
                outln!("without {rules}: nothing in {seeds} seeds");
                unnoticed.push(rules);
            }
        }
    }
    if unnoticed.is_empty() { Ok(()) } else { Err(format!("not noticed: {}", unnoticed.join(", "))) }
}

#[derive(Default)]
struct Ran {
    seeds: u64,
    steps: u64,
    found: Vec<(u64, Found)>,
    panicked: Vec<u64>,
}

/// Runs seeds until all are done or `enough` of them have failed.
fn run(from: u64, seeds: u64, plan: &Plan, enough: usize) -> Ran {
    let next = AtomicU64::new(from);
    let ran = Mutex::new(Ran::default());
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    let done = ran.lock().map_or(true, |ran| ran.found.len() >= enough);
                    if seed >= from.saturating_add(seeds) || done {
                        return;
                    }
                    // The panic's message is printed; the other seeds of a long run still count.
                    let outcome = std::panic::catch_unwind(|| walk(seed, plan));
                    let mut ran = ran.lock().expect("no thread panics while it holds this");
                    ran.seeds += 1;
                    let Ok(outcome) = outcome else {
                        ran.panicked.push(seed);
                        continue;
                    };
                    ran.steps += outcome.steps;
                    ran.found.extend(outcome.found.map(|found| (seed, found)));
                }
            });
        }
    });
    let mut ran = ran.into_inner().expect("all threads have ended");
    ran.found.sort_by_key(|(seed, _)| *seed);
    ran
}

/// Saves the reproducing story and returns its path.
fn keep(seed: u64, found: &Found) -> Result<String, String> {
    let place = PathBuf::from(KEPT).join(format!("seed_{seed}_{}.story", found.what.to_lowercase()));
    let written = fs::create_dir_all(KEPT).and_then(|()| fs::write(&place, &found.story));
    written.map_err(|error| format!("{}: {error}", place.display()))?;
    Ok(place.display().to_string())
}
