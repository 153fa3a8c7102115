//! Actions in which `leader` stands for a server: `crash leader`, `Alice: balance via leader`.
//!
//! When such a line runs, the leader's name replaces the word, and the line is parsed like any
//! other. So the word works in every action, and a run records only ordinary actions.

use super::action_line::actions;
use super::{ScenarioError, Statement};
use raftbank_bank::base::{MAX_SERVERS, ServerId};
use raftbank_sim::action::TextErrorKind;
use raftbank_sim::action::cursor::Cursor;

const LEADER: &str = "leader";

/// The text of a line on both sides of `leader`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderLine {
    before: String,
    after: String,
}

impl LeaderLine {
    /// Parses a line that [`actions`] has refused. Returns that `refusal` unless `leader` caused it.
    pub(super) fn parse(text: &str, refusal: ScenarioError) -> Result<Self, ScenarioError> {
        let Some(found) = Self::find(text) else { return Err(refusal) };

        // The syntax is checked with a server that the line does not name already.
        let is_named =
            |server: &ServerId| text.split(is_separator).any(|word| word.parse() == Ok(*server));
        let stand_in =
            ServerId::first(MAX_SERVERS).min_by_key(is_named).expect("there are servers");
        let Err(mut error) = found.resolve(refusal.line, stand_in) else {
            return Ok(Self { before: found.before.trim_start().to_owned(), ..found });
        };

        // If a server gets the parser no further, something else is wrong. An unexpected word is
        // quoted, so that error must be the one about the line as it was written.
        let leader_column = found.before.chars().count() + 1;
        if error.column <= leader_column {
            return Err(if error.kind == TextErrorKind::Unexpected { refusal } else { error });
        }

        // The error is after the stand-in, whose name is shorter than the word that it replaced.
        error.column += LEADER.len() - stand_in.to_string().len();
        if Self::find(&found.after).is_some() {
            let at = found.before.len();
            return Err(Cursor::new(error.line, text).error(at, "the leader is named twice"));
        }
        Err(error)
    }

    /// Returns the line's actions for the case that this server leads.
    pub(super) fn resolve(
        &self,
        line: usize,
        leader: ServerId,
    ) -> Result<Vec<Statement>, ScenarioError> {
        actions(line, &self.with_name(leader))
    }

    /// Returns the line with a server's name in place of `leader`.
    pub(super) fn with_name(&self, server: ServerId) -> String {
        format!("{}{server}{}", self.before, self.after)
    }

    /// Whether the action is only possible for a server that is down.
    pub(super) fn needs_stopped_server(&self) -> bool {
        matches!(self.before.split_whitespace().next(), Some("restart" | "edit" | "change"))
    }

    /// Splits a text at the first `leader` that is a whole word.
    pub(super) fn find(text: &str) -> Option<Self> {
        let split = |(at, _)| Self {
            before: text[..at].to_owned(),
            after: text[at + LEADER.len()..].to_owned(),
        };
        text.to_ascii_lowercase().match_indices(LEADER).map(split).find(|line| {
            line.before.ends_with(is_separator)
                && line.after.chars().next().is_none_or(is_separator)
        })
    }
}

fn is_separator(character: char) -> bool {
    character.is_whitespace() || matches!(character, ',' | ';' | '|' | '-')
}
