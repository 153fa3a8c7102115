//! [`RunContext`], the input shared by all steps of a diagnosis, with helpers that format server
//! names, terms and durations for its sentences.

use super::Statement;
use super::history::{History, Leadership};
use super::timeline::LeaderPeriod;
use crate::read::time::SECOND_US;
use crate::{Detail, Format, Log, Run, Server, Servers, Span};

/// A list names at most this many items.
const ITEMS_LISTED: usize = 5;

/// Servers that all stop within this time count as one cluster shutdown.
const SHUTDOWN_US: u64 = 30 * SECOND_US;

/// The phrase for a server whose only name is that of its file.
const ANONYMOUS: &str = "this server";

pub(super) struct Case<'a> {
    pub log: &'a Log,
    pub run: &'a Run,
    pub history: &'a History,
    pub eras: &'a [LeaderPeriod<'a>],
    /// Whether elections may have been won in lines that were not understood.
    pub may_miss_victories: bool,
    /// The only server that printed lines, if none of them gives its name.
    anonymous: Option<Server>,
}

impl<'a> Case<'a> {
    /// `has_victories` tells whether any line of the log, in any run, was read as an election win.
    pub fn new(
        log: &'a Log,
        run: &'a Run,
        history: &'a History,
        eras: &'a [LeaderPeriod<'a>],
        has_victories: bool,
    ) -> Self {
        let mut case = Self { log, run, history, eras, may_miss_victories: false, anonymous: None };
        let answers = &history.answers;
        let is_all_refused = !answers.is_empty() && answers.iter().all(|it| it.refusal.is_some());
        let has_failed = case.has_passed().map_or(is_all_refused, |has_passed| !has_passed);
        case.may_miss_victories = case.is_free_text() && !has_victories && !has_failed;
        let only = run.speakers.iter().next().filter(|_| run.speakers.len() == 1);
        case.anonymous = only.filter(|server| case.is_named_after_file(*server));
        case
    }

    fn is_named_after_file(&self, server: Server) -> bool {
        let (name, format) = (self.log.name_in(self.run, server), self.history.format);
        let is_id = format != Format::HashiCorp && name.chars().all(|it| it.is_ascii_hexdigit());
        let file = self.log.locate(self.log.events[self.run.events.start].line);
        let file = file.and_then(|it| it.0.name.rsplit(['/', '\\']).next()).unwrap_or_default();
        let letters = |text: &str| text.replace(|it: char| !it.is_alphanumeric(), "");
        let is_label = name == "server" || letters(file).starts_with(&letters(name));
        format.is_production() && is_label && !is_id && !name.contains(':')
    }

    /// Whether the format is free text, in which any kind of line may have gone unrecognised.
    pub fn is_free_text(&self) -> bool {
        matches!(self.history.format, Format::Prose | Format::Pattern)
    }

    /// Returns the test harness's verdict, if there is one.
    pub fn has_passed(&self) -> Option<bool> {
        self.log.tests()[self.run.test?].passed
    }

    pub fn last_era(&self) -> &'a LeaderPeriod<'a> {
        self.eras.last().expect("there is the era before the first leader")
    }

    pub fn leaderships(&self) -> impl DoubleEndedIterator<Item = &'a Leadership> + Clone {
        self.eras.iter().filter_map(|era| era.leadership)
    }

    /// Returns the leadership that is still in place at the end of the run.
    pub fn incumbent(&self) -> Option<&'a Leadership> {
        self.last_era().leadership.filter(|_| self.last_era().vacant_from.is_none())
    }

    /// Returns the servers that are stopped at the end of the run.
    pub fn stopped(&self) -> Servers {
        self.run.speakers.iter().filter(|it| self.history.member(*it).stopped.is_some()).collect()
    }

    /// Whether the run ends with an orderly shutdown of all servers, as opposed to an outage.
    pub fn has_shut_down(&self) -> bool {
        let stops = self.run.speakers.iter().map(|it| self.history.member(it).stopped);
        let Some(stops) = stops.collect::<Option<Vec<_>>>() else { return false };
        let (Some(first), Some(last)) = (stops.iter().min(), stops.iter().max()) else {
            return false;
        };
        let is_error = |stop: &usize| self.is_error(*stop);
        let rounds = self.last_era().failed.len();
        !stops.iter().any(is_error)
            && (rounds <= 1
                || self.elapsed_us(*first, *last) < SHUTDOWN_US
                    && self.last_era().challenge.is_none_or(|it| it.begin > *first))
    }

    /// Whether the remaining servers are known not to form a majority without `servers`.
    pub fn is_blocking(&self, servers: Servers) -> bool {
        self.history.size.is_some_and(|size| servers.len() >= size.blocking)
    }

    /// Whether the log covers `server` at the time of `event`. A server's separate file may simply
    /// end earlier.
    pub fn is_recorded(&self, server: Server, event: usize) -> bool {
        let member = self.history.member(server);
        member.last_event.is_some_and(|last| {
            last > event || member.stopped.is_some() || self.is_in_one_file(last, event)
        })
    }

    pub fn is_in_one_file(&self, event: usize, other: usize) -> bool {
        let file =
            |event: usize| self.log.locate(self.log.events[event].line).map(|it| &it.0.lines);
        file(event) == file(other)
    }

    /// Whether the lines were written for this reader, so that their meaning is exact.
    pub fn prints_own_lines(&self) -> bool {
        matches!(self.history.format, Format::Own | Format::Trace)
    }

    pub fn last_event(&self) -> usize {
        self.run.events.end - 1
    }

    pub fn elapsed_us(&self, from: usize, until: usize) -> u64 {
        self.log.events[until].at_us.saturating_sub(self.log.events[from].at_us)
    }

    /// Returns the time between two events, if the log has timestamps and they differ.
    pub fn span(&self, from: usize, until: usize) -> Option<Span> {
        Some(Span(self.elapsed_us(from, until))).filter(|it| self.history.shows.times && it.0 > 0)
    }

    /// Formats a duration as ` in 3 s`, or as an empty string if it is unknown.
    pub fn lasting(&self, preposition: &str, from: usize, until: usize) -> String {
        self.span(from, until).map(|span| format!(" {preposition} {span}")).unwrap_or_default()
    }

    pub fn name(&self, server: Server) -> &'a str {
        if self.anonymous == Some(server) { ANONYMOUS } else { self.log.name_in(self.run, server) }
    }

    pub fn speaker(&self, event: usize) -> &'a str {
        self.name(self.log.events[event].server)
    }

    pub fn names(&self, servers: Servers) -> String {
        list(servers.iter().map(|server| self.name(server).to_owned()).collect())
    }

    /// Returns "term", or "epoch" for Kafka.
    pub fn term_word(&self) -> &'static str {
        if self.history.format == Format::Kraft { "epoch" } else { "term" }
    }

    /// Formats a term as ` term 4`, to follow a verb, or as an empty string if it is unknown.
    pub fn term(&self, term: u32) -> String {
        if term == 0 { String::new() } else { format!(" {} {term}", self.term_word()) }
    }

    /// Formats terms as `term 4`, `terms 3 and 5` or `terms 7 to 14`. Returns `None` if none is
    /// known.
    pub fn terms(&self, terms: impl IntoIterator<Item = u32>) -> Option<String> {
        let mut terms: Vec<_> = terms.into_iter().filter(|term| *term > 0).collect();
        terms.sort_unstable();
        terms.dedup();
        let (word, first, last) = (self.term_word(), terms.first()?, terms.last()?);
        let ranges = terms.chunk_by(|term, next| term + 1 == *next).flat_map(|it| match it {
            [first, _, .., last] => vec![format!("{first} to {last}")],
            few => few.iter().map(u32::to_string).collect(),
        });
        let ranges: Vec<_> = ranges.take(ITEMS_LISTED + 1).collect();
        Some(match terms.len() {
            1 => format!("{word} {first}"),
            count if ranges.len() > ITEMS_LISTED => {
                format!("{count} {word}s from {first} to {last}")
            }
            _ => format!("{word}s {}", list(ranges)),
        })
    }

    /// Formats terms as ` in terms 3 and 5`, or as an empty string if none is known.
    pub fn in_terms(&self, terms: impl IntoIterator<Item = u32>) -> String {
        self.terms(terms).map(|terms| format!(" in {terms}")).unwrap_or_default()
    }

    /// Returns the verb that describes a stop event, such as "shut down".
    pub fn stop_verb(&self, event: usize) -> &'static str {
        match self.log.contexts()[event].detail {
            Some(Detail::Shutdown) => "shut down",
            _ if self.is_error(event) => "stopped with a fatal error",
            _ => "stopped",
        }
    }

    fn is_error(&self, stop: usize) -> bool {
        matches!(self.log.contexts()[stop].detail, Some(Detail::Panic | Detail::DataLoss))
    }
}

pub(super) fn statement(text: String, events: impl IntoIterator<Item = usize>) -> Statement {
    let mut distinct = Vec::new();
    for event in events.into_iter().take(ITEMS_LISTED) {
        if !distinct.contains(&event) {
            distinct.push(event);
        }
    }
    Statement { text: sentence(text), events: distinct }
}

/// Capitalises [`ANONYMOUS`] where it begins a sentence. Real names keep their case.
pub(super) fn sentence(text: String) -> String {
    if !text.contains(ANONYMOUS) {
        return text;
    }
    let sentences = text.split_inclusive(". ");
    sentences
        .map(|it| if it.starts_with(ANONYMOUS) { capitalized(it) } else { it.into() })
        .collect()
}

pub(super) fn list(mut items: Vec<String>) -> String {
    if items.len() > ITEMS_LISTED {
        let others = items.split_off(ITEMS_LISTED - 1).len();
        items.push(format!("{others} others"));
    }
    match items.split_last() {
        Some((last, others @ [_, ..])) => format!("{} and {last}", others.join(", ")),
        _ => items.concat(),
    }
}

pub(super) fn times(count: usize) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{count} times"),
    }
}

/// Formats a count as ` 3 times`, or as an empty string for 1.
pub(super) fn repeatedly(count: usize) -> String {
    if count > 1 { format!(" {}", times(count)) } else { String::new() }
}

pub(super) fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}
