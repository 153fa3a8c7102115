//! The lines on a client's card, and their wording.

use super::{Account, Activity, Payment};
use crate::bank::Operation;
use crate::base::{AccountId, ClientId, Index, ServerId};
use crate::model::tamper::TamperedCopy;
use crate::widgets::Glyph;
use std::fmt;

/// Number of lines on a card. A line for pending requests is never left out, and may be one more.
const LINES: usize = 2;

/// One line on a client's card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Line {
    /// The balance according to a server's tampered copy of the chain.
    Tampered(ServerId, u64),
    /// The balance before committed blocks were overwritten.
    Was(u64),
    /// The number of pending requests, and the newest of them.
    Pending(usize, Operation),
    Paid(AccountId, u64),
    Received(ClientId, u64),
    Refused(Operation, &'static str),
    /// The answer to a balance check, and the index at which it was read.
    Balance(u64, Index),
}

impl Account<'_> {
    /// Returns the lines of the client's card: warnings first, then its requests, newest first.
    pub fn lines(&self, tampered: Option<&TamperedCopy>) -> Vec<Line> {
        let tampered = tampered.and_then(|copy| {
            let (_, balance) = copy.balances.iter().find(|(client, _)| *client == self.id)?;
            Some(Line::Tampered(copy.server, *balance))
        });
        let mut lines: Vec<Line> = tampered.into_iter().chain(self.was.map(Line::Was)).collect();
        let (warnings, pending, activity) = (lines.len(), self.pending(), self.activity(LINES));
        lines.extend(activity.iter().map(|activity| Line::of(self.id, *activity)));
        let Some(newest) = pending.last().map(|state| state.request) else {
            lines.truncate(LINES);
            return lines;
        };
        // The answer to a later request goes above those that still wait.
        let latest = activity.first().map(Activity::id);
        let is_overtaken = latest.is_some_and(|id| id.client == self.id && id.seq > newest.id.seq);
        let position = warnings + usize::from(is_overtaken);
        lines.insert(position, Line::Pending(pending.len(), newest.operation));
        lines.truncate(LINES.max(position + 1));
        lines
    }
}

impl Line {
    fn of(client: ClientId, activity: Activity) -> Self {
        match activity {
            Activity::Payment(Payment { to, amount, refusal: Some(reason), .. }) => {
                Self::Refused(Operation::Transfer { to, amount }, reason)
            }
            Activity::Payment(it) if it.id.client == client => Self::Paid(it.to, it.amount),
            Activity::Payment(it) => Self::Received(it.id.client, it.amount),
            Activity::Balance { balance, index, .. } => Self::Balance(balance, index),
            Activity::Rejected { request, reason } => Self::Refused(request.operation, reason),
        }
    }

    pub fn glyph(self) -> Glyph {
        match self {
            Self::Tampered(..) | Self::Was(_) => Glyph::Alert,
            Self::Pending(..) => Glyph::Pending,
            Self::Paid(..) | Self::Received(..) => Glyph::Paid,
            Self::Refused(..) => Glyph::Refused,
            Self::Balance(..) => Glyph::Balance,
        }
    }

    /// Returns the CSS class for its colour.
    pub fn class(self) -> &'static str {
        match self {
            Self::Tampered(..) | Self::Was(_) | Self::Refused(..) => "is-refused",
            Self::Pending(..) => "is-pending",
            _ => "is-done",
        }
    }

    /// Returns its text in two parts, which a narrow card puts on two rows. The second may be empty.
    pub fn parts(self) -> (String, String) {
        match self {
            Self::Tampered(server, balance) => {
                (format!("{server}’s copy"), format!("says {balance}"))
            }
            Self::Was(balance) => (format!("was {balance}"), String::new()),
            Self::Pending(1, operation) => ("pending:".to_owned(), request(operation)),
            Self::Pending(count, _) => (format!("{count} pending"), String::new()),
            Self::Paid(to, amount) => (format!("paid {amount}"), format!("to {to}")),
            Self::Received(from, amount) => (format!("received {amount}"), format!("from {from}")),
            Self::Refused(_, reason) => ("refused:".to_owned(), reason.to_owned()),
            Self::Balance(balance, index) => {
                (format!("balance {balance}"), format!("at block {index}"))
            }
        }
    }

    /// Returns its shortest text, for a card with one narrow row.
    pub fn brief(self) -> String {
        match self {
            Self::Tampered(server, balance) => format!("{server} says {balance}"),
            Self::Pending(1, _) => "pending".to_owned(),
            Self::Refused(_, reason) => reason.to_owned(),
            _ => self.parts().0,
        }
    }
}

/// Formats the whole line: `paid 10 to Bob`, `150 to Alice refused: insufficient funds`.
impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Self::Refused(operation, _) = self {
            write!(f, "{} ", request(*operation))?;
        }
        let (first, second) = self.parts();
        f.write_str(format!("{first} {second}").trim_end())
    }
}

fn request(operation: Operation) -> String {
    match operation {
        Operation::Transfer { to, amount } => format!("{amount} to {to}"),
        Operation::Balance => "balance check".to_owned(),
    }
}
