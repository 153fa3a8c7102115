//! Finds evidence that the reader has left out. A log with such a *gap* is never found to be safe.
//!
//! | what is left out | is a gap |
//! |---|---|
//! | a file, or a part of one | unless its name shows that it is no log, as that of `notes.md` does |
//! | a garbled line | always |
//! | a malformed line | if the log has other lines of its kind |
//! | any other line | if it may be the win of a second leader |
//!
//! So a stray line costs a log its verdict only where the lines around it leave room for a win.

use crate::context::{Context, Detail, Format};
use crate::event::{Content, Event, EventKind, Message, Server};
use crate::log::{Log, Run};
use crate::read::names::MAX_SERVERS;
use crate::read::{Records, Stream, UnreadLine, may_be_log};
use memchr::memmem;
use std::borrow::Cow;
use std::collections::BTreeSet;

/// The words with which etcd and raft-rs, HashiCorp's Raft, and KRaft announce a win.
const WIN_WORDINGS: [&str; 3] = ["became leader", "leader state", "Leader(localId"];

/// The most unread lines that are searched for a campaign's win, which comes within an election
/// timeout. Without a bound, each of many Raft groups could search a whole file.
const CAMPAIGN_LINES_MAX: usize = 1000;

/// Returns the first gap in a log that is otherwise complete, as a clause.
pub(super) fn find(log: &Log, records: &Records) -> Option<String> {
    let at = |line: u32, what: &str| format!("{} {what}", log.place(line));
    let unread = &records.unread_lines;
    let win = || log.runs.iter().find_map(|run| possible_win(log, run, unread));
    (garbled(log, unread).map(|(line, what)| at(line, &what)))
        .or_else(|| malformed(log, records).map(|line| at(line, "is malformed")))
        .or_else(|| unrecognised_file(log, records))
        .or_else(|| Some(at(win()?, "was not understood for certain, and may be a win")))
}

/// Returns a line that has lost characters or may have the wrong ones, and says which.
fn garbled(log: &Log, unread: &[UnreadLine]) -> Option<(u32, String)> {
    let line_at = |offset| log.lines.partition_point(|start| *start as usize <= offset) as u32;
    // A rotation that truncates a file leaves zeros at its start. Elsewhere, they replace lines.
    let zeros = log.files.iter().filter(|file| !file.lines.is_empty()).find_map(|file| {
        let start = log.lines[file.lines.start as usize - 1] as usize;
        let end = log.lines.get(file.lines.end as usize - 1).map(|end| *end as usize);
        let text = &log.text[start..end.unwrap_or(log.text.len())];
        let first = text.iter().position(|byte| *byte != 0)?;
        Some(start + first + memchr::memchr(0, &text[first..])?)
    });
    if let Some(offset) = zeros.or_else(|| memmem::find(&log.text, "\u{fffd}".as_bytes())) {
        return Some((line_at(offset), "is garbled".to_owned()));
    }

    // A code page is a guess. One stray byte makes the decoder take one for a file in UTF-8.
    log.files.iter().find_map(|file| {
        let code_page = file.code_page.as_ref()?;
        let mut lines = within(unread, file.lines.start, file.lines.end).iter();
        let line =
            lines.find(|line| !log.line_bytes(line.number).unwrap_or_default().is_ascii())?;
        Some((
            line.number,
            format!("may be garbled: it is not in UTF-8, and was read as {code_page}"),
        ))
    })
}

/// Returns a malformed line of a format that the log has. Beside a product's lines, one that only
/// resembles Raftbank's is a stray.
fn malformed(log: &Log, records: &Records) -> Option<u32> {
    let has = |format| log.formats.contains(&format);
    let can_be_malformed =
        [Format::Own, Format::Pattern, Format::Trace, Format::EtcdTrace].into_iter().any(has);
    let fault = log.faults.first().filter(|_| can_be_malformed).map(|fault| fault.line);
    let unknown_word = records.unread.first_unknown_word.filter(|_| has(Format::Own));
    fault.or(unknown_word).or(records.first_broken_record)
}

/// Names a file of which nothing was recognised. A user's pattern need not match in every file.
fn unrecognised_file(log: &Log, records: &Records) -> Option<String> {
    if log.formats.contains(&Format::Pattern) {
        return None;
    }
    // A file without text has no stream.
    let mut files = records.streams.chunk_by(|stream, next| stream.file == next.file);
    let name = |streams: &[Stream]| &log.files[streams[0].file].name;
    let file = files
        .find(|streams| !streams.iter().any(Stream::is_recognised) && may_be_log(name(streams)))?;
    Some(format!("no line of {} was recognised, and it may be a log", name(file)))
}

/// Returns a line that may be a win of this run, and that no exact format has read as one.
fn possible_win(log: &Log, run: &Run, unread: &[UnreadLine]) -> Option<u32> {
    let lines = || log.events[run.events.clone()].iter().zip(&log.contexts[run.events.clone()]);
    let exact = || lines().filter(|(_, context)| context.is_exact());
    let wins: BTreeSet<_> = exact().filter_map(|(event, context)| win(event, context)).collect();

    // A win in free text shows that not all are printed in the exact words. A product's are.
    let is_product =
        exact().any(|(_, context)| !matches!(context.format, Format::Own | Format::Pattern));
    let is_further_win = |event: &&Event| match event.kind {
        EventKind::Lead { term: 0 } => wins.iter().all(|(_, leader)| *leader != event.server),
        EventKind::Lead { term } => !wins.contains(&(term, event.server)),
        _ => false,
    };
    if !is_product && let Some(event) = lines().map(|(event, _)| event).find(is_further_win) {
        return Some(event.line);
    }

    // Without both candidacies and wins, Raftbank's lines do not show where a win may be missing.
    let campaigns = campaigns(exact());
    if (wins.is_empty() || campaigns.is_empty())
        && exact().any(|(_, context)| context.format == Format::Own)
    {
        return unread.first().map(|line| line.number);
    }

    // Otherwise it is missing from a campaign in a term that another server led. A pattern says how
    // every win is printed, so it leaves no room.
    let is_rival = |Campaign { server, term, format, .. }: &&Campaign| {
        let mut leaders = wins.range((*term, Server(0))..=(*term, Server(u8::MAX)));
        *format != Format::Pattern && !wins.contains(&(*term, *server)) && leaders.next().is_some()
    };
    let without_term = exact().find(|(event, _)| event.kind == EventKind::Lead { term: 0 });
    let mut rivals = campaigns.iter().filter(is_rival);
    rivals.find_map(|rival| {
        without_term.map(|(win, _)| win.line).or_else(|| rival.possible_win(log, run, unread))
    })
}

/// Returns the campaigns that these lines show.
fn campaigns<'a>(lines: impl Iterator<Item = (&'a Event, &'a Context)>) -> Vec<Campaign> {
    let mut campaigns: Vec<Campaign> = Vec::new();
    // Each server's latest campaign, as a position in `campaigns`.
    let mut latest: [Option<usize>; MAX_SERVERS] = [None; MAX_SERVERS];
    for (event, context) in lines {
        let begun = candidacy(event);
        let server = begun.map_or(event.server, |(candidate, _)| candidate);
        let previous = latest[server.index()].map(|position| &mut campaigns[position]);
        match (begun, event.kind) {
            (Some((_, term)), _)
                if previous.as_ref().is_none_or(|previous| previous.term < term) =>
            {
                previous.into_iter().for_each(|previous| previous.end_at(event.line));
                latest[server.index()] = Some(campaigns.len());
                let (start, format) = (event.line, context.format);
                campaigns.push(Campaign { server, term, format, start, end: None });
            }
            (_, EventKind::Follow { .. } | EventKind::Start { .. } | EventKind::Crash) => {
                previous.into_iter().for_each(|previous| previous.end_at(event.line));
            }
            _ => {}
        }
    }
    campaigns
}

/// A server's candidacy in one term.
struct Campaign {
    server: Server,
    term: u32,
    format: Format,
    /// The first line that shows it, and the first that shows that it is over.
    start: u32,
    end: Option<u32>,
}

impl Campaign {
    fn end_at(&mut self, line: u32) {
        self.end.get_or_insert(line);
    }

    /// Returns a line that may be its win.
    fn possible_win(&self, log: &Log, run: &Run, unread: &[UnreadLine]) -> Option<u32> {
        let (file, _) = log.locate(self.start)?;
        let (start, end) = match self.end.filter(|end| file.lines.contains(end)) {
            Some(end) => (self.start.min(end), self.start.max(end)),
            None if file.is_newest_first => (file.lines.start, file.lines.end),
            None => (self.start, file.lines.end),
        };
        // A product prints much else in that time. Its damaged win still has its wording, or a part of
        // that and the server's ID, unless the file was cut within it.
        let is_cut = |number: u32| {
            let next = log.lines.get(number as usize).map_or(log.text.len(), |next| *next as usize);
            log.text[next - 1] != b'\n'
        };
        let id = log.id_in(run, self.server);
        let resembles_win = |text: Cow<str>| {
            let has_id = text.split(' ').any(|word| word.rsplit('"').next() == Some(id));
            let has_part =
                |wording: &str| wording.split([' ', '(']).any(|word| text.contains(word));
            WIN_WORDINGS.iter().any(|wording| text.contains(wording) || has_id && has_part(wording))
        };
        let may_be_win = |line: &&UnreadLine| {
            self.format == Format::Own
                || !line.has_known_logger
                || is_cut(line.number)
                || log.line(line.number).is_some_and(resembles_win)
        };
        let lines = within(unread, start, end);
        lines.iter().take(CAMPAIGN_LINES_MAX).find(may_be_win).map(|line| line.number)
    }
}

/// Returns the term and the leader that an event shows.
fn win(event: &Event, context: &Context) -> Option<(u32, Server)> {
    match (event.kind, context.detail) {
        (EventKind::Lead { term }, _) => Some((term, event.server)),
        (_, Some(Detail::LeaderIs { leader, term })) => Some((term, leader)),
        _ => None,
    }
}

/// Returns the candidate and the term that an event shows.
fn candidacy(event: &Event) -> Option<(Server, u32)> {
    let candidate = match event.kind {
        EventKind::Timeout { .. }
        | EventKind::Sent(Message { content: Content::Vote { .. }, .. })
        | EventKind::Received(Message { content: Content::Grant { .. }, .. }) => event.server,
        EventKind::Sent(Message { peer, content: Content::Grant { .. }, .. }) => peer,
        _ => return None,
    };
    Some((candidate, event.kind.term())).filter(|(_, term)| *term > 0)
}

/// Returns the unread lines from line `start` up to, but without, line `end`.
fn within(unread: &[UnreadLine], start: u32, end: u32) -> &[UnreadLine] {
    let position = |number| unread.partition_point(|line| line.number < number);
    &unread[position(start)..position(end)]
}
