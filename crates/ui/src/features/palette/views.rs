//! Lists the palette's entries that open a part of the page, with the words that lead to each.

use super::view_model::entry;
use super::{Entry, Group};
use crate::model::command::{Command, CompareCommand, Download};
use crate::model::queries::glossary;
use crate::model::selection::Panel;
use crate::model::workspace::{Query, Tab, WorkspaceCommand};
use crate::platform::address::Display;
use crate::widgets::Icon;

/// Each panel with its name, its description and its keywords.
#[rustfmt::skip]
const PANELS: [(Panel, &str, &str, &str); 13] = [
    (Panel::ThisRun, "Settings", "seed, load, rules", "this run options preferences configure random faults chaos"),
    (Panel::Banks, "Your banks", "open, rename, download or delete one", "restore previous old saved recover list"),
    (Panel::Rules, "Rules", "switch one off and see what breaks", "pre-vote prevote check-quorum checkquorum extensions"),
    (Panel::Network, "Network", "delay, loss and duplication", "settings latency lag packet channel"),
    (Panel::Members, "Servers and clients", "how many, and their opening balances", "settings add more number of nodes accounts size"),
    (Panel::Timing, "Mining and timers", "difficulty, timeouts, block size", "settings nonce hash rate proof of work heartbeat election"),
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
        let also = if tab == Tab::Chain { "blockchain nonce parent" } else { "" };
        show(label, about, also, Command::Dock(WorkspaceCommand::Open(tab)));
    }
    for (panel, name, about, also) in PANELS {
        show(name, about, also, Command::Show(Some(panel)));
    }
    let diagram = Command::Download(Download::Diagram);
    let projector = Command::Display(Display::Lecture);
    show("Workspace", "every log and message", "", Command::Work(true));
    show("Channel log", "every message", "network", Command::SearchLog(Query::channel()));
    show("Change Raft", "edit a rule of Figure 2", "script exam what if", Command::Change(None));
    show("Log lab", "exam questions on your own logs", glossary::LAB_KEYWORDS, Command::Lab(None));
    show("Save the space-time diagram", "as it is now", "svg download picture", diagram);
    let also = "paste foreign etcd 6.5840 debug";
    show("Log viewer", "check the logs of your own Raft", also, Command::OwnRaft);
    show(
        "Grade homework",
        "from links to a spreadsheet",
        "teacher class csv marks",
        Command::Grade,
    );
    let also = "bitcoin nakamoto longest chain double spend confirmations reorganization";
    show("Compare", "Raft beside Bitcoin’s rule", also, Command::Compare(CompareCommand::Open));
    let also = "bitcoin 51% double spend";
    show("The race", "an attacker against the longest chain", also, Command::Race(None));
    show("Presentation mode", "larger text", "fullscreen projector", projector);
    all
}
