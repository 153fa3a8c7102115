//! Splits text into lines, and recognises the structure of mail in it.
//!
//! The text may be a saved `.eml` file, a mailbox, or pieces of several mails pasted one after the
//! other. So it is not parsed as one message: a header block is recognised wherever it occurs.

use raftbank_bank::base::base64url;
use std::borrow::Cow;

/// The beginnings of the header fields that can open a block, in lower case.
const FIRST_FIELDS: [&str; 15] = [
    "from:",
    "to:",
    "date:",
    "sent:",
    "subject:",
    "received:",
    "return-path:",
    "delivered-to:",
    "message-id:",
    "mime-version:",
    "content-",
    "dkim-",
    "arc-",
    "authentication-results:",
    "x-",
];

pub struct Line<'a> {
    /// The number in the file, from 1. All lines of a body in base64 have that of its first.
    pub number: usize,
    pub text: Cow<'a, str>,
    pub kind: LineKind,
    /// The number of `From` fields so far, which tells one mail from the next.
    pub message: usize,
    /// The number of `Content-Type` fields so far, which tells a mail's plain text from its HTML.
    pub part: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineKind {
    Header,
    Body,
    /// The place of an attachment that is not text.
    Attachment,
}

/// Returns the lines of a text, with bodies in base64 decoded.
pub fn lines(text: &str) -> Vec<Line<'_>> {
    let mut lines = Vec::new();
    let mut source = (1..).zip(text.lines()).peekable();
    let mut kind = LineKind::Body;
    let mut message = 0;
    let mut part = 0;
    let mut is_base64 = false;
    while let Some((number, text)) = source.next() {
        // A block of headers lasts as long as its lines are fields, or indented continuations.
        let continues = kind == LineKind::Header
            && (is_field(text) || (text.starts_with([' ', '\t']) && !text.trim().is_empty()));
        let is_header = continues || opens_headers(text);
        kind = if is_header { LineKind::Header } else { LineKind::Body };
        if is_header {
            message += usize::from(begins_with(text, "from:"));
            part += usize::from(begins_with(text, "content-type:"));
            is_base64 |= begins_with(text, "content-transfer-encoding:")
                && text.to_ascii_lowercase().contains("base64");
        }
        let line = |text, kind| Line { number, text, kind, message, part };

        // The first line after the headers and their blank line begins the encoded body.
        let begins_body = !is_header && !text.trim().is_empty();
        if !(begins_body && std::mem::take(&mut is_base64) && is_base64_line(text)) {
            lines.push(line(text.into(), kind));
            continue;
        }
        let mut encoded = text.trim().to_owned();
        while let Some((_, more)) = source.next_if(|(_, next)| is_base64_line(next)) {
            encoded += more.trim();
        }
        let bytes = base64url::decode(&encoded.replace('+', "-").replace('/', "_"));
        match bytes.ok().and_then(|bytes| crate::decode(&bytes).ok()) {
            Some(body) => lines.extend(body.lines().map(|text| line(text.to_owned().into(), kind))),
            None => lines.push(line("".into(), LineKind::Attachment)),
        }
    }
    lines
}

/// Whether a line can be the first of a block of headers.
pub fn opens_headers(line: &str) -> bool {
    is_field(line) && FIRST_FIELDS.iter().any(|field| begins_with(line, field))
}

/// Whether a line has only the characters of standard base64.
pub fn is_base64_line(line: &str) -> bool {
    let is_letter = |byte: u8| byte.is_ascii_alphanumeric() || b"+/=".contains(&byte);
    !line.trim().is_empty() && line.trim().bytes().all(is_letter)
}

fn is_field(line: &str) -> bool {
    line.split_once(':').is_some_and(|(name, value)| {
        let is_name = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        is_name && !name.is_empty() && !value.starts_with("//")
    })
}

fn begins_with(line: &str, start: &str) -> bool {
    line.get(..start.len()).is_some_and(|head| head.eq_ignore_ascii_case(start))
}
