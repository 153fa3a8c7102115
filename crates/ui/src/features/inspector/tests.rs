//! Inspects every object and asks every question at random moments of random runs. Each statement
//! must be true, each offered action must be accepted, and each linked moment must exist.

use super::{Inspector, Moment};
use crate::model::command::Command;
use crate::model::layers::Layer;
use crate::model::queries::votes_needed;
use crate::model::selection::{DiagramState, Selection};
use crate::model::standing::{Needs, leader, members};
use crate::model::ui_state::UiState;
use crate::text::prose::number;
use crate::text::time::format_exact;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::random::stream;
use raftbank_bank::base::{ClientId, Index, MessageId, Rules, ServerId, Set};
use raftbank_bank::client::Status;
use raftbank_raft::Role;
use raftbank_sim::check::Property;
use raftbank_sim::sim::{Action, Simulation, World, swarm};
use raftbank_sim::trace::{EventId, Trace};
use raftbank_why::Question;
use rand::RngExt;
use test_effort::{effort, on_all_cores};

/// Approximate number of moments per run.
const MOMENTS: u64 = 12;

/// Maximum number of words per sentence.
const WORDS: usize = 20;

#[test]
fn statements_are_true_and_offered_actions_are_accepted() {
    let runs = on_all_cores(0..effort(2, 20), inspect_run);
    let kinds: Set<&str> = runs.into_iter().flatten().collect();
    let all = [
        "Server",
        "Link",
        "Message",
        "Client",
        "Payment",
        "Balance check",
        "Block",
        "Invariant",
        "Why?",
    ];
    assert!(kinds.iter().all(|kind| all.contains(kind)), "{kinds:?}");
    // A small sample may lack payments or balance checks.
    assert!(kinds.len() >= effort(all.len() - 2, all.len()), "{kinds:?}");
}

/// Inspects everything at random moments of a swarm run. Returns the kinds of things that occurred.
fn inspect_run(seed: u64) -> Set<&'static str> {
    let mut kinds = Set::new();
    let run = swarm::sample(seed, Rules::ALL_ON);
    let pace = (run.steps / MOMENTS).max(1);
    let mut rng = stream(seed, "selections");
    let mut replay = run.replay().expect("a run that was made can be replayed");
    loop {
        let is_over = replay.advance(rng.random_range(1..=2 * pace)).expect("the replay advances");
        let simulation = replay.simulation();
        let mut tried = Vec::new();
        for watch in everything(simulation.world()) {
            let inspector = Inspector::of(simulation, &watch, &|_| None).expect("it was selected");
            kinds.insert(inspector.subject.title());
            let wrong = wrong(simulation, &watch, &inspector, &mut tried);
            let now = simulation.world().now();
            let asked = (watch.layers.selection(), watch.layers.question());
            assert_eq!(wrong, None, "seed {seed}, at {now}, {asked:?}: {inspector:#?}");
        }
        if is_over {
            return kinds;
        }
    }
}

/// Lists every possible selection and question, plus some that refer to nothing.
fn everything(world: &World) -> Vec<UiState> {
    let servers: Vec<ServerId> = ServerId::first(world.config().servers + 1).collect();
    let last = world.nodes().filter_map(|(_, node)| node.server());
    let last = last.map(|server| server.raft().last_index().0).max().unwrap_or(0);
    let mut selections: Vec<Selection> = vec![Selection::Message(MessageId(1))];
    selections.extend(Property::ALL.map(Selection::Invariant));
    for one in &servers {
        selections.push(Selection::Server(*one));
        selections.extend(servers.iter().map(|other| Selection::link(*one, *other)));
        let indexes = last.saturating_sub(2)..=last + 1;
        selections.extend(indexes.map(|index| Selection::Block(*one, Index(index))));
    }
    selections.extend(world.in_flight().step_by(3).map(|(id, _)| Selection::Message(id)));
    let newest = world.in_flight().last().map_or(0, |(id, _)| id.0);
    selections
        .extend((newest.saturating_sub(12)..newest + 2).map(MessageId).map(Selection::Message));
    for client in ClientId::first(world.config().clients + 1) {
        selections.push(Selection::Client(client));
        let requests = world.client(client).map(|client| client.requests()).unwrap_or_default();
        let ids = requests.into_iter().rev().take(4).map(|state| state.request.id);
        selections.extend(ids.chain([RequestId { client, seq: 999 }]).map(Selection::Request));
    }
    let select = |selection| UiState::with([Layer::inspector(selection)]);
    let mut questions = vec![Question::NoLeader];
    questions.extend(servers.iter().map(|id| Question::Server(*id)));
    let voter = |id: &ServerId| Question::Vote { voter: *id, candidate: servers[0] };
    questions.extend(servers.iter().map(voter));
    questions.extend(servers.iter().map(|id| Question::Block { server: *id, height: Index(last) }));
    let ask = |question| UiState::with([Layer::Why(question)]);
    selections.into_iter().map(select).chain(questions.into_iter().map(ask)).collect()
}

fn wrong(
    simulation: &Simulation,
    watch: &UiState,
    inspector: &Inspector,
    tried: &mut Vec<Vec<Action>>,
) -> Option<String> {
    let (world, trace) = (simulation.world(), simulation.trace());
    malformed_sentence(&inspector.explanation)
        .or_else(|| inspector.next.as_deref().and_then(malformed_sentence))
        .or_else(|| moments(inspector).find_map(|moment| dead_link(trace, moment)))
        .or_else(|| refused(world, inspector, tried))
        .or_else(|| contradicts_itself(inspector))
        .or_else(|| match watch.layers.selection()? {
            Selection::Server(id) => untrue_of_server(world, id, &inspector.explanation),
            Selection::Request(id) => untrue_of_request(world, id, inspector),
            _ => None,
        })
}

/// Checks that a leader's explanation and its history count the same votes.
fn contradicts_itself(inspector: &Inspector) -> Option<String> {
    let mut won =
        inspector.causes.iter().filter_map(|cause| cause.text.split_once("with the votes of "));
    let (_, why) = inspector.explanation.split_once(" leads because ")?;
    // A second sentence may name votes that had not arrived.
    let votes = won.next()?.1.split('.').next()?.matches('S').count();
    let is_true = match why.split_once(" voted for it. With its own vote") {
        Some((others, _)) => others.matches('S').count() + 1 == votes,
        None if why.contains("its own vote did not count") => {
            why.split(" voted").next()?.matches('S').count() == votes
        }
        None => why.starts_with("a majority") || why.contains(&number(votes)),
    };
    (!is_true).then(|| format!("{votes} votes"))
}

/// Checks that a text consists of short, complete sentences.
fn malformed_sentence(text: &str) -> Option<String> {
    let sentences = text.split_inclusive(". ");
    let long = sentences.into_iter().find(|sentence| sentence.split_whitespace().count() > WORDS);
    let is_whole =
        text.ends_with('.') && text.starts_with(|first: char| first.is_ascii_uppercase());
    match long {
        Some(long) => Some(format!("too long: {long}")),
        None => (!is_whole).then(|| format!("no sentence: {text}")),
    }
}

fn moments(inspector: &Inspector) -> impl Iterator<Item = &Moment> {
    let facts = inspector.facts.iter().filter_map(|fact| fact.at.as_ref());
    facts.chain(inspector.causes.iter().filter_map(|cause| cause.at.as_ref()))
}

fn dead_link(trace: &Trace, moment: &Moment) -> Option<String> {
    let event = trace.get(EventId(moment.event));
    let is_true = event.is_some_and(|event| format_exact(event.at).starts_with(&moment.when));
    (!is_true).then(|| format!("{moment:?} leads nowhere"))
}

/// Performs each offered action on a copy of the world, and reports any that fails.
fn refused(world: &World, inspector: &Inspector, tried: &mut Vec<Vec<Action>>) -> Option<String> {
    let best = inspector.actions.iter().filter(|button| button.is_best).count();
    let best = best + inspector.directions.iter().filter(|direction| direction.is_best).count();
    if best > 1 {
        return Some(format!("{best} buttons are primary"));
    }
    for button in &inspector.actions {
        let actions = button.commands.iter().filter_map(|command| match command {
            Command::Act(action) => Some(action.clone()),
            _ => None,
        });
        let actions: Vec<Action> = actions.collect();
        if button.commands.is_empty() {
            return Some(format!("'{}' does nothing", button.name));
        }
        if tried.contains(&actions) {
            continue;
        }
        let mut after = world.clone();
        let done = actions.iter().try_for_each(|action| after.act(action.clone()));
        if let Err(error) = done {
            return Some(format!("'{}' is refused: {error}", button.name));
        }
        tried.push(actions);
    }
    None
}

/// Checks the explanation of a server against the world.
fn untrue_of_server(world: &World, id: ServerId, explanation: &str) -> Option<String> {
    let name = id.to_string();
    let Some(node) = world.node(id) else {
        return (!explanation.contains("There is no")).then(|| "it is not there".to_owned());
    };
    let clause = |words: &str| explanation.contains(&format!("{name} {words}"));
    let Some(server) = node.server() else {
        let is_told = clause("crashed") || clause("stopped") || clause("was shut down");
        let is_told =
            is_told || (world.repair_stage(id).is_some() && explanation.contains(" repair"));
        return (!is_told).then(|| "it is down".to_owned());
    };
    if node.is_paused() {
        return (!clause("is paused")).then(|| "it is paused".to_owned());
    }
    let raft = server.raft();
    if clause("has lost blocks") || clause("has other blocks") {
        return (!raft.is_abstaining()).then(|| "it votes".to_owned());
    }
    if clause("must catch up") || clause("has caught up") {
        return world.repair_stage(id).is_none().then(|| "it is not being repaired".to_owned());
    }
    let is_newest = leader(world, Needs::Role).is_some_and(|leader| leader.id() == id);
    let is_true = match raft.role() {
        Role::Leader if !is_newest => clause("still thinks that it leads"),
        Role::Leader => clause("leads") && majority_is_true(world, explanation),
        Role::Candidate => {
            let votes = raft.votes().values().filter(|granted| **granted).count();
            let votes = if votes == 0 { "none yet".into() } else { number(votes) };
            clause("asks for votes") && explanation.contains(&format!("It has {votes},"))
        }
        Role::PreCandidate => explanation.contains("whether it could win"),
        Role::Follower => match raft.leader() {
            _ if !world.view().is_member(id) => clause("is not a member") || clause("was removed"),
            Some(leader) => explanation.contains(&leader.to_string()),
            None => !clause("follows") && !clause("leads"),
        },
    };
    (!is_true).then(|| format!("{:?} in term {}", raft.role(), raft.term()))
}

/// Checks that `that made three of five` names a majority of the actual voters.
fn majority_is_true(world: &World, explanation: &str) -> bool {
    let Some((_, share)) = explanation.split_once("that made ") else { return true };
    let share = share.trim_end_matches(", a majority.");
    let members = members(world);
    let voters = members.voters().len();
    let is_named = |votes| share == format!("{} of {}", number(votes), number(voters));
    !members.is_joint() && (votes_needed(world)..=9).any(is_named)
}

fn untrue_of_request(world: &World, id: RequestId, inspector: &Inspector) -> Option<String> {
    let requests = world.client(id.client)?.requests();
    let state = requests.into_iter().find(|state| state.request.id == id)?;
    let waits = state.status == Status::Pending;
    if inspector.next.is_some() && !waits {
        return Some("it is answered, and nothing comes next".to_owned());
    }
    let copies = inspector.copies.as_ref()?;
    let members = members(world);
    let sets = [members.voters(), members.outgoing()].into_iter().filter(|set| !set.is_empty());
    let shares = sets.map(|set| {
        let have = copies.servers.iter().filter(|(id, has)| *has && set.contains(id)).count();
        format!("{have} of {}, needs {}", set.len(), set.len() / 2 + 1)
    });
    let clause = shares.collect::<Vec<_>>().join("; old members ");
    (copies.count != clause).then(|| format!("the copies are {clause}"))
}

#[test]
fn a_cut_link_across_a_partition_still_offers_to_heal() {
    for cuts in ["run 1ms", "cut S1 -> S2", "cut S1 -> S2; cut S2 -> S1"] {
        let bank =
            crate::testing::play(&format!("cluster servers=3; partition S1 | S2 S3; {cuts}"));
        let link = Selection::link("S1".parse().unwrap(), "S2".parse().unwrap());
        let state = UiState::with([Layer::inspector(link)]);
        let inspector = Inspector::of(bank.shown(), &state, &|_| None).unwrap();
        let best = inspector.actions.iter().find(|button| button.is_best).unwrap();
        assert_eq!(best.commands, [Command::Act(Action::Heal)], "{cuts}");
        assert!(inspector.directions.iter().all(|direction| direction.is_apart), "{cuts}");
    }
}
