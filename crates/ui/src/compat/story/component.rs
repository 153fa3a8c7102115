//! The released component of the sidebar.

use super::Voice;
use crate::features::lesson::component::body;
use crate::features::lesson::page::{ChallengePage, LessonPage, StepPage, SummaryPage};
use crate::features::narrator::Why;
use crate::features::narrator::component::headline_with_why;
use crate::features::sidebar::component::{footer, headline, led_in, proof, title, way_out};
use crate::features::sidebar::{AnswerVerdict, Title};
use crate::model::command::Command;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub voice: Rc<Voice>,
    /// Whether the answer to "Why?" is shown.
    #[prop_or_default]
    pub is_explaining: bool,
    #[prop_or_default]
    pub children: Html,
    pub send: Callback<Command>,
}

/// The sidebar's contents. A voice may have the parts of several kinds of page, so all are rendered.
#[component]
pub fn Speaker(Props { voice, is_explaining, children, send }: &Props) -> Html {
    let voice = Voice::clone(voice);
    let exit = voice.leave.map(|(_, command)| command);
    let why = voice.why.map(|(reason, question)| Why { is_open: *is_explaining, reason, question });
    let step = StepPage { question: voice.ask, ..StepPage::default() };
    let summary = SummaryPage { rule: voice.rule, offer: voice.offer, ..SummaryPage::default() };
    let challenge = ChallengePage {
        feedback: voice.feedback,
        tries: voice.tries,
        asks_for_play: voice.asks_for_play,
        prompt: voice.prompt,
        counters: voice.counters,
        suggestions: voice.deeds,
        moves: voice.moves,
        note: voice.note,
        ..ChallengePage::default()
    };
    html! {
        <>
            { title(&Title { tone: voice.tone, text: voice.who, exit }, send) }
            if let Some(why) = &why {
                { headline_with_why(&voice.says, why, voice.news.as_deref(), send) }
            } else {
                { headline(&voice.says) }
            }
            { body(&LessonPage::Summary(summary), None, send) }
            { proof(&voice.signed) }
            { body(&LessonPage::Step(step), None, send) }
            if let Some((lead_in, text)) = &voice.because {
                { led_in(lead_in, *lead_in == AnswerVerdict::Right.as_str(), text) }
            }
            { body(&LessonPage::Challenge(challenge), voice.marking.as_ref(), send) }
            { way_out(voice.way_out.as_ref(), send) }
            { children.clone() }
            { footer(&voice.foot, send) }
        </>
    }
}
