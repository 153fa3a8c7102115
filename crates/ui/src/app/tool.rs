//! The page's side of the tools' module: loads it through `www/js/tools.js`, shows a waiting screen
//! meanwhile, and passes views and requests.
//!
//! Change Raft, the Log lab, the log viewer and *Grade homework* are a second WebAssembly module,
//! so that a first visit does not download them. That module has a root of its own, and exchanges
//! only JSON with the page (`model::tool`). It is fetched when a tool opens, and cached offline
//! from then on. If an update has removed it from the host, the service worker (`www/worker.js`)
//! leads to the new version, which also works for pages of earlier releases. The page keeps the top
//! bar and the address.

use crate::model::command::Command;
use crate::model::tool::{ToolRequest, ToolView};
use crate::platform::tools::{self, Module, POLL_INTERVAL_MS};
use crate::widgets::close_button;
use crate::widgets::press::press;
use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub view: ToolView,
    pub send: Callback<Command>,
}

pub(crate) struct ToolHost {
    state: State,
    /// The function that receives the tool's requests. JavaScript owns it, because the tool may
    /// still call it while it is being removed.
    listener: JsValue,
}

pub(crate) enum State {
    Fetching,
    /// `cargo xtask serve` is still building the module. The timer looks again.
    Building {
        _timer: Timeout,
    },
    Failed(String),
    Loaded(Module),
}

pub(crate) enum Message {
    Retry,
    Loaded(Result<Option<Module>, String>),
    Request(String),
}

async fn loaded() -> Message {
    Message::Loaded(tools::load().await)
}

impl ToolHost {
    fn module(&self) -> Option<&Module> {
        let State::Loaded(module) = &self.state else { return None };
        Some(module)
    }
}

impl Component for ToolHost {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Self {
        context.link().send_future(loaded());
        let link = context.link().clone();
        let listener = move |request| link.send_message(Message::Request(request));
        let listener = Closure::<dyn Fn(String)>::new(listener).into_js_value();
        Self { state: State::Fetching, listener }
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        self.state = match message {
            Message::Request(json) => {
                let request: ToolRequest =
                    serde_json::from_str(&json).expect("both modules are of one build");
                context.props().send.emit(request.into());
                return false;
            }
            Message::Retry => {
                context.link().send_future(loaded());
                State::Fetching
            }
            Message::Loaded(Ok(None)) => {
                let link = context.link().clone();
                let look_again = move || link.send_future(loaded());
                State::Building { _timer: Timeout::new(POLL_INTERVAL_MS, look_again) }
            }
            Message::Loaded(Ok(Some(module))) => State::Loaded(module),
            Message::Loaded(Err(reason)) => State::Failed(reason),
        };
        true
    }

    fn rendered(&mut self, context: &Context<Self>, _: bool) {
        if let Some(module) = self.module() {
            let view = serde_json::to_string(&context.props().view).expect("a view has no map");
            module.show(&view, &self.listener);
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if let Some(module) = self.module() {
            module.hide();
        }
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let Props { view, send } = context.props();
        let name = view.name();
        let (headline, details) = match &self.state {
            State::Loaded(_) => return Html::default(),
            State::Fetching => (format!("Loading the {name}…"), "It is a separate download."),
            State::Building { .. } => {
                (format!("The {name} is still being built."), "It opens here when it is ready.")
            }
            State::Failed(reason) => (format!("The {name} could not be loaded."), &**reason),
        };
        let has_failed = matches!(self.state, State::Failed(_));
        html! {
            <main class="app tool tool-wait">
                <aside class="sidebar" aria-label="Sidebar">
                    <p class="overline"><b>{ name }</b>{ close_button(press(send, ToolRequest::Close.into())) }</p>
                    <div role="status">
                        <h1 class="headline">{ headline }</h1>
                        <p>{ details }</p>
                    </div>
                    if has_failed {
                        <button class="button go" onclick={context.link().callback(|_| Message::Retry)}>{ "Try again" }</button>
                    }
                </aside>
            </main>
        }
    }
}
