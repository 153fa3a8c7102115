//! Finds the result of an attack that has lost no money.
//!
//! The trace forgets old events, so the evidence is what the run's history keeps: its *marks*
//! (bookmarks on commits, crashes and the like), its *leader spans* (who led when) and the blocks
//! that were dropped. These reach to the end of the branch, so whatever follows the moment that is
//! shown is left out.

use super::attack::Attack;
use super::{Kind, Outcome, Row, SEQUENCE};
use crate::features::sidebar::{Absence, Claim, Headline};
use crate::model::queries::actions::is_cut;
use crate::model::queries::logs::Logs;
use crate::model::queries::{faults, lies, members, running};
use crate::text::prose::{NBSP, number};
use raftbank_bank::bank::{self, Operation, Verdict};
use raftbank_bank::base::{Index, Rule, ServerId, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client::Status;
use raftbank_sim::check::Committed;
use raftbank_sim::sim::history::{Branches, LeaderSpan, MarkKind};
use raftbank_sim::sim::{ActionKind, Simulation, Stamped, World};
use raftbank_text::time::seconds;
use raftbank_text::{count, plural, thousands};
use raftbank_view::Tally;

pub(crate) const NO_LOSS: &str = "No money was lost.";

/// An outcome, with the result or with what it waits for.
type Finding = (Outcome, String);

fn known(result: impl Into<String>) -> Option<Finding> {
    Some((Outcome::Survived, result.into()))
}

fn awaited(reason: impl Into<String>) -> Option<Finding> {
    Some((Outcome::Open, reason.into()))
}

/// Builds an attack's row. `headline` is the present state of the cluster, on which only the result
/// of the newest attack may rest.
pub(super) fn row(
    attack: &Attack,
    subject: &str,
    branches: &Branches,
    headline: &Headline,
    is_newest: bool,
) -> Row {
    // Each kind of fault has evidence of its own.
    let world = branches.shown().world();
    let on_leader = || succession(attack, attack.leader?, branches, headline, is_newest);
    let kind = SEQUENCE.iter().copied().find(|kind| (kind.definition().is_shown_by)(attack));
    let specific = match attack.action {
        _ if attack.is_power_cut => power_cut(attack, branches, is_newest),
        ActionKind::Edit { server, .. } => forgery(attack, server, branches, is_newest),
        ActionKind::Lie { server, .. } => lie(server, branches),
        _ => on_leader(),
    };
    let is_known = matches!(specific, Some((Outcome::Survived, _)));
    let is_lie = kind == Some(Kind::Lie);
    let stays_open =
        !is_known && (is_lie || (attack.is_power_cut && running(world).next().is_none()));

    // Nothing is awaited from a bank that stands still, except for a liar's next move and for the
    // power. Any other attack is survived once the bank can commit again.
    let (outcome, mut result) = match (specific, standstill(world, headline)) {
        (Some(finding), _) if stays_open => finding,
        (_, Some(sentence)) if is_newest => (Outcome::Survived, sentence),
        (Some(finding), standstill) if is_known || standstill.is_none() => finding,
        _ => match headline.leadership {
            Claim::Leads(leader) if is_newest => {
                (Outcome::Survived, format!("No money was lost, and {leader} leads a majority."))
            }
            _ if is_newest && !has_committed_since(attack, branches) => {
                (Outcome::Open, "No leader can commit yet.".to_owned())
            }
            _ => (Outcome::Survived, NO_LOSS.to_owned()),
        },
    };
    if kind == Some(Kind::Crash) && is_known && branches.shown().checkers().is_clean() {
        result.extend(payment_at_stake(attack, world));
    }
    let description = attack.description(subject, branches.shown().checkers().committed());
    Row {
        id: Some(attack.turn),
        completes: kind.filter(|_| is_known),
        is_lie,
        description,
        result,
        outcome,
    }
}

/// Says what a bank is waiting for, if it can neither commit nor elect a leader.
pub(crate) fn standstill(world: &World, headline: &Headline) -> Option<String> {
    let condition = match headline.leadership {
        Claim::TooDamaged(_) => "while so many disks are damaged".to_owned(),
        Claim::NoMajority { .. } | Claim::AllDown => {
            let view = world.view();
            let state = if headline.servers(Absence::Paused).is_empty() { "up" } else { "running" };
            match Tally::of(&members(world), |id| view.is_running(id)).missing() {
                0 if is_cut(world) => "until a majority is connected".to_owned(),
                0 => "for now".to_owned(),
                missing => {
                    let servers = plural(missing, "server is", "servers are");
                    format!("until {} more {servers} {state}", number(missing))
                }
            }
        }
        _ => return None,
    };
    Some(format!("Nothing can be committed {condition}."))
}

/// Reports the election that followed an attack on the leader `old`, and whether a cut forked the
/// chain. Returns `None` if the attack did not cost it the leadership.
fn succession(
    attack: &Attack,
    old: LeaderSpan,
    branches: &Branches,
    headline: &Headline,
    is_newest: bool,
) -> Option<Finding> {
    let (simulation, world) = (branches.shown(), branches.shown().world());
    let later = &world.actions()[attack.end..];

    // The successor is the first leader of a later term, up to the moment that is shown.
    let spans = branches.viewed().history().leader_spans().iter();
    let mut successors = spans.filter(|led| led.term > old.term && led.span.from >= attack.at);
    let successor = successors.find(|led| led.span.from <= world.now());
    let led_until = old.span.until.filter(|until| *until <= world.now());

    // A leader that has outlasted the attack is replaced later for another reason.
    let replaced_at = [led_until, successor.map(|new| new.span.from)].into_iter().flatten().min();
    if end_of_attack(later).is_some_and(|end| replaced_at.is_none_or(|at| at > end)) {
        return None;
    }
    let Some(new) = successor else {
        let is_leaderless = !matches!(headline.leadership, Claim::Leads(_));
        return if is_leaderless { awaited("There is no new leader yet.") } else { None };
    };

    // The election is the whole result, unless the old leader was cut off and could mine on.
    let micros = new.span.from.since(attack.at).0;
    let decimals = if micros < 100_000 { 3 } else { 1 };
    let delay = seconds(micros, decimals).replace(' ', &NBSP.to_string());
    let elected = format!("{} was elected {delay} later.", new.leader);
    if !matches!(attack.action, ActionKind::Partition { .. } | ActionKind::Isolate { .. }) {
        return known(elected);
    }

    if has_stranded_block(old, branches) {
        return known(format!("The chain forked. {}’s block reached no majority.", old.leader));
    }
    // A fork is ruled out once the old leader can mine no more, and the new one has committed.
    let committed = simulation.checkers().committed();
    let has_committed =
        committed.block(committed.height()).is_some_and(|tip| tip.term() >= new.term);
    // Only CheckQuorum makes a leader that is cut off step down, so only then is that awaited. An
    // edit or a repair of a disk may have erased the block that would show a fork.
    let may_step_down = world.config().rules.is_on(Rule::CheckQuorum);
    let may_have_erased = faults::edits_a_disk(later)
        || later.iter().any(|stamped| stamped.action.repaired().is_some());
    match (has_committed, led_until) {
        (true, Some(_)) if !may_have_erased && new.leader != old.leader => known(format!(
            "{} took over. {} stopped leading before it could fork the chain.",
            new.leader, old.leader
        )),
        (false, _) | (true, None) if is_newest && may_step_down => awaited(elected),
        _ => known(elected),
    }
}

/// Returns the time of the first action that may end a cut or a pause.
fn end_of_attack(later: &[Stamped]) -> Option<Time> {
    use ActionKind::{Heal, Partition, Resume, Unite};
    let is_end = |stamped: &&Stamped| {
        matches!(stamped.action.kind(), Heal | Unite | Partition { .. } | Resume { .. })
    };
    later.iter().find(is_end).map(|stamped| stamped.at)
}

/// Whether another block was committed in place of one from this leader's term.
fn has_stranded_block(old: LeaderSpan, branches: &Branches) -> bool {
    let (world, committed) = (branches.shown().world(), branches.shown().checkers().committed());
    let is_stranded = |block: &Block| {
        let winner = committed.block(block.height());
        block.term() == old.term && winner.is_some_and(|winner| winner.term() > old.term)
    };
    // Such a block is either still at the end of the old leader's log, or has been dropped.
    let logs = Logs::of(world);
    let is_still_held = logs.get(old.leader).is_some_and(|log| {
        let newest_first = (log.commit().0 + 1..=log.last.0).rev();
        let blocks = newest_first.filter_map(|index| logs.at(log, Index(index)).block());
        let mut uncommitted =
            blocks.take_while(|block| committed.block(block.height()) != Some(block));
        uncommitted.any(|block| is_stranded(&block))
    });
    let mut dropped = branches.viewed().history().dropped().up_to(world.turn());
    is_still_held || dropped.any(|dropped| is_stranded(&dropped.block))
}

/// Reports whether a server has refused its edited disk. Returns `None` if it has started.
fn forgery(
    attack: &Attack,
    server: ServerId,
    branches: &Branches,
    is_newest: bool,
) -> Option<Finding> {
    let world = branches.shown().world();
    let mut later = world.actions().iter().enumerate().skip(attack.end);
    let restart = later.find(|(_, stamped)| {
        stamped.action.kind() == ActionKind::Restart { server }
            || stamped.action.repaired() == Some(server)
    });
    let Some((position, restart)) = restart else {
        let is_down = world.server(server).is_none();
        let reason = format!("{server} reads its disk when it restarts.");
        return if is_newest && is_down { awaited(reason) } else { None };
    };

    // A restart that fails leaves a `Crashed` mark at the restart's own turn.
    let turn_before = restart.after_steps + position as u64;
    let mark = branches.viewed().history().marks().after(turn_before)?;
    let has_refused = mark.turn == turn_before + 1
        && mark.kind == MarkKind::Crashed(server)
        && restart.action.repaired().is_none();
    let result = format!("{server} checked its disk, and refused to start.");
    if has_refused { known(result) } else { None }
}

/// Reports whether a lie is proved. Returns `None` if no proof is expected any more.
fn lie(liar: ServerId, branches: &Branches) -> Option<Finding> {
    let simulation = branches.shown();
    if lies::liars(simulation).contains(&liar) {
        return known(format!("{liar}’s own signatures prove that it lied."));
    }
    let is_lying = simulation.world().node(liar).is_some_and(|node| !node.tricks().is_empty());
    if is_lying { awaited("No lie is proved yet.") } else { None }
}

fn has_committed_since(attack: &Attack, branches: &Branches) -> bool {
    let turn = branches.shown().world().turn();
    let marks = branches.viewed().history().marks().iter().rev();
    let mut since = marks.take_while(|mark| mark.turn > attack.turn);
    since.any(|mark| mark.turn <= turn && matches!(mark.kind, MarkKind::Committed(_)))
}

/// Reports what the servers have recovered, once a leader has committed again.
fn power_cut(attack: &Attack, branches: &Branches, is_newest: bool) -> Option<Finding> {
    let (world, committed) = (branches.shown().world(), branches.shown().checkers().committed());
    let mut spans = branches.viewed().history().leader_spans().iter();
    let first_term = spans.find(|led| led.span.from > attack.at).map(|led| led.term);
    let is_new = |index: &u64| {
        committed
            .block(Index(*index))
            .zip(first_term)
            .is_some_and(|(block, term)| block.term() >= term)
    };
    match (1..=committed.height().0).rev().take_while(is_new).last() {
        Some(first_new) => known(recovered(committed, Index(first_new - 1))),
        None if !is_newest => None,
        None if running(world).next().is_none() => awaited("Only the disks are left."),
        None => awaited("No leader can commit yet."),
    }
}

/// Says how the payment ended that was made together with an attack, if its client had to ask again.
fn payment_at_stake(attack: &Attack, world: &World) -> Option<String> {
    let mut requests = world.clients().flat_map(|client| client.requests());
    let state = requests.find(|state| state.submitted_at == attack.at && state.attempts > 1)?;
    let Operation::Transfer { to, .. } = state.request.operation else { return None };
    let is_paid = matches!(state.status, Status::Done { verdict: Verdict::Committed { .. }, .. });
    is_paid.then(|| format!(" {to} was paid once."))
}

/// Whether a power cut has anything to lose, as far as the invariant checkers' copy of the
/// committed chain shows. Payments may hide under a snapshot, so that counts as yes.
pub(crate) fn has_payments(simulation: &Simulation) -> bool {
    let committed = simulation.checkers().committed();
    payments(committed, committed.height()) != Some(0)
}

/// Counts the payments that moved money up to a block. Returns `None` if a snapshot hides some.
fn payments(committed: &Committed, height: Index) -> Option<usize> {
    let applied = |index| {
        let receipts = committed.block(Index(index))?.receipts();
        Some(receipts.filter(|(_, outcome)| *outcome == bank::Outcome::Applied).count())
    };
    (0..=height.0).map(applied).sum()
}

/// Says what the chain up to a block has brought through a power cut.
pub(super) fn recovered(committed: &Committed, height: Index) -> String {
    let what = match payments(committed, height) {
        Some(0) | None => "Every balance was".to_owned(),
        Some(paid) => format!("{} {}", count(paid, "payment"), plural(paid, "was", "were")),
    };
    let total = committed.balances().iter().map(|(_, amount)| *amount).fold(0, u64::saturating_add);
    format!("{what} recovered. The total is still {}.", thousands(total))
}
