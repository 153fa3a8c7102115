//! The sentences about clients' requests.

use super::{FORGOTTEN, Speaker, Subject, Wording};
use crate::decision::{RefusedPayment, RetryCause};
use crate::words::in_words;
use raftbank_bank::bank::{Invalid, Refusal, Reply, RequestId, Verdict};
use raftbank_bank::base::{Rule, ServerId};
use raftbank_text::{capitalize, plural};

impl Speaker<'_> {
    pub(super) fn forwarding(&self, id: RequestId, leader: ServerId) -> Wording {
        let forwards = self.they("forward", "forwarded");
        let reason = format!("Only a leader adds blocks, and {leader} is the one that it follows.");
        Wording::new(format!("{forwards} {}’s request to {leader}.", id.client), reason)
            .at_server(leader)
            .in_paper("5.1")
            .in_code("on_client_request")
    }

    pub(super) fn holding(&self, id: RequestId) -> Wording {
        let statement = format!("{} {}’s request for later.", self.they("keep", "kept"), id.client);
        let knows = self.then("knows", "knew");
        let reason = format!("It {knows} no leader, and no request can be answered without one.");
        Wording::new(statement, reason).at_server(self.server()).in_paper("8")
    }

    pub(super) fn reply(
        &self,
        Reply { id, verdict }: Reply,
        payment: Option<RefusedPayment>,
    ) -> Wording {
        let client = id.client;
        let which =
            payment.map_or_default(|payment| format!(" of {} to {}", payment.amount, payment.to));
        let refuses = format!("{} {client}’s payment{which}.", self.they("refuse", "refused"));
        let tells = |what: &str| format!("{} {client} {what}.", self.they("tell", "told"));
        let wording = match verdict {
            Verdict::Refused { height, refusal: Refusal::InsufficientFunds { balance } } => {
                let overtaken = match payment.and_then(|payment| payment.overtaken_by) {
                    None | Some(0) => String::new(),
                    Some(number) => format!(
                        "{} later {} of {client}’s arrived first. ",
                        capitalize(in_words(number)),
                        plural(number, "payment", "payments")
                    ),
                };
                let record = if self.is_on(Rule::ReceiptsInLog) {
                    format!("Block {height} records the refusal, so a retry gets the same answer.")
                } else {
                    "The rule to record a refusal in a block is off, so a retry may succeed.".to_owned()
                };
                Wording::new(
                    refuses,
                    format!("Insufficient funds: {client} had {balance}. {overtaken}{record}"),
                )
            }
            Verdict::Invalid { reason: Invalid::AboveSupply } => Wording::new(
                refuses,
                "The amount is more than the whole bank holds, so no block is needed to refuse it.",
            ),
            Verdict::Invalid { reason } => {
                Wording::new(refuses, format!("It can never be valid: {reason}."))
            }
            Verdict::Balance { committed, height, .. } => {
                let check = if self.is_on(Rule::ReadConfirmation) {
                    "Any server may answer, once a majority has confirmed that it misses no payment."
                } else {
                    "The rule to confirm who leads is off, so a newer leader may have later payments."
                };
                let reason = format!("That is the balance after block {height}. {check}");
                Wording::new(tells(&format!("that the balance is {committed}")), reason)
                    .in_paper("8")
            }
            Verdict::Stale { .. } => Wording::new(
                tells("that the outcome is unknown"),
                "It has no record of this serial number, so it cannot tell whether the payment was made.",
            )
            .in_paper("8"),
            Verdict::Busy | Verdict::Committed { .. } => {
                Wording::new(tells("to try again later"), "Its queue of requests is full.")
            }
        };
        wording.pointing(client, Subject::Client(client))
    }

    pub(super) fn repeat(&self, Reply { id, verdict }: Reply) -> Wording {
        let recognizes = self.they("recognize", "recognized");
        let outcome = match verdict {
            Verdict::Committed { height } => format!("paid in block {height}"),
            _ => "refused".to_owned(),
        };
        let reason = format!(
            "The request with serial number {} was already {outcome}. So it only repeats the reply, \
             and moves no money.",
            id.seq
        );
        Wording::new(format!("{recognizes} {}’s request as a repeat.", id.client), reason)
            .pointing(id.client, Subject::Client(id.client))
            .in_paper("8")
    }

    pub(super) fn retry(&self, id: RequestId, to: ServerId, cause: Option<RetryCause>) -> Wording {
        let cause = match cause {
            Some(RetryCause::NoReply) => "No reply came in time.".to_owned(),
            Some(RetryCause::Busy(server)) => format!("{server} was too busy."),
            Some(RetryCause::Recovery) => "No reply had come when the page was closed.".to_owned(),
            None => FORGOTTEN.to_owned(),
        };
        let safety = if self.is_on(Rule::ExactlyOnce) {
            "The request keeps its serial number, so the bank carries it out only once."
        } else {
            "The rule that recognizes a repeat is off, so a payment may be made twice."
        };
        let statement =
            format!("{} {} again, this time {to}.", id.client, self.verb("ask", "asked"));
        Wording::new(statement, format!("{cause} {safety}"))
            .pointing(id.client, Subject::Client(id.client))
            .in_paper("8")
    }
}
