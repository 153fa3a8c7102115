//! The root component of *Grade homework*. It shows the class, or the one student whose link is in
//! the address, and grades in time slices so that the page stays responsive.

mod files;
mod input;
mod memory;
mod questions;
mod sidebar;
mod table;

use super::{AlreadyAdded, Gradebook, Source};
use gloo_timers::callback::Timeout;
use input::Listeners;
use js_sys::{Date, Promise};
use raftbank_grade::{Entry, QuestionTally, Row, Table};
use raftbank_input::Fragment;
use raftbank_text::{list, plural};
use raftbank_ui::model::render_schedule::BLOCKING_MS;
use raftbank_ui::model::tool::ToolRequest;
use raftbank_ui::platform::address::{self, GRADE};
use raftbank_ui::platform::browser;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use yew::html::Scope;
use yew::prelude::*;

const ADD_FOLDER: &str =
    "If another student sent the same, add the folder or the ZIP file instead.";

/// The length of a slice of grading in a hidden tab, where the browser runs only one timer a second.
const HIDDEN_SLICE_MS: f64 = 500.0;
/// The number of the grader's steps between two looks at the clock.
const STEPS_AT_ONCE: u64 = 500;
/// The least time between two updates of the table during grading. Most classes are drawn only once.
const REDRAW_INTERVAL_MS: f64 = 1000.0;
/// An update goes through the whole class. So grading gets this many times as long before the next.
const GRADING_PER_UPDATE: f64 = 20.0;
/// The number of rows by which the table grows in one redraw, because a row takes a millisecond.
const ROWS_PER_REDRAW: usize = 40;
/// The number of rows that are drawn at first, and that *Show more* adds.
const ROWS_AT_ONCE: usize = 500;

#[wasm_bindgen]
extern "C" {
    /// Resolves to a lesson's text: see `www/js/lessons.js`.
    #[wasm_bindgen(js_name = raftbankLesson)]
    fn lesson_text(name: &str) -> Promise;
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub fragment: Rc<str>,
    pub send: Callback<ToolRequest>,
}

pub(crate) struct GradePage {
    class: Gradebook,
    /// The work in the address, which is shown instead of the class.
    student: Option<Gradebook>,
    results: Results,
    lessons: Lessons,
    /// The timer that starts the next slice of grading.
    next_slice: Option<Timeout>,
    notice: Option<String>,
    rows_shown: usize,
    /// The number of rows that the table has grown to so far.
    rows_drawn: usize,
    field: NodeRef,
    _listeners: Listeners,
}

/// The grades as they are drawn.
struct Results {
    rows: Vec<Row>,
    table: Table,
    remarks: Vec<String>,
    /// The class's answers, once all links are graded.
    questions: Vec<QuestionTally>,
    /// The number of links that are graded or unreadable, and of all links.
    done: usize,
    links: usize,
    /// The time at which these are to be replaced, if grading goes on.
    expires_at_ms: f64,
}

/// The state of the download of the lessons' texts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lessons {
    Idle,
    Fetching,
    Failed,
}

pub(crate) enum Message {
    Paste {
        text: String,
        html: String,
    },
    /// Adds what was typed into the field.
    Submit,
    Pick,
    PickFolder,
    Read(Vec<File>),
    Add(Vec<Source>),
    /// Adds the link in the address to the class.
    AddStudent,
    Remove(usize),
    Clear,
    Undo,
    Download,
    ShowMore,
    ShowProgress,
    Grade,
    /// The texts that the grader wanted, or `None` if the download failed.
    Fetched(Option<Vec<(&'static Entry, Option<String>)>>),
    Retry,
}

impl Results {
    fn of(Gradebook { class, .. }: &Gradebook) -> Self {
        let began_ms = Date::now();
        let (done, links) = class.progress();
        let rows = class.rows();
        let (table, remarks) = (raftbank_grade::overview(&rows), class.remarks());
        let questions = if done == links { class.questions() } else { Vec::new() };
        let interval_ms = REDRAW_INTERVAL_MS.max(GRADING_PER_UPDATE * (Date::now() - began_ms));
        Self { rows, table, remarks, questions, done, links, expires_at_ms: began_ms + interval_ms }
    }

    fn is_complete(&self) -> bool {
        self.done == self.links
    }
}

impl GradePage {
    fn shown(&mut self) -> &mut Gradebook {
        self.student.as_mut().unwrap_or(&mut self.class)
    }

    /// Changes the class's sources, and shows the class.
    fn edit(&mut self, link: &Scope<Self>, change: impl FnOnce(&mut Gradebook)) {
        self.notice = None;
        change(&mut self.class);
        if self.student.is_some() {
            // The page follows the address, and passes the new fragment back.
            let _ = browser::window().location().set_hash(GRADE);
        }
        self.start_grading(link);
    }

    fn add_files(&mut self, link: &Scope<Self>, sources: Vec<Source>) {
        let mut known = Vec::new();
        self.edit(link, |class| {
            for source in sources {
                let name = source.name.clone();
                if class.add_file(source) == Err(AlreadyAdded) {
                    known.push(name);
                }
            }
        });
        let is = plural(known.len(), "is", "are");
        self.notice = (!known.is_empty())
            .then(|| format!("{} {is} in the list already. {ADD_FOLDER}", list(known)));
    }

    fn start_grading(&mut self, link: &Scope<Self>) {
        self.results = Results::of(self.shown());
        self.rows_drawn = self.rows_drawn.min(self.results.rows.len());
        self.grow_table();
        self.schedule_slice(link);
    }

    fn schedule_slice(&mut self, link: &Scope<Self>) {
        self.schedule(link, Message::Grade);
    }

    fn schedule(&mut self, link: &Scope<Self>, message: Message) {
        let link = link.clone();
        self.next_slice = Some(Timeout::new(0, move || link.send_message(message)));
    }

    /// Grades for one time slice, and returns whether that has completed the results.
    fn grade(&mut self, link: &Scope<Self>) -> bool {
        let is_hidden = browser::window().document().is_some_and(|document| document.hidden());
        let end_ms = Date::now() + if is_hidden { HIDDEN_SLICE_MS } else { BLOCKING_MS };
        let class = &mut self.shown().class;
        let (is_finished, wanted) = loop {
            let is_finished = class.advance(STEPS_AT_ONCE);
            let wanted = class.wanted();
            if is_finished || !wanted.is_empty() || Date::now() >= end_ms {
                break (is_finished, wanted);
            }
        };

        // The texts are one download, so grading waits for it, and after a failure for *Try again*.
        let is_paused = is_finished || !wanted.is_empty();
        if !is_paused {
            let is_due = !is_hidden && Date::now() >= self.results.expires_at_ms;
            self.schedule(link, if is_due { Message::ShowProgress } else { Message::Grade });
        } else if !is_finished && self.lessons != Lessons::Fetching {
            self.lessons = Lessons::Fetching;
            link.send_future(async move { Message::Fetched(fetch(wanted).await) });
        }
        let has_completed = is_finished && !self.results.is_complete();
        if has_completed {
            self.results = Results::of(self.shown());
            self.rows_drawn = self.rows_drawn.max(ROWS_PER_REDRAW);
        }
        has_completed
    }

    /// Returns whether graded rows have yet to be drawn.
    fn is_table_behind(&self) -> bool {
        let Results { rows, done, .. } = &self.results;
        self.rows_drawn < self.rows_shown.min(rows.len()).min(*done)
    }

    /// Adds some rows to the table if it is behind.
    fn grow_table(&mut self) {
        if self.is_table_behind() {
            self.rows_drawn += ROWS_PER_REDRAW;
        }
    }

    fn supply(&mut self, texts: &[(&'static Entry, Option<String>)]) {
        let class = &mut self.shown().class;
        for (entry, text) in texts {
            class.supply(entry, text.as_deref().ok_or("this page does not have its text"));
        }
    }
}

impl Component for GradePage {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Self {
        let class = memory::take();
        let student = student(&context.props().fragment);
        let mut page = Self {
            results: Results::of(student.as_ref().unwrap_or(&class)),
            class,
            student,
            lessons: Lessons::Idle,
            next_slice: None,
            notice: None,
            rows_shown: ROWS_AT_ONCE,
            rows_drawn: 0,
            field: NodeRef::default(),
            _listeners: Listeners::new(context.link()),
        };
        page.grow_table();
        page.schedule_slice(context.link());
        page
    }

    fn changed(&mut self, context: &Context<Self>, before: &Props) -> bool {
        let has_moved = context.props().fragment != before.fragment;
        if has_moved {
            self.student = student(&context.props().fragment);
            self.start_grading(context.link());
        }
        has_moved
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        let link = context.link();
        match message {
            Message::Paste { text, html } => self.edit(link, |class| class.add_paste(&text, &html)),
            Message::Submit => {
                let text = input::take_text(&self.field);
                self.edit(link, |class| class.add_paste(&text, ""));
            }
            Message::Pick => {
                let read = link.callback(Message::Read);
                browser::pick_files(move |files| read.emit(files));
            }
            Message::PickFolder => {
                let read = link.callback(Message::Read);
                browser::pick_folder(move |files| read.emit(files));
            }
            Message::Read(files) => {
                link.send_future(async move { Message::Add(files::read_chosen(files).await) });
            }
            Message::Add(sources) => self.add_files(link, sources),
            Message::AddStudent => {
                let address = crate::root::link_to(&context.props().fragment);
                self.edit(link, |class| class.add_paste(&address, ""));
            }

            // The pressed button disappears, so the focus moves to what follows from it.
            Message::Remove(position) => {
                self.edit(link, |class| class.remove(position));
                browser::focus_without_scrolling(sidebar::HEADLINE);
            }
            Message::Clear => {
                self.edit(link, Gradebook::clear);
                browser::focus_without_scrolling(sidebar::HEADLINE);
            }
            Message::Undo => {
                self.edit(link, Gradebook::undo);
                browser::focus_without_scrolling(sidebar::HEADLINE);
            }
            Message::Download => {
                let has_failed = browser::download("grades.csv", &self.shown().csv()).is_err();
                self.notice = has_failed.then(|| "The browser refused the download.".to_owned());
            }
            Message::ShowMore => self.rows_shown += ROWS_AT_ONCE,

            // Drawing many rows takes most of a frame, so such a frame grades nothing.
            Message::ShowProgress => {
                self.results = Results::of(self.shown());
                self.schedule_slice(link);
            }
            Message::Grade if self.is_table_behind() => {
                self.grow_table();
                self.schedule_slice(link);
            }
            Message::Grade => return self.grade(link),
            Message::Fetched(Some(texts)) => {
                self.lessons = Lessons::Idle;
                self.supply(&texts);
                self.schedule_slice(link);
                return false;
            }
            Message::Fetched(None) => {
                self.lessons = Lessons::Failed;
                self.results = Results::of(self.shown());
            }
            Message::Retry => {
                self.lessons = Lessons::Idle;
                self.schedule_slice(link);
                browser::focus_without_scrolling(sidebar::HEADLINE);
            }
        }
        true
    }

    fn rendered(&mut self, context: &Context<Self>, _: bool) {
        if self.results.is_complete() && self.is_table_behind() {
            self.schedule_slice(context.link());
        }
        if self.student.is_none() {
            memory::hold(&self.class);
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        memory::put_aside(std::mem::take(&mut self.class));
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let link = context.link();
        let is_empty = self.student.is_none() && self.class.sources.is_empty();
        html! {
            <main class={classes!("app", "tool", "grade", is_empty.then_some("is-empty"))}>
                <div class="grade-parts">
                    { sidebar::view(self, context) }
                    <section class="grade-results" aria-label="Grades" tabindex="0">
                        if self.student.is_some() {
                            { for self.results.rows.iter().map(table::lessons) }
                        } else {
                            { input::field(&self.field, is_empty, link) }
                            { table::class(&self.results, self.rows_drawn, self.rows_shown, link) }
                            { questions::view(&self.results.questions) }
                        }
                    </section>
                </div>
            </main>
        }
    }
}

/// Returns the student's work that a fragment holds, if any.
fn student(fragment: &str) -> Option<Gradebook> {
    let has_work = Fragment::new(fragment).pairs().any(|pair| address::is_homework(pair.text));
    has_work.then(|| Gradebook::of_link(&crate::root::link_to(fragment)))
}

async fn fetch(wanted: Vec<&'static Entry>) -> Option<Vec<(&'static Entry, Option<String>)>> {
    let mut texts = Vec::new();
    for entry in wanted {
        texts.push((entry, JsFuture::from(lesson_text(entry.name)).await.ok()?.as_string()));
    }
    Some(texts)
}
