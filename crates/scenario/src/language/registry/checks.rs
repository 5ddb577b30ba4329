//! The `expect` commands, which check a run, and `trace all`. A *finding* is a violation of an invariant.

use itertools::Itertools;
use simulation::invariant::CHECKS;

use crate::language::command::{Command, Group, Lab};
use crate::language::error::{Code, StoryError};
use crate::language::menu::Menu;
use crate::language::spec::{Args, BuildResult, Extra, Spec, repeated, required};
use crate::language::value::Kind;

pub static COMMANDS: &[Spec] = &[EXPECT, EXPECT_FINDING, EXPECT_PRINTED, EXPECT_PRINTED_LINE, TRACE_ALL];

const EXPECT: Spec = Spec {
    name: "expect",
    group: Group::Checking,
    positional: &[required("subject", Kind::Subject, "")],
    named: &[],
    extra: Extra::Facts,
    example: "expect orders-0 leader=1 isr=1,2,3",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: |args| Ok(Command::Expect(args.condition()?)),
};

const EXPECT_FINDING: Spec = Spec {
    name: "expect finding",
    group: Group::Checking,
    positional: &[repeated("invariant", Kind::Text, "argument-expect-finding-invariant")],
    named: &[],
    extra: Extra::Nothing,
    example: "expect finding I-10",
    menu: Menu::NONE,
    lab: Lab::Skips,
    build: expect_finding,
};

fn expect_finding(args: &mut Args<'_>) -> BuildResult {
    let mut expected = Vec::new();
    while let Some((code, at)) = args.text_at("invariant") {
        let Some(invariant) = CHECKS.iter().find(|invariant| invariant.code == code) else {
            let codes = CHECKS.iter().map(|invariant| invariant.code).join(", ");
            let hint = format!("the checked invariants are {codes}");
            return Err(StoryError::quoting(Code::UnknownInvariant, at, &code, hint));
        };
        expected.push(invariant.code);
    }
    Ok(Command::ExpectFinding(expected))
}

const EXPECT_PRINTED: Spec = Spec {
    name: "expect printed",
    group: Group::Checking,
    positional: &[repeated("line", Kind::Text, "argument-expect-printed-line")],
    named: &[],
    extra: Extra::Nothing,
    example: "expect printed orders:0:3 orders:1:0",
    menu: Menu::NONE,
    lab: Lab::Runs,
    build: expect_printed,
};

fn expect_printed(args: &mut Args<'_>) -> BuildResult {
    let mut lines = args.texts("line");
    // `expect printed ""` means no output at all, not one empty line.
    if lines == [""] {
        lines.clear();
    }
    Ok(Command::ExpectPrinted { lines, among_others: false })
}

const EXPECT_PRINTED_LINE: Spec = Spec {
    name: "expect printed-line",
    example: "expect printed-line orders:0:3",
    build: |args| Ok(Command::ExpectPrinted { lines: args.texts("line"), among_others: true }),
    ..EXPECT_PRINTED
};

const TRACE_ALL: Spec = Spec {
    name: "trace all",
    group: Group::Checking,
    positional: &[],
    named: &[],
    extra: Extra::Nothing,
    example: "trace all",
    menu: Menu::NONE,
    lab: Lab::Rejects("real processes don't report individual steps"),
    build: |_| Ok(Command::TraceAll),
};
