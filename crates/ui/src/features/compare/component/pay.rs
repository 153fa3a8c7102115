//! The form with which a client pays, or checks its balance, in both banks.

use crate::bank::{Operation, parse_amount};
use crate::base::{AccountId, ClientId, ServerId};
use crate::model::command::Command;
use crate::platform::browser;
use crate::sim::Action;
use crate::widgets::close_button;
use crate::widgets::press::{on, press, value_of};
use raftbank_text::sentence;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub client: ClientId,
    pub clients: u8,
    pub servers: u8,
    pub send: Callback<Command>,
}

#[component]
pub(super) fn PayForm(&Props { client, clients, servers, ref send }: &Props) -> Html {
    let receivers = AccountId::first(clients).filter(|it| *it != client.account());
    let to = use_state(|| receivers.clone().next());
    let (amount, via) = (use_state(|| "10".to_owned()), use_state(|| None::<ServerId>));
    use_effect_with((), |()| browser::select_field(".compare-pay input"));

    let submit = |operation| Command::Act(Action::Submit { client, operation, via: *via });
    let parsed = parse_amount(&amount);
    let payment =
        to.zip(parsed.ok()).map(|(to, amount)| submit(Operation::Transfer { to, amount }));
    let onsubmit = on((send.clone(), payment.clone()), |(send, payment), event: SubmitEvent| {
        event.prevent_default();
        payment.iter().for_each(|payment| send.emit(payment.clone()));
    });
    html! {
        <form class="compare-pay" aria-label={format!("{client} pays")} {onsubmit}>
            <p class="overline"><b>{ format!("{client} pays") }</b>{ close_button(press(send, Command::Pay(None))) }</p>
            <label>{ "To" }
                <select class="field" onchange={on(to.setter(), |to, event: Event| to.set(value_of(&event).parse().ok()))}>
                    for it in receivers { <option selected={*to == Some(it)}>{ it.to_string() }</option> }
                </select>
            </label>
            <label>{ "Amount" }
                <input class="field" inputmode="numeric" autocomplete="off" value={(*amount).clone()} aria-invalid={parsed.is_err().to_string()}
                    oninput={on(amount.setter(), |amount, event: InputEvent| amount.set(value_of(&event)))} />
            </label>
            <label>{ "Through" }
                <select class="field" onchange={on(via.setter(), |via, event: Event| via.set(value_of(&event).parse().ok()))}>
                    <option selected={via.is_none()}>{ "any" }</option>
                    for it in ServerId::first(servers) { <option selected={*via == Some(it)}>{ it.to_string() }</option> }
                </select>
            </label>
            if let Err(error) = parsed {
                <p class="notice" role="alert">{ sentence(&error.to_string()) }</p>
            }
            <button class="button go" disabled={payment.is_none()}>{ "Pay" }</button>
            <button class="button" type="button" onclick={press(send, submit(Operation::Balance))}>{ "Check balance" }</button>
        </form>
    }
}
