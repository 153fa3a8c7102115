//! Other readings of the lines that may be slips, and may be right.
//!
//! `let votes = this.votes; votes.push(this.id);` may count on a copy, or be meant to change the
//! server. The text can't tell, so nothing is refused until a run has failed. If that run passes
//! with the change stored in the server, the failure says nothing about Raft.

use super::division;
use super::host::unknown_role;
use super::mistake::Mistake;
use super::names::{closest, fields_read, unread_key, unread_keys};
use super::outline::{Change, Function, Origin, Outline, Root, Source};
use super::rewrite::SERVER;
use super::slips::{changed_copy, hidden_variable, second_variable};
use super::tokens::{Patch, Tokens};
use super::value::{ROLES, printable};
use std::collections::BTreeSet;

/// The limit for the readings that are tried, each of which is compiled and replayed.
const MAX_READINGS: usize = 12;

/// The words that people write for `None` in other languages.
const NOTHINGS: [&str; 8] =
    ["-1", "0", "false", "\"\"", "\"None\"", "\"none\"", "\"null\"", "\"nil\""];

struct Reading {
    patches: Vec<Patch>,
    /// The mistake of the script, if this is what it means.
    mistake: Mistake,
}

/// Returns the text and the mistake of each reading. `variables` are those of `this`.
pub(super) fn all(
    outline: &Outline,
    tokens: &Tokens,
    variables: &[String],
) -> Vec<(String, Mistake)> {
    let mut readings = Vec::new();
    for (position, function) in outline.functions.iter().enumerate() {
        for variable in 0..function.variables.len() {
            readings.extend(stored_copy(outline, position, variable, tokens));
            readings.extend(stored_twin(function, variable, tokens, variables));
        }
        readings.extend(variables_as_keys(function, tokens));
        readings.extend(quoted_variables(function, tokens));
    }
    readings.extend(nothings(outline, tokens));
    readings.extend(misspelt_roles(tokens, variables));
    readings.extend(misspelt_fields(tokens));
    readings.extend(
        division::candidates(tokens).iter().map(|division| Reading {
            patches: vec![division.patch()],
            mistake: division.mistake(),
        }),
    );
    readings.retain(|reading| !reading.patches.is_empty());
    readings.truncate(MAX_READINGS);

    // Who makes a slip once may make it twice, and then no single reading helps.
    if let [first, _, ..] = readings.as_slice() {
        let patches = readings.iter().flat_map(|reading| reading.patches.clone()).collect();
        readings.push(Reading { patches, mistake: first.mistake.clone() });
    }
    readings.into_iter().map(|reading| (tokens.patched(reading.patches), reading.mistake)).collect()
}

/// Reads a copy of a server's variable as if it were that variable, unless it is passed on.
fn stored_copy(
    outline: &Outline,
    position: usize,
    variable: usize,
    tokens: &Tokens,
) -> Option<Reading> {
    let function = &outline.functions[position];
    let copy = &function.variables[variable];
    let name = &copy.name;
    let first = function.changes_of(variable).min_by_key(|change| change.target.at)?;
    let is_in_place = function.changes_of(variable).any(|change| !change.replaces_variable());
    if is_in_place && copy.is_stored || copy.is_returned && function.is_result_used {
        return None;
    }
    let store = match &copy.source {
        Source::Let(original) if original.is_of_this() => {
            // A number that starts from a part of a variable, or that is assigned to it in the end,
            // is an ordinary counter.
            let is_counter = original.steps.len() > 1 || assigns(function, original.first_field()?);
            if is_counter && !is_in_place {
                return None;
            }
            let place = tokens.join(original.at..tokens.end_of_statement(original.at)?);
            format!("{place} = {name}")
        }
        Source::Parameter if is_in_place => {
            let mut calls = outline.calls_of(position);
            let original = calls
                .find_map(|(caller, call)| caller.server_variable(&call.arguments[variable]))?;
            format!("{{ let {SERVER} = {SERVER}(); {SERVER}.{original} = {name}; }}")
        }
        _ => return None,
    };
    let after = |change: &Change| after_statement(tokens, change.target.at, &store);
    Some(Reading {
        patches: function.changes_of(variable).filter_map(after).collect(),
        mistake: changed_copy(tokens, function, variable, first.target.at),
    })
}

/// Reads `let name = …` as if it assigned the outer variable of that name, or the server's.
fn stored_twin(
    function: &Function,
    variable: usize,
    tokens: &Tokens,
    variables: &[String],
) -> Option<Reading> {
    let twin = &function.variables[variable];
    let name = &twin.name;
    let Source::Let(source) = &twin.source else { return None };
    if twin.hides_outer {
        let patches = vec![tokens.replace(twin.at - 1, "")?];
        return Some(Reading { patches, mistake: second_variable(tokens, twin) });
    }
    if function.only_reads(source, name) || !variables.contains(name) || assigns(function, name) {
        return None;
    }
    let store = format!("this.{name} = {name}");
    let statements = function.changes_of(variable).map(|change| change.target.at).chain([twin.at]);
    Some(Reading {
        patches: statements.filter_map(|at| after_statement(tokens, at, &store)).collect(),
        mistake: hidden_variable(tokens, name, twin.at),
    })
}

/// Whether a function changes this variable of the server.
fn assigns(function: &Function, variable: &str) -> bool {
    let mut targets = function.changes.iter().map(|change| &change.target);
    targets.any(|target| target.is_of_this() && target.first_field() == Some(variable))
}

fn after_statement(tokens: &Tokens, at: usize, statement: &str) -> Option<Patch> {
    Some(tokens.insert_before(tokens.end_of_statement(at)?, format!("; {statement}")))
}

/// Reads `this.nextIndex.peer` as `this.nextIndex[peer]`.
fn variables_as_keys(function: &Function, tokens: &Tokens) -> Option<Reading> {
    let is_variable = |at: &usize| {
        let name = tokens.text(*at);
        *at >= 4
            && tokens.are(at - 4, &["this", "."])
            && tokens.previous(*at) == "."
            && !matches!(tokens.text(at + 1), "(" | "()")
            && function.variables.iter().any(|variable| variable.name == name)
    };
    let keys: Vec<_> = function.body.clone().filter(is_variable).collect();
    let first = *keys.first()?;
    let name = printable(tokens.text(first));
    let problem = format!(".{name} is the key “{name}”, not the value of that variable.");
    let index = |at: usize| {
        [tokens.replace(at - 1, "["), tokens.replace(at, format!("{}]", tokens.text(at)))]
    };
    Some(Reading {
        patches: keys.into_iter().flat_map(index).flatten().collect(),
        mistake: tokens.mistake(first, problem, format!("Write [{name}] instead.")),
    })
}

/// Reads `this.nextIndex["peer"]` or `this.votes.push("peer")` without the quotes.
fn quoted_variables(function: &Function, tokens: &Tokens) -> Option<Reading> {
    let variable_at = |at: usize| {
        let text =
            tokens.string(at).filter(|text| tokens.text(at + 1) != ":" && !ROLES.contains(text))?;
        let first_name = text.split('.').next()?;
        let is_variable = first_name == "this"
            || function.variables.iter().any(|variable| variable.name == first_name);
        is_variable.then_some((at, text))
    };
    let quoted: Vec<_> = function.body.clone().filter_map(variable_at).collect();
    let (first, name) = *quoted.first()?;
    let problem = format!("\"{}\" is a string, not the value of that variable.", printable(name));
    Some(Reading {
        patches: quoted.into_iter().filter_map(|(at, name)| tokens.replace(at, name)).collect(),
        mistake: tokens.mistake(first, problem, "Leave out the quotes."),
    })
}

/// Reads `-1`, `""` and the like as `None`, where they meet a variable that starts as `None`.
fn nothings(outline: &Outline, tokens: &Tokens) -> Option<Reading> {
    let state = tokens.function("initial_state")?;
    let mut literals = BTreeSet::new();
    for function in &outline.functions {
        let starts_as_none = |origin: &Origin| {
            let name = function.server_variable(origin);
            name.is_some_and(|name| state.clone().any(|at| tokens.are(at, &[name, ":", "None"])))
        };
        let comparisons =
            function.calls.iter().filter_map(|call| match call.arguments.as_slice() {
                [left, right] if matches!(call.name.as_str(), "==" | "!=") => Some((left, right)),
                _ => None,
            });
        let assignments = function
            .changes
            .iter()
            .filter_map(|change| Some((&change.target, change.value.as_ref()?)));
        for (left, right) in comparisons.chain(assignments) {
            for (variable, value) in [(left, right), (right, left)] {
                let is_nothing =
                    value.root == Root::Literal && NOTHINGS.contains(&tokens.text(value.at));
                if is_nothing && starts_as_none(variable) {
                    literals.insert(value.at);
                }
            }
        }
    }
    let first = *literals.first()?;
    let problem =
        format!("This variable is None when it is empty, and not {}.", tokens.text(first));
    Some(Reading {
        patches: literals.into_iter().filter_map(|at| tokens.replace(at, "None")).collect(),
        mistake: tokens.mistake(first, problem, "Write None instead."),
    })
}

/// Reads each string that resembles a role as that role.
fn misspelt_roles(tokens: &Tokens, variables: &[String]) -> Vec<Reading> {
    let mut seen: BTreeSet<_> = variables.iter().map(String::as_str).chain(ROLES).collect();
    let reading = |at| {
        let text =
            tokens.string(at).filter(|text| tokens.text(at + 1) != ":" && seen.insert(text))?;
        let role = format!("\"{}\"", closest(text, &ROLES.into())?);
        let uses = tokens.indices().filter(|other| tokens.string(*other) == Some(text));
        Some(Reading {
            patches: uses.filter_map(|other| tokens.replace(other, &role)).collect(),
            mistake: unknown_role(tokens.line(at), text),
        })
    };
    tokens.indices().filter_map(reading).take(MAX_READINGS).collect()
}

/// Reads `reply.sucess = true`, which adds a field that nothing reads, as the similar field.
fn misspelt_fields(tokens: &Tokens) -> Vec<Reading> {
    let read = fields_read(tokens);
    let reading = |(at, key)| {
        let meant = closest(key, &read)?;
        let patches = vec![tokens.replace(at, meant)?];
        Some(Reading { patches, mistake: unread_key(tokens, at, key, meant) })
    };
    unread_keys(tokens).take(MAX_READINGS).filter_map(reading).collect()
}
