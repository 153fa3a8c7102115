//! Checks the answers of "Why?" against the world: asks every question at random moments of random
//! runs, and verifies each answer's claim, evidence and remedies.
//!
//! The full text of sample answers is in `tests/data/why`, which `scenarios.rs` plays. The
//! submodules assert the key sentences of answers about requests.

mod balance_checks;
mod refused_payments;
mod sentences;

use raftbank::bank::RequestId;
use raftbank::base::random::stream;
use raftbank::base::{Hash, Index, Rule, Rules, ServerId, Set, Span};
use raftbank::client::Status;
use raftbank::disk::layout::ServerKey;
use raftbank::raft::Role;
use raftbank::scenario::{Scenario, play_exactly};
use raftbank::server::Fact;
use raftbank::sim::{Action, Node, Simulation, World, swarm};
use raftbank::trace::{DiskRecord, Event, EventId, EventKind, Trace};
use raftbank::why::{Answer, Claim, Fix, Question, Reason, Remedy, answer};
use rand::RngExt;
use test_effort::{effort, on_all_cores};

/// The approximate number of moments per run at which questions are asked.
const MOMENTS: u64 = 20;

#[test]
fn every_answer_is_true() {
    let runs = on_all_cores(0..effort(3, 60), |seed| check_run(seed, Rules::ALL_ON));
    let claim_kinds: Set<String> = runs.into_iter().flatten().collect();
    // The full number of runs produces every kind of claim.
    let kinds = [
        "nothing",
        "no_leader",
        "leads",
        "follows",
        "campaigns",
        "down",
        "voted",
        "no_vote",
        "mining",
        "not_committed",
        "committed",
        "dropped",
        "refused",
        "waits",
        "answered",
    ];
    assert!(claim_kinds.iter().all(|kind| kinds.contains(&kind.as_str())), "{claim_kinds:?}");
    assert!(claim_kinds.len() >= effort(6, kinds.len()), "{claim_kinds:?}");
}

/// With a rule off, invariants may be violated, but every question must still get an answer.
#[test]
fn questions_are_answered_with_any_rule_off_exhaustively() {
    let runs = (0..).zip(Rule::ALL).step_by(effort(5, 1));
    on_all_cores(runs, |(seed, rule)| check_run(seed, Rules::ALL_ON.without(rule)));
}

/// Checks the answers at random moments of one run. Returns the kinds of claims that occurred.
fn check_run(seed: u64, rules: Rules) -> Set<String> {
    let mut claim_kinds = Set::new();
    let run = swarm::sample(seed, rules);
    let pace = (run.steps / MOMENTS).max(1);
    let mut rng = stream(seed, "questions");
    let mut replay = run.replay().expect("a sampled run can be replayed");
    loop {
        let is_over = replay
            .advance(rng.random_range(1..=2 * pace))
            .unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        let simulation = replay.simulation();
        let mut remedies: Vec<Remedy> = Vec::new();
        for question in questions(simulation.world()) {
            let answer = answer(simulation.world(), simulation.trace(), &question);
            let claim = serde_json::to_value(&answer.claim).expect("a claim can be serialized");
            claim_kinds.insert(claim["is"].as_str().unwrap_or_default().to_owned());
            let defect = defect(simulation, &answer, rules.all_on());
            let now = simulation.world().now();
            assert_eq!(defect, None, "seed {seed}, at {now}, {question}: {answer:#}");

            // Many answers share a remedy, so each is tried only once at a moment.
            for remedy in answer.remedies {
                if !remedies.contains(&remedy) {
                    let useless_remedy = useless_remedy(simulation.world(), &remedy);
                    assert_eq!(
                        useless_remedy, None,
                        "seed {seed}, at {now}, {question}: {remedy:?}"
                    );
                    remedies.push(remedy);
                }
            }
        }
        if is_over {
            return claim_kinds;
        }
    }
}

/// Lists questions about every server, vote, recent block and request, and some that do not exist.
fn questions(world: &World) -> Vec<Question> {
    let servers: Vec<ServerId> = world.nodes().map(|(id, _)| id).collect();
    let mut questions = vec![Question::NoLeader];
    let last = servers.iter().filter_map(|id| world.server(*id));
    let last = last.map(|server| server.raft().last_index().0).max().unwrap_or(0);
    for server in &servers {
        questions.push(Question::Server(*server));
        let others =
            servers.iter().map(|other| Question::Vote { voter: *other, candidate: *server });
        questions.extend(others);
        let heights = last.saturating_sub(3)..=last + 2;
        questions.extend(
            heights.map(|height| Question::Block { server: *server, height: Index(height) }),
        );
        questions.push(Question::Block { server: *server, height: Index(1) });
        let tip = world.server(*server).map(|server| server.tip().hash());
        questions.extend(tip.map(|hash| Question::Hash(hash.to_string()[..12].to_owned())));
    }
    for client in world.clients() {
        let pending = client.requests().into_iter().rev().take(6);
        questions.extend(pending.map(|state| Question::Request(state.request.id)));
        questions.push(Question::Request(RequestId { client: client.id(), seq: 999 }));
    }
    questions
}

/// Returns the first defect of an answer, if it has one.
fn defect(simulation: &Simulation, answer: &Answer, all_rules_on: bool) -> Option<String> {
    // With a rule off, a claim may be false.
    let falsehood = false_claim(simulation, &answer.claim);
    if all_rules_on && falsehood.is_some() {
        return falsehood;
    }
    answer
        .reasons
        .iter()
        .find_map(|reason| unsupported_reason(simulation.trace(), reason))
        .or_else(|| blames_ended_fault(simulation.world(), &answer.to_string()))
        .or_else(|| {
            (!answer.headline.ends_with('.')).then(|| "the headline is not a sentence".to_owned())
        })
}

/// Finds a network fault that an answer describes as current although none of its kind exists.
fn blames_ended_fault(world: &World, text: &str) -> Option<String> {
    let channel = world.channel();
    let is_partitioned = channel.groups().is_some();
    let has_cuts = channel.cuts().next().is_some();
    let phrases = [
        ("a partition lies between", is_partitioned),
        ("the link is cut,", is_partitioned || has_cuts),
        ("is cut off from", is_partitioned || has_cuts),
        ("messages do not reach", is_partitioned || has_cuts),
        ("Heal the network", is_partitioned || has_cuts),
        (" 0 % of", false),
    ];
    let blamed = phrases.iter().find(|(phrase, is_true)| !is_true && text.contains(phrase));
    blamed.map(|(phrase, _)| format!("'{phrase}' is false"))
}

/// Describes the claim if the world or the trace contradicts it.
fn false_claim(simulation: &Simulation, claim: &Claim) -> Option<String> {
    let world = simulation.world();
    let up = || world.nodes().filter_map(|(_, node)| node.server());
    let raft = |id: &ServerId| world.server(*id).map(|server| server.raft());
    let is_true = match claim {
        Claim::Nothing => true,
        Claim::NoLeader => !up().any(|server| server.raft().role() == Role::Leader),
        Claim::Leads { server, term } => {
            raft(server).is_some_and(|raft| raft.role() == Role::Leader && raft.term() == *term)
        }
        Claim::Follows { server, leader } => raft(server)
            .is_some_and(|raft| raft.role() == Role::Follower && raft.leader() == *leader),
        Claim::Campaigns { server, term } => raft(server).is_some_and(|raft| {
            matches!(raft.role(), Role::Candidate | Role::PreCandidate) && raft.term() == *term
        }),
        Claim::Down { server } => raft(server).is_none(),
        Claim::Voted { voter, candidate } => simulation.trace().iter().any(|event| {
            let EventKind::Server(who, Fact::Voted(_, whom)) = &event.kind else { return false };
            (who, whom) == (voter, candidate)
        }),
        Claim::NoVote { voter, candidate } => raft(candidate).is_none_or(|raft| {
            raft.role() != Role::Candidate || raft.votes().get(voter) != Some(&true)
        }),
        Claim::Mining { server, height } => {
            let mining = world.server(*server).and_then(|server| server.mining());
            mining.is_some_and(|mining| mining.height() == *height)
        }
        Claim::NotCommitted { height, hash, have } => {
            let known = knows_committed(world, *height, *hash);
            !known && holders(world, *height, *hash) == *have
        }
        Claim::Committed { height, hash: Some(hash) } => {
            let applied = |event: &Event| {
                let EventKind::Server(_, Fact::Applied { block, .. }) = &event.kind else {
                    return false;
                };
                block.hash() == *hash
            };
            knows_committed(world, *height, *hash) || simulation.trace().iter().any(applied)
        }
        Claim::Committed { height, hash: None } => {
            let stored = |(_, node): (ServerId, &Node)| match DiskRecord::read(
                ServerKey::Snapshot,
                node.disk().image().get("snapshot")?,
            )? {
                DiskRecord::Snapshot { height, .. } => Some(height),
                _ => None,
            };
            up().any(|server| server.base() > *height)
                || world.nodes().filter_map(stored).any(|base| base >= *height)
        }
        Claim::Dropped { server, height, hash } => world.server(*server).is_some_and(|server| {
            server.block_at(*height).is_none_or(|block| block.hash() != *hash)
        }),
        Claim::Refused { server, height } => {
            let refused = |event: &Event| {
                let EventKind::Server(who, Fact::BlockRefused { height: index, .. }) = &event.kind
                else {
                    return false;
                };
                (who, index) == (server, height)
            };
            let missing =
                world.server(*server).is_some_and(|server| server.block_at(*height).is_none());
            missing && simulation.trace().iter().any(refused)
        }
        Claim::Waits { request, .. } => is_pending(world, *request) == Some(true),
        Claim::Answered { request } => is_pending(world, *request) == Some(false),
    };
    (!is_true).then(|| format!("{claim:?} is false"))
}

fn knows_committed(world: &World, height: Index, hash: Hash) -> bool {
    world.nodes().filter_map(|(_, node)| node.server()).any(|server| {
        let has = server.block_at(height).is_some_and(|block| block.hash() == hash);
        has && server.raft().commit() >= height
    })
}

/// Finds the voters that hold a block, independently of `why`, by reading their disks.
fn holders(world: &World, height: Index, hash: Hash) -> Set<ServerId> {
    let members = world.view().members().expect("a world knows its members").clone();
    let holds = |image: &raftbank::disk::Image| {
        let block = image.get(format!("block/{height}").as_str());
        let hash_in = |text: &str| {
            serde_json::from_str::<serde_json::Value>(text).unwrap_or_default().get("hash").cloned()
        };
        block.is_some_and(|text| hash_in(text) == Some(hash.to_string().into()))
    };
    let nodes =
        world.nodes().filter(|(id, node)| members.is_voter(*id) && holds(node.disk().image()));
    nodes.map(|(id, _)| id).collect()
}

/// Whether a request is pending; `None` if it is unknown.
fn is_pending(world: &World, id: RequestId) -> Option<bool> {
    let requests = world.client(id.client)?.requests();
    let state = requests.iter().find(|state| state.request.id == id)?;
    Some(state.status == Status::Pending)
}

/// Finds a reason that cites an event missing from the trace, or that is not a sentence.
fn unsupported_reason(trace: &Trace, reason: &Reason) -> Option<String> {
    let unknown = reason.moments.iter().find(|moment| trace.get(**moment).is_none());
    let defect = match unknown {
        Some(moment) => Some(format!("{moment:?} is not in the trace")),
        None if !reason.text.ends_with('.') => Some(format!("'{}' is not a sentence", reason.text)),
        None => None,
    };
    defect.or_else(|| reason.because.iter().find_map(|reason| unsupported_reason(trace, reason)))
}

/// Returns why a remedy cannot be applied or does not help, if so.
fn useless_remedy(world: &World, remedy: &Remedy) -> Option<String> {
    // The page's tests try the remedies that take another run.
    let Fix::Act(action) = &remedy.fix else { return None };
    let mut after = world.clone();
    if let Err(error) = after.act(action.clone()) {
        return Some(error.to_string());
    }
    let channel = world.channel();
    let helps = match action {
        Action::Heal => channel.groups().is_some() || channel.cuts().next().is_some(),
        Action::Restart { server } => after.server(*server).is_some(),
        Action::Resume { server } => after.node(*server).is_some_and(|node| !node.is_paused()),
        Action::Crash { server } => !world.view().is_member(*server),
        Action::Members { membership } => membership.all().any(|id| !world.view().is_member(id)),
        action => action.repaired().is_some_and(|server| {
            after.server(server).is_some() || after.repair_stage(server).is_some()
        }),
    };
    (!helps).then(|| "it does not help".to_owned())
}

#[test]
fn an_unknown_outcome_comes_with_what_the_snapshot_knows_and_advice() {
    let text = "# Snapshots replace the block of a payment whose reply is lost.\n\
                cluster servers=1 leader=S1 difficulty=0\n\
                cut S1 -> Alice\n\
                Alice: transfer Bob 10\nrun 100ms\n\
                Carol: transfer Alice 3\nrun 100ms\n\
                snapshot S1\nrun 100ms\n";
    let (_, before) = play_exactly(&Scenario::parse(text).unwrap()).unwrap();
    let world = before.world();
    let mut bank = Simulation::new(world.config().clone(), world.seed(), world.disks()).unwrap();
    bank.run_until(bank.world().now() + Span::secs(3));

    let said = answer(bank.world(), bank.trace(), &"Alice #1".parse().unwrap()).to_string();
    assert!(said.contains("the outcome is unknown; check the balance"), "{said}");
    assert!(said.contains("Block 2 had a payment with this number"), "{said}");
    assert!(!said.contains("statement"), "{said}");
    assert!(bank.checkers().is_clean());
}

/// In a long session the trace discards old events, and answers must say so.
#[test]
fn answers_say_when_the_trace_has_discarded_events() {
    let text = include_str!("../data/why/lost_reply.txt");
    let scenario = Scenario::parse(text).expect("the scenario parses");
    let (_, simulation) = play_exactly(&scenario).expect("the scenario plays");
    let mut trace = Trace::new(3);
    simulation.trace().iter().for_each(|event| trace.push(event.clone()));
    assert!(trace.get(EventId(1)).is_none(), "the first events are discarded");

    let ask = |question: &str| {
        let question = question.parse().expect("the question parses");
        let answer = answer(simulation.world(), &trace, &question);
        assert_eq!(
            answer.reasons.iter().find_map(|reason| unsupported_reason(&trace, reason)),
            None
        );
        answer
    };
    for question in ["S1", "S1 block 2", "Alice #1", "S2 vote S1"] {
        let forgotten = ask(question).forgotten;
        let note = forgotten.as_deref().unwrap_or_default();
        assert!(note.contains("no longer in the trace"), "{question}: {note}");
    }
    assert_eq!(ask("no leader").claim, ask("S1").claim, "the leader is known without the trace");
}
