//! Leaves out the steps of an answer that tell the reader nothing new, so that the rest reads as one explanation.

use super::{Answer, Step};
use crate::{Arg, Message};

/// The first message of each pair is implied by the second, if that has all of its arguments too.
const IMPLIED: [(&str, &str); 3] = [
    ("why-not-in-isr", "why-not-elected-not-in-isr"),
    ("why-broker-is-shutting-down", "why-not-elected-shutting-down"),
    ("why-asked", "why-request-not-arrived"),
];

pub(super) fn condense(Answer { title, summary, mut chain }: Answer) -> Answer {
    // The question already says that the broker is out of the ISR, so the answer starts with the reason.
    let restates_question = title.id == "asked-not-in-isr"
        && matches!(&chain[..], [first, next, ..] if first.message.arg("broker") == next.message.arg("broker"));
    if restates_question {
        chain.remove(0);
    }
    Answer { title, summary, chain: without_redundant_steps(chain, &mut Vec::new()) }
}

/// `said` collects the steps that the answer has kept so far. A chain never loses its root cause, or the step that
/// "explained above" refers to, and it starts with its subject even if that is a repeat.
fn without_redundant_steps(chain: Vec<Step>, said: &mut Vec<Message>) -> Vec<Step> {
    let mut kept: Vec<Step> = Vec::new();
    let mut steps = chain.into_iter().peekable();
    while let Some(Step { message, branches }) = steps.next() {
        let is_known = kept.last().is_some_and(|last| said.contains(&message) || is_implied(&message, &last.message));
        let next = steps.peek().filter(|next| next.message.id != "why-as-above");
        if next.is_some_and(|next| is_known || is_implied(&message, &next.message)) {
            continue;
        }
        said.push(message.clone());
        let branches = merge_alike(branches).into_iter().map(|branch| without_redundant_steps(branch, said)).collect();
        kept.push(Step { message, branches });
    }
    kept
}

fn is_implied(message: &Message, by: &Message) -> bool {
    IMPLIED.iter().any(|(implied, implying)| message.id == *implied && by.id == *implying)
        && message.args.iter().all(|arg| by.args.contains(arg))
}

/// Of branches that say the same about different processes, the first stays, followed by one that names the others.
fn merge_alike(branches: Vec<Vec<Step>>) -> Vec<Vec<Step>> {
    let mut groups: Vec<(Vec<Step>, Vec<String>)> = Vec::new();
    for branch in branches {
        let alike = groups.iter().position(|(first, _)| are_alike(first, &branch));
        match alike {
            Some(index) => groups[index].1.extend(process_of(&branch)),
            None => groups.push((branch, Vec::new())),
        }
    }
    let mut merged = Vec::new();
    for (first, nodes) in groups {
        merged.push(first);
        if !nodes.is_empty() {
            merged.push(vec![Step { message: message!("why-same-for", nodes), branches: Vec::new() }]);
        }
    }
    merged
}

/// The name of the process that a branch is about, such as `b2`.
fn process_of(branch: &[Step]) -> Option<String> {
    let message = &branch.first()?.message;
    match message.arg("broker") {
        Some(Arg::Number(id)) => Some(format!("b{id}")),
        _ => message.text_arg("node").map(String::from),
    }
}

fn are_alike(one: &[Step], other: &[Step]) -> bool {
    let (Some(process), Some(other_process)) = (process_of(one), process_of(other)) else { return false };
    let processes = (process, other_process);
    let are_steps_alike = |(one, other): (&Step, &Step)| {
        let mut args = one.message.args.iter().zip(&other.message.args);
        one.message.id == other.message.id
            && one.branches == other.branches
            && args.all(|((name, one), (_, other))| are_args_alike(name, one, other, &processes))
    };
    processes.0 != processes.1 && one.len() == other.len() && one.iter().zip(other).all(are_steps_alike)
}

/// Each argument may name its own branch's process, and durations may differ by 1 ms or 5%.
fn are_args_alike(name: &str, one: &Arg, other: &Arg, processes: &(String, String)) -> bool {
    match (one, other) {
        _ if one == other => true,
        (Arg::Text(one), Arg::Text(other)) => *one == processes.0 && *other == processes.1,
        (Arg::Number(one), Arg::Number(other)) if name == "broker" => {
            (format!("b{one}"), format!("b{other}")) == *processes
        }
        (Arg::Number(one), Arg::Number(other)) if name.ends_with("ago") || name.ends_with("_in") => {
            one.abs_diff(*other) <= (one.unsigned_abs() / 20).max(1000)
        }
        _ => false,
    }
}
