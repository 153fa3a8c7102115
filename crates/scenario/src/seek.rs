//! The `seek` statement, which searches for a seed that makes something happen by chance: `seek
//! seed 1-500 where S1 voted S1 and S3 voted S3 within 2s`.

use super::ScenarioError;
use super::condition::{Condition, condition};
use super::statement::time;
use raftbank_bank::base::Span;
use raftbank_sim::action::cursor::Cursor;
use raftbank_sim::action::values::{A_SPAN, number};

const MAX_SEEDS: u64 = 1_000;

/// The maximum time limit for each seed.
const MAX_TIME_PER_SEED: Span = Span::secs(60);

/// A search for a seed. The run restarts with the first seed that meets the condition, and is an
/// ordinary run from then on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seek {
    pub first: u64,
    pub last: u64,
    /// The condition that must come true, without any action after the cluster is set up.
    pub condition: Condition,
    /// The time limit for each seed.
    pub within: Span,
}

/// Parses the rest of a `seek` statement.
pub(super) fn seek(cursor: &mut Cursor<'_>) -> Result<Seek, ScenarioError> {
    cursor.require("seed")?;
    let at = cursor.at();
    let expected = "a range of seeds such as 1-500";
    let range = cursor.peek().and_then(|word| {
        let (first, last) = word.text.split_once('-')?;
        Some((number(first)?, number(last)?)).filter(|(first, last)| first <= last)
    });
    let (first, last) = range.ok_or_else(|| cursor.unexpected(expected))?;
    cursor.word(expected)?;
    if last - first >= MAX_SEEDS {
        return Err(cursor.error(at, format!("at most {MAX_SEEDS} seeds are tried")));
    }
    cursor.require("where")?;
    let condition = condition(cursor)?;
    cursor.require("within")?;
    let at = cursor.at();
    let within = time(cursor, A_SPAN)?;
    if within > MAX_TIME_PER_SEED {
        return Err(cursor.error(at, format!("{within} is too long: at most {MAX_TIME_PER_SEED}")));
    }
    Ok(Seek { first, last, condition, within })
}
