//! Words the errors of Rhai's parser. The parser names the token at which it can't go on, but the
//! cause is often an earlier one: a habit from another language, or a brace too many or too few.

use super::mistake::Mistake;
use super::names::closest;
use super::sandbox::{MAX_EXPRESSION_DEPTH, MAX_FUNCTIONS};
use super::tokens::Tokens;
use super::value::{ROLES, printable};
use super::{division, habits};
use raftbank_text::sentence;
use rhai::{LexError, ParseError, ParseErrorType, Position};
use std::ops::Range;

pub(super) fn explain(ParseError(error, position): &ParseError, tokens: &Tokens) -> Mistake {
    let at = tokens.index(*position);
    let mistake = |problem: &str, hint: &str| {
        Mistake::new(position.line().or(tokens.line(at)), problem, hint)
    };

    let cause = match &**error {
        ParseErrorType::ExprTooDeep | ParseErrorType::TooManyFunctions => None,
        // An open string swallows the braces of its line.
        ParseErrorType::BadInput(LexError::UnterminatedString) => {
            habits::cause_of_error(tokens, at)
        }
        _ => division::cause_of_error(tokens, at)
            .or_else(|| habits::cause_of_error(tokens, at))
            .or_else(|| unbalanced_brace(tokens, at)),
    };
    cause.unwrap_or_else(|| match &**error {
        ParseErrorType::ExprTooDeep => mistake(
            &format!("This code is nested more than {MAX_EXPRESSION_DEPTH} levels deep."),
            "An operator counts as one, parentheses as two, and an if as three. Split it up.",
        ),
        ParseErrorType::TooManyFunctions => mistake(
            &format!("The script has more than {MAX_FUNCTIONS} functions."),
            "Merge some, or delete those that nothing calls.",
        ),
        ParseErrorType::VariableUndefined(name) => mistake(
            &format!("There is no variable “{}”.", printable(name)),
            &guess_variable(tokens, name, at),
        ),
        ParseErrorType::BadInput(LexError::ImproperSymbol(symbol, _)) if symbol == "=" => {
            mistake("This condition has an assignment.", "Write == to compare.")
        }
        ParseErrorType::Reserved(word) => mistake(
            &format!("“{}” is a reserved word, which scripts can’t use.", printable(word)),
            "Choose another name.",
        ),
        ParseErrorType::MismatchedType(wanted, _) if wanted.contains("boolean") => mistake(
            "This condition is not true or false.",
            "Write a whole comparison, also on each side of && and ||.",
        ),
        ParseErrorType::WrongFnDefinition => {
            mistake("This function begins inside another one.", "Move it below that one’s }.")
        }
        // The parser notices a missing token at the next one, which may be lines later.
        ParseErrorType::MissingToken(token, _) if token == ";" => tokens.mistake(
            at.saturating_sub(1),
            "A statement doesn’t end where it should.",
            "Look for a missing ; or operator.",
        ),
        ParseErrorType::MissingToken(token, _) if token == "{" => tokens.mistake(
            at.saturating_sub(1),
            "A block must begin here.",
            "Even one statement needs braces: if condition { … }.",
        ),
        other => mistake(
            &sentence(&printable(&other.to_string())),
            "Compare this line and the one before it with the unchanged script.",
        ),
    })
}

/// Words the mistake of a statement that parses, but belongs to no function.
pub(super) fn outside_function(position: Position) -> Mistake {
    let hint = "Move it into a function. Make a constant a function that returns it.";
    Mistake::new(position.line(), "Code outside a function never runs.", hint)
}

/// Guesses what an undefined name means: a variable of the server, a role, or a similar name.
fn guess_variable(tokens: &Tokens, name: &str, at: usize) -> String {
    let state = tokens.function("initial_state").unwrap_or_default();
    let is_of_server = |name: &str| {
        ["id", "peers"].contains(&name) || state.clone().any(|at| tokens.are(at, &[name, ":"]))
    };
    let member = tokens.name(at + 2).filter(|_| tokens.text(at + 1) == ".");
    let others = tokens.indices().filter_map(|at| tokens.name(at)).filter(|other| *other != name);
    if is_of_server(name) {
        format!("Did you mean this.{}?", printable(name))
    } else if ROLES.contains(&name.to_lowercase().as_str()) {
        format!("A role is a string: \"{}\".", name.to_lowercase())
    } else if let Some(member) = member
        && (is_of_server(member) || tokens.function(member).is_some())
    {
        format!("The server is called this: write this.{}.", printable(member))
    } else if let Some(similar) = closest(name, &others.chain(["this"]).collect()) {
        format!("Did you mean {}?", printable(similar))
    } else if tokens.name(at + 1).is_some() && tokens.text(at + 2) == "=" {
        "Write let name = value;, without a type.".to_owned()
    } else {
        "Declare it with let. A function sees only its own variables.".to_owned()
    }
}

/// Finds a `}` too many or too few, in the function of the refused token or the one before it.
fn unbalanced_brace(tokens: &Tokens, refused: usize) -> Option<Mistake> {
    let surplus = |range: Range<usize>| -> i32 {
        let change = |at| match tokens.text(at) {
            "{" | "#{" => 1,
            "}" => -1,
            _ => 0,
        };
        range.map(change).sum()
    };
    // A function inside another one leaves both unbalanced, although no brace is missing.
    if surplus(tokens.indices()) == 0 {
        return None;
    }
    let function = tokens.functions().into_iter().rfind(|function| function.start < refused)?;
    let missing = surplus(function.clone());
    if missing == 0 {
        return None;
    }

    // Indentation shows what was meant: a block of several lines ends with a line that begins with
    // its `}`, below the beginning of the line that opened it.
    let mut open = Vec::new();
    let too_many =
        |at| tokens.mistake(at, "This line has a } too many.", "Delete it, or add its {.");
    let unclosed = |at| tokens.mistake(at, "A { on this line is never closed.", "Add its }.");
    for at in function {
        match tokens.text(at) {
            "{" | "#{" => open.push(at),
            "}" => {
                let Some(opening) = open.pop() else { return Some(too_many(at)) };
                let is_aligned = tokens.of_line(at).start == at
                    && tokens.indentation(at) == tokens.indentation(opening);
                if !is_aligned && tokens.line(at) != tokens.line(opening) {
                    return Some(if missing > 0 { unclosed(opening) } else { too_many(at) });
                }
            }
            _ => {}
        }
    }
    open.pop().map(unclosed)
}
