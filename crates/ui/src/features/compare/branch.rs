//! Builds one side's picture from its chosen fork, and words the labels and notes.
//!
//! A *branch* is a fork of the chain.

use super::Moment;
use super::blocks::{card, reversals_in};
use super::card::PaymentLine;
use super::fork::Fork;
use super::grid::{Chains, Grid};
use super::partition::{self, names};
use crate::model::standing::is_paid_in;
use crate::text::prose::{count_in_words, number};
use crate::widgets::Glyph;
use raftbank_bank::bank::{Operation, refusals};
use raftbank_bank::base::ServerId;
use raftbank_nakamoto::{BlockNumber, Power, Protocol, RequestRecord, Status};
use raftbank_text::{capitalize, count, list, plural};

/// The number of newest requests that are drawn while they wait for a block: a double spend's.
const WAITING_MAX: usize = 2;

/// The things that one side's picture depends on, besides its record.
pub(super) struct Setting<'a> {
    pub width: f64,
    /// The number of Raft's voters.
    pub voters: usize,
    /// The groups of servers that can reach each other now.
    pub groups: &'a [Vec<ServerId>],
    /// Whether payments are generated automatically.
    pub has_load: bool,
}

/// Builds one side's picture: its main chain, with the fork's branch above it.
pub(super) fn grid(moment: &Moment, fork: &Fork, setting: &Setting) -> Grid {
    let (record, Fork { main, branch, .. }) = (moment.record, fork);

    // The height of a reversed payment keeps its column, however tight the picture is.
    let pinned = fork.reversal.map(|(_, number)| record.block(number).block.height().0);
    let chains = Chains { record, branch, main, pinned };
    let tips = [branch.last().copied().unwrap_or(moment.main), moment.main];
    let mut grid = Grid::of(&chains, setting.width, |block, row| card(moment, block, tips[row]));

    // Until the chain forks, only the servers can show a partition or a crash.
    if branch.is_empty() {
        grid.groups = partition::picture(moment, setting.groups);
        if setting.groups.len() > 1 {
            grid.rows[1].label.1 = "The chain has not forked yet.".to_owned();
        }
    } else {
        explain_fork(&mut grid, moment, fork, setting);
    }

    // Under load some payment always waits, and its card would only flicker.
    let shown = if setting.has_load { 0 } else { WAITING_MAX };
    for request in record.requests(moment.at).iter().rev().take(shown) {
        if let Some((row, payment)) = waiting(moment, fork, request) {
            grid.add_waiting(row, payment, setting.width);
        }
    }
    grid
}

/// Labels both rows, and says what became of the branch.
fn explain_fork(grid: &mut Grid, moment: &Moment, fork: &Fork, setting: &Setting) {
    let ever: Vec<ServerId> = moment.record.servers_ever_on(&fork.branch, moment.at).collect();
    grid.annotate(0, branch_note(moment, fork, &ever, setting.voters), setting.width);
    let retry = refused_retry(moment, &fork.branch);
    grid.annotate(1, retry.clone(), setting.width);

    // Each label has room for one remark. On a phone, that on the retry stands in for its note.
    let reversed = fork.branch.iter().map(|number| moment.record.block(*number));
    let remark_above =
        match (reversed.flat_map(|mined| reversals_in(moment, mined)).count(), fork.others) {
            (0, 0) => String::new(),
            (0, others) => format!("and {}", count(others, "more fork")),
            (payments, _) => format!("({} reversed)", count(payments, "payment")),
        };
    let remark_below = match retry {
        _ if fork.sides.as_ref().is_some_and(|sides| sides.is_superseded) => {
            "(in an earlier partition)".to_owned()
        }
        Some((refusal, _)) if grid.rows[1].note.is_none() => {
            format!("({})", refusal.trim_end_matches('.'))
        }
        _ => String::new(),
    };
    let [above, below] = labels(moment, fork, &ever);
    grid.rows[0].label = (above, remark_above);
    grid.rows[1].label = (below, remark_below);
}

/// Labels the branch and the main chain: as the sides of their partition, or else by the servers
/// that have the branch. `ever` holds those that have had it.
fn labels(moment: &Moment, fork: &Fork, ever: &[ServerId]) -> [String; 2] {
    if let Some(sides) = &fork.sides {
        return sides.groups.map(|group| partition::label(moment, group));
    }
    let holders: Vec<ServerId> = moment.holders(fork.branch[0]).collect();
    let above = match (holders.as_slice(), ever) {
        ([], []) => "Discarded".to_owned(),
        ([], _) => format!("Discarded by {}", names(ever)),
        _ => format!("Held by {}", names(&holders)),
    };
    [above, "Main chain".to_owned()]
}

/// Returns a payment that is in no block yet, and the row of the servers to which it was sent.
fn waiting(moment: &Moment, fork: &Fork, request: &RequestRecord) -> Option<(usize, PaymentLine)> {
    let Operation::Transfer { to, amount } = request.operation else { return None };
    let newest_first = moment.record.blocks(moment.at).iter().rev();
    let mut since = newest_first.take_while(|mined| mined.at >= request.at);
    if request.status(moment.at) != Status::Pending
        || since.any(|mined| raftbank_why::holds(&mined.block, request.id))
    {
        return None;
    }

    // While servers are on both rows, only the user's choice of a server tells the payment's row.
    let is_held = fork.branch.first().is_some_and(|first| moment.holders(*first).next().is_some());
    let row = match fork.sides.as_ref().filter(|_| is_held) {
        Some(sides) => {
            let server = request.via?;
            sides.groups.iter().position(|group| group.contains(&server))?
        }
        None => 1,
    };
    let from = request.id.client.account();
    Some((row, PaymentLine { glyph: Glyph::Pending, from, to, amount, others: 0 }))
}

/// Says in up to two sentences why a branch counts for nothing, has lost, or is still growing.
/// `ever` holds the servers that have had it.
fn branch_note(
    moment: &Moment,
    fork: &Fork,
    ever: &[ServerId],
    voters: usize,
) -> Option<(String, String)> {
    let (record, branch) = (moment.record, &fork.branch);
    let first = record.block(branch[0]);
    let holders: Vec<ServerId> = moment.holders(branch[0]).collect();

    // The branch competes with the main chain's blocks from the fork on. Miners go on after it has
    // lost, so it is measured against their chain of that moment.
    let lost_at = fork.lost_at.filter(|_| moment.protocol.is_some());
    let winner = lost_at.map_or(moment.main, |at| record.best(at).tip);
    let main_height = record.block(winner).block.height().0;
    let rival = (main_height + 1).saturating_sub(first.block.height().0) as usize;
    match moment.protocol {
        // Under Raft, a branch that never reached a majority was never committed.
        None => {
            let is_minority =
                record.servers(moment.at).count() == voters && 2 * ever.len() <= voters;
            let reach = format!("only {} of {voters} servers", ever.len());
            (is_minority && fork.reversal.is_none()).then(|| {
                if !holders.is_empty() {
                    let note = format!("It has reached {reach}, so it does not count.");
                    return (note, String::new());
                }
                let replaced = match rival {
                    0 => String::new(),
                    _ => format!("A later leader’s block {} replaced it.", first.block.height()),
                };
                (format!("It reached {reach}, so it never counted."), replaced)
            })
        }
        // Under Bitcoin's rule, a branch has either lost to a longer one, or is still mined on.
        Some(Protocol::LongestChain) if holders.is_empty() => (rival > branch.len()).then(|| {
            let verb = plural(rival, "beats", "beat");
            let winner = capitalize(&count_in_words(rival, "block"));
            let is_in_digits = winner.starts_with(|character: char| character.is_ascii_digit());
            let loser = if is_in_digits { branch.len().to_string() } else { number(branch.len()) };
            let switched = format!("{} switched to the longer branch.", list(ever));
            (format!("{winner} {verb} {loser}."), switched)
        }),
        Some(Protocol::LongestChain) => {
            let is_running = |id: &ServerId| {
                let mut servers = record.servers(moment.at);
                servers.any(|(server, state)| server == *id && state.power == Power::Up)
            };
            let miners: Vec<ServerId> = holders.into_iter().filter(is_running).collect();
            let verb = plural(miners.len(), "mines", "mine");
            let lengths =
                format!("It has {}, and the other has {rival}.", count(branch.len(), "block"));
            (!miners.is_empty())
                .then(|| (format!("{} {verb} on this branch.", list(&miners)), lengths))
        }
        Some(_) => None,
    }
}

/// Explains the main chain's last block, if it refuses a payment that the branch had made.
fn refused_retry(moment: &Moment, branch: &[BlockNumber]) -> Option<(String, String)> {
    let block = |number: BlockNumber| &moment.record.block(number).block;
    let (payment, outcome) = block(moment.main).receipts().next()?;
    let reason = refusals::of_outcome(outcome)?;
    let was_made = branch.iter().any(|number| is_paid_in(block(*number), payment.id));
    let refusal = format!("{}’s retry was refused.", payment.from());
    was_made.then(|| (refusal, format!("On this chain, there were {reason}.")))
}
