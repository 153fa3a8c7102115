//! The page of the race. It owns the attack that is watched, and the worker that counts.

mod attack;
mod chart;
mod sidebar;

use super::RaceOptions;
use super::branches::Branches;
use super::count::{self, Counts};
use super::watch::Watch;
use crate::base::Time;
use crate::features::timeline::Speed;
use crate::model::command::Command;
use crate::platform::browser;
use crate::platform::worker::Worker;
use gloo_render::{AnimationFrame, request_animation_frame};
use raftbank_text::sentence;
use std::rc::Rc;
use yew::prelude::*;

/// The time between two redraws while the attack plays. With reduced motion, it is ten times that.
const REDRAW_MS: f64 = 100.0;

/// The cap on the real time that one frame counts for.
const FRAME_MS_MAX: f64 = 100.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The pairs of the address, which hold the options.
    pub fragment: Rc<str>,
    /// The top bar.
    pub top: Html,
    /// Content that replaces the sidebar's own, such as the menu on a phone.
    pub sidebar: Option<Html>,
    pub send: Callback<Command>,
}

#[derive(Clone)]
pub enum Message {
    Frame(f64),
    Play(bool),
    Seek(Time),
    Speed(Speed),
    AnotherAttack,
    Count,
    Cancel,
    /// A worker's report, or `None` if the worker could not run.
    Report(Option<String>),
    Explain,
}

pub struct RacePage {
    watch: Watch,
    speed: Speed,
    /// The requested frame, while the attack plays.
    frame: Option<AnimationFrame>,
    last_frame: Option<f64>,
    last_redraw: f64,
    counts: Counts,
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
            speed: Speed::Auto,
            frame: None,
            last_frame: None,
            last_redraw: 0.0,
            counts: Counts::default(),
            worker: None,
            explains: false,
            error,
        }
    }

    fn changed(&mut self, context: &Context<Self>, before: &Props) -> bool {
        if before.fragment != context.props().fragment {
            let (options, error) = options(context);
            if options.percent != self.watch.options.percent {
                (self.counts, self.worker) = (Counts::default(), None);
            }
            (self.watch, self.error) = (Watch::new(options, self.watch.seed), error);
            self.play(true, context);
        }
        true
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Frame(at) => return self.run_frame(at, context),
            Message::Play(true) if self.watch.has_ended() => {
                self.watch.seek(self.watch.start);
                self.play(true, context);
            }
            Message::Play(plays) => self.play(plays, context),
            Message::Seek(to) => {
                self.watch.seek(to);
                self.play(false, context);
            }
            Message::Speed(speed) => self.speed = speed,
            Message::AnotherAttack => {
                self.watch = Watch::new(self.watch.options, browser::random());
                self.play(true, context);
            }
            Message::Count => {
                let (request, report) = (
                    count::request(self.watch.options, browser::random()),
                    context.link().callback(Message::Report),
                );
                (self.counts, self.error) = (Counts::default(), None);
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
        let branches = Branches::of(&self.watch);
        html! {
            <main class="app race">
                { props.top.clone() }
                <div id="cluster" class="race-pane">
                    { attack::branches(&self.watch, &branches, tell) }
                    <chart::Chart options={self.watch.options} counts={self.counts.clone()} />
                </div>
                <aside class="sidebar" aria-label="Sidebar">
                    { props.sidebar.clone().unwrap_or_else(|| sidebar::view(self, &branches.headline, tell, &props.send)) }
                </aside>
                { attack::timeline(&self.watch, self.frame.is_some(), self.speed, tell) }
            </main>
        }
    }
}

impl RacePage {
    fn play(&mut self, plays: bool, context: &Context<Self>) {
        let link = context.link().clone();
        self.frame =
            plays.then(|| request_animation_frame(move |at| link.send_message(Message::Frame(at))));
        self.last_frame.take_if(|_| !plays);
    }

    /// Plays one frame, and returns whether a redraw is due.
    fn run_frame(&mut self, at: f64, context: &Context<Self>) -> bool {
        let passed = at - self.last_frame.replace(at).unwrap_or(at);
        self.watch.play(passed.clamp(0.0, FRAME_MS_MAX), self.speed);
        self.play(!self.watch.has_ended(), context);
        let interval = if browser::prefers_reduced_motion() { 10.0 * REDRAW_MS } else { REDRAW_MS };
        let is_due = self.watch.has_ended() || at - self.last_redraw >= interval;
        if is_due {
            self.last_redraw = at;
        }
        is_due
    }

    fn receive(&mut self, report: Option<&str>) {
        let is_valid = report.and_then(|report| self.counts.receive(report)).is_some();
        let (done, all) = self.counts.progress();
        self.worker.take_if(|_| !is_valid || done == all);
        if !is_valid {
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
