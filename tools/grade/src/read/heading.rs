//! Reads a block of mail headers, as it was sent or as a mail program shows it.

use crate::mime::HIDDEN_FIELDS;
use mailparse::{MailHeaderMap, parse_content_type, parse_headers};

/// The common translations of `From` and of `To`.
const FROM: [&str; 14] = [
    "From",
    "Von",
    "De",
    "Da",
    "Van",
    "Od",
    "Fra",
    "Från",
    "Kimden",
    "От",
    "差出人",
    "发件人",
    "寄件者",
    "보낸 사람",
];
const TO: [&str; 15] = [
    "To",
    "An",
    "À",
    "Para",
    "A",
    "Aan",
    "Do",
    "Til",
    "Till",
    "Kime",
    "Кому",
    "宛先",
    "收件人",
    "收件者",
    "받는 사람",
];

/// The translated names of fields that have two words.
const LONG_NAMES: [&str; 5] = ["Enviado el", "Enviada em", "보낸 사람", "보낸 날짜", "받는 사람"];

/// The facts in a block of headers, which may begin a message.
pub(super) struct Heading {
    pub sender: Option<String>,
    pub recipient: Option<String>,
    /// Whether it is as it was sent, and not as a mail program shows it.
    pub is_saved: bool,
    /// The line that ends the parts of its message.
    pub last_boundary: Option<String>,
}

impl Heading {
    pub(super) fn of(headers: &str) -> Option<Self> {
        let (fields, _) = parse_headers(headers.as_bytes()).ok()?;
        let shown = |names: &[&str]| {
            let (_, value) =
                headers.lines().filter_map(field).find(|(name, _)| names.contains(name))?;
            Some(value.trim().to_owned())
        };
        let sender = fields.get_first_value("From").or_else(|| shown(&FROM));
        let content_type =
            parse_content_type(&fields.get_first_value("Content-Type").unwrap_or_default());
        Some(Self {
            // Alone, `From:` may be the first heading of a table.
            sender: sender.filter(|sender| fields.len() > 1 || sender.contains('@')),
            recipient: fields.get_first_value("To").or_else(|| shown(&TO)),
            is_saved: HIDDEN_FIELDS.iter().any(|field| fields.get_first_header(field).is_some()),
            last_boundary: content_type
                .params
                .get("boundary")
                .map(|boundary| format!("--{boundary}--")),
        })
    }
}

/// Returns the fields at the start of a text, with their indented continuations.
pub(super) fn block(text: &str) -> &str {
    let is_header = |line: &&str| {
        field(line).is_some() || (line.starts_with([' ', '\t']) && !line.trim().is_empty())
    };
    &text[..text.split_inclusive('\n').take_while(is_header).map(str::len).sum()]
}

/// Splits a header's line into its name and its value.
pub(super) fn field(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once([':', '：'])?;
    let name = name.trim_end();
    let is_word = !name.is_empty()
        && name.chars().all(|letter| letter.is_alphanumeric() || "-_.".contains(letter));
    ((is_word || LONG_NAMES.contains(&name)) && !value.starts_with("//")).then_some((name, value))
}
