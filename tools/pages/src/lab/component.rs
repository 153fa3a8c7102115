//! The Log lab's root component: the editable logs on the left, and the question in the sidebar.

mod givens;
mod paste;
mod sidebar;
mod slide;
mod table;
mod votes;
mod worksheet;

use super::own_logs::{OwnLogs, form_draft, form_text};
use super::{Caret, Cells, Change, Direction, Edit, Lab};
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
    pub is_presenting: bool,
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
    /// Goes to the next or the previous slide of a presentation.
    Turn(Direction),
    /// Opens an exercise or a text that the student has entered before.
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
        Self {
            own_logs: OwnLogs::new(BrowserStore, &lab).into(),
            lab,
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
        let is_own = sent.is_some() || self.lab.fragment() == **fragment;
        if *fragment != before.fragment && !is_own {
            // The drafts stay, because those that the storage has refused are only there.
            let old = std::mem::replace(self, Component::create(context));
            self.own_logs = old.own_logs;
            self.own_logs.get_mut().open(&self.lab);
        }
        true
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        self.copied = None;
        let before = self.lab.fragment();
        let enters_logs = matches!(message, Message::Edit(_));
        match message {
            Message::Change(change) => self.change(change),
            Message::Turn(direction) => self.lab.turn(direction),
            Message::Edit(edit) => self.edit(edit),
            Message::Random => self.change(load(&Logs::random(browser::random()))),
            Message::Restore(draft) => self.restore(&draft),
            Message::Delete => {
                let draft = self.draft();
                self.own_logs.get_mut().delete(&draft);
                self.focus = Some("#lab-question");
            }
            Message::Pasting(text) => {
                if let (Some(form), Some(text)) = (&self.pasted, &text) {
                    self.own_logs.get_mut().edit_form(&form.text, text);
                }
                self.show_form(text);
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

        // The listeners may have saved later edits already, and those must not be taken back.
        if self.typed.get_mut().as_ref().is_none_or(|(cells, _)| *cells == self.lab.cells) {
            self.own_logs.get_mut().change(&self.lab, enters_logs);
        }

        // Keep the address equal to the exercise, so that a reload or a copied link opens it again.
        let fragment = self.lab.fragment();
        if fragment != before {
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
        let editor = html! {
            <section class="lab-editor" aria-label="Logs">
                { self.presets(link) }
                if let Some(form) = &self.pasted {
                    { form.view(link) }
                } else {
                    { table::view(&self.lab, link) }
                }
                { self.saving(link) }
            </section>
        };
        html! {
            <>
                if context.props().is_presenting {
                    { slide::view(&self.lab, editor, context) }
                } else {
                    <main class="app tool lab">
                        { editor }
                        <aside class="sidebar" aria-label="Sidebar">{ sidebar::view(self, context) }</aside>
                    </main>
                }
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
            self.own_logs.get_mut().open(&self.lab);
        }
    }

    fn restore(&mut self, draft: &str) {
        if let Some(text) = form_text(draft) {
            return self.show_form(Some(text.to_owned()));
        }
        let lab = Lab::open(draft);
        self.lab.question = lab.question;
        self.change(Change::Load(Box::new(lab)));
    }

    /// Opens the Paste form with this text, or closes it.
    fn show_form(&mut self, text: Option<String>) {
        self.focus = Some(if text.is_some() { "#lab-paste" } else { "#lab-paste-button" });
        self.caret = None;
        self.pasted = text.map(PasteForm::of);
    }

    /// Returns what is on the screen, as it is stored.
    fn draft(&self) -> String {
        self.pasted.as_ref().map_or_else(|| self.lab.fragment(), |form| form_draft(&form.text))
    }

    fn edit(&mut self, edit: Edit) {
        let mut cells = self.lab.cells.clone();
        self.caret = cells.edit(edit, self.caret);
        self.focus = None;
        if let Some(caret) = self.caret
            && cells.count() < self.lab.cells.count()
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
                self.own_logs.get_mut().keep_pasted(&form.text);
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
        crate::root::link_to(&self.lab.fragment())
    }

    /// Says whether the logs that the student has entered are saved.
    fn saving(&self, link: &html::Scope<Self>) -> Html {
        let (own_logs, draft) = (self.own_logs.borrow(), self.draft());
        html! {
            if own_logs.is_unsaved(&draft) {
                <p class="notice" role="alert">{ "These logs are not saved, because the browser’s storage has no room or is blocked. Copy them or their link before you leave." }</p>
            } else if own_logs.has(&draft) {
                <p class="lab-key"><span>
                    if self.pasted.is_none() && own_logs.has_kept_removed_entries() {
                        { "“Your earlier logs” has the entries that you removed. " }
                    }
                    { "These logs are saved in this browser. " }
                    <button class="why" onclick={link.callback(|_| Message::Delete)}>{ "Delete them" }</button>
                </span></p>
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
                if let Some(draft) = self.own_logs.borrow().previous(&self.draft()) {
                    <button class="button" onclick={link.callback(move |_| Message::Restore(draft.clone()))}>{ "Your earlier logs" }</button>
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
        page.own_logs.borrow_mut().change(&page.lab.with_cells(cells.clone()), true);
    }
    Message::Edit(edit)
}

fn load(logs: &Logs) -> Change {
    Change::Load(Box::new(Lab::of(logs)))
}
