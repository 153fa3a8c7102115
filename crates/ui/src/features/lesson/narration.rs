//! The sidebar's contents during a lesson: the current step, its question, and the closing summary.

use super::page::{LessonPage, StepPage, SummaryPage, TourGuidance};
use super::player::{LessonPlayer, Phase};
use super::{challenge, comparison, onward, review, topic, tour};
use crate::model::command::{Command, LessonCommand};
use crate::model::explanation::Explanation;
use crate::model::queries::rules;
use crate::model::selection::Panel;
use crate::model::sidebar::{
    AnswerOption, AnswerState, AnswerVerdict, ButtonStyle, Footer, FooterButton, Suggestion, Title,
    Tone,
};
use crate::text::typeset::typeset;
use crate::widgets::Icon;
use raftbank_bank::base::Rule;
use raftbank_scenario::{Answer, Question, Step};
use raftbank_sim::sim::Simulation;

/// Builds the lesson's current page. Returns `None` once the visitor has left the script by acting.
pub(crate) fn narration(player: &LessonPlayer, simulation: &Simulation) -> Option<LessonPage> {
    if player.is_away() {
        return None;
    }
    // Only a solution that came in a link has a grade.
    let graded = player.grade().zip(player.playback().challenge.as_ref());
    Some(match (player.step(), player.progress()) {
        (Some(step), _) => LessonPage::Step(match player.tour() {
            Some(progress) => tour::narration(of_step(player, step), player, progress, simulation),
            None => of_step(player, step),
        }),
        (None, Some(_)) if let Some((grade, challenge)) = graded => {
            LessonPage::Summary(review::narration(player, grade, &challenge.goal))
        }
        (None, Some(progress)) => {
            let mut page = challenge::narration(player, progress, simulation);
            if page.title.tone == Tone::Done {
                page.suggestions.extend(hand_in(player));
            }
            LessonPage::Challenge(page)
        }
        // The lesson is over. If a student's link opened it, their answers replace the summary.
        (None, None) => LessonPage::Summary(match &player.handed_in {
            Some(work) => review::answers(player, work),
            None => summary(player),
        }),
    })
}

impl LessonPlayer {
    /// Whether this is a lesson of the course about Raft alone. It is the same at every step.
    pub(crate) fn is_about_raft(&self) -> bool {
        self.source().course().or_else(|| self.lesson()).is_some_and(topic::is_about_raft)
    }
}

/// Builds the projector's version, in which a step's caption replaces its sentence.
pub(crate) fn caption(player: &LessonPlayer, simulation: &Simulation) -> Option<LessonPage> {
    let mut page = narration(player, simulation)?;
    if let LessonPage::Step(step) = &mut page {
        if let Some(caption) = player.step().and_then(|step| step.caption.as_ref()) {
            let Explanation { headline, reason, pointer } = &mut step.explanation;
            *headline = typeset(caption);
            pointer.take_if(|pointer| pointer.split(headline).or(pointer.split(reason)).is_none());
        }
        step.tour.feedback = tour::feedback(player, simulation.world());
    }
    Some(page)
}

/// Builds the narration of a step: its sentence, its question, and the buttons Back and Next.
fn of_step(player: &LessonPlayer, step: &Step) -> StepPage {
    let is_explained = player.phase() == Phase::Explained;
    let question = step.question.as_ref();
    let is_reading = player.phase() == Phase::Reading;

    // At a question, the options are the way on, and Next stays in its place without skipping it.
    let mut next = next_or_skip(is_reading || is_explained);
    if player.is_asking() {
        next.style = ButtonStyle::Button;
    }
    let can_go_back = player.step_index() > 0 || !is_reading;
    let back = can_go_back.then(|| lesson_button("Back", ButtonStyle::Button, LessonCommand::Back));
    StepPage {
        title: Title::new(Tone::Name, typeset(player.prepared().title())),
        explanation: step.into(),
        question: question.map(|question| with_options(player, question)),
        verdict: question
            .filter(|_| is_explained)
            .map(|question| verdict(question, player.chosen())),
        footer: Footer {
            steps: Some((player.step_index(), player.prepared().step_count())),
            buttons: back.into_iter().chain([next]).collect(),
            ..Footer::default()
        },
        spotlight: step.spotlight.clone(),
        tour: TourGuidance::default(),
    }
}

/// Starts a last page, under the lesson's title.
pub(super) fn last_page(player: &LessonPlayer, tone: Tone, headline: String) -> SummaryPage {
    let title = Title::new(tone, typeset(player.prepared().title()));
    SummaryPage { title, headline, ..SummaryPage::default() }
}

/// Returns the button that goes on. It is called Skip until the step is done.
pub(super) fn next_or_skip(is_done: bool) -> FooterButton {
    let (name, style) =
        if is_done { ("Next", ButtonStyle::Main) } else { ("Skip", ButtonStyle::Button) };
    lesson_button(name, style, LessonCommand::Next)
}

/// Returns a question's text and its answers. The right one is marked once the step has played.
fn with_options(player: &LessonPlayer, question: &Question) -> (String, Vec<AnswerOption>) {
    let option = |(position, answer): (usize, &Answer)| AnswerOption {
        words: typeset(&answer.text),
        state: match player.phase() {
            Phase::Reading => AnswerState::Open,
            Phase::Explained | Phase::Preparing if question.right == position => AnswerState::Right,
            _ => AnswerState::Past,
        },
        is_chosen: player.chosen() == Some(position),
    };
    (typeset(&question.text), question.answers.iter().enumerate().map(option).collect())
}

/// Returns the verdict on the chosen answer and its explanation. A skipped question gets no
/// verdict, and the explanation of the right answer.
pub(crate) fn verdict(
    question: &Question,
    chosen: Option<usize>,
) -> (Option<AnswerVerdict>, String) {
    let verdict = chosen.map(|chosen| {
        if chosen == question.right { AnswerVerdict::Right } else { AnswerVerdict::Wrong }
    });
    let answer = &question.answers[chosen.unwrap_or(question.right)];
    (verdict, typeset(answer.because.as_deref().unwrap_or_default()))
}

/// Builds the closing summary, with buttons for where to go next.
fn summary(player: &LessonPlayer) -> SummaryPage {
    let playback = player.playback();
    let back = lesson_button("Back", ButtonStyle::Button, LessonCommand::Back);
    let buttons =
        [back, lesson_button("Try it yourself", ButtonStyle::Button, LessonCommand::Free)];
    // Offer to rerun with the missing rule on, unless another run of the lesson already showed
    // that.
    let shown = playback.run.config.rules;
    let runs = player.prepared().runs();
    let is_never_on =
        |rule: &Rule| runs.iter().all(|playback| !playback.run.config.rules.is_on(*rule));
    let rule = rules::missing(shown).find(is_never_on);
    let rule = rule.map(|rule| (rule, Command::Rules(shown.with(rule))));
    let offer = player.source().course().and_then(comparison::offer);
    let change = player.lesson().and_then(super::change::suggestion);
    let place = player.lesson().and_then(onward::place).unwrap_or_default();
    // A page has one main button.
    let style = if offer.is_some() { ButtonStyle::Button } else { ButtonStyle::Main };
    let next = next_lesson_button(player).map(|button| FooterButton { style, ..button });
    SummaryPage {
        rule,
        offer,
        suggestions: [detour(player), change, hand_in(player)].into_iter().flatten().collect(),
        note: place,
        footer: Footer::new("", buttons.into_iter().chain(next).collect()),
        ..last_page(
            player,
            Tone::Done,
            typeset(player.prepared().conclusion().unwrap_or("That is the end.")),
        )
    }
}

fn hand_in(player: &LessonPlayer) -> Option<Suggestion> {
    let open = Command::Show(Some(Panel::HandIn));
    let is_offered = player.is_homework() && player.is_done();
    is_offered.then(|| Suggestion::new(Icon::File, "Hand in your answers", "", open))
}

/// Suggests the lesson that *Next* skips to stay on the core path.
fn detour(player: &LessonPlayer) -> Option<Suggestion> {
    let lesson = player.lesson().and_then(onward::skipped)?;
    let open = Command::OpenLesson(lesson.name);
    Some(Suggestion::new(Icon::Learn, format!("Optional: {}", typeset(lesson.title)), "", open))
}

pub(crate) fn next_lesson_button(player: &LessonPlayer) -> Option<FooterButton> {
    let lesson = player.lesson().and_then(onward::next)?;
    let name = format!("Next: {}", typeset(lesson.title));
    Some(FooterButton::new(name, ButtonStyle::Main, Command::OpenLesson(lesson.name)))
}

pub(super) fn lesson_button(
    name: &str,
    style: ButtonStyle,
    command: LessonCommand,
) -> FooterButton {
    FooterButton::new(name, style, Command::Lesson(command))
}

/// Returns the footer for a visitor who has left the lesson's script to experiment.
pub(crate) fn return_footer() -> Footer {
    let back = lesson_button("Back to the lesson", ButtonStyle::Button, LessonCommand::Back);
    Footer::new("This bank is yours now. Break it as you like.", vec![back])
}
