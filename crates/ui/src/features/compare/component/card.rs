//! Renders a low block card, with the classes of the blockchain strip's cards.

use crate::features::compare::card::{LaneCard, Look};
use crate::model::queries::term_tint;
use yew::prelude::*;

pub fn view(card: &LaneCard) -> Html {
    let look = match card.look {
        Look::Main => "is-committed",
        Look::Undecided => "is-pending",
        Look::Stale => "is-overwritten",
        Look::Reversed => "is-overwritten is-reversed",
        Look::Secret => "is-pending is-secret",
        Look::Mining => "is-mining",
    };
    let payment = card.payment.as_ref().map(|it| {
        html! {
            <p>
                { it.glyph.view() }
                <span>{ &it.parties }{ " " }if it.is_struck() { <s>{ it.amount }</s> } else { <b>{ it.amount }</b> }</span>
                if it.others > 0 {
                    <em>{ format!("+{}", it.others) }</em>
                }
            </p>
        }
    });
    html! {
        <div class={classes!("block-card", term_tint(card.term), look)} role="img" aria-label={card.name()}>
            <p class="block-head"><b>{ &card.title }</b>if !card.status.is_empty() { <em>{ &card.status }</em> }</p>
            <div class="block-lines">
                <p class="remark"><span>{ &card.detail }</span>if !card.remark.is_empty() { <em>{ &card.remark }</em> }</p>
                <>{ for payment }</>
                if let Some(hash) = &card.hash {
                    <code>{ hash }</code>
                }
            </div>
        </div>
    }
}
