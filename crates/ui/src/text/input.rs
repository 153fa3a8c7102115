//! Parsers for text fields. Their errors are sentences that the page shows as they are.

use raftbank_bank::bank::parse_amount;
use raftbank_bank::base::ClientId;
use raftbank_scenario::parse_action;
use raftbank_sim::sim::Action;
use raftbank_text::sentence;

pub(crate) fn seed(text: &str) -> Result<u64, String> {
    let text = text.trim();
    match text.parse() {
        Ok(seed) => Ok(seed),
        Err(_) if is_digits(text) => Err(format!("The largest seed is {}.", u64::MAX)),
        Err(_) => Err("A seed is a whole number, such as 42.".to_owned()),
    }
}

/// Parses an amount of money.
///
/// An amount above the balance is accepted, because only the ledger knows the balance at the moment
/// the transfer is applied. See [`warning`].
pub(crate) fn amount(text: &str) -> Result<u64, String> {
    parse_amount(text).map_err(|error| sentence(&error.to_string()))
}

pub(crate) fn action(text: &str) -> Result<Action, String> {
    parse_action(text).map_err(|error| sentence(&error.message))
}

/// Returns a warning if an amount exceeds the balance that its client's card shows.
pub(crate) fn warning(client: ClientId, amount: u64, balance: u64) -> Option<String> {
    (amount > balance).then(|| format!("{client} has only {balance}, so this may be refused."))
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeds_are_whole_numbers() {
        assert_eq!(seed(" 42 "), Ok(42));
        for text in ["", "forty", "-1", "1.5"] {
            assert!(seed(text).expect_err(text).contains("whole number"), "{text}");
        }
        assert!(seed("18446744073709551616").expect_err("too large").contains("largest"));
    }

    #[test]
    fn amount_errors_are_sentences() {
        assert_eq!(amount("10"), Ok(10));
        for text in ["", "0", "-5", "2.5", "1e3", "18446744073709551616", "ten"] {
            let message = amount(text).expect_err(text);
            let first = message.chars().next().expect("a message has letters");
            assert!(!first.is_lowercase() && message.ends_with('.'), "{text}: {message}");
        }
    }

    #[test]
    fn actions_are_scenario_text() {
        assert_eq!(action(" crash S1 "), parse_action("crash S1").map_err(|error| error.message));
        let message = action("explode").unwrap_err();
        assert!(message.starts_with("Expected an action: crash, "), "{message}");
        assert!(action("crash").unwrap_err().contains("a server, S1 to S9"));
    }

    #[test]
    fn an_amount_above_the_balance_gets_a_warning() {
        let alice = ClientId::new(1).expect("there is a first client");
        assert_eq!(warning(alice, 100, 100), None);
        let warning_text = "Alice has only 100, so this may be refused.";
        assert_eq!(warning(alice, 101, 100).as_deref(), Some(warning_text));
    }
}
