//! The inspector's forms: the settings of one link direction, and the lies that a server can be
//! made to tell.

use crate::features::inspector::{Direction, TrickChoice};
use crate::model::command::Command;
use crate::text::link::{loss, ms, parse_settings};
use crate::widgets::press::{on, press, press_all};
use raftbank_sim::sim::Action;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct DirectionProps {
    pub direction: Direction,
    pub send: Callback<Command>,
}

/// One direction of a link: its delay, its loss, and whether it is cut.
#[component]
pub(crate) fn DirectionForm(props: &DirectionProps) -> Html {
    let Direction { from, to, is_cut, is_apart, settings, is_best } = props.direction;
    // The three texts that are typed but not yet applied, and their validation error.
    let draft = use_state(|| None::<([String; 3], Option<String>)>);
    let (texts, problem) = (*draft).clone().unwrap_or_else(|| {
        ([ms(settings.delay_min), ms(settings.delay_max), loss(settings.loss)], None)
    });

    // A finished edit is applied if all three fields are valid. Otherwise the draft shows why not.
    let apply = on((draft.clone(), props.send.clone()), move |(draft, send), event: Event| {
        let Some((texts, _)) = &**draft else { return };
        event.prevent_default();
        match parse_settings(&texts[0], &texts[1], &texts[2]) {
            Ok(own) => {
                draft.set(None);
                if own != settings {
                    send.emit(Command::Act(Action::Link { from, to, settings: Some(own) }));
                }
            }
            Err(why) => draft.set(Some((texts.clone(), Some(why)))),
        }
    });
    let fields = [use_node_ref(), use_node_ref(), use_node_ref()];
    let oninput = on((draft.setter(), fields.clone()), |(draft, fields), _: InputEvent| {
        let text = |field: &NodeRef| field.cast::<HtmlInputElement>().map(|input| input.value());
        draft.set(Some((fields.each_ref().map(|field| text(field).unwrap_or_default()), None)));
    });
    let field = |position: usize, name: &'static str| {
        html! {
            <input ref={&fields[position]} aria-label={name} inputmode="decimal" autocomplete="off" value={texts[position].clone()} oninput={&oninput}
                onchange={apply.clone()} aria-invalid={problem.is_some().to_string()} />
        }
    };
    // `is_apart` means that a partition separates the two ends, whether or not the link is cut.
    let (state, verb, action) = match (is_cut, is_apart) {
        (true, _) => ("cut", "Restore", Action::Mend { from, to }),
        (false, true) => ("partitioned", "Cut", Action::Cut { from, to }),
        (false, false) => ("open", "Cut", Action::Cut { from, to }),
    };
    let title = format!("{from} to {to}");
    html! {
        <section class={classes!("oneway", (is_cut || is_apart).then_some("cut"))} aria-label={title.clone()}>
            <h2>{ &title }<span>{ state }</span></h2>
            <dl>
                <dt>{ "Delay" }</dt>
                <dd>{ field(0, "Shortest delay") }{ " to " }{ field(1, "Longest delay") }{ " ms" }</dd>
                <dt>{ "Loss" }</dt>
                <dd>{ field(2, "Loss") }{ " %" }</dd>
            </dl>
            if let Some(problem) = &problem {
                <p class="wrong" role="alert">{ problem }</p>
            }
            <button type="button" class={classes!("button", is_best.then_some("go"))} onclick={press(&props.send, Command::Act(action))}>
                { format!("{verb} {title}") }
            </button>
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct TricksProps {
    pub name: String,
    pub choices: Vec<TrickChoice>,
    pub send: Callback<Command>,
}

/// A collapsible list of the lies that a server can be made to tell.
#[component]
pub(crate) fn TricksView(props: &TricksProps) -> Html {
    let TricksProps { name, choices, send } = props;
    let is_open = use_state_eq(|| false);
    let toggle = on(is_open.clone(), |is_open, _: MouseEvent| is_open.set(!**is_open));
    html! {
        <div class="lie-options">
            <button type="button" aria-expanded={is_open.to_string()} onclick={toggle}>{ format!("Let {name} lie") }</button>
            if *is_open {
                <ul aria-label="Lies">
                    { for choices.iter().map(|choice| html! {
                        <li key={choice.name}>
                            <button type="button" aria-pressed={choice.is_told.to_string()} onclick={press_all(send, &choice.commands)}>
                                <b>{ choice.name }</b><span>{ choice.about }</span>
                            </button>
                        </li>
                    }) }
                </ul>
            }
        </div>
    }
}
