//! Collects an iterator with one plain loop.
//!
//! This is only for the size of the WebAssembly module: `Iterator::collect` compiles to several functions for each type
//! of iterator, and often repeats the code of its closures. No tool is run often enough to gain from them.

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

pub fn join(texts: impl IntoIterator<Item = String>, separator: &str) -> String {
    collect(texts).join(separator)
}
