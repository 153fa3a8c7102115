//! The lesson editor: a text area with live syntax checking and a language reference.

use super::deletion;
use crate::features::learn::Learn;
use crate::features::learn::editor::Problem;
use crate::features::learn::editor::drafts::{Deletion, Document};
use crate::features::learn::editor::reference::{SECTIONS, Section};
use crate::model::command::Command;
use crate::platform::browser::{self, BrowserStore};
use crate::widgets::press::{on, value_of};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

thread_local! {
    /// The texts outlive the editor, so that playing one does not lose it if the storage has
    /// refused it.
    static DOCUMENT: RefCell<Document<BrowserStore>> = RefCell::new(Document::load(BrowserStore));
    static IS_SHOWN: Cell<bool> = const { Cell::new(false) };
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub learn: Rc<Learn>,
    pub send: Callback<Command>,
    pub on_back: Callback<MouseEvent>,
}

#[component]
pub(crate) fn Editor(props: &Props) -> Html {
    let Props { learn, send, on_back } = props;
    let shown = use_state(current);
    use_effect_with((), |()| {
        IS_SHOWN.set(true);
        || IS_SHOWN.set(false)
    });
    let draft = &*shown;
    let is_unsaved = DOCUMENT.with_borrow(|document| document.drafts.is_unsaved(draft));
    let previous = DOCUMENT.with_borrow(|document| document.drafts.previous(draft));
    let (area, margin) = (use_node_ref(), use_node_ref());
    // An error from playing the lesson is shown until the text changes.
    let is_changed = use_state_eq(|| true);
    let copied = use_state_eq(|| None::<bool>);
    // A run or a lesson that is opened as text takes the place of the draft, which can be restored.
    use_effect_with(learn.run_text.clone(), {
        let shown = shown.setter();
        move |text| update(&shown, |document| text.iter().for_each(|text| document.open(text)))
    });
    use_effect_with(learn.problem.clone(), {
        let (area, is_changed) = (area.clone(), is_changed.setter());
        move |problem| {
            is_changed.set(false);
            if let Some(problem) = problem {
                select_problem(&area, problem);
            }
        }
    });
    let setters = (shown.setter(), is_changed.setter(), copied.setter());
    let oninput = on(setters, |(shown, is_changed, copied), event: InputEvent| {
        is_changed.set(true);
        copied.set(None);
        update(shown, |document| document.edit(&value_of(&event)));
    });

    // The line numbers are an element of their own, which must follow the text.
    let onscroll = on((area.clone(), margin.clone()), move |(area, margin), _: Event| {
        let pair = (area.cast::<HtmlElement>(), margin.cast::<HtmlElement>());
        if let (Some(area), Some(margin)) = pair {
            margin.set_scroll_top(area.scroll_top());
        }
    });
    let play = send.reform(|()| Command::Scenario(current()));
    let onkeydown = on(play.clone(), move |play, event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            play.emit(());
        }
    });
    let copy = on(copied.setter(), move |copied, _: MouseEvent| {
        let copied = copied.clone();
        browser::copy(current().to_string(), move |done| copied.set(Some(done)));
    });
    let restore = previous.map(|_| {
        on((shown.setter(), is_changed.setter()), |(shown, is_changed), _: MouseEvent| {
            is_changed.set(true);
            update(shown, Document::restore);
        })
    });

    let on_delete =
        on((shown.setter(), is_changed.setter()), |(shown, is_changed), which: Deletion| {
            is_changed.set(true);
            update(shown, |document| document.delete(which));
        });
    let saved = DOCUMENT.with_borrow(|document| document.drafts.all());
    let deleting = deletion::use_controls(saved.len(), saved.contains(draft), on_delete);

    let syntax_error = || Problem::check_syntax(draft).map(Rc::new);
    let problem = if *is_changed { syntax_error() } else { learn.problem.clone() };
    // The line of the error is marked in the margin.
    let wrong = problem.as_ref().map(|problem| problem.line);
    let show = on((area.clone(), problem.clone()), move |(area, problem), _: MouseEvent| {
        problem.iter().for_each(|problem| select_problem(area, problem))
    });
    html! {
        <section class="learn writes" aria-label="Learn">
            <header>
                <button type="button" class="up" onclick={on_back.clone()}>{ crate::widgets::Icon::Back.view() }{ "All lessons" }</button>
                <h1>{ "Write" }</h1>
                <p>{ "A lesson is a script of actions, explanations and questions. Its syntax is checked as you type." }</p>
                if let Some(problem) = &problem {
                    <p class="wrong" role="status">
                        { &problem.message }{ " " }
                        <button type="button" class="why" onclick={show}>{ "Show me" }</button>
                    </p>
                } else {
                    <p role="status">{ match *copied {
                        None => "The syntax is right. Play checks the expectations and the answers.",
                        Some(true) => "Copied.",
                        Some(false) => "The browser did not allow copying. Select the text and copy it yourself.",
                    } }</p>
                }
                if is_unsaved {
                    <p class="wrong" role="alert">{ "This text is not saved, because the browser’s storage is full or blocked. Copy it before you leave." }</p>
                }
                <p class="own">
                    <button type="button" class="button go" title="Ctrl+Enter" onclick={play.reform(|_: MouseEvent| ())}>{ "Play it" }</button>
                    <button type="button" id={deletion::NEIGHBOUR_ID} class="button" onclick={copy}>{ "Copy" }</button>
                    { deleting.button }
                    if let Some(onclick) = restore {
                        <button type="button" class="why" {onclick}>{ "Restore the previous text" }</button>
                    }
                </p>
                { deleting.question }
            </header>
            <div class="text">
                <div class="margin" ref={margin} aria-hidden="true">
                    { for (1..=draft.split('\n').count()).map(|line| html! {
                        <span key={line} class={(wrong == Some(line)).then_some("wrong")}>{ line }</span>
                    }) }
                </div>
                <textarea ref={area} aria-label="Text of the lesson" wrap="off" spellcheck="false" autocapitalize="off"
                    value={AttrValue::from(draft.clone())} {oninput} {onscroll} {onkeydown} aria-invalid={problem.is_some().to_string()} />
            </div>
            <aside class="reference" aria-label="Reference" tabindex="0">
                <h2>{ "Reference" }</h2>
                <>{ for SECTIONS.iter().enumerate().map(|(index, section)| reference(section, index == 0)) }</>
            </aside>
        </section>
    }
}

fn reference(section: &Section, is_open: bool) -> Html {
    let row = |(examples, meaning): &(&'static str, &'static str)| {
        html! { <div><dt>{ *examples }</dt><dd>{ *meaning }</dd></div> }
    };
    html! {
        <details open={is_open}>
            <summary>{ section.name }</summary>
            <dl>{ for section.rows.iter().map(row) }</dl>
        </details>
    }
}

/// Returns the text in the editor, while that is on screen.
pub(crate) fn editor_text() -> Option<Rc<str>> {
    IS_SHOWN.get().then(current)
}

fn current() -> Rc<str> {
    DOCUMENT.with_borrow(|document| document.text.clone())
}

fn update(shown: &UseStateSetter<Rc<str>>, change: impl FnOnce(&mut Document<BrowserStore>)) {
    DOCUMENT.with_borrow_mut(change);
    shown.set(current());
}

/// Selects the text at which an error occurs.
fn select_problem(area: &NodeRef, problem: &Problem) {
    if let Some(area) = area.cast::<HtmlTextAreaElement>() {
        let (from, to) = problem.range;
        let _ = area.focus();
        let _ = area.set_selection_range(from, to);
    }
}
