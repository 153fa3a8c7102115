//! Renders the Clients region: a card for each client, with its two buttons.

use super::position;
use crate::features::diagram::ClientMark;
use crate::features::diagram::cards::CardSize;
use crate::features::diagram::client_card::{CardText, client_class};
use crate::features::diagram::geometry::Rect;
use crate::model::command::Command;
use crate::text::decimal::hundredths;
use crate::widgets::press::press;
use raftbank_bank::bank::Operation;
use raftbank_sim::sim::Action;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The card's content, and its place in the diagram.
    pub card: Rc<(ClientMark, Rect)>,
    pub send: Callback<Command>,
}

/// A closed card. The smallest size is a single button, which opens it.
#[component]
pub(crate) fn ClientCard(Props { card, send }: &Props) -> Html {
    let (mark, place) = &**card;
    let (client, text) = (mark.id, CardText::of(mark, place));
    let open = Command::ShowPaymentForm(Some(client));
    let (balance, font_size) = &text.balance;
    let balance = html! { <b class={classes!(mark.is_pointed.then_some("is-pointed"))} ~style={format!("font-size:{}rem", hundredths(font_size / 16.0))}>{ balance }</b> };
    let class = classes!(
        "wallet",
        client_class(mark),
        text.is_wide.then_some("wide"),
        mark.differs.then_some("differs")
    );
    if text.size == CardSize::Line {
        return html! {
            <button type="button" class={classes!(class, "line")} ~style={position(place)} data-client={client.to_string()}
                aria-label={mark.name()} onclick={press(send, open)}>
                <span>{ client.to_string() }</span><>{ for text.line.iter().map(|(line, ..)| line.glyph().view()) }</>{ balance }
            </button>
        };
    }
    // Any other press opens the card. The answer to this one fits on the closed card.
    let check = send.reform(move |event: MouseEvent| {
        event.stop_propagation();
        Command::Act(Action::Submit { client, operation: Operation::Balance, via: None })
    });
    html! {
        <div {class} ~style={position(place)} role="group" aria-label={mark.name()} onclick={press(send, open)}>
            <span>{ client.to_string() }</span>
            { balance }
            if let Some(source) = &text.source {
                <small>{ source }</small>
            }
            if let Some((line, words, has_glyph)) = &text.line {
                <p class={line.class()}>{ for has_glyph.then(|| line.glyph().view()) }{ words }</p>
            }
            <div>
                <button type="button" class="button" data-client={client.to_string()}>{ "Pay" }</button>
                <button type="button" class="button" onclick={check}>{ "Check balance" }</button>
            </div>
        </div>
    }
}
