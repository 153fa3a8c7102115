//! Lists what each function of a script declares, reads, changes and calls.
//!
//! `walk` collects these facts from Rhai's syntax tree. What depends on other functions, such as
//! whether a call changes its receiver, is added here. A fact names its place by a token's index.
//!
//! In Rhai, every assignment and every argument is a copy. So it matters where a value comes from,
//! its [`Origin`], and whether a variable is read after it has been changed. Events are numbered in
//! the order in which they would run once, and such a number is a *moment*.

mod walk;

use super::SIGNATURES;
use super::tokens::Tokens;
use super::value::printable;
use rhai::AST;
use std::ops::Range;

/// The built-in functions that change their first argument. Only the last two return a value.
const MUTATORS: [&str; 8] =
    ["append", "clear", "delete_from", "push", "reverse", "sort", "pop", "remove"];

/// The built-in functions that act outside the server's variables.
const EFFECTS: [&str; 4] = ["answer_client", "apply", "send_append_entries", "send_request_vote"];

/// The handlers whose results the host uses.
const ANSWERING: [&str; 4] =
    ["initial_state", "persistent", "on_request_vote", "on_append_entries"];

pub(super) struct Outline {
    /// The functions, in the order of the text.
    pub functions: Vec<Function>,
}

#[derive(Default)]
pub(super) struct Function {
    pub name: String,
    /// The tokens from its `{` to its `}`.
    pub body: Range<usize>,
    pub parameters: usize,
    /// The parameters, and then the local variables.
    pub variables: Vec<Variable>,
    pub changes: Vec<Change>,
    /// The calls of functions, methods and operators.
    pub calls: Vec<Call>,
    /// The variables and maps that stand alone as a statement.
    pub idle_values: Vec<Origin>,
    /// The value that is indexed with a negative literal.
    pub indexed_from_end: Vec<Origin>,
    /// Each `switch` token, with the value that it tests.
    pub switches: Vec<(usize, Origin)>,
    /// The `{` of each loop.
    pub loops: Vec<usize>,
    /// The lists, maps and strings that are written out.
    pub literals: Vec<usize>,
    /// The declaration with which too many variables are in scope.
    pub excess_variable: Option<usize>,
    pub uses_this: bool,
    /// Whether it assigns `this` to a variable, or passes it on.
    pub shares_this: bool,
    pub changes_this: bool,
    /// Whether it is called on another value than the server, as in `this.votes.add(peer)`.
    pub is_method: bool,
    /// Whether it sends, applies, answers or throws, also through other functions.
    pub has_effects: bool,
    pub is_result_used: bool,
}

pub(super) struct Variable {
    pub name: String,
    pub at: usize,
    pub source: Source,
    /// The moment of its last read, or 0.
    pub last_read: usize,
    /// Whether its whole value is assigned, appended or sent.
    pub is_stored: bool,
    pub is_returned: bool,
    /// Whether it hides a variable of an outer block, which outlives it.
    pub hides_outer: bool,
}

pub(super) enum Source {
    Parameter,
    Let(Origin),
    /// An element of this value, in a `for` loop.
    Element(Origin),
}

/// Where the value of an expression comes from, such as `this.log[index].term`.
#[derive(Clone)]
pub(super) struct Origin {
    pub root: Root,
    /// The fields that follow. `None` is an index.
    pub steps: Vec<Option<String>>,
    pub at: usize,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Root {
    This,
    /// The position in [`Function::variables`].
    Local(usize),
    /// The result of the call at this position in [`Function::calls`].
    Call(usize),
    Literal,
    Other,
}

/// An assignment, or a call that changes its subject and whose result is not used.
pub(super) struct Change {
    pub target: Origin,
    /// The value of an assignment.
    pub value: Option<Origin>,
    /// The moment after which a read of the target may see the change. In a loop, it is earlier
    /// than the change itself.
    pub visible_after: usize,
}

pub(super) struct Call {
    pub name: String,
    pub at: usize,
    /// The value before the period, in a call of a method.
    pub receiver: Option<Origin>,
    pub arguments: Vec<Origin>,
    pub usage: Usage,
    /// The position in [`Outline::functions`], unless the function is built in.
    pub callee: Option<usize>,
    moment: usize,
    visible_after: usize,
}

/// The fate of the value of an expression.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Usage {
    Discarded,
    /// It is the function's last statement, whose value Rhai returns even after a `;`.
    Last,
    Returned,
    Stored,
    Operand,
}

impl Outline {
    pub(super) fn new(ast: &AST, tokens: &Tokens) -> Self {
        let mut functions: Vec<_> =
            ast.iter_fn_def().map(|definition| walk::function(definition, tokens)).collect();
        functions.sort_by_key(|function| function.body.start);
        let signatures: Vec<_> =
            functions.iter().map(|function| (function.name.clone(), function.parameters)).collect();
        for call in functions.iter_mut().flat_map(|function| &mut function.calls) {
            let fits =
                |(name, count): &(_, _)| *name == call.name && *count == call.arguments.len();
            call.callee = signatures.iter().position(fits);
        }
        let mut outline = Self { functions };
        outline.follow_calls();
        for position in 0..outline.functions.len() {
            outline.classify_calls(position);
        }
        outline
    }

    /// Spreads each function's properties to its callers or callees, until nothing changes.
    fn follow_calls(&mut self) {
        // A function that nothing calls gets the benefit of the doubt.
        for position in 0..self.functions.len() {
            let is_called = self.calls_of(position).next().is_some();
            let function = &mut self.functions[position];
            function.is_result_used =
                ANSWERING.contains(&function.name.as_str()) || !is_called && !function.is_handler();
        }
        let mut is_settled = false;
        while !std::mem::replace(&mut is_settled, true) {
            let mut raise = |flag: &mut bool, holds: bool| {
                is_settled &= *flag || !holds;
                *flag |= holds;
            };
            for caller in 0..self.functions.len() {
                for position in 0..self.functions[caller].calls.len() {
                    let function = &self.functions[caller];
                    let call = &function.calls[position];
                    let callee = call.callee;
                    let changes_this = self.changed_by(call).is_some_and(Origin::is_of_this);
                    let has_effects = self.has_effects(call);
                    let is_used = !function.discards(call.usage);
                    let is_method = call.receiver.as_ref().is_some_and(|receiver| {
                        function.is_method || !receiver.is_of_this() || !receiver.steps.is_empty()
                    });
                    raise(&mut self.functions[caller].changes_this, changes_this);
                    raise(&mut self.functions[caller].has_effects, has_effects);
                    if let Some(callee) = callee {
                        raise(&mut self.functions[callee].is_result_used, is_used);
                        raise(&mut self.functions[callee].is_method, is_method);
                    }
                }
            }
        }
    }

    /// Counts each call as a change or as a read of its subject, which `walk` has left open.
    fn classify_calls(&mut self, function: usize) {
        for position in 0..self.functions[function].calls.len() {
            let call = &self.functions[function].calls[position];
            let Some(subject) = call.subject().cloned() else { continue };
            let only_changes = self.changed_by(call).is_some()
                && !self.has_effects(call)
                && (self.functions[function].discards(call.usage) || call.returns_nothing());
            let Call { moment, visible_after, .. } = *call;
            let function = &mut self.functions[function];
            if only_changes {
                function.changes.push(Change { target: subject, value: None, visible_after });
            } else if let Root::Local(variable) = subject.root {
                let last_read = &mut function.variables[variable].last_read;
                *last_read = moment.max(*last_read);
            }
        }
    }

    /// Returns the value that a call changes in place.
    pub(super) fn changed_by<'a>(&self, call: &'a Call) -> Option<&'a Origin> {
        match call.callee {
            Some(callee) => call.receiver.as_ref().filter(|_| self.functions[callee].changes_this),
            None => call.subject().filter(|_| call.is_mutator()),
        }
    }

    fn has_effects(&self, call: &Call) -> bool {
        match call.callee {
            Some(callee) => self.functions[callee].has_effects,
            None => EFFECTS.contains(&call.name.as_str()),
        }
    }

    /// Returns the calls of the function at this position, each with its caller.
    pub(super) fn calls_of(&self, callee: usize) -> impl Iterator<Item = (&Function, &Call)> {
        self.functions.iter().flat_map(move |caller| {
            let calls = caller.calls.iter().filter(move |call| call.callee == Some(callee));
            calls.map(move |call| (caller, call))
        })
    }
}

impl Function {
    pub(super) fn is_handler(&self) -> bool {
        SIGNATURES.iter().any(|(name, _)| *name == self.name)
    }

    /// Whether nothing ever sees a value with this usage.
    pub(super) fn discards(&self, usage: Usage) -> bool {
        usage == Usage::Discarded || usage == Usage::Last && !self.is_result_used
    }

    pub(super) fn changes_of(&self, variable: usize) -> impl Iterator<Item = &Change> {
        self.changes.iter().filter(move |change| change.target.root == Root::Local(variable))
    }

    /// Returns the variable of the server of which this value is all, or an unchanged copy.
    pub(super) fn server_variable<'a>(&'a self, origin: &'a Origin) -> Option<&'a str> {
        match (origin.root, origin.steps.as_slice()) {
            (Root::This, [field]) if !self.is_method => field.as_deref(),
            (Root::Local(variable), []) => {
                let Source::Let(source) = &self.variables[variable].source else { return None };
                let is_assigned = self.changes_of(variable).any(Change::replaces_variable);
                self.server_variable(source).filter(|_| !is_assigned)
            }
            _ => None,
        }
    }

    /// Whether a value is this variable of the server, a part of it, or what a method says of it.
    pub(super) fn only_reads(&self, origin: &Origin, variable: &str) -> bool {
        match origin.root {
            Root::Call(call) => {
                let receiver = self.calls[call].receiver.as_ref();
                receiver.is_some_and(|receiver| self.only_reads(receiver, variable))
            }
            _ => origin.is_of_this() && origin.first_field() == Some(variable),
        }
    }

    /// Writes an origin for people, with `[…]` for each index.
    pub(super) fn show(&self, origin: &Origin) -> String {
        let mut text = match origin.root {
            Root::This => "this".to_owned(),
            Root::Local(variable) => self.variables[variable].name.clone(),
            Root::Call(call) => format!("{}(…)", self.calls[call].name),
            Root::Literal | Root::Other => "(…)".to_owned(),
        };
        for step in &origin.steps {
            text += &step.as_ref().map_or("[…]".to_owned(), |field| format!(".{field}"));
        }
        printable(&text)
    }
}

impl Origin {
    pub(super) fn is_of_this(&self) -> bool {
        self.root == Root::This
    }

    /// Whether it is a variable, or a part of one.
    pub(super) fn is_place(&self) -> bool {
        matches!(self.root, Root::This | Root::Local(_))
    }

    pub(super) fn first_field(&self) -> Option<&str> {
        self.steps.first()?.as_deref()
    }
}

impl Change {
    /// Whether it assigns to a whole variable, as opposed to changing its value in place.
    pub(super) fn replaces_variable(&self) -> bool {
        self.value.is_some() && self.target.steps.is_empty()
    }
}

impl Call {
    /// Returns the receiver of a method, or else the first argument.
    pub(super) fn subject(&self) -> Option<&Origin> {
        self.receiver.as_ref().or(self.arguments.first())
    }

    /// Whether it is a built-in function that changes its subject.
    pub(super) fn is_mutator(&self) -> bool {
        self.callee.is_none() && MUTATORS.contains(&self.name.as_str())
    }

    pub(super) fn returns_nothing(&self) -> bool {
        self.is_mutator() && !matches!(self.name.as_str(), "pop" | "remove")
    }
}
