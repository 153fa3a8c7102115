//! Adds the form that works to a syntax error.
//!
//! The parser says what it expected, which helps little if the author has another language in mind.
//! The tables here go from the words that people try to a line that parses. Every example between
//! single quotes is tested.

use super::ScenarioError;
use raftbank_bank::base::Endpoint;

/// Rows of words, separated by spaces, and the advice for a line that has one of them.
type Table = [(&'static str, &'static str)];

/// The advice by a line's first word, in lower case.
#[rustfmt::skip]
pub(super) const BY_FIRST_WORD: &Table = &[
    ("run wait sleep advance tick until", "'run 2s' or 'run until a leader within 5s'"),
    ("crash kill fail shutdown", "'crash S1' or 'crash S1 S2', naming each server"),
    ("restart start recover revive reboot", "'restart S1' or 'restart S1 S2', naming each server"),
    ("isolate", "'isolate S1', or for several servers 'partition S1 S2 | S3 S4 S5'"),
    ("partition split disconnect", "'partition S1 S2 | S3 S4 S5'"),
    ("heal unite reconnect connect", "'heal' for all links, or 'mend S1 -> S2' for one"),
    ("cut mend", "'cut S1 -> S2' or 'mend S1 -> S2', with a line for each direction"),
    ("nudge elect timeout leader", "'nudge S1', which makes S1 time out"),
    ("transfer", "'Alice: transfer Bob 4' or 'transfer leadership S2'"),
    (A_CLIENT, "'Alice: transfer Bob 4' or 'Alice: balance'"),
    (A_SERVER, "the action first, as in 'crash S1' or 'expect S1 leads'"),
    ("cluster servers nodes off", "'cluster servers=5 leader=S1 off=pre-vote,check-quorum', without spaces in a setting"),
    ("step say text print note", "'step \"S1 leads.\"'"),
    ("predict question ask quiz", "'predict \"Who leads?\"'"),
    ("answer option choice intended correct", "'answer \"S1\" if S1 leads', or for the intended one 'answer \"S1\" if S1 leads intended'"),
    ("expect assert check verify if", "'expect S1 leads' or 'expect S1 term > 1'"),
    ("//", A_COMMENT),
];

/// The advice by the word at which a line with a condition went wrong.
#[rustfmt::skip]
pub(super) const BY_WORD_IN_CONDITION: &Table = &[
    ("is are leader follower candidate crashed elected", "'S1 leads', 'S2 follows S1', 'S3 campaigns', 'S4 down' or 'a leader'"),
    ("&& & | ! (", "'not S1 leads and S2 up or S3 up', without brackets"),
    ("has balance", "'Alice 90' or 'Alice >= 90'"),
    ("term and s1", "a server and a number in each condition, as in 'S4 term > 1 and S5 term > 1'"),
];

/// The rows for a line that begins with any client's name, or any server's.
const A_CLIENT: &str = "alice pay send";
const A_SERVER: &str = "s1";

const A_COMMENT: &str = "a comment as # with a space on each side";

/// Appends advice to the syntax error of a line, if there is any for it.
pub(super) fn advise(text: &str, mut error: ScenarioError) -> ScenarioError {
    let rest: String = text.chars().skip(error.column - 1).collect();
    let (first, found) = (key(text), key(&rest));
    let has_condition = ["expect", "answer", "run", "goal", "seek"].contains(&first.as_str());
    let is_comment = found.ends_with('#') || rest.starts_with("//");

    // A message that is not about the line's form, such as one about a limit, needs no example.
    if !error.message.starts_with("expected") && !error.message.starts_with("''") {
        return error;
    }
    let advice = (is_comment.then_some(A_COMMENT))
        .or_else(|| look_up(BY_WORD_IN_CONDITION, &found).filter(|_| has_condition))
        .or_else(|| look_up(BY_FIRST_WORD, &first));
    let Some(advice) = advice else { return error };

    // The list of all statements would bury the advice.
    if rest.trim() == text.trim()
        && let Some((_, word)) = error.message.rsplit_once(", found ")
    {
        error.message = format!("no statement begins with {word}");
    }
    error.message = format!("{}. Write {advice}", error.message);
    error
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
        Ok(Endpoint::Client(_)) if is_name => "alice".to_owned(),
        _ => word.to_ascii_lowercase(),
    }
}

fn look_up(table: &'static Table, word: &str) -> Option<&'static str> {
    let row = table.iter().find(|(words, _)| words.split(' ').any(|known| known == word));
    row.map(|(_, advice)| *advice)
}
