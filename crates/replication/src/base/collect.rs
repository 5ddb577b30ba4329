//! Collects an iterator with one plain loop.
//!
//! This is only for the size of the WebAssembly module: `Iterator::collect` compiles to several functions for each type
//! of iterator, and often repeats the code of its closures. These ignore the size hint, so they do not
//! belong on the path of a step.

use std::fmt::Display;

pub fn collect<T>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut all = Vec::new();
    for item in items {
        all.push(item);
    }
    all
}

/// All items, or the first error.
pub fn try_collect<T, E>(items: impl IntoIterator<Item = Result<T, E>>) -> Result<Vec<T>, E> {
    let mut all = Vec::new();
    for item in items {
        all.push(item?);
    }
    Ok(all)
}

pub fn concat(texts: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let mut all = String::new();
    for text in texts {
        all += text.as_ref();
    }
    all
}

/// The text of each item.
pub fn texts(items: impl IntoIterator<Item = impl Display>) -> Vec<String> {
    let mut all = Vec::new();
    for item in items {
        push_text(&mut all, &item);
    }
    all
}

fn push_text(texts: &mut Vec<String>, item: &dyn Display) {
    texts.push(item.to_string());
}

/// The texts of the items, with `separator` between them.
pub fn join(items: impl IntoIterator<Item = impl Display>, separator: &str) -> String {
    texts(items).join(separator)
}
