//! The About panel: what Raftbank is, and its credits.

use crate::ui::model::command::Command;
use yew::prelude::*;

pub fn panel(send: &Callback<Command>) -> Html {
    super::help::head("About", "A bank on a blockchain, replicated by Raft.", send)
}
