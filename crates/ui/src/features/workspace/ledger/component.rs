//! Renders the Ledger view: legend, paging buttons and the grid of logs. The grid is a single tab
//! stop, and the arrow keys select blocks.

use super::{Ledger, Line, Majorities};
use crate::features::workspace::Tab;
use crate::features::workspace::component::heights;
use crate::features::workspace::heights::{block_at, block_id};
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::platform::browser;
use crate::widgets::Glyph;
use crate::widgets::entry::term_tint;
use crate::widgets::markup::SvgGroup;
use crate::widgets::press::on;
use raftbank_bank::base::Index;
use std::rc::Rc;
use yew::prelude::*;

const BLOCKS: &str = concat!(
    r#"<em><svg viewBox="0 0 14 14"><rect class="blk" width="14" height="14" rx="3"/></svg>committed</em>"#,
    r#"<em><svg viewBox="0 0 14 14"><rect class="blk p" x="1" y="1" width="12" height="12" rx="3"/></svg>not committed</em>"#,
    r#"<em title="The server knows that its log is committed up to here"><svg viewBox="0 0 14 14"><path class="commit-line" d="M1 7h12"/></svg>commitIndex</em>"#,
);

const CONFLICT: &str = r#"<em><svg viewBox="0 0 14 14"><path class="ne" d="M2 5h10M2 9h10M9.5 2l-5 10"/></svg>not the leader’s</em>"#;

const POINTERS: &str = concat!(
    r#"<em class="always" title="The leader knows that the logs agree up to here"><svg viewBox="0 0 14 14"><circle class="matched" cx="7" cy="7" r="4.5"/></svg>matchIndex</em>"#,
    r#"<em class="always" title="The leader sends from here next"><svg viewBox="0 0 14 14"><path class="pointer" d="M1 7h12m-4.5-4.5 4.5 4.5-4.5 4.5"/></svg>nextIndex</em>"#,
);

/// Renders the view. A click or an arrow key selects a block in one server's log.
pub(crate) fn ledger_view(ledger: &Rc<Ledger>, pane: NodeRef, send: &Callback<Command>) -> Html {
    let onclick = on((ledger.clone(), send.clone()), move |(ledger, send), event: MouseEvent| {
        let cell = browser::closest_id(&event, "[role=gridcell]").and_then(|id| block_at(&id));
        if let Some((row, height)) = cell
            && let Some((server, _)) = ledger.logs.get(row)
        {
            send.emit(Command::Select(Some(Selection::Block(*server, Index(height)))));
        }
    });
    let onkeydown =
        on((ledger.clone(), send.clone()), move |(ledger, send), event: KeyboardEvent| {
            if let Some(block) = ledger.after_key(&event.key()) {
                event.prevent_default();
                send.emit(Command::Select(Some(block)));
            }
        });
    let selected = ledger.selected.map(|(row, height)| block_id("log", row, height));
    html! {
        <>
            <div class="view-filter">
                { ledger.majorities.as_ref().map_or_else(|| legend(ledger), majorities) }
                { heights(Tab::Ledger, &ledger.heights, send) }
            </div>
            <div ref={pane} class="blocks">
                <svg class="plot" role="grid" tabindex="0" aria-label="All logs, aligned by index" height={ledger.high.to_string()}
                    aria-activedescendant={selected} {onclick} {onkeydown}>
                    { for ledger.lines.iter().enumerate().map(line) }
                </svg>
            </div>
        </>
    }
}

/// Renders the two majorities of joint consensus, which take the legend's place.
fn majorities(majorities: &Majorities) -> Html {
    let [old, new] = majorities.counts().map(|(count, is_majority)| {
        let (class, verdict) = if is_majority { ("is-met", "a majority") } else { ("", "too few") };
        html! { <b {class}>{ format!("{count}: {verdict}") }</b> }
    });
    html! { <p class="majorities"><span>{ format!("Members with block {}", majorities.index) }</span>{ old }{ new }</p> }
}

/// Renders the legend. Rare symbols are listed only while they are visible, to save room.
fn legend(ledger: &Ledger) -> Html {
    let raw = |svg: &'static str| Html::from_html_unchecked(svg.into());
    html! {
        <div class={classes!("view-legend", term_tint(ledger.term))} aria-hidden="true">
            { raw(BLOCKS) }
            <em>{ Glyph::Paid.view() }{ "paid" }</em>
            <em>{ Glyph::Pending.view() }{ "pending" }</em>
            if ledger.shows_refusal() {
                <em class="always">{ Glyph::Refused.view() }{ "refused" }</em>
            }
            { raw(POINTERS) }
            if ledger.shows_conflict() {
                { raw(CONFLICT) }
            }
        </div>
    }
}

/// Renders one row of the grid. Each cell is keyed by its index, so that scrolling keeps its
/// element.
pub fn line((row_index, line): (usize, &Line)) -> Html {
    // Row 0 is the header with the indexes, which screen readers skip.
    let group = |svg: &String| html! { <SvgGroup markup={svg.clone()} /> };
    html! {
        <g class={line.is_dimmed.then_some("faint")} role={(row_index > 0).then_some("row")} aria-hidden={(row_index == 0).then_some("true")}>
            { group(&line.fixed) }
            <g transform={line.shift.clone()}>
                { for line.cells.iter().map(|(height, cell)| html! { <SvgGroup key={*height} markup={cell.clone()} /> }) }
            </g>
            <g class="pointers" aria-hidden="true">{ group(&line.pointers) }</g>
        </g>
    }
}
