//! Renders the inside of a block's card. The strip and the Chain view supply the element around it.

use crate::features::chain_strip::card::{BlockCard, CardPart, CardState, Line};
use crate::features::chain_strip::hash::ShortHash;
use crate::model::command::Command;
use crate::model::tamper::TamperCommand;
use crate::platform::browser;
use crate::widgets::Glyph;
use crate::widgets::entry::term_tint;
use crate::widgets::press::{on, value_of};
use raftbank_text::{count, thousands};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Returns the CSS classes of a card's element.
pub(crate) fn class(card: &BlockCard) -> Classes {
    // A committed block has a remark only if something is wrong with it, such as `paid twice`.
    let state = match card.state {
        CardState::Mining(_) => "is-mining",
        CardState::Pending => "is-pending",
        CardState::Committed if card.remark.is_some() => "is-invalid",
        CardState::Committed => "is-committed",
        CardState::Tampered | CardState::MinedAgain => "is-invalid",
        CardState::Unlinked => "is-invalid is-unlinked",
        CardState::Overwritten | CardState::Lost => "is-overwritten",
    };
    let selected = card.is_selected.then_some("is-selected");
    let two_lines = (card.lines.len() > 1).then_some("has-two-lines");
    let twin = card.is_twin.then_some("is-twin");
    let pointed = match card.pointed {
        Some(CardPart::Whole) => Some("is-pointed"),
        Some(CardPart::Nonce) => Some("has-pointed-nonce"),
        Some(CardPart::Parent) => Some("has-pointed-parent"),
        Some(CardPart::Hash) | None => None,
    };
    classes!("block-card", term_tint(card.term), state, selected, two_lines, twin, pointed)
}

/// Renders the inside of a full card: its header, its lines and its hashes.
pub(crate) fn content(card: &BlockCard, send: &Callback<Command>) -> Html {
    let glyph = match card.state {
        CardState::Committed if card.remark.is_some() => Some(Glyph::Alert),
        CardState::Committed => Some(Glyph::Committed),
        CardState::Tampered | CardState::MinedAgain | CardState::Unlinked => Some(Glyph::Alert),
        CardState::Mining(_) | CardState::Pending | CardState::Overwritten | CardState::Lost => {
            None
        }
    };
    let field = |class: Classes, name: &'static str, value: Html| {
        html! { <span {class}><small>{ name }</small><code>{ value }</code></span> }
    };
    let is_mining = matches!(card.state, CardState::Mining(_));
    let pointed = |part| (card.pointed == Some(part)).then_some("is-pointed");
    let misses = !card.hash.meets_difficulty;
    html! {
        <>
            <p class="block-head">
                <b>{ format!("Block {}", card.index) }</b>
                // Block 0 is agreed on, not mined.
                if card.index > 0 {
                    <span>{ format!("term {}", card.term) }</span>
                    <em>{ for glyph.map(Glyph::view) }{ card.status() }</em>
                }
            </p>
            <div class="block-lines">{ for card.lines.iter().map(|card_line| line(card_line, card.state, send)) }</div>
            <p class="block-foot">
                if card.index > 0 {
                    { field(classes!("parent", pointed(CardPart::Parent)), "parent", hash(&card.parent)) }
                }
                { field(classes!("nonce", pointed(CardPart::Nonce)), "nonce", thousands(card.nonce).into()) }
                { field(classes!("hash", misses.then_some("misses"), pointed(CardPart::Hash)), "hash", hash(&card.hash)) }
                if is_mining {
                    { field(classes!("target"), "target", html! { <>{ for misses.then(|| Glyph::Unequal.view()) }<b>{ &card.target }</b></> }) }
                }
            </p>
            if card.state == CardState::Unlinked {
                { Glyph::Unequal.view() }
            }
        </>
    }
}

/// Renders the inside of a slim card, for a block without payments. A phone has room for its index.
pub(crate) fn slim_content(card: &BlockCard, is_narrow: bool) -> Html {
    if is_narrow {
        return html! { <p class="block-head"><b>{ card.index }</b></p> };
    }
    html! {
        <>
            <p class="block-head">
                <b>{ format!("Block {}", card.index) }</b>
                if card.state == CardState::Committed {
                    <em>{ Glyph::Committed.view() }</em>
                }
            </p>
            <div class="block-lines"><p class="remark">{ card.brief() }</p></div>
            <p class="block-foot"><span><small>{ "hash" }</small><code>{ hash(&card.hash) }</code></span></p>
        </>
    }
}

fn hash(hash: &ShortHash) -> Html {
    html! { <><b>{ &hash.zeros }</b>{ &hash.rest }</> }
}

/// Renders one line of a card's content.
fn line(line: &Line, state: CardState, send: &Callback<Command>) -> Html {
    match line {
        Line::Payment { parties, amount, is_refused, hidden } => {
            let glyph = match state {
                _ if *is_refused => Glyph::Refused,
                CardState::Mining(_)
                | CardState::Pending
                | CardState::Overwritten
                | CardState::Lost => Glyph::Pending,
                CardState::Tampered => Glyph::Alert,
                CardState::Committed | CardState::MinedAgain | CardState::Unlinked => Glyph::Paid,
            };
            html! {
                <p>
                    { glyph.view() }
                    <span>{ parties }{ " " }if *is_refused { <s>{ amount }</s> } else { <b>{ amount }</b> }</span>
                    // A small card shows only the count.
                    if *hidden > 0 {
                        <em class="further">{ format!("and {hidden} more") }</em>
                        <b class="payment-count">{ count(hidden + 1, "payment") }</b>
                    }
                </p>
            }
        }
        Line::Field { parties, position, typed, was, is_valid } => html! {
            <p class="amount-field">
                <span>{ parties }</span>
                <AmountField key={*position} position={*position} typed={typed.clone()} is_valid={*is_valid} {send} />
                if let Some(was) = was {
                    <small>{ format!("was {was}") }</small>
                }
            </p>
        },
        Line::Problem(text) => html! { <p class="problem">{ text }</p> },
        Line::Remark(_) | Line::NoPayments | Line::NewLeader => {
            html! { <p class="remark"><span>{ line.spoken() }</span></p> }
        }
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    position: usize,
    typed: AttrValue,
    is_valid: bool,
    send: Callback<Command>,
}

/// The field for an amount. It takes the focus, so that typing replaces the amount at once,
/// unless *Next* is about to type it.
#[component]
fn AmountField(props: &FieldProps) -> Html {
    let field = use_node_ref();
    use_effect_with(field.clone(), |field| {
        if let Some(field) = field.cast::<HtmlInputElement>()
            && !browser::element_exists(".next-attack [aria-disabled]")
        {
            let _ = field.focus();
            field.select();
        }
    });
    let position = props.position;
    let oninput = props.send.reform(move |event: InputEvent| {
        Command::Tamper(TamperCommand::Amount(position, value_of(&event)))
    });
    let onkeydown = on(props.send.clone(), |send, event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            send.emit(Command::Tamper(TamperCommand::Close));
        }
    });
    html! {
        <input ref={field} value={props.typed.clone()} inputmode="numeric" autocomplete="off" aria-label="Amount"
            aria-invalid={(!props.is_valid).to_string()} {oninput} {onkeydown} />
    }
}
