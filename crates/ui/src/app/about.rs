//! The About panel: what Raftbank is, and its credits.

use super::help::{external_link, frame};
use crate::model::command::Command;
use crate::model::further_reading;
use crate::model::selection::Panel;
use yew::prelude::*;

const PAPER: &str = "In Search of an Understandable Consensus Algorithm";

pub(crate) fn panel(send: &Callback<Command>) -> Html {
    let body = html! {
        <div class="about">
            <p>{ "Its servers, clients and network are simulated in this browser tab. The hashes and signatures are real; the money is not." }</p>
            <h2>{ "Credits" }</h2>
            <p>
                { "Raftbank began as a Python program by " }{ external_link("Zexi Huang", "https://github.com/zexihuang") }
                { " and " }{ external_link("Mert Kosan", "https://github.com/mertkosan") }{ "." }
            </p>
            <p>
                { "Raft is the algorithm of Diego Ongaro and John Ousterhout: " }
                <cite>{ external_link(PAPER, further_reading::PAPER) }</cite>{ "." }
            </p>
            <h2>{ "Version and licence" }</h2>
            <p>{ concat!("Version ", env!("CARGO_PKG_VERSION"), ", under the ", env!("CARGO_PKG_LICENSE"), " licence.") }</p>
            <p>{ "The " }{ external_link("licence notices", "licences.html") }{ " name the libraries that Raftbank contains." }</p>
        </div>
    };
    frame(Panel::About, "Raftbank is a bank on a blockchain, replicated by Raft.", body, send)
}
