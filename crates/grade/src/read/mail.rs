//! Reads one message: its subject, its bodies and its attachments. `mailparse` decodes them.

use super::mailbox::{self, Message};
use super::{Found, Reading, form, prose};
use crate::row::one_line;
use crate::work::Link;
use crate::{DecodeError, GradeError, decode};
use mailparse::{MailHeaderMap, ParsedMail, parse_mail};
use raftbank_input::InputError;
use std::collections::BTreeSet;

/// The most messages that may be attached one inside the other.
const DEPTH_MAX: usize = 4;

/// The heading of the column with the sender.
const SENDER: &str = "From";

/// The links of one message, while its parts are read.
#[derive(Default)]
struct Contents {
    found: Vec<Found>,
    /// The links with which earlier parts have come. Most mail is sent as text and as HTML.
    seen: BTreeSet<Link>,
    /// The submissions of other people: attached messages, and the rows of an attached form.
    attached: Reading,
    /// The names of the attachments that are not text.
    unread: Vec<String>,
}

/// Returns the submission that a message is, and any that it forwards. `depth` is the number of
/// messages around it.
pub fn read(message: &Message, depth: usize) -> Reading {
    let mut contents = Contents::default();
    if let Some(Ok(mail)) = message.is_saved.then(|| parse_mail(message.text.as_bytes())) {
        for part in mail.parts().filter(|part| part.subparts.is_empty()) {
            contents.add_part(part, depth);
        }
        contents.add_text(&mail.headers.get_first_value("Subject").unwrap_or_default());
    }

    // A copied message is plain text. A saved one may not be what its headers say.
    let only_forwards = !contents.has_work() && !contents.attached.found.is_empty();
    if !message.is_saved {
        contents.add_text(message.text);
    } else if !contents.has_work() && !only_forwards {
        contents
            .found
            .extend(prose::read(message.text).found.into_iter().filter(|found| found.is_whole));
    }

    let Contents { mut found, attached, unread, .. } = contents;
    let mut reading = Reading::default();
    if !only_forwards {
        found.push(Found::missing(message.line, GradeError::NoLink));
        for found in &mut found {
            found.cells.extend(
                message.sender.iter().map(|sender| (SENDER.to_owned(), one_line(sender.trim()))),
            );
        }
        reading.add_submission(found);
    }
    reading.append(attached);

    // The lines of a decoded part are not those of the file.
    reading.found.iter_mut().for_each(|(_, found)| found.line = message.line);
    let sender = message.sender.as_deref().unwrap_or("an unknown sender");
    reading.remarks.extend(
        unread.iter().map(|name| format!("the attachment {name} from {sender} was not read.")),
    );
    reading
}

impl Contents {
    fn add_part(&mut self, part: &ParsedMail, depth: usize) {
        let media_type = &part.ctype.mimetype;
        let file_name = part.get_content_disposition().params.remove("filename");
        let file_name = file_name.or_else(|| part.ctype.params.get("name").cloned());
        let text = match part.get_body_raw().map(|bytes| decode(&bytes)) {
            Ok(Ok(text)) => text,
            Ok(Err(DecodeError::Input(InputError::Empty))) => return,
            _ => return self.unread.push(file_name.unwrap_or_else(|| media_type.clone())),
        };
        let is_attachment = file_name.is_some() || media_type.starts_with("message/");
        if !is_attachment || depth == DEPTH_MAX {
            return self.add_text(&text);
        }

        let (preface, messages) = mailbox::split(&text);
        if preface.trim().is_empty() {
            messages.iter().for_each(|message| self.attached.append(read(message, depth + 1)));
        } else if let Some(table) = form::read(&text, prose::read(&text).whole_links()) {
            self.attached.append(Reading { remarks: Vec::new(), ..table });
        } else {
            self.add_text(&text);
        }
    }

    fn add_text(&mut self, text: &str) {
        let mut found = prose::read(text).found;
        found.retain(|found| !found.link.as_ref().is_ok_and(|link| self.seen.contains(link)));
        self.seen.extend(found.iter().flat_map(|found| &found.link).cloned());
        self.found.extend(found);
    }

    fn has_work(&self) -> bool {
        self.found.iter().any(Found::has_work)
    }
}
