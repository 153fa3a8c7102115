//! Parses the statements of lessons and challenges: steps, questions, goals and their texts.

use super::ScenarioError;
use super::condition::condition;
use super::goal::{forbidden, goal};
use super::seek::seek;
use super::statement::Statement;
use crate::action::cursor::Cursor;
use crate::base::Endpoint;

/// Parses a lesson statement; `None` if the line is another kind of statement.
pub(super) fn story(cursor: &mut Cursor<'_>) -> Result<Option<Statement>, ScenarioError> {
    let word = cursor.peek().map(|word| word.text).unwrap_or_default();
    let with_words = |cursor: &mut Cursor<'_>, what: &str| {
        cursor.word(what)?;
        words(cursor, what)
    };
    Ok(Some(match word {
        "title" => Statement::Title(with_words(cursor, "the scenario's name")?),
        "step" => Statement::Step(with_words(cursor, "a sentence")?),
        "caption" => Statement::Caption(with_words(cursor, "the step in a few words")?),
        "predict" => Statement::Predict(with_words(cursor, "a question")?),
        "because" => Statement::Because(with_words(cursor, "why the answer is right or wrong")?),
        "know" => Statement::Know(with_words(cursor, "what the reader knows now")?),
        "hint" => Statement::Hint(with_words(cursor, "a hint")?),
        "success" => Statement::Success(with_words(cursor, "why the solution works")?),
        "answer" => {
            let text = with_words(cursor, "an answer")?;
            cursor.require("if")?;
            Statement::Answer { text, condition: condition(cursor)? }
        }
        "goal" => {
            let sentence = with_words(cursor, "what is to be done")?;
            Statement::Goal(Box::new(goal(sentence, cursor)?))
        }
        _ => return without_words(cursor),
    }))
}

fn without_words(cursor: &mut Cursor<'_>) -> Result<Option<Statement>, ScenarioError> {
    Ok(Some(if cursor.take("spotlight") {
        Statement::Spotlight(spotlight(cursor)?)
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
fn words(cursor: &mut Cursor<'_>, what: &str) -> Result<String, ScenarioError> {
    let at = cursor.at();
    let words = cursor.quoted(&format!("{what}, in quotes"))?;
    if words.trim().is_empty() {
        return Err(cursor.error(at, format!("expected {what}, not nothing")));
    }
    Ok(words)
}

fn spotlight(cursor: &mut Cursor<'_>) -> Result<Vec<Endpoint>, ScenarioError> {
    const EXPECTED: &str = "servers and clients, such as S1 Alice";
    let mut lit = vec![cursor.parse(EXPECTED)?];
    while cursor.peek().is_some() {
        lit.push(cursor.parse(EXPECTED)?);
    }
    Ok(lit)
}
