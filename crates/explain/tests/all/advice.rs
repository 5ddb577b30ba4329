//! Tests of the advice that *Why* and *Try* give.

mod verdicts;
