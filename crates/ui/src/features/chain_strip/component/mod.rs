//! The Yew components of the blockchain strip: its title and its rows of cards.

pub(crate) mod card;

use super::card::{BlockCard, CardState, Line};
use super::columns::Column;
use super::hash::requirement;
use super::{ForkRow, Strip};
use crate::model::command::Command;
use crate::model::strip::StripCommand;
use crate::model::tamper::TamperCommand;
use crate::model::workspace::heights::Position;
use crate::platform::browser;
use crate::widgets::entry::term_tint;
use crate::widgets::press::{on, press};
use raftbank_bank::base::{Index, ServerId};
use raftbank_scenario::Target;
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub strip: Rc<Strip>,
    pub send: Callback<Command>,
}

/// The strip as a CSS grid, whose columns the main row and a fork's row share.
#[component]
pub(crate) fn StripView(props: &Props) -> Html {
    let (strip, send) = (&*props.strip, &props.send);
    let (layout, fork) = (strip.layout, strip.fork.as_ref());
    let [older, newer] = strip.chips();
    let explains_nonce = matches!(strip.pointed, Some(Target::Nonce(_)));
    // In a narrow strip the chips are in the title, because the cards need the whole width.
    let in_row = |chip: &Option<_>| chip.is_some() && !layout.is_narrow;
    // CSS numbers a grid's columns from 1.
    let first_column = 1 + usize::from(in_row(&older));
    let style = columns(strip, in_row(&older), in_row(&newer));
    let chips = html! { <>{ chip("older", &older, send) }{ chip("newer", &newer, send) }</> };
    let grid_columns = |free: Range<usize>| {
        format!("grid-column:{}/{}", first_column + free.start, first_column + free.end)
    };
    let note_style = strip.note_columns().map(grid_columns);
    // In a narrow strip, the title takes the place of the fork's note.
    let (title_style, note_style) =
        if layout.is_narrow { (note_style, None) } else { (None, note_style) };
    let class = classes!(
        "strip",
        layout.is_narrow.then_some("narrow"),
        layout.is_low.then_some("low"),
        layout.has_room_for_fork.then_some("tall"),
        (fork.is_some() && !layout.has_room_for_fork).then_some("halved"),
        strip.copy.is_some().then_some("tampering"),
        (!layout.is_narrow && !strip.has_room_for_title()).then_some("untitled"),
        strip.cards.first().map(|card| term_tint(card.term))
    );
    let starts_at_fork = fork.is_some_and(|fork| fork.is_attached && fork.column == 0);

    // A line links each card to whatever is at its left: a card, a chip or the start of a fork.
    let main_block = |card: &BlockCard| {
        let position = (card.index - strip.indexes.first) as usize;
        let place = Place {
            column: first_column + position,
            is_linked: first_column + position > 1 || starts_at_fork,
            is_slim: strip.columns[position].is_slim,
            is_narrow: layout.is_narrow,
        };
        block(card, place, send)
    };
    html! {
        <section {class} aria-label="Blockchain" ~style={style}>
            <header ~style={title_style.unwrap_or_default()}>
                <h2 class="sr">{ "Blockchain" }</h2>
                if let Some((servers, shown)) = &strip.copy {
                    { copy_choice(servers, *shown, send) }
                } else if let Some(fork) = fork.filter(|_| layout.is_narrow) {
                    <p class="fork-caption">{ fork.caption }</p>
                } else if layout.is_narrow && explains_nonce {
                    <p class="difficulty">{ with_code(&difficulty(strip.difficulty)) }</p>
                } else {
                    <p class="strip-hint">{ hint(strip) }</p>
                }
                if layout.is_narrow {
                    <span class="chips">{ chips.clone() }</span>
                } else if fork.is_none() && (strip.copy.is_some() || explains_nonce || strip.cards.iter().any(is_mining)) {
                    <p class="difficulty">{ with_code(&difficulty(strip.difficulty)) }</p>
                }
            </header>
            if let Some(fork) = fork {
                { fork_row(fork, first_column + fork.column, note_style, send) }
            }
            if !layout.is_narrow {
                { chips }
            }
            <div class="strip-row">{ for strip.cards.iter().map(main_block) }</div>
        </section>
    }
}

fn hint(strip: &Strip) -> &'static str {
    let has_payment = |card: &BlockCard| matches!(card.lines.first(), Some(Line::Payment { .. }));
    match (strip.cards.iter().any(has_payment), strip.layout.is_narrow) {
        (true, false) => "Press a block to tamper with it.",
        (true, true) => "Press one to tamper.",
        (false, false) => "Each payment is mined into a block.",
        (false, true) => "",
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
    // The columns stretch in proportion. Only full ones may shrink, which makes room for a chip
    // with long indexes. `--u` is the stylesheet's unit of 16 pixels.
    let track = |&Column { is_slim, width }: &Column| {
        let least = if is_slim { width } else { 0 };
        format!(" minmax(calc({least} * var(--u) / 16),{width}fr)")
    };
    let cards: String = strip.columns.iter().map(track).collect();
    format!("grid-template-columns:{}{cards}{}", chip(has_older), chip(has_newer))
}

fn is_mining(card: &BlockCard) -> bool {
    matches!(card.state, CardState::Mining(_))
}

/// Renders the chip for `older` or `newer` blocks. It is disabled if a snapshot has replaced them.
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
        <button type="button" class={classes!("block-chip", which)} data-repeats="" aria-label={name.clone()} title={name}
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

/// Renders the row above the main one, from the grid's column `start`. Without a style that places
/// it, the note is only for screen readers.
fn fork_row(
    fork: &ForkRow,
    start: usize,
    note_style: Option<String>,
    send: &Callback<Command>,
) -> Html {
    let fork_block = |(card, column): (&BlockCard, usize)| {
        let place = Place { column, is_linked: column > start, is_slim: false, is_narrow: false };
        block(card, place, send)
    };
    let class = if note_style.is_some() { "fork-note" } else { "sr" };
    html! {
        <div class="fork-row" role="group" aria-label="Fork">
            <>{ for fork.cards.iter().zip(start..).map(fork_block) }</>
            if fork.is_attached {
                <i class="fork-link" ~style={format!("grid-column:{start}")}></i>
            }
            <p {class} ~style={note_style.unwrap_or_default()}>{ &fork.note }{ " " }<span>{ &fork.omitted }</span></p>
        </div>
    }
}

/// The place of a card in the strip's grid.
#[derive(Clone, Copy)]
struct Place {
    column: usize,
    /// Whether a line leads from the left to the card.
    is_linked: bool,
    is_slim: bool,
    /// Whether a slim card has room only for its index.
    is_narrow: bool,
}

/// Renders a card as a button, unless it contains the field for an amount or nobody has the block.
fn block(block: &BlockCard, place: Place, send: &Callback<Command>) -> Html {
    let Place { column, is_linked, is_slim, is_narrow } = place;
    let has_field = matches!(block.lines.first(), Some(Line::Field { .. }));
    let begin = |server| Command::Tamper(TamperCommand::Begin(server, Index(block.index)));
    let open = if has_field { None } else { block.holder.map(begin) };
    let onkeydown = open.clone().map(|open| {
        on(send.clone(), move |send, event: KeyboardEvent| {
            let key = event.key();
            if matches!(&*key, "Enter" | " ") && !browser::is_presenters_key(&key) {
                event.prevent_default();
                event.stop_propagation();
                send.emit(open.clone());
            }
        })
    });
    let (role, tabindex) = if open.is_some() { ("button", Some("0")) } else { ("group", None) };
    let title = block.copies.map(|(some, all)| format!("{some} of {all} servers have this block"));
    html! {
        <div key={block.index} class={classes!(card::class(block), is_linked.then_some("is-linked"), is_slim.then_some("is-slim"))} ~style={format!("grid-column:{column}")}
            {role} {tabindex} aria-label={block.name()} {title} onclick={open.map(|open| press(send, open))} {onkeydown}>
            { if is_slim { card::slim_content(block, is_narrow) } else { card::content(block, send) } }
        </div>
    }
}

/// Renders a sentence in which the parts between backticks are code.
pub(crate) fn with_code(text: &str) -> Html {
    let part = |(position, part): (usize, &str)| match position % 2 {
        0 => html! { part.to_owned() },
        _ => html! { <code>{ part.to_owned() }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}
