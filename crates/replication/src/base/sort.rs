//! Stable sorting that adds little to the WebAssembly module.
//!
//! The standard sort compiles to some 5 KB for each item type and comparison. Here it is compiled once, for indexes.

use std::cmp::Ordering;

pub fn sort<T: Ord>(items: &mut [T]) {
    // `is_sorted` would compile `PartialOrd` as well, and an unrolled loop.
    if !items.is_sorted_by(|a, b| a.cmp(b).is_le()) {
        sort_by(items, T::cmp);
    }
}

pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |a, b| key(a).cmp(&key(b)));
}

fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let order = sorted_indexes(items.len(), &|a, b| compare(&items[a], &items[b]));
    permute(order, &mut |a, b| items.swap(a, b));
}

fn sorted_indexes(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order = Vec::from_iter(0..length);
    order.sort_by(|&a, &b| compare(a, b));
    order
}

/// Moves the item at `order[n]` to index `n`, one cycle of the permutation after another.
fn permute(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        // An index that has its item is marked by `order[index] == index`, so a finished cycle is not walked again.
        let mut index = start;
        while order[index] != start {
            let source = std::mem::replace(&mut order[index], index);
            swap(index, source);
            index = source;
        }
        order[index] = index;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_list_of_five_is_sorted_as_by_the_standard_library() {
        // The base-5 digits of `number` are the keys. Each item carries its index, which shows that the sort is stable.
        for number in 0..5_u32.pow(5) {
            let mut ours = Vec::from_iter((0..5).map(|index| (number / 5_u32.pow(index) % 5, index)));
            let mut standard = ours.clone();
            standard.sort_by_key(|(key, _)| *key);
            sort_by_key(&mut ours, |(key, _)| *key);
            assert_eq!(ours, standard);
            ours.reverse();
            sort(&mut ours);
            assert_eq!(ours, standard);
        }
    }
}
