//! View model for printing: either a moment of the run with the events that led to it, or a lesson
//! as a worksheet or with its answers.

use crate::features::diagram::figure::Figure;
use crate::features::inspector::{Cause, Inspector};
use crate::model::queries::action_text;
use crate::model::selection::{DiagramState, Emphasis, Pane};
use crate::model::workspace::requests::{RequestSummary, refused_requests};
use crate::text::time::{format_exact, format_time};
use crate::text::typeset::typeset;
use raftbank_bank::base::Time;
use raftbank_scenario::{LessonStep, PreparedLesson};
use raftbank_sim::sim::history::{Branches, Mark, MarkKind};
use raftbank_text::sentence;
use std::rc::Rc;

/// Number of events listed before a printed moment.
const EVENTS_MAX: usize = 10;

/// Layout size of the diagram. It is scaled to the page's width, whatever the paper size.
const PANE: Pane = Pane::new(960, 620);

/// Layout size of a lesson's diagrams, which are printed beside their text.
const SMALL_PANE: Pane = Pane::new(600, 390);

/// A document to print.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Printout {
    /// The page header: `At 2.841 s, seed 42`, or the lesson's title.
    pub about: String,
    /// The headline.
    pub text: String,
    pub scenes: Vec<PrintContext>,
    /// Time and description of the events that led to this moment, oldest first.
    pub led_here: Vec<(String, String)>,
}

/// One printed diagram, with its text and question if it belongs to a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct PrintContext {
    pub picture: Rc<str>,
    /// The step's label, such as `Step 2 of 5`.
    pub step: String,
    pub text: String,
    pub asks: Option<Quiz>,
}

/// A lesson's multiple-choice question.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Quiz {
    pub(crate) question: String,
    pub(crate) answers: Vec<String>,
    /// Index of the correct answer, and its explanation. `None` on a worksheet.
    pub(crate) solution: Option<(usize, String)>,
}

impl Printout {
    /// Builds the printout of the displayed moment. It explains the selection if there is one, and
    /// otherwise repeats the sidebar's `headline`.
    pub(crate) fn of(
        branches: &Branches,
        state: &DiagramState,
        headline: &str,
        inspector: Option<&Inspector>,
    ) -> Self {
        let shown = branches.shown();
        let world = shown.world();
        let state = DiagramState { pane: PANE, paying: None, ..*state };
        let causes = inspector.map_or(&[][..], |inspector| &inspector.causes);
        let led_here = match causes {
            [] => marks(branches),
            causes => causes.iter().map(describe_cause).collect(),
        };
        let picture = Figure { state, has_key: true, ..Figure::default() }.svg(shown).into();
        Self {
            about: format!("At {}, seed {}", format_time(world.now()), world.seed()),
            text: inspector.map_or(headline, |inspector| &inspector.explanation).to_owned(),
            scenes: vec![PrintContext { picture, ..PrintContext::default() }],
            led_here,
        }
    }

    /// Builds the printout of a lesson. A worksheet omits the answers, the conclusion and the steps
    /// that reveal them. Returns `None` for a challenge, a task that the reader solves by acting on
    /// the running bank.
    pub(crate) fn of_lesson(lesson: &PreparedLesson, has_answers: bool) -> Option<Self> {
        if lesson.challenge().is_some() {
            return None;
        }

        // After the first question, a step that asks nothing may give an answer away.
        let asks = |shown: &LessonStep<'_>| shown.step.question.is_some();
        let first_question = lesson.steps().position(|shown| asks(&shown)).unwrap_or(usize::MAX);
        let steps = lesson.steps().enumerate();
        let printed =
            steps.filter(|(index, shown)| has_answers || *index < first_question || asks(shown));
        let figures = printed.map(|(index, step)| {
            let step_name = format!("Step {} of {}", index + 1, lesson.step_count());
            Some(PrintContext { step: step_name, ..step_figure(step, has_answers)? })
        });
        let conclusion = lesson.conclusion().unwrap_or("Answers");
        let (about, headline) =
            if has_answers { (lesson.title(), conclusion) } else { ("Worksheet", lesson.title()) };
        let scenes = figures.collect::<Option<_>>()?;
        Some(Self { about: typeset(about), text: typeset(headline), scenes, led_here: Vec::new() })
    }
}

/// Draws a step at its start, or at its end if the answer to its question is printed.
fn step_figure(
    LessonStep { step, playback, .. }: LessonStep<'_>,
    has_answers: bool,
) -> Option<PrintContext> {
    let moment = if has_answers && step.question.is_some() { step.stop } else { step.from };
    let mut replay = moment.part_of(&playback.run).replay().ok()?;
    while !replay.advance(u64::MAX).ok()? {}
    // On the page, the strip of blocks shows each block's term. A printout has no such strip, so it
    // uses the look of a lesson about Raft alone, in which the boxes beside a server show the
    // terms.
    let emphasis = Emphasis {
        highlighted: step.spotlight.clone(),
        is_about_raft: true,
        ..Emphasis::default()
    };
    let state = DiagramState { pane: SMALL_PANE, ..DiagramState::default() };
    let figure = Figure { state, emphasis, ..Figure::default() };
    let asks = step.question.as_ref().map(|question| {
        let because = question.answers[question.right].because.as_deref().unwrap_or_default();
        Quiz {
            question: typeset(&question.text),
            answers: question.answers.iter().map(|answer| typeset(&answer.text)).collect(),
            solution: has_answers.then(|| (question.right, typeset(because))),
        }
    });
    let picture = figure.svg(&replay.into_simulation()).into();
    Some(PrintContext { picture, step: String::new(), text: typeset(&step.text()), asks })
}

fn describe_cause(cause: &Cause) -> (String, String) {
    let when = cause.at.as_ref().map_or(String::new(), |at| format!("{}\u{a0}s", at.when));
    (when, cause.text.clone())
}

/// Lists the last timeline events and refusals before the displayed moment. Without the refusals,
/// every committed block would read as a payment that went through.
fn marks(branches: &Branches) -> Vec<(String, String)> {
    // `shown` is the simulation at the displayed moment. `viewed` is its whole branch, whose marks
    // (bookmarks on notable events) go on past that moment. A turn counts steps and actions, so it
    // tells exactly which marks come later.
    let turn = branches.shown().world().turn();
    let marks = branches.viewed().history().marks().iter().rev();
    let before = marks.skip_while(|mark| mark.turn > turn).take(EVENTS_MAX);
    let describe_event = |mark: &Mark| {
        let words = match &mark.kind {
            MarkKind::Network(action) => action_text::describe(action),
            _ => mark.words.to_string(),
        };
        (mark.at, sentence(&words))
    };
    let mut events: Vec<(Time, String)> = before.map(describe_event).collect();
    events.reverse();
    events.extend(refused_requests(branches.shown().world()).into_iter().map(|(at, state)| {
        (at, format!("{}: {}.", state.request.id.client, RequestSummary::of(state).text()))
    }));
    events.sort_by_key(|(at, _)| *at);
    let newest = events.split_off(events.len().saturating_sub(EVENTS_MAX));
    newest.into_iter().map(|(at, text)| (format_exact(at), text)).collect()
}
