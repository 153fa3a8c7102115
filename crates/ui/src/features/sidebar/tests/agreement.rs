//! Tests that the sidebar, the inspector, the "Why?" answers, the diagram and the workspace views
//! agree about the same moment.

use crate::features::chain_strip::card::CardState;
use crate::features::diagram::{BlockState, ClusterDiagram, Tone};
use crate::features::inspector::Inspector;
use crate::features::logs::{LogRows, Options};
use crate::features::workspace::chain::chain;
use crate::model::layers::Layer;
use crate::model::selection::{DiagramState, Emphasis, Selection};
use crate::model::standing::{Claim, Headline};
use crate::model::ui_state::UiState;
use crate::model::workspace::heights::BlocksPane;
use crate::testing::{act, fresh, history_of, run_ms};
use crate::text::typeset::typeset;
use raftbank_bank::base::{Endpoint, Index, Rules, ServerId, reached_by_quorum};
use raftbank_bank::server::Server;
use raftbank_scenario::{Scenario, library, prepare_exactly};
use raftbank_sim::sim::history::{Branches, History};
use raftbank_sim::sim::{Action, Simulation, World, swarm};
use raftbank_why::{self as why, Question};
use test_effort::effort;

fn inspector(simulation: &Simulation, id: ServerId) -> String {
    let selection = Some(Selection::Server(id));
    Inspector::of(simulation, &UiState::with(selection.map(Layer::inspector)), &|_| None)
        .unwrap()
        .explanation
}

fn logs_text(bank: &Branches) -> String {
    LogRows::of(bank.shown(), &Options::default())
        .cells()
        .map(|cell| cell.description.as_str())
        .collect()
}

#[test]
fn a_leader_with_three_of_four_followers_paused_commits_nothing() {
    let mut simulation = fresh(5);
    run_ms(&mut simulation, 2_000);
    let leader = simulation.world().leader().unwrap();
    for follower in ServerId::first(5).filter(|id| *id != leader).take(3) {
        act(&mut simulation, &format!("pause {follower}"));
    }
    assert_eq!(
        inspector(&simulation, leader),
        format!(
            "{leader} leads, but gets answers from only one other server. It cannot commit new blocks."
        )
    );
}

#[test]
fn without_a_leader_only_committed_blocks_are_agreed() {
    let bank = old_blocks(3);
    assert_eq!(bank.shown().world().leaders().count(), 0);

    let agreed = &chain(&bank, &UiState::default()).rows[0].blocks;
    assert_eq!(agreed.iter().map(|block| block.height).collect::<Vec<_>>(), [1]);
    assert!(logs_text(&bank).contains("S5, block 2: term 3"));
    assert!(!logs_text(&bank).contains("not the leader"));
}

#[test]
fn a_block_that_can_still_win_is_not_said_to_be_lost() {
    let bank = old_blocks(2);
    let (simulation, s5) = (bank.shown(), ServerId::new(5).unwrap());
    assert!(format!("{:?}", chain(&bank, &UiState::default())).contains("S5 may drop it."));
    let why = why::answer(simulation.world(), simulation.trace(), &"S5 block 2".parse().unwrap());
    assert!(why.headline.contains("may be dropped"), "{}", why.headline);
    let selection = Some(Selection::Block(s5, Index(2)));
    assert_eq!(
        Inspector::of(simulation, &UiState::with(selection.map(Layer::inspector)), &|_| None)
            .unwrap()
            .explanation,
        "S5 may drop this block, because the leader has another block\u{a0}2."
    );
}

/// Replays the lesson on figure 8 of the Raft paper up to the start of a step.
fn old_blocks(step: usize) -> Branches {
    let text = library::find("old_blocks_do_not_count").unwrap().text();
    let lesson = prepare_exactly(&Scenario::parse(text).unwrap()).unwrap();
    Branches::new(history_of(lesson.steps[step].from.part_of(&lesson.run)))
}

/// Whether a leader can commit, computed independently of `ClusterView`.
fn can_commit(world: &World, leader: &Server) -> bool {
    let runs = |id| !world.node(id).unwrap().is_paused();
    let passes =
        |from, to| world.channel().passes(Endpoint::Server(from), Endpoint::Server(to)).is_ok();
    let (id, raft) = (leader.id(), leader.raft());
    runs(id)
        && reached_by_quorum(raft.membership(), |voter| {
            let accepts =
                world.server(voter).is_some_and(|server| server.raft().term() <= raft.term());
            voter == id || (accepts && runs(voter) && passes(id, voter) && passes(voter, id))
        })
}

fn check_leadership(simulation: &Simulation, diagram: &ClusterDiagram, context: &str) -> bool {
    let world = simulation.world();
    let leader = world.leaders().max_by_key(|server| server.raft().term());
    let commits = leader.is_some_and(|leader| can_commit(world, leader));
    let claim = Headline::of(world).leadership;
    assert_eq!(matches!(claim, Claim::Leads(_)), commits, "{context}: {claim:?}");

    let why = |question| why::answer(world, simulation.trace(), &question).headline;
    let headline = why(Question::NoLeader);
    assert_eq!(headline.starts_with("There is no leader"), leader.is_none(), "{context}");
    // A leader that could commit may be waiting for a successor.
    let waits = |text: &str| text.contains("but mines nothing");
    let is_well = headline.starts_with("There is a leader") || waits(&headline);
    assert_eq!(is_well, commits, "{context}: {headline}");
    for id in world.leaders().map(Server::id) {
        let commits = commits && leader.map(Server::id) == Some(id);
        let text = inspector(simulation, id);
        assert_eq!(
            text.contains("leads because") || text.contains("transferring leadership"),
            commits,
            "{context}: {text}"
        );
        let headline = why(Question::Server(id));
        let is_well = headline.contains("leads because")
            || headline.contains("transferring leadership")
            || waits(&headline);
        // The answer to "Why?" opens with the sentence that the inspector shows.
        assert!(
            typeset(&headline).contains(&text) || waits(&headline) || text.contains("is paused"),
            "{context}: {headline} / {text}"
        );
        assert_eq!(is_well, commits, "{context}: {headline}");
        let caption = &diagram.servers[usize::from(id.number() - 1)].caption;
        assert!(caption.iter().all(|line| (line.tone == Tone::Plain) == commits), "{context}");
    }
    commits
}

fn check_blocks(bank: &Branches, diagram: &ClusterDiagram, context: &str) {
    let (world, committed) = (bank.shown().world(), bank.shown().checkers().committed());
    let has_leader = world.leaders().next().is_some();
    assert!(has_leader || !logs_text(bank).contains("not the leader"), "{context}");
    for block in &chain(bank, &UiState::default()).rows[0].blocks {
        let height = Index(block.height);
        let up = world.nodes().filter_map(|(_, node)| node.server());
        let known = up
            .filter(|server| server.raft().commit() >= height)
            .filter_map(|server| server.block_at(height));
        let is_committed =
            known.chain(committed.block(height)).any(|known| known.hash() == block.hash);
        assert_eq!(block.card.state == CardState::Committed, is_committed, "{context}: {block:?}");
        assert!(is_committed || has_leader, "{context}: {block:?}");
    }
    for (server, mark) in
        diagram.servers.iter().flat_map(|server| server.blocks.last().map(|mark| (server.id, mark)))
    {
        let question = Question::Block { server, height: Index(mark.height) };
        match why::answer(world, bank.shown().trace(), &question).claim {
            why::Claim::Committed { .. } => assert_ne!(mark.state, BlockState::Open, "{context}"),
            why::Claim::NotCommitted { .. } => {
                assert_ne!(mark.state, BlockState::Committed, "{context}")
            }
            _ => {}
        }
    }
}

#[test]
fn all_parts_agree_at_random_moments() {
    let (mut moments, mut paused, mut joint, mut blocked) = (0, 0_usize, 0, 0);
    for seed in 0..40 {
        // A small sample goes on until it has met each situation.
        if seed >= effort(4, 40) && paused.min(joint).min(blocked) > 0 {
            break;
        }
        let mut replay = History::replay(swarm::sample(seed, Rules::ALL_ON)).unwrap();
        while !replay.advance(41).unwrap() {
            let bank = Branches::new(replay.clone().into_history());
            let (simulation, world) = (bank.shown(), bank.shown().world());
            let context = format!("seed {seed} at {}", world.now());
            let diagram = ClusterDiagram::of(
                simulation,
                &DiagramState::default(),
                &Emphasis::default(),
                None,
            );
            let commits = check_leadership(simulation, &diagram, &context);
            check_blocks(&bank, &diagram, &context);
            moments += 1;
            paused += usize::from(world.nodes().any(|(_, node)| node.is_paused()));
            joint +=
                usize::from(world.leaders().any(|leader| leader.raft().membership().is_joint()));
            blocked += usize::from(!commits && world.leaders().next().is_some());
        }
    }
    println!("{moments} moments: {paused} paused, {joint} joint, {blocked} with a blocked leader");
    assert!(moments > effort(50, 2_000));
    assert!(paused.min(joint).min(blocked) >= effort(1, 21));
}

#[test]
fn a_server_that_was_shut_down_is_not_said_to_have_crashed() {
    let mut simulation = fresh(3);
    run_ms(&mut simulation, 2_000);
    let id = ServerId::first(3).find(|id| Some(*id) != simulation.world().leader()).unwrap();
    simulation.act(Action::Stop { server: id }).unwrap();
    run_ms(&mut simulation, 100);

    let sentence = inspector(&simulation, id);
    assert_eq!(sentence, format!("{id} was shut down. Its chain is safe on its disk."));
    let answer = why::answer(simulation.world(), simulation.trace(), &Question::Server(id));
    assert_eq!(answer.headline, sentence);
    let diagram =
        ClusterDiagram::of(&simulation, &DiagramState::default(), &Emphasis::default(), None);
    assert_eq!(
        format!("{:?}", diagram.servers[usize::from(id.number() - 1)])
            .matches("\"stopped\"")
            .count(),
        1
    );
}

#[test]
fn a_nudged_server_is_not_said_to_have_timed_out() {
    let mut simulation = fresh(3);
    act(&mut simulation, "nudge S1");
    let sentence = inspector(&simulation, ServerId::new(1).unwrap());
    assert!(sentence.contains("its election timeout was cut short"), "{sentence}");
}
