//! Adds calls of hidden functions to a script, where Rhai offers no other way to step in. Figure 2
//! needs none. No line moves, so a mistake keeps its line.

use super::compare::{Strictness, check_kinds};
use super::host::This;
use super::meter::Meter;
use super::outline::{Function, Outline};
use super::sandbox::HostResult;
use super::tokens::{Patch, Tokens};
use rhai::{Array, Dynamic, Engine};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Returns its receiver. Rhai stores a server's variable again only after a chain that ends in a
/// built-in method which may change it, and this is one.
const KEEP: &str = "host_keep";
/// Returns the value of a `switch`, unless it is of another kind than the samples of its cases.
const MATCH: &str = "host_match";
/// Charges for so many copies of a value.
const WEIGH: &str = "host_weigh";
/// Returns the server, in a function that has no `this`.
pub(super) const SERVER: &str = "host_server";

pub(super) const HIDDEN: [&str; 4] = [KEEP, MATCH, WEIGH, SERVER];

/// The sizes from which a literal is weighed.
const LARGE_LITERAL_TOKENS: usize = 64;
const LARGE_LITERAL_BYTES: usize = 128;

pub(super) fn register_hidden(engine: &mut Engine, meter: &Rc<Meter>, strictness: Rc<Strictness>) {
    let meter = meter.clone();
    engine
        .register_fn(KEEP, |value: &mut Dynamic| value.take())
        .register_fn(MATCH, move |value: Dynamic, samples: Array| -> HostResult<Dynamic> {
            strictness.apply(samples.iter().try_for_each(|sample| check_kinds(&value, sample)))?;
            Ok(value)
        })
        .register_fn(WEIGH, move |value: Dynamic, copies: i32| -> HostResult<Dynamic> {
            meter.weigh(&value, copies.unsigned_abs().into())?;
            Ok(value)
        })
        .register_fn(SERVER, || This);
}

pub(super) fn patches(outline: &Outline, tokens: &Tokens) -> Vec<Patch> {
    let mut patches = Vec::new();
    for function in &outline.functions {
        // Where two additions meet, the one for the inner code comes first.
        patches.extend(keep_changes(outline, function, tokens));
        patches.extend(weigh_unseen_values(function, tokens));
        for (switch, _) in &function.switches {
            patches.extend(check_switch(*switch, tokens).into_iter().flatten());
        }
    }
    patches
}

/// Makes `this.votes.add(peer)` change the server's variable if `add` is the script's own.
fn keep_changes(outline: &Outline, function: &Function, tokens: &Tokens) -> Vec<Patch> {
    let mut patches = Vec::new();
    for call in function.calls.iter().filter(|call| call.callee.is_some()) {
        let Some(receiver) = outline.changed_by(call) else { continue };
        // A method such as `this.peers.sorted()` may work on its copy, and return that.
        let wants_copy =
            function.server_variable(receiver) == Some("peers") && !function.discards(call.usage);
        if !receiver.steps.is_empty() && !wants_copy {
            let end = tokens.closing(call.at + 1);
            patches.push(tokens.insert_before(end + 1, format!(".{KEEP}()")));
        }
    }
    patches
}

/// Weighs the values that come from no variable: large literals, and `this` in a method.
fn weigh_unseen_values(function: &Function, tokens: &Tokens) -> Vec<Patch> {
    let is_large = |at: &&usize| {
        tokens.closing(**at) - **at > LARGE_LITERAL_TOKENS && is_constant(tokens, **at)
            || tokens.text(**at).len() > LARGE_LITERAL_BYTES
    };
    let weigh = |at: &usize| tokens.insert_before(tokens.closing(*at) + 1, format!(".{WEIGH}(1)"));
    let mut patches: Vec<_> = function.literals.iter().filter(is_large).map(weigh).collect();

    // Each round of a loop can use each `this` in the function once.
    let uses = function.body.clone().filter(|at| tokens.text(*at) == "this").count();
    if function.is_method && uses > 0 {
        let blocks = function.loops.iter().chain([&function.body.start]);
        let charge = format!("{{ {WEIGH}(this, {uses});");
        patches.extend(blocks.filter_map(|opening| tokens.replace(*opening, &charge)));
    }
    patches
}

/// Whether a list or a map uses no variable. Rhai builds such an argument in one operation.
fn is_constant(tokens: &Tokens, opening: usize) -> bool {
    let is_variable = |at| {
        let is_name = tokens.name(at).is_some_and(|name| name != "None");
        (is_name || tokens.text(at) == "this") && tokens.text(at + 1) != ":"
    };
    !(opening..tokens.closing(opening)).any(is_variable)
}

/// Makes a `switch` compare kinds as `==` does.
fn check_switch(switch: usize, tokens: &Tokens) -> Option<[Patch; 2]> {
    let (opening, cases) = cases(switch, tokens)?;
    let sample = |at: usize| match tokens.text(at) {
        "true" | "false" => Some("true"),
        "[" => Some("[]"),
        "#{" => Some("#{}"),
        _ => tokens.integer(at).map(|_| "0").or(tokens.string(at).map(|_| "\"\"")),
    };
    let samples = Vec::from_iter(cases.into_iter().filter_map(sample).collect::<BTreeSet<_>>());
    Some([
        tokens.replace(switch, format!("switch {MATCH}("))?,
        tokens.insert_before(opening, format!(", [{}])", samples.join(", "))),
    ])
}

/// Returns the `{` of a `switch`, and the first token of each of its cases.
pub(super) fn cases(switch: usize, tokens: &Tokens) -> Option<(usize, Vec<usize>)> {
    let inside =
        |opening| tokens.siblings(opening + 1).take_while(move |at| *at < tokens.closing(opening));
    let has_arms = |at: &usize| inside(*at).any(|at| tokens.text(at) == "=>");
    let mut rest = tokens.siblings(switch).take_while(|at| !matches!(tokens.text(*at), ";" | "}"));
    let opening = rest.find(has_arms)?;
    let is_case = |at: &usize| {
        matches!(tokens.previous(*at), "{" | "}" | "," | "|")
            && matches!(tokens.text(tokens.closing(*at) + 1), "=>" | "|" | "if" | ".." | "..=")
    };
    Some((opening, inside(opening).filter(is_case).collect()))
}
