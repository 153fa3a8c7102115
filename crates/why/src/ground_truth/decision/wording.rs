//! Checks a decision's sentences against its typed value.

use crate::decision::{
    Campaign, Decision, Defeat, Kind, LostTerms, RetryCause, Shortfall, StepDown, Store, Tense,
};
use crate::{Checked, OwnEntry};
use raftbank_bank::bank::{Refusal, Reply, Verdict};
use raftbank_bank::base::{AccountId, Index, MAX_CLIENTS, Rule, Rules, ServerId};
use raftbank_text::list;
use raftbank_view::Tally;

/// Whether the statement and the reason have just the names and numbers of the typed value, in order.
pub(super) fn has_its_values(decision: &Decision, rules: Rules) -> bool {
    let expected = values(&outline(decision, rules));
    [Tense::Past, Tense::Present, Tense::Future].into_iter().all(|tense| {
        let wording = decision.wording(tense);
        values(&format!("{} | {}", wording.statement, wording.reason)) == expected
    })
}

/// Extracts the servers, clients and numbers of a text, and each `|`. A number word becomes digits.
fn values(text: &str) -> Vec<String> {
    const NUMBERS: [&str; 9] =
        ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    const PRONOUNS: [&str; 5] = ["the one", "this one", "empty one", "without one", "with one of"];
    let text = PRONOUNS.iter().fold(text.to_owned(), |text, pronoun| text.replace(pronoun, ""));
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '|');
    Vec::from_iter(words.filter_map(|word| {
        let is_client = AccountId::first(MAX_CLIENTS).any(|account| account.name() == word);
        if is_client || word == "|" || word.contains(|letter: char| letter.is_ascii_digit()) {
            return Some(word.to_owned());
        }
        let position = NUMBERS.iter().position(|number| number.eq_ignore_ascii_case(word))?;
        Some((position + 1).to_string())
    }))
}

/// Outlines a decision as `statement | reason`. Only the [`values`] count: other words are for the reader.
fn outline(decision: &Decision, rules: Rules) -> String {
    let they = list(&decision.servers);
    // A reason names a single server where it calls several "they".
    let own = when(decision.servers.len() == 1, &they);
    let id = || decision.servers[0];
    match &decision.kind {
        Kind::Campaigns { term, is_pre_vote, cause } => {
            let asks = format!("{they} {}", when(!is_pre_vote, term));
            match cause {
                Campaign::Timeout(leader) => format!("{asks} | {}", list(leader)),
                Campaign::Lost(lost, Defeat::Split(rivals)) => {
                    format!("{lost} {asks} | {}", list(rivals))
                }
                Campaign::Lost(lost, Defeat::Unanswered(answered)) => {
                    format!("{asks} | {lost} {} {}", others(answered, id()), needed(answered))
                }
                Campaign::Lost(lost, Defeat::Refused(voters) | Defeat::Ignored(voters)) => {
                    format!("{asks} | {lost} {}", list(voters))
                }
                Campaign::Lost(lost, Defeat::Unsaved) => format!("{asks} | {lost}"),
                Campaign::Transfer(leader) => format!("{asks} | {leader}"),
                Campaign::Nudge | Campaign::PreVotes | Campaign::Unknown => format!("{asks} |"),
            }
        }
        Kind::Votes { candidate, request, checked, .. } => {
            let (term, asked) = (request.term, request.last_log);
            let outsider = when(!rules.is_on(Rule::CheckQuorum), candidate);
            let reason = match checked {
                Checked::Accepted => {
                    let compared = when(rules.is_on(Rule::ElectionRestriction), candidate);
                    format!("{} {compared}", when(!request.pre_vote, term))
                }
                Checked::StaleTerm(later) => format!("{candidate} {term} {own} {later}"),
                Checked::AlreadyVoted(other) => {
                    format!("{} {term} one vote", when(decision.servers != [*other], other))
                }
                Checked::LogIsNewer(last) => {
                    let logs = match asked.index {
                        Index::ZERO => format!("{own} {}", last.index),
                        index if asked.term == last.term => format!("{index} {own} {}", last.index),
                        index => format!("{index} {} {own} {}", asked.term, last.term),
                    };
                    format!("{candidate} {logs} {candidate}")
                }
                Checked::HearsLeader(leader) => format!("{leader} {outsider}"),
                Checked::Leads => outsider,
                Checked::Abstains => candidate.to_string(),
                _ => when(*checked == Checked::Lying, own),
            };
            format!("{they} {candidate} | {reason}")
        }
        Kind::Wins { term, win, lost_terms } => {
            let votes = win.as_ref().filter(|win| !win.voters.is_empty()).map_or_default(|win| {
                let members = win.members.as_ref().filter(|members| !members.is_joint());
                let tally = members.map(|members| {
                    Tally::of(members, |voter| voter == id() || win.voters.contains(&voter))
                });
                format!("{} {}", list(&win.voters), tally.as_ref().map_or_default(share))
            });
            format!("{they} {term} | {votes} {}", lost_terms.as_ref().map_or_default(lost))
        }
        Kind::StepsDown { term, cause, .. } => match cause {
            StepDown::LaterTerm { term: later, from, returning } => {
                format!("{they} | {term} {from} {later} {}", list(returning))
            }
            StepDown::Elected(leader) => format!("{they} | {leader} {leader} {term}"),
            StepDown::NoQuorum | StepDown::Removed => format!("{they} |"),
        },
        Kind::KeepsRole { term, .. } => format!("{they} {term} |"),
        Kind::Mines(block) => {
            let contents = match &block.body().transactions[..] {
                _ if block.body().membership.is_some() => String::new(),
                [only] => only.id.client.to_string(),
                all => when(!all.is_empty(), all.len()),
            };
            format!("{they} {contents} {} | {}", block.height(), when(!contents.is_empty(), &they))
        }
        Kind::Stores(Store { leader, first, last, replaced }) => {
            let index = first.index;
            let end = replaced.map_or(Some(last.index), |old| old.last).filter(|end| *end != index);
            let reason = match replaced.map(|old| old.first) {
                Some(OwnEntry::Term(old)) => {
                    format!("{} {old} {} {they}", when(end.is_some(), index), first.term)
                }
                Some(_) => they.clone(),
                None if index.0 > 1 && rules.is_on(Rule::AppendConsistency) => {
                    format!("{own} {}", index.0 - 1)
                }
                _ => String::new(),
            };
            format!("{they} {index} {} {leader} | {reason}", list(end))
        }
        Kind::Rejects { leader, term, previous, checked } => {
            let builds_on = format!("{leader} {} {} {own}", previous.index, previous.term);
            let reason = match checked {
                Checked::StaleTerm(later) => format!("{leader} {term} {own} {later} {leader}"),
                Checked::LogMismatch(OwnEntry::Term(other)) => {
                    format!("{builds_on} {} {other}", previous.index)
                }
                Checked::LogMismatch(_) => builds_on,
                _ => when(*checked == Checked::Lying, own),
            };
            format!("{they} {leader} | {reason}")
        }
        Kind::RefusesBlock { from, index, why } => format!("{they} {index} {from} | {why}"),
        Kind::Waits { block, shortfall } => {
            let reason = match shortfall {
                Shortfall::Copies(copies) => {
                    format!("{} {} {}", list(&copies.counted), share(copies), needed(copies))
                }
                Shortfall::OldTerm(term) => format!("{} {term}", block.term),
                Shortfall::Signatures => String::new(),
            };
            format!("{they} {} | {reason}", block.index)
        }
        Kind::Commits { index, basis } => {
            let reason = basis.as_ref().map_or_default(|(_, copies)| {
                let others = others(copies, id());
                when(!others.is_empty(), format!("{others} {}", share(copies)))
            });
            format!("{they} {index} | {reason}")
        }
        Kind::TakesSnapshot(index) => format!("{they} {index} |"),
        Kind::InstallsSnapshot { from, index } => format!("{they} {from} | {from} {from} {index}"),
        Kind::Recovers { term, last } => format!("{they} | {term} {}", when(last.0 > 0, last)),
        Kind::Stops(_) => format!("{they} |"),
        Kind::Forwards(id, leader) => format!("{they} {} {leader} | {leader}", id.client),
        Kind::Holds(id) => format!("{they} {} |", id.client),
        Kind::Replies(Reply { id, verdict }, payment) => {
            let client = id.client;
            let which =
                payment.map_or_default(|payment| format!("{} {}", payment.amount, payment.to));
            let rest = match verdict {
                Verdict::Refused { height, refusal: Refusal::InsufficientFunds { balance } } => {
                    let number = payment.and_then(|payment| payment.overtaken_by).unwrap_or(0);
                    // More than nine are "many".
                    let later = when(number > 0, format!("{} {client}", when(number < 10, number)));
                    let block = when(rules.is_on(Rule::ReceiptsInLog), height);
                    format!("| {client} {balance} {later} {block}")
                }
                Verdict::Balance { committed, height, .. } => format!("{committed} | {height}"),
                Verdict::Invalid { reason } => format!("| {reason}"),
                _ => "|".to_owned(),
            };
            format!("{they} {client} {which} {rest}")
        }
        Kind::Repeats(Reply { id, verdict }) => match verdict {
            Verdict::Committed { height } => format!("{they} {} | {} {height}", id.client, id.seq),
            _ => format!("{they} {} | {}", id.client, id.seq),
        },
        Kind::Retries { id, to, cause: Some(RetryCause::Busy(server)) } => {
            format!("{} {to} | {server}", id.client)
        }
        Kind::Retries { id, to, .. } => format!("{} {to} |", id.client),
    }
}

fn lost(LostTerms { first, last, candidate, defeat }: &LostTerms) -> String {
    let why = defeat.as_ref().map_or_default(|defeat| match defeat {
        Defeat::Unanswered(answered) => format!("{candidate} {}", share(answered)),
        Defeat::Split(rivals) => list(rivals),
        _ => candidate.to_string(),
    });
    let again = when(defeat.is_some(), last);
    format!("{first} {} {why}", when(first != last, format!("{last} {again}")))
}

fn others(tally: &Tally, id: ServerId) -> String {
    list(tally.counted.iter().filter(|other| **other != id))
}

// These two count for themselves, since the sentences rely on `Tally::shares`.
fn share(Tally { members, counted }: &Tally) -> String {
    format!("{} of {}", counted.len(), when(!members.is_joint(), members.voters().len()))
}

fn needed(Tally { members, .. }: &Tally) -> String {
    when(!members.is_joint(), members.voters().len() / 2 + 1)
}

fn when(is_said: bool, value: impl ToString) -> String {
    if is_said { value.to_string() } else { String::new() }
}

/// Whether a decision of several servers names them all, and speaks of them in the plural.
pub(super) fn is_plural(decision: &Decision) -> bool {
    /// The phrases whose pronoun stands for something other than the servers that decide.
    const OTHERS: &str = "each starts an election only if a majority would vote for it|so it stays|\
        follows its rules|its term while it was|its leader sends, if it continues|\
        each block itself|what it cannot save|that it cannot trust";
    const SINGULARS: &str = "it|its|itself|their log|their disk|\
        theirs ends|they has|they is|they was|as a follower|an empty log";
    [Tense::Past, Tense::Present, Tense::Future].into_iter().all(|tense| {
        let wording = decision.wording(tense);
        let mut text =
            OTHERS.split('|').fold(wording.text(), |text, other| text.replace(other, ""));
        // A quoted error is about a block or a request.
        text.truncate(text.find("valid: ").unwrap_or(text.len()));
        let text = text.to_lowercase().replace(['.', ','], " ");
        let predicate = wording.statement.strip_prefix(&list(&decision.servers));
        let verb = predicate.and_then(|predicate| predicate.split([' ', '.']).nth(1));
        verb.is_some_and(|verb| !verb.ends_with('s'))
            && !SINGULARS.split('|').any(|words| text.contains(&format!(" {words} ")))
    })
}
