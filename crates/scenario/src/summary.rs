//! Sums a run up: what became of its payments, and which servers differ from the bank.

use super::Past;
use super::chain_end::ChainEnd;
use raftbank_bank::base::{Hash, Index, ServerId};
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Simulation, World};
use raftbank_text::{list, plural, thousands};

/// The number of refused lines that are named.
const LINES_NAMED: usize = 10;

/// A function that returns the hash of the bank's block at an index, if that is still known.
type HashAt<'a> = &'a dyn Fn(Index) -> Option<Hash>;

/// The lines with which a run ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The bank's balances, such as `Alice 90, Bob 110`.
    pub balances: String,
    /// For example `3 payments: 2 paid, 1 refused (line 2)`.
    pub payments: String,
    /// A line for each server that differs from the bank, or one that says that none does.
    pub servers: Vec<String>,
}

impl Summary {
    /// Sums up the run that `past` has followed. `lines` has the line of each payment, if they come
    /// from a file of payments.
    pub fn of(simulation: &Simulation, past: &Past, lines: &[usize]) -> Self {
        let world = simulation.world();
        let bank = past.chain.end(world);
        let hash_at = |height| past.chain.hash_at(simulation, height);
        let differences =
            world.nodes().filter_map(|(id, _)| difference(world, id, bank.as_ref(), &hash_at));
        let mut servers: Vec<_> = differences.collect();
        if past.chain.is_in_doubt {
            let doubt = "an invariant was violated, so a committed payment may be lost; the bank's \
                         chain is taken to be the longest on a server that is up";
            servers.insert(0, doubt.to_owned());
        } else if servers.is_empty() {
            servers.push("every server has the bank's chain and balances".to_owned());
        }
        let balances = bank.map_or("no server is up".to_owned(), |bank| bank.each_balance());
        Self { balances, payments: payments(past, lines), servers }
    }
}

fn payments(past: &Past, lines: &[usize]) -> String {
    let (sent, paid, refused) = (past.tally.sent, past.tally.paid, past.tally.refused.len());
    if sent == 0 {
        return "no payments".to_owned();
    }
    let number = |count: usize| thousands(count as u64);
    let mut text = format!(
        "{} {}: {} paid, {} refused",
        number(sent),
        plural(sent, "payment", "payments"),
        number(paid),
        number(refused)
    );
    let refused_lines = past.tally.refused.iter().filter_map(|position| lines.get(*position));
    let mut named: Vec<_> = refused_lines.take(LINES_NAMED).map(usize::to_string).collect();
    if !named.is_empty() {
        if refused > named.len() {
            named.push(format!("{} more", number(refused - named.len())));
        }
        text += &format!(" ({} {})", plural(refused, "line", "lines"), list(named));
    }
    match sent - paid - refused {
        0 => text,
        open => format!("{text}, {} not committed", number(open)),
    }
}

/// Says how a server differs from the bank, if it does.
fn difference(
    world: &World,
    id: ServerId,
    bank: Option<&ChainEnd>,
    hash_at: HashAt,
) -> Option<String> {
    let Some((server, bank)) = world.server(id).zip(bank) else {
        return Some(match (world.recover(id), bank) {
            (Ok(stored), Some(bank)) => {
                format!("{id} is down: its disk has {}", chain(&stored, bank, hash_at))
            }
            (Ok(_), None) => format!("{id} is down"),
            (Err(_), _) => format!("{id} is down, and its disk cannot be read"),
        });
    };
    let applied = ChainEnd::applied_by(server);
    if applied == *bank && server.tip().height() == bank.height {
        return None;
    }
    let how = if world.view().is_member(id) { "differs" } else { "is not a member" };
    let mut blocks = chain(server, bank, hash_at);
    if applied.height < server.tip().height().min(bank.height) {
        blocks += &format!(", but has applied only those up to {}", applied.height);
    }
    Some(format!("{id} {how}: it has {blocks}; its balances are {}", applied.each_balance()))
}

/// Compares a server's blocks with the bank's, to complete the sentence "it has …".
fn chain(server: &Server, bank: &ChainEnd, hash_at: HashAt) -> String {
    let (last, committed) = (server.tip().height(), bank.height);
    // A hash covers all earlier blocks, so the two chains differ from the fork on.
    let differs = |height: &Index| {
        let hashes = server.block_at(*height).map(|block| block.hash()).zip(hash_at(*height));
        hashes.is_some_and(|(own, of_bank)| own != of_bank)
    };
    let fork = (1..=last.min(committed).0).rev().map(Index).take_while(differs).last();
    if let Some(fork) = fork {
        let blocks = if fork == last {
            format!("another block {fork}")
        } else {
            format!("other blocks {fork} to {last}")
        };
        format!("{blocks} than the bank (a fork)")
    } else if last < committed {
        format!("blocks only up to {last}, and the bank up to {committed}")
    } else if last == committed {
        "the bank's blocks".to_owned()
    } else if last == committed.next() {
        format!("block {last}, which is not committed")
    } else {
        format!("blocks {} to {last}, which are not committed", committed.next())
    }
}
