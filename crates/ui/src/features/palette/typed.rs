//! Builds palette entries from queries that state their own values: a payment, or a cluster's size.
//! For a payment that is not possible, the entry says why.

use super::view_model::entry;
use super::{Entry, Group};
use crate::features::settings::preset::current_config;
use crate::model::command::Command;
use crate::model::queries::client_ids;
use crate::model::selection::Panel;
use crate::text::input;
use crate::text::prose::number;
use crate::widgets::Icon;
use raftbank_bank::bank::{Invalid, Operation};
use raftbank_bank::base::{ClientId, MAX_CLIENTS, MAX_SERVERS};
use raftbank_sim::sim::{Action, Config, World};
use raftbank_text::{capitalize, count, list, sentence};

/// The words that a payment may contain besides its clients and its amount.
const PAYMENT_WORDS: &str = "pay pays paid send sends give gives transfer transfers to from -> →";

/// The words that a cluster's size may contain besides its number and its noun.
const SIZE_WORDS: &str = "use start again with set to of";

const OPENS_FORM: &str = "opens the pay form";

/// Returns the entries that a query spells out. They are marked to rank first.
pub(crate) fn entries(world: &World, typed: &str) -> Vec<Entry> {
    let typed = typed.to_lowercase();
    let words: Vec<&str> = typed.split_whitespace().collect();
    let found = payment(world, &words).into_iter().chain(cluster_size(world, &words));
    found.map(|entry| Entry { is_on_term: true, ..entry }).collect()
}

fn is_among(words: &str, word: &str) -> bool {
    words.split(' ').any(|known| known == word)
}

/// The words of a query that may be a payment.
struct PaymentWords<'a> {
    /// The clients that it names, the payer first.
    named: Vec<ClientId>,
    /// Other words, which may be meant as names.
    strangers: Vec<&'a str>,
    amount: Option<Result<u64, String>>,
    has_verb: bool,
}

impl<'a> PaymentWords<'a> {
    /// Sorts the words. Returns `None` unless they are verbs, at most two names and one amount.
    fn of(words: &[&'a str], clients: &[ClientId]) -> Option<Self> {
        let mut sorted =
            Self { named: Vec::new(), strangers: Vec::new(), amount: None, has_verb: false };
        let mut previous = "";
        for &word in words {
            let is_number =
                word.trim_start_matches('-').starts_with(|first: char| first.is_ascii_digit());
            // A name comes before the amount, or after a preposition: `5 coins` names nobody.
            let may_be_name = word.chars().all(char::is_alphabetic)
                && (sorted.amount.is_none() || is_among("to from", previous));
            match clients.iter().find(|client| client.to_string().eq_ignore_ascii_case(word)) {
                Some(client) if previous == "from" => sorted.named.insert(0, *client),
                Some(client) => sorted.named.push(*client),
                None if is_among(PAYMENT_WORDS, word) => sorted.has_verb = true,
                None if may_be_name => sorted.strangers.push(word),
                None if is_number && sorted.amount.is_none() => {
                    sorted.amount = Some(input::amount(word));
                }
                None => return None,
            }
            previous = word;
        }
        (sorted.named.len() + sorted.strangers.len() <= 2).then_some(sorted)
    }
}

/// Parses `Alice pays Carol 7`, `pay Bob 5` or `send 5 to Bob from Carol`. Without a payer, the
/// first other client pays. Without an amount, the entry opens the payer's form.
fn payment(world: &World, words: &[&str]) -> Option<Entry> {
    let clients = client_ids(world);
    let PaymentWords { named, strangers, amount, has_verb } = PaymentWords::of(words, &clients)?;

    // Most queries with an unknown word are no payments, such as `send block 2`.
    if let Some(stranger) = strangers.first() {
        let says_pay = words.iter().any(|word| is_among("pay pays", word));
        let is_payment = amount.is_some() && (says_pay || (has_verb && !named.is_empty()));
        let reason = format!("the bank has no account for {}", capitalize(stranger));
        let about = format!("it has {}", list(&clients));
        let payer = *named.first().or(clients.first())?;
        return is_payment.then(|| obstacle(&reason, &about, payer));
    }

    // A single name is the payer if it stands before the verb or after `from`, and else the payee.
    let position = words.iter().position(|word| is_among(PAYMENT_WORDS, word));
    let names_payer = words.contains(&"from") || position.is_some_and(|verb| verb > 0);
    let (from, to) = match named[..] {
        [from, to] => (from, Some(to)),
        [from] if names_payer && !words.contains(&"to") => (from, None),
        [to] if has_verb => (*clients.iter().find(|client| **client != to)?, Some(to)),
        _ => return None,
    };
    if to == Some(from) {
        let reason = format!("{from} cannot pay {from}: {}", Invalid::ToOneself);
        return Some(obstacle(&reason, OPENS_FORM, from));
    }

    // A payment without a payee or an amount is completed in the payer's form.
    let (to, amount) = match (to, amount) {
        (_, Some(Err(reason))) => return Some(obstacle(&reason, OPENS_FORM, from)),
        (Some(to), Some(Ok(amount))) => (to, amount),
        _ => {
            let (name, form) =
                (format!("Pay from {from}’s account"), Command::ShowPaymentForm(Some(from)));
            return Some(entry(Group::Do, Icon::Pay, &name, OPENS_FORM, form));
        }
    };
    let operation = Operation::Transfer { to: to.account(), amount };
    let action = Action::Submit { client: from, operation, via: None };
    if let Err(error) = world.check(&action) {
        return Some(obstacle(&error.to_string(), OPENS_FORM, from));
    }
    let (name, about) = (format!("Pay {to} {amount}"), format!("from {from}"));
    Some(entry(Group::Do, Icon::Pay, &name, &about, Command::Act(action)))
}

/// Returns the entry that says why a payment is not possible. It opens the payer's form.
fn obstacle(reason: &str, about: &str, payer: ClientId) -> Entry {
    entry(Group::Do, Icon::Warning, &sentence(reason), about, Command::ShowPaymentForm(Some(payer)))
}

/// Parses `3 servers` or `eight clients`. A size that is not valid leads to the form instead.
fn cluster_size(world: &World, words: &[&str]) -> Option<Entry> {
    let words: Vec<&str> =
        words.iter().copied().filter(|word| !is_among(SIZE_WORDS, word)).collect();
    let [one, other] = words[..] else { return None };
    let (size, noun) = match parse_size(one) {
        Some(size) => (size, other),
        // In the singular, `server 3` names a server.
        None => (parse_size(other).filter(|_| one.ends_with('s'))?, one),
    };
    let current = current_config(world);
    let (config, noun, max, panel) = match noun.trim_end_matches('s') {
        "server" | "node" | "replica" => {
            (Config { servers: size, spares: 0, ..current }, "server", MAX_SERVERS, Panel::Settings)
        }
        "client" | "account" => {
            (Config { clients: size, ..current }, "client", MAX_CLIENTS, Panel::Members)
        }
        _ => return None,
    };
    if !(1..=max).contains(&size) || !config.validate_new().is_empty() {
        let (about, form) = (format!("1 to {max} {noun}s"), Command::Show(Some(panel)));
        return Some(entry(Group::Do, Icon::Show, &format!("Change the {noun}s"), &about, form));
    }
    let name = format!("Start again with {}", count(size.into(), noun));
    let about = "a new bank; Settings can undo it";
    Some(entry(Group::Do, Icon::Restart, &name, about, Command::ResetWith(Box::new(config))))
}

/// Parses a number in digits or in words. It saturates, because the maximum is too large anyway.
fn parse_size(word: &str) -> Option<u8> {
    if word.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some(word.parse().unwrap_or(u8::MAX));
    }
    (1..=9).find(|size| number(usize::from(*size)) == word)
}
