//! Checks that each challenge's reference solution is minimal.
//!
//! The page tells a successful reader how few actions suffice, and takes that number from the
//! solution in the challenge's file. These tests check that no action of it can be omitted, and
//! search for a shorter one. If they find one, put it into the file.
//!
//! The search tries every action that has a button on the page, at each moment when a player would
//! notice something: immediately, whenever the [`VisibleState`] changes, and after [`TICK`] if it
//! does not. After the last action it waits for [`FINAL_WAIT`]. It therefore misses solutions that
//! must act between such moments, or that take longer.
//!
//! At the small size it only checks that doing nothing fails, and at full size it searches for
//! single actions. `ACTIONS=2 cargo test --release --test integration challenges` also searches for
//! pairs, `MOMENTS=1` only for simultaneous actions, and `CHALLENGE=two_cables` in one challenge.

use crate::lessons::scenario;
use raftbank::base::{ServerId, Span};
use raftbank::raft::Role;
use raftbank::scenario::library::{Chapter, Entry, find};
use raftbank::scenario::{
    Attempt, Outcome, Past, Playback, Player, Scenario, Statement, parse_action, prepare_exactly,
    prepare_lesson_exactly,
};
use raftbank::sim::{Action, Simulation, World};
use test_effort::{effort, on_all_cores};

/// The number of moments after an action at which the search tries the next one.
const MOMENTS: usize = 8;

/// The time between moments while nothing visible changes.
const TICK: Span = Span::ms(300);

/// The time limit for a solution's waits once one of its actions is omitted.
const SHORT_WAIT: Span = Span::ms(700);

/// The time that the search waits after the last action.
const FINAL_WAIT: Span = Span::secs(6);

/// Returns the run that ends with the goal.
fn last_run(entry: &Entry) -> Result<Playback, String> {
    let lesson = prepare_lesson_exactly(&scenario(entry)).map_err(|error| error.to_string())?;
    Ok(lesson.last_run().clone())
}

/// Runs a check on every challenge, and reports all failures together.
fn check_each(check: impl Fn(&'static Entry) -> Result<(), String> + Sync) {
    let wanted = std::env::var("CHALLENGE").ok();
    let is_wanted = |entry: &&Entry| wanted.as_ref().is_none_or(|name| name == entry.name);
    let results = on_all_cores(Chapter::Challenges.lessons().filter(is_wanted), |entry| {
        check(entry).map_err(|why| format!("{}: {why}", entry.name))
    });
    let failures: Vec<String> = results.into_iter().filter_map(Result::err).collect();
    assert!(failures.is_empty(), "{} failed:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn no_action_of_a_solution_can_be_omitted() {
    check_each(|entry| {
        let scenario = scenario(entry);
        let statements: Vec<_> = scenario.statements().collect();
        let is_action = |at: &usize| matches!(statements[*at].1, Statement::Act(_));
        let solution = statements.iter().position(|(_, said)| matches!(said, Statement::Solution));
        let solution = solution.ok_or("it has no solution")?;

        // Play the challenge once without each action. The goal must then be missed.
        for omitted in (solution..statements.len()).filter(is_action) {
            let mut player: Option<Player> = None;
            for (at, (line, statement)) in statements.iter().enumerate() {
                let statement = match statement {
                    _ if at == omitted => continue,
                    // The awaited condition may never come true now.
                    Statement::RunUntil { condition, within } if at > solution => {
                        let condition = condition.clone();
                        let within = SHORT_WAIT.min(*within);
                        &Statement::RunUntil { condition, within }
                    }
                    statement => *statement,
                };
                let _ = Player::play_statement(&mut player, *line, statement);
            }
            let mut player = player.ok_or("it sets up no cluster")?;
            let _ = player.execute(0, &Statement::Run(FINAL_WAIT));
            if player.finish().is_ok() {
                return Err(format!("line {} is not needed", statements[omitted].0));
            }
        }
        Ok(())
    });
}

/// Covers the hints that suggest something other than the reference solution.
#[test]
fn following_a_hint_reaches_the_goal() {
    for (name, actions) in [
        ("wake_the_bank", "restart S5\nrun 5s"),
        ("two_cables", "mend S1 -> S5\nmend S5 -> S1\nmend S1 -> S4\nmend S4 -> S1\nrun 20s"),
        ("two_cables", "mend S5 -> S3\nmend S3 -> S5\nmend S5 -> S4\nmend S4 -> S5\nrun 20s"),
        ("stop_the_bank", "cut S1 -> S2\ncut S1 -> S3\ncut S4 -> S2\ncut S4 -> S3\nrun 12s"),
        (
            "make_s3_the_leader",
            "isolate S2\ncut S1 -> S4\ncut S4 -> S1\ncut S1 -> S5\ncut S5 -> S1\n\
             cut S4 -> S5\ncut S5 -> S4\nrun 3s",
        ),
    ] {
        let text = find(name).expect("it is a challenge").text();
        let (task, _) = text.split_once("\nsolution\n").expect("it has a solution");
        let scenario = Scenario::parse(&format!("{task}\nsolution\n{actions}")).expect(name);
        assert_eq!(prepare_exactly(&scenario).err(), None, "{name}");
    }
}

/// The reader may have used any server, so the success message may name only those in the goal.
#[test]
fn success_messages_do_not_assume_one_solution() {
    check_each(|entry| {
        let playback = last_run(entry)?;
        let goal = playback.challenge.ok_or("it has no goal")?.goal;
        let success = goal.success.ok_or("it has no 'success'")?;
        let mut servers = (1..=9).map(|number| format!("S{number}"));
        let other = servers.find(|name| success.contains(name) && !goal.sentence.contains(name));
        other.map_or(Ok(()), |server| Err(format!("it credits {server}: {success}")))
    });
}

#[test]
fn doing_nothing_fails_and_no_single_action_beats_the_solution_exhaustively() {
    let number = |name, otherwise| {
        let text = std::env::var(name).ok();
        text.map_or(otherwise, |text| text.parse().unwrap_or_else(|_| panic!("{name} is a number")))
    };
    let most = number("ACTIONS", effort(0, 1));
    let moments = number("MOMENTS", MOMENTS);
    check_each(|entry| {
        let playback = last_run(entry)?;
        let challenge = playback.challenge.ok_or("it has no goal")?;

        // The search starts at the moment when the reader takes over.
        let mut replay = challenge.from.part_of(&playback.run).replay().expect("the run is valid");
        while !replay.advance(1_000).expect("the run replays") {}
        let simulation = replay.into_simulation();
        let attempt = Attempt::begin(challenge.goal, simulation.world());
        let start = SearchNode { simulation, past: challenge.past, attempt };
        // Doing nothing must not reach the goal within the time limit.
        if start.clone().succeeds_within(start.attempt.goal().within) {
            return Err("the goal is reached without any action".to_owned());
        }

        // Try each number of actions below that of the reference solution.
        let shorter = (1..challenge.actions.min(most + 1))
            .find_map(|actions| start.search(actions, moments, ""));
        shorter.map_or(Ok(()), |actions| Err(format!("this is enough:\n{}", actions.join("\n"))))
    });
}

/// A node of the search: a simulation and the attempt at its goal.
#[derive(Clone)]
struct SearchNode {
    simulation: Simulation,
    past: Past,
    attempt: Attempt,
}

impl SearchNode {
    /// Searches for this many actions that reach the goal, and returns them with their times.
    /// Simultaneous actions are tried in only one order.
    fn search(&self, actions: usize, moments: usize, before: &str) -> Option<Vec<String>> {
        let mut node = self.clone();
        for moment in 0..moments {
            let at = node.simulation.world().now();
            for action in available_actions(node.simulation.world()) {
                let words = action.to_string();
                let mut next = node.clone();
                if (moment == 0 && *words <= *before)
                    || !node.attempt.allows(&action)
                    || next.simulation.act(action).is_err()
                {
                    continue;
                }
                next.update();
                let rest = match actions {
                    1 => next.succeeds_within(FINAL_WAIT).then(Vec::new),
                    _ => next.search(actions - 1, moments, &words),
                };
                if let Some(rest) = rest {
                    return Some([vec![format!("at {at}: {words}")], rest].concat());
                }
            }
            node.go_to_next_moment();
        }
        None
    }

    /// Advances until the visible state changes, or for one [`TICK`].
    fn go_to_next_moment(&mut self) {
        let before = VisibleState::of(self.simulation.world());
        let until = self.simulation.world().now() + TICK;
        while self.simulation.step_by(until) {
            self.update();
            if VisibleState::of(self.simulation.world()) != before {
                return;
            }
        }
        self.simulation.set_clock(until);
        self.update();
    }

    /// Advances by at most `span`, and returns whether the goal was reached.
    fn succeeds_within(&mut self, span: Span) -> bool {
        let limit = self.simulation.world().now() + span;
        while *self.attempt.outcome() == Outcome::Open && self.simulation.step_by(limit) {
            self.update();
        }
        if *self.attempt.outcome() == Outcome::Open {
            self.simulation.set_clock(limit);
            self.update();
        }
        matches!(self.attempt.outcome(), Outcome::Met(_))
    }

    fn update(&mut self) {
        self.past.update(&self.simulation);
        self.attempt.update(self.simulation.world(), &self.past);
    }
}

/// The state that a player can see: each server's role, term, last index and commit index, and each
/// client's number of pending requests.
#[derive(PartialEq)]
struct VisibleState(Vec<Option<(Role, u64, u64, u64)>>, Vec<usize>);

impl VisibleState {
    fn of(world: &World) -> Self {
        let servers = world.nodes().map(|(_, node)| {
            let raft = node.server()?.raft();
            Some((raft.role(), raft.term().0, raft.last_index().0, raft.commit().0))
        });
        Self(servers.collect(), world.clients().map(|client| client.unanswered()).collect())
    }
}

/// Lists the actions that the page has buttons for, omitting link changes that would have no
/// effect.
fn available_actions(world: &World) -> Vec<Action> {
    let cuts: Vec<String> =
        world.channel().cuts().map(|(from, to)| format!("{from} -> {to}")).collect();
    let servers: Vec<ServerId> = world.nodes().map(|(id, _)| id).collect();
    let mut texts = vec!["heal".to_owned()];
    for one in &servers {
        let actions =
            ["crash", "restart", "stop", "pause", "resume", "isolate", "fill disk", "nudge"];
        texts.extend(actions.map(|verb| format!("{verb} {one}")));
        texts.push(format!("transfer leadership {one}"));
        texts.push(format!("Alice: transfer Bob 10 via {one}"));
        texts.push(format!("Bob: balance via {one}"));
        let others = servers.iter().filter(|other| *other != one);
        for other in others {
            let link = format!("{one} -> {other}");
            let change = if cuts.contains(&link) { "mend" } else { "cut" };
            texts.push(format!("{change} {link}"));
            texts.push(format!("link {link} delay=150ms-150ms"));
        }
    }
    // Every partition into two groups, with S1 in the first.
    for part in 1..1_usize << (servers.len() - 1) {
        // Bit `place - 1` of `part` puts that server into the second group.
        let is_there = |place: usize| place > 0 && part >> (place - 1) & 1 == 1;
        let side = |there: bool| {
            let side = (0..servers.len()).filter(|place| is_there(*place) == there);
            side.map(|place| servers[place].to_string()).collect::<Vec<_>>().join(" ")
        };
        texts.push(format!("partition {} | {}", side(false), side(true)));
    }
    texts.iter().map(|text| parse_action(text).expect("the action parses")).collect()
}
