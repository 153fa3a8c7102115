//! Matches log messages against templates such as `{} became leader at term {}`.
//!
//! `{}` matches a run of ASCII letters and digits. `{*}` matches any text up to the next literal,
//! or up to the end. A template may match anywhere in a message, and ignores case except directly
//! after `{*}`. Unlike a regular expression with captures, it neither backtracks nor allocates.

use crate::context::Format;
use crate::event::Position;
use crate::read::line::Line;
use crate::read::output::Output;
use aho_corasick::{AhoCorasick, AhoCorasickKind};
use std::borrow::Cow;
use std::str::FromStr;

/// A template's first literal must end within this many bytes of the message's start.
const SEARCH_BYTES: usize = 384;

const MAX_CAPTURES: usize = 10;

/// A template, and the function that turns a match into events. The function returns `None` to
/// reject the match.
pub(super) struct Rule {
    pub template: &'static str,
    pub parse: fn(&Match, &mut Output) -> Option<()>,
}

pub(super) const fn rule(
    template: &'static str,
    parse: fn(&Match, &mut Output) -> Option<()>,
) -> Rule {
    Rule { template, parse }
}

/// Rejects a match unless the condition holds.
pub(super) fn require(condition: bool) -> Option<()> {
    condition.then_some(())
}

/// A message that matches a template.
pub(super) struct Match<'a> {
    pub line: &'a Line<'a>,
    /// The message before and after the template.
    pub before: &'a str,
    pub after: &'a str,
    captures: [&'a str; MAX_CAPTURES],
}

impl<'a> Match<'a> {
    /// Returns the text of the placeholder at this position.
    pub(super) fn text(&self, capture: usize) -> &'a str {
        self.captures[capture]
    }

    pub(super) fn number<T: FromStr>(&self, capture: usize) -> Option<T> {
        self.captures[capture].parse().ok()
    }

    /// Parses a log position, with the term at position `capture` and the index at the next.
    pub(super) fn log_position(&self, capture: usize) -> Option<Position> {
        Some(Position { term: self.number(capture)?, index: self.number(capture + 1)? })
    }

    /// Returns a field from the line's JSON object, or from the text after the template.
    pub(super) fn field(&self, name: &str) -> Option<Cow<'a, str>> {
        self.line.json_field(name).or_else(|| field(self.after, name).map(Cow::Borrowed))
    }

    pub(super) fn number_field<T: FromStr>(&self, name: &str) -> Option<T> {
        self.field(name)?.parse().ok()
    }
}

/// Returns the value in `name=value`, `name="a b"`, `[name=value]`, `["a name"=value]` or `, name:
/// value`.
pub(super) fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let (bytes, name) = (text.as_bytes(), name.as_bytes());
    let value = memchr::memchr2_iter(b'=', b':', bytes).find_map(|separator| {
        let (key, value) = (&bytes[..separator], &text[separator + 1..]);
        if bytes[separator] == b':' {
            return key.strip_suffix(name)?.ends_with(b", ").then(|| value.strip_prefix(' '))?;
        }
        let is_whole = match key.strip_suffix(b"\"") {
            Some(key) => key.strip_suffix(name)?.ends_with(b"\""),
            None => key.strip_suffix(name)?.last().is_none_or(|byte| b" \t[(,{\"".contains(byte)),
        };
        is_whole.then_some(value)
    })?;
    if let Some(quoted) = value.strip_prefix('"') {
        return quoted.split('"').next();
    }
    // A list or an IPv6 address in brackets may contain the characters that otherwise end a value.
    let start = if value.starts_with('[') { value.find(']')? + 1 } else { 0 };
    let length = value[start..].find([' ', '\t', ']', ',', ')', '}', '"', '\'']);
    Some(&value[..length.map_or(value.len(), |length| start + length)])
}

pub(super) fn leading_digits(text: &str) -> &str {
    &text[..text.bytes().take_while(u8::is_ascii_digit).count()]
}

/// The templates of all formats.
pub(super) struct Table {
    /// Searches for the first literal of every template at once.
    searcher: AhoCorasick,
    /// For each literal, the templates that begin with it.
    templates: Vec<Vec<Template>>,
}

impl Table {
    pub(super) fn new(formats: &[(Format, &'static [Rule])]) -> Self {
        let (mut literals, mut templates) = (Vec::new(), Vec::<Vec<_>>::new());
        for (format, rules) in formats {
            for rule in *rules {
                let (literal, template) = Template::compile(*format, rule);
                match literals.iter().position(|known| *known == literal) {
                    Some(known) => templates[known].push(template),
                    None => {
                        literals.push(literal);
                        templates.push(vec![template]);
                    }
                }
            }
        }
        let searcher = AhoCorasick::builder()
            .ascii_case_insensitive(true)
            .kind(Some(AhoCorasickKind::DFA))
            .prefilter(false)
            .build(literals)
            .expect("the literals are few and short");
        Self { searcher, templates }
    }

    /// Calls `accept` for each matching rule, from left to right, until it returns `Some`.
    pub(super) fn find_map<T>(
        &self,
        line: &Line,
        mut accept: impl FnMut(Format, &Rule, &Match) -> Option<T>,
    ) -> Option<T> {
        let message = &*line.message;
        let head = &message.as_bytes()[..message.len().min(SEARCH_BYTES)];
        self.searcher.find_overlapping_iter(head).find_map(|literal| {
            let (before, after) = (&message[..literal.start()], &message[literal.end()..]);
            self.templates[literal.pattern()].iter().find_map(|template| {
                let mut found = Match { line, before, after, captures: [""; MAX_CAPTURES] };
                template.capture(&mut found)?;
                accept(template.format, template.rule, &found)
            })
        })
    }
}

struct Template {
    format: Format,
    rule: &'static Rule,
    begins_with_word: bool,
    /// The rest after the first literal: placeholders, each with the literal that follows it.
    parts: Vec<(Placeholder, &'static str)>,
}

#[derive(Clone, Copy)]
enum Placeholder {
    Word,
    Any,
}

impl Template {
    /// Compiles a rule's template, and returns it with its first literal.
    fn compile(format: Format, rule: &'static Rule) -> (&'static str, Self) {
        let text = rule.template.strip_prefix("{}");
        let mut pieces = text.unwrap_or(rule.template).split('{');
        let first = pieces.next().unwrap_or_default();
        let part = |piece: &'static str| match piece.split_once('}') {
            Some(("", literal)) => (Placeholder::Word, literal),
            Some(("*", literal)) => (Placeholder::Any, literal),
            _ => panic!("unknown placeholder in {}", rule.template),
        };
        let parts: Vec<_> = pieces.map(part).collect();
        assert!(!first.is_empty(), "{} has no literal to search for", rule.template);
        assert!(parts.len() < MAX_CAPTURES, "{} has too many placeholders", rule.template);
        (first, Self { format, rule, begins_with_word: text.is_some(), parts })
    }

    /// Extends a match of the first literal to the whole template.
    fn capture(&self, found: &mut Match) -> Option<()> {
        let mut captures = found.captures.iter_mut();
        if self.begins_with_word {
            let length = found.before.bytes().rev().take_while(u8::is_ascii_alphanumeric).count();
            if length == 0 {
                return None;
            }
            let (before, word) = found.before.split_at(found.before.len() - length);
            found.before = before;
            *captures.next()? = word;
        }
        for ((placeholder, literal), capture) in self.parts.iter().zip(captures) {
            let rest = found.after;
            let length = match placeholder {
                Placeholder::Word => {
                    Some(rest.bytes().take_while(u8::is_ascii_alphanumeric).count())
                        .filter(|length| *length > 0)?
                }
                Placeholder::Any if literal.is_empty() => rest.len(),
                // For a short text, this is faster than preparing a substring search.
                Placeholder::Any => memchr::memchr_iter(literal.as_bytes()[0], rest.as_bytes())
                    .find(|start| rest[*start..].starts_with(literal))?,
            };
            let next = rest.as_bytes().get(length..length + literal.len())?;
            if next != literal.as_bytes() && !next.eq_ignore_ascii_case(literal.as_bytes()) {
                return None;
            }
            *capture = &rest[..length];
            found.after = &rest[length + literal.len()..];
        }
        Some(())
    }
}
