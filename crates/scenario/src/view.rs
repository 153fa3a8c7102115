//! The `show` lines, which open one of the page's views during a lesson step: `show ledger`, or
//! `show race 30% 3`.

use super::ScenarioError;
use raftbank_nakamoto::RaceSettings;
use raftbank_sim::action::cursor::Cursor;
use std::ops::RangeInclusive;

/// The attacker's shares of the hash rate, in percent, and the confirmations that a lesson can
/// show.
const PERCENTS: RangeInclusive<u32> = 5..=90;
const CONFIRMATIONS: RangeInclusive<u32> = 1..=10;

/// A view that a step can open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// Every server's log, side by side, in place of the diagram.
    Logs,
    /// The blocks with their hashes.
    Chain,
    /// The run under Raft and under Bitcoin's rule.
    Compare,
    /// One double-spend attack, from the run's seed, and the chance of success.
    Race(RaceSettings),
}

/// Parses a `show` line; `None` if the line is something else.
pub(super) fn show(line: usize, text: &str) -> Result<Option<View>, ScenarioError> {
    let mut cursor = Cursor::new(line, text);
    if !cursor.take("show") {
        return Ok(None);
    }
    let view = if cursor.take("ledger") {
        View::Logs
    } else if cursor.take("chain") {
        View::Chain
    } else if cursor.take("compare") {
        View::Compare
    } else if cursor.take("race") {
        let percent = number(&mut cursor, "the attacker's share", PERCENTS, "%")?;
        let confirmations = number(&mut cursor, "the confirmations", CONFIRMATIONS, "")?;
        let settings = RaceSettings::new(f64::from(percent) / 100.0, confirmations);
        View::Race(settings.expect("a lesson's ranges lie within the race's"))
    } else {
        return Err(cursor.unexpected("'ledger', 'chain', 'compare' or 'race'"));
    };
    cursor.end()?;
    Ok(Some(view))
}

fn number(
    cursor: &mut Cursor<'_>,
    name: &str,
    range: RangeInclusive<u32>,
    unit: &str,
) -> Result<u32, ScenarioError> {
    let expected = format!("{name}, from {}{unit} to {}{unit}", range.start(), range.end());
    let number = cursor.peek().and_then(|word| word.text.strip_suffix(unit)?.parse().ok());
    let number = number.filter(|number| range.contains(number));
    let number = number.ok_or_else(|| cursor.unexpected(&expected))?;
    cursor.word(&expected)?;
    Ok(number)
}
