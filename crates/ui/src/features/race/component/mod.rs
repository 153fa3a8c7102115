//! The page of *the race*, in which an attacker's secret branch competes with the public one to
//! spend money twice. It plays one attack, and has a Web Worker count how many of a thousand
//! succeed.

pub(crate) mod picture;
mod share;
mod sidebar;

use super::RaceOptions;
use super::branches::RaceView;
use super::count;
use super::watch::Watch;
use crate::features::compare::component::Pane;
use crate::features::compare::component::toolbar::{self, Tab};
use crate::model::command::Command;
use crate::platform::browser;
use crate::platform::worker::Worker;
use crate::widgets::press::press;
use gloo_render::{AnimationFrame, request_animation_frame};
use raftbank_nakamoto::Tally;
use raftbank_text::sentence;
use share::ShareRace;
use std::rc::Rc;
use yew::prelude::*;

/// The time between two redraws while the attack plays. With reduced motion, it is ten times that.
const REDRAW_MS: f64 = 100.0;

/// The cap on the real time that one frame counts for.
const FRAME_MS_MAX: f64 = 100.0;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The options from the page's URL, such as `race=30&confirmations=5`.
    pub fragment: Rc<str>,
    /// The width of the picture, in pixels.
    pub width: u32,
    /// The top bar.
    pub top: Html,
    /// Whether *Share* in the top bar is pressed.
    pub is_sharing: bool,
    /// Content that replaces the sidebar's own, such as the menu on a phone.
    pub sidebar: Option<Html>,
    pub send: Callback<Command>,
}

/// An input of the race's page: a frame, a press, or the worker's report.
#[derive(Clone)]
pub(crate) enum Message {
    /// An animation frame, with the browser's time in milliseconds.
    Frame(f64),
    Play(bool),
    AnotherAttack,
    /// Starts the worker that runs many attacks.
    Count,
    Cancel,
    /// A worker's report, or `None` if the worker could not run.
    Report(Option<String>),
    /// Shows or hides the answer to "Why?".
    Explain,
}

/// The race's page. It drives its attack with its own animation frames, and does not use the
/// simulated bank that the rest of the page shows.
pub(crate) struct RacePage {
    watch: Watch,
    /// The requested frame, while the attack plays.
    frame: Option<AnimationFrame>,
    last_frame: Option<f64>,
    last_redraw: f64,
    /// The attacks that the worker has run so far, and their successes.
    tally: Option<Tally>,
    worker: Option<Worker>,
    explains: bool,
    error: Option<String>,
}

impl Component for RacePage {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Self {
        let (options, error) = options(context);
        context.link().send_message(Message::Play(true));
        Self {
            watch: Watch::new(options, browser::random()),
            frame: None,
            last_frame: None,
            last_redraw: 0.0,
            tally: None,
            worker: None,
            explains: false,
            error,
        }
    }

    fn changed(&mut self, context: &Context<Self>, before: &Props) -> bool {
        if before.fragment != context.props().fragment {
            let (options, error) = options(context);
            self.tally = None;
            self.worker = None;
            self.watch = Watch::new(options, self.watch.seed);
            self.error = error;
            self.play(true, context);
        }
        true
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Frame(at) => return self.run_frame(at, context),
            Message::Play(plays) => self.play(plays, context),
            Message::AnotherAttack => {
                self.watch = Watch::new(self.watch.options, browser::random());
                self.play(true, context);
            }
            Message::Count => {
                let request = count::request(self.watch.options, browser::random());
                let report = context.link().callback(Message::Report);
                self.tally = None;
                self.error = None;
                self.worker =
                    Worker::start("countAttacks", &request, move |text| report.emit(text));
                if self.worker.is_none() {
                    self.receive(None);
                }
            }
            Message::Cancel => self.worker = None,
            Message::Report(report) => self.receive(report.as_deref()),
            Message::Explain => self.explains ^= true,
        }
        true
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let (props, tell) = (context.props(), &context.link().callback(|message| message));
        let race = RaceView::of(&self.watch, props.width.into());
        let plays = self.frame.is_some();
        let pause = html! {
            if !self.watch.has_ended() {
                <button type="button" class="why" onclick={press(tell, Message::Play(!plays))}>{ if plays { "Pause" } else { "Play" } }</button>
            }
        };
        html! {
            <main class="app race">
                { props.top.clone() }
                <Pane name="The race" send={&props.send}>
                    <div class="compare-bar">{ toolbar::tabs(Tab::Race, &props.send) }</div>
                    { picture::view(&race, pause, None) }
                    <>{ for self.tally.map(|tally| sidebar::result(tally, self.watch.options)) }</>
                </Pane>
                <aside class="sidebar" aria-label="Sidebar" data-mode="race">
                    if props.is_sharing {
                        <ShareRace options={self.watch.options} send={&props.send} />
                    } else {
                        { props.sidebar.clone().unwrap_or_else(|| sidebar::view(self, &race.headline, tell, &props.send)) }
                    }
                </aside>
            </main>
        }
    }
}

impl RacePage {
    fn play(&mut self, plays: bool, context: &Context<Self>) {
        let link = context.link().clone();
        self.frame =
            plays.then(|| request_animation_frame(move |at| link.send_message(Message::Frame(at))));
        if !plays {
            self.last_frame = None;
        }
    }

    /// Plays one frame, and returns whether a redraw is due.
    fn run_frame(&mut self, at: f64, context: &Context<Self>) -> bool {
        let passed = at - self.last_frame.replace(at).unwrap_or(at);
        self.watch.play(passed.clamp(0.0, FRAME_MS_MAX));
        self.play(!self.watch.has_ended(), context);
        let interval = if browser::prefers_reduced_motion() { 10.0 * REDRAW_MS } else { REDRAW_MS };
        let is_due = self.watch.has_ended() || at - self.last_redraw >= interval;
        if is_due {
            self.last_redraw = at;
        }
        is_due
    }

    /// Takes the worker's report, and drops the worker once it has finished or failed.
    fn receive(&mut self, report: Option<&str>) {
        self.tally = report.and_then(count::read_report);
        if self.tally.is_none_or(|tally| tally.trials() == count::TRIALS) {
            self.worker = None;
        }
        // A report that cannot be parsed gets the same message as a worker that did not start.
        if self.tally.is_none() {
            self.error = Some("The attacks could not be run: this browser did not start a worker. ‘raftbank race’ runs them in a terminal.".to_owned());
        }
    }
}

/// Returns the options of the address. If they are wrong, returns the defaults and the error.
fn options(context: &Context<RacePage>) -> (RaceOptions, Option<String>) {
    match RaceOptions::parse(&context.props().fragment) {
        Ok(options) => (options, None),
        Err(error) => {
            (RaceOptions::default(), Some(sentence(&format!("the link was ignored: {error}"))))
        }
    }
}
