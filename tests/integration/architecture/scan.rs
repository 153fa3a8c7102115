//! Tokenizes Rust source and finds its crate-relative paths, including those inside macros.

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// An identifier, keyword or punctuation mark. `::` is one token, and every literal becomes `"`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Token {
    pub text: String,
    /// The line number, starting at 1.
    pub line: usize,
}

impl Token {
    /// Whether this is an identifier or a keyword.
    pub(super) fn is_word(&self) -> bool {
        self.text.starts_with(|first: char| first.is_alphabetic() || first == '_')
    }
}

/// Tokenizes a source file, dropping comments and the contents of literals.
pub(super) fn tokens(source: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    flatten(source.parse().expect("the source is Rust"), &mut tokens);
    tokens
}

fn flatten(stream: TokenStream, tokens: &mut Vec<Token>) {
    for tree in stream {
        let line = tree.span().start().line;
        let token = |text: &str| Token { text: text.to_owned(), line };
        match tree {
            TokenTree::Group(group) => {
                let is_brace = group.delimiter() == Delimiter::Brace;
                tokens.push(token(if is_brace { "{" } else { "(" }));
                flatten(group.stream(), tokens);
                tokens.push(token(if is_brace { "}" } else { ")" }));
            }
            TokenTree::Literal(_) => tokens.push(token("\"")),
            TokenTree::Punct(punct) if punct.as_char() == ':' => {
                let is_second = tokens.pop_if(|last| last.text == ":").is_some();
                tokens.push(token(if is_second { "::" } else { ":" }));
            }
            other => tokens.push(token(&other.to_string())),
        }
    }
}

/// A path from the crate's root: `["raft", "Message"]` for `crate::raft::Message`.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct CratePath {
    pub segments: Vec<String>,
    /// The line on which the path starts.
    pub line: usize,
}

/// Finds all paths that start with `crate`, `super` or `self`, and resolves them against `module`,
/// the file's own module path.
pub(super) fn crate_paths(tokens: &[Token], module: &[String]) -> Vec<CratePath> {
    let mut paths = Vec::new();
    // The module at each open brace: `mod name {` enters a child, any other brace does not.
    let mut scopes = vec![module.to_vec()];
    let mut position = 0;
    while position < tokens.len() {
        let here = scopes.last().cloned().unwrap_or_default();
        let is_inner = position > 0 && tokens[position - 1].text == "::";
        match tokens[position].text.as_str() {
            "{" => scopes.push(match &tokens[..position] {
                [.., keyword, name] if keyword.text == "mod" => {
                    [here, vec![name.text.clone()]].concat()
                }
                _ => here,
            }),
            "}" if scopes.len() > 1 => drop(scopes.pop()),
            // The path in `pub(in crate::ui)` is not an import.
            "in" if position > 0 && tokens[position - 1].text == "(" => position += 1,
            "crate" | "super" | "self" if !is_inner && starts_path(&tokens[position..]) => {
                let mut tree = Tree { tokens, position, module: &here, paths: &mut paths };
                tree.read(here.clone());
                // A group's braces are balanced, so skipping it keeps `scopes` correct.
                position = tree.position;
                continue;
            }
            _ => {}
        }
        position += 1;
    }
    paths
}

/// Whether this `crate`, `super` or `self` is followed by `::` or `as`. Otherwise it is a
/// visibility or a value.
fn starts_path(tokens: &[Token]) -> bool {
    tokens.get(1).is_some_and(|next| next.text == "::" || next.text == "as")
}

/// Parser for one path or `use` tree.
struct Tree<'a> {
    tokens: &'a [Token],
    position: usize,
    module: &'a [String],
    paths: &'a mut Vec<CratePath>,
}

impl Tree<'_> {
    /// Reads a path that continues `segments`; leaves `position` after it.
    fn read(&mut self, mut segments: Vec<String>) {
        let line = self.tokens[self.position].line;
        while let Some(token) = self.tokens.get(self.position) {
            match token.text.as_str() {
                "crate" => segments.clear(),
                "super" => drop(segments.pop()),
                "self" => {}
                "*" => segments.push("*".to_owned()),
                "{" => return self.read_group(&segments),
                _ if token.is_word() => segments.push(token.text.clone()),
                _ => break,
            }
            self.position += 1;
            if self.tokens.get(self.position).is_none_or(|next| next.text != "::") {
                break;
            }
            self.position += 1;
        }
        if segments != self.module {
            self.paths.push(CratePath { segments, line });
        }
    }

    /// Reads `{a, b::c}`, each of which continues `segments`.
    fn read_group(&mut self, segments: &[String]) {
        self.position += 1;
        while let Some(token) = self.tokens.get(self.position) {
            match token.text.as_str() {
                "}" => {
                    self.position += 1;
                    return;
                }
                "," => self.position += 1,
                // `a as b`: the alias is not part of the path.
                "as" => self.position += 2,
                _ => {
                    let before = self.position;
                    self.read(segments.to_vec());
                    // Always advance, or a token that starts no path would loop forever.
                    self.position = self.position.max(before + 1);
                }
            }
        }
    }
}

mod tests {
    use super::*;

    fn paths(source: &str, module: &[&str]) -> Vec<String> {
        let module: Vec<_> = module.iter().map(|name| (*name).to_owned()).collect();
        crate_paths(&tokens(source), &module).iter().map(|path| path.segments.join("::")).collect()
    }

    #[test]
    fn paths_are_found_in_imports_types_and_expressions() {
        let cases: [(&str, &[&str], &[&str]); 17] = [
            ("use crate::raft::Raft;", &["bank"], &["raft::Raft"]),
            ("pub(crate) fn f(x: crate::raft::Log) {}", &["bank"], &["raft::Log"]),
            ("use crate::{bank::Ledger, raft};", &["chain"], &["bank::Ledger", "raft"]),
            ("use crate::{self as it, a::{b as c, d::e}};", &["x"], &["", "a::b", "a::d::e"]),
            ("use super::super::raft::Raft;", &["bank", "request"], &["raft::Raft"]),
            ("use super::Ledger;", &["bank", "request"], &["bank::Ledger"]),
            ("use super::{super::raft, Ledger};", &["bank", "request"], &["raft", "bank::Ledger"]),
            ("mod tests { use super::super::raft; }", &["bank"], &["raft"]),
            ("mod tests { use super::*; } use super::raft;", &["bank"], &["bank::*", "raft"]),
            ("fn f() { if x {} } use super::sim;", &["bank"], &["sim"]),
            ("use crate::*;", &["bank"], &["*"]),
            ("fn f(&self) { self.x }", &["bank"], &[]),
            ("pub(super) struct Log;", &["bank"], &[]),
            ("pub(in crate::ui) struct Log;", &["bank"], &[]),
            ("for id in crate::raft::IDS {}", &["bank"], &["raft::IDS"]),
            ("use crate as it;", &["bank"], &[""]),
            ("let r = crate::raft::Raft { id };", &["bank"], &["raft::Raft"]),
        ];
        for (source, module, expected) in cases {
            assert_eq!(paths(source, module), expected, "{source}");
        }
    }
}
