//! Stable sorts that release 0.2.0 exported. They forward to the standard library.

use std::cmp::Ordering;

pub fn sort<T: Ord>(items: &mut [T]) {
    items.sort();
}

pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    items.sort_by_key(key);
}

pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    items.sort_by(compare);
}
