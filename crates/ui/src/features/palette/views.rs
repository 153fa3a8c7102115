//! Lists the palette's entries that open a part of the page, with the words that lead to each.

use super::tools::TOOLS;
use super::view_model::entry;
use super::{Entry, Group};
use crate::features::settings::section::Section;
use crate::model::command::{Command, CompareCommand, Download};
use crate::model::selection::Panel;
use crate::model::workspace::{Query, Tab, WorkspaceCommand};
use crate::platform::address::Display;
use crate::widgets::Icon;

/// Each panel with its name, its description and its keywords.
#[rustfmt::skip]
const PANELS: [(Panel, &str, &str, &str); 13] = [
    (Panel::Settings, "Settings", "servers, delay, difficulty", "this run options preferences configure latency lag add more number of nodes size mining nonce proof of work"),
    (Panel::Banks, "Your banks", "open, rename, download or delete one", "restore previous old saved recover list"),
    (Panel::Rules, "Rules", "switch one off and see what breaks", "pre-vote prevote check-quorum checkquorum extensions"),
    (Panel::Network, Section::FAULTS.name, "load, random faults, message loss", "settings network chaos duplication packet channel"),
    (Panel::Members, Section::CLIENTS.name, "how many, and what they begin with", "settings add more number of accounts opening"),
    (Panel::Timing, Section::TIMEOUTS.name, "heartbeat, hash rate, block size", "settings mining timers election"),
    (Panel::Glossary, "Glossary", "our words and the Raft paper’s", "terms help"),
    (Panel::Share, "Share", "a link, a file, a picture", "export save embed screenshot url"),
    (Panel::Help, "Help", "what the symbols mean", "legend how tamper"),
    (Panel::Help, "Drag servers apart", "how to make any partition", "move split mouse touch"),
    (Panel::Keys, "Keyboard shortcuts", "every key", "keys hotkeys help"),
    (Panel::Menu, "Theme", "light or dark, in the menu", "mode night colours colors"),
    (Panel::About, "About", "credits, version, licence", "raftbank license authors source original paper"),
];

pub(crate) fn entries() -> Vec<Entry> {
    let mut all = Vec::new();
    let mut show = |name: &str, about: &str, also, command| {
        all.push(Entry { also, ..entry(Group::Show, Icon::Show, name, about, command) });
    };
    for (tab, label, _, about) in Tab::ENTRIES {
        let also = match tab {
            Tab::Logs => "ledger",
            Tab::Chain => "blockchain nonce parent",
            _ => "",
        };
        show(label, about, also, Command::Workspace(WorkspaceCommand::Open(tab)));
    }
    for (panel, name, about, also) in PANELS {
        show(name, about, also, Command::Show(Some(panel)));
    }
    let diagram = Command::Download(Download::Diagram);
    let projector = Command::Display(Display::Lecture);
    show("Workspace", "every log and message", "", Command::ShowWorkspace(true));
    show("Channel log", "every message", "network", Command::SearchEvents(Query::channel()));
    show("Change Raft", "edit a rule of Figure 2", "script exam what if", Command::Change(None));
    for tool in TOOLS {
        show(tool.name, tool.about, tool.keywords, tool.command);
    }
    show("Save the space-time diagram", "as it is now", "svg download picture", diagram);
    let also = "bitcoin nakamoto longest chain double spend confirmations reorganization";
    show("Compare", "Raft beside Bitcoin’s rule", also, Command::Compare(CompareCommand::Open));
    let also = "bitcoin 51% double spend";
    show("The race", "an attacker against the longest chain", also, Command::Race(None));
    show("Presentation mode", "larger text", "fullscreen projector", projector);
    all
}
