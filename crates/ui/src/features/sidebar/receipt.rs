//! Checks a payment receipt that the visitor opens: what it proves, and whether this bank's chains
//! agree.
//!
//! A receipt is an [`Excerpt`], as a server's whole log is too, so the two can be audited together.

use super::lie;
use crate::model::command::Command;
use crate::model::sidebar::{Footer, Receipt, Title, Tone};
use crate::text::typeset::typeset;
use raftbank_bank::audit::{Conviction, Evidence, Excerpt, NoProof, ParseError, Proof, Report};
use raftbank_bank::bank::{Outcome, Refusal};
use raftbank_bank::base::ServerId;
use raftbank_bank::base::verdict::Verdict;
use raftbank_bank::server::excerpt_of_disk;
use raftbank_input::Kind;
use raftbank_sim::sim::{World, chain_of_file};
use raftbank_text::{list_or_nobody, sentence};

/// The result of comparing a receipt with the bank that is shown.
enum Comparison {
    /// A server has committed its block.
    Agrees,
    /// The receipt is from this run, and conflicts with these servers' chains. `conviction` is the
    /// proof of a lie, if there is one.
    Contradicted {
        by: Vec<ServerId>,
        conviction: Option<Box<Conviction>>,
    },
    /// These servers' chains contradict it, but it may be from another run.
    Diverges(Vec<ServerId>),
    /// The file cannot be read, or proves no commit.
    NoProof(NoProof),
    OtherBank,
    NoDisk,
    /// No server has committed as far as its block.
    NotReached,
    /// The servers that have committed that far lack the blocks to compare it with.
    Pruned,
}

/// Checks a file that claims to be a receipt, or a server's chain or disk.
pub(crate) fn report(world: &World, text: &str) -> Receipt {
    let checked = parse(text).and_then(|receipt| check(world, &receipt));
    let (headline, comparison) = checked.unwrap_or_else(|why| {
        ("This receipt proves nothing.".to_owned(), Comparison::NoProof(why))
    });
    let (tone, lead_in) = match comparison.verdict() {
        Verdict::Holds => (Tone::Name, ""),
        Verdict::Broken => (Tone::Alarm, ""),
        _ => (Tone::Name, "Cannot tell."),
    };
    let signed = match &comparison {
        Comparison::Contradicted { conviction: Some(found), .. } => lie::cards(world, found),
        _ => Vec::new(),
    };
    Receipt {
        title: Title::new(tone, "A receipt").closed_by(Command::CloseReceipt),
        headline: typeset(&headline),
        signed,
        lead_in,
        explanation: typeset(&comparison.explanation()),
        footer: Footer::new("It did not leave your browser. The keys are simulated.", vec![]),
    }
}

fn parse(text: &str) -> Result<Evidence, NoProof> {
    if Kind::of(text) == Kind::Disk {
        return chain_of_file(text).map_err(NoProof::Unreadable);
    }
    Evidence::parse(text).map_err(|error| {
        NoProof::Unreadable(match error {
            ParseError::Newer(_) => error.to_string(),
            ParseError::Malformed(_) => "it was altered, or a part of it is missing".to_owned(),
        })
    })
}

/// Audits a receipt together with this bank's chains. Returns what it proves, and how it compares.
fn check(world: &World, file: &Evidence) -> Result<(String, Comparison), NoProof> {
    let receipt = &file.excerpt;
    let lineage = world.lineage();
    // Each server contributes its chain, from its disk if it is down.
    let chains = world.nodes().filter_map(|(id, node)| {
        let chain = match node.server() {
            Some(server) => server.excerpt(),
            None => excerpt_of_disk(world.setup(), node.disk()).ok()?,
        };
        Some((id, Ok(Evidence { excerpt: chain?, lineage: lineage.clone() })))
    });
    let (servers, mut files): (Vec<ServerId>, Vec<_>) = chains.unzip();
    // The receipt goes after the bank's own chains, whose memberships the audit may trust.
    let position = files.len();
    files.push(Ok(file.clone()));
    let report = Report::trusting(&files, position);
    let proof = report.files[position].clone()?;

    // The block in question is the payment's, or else the last that the file proves committed.
    let payment = receipt.request.and_then(|request| receipt.find(request).ok());
    let block =
        payment.map(|(block, ..)| block.id()).or(proof.committed).ok_or(NoProof::NotCommitted)?;

    // The receipt comes last, and pairs name the earlier file first.
    let conflicts = report.conflicts.iter().filter(|conflict| conflict.excerpts[1] == position);
    let by: Vec<ServerId> = conflicts.map(|conflict| servers[conflict.excerpts[0]]).collect();
    let diverging = report.diverging.iter().filter(|pair| pair[1] == position);
    let diverging: Vec<ServerId> = diverging.map(|pair| servers[pair[0]]).collect();
    let has_reached = |chain: &usize| {
        let committed = report.files[*chain].as_ref().ok().and_then(|proof| proof.committed);
        committed.is_some_and(|committed| committed.height >= block.height)
    };
    let reached: Vec<usize> = (0..position).filter(has_reached).collect();

    // The bank agrees only if some server has committed that far, and can still compare the blocks.
    let comparison = if receipt.bank.genesis != world.setup().genesis {
        Comparison::OtherBank
    } else if !by.is_empty() {
        let conviction = report.convictions.first().copied().map(Box::new);
        Comparison::Contradicted { by, conviction }
    } else if !diverging.is_empty() {
        Comparison::Diverges(diverging)
    } else if servers.is_empty() {
        Comparison::NoDisk
    } else if reached.is_empty() {
        Comparison::NotReached
    } else if reached.iter().all(|chain| report.apart.contains(&[*chain, position])) {
        Comparison::Pruned
    } else {
        Comparison::Agrees
    };
    Ok((headline(receipt, &proof), comparison))
}

fn headline(receipt: &Excerpt, proof: &Proof) -> String {
    let Some(Ok((block, payment, outcome))) = receipt.request.map(|request| receipt.find(request))
    else {
        return sentence(&proof.summary);
    };
    let (from, to) = (payment.from(), payment.to);
    let amount = payment.amount;
    let height = block.height();
    // Without the earlier blocks, the proof cannot show that the members were still the first ones.
    let of = if proof.assumes_first_members { " of its bank's first members" } else { "" };
    match outcome {
        Outcome::Applied => {
            format!("{from} paid {to} {amount}. A majority{of} has signed for block {height}.")
        }
        Outcome::Refused(Refusal::InsufficientFunds { balance }) => {
            format!("{from} could not pay {to} {amount}: there were only {balance}.")
        }
    }
}

impl Comparison {
    fn verdict(&self) -> Verdict {
        match self {
            Self::Agrees => Verdict::Holds,
            Self::Contradicted { .. } => Verdict::Broken,
            Self::Diverges(_)
            | Self::NoProof(_)
            | Self::OtherBank
            | Self::NoDisk
            | Self::NotReached
            | Self::Pruned => Verdict::CannotTell,
        }
    }

    fn explanation(&self) -> String {
        match self {
            Self::Agrees => "This bank agrees.".to_owned(),
            Self::Contradicted { by, conviction } => {
                let contradiction = format!(
                    "It is from this run, but the chain of {} contradicts it.",
                    list_or_nobody(by)
                );
                match conviction {
                    Some(found) => format!("{contradiction} {} lied.", found.lie.liar),
                    None => format!("{contradiction} The signatures do not show who lied."),
                }
            }
            Self::Diverges(by) => format!(
                "The chain of {} differs, which proves no lie. The receipt may come from another run \
                 with the same keys, such as a branch.",
                list_or_nobody(by)
            ),
            Self::NoProof(why) => sentence(&why.to_string()),
            Self::OtherBank => {
                "It is from another bank, so this bank knows nothing about it.".to_owned()
            }
            Self::NoDisk => {
                "No disk of this bank can be read, so there is nothing to compare.".to_owned()
            }
            Self::NotReached => {
                "This bank has not committed that block. The receipt may come from a \
                later moment, or from another run with the same keys."
                    .to_owned()
            }
            Self::Pruned => {
                "This bank has replaced those blocks by a snapshot, so it cannot compare them."
                    .to_owned()
            }
        }
    }
}
