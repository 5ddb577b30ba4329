//! A growing list whose copies share everything but the chunk that was written last.
//!
//! Whenever the simulation saves a state or jumps to one, it clones the cluster, including its lists that grow with the
//! run. Cloning this list copies two pointers. The first write after a clone copies one chunk, and also the list of
//! chunks unless that chunk is the last.

use std::hash::{Hash, Hasher};
use std::slice;
use std::sync::Arc;

const ITEMS_PER_CHUNK: usize = 64;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Chunks<T> {
    full: Arc<Vec<Arc<Vec<T>>>>,
    /// The chunk that `push` writes to. It is empty only if the whole list is.
    last: Arc<Vec<T>>,
}

impl<T> Default for Chunks<T> {
    fn default() -> Self {
        Chunks { full: Arc::default(), last: Arc::default() }
    }
}

/// Hashes like a `Vec` of all non-empty chunks.
impl<T: Hash> Hash for Chunks<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let last = Some(&self.last).filter(|last| !last.is_empty());
        state.write_usize(self.full.len() + usize::from(last.is_some()));
        self.full.iter().chain(last).for_each(|chunk| chunk.hash(state));
    }
}

impl<T: Clone> Chunks<T> {
    pub fn len(&self) -> usize {
        self.full.len() * ITEMS_PER_CHUNK + self.last.len()
    }

    pub fn is_empty(&self) -> bool {
        self.last.is_empty()
    }

    pub fn push(&mut self, item: T) {
        if self.last.len() == ITEMS_PER_CHUNK {
            let full = std::mem::take(&mut self.last);
            Arc::make_mut(&mut self.full).push(full);
        }
        let last = Arc::make_mut(&mut self.last);
        last.reserve_exact(ITEMS_PER_CHUNK - last.len());
        last.push(item);
    }

    pub fn truncate(&mut self, length: usize) {
        // Subtract 1 so that at a chunk boundary the final chunk becomes `last`, which must not be empty.
        let full_chunks = length.saturating_sub(1) / ITEMS_PER_CHUNK;
        if let Some(last) = self.full.get(full_chunks) {
            self.last = last.clone();
            Arc::make_mut(&mut self.full).truncate(full_chunks);
        }
        Arc::make_mut(&mut self.last).truncate(length - self.full.len() * ITEMS_PER_CHUNK);
    }

    pub fn get(&self, n: usize) -> Option<&T> {
        self.full.get(n / ITEMS_PER_CHUNK).unwrap_or(&self.last).get(n % ITEMS_PER_CHUNK).filter(|_| n < self.len())
    }

    pub fn get_mut(&mut self, n: usize) -> Option<&mut T> {
        if n >= self.len() {
            return None;
        }
        let chunk = match n / ITEMS_PER_CHUNK {
            index if index < self.full.len() => &mut Arc::make_mut(&mut self.full)[index],
            _ => &mut self.last,
        };
        Arc::make_mut(chunk).get_mut(n % ITEMS_PER_CHUNK)
    }

    pub fn iter(&self) -> Iter<'_, T> {
        Iter::new(&[], &self.full, &self.last)
    }
}

/// Iterates over the items of shared chunks. Unlike `flat_map`, it adds almost no code to the adapters that follow it.
#[derive(Clone, Debug)]
pub struct Iter<'a, T> {
    front: slice::Iter<'a, T>,
    chunks: slice::Iter<'a, Arc<Vec<T>>>,
    back: slice::Iter<'a, T>,
}

impl<'a, T> Iter<'a, T> {
    /// The items of `front`, then of each of `chunks`, then of `back`.
    pub fn new(front: &'a [T], chunks: &'a [Arc<Vec<T>>], back: &'a [T]) -> Self {
        Iter { front: front.iter(), chunks: chunks.iter(), back: back.iter() }
    }
}

impl<'a, T> Iterator for Iter<'a, T> {
    type Item = &'a T;

    fn next(&mut self) -> Option<&'a T> {
        while self.front.len() == 0 {
            let Some(chunk) = self.chunks.next() else { return self.back.next() };
            self.front = chunk.iter();
        }
        self.front.next()
    }

    fn last(mut self) -> Option<&'a T> {
        self.next_back()
    }
}

impl<'a, T> DoubleEndedIterator for Iter<'a, T> {
    fn next_back(&mut self) -> Option<&'a T> {
        while self.back.len() == 0 {
            let Some(chunk) = self.chunks.next_back() else { return self.front.next_back() };
            self.back = chunk.iter();
        }
        self.back.next_back()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_does_not_see_what_is_written_later() {
        let mut list = Chunks::default();
        (0..200).for_each(|n| list.push(n));
        let copy = list.clone();
        list.push(200);
        *list.get_mut(70).unwrap() = -1;
        assert_eq!((copy.len(), list.len()), (200, 201));
        assert_eq!((copy.get(70), list.get(70)), (Some(&70), Some(&-1)));
        assert!(Arc::ptr_eq(&copy.full[0], &list.full[0]));
        assert_eq!(list.iter().filter(|n| **n >= 0).count(), 200);
        assert_eq!((list.get(201), list.get(10_000)), (None, None));
        assert_eq!(list.get_mut(201), None);
    }

    #[test]
    fn length_and_indexing_are_right_at_a_chunk_boundary() {
        let mut list = Chunks::default();
        assert!(list.is_empty() && list.get(0).is_none());
        (0..128).for_each(|n| list.push(n));
        assert_eq!((list.len(), list.get(63), list.get(127), list.get(128)), (128, Some(&63), Some(&127), None));
        assert!(list.iter().rev().eq((0..128).rev().collect::<Vec<_>>().iter()));
    }
}
