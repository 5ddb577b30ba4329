//! Regular expressions in Java's syntax for the tools, and in POSIX syntax for grep.
//!
//! A pattern is compiled to a nondeterministic automaton, and all its paths are followed at once (Thompson's construction), so
//! matching never backtracks. The regex crates are several times as large in WebAssembly, and lack the look-ahead with which
//! runbooks exclude internal topics.

use std::ops::Range;

use crate::failure::{Failure, Outcome};
use crate::text::{is_word_char, split_while};

const MAX_OPERATIONS: usize = 20_000;
const MAX_DEPTH: usize = 32;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Syntax {
    Java,
    /// `|`, `+`, `?`, parentheses and braces are operators only after a backslash.
    Basic,
    Extended,
    /// Plain text.
    Fixed,
}

/// Jumps are relative, so that compiled fragments can be copied and joined as they are.
#[derive(Clone, Copy, Debug)]
enum Op {
    /// Consumes one character of the class with this index.
    Class(usize),
    /// Goes on both with the next operation and at the offset.
    Fork(isize),
    Jump(isize),
    Assert(Assertion),
    /// The next `length` operations are a program of their own, which must or must not match here.
    LookAhead {
        length: usize,
        must_match: bool,
    },
    Match,
}

#[derive(Clone, Copy, Debug)]
enum Assertion {
    Start,
    End,
    WordBoundary(bool),
    NoWordBefore,
    NoWordAfter,
}

#[derive(Debug)]
struct Class {
    /// Pairs of first and last character.
    ranges: Vec<char>,
    is_negated: bool,
    ignores_case: bool,
}

impl Class {
    fn contains(&self, c: char) -> bool {
        let has = |c: char| self.ranges.chunks_exact(2).any(|range| (range[0]..=range[1]).contains(&c));
        let found = has(c) || (self.ignores_case && (has(c.to_ascii_lowercase()) || has(c.to_ascii_uppercase())));
        found != self.is_negated
    }
}

#[derive(Debug)]
pub struct Pattern {
    program: Vec<Op>,
    classes: Vec<Class>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PatternError {
    Invalid,
    /// Valid in Java or grep; this names the construct.
    NotModelled(&'static str),
}

/// How many operations matching may still visit. Look-ahead can make it slower than linear.
#[derive(Debug)]
pub struct Fuel(pub usize);

impl Pattern {
    pub fn new(source: &str, syntax: Syntax, ignores_case: bool) -> Result<Pattern, PatternError> {
        let mut parser = Parser { rest: source, syntax, ignores_case, classes: Vec::new() };
        let mut program = parser.alternatives(0)?;
        if !parser.rest.is_empty() {
            return Err(PatternError::Invalid);
        }
        program.push(Op::Match);
        Ok(Pattern { program, classes: parser.classes })
    }

    /// As with `grep -w`.
    pub fn match_whole_words_only(&mut self) {
        self.program.insert(self.program.len() - 1, Op::Assert(Assertion::NoWordAfter));
        self.program.insert(0, Op::Assert(Assertion::NoWordBefore));
    }

    /// The length of the longest match at the start of a text.
    pub fn prefix(&self, text: &str, fuel: &mut Fuel) -> Outcome<Option<usize>> {
        Ok(self.run(&self.program, text, 0, true, fuel)?.map(|found| found.end))
    }

    /// The longest of the leftmost matches that begin at or after `from`.
    pub fn find(&self, text: &str, from: usize, fuel: &mut Fuel) -> Outcome<Option<Range<usize>>> {
        self.run(&self.program, text, from, false, fuel)
    }

    fn run(
        &self,
        program: &[Op],
        text: &str,
        from: usize,
        is_anchored: bool,
        fuel: &mut Fuel,
    ) -> Outcome<Option<Range<usize>>> {
        fuel.spend(program.len() / 8)?;
        let mut visited_at = vec![usize::MAX; program.len()];
        // A thread is an operation and the start of its match. They are ordered by start, so the leftmost claims an operation.
        let (mut threads, mut next, mut stack) = (Vec::new(), Vec::new(), Vec::new());
        let (mut best, mut at) = (None::<Range<usize>>, from);
        loop {
            if best.is_none() && (!is_anchored || at == from) {
                threads.push((0, at));
            }
            let current = text[at..].chars().next();
            for (first, start) in threads.drain(..) {
                stack.extend(best.as_ref().is_none_or(|best| start <= best.start).then_some(first));
                while let Some(index) = stack.pop() {
                    if std::mem::replace(&mut visited_at[index], at) == at {
                        continue;
                    }
                    fuel.spend(1)?;
                    match program[index] {
                        Op::Class(class) if current.is_some_and(|c| self.classes[class].contains(c)) => {
                            next.push((index + 1, start));
                        }
                        Op::Fork(offset) => stack.extend([index + 1, index.wrapping_add_signed(offset)]),
                        Op::Jump(offset) => stack.push(index.wrapping_add_signed(offset)),
                        Op::Assert(assertion) if holds(assertion, text, at) => stack.push(index + 1),
                        Op::LookAhead { length, must_match } => {
                            let matches = self.run(&program[index + 1..][..length], text, at, true, fuel)?.is_some();
                            stack.extend((matches == must_match).then_some(index + 1 + length));
                        }
                        Op::Match => best = Some(start..at),
                        Op::Class(_) | Op::Assert(_) => {}
                    }
                }
            }
            match current {
                Some(c) if !next.is_empty() || (best.is_none() && !is_anchored) => at += c.len_utf8(),
                _ => return Ok(best),
            }
            std::mem::swap(&mut threads, &mut next);
        }
    }
}

impl Fuel {
    fn spend(&mut self, amount: usize) -> Outcome {
        let left = self.0.checked_sub(amount);
        self.0 = left.ok_or_else(|| Failure::refusal("This regular expression takes too long. Use a simpler one."))?;
        Ok(())
    }
}

fn holds(assertion: Assertion, text: &str, at: usize) -> bool {
    let (word_before, word_after) = (text[..at].ends_with(is_word_char), text[at..].starts_with(is_word_char));
    match assertion {
        Assertion::Start => at == 0,
        Assertion::End => at == text.len(),
        Assertion::WordBoundary(wanted) => (word_before != word_after) == wanted,
        Assertion::NoWordBefore => !word_before,
        Assertion::NoWordAfter => !word_after,
    }
}

/// Java's name, the POSIX name, and the ranges as pairs of characters.
const NAMED_CLASSES: [(&str, &str, &str); 9] = [
    ("Digit", "digit", "09"),
    ("Space", "space", "\t\r  "),
    ("Alpha", "alpha", "AZaz"),
    ("Alnum", "alnum", "09AZaz"),
    ("Lower", "lower", "az"),
    ("Upper", "upper", "AZ"),
    ("Blank", "blank", "\t\t  "),
    ("Punct", "punct", "!/:@[`{~"),
    ("XDigit", "xdigit", "09AFaf"),
];

type Compiled<T = Vec<Op>> = Result<T, PatternError>;

const TOO_LARGE: PatternError = PatternError::NotModelled("a regular expression of this size");

struct Parser<'a> {
    rest: &'a str,
    syntax: Syntax,
    ignores_case: bool,
    classes: Vec<Class>,
}

impl Parser<'_> {
    fn eat(&mut self, text: &str) -> bool {
        self.rest.strip_prefix(text).map(|rest| self.rest = rest).is_some()
    }

    fn next(&mut self) -> Compiled<char> {
        let c = self.rest.chars().next().ok_or(PatternError::Invalid)?;
        self.rest = &self.rest[c.len_utf8()..];
        Ok(c)
    }

    /// The text after one of `|+?(){}`, if that operator comes next.
    fn after_operator(&self, sign: char) -> Option<usize> {
        let rest = match self.syntax {
            Syntax::Fixed => return None,
            Syntax::Basic => self.rest.strip_prefix('\\')?,
            Syntax::Java | Syntax::Extended => self.rest,
        };
        rest.strip_prefix(sign).map(|rest| self.rest.len() - rest.len())
    }

    fn eat_operator(&mut self, sign: char) -> bool {
        self.after_operator(sign).map(|length| self.rest = &self.rest[length..]).is_some()
    }

    fn ends_sequence(&self) -> bool {
        self.rest.is_empty() || self.after_operator('|').or(self.after_operator(')')).is_some()
    }

    fn alternatives(&mut self, depth: usize) -> Compiled {
        if depth > MAX_DEPTH {
            return Err(TOO_LARGE);
        }
        let (mut program, mut exits) = (Vec::new(), Vec::new());
        loop {
            let mut sequence = Vec::new();
            while !self.ends_sequence() && program.len() + sequence.len() <= MAX_OPERATIONS {
                let atom = self.atom(depth, sequence.is_empty())?;
                sequence.extend(self.repeated(atom)?);
            }
            if program.len() + sequence.len() > MAX_OPERATIONS {
                return Err(TOO_LARGE);
            }
            if !self.eat_operator('|') {
                program.extend(sequence);
                break;
            }
            program.push(Op::Fork(sequence.len() as isize + 2));
            program.extend(sequence);
            exits.push(program.len());
            program.push(Op::Match);
        }
        for exit in exits {
            program[exit] = Op::Jump((program.len() - exit) as isize);
        }
        Ok(program)
    }

    /// Applies the quantifiers that follow an atom.
    fn repeated(&mut self, mut atom: Vec<Op>) -> Compiled {
        while let Some((least, most)) = self.quantifier()? {
            if self.syntax == Syntax::Java {
                if self.eat("+") {
                    return Err(PatternError::NotModelled("possessive quantifiers"));
                }
                // Reluctance does not change whether a whole name matches.
                self.eat("?");
            }
            if most.unwrap_or(least).saturating_mul(atom.len() + 1) > MAX_OPERATIONS {
                return Err(TOO_LARGE);
            }
            let (length, mut program) = (atom.len() as isize, atom.repeat(least));
            for _ in least..most.unwrap_or(least + 1) {
                program.push(Op::Fork(length + if most.is_some() { 1 } else { 2 }));
                program.extend(&atom);
            }
            program.extend(most.is_none().then_some(Op::Jump(-length - 1)));
            atom = program;
            if self.syntax == Syntax::Java || atom.len() > MAX_OPERATIONS {
                break;
            }
        }
        Ok(atom)
    }

    fn quantifier(&mut self) -> Compiled<Option<(usize, Option<usize>)>> {
        Ok(Some(if self.syntax != Syntax::Fixed && self.eat("*") {
            (0, None)
        } else if self.eat_operator('+') {
            (1, None)
        } else if self.eat_operator('?') {
            (0, Some(1))
        } else if self.after_operator('{').is_some_and(|at| self.rest[at..].starts_with(|c: char| c.is_ascii_digit())) {
            self.eat_operator('{');
            let least = self.number().ok_or(TOO_LARGE)?;
            let most = if self.eat(",") { self.number() } else { Some(least) };
            if !self.eat_operator('}') || most.is_some_and(|most| most < least) {
                return Err(PatternError::Invalid);
            }
            (least, most)
        } else {
            return Ok(None);
        }))
    }

    fn number(&mut self) -> Option<usize> {
        let (digits, rest) = split_while(self.rest, |c| c.is_ascii_digit());
        self.rest = rest;
        digits.parse().ok()
    }

    fn atom(&mut self, depth: usize, is_first: bool) -> Compiled {
        if self.eat_operator('(') {
            return self.group(depth + 1);
        }
        let (c, is_basic) = (self.next()?, self.syntax == Syntax::Basic);
        Ok(vec![match c {
            _ if self.syntax == Syntax::Fixed => self.class(vec![c, c], false),
            '.' => self.class(Vec::new(), true),
            '^' if is_first || !is_basic => Op::Assert(Assertion::Start),
            '$' if self.ends_sequence() || !is_basic => Op::Assert(Assertion::End),
            '[' => self.brackets()?,
            '\\' if self.syntax == Syntax::Java && self.eat("Q") => {
                let (text, rest) = self.rest.split_once("\\E").unwrap_or((self.rest, ""));
                self.rest = rest;
                return Ok(text.chars().map(|c| self.class(vec![c, c], false)).collect());
            }
            '\\' => self.escape()?,
            '*' | '+' | '?' | '{' if self.syntax == Syntax::Java => return Err(PatternError::Invalid),
            _ => self.class(vec![c, c], false),
        }])
    }

    /// After its opening parenthesis.
    fn group(&mut self, depth: usize) -> Compiled {
        let mut look_ahead = None;
        if self.syntax == Syntax::Java && self.eat("?") {
            if self.eat("i)") {
                self.ignores_case = true;
                return Ok(Vec::new());
            }
            match self.next()? {
                ':' => {}
                sign @ ('=' | '!') => look_ahead = Some(sign == '='),
                _ => return Err(PatternError::NotModelled("look-behind, named groups and flags other than (?i)")),
            }
        }
        let ignored_case = self.ignores_case;
        let mut program = self.alternatives(depth)?;
        self.ignores_case = ignored_case;
        if let Some(must_match) = look_ahead {
            program.push(Op::Match);
            program.insert(0, Op::LookAhead { length: program.len(), must_match });
        }
        if self.eat_operator(')') { Ok(program) } else { Err(PatternError::Invalid) }
    }

    /// After a backslash outside brackets.
    fn escape(&mut self) -> Compiled<Op> {
        let is_java = self.syntax == Syntax::Java;
        let assertion = match self.rest.chars().next() {
            Some(letter @ ('b' | 'B')) => Assertion::WordBoundary(letter == 'b'),
            Some('A') if is_java => Assertion::Start,
            Some('z' | 'Z') if is_java => Assertion::End,
            Some('<') if !is_java => Assertion::NoWordBefore,
            Some('>') if !is_java => Assertion::NoWordAfter,
            _ => return self.escaped_class().map(|(ranges, is_negated)| self.class(ranges, is_negated)),
        };
        self.next()?;
        Ok(Op::Assert(assertion))
    }

    /// After a backslash: the ranges, and whether they are negated.
    fn escaped_class(&mut self) -> Compiled<(Vec<char>, bool)> {
        let c = self.next()?;
        let ranges = match c.to_ascii_lowercase() {
            'd' => "09",
            's' => "\t\r  ",
            'w' => "09AZ__az",
            't' if c == 't' => "\t\t",
            'p' => self.named_class("{", "}").ok_or(PatternError::NotModelled("this \\p class"))?,
            '1'..='9' => return Err(PatternError::NotModelled("back-references")),
            _ if c.is_ascii_alphanumeric() => {
                return Err(PatternError::NotModelled("this escape in a regular expression"));
            }
            _ => return Ok((vec![c, c], false)),
        };
        Ok((ranges.chars().collect(), c.is_ascii_uppercase()))
    }

    fn named_class(&mut self, opening: &str, closing: &str) -> Option<&'static str> {
        let (name, rest) = split_while(self.rest.strip_prefix(opening)?, |c| c.is_ascii_alphabetic());
        let (.., ranges) = NAMED_CLASSES.iter().find(|(java, posix, _)| name == *java || name == *posix)?;
        self.rest = rest.strip_prefix(closing)?;
        Some(ranges)
    }

    /// After the opening bracket. In POSIX a backslash is an ordinary character here.
    fn brackets(&mut self) -> Compiled<Op> {
        const SET_OPERATIONS: PatternError = PatternError::NotModelled("unions and intersections of character classes");
        let (is_negated, is_java) = (self.eat("^"), self.syntax == Syntax::Java);
        let mut ranges = Vec::new();
        while ranges.is_empty() || !self.eat("]") {
            if is_java && (self.rest.starts_with('[') || self.rest.starts_with("&&")) {
                return Err(SET_OPERATIONS);
            } else if is_java && self.eat("\\") {
                let (escaped, false) = self.escaped_class()? else { return Err(SET_OPERATIONS) };
                ranges.extend(escaped);
            } else if let Some(named) = self.named_class("[:", ":]") {
                ranges.extend(named.chars());
            } else {
                let first = self.next()?;
                let last = if !self.rest.starts_with("-]") && self.eat("-") { self.next()? } else { first };
                if last < first {
                    return Err(PatternError::Invalid);
                }
                ranges.extend([first, last]);
            }
            if ranges.len() > 512 {
                return Err(TOO_LARGE);
            }
        }
        Ok(self.class(ranges, is_negated))
    }

    fn class(&mut self, ranges: Vec<char>, is_negated: bool) -> Op {
        self.classes.push(Class { ranges, is_negated, ignores_case: self.ignores_case });
        Op::Class(self.classes.len() - 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found<'a>(source: &str, syntax: Syntax, text: &'a str) -> Option<&'a str> {
        let pattern = Pattern::new(source, syntax, false).unwrap();
        pattern.find(text, 0, &mut Fuel(1_000_000)).unwrap().map(|range| &text[range])
    }

    /// Source: java.util.regex.Pattern.
    #[test]
    fn java_patterns_match_whole_names() {
        for (source, matching, other) in [
            ("ord.*", "orders", "xorders"),
            ("a|ab", "ab", "b"),
            ("^(?!__).*", "orders", "__consumer_offsets"),
            ("(?=.*eu)pay.*", "pay.eu", "pay.us"),
            ("(?i)ORDERS", "orders", "order"),
            (r"t\d{2,3}", "t123", "t1234"),
            (r"(?:a+?\.)*b", "aa.a.b", "a_b"),
            (r"[\w&-]+[^0-9]", "a-&b", "a1"),
            (r"\Qa.b\E\p{Upper}?", "a.bX", "a_b"),
            ("(a*)*b", "aaab", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"),
        ] {
            assert_eq!(found(source, Syntax::Java, matching), Some(matching), "{source}");
            assert_ne!(found(source, Syntax::Java, other), Some(other), "{source}");
        }
    }

    /// Source: POSIX.1-2017, chapter 9.
    #[test]
    fn posix_patterns_find_the_longest_leftmost_match() {
        for (source, syntax, text, expected) in [
            ("Leader: [0-9]*", Syntax::Basic, "a\tLeader: 12\tb", "Leader: 12"),
            (r"a\|ab\+", Syntax::Basic, "xabb", "abb"),
            ("a+(b)", Syntax::Basic, "aab a+(b)", "a+(b)"),
            (r"[[:digit:]]\{2\}$", Syntax::Basic, "12 345", "45"),
            ("*a$b", Syntax::Basic, "x*a$b", "*a$b"),
            ("bcd|abc", Syntax::Extended, "abcd", "abc"),
            (r"[]\]+é", Syntax::Extended, r"a]\é", r"]\é"),
            (r"\<b\w*", Syntax::Extended, "ab bc", "bc"),
            ("a.*", Syntax::Fixed, "ab a.*", "a.*"),
        ] {
            assert_eq!(found(source, syntax, text), Some(expected), "{source}");
        }
    }

    #[test]
    fn invalid_patterns_differ_from_those_that_are_not_modelled() {
        let error = |source| Pattern::new(source, Syntax::Java, false).unwrap_err();
        for source in ["*", "a**", "(a", "a)", "[a", "[b-a]", "a{2,1}", "a\\"] {
            assert_eq!(error(source), PatternError::Invalid, "{source}");
        }
        for source in [r"(a)\1", "(?<!a)b", "a++", "[a&&b]", "(a{999}){999}"] {
            assert!(matches!(error(source), PatternError::NotModelled(_)), "{source}");
        }
    }

    #[test]
    fn nested_look_ahead_runs_out_of_fuel() {
        let pattern = Pattern::new(".*(?=.*(?=.*(?=.*(?=.*b))))", Syntax::Java, false).unwrap();
        assert!(pattern.prefix(&"a".repeat(249), &mut Fuel(100_000)).is_err());
    }
}
