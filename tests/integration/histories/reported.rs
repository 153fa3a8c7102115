//! Compares the violations of Linearizability that a run reports with Porcupine's verdict.
//!
//! Porcupine is an independent checker that searches all orders of the clients' requests. A
//! violation is real only if it finds no order that explains the replies.

use super::SEEDS;
use super::generate::altered;
use super::porcupine::{accepts, accepts_in_time};
use raftbank::bank::{self, Ledger, Outcome, Refusal, Request, RequestId, Verdict};
use raftbank::base::{AccountId, Index, Rule, Rules, ServerId, Time};
use raftbank::check::history::{Answer, History, Operation, Returned};
use raftbank::check::{Checkers, Property, RuleEffect};
use raftbank::client;
use raftbank::sim::swarm::{self, Options};
use raftbank::sim::{Config, Disks, Run, World};
use raftbank::trace::{Event, EventKind};
use test_effort::effort;

#[test]
fn the_checkers_and_porcupine_agree_on_small_histories() {
    let mut violated = 0;
    for seed in 0..SEEDS {
        let history = altered(seed);
        let checkers = observe(&history);
        let is_reported =
            checkers.violations().any(|found| found.property == Property::Linearizability);
        assert_eq!(is_reported, !accepts(&history), "seed {seed}");
        assert!(!checkers.is_undecided(Property::Linearizability), "seed {seed}");
        violated += u64::from(is_reported);
    }
    assert!(violated > SEEDS / 10, "{violated}");
}

/// `LINEARIZABILITY_SEEDS=2000` checks that many runs for each rule.
#[test]
fn porcupine_confirms_the_violations_in_swarm_runs() {
    let seeds = std::env::var("LINEARIZABILITY_SEEDS").ok().map(|text| text.parse().unwrap());
    let (mut confirmed, mut too_hard) = (0, 0);
    let is_safety = |rule: &Rule| matches!(RuleEffect::of(*rule), RuleEffect::Safety(_));
    for rule in Rule::ALL.into_iter().filter(is_safety) {
        let usual = if rule == Rule::ReadConfirmation { 120 } else { effort(2, 8) };
        let seeds = seeds.unwrap_or(usual);
        let rules = Rules::ALL_ON.without(rule);
        let options = Options { rules, digest: false, sought: Some(Property::Linearizability) };
        for failure in (0..seeds).filter_map(|seed| swarm::run_with(seed, &options).err()) {
            // A run that continues from disks has only the end of its history.
            let Some((history, id)) = history_until_violation(&failure.run) else { continue };

            // Two reduced histories are quicker to search. They allow more orders, so if one of
            // them has none, neither has the whole.
            let of_account = only_account(id.client.account(), history.clone());
            let easier = [only_reply(id, of_account.clone()), of_account];
            let is_refuted = easier.iter().any(|history| accepts_in_time(history) == Some(false));
            let verdict = if is_refuted { Some(false) } else { accepts_in_time(&history) };
            match verdict {
                Some(true) => panic!("{rule}, seed {}: {}", failure.seed, failure.wrong),
                Some(false) => confirmed += 1,
                None => too_hard += 1,
            }
        }
    }
    println!("{confirmed} confirmed, {too_hard} too hard for Porcupine");
    assert!(confirmed >= effort(1, 4) && too_hard * 4 <= confirmed, "{confirmed}, {too_hard}");
}

/// Reduces a history to one reply, and the payments that overlap it with endless funds. Earlier
/// payments go into the opening balances. That only allows more orders.
fn only_reply(id: RequestId, mut history: History) -> History {
    const PLENTY: u64 = 1 << 40;
    let mut last = *history.operations.iter().find(|operation| operation.id == id).unwrap();
    history.opening.values_mut().for_each(|balance| *balance += PLENTY);
    history.operations.retain(|operation| {
        let bank::Operation::Transfer { to, amount } = operation.asked else { return false };
        let Some(Returned { at, answer }) = operation.returned else { return true };
        let is_applied = answer == Answer::Transfer(Outcome::Applied);
        if is_applied && at < last.invoked {
            *history.opening.get_mut(&operation.id.client.account()).unwrap() -= amount;
            *history.opening.get_mut(&to).unwrap() += amount;
        }
        is_applied && at > last.invoked
    });

    // A refusal states a balance too, so it is checked as a read of the raised balance.
    let returned = last.returned.as_mut().unwrap();
    if let Answer::Balance(balance)
    | Answer::Transfer(Outcome::Refused(Refusal::InsufficientFunds { balance })) =
        returned.answer
    {
        returned.answer = Answer::Balance(balance + PLENTY);
        last.asked = bank::Operation::Balance;
        history.operations.push(last);
    }
    history
}

/// Reduces a history to what concerns one account, and gives the others endless funds. That only
/// allows more orders, and leaves far fewer to try.
fn only_account(account: AccountId, mut history: History) -> History {
    let others = history.opening.iter_mut().filter(|(other, _)| **other != account);
    others.for_each(|(_, balance)| *balance = u32::MAX.into());
    history.operations.retain(|operation| {
        let pays_it =
            matches!(operation.asked, bank::Operation::Transfer { to, .. } if to == account);
        let applied = Answer::Transfer(Outcome::Applied);
        let may_be_applied = operation.returned.is_none_or(|returned| returned.answer == applied);
        operation.id.client.account() == account || (pays_it && may_be_applied)
    });
    history
}

/// Shows new checkers the requests and replies of a history, but no chain.
fn observe(history: &History) -> Checkers {
    let world = World::new(Config::default(), 1, Disks::default()).unwrap();
    let setup = world.setup();
    let opening = Ledger::open(&history.opening).unwrap();
    let mut checkers = Checkers::new(&opening, &setup.genesis, &setup.membership, 0);
    let server = ServerId::new(1).unwrap();
    let height = Index(1);
    let mut events = Vec::new();
    for Operation { id, asked, invoked, returned } in history.operations.iter().copied() {
        let request = Request { id, lowest_unanswered: 1, operation: asked, signature: None };
        events.push((invoked, id.client, client::Event::Submitted { request, to: server }));
        let Some(Returned { at, answer }) = returned else { continue };
        let verdict = match answer {
            Answer::Transfer(outcome) => outcome.verdict(height),
            Answer::Balance(held) => Verdict::Balance { committed: held, pending: held, height },
        };
        let answered = client::Event::Answered { id, from: server, verdict, attempts: 1 };
        events.push((at, id.client, answered));
    }
    events.sort_by_key(|(id, ..)| *id);
    for (id, client, event) in events {
        let kind = EventKind::Client(client, event);
        checkers.observe(&Event { id, at: Time::ZERO, cause: None, kind });
    }
    checkers
}

/// Replays a run from empty disks. Returns what its clients saw up to the reported violation, and
/// the request whose reply it concerns.
fn history_until_violation(run: &Run) -> Option<(History, RequestId)> {
    let mut replay = run.disks.is_empty().then(|| run.clone().replay().unwrap())?;
    let opening = replay.simulation().world().setup().opening.clone();
    let mut history = History { opening: opening.balances().clone(), ..History::default() };
    let mut seen = replay.simulation().trace().last_id();
    loop {
        let is_over = replay.advance_once().unwrap();
        let simulation = replay.simulation();
        simulation.trace().after(seen).for_each(|event| record(&mut history, &opening, event));
        seen = simulation.trace().last_id();
        let mut violations = simulation.checkers().violations();
        if let Some(found) = violations.find(|found| found.property == Property::Linearizability) {
            return Some((history, found.request.unwrap()));
        }
        if is_over {
            return None;
        }
    }
}

fn record(history: &mut History, opening: &Ledger, event: &Event) {
    match &event.kind {
        EventKind::Client(_, client::Event::Submitted { request, .. })
            if opening.vet(request).is_ok() =>
        {
            let asked = request.operation;
            let operation = Operation { id: request.id, asked, invoked: event.id, returned: None };
            history.operations.push(operation);
        }
        EventKind::Client(_, client::Event::Answered { id, verdict, .. }) => {
            let answer = match *verdict {
                Verdict::Committed { .. } => Answer::Transfer(Outcome::Applied),
                Verdict::Refused { refusal, .. } => Answer::Transfer(Outcome::Refused(refusal)),
                Verdict::Balance { committed, .. } => Answer::Balance(committed),
                Verdict::Invalid { .. } | Verdict::Stale { .. } | Verdict::Busy => return,
            };
            let operation = history.operations.iter_mut().find(|operation| operation.id == *id);
            operation.unwrap().returned = Some(Returned { at: event.id, answer });
        }
        _ => {}
    }
}
