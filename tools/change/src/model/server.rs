//! One server of the model: the variables that its script keeps, and what its bank has applied.
//!
//! A variable holds only the number of a value, so reading a term or a log needs the table of
//! [`Values`]. That keeps a server cheap to copy and to compare, which the search does at every
//! step.

use crate::script::{
    COMMIT_INDEX, CURRENT_TERM, LOG, LogEntry, Payment, ROLE, ValueId, Values, Variables,
};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Server {
    pub variables: Variables,
    /// The payments that its bank has applied since it started, with a bit for each.
    pub bank: u64,
    /// The highest index that its bank has applied since it started.
    pub last_applied: i32,
    /// Whether entries have ever been deleted from its log.
    pub was_cut: bool,
}

// The `expect`s below cannot fail: a script is stopped if it assigns a value of another type to one
// of these variables.
impl Server {
    pub(crate) fn new(variables: Variables) -> Self {
        Self { variables, bank: 0, last_applied: 0, was_cut: false }
    }

    /// Whether it is the leader of the same term as it was `before`.
    pub(crate) fn still_leads(&self, before: &Self, values: &Values) -> bool {
        self.is_leader() && before.is_leader() && self.term(values) == before.term(values)
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.variables[ROLE] == ValueId::LEADER
    }

    pub(crate) fn term(&self, values: &Values) -> i32 {
        values.integer(self.variables[CURRENT_TERM]).expect("currentTerm is a number")
    }

    pub(crate) fn log<'a>(&self, values: &'a Values) -> &'a [LogEntry] {
        values.log(self.variables[LOG]).expect("log is a log")
    }

    /// Returns the entries that this server takes for committed.
    pub(crate) fn committed<'a>(&self, values: &'a Values) -> &'a [LogEntry] {
        let index = values.integer(self.variables[COMMIT_INDEX]).expect("commitIndex is a number");
        let log = self.log(values);
        &log[..log.len().min(index.max(0) as usize)]
    }

    pub(crate) fn has_applied(&self, payment: Payment) -> bool {
        self.bank & (1 << payment.0) != 0
    }
}
