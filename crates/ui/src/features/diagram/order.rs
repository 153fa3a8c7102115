//! Orders the servers around the ring so that each group of a partition is a row of neighbours.
//!
//! The ring's places are fixed, and server `n` is at home in place `n`. As few servers as possible
//! leave home. The order depends only on the groups, so a seek or a link gives the same picture.

/// The price of an order. The first field decides, and the second breaks ties.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    servers_moved: usize,
    places_passed: usize,
}

/// A branch-and-bound search that lays the groups around the ring, one after the other.
struct Search {
    /// The server in each place, as far as the groups are laid.
    ring: Vec<usize>,
    best: Vec<usize>,
    best_cost: Cost,
}

/// Returns the server in each place of the ring. The groups hold the servers from 0 up, each once.
pub(super) fn ring_order(groups: &[Vec<usize>]) -> Vec<usize> {
    let groups: Vec<&[usize]> = groups.iter().map(Vec::as_slice).collect();
    let Some((first, rest)) = groups.split_first() else { return Vec::new() };
    let count = groups.iter().map(|group| group.len()).sum();
    let best_cost = Cost { servers_moved: usize::MAX, places_passed: 0 };
    let mut search = Search { ring: vec![0; count], best: Vec::new(), best_cost };
    for start in 0..count {
        search.extend(first, rest, start, Cost::default());
    }
    search.best
}

impl Search {
    /// Lays a group from the place `start` on, and tries each order of the `rest` after it.
    fn extend(&mut self, group: &[usize], rest: &[&[usize]], start: usize, cost: Cost) {
        let cost = self.lay(group, start, cost);
        if cost >= self.best_cost {
            return;
        }
        if rest.is_empty() {
            self.best.clone_from(&self.ring);
            self.best_cost = cost;
        }
        for index in 0..rest.len() {
            let mut later = rest.to_vec();
            let next = later.remove(index);
            self.extend(next, &later, start + group.len(), cost);
        }
    }

    /// Puts a group into the places from `start` on, and returns `cost` with its moves added.
    fn lay(&mut self, group: &[usize], start: usize, mut cost: Cost) -> Cost {
        let count = self.ring.len();
        let places = || (start..start + group.len()).map(|place| place % count);

        // Those that are at home there stay, and the others fill the gaps.
        places().for_each(|place| self.ring[place] = place);
        let gaps = places().filter(|place| !group.contains(place));
        let movers = group.iter().filter(|server| places().all(|place| place != **server));
        for (place, server) in gaps.zip(movers) {
            self.ring[place] = *server;
            let one_way = place.abs_diff(*server);
            cost.servers_moved += 1;
            cost.places_passed += one_way.min(count - one_way);
        }
        cost
    }
}
