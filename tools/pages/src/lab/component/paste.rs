//! The Log lab's form for pasting logs as text. If the text can be interpreted in two ways (two
//! *readings*), it asks the student to choose one.

use super::{LabPage, Message};
use raftbank_lab::{Notation, ReadError, Reading};
use raftbank_text::{capitalize, sentence};
use raftbank_ui::widgets::press::value_of;
use yew::html::Scope;
use yew::prelude::*;

#[derive(Default)]
pub(crate) struct PasteForm {
    pub text: String,
    /// The readings that the student has chosen for this text.
    pub choices: Vec<Notation>,
    pub error: Option<ReadError>,
}

impl PasteForm {
    pub(crate) fn of(text: String) -> Self {
        Self { text, ..Self::default() }
    }

    pub(crate) fn view(&self, link: &Scope<LabPage>) -> Html {
        let oninput = link.callback(|event: InputEvent| Message::Pasting(Some(value_of(&event))));
        let choose = |reading: &Reading| {
            let notation = reading.notation;
            html! { <button class="button" onclick={link.callback(move |_| Message::SubmitPasted(Some(notation)))}>{ capitalize(&reading.description) }</button> }
        };
        html! {
            <div class="lab-paste">
                <label for="lab-paste">{ "One log on each line, as your exam prints it: terms, pairs such as 2.3, or a table." }</label>
                <textarea id="lab-paste" rows="7" spellcheck="false" placeholder={"S1: 1 1 2 3 (leader)\nS2: 1 1 2\nS3: 1 1"} value={self.text.clone()} {oninput} />
                if let Some(ReadError::Ambiguous(readings)) = &self.error {
                    <p role="alert"><b>{ "This can be read in two ways. Which one do you mean?" }</b></p>
                    <p id="lab-readings">{ for readings.iter().map(choose) }</p>
                } else {
                    if let Some(error) = &self.error {
                        <p class="lab-error" role="alert">{ sentence(&error.to_string()) }</p>
                    }
                    <p>
                        <button class="button go" onclick={link.callback(|_| Message::SubmitPasted(None))}>{ "Use these logs" }</button>
                        <button class="button bare" onclick={link.callback(|_| Message::Pasting(None))}>{ "Cancel" }</button>
                    </p>
                }
            </div>
        }
    }
}
