//! Compiles a user's Raft script, which is written in the language Rhai, and runs the checks of its
//! text. Without them, a mistake in a line that no run reaches would go unnoticed.

use super::mistake::Mistake;
use super::outline::Outline;
use super::sandbox::MAX_EXPRESSION_DEPTH;
use super::tokens::Tokens;
use super::{division, names, readings, rewrite, slips, syntax};
use raftbank_text::thousands;
use rhai::{AST, Engine};

/// The size limit of a script, in bytes. The unchanged script of the paper's Figure 2 takes less
/// than a third of it.
pub const MAX_SCRIPT_BYTES: usize = 20_000;

/// A compiled script.
pub(super) struct Source {
    /// The code that runs, which `rewrite` may have added to.
    pub ast: AST,
    /// The script as its author wrote it.
    pub tokens: Tokens,
    outline: Outline,
}

impl Source {
    pub(super) fn compile(engine: &mut Engine, text: &str) -> Result<Self, Mistake> {
        if text.len() > MAX_SCRIPT_BYTES {
            let problem =
                format!("The script has more than {} bytes.", thousands(MAX_SCRIPT_BYTES as u64));
            let hint = "Start from Figure 2, and change a few lines.";
            return Err(Mistake::new(None, problem, hint));
        }
        let tokens = Tokens::new(text);
        let parse = |engine: &Engine, text: &str| {
            engine.compile(text).map_err(|error| syntax::explain(&error, &tokens))
        };
        let mut ast = parse(engine, tokens.source())?;
        if let Some(statement) = ast.statements().first() {
            return Err(syntax::outside_function(statement.position()));
        }
        division::check(&tokens)?;

        // What is added must not count toward the author's limit.
        let outline = Outline::new(&ast, &tokens);
        let patches = rewrite::patches(&outline, &tokens);
        if !patches.is_empty() {
            engine.set_max_expr_depths(2 * MAX_EXPRESSION_DEPTH, 2 * MAX_EXPRESSION_DEPTH);
            ast = parse(engine, &tokens.patched(patches))?;
        }
        Ok(Self { ast, tokens, outline })
    }

    /// Returns the line on which a function is defined.
    pub(super) fn line_of_function(&self, name: &str) -> Option<usize> {
        self.tokens.line(self.tokens.function(name)?.start)
    }

    /// Refuses an unknown name, or a slip that the text shows. `variables` are those of `this`.
    pub(super) fn check(&self, variables: &[String]) -> Result<(), Mistake> {
        names::check(&self.outline, &self.tokens, variables)?;
        slips::check(&self.outline, &self.tokens, variables)
    }

    /// Returns other scripts that the author may have meant, each with the mistake that this one
    /// has in that case.
    pub(super) fn readings(&self, variables: &[String]) -> Vec<(String, Mistake)> {
        readings::all(&self.outline, &self.tokens, variables)
    }
}
