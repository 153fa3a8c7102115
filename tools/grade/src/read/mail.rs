//! Reads one message: its subject, its bodies and its attachments. `mailparse` decodes them.

use super::mailbox::{self, Mailbox, Message};
use super::{Found, Reading, SENDER, form, net, prose};
use crate::file::{self, Kind};
use crate::row::one_line;
use crate::work::Link;
use crate::{DecodeError, GradeError};
use mailparse::{MailHeaderMap, ParsedMail, parse_mail};
use raftbank_input::InputError;
use std::collections::BTreeSet;

/// The most messages that may be attached one inside the other.
const DEPTH_MAX: usize = 4;

/// The links of one message, while its parts are read.
#[derive(Default)]
struct Contents {
    found: Vec<Found>,
    /// The links with which earlier parts have come. Most mail is sent as text and as HTML.
    seen: BTreeSet<Link>,
    /// The submissions of other people: attached messages, and the rows of an attached form.
    attached: Reading,
    /// The names of the attachments that were searched in vain.
    without_link: Vec<String>,
    /// The attachments that could not be searched, each with the reason.
    unreadable: Vec<(String, DecodeError)>,
}

/// Returns the submission that a message is, and any that it forwards. `depth` is the number of
/// messages around it.
pub(super) fn read(message: &Message, depth: usize) -> Reading {
    let mut contents = Contents::default();
    if let Some(Ok(mail)) = message.is_saved.then(|| parse_mail(message.text.as_bytes())) {
        for part in mail.parts().filter(|part| part.subparts.is_empty()) {
            contents.add_part(part, depth);
        }
        contents.add_text(&mail.headers.get_first_value("Subject").unwrap_or_default());
    }

    // A copied message is plain text. A saved one may not be what its headers say.
    let attaches_work = contents.attached.has_work();
    let only_forwards = attaches_work && !contents.has_work();
    if !message.is_saved {
        contents.add_text(message.text);
    } else if !contents.has_work() && !only_forwards {
        contents.add(net::whole_links(message.text));
    }

    let Contents { mut found, mut attached, without_link, unreadable, .. } = contents;
    let sender = message.sender.as_deref().unwrap_or("an unknown sender");
    let mut reading = Reading::default();
    if only_forwards {
        reading
            .remarks
            .push(format!("the mail from {sender} has no row, since it only forwards work."));
    } else {
        // Without work, the first reason counts. A document may hold the link, which says more than
        // a quoted assignment does. A picture is often only a signature's logo.
        let missing = |why| Found::missing(message.line, why);
        let (pictures, documents): (Vec<_>, Vec<_>) =
            unreadable.iter().partition(|(_, why)| *why == DecodeError::Picture);
        found.splice(..0, unsearched(&documents).map(missing));
        found.push(missing(unsearched(&pictures).unwrap_or(GradeError::NoLink)));
        for found in &mut found {
            found.unread_attachments = documents.iter().map(|(name, _)| name.clone()).collect();
            found.cells.extend(
                message.sender.iter().map(|sender| (SENDER.to_owned(), one_line(sender.trim()))),
            );
        }
        reading.add_submission(found);
    }

    // If nothing attached has work, it is more likely the teacher's assignment than a submission.
    if !attaches_work {
        for (_, found) in attached.found.drain(..) {
            let author = found.cells.first().map_or("an unknown sender", |(_, cell)| cell);
            reading.remarks.push(format!("what {sender} attached from {author} has no work."));
        }
    }
    reading.append(attached);

    // The lines of a decoded part are not those of the file.
    reading.found.iter_mut().for_each(|(_, found)| found.line = message.line);

    let searched = without_link.iter().map(|name| (name, "gave no link"));
    let unread = unreadable.iter().map(|(name, _)| (name, "could not be read"));
    for (name, result) in searched.chain(unread) {
        reading.remarks.push(format!("the attachment {name} from {sender} {result}."));
    }
    reading
}

/// Names these attachments, and gives the reason why the first could not be read.
fn unsearched(attachments: &[&(String, DecodeError)]) -> Option<GradeError> {
    let why = attachments.first()?.1.clone();
    let name = raftbank_text::list(attachments.iter().map(|(name, _)| name));
    Some(GradeError::Attachment { name, why })
}

impl Contents {
    fn add_part(&mut self, part: &ParsedMail, depth: usize) {
        let media_type = &part.ctype.mimetype;
        let file_name = part.get_content_disposition().params.remove("filename");
        let file_name = file_name.or_else(|| part.ctype.params.get("name").cloned());
        let name = file_name.as_ref().unwrap_or(media_type);
        let Ok(bytes) = part.get_body_raw() else {
            return self.search(name, &String::from_utf8_lossy(part.raw_bytes));
        };
        if Kind::of(&bytes) == Kind::Zip {
            for file in net::unpack_attachment(name, &bytes) {
                match file.text {
                    Ok(text) => self.search(&file.path, &text),
                    Err(DecodeError::Input(InputError::Empty)) => self.search(&file.path, ""),
                    Err(why) => self.unreadable.push((file.path, why)),
                }
            }
            return;
        }
        let text = match file::extract(&bytes) {
            Ok(extract) if media_type.starts_with("image/") => {
                return self.search(name, &extract.text);
            }
            Ok(extract) => extract.text,
            Err(DecodeError::Input(InputError::Empty)) => return,
            Err(why) => return self.unreadable.push((name.clone(), why)),
        };
        let is_attachment = file_name.is_some() || media_type.starts_with("message/");
        if !is_attachment || depth == DEPTH_MAX {
            return self.add_text(&text);
        }

        let Mailbox { preface, messages, .. } = mailbox::split(&text);
        if preface.trim().is_empty() {
            messages.iter().for_each(|message| self.attached.append(read(message, depth + 1)));
        } else if let Some(table) = form::read(&text, prose::read(&text).whole_links()) {
            self.attached.append(Reading { remarks: Vec::new(), ..table });
        } else {
            self.add_text(&text);
        }
    }

    /// Adds the whole links of a part whose structure is unknown, or notes that it has none.
    fn search(&mut self, name: &str, text: &str) {
        let found = net::whole_links(text);
        if found.is_empty() {
            self.without_link.push(name.to_owned());
        }
        self.add(found);
    }

    fn add_text(&mut self, text: &str) {
        self.add(prose::read(text).found);
    }

    fn add(&mut self, mut found: Vec<Found>) {
        found.retain(|found| !found.link.as_ref().is_ok_and(|link| self.seen.contains(link)));
        self.seen.extend(found.iter().flat_map(|found| &found.link).cloned());
        self.found.extend(found);
    }

    fn has_work(&self) -> bool {
        self.found.iter().any(Found::has_work)
    }
}
