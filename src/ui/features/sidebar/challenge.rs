//! The sidebar's contents during a challenge: the goal, the permitted actions, and the outcome of
//! each attempt.

use super::lesson::{way_on, wish};
use super::moves::Move;
use super::reader::{Phase, Reader};
use super::trial::Trial;
use super::{Foot, Suggestion, Tone, Voice, Way, WayLook, review};
use crate::base::{Endpoint, ServerId, Span};
use crate::scenario::{Challenge, Condition, Goal, Outcome, ServerState};
use crate::sim::{Action, Simulation, World};
use crate::trace::MessageId;
use crate::ui::model::command::{Command, LessonCommand};
use crate::ui::model::queries::actions::{cut_in_two, is_cut};
use crate::ui::model::selection::Panel;
use crate::ui::model::workspace::{Ask, Tab};
use crate::ui::text::prose::{count, moment};
use crate::ui::text::typeset::typeset;
use crate::ui::widgets::Icon;
use raftbank_text::{capitalize, list_or_nobody, plural};

const MEANS_MAX: usize = 4;

/// Maximum number of moves listed.
const MOVES_MAX: usize = 40;

/// Builds the narration for the challenge's current state.
pub(super) fn voice(reader: &Reader, trial: &Trial, simulation: &Simulation) -> Voice {
    let Some(challenge) = &reader.playback().challenge else { return Voice::default() };
    let goal = &challenge.goal;
    if let Some(grade) = reader.grade() {
        return review::voice(reader, grade, goal);
    }
    let standing = trial.standing(simulation.world());
    let voice = Voice {
        who: "Challenge".to_owned(),
        tone: Tone::Name,
        says: typeset(&goal.sentence),
        tries: trial.failures.iter().chain(&standing).map(|why| typeset(why)).collect(),
        goal: who_should_lead(goal).map(|server| (server, trial.is_won())),
        ..Voice::default()
    };
    if trial.shows_solution {
        return solution(voice, reader, goal);
    }
    match trial.attempt().map(|attempt| attempt.outcome()) {
        Some(Outcome::Met(_)) => won(voice, reader, trial, challenge),
        Some(Outcome::Failed(_)) => failed(voice, trial),
        Some(Outcome::Open) | None => open(voice, goal, trial, simulation.world()),
    }
}

fn who_should_lead(goal: &Goal) -> Option<ServerId> {
    match goal.reach {
        Condition::Server(server, ServerState::Leads) => Some(server),
        _ => None,
    }
}

fn open(voice: Voice, goal: &Goal, trial: &Trial, world: &World) -> Voice {
    let hint = goal.hint.as_ref().filter(|_| trial.has_hint);
    let mut ways = ways(trial);
    if is_split(world) {
        ways.insert(1, Way::new("Show links", WayLook::Bare, Command::Dock(Ask::Open(Tab::Links))));
    }
    Voice {
        because: hint.map(|hint| ("", typeset(hint))),
        deeds: means(trial, world),
        note: switched_off(trial),
        foot: Foot::new("", ways),
        ..voice
    }
}

/// Whether the servers form several groups. The diagram draws no links between groups.
fn is_split(world: &World) -> bool {
    is_cut(world) && world.view().groups().len() > 1
}

fn failed(voice: Voice, trial: &Trial) -> Voice {
    let again = wish("Start again", WayLook::Main, LessonCommand::Again);
    let help = ways(trial).swap_remove(0);
    Voice { comes_first: true, foot: Foot::new("", vec![help, again]), ..voice }
}

fn ways(trial: &Trial) -> Vec<Way> {
    let help = match trial.has_hint {
        false => wish("Give me a hint", WayLook::Button, LessonCommand::Hint),
        true => wish("Show me how", WayLook::Button, LessonCommand::Solve),
    };
    vec![help, wish("Start again", WayLook::Bare, LessonCommand::Again)]
}

fn won(voice: Voice, reader: &Reader, trial: &Trial, challenge: &Challenge) -> Voice {
    let (made, shortest) = (reader.moves(&trial.actions), reader.solution_moves().len());
    let note = match made.len() > shortest {
        true => format!("There is a solution with only {}.", count(shortest, "move")),
        false => String::new(),
    };
    let again = wish("Start again", WayLook::Button, LessonCommand::Again);
    let share = Way::new("Share solution", WayLook::Button, Command::Show(Some(Panel::Share)));
    Voice {
        comes_first: true,
        who: "Challenge done".to_owned(),
        tone: Tone::Done,
        says: format!("You did it. It took you {}.", count(made.len(), "move")),
        because: challenge.goal.success.as_ref().map(|why| ("", typeset(why))),
        moves: listed("Your moves", &made),
        note,
        tries: Vec::new(),
        foot: Foot::new("", [again, share].into_iter().chain(way_on(reader)).collect()),
        ..voice
    }
}

/// Formats moves as a list under a heading.
pub(super) fn listed(
    heading: &'static str,
    moves: &[Move],
) -> Option<(&'static str, Vec<(String, String)>)> {
    let row = |it: &Move| (moment(it.at), typeset(&it.says));
    let mut rows: Vec<_> = moves.iter().take(MOVES_MAX).map(row).collect();
    if moves.len() > MOVES_MAX {
        rows.push((String::new(), format!("and {}", count(moves.len() - MOVES_MAX, "more move"))));
    }
    (!rows.is_empty()).then_some((heading, rows))
}

fn solution(voice: Voice, reader: &Reader, goal: &Goal) -> Voice {
    let is_over = reader.phase() == Phase::Explained;
    let mut ways = vec![wish("Try it yourself", WayLook::Main, LessonCommand::Again)];
    if !is_over {
        ways.insert(0, wish("Skip", WayLook::Button, LessonCommand::Next));
    }
    Voice {
        because: goal.success.as_ref().filter(|_| is_over).map(|why| ("", typeset(why))),
        moves: listed("The moves", &reader.solution_moves()),
        tries: Vec::new(),
        note: "This is one way to do it.".to_owned(),
        foot: Foot::new("", ways),
        ..voice
    }
}

/// Lists the kinds of action that are permitted and useful now, with how to perform each.
fn means(trial: &Trial, world: &World) -> Vec<Suggestion> {
    let servers = || world.nodes().map(|(id, _)| id);
    let can = |action: &dyn Fn(ServerId) -> Action| servers().any(|id| trial.allows(&action(id)));
    let can_link = |action: fn(Endpoint, Endpoint) -> Action| {
        let act = |one, other| action(Endpoint::Server(one), Endpoint::Server(other));
        let others = |one| servers().filter(move |other| *other != one);
        servers().any(|one| others(one).any(|other| trial.allows(&act(one, other))))
    };
    let cuts = can_link(|from, to| Action::Cut { from, to });
    let mends = can_link(|from, to| Action::Mend { from, to });
    let drags = cut_in_two(world).is_some_and(|groups| trial.allows(&Action::Partition { groups }));
    let is_down = world.nodes().any(|(_, node)| node.server().is_none());
    let restarts = is_down && can(&|server| Action::Restart { server });
    let crashes = can(&|server| Action::Crash { server });
    let holds = trial.allows(&Action::Delay { message: MessageId(0), by: Span::ms(1) });
    let cut = match drags {
        true => ("press a link, or drag a server away", Some("X")),
        false => ("press a link", None),
    };
    let mend = if is_split(world) { "choose them under “Show links”" } else { "press a link" };
    let all = [
        (is_cut(world) && mends, Icon::Heal, "Restore links", mend, None),
        (restarts, Icon::Restart, "Restart servers", "press one that is down", None),
        (cuts, Icon::Cut, "Cut links", cut.0, cut.1),
        (crashes, Icon::Crash, "Crash servers", "press a server", Some("C")),
        (true, Icon::Pay, "Pay, or check a balance", "press a client, choose a server", Some("P")),
        (holds, Icon::Hold, "Hold back a message", "press it in flight", None),
    ];
    let possible = all.into_iter().filter(|(is_possible, ..)| *is_possible).take(MEANS_MAX);
    let deed = |(_, icon, name, about, key): (bool, Icon, &str, &str, Option<&'static str>)| {
        Suggestion { icon, name: name.to_owned(), about: about.to_owned(), key, command: None }
    };
    possible.map(deed).collect()
}

/// Describes the actions that the challenge forbids or limits.
fn switched_off(trial: &Trial) -> String {
    const NAMES: [(&str, &str); 5] = [
        ("crash", "crashing"),
        ("pause", "pausing"),
        ("transfer leadership", "transferring leadership"),
        ("partition", "dragging servers"),
        ("heal", "healing all at once"),
    ];
    let used = || trial.attempt().into_iter().flat_map(|attempt| attempt.used());
    let is_off = |words: &str| used().any(|(it, _)| it.at_most == 0 && it.words == words);
    let off = NAMES.iter().filter(|(words, _)| is_off(words)).map(|(_, name)| *name);
    let off: Vec<&str> = off.collect();
    let mut says = Vec::new();
    if !off.is_empty() {
        let are = plural(off.len(), "is", "are");
        says.push(capitalize(&format!("{} {are} switched off here.", list_or_nobody(&off))));
    }
    says.extend(used().filter(|(it, _)| it.at_most > 0).map(|(forbidden, used)| {
        let left = count(forbidden.at_most.saturating_sub(used), &forbidden.words);
        let ways = matches!(forbidden.words.as_str(), "cut" | "mend") && used < forbidden.at_most;
        let ways = if ways { ", one for each direction" } else { "" };
        format!("You have {left} left{ways}.")
    }));
    says.join(" ")
}
