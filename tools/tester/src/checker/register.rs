//! Searches for an order of one key's requests that explains their answers.
//!
//! This is the linearizability check of Wing and Gong: a depth-first search that extends an order
//! by one request at a time. As Lowe proposed, it skips states that it has already tried. The tests
//! compare it with Porcupine, another such checker.

use crate::protocol::{Answer, Operation};
use std::collections::BTreeSet;

/// A request, with the numbers of the log lines of its call and of its answer, which serve as
/// times.
#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    pub operation: Operation,
    pub called: usize,
    /// Without an answer, the request may take effect at any later time, or never.
    pub answered: Option<(usize, Answer)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Order {
    Exists,
    Impossible,
    /// The search gave up.
    Unknown,
}

/// A prefix of an order: which calls it contains, one bit each, and the key's value after them.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Prefix {
    placed: Vec<u64>,
    value: Option<i64>,
}

impl Prefix {
    fn contains(&self, call: usize) -> bool {
        self.placed[call / 64] >> (call % 64) & 1 == 1
    }

    fn with(&self, call: usize, value: Option<i64>) -> Self {
        let mut placed = self.placed.clone();
        placed[call / 64] |= 1 << (call % 64);
        Self { placed, value }
    }
}

/// Decides whether the calls are linearizable, and gives up after `prefixes_max` prefixes.
pub(super) fn search(calls: &[Call], prefixes_max: usize) -> Order {
    let mut stack = vec![Prefix { placed: vec![0; calls.len().div_ceil(64)], value: None }];
    let mut seen = BTreeSet::new();
    while let Some(prefix) = stack.pop() {
        let remaining = || calls.iter().enumerate().filter(|(call, _)| !prefix.contains(*call));
        // Requests without an answer can all come last, where nobody sees them.
        let answers = remaining().filter_map(|(_, call)| call.answered);
        let Some(first_answer) = answers.map(|(line, _)| line).min() else { return Order::Exists };

        // The next request is one that was called before any remaining one was answered. Those with
        // an answer go on top of the stack, because an order usually needs few of the others.
        let mut next: Vec<_> =
            remaining().filter(|(_, call)| call.called <= first_answer).collect();
        next.sort_by_key(|(_, call)| {
            std::cmp::Reverse(call.answered.map_or(usize::MAX, |(line, _)| line))
        });
        for (position, call) in next {
            let (is_right, value) = execute(prefix.value, call.operation, call.answered);
            // Placing an unanswered request that leaves the value as it is gains nothing.
            let is_useful = call.answered.is_some() || value != prefix.value;
            let longer = prefix.with(position, value);
            if is_right && is_useful && seen.insert(longer.clone()) {
                stack.push(longer);
            }
        }
        if seen.len() > prefixes_max {
            return Order::Unknown;
        }
    }
    Order::Impossible
}

/// Returns whether an operation on a key with this value gives this answer, and the new value.
fn execute(
    value: Option<i64>,
    operation: Operation,
    answered: Option<(usize, Answer)>,
) -> (bool, Option<i64>) {
    let answer = answered.map(|(_, answer)| answer);
    let (right, next) = match operation {
        Operation::Read { .. } => (Answer::Value(value), value),
        Operation::Cas { from, .. } if value != Some(from.into()) => {
            return (matches!(answer, None | Some(Answer::Mismatch(_))), value);
        }
        Operation::Write { .. } | Operation::Cas { .. } => (Answer::Written, operation.written()),
    };
    (answer.is_none_or(|answer| answer == right), next)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_bank::base::random::stream;
    use rand::RngExt;

    #[derive(Clone, Debug)]
    struct Register;

    impl porcupine_rs::Model for Register {
        type State = Option<i64>;
        type Op = Call;
        type Metadata = ();

        fn init() -> Self::State {
            None
        }

        fn step(value: &Self::State, call: &Call) -> (bool, Self::State) {
            execute(*value, call.operation, call.answered)
        }
    }

    fn porcupine_accepts(calls: &[Call]) -> bool {
        let operation = |call: &Call| porcupine_rs::Operation::<Register> {
            client_id: None,
            call_time: call.called as i64,
            return_time: call.answered.map_or(i64::MAX, |(line, _)| line as i64),
            op: *call,
            metadata: None,
        };
        porcupine_rs::check_operations(&calls.iter().map(operation).collect::<Vec<_>>())
    }

    /// Overlapping requests that take effect when they are called. A few answers are lost or wrong.
    fn random_calls(seed: u64) -> Vec<Call> {
        let mut rng = stream(seed, "calls");
        let mut value = None;
        let length = if seed.is_multiple_of(50) { 70 } else { rng.random_range(1..10) };
        let call = |position: usize| {
            let [from, to] = [(); 2].map(|()| rng.random_range(0..3));
            let operation = match rng.random_range(0..3) {
                0 => Operation::Read { key: 0 },
                1 => Operation::Write { key: 0, value: to },
                _ => Operation::Cas { key: 0, from, to },
            };
            let seen = if rng.random_ratio(1, length as u32) { Some(from.into()) } else { value };
            let answers = [Answer::Value(seen), Answer::Written, Answer::Mismatch(22)];
            let is_right = |answer: &Answer| execute(seen, operation, Some((0, *answer))).0;
            let answer = answers.into_iter().find(is_right).unwrap();
            value = execute(value, operation, None).1;
            let line = 2 * (position + rng.random_range(0..4)) + 1;
            let answered = rng.random_ratio(9, 10).then_some((line, answer));
            Call { operation, called: 2 * position, answered }
        };
        (0..length).map(call).collect()
    }

    #[test]
    fn the_search_agrees_with_porcupine() {
        let mut impossible = 0;
        for seed in 0..3000 {
            let calls = random_calls(seed);
            let expected =
                if porcupine_accepts(&calls) { Order::Exists } else { Order::Impossible };
            assert_eq!(search(&calls, usize::MAX), expected, "seed {seed}: {calls:?}");
            impossible += usize::from(expected == Order::Impossible);
        }
        assert!((300..2700).contains(&impossible), "{impossible} of 3000 are impossible");
    }
}
