//! The lines of Change Raft's script as the editor draws them: with syntax highlighting, and marked
//! where they differ from the original script, `FIGURE_2` (the Raft paper's Figure 2).

use raftbank_change::{FIGURE_2, edits};

const KEYWORDS: [&str; 11] =
    ["break", "continue", "else", "fn", "for", "if", "in", "let", "loop", "return", "while"];

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Line<'a> {
    pub text: &'a str,
    pub is_changed: bool,
    /// Whether lines of Figure 2 are missing before this one, and nothing replaces them.
    pub follows_removal: bool,
}

/// A line of Figure 2 that is gone, or a line that is new.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Difference<'a> {
    /// The line of the script at which it is or was, counted from 1.
    pub line: usize,
    pub text: &'a str,
    pub is_original: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Emphasis {
    Plain,
    Keyword,
    /// A comment, or `this`.
    Faint,
}

pub(crate) fn lines(script: &str) -> Vec<Line<'_>> {
    let edits = edits(script);
    let line = |(position, text)| Line {
        text,
        is_changed: edits.iter().any(|edit| edit.changed.contains(&position)),
        follows_removal: edits.iter().any(|edit| edit.changed == (position..position)),
    };
    script.split('\n').enumerate().map(line).collect()
}

/// Lists the changes in order. Each has its removed lines first, and then its new ones.
pub(crate) fn differences(script: &str) -> Vec<Difference<'_>> {
    let original: Vec<_> = FIGURE_2.split('\n').collect();
    let changed: Vec<_> = script.split('\n').collect();
    let mut differences = Vec::new();
    for edit in edits(script) {
        let line = edit.changed.start + 1;
        let removed = original[edit.original].iter();
        differences.extend(removed.map(|text| Difference { line, text, is_original: true }));
        let added = (line..).zip(&changed[edit.changed]);
        differences.extend(added.map(|(line, text)| Difference { line, text, is_original: false }));
    }
    differences
}

/// Names a script by its first new line, or else its first removed one, for a list of scripts.
pub(crate) fn summary(script: &str) -> String {
    const MAX_LETTERS: usize = 80;
    let differences = differences(script);
    let is_new = |difference: &&Difference<'_>| {
        !difference.is_original && !difference.text.trim().is_empty()
    };
    let Some(first) = differences.iter().find(is_new).or(differences.first()) else {
        return String::new();
    };
    let text: String = first.text.trim().chars().take(MAX_LETTERS).collect();
    let removed = if first.is_original { ", removed" } else { "" };
    format!("line {}{removed}: {text}", first.line)
}

/// Splits a line into pieces that together are the line.
pub(crate) fn pieces(line: &str) -> Vec<(&str, Emphasis)> {
    let (mut code, comment) = line.split_at(line.find("//").unwrap_or(line.len()));
    let is_in_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    let mut pieces = Vec::new();
    while let Some(first) = code.chars().next() {
        let length = code.find(|letter| is_in_word(letter) != is_in_word(first));
        let (piece, rest) = code.split_at(length.unwrap_or(code.len()));
        pieces.push(match piece {
            "this" => (piece, Emphasis::Faint),
            _ if KEYWORDS.contains(&piece) => (piece, Emphasis::Keyword),
            _ => (piece, Emphasis::Plain),
        });
        code = rest;
    }
    pieces.push((comment, Emphasis::Faint));
    pieces
}
