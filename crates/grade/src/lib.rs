//! Grades the links that students hand in, for `raftbank grade` and for the page.

mod class;
mod decode;
mod row;
mod sheet;

pub use class::Class;
pub use decode::{DecodeError, decode, encoding_note};
pub use raftbank_engine::scenario::Mark;
pub use raftbank_engine::scenario::library::Entry;
pub use row::{GradedLesson, Row, State, Verdict};
pub use sheet::Table;

/// The limits of a grade, to be shown with every table.
pub const CAVEAT: &str = "A link proves a solution, not who found it. Names and first answers are \
                          what the link says they are.";
