//! Sends a job's result to the page in parts, each of which is quick to decode.
//!
//! A million lines take the page seconds to decode. So the first part has the result without its long
//! lists, and the others fill those.

use crate::Failure;
use raftbank_logs::{Analysis, ListVisitor, Replay};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::{iter, mem};

/// The most items of a list in one part.
const PART_ITEMS: usize = 4096;

/// The most bytes of text in one part.
const PART_BYTES: usize = 1 << 20;

/// The result of a job.
#[derive(Debug, Serialize, Deserialize)]
pub struct Reply {
    pub analysis: Analysis,
    /// The index of [the run that is shown first](Analysis::main_run), unless the log has no events.
    pub replay: Option<Replay>,
}

#[derive(Serialize, Deserialize)]
enum Part {
    Head(Result<Box<Reply>, Failure>),
    Items(Items),
    End,
}

/// The next items of a list.
#[derive(Serialize, Deserialize)]
struct Items {
    /// The list's position in the order of [`Analysis::visit_long_lists`].
    list: usize,
    /// The length of the whole list.
    length: usize,
    #[serde(with = "serde_bytes")]
    encoded: Vec<u8>,
}

impl Reply {
    pub fn new(analysis: Analysis) -> Self {
        let replay = analysis.main_run().map(|run| Replay::new(&analysis.report.log, run));
        Self { analysis, replay }
    }
}

/// Encodes a result, one part at a time.
pub(crate) fn parts(mut result: Result<Box<Reply>, Failure>) -> impl Iterator<Item = Vec<u8>> {
    let mut splitter = Splitter::default();
    if let Ok(reply) = &mut result {
        reply.analysis.visit_long_lists(&mut splitter);
    }
    let items = splitter.taken.into_iter().flatten().map(Part::Items);
    iter::once(Part::Head(result)).chain(items).chain([Part::End]).map(|part| encode(&part))
}

fn encode(value: &(impl Serialize + ?Sized)) -> Vec<u8> {
    postcard::to_vec(value).expect("every sequence has a known length")
}

/// Takes the lists that need several parts out of an analysis.
#[derive(Default)]
struct Splitter {
    /// The number of lists so far, short ones too.
    visited: usize,
    taken: Vec<Box<dyn Iterator<Item = Items>>>,
}

impl Splitter {
    fn take<T: 'static>(&mut self, items: &mut Vec<T>, size: usize, encode: fn(&[T]) -> Vec<u8>) {
        let (list, length) = (self.visited, items.len());
        self.visited += 1;
        if length > size {
            let items = mem::take(items);
            self.taken.push(Box::new((0..length).step_by(size).map(move |start| Items {
                list,
                length,
                encoded: encode(&items[start..length.min(start + size)]),
            })));
        }
    }
}

impl ListVisitor for Splitter {
    fn visit<T: Serialize + DeserializeOwned + 'static>(&mut self, list: &mut Vec<T>) {
        self.take(list, PART_ITEMS, encode);
    }

    fn visit_text(&mut self, text: &mut Vec<u8>) {
        self.take(text, PART_BYTES, <[u8]>::to_vec);
    }
}

/// Puts the parts of a reply together.
#[derive(Default)]
pub struct Receiver {
    head: Option<Result<Box<Reply>, Failure>>,
}

impl Receiver {
    /// Takes the next part. Returns the result after the last one, or after one that makes no sense.
    pub fn receive(&mut self, part: &[u8]) -> Option<Result<Box<Reply>, Failure>> {
        match (postcard::from_bytes(part), &mut self.head) {
            (Ok(Part::Head(head)), None) => self.head = Some(head),
            (Ok(Part::Items(items)), Some(Ok(reply))) => {
                let mut filler = Filler { items, visited: 0, has_filled: false };
                reply.analysis.visit_long_lists(&mut filler);
                return (!filler.has_filled).then_some(Err(Failure::Protocol));
            }
            (Ok(Part::End), Some(_)) => return self.head.take(),
            _ => return Some(Err(Failure::Protocol)),
        }
        None
    }
}

/// Appends items to their list.
struct Filler {
    items: Items,
    visited: usize,
    has_filled: bool,
}

impl Filler {
    fn fill<T>(&mut self, list: &mut Vec<T>, decode: fn(Vec<u8>) -> Option<Vec<T>>) {
        if self.visited == self.items.list
            && let Some(mut items) = decode(mem::take(&mut self.items.encoded))
        {
            list.reserve_exact(self.items.length.saturating_sub(list.len()));
            list.append(&mut items);
            self.has_filled = true;
        }
        self.visited += 1;
    }
}

impl ListVisitor for Filler {
    fn visit<T: Serialize + DeserializeOwned + 'static>(&mut self, list: &mut Vec<T>) {
        self.fill(list, |encoded| postcard::from_bytes(&encoded).ok());
    }

    fn visit_text(&mut self, text: &mut Vec<u8>) {
        self.fill(text, Some);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_logs::{Examination, FileSet, Options};

    /// Returns the reply for a log in which five servers take turns to lead, and to commit an entry.
    fn elections(terms: usize) -> Box<Reply> {
        let election = |term: usize| {
            let (at, leader, voter) = (1000 * term, 1 + term % 5, 1 + (term + 1) % 5);
            format!(
                "{at} VOTE S{leader} -> S{voter} term={term}\n{at} LEAD S{leader} term={term}\n\
                 {at} COMMIT S{leader} index={term}\n"
            )
        };
        let mut files = FileSet::new(&Options::default());
        files.push((1..=terms).map(election).collect::<String>().as_bytes());
        Box::new(Reply::new(Examination::new(files.finish().unwrap()).analyze()))
    }

    #[test]
    fn a_long_reply_arrives_whole_in_small_parts() {
        let sent = elections(30_000);
        let whole = encode(&sent);
        let parts: Vec<_> = parts(Ok(sent)).collect();
        assert!(whole.len() > 4 * PART_BYTES, "{} bytes", whole.len());
        assert!(parts[0].len() < PART_BYTES / 4, "the head has {} bytes", parts[0].len());
        assert!(parts.iter().all(|part| part.len() < PART_BYTES + 100));

        let mut receiver = Receiver::default();
        let (last, earlier) = parts.split_last().unwrap();
        assert!(earlier.iter().all(|part| receiver.receive(part).is_none()));
        assert!(encode(&receiver.receive(last).unwrap().unwrap()) == whole);
    }

    #[test]
    fn a_part_that_makes_no_sense_is_a_failure() {
        let head = parts(Ok(elections(1))).next().unwrap();
        let items = |list, encoded| encode(&Part::Items(Items { list, length: 1, encoded }));
        for parts in [
            vec![vec![0, 200]],
            vec![encode(&Part::End)],
            vec![head.clone(), head.clone()],
            vec![head.clone(), items(1000, vec![0])],
            vec![head, items(2, vec![1])],
        ] {
            let mut receiver = Receiver::default();
            let result = parts.iter().find_map(|part| receiver.receive(part));
            assert_eq!(result.unwrap().unwrap_err(), Failure::Protocol);
        }
    }
}
