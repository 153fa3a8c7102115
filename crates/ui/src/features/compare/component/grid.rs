//! Renders a [`Grid`], the picture of a chain with a branch above it. Its cards use the CSS classes
//! of the blockchain strip's.

use crate::features::compare::card::{CardStyle, PaymentLine};
use crate::features::compare::grid::{Cell, Column, Detail, Grid, Group, Row, ServerMark};
use crate::text::decimal::hundredths;
use crate::widgets::entry::term_tint;
use crate::widgets::{Glyph, Icon};
use raftbank_scenario::Target;
use yew::prelude::*;

/// The accessible names of the two rows.
const ROWS: [&str; 2] = ["Other branch", "Main chain"];

pub(crate) fn view(grid: &Grid, pointed: Option<Target>) -> Html {
    let columns = grid.columns.iter().map(|column| length(column.gap + column.width));
    let style =
        format!("grid-template-columns:{} minmax(0,1fr)", Vec::from_iter(columns).join(" "));
    let fork = grid.rows[0].cells.first().map_or(0, |cell| cell.column);
    let rows = grid
        .rows
        .iter()
        .enumerate()
        .map(|(at, grid_row)| row(at, grid_row, &grid.columns, fork, pointed));
    let has_no_fork = grid.rows[0] == Row::default() && grid.groups.is_empty();
    let class = classes!("heights-grid", has_no_fork.then_some("has-no-fork"));
    html! {
        <div {class} ~style={style}>
            if !grid.groups.is_empty() {
                <div class="server-groups">{ for grid.groups.iter().enumerate().map(group) }</div>
            }
            <>{ for rows }</>
        </div>
    }
}

/// Renders a group of servers. A cut with scissors separates it from the one before.
fn group((position, group): (usize, &Group)) -> Html {
    let server = |server: &ServerMark| {
        let (class, state) = match (server.is_running, server.leads) {
            (false, _) => ("is-stopped", ", not running"),
            (true, true) => ("leads", ", leader"),
            (true, false) => ("", ""),
        };
        html! { <i {class} role="img" aria-label={format!("{}{state}", server.id)}>{ server.id.to_string() }</i> }
    };
    html! {
        <>
            if position > 0 {
                <span class="group-cut" role="img" aria-label="Partition">{ Icon::Cut.view() }</span>
            }
            <div class={group.is_tinted.then_some("is-tinted")}>
                <b>{ &group.label }</b>
                <p>{ for group.servers.iter().map(server) }</p>
            </div>
        </>
    }
}

/// Converts pixels to the unit that a projector scales.
fn length(pixels: f64) -> String {
    format!("calc({}*var(--u))", hundredths(pixels / 16.0))
}

fn row(
    position: usize,
    row: &Row,
    columns: &[Column],
    fork: usize,
    pointed: Option<Target>,
) -> Html {
    // Each row has a line for its label above the line of its cards.
    let (label_line, line) = (2 * position + 1, 2 * position + 2);
    let before_fork: f64 = columns[..fork].iter().map(|column| column.gap + column.width).sum();
    let indent = length(before_fork + columns.get(fork).map_or(0.0, |column| column.gap));
    let is_fork_pointed = position == 0 && pointed == Some(Target::Fork) && *row != Row::default();
    let cells = row.cells.iter().map(|cell| {
        let column = &columns[cell.column];
        let index = pointed.and_then(Target::index);
        let is_pointed = index.is_some_and(|index| (column.low..=column.high).contains(&index.0));
        view_cell(cell, column, (position, line), is_pointed)
    });
    let after = row.cells.last().map_or(0, |cell| cell.column + 1);
    let rest_of_row = format!("grid-area:{line}/{}/auto/-1", after + 1);
    html! {
        <>
            <p class="row-label" ~style={format!("grid-area:{label_line}/1/auto/-1;--indent:{indent}")}>
                <span><b class={is_fork_pointed.then_some("is-pointed")}>{ &row.label.0 }</b>{ " " }{ &row.label.1 }</span>
            </p>
            <div class="grid-row" role="group" aria-label={ROWS[position]}>{ for cells }</div>
            if let Some((first, second)) = &row.note {
                <p class="row-note" ~style={rest_of_row}><b>{ first }</b>{ " " }{ second }</p>
            } else if let Some(PaymentLine { glyph, from, to, amount, .. }) = &row.waiting {
                <div class="block-card is-waiting" ~style={rest_of_row}>
                    <p class="block-head">{ "Waiting for a block" }</p>
                    <div class="block-lines"><p>{ glyph.view() }<span>{ format!("{from} → {to} ") }<b>{ amount }</b></span></p></div>
                </div>
            }
        </>
    }
}

/// Renders a card at its place in the grid, with as much of its header as its column has room for.
fn view_cell(cell: &Cell, column: &Column, (row, line): (usize, usize), is_pointed: bool) -> Html {
    let card = &cell.card;
    let style = match card.style {
        CardStyle::Main | CardStyle::Committed => "is-committed",
        CardStyle::Undecided => "is-pending",
        CardStyle::Discarded => "is-overwritten",
        CardStyle::Reversed => "is-reversed",
        CardStyle::Attacker => "is-secret",
    };
    let link = cell.parent_row.map(|parent| if parent == row { "from-left" } else { "from-below" });
    let numbers = cell.title.split_once(' ').filter(|_| column.detail != Detail::Elided);
    let numbers = numbers.map_or("", |(_, numbers)| numbers);
    let is_full = column.detail == Detail::Full;
    let has_title = is_full || column.detail == Detail::Title;
    let class = classes!(
        "block-card",
        term_tint(card.term),
        style,
        link,
        (!has_title).then_some("brief"),
        is_pointed.then_some("is-pointed")
    );
    let style = format!("grid-area:{line}/{};--link:{}", cell.column + 1, length(column.gap));
    html! {
        <div key={cell.first} {class} ~style={style} role="img" aria-label={card.name(&cell.title)} title={card.name(&cell.title)}>
            <p class="block-head">
                <b>{ if has_title { cell.title.clone() } else { numbers.to_owned() } }</b>
                if is_full && !card.status.is_empty() {
                    <em>{ for (card.style == CardStyle::Committed).then(|| Glyph::Committed.view()) }{ &card.status }</em>
                }
            </p>
            <div class="block-lines">{ body(cell, column) }</div>
        </div>
    }
}

/// Renders a card's payment in its column's level of detail.
fn body(cell: &Cell, column: &Column) -> Html {
    let detail = column.detail;
    let Some(payment) = &cell.card.payment else {
        return html! {
            if detail == Detail::Full {
                <p class="remark">{ "No payments" }</p>
            } else if column.is_folded() {
                <p class="remark">{ "⋯" }</p>
            }
        };
    };
    let amount = html! { if payment.is_struck() { <s>{ payment.amount }</s> } else { <b>{ payment.amount }</b> } };
    let class = classes!("remark", (payment.glyph == Glyph::Refused).then_some("is-wrong"));
    html! {
        if detail == Detail::Full {
            <p>
                { payment.glyph.view() }
                <span>{ format!("{} → {} ", payment.from, payment.to) }{ amount }</span>
                if payment.others > 0 {
                    <em class="further">{ format!("and {} more", payment.others) }</em>
                }
            </p>
            if !cell.card.remark.is_empty() {
                <p {class}>{ &cell.card.remark }</p>
            }
        } else if detail == Detail::Number {
            <p>{ payment.glyph.view() }</p>
        } else {
            <p>{ payment.glyph.view() }<span>{ amount }</span></p>
            <p class="remark">{ format!("to {}", payment.to) }</p>
        }
    }
}
