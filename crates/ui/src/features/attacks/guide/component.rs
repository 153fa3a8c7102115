//! Renders the guide in the sidebar.

use super::GuidePage;
use crate::features::attacks::SEQUENCE;
use crate::features::sidebar::component::{explained, remedy};
use crate::model::command::{Command, LessonCommand};
use crate::widgets::press::press;
use crate::widgets::{Icon, icon_button};
use yew::prelude::*;

/// Renders the count of steps, the explanation, what is `below` that, and the link. None of it is a live
/// region, because the page's announcements include the explanation.
pub(crate) fn view(page: &GuidePage, below: Html, send: &Callback<Command>) -> Html {
    let bar =
        |step: usize| html! { <i class={classes!((step < page.begun).then_some("done"))}></i> };
    let leave = press(send, Command::Lesson(LessonCommand::Free));
    html! {
        <>
            <p class="guide-count">
                <b>{ &page.count }</b>
                <span aria-hidden="true">{ for (0..SEQUENCE.len()).map(bar) }</span>
                if let Some(back) = &page.back {
                    <button type="button" class="why" data-repeats="" onclick={press(send, back.clone())}>{ "Back" }</button>
                }
                { icon_button("out", Icon::Close, "Hide the guide", leave) }
            </p>
            { explained(&page.explanation) }
            { below }
            { remedy(page.link.as_ref(), send) }
        </>
    }
}
