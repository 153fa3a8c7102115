//! Splits a text into messages. It may be a mailbox, saved messages that were joined into one file,
//! or messages that were copied from a mail program with their few visible headers.

use mailparse::{MailHeader, MailHeaderMap, parse_content_type, parse_headers};

/// The header fields that only a saved message has. A mail program neither shows nor quotes them.
const HIDDEN_FIELDS: [&str; 5] =
    ["MIME-Version", "Content-Type", "Content-Transfer-Encoding", "Message-ID", "Received"];

pub struct Message<'a> {
    /// The number of its first line.
    pub line: usize,
    /// Its headers and its body.
    pub text: &'a str,
    pub sender: Option<String>,
    /// Whether it is as it was sent, and not as a mail program shows it.
    pub is_saved: bool,
}

/// The facts in a block of headers, which may begin a message.
struct Heading {
    sender: Option<String>,
    recipient: Option<String>,
    is_saved: bool,
    /// The line that ends its parts, until that has come.
    last_boundary: Option<String>,
}

/// Returns the text before the first message, and the messages.
pub fn split(text: &str) -> (&str, Vec<Message<'_>>) {
    let mut starts = Vec::new();
    let mut open: Option<Heading> = None;
    let mut line_before = "";
    let mut offset = 0;
    let mut headers_end = 0;
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        if offset >= headers_end && is_field(line) {
            let headers = header_block(&text[offset..]);
            headers_end = offset + headers.len();
            if let Some(heading) = Heading::of(headers)
                .filter(|heading| heading.begins_message(open.as_ref(), line_before))
            {
                let sender = heading.sender.clone();
                starts.push((
                    offset,
                    Message { line: number, text: "", sender, is_saved: heading.is_saved },
                ));
                open = Some(heading);
            }
        }
        if let Some(heading) = &mut open {
            heading.last_boundary.take_if(|boundary| line.trim_end() == boundary);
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
    (rest, starts.into_iter().map(|(_, message)| message).collect())
}

impl Heading {
    fn of(headers: &str) -> Option<Self> {
        let (fields, _): (Vec<MailHeader>, _) = parse_headers(headers.as_bytes()).ok()?;
        let content_type =
            parse_content_type(&fields.get_first_value("Content-Type").unwrap_or_default());
        Some(Self {
            // Alone, `From:` may be the first heading of a table.
            sender: fields
                .get_first_value("From")
                .filter(|sender| fields.len() > 1 || sender.contains('@')),
            recipient: fields.get_first_value("To"),
            is_saved: HIDDEN_FIELDS.iter().any(|field| fields.get_first_header(field).is_some()),
            last_boundary: content_type
                .params
                .get("boundary")
                .map(|boundary| format!("--{boundary}--")),
        })
    }

    /// Whether these headers are not merely quoted in the open message, or attached to it.
    fn begins_message(&self, open: Option<&Self>, line_before: &str) -> bool {
        let Some(open) = open else { return self.sender.is_some() || self.is_saved };
        let Some(sender) = &self.sender else { return false };
        if is_separator(line_before) {
            return true;
        }
        if self.is_saved || open.is_saved {
            return self.is_saved && open.last_boundary.is_none();
        }

        // In copied mail, a quote has a rule above it, or comes from the reply's recipient.
        let follows_rule =
            line_before.starts_with("____") || line_before.starts_with("-----Original");
        let is_from_recipient = open
            .recipient
            .as_ref()
            .is_some_and(|recipient| !recipient.is_empty() && sender.contains(recipient));
        !follows_rule && !is_from_recipient
    }
}

/// Returns the fields at the start of a text, with their indented continuations.
fn header_block(text: &str) -> &str {
    let is_header =
        |line: &&str| is_field(line) || (line.starts_with([' ', '\t']) && !line.trim().is_empty());
    &text[..text.split_inclusive('\n').take_while(is_header).map(str::len).sum()]
}

fn is_field(line: &str) -> bool {
    line.split_once(':').is_some_and(|(name, value)| {
        let is_name =
            name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
        is_name && !name.is_empty() && !value.starts_with("//")
    })
}

/// Whether a line is the one that a mailbox has before each message (RFC 4155).
fn is_separator(line: &str) -> bool {
    line.starts_with("From ") && !line.contains('#')
}

fn without_separator(text: &str) -> &str {
    let last_line = text.trim_end().rfind('\n').map_or(0, |end| end + 1);
    if is_separator(&text[last_line..]) { &text[..last_line] } else { text }
}
