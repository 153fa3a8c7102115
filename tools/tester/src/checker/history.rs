//! Checks that the answers are linearizable, key by key, and explains the first that is not.
//!
//! The answers are linearizable if the requests can be put in one order that a single register
//! would have answered alike, and in which a request comes after all that were answered before it
//! was sent. `register` searches for that order.

use super::register::{self, Call, Order};
use crate::protocol::{Answer, Operation};
use crate::trace::LineId;
use crate::world::Request;
use raftbank_sim::sim::shrink::ddmin;
use std::collections::BTreeMap;

/// The number of prefixes of an order after which the search for one key gives up, which takes a
/// few seconds.
pub(super) const PREFIXES_MAX: usize = 1_000_000;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Linearizability {
    Holds,
    /// The proof is in order, and ends with the answer.
    Broken {
        text: String,
        proof: Vec<LineId>,
    },
    /// The size limit ended the search for an order of this key's requests.
    Unknown(u32),
}

pub(super) fn check(history: &[Request], prefixes_max: usize) -> Linearizability {
    let mut keys: BTreeMap<u32, Vec<Request>> = BTreeMap::new();
    for request in history {
        keys.entry(request.operation.key()).or_default().push(*request);
    }
    let mut verdict = Linearizability::Holds;
    for (key, requests) in keys {
        // Each unanswered write doubles the search. So first try without the writes whose value
        // nobody saw: an order usually exists in which they never happen.
        let seen = requests.iter().filter(|request| is_seen(request, &requests)).copied().collect();
        let shorter = KeyHistory { requests: seen, prefixes_max };
        if shorter.check(&shorter.answers()) == Order::Exists {
            continue;
        }
        let key_history = KeyHistory { requests, prefixes_max };
        let answers = key_history.answers();
        match key_history.check(&answers) {
            Order::Exists => {}
            Order::Unknown => verdict = Linearizability::Unknown(key),
            Order::Impossible => return key_history.explain(&answers),
        }
    }
    verdict
}

/// The requests about one key.
struct KeyHistory {
    requests: Vec<Request>,
    prefixes_max: usize,
}

/// A successful answer: its line, its request's position, and what it says.
type Success = (LineId, usize, Answer);

impl KeyHistory {
    fn answers(&self) -> Vec<Success> {
        let answers = self.requests.iter().enumerate().filter_map(|(position, request)| {
            let answered = request.success()?;
            Some((answered.line, position, answered.answer))
        });
        let mut answers: Vec<_> = answers.collect();
        answers.sort_by_key(|(line, ..)| *line);
        answers
    }

    /// Checks the history as if only these successful answers had come. Leaving an answer out can
    /// only allow more orders.
    fn check(&self, answers: &[Success]) -> Order {
        let operations = self.requests.iter().enumerate().filter_map(|(position, request)| {
            let answer = answers.iter().find(|(_, answered, _)| *answered == position);
            let may_write = request.operation.written().is_some() && !has_failed(request);
            let answered = answer.map(|&(line, _, answer)| (line, answer));
            let call = Call { operation: request.operation, called: request.line, answered };
            (answer.is_some() || may_write).then_some(call)
        });
        register::search(&operations.collect::<Vec<_>>(), self.prefixes_max)
    }

    /// Finds the first answer that no order allows, and the fewest earlier ones that rule it out.
    fn explain(&self, answers: &[Success]) -> Linearizability {
        let is_illegal = |answers: &[Success]| self.check(answers) == Order::Impossible;
        let first = (0..answers.len()).find(|last| is_illegal(&answers[..=*last]));
        let first = first.unwrap_or(answers.len() - 1);
        let wrong @ (line, position, answer) = answers[first];
        // Delta debugging (`ddmin`) drops the earlier answers that the contradiction does not need.
        let earlier =
            ddmin(answers[..first].to_vec(), |kept| is_illegal(&[kept, &[wrong]].concat()));

        // Word the contradiction by the last of those earlier answers, or else by the write of the
        // value that was read.
        let request = &self.requests[position];
        let value = if let Answer::Value(value) = answer { value } else { None };
        let wrote_value = |write: &&Request| value.is_some() && write.operation.written() == value;
        let writer = self.requests.iter().find(wrote_value).filter(|writer| writer.line < line);
        let witnesses: Vec<_> =
            earlier.iter().map(|(_, position, _)| &self.requests[*position]).collect();
        let reason = match (&witnesses[..], writer) {
            ([], Some(writer)) if has_failed(writer) => format!("although {}", describe(writer)),
            ([], None) if value.is_some() => "which nobody had written".to_owned(),
            ([], _) => "which no order of the requests allows".to_owned(),
            ([.., last], _) => format!("although {}", describe(last)),
        };

        // The proof consists of the lines of all those requests and of their answers.
        let involved = witnesses.into_iter().chain(writer).chain([request]);
        let mut proof: Vec<LineId> = involved.flat_map(Request::lines).collect();
        proof.sort_unstable();
        proof.dedup();
        Linearizability::Broken { text: format!("{}, {reason}.", describe(request)), proof }
    }
}

/// Whether a request succeeded, or writes a value that another one read or may have replaced.
fn is_seen(request: &Request, all: &[Request]) -> bool {
    let sees = |other: &Request, value: i64| match other.operation {
        Operation::Cas { from, .. } => i64::from(from) == value && !has_failed(other),
        _ => other.answer.is_some_and(|answered| answered.answer == Answer::Value(Some(value))),
    };
    let is_value_seen = |value| all.iter().any(|other| sees(other, value));
    request.success().is_some() || request.operation.written().is_some_and(is_value_seen)
}

fn has_failed(request: &Request) -> bool {
    let answer = request.answer.map(|answered| answered.answer);
    matches!(answer, Some(Answer::Refused(_) | Answer::Mismatch(_)))
}

/// Describes an answered request, as in `n1 told c2 that key 0 is 5`.
fn describe(request: &Request) -> String {
    let (key, answered) = (request.operation.key(), request.answer.expect("it was answered"));
    let written = request.operation.written().unwrap_or_default();
    let claim = match (answered.answer, request.operation) {
        (Answer::Value(Some(value)), _) => format!("key {key} is {value}"),
        (Answer::Value(None), _) => format!("key {key} does not exist"),
        (Answer::Mismatch(_), Operation::Cas { from, .. }) => {
            format!("key {key} is not {from} and was not set to {written}")
        }
        (Answer::Written, Operation::Cas { from, .. }) => {
            format!("key {key} was changed from {from} to {written}")
        }
        (Answer::Written, _) => format!("key {key} was set to {written}"),
        (error, _) => format!("key {key} was not set to {written} ({error})"),
    };
    format!("{} told c{} that {claim}", answered.by, request.client)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Node;
    use crate::world::Answered;
    use Answer::*;

    const READ: Operation = Operation::Read { key: 0 };

    fn write(value: u32) -> Operation {
        Operation::Write { key: 0, value }
    }

    /// Each request has the lines of its call and its answer.
    fn history(requests: &[(LineId, LineId, Operation, Answer)]) -> Vec<Request> {
        let request = |(client, &(line, end, operation, answer))| {
            let answer = Some(Answered { by: Node(0), answer, line: end });
            Request { client, msg_id: 1, operation, line, answer }
        };
        (1..).zip(requests).map(request).collect()
    }

    fn text(requests: &[(LineId, LineId, Operation, Answer)]) -> Option<String> {
        match check(&history(requests), PREFIXES_MAX) {
            Linearizability::Broken { text, .. } => Some(text),
            Linearizability::Holds => None,
            Linearizability::Unknown(_) => panic!("the history is short"),
        }
    }

    #[test]
    fn a_stale_read_is_explained_by_the_write_that_it_missed() {
        let requests = [
            (0, 1, write(1), Written),
            (2, 3, READ, Value(Some(1))),
            (4, 5, write(2), Written),
            (6, 7, READ, Value(Some(1))),
            (8, 9, READ, Value(None)),
        ];
        let text = "n0 told c4 that key 0 is 1, although n0 told c3 that key 0 was set to 2.";
        let Linearizability::Broken { text: found, proof } =
            check(&history(&requests), PREFIXES_MAX)
        else {
            panic!("the read is stale")
        };
        assert_eq!(found, text);
        assert!(proof.ends_with(&[4, 5, 6, 7]), "{proof:?}");
    }

    #[test]
    fn a_concurrent_read_may_see_either_value() {
        for seen in [None, Some(1)] {
            assert_eq!(text(&[(0, 3, write(1), Written), (1, 2, READ, Value(seen))]), None);
        }
    }

    #[test]
    fn only_an_indefinite_error_may_take_effect() {
        let later = [(2, 3, READ, Value(None)), (4, 5, READ, Value(Some(1)))];
        assert_eq!(text(&[(0, 1, write(1), Indefinite(Some(0))), later[0], later[1]]), None);
        assert_eq!(
            text(&[(0, 1, write(1), Refused(11)), later[0], later[1]]).unwrap(),
            "n0 told c3 that key 0 is 1, although n0 told c1 that key 0 was not set to 1 (error 11)."
        );
    }

    #[test]
    fn values_come_from_writes() {
        let expected = "n0 told c1 that key 0 is 7, which nobody had written.";
        assert_eq!(
            text(&[(0, 1, READ, Value(Some(7))), (2, 3, write(7), Written)]).unwrap(),
            expected
        );
    }

    #[test]
    fn a_cas_fails_exactly_if_the_value_differs() {
        for (from, answer, holds) in [
            (1, Written, true),
            (1, Mismatch(22), false),
            (9, Written, false),
            (9, Mismatch(22), true),
        ] {
            let cas = Operation::Cas { key: 0, from, to: 2 };
            assert_eq!(text(&[(0, 1, write(1), Written), (2, 3, cas, answer)]).is_none(), holds);
        }
    }

    #[test]
    fn writes_that_nobody_saw_need_no_search_but_may_have_happened() {
        let mut requests: Vec<_> =
            (1..=60).map(|line| (line, 100 + line, write(line as u32), Indefinite(None))).collect();
        requests.push((200, 201, READ, Value(None)));
        assert_eq!(text(&requests), None);
        let cas = Operation::Cas { key: 0, from: 1, to: 3 };
        let unseen = (2, 3, write(2), Indefinite(None));
        assert_eq!(text(&[(0, 1, write(1), Written), unseen, (4, 5, cas, Mismatch(22))]), None);
    }

    #[test]
    fn a_search_that_is_too_long_ends_without_a_verdict() {
        let mut requests: Vec<_> =
            (1..=60).map(|line| (line, 100 + line, write(line as u32), Indefinite(None))).collect();
        requests.push((200, 201, READ, Value(Some(99))));
        assert_eq!(check(&history(&requests), 10_000), Linearizability::Unknown(0));
    }
}
