//! The story commands of a challenge: the moves that a player may make, and the goal by which the run is judged.
//!
//! A line is *quoted* if it stands inside another, as `crash b1` does in `move "crash b1"`. `check`, in the help texts,
//! is the command `highwater check`.

use super::questions::misplaced;
use crate::language::command::{Command, Group, Lab, Line};
use crate::language::error::StoryError;
use crate::language::lesson::{Goal, GoalKind, LessonCommand, Lines, Move, quoted_formula, quoted_lines};
use crate::language::limits;
use crate::language::menu::Menu;
use crate::language::spec::{Arg, Args, BuildResult, Extra, Spec, count, optional, required};
use crate::language::value::Kind;

pub static COMMANDS: &[Spec] =
    &[CHALLENGE, MOVE, GOAL, GOAL_ONCE, GOAL_NEVER, HINT, SOLUTION, TRAP, ENDING, CLOSING, FINISH];

// What a line adds to the challenge's counts of `(moves, goals)`. A line that adds nothing is still passed to
// `count_challenge_parts`, which fails outside a challenge.
const ONE_MOVE: (usize, usize) = (1, 0);
const ONE_GOAL: (usize, usize) = (0, 1);
const NO_MOVE_OR_GOAL: (usize, usize) = (0, 0);

const TEXT: Arg = required("text", Kind::Text, "");

const CHALLENGE: Spec = Spec {
    name: "challenge",
    group: Group::Challenges,
    positional: &[
        required("task", Kind::Text, "what the player has to achieve, in one sentence"),
        optional("text", Kind::Text, "a description of the situation"),
    ],
    named: &[optional("shortest", Kind::Bool, "if true, `check` searches for a solution with fewer moves")],
    extra: Extra::Nothing,
    help: "Makes the story a challenge. From here on, only the moves that its `move` lines allow can change the \
           cluster.",
    example: "challenge \"Make broker 2 the leader.\"",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: challenge,
};

fn challenge(args: &mut Args<'_>) -> BuildResult {
    let lesson = &mut args.declared.lesson;
    // `lesson.challenge` counts the moves and the goals. Setting it to zero of each opens the challenge.
    if lesson.is_quoted || lesson.challenge.replace((0, 0)).is_some() || !args.declared.begun {
        return Err(misplaced(args, "a story has one challenge, which comes after `begin`"));
    }
    let (title, text) = (args.required_text("task"), args.text("text").unwrap_or_default());
    Ok(LessonCommand::Challenge { title, text, is_shortest: args.flag("shortest") }.into())
}

/// Adds this line's `(moves, goals)` to the challenge's counts. Fails outside a challenge, or above the limit.
fn count_challenge_parts(args: &mut Args<'_>, (added_moves, added_goals): (usize, usize)) -> Result<(), StoryError> {
    let Some((moves, goals)) = args.declared.lesson.challenge else {
        let is_quoted = args.declared.lesson.is_quoted;
        return Err(misplaced(
            args,
            if is_quoted { "it needs a line of its own" } else { "no `challenge` comes before it" },
        ));
    };
    let (moves, goals) = (moves + added_moves, goals + added_goals);
    if moves.max(goals) > limits::CHALLENGE_PARTS {
        return Err(misplaced(
            args,
            &format!("a challenge has at most {0} moves and {0} goals", limits::CHALLENGE_PARTS),
        ));
    }
    args.declared.lesson.challenge = Some((moves, goals));
    Ok(())
}

const MOVE: Spec = Spec {
    name: "move",
    positional: &[
        required("line", Kind::Text, "one line that changes the cluster"),
        optional("label", Kind::Text, "the text of its button; default: the line"),
    ],
    named: &[optional("limit", count(1, 100), "how often it may be made; default: any number of times")],
    help: "A move that the player may make. Waiting and looking are always allowed.",
    example: "move \"crash b1\" \"Crash broker 1\" limit=1",
    build: allowed_move,
    ..CHALLENGE
};

fn allowed_move(args: &mut Args<'_>) -> BuildResult {
    const ALLOWED: &str = "a move is one line that changes the cluster, such as crash b1";
    count_challenge_parts(args, ONE_MOVE)?;
    let lines = quoted_lines(args, "line", |line| line.group.acts(), ALLOWED)?;
    let [line] = &lines[..] else { return Err(misplaced(args, ALLOWED)) };
    let label = args.text("label").unwrap_or_else(|| line.text.clone());
    let limit = args.number("limit").map(|limit| limit as u32);
    Ok(LessonCommand::Move(Move { line: line.clone(), label, limit }).into())
}

const GOAL: Spec = Spec {
    name: "goal",
    positional: &[TEXT, required("condition", Kind::Text, "")],
    named: &[optional("for", Kind::Duration, "how long it must have held without a break")],
    help: "A part of the goal. The challenge is solved when all parts hold at once.",
    example: "goal \"Broker 2 leads\" \"orders-0 leader=2\" for=5s",
    build: |args| {
        let time = args.duration("for").unwrap_or(0);
        goal(args, GoalKind::For(time))
    },
    ..CHALLENGE
};

const GOAL_ONCE: Spec = Spec {
    name: "goal once",
    named: &[],
    help: "A part of the goal that stays met once its condition has been true.",
    example: "goal once \"Broker 1 was down\" \"b1 state=down\"",
    build: |args| goal(args, GoalKind::Once),
    ..GOAL
};

const GOAL_NEVER: Spec = Spec {
    name: "goal never",
    help: "A part of the goal that fails permanently as soon as its condition is true.",
    example: "goal never \"No write fails\" \"shop failed=1..\"",
    build: |args| goal(args, GoalKind::Never),
    ..GOAL_ONCE
};

fn goal(args: &mut Args<'_>, kind: GoalKind) -> BuildResult {
    count_challenge_parts(args, ONE_GOAL)?;
    let text = args.required_text("text");
    Ok(LessonCommand::Goal(Goal { text, condition: quoted_formula(args, "condition")?, kind }).into())
}

const HINT: Spec = Spec {
    name: "hint",
    positional: &[TEXT],
    named: &[],
    help: "A hint. The player asks for them one by one.",
    example: "hint \"Who is next in the assignment?\"",
    build: |args| {
        count_challenge_parts(args, NO_MOVE_OR_GOAL).map(|()| LessonCommand::Hint(args.required_text("text")).into())
    },
    ..CHALLENGE
};

const CLOSING: Spec = Spec {
    name: "closing",
    help: "The explanation shown when the challenge is solved.",
    example: "closing \"The next in-sync replica takes over.\"",
    build: |args| {
        count_challenge_parts(args, NO_MOVE_OR_GOAL).map(|()| LessonCommand::Closing(args.required_text("text")).into())
    },
    ..HINT
};

const SOLUTION: Spec = Spec {
    name: "solution",
    positional: &[required("lines", Kind::Text, "story lines, separated by `;`")],
    help: "Moves and waits that solve the challenge. A further `solution` line continues them.",
    example: "solution \"crash b1; run 20s\"",
    build: |args| Ok(LessonCommand::Solution(moves_and_waits(args)?).into()),
    ..HINT
};

const TRAP: Spec = Spec {
    name: "trap",
    help: "A tempting attempt that must lose. Only `check` uses it.",
    example: "trap \"crash b2\"",
    build: |args| Ok(LessonCommand::Trap(moves_and_waits(args)?).into()),
    ..SOLUTION
};

fn acts_or_waits(line: &Line) -> bool {
    line.group.acts() || line.group == Group::Time
}

fn moves_and_waits(args: &mut Args<'_>) -> Result<Lines, StoryError> {
    count_challenge_parts(args, NO_MOVE_OR_GOAL)?;
    quoted_lines(args, "lines", acts_or_waits, "expected moves, and waits such as run 5s")
}

const ENDING: Spec = Spec {
    name: "ending",
    help: "Lines that put the player's moves to the test; the goal is judged after them. A further `ending` line continues them.",
    example: "ending \"crash b1; run 20s\"",
    build: |args| {
        count_challenge_parts(args, NO_MOVE_OR_GOAL)?;
        let is_allowed = |line: &Line| {
            acts_or_waits(line) || matches!(line.command, Command::Say { .. } | Command::Focus(_) | Command::Draw(_))
        };
        let allowed = "an ending changes the cluster, waits, and has `say` and `focus` lines";
        Ok(LessonCommand::Ending(quoted_lines(args, "lines", is_allowed, allowed)?).into())
    },
    ..SOLUTION
};

const FINISH: Spec = Spec {
    name: "finish",
    group: Group::Finishing,
    positional: &[],
    help: "Plays the challenge's ending. No move can follow.",
    example: "finish",
    lab: Lab::Refuses("the lab does not play challenges"),
    build: |args| count_challenge_parts(args, NO_MOVE_OR_GOAL).map(|()| Command::Finish),
    ..HINT
};
