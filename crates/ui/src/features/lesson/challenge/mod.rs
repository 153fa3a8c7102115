//! The sidebar's contents during a challenge: the goal, the permitted actions, and the outcome of
//! each attempt.

mod cue;
pub(crate) mod gestures;
mod lose_money;
pub(super) mod rounds;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use super::challenge_progress::ChallengeProgress;
use super::moves::Move;
use super::narration::{lesson_button, next_lesson_button};
use super::page::{ChallengePage, Means, MoveList};
use super::player::{LessonPlayer, Phase};
use crate::model::command::{Command, LessonCommand};
use crate::model::queries::actions::is_cut;
use crate::model::selection::Panel;
use crate::model::sidebar::{ButtonStyle, Footer, FooterButton, Suggestion, Title, Tone};
use crate::model::workspace::{Tab, WorkspaceCommand};
use crate::text::prose::{count_in_words, short_time};
use crate::text::typeset::typeset;
use crate::widgets::Icon;
use gestures::Gestures;
use raftbank_bank::base::{MessageId, ServerId, Span};
use raftbank_scenario::{Challenge, Condition, Goal, Outcome, ServerState};
use raftbank_sim::sim::{Action, Simulation, World};
use raftbank_text::{capitalize, list_or_nobody, plural};

const PERMITTED_ACTIONS_MAX: usize = 4;

/// Maximum number of moves listed.
const MOVES_MAX: usize = 40;

/// Builds the narration for the challenge's current state.
pub(super) fn narration(
    player: &LessonPlayer,
    progress: &ChallengeProgress,
    simulation: &Simulation,
) -> ChallengePage {
    // *Try to make the bank lose money* is played in rounds, and has its own narration.
    if let Some((round, progress)) = player.round() {
        return lose_money::narration(player, round, progress, simulation);
    }
    let Some(challenge) = &player.playback().challenge else { return ChallengePage::default() };
    let goal = &challenge.goal;

    // The feedback is about the present attempt. Until that has any, the last failure takes its
    // place.
    let mut tries: Vec<_> = progress.failures.iter().map(|why| typeset(why)).collect();
    let status = progress.status(simulation.world()).map(|why| typeset(&why));
    let feedback = status.or_else(|| tries.pop().map(|why| format!("Last attempt: {why}")));
    let page = ChallengePage {
        feedback,
        tries,
        goal: who_should_lead(goal).map(|server| (server, progress.is_won())),
        ..ChallengePage::new(typeset(&goal.sentence))
    };
    if progress.shows_solution {
        return solution(page, player, goal);
    }
    match progress.attempt().map(|attempt| attempt.outcome()) {
        Some(Outcome::Met(_)) => won(page, player, progress, challenge),
        Some(Outcome::Failed(_)) => failed(page, progress),
        Some(Outcome::Open) | None => open(page, goal, progress, simulation.world()),
    }
}

fn who_should_lead(goal: &Goal) -> Option<ServerId> {
    match goal.reach {
        Condition::Server(server, ServerState::Leads) => Some(server),
        _ => None,
    }
}

/// Completes the narration of an attempt that is not decided yet.
fn open(
    page: ChallengePage,
    goal: &Goal,
    progress: &ChallengeProgress,
    world: &World,
) -> ChallengePage {
    let hint = if progress.has_hint { goal.hint.as_ref() } else { None };
    let mut buttons = buttons(progress);
    if is_split(world) {
        let open_links = Command::Workspace(WorkspaceCommand::Open(Tab::Links));
        buttons.insert(1, FooterButton::new("Show links", ButtonStyle::Bare, open_links));
    }
    ChallengePage {
        means: Means::Diagram,
        explanation: hint.map(|hint| typeset(hint)),
        suggestions: permitted_actions(progress, world),
        note: switched_off(progress),
        footer: Footer::new("", buttons),
        ..page
    }
}

/// Whether the servers form several groups. Only the Links view has the links across a partition.
fn is_split(world: &World) -> bool {
    is_cut(world) && world.view().groups().len() > 1
}

/// Completes the narration of a failed attempt. It keeps the help button, and stresses Start again.
fn failed(page: ChallengePage, progress: &ChallengeProgress) -> ChallengePage {
    let again = lesson_button("Start again", ButtonStyle::Main, LessonCommand::Again);
    let help = buttons(progress).swap_remove(0);
    ChallengePage { footer: Footer::new("", vec![help, again]), ..page }
}

/// Returns the help button, which offers a hint and then the solution, and Start again.
fn buttons(progress: &ChallengeProgress) -> Vec<FooterButton> {
    let help = if progress.has_hint {
        lesson_button("Show me how", ButtonStyle::Button, LessonCommand::Solve)
    } else {
        lesson_button("Give me a hint", ButtonStyle::Button, LessonCommand::Hint)
    };
    vec![help, lesson_button("Start again", ButtonStyle::Bare, LessonCommand::Again)]
}

/// Reports a solved challenge, and whether the challenge's own solution is shorter.
fn won(
    page: ChallengePage,
    player: &LessonPlayer,
    progress: &ChallengeProgress,
    challenge: &Challenge,
) -> ChallengePage {
    let made = player.moves(&progress.actions);
    let shortest = player.solution_moves().len();
    let note = if made.len() > shortest {
        format!("There is a solution with only {}.", count_in_words(shortest, "move"))
    } else {
        String::new()
    };
    let again = lesson_button("Start again", ButtonStyle::Button, LessonCommand::Again);
    let share =
        FooterButton::new("Share solution", ButtonStyle::Button, Command::Show(Some(Panel::Share)));
    let buttons = [again, share].into_iter().chain(next_lesson_button(player));
    ChallengePage {
        title: Title::new(Tone::Done, "Challenge done"),
        headline: format!("You did it. It took you {}.", count_in_words(made.len(), "move")),
        explanation: challenge.goal.success.as_ref().map(|why| typeset(why)),
        moves: listed("Your moves", &made),
        note,
        feedback: None,
        tries: Vec::new(),
        footer: Footer::new("", buttons.collect()),
        ..page
    }
}

/// Formats moves as a list under a heading.
pub(super) fn listed(heading: &'static str, moves: &[Move]) -> Option<MoveList> {
    let row = |made: &Move| (short_time(made.at), typeset(&made.description));
    let mut rows: Vec<_> = moves.iter().take(MOVES_MAX).map(row).collect();
    if moves.len() > MOVES_MAX {
        let rest = count_in_words(moves.len() - MOVES_MAX, "more move");
        rows.push((String::new(), format!("and {rest}")));
    }
    (!rows.is_empty()).then_some((heading, rows))
}

/// Narrates the challenge's own solution while it plays.
fn solution(page: ChallengePage, player: &LessonPlayer, goal: &Goal) -> ChallengePage {
    let is_over = player.phase() == Phase::Explained;
    let mut buttons =
        vec![lesson_button("Try it yourself", ButtonStyle::Main, LessonCommand::Again)];
    if !is_over {
        buttons.insert(0, lesson_button("Skip", ButtonStyle::Button, LessonCommand::Next));
    }
    ChallengePage {
        means: Means::Watching,
        explanation: goal.success.as_ref().filter(|_| is_over).map(|why| typeset(why)),
        moves: listed("The moves", &player.solution_moves()),
        feedback: None,
        tries: Vec::new(),
        note: "This is one way to do it.".to_owned(),
        footer: Footer::new("", buttons),
        ..page
    }
}

/// Lists the kinds of action that are permitted and useful now, with how to perform each.
fn permitted_actions(progress: &ChallengeProgress, world: &World) -> Vec<Suggestion> {
    let servers = || world.nodes().map(|(id, _)| id);
    let can =
        |action: &dyn Fn(ServerId) -> Action| servers().any(|id| progress.allows(&action(id)));

    // A kind of action is listed if the challenge allows at least one action of that kind.
    let Gestures { cuts, restores, drags } = Gestures::allowed(progress, world);
    let is_down = world.nodes().any(|(_, node)| node.server().is_none());
    let restarts = is_down && can(&|server| Action::Restart { server });
    let crashes = can(&|server| Action::Crash { server });
    // The message and the delay are placeholders: only the kind of action is in question.
    let holds = progress.allows(&Action::Delay { message: MessageId(0), by: Span::ms(1) });
    let (cut_hint, cut_key) = if drags && !is_cut(world) {
        ("press a link or a server", Some("X"))
    } else {
        ("press a link", None)
    };
    let has_cut_link = world.channel().cuts().next().is_some();
    let restore_hint =
        if has_cut_link { "press a dashed link" } else { "press a server, then Join" };
    let all = [
        (is_cut(world) && restores, Icon::Heal, "Restore links", restore_hint, None),
        (restarts, Icon::Restart, "Restart servers", "press one that is down", None),
        (cuts, Icon::Cut, "Cut links", cut_hint, cut_key),
        (crashes, Icon::Crash, "Crash servers", "press a server", Some("C")),
        (true, Icon::Pay, "Pay, or check a balance", "press a client, choose a server", Some("P")),
        (holds, Icon::Hold, "Hold back a message", "press it in flight", None),
    ];
    let possible =
        all.into_iter().filter(|(is_possible, ..)| *is_possible).take(PERMITTED_ACTIONS_MAX);
    let suggestion = |(_, icon, name, about, key): (bool, Icon, &str, &str, _)| {
        let (name, about) = (name.to_owned(), about.to_owned());
        Suggestion { icon, name, about, key, command: None }
    };
    possible.map(suggestion).collect()
}

/// Describes the actions that the challenge forbids or limits.
fn switched_off(progress: &ChallengeProgress) -> String {
    const NAMES: [(&str, &str); 5] = [
        ("crash", "crashing"),
        ("pause", "pausing"),
        ("transfer leadership", "transferring leadership"),
        ("partition", "moving servers"),
        ("heal", "healing all at once"),
    ];
    let used = || progress.attempt().into_iter().flat_map(|attempt| attempt.used());
    let is_off = |words: &str| used().any(|(limit, _)| limit.at_most == 0 && limit.words == words);
    let off = NAMES.iter().filter(|(words, _)| is_off(words)).map(|(_, name)| *name);
    let off: Vec<&str> = off.collect();
    let mut text = Vec::new();
    if !off.is_empty() {
        let are = plural(off.len(), "is", "are");
        text.push(capitalize(&format!("{} {are} switched off here.", list_or_nobody(&off))));
    }
    for (limit, count) in used().filter(|(limit, _)| limit.at_most > 0) {
        text.push(remaining(&limit.words, limit.at_most.saturating_sub(count)));
    }
    text.join(" ")
}

/// Says how many actions of a kind are left. A scenario counts each direction of a link, but one
/// press changes both.
fn remaining(action: &str, left: usize) -> String {
    let verb = match action {
        "cut" => "cut",
        "mend" => "restore",
        _ => return format!("You have {} left.", count_in_words(left, action)),
    };
    let links = count_in_words(left / 2, "more link");
    match (left / 2, left % 2) {
        (0, 1) => format!("You can {verb} one more direction of a link."),
        (_, 1) => format!("You can {verb} {links}, and one direction of another."),
        _ => format!("You can {verb} {links}."),
    }
}
