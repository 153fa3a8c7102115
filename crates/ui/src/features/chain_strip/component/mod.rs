//! The Yew components of the strip: its title, its rows of cards, and the room around it.

pub mod card;

use super::card::{BlockCard, CardState, Line};
use super::hash::requirement;
use super::{ForkRow, Strip};
use crate::base::{Index, ServerId};
use crate::model::command::Command;
use crate::model::queries::term_tint;
use crate::model::strip::StripCommand;
use crate::model::tamper::TamperCommand;
use crate::model::workspace::heights::Position;
use crate::widgets::press::{on, press};
use crate::widgets::size::use_size;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RoomProps {
    pub strip: Option<Rc<Strip>>,
    pub send: Callback<Command>,
    pub children: Html,
}

/// Puts the strip under its children, and reports the room that they share.
#[component]
pub fn WithStrip(props: &RoomProps) -> Html {
    let send = props.send.clone();
    let room = use_size(move |width, height| {
        if width > 0.0 && height > 0.0 {
            let zoom = crate::platform::browser::text_zoom();
            send.emit(Command::Strip(StripCommand::Resize(
                (width / zoom) as u32,
                (height / zoom) as u32,
            )));
        }
    });
    html! {
        <div ref={room} class="with-strip">
            { props.children.clone() }
            if let Some(strip) = &props.strip {
                <StripView {strip} send={&props.send} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    strip: Rc<Strip>,
    send: Callback<Command>,
}

#[component]
fn StripView(props: &Props) -> Html {
    let (strip, send) = (&*props.strip, &props.send);
    let layout = strip.layout;
    let fork_above = strip.fork.as_ref().filter(|_| layout.has_room_for_fork);
    let fork_alone = strip.fork.as_ref().filter(|_| strip.shows_fork_only);
    let [older, newer] = strip.chips();
    // In a narrow strip the chips are in the title, because the two cards need the whole width.
    let in_row = |chip: &Option<_>| chip.is_some() && !layout.is_narrow && fork_alone.is_none();
    let first_column = 1 + usize::from(in_row(&older));
    let cards = fork_alone.map_or(&strip.cards, |fork| &fork.cards);
    let style = columns(strip, in_row(&older), in_row(&newer));
    let chips = html! { <>{ chip("older", &older, send) }{ chip("newer", &newer, send) }</> };
    let has_switch = strip.fork.is_some() && fork_above.is_none();
    let class = classes!(
        "strip",
        layout.is_narrow.then_some("narrow"),
        layout.is_low.then_some("low"),
        layout.has_room_for_fork.then_some("tall"),
        layout.is_halved.then_some("halved"),
        strip.copy.is_some().then_some("tampering"),
        // A fork at the left takes the title's place.
        fork_above.is_some_and(|fork| fork.column < 2 || layout.is_halved).then_some("untitled"),
        strip.cards.first().map(|card| term_tint(card.term))
    );
    html! {
        <section {class} aria-label="Blockchain" ~style={style}>
            <header>
                <h2>{ "Blockchain" }</h2>
                if let Some((servers, shown)) = &strip.copy {
                    { copy_choice(servers, *shown, send) }
                } else if has_switch {
                    <button type="button" class="fork-switch" aria-pressed={strip.shows_fork_only.to_string()}
                        onclick={press(send, Command::Strip(StripCommand::ShowFork(!strip.shows_fork_only)))}>{ "2 branches" }</button>
                } else {
                    <p class="strip-hint">{ hint(strip) }</p>
                }
                if layout.is_narrow {
                    <span class="chips">{ chips.clone() }</span>
                } else if fork_above.is_none() && (strip.copy.is_some() || cards.iter().any(is_mining)) {
                    <p class="difficulty">{ with_code(&difficulty(strip.difficulty)) }</p>
                }
            </header>
            if let Some(fork) = fork_above {
                { fork_row(strip, fork, first_column, send) }
            }
            if !layout.is_narrow && fork_alone.is_none() {
                { chips }
            }
            <div class="strip-row">{ for cards.iter().zip(first_column..).map(|(it, column)| block(it, column, column > 1, send)) }</div>
            if let Some(fork) = fork_alone.filter(|fork| (fork.cards.len() as u64) < layout.cards) {
                <p class="fork-note beside">{ &fork.note }{ " " }{ &fork.omitted }</p>
            }
        </section>
    }
}

fn hint(strip: &Strip) -> &'static str {
    let has_payment = |card: &BlockCard| matches!(card.lines.first(), Some(Line::Payment { .. }));
    match strip.cards.iter().any(has_payment) {
        true => "Press a block to tamper with it.",
        false => "Each payment is mined into a block.",
    }
}

fn difficulty(bits: u8) -> String {
    match requirement(bits) {
        Some(start) => format!("Difficulty: a hash must start with {start}"),
        None => "Difficulty 0: any hash will do".to_owned(),
    }
}

/// Returns the grid's columns, which both rows share.
fn columns(strip: &Strip, has_older: bool, has_newer: bool) -> String {
    let chip = |is_shown| if is_shown { " auto" } else { "" };
    let cards = " var(--card)".repeat(strip.layout.cards as usize);
    format!("grid-template-columns:{}{cards}{}", chip(has_older), chip(has_newer))
}

fn is_mining(card: &BlockCard) -> bool {
    matches!(card.state, CardState::Mining(_))
}

fn chip(
    which: &'static str,
    chip: &Option<(String, Option<Position>)>,
    send: &Callback<Command>,
) -> Html {
    let Some((label, position)) = chip else { return Html::default() };
    let name = match position {
        Some(_) => format!("{label}: {which} blocks"),
        None => format!("{label}: replaced by a snapshot"),
    };
    let onclick =
        position.map(|position| press(send, Command::Strip(StripCommand::Show(position))));
    html! {
        <button type="button" class={classes!("block-chip", which)} aria-label={name.clone()} title={name}
            aria-disabled={position.is_none().to_string()} {onclick}>{ label }</button>
    }
}

fn copy_choice(servers: &[ServerId], shown: ServerId, send: &Callback<Command>) -> Html {
    html! {
        <div class="copy-choice" role="group" aria-label="Whose copy">
            <span>{ "the copy on" }</span>
            <>{ for servers.iter().map(|server| html! {
                <button type="button" aria-pressed={(*server == shown).to_string()}
                    onclick={press(send, Command::Strip(StripCommand::ShowCopy(*server)))}>{ server.to_string() }</button>
            }) }</>
        </div>
    }
}

/// Renders the row above the main one, with its note in the wider gap beside its cards.
fn fork_row(strip: &Strip, fork: &ForkRow, first_column: usize, send: &Callback<Command>) -> Html {
    let (start, end) = (first_column + fork.column, first_column + fork.column + fork.cards.len());
    let last = first_column + strip.layout.cards as usize;
    let note = match (last - end, fork.column) {
        (0, 0) => None,
        (0, _) => Some(format!("{}", start - 1)),
        _ => Some(format!("{end}/-1")),
    };
    html! {
        <div class="fork-row" role="group" aria-label="Fork">
            <>{ for fork.cards.iter().zip(start..).map(|(it, column)| block(it, column, column > start, send)) }</>
            if fork.is_attached {
                <i class="fork-link" ~style={format!("grid-column:{start}")}></i>
            }
            if let Some(column) = note {
                <p class="fork-note" ~style={format!("grid-column:{column}")}>{ &fork.note }{ " " }{ &fork.omitted }</p>
            }
        </div>
    }
}

/// Renders a card as a button, unless it contains the field for an amount or nobody has the block.
fn block(block: &BlockCard, column: usize, is_linked: bool, send: &Callback<Command>) -> Html {
    let has_field = matches!(block.lines.first(), Some(Line::Field { .. }));
    let open = block
        .holder
        .map(|server| Command::Tamper(TamperCommand::Begin(server, Index(block.index))));
    let open = open.filter(|_| !has_field);
    let onkeydown = open.clone().map(|open| {
        on(send.clone(), move |send, event: KeyboardEvent| {
            if event.key() == "Enter" || event.key() == " " {
                event.prevent_default();
                event.stop_propagation();
                send.emit(open.clone());
            }
        })
    });
    let (role, tabindex) = if open.is_some() { ("button", Some("0")) } else { ("group", None) };
    let title = block.copies.map(|(some, all)| format!("{some} of {all} servers have this block"));
    html! {
        <div key={block.index} class={classes!(card::class(block), is_linked.then_some("is-linked"))} ~style={format!("grid-column:{column}")}
            {role} {tabindex} aria-label={block.name()} {title} onclick={open.map(|open| press(send, open))} {onkeydown}>
            { card::content(block, send) }
        </div>
    }
}

/// Renders a sentence in which the parts between backticks are code.
pub fn with_code(text: &str) -> Html {
    let part = |(position, part): (usize, &str)| match position % 2 {
        0 => html! { part.to_owned() },
        _ => html! { <code>{ part.to_owned() }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}
