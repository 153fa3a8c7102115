//! [`RunContext`], the input shared by all steps of a diagnosis, with helpers that format server
//! names, terms and durations for its sentences.

use super::Statement;
use super::availability::{self, TimeRange, Timelines};
use super::history::{History, Leadership};
use super::periods::LeaderPeriod;
use crate::read::time::SECOND_US;
use crate::{Detail, Format, Log, Run, Server, Servers, SourceFile, Span};
use raftbank_text::{capitalize, list};

/// A list names at most this many items.
const ITEMS_LISTED: usize = 5;

/// Servers that all stop within this time count as one cluster shutdown.
const SHUTDOWN_US: u64 = 30 * SECOND_US;

/// The phrase for a server whose only name is that of its file.
const ANONYMOUS: &str = "this server";

/// One run with its history and leader periods.
pub(super) struct RunContext<'a> {
    pub log: &'a Log,
    pub run: &'a Run,
    pub history: &'a History,
    pub leader_periods: &'a [LeaderPeriod<'a>],
    pub timelines: Timelines,
    /// The event that ends a new cluster's first election.
    pub setup_end: Option<usize>,
    /// Whether elections may have been won in lines that were not understood.
    pub may_miss_victories: bool,
    /// The only server that printed lines, if none of them gives its name.
    anonymous: Option<Server>,
}

impl<'a> RunContext<'a> {
    /// `has_victories` tells whether any line of the log, in any run, was read as an election win.
    pub(super) fn new(
        log: &'a Log,
        run: &'a Run,
        history: &'a History,
        leader_periods: &'a [LeaderPeriod<'a>],
        has_victories: bool,
    ) -> Self {
        let mut cx = Self {
            log,
            run,
            history,
            leader_periods,
            timelines: Timelines::default(),
            setup_end: None,
            may_miss_victories: false,
            anonymous: None,
        };

        // Free text without any win may just word its wins in an unknown way, unless the run is
        // known to have failed.
        let answers = &history.answers;
        let is_all_refused =
            !answers.is_empty() && answers.iter().all(|answer| answer.refusal.is_some());
        let has_failed = cx.has_passed().map_or(is_all_refused, |has_passed| !has_passed);
        cx.may_miss_victories = cx.is_free_text() && !has_victories && !has_failed;
        if run.speakers.len() == 1 {
            cx.anonymous = run.speakers.iter().find(|server| cx.is_named_after_file(*server));
        }
        if history.format.is_production() {
            cx.setup_end = cx.find_setup_end();
        }
        availability::build(&mut cx);
        cx
    }

    /// Whether the reader made up the server's name from its file, because no line gave an ID or an
    /// address.
    fn is_named_after_file(&self, server: Server) -> bool {
        let (name, format) = (self.log.name_in(self.run, server), self.history.format);
        let is_hex = name.chars().all(|character| character.is_ascii_hexdigit());
        let is_id = is_hex && format != Format::HashiCorp;
        let path = self.file(self.run.events.start).map_or("", |file| file.name.as_str());
        let file = path.rsplit(['/', '\\']).next().unwrap_or_default();
        let letters = |text: &str| text.replace(|character: char| !character.is_alphanumeric(), "");
        let is_label = name == "server" || letters(file).starts_with(&letters(name));
        format.is_production() && is_label && !is_id && !name.contains(':')
    }

    /// Whether the format is that of a product, such as etcd, which logs only changes of state.
    pub(super) fn is_production(&self) -> bool {
        self.history.format.is_production()
    }

    /// Whether the format is free text, in which any kind of line may have gone unrecognised.
    pub(super) fn is_free_text(&self) -> bool {
        matches!(self.history.format, Format::Prose | Format::Pattern)
    }

    /// Returns the test harness's verdict, if there is one.
    pub(super) fn has_passed(&self) -> Option<bool> {
        self.log.tests()[self.run.test?].passed
    }

    pub(super) fn last_period(&self) -> &'a LeaderPeriod<'a> {
        self.leader_periods.last().expect("the period before the first leader always exists")
    }

    pub(super) fn leaderships(&self) -> impl DoubleEndedIterator<Item = &'a Leadership> + Clone {
        self.leader_periods.iter().filter_map(|period| period.leadership)
    }

    /// Returns the leadership that is still in place at the end of the run.
    pub(super) fn current_leader(&self) -> Option<&'a Leadership> {
        let period = self.last_period();
        let leadership = period.leadership?;
        if !self.has_measured_outages() {
            return period.leaderless_from.is_none().then_some(leadership);
        }

        // Some followers may have left to campaign. If every voter's log is there, none of them
        // won, so a leader that won and never stepped down still leads. But if they cannot reach it
        // and it prints nothing, its log may only have been cut.
        let misses_leader =
            |server| self.history.member(server).unreachable.contains(leadership.leader);
        let is_unopposed = period.leaderless_from.is_none_or(|from| {
            let has_vanished =
                leadership.last_active < from && period.challengers.iter().any(misses_leader);
            leadership.end.is_none()
                && leadership.has_victory
                && !has_vanished
                && self.has_all_voters(self.last_event())
        });
        (is_unopposed && self.timelines.ongoing_outage().is_none()).then_some(leadership)
    }

    /// Whether this is a production log with timestamps, whose diagnosis starts from its outages.
    pub(super) fn has_measured_outages(&self) -> bool {
        self.is_production() && self.history.shows.times
    }

    /// Returns the period of the latest leadership that had begun by `event`.
    pub(super) fn period_at(&self, event: usize) -> &'a LeaderPeriod<'a> {
        let has_begun = |period: &LeaderPeriod| period.begin().is_none_or(|begin| begin <= event);
        &self.leader_periods[self.leader_periods[1..].partition_point(has_begun)]
    }

    /// Returns the latest leadership that had begun before `event`.
    pub(super) fn leadership_before(&self, event: usize) -> Option<&'a Leadership> {
        self.period_at(event.saturating_sub(1)).leadership
    }

    pub(super) fn detail(&self, event: usize) -> Option<Detail> {
        self.log.contexts()[event].detail
    }

    pub(super) fn at_us(&self, event: usize) -> u64 {
        self.log.events[event].at_us
    }

    pub(super) fn range(&self, from: usize, until: usize) -> TimeRange {
        TimeRange { from_us: self.at_us(from), until_us: self.at_us(until), events: [from, until] }
    }

    pub(super) fn whole_run(&self) -> TimeRange {
        self.range(self.run.events.start, self.last_event())
    }

    /// Returns the servers that are stopped at the end of the run.
    pub(super) fn stopped(&self) -> Servers {
        let is_stopped = |server: &Server| self.history.member(*server).stopped.is_some();
        self.run.speakers.iter().filter(is_stopped).collect()
    }

    /// Whether the run ends with an orderly shutdown of all servers, as opposed to an outage.
    pub(super) fn has_shut_down(&self) -> bool {
        let stops = self.run.speakers.iter().map(|server| self.history.member(server).stopped);
        let Some(stops) = stops.collect::<Option<Vec<_>>>() else { return false };
        let Some((first, last)) = stops.iter().min().zip(stops.iter().max()) else { return false };

        // Several failed elections mean an outage, unless they only began as the servers stopped
        // one after the other.
        let period = self.last_period();
        let is_staggered = self.elapsed_us(*first, *last) < SHUTDOWN_US
            && period.challenge.is_none_or(|campaign| campaign.begin > *first);
        !stops.iter().any(|stop| self.is_error(*stop)) && (period.failed.len() <= 1 || is_staggered)
    }

    /// Whether the remaining servers are known not to form a majority without `servers`.
    pub(super) fn is_blocking(&self, servers: Servers) -> bool {
        self.history.size.is_some_and(|size| servers.len() >= size.blocking)
    }

    /// Whether the log covers `server` at the time of `event`. A server's separate file may simply
    /// end earlier.
    pub(super) fn is_recorded(&self, server: Server, event: usize) -> bool {
        let member = self.history.member(server);
        member.last_event.is_some_and(|last| {
            last > event || member.stopped.is_some() || self.is_in_one_file(last, event)
        })
    }

    pub(super) fn is_in_one_file(&self, event: usize, other: usize) -> bool {
        self.file(event).map(|file| &file.lines) == self.file(other).map(|file| &file.lines)
    }

    fn file(&self, event: usize) -> Option<&'a SourceFile> {
        self.log.locate(self.log.events[event].line).map(|(file, _)| file)
    }

    /// Whether the lines were written for this reader, so that their meaning is exact.
    pub(super) fn has_exact_format(&self) -> bool {
        matches!(self.history.format, Format::Own | Format::Trace)
    }

    pub(super) fn last_event(&self) -> usize {
        self.run.events.end - 1
    }

    pub(super) fn elapsed_us(&self, from: usize, until: usize) -> u64 {
        self.at_us(until).saturating_sub(self.at_us(from))
    }

    /// Returns the time between two events, if the log has timestamps and they differ.
    pub(super) fn span(&self, from: usize, until: usize) -> Option<Span> {
        let elapsed_us = self.elapsed_us(from, until);
        (self.history.shows.times && elapsed_us > 0).then_some(Span(elapsed_us))
    }

    /// Formats a duration as ` in 3 s`, or as an empty string if it is unknown.
    pub(super) fn lasting(&self, preposition: &str, from: usize, until: usize) -> String {
        self.span(from, until).map_or_default(|span| format!(" {preposition} {span}"))
    }

    pub(super) fn name(&self, server: Server) -> &'a str {
        if self.anonymous == Some(server) { ANONYMOUS } else { self.log.name_in(self.run, server) }
    }

    pub(super) fn speaker(&self, event: usize) -> &'a str {
        self.name(self.log.events[event].server)
    }

    pub(super) fn names(&self, servers: Servers) -> String {
        short_list(servers.iter().map(|server| self.name(server).to_owned()).collect())
    }

    /// Returns "term", or "epoch" for Kafka.
    pub(super) fn term_word(&self) -> &'static str {
        if self.history.format == Format::Kraft { "epoch" } else { "term" }
    }

    /// Formats a term as ` term 4`, to follow a verb, or as an empty string if it is unknown.
    pub(super) fn term(&self, term: u32) -> String {
        if term == 0 { String::new() } else { format!(" {} {term}", self.term_word()) }
    }

    /// Formats terms as `term 4`, `terms 3 and 5` or `terms 7 to 14`. Returns `None` if none is
    /// known.
    pub(super) fn terms(&self, terms: impl IntoIterator<Item = u32>) -> Option<String> {
        let terms = known_terms(terms);
        let word = self.term_word();
        let first = terms.first()?;
        let last = terms.last()?;
        let ranges = term_ranges(&terms);
        Some(match terms.len() {
            1 => format!("{word} {first}"),
            count if ranges.len() > ITEMS_LISTED => {
                format!("{count} {word}s from {first} to {last}")
            }
            _ => format!("{word}s {}", short_list(ranges)),
        })
    }

    /// Formats terms as ` in terms 3 and 5`, or as an empty string if none is known.
    pub(super) fn in_terms(&self, terms: impl IntoIterator<Item = u32>) -> String {
        self.terms(terms).map_or_default(|terms| format!(" in {terms}"))
    }

    /// Returns the verb that describes a stop event, such as "shut down".
    pub(super) fn stop_verb(&self, event: usize) -> &'static str {
        match self.detail(event) {
            Some(Detail::Shutdown) => "shut down",
            _ if self.is_error(event) => "stopped with a fatal error",
            _ => "stopped",
        }
    }

    fn is_error(&self, stop: usize) -> bool {
        matches!(self.detail(stop), Some(Detail::Panic | Detail::DataLoss))
    }
}

/// Whether [`RunContext::terms`] lists these terms, as in `terms 3 and 5`.
pub(super) fn lists_terms(terms: impl IntoIterator<Item = u32>) -> bool {
    (2..=ITEMS_LISTED).contains(&term_ranges(&known_terms(terms)).len())
}

/// Returns the distinct terms other than 0, in order.
fn known_terms(terms: impl IntoIterator<Item = u32>) -> Vec<u32> {
    let mut terms: Vec<_> = terms.into_iter().filter(|term| *term > 0).collect();
    terms.sort_unstable();
    terms.dedup();
    terms
}

/// Formats ordered terms as `3` or `5 to 9`, up to one more than a list may have.
fn term_ranges(terms: &[u32]) -> Vec<String> {
    let stretches = terms.chunk_by(|term, next| term + 1 == *next);
    let ranges = stretches.flat_map(|stretch| match stretch {
        [first, _, .., last] => vec![format!("{first} to {last}")],
        few => few.iter().map(u32::to_string).collect(),
    });
    ranges.take(ITEMS_LISTED + 1).collect()
}

/// A sentence of a headline. Its subject is kept apart, so that "It" can take its place.
#[derive(Clone)]
pub(super) struct Sentence {
    /// The servers whose names come before `rest`. If there are none, `rest` is the whole sentence.
    subject: Servers,
    pub rest: String,
}

impl Sentence {
    pub(super) fn about(subject: impl Into<Servers>, rest: impl Into<String>) -> Self {
        Self { subject: subject.into(), rest: rest.into() }
    }

    pub(super) fn text(&self, cx: &RunContext) -> String {
        if self.subject.is_empty() {
            return self.rest.clone();
        }
        format!("{} {}", cx.names(self.subject), self.rest)
    }

    /// Joins two sentences. If both are about the same server, the second says "It".
    pub(super) fn followed_by(&self, cx: &RunContext, next: &Self) -> String {
        let is_same = self.subject.len() == 1 && self.subject == next.subject;
        let next = if is_same { format!("It {}", next.rest) } else { next.text(cx) };
        format!("{} {next}", self.text(cx))
    }
}

impl From<String> for Sentence {
    fn from(text: String) -> Self {
        Self::about(Servers::default(), text)
    }
}

/// Builds a statement that cites the first few of `events`, without duplicates.
pub(super) fn statement(text: String, events: impl IntoIterator<Item = usize>) -> Statement {
    let mut distinct = Vec::new();
    for event in events.into_iter().take(ITEMS_LISTED) {
        if !distinct.contains(&event) {
            distinct.push(event);
        }
    }
    Statement { text: capitalize_anonymous(text), events: distinct }
}

/// Capitalises [`ANONYMOUS`] where it begins a sentence. Real names keep their case.
pub(super) fn capitalize_anonymous(text: String) -> String {
    if !text.contains(ANONYMOUS) {
        return text;
    }
    let capitalized = |sentence: &str| {
        if sentence.starts_with(ANONYMOUS) { capitalize(sentence) } else { sentence.to_owned() }
    };
    text.split_inclusive(". ").map(capitalized).collect()
}

/// Joins items with commas and "and", ending a long list with "3 others".
pub(super) fn short_list(mut items: Vec<String>) -> String {
    if items.len() > ITEMS_LISTED {
        let others = items.split_off(ITEMS_LISTED - 1).len();
        items.push(format!("{others} others"));
    }
    list(items)
}

pub(super) fn times(count: usize) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{count} times"),
    }
}

/// Formats a number of elections as `an election` or `3 elections`.
pub(super) fn election_count(number: usize) -> String {
    if number == 1 { "an election".to_owned() } else { format!("{number} elections") }
}

/// Formats a count as ` 3 times`, or as an empty string for 1.
pub(super) fn repeatedly(count: usize) -> String {
    if count > 1 { format!(" {}", times(count)) } else { String::new() }
}
