//! The payment form that opens from a client's card: payee, amount and, where it matters, the
//! server to send it to.

use crate::bank::Operation;
use crate::base::{AccountId, ServerId};
use crate::sim::Action;
use crate::ui::features::diagram::controls::PayForm;
use crate::ui::model::command::Command;
use crate::ui::model::selection::Selection;
use crate::ui::platform::browser;
use crate::ui::text::decimal::whole;
use crate::ui::text::input;
use crate::ui::widgets::choices;
use crate::ui::widgets::press::{on, press, value_of};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The default amount.
const DEFAULT_AMOUNT: &str = "10";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub form: PayForm,
    pub send: Callback<Command>,
}

#[component]
pub fn PayCard(props: &Props) -> Html {
    let PayForm { client, others, holds, servers, place, is_beside } = &props.form;
    let (client, is_beside) = (*client, *is_beside);
    let typed = use_state(|| AttrValue::from(DEFAULT_AMOUNT));
    let to = use_state(|| None::<AccountId>);
    let chosen_server = use_state(|| None::<ServerId>);
    let field = use_node_ref();
    // Focus the amount on opening, except on a phone, where the keyboard would cover the form.
    use_effect_with(field.clone(), move |field| {
        if let Some(field) = field.cast::<HtmlInputElement>().filter(|_| !is_beside) {
            let _ = field.focus();
            field.select();
        }
    });
    // The chosen payee may not exist after a switch to a bank with fewer accounts.
    let payee = {
        let (to, others) = (to.clone(), others.clone());
        move || to.filter(|to| others.contains(to)).or(others.first().copied())
    };
    let to_now = payee();
    let amount = input::amount(&typed);
    let hint = match (&amount, to_now) {
        (Err(wrong), _) => Some((true, wrong.clone())),
        (_, None) => Some((true, "There is nobody to pay.".to_owned())),
        (Ok(amount), _) if **typed != *DEFAULT_AMOUNT => {
            holds.and_then(|holds| input::warning(client, *amount, holds)).map(|hint| (false, hint))
        }
        _ => None,
    };
    let send = props.send.clone();
    let via = chosen_server.filter(|server| servers.contains(server));
    let submit = on(
        (send.clone(), chosen_server.clone(), servers.clone()),
        move |(send, chosen, servers), operation| {
            let via = chosen.filter(|server| servers.contains(server));
            send.emit(Command::Act(Action::Submit { client, operation, via }));
        },
    );
    let choose_server = Callback::from(move |event: Event| {
        chosen_server.set(ServerId::of_bank(&value_of(&event)).ok());
    });
    let pay = on((typed.clone(), submit.clone()), move |(typed, submit), ()| {
        if let (Ok(amount), Some(to)) = (input::amount(typed), payee()) {
            submit.emit(Operation::Transfer { to, amount });
        }
    });
    let onsubmit = pay.reform(|event: SubmitEvent| event.prevent_default());
    // The browser ignores Enter while the button is disabled, which it stays until the next render.
    let on_enter = on(pay, |pay, event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            event.prevent_default();
            pay.emit(());
        }
    });
    let onkeydown = {
        let send = send.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                browser::focus_selector(&format!("[data-client={client}]"));
                send.emit(Command::Pay(None));
            }
        })
    };
    let oninput = {
        let typed = typed.clone();
        Callback::from(move |event: InputEvent| {
            typed.set(event.target_unchecked_into::<HtmlInputElement>().value().into());
        })
    };
    let step = |name: &'static str, sign: &'static str, by: i64| {
        let onclick = on(typed.clone(), move |typed, _: MouseEvent| {
            let amount = input::amount(typed).unwrap_or(0);
            typed.set(amount.saturating_add_signed(by).max(1).to_string().into());
        });
        html! { <button type="button" aria-label={name} {onclick}>{ sign }</button> }
    };
    let names: Vec<(AccountId, &'static str)> =
        others.iter().map(|other| (*other, other.name())).collect();
    let choose = {
        let to = to.clone();
        Callback::from(move |chosen| to.set(Some(chosen)))
    };
    let submit_label = match (&amount, to_now) {
        (Ok(amount), Some(to)) => format!("Pay {to} {amount}"),
        _ => "Pay".to_owned(),
    };
    let style = format!(
        "left:{}px;top:{}px;width:{}px",
        whole(place.x),
        whole(place.y),
        whole(place.width)
    );
    let more = |name: &'static str, onclick: Callback<MouseEvent>| {
        html! { <button type="button" class="why" {onclick}>{ name }</button> }
    };
    html! {
        <form class={classes!("pay", is_beside.then_some("beside"), (!servers.is_empty()).then_some("routed"), (others.len() < 3).then_some("few"))} ~style={style} aria-label={format!("{client} pays")}
            novalidate=true {onsubmit} {onkeydown}>
            if let Some(to) = to_now {
                { choices("Pay whom", &names, to, &choose) }
            }
            <div class="sum">
                { step("Less", "−", -1) }
                <input ref={field} value={(*typed).clone()} inputmode="numeric" autocomplete="off" aria-label="Amount"
                    aria-invalid={amount.is_err().to_string()} aria-describedby="pay-says" {oninput} onkeydown={on_enter} />
                { step("More", "+", 1) }
            </div>
            <button type="submit" class="button go" disabled={amount.is_err()}>{ submit_label }</button>
            if !servers.is_empty() {
                <select aria-label="Server to ask first" onchange={choose_server}>
                    <option value="" selected={via.is_none()}>{ "via any server" }</option>
                    { for servers.iter().map(|server| html! {
                        <option value={server.to_string()} selected={via == Some(*server)}>{ format!("via {server}") }</option>
                    }) }
                </select>
            }
            <p id="pay-says" class={classes!("pay-status", hint.as_ref().is_some_and(|hint| hint.0).then_some("wrong"))} role="status">
                if let Some((_, hint)) = hint {
                    { hint }
                } else {
                    { more("Check balance", press(&submit, Operation::Balance)) }
                    { more("Payments", press(&send, Command::Select(Some(Selection::Client(client))))) }
                }
            </p>
        </form>
    }
}
