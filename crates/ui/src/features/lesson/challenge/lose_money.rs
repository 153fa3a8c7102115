//! The sidebar's contents during the challenge *Try to make the bank lose money*: the running counts
//! beside the first screen's actions, the choice of a rule, and the report of a loss.

use super::rounds::{Round, RoundProgress};
use super::{cue, listed};
use crate::features::lesson::narration::lesson_button;
use crate::features::lesson::page::{ChallengePage, Means};
use crate::features::lesson::player::{LessonPlayer, Phase};
use crate::model::command::{Command, LessonCommand, SearchCommand};
use crate::model::queries::{faults, rules};
use crate::model::sidebar::{ButtonStyle, Footer, FooterButton, Suggestion, Title, Tone};
use crate::model::standing::{BankChain, Claim, Headline, Loss, LossKind, Losses};
use crate::text::prose::count_in_words;
use crate::text::typeset::typeset;
use crate::widgets::Icon;
use raftbank_bank::base::Rule;
use raftbank_sim::check::RuleEffect;
use raftbank_sim::sim::{Action, Simulation, Stamped};
use raftbank_text::{plural, thousands};

/// Number of faults without a loss after which switching off a rule is recommended.
const FAULTS_BEFORE_OFFER: usize = 3;

/// Builds the narration for the current round.
pub(super) fn narration(
    player: &LessonPlayer,
    round: Round,
    progress: &RoundProgress,
    simulation: &Simulation,
) -> ChallengePage {
    let world = simulation.world();
    let actions = world.actions().get(round.from.actions..).unwrap_or_default();
    // The past, other branches and the solution are not graded, but they are counted too.
    let losses =
        if progress.losses.is_empty() { Loss::all(simulation) } else { progress.losses.clone() };
    let faults = faults::list(simulation, round.from.actions).len();
    let losses = Losses::of(&losses);
    let lost = losses.map_or(0, |losses| losses.total);
    let mut page = ChallengePage {
        counters: vec![
            (thousands(faults as u64), plural(faults, "fault", "faults")),
            (thousands(lost), if lost == 1 { "coin lost" } else { "coins lost" }),
        ],
        ..ChallengePage::new(typeset(round.task))
    };
    if progress.is_choosing {
        return choice(page, player, round);
    }

    // Once money is lost, the loss and its cause take the place of the task.
    if let Some(losses) = losses {
        page.headline = losses.describe();
        page.explanation = Some(cause(&losses.first, round, actions, simulation));
    }
    match player.progress() {
        Some(progress) if progress.shows_solution => solution(page, player),
        _ if losses.is_none() => open(page, round, progress, simulation),
        _ => won(page, player, round, actions),
    }
}

/// Completes the narration of a round that has lost no money yet.
fn open(
    page: ChallengePage,
    round: Round,
    progress: &RoundProgress,
    simulation: &Simulation,
) -> ChallengePage {
    let world = simulation.world();
    let faults = faults::list(simulation, round.from.actions);
    let has_stopped = matches!(
        Headline::of(world).leadership,
        Claim::TooDamaged(_) | Claim::NoMajority { .. } | Claim::AllDown
    );
    let is_offered = round.rule().is_none() && faults.len() >= FAULTS_BEFORE_OFFER;
    let hint =
        round.playback.challenge.as_ref().and_then(|challenge| challenge.goal.hint.as_deref());

    // The note suggests what to try next. A bank that has stopped looks like a loss, but is none.
    let note = match hint {
        _ if has_stopped => {
            "The bank has stopped, but that is no loss: every committed payment is still on at \
             least one server."
        }
        _ if is_offered => "Nothing is lost so far. What if one rule were switched off?",
        Some(hint) => hint,
        None if round.rule().is_some() => "The clock pauses when the moment for your move comes.",
        None => "Press a block to tamper with it, or drag servers apart.",
    };
    let buttons = match round.rule() {
        None => {
            let style = if is_offered { ButtonStyle::Main } else { ButtonStyle::Button };
            vec![start_again(ButtonStyle::Bare), choose_rule(round, style)]
        }
        Some(_) => vec![
            lesson_button("Show me how", ButtonStyle::Button, LessonCommand::Solve),
            start_again(ButtonStyle::Bare),
            choose_rule(round, ButtonStyle::Bare),
        ],
    };
    // The round has paused for the visitor's move, and nothing has happened since.
    let is_cued = progress.cued_at == Some(world.turn());
    // With a rule off, the task says what to do next, and stays.
    let latest = faults.last().filter(|_| round.rule().is_none());
    let survival = latest.map(|fault| &world.actions()[fault.start].action);
    ChallengePage {
        headline: survival.map_or(page.headline, |fault| why_it_survived(fault, simulation)),
        means: Means::Actions,
        prompt: if is_cued { cue::offer(world) } else { None },
        note: typeset(note),
        footer: Footer::new("", buttons),
        ..page
    }
}

/// Says why the latest fault has cost no money, while all rules are on.
fn why_it_survived(fault: &Action, simulation: &Simulation) -> String {
    let holders = BankChain::of(simulation).holders().len();
    let reason = match (fault, holders) {
        (Action::Partition { .. } | Action::Isolate { .. } | Action::Cut { .. }, _) => {
            "Only a side with a majority can commit, so there is still one chain.".to_owned()
        }
        (
            Action::Network { .. }
            | Action::Drop { .. }
            | Action::Delay { .. }
            | Action::Duplicate { .. },
            _,
        ) => "Lost messages are sent again, and the bank pays each request only once.".to_owned(),
        (Action::Tamper { .. }, _) => {
            "A follower checks each block, and refuses one that was changed.".to_owned()
        }
        (_, 1..) => {
            let servers = count_in_words(holders, "server");
            format!("The last committed block is still on {servers}.")
        }
        _ => "At least one server still has every payment.".to_owned(),
    };
    format!("No money is lost. {reason}")
}

/// Completes the narration of a round in which the visitor has made the bank lose money.
fn won(
    page: ChallengePage,
    player: &LessonPlayer,
    round: Round,
    actions: &[Stamped],
) -> ChallengePage {
    let buttons = vec![start_again(ButtonStyle::Button), choose_rule(round, ButtonStyle::Main)];
    ChallengePage {
        title: Title::new(Tone::Done, "Challenge done"),
        moves: listed("Your moves", &player.moves(actions)),
        footer: Footer::new("", buttons),
        ..page
    }
}

/// Completes the narration while the round's own solution is shown.
fn solution(page: ChallengePage, player: &LessonPlayer) -> ChallengePage {
    let first = match player.phase() {
        Phase::Explained => {
            lesson_button("Other rules", ButtonStyle::Button, LessonCommand::ChooseRule(true))
        }
        _ => lesson_button("Skip", ButtonStyle::Button, LessonCommand::Next),
    };
    let again = lesson_button("Try it yourself", ButtonStyle::Main, LessonCommand::Again);
    ChallengePage {
        means: Means::Watching,
        moves: listed("One way to do it", &player.solution_moves()),
        footer: Footer::new("", vec![first, again]),
        ..page
    }
}

/// Offers the rounds that have a rule off.
fn choice(page: ChallengePage, player: &LessonPlayer, current: Round) -> ChallengePage {
    let rounds = Round::all(player.prepared()).enumerate();
    let suggestion = |(index, round): (usize, Round)| {
        let (rule, command) = (round.rule()?, Command::Lesson(LessonCommand::Round(index)));
        let name = rules::demo_lesson(rule).map_or(rules::label(rule), |lesson| lesson.title);
        let about = format!("Without this rule, {}", rules::risk(rule).to_lowercase());
        Some(Suggestion::new(Icon::Warning, typeset(name), about, command))
    };
    let mut buttons =
        vec![lesson_button("Back", ButtonStyle::Button, LessonCommand::ChooseRule(false))];
    if current.rule().is_some() {
        let search = Command::Search(SearchCommand::Start);
        buttons.push(lesson_button("All rules on", ButtonStyle::Bare, LessonCommand::Round(0)));
        buttons.push(FooterButton::new("Find a failure", ButtonStyle::Bare, search));
    }
    ChallengePage {
        headline: "Switch off one rule, and find the failure that it prevents.".to_owned(),
        suggestions: rounds.filter_map(suggestion).collect(),
        note: "The bank starts again without that rule.".to_owned(),
        footer: Footer::new("", buttons),
        ..page
    }
}

fn start_again(style: ButtonStyle) -> FooterButton {
    lesson_button("Start again", style, LessonCommand::Again)
}

fn choose_rule(round: Round, style: ButtonStyle) -> FooterButton {
    let name = if round.rule().is_some() { "Other rules" } else { "Switch off a rule" };
    lesson_button(name, style, LessonCommand::ChooseRule(true))
}

/// Names the rule that would have prevented a loss, or says why none would have.
fn cause(loss: &Loss, round: Round, actions: &[Stamped], simulation: &Simulation) -> String {
    let is_violated = |rule: &Rule| {
        let mut violations = simulation.checkers().violations();
        violations.any(|violation| RuleEffect::of(*rule) == RuleEffect::Safety(violation.property))
    };
    // After edits of disks, the missing rule is blamed only if its own invariant is violated, and
    // the loss is not that of a payment's last copy.
    let has_edits = faults::edits_a_disk(actions);
    let blames_edits = has_edits && matches!(loss.kind, LossKind::NoCopy(_));
    match round.rule().filter(|rule| !has_edits || (is_violated(rule) && !blames_edits)) {
        Some(rule) => format!("This rule would have prevented it: {}", rules::label(rule)),
        None if has_edits => "No rule prevents that. Raft counts on disks keeping what was saved, \
                              and you changed too many of them."
            .to_owned(),
        None => "All the rules are on, so this is a bug in Raftbank.".to_owned(),
    }
}
