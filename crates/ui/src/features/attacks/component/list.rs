//! Renders the heading of *Your attacks* and its rows: the newest that fit, or on request all.

use crate::features::attacks::{Extent, Outcome, Row, Score};
use crate::platform::browser;
use raftbank_text::count;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The most rows of a list that is not opened.
const NEWEST_MAX: usize = 8;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub title: &'static str,
    pub score: Score,
    pub extent: Extent,
}

#[component]
pub(super) fn AttackList(Props { title, score, extent }: &Props) -> Html {
    let wants_all = use_state_eq(|| false);
    // A new attack needs the room again.
    use_effect_with((*extent, score.rows.len()), {
        let wants_all = wants_all.setter();
        move |(extent, _)| {
            if *extent == Extent::CountOnly {
                wants_all.set(false);
            }
        }
    });
    let is_whole = *wants_all
        && match extent {
            Extent::List => score.rows.len() > 1,
            Extent::NewestRow => false,
            Extent::CountOnly => true,
        };
    let limit = match extent {
        _ if is_whole => score.rows.len(),
        Extent::List => NEWEST_MAX,
        Extent::NewestRow => 1,
        Extent::CountOnly => 0,
    };
    let rows = &score.rows[score.rows.len().saturating_sub(limit)..];

    // The room depends on the window and on the tracker above, so only the browser can tell it.
    let (list, fitting) = (use_node_ref(), use_state_eq(|| NEWEST_MAX));
    use_effect_with((rows.to_vec(), is_whole), {
        let (list, fitting) = (list.clone(), fitting.setter());
        move |_| {
            let watcher = list.cast::<Element>().and_then(|list| {
                let region = list.parent_element()?;
                let watched = region.clone();
                Some(browser::on_resize(&watched, move |_, _| fitting.set(fit(&list, &region))))
            });
            move || drop(watcher)
        }
    });

    let hidden =
        if *extent == Extent::List { score.rows.len().saturating_sub(*fitting) } else { 0 };
    let label = if is_whole { "Fewer".to_owned() } else { format!("{hidden} more") };
    let onclick = move |_| wants_all.set(!is_whole);
    let tone = (!score.rows.is_empty()).then_some(style(score.outcome()).0);
    if *extent == Extent::CountOnly && score.rows.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h2>
                if *extent == Extent::CountOnly {
                    <button type="button" class="why" aria-expanded={is_whole.to_string()} {onclick}>{ *title }</button>
                } else if is_whole || hidden > 0 {
                    { *title }{ " " }
                    <button type="button" class="why" aria-expanded={is_whole.to_string()} {onclick}>{ label }</button>
                } else {
                    { *title }
                }
                { " " }<em class={classes!(tone)}>{ score.summary() }</em>
            </h2>
            if is_whole && score.unlisted > 0 {
                <p>{ format!("The list leaves out the oldest {}.", count(score.unlisted, "row")) }</p>
            }
            if !rows.is_empty() {
                <ol ref={list} class={classes!(is_whole.then_some("is-whole"))}>{ for rows.iter().map(row) }</ol>
            }
        </>
    }
}

/// Hides the oldest rows until the list fits its region, and returns the number that can be seen.
fn fit(list: &Element, region: &Element) -> usize {
    let children = std::iter::successors(list.first_element_child(), Element::next_element_sibling);
    let rows: Vec<HtmlElement> = children.filter_map(|row| row.dyn_into().ok()).collect();
    rows.iter().for_each(|row| row.set_hidden(false));
    for row in &rows[..rows.len().saturating_sub(1)] {
        row.set_hidden(region.scroll_height() > region.client_height() + 1);
    }
    rows.iter().filter(|row| row.offset_height() > 0).count()
}

pub(super) fn row(row: &Row) -> Html {
    let (class, spoken) = match row.outcome() {
        Outcome::Survived if row.is_sequel => ("is-sequel", "not counted"),
        outcome => style(outcome),
    };
    html! {
        <li {class}>
            <i role="img" aria-label={spoken}></i><b>{ &row.description }</b>{ " " }<span>{ row.result.to_string() }</span>
            if row.is_elsewhere {
                { " " }<small>{ "(in another, unsaved bank)" }</small>
            }
        </li>
    }
}

/// Returns an outcome's CSS class, and its name for screen readers.
fn style(outcome: Outcome) -> (&'static str, &'static str) {
    match outcome {
        Outcome::Open => ("is-open", "undecided"),
        Outcome::Survived => ("is-survived", "survived"),
        Outcome::Lost => ("is-lost", "money lost"),
    }
}
