//! The conditions that a scenario can wait for or assert, with their parser and text form.
//!
//! In `run until S1 leads and not Alice answered`, everything after `until` is a condition. The
//! parser descends through `or`, `and` and `not` to a single condition. Printing gives a text that
//! the parser reads back. Conditions are evaluated in [`evaluate`](super::evaluate).

use super::ScenarioError;
use super::comparison::{Comparison, OPERATOR_STARTS, Operator};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{AccountId, ClientId, Index, Membership, ServerId, Term};
use raftbank_sim::action::cursor::Cursor;
use raftbank_sim::action::parse::membership;
use raftbank_sim::action::values::number;
use raftbank_sim::check::Property;
use std::fmt;

/// A predicate on a world and its [`Past`](super::Past).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// `not …`: negation.
    Not(Box<Condition>),
    /// `… and …`: conjunction.
    All(Vec<Condition>),
    /// `… or …`: disjunction. `and` binds more tightly.
    Any(Vec<Condition>),
    /// `a leader`: a server that is up is leader, and no other is in a later term.
    Leader,
    /// `no leader`: the opposite of `a leader`.
    NoLeader,
    /// `all answered`: no client has a pending request.
    AllAnswered,
    /// `all agree`: all members that are up have the same log and know that all of it is committed.
    AllAgree,
    /// `quiet`: all clients are answered and all servers agree.
    Quiet,
    /// `members S1-S2-S3 learners S4`: this is the cluster's membership, and it is committed.
    Members(Membership),
    /// `total 20`: the sum of all accounts.
    Total(u64),
    /// `Alice 6`: the balance of an account according to the longest committed chain.
    Balance(AccountId, u64),
    /// `Alice answered`: the client has no pending request.
    Answered(ClientId),
    /// `Alice retries`: the client has resent a request that is still unanswered.
    Retries(ClientId),
    /// `Alice #1 committed`: the status of one request.
    Request(RequestId, Fate),
    /// `broken "Election Safety"`: a checker has found this invariant violated. That requires a
    /// rule that is switched off, or a lying server.
    Broken(Property),
    /// `S1 leads`: the state of one server.
    Server(ServerId, ServerState),
    /// `S3 Alice 100`: a balance on one server.
    ServerBalance(ServerBalance),
    /// `S1 term > 2`: a condition about a number, with an operator.
    Compare(Comparison),
}

/// A balance after the blocks that one server has applied. A server that is down has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerBalance {
    pub server: ServerId,
    pub account: AccountId,
    pub amount: u64,
}

/// The status of a request, as a condition tests it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// `pending`: unanswered.
    Pending,
    /// `retries`: unanswered, and sent more than once.
    Retries,
    /// `answered`: answered in any way.
    Answered,
    /// `committed`: committed in a block.
    Committed,
    /// `refused`: refused for any reason.
    Refused,
    /// `balance 6`: answered with this balance.
    Balance(u64),
}

/// A condition on one server. While the server is down, only `Down`, `Mined`, `Dropped` and
/// `Convicted` can hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerState {
    /// `up`.
    Up,
    /// `down`: crashed or stopped.
    Down,
    /// `leads`: the server believes that it is leader.
    Leads,
    /// `campaigns`: the server is requesting votes or pre-votes.
    Campaigns,
    /// `follows S2`.
    Follows(ServerId),
    /// `term 3`: the server is in this term.
    Term(Term),
    /// `voted S2`: the server voted for S2 in its current term.
    Voted(ServerId),
    /// `commits 3`: the commit index is at least this.
    Commits(Index),
    /// `has 2`: the log reaches this index.
    Has(Index),
    /// `log 2`: the log ends at this index.
    Log(Index),
    /// `mined 2`: the server has mined a block at this index in this run.
    Mined(Index),
    /// `dropped 2`: the server has discarded a block at this index in favour of another leader's.
    Dropped(Index),
    /// `mining`: the server is searching for a nonce.
    Mining,
    /// `convicted`: the server's signatures prove that it has lied.
    Convicted,
}

/// The maximum nesting of `not`. Evaluating, printing and dropping a condition all recurse.
const MAX_NESTING: usize = 100;

/// The maximum number of conditions in one `and` or `or`.
const MAX_JOINED: usize = 100;

const A_CONDITION: &str = "a condition: 'S1 leads', 'a leader', 'no leader', 'Alice answered', \
                           'all answered', 'all agree', 'quiet', 'members S1-S2', 'broken \
                           \"Election Safety\"', 'total 20', 'Alice 6' or the like";
const A_SERVER_STATE: &str = "a server's state: up, down, leads, campaigns, follows S2, term 2, \
                          voted S2, commits 3, has 3, log 3, mined 3, dropped 3, mining, \
                          convicted or a balance such as Alice 6";
const AN_AMOUNT: &str = "an amount in plain digits";
const AN_INDEX: &str = "an index";
const A_CLIENT_FACT: &str = "a balance, 'answered', 'retries', or a request such as #1";
const A_REQUEST_STATUS: &str = "a request's status: pending, retries, answered, committed, refused \
                      or balance 6";

/// Parses a condition.
pub(super) fn condition(cursor: &mut Cursor<'_>) -> Result<Condition, ScenarioError> {
    joined(cursor, "or", Condition::Any, |cursor| joined(cursor, "and", Condition::All, negated))
}

/// Parses one or more conditions separated by `word`.
fn joined(
    cursor: &mut Cursor<'_>,
    word: &str,
    join: impl Fn(Vec<Condition>) -> Condition,
    each: impl Fn(&mut Cursor<'_>) -> Result<Condition, ScenarioError>,
) -> Result<Condition, ScenarioError> {
    let first = each(cursor)?;
    let mut all = vec![first];
    while cursor.take(word) {
        if all.len() == MAX_JOINED {
            let message = format!("'{word}' joins at most {MAX_JOINED} conditions");
            return Err(cursor.error(cursor.at(), message));
        }
        all.push(each(cursor)?);
    }
    Ok(if all.len() == 1 { all.remove(0) } else { join(all) })
}

/// Parses a single condition with any number of `not` before it.
fn negated(cursor: &mut Cursor<'_>) -> Result<Condition, ScenarioError> {
    let depth = (0..MAX_NESTING).take_while(|_| cursor.take("not")).count();
    if cursor.peek().is_some_and(|word| word.text == "not") {
        let message = format!("'not' is nested too deeply: the nesting limit is {MAX_NESTING}");
        return Err(cursor.error(cursor.at(), message));
    }
    Ok((0..depth).fold(single(cursor)?, |inner, _| Condition::Not(Box::new(inner))))
}

/// Parses a condition without `not`, `and` or `or`. Its first word decides its kind.
fn single(cursor: &mut Cursor<'_>) -> Result<Condition, ScenarioError> {
    let start = cursor.clone();
    match name(cursor, A_CONDITION)? {
        "a" => cursor.require("leader").map(|()| Condition::Leader),
        "no" => cursor.require("leader").map(|()| Condition::NoLeader),
        "all" => {
            if cursor.take("answered") {
                return Ok(Condition::AllAnswered);
            }
            let agree = cursor.take("agree").then_some(Condition::AllAgree);
            agree.ok_or_else(|| cursor.unexpected("'answered' or 'agree'"))
        }
        "quiet" => Ok(Condition::Quiet),
        "members" => membership(cursor).map(Condition::Members),
        "broken" => property(cursor).map(Condition::Broken),
        "total" => compared(cursor, AN_AMOUNT, &Condition::Total),
        name => {
            if let Ok(server) = name.parse() {
                return about_server(server, cursor);
            }
            match name.parse() {
                Ok(client) => about_client(client, cursor),
                Err(_) => Err(start.unexpected(A_CONDITION)),
            }
        }
    }
}

fn property(cursor: &mut Cursor<'_>) -> Result<Property, ScenarioError> {
    let at = cursor.at();
    let name = cursor.quoted("an invariant in quotes, such as \"Election Safety\"")?;
    let named = Property::ALL
        .into_iter()
        .find(|property| [property.name(), property.title()].contains(&&*name));
    named.ok_or_else(|| {
        let names = Property::ALL.map(Property::title).join(", ");
        cursor.expected(at, &format!("one of {names}, found '{name}'"))
    })
}

/// Parses what follows a client's name: `answered`, `retries`, `#1 committed` or a balance.
fn about_client(client: ClientId, cursor: &mut Cursor<'_>) -> Result<Condition, ScenarioError> {
    if cursor.take("answered") {
        return Ok(Condition::Answered(client));
    }
    if cursor.take("retries") {
        return Ok(Condition::Retries(client));
    }
    let seq = cursor.peek().and_then(|word| number(word.text.strip_prefix('#')?));
    if let Some(seq) = seq {
        cursor.word(A_CLIENT_FACT)?;
        return about_request(RequestId { client, seq }, cursor);
    }
    compared(cursor, A_CLIENT_FACT, &|balance| Condition::Balance(client.account(), balance))
}

fn about_request(id: RequestId, cursor: &mut Cursor<'_>) -> Result<Condition, ScenarioError> {
    let start = cursor.clone();
    let fate = match name(cursor, A_REQUEST_STATUS)? {
        "pending" => Fate::Pending,
        "retries" => Fate::Retries,
        "answered" => Fate::Answered,
        "committed" => Fate::Committed,
        "refused" => Fate::Refused,
        "balance" => {
            let answered_with = |balance| Condition::Request(id, Fate::Balance(balance));
            return compared(cursor, AN_AMOUNT, &answered_with);
        }
        _ => return Err(start.unexpected(A_REQUEST_STATUS)),
    };
    Ok(Condition::Request(id, fate))
}

fn about_server(id: ServerId, cursor: &mut Cursor<'_>) -> Result<Condition, ScenarioError> {
    let start = cursor.clone();
    let index = |cursor: &mut Cursor<'_>, state: fn(Index) -> ServerState| {
        compared(cursor, AN_INDEX, &|index| Condition::Server(id, state(Index(index))))
    };
    let state = match name(cursor, A_SERVER_STATE)? {
        "up" => ServerState::Up,
        "down" => ServerState::Down,
        "leads" => ServerState::Leads,
        "campaigns" => ServerState::Campaigns,
        "follows" => ServerState::Follows(cursor.server()?),
        "voted" => ServerState::Voted(cursor.server()?),
        "term" => {
            let in_term = |term| Condition::Server(id, ServerState::Term(Term(term)));
            return compared(cursor, "a term", &in_term);
        }
        "commits" => return index(cursor, ServerState::Commits),
        "has" => return index(cursor, ServerState::Has),
        "log" => return index(cursor, ServerState::Log),
        "mined" => ServerState::Mined(one_block(cursor)?),
        "dropped" => ServerState::Dropped(one_block(cursor)?),
        "mining" => ServerState::Mining,
        "convicted" => ServerState::Convicted,
        word => {
            // An account's number is not accepted here, since `S1 2 3` could mean anything.
            let account = word.parse().ok().filter(|_| word.starts_with(char::is_alphabetic));
            let account = account.ok_or_else(|| start.unexpected(A_SERVER_STATE))?;
            let balance =
                |amount| Condition::ServerBalance(ServerBalance { server: id, account, amount });
            return compared(cursor, AN_AMOUNT, &balance);
        }
    };
    Ok(Condition::Server(id, state))
}

/// Consumes a word, or its part before an operator, as in `term>1`.
fn name<'a>(cursor: &mut Cursor<'a>, expected: &str) -> Result<&'a str, ScenarioError> {
    let word = cursor.peek().ok_or_else(|| cursor.unexpected(expected))?.text;
    let name = word.find(OPERATOR_STARTS).map_or(word, |operator| &word[..operator]);
    cursor.take_prefix(name);
    Ok(name)
}

/// Parses a number with an optional operator before it. `subject` builds the plain condition.
fn compared(
    cursor: &mut Cursor<'_>,
    expected: &str,
    subject: &dyn Fn(u64) -> Condition,
) -> Result<Condition, ScenarioError> {
    let Some(operator) = Operator::take(cursor) else {
        return whole_number(cursor, expected).map(subject);
    };
    let bound = whole_number(cursor, "a number to compare with")?;
    Ok(Condition::Compare(Comparison { subject: Box::new(subject(bound)), operator, bound }))
}

/// Parses the index after `mined` or `dropped`. Those ask about one block among many, so there is
/// no single number to compare.
fn one_block(cursor: &mut Cursor<'_>) -> Result<Index, ScenarioError> {
    if cursor.rest().starts_with(OPERATOR_STARTS) {
        let message = "this names one block, without a comparison. Write 'S1 mined 3', 'S1 \
                       dropped 3', or compare the end of the log: 'S1 log > 3'";
        return Err(cursor.error(cursor.at(), message));
    }
    whole_number(cursor, AN_INDEX).map(Index)
}

/// Consumes a number in plain digits. `expected` describes it for the error.
pub(super) fn whole_number(cursor: &mut Cursor<'_>, expected: &str) -> Result<u64, ScenarioError> {
    let parsed = cursor.peek().and_then(|word| number(word.text));
    let parsed = parsed.ok_or_else(|| cursor.unexpected(expected))?;
    cursor.word(expected)?;
    Ok(parsed)
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Compare(ref comparison) => comparison.fmt(f),
            Self::ServerBalance(ServerBalance { server, account, amount }) => {
                write!(f, "{server} {account} {amount}")
            }
            Self::Not(ref condition) => write!(f, "not {condition}"),
            Self::All(ref conditions) => join(f, conditions, " and "),
            Self::Any(ref conditions) => join(f, conditions, " or "),
            Self::Leader => f.write_str("a leader"),
            Self::NoLeader => f.write_str("no leader"),
            Self::AllAnswered => f.write_str("all answered"),
            Self::AllAgree => f.write_str("all agree"),
            Self::Quiet => f.write_str("quiet"),
            Self::Total(total) => write!(f, "total {total}"),
            Self::Balance(account, balance) => write!(f, "{account} {balance}"),
            Self::Answered(client) => write!(f, "{client} answered"),
            Self::Retries(client) => write!(f, "{client} retries"),
            Self::Request(id, fate) => write!(f, "{id} {fate}"),
            Self::Members(ref membership) => write!(f, "members {membership}"),
            Self::Broken(property) => write!(f, "broken \"{property}\""),
            Self::Server(server, server_state) => write!(f, "{server} {server_state}"),
        }
    }
}

fn join(f: &mut fmt::Formatter<'_>, conditions: &[Condition], word: &str) -> fmt::Result {
    for (position, condition) in conditions.iter().enumerate() {
        write!(f, "{}{condition}", if position == 0 { "" } else { word })?;
    }
    Ok(())
}

impl fmt::Display for Fate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Pending => f.write_str("pending"),
            Self::Retries => f.write_str("retries"),
            Self::Answered => f.write_str("answered"),
            Self::Committed => f.write_str("committed"),
            Self::Refused => f.write_str("refused"),
            Self::Balance(balance) => write!(f, "balance {balance}"),
        }
    }
}

impl fmt::Display for ServerState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Up => f.write_str("up"),
            Self::Down => f.write_str("down"),
            Self::Leads => f.write_str("leads"),
            Self::Campaigns => f.write_str("campaigns"),
            Self::Follows(leader) => write!(f, "follows {leader}"),
            Self::Term(term) => write!(f, "term {term}"),
            Self::Voted(candidate) => write!(f, "voted {candidate}"),
            Self::Commits(height) => write!(f, "commits {height}"),
            Self::Has(height) => write!(f, "has {height}"),
            Self::Log(height) => write!(f, "log {height}"),
            Self::Mined(height) => write!(f, "mined {height}"),
            Self::Dropped(height) => write!(f, "dropped {height}"),
            Self::Mining => f.write_str("mining"),
            Self::Convicted => f.write_str("convicted"),
        }
    }
}
