//! Renders the command palette as a modal dialog, and handles its keys.

use super::{Found, Group, Search};
use crate::model::command::Command;
use crate::platform::browser;
use crate::widgets::Icon;
use crate::widgets::press::{on, value_of};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

const FIELD: &str = "find-anything";

/// A handle to the palette, open or closed.
///
/// After a slow render Yew defers the next one, and key events can arrive first. So keys act on
/// this state, which changes at once, and never on the last rendered DOM.
#[derive(Clone)]
pub(crate) struct Palette {
    open: Rc<RefCell<Option<Open>>>,
    redraw: UseForceUpdateHandle,
    send: Callback<Command>,
}

struct Open {
    search: Search,
    /// The element that had the focus before, and gets it back.
    opener: Option<HtmlElement>,
}

/// Creates the palette's handle. It focuses the field on opening, and keeps the highlighted result
/// in view.
#[hook]
pub(crate) fn use_palette(send: Callback<Command>) -> Palette {
    let palette = Palette { open: use_mut_ref(|| None), redraw: use_force_update(), send };
    use_effect_with(palette.is_open(), |_| browser::focus(FIELD));
    let chosen = palette.open.borrow().as_ref().map_or(0, |open| open.search.chosen);
    use_effect_with(chosen, |chosen| browser::scroll_into_view(&format!("found-{chosen}")));
    palette
}

impl Palette {
    pub(crate) fn is_open(&self) -> bool {
        self.open.borrow().is_some()
    }

    pub(crate) fn show(&self, search: Search) {
        let opener = browser::blur();
        self.open.replace(Some(Open { search, opener }));
        // The field is still there if the palette was closed just now. The next key replaces its text.
        browser::select_field(&format!("#{FIELD}"));
        self.redraw.force_update();
    }

    /// Handles a key that was pressed anywhere while the palette is open.
    pub(crate) fn press(&self, event: &KeyboardEvent) {
        let is_chord = event.ctrl_key() || event.meta_key();
        let misses_field = !is_chord && browser::closest_id(event, ".palette input").is_none();
        match event.key().as_str() {
            _ if event.is_composing() => return,
            "ArrowDown" => self.change(&|search| search.move_by(1)),
            "ArrowUp" => self.change(&|search| search.move_by(-1)),
            "Enter" => self.run_chosen(),
            "Escape" => self.close(),
            "k" if is_chord => self.close(),
            "Tab" => browser::focus(FIELD),
            // A letter that is typed before the field has the focus is added to the query here.
            key if misses_field && key.chars().count() == 1 => {
                self.change(&|search| search.set_text(search.typed.clone() + key));
            }
            _ => return,
        }
        event.prevent_default();
    }

    /// Renders exactly one node: if the number of nodes changed, Yew would rebuild the rest of the
    /// page.
    pub(crate) fn view(&self) -> Html {
        self.open.borrow().as_ref().map(|open| dialog(&open.search, self)).unwrap_or_default()
    }

    fn change(&self, change: &dyn Fn(&mut Search)) {
        if let Some(open) = &mut *self.open.borrow_mut() {
            change(&mut open.search);
        }
        self.redraw.force_update();
    }

    fn run_chosen(&self) {
        let chosen = |Open { search, .. }: &Open| search.found.get(search.chosen).cloned();
        let Some(found) = self.open.borrow().as_ref().and_then(chosen) else { return };
        self.close();
        self.send.emit(found.entry.command);
    }

    fn close(&self) {
        browser::blur();
        if let Some(opener) = self.open.take().and_then(|open| open.opener) {
            browser::focus_on(&opener);
        }
        self.redraw.force_update();
    }
}

/// Renders the search field and the results by group, over an overlay that closes the palette.
fn dialog(Search { typed, found, chosen, .. }: &Search, palette: &Palette) -> Html {
    let oninput = on(palette.clone(), |palette, event: InputEvent| {
        palette.change(&|search| search.set_text(value_of(&event)));
    });
    let run_chosen = on(palette.clone(), |palette, position| {
        palette.change(&|search| search.chosen = position);
        palette.run_chosen();
    });
    let has_results = |group: &Group| found.iter().any(|result| result.entry.group == *group);
    let groups = Group::ALL.into_iter().filter(has_results);
    html! {
        <>
            <div class="overlay" onclick={on(palette.clone(), |palette, _: MouseEvent| palette.close())}></div>
            <div class="palette" role="dialog" aria-modal="true" aria-label="Search commands">
                <label class="find">
                    { Icon::Search.view() }
                    <input id={FIELD} value={typed.clone()} {oninput} role="combobox" aria-expanded="true" aria-controls="found"
                        aria-label="Search commands" aria-activedescendant={format!("found-{chosen}")} autocomplete="off" spellcheck="false"
                        placeholder="Crash S2, split brain, logs …" />
                    <kbd aria-hidden="true">{ "Esc" }</kbd>
                </label>
                <div id="found" role="listbox" aria-label="Found">
                    { for groups.map(|group| list(group, found, *chosen, &run_chosen)) }
                    if found.is_empty() {
                        <p class="nothing">{ "No results. Try fewer words." }</p>
                    }
                </div>
            </div>
        </>
    }
}

fn list(group: Group, found: &[Found], chosen: usize, run_chosen: &Callback<usize>) -> Html {
    let items = found.iter().enumerate().filter(|(_, found)| found.entry.group == group);
    html! {
        <div key={group.name()} role="group" aria-label={group.name()}>
            <h2 aria-hidden="true">{ group.name() }</h2>
            <ul role="none">{ for items.map(|(position, found)| result_row(position, found, position == chosen, run_chosen)) }</ul>
        </div>
    }
}

/// Renders a part of a text, highlighted if it matches the query.
fn segment((text, is_match): &(String, bool)) -> Html {
    html! { if *is_match { <mark>{ text }</mark> } else { { text } } }
}

/// Renders one result. The focus stays in the search field, so the button is no tab stop.
fn result_row(
    position: usize,
    found: &Found,
    is_chosen: bool,
    run_chosen: &Callback<usize>,
) -> Html {
    html! {
        <li key={position} role="none">
            <button id={format!("found-{position}")} role="option" tabindex="-1" aria-selected={is_chosen.then_some("true")}
                onclick={run_chosen.reform(move |_: MouseEvent| position)}>
                { found.entry.icon.view() }
                <b>{ for found.name.iter().map(segment) }</b>
                <span>{ for found.about.iter().map(segment) }</span>
                if let Some(key) = found.entry.key {
                    <kbd aria-hidden="true">{ key }</kbd>
                }
            </button>
        </li>
    }
}
