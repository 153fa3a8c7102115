//! Chooses what the sidebar shows: a loading notice, a receipt, an alarm, a lesson, a banner or
//! live commentary, and the footer below it.

use super::banner::{self, Banner};
use super::claim::Claim;
use super::commentary::{PlaybackSpeed, claims};
use super::debounce::Debouncer;
use super::imported_run::{ImportedRun, Origin};
use super::lesson_player::LessonPlayer;
use super::{
    ButtonStyle, Footer, FooterButton, Narration, Tone, lesson, lie, rules, suggestions, violation,
};
use crate::base::Set;
use crate::check::Accountability;
use crate::scenario::library;
use crate::sim::Simulation;
use crate::trace::EventId;
use crate::ui::model::command::Command;
use crate::ui::model::queries::lies::is_accused;
use crate::ui::model::workspace::{Tab, WorkspaceCommand};
use crate::ui::text::prose::count_in_words;
use crate::ui::text::typeset::typeset;
use raftbank_text::capitalize;

/// The first screen's introduction.
const INTRODUCTION: &str =
    "New here? Raft lets several servers act as one, even when some of them fail.";

/// Number of pending requests from which the footer mentions them.
const WAITING_MIN: usize = 4;

/// Number of actions after which the tour is no longer offered.
const TOUR_OFFER_ACTIONS_MAX: usize = 3;

/// Time for which Undo is offered, in milliseconds.
const UNDO_MS: f64 = 12_000.0;

/// The state of the page that the narration depends on.
pub struct NarrationInput<'a> {
    pub simulation: &'a Simulation,
    /// Whether the simulation shows a moment in the past.
    pub looks_back: bool,
    pub tempo: PlaybackSpeed,
    /// The real time, in milliseconds.
    pub at_ms: f64,
    pub lesson: Option<&'a LessonPlayer>,
    /// Whether the page is in projector mode, where only a few words are legible.
    pub is_projector: bool,
    pub banners: &'a [Banner],
    /// A progress message, while something is loading.
    pub opening: Option<String>,
    /// The imported run, if one is shown.
    pub guest: Option<&'a ImportedRun>,
    /// A description of the last operation, if it can be undone.
    pub undone: Option<&'static str>,
    /// Whether the page is embedded in another one, and so has no saved bank to return to.
    pub is_frame: bool,
    pub offers_tour: bool,
}

impl NarrationInput<'_> {
    fn is_from_lab(&self) -> bool {
        self.guest.is_some_and(|imported| imported.origin == Origin::Lab)
    }

    fn teaches(&self) -> bool {
        self.lesson.is_some() || self.is_from_lab()
    }
}

/// Chooses the sidebar's narration, and remembers what the visitor has seen.
#[derive(Clone, Debug, Default)]
pub struct Narrator {
    debouncer: Debouncer,
    /// The violations and proved lies that the visitor has dismissed.
    dismissed: Set<EventId>,
    /// The current step of the signature check for a proved lie.
    pub checked: Option<usize>,
    /// The result of checking a receipt, while it is shown.
    pub receipt: Option<Narration>,
    /// The undoable operation, with the action count and the time at which it was first offered.
    undone: Option<(&'static str, usize, f64)>,
}

impl Narrator {
    /// Dismisses the alarm for the violation or proved lie at this event.
    pub fn dismiss(&mut self, event: EventId) {
        self.dismissed.insert(event);
        self.checked = None;
    }

    pub fn narration(&mut self, input: &NarrationInput) -> Narration {
        let on = input.simulation.world().config().rules;
        Narration { rules_off: rules::count_off(on, input.teaches()), ..self.choose(input) }
    }

    fn choose(&mut self, input: &NarrationInput) -> Narration {
        if let Some(text) = &input.opening {
            return loading(text);
        }
        if let Some(receipt) = &self.receipt {
            return receipt.clone();
        }
        if let Some(narration) = self.alarm(input).or_else(|| banner::refused(input.banners)) {
            return narration;
        }
        let narrate = if input.is_projector { lesson::caption } else { lesson::narration };
        if let Some(mut narration) =
            input.lesson.and_then(|player| narrate(player, input.simulation))
        {
            let has_acted = input
                .lesson
                .and_then(LessonPlayer::progress)
                .is_some_and(|it| it.has_acted() && !it.is_on_other_branch);
            let waits = has_acted && narration.acts_in_diagram() && input.tempo.us_per_ms == 0;
            if let Some(attempt) = narration.tries.last_mut().filter(|_| waits) {
                attempt.push_str(" Press Play to continue.");
            }
            // An embedded page has no bank to return to.
            let leave = narration.leave.clone().filter(|_| !input.is_frame);
            return Narration { leave, ..narration };
        }
        banner::urgent(input.banners).unwrap_or_else(|| self.now(input))
    }

    /// Returns the first proved lie or violation that has not been dismissed.
    fn alarm(&self, input: &NarrationInput) -> Option<Narration> {
        let simulation = input.simulation;
        let accountability = simulation.checkers().accountability();
        let all_honest =
            accountability.is_none_or(|accountability| accountability.liars().is_empty());
        let all_well = all_honest && rules::are_safe(simulation.world().config().rules);
        // A lesson that switches off a safety rule or has lying servers explains the outcome
        // itself.
        if input.lesson.is_some() && !all_well {
            return None;
        }
        let lies = accountability.into_iter().flat_map(Accountability::convictions);
        let lies = lies.filter(|(event, found)| {
            !self.dismissed.contains(event) && is_accused(simulation.world(), found.lie.liar)
        });
        if let Some((event, found)) = lies.min_by_key(|(event, _)| *event) {
            let checked = self.checked;
            let checked = checked.and_then(|step| lie::checked(simulation.world(), found, step));
            return checked.or_else(|| Some(lie::narration(simulation, event, found)));
        }
        let broken = violation::first(simulation).filter(|it| !self.dismissed.contains(&it.event));
        broken.map(|found| violation::narration(simulation, found))
    }

    /// Returns a footer that offers to undo a recent operation.
    fn undone(&mut self, input: &NarrationInput) -> Option<Footer> {
        let text = input.undone?;
        let action_count = input.simulation.world().actions().len();
        if self.undone.is_none_or(|(previous, ..)| previous != text) {
            self.undone = Some((text, action_count, input.at_ms));
        }
        // Any later action withdraws the offer.
        let is_new = self.undone.is_some_and(|(_, count_then, since)| {
            action_count == count_then && input.at_ms - since < UNDO_MS
        });
        let undo = FooterButton::new("Undo", ButtonStyle::Main, Command::Undo);
        is_new.then(|| Footer::new(text, vec![undo]))
    }

    fn now(&mut self, input: &NarrationInput) -> Narration {
        let (world, is_playing) = (input.simulation.world(), input.tempo != PlaybackSpeed::STILL);
        let claims = claims(input.simulation, input.tempo);
        let claim = self.debouncer.choose(claims, world, input.at_ms, is_playing);
        let (who, tone, text) = match input.looks_back {
            true => ("Looking back", Tone::Plain, claim.at(world.now())),
            false => ("Now", Tone::Live, claim.now()),
        };
        let narration = Narration {
            who: who.to_owned(),
            tone,
            says: text,
            why: Some(claim.question()),
            deeds: suggestions::of(world, &claim, input.looks_back),
            foot: foot(input, &claim),
            ..Narration::default()
        };
        let narration = match input.guest {
            Some(imported) if !input.looks_back => for_imported_run(narration, imported, input),
            _ => narration,
        };
        let has_way_back = narration.comes_first || input.lesson.is_some() || input.is_frame;
        match self.undone(input).filter(|_| !has_way_back) {
            Some(footer) => Narration { foot: footer, ..narration },
            None => narration,
        }
    }
}

impl Narration {
    /// Builds the cover that introduces a shared run until it is played. Without a name, it shows
    /// the sentence `says`.
    pub fn cover(who: &str, name: &str, caption: &str, text: &str) -> Self {
        let filled = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
        let watch = FooterButton::new("Watch", ButtonStyle::Main, Command::Play(true));
        Self {
            comes_first: true,
            who: who.to_owned(),
            tone: Tone::Name,
            says: filled(name).unwrap_or_else(|| text.to_owned()),
            because: filled(caption).map(|caption| ("", caption)),
            foot: Footer::new("", vec![watch]),
            ..Self::default()
        }
    }
}

fn loading(text: &str) -> Narration {
    let cancel = FooterButton::new("Cancel", ButtonStyle::Button, Command::Abandon);
    Narration {
        who: "One moment".to_owned(),
        says: text.to_owned(),
        foot: Footer::new("", vec![cancel]),
        ..Narration::default()
    }
}

/// Adapts the live commentary to an imported run.
fn for_imported_run(
    narration: Narration,
    imported: &ImportedRun,
    input: &NarrationInput,
) -> Narration {
    let (name, caption) = (imported.name.as_deref(), imported.caption.as_deref());
    let footer = match input.lesson {
        _ if input.is_frame => Footer::default(),
        Some(_) => lesson::return_footer(),
        None if input.is_from_lab() => Footer::new(
            "",
            vec![FooterButton::new("Back to the Log lab", ButtonStyle::Button, Command::Lab(None))],
        ),
        None => Footer::new(
            "Your own bank is unchanged.",
            vec![FooterButton::new("Keep this one", ButtonStyle::Button, Command::Adopt)],
        ),
    };
    let leave = (!input.is_frame).then_some(("Leave", Command::Return));
    let what = imported.what();
    let warning = imported.warning.as_ref().map(|why| ("Careful.", why.to_string()));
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

fn foot(input: &NarrationInput, claim: &Claim) -> Footer {
    let world = input.simulation.world();
    if input.looks_back {
        return Footer::new(
            "What you do here begins a new branch. This one stays as it is.",
            vec![],
        );
    }
    if let Some(footer) = banner::footer(input.banners) {
        return footer;
    }
    if input.offers_tour && world.actions().len() < TOUR_OFFER_ACTIONS_MAX {
        let button =
            FooterButton::new("Take the tour", ButtonStyle::Main, Command::Lesson(library::TOUR));
        return Footer::new(INTRODUCTION, vec![button]);
    }
    let waiting: usize = world.clients().map(|client| client.unanswered()).sum();
    if waiting >= WAITING_MIN {
        let text = format!(
            "{} are waiting for an answer.",
            capitalize(&count_in_words(waiting, "request"))
        );
        let show = Command::Dock(WorkspaceCommand::Open(Tab::History));
        return Footer::new(text, vec![FooterButton::new("Show them", ButtonStyle::Button, show)]);
    }
    lesson_offer(claim).unwrap_or_default()
}

/// Suggests a lesson that answers a question which the current claim may raise.
fn lesson_offer(claim: &Claim) -> Option<Footer> {
    let (question, file) = match claim {
        Claim::Rivals { .. } => ("What if nobody gets enough votes?", "why_the_timers_are_random"),
        Claim::SplitVote { .. } | Claim::Timers { .. } | Claim::Candidate { .. } => {
            ("How do the servers choose a leader?", "nobody_is_in_charge")
        }
        Claim::Stranded { .. } | Claim::TwoLeaders { .. } => {
            ("What becomes of the old leader’s payments?", "two_leaders_at_once")
        }
        Claim::FewUp { .. } | Claim::AllDown { .. } => {
            ("Why does it take a majority?", "the_majority_is_lost")
        }
        Claim::NoGroup { .. } | Claim::CutOff { .. } => {
            ("What if the network breaks into two halves?", "an_even_split")
        }
        Claim::LeaderLost { .. } => ("Does a payment get lost in a crash?", "the_leader_crashes"),
        Claim::Without { .. } | Claim::Behind { .. } => {
            ("How does a server catch up?", "a_follower_catches_up")
        }
        Claim::TooDamaged { .. }
        | Claim::Abstain { .. }
        | Claim::Refill { .. }
        | Claim::Repair { .. } => ("Why can’t a damaged server vote?", "a_damaged_disk"),
        Claim::Lossy { .. } => ("What if a payment is sent twice?", "paid_twice"),
        Claim::Copying { .. } | Claim::Mining { .. } | Claim::Paid { .. } => {
            ("Follow one payment from the click to the end.", "a_payments_journey")
        }
        Claim::Refused { .. } => ("Why does a refusal take a block, too?", "receipts_in_log"),
        Claim::Calm { .. } => ("What if the leader crashes in the middle?", "the_leader_crashes"),
        _ => return None,
    };
    let entry = library::find(file)?;
    let button =
        FooterButton::new(typeset(entry.title), ButtonStyle::Button, Command::Lesson(entry.name));
    Some(Footer::new(question, vec![button]))
}
