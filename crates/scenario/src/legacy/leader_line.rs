//! The stored form of an action that names `leader`.
//!
//! [`Statement`] is released and cannot gain a variant. The line is therefore a `Change`, the other
//! statement whose action is only known when it runs, of a server that no bank has.

use crate::Statement;
use crate::leader_line::LeaderLine;
use raftbank_bank::base::{MAX_SERVERS, ServerId};

impl<'a> LeaderLine<'a> {
    pub(crate) fn encode(self) -> Statement {
        Statement::Change {
            server: marker(),
            key: String::new(),
            from: self.before.to_owned(),
            into: self.after.to_owned(),
        }
    }

    /// Returns the line that a statement stores, if it stores one.
    pub(crate) fn decode(statement: &'a Statement) -> Option<Self> {
        let Statement::Change { server, from, into, .. } = statement else { return None };
        (*server == marker()).then_some(Self { before: from, after: into })
    }
}

fn marker() -> ServerId {
    ServerId::member(MAX_SERVERS + 1).expect("Raft allows more servers than a bank has")
}
