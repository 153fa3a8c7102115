//! Adds the form that works to a syntax error.
//!
//! The parser says what it expected, which helps little if the author has another language in mind.
//! The tables here go from the words that people try to a line that parses. Every example between
//! single quotes is tested.

use super::ScenarioError;
use raftbank_bank::base::{Endpoint, quote};
use raftbank_sim::action::TextErrorKind;
use raftbank_text::spelling;

/// Rows of words, separated by spaces, and the advice for a line that has one of them.
type Table = [(&'static str, &'static str)];

/// The advice by a line's first word, in lower case.
#[rustfmt::skip]
pub(super) const BY_FIRST_WORD: &Table = &[
    ("run wait sleep advance tick until", "'run 2s' or 'run until a leader within 5s'"),
    ("crash kill fail shutdown down", "'crash S1', 'crash leader' or 'crash S1 S2', naming each server"),
    ("restart start recover fix revive reboot", "'restart S1' or 'restart S1 S2', naming each server"),
    ("isolate", "'isolate S1', or for several servers 'partition S1 S2 | S3 S4 S5'"),
    ("partition split disconnect", "'partition S1 S2 | S3 S4 S5'"),
    ("heal unite reconnect connect", "'heal' for all links, or 'mend S1 -> S2' for one"),
    ("cut mend faillink fixlink", "'cut S1 -> S2' or 'mend S1 -> S2', with a line for each direction"),
    ("nudge elect timeout leader", "'nudge S1', which makes S1 time out"),
    ("transfer", "'Alice: transfer Bob 4' or 'transfer leadership S2'"),
    (A_CLIENT, "'Alice: transfer Bob 4' or 'Alice: balance'"),
    (A_SERVER, "the action first, as in 'crash S1', 'expect S1 leads' or 'expect S1 Alice 100'"),
    ("cluster servers nodes off", "'cluster servers=5 leader=S1 off=pre-vote,check-quorum', without spaces in a setting"),
    ("step say text print note", "'step \"S1 leads.\"'"),
    ("predict question ask quiz", "'predict \"Who leads?\"'"),
    ("answer option choice intended correct", "'answer \"S1\" if S1 leads', or for the intended one 'answer \"S1\" if S1 leads intended'"),
    ("expect assert verify if", "'expect S1 leads' or 'expect S1 term > 1'"),
    ("check status", "'check' for all balances, 'Alice: balance' for one, or 'expect S1 leads'"),
    ("//", A_COMMENT),
];

/// Further advice for a line that is no statement. Every keyword is here or in [`BY_FIRST_WORD`].
#[rustfmt::skip]
pub(super) const BY_ANY_WORD: &Table = &[
    ("pay pays payment send sends give gives money transfers transaction deposit withdraw", A_PAYMENT),
    ("balance balances checkbalance showbalance", "'Alice: balance', or 'expect S1 Alice 100' for one server"),
    ("pause freeze suspend resume unpause", "'pause S1' or 'resume S1'"),
    ("exit quit end", "'check' for the final balances: a scenario ends with its last line"),
    ("stop", "'stop S1'"),
    ("members add remove join leave", "'members S1-S2-S4', naming all that are to be members"),
    ("network latency loss", "'network delay=10ms-30ms loss=10%'"),
    ("link slow", "'link S1 -> S2 delay=200ms-500ms'"),
    ("drop delay duplicate", "'drop m12', 'delay m12 200ms' or 'duplicate m12'"),
    ("tamper corrupt", "'tamper S1 -> S2'"),
    ("clock", "'clock S1 105%'"),
    ("snapshot compact", "'snapshot S1'"),
    ("load", "'load 20/s'"),
    ("chaos", "'chaos lossy'"),
    ("edit change", "'edit S1 state removed' or 'change S1 block/2 \"4\" to \"5\"'"),
    ("repair cancel", "'repair S1' or 'cancel repair S1'"),
    ("disk fill", "'disk S1 800ms' or 'fill disk S1'"),
    ("lie", "'lie S3 forget-blocks'"),
    ("why explain", "'why S1' or 'why Alice #1'"),
    ("log block blocks chain blockchain", "'expect S1 log 2' or 'why S1 block 2'"),
    ("title", "'title \"A crash\"'"),
    ("seek", "'seek seed 1-500 where S1 leads within 2s'"),
    ("spotlight highlight", "'spotlight S1 Alice'"),
    ("point mark ring", "'point \"block 2\" at S1 block 2'"),
    ("label", "'label S2 \"(a)\"'"),
    ("caption", "'caption \"S1 leads.\"'"),
    ("show", "'show ledger' or 'show chain'"),
    ("because", "'because \"S1 has a majority.\"'"),
    ("later", "'later'"),
    ("know", "'know \"A majority is enough.\"'"),
    ("goal", "'goal \"Stop the bank.\" reach no leader within 60s'"),
    ("forbid", "'forbid crash S1'"),
    ("hint", "'hint \"Count the votes.\"'"),
    ("success", "'success \"No majority was left.\"'"),
    ("solution", "'solution'"),
];

/// The advice by the word at which a line with a condition went wrong.
#[rustfmt::skip]
pub(super) const BY_WORD_IN_CONDITION: &Table = &[
    ("is are leader follower candidate crashed elected", "'S1 leads', 'S2 follows S1', 'S3 campaigns', 'S4 down' or 'a leader'"),
    ("&& & | ! (", "'not S1 leads and S2 up or S3 up', without brackets"),
    ("has balance balances on at", "'Alice 90', 'Alice >= 90', or for one server 'S3 Alice 90'"),
    ("term and s1", "a server and a number in each condition, as in 'S4 term > 1 and S5 term > 1'"),
];

/// The rows for a line that begins with any client's name, or any server's.
const A_CLIENT: &str = "alice";
const A_SERVER: &str = "s1";

/// The words that say less about a line than any other: `printBalance` is about a balance.
const VAGUE: [&str; 4] = ["print", "leader", A_CLIENT, A_SERVER];

/// The number of words at the start of a line that are looked up.
const WORDS_MAX: usize = 8;

/// The number of wrong letters that a misspelt keyword may have.
const EDITS_MAX: usize = 2;

const A_PAYMENT: &str = "'Alice: transfer Bob 4'";
pub(super) const ANY_STATEMENT: &str =
    "a statement such as 'Alice: transfer Bob 4', 'crash S1', 'run 2s' or 'check'";
const A_COMMENT: &str = "a comment as # with a space on each side";

/// Appends advice to the syntax error of a line, if there is any for it.
pub(super) fn advise(text: &str, mut error: ScenarioError) -> ScenarioError {
    let rest: String = text.chars().skip(error.column - 1).collect();
    if rest.trim() == text.trim() {
        let word = quote(text.split_whitespace().next().unwrap_or_default());
        error.message = match nearest(text) {
            Some(advice) => format!("no statement begins with '{word}'. Write {advice}"),
            None => format!("expected {ANY_STATEMENT}, found '{word}'"),
        };
        return error;
    }
    let (first, found) = (key(text), key(&rest));
    let has_condition = ["expect", "answer", "run", "goal", "seek"].contains(&first.as_str());
    let is_comment = found.ends_with('#') || rest.starts_with("//");

    // A message that is not about the line's form, such as one about a limit, needs no example.
    if error.kind != TextErrorKind::Unexpected {
        return error;
    }
    let advice = (is_comment.then_some(A_COMMENT))
        .or_else(|| look_up(BY_WORD_IN_CONDITION, &found).filter(|_| has_condition))
        .or_else(|| look_up(BY_FIRST_WORD, &first));
    let Some(advice) = advice else { return error };
    error.message = format!("{}. Write {advice}", error.message);
    error
}

/// Returns the advice for a line that begins with no keyword.
fn nearest(text: &str) -> Option<&'static str> {
    let advice = |word: &str| look_up(BY_FIRST_WORD, word).or_else(|| look_up(BY_ANY_WORD, word));
    if text.trim_start().starts_with("//") {
        return Some(A_COMMENT);
    }
    let words = words(text);
    let first = words.first()?;
    let rows = BY_FIRST_WORD.iter().chain(BY_ANY_WORD);
    let known = rows.flat_map(|(words, _)| words.split(' '));
    let mut telling = words.iter().filter(|word| !VAGUE.contains(&word.as_str()));
    let is_from_to_amount = matches!(&words[..], [_, _, amount] if amount.parse::<u64>().is_ok());

    // Two words together come first, because `failLink` is not about a server that fails.
    (words.get(1).and_then(|second| advice(&format!("{first}{second}"))))
        .or_else(|| telling.find_map(|word| advice(word)))
        .or_else(|| advice(spelling::closest(first, known, EDITS_MAX)?))
        .or(is_from_to_amount.then_some(A_PAYMENT))
}

/// Splits the text before any quotation into words, as the tables spell them. `moneyTransfer(1)`
/// has three.
fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    for character in text.chars().take_while(|character| !matches!(character, '"' | '“')) {
        if character.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(if character.is_alphanumeric() { character } else { ' ' });
    }
    spaced.split_whitespace().take(WORDS_MAX).map(key).collect()
}

/// Returns the first word of a text as the tables spell it.
fn key(text: &str) -> String {
    let word = text.split_whitespace().next().unwrap_or_default();
    let word = word.split([':', '=', ',']).next().unwrap_or_default();
    if word.starts_with(['(', '!', '|']) {
        return word[..1].to_owned();
    }
    let is_name = word.starts_with(|letter: char| letter.is_ascii_alphabetic());
    match word.parse() {
        Ok(Endpoint::Server(_)) if is_name => A_SERVER.to_owned(),
        Ok(Endpoint::Client(_)) if is_name => A_CLIENT.to_owned(),
        _ => word.to_ascii_lowercase(),
    }
}

fn look_up(table: &'static Table, word: &str) -> Option<&'static str> {
    let row = table.iter().find(|(words, _)| words.split(' ').any(|known| known == word));
    row.map(|(_, advice)| *advice)
}
