//! Words the errors that Rhai reports while a handler runs, and tells mistakes from crashes.

use super::compare::{Kind, refusal};
use super::mistake::HostError;
use super::names::misspelt_key;
use super::sandbox::{
    MAX_CALL_DEPTH, MAX_LIST_ELEMENTS, MAX_MAP_FIELDS, MAX_OPERATIONS, MAX_TEXT_BYTES,
};
use super::slips::too_many_variables;
use super::tokens::Tokens;
use super::value::printable;
use raftbank_text::{capitalize, list, sentence, thousands};
use rhai::EvalAltResult as Error;

const LOG_FIELDS: &str = "A log has lastIndex, which is also its length, and lastTerm.";
const LOG_SLICE: &str = "Write this.log.entries_after(index, count) to get a list of entries.";
const LOG_DELETION: &str = "Write this.log.delete_from(index) to delete an entry and all after it.";
const TEST_FOR_NONE: &str = "Write a comparison, such as value != None or list.len() > 0.";
const CHECK_TYPES: &str = "Check the types of the values on this line.";

/// Classifies the error of a call of `handler`.
pub(super) fn explain(mut error: &Error, handler: &str, tokens: &Tokens) -> HostError {
    // Rhai wraps an error once for each call that it passes through. The innermost is the cause.
    let mut call = None;
    while let Error::ErrorInFunctionCall(name, _, inner, position) = error {
        error = inner;
        call = position.line().map(|line| (name, line));
    }
    let classified = match error {
        // This is either an error of the host's functions, or the script's own `throw`.
        Error::ErrorRuntime(value, _) => match value.read_lock::<HostError>() {
            Some(ours) => ours.clone(),
            None => HostError::crash(format!("it throws “{}”", printable(&value.to_string()))),
        },
        Error::ErrorArrayBounds(length, index, _) => {
            HostError::crash(format!("it reads element {index} of a list of {length}"))
        }
        Error::ErrorArithmetic(reason, _) => HostError::crash(printable(&reason.to_lowercase())),
        // Which servers a map such as nextIndex has depends on the run.
        Error::ErrorPropertyNotFound(key, _) if matches!(key.as_bytes(), [b'S', b'1'..=b'9']) => {
            HostError::crash(format!("it looks up {key} in a map that has no such key"))
        }
        Error::ErrorPropertyNotFound(key, _) => match misspelt_key(tokens, key) {
            Some(mistake) => HostError::Mistake(mistake),
            None => missing_field(Kind::Map, key),
        },
        Error::ErrorDotExpr(message, _) => wrong_field(message),
        Error::ErrorFunctionNotFound(signature, _) => wrong_arguments(signature),
        Error::ErrorIndexingType(types, _) => wrong_index(types),
        Error::ErrorMismatchDataType(wanted, found, _) => {
            let (wanted, found) = (Kind::of_type(wanted), Kind::of_type(found));
            let problem =
                format!("This line has {} where it needs {}.", found.noun(), wanted.noun());
            let hint = match wanted {
                Kind::Bool => TEST_FOR_NONE,
                Kind::Text => "A map’s keys are strings, such as a server’s name or `${index}`.",
                _ => CHECK_TYPES,
            };
            HostError::mistake(problem, hint)
        }
        Error::ErrorFor(_) => HostError::mistake(
            "for can only go through a list or a range.",
            "Use map.keys(), range(0, count), or range(1, this.log.lastIndex + 1) for a log.",
        ),
        other => exceeded_limit(other, handler).unwrap_or_else(|| {
            let text = other.to_string();
            let without_position = text.split(" (line ").next().unwrap_or_default();
            HostError::mistake(sentence(&printable(without_position)), CHECK_TYPES)
        }),
    };
    let mut located = classified.or_at(error.position().line());

    // A wrong value in a helper's parameter comes from its caller.
    if let (HostError::Mistake(mistake), Some((helper, line))) = (&mut located, call)
        && mistake.line == error.position().line()
        && uses_parameter(tokens, helper, tokens.index(error.position()))
    {
        mistake.hint += &format!(" {} is called on line {line}.", printable(helper));
    }
    located
}

/// Whether the line of a token uses a parameter of the function with this name.
fn uses_parameter(tokens: &Tokens, function: &str, at: usize) -> bool {
    let Some(function) = tokens.function(function) else { return false };
    let body = tokens.closing(function.start + 2);
    let is_parameter = |name| (function.start + 3..body).any(|at| tokens.name(at) == Some(name));
    let in_body = tokens.of_line(at).filter(|at| *at > body && tokens.previous(*at) != ".");
    in_body.filter_map(|at| tokens.name(at)).any(is_parameter)
}

fn exceeded_limit(error: &Error, handler: &str) -> Option<HostError> {
    Some(match error {
        Error::ErrorTooManyOperations(_) => HostError::mistake(
            format!("{handler} ran for more than {} operations.", thousands(MAX_OPERATIONS)),
            "Look near this line for a loop that never ends.",
        ),
        Error::ErrorStackOverflow(_) => HostError::mistake(
            format!("{handler} made calls more than {MAX_CALL_DEPTH} levels deep."),
            "Look near this line for a function that calls itself.",
        ),
        Error::ErrorTooManyVariables(_) => HostError::Mistake(too_many_variables(None)),
        Error::ErrorDataTooLarge(what, _) => {
            let (limit, unit, holder) = match what.rsplit(' ').next() {
                Some("string") => (MAX_TEXT_BYTES, "bytes of text", "string"),
                Some("map") => (MAX_MAP_FIELDS, "fields of maps", "map"),
                _ => (MAX_LIST_ELEMENTS, "elements of lists", "list"),
            };
            HostError::mistake(
                format!(
                    "{handler} made a value with more than {} {unit}.",
                    thousands(limit as u64)
                ),
                format!("Look near this line for a {holder} that keeps growing."),
            )
        }
        _ => return None,
    })
}

/// Words a message of Rhai that quotes a field and then the type that lacks it.
fn wrong_field(message: &str) -> HostError {
    let mut quoted = message.split('\'').skip(1).step_by(2);
    let field = quoted.next().unwrap_or_default();
    let kind = Kind::of_type(quoted.next().unwrap_or_default());
    if kind == Kind::Log && matches!(field, "lastIndex" | "lastTerm") {
        let hint = "It follows from the entries. Use append(entry) or delete_from(index).";
        return HostError::mistake(format!("A log’s {field} can’t be assigned."), hint);
    }
    missing_field(kind, field)
}

fn missing_field(kind: Kind, field: &str) -> HostError {
    let field = printable(field);
    let hint = match (kind, field.as_str()) {
        (Kind::Log, _) => LOG_FIELDS.to_owned(),
        (Kind::List | Kind::Map, "len" | "is_empty" | "keys" | "values" | "pop" | "clear") => {
            format!("It is a function: write {field}().")
        }
        (Kind::List, _) => {
            "A list has len() and elements, such as list[0] and list[-1].".to_owned()
        }
        (Kind::None, _) => "Test the value with != None first.".to_owned(),
        _ => "Check the spelling, here and where the value is made.".to_owned(),
    };
    let subject = if kind == Kind::Map { "This value".to_owned() } else { capitalize(kind.noun()) };
    HostError::mistake(format!("{subject} has no field “{field}”."), hint)
}

/// Words an index that doesn't fit. `types` is like `log [range]`, or only the indexed type.
fn wrong_index(types: &str) -> HostError {
    let mut kinds = types.split([' ', '[', ']']).filter(|name| !name.is_empty()).map(Kind::of_type);
    let indexed = kinds.next().unwrap_or(Kind::None);
    let index = kinds.next().map_or("this", Kind::noun);
    let problem = format!("{} can’t be indexed with {index}.", capitalize(indexed.noun()));
    let hint = match indexed {
        Kind::Log if index == Kind::Range.noun() => LOG_SLICE,
        Kind::Log => "A log’s index is a number, from 1 to this.log.lastIndex.",
        _ => CHECK_TYPES,
    };
    HostError::mistake(problem, hint)
}

/// Words a call or an operator that doesn't fit its values. `signature` is like `len (log)`.
fn wrong_arguments(signature: &str) -> HostError {
    let (name, types) = signature.split_once(" (").unwrap_or((signature, ""));
    let types = types.strip_suffix(')').unwrap_or(types).split(", ");
    let kinds: Vec<_> = types.filter(|name| !name.is_empty()).map(Kind::of_type).collect();
    let hint = match (name, kinds.as_slice()) {
        ("min" | "max", &[left, right]) if left != right => return refusal(left, right),
        ("min" | "max", [Kind::Server, _, _])
        | ("send_request_vote" | "send_append_entries" | "apply", [Kind::Server, _, _])
        | ("answer_client", [Kind::Server, _]) => "Call it without this.",
        ("min" | "max", _) => "It takes two numbers. For a list, sort it and take an end.",
        ("lastIndex" | "lastTerm" | "term" | "command" | "id" | "peers", [_]) => {
            "It is a field, so leave out the ()."
        }
        ("len" | "is_empty", [Kind::Log]) => "A log’s length is this.log.lastIndex.",
        ("is_empty", [Kind::Map]) => "Write map.len() == 0.",
        ("push" | "+" | "+=", [Kind::Log, Kind::Map | Kind::List]) => {
            "Write this.log.append(entry) for each entry."
        }
        ("pop" | "remove" | "clear", [Kind::Log, ..]) => LOG_DELETION,
        ("entries_after", [Kind::Log, ..]) => LOG_SLICE,
        ("contains", [Kind::Log, _]) => "A log has an index if index <= this.log.lastIndex.",
        ("contains", [Kind::Map, _]) => "in looks for a key, and a map’s keys are strings.",
        ("contains", [Kind::Range, _]) => "Write from <= value && value < to.",
        ("contains", _) => "Write value in list, or key in map.",
        ("+", [Kind::List, Kind::List]) => "Write list += other to add one list to another.",
        ("append", [Kind::List, _]) | ("+", [Kind::List, Kind::Text | Kind::Map]) => {
            "Write list.push(value) to add an element."
        }
        ("+" | "-" | "*" | "/", [Kind::List, Kind::Number]) => "A list’s length is list.len().",
        ("push", [Kind::Map, ..]) => "Write map[key] = value.",
        ("remove", [Kind::List, _]) => "Make a new list of the elements that stay.",
        ("range", _) => "Write range(from, to). It counts up, and ends before to.",
        ("!", _) => TEST_FOR_NONE,
        ("+" | "+=", [Kind::Text, _] | [_, Kind::Text]) => "To build a string, write `S${number}`.",
        (_, [Kind::Log, Kind::Number] | [Kind::Number, Kind::Log]) => LOG_FIELDS,
        (_, [Kind::None, ..]) => "Give the variable or the map’s key a value first.",
        _ => "Check the number and the types of its arguments.",
    };
    let name = printable(if name == "contains" { "in" } else { name });
    let nouns = list(kinds.iter().map(|kind| kind.noun()));
    let given = if kinds.is_empty() { "no arguments" } else { &nouns };
    HostError::mistake(format!("“{name}” doesn’t work with {}.", printable(given)), hint)
}
