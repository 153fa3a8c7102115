//! Renders the guide, with the headline that the tour's steps have too.

use super::{Explanation, GuidePage};
use crate::features::attacks::SEQUENCE;
use crate::features::sidebar::component::{pointing_headline, pointing_words, remedy};
use crate::model::command::{Command, LessonCommand};
use crate::widgets::press::press;
use crate::widgets::{Icon, icon_button};
use yew::prelude::*;

/// Renders the count of steps, the explanation, what is `below` that, and the link. None of it is a live
/// region, because the page's announcements include the explanation.
pub(crate) fn view(page: &GuidePage, below: Html, send: &Callback<Command>) -> Html {
    let Explanation { headline, reason, pointer } = &page.explanation;
    let pointer = pointer.as_ref();
    let in_reason = pointer.filter(|pointer| pointer.split(headline).is_none());
    let bar =
        |step: usize| html! { <i class={classes!((step < page.begun).then_some("done"))}></i> };
    let leave = press(send, Command::Lesson(LessonCommand::Free));
    html! {
        <>
            <p class="guide-count">
                <b>{ &page.count }</b>
                <span aria-hidden="true">{ for (0..SEQUENCE.len()).map(bar) }</span>
                { icon_button("out", Icon::Close, "Hide the guide", leave) }
            </p>
            { pointing_headline(headline, pointer) }
            <p class="guide-reason">{ pointing_words(reason, in_reason) }</p>
            { below }
            { remedy(page.link.as_ref(), send) }
        </>
    }
}
