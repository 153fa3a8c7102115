//! The root component of Change Raft. It owns the worker, the drafts and the address.
//!
//! Change Raft lets a visitor edit the paper's Figure 2 as a script, and searches for a run that
//! then goes wrong. The search runs in a Web Worker. Each message updates the `Experiment`, and
//! the worker, the typing timer and the address then follow its phase.

mod cluster;
mod editor;
mod guide;
mod menu;
mod result;

use super::drafts::Drafts;
use super::{Experiment, Phase, Prediction};
use editor::{Edit, Editor};
use gloo_timers::callback::Timeout;
use raftbank_change::FIGURE_2;
use raftbank_ui::model::tool::ToolRequest;
use raftbank_ui::platform::browser::{self, BrowserStore};
use raftbank_ui::platform::listener::{Listener, listen};
use raftbank_ui::platform::worker::Worker;
use raftbank_ui::widgets::press::on;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

/// The id of the result's headline.
const HEADLINE: &str = "change-headline";

/// The pause in typing after which the search starts.
const TYPING_PAUSE_MS: u32 = 900;

#[wasm_bindgen]
extern "C" {
    /// The address of this module's JavaScript glue, which the worker loads too.
    #[wasm_bindgen(thread_local_v2, js_namespace = raftbankTools, js_name = glue)]
    static GLUE: String;
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub fragment: Rc<str>,
    /// Whether *Share* in the top bar is pressed.
    pub is_sharing: bool,
    pub send: Callback<ToolRequest>,
}

/// The drafts, which the editor's listener writes too.
type SharedDrafts = Rc<RefCell<Drafts<BrowserStore>>>;

pub(crate) struct ChangePage {
    experiment: Experiment,
    drafts: SharedDrafts,
    /// The visitor's script that was in the editor until the present one was opened. Undo brings it
    /// back, until the visitor types.
    replaced: Option<Rc<str>>,
    /// The script that was just deleted in the open menu.
    deleted: Option<Rc<str>>,
    worker: Option<Worker>,
    /// The number of searches so far. A message of an earlier one may still be on its way.
    searches: u32,
    typing_pause: Option<Timeout>,
    is_menu_open: bool,
    shows_guide: bool,
    shows_link: bool,
    /// Whether the link could be copied.
    copied: Option<bool>,
    /// Counts the scripts that were opened, so that the editor knows when to replace its text.
    openings: u32,
    /// The line to scroll to, with a number that is new for each request.
    reveal: Option<(usize, u32)>,
    /// The first line of the function that the address has asked for, until the script changes.
    handler_line: Option<usize>,
    /// The id of the element that gets the focus after the next render.
    next_focus: Option<&'static str>,
    /// The fragment that the address is to have.
    fragment: Rc<str>,
    /// The fragments that were sent to the page, and haven't come back as a prop yet.
    sent: Vec<Rc<str>>,
    escape_listener: Option<Listener>,
}

/// An input to the page. `Open` first asks for a prediction unless the script `is_own`.
pub(crate) enum Message {
    Open { script: Rc<str>, is_own: bool },
    Edit(Rc<str>),
    Delete(Rc<str>),
    Restore,
    Predict(Option<Prediction>),
    Search,
    Cancel,
    FromWorker { search: u32, json: Option<String> },
    ShowStep(usize),
    ShowUnchanged(bool),
    Reveal(usize),
    Menu(bool),
    Guide(bool),
    Copy,
    Copied(bool),
    CloseLink,
    Escape { is_in_guide: bool },
}

impl Component for ChangePage {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Self {
        let mut page = Self::new(&context.props().fragment, SharedDrafts::default());
        page.follow_phase(context);
        page
    }

    fn changed(&mut self, context: &Context<Self>, before: &Props) -> bool {
        self.shows_link &= context.props().is_sharing || !before.is_sharing;

        // A fragment that this component sent is only an echo. Any other new one opens a script.
        let fragment = &context.props().fragment;
        if let Some(position) = self.sent.iter().position(|sent| sent == fragment) {
            self.sent.drain(..=position);
        } else if *fragment != before.fragment {
            // The new worker must not share a number with an old one.
            let (searches, openings) = (self.searches, self.openings + 1);
            let replaced = self.own_script();
            let drafts = self.drafts.clone();
            *self = Self { searches, openings, replaced, ..Self::new(fragment, drafts) };
            self.follow_phase(context);
        }
        true
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        let script_before = self.experiment.script.clone();
        let was_typing = self.experiment.phase == Phase::Typing;
        match message {
            Message::Open { script, is_own } => {
                self.replaced = self.own_script();
                self.experiment = Experiment::of(&script, is_own);
                self.worker = None;
                self.openings += 1;
                self.is_menu_open = false;
                self.next_focus = Some(HEADLINE);
            }
            Message::Edit(script) => self.edit(&script, context),
            Message::Delete(script) => {
                let mut drafts = self.drafts.borrow_mut();
                drafts.delete(&script);
                self.deleted = Some(script).filter(|script| !drafts.has(script));
                self.replaced.take_if(|script| !drafts.has(script));
                self.next_focus = Some(menu::LIST);
            }
            Message::Restore => {
                self.deleted.take().inspect(|script| self.drafts.borrow_mut().keep(script, None));
                self.next_focus = Some(menu::LIST);
            }
            Message::Predict(prediction) => {
                self.experiment.prediction = prediction;
                self.experiment.start_search();
                self.next_focus = Some(HEADLINE);
            }
            Message::Search => {
                self.next_focus = (!was_typing).then_some(HEADLINE);
                self.experiment.start_search();
            }
            Message::Cancel => {
                self.experiment.cancel();
                self.next_focus = Some(HEADLINE);
            }
            Message::FromWorker { search, .. }
                if search != self.searches || self.worker.is_none() =>
            {
                return false;
            }
            Message::FromWorker { json, .. } => self.experiment.receive(json.as_deref()),
            Message::ShowStep(step) => self.experiment.step = step,
            Message::ShowUnchanged(shows) => self.experiment.show_unchanged(shows),
            Message::Reveal(line) => {
                self.reveal = Some((line, self.reveal.map_or(0, |(_, number)| number + 1)))
            }
            Message::Menu(is_open) => {
                self.is_menu_open = is_open;
                self.deleted = None;
                self.next_focus = Some(if is_open { menu::LIST } else { menu::BUTTON });
            }
            Message::Guide(is_shown) => {
                self.shows_guide = is_shown;
                self.next_focus = Some(if is_shown { guide::HEADING } else { HEADLINE });
            }
            Message::Copy => {
                self.shows_link = true;
                let link = context.link().clone();
                browser::copy(self.link(), move |done| link.send_message(Message::Copied(done)));
            }
            Message::Copied(done) => self.copied = Some(done),
            Message::Escape { is_in_guide } => {
                let close = match (self.is_menu_open, self.shows_link, self.shows_guide) {
                    (true, ..) => Message::Menu(false),
                    (_, true, _) if !is_in_guide => Message::CloseLink,
                    (.., true) => Message::Guide(false),
                    _ => return false,
                };
                return Component::update(self, context, close);
            }
            Message::CloseLink => {
                self.shows_link = false;
                context.props().send.emit(ToolRequest::CloseShare);
            }
        }

        // Whatever the message was, the worker and the address must match the new state.
        self.follow_phase(context);
        self.handler_line.take_if(|_| self.experiment.script != script_before);
        let is_typing = self.experiment.phase == Phase::Typing;
        if self.experiment.script != script_before || is_typing != was_typing {
            self.copied = None;
            self.write_address(context);
        }
        true
    }

    fn rendered(&mut self, context: &Context<Self>, _: bool) {
        self.escape_listener.get_or_insert_with(|| watch_escape(context.link().clone()));

        // The button that was pressed is gone, or the page has taken the focus from it.
        match self.next_focus.take() {
            Some(guide::HEADING) => guide::reveal(),
            Some(id) => browser::focus_without_scrolling(id),
            None => {}
        }
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let link = context.link();
        let experiment = &self.experiment;
        let replaced = self.replaced.clone().filter(|script| *script != experiment.script);
        let bring_back = replaced.map(|script| {
            link.callback(move |()| Message::Open { script: script.clone(), is_own: true })
        });
        // Opening a script ends the browser's own undo history, so the page takes the key.
        let on_key = on(bring_back.clone(), |bring_back, event: KeyboardEvent| {
            let is_undo = (event.ctrl_key() || event.meta_key()) && event.key() == "z";
            if let Some(bring_back) = bring_back.as_ref().filter(|_| is_undo) {
                event.prevent_default();
                bring_back.emit(());
            }
        });
        // An edit is saved at once, because a waiting message is dropped when the visitor leaves.
        let drafts = self.drafts.clone();
        let on_edit = link.callback(move |Edit { before, after }| {
            drafts.borrow_mut().edit(&before, &after);
            Message::Edit(after)
        });
        html! {
            <main class="app tool change" onkeydown={on_key}>
                <div class="change-panes">
                    <section class="script" aria-label="Script">
                        <header>
                            <h2>{ "Raft’s Figure 2, in Rhai" }</h2>
                            { menu::view(self, link) }
                            <button class="button" onclick={link.callback(|_| Message::Guide(true))}>{ "Guide" }</button>
                            <button class="button" disabled={*experiment.script == *FIGURE_2} onclick={menu::open(link, FIGURE_2.into(), true)}>{ "Reset" }</button>
                        </header>
                        <Editor script={experiment.script.clone()} opening={self.openings} faulty_line={experiment.faulty_line()} reveal={self.reveal} handler_line={self.handler_line}
                            title={experiment.suggestion().map(|suggestion| suggestion.title)} is_unsaved={self.drafts.borrow().is_unsaved(&experiment.script)}
                            {on_edit} {bring_back} />
                    </section>
                    <section class="findings" aria-label="Result">
                        if self.shows_link || context.props().is_sharing {
                            { self.link_box(link) }
                        }
                        { result::view(experiment, link) }
                    </section>
                    if self.shows_guide {
                        { guide::view(link.callback(|_| Message::Guide(false))) }
                    }
                </div>
            </main>
        }
    }
}

/// Listens for Escape wherever the focus is, except in the editor, which it only lets Tab leave.
fn watch_escape(link: html::Scope<ChangePage>) -> Listener {
    listen("keydown", move |event| {
        let is_escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape");
        let is_in = |selector| browser::closest(&event, selector).is_some();
        if is_escape && !event.default_prevented() && !is_in("textarea") {
            link.send_message(Message::Escape { is_in_guide: is_in(".guide") });
        }
    })
}

impl ChangePage {
    /// Opens what an address names, without starting a search.
    fn new(fragment: &str, drafts: SharedDrafts) -> Self {
        let experiment = Experiment::open(fragment, &drafts.borrow());
        Self {
            fragment: experiment.fragment().into(),
            handler_line: experiment.handler_line(fragment),
            experiment,
            drafts,
            replaced: None,
            deleted: None,
            worker: None,
            searches: 0,
            typing_pause: None,
            is_menu_open: false,
            shows_guide: false,
            shows_link: false,
            copied: None,
            openings: 0,
            reveal: None,
            next_focus: Some(HEADLINE),
            sent: Vec::new(),
            escape_listener: None,
        }
    }

    /// Returns the script in the editor, if it is one of the visitor's.
    fn own_script(&self) -> Option<Rc<str>> {
        self.drafts.borrow().all().into_iter().find(|script| *script == self.experiment.script)
    }

    fn edit(&mut self, script: &str, context: &Context<Self>) {
        self.experiment.edit(script);
        self.replaced = None;
        let link = context.link().clone();
        self.typing_pause =
            Some(Timeout::new(TYPING_PAUSE_MS, move || link.send_message(Message::Search)));
    }

    /// Starts or ends the worker and the timer, as the phase requires.
    fn follow_phase(&mut self, context: &Context<Self>) {
        self.typing_pause.take_if(|_| self.experiment.phase != Phase::Typing);
        if !self.experiment.is_searching() {
            self.worker = None;
        } else if self.worker.is_none() {
            self.searches += 1;
            let (link, search) = (context.link().clone(), self.searches);
            let receive = move |json| link.send_message(Message::FromWorker { search, json });
            let script = &self.experiment.script;
            self.worker = GLUE
                .with(|glue| Worker::start_with_glue(Some(glue), "searchChange", script, receive));
            if self.worker.is_none() {
                self.experiment.receive(None);
            }
        }
    }

    fn write_address(&mut self, context: &Context<Self>) {
        let fragment: Rc<str> = self.experiment.fragment().into();
        if fragment != self.fragment {
            self.fragment = fragment.clone();
            self.sent.push(fragment.clone());
            context.props().send.emit(ToolRequest::Change(fragment));
        }
    }

    fn link(&self) -> String {
        crate::root::link_to(&Experiment::of(&self.experiment.script, true).fragment())
    }

    fn link_box(&self, link: &html::Scope<Self>) -> Html {
        let status = match self.copied {
            _ if self.experiment.is_oversized() => "This script is too long for a link.",
            Some(true) => "Copied. Whoever opens it predicts first, and then sees the same result.",
            Some(false) => "The browser refused to copy it. Select the link, and copy it yourself.",
            None => "Whoever opens it predicts first, and then sees the same result.",
        };
        html! {
            <div class="change-link">
                <input readonly=true aria-label="Link to this change" value={self.link()} />
                <button class="button go" onclick={link.callback(|_| Message::Copy)}>{ "Copy" }</button>
                <button class="button" onclick={link.callback(|_| Message::CloseLink)}>{ "Close" }</button>
                <p role="status">{ status }</p>
            </div>
        }
    }
}
