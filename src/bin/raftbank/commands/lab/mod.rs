//! `raftbank lab`: the Log lab's answers in a terminal.
//!
//! The lab answers exam questions about a few Raft logs, such as who can win the next election.
//! This module turns the arguments into an [`Exercise`], and [`text`] or [`json`] prints the
//! answers.

mod json;
mod question;
mod text;

use crate::support::playable::{PlayableError, refuse_homework};
use crate::support::source::{self, SourceError};
use crate::support::terminal::{self, errln};
use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use raftbank::base::{ServerId, Term};
use raftbank::input::{Fragment, Link};
use raftbank_lab::{
    AppendEntries, AppendError, Backup, Commit, CommitError, Delivery, Givens, Layout, Logs,
    MAX_LOGS, Notation, Question, ReadError, Reading, Repair, Table, parse_term, words,
};
use std::ffi::OsStr;
use std::path::{Path, is_separator};
use std::process::ExitCode;

const BAD_INPUT: u8 = 2;

#[derive(Args)]
pub(super) struct Arguments {
    /// Each server's log, such as "1 1 2" or "S1: 1.1 1.2 2.3 (leader)"; "" is an empty log. Or the
    /// link of an exercise, or a file with a table of logs; '-' reads standard input.
    #[arg(required = true, value_name = "LOG")]
    logs: Vec<String>,
    /// The cluster's size, if only some of its logs are given.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=MAX_LOGS as i64))]
    servers: Option<u8>,
    /// Servers that take no part in the next election, separated by commas.
    #[arg(long, value_name = "SERVERS", value_delimiter = ',')]
    down: Vec<String>,
    /// Also shows how far this server may advance commitIndex, and how it repairs the other logs.
    #[arg(long, value_name = "SERVER")]
    leader: Option<String>,
    /// The leader's current term, for commitIndex.
    #[arg(long, value_parser = parse_term)]
    term: Option<Term>,
    /// Shows the repair of this follower alone, or gives it the message of --append.
    #[arg(long, value_name = "SERVER")]
    follower: Option<String>,
    /// Repairs by skipping a whole term after each rejection.
    #[arg(long)]
    fast_backup: bool,
    /// Shows what a follower does with one AppendEntries, such as
    /// "term=3 prevLogIndex=1 prevLogTerm=1 entries=[3] leaderCommit=2".
    #[arg(long, value_name = "MESSAGE")]
    append: Option<AppendEntries>,
    /// Chooses a reading of ambiguous logs.
    #[arg(long, value_name = "NOTATION", value_parser = notation())]
    read_as: Vec<Notation>,
    /// Prints the answers as one line of JSON.
    #[arg(long)]
    json: bool,
}

fn notation() -> impl TypedValueParser<Value = Notation> {
    let find = |key: String| Notation::ALL.iter().copied().find(|notation| notation.key() == key);
    let value = |notation: &Notation| PossibleValue::new(notation.key()).help(meaning(*notation));
    PossibleValuesParser::new(Notation::ALL.iter().map(value))
        .try_map(move |key| find(key).ok_or("no such notation"))
}

fn meaning(notation: Notation) -> &'static str {
    match notation {
        Notation::Terms => "Each number is a term",
        Notation::Digits => "Each digit is a term, so 133 is three entries",
        Notation::Heading => "The first row holds the indexes",
        Notation::Named => "Only the rows with a name are logs",
        Notation::IndexTerm => "Each entry is an index, then a term",
        Notation::TermIndex => "Each entry is a term, then an index",
        Notation::TermCommand => "Each entry is a term, then a command",
        Notation::TermCount => "3.2 is the second entry of term 3",
        Notation::Footer => "The last row is not a log, but a total or the like",
    }
}

#[derive(Debug, thiserror::Error)]
enum LabError {
    #[error("this can be read in two ways:{}{}", choice(&.0[0]), choice(&.0[1]))]
    Ambiguous(Box<[Reading; 2]>),
    #[error(transparent)]
    Read(ReadError),
    #[error("{name}: {error}")]
    Source { name: String, error: SourceError },
    #[error(transparent)]
    Link(PlayableError),
    #[error("there are {logs} logs, more than the cluster’s {size} servers")]
    ClusterTooSmall { logs: usize, size: usize },
    #[error("there is no log for {name}; the servers are {servers}")]
    NoSuchServer { name: String, servers: String },
    #[error("{0} needs --leader, or a log that is marked (leader)")]
    NoLeader(&'static str),
    /// The named leader or follower does not fit the logs, for the reason given.
    #[error("{0}")]
    Unanswerable(String),
    #[error("AppendEntries: {0}")]
    Append(#[from] AppendError),
}

fn choice(reading: &Reading) -> String {
    format!("\n  {} (--read-as {})", reading.description, reading.notation.key())
}

impl From<ReadError> for LabError {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::Ambiguous(readings) => Self::Ambiguous(readings),
            other => Self::Read(other),
        }
    }
}

/// The logs with their given facts, and the answers that only some flags ask for.
struct Exercise {
    logs: Logs,
    givens: Givens,
    /// The notation and its description, unless the logs came from a link.
    reading: Option<(Notation, String)>,
    /// The question that the link asks.
    link_question: Option<Question>,
    commit: Option<(ServerId, Result<Commit, CommitError>)>,
    repairs: Vec<Repair>,
    message: Option<AppendEntries>,
    deliveries: Vec<Delivery>,
}

/// The exit code is 0 whatever the answers are, and 2 for bad input.
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    let answers = match Exercise::solve(arguments) {
        Ok(exercise) if arguments.json => json::answers(&exercise).to_string(),
        Ok(exercise) => text::answers(&exercise, &question::in_order(arguments, &exercise)),
        Err(error) => {
            errln!("{error}");
            return ExitCode::from(BAD_INPUT);
        }
    };
    terminal::try_print(&(answers + "\n"));
    ExitCode::SUCCESS
}

/// Whether an argument names a file. A log such as `1` stays a log, even if a file has that name.
fn names_file(argument: &str) -> bool {
    let path = Path::new(argument);
    let is_log = !argument.contains(char::is_alphabetic);
    source::is_stdin(path) || (path.exists() && !is_log)
}

/// Whether an argument has an extension such as `.txt`, or is one word with a folder.
fn looks_like_path(argument: &str) -> bool {
    let extension = Path::new(argument).extension().and_then(OsStr::to_str).unwrap_or_default();
    let has_extension = extension.len() > 1 && extension.chars().all(char::is_alphabetic);
    let is_word = argument.contains(char::is_alphabetic) && !argument.contains([' ', '\n', ':']);
    has_extension || (is_word && argument.contains(is_separator))
}

impl Exercise {
    /// Reads the exercise, and answers the questions about a given leader, follower or message.
    fn solve(arguments: &Arguments) -> Result<Self, LabError> {
        let mut exercise = Self::read(arguments)?;
        exercise.apply_flags(arguments)?;
        let logs = &exercise.logs;
        let givens = &exercise.givens;

        // A follower that only the link or the logs name counts only if they also give a message.
        // Without a follower, the questions are about all servers but the leader.
        let followers: Vec<_> = match givens.follower {
            Some(follower) if arguments.follower.is_some() || givens.message.is_some() => {
                vec![follower]
            }
            _ => logs.servers().filter(|server| Some(*server) != givens.leader).collect(),
        };
        let term_of = |server: &ServerId| givens.current_terms.get(server).copied();
        exercise.commit =
            givens.leader.map(|leader| (leader, Commit::of(logs, leader, term_of(&leader))));
        if let Some(message) = &exercise.message {
            let deliver = |follower: &ServerId| message.deliver(logs, *follower, term_of(follower));
            exercise.deliveries = followers.iter().map(deliver).collect::<Result<_, _>>()?;
        }
        // Log repair is shown if a flag asks for it. `--leader` alone does so too, but not with a
        // message, and not with `--term`: a repair needs a leader that has just won, and that one
        // may be old.
        let is_implied = exercise.message.is_none() && arguments.term.is_none();
        let repair_flag = [
            ("--fast-backup", arguments.fast_backup),
            ("--follower", arguments.follower.is_some() && exercise.message.is_none()),
            ("--leader", arguments.leader.is_some() && is_implied),
        ];
        if let Some((flag, _)) = repair_flag.into_iter().find(|(_, is_given)| *is_given) {
            let leader = givens.leader.ok_or(LabError::NoLeader(flag))?;
            let repair =
                |follower: &ServerId| Repair::with_backup(logs, leader, *follower, givens.backup);
            let repairs = followers.iter().map(repair).collect::<Result<_, _>>();
            exercise.repairs =
                repairs.map_err(|why| LabError::Unanswerable(words::no_repair(logs, &why)))?;
        }
        Ok(exercise)
    }

    /// Reads the logs. A single argument is a file, a link or a table, and several are one log each.
    fn read(arguments: &Arguments) -> Result<Self, LabError> {
        let text = match arguments.logs.as_slice() {
            [one] if names_file(one) => {
                let unreadable = |error| LabError::Source { name: source::name(one), error };
                Some(source::read_file(one).map_err(unreadable)?)
            }
            [one] if !one.trim().is_empty() => Some(one.clone()),
            _ => None,
        };
        refuse_homework(text.as_deref().unwrap_or_default()).map_err(LabError::Link)?;
        let rows: Vec<_> = arguments.logs.iter().map(String::as_str).collect();
        if let Some(Link::Lab(fragment)) = text.as_deref().and_then(Link::find) {
            return Self::of_link(Fragment::new(&fragment));
        }
        let table = match text.as_deref() {
            Some(text) => Table::read(text, &arguments.read_as).map_err(|error| {
                if rows == [text] && looks_like_path(text) {
                    LabError::Source { name: source::name(text), error: SourceError::NotFound }
                } else {
                    error.into()
                }
            })?,
            None => Table::read_rows(&rows, &arguments.read_as)?,
        };
        let reading = Some((table.notation, words::reading(&table)));
        Ok(Self { reading, ..Self::new(table.logs()?, table.givens) })
    }

    fn of_link(link: Fragment) -> Result<Self, LabError> {
        let layout = Layout::from_link(|key| link.get(key));
        let logs = Logs::from_code(link.get("lab").unwrap_or_default());
        let logs = logs.map_err(|error| ReadError::in_layout(error, &layout))?.with_layout(layout);
        let givens = Givens::from_link(|key| link.get(key));
        let fields = givens.message.as_ref().map(|fields| fields.each_ref().map(String::as_str));
        let message = fields.map(AppendEntries::from_fields).transpose()?;
        let link_question = link.get("ask").and_then(Question::from_key);
        Ok(Self { link_question, message, ..Self::new(logs, givens) })
    }

    fn new(logs: Logs, givens: Givens) -> Self {
        let repairs = Vec::new();
        let deliveries = Vec::new();
        Self {
            logs,
            givens,
            reading: None,
            link_question: None,
            commit: None,
            repairs,
            message: None,
            deliveries,
        }
    }

    /// Overrides what the logs' notes or the link gave.
    fn apply_flags(&mut self, arguments: &Arguments) -> Result<(), LabError> {
        if let Some(size) = arguments.servers {
            self.logs = self.logs.clone().in_cluster_of(size.into());
        }
        let logs = &self.logs;
        let givens = &mut self.givens;
        if let Some(size) = logs.layout().cluster_size().filter(|size| *size < logs.size()) {
            return Err(LabError::ClusterTooSmall { logs: logs.size(), size });
        }

        // A leader or a follower needs a log. A server that is down only has to be in the cluster.
        let find = |name: &String, among: usize| {
            logs.layout().find(name, among).ok_or_else(|| {
                let all: Vec<_> = ServerId::first(among as u8).collect();
                let servers = words::names(logs.layout(), &all);
                LabError::NoSuchServer { name: name.clone(), servers }
            })
        };
        let known =
            |flag: &Option<String>| flag.as_ref().map(|name| find(name, logs.size())).transpose();
        givens.leader = known(&arguments.leader)?.or(givens.leader);
        givens.follower = known(&arguments.follower)?.or(givens.follower);
        for name in &arguments.down {
            givens.down.push(find(name, logs.cluster_size())?);
        }
        givens.fit(logs);
        // `--term` is a premise of the leader's questions, and no fact about these logs.
        self.logs = self.logs.clone().with_current_terms(givens.current_terms.clone());
        if let Some(term) = arguments.term {
            givens.current_terms.insert(givens.leader.ok_or(LabError::NoLeader("--term"))?, term);
        }
        if arguments.fast_backup {
            givens.backup = Backup::Fast;
        }
        self.message = arguments.append.clone().or(self.message.take());
        Ok(())
    }
}
