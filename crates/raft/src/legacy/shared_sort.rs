//! Stable sorts that earlier releases exported. They forward to the standard library.

use std::cmp::Ordering;

#[deprecated = "use `slice::sort`"]
pub fn sort<T: Ord>(items: &mut [T]) {
    items.sort();
}

#[deprecated = "use `slice::sort_by_key`"]
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    items.sort_by_key(key);
}

#[deprecated = "use `slice::sort_by`"]
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    items.sort_by(compare);
}
