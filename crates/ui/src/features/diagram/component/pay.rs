//! A client's open card: the balance on each server, the payment form, the latest answer and the
//! statement. The form has a payee, an amount and, where it matters, the server to ask.

use super::position;
use crate::features::balances::{self, ClientBalances};
use crate::features::clients::component::{StatementTable, line};
use crate::features::clients::{Line, Statement};
use crate::features::diagram::controls::PayForm;
use crate::model::command::Command;
use crate::platform::browser;
use crate::text::input;
use crate::widgets::press::{on, press, value_of};
use crate::widgets::{choices, close_button};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{AccountId, ServerId};
use raftbank_sim::sim::Action;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The default amount.
const DEFAULT_AMOUNT: &str = "10";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub form: PayForm,
    #[prop_or_default]
    pub balances: Option<ClientBalances>,
    pub statement: Option<Rc<Statement>>,
    pub send: Callback<Command>,
}

/// The open card of one client. It keeps what has been typed and chosen, until it closes.
#[component]
pub(crate) fn PayCard(props: &Props) -> Html {
    let PayForm { client: mark, is_announced, others, servers, place, is_overlay } = &props.form;
    let (client, is_overlay) = (mark.id, *is_overlay);
    let typed = use_state(|| AttrValue::from(DEFAULT_AMOUNT));
    // Whether the amount was edited since the last request. Only then is an overdraft pointed out.
    let is_edited = use_state_eq(|| false);
    let to = use_state(|| None::<AccountId>);
    let chosen_server = use_state(|| None::<ServerId>);
    let field = use_node_ref();
    // Focus the amount on opening, except on a phone, where the keyboard would cover the form.
    use_effect_with(field.clone(), move |field| {
        if !is_overlay && let Some(field) = field.cast::<HtmlInputElement>() {
            let _ = field.focus();
            field.select();
        }
    });
    // The chosen payee may not exist after a switch to a bank with fewer accounts.
    let payee = {
        let (to, others) = (to.clone(), others.clone());
        move || to.filter(|to| others.contains(to)).or(others.first().copied())
    };

    // The hint is an error if its flag is set, and otherwise a warning that does not stop the
    // payment.
    let to_now = payee();
    let amount = input::amount(&typed);
    let hint = match (&amount, to_now) {
        (Err(wrong), _) => Some((true, wrong.clone())),
        (_, None) => Some((true, "There is nobody to pay.".to_owned())),
        (Ok(amount), _) if *is_edited => mark
            .balance
            .and_then(|balance| input::warning(client, *amount, balance))
            .map(|hint| (false, hint)),
        _ => None,
    };

    // Both a payment and a balance check go through `submit`.
    let send = props.send.clone();
    let via = chosen_server.filter(|server| servers.contains(server));
    let submit = on(
        (send.clone(), chosen_server.clone(), servers.clone(), is_edited.setter()),
        move |(send, chosen, servers, is_edited), operation| {
            is_edited.set(false);
            let via = chosen.filter(|server| servers.contains(server));
            send.emit(Command::Act(Action::Submit { client, operation, via }));
            // The form must not hide the payment's progress.
            if is_overlay && operation != Operation::Balance {
                send.emit(Command::ShowPaymentForm(None));
            }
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
    // The closed card takes the focus when it has replaced this one, which may wait for the journal.
    let is_closing = use_mut_ref(|| false);
    use_effect_with(client, {
        let is_closing = is_closing.clone();
        move |_| {
            move || {
                if is_closing.take() {
                    let focus = move || browser::focus_selector(&format!("[data-client={client}]"));
                    gloo_timers::callback::Timeout::new(0, focus).forget();
                }
            }
        }
    });
    let close = on((send.clone(), is_closing), |(send, is_closing), ()| {
        is_closing.replace(true);
        send.emit(Command::ShowPaymentForm(None));
    });
    let onkeydown = on(close.clone(), |close, event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            close.emit(());
        }
    });

    // Typing and the two step buttons both edit the amount.
    let edit = on((typed.setter(), is_edited.setter()), |(typed, is_edited), text: String| {
        typed.set(text.into());
        is_edited.set(true);
    });
    let oninput = edit.reform(|event: InputEvent| value_of(&event));
    let step = |name: &'static str, sign: &'static str, by: i64| {
        let onclick = on((typed.clone(), edit.clone()), move |(typed, edit), _: MouseEvent| {
            let amount = input::amount(typed).unwrap_or(0);
            edit.emit(amount.saturating_add_signed(by).max(1).to_string());
        });
        html! { <button type="button" data-repeats="" aria-label={name} {onclick}>{ sign }</button> }
    };
    let names: Vec<(AccountId, &'static str)> =
        others.iter().map(|other| (*other, other.name())).collect();
    let choose = on(to.setter(), |to, chosen: AccountId| to.set(Some(chosen)));
    let submit_label = match (&amount, to_now) {
        (Ok(amount), Some(to)) => format!("Pay {to} {amount}"),
        _ => "Pay".to_owned(),
    };
    html! {
        <div class={classes!("open-card", is_overlay.then_some("as-sheet"))} ~style={position(place)} role="group" aria-label={mark.name()} {onkeydown}>
            <header>
                <h2>{ client.to_string() }</h2>
                <b>{ mark.balance.map_or("–".to_owned(), |balance| balance.to_string()) }</b>
                { close_button(close.reform(|_| ())) }
            </header>
            if let Some(copies) = &props.balances { { balances::component::of_client(copies) } }
            <form class={classes!("pay", (others.len() > 2).then_some("many"))} aria-label={format!("{client} pays")} novalidate=true {onsubmit}>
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
                <button type="button" class="button" onclick={press(&submit, Operation::Balance)}>{ "Check balance" }</button>
                if !servers.is_empty() {
                    <select aria-label="Server to ask first" onchange={choose_server}>
                        <option value="" selected={via.is_none()}>{ "via any server" }</option>
                        <>{ for servers.iter().map(|server| html! {
                            <option value={server.to_string()} selected={via == Some(*server)}>{ format!("via {server}") }</option>
                        }) }</>
                    </select>
                }
                <p id="pay-says" class={classes!("pay-status", hint.as_ref().is_some_and(|hint| hint.0).then_some("is-wrong"))} role="status">
                    if let Some((_, hint)) = hint {
                        { hint }
                    }
                </p>
                <div class="latest" aria-live={if *is_announced { "polite" } else { "off" }}>{ for Line::on_open_card(&mark.lines).iter().map(line) }</div>
            </form>
            if let Some(statement) = &props.statement {
                <StatementTable {statement} {send} />
            }
        </div>
    }
}
