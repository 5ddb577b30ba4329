//! Regular expressions in Java's syntax for the tools, and in POSIX syntax for grep.
//!
//! `parse` compiles a pattern to a program, and `search` runs it by backtracking, as Java does. The caller's `Fuel`
//! bounds the time.

mod parse;
mod search;
#[cfg(test)]
mod tests;

use std::ops::Range;

use search::{Goal, Search};

use crate::failure::{Failure, Outcome};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Syntax {
    /// The syntax of java.util.regex. It also serves for Perl's, as in `grep -P`.
    Java,
    /// POSIX basic syntax: `|`, `+`, `?`, parentheses and braces are operators only after a backslash.
    Basic,
    /// POSIX extended syntax, and also Java's `(?…)` groups, which POSIX leaves undefined.
    Extended,
    /// Plain text.
    Fixed,
}

/// One operation of a program. Offsets count operations from the one that holds them, so that compiled fragments can be
/// copied and joined as they are. A slot is a variable in which a search stores a position in the text.
#[derive(Clone, Copy, Debug)]
enum Op {
    /// Consumes one character of the class with this index.
    Class(usize),
    /// Continues at one offset and, if that fails, at the other.
    Fork {
        first: isize,
        second: isize,
    },
    Jump(isize),
    /// Jumps back to repeat a loop, unless its last round began here and so consumed nothing.
    Repeat {
        offset: isize,
        round_start: Slot,
    },
    Assert(Assertion),
    /// Stores the current position in a slot.
    Save(Slot),
    /// Ends a group, which has three slots from this one on. The first holds where it began; this copies that to the
    /// second, and stores the current position in the third.
    Capture(Slot),
    /// Consumes the text that was captured by the group whose first slot is `group`.
    BackReference {
        group: Slot,
        ignores_case: bool,
    },
    /// A look-around or atomic group. The next `length` operations are its own program, never backtracked into.
    Inner {
        kind: Inner,
        length: usize,
    },
    Match,
}

/// The index of a variable in which a search stores a text position, such as the start of a group.
type Slot = usize;

#[derive(Clone, Copy, Debug)]
enum Inner {
    LookAhead { must_match: bool },
    LookBehind { must_match: bool },
    Atomic,
}

#[derive(Clone, Copy, Debug)]
enum Assertion {
    Start,
    End,
    /// `\b` if true, `\B` if false.
    WordBoundary(bool),
    NoWordBefore,
    NoWordAfter,
}

#[derive(Debug)]
struct Class {
    /// The first and last character of each range, in turn: `[0-9x]` is `['0', '9', 'x', 'x']`.
    ranges: Vec<char>,
    is_negated: bool,
    ignores_case: bool,
}

impl Class {
    fn contains(&self, c: char) -> bool {
        let has = |c: char| self.ranges.as_chunks().0.iter().any(|&[first, last]| (first..=last).contains(&c));
        let found = has(c) || (self.ignores_case && (has(c.to_ascii_lowercase()) || has(c.to_ascii_uppercase())));
        found != self.is_negated
    }
}

#[derive(Debug)]
pub struct Pattern {
    program: Vec<Op>,
    classes: Vec<Class>,
    /// How many slots a search needs.
    slots: usize,
    has_back_references: bool,
    /// POSIX takes the longest match that begins at a position. Java takes the first that it finds.
    prefers_longest: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PatternError {
    Invalid,
    /// Valid in Java or grep; this names the construct.
    NotModelled(&'static str),
}

/// How many operations matching may still do. Back-references and look-around can take exponential time.
#[derive(Debug)]
pub struct Fuel(pub usize);

impl Fuel {
    fn spend(&mut self, amount: usize) -> Outcome {
        self.0 = self.0.checked_sub(amount).ok_or_else(too_slow)?;
        Ok(())
    }
}

fn too_slow() -> Failure {
    Failure::rejection("This regular expression takes too long. Use a simpler one.")
}

impl Pattern {
    pub fn new(source: &str, syntax: Syntax, ignores_case: bool) -> Result<Pattern, PatternError> {
        parse::compile(source, syntax, ignores_case)
    }

    /// Requires that no word character precedes or follows a match, as `grep -w` does.
    pub fn match_whole_words_only(&mut self) {
        self.program.insert(self.program.len() - 1, Op::Assert(Assertion::NoWordAfter));
        self.program.insert(0, Op::Assert(Assertion::NoWordBefore));
    }

    /// Whether the whole text matches.
    pub fn matches(&self, text: &str, fuel: &mut Fuel) -> Outcome<bool> {
        Ok(Search::new(self, text, 0, fuel)?.match_at(0, Goal::EndAt(text.len()))?.is_some())
    }

    /// The length of the longest match at the start of a text.
    pub fn prefix(&self, text: &str, fuel: &mut Fuel) -> Outcome<Option<usize>> {
        Ok(Search::new(self, text, 0, fuel)?.match_at(0, Goal::Longest)?.map(|found| found.end))
    }

    /// The leftmost match that begins at or after `from`.
    pub fn find(&self, text: &str, from: usize, fuel: &mut Fuel) -> Outcome<Option<Range<usize>>> {
        let goal = if self.prefers_longest { Goal::Longest } else { Goal::First };
        let mut search = Search::new(self, text, from, fuel)?;
        for start in (from..=text.len()).filter(|start| text.is_char_boundary(*start)) {
            if let Some(found) = search.match_at(start, goal)? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }
}
