//! `window.raftbank`: the scripting API, for teachers' own pages and for tests.
//!
//! | function | effect |
//! |---|---|
//! | `state()` | returns the state as a plain object |
//! | `act(action)` | applies an action, given as scenario text or JSON |
//! | `run(ms)` | advances virtual time, and resolves when it is done |
//! | `seek(ms)` | shows a past moment |
//! | `export()`, `load(run)` | exports or loads a run |
//! | `banks()`, `openBank(id)` | lists the user's banks, or opens one |
//! | `why(question)` | explains the current state |
//! | `panic(why)` | panics, to test the page's panic handling |
//!
//! A missing or wrong argument changes nothing. `load` and `openBank` then reject, and the others
//! throw, with a sentence that says what to pass. `panic` needs no argument. Every call wakes a
//! bank that has stopped its clock because nothing was happening.

use crate::model::actor::Actor;
use crate::model::api_state::state;
use crate::model::command::BankId;
use crate::platform::browser;
use crate::runtime::driver::{Driver, Runtime};
use js_sys::{Object, Reflect};
use raftbank_bank::base::{Span, Time};
use raftbank_scenario::parse_action;
use raftbank_sim::sim::{Action, Simulation};
use raftbank_text::sentence;
use raftbank_why::{self as why, Question};
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::future_to_promise;

const NAME: &str = "raftbank";

/// The longest virtual time that a script may name.
const MS_MAX: f64 = 1e12;

type Function = fn(&Runtime, &JsValue) -> Result<JsValue, JsValue>;

const FUNCTIONS: [(&str, Function); 10] = [
    ("state", |runtime, _| runtime.state()),
    ("act", Runtime::act),
    ("run", Runtime::run_ms),
    ("seek", Runtime::seek_ms),
    ("export", |runtime, _| runtime.export()),
    ("load", Runtime::load),
    ("banks", Runtime::banks),
    ("openBank", Runtime::open_bank_by_id),
    ("why", Runtime::why),
    ("panic", Runtime::panic),
];

/// An argument that is missing, or of the wrong type.
#[derive(Clone, Copy, Debug, thiserror::Error)]
enum ArgumentError {
    #[error("pass an action as text, such as 'crash S1', or as a plain object")]
    Action,
    #[error("pass a number of milliseconds of virtual time, from 0 to {}", MS_MAX as u64)]
    Milliseconds,
    #[error("pass a run, as export() returns it, or its JSON text")]
    Run,
    #[error("pass the id of a bank, as banks() lists it")]
    BankId,
    #[error("pass a question as text, such as 'no leader'")]
    Question,
}

impl From<ArgumentError> for JsValue {
    fn from(cause: ArgumentError) -> Self {
        error(&cause.to_string())
    }
}

/// A guard that removes `window.raftbank` when it is dropped.
pub(crate) struct Exposed;

impl Drop for Exposed {
    fn drop(&mut self) {
        let _ = Reflect::delete_property(&browser::window(), &NAME.into());
    }
}

pub(crate) fn expose(runtime: &Runtime) -> Exposed {
    let object = Object::new();
    for (name, call) in FUNCTIONS {
        let handle = runtime.clone();
        let function = move |argument: JsValue| {
            handle.with(|driver| driver.controller.wake());
            call(&handle, &argument)
        };
        // JavaScript owns the function, because a script may keep it after the page is unmounted.
        let function = Closure::<dyn Fn(JsValue) -> Result<JsValue, JsValue>>::new(function);
        let _ = Reflect::set(&object, &name.into(), &function.into_js_value());
    }
    let _ = Reflect::set(&browser::window(), &NAME.into(), &object);
    Exposed
}

fn stopped() -> JsValue {
    error("the engine has stopped on a bug")
}

fn error(message: &str) -> JsValue {
    js_sys::Error::new(&sentence(message)).into()
}

fn to_js(value: &impl Serialize) -> Result<JsValue, JsValue> {
    value.serialize(&Serializer::json_compatible()).map_err(|cause| error(&cause.to_string()))
}

/// Converts a non-negative number of milliseconds to virtual microseconds.
fn microseconds(ms: &JsValue) -> Result<u64, ArgumentError> {
    let ms = ms.as_f64().filter(|ms| (0.0..=MS_MAX).contains(ms));
    Ok((ms.ok_or(ArgumentError::Milliseconds)? * 1000.0) as u64)
}

/// Returns an object as JSON. Returns `None` for any other value, and for an object that JSON cannot
/// hold, such as one with a cycle.
fn json_of(value: &JsValue) -> Option<String> {
    if !value.is_object() {
        return None;
    }
    // Despite its type, the result can be `undefined`.
    JsValue::from(js_sys::JSON::stringify(value).ok()?).as_string()
}

impl Runtime {
    fn state(&self) -> Result<JsValue, JsValue> {
        let state = self.with(|driver| state(driver.controller.branches(), driver.says_saved()));
        to_js(&state.ok_or_else(stopped)?)
    }

    fn act(&self, action: &JsValue) -> Result<JsValue, JsValue> {
        let action: Action = match action.as_string() {
            Some(text) => parse_action(&text).map_err(|cause| error(&cause.to_string()))?,
            None => {
                let text = json_of(action).ok_or(ArgumentError::Action)?;
                serde_json::from_str(&text)
                    .map_err(|cause| error(&format!("this object is not an action: {cause}")))?
            }
        };
        let acted = self.with(|driver| {
            let acted = driver.controller.try_act(action, Actor::Api);
            driver.redraw();
            acted
        });
        acted.ok_or_else(stopped)?.map_err(|cause| error(&cause.to_string()))?;
        Ok(JsValue::UNDEFINED)
    }

    fn run_ms(&self, ms: &JsValue) -> Result<JsValue, JsValue> {
        let (runtime, span) = (self.clone(), Span::us(microseconds(ms)?));
        let done = async move {
            runtime.run_for(span).await;
            runtime.state()
        };
        Ok(future_to_promise(done).into())
    }

    fn seek_ms(&self, ms: &JsValue) -> Result<JsValue, JsValue> {
        let (runtime, time) = (self.clone(), Time(microseconds(ms)?));
        let done = async move {
            runtime.seek_to(time).await;
            runtime.state()
        };
        Ok(future_to_promise(done).into())
    }

    fn export(&self) -> Result<JsValue, JsValue> {
        let text = self.with(|driver| driver.controller.tip().to_run().to_json());
        js_sys::JSON::parse(&text.ok_or_else(stopped)?)
    }

    fn banks(&self, _: &JsValue) -> Result<JsValue, JsValue> {
        let runtime = self.clone();
        let listed =
            async move { to_js(&runtime.list_banks().await.ok_or_else(stopped)?.to_json()) };
        Ok(future_to_promise(listed).into())
    }

    fn open_bank_by_id(&self, id: &JsValue) -> Result<JsValue, JsValue> {
        let (runtime, id) = (self.clone(), id.as_string());
        let opened = async move {
            let id = BankId(id.ok_or(ArgumentError::BankId)?);
            runtime.open_bank(id).await.map_err(|cause| error(&cause.to_string()))?;
            runtime.state()
        };
        Ok(future_to_promise(opened).into())
    }

    fn why(&self, question: &JsValue) -> Result<JsValue, JsValue> {
        let text = question.as_string().ok_or(ArgumentError::Question)?;
        let question: Question = text.parse().map_err(|cause: String| error(&cause))?;
        let ask = |simulation: &Simulation| {
            why::answer(simulation.world(), simulation.trace(), &question)
        };
        let answer = self.with(|driver| ask(driver.controller.simulation())).ok_or_else(stopped)?;
        to_js(&answer)
    }

    /// Panics as a bug would, so that panic handling can be tested.
    fn panic(&self, why: &JsValue) -> Result<JsValue, JsValue> {
        let why = why.as_string().unwrap_or_default();
        let panics = |_: &mut Driver| -> Result<JsValue, JsValue> { panic!("{why}") };
        self.with(panics).ok_or_else(stopped)?
    }

    fn load(&self, run: &JsValue) -> Result<JsValue, JsValue> {
        let (runtime, json) = (self.clone(), run.as_string().or_else(|| json_of(run)));
        let loaded = async move {
            let json = json.ok_or(ArgumentError::Run)?;
            runtime.load_run(&json).await.map_err(|cause| error(&cause.to_string()))?;
            Ok(JsValue::UNDEFINED)
        };
        Ok(future_to_promise(loaded).into())
    }
}
