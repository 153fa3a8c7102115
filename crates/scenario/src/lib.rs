//! Scenarios: simulation runs written as text. `docs/scenarios.md` describes the language.
//!
//! The tests, the lesson [`library`], the page's editor and the command line all use it. A
//! [`Scenario`] is blocks of statements. A comment in its first line may say what it shows.
//!
//! - [`play_exactly`] executes one in a [`Simulation`](raftbank_sim::sim::Simulation) and returns a
//!   transcript.
//! - [`prepare_lesson_exactly`] divides a lesson into the runs and steps that the page shows.
//! - An [`Attempt`] tracks a reader's progress on a challenge, and says which actions are allowed.
//! - A [`Grading`] replays a reader's [`Submission`] and grades it again. A [`Regrading`] does so
//!   on the engine revision that the reader had.
//! - [`to_text`] writes any run as a scenario.
//! - [`payment_file`] reads a table of payments, and [`saved_state`] writes what a server has
//!   stored.
//!
//! Every failure is a [`ScenarioError`] with a line and column. Nothing here reads a file.
//!
//! # Lessons and challenges
//!
//! A *lesson* is a scenario with [`Step`]s: each has a sentence, a stretch of the run to watch, and
//! perhaps a reason, a [`Pointer`] and a question. A *challenge* ends in a [`Goal`], which readers
//! reach by their own actions.
//!
//! **The run decides which answer is right**, so a lesson cannot disagree with its own run. Its
//! answers are [`Condition`]s, evaluated when the step ends. An author may mark one as `intended`.
//! That makes no answer right: the lesson fails if the run picks another, and the error names the
//! extension of Raft that is the cause, if one is. A lesson's claims are `expect` lines, and the
//! world grades its goals. The reasons that it gives in prose are the exception: playing cannot
//! check them, so only a reader and the integration tests in `lessons/content.rs` do.
//!
//! **A lesson's link holds its name or its text, not its run**, because a run has no questions. A
//! solution's link holds only the reader's actions, and is graded again when it is opened.

mod action_line;
mod advice;
#[cfg(test)]
mod author_tests;
mod chain_end;
mod comment;
mod comparison;
mod condition;
#[cfg(test)]
mod demonstration_tests;
mod error;
mod evaluate;
mod export;
mod fault_text;
mod first_answer;
mod former_questions;
mod goal;
mod hand_in;
mod homework;
mod identity;
mod intention;
mod leader_line;
mod legacy;
mod lesson_builder;
mod lesson_statement;
#[cfg(test)]
mod lesson_tests;
pub mod library;
mod obstacle;
mod older_engines;
mod opening;
mod order;
mod other_side;
mod past;
pub mod payment_file;
mod pending;
mod playback;
mod pointer;
mod preparation;
mod prepared;
pub mod prose;
mod recheck;
mod regrading;
#[cfg(test)]
mod repair_tests;
#[cfg(test)]
mod revision_tests;
mod revisions;
mod runner;
pub mod saved_state;
mod script;
mod seek;
mod slow_election;
mod statement;
mod submission;
mod summary;
mod tally;
#[cfg(test)]
mod tests;
mod transcript;
#[cfg(test)]
mod truth_tests;
mod view;

pub use comparison::{Comparison, Operator};
pub use condition::{Condition, Fate, ServerBalance, ServerState};
pub use export::to_text;
pub use first_answer::FirstAnswer;
pub use goal::{Attempt, Forbidden, Goal, Outcome};
pub use hand_in::*;
pub use homework::*;
pub use identity::Difference;
pub use leader_line::LeaderLine;
pub use opening::Opening;
pub use other_side::ATTACK_SPAN_MAX;
pub use past::Past;
pub use playback::{Answer, Challenge, Moment, Playback, Question, Step};
pub use playback::{prepare_exactly, prepare_within};
pub use pointer::{Pointer, Target};
pub use preparation::Preparation;
pub use prepared::{LessonStep, PreparedLesson, prepare_lesson_exactly};
pub use raftbank_sim::action::{TextError as ScenarioError, parse_action};
pub use regrading::Regrading;
pub use revisions::{NoRevision, TextOrigin};
pub use runner::{Player, play_exactly};
pub use script::{Block, Scenario};
pub use seek::Seek;
pub use statement::{LONGEST_RUN, PATIENCE, Statement};
pub use submission::{Grade, Grading, Submission, SubmissionError};
pub use summary::Summary;
pub use view::View;
