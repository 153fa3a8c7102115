//! The sidebar's contents when an invariant is violated: what happened to whom, the rule, lie or
//! edit behind it, a jump to the cause, and the way out of a broken bank.
//!
//! The checkers report the invariant and the event. The details come from that event, the trace
//! before it, and the bank's standing. Details that cannot be found are left out.

use crate::model::command::{BanksCommand, Command};
use crate::model::queries::breaches::Breaches;
use crate::model::queries::{invariants, lies};
use crate::model::sidebar::{Alarm, ButtonStyle, Footer, FooterButton, Suggestion, Title, Tone};
use crate::model::standing::repair::is_ruined;
use crate::model::standing::{BankChain, Loss, LossKind, Needs, leader, violation_about_money};
use crate::model::workspace::{Tab, WorkspaceCommand};
use crate::text::prose::{block, short_time};
use crate::widgets::Icon;
use raftbank_bank::bank::Verdict;
use raftbank_bank::base::{Endpoint, Index, Rule, ServerId, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client;
use raftbank_bank::server::{Fact, Packet, Server};
use raftbank_raft::Message;
use raftbank_sim::check::{Property, RuleEffect, Violation};
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::{Event, EventId, EventKind};

const UNKNOWN_PAST: &str = "The data that this bank started from cannot tell whether a server lied or \
                            a disk was edited. Raft tolerates neither.";

/// Returns the violation to report: preferably one that a switched-off rule would have prevented,
/// otherwise the earliest.
pub(crate) fn first(simulation: &Simulation) -> Option<&Violation> {
    let off = simulation.world().config().rules.off();
    let defended: Vec<RuleEffect> = off.map(RuleEffect::of).collect();
    let is_defended = |found: &Violation| defended.contains(&RuleEffect::Safety(found.property));
    let found = simulation.checkers().violations();
    found.min_by_key(|found| (!is_defended(found), found.event))
}

/// Suggests the way to a sound bank, after a violation that no switched-off rule would repeat.
pub(crate) fn remedy(simulation: &Simulation) -> Option<Suggestion> {
    if culprit(simulation, first(simulation)?.property).is_some() {
        return None;
    }
    let world = simulation.world();
    Some(if !is_ruined(world) {
        let about = "from its newest chain; the old bank is kept";
        Suggestion::new(Icon::Run, "Rebuild the bank", about, Command::Banks(BanksCommand::Rebuild))
    } else {
        let start = Command::Reset { seed: world.seed() };
        Suggestion::new(Icon::Run, "Start a new bank", "the old bank is kept", start)
    })
}

/// Builds the alarm for a violation. It offers to switch on the rule that is to blame. `earlier` holds
/// the lies and edits before this run.
pub(crate) fn alarm(simulation: &Simulation, found: &Violation, earlier: &Breaches) -> Alarm {
    let rules = simulation.world().config().rules;
    let rule =
        culprit(simulation, found.property).map(|off| (off, Command::Rules(rules.with(off))));
    let again = rule.clone().map(|(_, command)| {
        let name = "Run it again with the rule on";
        Suggestion::new(Icon::Fork, name, "everything else as it was", command)
    });
    let blame = breaches_before(simulation, found, earlier).describe();
    let blame = blame.or_else(|| {
        let has_past = !simulation.initial_disks().is_empty();
        (rule.is_none() && has_past).then(|| UNKNOWN_PAST.to_owned())
    });
    let all = Property::ALL.len();
    let held = all - simulation.checkers().violations().count();
    let open_safety = Command::Workspace(WorkspaceCommand::Open(Tab::Safety));
    let see = FooterButton::new("See them all", ButtonStyle::Link, open_safety);
    Alarm {
        title: Title::new(Tone::Alarm, "An invariant is violated")
            .closed_by(Command::DismissAlarm(found.event)),
        headline: describe(simulation, found),
        explanation: blame,
        rule,
        suggestions: jump_to_cause(simulation, found).into_iter().chain(again).collect(),
        footer: Footer::new(format!("{held} of {all} invariants still hold."), vec![see]),
        signed: Vec::new(),
    }
}

/// Returns the lies and edits that may have caused a violation.
fn breaches_before(simulation: &Simulation, found: &Violation, earlier: &Breaches) -> Breaches {
    let world = simulation.world();
    let mut breaches = earlier.clone();
    breaches.add_actions(world.actions().iter().take_while(|action| action.at <= found.at));
    if breaches.is_empty() {
        breaches.add_convicted(world, lies::liars(simulation).into_iter());
    }
    breaches
}

/// Returns the switched-off rule that would have protected the invariant, or else any rule that is
/// off and is no extension.
fn culprit(simulation: &Simulation, property: Property) -> Option<Rule> {
    let off = || simulation.world().config().rules.off();
    let defends = |rule: &Rule| RuleEffect::of(*rule) == RuleEffect::Safety(property);
    off().find(defends).or_else(|| off().find(|rule| !Rule::EXTENSIONS.contains(rule)))
}

/// Describes a violation in one or two sentences.
pub(crate) fn describe(simulation: &Simulation, found: &Violation) -> String {
    // Lost money matters more to a reader than the invariant that noticed it.
    let gap = Gap::of(simulation);
    match (Loss::all(simulation).first(), gap) {
        (Some(loss), Some(gap)) if gap.explains(loss) => {
            let payment = loss.payment;
            return format!("{} lost {}. {}", payment.to, payment.amount, gap.sentence());
        }
        (Some(loss), _) => return loss.describe(),
        (None, Some(gap)) if found.property != Property::StateMachineSafety => {
            return gap.sentence();
        }
        (None, _) => {}
    }
    let event = simulation.trace().get(found.event);
    let in_detail = match (found.property, event) {
        (Property::ElectionSafety, Some(event)) => two_leaders(simulation, event),
        (Property::OneVote, Some(event)) => two_votes(simulation, event),
        (Property::Linearizability, Some(event)) => stale_balance(simulation, event),
        _ => None,
    };
    in_detail.unwrap_or_else(|| in_general(found.property))
}

/// Describes a violation without its details. It names no server, because the one whose event shows
/// a violation need not be the one at fault.
fn in_general(property: Property) -> String {
    match property {
        Property::ValidChain => "A server has accepted an invalid block.".to_owned(),
        Property::StateMachineSafety => {
            "Two servers have committed different blocks at one index.".to_owned()
        }
        Property::NoPhantoms => {
            "A client can get an answer that the committed chain does not back.".to_owned()
        }
        Property::Durability => {
            "A block counts as committed, but too few disks have it.".to_owned()
        }
        _ => format!("The bank no longer guarantees this: “{}”", invariants::sentence(property)),
    }
}

/// A committed block that the leader lacked when it was elected. Its payments are not lost before
/// the leader has committed another block in its place.
struct Gap<'a> {
    leader: &'a Server,
    block: &'a Block,
}

impl<'a> Gap<'a> {
    /// Finds the first such block. One under the leader's snapshot cannot be checked.
    fn of(simulation: &'a Simulation) -> Option<Self> {
        let mut violations = simulation.checkers().violations();
        violations.find(|found| found.property == Property::LeaderCompleteness)?;
        let leader = leader(simulation.world(), Needs::Role)?;
        let observed = BankChain::of(simulation).observed();
        let indexes = (leader.base().0 + 1..=observed.height().0).map(Index);
        let block = indexes.filter_map(|index| observed.block(index)).find(|block| {
            block.term() < leader.raft().term() && leader.block_at(block.height()) != Some(block)
        })?;
        Some(Self { leader, block })
    }

    fn explains(&self, loss: &Loss) -> bool {
        loss.kind == LossKind::Moved(0) && loss.payment.index() == Some(self.block.height())
    }

    fn sentence(&self) -> String {
        let (leader, index) = (self.leader, self.block.height());
        let own = leader.block_at(index).filter(|block| block.term() == leader.raft().term());
        let another = if own.is_some() { " and wrote another in its place" } else { "" };
        format!("{} became leader without the committed {}{another}.", leader.id(), block(index))
    }
}

/// Names the earlier leader of the term that `event` elects another one for.
fn two_leaders(simulation: &Simulation, event: &Event) -> Option<String> {
    let won = |event: &Event| match event.kind {
        EventKind::Server(server, Fact::BecameLeader(term)) => Some((server, term)),
        _ => None,
    };
    let (now, term) = won(event)?;
    let mut before = simulation.trace().iter().rev().skip_while(|other| other.id >= event.id);
    let is_other = |(other, of): &(ServerId, Term)| *of == term && *other != now;
    let (former, _) = before.find_map(|event| won(event).filter(is_other))?;
    Some(format!("{former} and {now} have both led term\u{a0}{term}."))
}

/// Returns the voter, the candidate and the term, if the event sends a granted vote.
fn vote(event: &Event) -> Option<(ServerId, ServerId, Term)> {
    let EventKind::Sent(envelope) = &event.kind else { return None };
    let Packet::Raft(Message::RequestVoteReply(reply), _) = &*envelope.packet else { return None };
    let Endpoint::Server(voter) = envelope.from else { return None };
    let Endpoint::Server(candidate) = envelope.to else { return None };
    (reply.granted && !reply.pre_vote).then_some((voter, candidate, reply.term))
}

/// Names the earlier candidate for whom the voter of `event` voted in the same term.
fn two_votes(simulation: &Simulation, event: &Event) -> Option<String> {
    let (voter, other, term) = vote(event)?;
    let mut before = simulation.trace().iter().filter(|other| other.id < event.id).filter_map(vote);
    let (_, one, _) = before.find(|(by, to, of)| (*by, *of) == (voter, term) && *to != other)?;
    Some(format!("{voter} voted twice in term\u{a0}{term}: for {one} and for {other}."))
}

/// Describes `event` if it gives a client a balance from before the newest committed block.
fn stale_balance(simulation: &Simulation, event: &Event) -> Option<String> {
    use client::Event::Answered;
    let EventKind::Client(client, answer) = &event.kind else { return None };
    let Answered { from, verdict: Verdict::Balance { height, .. }, .. } = answer else {
        return None;
    };
    let is_outdated = *height < BankChain::of(simulation).height();
    is_outdated.then(|| format!("{from} told {client} a balance from an outdated chain."))
}

/// Suggests jumping to the vote that elected a leader without a committed block, or else to the
/// violating event.
fn jump_to_cause(simulation: &Simulation, found: &Violation) -> Option<Suggestion> {
    let go = |name, about, to: EventId| {
        Some(Suggestion::new(Icon::Restart, name, about, Command::Jump(to.0)))
    };
    if let Some((event, voter, leader)) = wrong_vote(simulation) {
        let about = format!("{voter} voted for {leader} at {}", short_time(event.at));
        return go("Go to the vote that did it", about, event.id);
    }
    let trace = simulation.trace();
    // The headline tells of lost money first, and that may come long after the first violation.
    let found = violation_about_money(simulation).unwrap_or(found);
    // The cause of a violation that the servers started with lies before this run.
    let event = trace.get(found.event).filter(|event| event.at > Time::ZERO)?;
    // If the violation is the newest event, the visitor is there already, so its cause is offered.
    match event.cause {
        Some(cause) if trace.last_id() == event.id => {
            go("Go one step back", format!("at {}", short_time(trace.get(cause)?.at)), cause)
        }
        _ => go(
            "Go to the moment",
            format!("an invariant was violated at {}", short_time(event.at)),
            event.id,
        ),
    }
}

/// Finds the first vote for a leader that lacks a committed block, by a server that had the block.
fn wrong_vote(simulation: &Simulation) -> Option<(&Event, ServerId, ServerId)> {
    let world = simulation.world();
    // With the election restriction, every vote was right for the logs as they were then.
    if world.config().rules.is_on(Rule::ElectionRestriction) {
        return None;
    }
    let gap = Gap::of(simulation)?;
    let (leader, term) = (gap.leader.id(), gap.leader.raft().term());
    let trace = simulation.trace();
    let had = |server: ServerId, by: EventId| {
        trace.iter().take_while(|event| event.id < by).any(|event| match &event.kind {
            EventKind::Server(who, Fact::Appended(block)) => *who == server && block == gap.block,
            _ => false,
        })
    };
    trace.iter().find_map(|event| {
        let (voter, candidate, of) = vote(event)?;
        let is_match = candidate == leader && of == term && had(voter, event.id);
        is_match.then_some((event, voter, leader))
    })
}
