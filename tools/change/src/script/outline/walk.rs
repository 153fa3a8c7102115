//! Collects the facts of one function from Rhai's syntax tree, in the order in which its code runs.

use super::{Call, Change, EFFECTS, Function, Origin, Root, Source, Usage, Variable};
use crate::script::sandbox::MAX_LOCAL_VARIABLES;
use crate::script::tokens::Tokens;
use rhai::{
    ASTFlags, BinaryExpr, Expr, FlowControl, FnCallExpr, Position, ScriptFuncDef,
    ScriptFuncPayload, Stmt, StmtBlock,
};

pub(super) fn function(definition: &ScriptFuncDef, tokens: &Tokens) -> Function {
    let ScriptFuncPayload::Statements(body) = &definition.body;
    let opening = tokens.index(body.position());
    let function = Function {
        name: definition.name.to_string(),
        body: opening..tokens.closing(opening) + 1,
        parameters: definition.params.len(),
        ..Function::default()
    };
    let mut walker = Walker { tokens, function, scope: Vec::new(), loops: Vec::new(), moment: 0 };
    for name in &definition.params {
        walker.declare(name, body.position(), Source::Parameter, true);
    }
    walker.block(body, Usage::Last);
    walker.function
}

struct Walker<'a> {
    tokens: &'a Tokens,
    function: Function,
    /// The variables in scope, each with whether it takes room. One that a block declares again
    /// takes the room of the first.
    scope: Vec<(usize, bool)>,
    /// For each loop around the present code, its first moment and the variables declared before.
    loops: Vec<(usize, usize)>,
    moment: usize,
}

/// A link of a chain such as `this.log[index].bump()`.
enum Link<'a> {
    Field(&'a str),
    Index(&'a Expr),
    Method(&'a FnCallExpr, Position),
}

impl Walker<'_> {
    fn block(&mut self, block: &StmtBlock, usage: Usage) {
        let outer = self.scope.len();
        for (count, statement) in (1..).zip(block.statements()) {
            self.statement(statement, if count == block.len() { usage } else { Usage::Discarded });
        }
        self.scope.truncate(outer);
    }

    fn statement(&mut self, statement: &Stmt, usage: Usage) {
        match statement {
            Stmt::Var(declaration, ..) => {
                let (name, value, reused_room) = &**declaration;
                let source = Source::Let(self.value(value, Usage::Stored));
                self.declare(&name.name, name.pos, source, reused_room.is_none());
            }
            Stmt::Assignment(assignment) => {
                let value = Some(self.value(&assignment.1.rhs, Usage::Stored));
                let target = self.unread(&assignment.1.lhs, Usage::Operand);
                self.function.changes_this |= target.is_of_this();
                let visible_after = self.visible_after(&target);
                self.function.changes.push(Change { target, value, visible_after });
            }
            Stmt::If(branches, _) => {
                self.value(&branches.expr, Usage::Operand);
                self.block(&branches.body, usage);
                self.block(&branches.branch, usage);
            }
            Stmt::Switch(switch, position) => {
                let tested = self.value(&switch.0, Usage::Operand);
                self.function.switches.push((self.tokens.index(*position), tested));
                for BinaryExpr { lhs: condition, rhs: arm } in &switch.1.expressions {
                    self.value(condition, Usage::Operand);
                    self.value(arm, usage);
                }
            }
            Stmt::While(flow, _) | Stmt::Do(flow, ..) => self.repeat(flow, |walker| {
                walker.value(&flow.expr, Usage::Operand);
            }),
            Stmt::For(parts, _) => {
                let (element, counter, flow) = &**parts;
                let list = self.value(&flow.expr, Usage::Operand);
                self.repeat(flow, |walker| {
                    if let Some(counter) = counter {
                        let number = walker.origin(Root::Other, counter.pos);
                        walker.declare(&counter.name, counter.pos, Source::Let(number), true);
                    }
                    walker.declare(&element.name, element.pos, Source::Element(list), true);
                });
            }
            Stmt::FnCall(call, position) => drop(self.call(call, *position, None, usage)),
            Stmt::Block(block) => self.block(block, usage),
            Stmt::Expr(expression) => drop(self.value(expression, usage)),
            Stmt::Return(value, flags, _) | Stmt::BreakLoop(value, flags, _) => {
                let throws =
                    matches!(statement, Stmt::Return(..)) && flags.contains(ASTFlags::BREAK);
                self.function.has_effects |= throws;
                if let Some(value) = value {
                    self.value(value, Usage::Returned);
                }
            }
            _ => {}
        }
    }

    /// Walks a loop. `each_time` walks what runs before the body in every round.
    fn repeat(&mut self, flow: &FlowControl, each_time: impl FnOnce(&mut Self)) {
        let outer = self.scope.len();
        self.function.loops.push(self.tokens.index(flow.body.position()));
        self.loops.push((self.moment, self.function.variables.len()));
        each_time(self);
        self.block(&flow.body, Usage::Discarded);
        self.loops.pop();
        self.scope.truncate(outer);
    }

    /// Walks an expression whose value is read.
    fn value(&mut self, expression: &Expr, usage: Usage) -> Origin {
        let origin = self.unread(expression, usage);
        self.read(&origin);
        if origin.steps.is_empty() {
            self.note_whole(&origin, usage);
        }
        let is_idle = matches!(expression, Expr::Variable(..) | Expr::Map(..));
        if is_idle && usage == Usage::Discarded {
            self.function.idle_values.push(origin.clone());
        }
        origin
    }

    /// Records what becomes of a whole variable.
    fn note_whole(&mut self, origin: &Origin, usage: Usage) {
        match origin.root {
            Root::This => self.function.shares_this = true,
            Root::Local(variable) => {
                let variable = &mut self.function.variables[variable];
                variable.is_stored |= usage == Usage::Stored;
                variable.is_returned |= matches!(usage, Usage::Last | Usage::Returned);
            }
            _ => {}
        }
    }

    /// Walks an expression, but leaves it to the caller whether the variable at its root is read.
    fn unread(&mut self, expression: &Expr, usage: Usage) -> Origin {
        let root = match expression {
            Expr::Dot(..) | Expr::Index(..) => return self.chain(expression, usage),
            Expr::FnCall(call, position) => return self.call(call, *position, None, usage),
            Expr::ThisPtr(_) => {
                self.function.uses_this = true;
                Root::This
            }
            Expr::Variable(name, ..) => {
                let mut innermost_first = self.scope.iter().rev().map(|(variable, _)| *variable);
                let is_named =
                    |variable: &usize| self.function.variables[*variable].name == name.1.as_str();
                innermost_first.find(is_named).map_or(Root::Other, Root::Local)
            }
            Expr::Array(elements, _) => self.literal(expression, elements.iter()),
            Expr::Map(map, _) => self.literal(expression, map.0.iter().map(|(_, field)| field)),
            Expr::StringConstant(..) => self.literal(expression, std::iter::empty()),
            Expr::IntegerConstant(..) | Expr::BoolConstant(..) | Expr::Unit(_) => Root::Literal,
            Expr::InterpolatedString(parts, _) => {
                for part in parts.iter().filter(|part| matches!(part, Expr::Stmt(_))) {
                    self.value(part, Usage::Operand);
                }
                Root::Other
            }
            Expr::And(operands, _) | Expr::Or(operands, _) | Expr::Coalesce(operands, _) => {
                for operand in operands.iter() {
                    self.value(operand, Usage::Operand);
                }
                Root::Other
            }
            Expr::Stmt(block) => {
                self.block(block, usage);
                Root::Other
            }
            _ => Root::Other,
        };
        self.origin(root, expression.position())
    }

    fn literal<'e>(&mut self, literal: &Expr, parts: impl Iterator<Item = &'e Expr>) -> Root {
        self.function.literals.push(self.tokens.index(literal.position()));
        for part in parts {
            self.value(part, Usage::Stored);
        }
        Root::Literal
    }

    fn chain(&mut self, expression: &Expr, usage: Usage) -> Origin {
        let (first, links) = links(expression);
        let mut origin = self.unread(first, Usage::Operand);
        // A chain in parentheses is evaluated to a copy before the rest follows.
        if matches!(first, Expr::Dot(..) | Expr::Index(..)) {
            self.read(&origin);
            origin = Origin { root: Root::Other, steps: Vec::new(), at: origin.at };
        }
        for (count, link) in (1..).zip(&links) {
            match *link {
                Link::Field(name) => origin.steps.push(Some(name.to_owned())),
                Link::Index(index) => {
                    if matches!(index, Expr::IntegerConstant(..0, _)) {
                        self.function.indexed_from_end.push(origin.clone());
                    }
                    self.value(index, Usage::Operand);
                    origin.steps.push(None);
                }
                Link::Method(call, position) => {
                    let usage = if count == links.len() { usage } else { Usage::Stored };
                    origin = self.call(call, position, Some(origin), usage);
                }
            }
        }
        origin
    }

    /// Records a call. Whether it reads its subject is known only once all functions are.
    fn call(
        &mut self,
        call: &FnCallExpr,
        position: Position,
        receiver: Option<Origin>,
        usage: Usage,
    ) -> Origin {
        let name = call.name.as_str();
        let stores = EFFECTS.contains(&name) || matches!(name, "push" | "append");
        let mut arguments = Vec::new();
        for argument in &call.args {
            let is_subject = receiver.is_none() && arguments.is_empty();
            arguments.push(if is_subject {
                let subject = self.unread(argument, Usage::Operand);
                self.function.shares_this |= subject.is_of_this() && subject.steps.is_empty();
                subject
            } else {
                self.value(argument, if stores { Usage::Stored } else { Usage::Operand })
            });
        }
        self.moment += 1;
        let subject = receiver.as_ref().or(arguments.first());
        let visible_after = subject.map_or(self.moment, |subject| self.visible_after(subject));
        let result = self.origin(Root::Call(self.function.calls.len()), position);
        self.function.calls.push(Call {
            name: name.to_owned(),
            at: result.at,
            receiver,
            arguments,
            usage,
            callee: None,
            moment: self.moment,
            visible_after,
        });
        result
    }

    fn declare(&mut self, name: &str, position: Position, source: Source, takes_room: bool) {
        let at = self.tokens.index(position);
        let is_namesake = |(outer, _): &(usize, _)| self.function.variables[*outer].name == name;
        let hides_outer = takes_room && self.scope.iter().any(is_namesake);
        self.scope.push((self.function.variables.len(), takes_room));
        if self.scope.iter().filter(|(_, takes_room)| *takes_room).count() > MAX_LOCAL_VARIABLES {
            self.function.excess_variable.get_or_insert(at);
        }
        self.function.variables.push(Variable {
            name: name.to_owned(),
            at,
            source,
            last_read: 0,
            is_stored: false,
            is_returned: false,
            hides_outer,
        });
    }

    fn read(&mut self, origin: &Origin) {
        self.moment += 1;
        if let Root::Local(variable) = origin.root {
            self.function.variables[variable].last_read = self.moment;
        }
    }

    /// Returns the moment after which a read may see a change that is made now: the beginning of
    /// the outermost loop that the variable outlives.
    fn visible_after(&self, target: &Origin) -> usize {
        let Root::Local(variable) = target.root else { return self.moment };
        let outlived = self.loops.iter().find(|(_, declared_before)| variable < *declared_before);
        outlived.map_or(self.moment, |(beginning, _)| *beginning)
    }

    fn origin(&self, root: Root, position: Position) -> Origin {
        Origin { root, steps: Vec::new(), at: self.tokens.index(position) }
    }
}

/// Splits a chain into its first expression and its links.
///
/// Rhai nests a chain to the right, and each node says how the left side of the next is attached.
/// An index that is a chain itself, as in `a[b.c]`, is told from `a[b].c` by the flag `BREAK`.
fn links(chain: &Expr) -> (&Expr, Vec<Link<'_>>) {
    let (Expr::Dot(outermost, ..) | Expr::Index(outermost, ..)) = chain else {
        return (chain, Vec::new());
    };
    let mut links = Vec::new();
    let mut node = Some(chain);
    while let Some(parent @ (Expr::Dot(pair, flags, _) | Expr::Index(pair, flags, _))) = node {
        let attached = match &pair.rhs {
            Expr::Dot(next, ..) | Expr::Index(next, ..) if !flags.contains(ASTFlags::BREAK) => {
                node = Some(&pair.rhs);
                &next.lhs
            }
            last => {
                node = None;
                last
            }
        };
        links.push(match (parent, attached) {
            (Expr::Dot(..), Expr::Property(names, _)) => Link::Field(&names.2),
            (Expr::Dot(..), Expr::MethodCall(call, position)) => Link::Method(call, *position),
            _ => Link::Index(attached),
        });
    }
    (&outermost.lhs, links)
}
