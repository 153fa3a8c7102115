//! The stored form of a balance on one server, such as `S3 Alice 100`.
//!
//! Like a [comparison](super::comparison), it is an `All` that begins with an empty `Any`.

use crate::shape::ServerBalance;
use crate::{Condition, ServerState};

impl ServerBalance {
    pub(crate) fn encode(self) -> Condition {
        Condition::All(vec![
            Condition::Any(Vec::new()),
            Condition::Server(self.server, ServerState::Up),
            Condition::Balance(self.account, self.amount),
        ])
    }

    /// Returns the balance that the parts of an `All` store, if they store one.
    pub(crate) fn decode(parts: &[Condition]) -> Option<Self> {
        match *parts {
            [
                Condition::Any(ref marker),
                Condition::Server(server, ServerState::Up),
                Condition::Balance(account, amount),
            ] if marker.is_empty() => Some(Self { server, account, amount }),
            _ => None,
        }
    }
}
