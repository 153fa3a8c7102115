//! Grades the links that students hand in, for `raftbank grade` and for the page.
//!
//! A link names or holds lessons, and carries a student's first answers and solutions, but no
//! grade. The right answers come from playing each lesson, and a solution is replayed under its
//! challenge's rules. A [`Class`] collects texts, and turns them into one [`Row`] for each
//! *submission*, which is a student's folder, a message, a row of a form, a file, or a line of a list
//! of links.
//!
//! **Each whole link in the input is in some row, and each file or mail is in a row or a remark.**
//! Only [the system's own files](is_hidden) are passed over. `read::net` catches the links that a
//! reader misses, and `tests::classes` checks the invariant on generated classes.
//!
//! **Links are joined only with a proof that they are one student's** (`students`), and a row has an
//! account only if that is its student's. `tests::marks` checks this against what each student earned.
//!
//! | module | job |
//! |---|---|
//! | `archive`, `zip_entry`, `file`, `decode`, `mime` | unpack a ZIP file; turn a file's bytes into text |
//! | `read` | finds the submissions and their links in mail, HTML and a form's export |
//! | `code`, `work` | unpack a link |
//! | `lessons`, `task`, `cost` | play each lesson and each distinct solution once, within a limit |
//! | `marking`, `class` | grade one link; give the links their turns |
//! | `names`, `origin`, `platform`, `folders` | read a link's name, its sender, its account and its folder |
//! | `students`, `workbooks` | decide which links are one student's |
//! | `merge`, `accounts` | join a student's links in one submission into a row; give that its account |
//! | `questions` | counts the class's answers |
//! | `row`, `repeats`, `sheet` | word the results, as rows, a table and CSV |
//!
//! The crate has no clock and no I/O. The caller supplies the texts of the course's lessons, and
//! asks for work in slices. The result does not depend on their size.
//!
//! # Caveats
//!
//! - Anybody can write any name and answers into a link: see [`CAVEAT`].
//! - A link has no checksum. Damage is noticed only because the rest no longer decodes.

mod accounts;
mod archive;
mod class;
mod code;
mod cost;
mod decode;
mod error;
mod file;
mod folders;
mod legacy;
mod lessons;
mod link_row;
mod marking;
mod merge;
mod mime;
mod names;
mod origin;
mod platform;
mod questions;
mod read;
mod repeats;
#[cfg(not(target_arch = "wasm32"))]
mod review;
mod row;
mod sheet;
mod students;
mod task;
#[cfg(test)]
mod tests;
mod work;
mod workbooks;
mod zip_entry;

pub use archive::{FILES_MAX, TextFile, UNPACKED_BYTES_MAX, is_hidden, unpack};
pub use class::Class;
pub use decode::{DecodeError, decode};
pub use error::GradeError;
pub use file::{HEAD_BYTES, bytes_needed, read_needed};
pub use questions::QuestionTally;
pub use raftbank_scenario::Mark;
pub use raftbank_scenario::library::Entry;
pub use read::{count_links, hides_work, homework_json};
#[cfg(not(target_arch = "wasm32"))]
pub use review::{Review, review};
pub use row::{GradedLesson, Row, State, Verdict};
pub use sheet::Table;
pub use sheet::overview;

/// The limits of a grade, to be shown with every table.
pub const CAVEAT: &str = "A link proves a solution, not who found it. Names and first answers are \
                          what the link says they are.";
