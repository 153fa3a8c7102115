//! The Log lab's root component: the editable logs on the left, and the question in the sidebar.

mod givens;
mod paste;
mod sidebar;
mod table;
mod votes;
mod worksheet;

use super::own_logs::OwnLogs;
use super::{Caret, Cells, Change, Edit, Lab};
use paste::PasteForm;
use raftbank_lab::{Logs, Notation, ReadError};
use raftbank_ui::model::tool::ToolRequest;
use raftbank_ui::platform::browser::{self, BrowserStore};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The URL fragment that encodes the exercise.
    pub fragment: Rc<str>,
    pub is_sharing: bool,
    pub send: Callback<ToolRequest>,
}

pub(crate) struct LabPage {
    lab: Lab,
    own_logs: RefCell<OwnLogs<BrowserStore>>,
    /// The cells and the caret after the edits that have been saved, but not yet rendered.
    typed: RefCell<Option<(Cells, Option<Caret>)>>,
    /// The Paste form, while it is open.
    pasted: Option<PasteForm>,
    /// Whether the link could be copied.
    copied: Option<bool>,
    prints_answers: bool,
    /// Selector of the element to focus after the next render.
    focus: Option<&'static str>,
    /// The cell to focus after the next render.
    caret: Option<Caret>,
    /// The fragments that were sent to the page, and have not come back as a prop yet.
    sent: Vec<Rc<str>>,
}

pub(crate) enum Message {
    Change(Change),
    Edit(Edit),
    Random,
    /// Opens logs that the student has entered before.
    Restore(Rc<str>),
    Delete,
    /// Opens the Paste form or updates its text. `None` closes it.
    Pasting(Option<String>),
    /// Loads logs that were pasted into a cell.
    Paste(String),
    /// Loads the logs in the Paste form. If their text was ambiguous, this has the notation that
    /// the student has just chosen.
    SubmitPasted(Option<Notation>),
    Copy,
    Copied(bool),
    Print {
        with_answers: bool,
    },
}

impl Component for LabPage {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Self {
        let lab = Lab::open(&context.props().fragment);
        let mut own_logs = OwnLogs::default();
        own_logs.open(lab.fragment());
        Self {
            lab,
            own_logs: own_logs.into(),
            typed: RefCell::default(),
            pasted: None,
            copied: None,
            prints_answers: false,
            focus: Some("#lab-question"),
            caret: None,
            sent: Vec::new(),
        }
    }

    fn changed(&mut self, context: &Context<Self>, before: &Props) -> bool {
        let fragment = &context.props().fragment;
        // The page passes each fragment that was sent back as a prop, perhaps only after later
        // keys. Such an echo is ignored, and any other new fragment opens its exercise.
        let sent = self.sent.iter().position(|sent| sent == fragment);
        if let Some(position) = sent {
            self.sent.drain(..=position);
        }
        let is_own = sent.is_some() || self.lab.fragment().as_deref() == Some(fragment);
        if *fragment != before.fragment && !is_own {
            *self = Component::create(context);
        }
        true
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        self.copied = None;
        let before = self.lab.fragment();
        let enters_logs = matches!(message, Message::Edit(_));
        match message {
            Message::Change(change) => self.change(change),
            Message::Edit(edit) => self.edit(edit),
            Message::Random => self.change(load(&Logs::random(browser::random()))),
            Message::Restore(fragment) => {
                let lab = Lab::open(&fragment);
                self.lab.question = lab.question;
                self.change(Change::Load(Box::new(lab)));
            }
            Message::Delete => {
                self.own_logs.get_mut().delete();
                self.focus = Some("#lab-question");
            }
            Message::Pasting(text) => {
                let field = if text.is_some() { "#lab-paste" } else { "#lab-paste-button" };
                self.focus = Some(field);
                self.caret = None;
                self.pasted = text.map(PasteForm::of);
            }
            Message::Paste(text) => self.paste(PasteForm::of(text)),
            Message::SubmitPasted(choice) => {
                if let Some(mut form) = self.pasted.take() {
                    form.choices.extend(choice);
                    self.paste(form);
                }
            }
            Message::Copy => {
                let link = context.link().clone();
                browser::copy(self.link(), move |done| link.send_message(Message::Copied(done)));
            }
            Message::Copied(done) => self.copied = Some(done),
            Message::Print { with_answers } => {
                self.prints_answers = with_answers;
                browser::print_soon();
            }
        }

        // Keep the address equal to the exercise, so that a reload or a copied link opens it again.
        if let Some(fragment) = self.lab.fragment().filter(|now| Some(now) != before.as_ref()) {
            self.own_logs.get_mut().change(fragment.clone(), enters_logs);
            let fragment: Rc<str> = fragment.into();
            self.sent.push(fragment.clone());
            context.props().send.emit(ToolRequest::Exercise(fragment));
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.typed.take();
        match (self.caret.take(), self.focus.take()) {
            (Some(Caret { cell, is_selected }), _) => {
                let selector = table::selector(&self.lab.cells, cell);
                if is_selected {
                    browser::select_field(&selector)
                } else {
                    browser::focus_at_end(&selector)
                }
            }
            (None, Some(selector)) => browser::focus_selector(selector),
            (None, None) => {}
        }
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let link = context.link();
        html! {
            <>
                <main class="app tool lab">
                    <section class="lab-editor" aria-label="Logs">
                        { self.presets(link) }
                        if let Some(form) = &self.pasted {
                            { form.view(link) }
                        } else {
                            { table::view(&self.lab, link) }
                            { self.saving(link) }
                        }
                    </section>
                    <aside class="sidebar" aria-label="Sidebar">
                        { sidebar::view(self, context) }
                    </aside>
                </main>
                <worksheet::Worksheet logs={self.lab.logs().cloned()} givens={self.lab.givens.clone()} with_answers={self.prints_answers} />
            </>
        }
    }
}

impl LabPage {
    fn change(&mut self, change: Change) {
        // These changes remove the clicked button, so move the focus.
        self.focus = match change {
            // The verdict may be below the visible part of the sidebar.
            Change::Choose(_) if !self.lab.question.is_multi_select() => Some("#lab-verdict"),
            Change::Check => Some("#lab-verdict"),
            Change::Ask(_) | Change::TryAgain | Change::Step(None) => Some("#lab-question"),
            _ => None,
        };
        self.caret = None;
        let opens_another = matches!(change, Change::Load(_));
        self.lab.apply(change);
        if opens_another {
            self.pasted = None;
            self.own_logs.get_mut().open(self.lab.fragment());
        }
    }

    fn edit(&mut self, edit: Edit) {
        let mut cells = self.lab.cells.clone();
        self.caret = cells.edit(edit, self.caret);
        self.focus = None;
        let count = |cells: &Cells| cells.rows().iter().map(Vec::len).sum::<usize>();
        if let Some(caret) = self.caret
            && count(&cells) < count(&self.lab.cells)
        {
            // The next render may remove the focused field, and keys can come before `rendered`
            // moves the focus. So it is moved at once.
            browser::select_field(&table::selector(&cells, caret.cell));
        }
        self.lab.apply(Change::Logs(cells));
    }

    fn paste(&mut self, form: PasteForm) {
        match Lab::paste(&form.text, &form.choices) {
            Ok(lab) => {
                self.change(Change::Load(Box::new(lab)));
                self.own_logs.get_mut().keep_shown();
                self.focus = Some("#lab-question");
            }
            Err(error) => {
                let asks = matches!(error, ReadError::Ambiguous(_));
                self.focus = Some(if asks { "#lab-readings button" } else { "#lab-paste" });
                self.pasted = Some(PasteForm { error: Some(error), ..form });
            }
        }
    }

    fn link(&self) -> String {
        crate::root::link_to(&self.lab.fragment().unwrap_or_default())
    }

    /// Says whether the logs that the student has entered are saved.
    fn saving(&self, link: &html::Scope<Self>) -> Html {
        html! {
            if self.own_logs.borrow().is_unsaved() {
                <p class="notice" role="alert">{ "These logs are not saved, because the browser’s storage is full or blocked. Copy their link before you leave." }</p>
            } else if self.own_logs.borrow().is_shown() && self.lab.logs().is_some() {
                <p class="lab-key"><span>{ "These logs are saved in this browser. " }<button class="why" onclick={link.callback(|_| Message::Delete)}>{ "Delete them" }</button></span></p>
            }
        }
    }

    fn presets(&self, link: &html::Scope<Self>) -> Html {
        let figure = |name: &'static str, logs: Logs| {
            let is_shown = self.lab.logs() == Some(&logs);
            let onclick = link.callback(move |_| Message::Change(load(&logs)));
            html! { <button class="button" aria-pressed={is_shown.to_string()} {onclick}>{ name }</button> }
        };
        let is_pasting = self.pasted.is_some();
        let paste = link.callback(move |_| Message::Pasting((!is_pasting).then(String::new)));
        html! {
            <div class="lab-presets" role="group" aria-label="Start from">
                <span>{ "Start from" }</span>
                { figure("Figure 7", Logs::figure_7()) }
                { figure("Figure 8", Logs::figure_8()) }
                <button class="button" data-repeats="" onclick={link.callback(|_| Message::Random)}>{ "Random" }</button>
                <button id="lab-paste-button" class="button" aria-expanded={is_pasting.to_string()} onclick={paste}>{ "Paste" }</button>
                if let Some(fragment) = self.own_logs.borrow().previous() {
                    <button class="button" onclick={link.callback(move |_| Message::Restore(fragment.clone()))}>{ "Your earlier logs" }</button>
                }
            </div>
        }
    }
}

/// Saves an edit in its listener, and returns its message. Yew puts a message off while it is busy,
/// and drops it if the visitor has left by then.
fn saved_edit(link: &html::Scope<LabPage>, edit: Edit) -> Message {
    if let Some(page) = link.get_component() {
        let mut typed = page.typed.borrow_mut();
        let (cells, caret) = typed.get_or_insert_with(|| (page.lab.cells.clone(), page.caret));
        *caret = cells.edit(edit.clone(), *caret);
        if let Some(fragment) = page.lab.fragment_with(cells.clone()) {
            page.own_logs.borrow_mut().change(fragment, true);
        }
    }
    Message::Edit(edit)
}

fn load(logs: &Logs) -> Change {
    Change::Load(Box::new(Lab::of(logs)))
}
