//! The tokens of a script, which the checks and hints search for patterns, and edits of its text.
//!
//! A token is named by its index, `at`. Every accessor accepts an index outside the script, so a
//! pattern can look at a token's neighbours without a check of its own.

use super::mistake::Mistake;
use rhai::{Engine, LexError, Position, Token};
use std::collections::BTreeSet;
use std::ops::Range;

/// A script's text, split as Rhai splits it. Unlike the parser, this goes on after an error.
pub(super) struct Tokens {
    source: String,
    code: Vec<Lexeme>,
    pub comments: Vec<Comment>,
}

struct Lexeme {
    token: Token,
    text: String,
    position: Position,
    /// The number of bytes before it.
    offset: usize,
    /// The index of the bracket that closes this one. Any other token closes itself.
    closing: usize,
}

/// A `//` comment that follows code on its line.
pub(super) struct Comment {
    /// The index of the token before it.
    pub after: usize,
    /// Its bytes in the script, with the slashes.
    pub bytes: Range<usize>,
}

/// A replacement of some bytes of a script. None adds a line, so mistakes keep their lines.
#[derive(Clone, PartialEq)]
pub(super) struct Patch {
    pub bytes: Range<usize>,
    pub text: String,
}

impl Tokens {
    pub(super) fn new(source: &str) -> Self {
        // Rhai counts a lone carriage return as a new line in a comment, but nowhere else.
        let source = source.replace("\r\n", "\n").replace('\r', "\n");
        let mut offsets_by_line = vec![Vec::new()];
        for (offset, letter) in source.char_indices() {
            offsets_by_line.last_mut().into_iter().for_each(|line| line.push(offset));
            if letter == '\n' {
                offsets_by_line.push(Vec::new());
            }
        }
        let offset_of = |position: Position| {
            offsets_by_line.get(position.line()? - 1)?.get(position.position()? - 1).copied()
        };

        let engine = Engine::new_raw();
        let (mut lexer, control) = engine.lex([&source]);
        lexer.state.include_comments = true;
        let mut code: Vec<Lexeme> = Vec::new();
        let mut comments = Vec::new();
        let mut open = Vec::new();
        for (token, position) in lexer.take(source.len()) {
            let at = code.len();
            let offset = offset_of(position).or(code.last().map(|last| last.offset)).unwrap_or(0);
            match &token {
                Token::EOF => break,
                Token::Comment(text) => {
                    let follows_code =
                        code.last().is_some_and(|last| last.position.line() == position.line());
                    if follows_code && source[offset..].starts_with("//") {
                        let length = source[offset..].find('\n').unwrap_or(text.len());
                        comments.push(Comment { after: at - 1, bytes: offset..offset + length });
                    }
                    continue;
                }
                Token::LeftParen | Token::LeftBracket | Token::QuestionBracket => open.push(at),
                Token::LeftBrace | Token::MapStart => open.push(at),
                Token::RightParen | Token::RightBracket | Token::RightBrace => {
                    if let Some(opening) = open.pop() {
                        code[opening].closing = at;
                        // After the `}` of `${…}`, only the caller can tell that a string goes on.
                        let before = code.get(opening.wrapping_sub(1)).map(|before| &before.token);
                        control.borrow_mut().is_within_text =
                            matches!(before, Some(Token::InterpolatedString(_)));
                    }
                }
                _ => {}
            }
            code.push(Lexeme { text: spelling(&token), token, position, offset, closing: at });
        }
        Self { source, code, comments }
    }

    pub(super) fn source(&self) -> &str {
        &self.source
    }

    pub(super) fn indices(&self) -> Range<usize> {
        0..self.code.len()
    }

    /// Returns the index of the token at a position that Rhai has reported.
    pub(super) fn index(&self, position: Position) -> usize {
        let place = |position: Position| (position.line(), position.position());
        self.code.partition_point(|lexeme| place(lexeme.position) < place(position))
    }

    /// Returns a token as it is written. A string has its quotes.
    pub(super) fn text(&self, at: usize) -> &str {
        self.code.get(at).map_or("", |lexeme| &lexeme.text)
    }

    /// Returns the text of the token before this one.
    pub(super) fn previous(&self, at: usize) -> &str {
        self.text(at.wrapping_sub(1))
    }

    pub(super) fn name(&self, at: usize) -> Option<&str> {
        let Token::Identifier(name) = &self.code.get(at)?.token else { return None };
        Some(name)
    }

    pub(super) fn string(&self, at: usize) -> Option<&str> {
        let Token::StringConstant(text) = &self.code.get(at)?.token else { return None };
        Some(text)
    }

    pub(super) fn integer(&self, at: usize) -> Option<i32> {
        let Token::IntegerConstant(integer) = self.code.get(at)?.token else { return None };
        Some(integer)
    }

    /// Returns a token's line. After the last token, it is that token's line.
    pub(super) fn line(&self, at: usize) -> Option<usize> {
        self.code.get(at).or(self.code.last())?.position.line()
    }

    /// Returns the tokens that share a line with this one.
    pub(super) fn of_line(&self, at: usize) -> Range<usize> {
        let line = self.line(at);
        let first = self.code.partition_point(|lexeme| lexeme.position.line() < line);
        first..self.code.partition_point(|lexeme| lexeme.position.line() <= line)
    }

    /// Returns the column in which a token's line begins.
    pub(super) fn indentation(&self, at: usize) -> Option<usize> {
        self.code.get(self.of_line(at).start)?.position.position()
    }

    /// Whether the next token follows without a space.
    pub(super) fn touches_next(&self, at: usize) -> bool {
        self.offset(at) + self.text(at).len() == self.offset(at + 1)
    }

    /// Whether these texts follow each other from `at` on.
    pub(super) fn are(&self, at: usize, texts: &[&str]) -> bool {
        (at..).zip(texts).all(|(at, text)| self.text(at) == *text)
    }

    /// Returns the bracket that closes this one, or `at` itself if it opens nothing that is closed.
    pub(super) fn closing(&self, at: usize) -> usize {
        self.code.get(at).map_or(at, |lexeme| lexeme.closing)
    }

    /// Returns the tokens from `at` on, without those inside brackets that open there, and without
    /// the brackets that close those.
    pub(super) fn siblings(&self, at: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(at), |at| Some(self.closing(*at) + 1))
            .take_while(|at| *at < self.code.len())
    }

    /// Returns the `;` or `}` that ends the statement which goes on at `at`.
    pub(super) fn end_of_statement(&self, at: usize) -> Option<usize> {
        self.siblings(at).find(|at| matches!(self.text(*at), ";" | "}"))
    }

    /// Returns the tokens of each function, from its `fn` to the next one.
    pub(super) fn functions(&self) -> Vec<Range<usize>> {
        let starts: Vec<_> = self.indices().filter(|at| self.text(*at) == "fn").collect();
        let ends = starts.iter().copied().skip(1).chain([self.code.len()]);
        starts.iter().zip(ends).map(|(start, end)| *start..end).collect()
    }

    /// Returns the tokens of the first function with this name.
    pub(super) fn function(&self, name: &str) -> Option<Range<usize>> {
        self.functions().into_iter().find(|function| self.text(function.start + 1) == name)
    }

    /// Returns the names of all local variables and parameters.
    pub(super) fn declared(&self) -> BTreeSet<&str> {
        let mut names = BTreeSet::new();
        for at in self.indices() {
            match self.text(at) {
                "let" | "const" | "for" => names.extend([self.text(at + 1)]),
                "fn" => names.extend((at + 3..self.closing(at + 2)).map(|at| self.text(at))),
                _ => {}
            }
        }
        names.retain(|name| name.starts_with(char::is_alphabetic));
        names
    }

    pub(super) fn mistake(
        &self,
        at: usize,
        problem: impl Into<String>,
        hint: impl Into<String>,
    ) -> Mistake {
        Mistake::new(self.line(at), problem, hint)
    }

    fn offset(&self, at: usize) -> usize {
        self.code.get(at).map_or(self.source.len(), |lexeme| lexeme.offset)
    }

    /// Returns some tokens on one line, without the comments between them.
    pub(super) fn join(&self, tokens: Range<usize>) -> String {
        tokens.map(|at| self.text(at)).collect::<Vec<_>>().join(" ")
    }

    pub(super) fn insert_before(&self, at: usize, text: impl Into<String>) -> Patch {
        Patch { bytes: self.offset(at)..self.offset(at), text: text.into() }
    }

    /// Replaces a token, unless it is written in another way than [`Self::text`] shows it.
    pub(super) fn replace(&self, at: usize, text: impl Into<String>) -> Option<Patch> {
        let start = self.offset(at);
        let is_literal = self.source[start..].starts_with(self.text(at));
        is_literal.then(|| Patch { bytes: start..start + self.text(at).len(), text: text.into() })
    }

    /// Returns the script with these patches. Those for one place are applied in their order.
    pub(super) fn patched(&self, mut patches: Vec<Patch>) -> String {
        patches.sort_by_key(|patch| patch.bytes.start);
        let mut script = String::new();
        let mut copied = 0;
        for Patch { bytes, text } in patches {
            // Of two patches that overlap, the first one wins.
            if let Some(unchanged) = self.source.get(copied..bytes.start) {
                script += unchanged;
                script += &text;
                copied = bytes.end;
            }
        }
        script + self.source.get(copied..).unwrap_or_default()
    }
}

fn spelling(token: &Token) -> String {
    match token {
        Token::CharConstant(letter) => format!("'{letter}'"),
        Token::InterpolatedString(_) => "`".to_owned(),
        Token::LexError(error) => match &**error {
            LexError::ImproperSymbol(text, _) | LexError::UnexpectedInput(text) => text.clone(),
            LexError::MalformedChar(_) => "'".to_owned(),
            _ => "�".to_owned(),
        },
        other => other.to_string(),
    }
}
