//! Splits a text into messages. It may be a mailbox, saved messages that were joined into one file,
//! or messages that were copied from a mail program with their few visible headers.

use super::heading::{self, Heading};
use crate::mime::HIDDEN_FIELDS;
use std::collections::BTreeMap;

pub(super) struct Mailbox<'a> {
    /// The text before the first message.
    pub preface: &'a str,
    pub messages: Vec<Message<'a>>,
    /// The first lines of the headers that were taken for quoted or attached messages.
    pub quoted: Vec<usize>,
}

pub(super) struct Message<'a> {
    /// The number of its first line.
    pub line: usize,
    /// Its headers and its body.
    pub text: &'a str,
    pub sender: Option<String>,
    /// Whether it is as it was sent, and not as a mail program shows it.
    pub is_saved: bool,
}

/// The message whose end has not been found yet.
struct Open {
    heading: Heading,
    /// Whether its last boundary is still to come. Until then, other headers are those of its parts.
    is_in_parts: bool,
}

pub(super) fn split(text: &str) -> Mailbox<'_> {
    // A message that was cut lacks its last boundary, and must not swallow those that follow.
    let lines = || (1..).zip(text.split_inclusive('\n'));
    let mut last_lines = BTreeMap::new();
    for (number, line) in lines().filter(|(_, line)| line.starts_with("--")) {
        last_lines.extend(line.rfind("--").map(|dashes| (&line[..dashes + "--".len()], number)));
    }

    let mut starts = Vec::new();
    let mut quoted = Vec::new();
    let mut open: Option<Open> = None;
    let mut line_before = "";
    let mut offset = 0;
    let mut headers_end = 0;
    for (number, line) in lines() {
        let own_length = open.as_mut().map_or(0, |open| open.take_end(line));
        let start = offset + own_length;
        if start >= headers_end && may_begin_headers(&line[own_length..]) {
            let headers = heading::block(&text[start..]);
            headers_end = start + headers.len();
            match Heading::of(headers) {
                Some(heading) if begins_message(&heading, open.as_ref(), line_before) => {
                    let sender = heading.sender.clone();
                    starts.push((
                        start,
                        Message { line: number, text: "", sender, is_saved: heading.is_saved },
                    ));
                    let is_in_parts = heading
                        .last_boundary
                        .as_deref()
                        .is_some_and(|boundary| last_lines.get(boundary) > Some(&number));
                    open = Some(Open { heading, is_in_parts });
                }
                Some(Heading { sender: Some(_), .. }) => quoted.push(number),
                _ => {}
            }
        }
        if !line.trim().is_empty() {
            line_before = line;
        }
        offset += line.len();
    }

    // Each message ends where the next begins.
    let mut rest = text;
    for (offset, message) in starts.iter_mut().rev() {
        message.text = &rest[*offset..];
        rest = without_separator(&rest[..*offset]);
    }
    let messages = starts.into_iter().map(|(_, message)| message).collect();
    Mailbox { preface: rest, messages, quoted }
}

impl Open {
    /// Returns the length of this message's end at the start of a line, or else 0. If a saved
    /// message lacks its last line break, the next one begins in the same line.
    fn take_end(&mut self, line: &str) -> usize {
        if let Some(boundary) = &self.heading.last_boundary
            && line.starts_with(boundary)
        {
            self.is_in_parts = false;
            return boundary.len();
        }
        if !self.heading.is_saved || self.is_in_parts {
            return 0;
        }
        let mut before_colons = line.match_indices(": ").map(|(colon, _)| &line[..colon]);
        let end = before_colons.find_map(|text| {
            HIDDEN_FIELDS.iter().chain(&["From"]).find_map(|name| text.strip_suffix(name))
        });
        // `X-Received` and `Resent-From` are fields of their own.
        let is_longer_name = |end: &&str| {
            end.ends_with('-')
                && heading::field(line).is_some_and(|(name, _)| name.len() > end.len())
        };
        end.filter(|end| !end.ends_with([' ', '\t']) && !is_longer_name(end)).map_or(0, str::len)
    }
}

/// Whether a line is a field, and not the last line of a body, such as "Link: …".
fn may_begin_headers(line: &str) -> bool {
    heading::field(line).is_some_and(|(name, value)| {
        name == "Subject" || !(value.contains('#') && value.contains('='))
    })
}

/// Whether these headers are not merely quoted in the open message, or attached to it.
fn begins_message(heading: &Heading, open: Option<&Open>, line_before: &str) -> bool {
    let Some(Open { heading: open, is_in_parts }) = open else {
        return heading.sender.is_some() || heading.is_saved;
    };
    let Some(sender) = &heading.sender else {
        return heading.is_saved && !is_in_parts && is_separator(line_before);
    };
    if is_separator(line_before) {
        return true;
    }
    if *is_in_parts {
        // An attached message cannot have the boundary of the one around it.
        return heading.last_boundary == open.last_boundary;
    }
    if heading.is_saved || open.is_saved {
        return heading.is_saved || open.last_boundary.as_deref() == Some(line_before.trim_end());
    }
    // In copied mail, a quote has a rule above it, or comes from the reply's recipient.
    let follows_rule = line_before.starts_with("____")
        || line_before
            .strip_prefix("-----")
            .is_some_and(|rest| rest.starts_with(char::is_alphabetic));
    let is_from_recipient = open
        .recipient
        .as_ref()
        .is_some_and(|recipient| !recipient.is_empty() && sender.contains(recipient));
    !follows_rule && !is_from_recipient
}

/// Whether a line is the one that a mailbox has before each message (RFC 4155).
fn is_separator(line: &str) -> bool {
    line.starts_with("From ") && !line.contains('#')
}

fn without_separator(text: &str) -> &str {
    let last_line = text.trim_end().rfind('\n').map_or(0, |end| end + 1);
    if is_separator(&text[last_line..]) { &text[..last_line] } else { text }
}
