//! Parses the statements of lessons and challenges: steps, questions, goals and their texts.
//!
//! Each function here reads one line, such as `step "S1 crashes."`. What a statement means is
//! documented on [`Statement`], and `order` checks where it may stand.

use super::ScenarioError;
use super::condition::condition;
use super::goal::{forbidden, goal};
use super::pointer::{Pointer, target};
use super::seek::seek;
use super::statement::Statement;
use raftbank_bank::base::Endpoint;
use raftbank_sim::action::cursor::Cursor;

/// The number of characters that fit beside a server's name.
const LABEL_LETTERS_MAX: usize = 4;

/// Parses a lesson statement; `None` if the line is another kind of statement.
pub(super) fn lesson_statement(
    cursor: &mut Cursor<'_>,
) -> Result<Option<Statement>, ScenarioError> {
    let word = cursor.peek().map_or_default(|word| word.text);
    let keyword_and_text = |cursor: &mut Cursor<'_>, expected: &str| {
        cursor.word(expected)?;
        quoted_text(cursor, expected)
    };
    Ok(Some(match word {
        "title" => Statement::Title(keyword_and_text(cursor, "the scenario's name")?),
        "step" => Statement::Step(keyword_and_text(cursor, "a sentence")?),
        "caption" => Statement::Caption(keyword_and_text(cursor, "the step in a few words")?),
        "predict" => Statement::Predict(keyword_and_text(cursor, "a question")?),
        "because" => Statement::Because(keyword_and_text(cursor, "a reason")?),
        "point" => {
            let words = keyword_and_text(cursor, "the words to mark")?;
            cursor.require("at")?;
            Statement::Point(Pointer::new(words.trim(), target(cursor)?))
        }
        "know" => Statement::Know(keyword_and_text(cursor, "the lesson's conclusion")?),
        "hint" => Statement::Hint(keyword_and_text(cursor, "a hint")?),
        "success" => Statement::Success(keyword_and_text(cursor, "why the solution works")?),
        "answer" => {
            let text = keyword_and_text(cursor, "an answer")?;
            cursor.require("if")?;
            let condition = condition(cursor)?;
            Statement::Answer { text, condition, is_intended: cursor.take("intended") }
        }
        "goal" => {
            let sentence = keyword_and_text(cursor, "the task")?;
            Statement::Goal(Box::new(goal(sentence, cursor)?))
        }
        _ => return statement_without_text(cursor),
    }))
}

fn statement_without_text(cursor: &mut Cursor<'_>) -> Result<Option<Statement>, ScenarioError> {
    Ok(Some(if cursor.take("spotlight") {
        Statement::Spotlight(spotlight(cursor)?)
    } else if cursor.take("label") {
        Statement::Label(cursor.server()?, label(cursor)?)
    } else if cursor.take("later") {
        Statement::Later
    } else if cursor.take("seek") {
        Statement::Seek(seek(cursor)?)
    } else if cursor.take("forbid") {
        Statement::Forbid(forbidden(cursor)?)
    } else if cursor.take("solution") {
        Statement::Solution
    } else {
        return Ok(None);
    }))
}

/// Parses non-empty quoted text.
fn quoted_text(cursor: &mut Cursor<'_>, expected: &str) -> Result<String, ScenarioError> {
    let at = cursor.at();
    let quoted_text = cursor.quoted(&format!("{expected}, in quotes"))?;
    if quoted_text.trim().is_empty() {
        return Err(cursor.expected(at, &format!("{expected}, not empty text")));
    }
    Ok(quoted_text)
}

fn label(cursor: &mut Cursor<'_>) -> Result<String, ScenarioError> {
    let at = cursor.at();
    let label = quoted_text(cursor, "a label")?;
    if label.chars().count() > LABEL_LETTERS_MAX {
        return Err(cursor.error(at, format!("a label has at most {LABEL_LETTERS_MAX} characters")));
    }
    Ok(label)
}

fn spotlight(cursor: &mut Cursor<'_>) -> Result<Vec<Endpoint>, ScenarioError> {
    const EXPECTED: &str = "servers and clients, such as S1 Alice";
    let mut endpoints = vec![cursor.parse(EXPECTED)?];
    while cursor.peek().is_some() {
        endpoints.push(cursor.parse(EXPECTED)?);
    }
    Ok(endpoints)
}
