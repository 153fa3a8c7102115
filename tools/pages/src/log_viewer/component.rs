//! The log viewer's root component. Shows a start screen until files are open, then the cluster
//! diagram, the views, the timeline and the report in the sidebar.
//!
//! The log reader runs in a Web Worker. *Unread lines* are those that it did not recognize. The
//! user's *wording* is the words and patterns that teach it to parse them.

mod file;
mod log;
mod player;
mod sidebar;
mod start;
mod wording;

use super::LoadedLog;
use super::sidebar::Sidebar;
use file::{Initial, Input, Worker, WorkerMessage};
use gloo_timers::future::TimeoutFuture;
use log::Tab;
use player::Player;
use raftbank_log_worker::{Failure, Reply};
use raftbank_logs::Analysis;
use raftbank_ui::model::render_schedule::FRAME_MS;
use raftbank_ui::model::selection::Pane;
use raftbank_ui::model::tool::ToolRequest;
use raftbank_ui::platform::address::Display;
use raftbank_ui::platform::browser;
use raftbank_ui::platform::screen_size::ScreenSize;
use sidebar::Report;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

/// Number of lines searched before yielding to the browser.
const SEARCH_CHUNK_LINES: u32 = 50_000;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub send: Callback<ToolRequest>,
}

/// The log viewer page.
#[derive(Default)]
pub(crate) struct LogViewer {
    /// The open files and the user's patterns. The patterns survive closing, for the program's next
    /// log.
    input: Input,
    log: Option<LoadedLog>,
    /// Set instead of `log` if no line was parsed as an event.
    unread: Option<(Rc<Analysis>, Rc<Sidebar>)>,
    reading: Option<Reading>,
    notice: Option<String>,
    rejection: wording::Rejection,
    tab: Option<Tab>,
    pane: Pane,
    is_searching: bool,
    player: Player,
    snippet: Option<start::Snippet>,
    /// The line last scrolled into view, and the value of `key_lines_only` at the time.
    revealed: Option<(u32, bool)>,
    /// Created once, so that the sidebar's props stay equal and it is not re-rendered every frame.
    send: Callback<Message>,
}

/// A worker's analysis in progress.
struct Reading {
    input: Input,
    reason: Reason,
    /// Progress from 0 to 1. The worker reports none for a log that it reads quickly.
    done: Option<f64>,
    _worker: Worker,
}

/// The trigger for reading the files.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reason {
    Opened,
    /// The example is not kept, so that the browser does not ask before a reload drops it.
    Example,
    /// The viewer has started with files that are kept already.
    Restored,
    /// The user has changed a word or a pattern.
    Reworded,
}

pub(crate) enum Message {
    Initial(Initial),
    /// Opens the file picker, to add to the open files or to replace them.
    Pick {
        adds: bool,
    },
    Open(Vec<File>),
    OpenExample(Vec<File>),
    Add(Vec<File>),
    Reword(wording::Edit),
    Worker(WorkerMessage),
    /// Shows the result that the worker has delivered.
    Draw,
    Cancel,
    Close,
    Snippet(Option<start::Snippet>),
    Log(log::Change),
    Tab(Option<Tab>),
    Resized(Pane),
    Play(bool),
    /// An animation frame, with its timestamp.
    Frame(f64),
    /// Sets the playback speed, as an index into the timeline's speeds.
    Speed(usize),
    ContinueSearch,
}

impl LogViewer {
    /// Starts a worker to read the files. The current log stays open until it succeeds.
    fn read(&mut self, input: Input, reason: Reason) {
        self.player.pause();
        self.reading = None;
        self.notice = None;
        self.rejection = None;
        let send = self.send.clone();
        match Worker::start(&input, move |message| send.emit(Message::Worker(message))) {
            Ok(_worker) => self.reading = Some(Reading { input, reason, done: None, _worker }),
            Err(failure) => self.notice = Some(failure.to_string()),
        }
    }

    /// Shows the worker's result, and keeps the files for the next opening. After a failure, the log
    /// that was open stays open.
    fn finish(&mut self, result: Result<Box<Reply>, Failure>) {
        let Some(Reading { input, reason, .. }) = self.reading.take() else { return };
        let Reply { analysis, replay } = match result {
            Ok(reply) => *reply,
            Err(Failure::Pattern { pattern, reason: why }) if reason == Reason::Reworded => {
                return self.rejection = Some((pattern, why));
            }
            Err(failure) => return self.notice = Some(failure.to_string()),
        };
        let analysis = Rc::new(analysis);
        self.log = replay.and_then(|replay| LoadedLog::new(analysis.clone(), replay));
        self.unread = (self.log.is_none())
            .then(|| (analysis.clone(), Rc::new(Sidebar::without_run(&analysis))));
        if let Some(log) = &self.log {
            // On a phone an open view would cover the diagram.
            let initial = is_wide().then(|| Tab::initial(log));
            let has_more_unread = wording::has_unread_or_patterns(log.log(), &input.wording);
            let is_rewording = reason == Reason::Reworded && has_more_unread;
            self.tab = if is_rewording { Some(Tab::Unread) } else { initial };
            self.player.speed = log.speed();
        }
        self.input = input;
        self.revealed = None;
        if matches!(reason, Reason::Opened | Reason::Reworded) {
            self.input.keep();
        }
    }

    /// Searches the next chunk of lines, and schedules the rest for after the next render.
    fn continue_search(&mut self, link: &html::Scope<Self>) {
        let Some(log) = &mut self.log else { return self.is_searching = false };
        self.is_searching = !log.search.advance(&log.analysis.report.log, SEARCH_CHUNK_LINES);
        if self.is_searching {
            let link = link.clone();
            spawn_local(async move {
                TimeoutFuture::new(0).await;
                link.send_message(Message::ContinueSearch);
            });
        }
    }
}

impl Component for LogViewer {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Self {
        context.link().send_future(async { Message::Initial(file::initial().await) });
        Self { send: context.link().callback(|message| message), ..Self::default() }
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        let link = context.link();
        match message {
            // The user opened files before the kept ones had loaded.
            Message::Initial(_) if !self.input.files.is_empty() || self.reading.is_some() => {}
            Message::Initial(Initial::Nothing) => {}
            Message::Initial(Initial::Found(input)) => self.read(input, Reason::Restored),
            Message::Initial(Initial::Failed(why)) => self.notice = Some(why),
            Message::Pick { adds } => {
                let open = self.send.reform(if adds { Message::Add } else { Message::Open });
                browser::pick_files(move |files| open.emit(files));
            }
            Message::Open(files) => {
                self.read(Input { files, ..self.input.clone() }, Reason::Opened)
            }
            Message::OpenExample(files) => {
                self.read(Input { files, ..self.input.clone() }, Reason::Example)
            }
            Message::Add(files) => {
                let mut input = self.input.clone();
                input.add(files);
                self.read(input, Reason::Opened);
            }
            Message::Reword(edit) => {
                // Build on an earlier edit that the worker is still processing.
                let earlier =
                    self.reading.as_ref().filter(|reading| reading.reason == Reason::Reworded);
                let mut input = earlier.map_or(&self.input, |reading| &reading.input).clone();
                edit.apply(&mut input.wording);
                self.read(input, Reason::Reworded);
            }
            Message::Worker(WorkerMessage::Progress(done)) => {
                self.reading.iter_mut().for_each(|reading| reading.done = Some(done));
            }
            Message::Worker(WorkerMessage::Done(result)) => {
                self.finish(result);
                // Indexing a long log takes as long as drawing it, so each gets a frame of its own.
                link.send_future(async {
                    TimeoutFuture::new(FRAME_MS).await;
                    Message::Draw
                });
                return false;
            }
            Message::Draw => {}
            Message::Cancel => self.reading = None,
            Message::Close => {
                self.player.pause();
                self.log = None;
                self.unread = None;
                self.reading = None;
                self.notice = None;
                self.input.files.clear();
                self.input.keep();
            }
            Message::Tab(tab) => {
                self.tab = tab;
                self.revealed = None;
            }
            Message::Resized(pane) => self.pane = pane,
            Message::Snippet(snippet) => self.snippet = snippet,
            Message::Log(change) => {
                self.player.pause();
                if let Some(log) = &mut self.log {
                    change(log);
                }
                if !self.is_searching {
                    self.continue_search(link);
                }
            }
            Message::Play(true) => {
                self.log.iter_mut().for_each(LoadedLog::rewind_at_end);
                self.player.request_frame(link);
            }
            Message::Play(false) => self.player.pause(),
            Message::Frame(at) if self.player.is_playing() => {
                let passed = self.player.passed(at);
                if self.log.as_mut().is_some_and(|log| log.play(passed)) {
                    self.player.request_frame(link);
                } else {
                    self.player.pause();
                }
            }
            // The frame was requested before playback paused.
            Message::Frame(_) => {}
            Message::Speed(speed) => self.player.speed = speed,
            Message::ContinueSearch => self.continue_search(link),
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        // On a phone the keyboard would cover the page.
        if is_first && is_wide() {
            browser::focus("own-log");
        }

        // Scroll the text only when its current line changes, so that the user can scroll it
        // freely.
        let line = self.log.as_ref().filter(|log| !log.search.is_on());
        let line = line.map(|log| (log.current_line(), log.key_lines_only));
        if std::mem::replace(&mut self.revealed, line) != line {
            browser::scroll_into_view("own-line");
        }
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let link = context.link();
        let ondrop = link.batch_callback(|event: DragEvent| {
            event.prevent_default();
            event.stop_propagation();
            browser::files(event.data_transfer()?.files()).map(Message::Open)
        });
        let unread = |analysis: &Analysis| {
            let (log, reword) = (&analysis.report.log, link.callback(Message::Reword));
            wording::view(log, &self.input.wording, &self.rejection, &reword)
        };

        // The main area shows the open log, or the unread lines of a log without events, or else
        // the field for pasting one.
        let (main, sidebar) = match (&self.log, &self.unread) {
            (Some(log), _) => {
                let has_unread_or_patterns =
                    wording::has_unread_or_patterns(log.log(), &self.input.wording);
                let is_open = self.tab == Some(Tab::Unread);
                let unread = has_unread_or_patterns
                    .then(|| if is_open { unread(&log.analysis) } else { Html::default() });
                let main = html! {
                    <>
                        { log::cluster(log, self.pane, link) }
                        { log::views(log, self.tab, unread, link) }
                        { log::timeline(log, &self.player, self.tab == Some(Tab::SpaceTime), link) }
                    </>
                };
                (main, Some(&log.sidebar))
            }
            (_, Some((analysis, sidebar))) => {
                let main = html! {
                    <section id="cluster" class="unread" aria-label="Unread lines" tabindex="0"><h2>{ "Unread lines" }</h2>{ unread(analysis) }</section>
                };
                (main, Some(sidebar))
            }
            _ => (start::paste_area(link), None),
        };
        // Keep the sidebar visible during a quick re-read after a pattern changes.
        let is_slow =
            |reading: &&Reading| reading.reason != Reason::Reworded || reading.done.is_some();
        let report = sidebar.map(|_| "report");
        html! {
            <main class={classes!("app", "tool", "log-viewer", self.log.as_ref().map(|_| "with-log"))} {ondrop}>
                <aside class={classes!("sidebar", report)} aria-label="Sidebar" data-mode={report}>
                    if let Some(notice) = &self.notice {
                        <p class="notice" role="alert">{ notice }</p>
                    }
                    if let Some(reading) = self.reading.as_ref().filter(is_slow) {
                        { start::progress(reading, link) }
                    } else if let Some(sidebar) = sidebar {
                        <Report sidebar={sidebar.clone()} is_fetched={self.input.is_fetched()} send={&self.send} />
                    } else {
                        { start::welcome(self, context) }
                    }
                </aside>
                { main }
            </main>
        }
    }
}

fn is_wide() -> bool {
    browser::screen_size(Display::Page) == ScreenSize::Wide
}
