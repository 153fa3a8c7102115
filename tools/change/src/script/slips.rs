//! Refuses the slips that a script's text shows for certain: changes that nothing ever sees,
//! statements without an effect, and values that can't be meant.

use super::CURRENT_TERM;
use super::habits::MAP_HINT;
use super::host::unknown_role;
use super::mistake::Mistake;
use super::outline::{Call, Change, Function, Origin, Outline, Root, Source, Usage, Variable};
use super::rewrite;
use super::sandbox::MAX_LOCAL_VARIABLES;
use super::tokens::Tokens;
use super::value::{ROLES, printable};

/// Refuses the first slip. `variables` are those of `this`.
pub(super) fn check(
    outline: &Outline,
    tokens: &Tokens,
    variables: &[String],
) -> Result<(), Mistake> {
    // A variable that holds the server is no copy, and the text doesn't tell which ones do.
    let mut functions = outline.functions.iter();
    let is_server_shared = functions.any(|function| function.shares_this && !function.is_method);
    for (position, function) in outline.functions.iter().enumerate() {
        let checker = Checker { outline, tokens, variables, function, position, is_server_shared };
        if let Some(mistake) = checker.slips().into_iter().min_by_key(|mistake| mistake.line) {
            return Err(mistake);
        }
    }
    Ok(())
}

pub(super) fn too_many_variables(line: Option<usize>) -> Mistake {
    let problem =
        format!("A function has more than {MAX_LOCAL_VARIABLES} variables and parameters at once.");
    Mistake::new(line, problem, "Split it up, or put several into one list or map.")
}

/// Words the mistake of changing a local variable, where the value that it copies was meant.
pub(super) fn changed_copy(
    tokens: &Tokens,
    function: &Function,
    variable: usize,
    at: usize,
) -> Mistake {
    let Variable { name, source, .. } = &function.variables[variable];
    let name = printable(name);
    let (original, hint) = match source {
        Source::Parameter => (
            "the caller’s value".to_owned(),
            "Change the server’s variable through this, or return the new value and assign it."
                .to_owned(),
        ),
        Source::Element(list) => (
            format!("an element of {}", function.show(list)),
            "Go through the indices or keys, and assign to this.log[index] or the like.".to_owned(),
        ),
        Source::Let(origin) if origin.is_place() => {
            let original = function.show(origin);
            let hint = format!("Change {original} itself, or add {original} = {name}; afterwards.");
            (original, hint)
        }
        Source::Let(origin) => {
            (function.show(origin), "Assign it to the server’s variable afterwards.".to_owned())
        }
    };
    tokens.mistake(at, format!("This line changes only {name}, a copy of {original}."), hint)
}

/// Words the mistake of declaring a local variable, where the server's was meant.
pub(super) fn hidden_variable(tokens: &Tokens, name: &str, at: usize) -> Mistake {
    let name = printable(name);
    let problem = format!("This {name} is a local variable, so the server’s doesn’t change.");
    tokens.mistake(at, problem, format!("Write this.{name} = …; without let."))
}

/// Words the mistake of declaring a local variable again, where an assignment was meant.
pub(super) fn second_variable(tokens: &Tokens, variable: &Variable) -> Mistake {
    let problem =
        format!("let makes a second {}, so the first doesn’t change.", printable(&variable.name));
    tokens.mistake(variable.at, problem, "Leave out the let.")
}

struct Checker<'a> {
    outline: &'a Outline,
    tokens: &'a Tokens,
    variables: &'a [String],
    function: &'a Function,
    /// The function's position in the outline.
    position: usize,
    is_server_shared: bool,
}

impl Checker<'_> {
    /// Returns the function's slips. Of those on one line, the first is the likeliest cause.
    fn slips(&self) -> Vec<Mistake> {
        let Self { function, tokens, .. } = *self;
        let mut slips = Vec::new();
        slips.extend(function.excess_variable.map(|at| too_many_variables(tokens.line(at))));
        slips.extend(function.body.clone().filter_map(|at| self.misread_tokens(at)));
        slips.extend(function.calls.iter().filter_map(|call| self.misused_call(call)));
        slips.extend(function.calls.iter().filter_map(|call| self.unused_result(call)));
        slips.extend(function.changes.iter().filter_map(|change| self.change_of_copy(change)));
        slips.extend(
            function.variables.iter().filter_map(|variable| self.let_for_assignment(variable)),
        );
        slips.extend(function.idle_values.iter().map(|value| {
            let hint = "To return the value, write return before it.";
            tokens.mistake(value.at, "This statement has no effect.", hint)
        }));
        let logs = function.indexed_from_end.iter().filter(|indexed| self.is_log(indexed));
        slips.extend(logs.map(|log| self.negative_index(log.at)));
        slips.extend(self.role_tokens().into_iter().filter_map(|at| {
            let text = tokens.string(at).filter(|text| !ROLES.contains(text))?;
            Some(unknown_role(tokens.line(at), text))
        }));
        slips
    }

    /// Finds tokens that Rhai reads in another way than people do: `{}` for an empty map, or `=+`
    /// for `+=`.
    fn misread_tokens(&self, at: usize) -> Option<Mistake> {
        let tokens = self.tokens;
        let sign = tokens.text(at + 1);
        if tokens.are(at + 1, &["{", "}"])
            && matches!(tokens.text(at), "=" | ":" | "return" | "(" | ",")
        {
            Some(tokens.mistake(at + 1, "{} is an empty block, whose value is None.", MAP_HINT))
        } else if tokens.text(at) == "="
            && matches!(sign, "+" | "-")
            && tokens.touches_next(at)
            && (sign == "+" || !tokens.touches_next(at + 1))
        {
            let problem = format!("={sign} assigns the value after it.");
            Some(tokens.mistake(at, problem, format!("Write {sign}= instead.")))
        } else {
            None
        }
    }

    /// Finds a call that can't reach what it is meant to change, or whose missing result is used:
    /// `become_leader()` without `this.`, `push(this.votes, peer)`, or
    /// `this.votes = this.votes.push(peer)`.
    fn misused_call(&self, call: &Call) -> Option<Mistake> {
        let name = printable(&call.name);
        let mistake =
            |problem: String, hint: String| Some(self.tokens.mistake(call.at, problem, hint));
        if let Some(callee) = call.callee {
            let needs_this = call.receiver.is_none() && self.outline.functions[callee].uses_this;
            let problem = "This line calls a function of the server without this.".to_owned();
            return mistake(problem, format!("Call it as this.{name}(…).")).filter(|_| needs_this);
        }
        let subject = call.subject().filter(|_| call.is_mutator())?;
        let is_log = self.is_log(subject);
        let shown = self.function.show(subject);
        let method = match name.as_str() {
            "push" | "append" if is_log => "append(entry)".to_owned(),
            "push" | "append" => "push(value)".to_owned(),
            "remove" | "delete_from" => format!("{name}(…)"),
            _ => format!("{name}()"),
        };
        let hint = format!("Write {shown}.{method}; as a statement of its own.");
        let from_end = |index: &Origin| {
            index.root == Root::Literal
                && self.tokens.integer(index.at).is_some_and(i32::is_negative)
        };
        if call.receiver.is_none() && subject.is_place() && !subject.steps.is_empty() {
            mistake(format!("{name}({shown}, …) changes only a copy of {shown}."), hint)
        } else if call.returns_nothing() && call.usage == Usage::Stored {
            mistake(format!("{name} changes a value in place, and returns nothing."), hint)
        } else if name == "delete_from" && call.arguments.last().is_some_and(from_end) {
            Some(self.negative_index(call.at))
        } else {
            None
        }
    }

    /// Finds a statement that only computes a value, where an assignment was meant:
    /// `this.role == "leader";` or `this.currentTerm + 1;`.
    fn unused_result(&self, call: &Call) -> Option<Mistake> {
        let Self { function, tokens, .. } = *self;
        // A helper that ends in a value without a `;` is written to return it.
        let end = tokens.end_of_statement(call.at)?;
        let is_result = end + 1 == function.body.end && !function.is_handler();
        if !function.discards(call.usage) || is_result {
            return None;
        }
        let subject = call.subject()?;
        let shown = function.show(subject);
        let hint = match (call.callee, call.name.as_str()) {
            (None, "==") if subject.is_place() => "== compares. Write = to assign.".to_owned(),
            (None, sign @ ("+" | "-")) if subject.is_place() => {
                format!("Write {sign}= to change {shown}.")
            }
            (None, "min" | "max") => "Assign its result to a variable.".to_owned(),
            (Some(callee), _) if self.only_changes_arguments(&self.outline.functions[callee]) => {
                "A function changes only copies of its arguments. Assign its result.".to_owned()
            }
            _ => return None,
        };
        Some(tokens.mistake(call.at, "This statement has no effect.", hint))
    }

    /// Whether a function changes and returns a parameter, and can do nothing else.
    fn only_changes_arguments(&self, callee: &Function) -> bool {
        let returns_changed = |parameter: usize| {
            callee.variables[parameter].is_returned && callee.changes_of(parameter).next().is_some()
        };
        let is_pure = !callee.has_effects && !callee.changes_this && !self.is_server_shared;
        is_pure && (0..callee.parameters).any(returns_changed)
    }

    /// Finds a change of a copy that nothing reads afterwards:
    /// `let votes = this.votes; votes.push(peer);`.
    fn change_of_copy(&self, change: &Change) -> Option<Mistake> {
        let Self { function, tokens, .. } = *self;
        let target = &change.target;
        let may_be_server = self.is_server_shared
            && !change.replaces_variable()
            && target.first_field().is_none_or(|field| self.is_server_variable(field));
        let position = match target.root {
            _ if may_be_server => return None,
            Root::This | Root::Literal => return None,
            Root::Local(position) => position,
            Root::Call(_) | Root::Other => {
                let problem =
                    format!("This line changes {}, which is a copy.", function.show(target));
                return Some(tokens.mistake(target.at, problem, "Change the variable itself."));
            }
        };
        let variable = &function.variables[position];
        if variable.last_read > change.visible_after {
            return None;
        }
        let is_copy = self.is_copy(position, change);
        if !is_copy && change.replaces_variable() && self.is_server_variable(&variable.name) {
            return Some(hidden_variable(tokens, &variable.name, target.at));
        }
        is_copy.then(|| changed_copy(tokens, function, position, target.at))
    }

    /// Whether a variable copies something that this change was meant for. A counter whose last
    /// step nobody reads, or a list that is built and not used, is only needless.
    fn is_copy(&self, variable: usize, change: &Change) -> bool {
        let function = self.function;
        let is_in_place = !change.replaces_variable();
        let call_of = |origin: &Origin| match origin.root {
            Root::Call(call) => Some(&function.calls[call]),
            _ => None,
        };
        match &function.variables[variable].source {
            Source::Parameter => {
                let mut calls = self.outline.calls_of(self.position);
                is_in_place || calls.any(|(_, call)| call.arguments[variable].is_place())
            }
            Source::Element(list) => call_of(list)
                .is_none_or(|call| !matches!(call.name.as_str(), "range" | ".." | "..=")),
            Source::Let(origin) if is_in_place => {
                origin.is_place()
                    || call_of(origin)
                        .is_some_and(|call| call.callee.is_some() || call.name == "entries_after")
            }
            Source::Let(origin) => origin.is_of_this(),
        }
    }

    /// Finds `let votedFor = …`, where nothing reads that variable.
    fn let_for_assignment(&self, variable: &Variable) -> Option<Mistake> {
        let Source::Let(source) = &variable.source else { return None };
        let Variable { name, at, .. } = variable;
        if variable.last_read > 0 {
            return None;
        }
        if variable.hides_outer {
            return Some(second_variable(self.tokens, variable));
        }
        let is_assignable = self.variables[CURRENT_TERM..].contains(name);
        (is_assignable && !self.function.only_reads(source, name))
            .then(|| hidden_variable(self.tokens, name, *at))
    }

    /// Returns the tokens that the server's role is compared with or set to.
    fn role_tokens(&self) -> Vec<usize> {
        let Self { function, tokens, .. } = *self;
        let is_role = |origin: &Origin| function.server_variable(origin) == Some("role");
        let is_literal = |origin: &&Origin| origin.root == Root::Literal && origin.steps.is_empty();
        let mut roles = Vec::new();
        for call in &function.calls {
            let operands = || call.receiver.iter().chain(&call.arguments);
            if matches!(call.name.as_str(), "==" | "!=" | "contains") && operands().any(is_role) {
                for literal in operands().filter(is_literal) {
                    let is_map = tokens.text(literal.at) == "#{";
                    roles.extend((literal.at..=tokens.closing(literal.at)).filter(|_| !is_map));
                }
            }
        }
        let assignments = function.changes.iter().filter(|change| is_role(&change.target));
        let values = assignments.filter_map(|change| change.value.as_ref());
        roles.extend(values.filter(is_literal).map(|literal| literal.at));
        for (switch, _) in function.switches.iter().filter(|(_, tested)| is_role(tested)) {
            roles.extend(rewrite::cases(*switch, tokens).into_iter().flat_map(|(_, cases)| cases));
        }
        roles
    }

    fn negative_index(&self, at: usize) -> Mistake {
        let hint = "Its last entry is this.log[this.log.lastIndex].";
        self.tokens.mistake(at, "A log has no negative indices.", hint)
    }

    fn is_log(&self, origin: &Origin) -> bool {
        self.function.server_variable(origin) == Some("log")
    }

    fn is_server_variable(&self, name: &str) -> bool {
        self.variables.iter().any(|variable| variable == name)
    }
}
