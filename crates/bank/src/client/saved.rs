//! A client's persistent state, which survives a page reload.

use super::MAX_UNANSWERED;
use crate::bank::{HIGHEST_SEQ, MAX_OUTSTANDING, Request, RequestId};
use crate::base::ClientId;
use serde::{Deserialize, Serialize};

/// The highest sequence number: the largest integer that JavaScript represents exactly.
pub const MAX_SEQ: u64 = HIGHEST_SEQ;

/// The part of a client's session that is saved to storage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Saved {
    /// The owner of the session. Absent in data from early releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<ClientId>,
    /// The sequence number of the next new request, starting at 1.
    pub next_seq: u64,
    /// The unanswered requests, by ascending sequence number.
    pub unanswered: Vec<Request>,
}

impl Saved {
    /// Checks that this is a consistent session of `client`. Users can edit the storage that it
    /// comes from.
    pub fn check(&self, client: ClientId) -> Result<(), String> {
        self.check_consistency(client).map_err(|error| error.to_string())
    }

    fn check_consistency(&self, client: ClientId) -> Result<(), Inconsistency> {
        if let Some(other) = self.client.filter(|own| *own != client) {
            return Err(Inconsistency::Owner { other, client });
        }
        // The next number is one above the highest once all numbers are used up.
        if !(1..=MAX_SEQ + 1).contains(&self.next_seq) {
            return Err(Inconsistency::NextSeq(self.next_seq));
        }
        if self.unanswered.len() > MAX_UNANSWERED {
            return Err(Inconsistency::TooManyUnanswered(self.unanswered.len()));
        }
        self.unanswered.iter().try_for_each(|request| self.check_request(client, request))?;
        if self.unanswered.array_windows().any(|[one, next]| one.id.seq >= next.id.seq) {
            return Err(Inconsistency::Unordered);
        }
        Ok(())
    }

    fn check_request(&self, client: ClientId, request: &Request) -> Result<(), Inconsistency> {
        let Request { id, lowest_unanswered, .. } = *request;
        if id.client != client {
            return Err(Inconsistency::ForeignRequest { id, client });
        }
        if id.seq >= self.next_seq {
            let next = self.next_seq;
            return Err(Inconsistency::UnusedSeq { id, next });
        }
        let in_window = (1..=id.seq).contains(&lowest_unanswered)
            && id.seq - lowest_unanswered < MAX_OUTSTANDING;
        if !in_window {
            return Err(Inconsistency::OutsideWindow { id, lowest_unanswered });
        }
        Ok(())
    }
}

/// A contradiction in a client's saved state.
#[derive(Debug, thiserror::Error)]
enum Inconsistency {
    #[error("it is {other}'s, not {client}'s")]
    Owner { other: ClientId, client: ClientId },
    #[error("the next request's number cannot be {0}")]
    NextSeq(u64),
    #[error("{0} requests are unanswered; at most {MAX_UNANSWERED} can be")]
    TooManyUnanswered(usize),
    #[error("the unanswered requests are not in ascending order")]
    Unordered,
    #[error("request {id} is not {client}'s")]
    ForeignRequest { id: RequestId, client: ClientId },
    #[error("request {id} is unanswered, but the next number is {next}")]
    UnusedSeq { id: RequestId, next: u64 },
    #[error("request {id} cannot have {lowest_unanswered} unanswered below it")]
    OutsideWindow { id: RequestId, lowest_unanswered: u64 },
}

/// A fresh session.
impl Default for Saved {
    fn default() -> Self {
        Self { client: None, next_seq: 1, unanswered: Vec::new() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bank::Operation;

    fn client(number: u8) -> ClientId {
        ClientId::new(number).unwrap()
    }

    fn request(number: u8, seq: u64, lowest_unanswered: u64) -> Request {
        let id = RequestId { client: client(number), seq };
        Request { id, lowest_unanswered, operation: Operation::Balance, signature: None }
    }

    #[test]
    fn saved_state_round_trips_through_json() {
        let unanswered = vec![request(1, 3, 3), request(1, 7, 3)];
        let saved = Saved { client: Some(client(1)), next_seq: 8, unanswered };
        assert_eq!(saved.check(client(1)), Ok(()));
        let text = serde_json::to_string(&saved).unwrap();
        assert_eq!(serde_json::from_str::<Saved>(&text).unwrap(), saved);
    }

    #[test]
    fn inconsistent_saved_state_is_rejected_with_a_reason() {
        let many = (1..=33).map(|seq| request(1, seq, 1)).collect();
        for (next_seq, unanswered, expected) in [
            (0, vec![], "the next request's number cannot be 0"),
            (u64::MAX, vec![], "the next request's number cannot be 18446744073709551615"),
            (34, many, "33 requests are unanswered; at most 32 can be"),
            (8, vec![request(2, 7, 7)], "request Bob #7 is not Alice's"),
            (7, vec![request(1, 7, 7)], "request Alice #7 is unanswered, but the next number is 7"),
            (8, vec![request(1, 7, 8)], "request Alice #7 cannot have 8 unanswered below it"),
            (8, vec![request(1, 0, 0)], "request Alice #0 cannot have 0 unanswered below it"),
            (99, vec![request(1, 70, 6)], "request Alice #70 cannot have 6 unanswered below it"),
            (
                8,
                vec![request(1, 7, 7), request(1, 7, 7)],
                "the unanswered requests are not in ascending order",
            ),
        ] {
            let saved = Saved { client: None, next_seq, unanswered };
            assert_eq!(saved.check(client(1)), Err(expected.to_owned()));
        }
        let copied = Saved { client: Some(client(2)), ..Saved::default() };
        assert_eq!(copied.check(client(1)), Err("it is Bob's, not Alice's".to_owned()));
    }

    #[test]
    fn saved_state_without_an_owner_is_accepted() {
        let saved: Saved = serde_json::from_str(r#"{"next_seq":3,"unanswered":[]}"#).unwrap();
        assert_eq!((saved.next_seq, saved.check(client(1))), (3, Ok(())));
    }
}
