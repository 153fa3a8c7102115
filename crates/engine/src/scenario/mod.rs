//! Scenarios: runs as text. Somebody acts on a cluster, time passes, and a short transcript says
//! what happened.
//!
//! The tests, the [`library`], the page's editor and the command line share one language. A
//! [`Scenario`] is a claim and some blocks of statements; [`play`] plays it in a
//! [`Simulation`](crate::sim::Simulation) and returns a transcript of each block:
//!
//! ```text
//! # A transfer is answered once a majority has it.
//! cluster servers=3 leader=S1 Alice=10 Bob=0
//! Alice: transfer Bob 4
//! run until Alice answered
//! check
//! ```
//!
//! # Statements
//!
//! | statement | meaning |
//! |---|---|
//! | `cluster servers=3 seed=7 leader=S1 Alice=10 loss=5%` | sets everything up ([`Opening`]) |
//! | `seek seed 1-500 where S1 leads within 2s` | begins with the first such seed ([`Seek`]) |
//! | `crash S1`, `Alice: transfer Bob 4 via S2`, … | does something: every [`Action`](crate::sim::Action), as it is printed |
//! | `load 20/s`, `chaos hostile` | lets clients ask, or faults come and go, by themselves; both are actions, and have an end, `off` |
//! | `change S1 block/2 '4' to '5'` | alters what a server that is down has kept |
//! | `run 2s` | lets time go by |
//! | `run 2s in 40 steps` | … and just so many things happen |
//! | `run until S2 leads within 10s` | … until a [`Condition`] holds |
//! | `expect not S1 commits 3 and Bob 4` | the condition must hold now |
//! | `check` | tells the balances and what the judges say |
//! | `why Alice #1` | tells why it is as it is ([`Question`](crate::why::Question)) |
//!
//! # Lessons
//!
//! A scenario may be divided into steps, which the page shows one by one ([`prepare`]):
//!
//! ```text
//! title "The leader crashes"
//! cluster servers=3 leader=S1
//! crash S1
//! step "S1 has crashed, so nobody leads."
//!   spotlight S1
//!   caption "Nobody leads."
//!   expect no leader
//! predict "What do the others do?"
//! answer "They wait for S1" if no leader
//!   because "S1 may never come back."
//! answer "They elect a new leader" if a leader
//!   because "They no longer hear from S1, so one of them asks for votes."
//! run until a leader
//! know "When the leader crashes, the others elect a new one."
//! ```
//!
//! | statement | meaning |
//! |---|---|
//! | `step "…"` | a sentence for the reader; `*committed*` in it introduces a term of art |
//! | `spotlight S1 Alice` | what the sentence speaks of |
//! | `caption "…"` | the same in a few words, for a projector |
//! | `expect …`, below a step | what makes its sentence true, checked when it is shown |
//! | `predict "…"`, `answer "…" if …` | asks what will be true at the end of the step |
//! | `because "…"` | why that answer is right or wrong |
//! | `later` | ends the step: what follows only prepares the next one |
//! | `know "…"` | what the reader can say at the end |
//!
//! A step ends with its last `run`, or with `later`. What is done after that belongs to the next
//! sentence: in the example, S1 has crashed when the reader hears of it. There the answers are
//! judged. The right one is written nowhere, and exactly one condition must hold.
//!
//! # Challenges
//!
//! A scenario may end with a task. The reader then acts, and an [`Attempt`] grades the result by the
//! world and the actions:
//!
//! ```text
//! goal "Nobody leads for five seconds." reach no leader for 5s within 60s
//!   hint "Whom does a leader need?"
//!   success "No three servers could reach each other."
//!   forbid crash
//!   forbid more than 3 cut
//! solution
//! cut S2 -> S1
//! …
//! ```
//!
//! What is forbidden is data: [`Attempt::allows`] says whether an action may be taken now. The part
//! after `solution` is played by tests and by [`prepare`], and must reach the goal. So a text whose
//! goal is out of reach fails.
//!
//! # The text of a run
//!
//! [`to_text`] writes any run as a scenario that plays to the same events. Only what the disks held
//! before the run is not in it.
//!
//! Lines that begin with `#`, and blanks at the beginning of a line, are ignored.
//!
//! # Nothing by fiat
//!
//! A scenario directs chance, and never fakes it. With `leader=S1`, S1's election timer runs out
//! first, and then S1 must win an ordinary election. `seek` tries seeds until the wanted situation
//! arises by itself, and the run with that seed is a run like any other. No statement gives a
//! server a role, a term or a block.
//!
//! # Errors
//!
//! Text that cannot be read, an action that is not possible, an expectation that is not met, a
//! broken promise: each is a [`ScenarioError`] with its line and column. The judges check every
//! event of every scenario. In a run with a rule switched off (`off=pre-vote`), a broken promise is
//! no error but the purpose of the run: it appears in the transcript, and the condition `broken`
//! checks for it.
//!
//! # Caveats
//!
//! - A transcript depends on chance, and so on the seed: with another seed, or an engine that draws
//!   once more, the story may differ. The claim must still hold; that is what `expect` and the
//!   judges are for.
//! - A scenario touches no file. Its caller reads the text.

mod condition;
mod goal;
mod holds;
mod lesson;
pub mod library;
mod obstacle;
mod opening;
mod order;
mod past;
mod pending;
mod playback;
mod preparation;
pub mod prose;
mod runner;
mod script;
mod seek;
mod statement;
mod story;
#[cfg(test)]
mod story_tests;
#[cfg(test)]
mod tests;
mod text;
mod transcript;

pub use crate::action::{TextError as ScenarioError, parse_action};
pub use condition::{Condition, Fate, Standing};
pub use goal::{Attempt, Forbidden, Goal, Outcome};
pub use opening::Opening;
pub use past::Past;
pub use playback::{Answer, Challenge, Moment, Playback, Question, Step, prepare, prepare_within};
pub use preparation::Preparation;
pub use runner::{Player, play};
pub use script::{Block, Scenario};
pub use seek::Seek;
pub use statement::{LONGEST_RUN, PATIENCE, Statement};
pub use text::to_text;

// The names of release bef1916.
pub use playback::{Playback as Told, prepare as tell, prepare_within as tell_within};
pub use preparation::Preparation as Telling;
