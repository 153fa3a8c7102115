//! Chooses what the sidebar shows: a loading notice, a receipt, an alarm, a lesson, a banner or
//! the state of the bank, and the footer below it.
//!
//! An *alarm* reports a violated invariant or a proved lie. An imported run's *cover* is a title
//! card that stays until it is played.

use crate::features::lesson::narration as lesson;
use crate::features::lesson::player::LessonPlayer;
use crate::features::run_kind::RunKind;
use crate::features::settings::preset::{TRY_PAPERS_RAFT, papers_raft};
use crate::features::sidebar::actions::way_out;
use crate::features::sidebar::banner::{self, Banner};
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::features::sidebar::{
    Actions, ButtonStyle, Footer, FooterButton, Headline, Narration, Suggestion, Tone, lie, rules,
    violation,
};
use crate::model::command::Command;
use crate::model::queries::breaches::Breaches;
use crate::model::queries::lies::{is_accused, liars};
use crate::platform::address::Display;
use crate::widgets::Icon;
use raftbank_bank::base::Set;
use raftbank_sim::check::Accountability;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::EventId;

/// Time for which Undo is offered, in milliseconds.
const UNDO_MS: f64 = 12_000.0;

/// The state of the page that the narration depends on.
pub(crate) struct NarrationInput<'a> {
    pub simulation: &'a Simulation,
    pub kind: &'a RunKind,
    pub display: Display,
    /// Whether the simulation shows a moment in the past.
    pub looks_back: bool,
    pub is_playing: bool,
    /// The real time, in milliseconds.
    pub at_ms: f64,
    pub banners: &'a [Banner],
    /// A progress message, while something is loading.
    pub loading: Option<String>,
    /// A description of the last operation, if it can be undone.
    pub undoable: Option<&'a str>,
    /// Whether this tab could keep an imported run.
    pub can_save: bool,
    /// The lies and edits that the bank had seen before this run began.
    pub earlier_breaches: &'a Breaches,
    /// Whether the answer to "Why?" is shown. Only then is the trace searched for it.
    pub is_explaining: bool,
}

/// Chooses the sidebar's narration, and remembers what the visitor has seen.
#[derive(Clone, Debug, Default)]
pub struct Narrator {
    /// The report of what the bank has recovered. It is shown until the user acts.
    pub recovery: Option<String>,
    /// The violations and proved lies that the visitor has dismissed.
    dismissed: Set<EventId>,
    /// The last event before the visitor's newest action. Alarms up to it have given way.
    aside_up_to: Option<EventId>,
    /// The current step of the signature check for a proved lie.
    pub checked: Option<usize>,
    /// The result of checking a receipt, while it is shown.
    pub receipt: Option<Narration>,
    /// The notice about a bank that `localStorage` had lost, until it is dismissed.
    pub(crate) rescue: Option<Narration>,
    /// The undoable operation, with the action count and the time at which it was first offered.
    undone: Option<(String, usize, f64)>,
}

impl Narrator {
    /// Dismisses the alarm for the violation or proved lie at this event.
    pub(crate) fn dismiss(&mut self, event: EventId) {
        self.dismissed.insert(event);
        self.checked = None;
    }

    /// Lets a receipt, and the alarms up to this event, give way to a new action.
    pub(crate) fn put_aside(&mut self, last_event: EventId) {
        self.aside_up_to = Some(last_event);
        self.checked = None;
        self.receipt = None;
    }

    pub(crate) fn bring_back(&mut self) {
        self.aside_up_to = None;
        self.dismissed = Set::default();
    }

    /// Builds the sidebar's contents for the moment that is shown.
    pub(crate) fn narration(&mut self, input: &NarrationInput) -> Narration {
        let (world, trace) = (input.simulation.world(), input.simulation.trace());
        let mut narration = self.choose(input);
        // The actions stay in place under an alarm or a banner. A lesson decides for itself.
        if input.kind.lesson().is_none_or(LessonPlayer::is_away) {
            narration.actions = Some(Actions::of(world, trace));
        }
        narration.rules_off = rules::missing(world.config().rules).count();
        narration
    }

    /// Returns the first narration that applies. The order of the checks is their precedence.
    fn choose(&mut self, input: &NarrationInput) -> Narration {
        if let Some(text) = &input.loading {
            return loading(text);
        }
        if let Some(receipt) = &self.receipt {
            return receipt.clone();
        }
        if let Some(narration) = self.alarm(input).or_else(|| banner::refused(input.banners)) {
            return narration;
        }
        let narrate =
            if input.display == Display::Lecture { lesson::caption } else { lesson::narration };
        if let Some(narration) =
            input.kind.lesson().and_then(|player| narrate(player, input.simulation))
        {
            // An attempt at a challenge needs time to pass. If the visitor has made a move while
            // the clock is paused, the sidebar asks them to press Play.
            let attempt = input.kind.lesson().and_then(LessonPlayer::progress);
            let has_acted =
                attempt.is_some_and(|attempt| attempt.has_acted() && !attempt.is_on_other_branch);
            let asks_for_play = has_acted && narration.acts_in_diagram() && !input.is_playing;
            // An embedded page has no bank to return to.
            let leave =
                if input.display == Display::Embed { None } else { narration.leave.clone() };
            return Narration { leave, asks_for_play, ..narration };
        }
        // A rescue notice explains why the visitor's own bank is a new one, so it goes before the
        // banners. The exception is the banner of a tab that has stopped because another tab took
        // over its bank.
        let urgent = banner::urgent(input.banners);
        let is_stopped = urgent.as_ref().is_some_and(|banner| banner.comes_first);
        let rescue = if !input.kind.is_own() || is_stopped { None } else { self.rescue.clone() };
        rescue.or(urgent).unwrap_or_else(|| self.now(input))
    }

    /// Returns the first proved lie or violation that has not been dismissed.
    fn alarm(&self, input: &NarrationInput) -> Option<Narration> {
        let (simulation, world) = (input.simulation, input.simulation.world());
        let accountability = simulation.checkers().accountability();
        let all_honest =
            accountability.is_none_or(|accountability| accountability.liars().is_empty());
        let all_well = all_honest && rules::are_safe(world.config().rules);
        // A lesson that switches off a safety rule or has lying servers explains the outcome
        // itself.
        if input.kind.lesson().is_some() && !all_well {
            return None;
        }
        // A proved lie goes before a violation. While the visitor steps through the check of its
        // signatures, that step takes the alarm's place.
        let is_new = |event: EventId| Some(event) > self.aside_up_to;
        let lies = accountability.into_iter().flat_map(Accountability::convictions);
        let lies = lies.filter(|(event, found)| {
            is_new(*event) && !self.dismissed.contains(event) && is_accused(world, found.lie.liar)
        });
        if let Some((event, found)) = lies.min_by_key(|(event, _)| *event) {
            let checked = self.checked.and_then(|step| lie::checked(world, found, step));
            return checked.or_else(|| Some(lie::narration(simulation, event, found)));
        }
        let later = simulation.checkers().violations().filter(|found| is_new(found.event));
        let first = violation::first(simulation).filter(|found| is_new(found.event));
        let broken = first.or_else(|| later.min_by_key(|found| found.event));
        let broken = broken.filter(|found| !self.dismissed.contains(&found.event));
        broken.map(|found| match input.kind {
            RunKind::Own => violation::in_own_bank(simulation, found, input.earlier_breaches),
            _ => violation::narration(simulation, found),
        })
    }

    /// Returns a footer that offers to undo a recent operation.
    fn undone(&mut self, input: &NarrationInput) -> Option<Footer> {
        let text = input.undoable?;
        let action_count = input.simulation.world().actions().len();
        if self.undone.as_ref().is_none_or(|(previous, ..)| previous != text) {
            self.undone = Some((text.to_owned(), action_count, input.at_ms));
        }
        // Any later action withdraws the offer.
        let is_new = self.undone.as_ref().is_some_and(|&(_, count_then, since)| {
            action_count == count_then && input.at_ms - since < UNDO_MS
        });
        let undo = FooterButton::new("Undo", ButtonStyle::Main, Command::Undo);
        is_new.then(|| Footer::new(text, vec![undo]))
    }

    /// Describes the state of the bank, which is what the sidebar shows if nothing else applies.
    fn now(&mut self, input: &NarrationInput) -> Narration {
        let world = input.simulation.world();
        let headline = Headline::of(world);
        // A bank stays broken when its alarm is closed.
        let rebuild = || violation::way_out(input.simulation).filter(|_| input.kind.is_own());
        let mut narration = Narration {
            tone: Tone::Live,
            says: if input.looks_back { headline.at(world.now()) } else { headline.now() },
            why: Some((headline.reason(world), headline.question())),
            // The report of the recovery goes away with the run's first action.
            news: self.recovery.clone().filter(|_| world.actions().is_empty()),
            has_tracker: true,
            way_out: way_out(world, &headline).or_else(rebuild),
            foot: foot(input),
            ..Narration::default()
        };
        if input.is_explaining {
            name_extensions(&mut narration, input.simulation, &headline);
        }
        link_to_alarm(&mut narration, input);
        let narration = match input.kind {
            _ if input.looks_back => narration,
            // A sandbox has a title and a way back of its own.
            RunKind::Own | RunKind::Sandbox(_) => narration,
            RunKind::Imported(run) | RunKind::Compare(run, _) => {
                for_imported_run(narration, run, input)
            }
            RunKind::Lesson(_) => for_imported_run(
                narration,
                &ImportedRun::new(Origin::Lesson, input.kind.name()),
                input,
            ),
        };

        // Undo takes the footer's place, except on a cover, in a lesson and in an embedded page.
        let is_cover = !narration.has_tracker;
        let has_way_back =
            is_cover || input.kind.lesson().is_some() || input.display == Display::Embed;
        match self.undone(input) {
            Some(foot) if !has_way_back => Narration { foot, ..narration },
            _ => narration,
        }
    }
}

impl Narration {
    /// Builds the cover that introduces a shared run until it is played. `who` is its title line.
    /// The main sentence is the run's `name`, or `text` if that is blank.
    pub fn cover(who: &str, name: &str, caption: &str, text: &str) -> Self {
        let filled = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
        let watch = FooterButton::new("Watch", ButtonStyle::Main, Command::Play(true));
        Self {
            because: filled(caption).map(|caption| ("", caption)),
            foot: Footer::new("", vec![watch]),
            ..Self::titled(Tone::Name, who, filled(name).unwrap_or_else(|| text.to_owned()))
        }
    }
}

/// Adds the extensions of Raft that explain the headline, and the way to a bank without them.
fn name_extensions(narration: &mut Narration, simulation: &Simulation, headline: &Headline) {
    let world = simulation.world();
    let reasons = raftbank_why::answer(world, simulation.trace(), &headline.question()).reasons;
    narration.without_extensions = papers_raft(world, &reasons)
        .map(|start| FooterButton::new(TRY_PAPERS_RAFT, ButtonStyle::Link, start));
    let named = reasons.into_iter().filter(|reason| reason.is_about_extension());
    narration.extensions = named.map(|reason| reason.text).collect();
}

/// Offers the alarm that is not shown any more, if the run has one.
fn link_to_alarm(narration: &mut Narration, input: &NarrationInput) {
    let simulation = input.simulation;
    let has_proof = liars(simulation).into_iter().any(|liar| is_accused(simulation.world(), liar));
    let name = if has_proof { "Show the proved lie" } else { "Show the violated invariant" };
    let has_alarm =
        input.kind.lesson().is_none() && (has_proof || violation::first(simulation).is_some());
    match narration.way_out {
        _ if !has_alarm => {}
        None => {
            narration.way_out = Some(Suggestion::new(Icon::Warning, name, "", Command::ShowAlarm))
        }
        Some(_) => {
            narration.foot.ways.push(FooterButton::new(name, ButtonStyle::Link, Command::ShowAlarm))
        }
    }
}

fn loading(text: &str) -> Narration {
    let cancel = FooterButton::new("Cancel", ButtonStyle::Button, Command::Abandon);
    let foot = Footer::new("", vec![cancel]);
    Narration { foot, ..Narration::titled(Tone::Plain, "One moment", text.to_owned()) }
}

/// Adapts the state of the bank to an imported run.
fn for_imported_run(
    narration: Narration,
    imported: &ImportedRun,
    input: &NarrationInput,
) -> Narration {
    let (name, caption) = (imported.name.as_deref(), imported.caption.as_deref());
    let button = |name: &str, command| vec![FooterButton::new(name, ButtonStyle::Button, command)];
    let footer = match input.kind.lesson() {
        _ if input.display == Display::Embed => Footer::default(),
        Some(_) => lesson::return_footer(),
        None if imported.origin == Origin::Lab => {
            Footer::new("", button("Back to the Log lab", Command::Lab(None)))
        }
        None if !input.can_save => {
            Footer::new("Your own bank is unchanged. This tab can’t save this run.", vec![])
        }
        None => Footer::new("Your own bank is unchanged.", button("Keep this one", Command::Adopt)),
    };
    let leave = (input.display != Display::Embed).then_some(("Leave", Command::Return));
    let what = imported.title();
    let warning = imported.warning.as_ref().map(|why| ("Careful.", why.to_string()));

    // A run opens behind its cover, unless that would hide a warning. The cover stays until the
    // turn, which counts the run's steps and actions, changes.
    if imported.cover_until == Some(input.simulation.world().turn()) && warning.is_none() {
        let (name, caption) = (name.unwrap_or_default(), caption.unwrap_or_default());
        return Narration { leave, ..Narration::cover(what, name, caption, &narration.says) };
    }
    Narration {
        who: name.map_or(what.to_owned(), |name| format!("{what}: {name}")),
        tone: Tone::Name,
        leave,
        because: warning.or(caption.map(|caption| ("", caption.to_owned()))),
        foot: footer,
        ..narration
    }
}

fn foot(input: &NarrationInput) -> Footer {
    if input.looks_back {
        return Footer::new("What you do here begins a new branch.", vec![]);
    }
    banner::footer(input.banners).unwrap_or_default()
}
