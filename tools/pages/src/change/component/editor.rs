//! The editor of Change Raft's script: a text field whose own letters are transparent, laid over a
//! copy of the text in which keywords and changed lines are highlighted.
//!
//! The browser thus keeps its own undo, selection and input methods. The field can't make room for
//! a line that is gone, so the original lines are listed below it.

use crate::change::indent::typed;
use crate::change::lines::{Difference, Emphasis, Line, differences, lines, pieces};
use raftbank_change::MAX_SCRIPT_BYTES;
use raftbank_ui::widgets::press::{on, value_of};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The limits for the lines that are drawn with their marks, and for those that are listed below.
const MAX_LINES: usize = 1_000;
const MAX_DIFFERENCES: usize = 40;

#[wasm_bindgen]
extern "C" {
    /// The one way to change a text field that keeps the browser's undo history.
    #[wasm_bindgen(js_namespace = document, js_name = execCommand)]
    fn execute(command: &str, shows_interface: bool, text: &str) -> bool;
}

/// The field's text before and after one input.
pub(crate) struct Edit {
    pub before: Rc<str>,
    pub after: Rc<str>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub script: Rc<str>,
    /// A number that changes when the script is replaced by other means than typing.
    pub opening: u32,
    pub faulty_line: Option<usize>,
    /// The first line of a function to show and to mark.
    pub handler_line: Option<usize>,
    /// A line to put the caret on, with a number that is new for each request.
    pub reveal: Option<(usize, u32)>,
    /// The title of the suggested change, if the script is one of those.
    pub title: Option<&'static str>,
    pub is_unsaved: bool,
    pub on_edit: Callback<Edit>,
    /// Opens the visitor's script that this one has replaced, if there is one.
    pub bring_back: Option<Callback<()>>,
}

#[component]
pub(crate) fn Editor(props: &Props) -> Html {
    let (pane, field) = (use_node_ref(), use_node_ref());
    // A script that is too large is shown as plain text, without highlights or differences.
    let is_plain =
        props.script.len() > MAX_SCRIPT_BYTES || props.script.split('\n').count() > MAX_LINES;
    let differences = if is_plain { Vec::new() } else { differences(&props.script) };

    // The props lag behind the field while the page is busy.
    let last_text = use_mut_ref(|| props.script.clone());

    // Setting the text ends the browser's undo history, so typing must not do it.
    use_effect_with(props.opening, {
        let pane = pane.clone();
        let field = field.clone();
        let script = props.script.clone();
        let last_text = last_text.clone();
        let first_changed = differences.first().map(|difference| difference.line);
        let shown = props.handler_line.or(first_changed).unwrap_or(1);
        move |_| {
            field.cast::<HtmlTextAreaElement>().inspect(|field| field.set_value(&script));
            last_text.replace(script);
            scroll_to(&pane, shown);
        }
    });

    // Put the caret on a line that the result points to. The browser counts in UTF-16 units.
    use_effect_with(props.reveal, {
        let pane = pane.clone();
        let field = field.clone();
        let script = props.script.clone();
        move |reveal| {
            if let Some(((line, _), field)) = reveal.zip(field.cast::<HtmlTextAreaElement>()) {
                let before = script.split_inclusive('\n').take(line - 1);
                let caret = before.flat_map(str::encode_utf16).count() as u32;
                let _ = field.set_selection_range(caret, caret).and_then(|()| field.focus());
                scroll_to(&pane, line);
            }
        }
    });
    let on_input = props.on_edit.reform(move |event: InputEvent| {
        let after: Rc<str> = value_of(&event).into();
        Edit { before: last_text.replace(after.clone()), after }
    });

    // Tab indents only while the visitor edits. Somebody who tabs through the page passes the
    // field, and Escape lets everybody else out.
    let is_editing = use_mut_ref(|| false);
    let on_press = on(is_editing.clone(), |is_editing, _| *is_editing.borrow_mut() = true);
    let on_blur = on(is_editing.clone(), |is_editing, _| *is_editing.borrow_mut() = false);
    let on_key = on((is_editing, field.clone()), |(is_editing, field), event: KeyboardEvent| {
        match event.key().as_str() {
            "Tab" if event.shift_key() || !*is_editing.borrow() => return,
            "Shift" => return,
            key => *is_editing.borrow_mut() = key != "Escape",
        }
        if let Some(field) = field.cast::<HtmlTextAreaElement>() {
            indent(&field, &event);
        }
    });

    html! {
        <>
            <div class={classes!("source-text", is_plain.then_some("plain"))} ref={pane}>
                <div>
                    <ol aria-hidden="true">
                        if !is_plain {
                            { for (1..).zip(lines(&props.script)).map(|(number, text)| line(&text, props.faulty_line == Some(number), props.handler_line == Some(number))) }
                        }
                    </ol>
                    <textarea ref={field} aria-label="The script" spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off" oninput={on_input}
                        onkeydown={on_key} onpointerdown={on_press} onblur={on_blur} />
                </div>
            </div>
            <footer tabindex="0" aria-label="Your change" role="group">
                if props.is_unsaved {
                    <p class="notice" role="alert">{ "This draft is not saved in the browser. Copy it, or share its link." }</p>
                }
                if let Some(bring_back) = &props.bring_back {
                    <p class="kept">{ "Your edit is kept in the menu. " }<button class="why" onclick={bring_back.reform(|_| ())}>{ "Bring it back" }</button></p>
                }
                if let Some(title) = props.title {
                    <p><b>{ title }</b></p>
                } else if differences.is_empty() && !is_plain {
                    <p>{ "Nothing is changed yet. Edit any line." }</p>
                }
                <ul>{ for differences.iter().take(MAX_DIFFERENCES).map(difference) }</ul>
                if differences.len() > MAX_DIFFERENCES {
                    <p>{ format!("{} more lines differ.", differences.len() - MAX_DIFFERENCES) }</p>
                }
            </footer>
        </>
    }
}

/// Types a key with its indentation, if it has one. Otherwise the browser handles the key.
fn indent(field: &HtmlTextAreaElement, event: &KeyboardEvent) {
    let (Ok(Some(start)), Ok(Some(end))) = (field.selection_start(), field.selection_end()) else {
        return;
    };
    let key = event.key();
    // Tab must not type over selected lines. Many keyboards need Ctrl and Alt for a brace.
    let is_shortcut = key != "}" && (event.ctrl_key() || event.meta_key() || event.alt_key());
    if event.is_composing() || is_shortcut || key == "Tab" && start != end {
        return;
    }
    // The browser counts in UTF-16 units.
    let before: Vec<u16> = field.value().encode_utf16().take(start as usize).collect();
    let before = String::from_utf16_lossy(&before);
    let Some(typed) = typed(&key, before.rsplit('\n').next().unwrap_or_default()) else { return };
    let _ = field.set_selection_range(start - typed.replaces as u32, end);
    if execute("insertText", false, &typed.text) {
        event.prevent_default();
    }
}

fn line(line: &Line<'_>, is_faulty: bool, is_handler: bool) -> Html {
    let piece = |(text, emphasis): (&str, Emphasis)| match emphasis {
        Emphasis::Plain => html! { { text } },
        Emphasis::Keyword => html! { <b>{ text }</b> },
        Emphasis::Faint => html! { <span>{ text }</span> },
    };
    let class = classes!(
        line.is_changed.then_some("is-changed"),
        line.follows_removal.then_some("follows-removal"),
        is_faulty.then_some("is-faulty"),
        is_handler.then_some("is-handler")
    );
    html! { <li {class}>{ for pieces(line.text).into_iter().map(piece) }</li> }
}

fn difference(Difference { line, text, is_original }: &Difference<'_>) -> Html {
    if *is_original {
        html! { <li><i>{ "original" }</i><del>{ text.trim() }</del></li> }
    } else {
        html! { <li class="is-changed"><i>{ format!("line {line}") }</i><code>{ text.trim() }</code></li> }
    }
}

/// Puts a line in the middle of the pane, without scrolling the page around it.
fn scroll_to(pane: &NodeRef, line: usize) {
    let Some(pane) = pane.cast::<HtmlElement>() else { return };
    if let Ok(Some(line)) = pane.query_selector(&format!("li:nth-child({line})")) {
        let top = line.unchecked_ref::<HtmlElement>().offset_top();
        pane.set_scroll_top(top - pane.client_height() / 2);
    }
}
