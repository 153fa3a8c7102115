//! Refuses functions, variables and fields that nothing defines, and finds the misspelling.

use super::habits;
use super::mistake::Mistake;
use super::outline::Outline;
use super::rewrite::{HIDDEN, SERVER};
use super::sandbox::LIBRARY;
use super::tokens::Tokens;
use super::value::{ROLES, printable};
use crate::FIGURE_2;
use std::collections::BTreeSet;

const MESSAGE_HINT: &str = "There are two kinds of message, send_request_vote and \
                            send_append_entries. Add a field to one of them.";

/// Refuses the first name that nothing defines. `variables` are those of `this`.
pub(super) fn check(
    outline: &Outline,
    tokens: &Tokens,
    variables: &[String],
) -> Result<(), Mistake> {
    let functions = outline.functions.iter().map(|function| function.name.as_str());
    let callable: BTreeSet<_> = functions.chain(LIBRARY).collect();
    let variables: BTreeSet<_> = variables.iter().map(String::as_str).collect();
    let fields = &callable | &tokens.indices().filter_map(|at| key(tokens, at)).collect();

    // A name's neighbours tell whether it is a call, a variable of `this` or a field.
    for function in &outline.functions {
        if HIDDEN.contains(&function.name.as_str()) {
            let problem =
                format!("“{}” is a reserved name, which scripts can’t use.", function.name);
            return Err(tokens.mistake(function.body.start, problem, "Choose another name."));
        }
        for at in function.body.clone() {
            let Some(name) = tokens.name(at) else { continue };
            let unknown = |what, known, first: Option<&str>, otherwise: &str| {
                let similar =
                    || Some(format!("Did you mean {}?", printable(closest(name, known)?)));
                let hint =
                    first.map(str::to_owned).or_else(similar).unwrap_or(otherwise.to_owned());
                tokens.mistake(at, format!("{what} “{}”.", printable(name)), hint)
            };
            let is_field = tokens.previous(at) == ".";
            let is_of_server = is_field && tokens.previous(at - 1) == "this" && !function.is_method;
            if matches!(tokens.text(at + 1), "(" | "()") {
                if !callable.contains(name) && name != SERVER {
                    let field = "It is a variable, so leave out the ().";
                    let first = variables.contains(name).then_some(field);
                    let first = first.or(habits::function_hint(name));
                    let otherwise =
                        if name.starts_with("send") { MESSAGE_HINT } else { "Define it with fn." };
                    return Err(unknown("There is no function", &callable, first, otherwise));
                }
            } else if is_of_server {
                if !variables.contains(name) {
                    let first = match name {
                        "lastIndex" | "lastLogIndex" => Some("Write this.log.lastIndex."),
                        "lastTerm" | "lastLogTerm" => Some("Write this.log.lastTerm."),
                        "term" => Some("Did you mean currentTerm?"),
                        _ => tokens.function(name).map(|_| "It is a function, so add ()."),
                    };
                    let otherwise = "Declare it in initial_state().";
                    return Err(unknown("A server has no variable", &variables, first, otherwise));
                }
            } else if is_field && !fields.contains(name) {
                let otherwise = "Add it where the message is made.";
                return Err(misspelt_key(tokens, name).unwrap_or_else(|| {
                    unknown("Nothing has a field", &fields, habits::field_hint(name), otherwise)
                }));
            }
        }
    }
    Ok(())
}

/// Returns the name that this token may give to a field: `name: …`, `.name = …` or `"name"`.
fn key(tokens: &Tokens, at: usize) -> Option<&str> {
    let next = tokens.text(at + 1);
    let name = tokens.name(at).filter(|_| matches!(next, ":" | "="));
    name.or(tokens.string(at).filter(|text| matches!(next, ":" | "]") || !ROLES.contains(text)))
}

/// Returns the names of the fields that the script reads.
pub(super) fn fields_read(tokens: &Tokens) -> BTreeSet<&str> {
    let is_read = |at: &usize| tokens.previous(*at) == "." && tokens.text(at + 1) != "=";
    tokens.indices().filter(is_read).filter_map(|at| tokens.name(at)).collect()
}

/// Returns the tokens that give a value to a field which nothing reads, and which Figure 2 lacks.
pub(super) fn unread_keys(tokens: &Tokens) -> impl Iterator<Item = (usize, &str)> {
    let read = fields_read(tokens);
    let is_written = |at: &usize| {
        tokens.text(at + 1) == ":" || tokens.previous(*at) == "." && tokens.text(at + 1) == "="
    };
    let keys = tokens.indices().filter(is_written).filter_map(|at| Some((at, key(tokens, at)?)));
    keys.filter(move |(_, name)| !read.contains(name) && !is_in_figure_2(name))
}

/// Returns the mistake of the line that makes a value, if that line misspells the `missing` field.
pub(super) fn misspelt_key(tokens: &Tokens, missing: &str) -> Option<Mistake> {
    // Of two spellings, the right one is that of Figure 2, or else the more frequent one.
    let uses = |name| tokens.indices().filter(|at| tokens.name(*at) == Some(name)).count();
    let (at, key) =
        unread_keys(tokens).find(|(_, key)| closest(key, &[missing].into()).is_some())?;
    (is_in_figure_2(missing) || uses(missing) > uses(key))
        .then(|| unread_key(tokens, at, key, missing))
}

pub(super) fn unread_key(tokens: &Tokens, at: usize, key: &str, meant: &str) -> Mistake {
    let problem = format!("Nothing reads the field “{}”.", printable(key));
    tokens.mistake(at, problem, format!("Did you mean {}?", printable(meant)))
}

fn is_in_figure_2(name: &str) -> bool {
    FIGURE_2.contains(&format!(" {name}: "))
}

/// Returns the known name that a misspelt one most likely means.
pub(super) fn closest<'a>(name: &str, known: &BTreeSet<&'a str>) -> Option<&'a str> {
    const MAX_EDITS: usize = 2;
    raftbank_text::spelling::closest(name, known.iter().copied(), MAX_EDITS)
}
