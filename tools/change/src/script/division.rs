//! Finds `//` where Python's floor division was meant. In Rhai it starts a comment, so the rest of
//! the line is lost, and what remains may still parse.

use super::mistake::Mistake;
use super::tokens::{Comment, Patch, Tokens};

/// A comment that directly follows a value, and begins with another one.
pub(super) struct Division<'a> {
    script: &'a Tokens,
    comment: &'a Comment,
    /// The code after the `//`, up to a comment of its own.
    rest: Tokens,
}

/// Returns the comments that could be divisions.
pub(super) fn candidates(script: &Tokens) -> Vec<Division<'_>> {
    let declared = script.declared();
    let mut divisions = Vec::new();
    for comment in &script.comments {
        let left = comment.after;
        let follows_value = matches!(script.text(left), ")" | "()" | "]")
            || script.name(left).is_some()
            || script.integer(left).is_some();
        let text = script.source().get(comment.bytes.start + 2..comment.bytes.end);
        let code = text.and_then(|text| text.split("//").next()?.split("# ").next());
        let Some(rest) = code.filter(|_| follows_value).map(Tokens::new) else { continue };

        // Prose goes on with another word, and the number of a section with a period.
        let begins_with_value = match rest.text(0) {
            "(" | "this" => true,
            _ if rest.integer(0).is_some() => rest.text(1) != ".",
            name => declared.contains(name),
        };
        let is_prose = rest.text(0) != "(" && rest.text(1).starts_with(char::is_alphabetic);
        if begins_with_value && !is_prose {
            divisions.push(Division { script, comment, rest });
        }
    }
    divisions
}

/// Refuses a script that parses, but in which a comment can only be a division.
pub(super) fn check(script: &Tokens) -> Result<(), Mistake> {
    let divisions = candidates(script);
    // Nobody divides by 1, so such a script numbers its lines.
    let numbers_lines = divisions.iter().any(|division| division.rest.integer(0) == Some(1));
    let certain = divisions.iter().find(|division| {
        division.rest.integer(0).is_some()
            && (division.ends_like_code() || division.is_arithmetic() && !numbers_lines)
    });
    certain.map_or(Ok(()), |division| Err(division.mistake()))
}

/// Returns the division that has made the parser refuse the token `at`, if there is one.
pub(super) fn cause_of_error(script: &Tokens, at: usize) -> Option<Mistake> {
    let cause = candidates(script).into_iter().find(|division| {
        let next = division.comment.after + 1;
        next == at || next < at && division.ends_like_code()
    });
    cause.map(|division| division.mistake())
}

impl Division<'_> {
    pub(super) fn mistake(&self) -> Mistake {
        let problem = "// starts a comment, so the rest of this line is ignored.";
        self.script.mistake(
            self.comment.after,
            problem,
            "Write / to divide. It drops the remainder.",
        )
    }

    /// Returns the patch that makes this a division.
    pub(super) fn patch(&self) -> Patch {
        Patch { bytes: self.comment.bytes.clone(), text: format!("/{}", self.rest.source()) }
    }

    fn ends_like_code(&self) -> bool {
        matches!(self.rest.previous(self.rest.indices().end), ";" | "{" | "}")
    }

    /// Whether the comment is a calculation, and follows something that isn't a literal, whose
    /// value it might give.
    fn is_arithmetic(&self) -> bool {
        let Self { script, comment, rest } = self;
        let declared = script.declared();
        let fits = |at| {
            let is_operator = ["+", "-", "*", "/", "<", "<=", ">", ">=", "(", ")", ","];
            rest.integer(at).is_some()
                || is_operator.contains(&rest.text(at))
                || declared.contains(rest.text(at))
        };
        let follows_literal =
            script.integer(comment.after).is_some() || script.text(comment.after) == "None";
        let divides = rest.integer(0) > Some(1);
        divides && !follows_literal && rest.indices().all(fits)
    }
}
