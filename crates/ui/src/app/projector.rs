//! The projector's layout: a slide's text above the picture, and its keys below. The keys are buttons
//! too, and a presentation remote sends them.

use super::picture;
use crate::features::lesson::component::question;
use crate::features::sidebar::component::{explained, footer_button, led_in};
use crate::features::timeline::component::TrackView;
use crate::features::tracker::component::TrackerView;
use crate::model::command::Command;
use crate::model::explanation::Explanation;
use crate::platform::address::Display;
use crate::runtime::controller::{PageModel, Slide};
use crate::widgets::key_button;
use crate::widgets::press::press;
use yew::prelude::*;

pub(crate) fn view(page: &PageModel, slide: &Slide, send: &Callback<Command>) -> Html {
    // An answer's reasons take the place of the slide's.
    let reason =
        if slide.verdicts.is_empty() { slide.explanation.reason.clone() } else { String::new() };
    let explanation = Explanation { reason, ..slide.explanation.clone() };
    let key =
        |cap, words: &str, command: &Command| key_button(cap, words, press(send, command.clone()));
    let is_playing = page.playback.playing;
    let class = classes!(
        "projector",
        page.is_about_logs.then_some("with-logs"),
        page.race.as_ref().map(|_| "racing")
    );
    html! {
        <main {class}>
            <aside aria-label="Sidebar" aria-live="polite" data-mode="slide">
                <div class="slide-text">
                    { explained(&explanation) }
                    <>{ for slide.verdicts.iter().enumerate().map(|(at, (lead_in, text))| led_in(lead_in, at == 0, text)) }</>
                </div>
                <>{ for slide.question.iter().map(|asked| question(asked, send)) }</>
                <div class="slide-extras">
                    if let Some(remark) = &slide.remark { <p class="slide-result">{ remark }</p> }
                    if slide.has_tracker {
                        <TrackerView tracker={page.tracker.clone()} pointed={page.state.pointed} {send} />
                    }
                    <>{ for slide.buttons.iter().map(|button| footer_button(button, send)) }</>
                </div>
            </aside>
            { picture::view(page, send) }
            <footer class="slide-keys">
                <span>{ &slide.count }</span>
                <section aria-label="Timeline" inert=true><TrackView track={page.timeline.track.clone()} send={send.reform(Command::from)} /></section>
                <span role="status" aria-label="Saving">{ page.status.word() }</span>
                if page.narration.step().is_none() || is_playing {
                    { key("Space", if is_playing { "pause" } else { "play" }, &Command::Play(!is_playing)) }
                }
                if let Some((words, command)) = &slide.back { { key("←", words, command) } }
                if let Some((words, command)) = &slide.next { { key("→", words, command) } }
                { key("", "Learn", &Command::Learn) }
                { key("Esc", "leave", &Command::Display(Display::Page)) }
            </footer>
        </main>
    }
}

/// Renders the key that leads from Learn back to the slide.
pub(super) fn way_back(slide: &Slide, send: &Callback<Command>) -> Html {
    html! {
        <footer class="slide-keys">
            if let Some((words, command)) = &slide.back { { key_button("←", words, press(send, command.clone())) } }
        </footer>
    }
}
