//! The Yew components of the inspector: the sidebar panel, and the compact forms used during a
//! lesson.

mod forms;
mod paper;
mod sections;

use super::Inspector;
use crate::ui::model::command::Command;
use crate::ui::widgets::close_button;
use crate::ui::widgets::press::press;
use forms::{DirectionForm, TricksView};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub inspector: Rc<Inspector>,
    pub send: Callback<Command>,
}

/// The full inspector panel.
#[component]
pub fn InspectorView(props: &Props) -> Html {
    let Props { inspector: shown, send } = props;
    // On a phone, further actions, the paper's fields and the disk are collapsed until requested.
    let wants = use_state_eq(|| (false, false, false));
    let want = |next: (bool, bool, bool)| {
        let wants = wants.clone();
        Callback::from(move |_: MouseEvent| wants.set(next))
    };
    let (all, names, disk) = *wants;
    let ask = shown.ask.clone().map(|question| press(send, Command::Why(Some(question))));
    let class = classes!(
        "inspect",
        all.then_some("all"),
        names.then_some("names-too"),
        disk.then_some("files-too")
    );
    html! {
        <section {class} aria-label="Inspector">
            { who(shown, send) }
            <h1 class="say">
                { &shown.say }
                if let Some(onclick) = ask {
                    { " " }<button type="button" class="why" {onclick}>{ "Why?" }</button>
                }
            </h1>
            { sections::facts(shown, send) }
            { sections::contrast(shown) }
            if let Some(edit) = &shown.edit {
                { forms::edit(edit, send) }
            }
            { sections::copies(shown) }
            { sections::causes(shown, send) }
            if let Some(next) = &shown.next {
                <h2>{ "What happens next" }</h2>
                <p class="next">{ next }</p>
            }
            { for shown.directions.iter().map(|way| html! {
                <DirectionForm key={format!("{} {}", way.from, way.to)} way={*way} {send} />
            }) }
            { sections::deeds(shown, send) }
            if !shown.tricks.is_empty() {
                <TricksView name={shown.name.clone()} choices={shown.tricks.clone()} {send} />
            }
            { sections::way(shown) }
            { sections::chain(shown, send) }
            if let Some(it) = &shown.paper {
                { paper::section(it, shown.chain.is_none(), send) }
            }
            { sections::requests(shown, send) }
            if let Some((server, files)) = &shown.disk {
                { sections::disk(*server, files, send) }
                <p class="foot narrow">
                    if !all {
                        <button type="button" class="why" onclick={want((true, names, disk))}>{ "More you can do" }</button>
                    }
                    if !names {
                        <button type="button" class="why" onclick={want((all, true, disk))}>{ "In the paper" }</button>
                    }
                    if !disk {
                        <button type="button" class="why" onclick={want((all, names, true))}>{ "See its disk" }</button>
                    }
                </p>
            }
        </section>
    }
}

fn who(shown: &Inspector, send: &Callback<Command>) -> Html {
    let close = close_button(press(send, Command::Select(None)));
    html! { <p class="who"><b>{ shown.kind }</b>{ &shown.name }{ close }</p> }
}

/// Renders a message during a lesson: its explanation and its fields as the Raft paper names them.
pub fn in_lesson(shown: &Inspector, send: &Callback<Command>) -> Html {
    html! {
        <section class="inspect brief" aria-label="Inspector">
            { who(shown, send) }
            <h1 class="say">{ &shown.say }</h1>
            if let Some(it) = &shown.paper {
                { paper::section(it, true, send) }
            }
        </section>
    }
}

/// Renders the small card used during a lesson: the name and the facts, without an explanation.
pub fn facts_card(shown: &Inspector, send: &Callback<Command>) -> Html {
    if shown.needs_column() {
        return Html::default();
    }
    html! {
        <section class="inspect facts-card" aria-label="Inspector">
            { who(shown, send) }
            { sections::facts(shown, send) }
            { sections::copies(shown) }
            if let Some(it) = &shown.paper {
                <details class="in-paper"><summary>{ "In the paper" }</summary>{ paper::tables(it, true) }</details>
            }
        </section>
    }
}
