//! Checks the stories against a record of when the bank was open, which is kept after every turn and
//! shares no code with them.

use crate::features::attacks::{Attacker, Attacks};
use crate::features::story::{Card, Column, Scene, StoryRecord};
use crate::model::queries::actions::is_cut;
use crate::model::standing::Headline;
use crate::testing::play;
use crate::text::prose::duration;
use raftbank_bank::bank::{Operation, RequestId, Verdict};
use raftbank_bank::base::{Endpoint, Map, Rules, ServerId, Set, Span, Time};
use raftbank_bank::client;
use raftbank_bank::server::{Fact, Server};
use raftbank_sim::sim::history::{Branches, History, Moment};
use raftbank_sim::sim::{Action, Chaos, Simulation, Trick, World, swarm};
use raftbank_sim::trace::{EventId, EventKind};
use test_effort::effort;

/// The number of turns between two moments that are checked.
const STRIDE: u64 = 29;

#[derive(Default)]
struct Truth {
    /// The leader that could commit after each turn, with the turn's last event and its time.
    turns: Vec<(EventId, Time, Option<ServerId>)>,
    replies: Map<RequestId, (Verdict, u32)>,
    /// The events of overwrites and of wins.
    overwrites: Vec<EventId>,
    wins: Vec<EventId>,
}

/// Finds the leader with which a majority would store a new block.
fn able_leader(world: &World) -> Option<ServerId> {
    let leader = world.leaders().max_by_key(|leader| leader.raft().term())?;
    let passes = |from, to| {
        from == to || world.channel().passes(Endpoint::Server(from), Endpoint::Server(to)).is_ok()
    };
    let stores = |id: &&ServerId| {
        let is_willing = |voter: &Server| voter.raft().term() <= leader.raft().term();
        world.server(**id).is_some_and(is_willing)
            && !world.node(**id).unwrap().is_paused()
            && passes(leader.id(), **id)
            && passes(**id, leader.id())
    };
    let is_majority =
        |voters: &Set<ServerId>| 2 * voters.iter().filter(stores).count() > voters.len();
    let (node, members) = (world.node(leader.id())?, leader.raft().membership());
    let works = !node.is_paused() && !node.tricks().contains(&Trick::IgnorePayments);
    (works
        && is_majority(members.voters())
        && (!members.is_joint() || is_majority(members.outgoing())))
    .then_some(leader.id())
}

impl Truth {
    fn observe(&mut self, simulation: &Simulation) {
        let (world, trace) = (simulation.world(), simulation.trace());
        for event in trace.after(self.turns.last().map_or(EventId(0), |turn| turn.0)) {
            match event.kind {
                EventKind::Client(_, client::Event::Answered { id, verdict, attempts, .. }) => {
                    self.replies.entry(id).or_insert((verdict, attempts));
                }
                EventKind::Server(_, Fact::Truncated(_)) => self.overwrites.push(event.id),
                EventKind::Server(_, Fact::BecameLeader(_)) => self.wins.push(event.id),
                _ => {}
            }
        }
        self.turns.push((trace.last_id(), world.now(), able_leader(world)));
    }

    /// Returns the position of the first turn that has this event or a later one.
    fn turn_of(&self, event: EventId) -> usize {
        self.turns.partition_point(|turn| turn.0 < event)
    }

    /// Adds up the closures that have ended in the turns from `first` to `last`.
    fn closed_for(&self, first: usize, last: usize) -> Option<Span> {
        let openings = (first.max(1)..=last)
            .filter(|turn| self.turns[*turn].2.is_some() && self.turns[turn - 1].2.is_none());
        let length = |opening: usize| {
            let closing = self.turns[..opening]
                .iter()
                .rposition(|turn| turn.2.is_some())
                .map_or(0, |open| open + 1);
            self.turns[opening].1.since(self.turns[closing].1)
        };
        openings.map(length).reduce(|sum, next| sum + next)
    }

    /// Judges the outcome and the ending of a story without a request, which has these events.
    fn judge(&self, events: (EventId, EventId), outcome: &str, ending: &str) -> bool {
        let (first, last) = (self.turn_of(events.0), self.turn_of(events.1));
        let (before, after) = (self.turns[first.saturating_sub(1)].2, self.turns[last].2);
        let has = |all: &[EventId]| all.iter().any(|event| (events.0..=events.1).contains(event));
        let closed_for = self.closed_for(first, last);
        let is_outcome_true = match outcome {
            "the bank closed" | "the leader stepped down" => before.is_some() && after.is_none(),
            "the bank stayed closed" => before.is_none() && after.is_none(),
            "the bank opened" => before.is_none() && after.is_some(),
            "the bank stayed open" | "caught up" => {
                before.is_some() && before == after && closed_for.is_none()
            }
            "a fork ended" => after.is_some() && has(&self.overwrites),
            "two leaders" => after.is_some() && has(&self.wins),
            "closed for a while" => before.is_some() && after.is_some() && closed_for.is_some(),
            "amid random faults" => true,
            other => {
                after.is_some_and(|leader| other == format!("{leader} took over"))
                    && before != after
            }
        };
        let names_leader = after.is_some_and(|leader| {
            ending.contains(&format!(" {leader} leads."))
                || ending.contains(&format!(" {leader} still leads."))
        });
        let is_ending_true = match closed_for {
            _ if ending.contains("stayed open") => closed_for.is_none() && names_leader,
            Some(span) if ending.contains("was closed for") => {
                ending.contains(&format!(" {}.", duration(span))) && names_leader
            }
            _ => {
                !ending.contains("was closed for") && !(ending.contains("until") && after.is_some())
            }
        };
        is_outcome_true && is_ending_true
    }

    fn request_outcome(&self, id: RequestId) -> String {
        match self.replies.get(&id) {
            None => "waiting".into(),
            Some((Verdict::Committed { .. }, 1)) => "paid".into(),
            Some((Verdict::Committed { .. }, _)) => "paid once, after a retry".into(),
            Some((Verdict::Balance { committed, .. }, _)) => format!("was told {committed}"),
            Some((Verdict::Refused { .. } | Verdict::Invalid { .. }, _)) => "refused".into(),
            Some(_) => "outcome unknown".into(),
        }
    }
}

/// Plays a random run turn by turn, and shows `inspect` some of its moments.
fn visit(
    seed: u64,
    mut inspect: impl FnMut(&Branches, &StoryRecord, &Truth),
) -> (Branches, StoryRecord) {
    let run = swarm::sample(seed, Rules::ALL_ON);
    let replay = run.clone().replay().unwrap();
    let mut bank = Branches::new(History::new(replay.simulation().clone()));
    let (mut record, mut truth) = (StoryRecord::default(), Truth::default());
    truth.observe(bank.shown());
    let mut actions = run.actions.iter().peekable();
    while actions.peek().is_some() {
        bank.drive_live(|tip| {
            match actions.next_if(|next| next.after_steps == tip.world().steps()) {
                Some(next) => {
                    tip.set_clock(next.at);
                    tip.act(next.action.clone()).unwrap();
                }
                None => assert!(tip.step()),
            }
        });
        truth.observe(bank.shown());
        if bank.shown().world().turn().is_multiple_of(STRIDE) {
            record.update(&bank, Attacker::Visitor);
            inspect(&bank, &record, &truth);
        }
    }
    record.update(&bank, Attacker::Visitor);
    (bank, record)
}

fn column(bank: &Branches, record: &StoryRecord) -> Column {
    let attacks = Attacks::default();
    Column::of(&Scene { branches: bank, record, attacks: &attacks }.shown(None).unwrap(), None)
}

#[test]
fn each_standing_duration_and_outcome_agrees_with_the_trace() {
    let (mut moments, mut durations, mut outcomes) = (0, 0, Set::new());
    for seed in 100..effort(145, 300) {
        visit(seed, |bank, record, truth| {
            let (world, attacks) = (bank.shown().world(), Attacks::default());
            let context = format!("seed {seed} at {}", world.now());
            let standing = Headline::of(world).now();
            let is_open = standing.starts_with("The bank is open.");
            assert_eq!(is_open, able_leader(world).is_some(), "{context}");
            assert!(is_cut(world) || !standing.contains("network is cut"), "{context}");

            let scene = Scene { branches: bank, record, attacks: &attacks };
            for shown in scene.stories().take(3) {
                let (card, outcome) = (Card::of(&shown, None), shown.line().outcome.words);
                let ending = card.ending.clone().unwrap_or_default();
                match card.request {
                    Some((id, _)) => assert_eq!(outcome, truth.request_outcome(id), "{context}"),
                    None => assert!(
                        truth.judge((shown.story.first, shown.last), &outcome, &ending),
                        "{context}: {outcome}, {card:#?}"
                    ),
                }
                durations += usize::from(ending.contains("was closed for"));
                outcomes.insert(outcome.replace(char::is_numeric, ""));
            }
            moments += 1;
        });
    }
    println!("{moments} moments, {durations} durations, {outcomes:?}");
    assert!(moments > 2_000 && durations > 100 && outcomes.len() >= 10);
}

/// An open bank pays, and one that waits for the end of a fault does not.
#[test]
fn the_standing_keeps_its_word() {
    let (mut paid, mut unpaid) = (0, 0);
    for seed in 100..effort(108, 160) {
        let mut last_service = None;
        visit(seed, |bank, _, _| {
            let (mut copy, service) =
                (bank.shown().world().clone(), Headline::of(bank.shown().world()).service);
            let is_honest = copy.nodes().all(|(_, node)| node.tricks().is_empty());
            if last_service.replace(service) == Some(service)
                || copy.chaos() != Chaos::Off
                || !is_honest
            {
                return;
            }
            let client = copy.clients().next().unwrap().id();
            let operation = Operation::Transfer {
                to: copy.clients().last().unwrap().id().account(),
                amount: 1,
            };
            if copy.act(Action::Submit { client, operation, via: able_leader(&copy) }).is_err() {
                return;
            }
            let id = copy.client(client).unwrap().requests().last().unwrap().request.id;
            let (end, mut is_paid, mut has_changed) = (copy.now() + Span::secs(5), false, false);
            while !is_paid && !has_changed && copy.step_by(end) {
                has_changed = Headline::of(&copy).service != service;
                is_paid = copy.drain_events().iter().any(|event| {
                    matches!(&event.kind, EventKind::Server(_, Fact::Applied { block, .. }) if block.body().transactions.iter().any(|payment| payment.id == id))
                });
            }
            assert!(!is_paid || has_changed || service.is_open(), "seed {seed} at {}", copy.now());
            paid += usize::from(is_paid);
            unpaid += usize::from(!service.is_open());
        });
    }
    assert!(paid > 10 && unpaid > 10, "{paid}, {unpaid}");
}

#[test]
fn random_faults_are_known_after_more_presses_than_stories_are_kept() {
    let payments = "Alice: transfer Bob 1; run 20ms; Bob: transfer Alice 1; run 20ms; ".repeat(60);
    let bank = play(&format!("cluster leader=S1; chaos hostile; {payments}run 1s"));
    let mut record = StoryRecord::default();
    record.update(&bank, Attacker::Visitor);
    let scene = Scene { branches: &bank, record: &record, attacks: &Attacks::default() };
    assert!(scene.shown(None).unwrap().story.is_chaotic);
}

#[test]
fn the_stories_are_the_same_whenever_they_are_read() {
    for seed in 100..effort(106, 140) {
        let mut shown = Vec::new();
        let (mut bank, record) = visit(seed, |bank, record, _| {
            shown.push((bank.shown().world().turn(), column(bank, record)))
        });
        if bank.shown().trace().forgotten() == 0 && bank.shown().world().actions().len() <= 90 {
            let mut at_once = StoryRecord::default();
            at_once.update(&bank, Attacker::Visitor);
            assert_eq!(column(&bank, &at_once), column(&bank, &record), "seed {seed}");
        }
        for (turn, then) in shown.iter().rev().step_by(17).take(6) {
            let mut seek = bank.viewed().seek(Moment::Turn(*turn));
            while !seek.advance(bank.viewed().history().tip(), 1_000) {}
            bank.look_at(bank.viewed().id(), seek.into_simulation());
            let mut again = column(&bank, &record).card;
            again.offer.clone_from(&then.card.offer);
            assert_eq!(again, then.card, "seed {seed}, turn {turn}");
        }
    }
}
