//! Lists the palette's entries for controls elsewhere on the page: presets, tampering, playback,
//! clients and downloads.

use super::view_model::{act, entry};
use super::{Entry, Group};
use crate::features::settings::preset::{Preset, current_config};
use crate::features::timeline::SPEEDS;
use crate::model::command::{Command, Download};
use crate::model::standing::logs::Logs;
use crate::model::standing::main_chain::MainChain;
use crate::model::tamper::TamperCommand;
use crate::model::workspace::{Query, Tab, WorkspaceCommand};
use crate::widgets::Icon;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{ClientId, Index, ServerId};
use raftbank_sim::sim::{Action, World};
use std::cmp::Ordering;

/// Real time, and the speeds that are listed first, in virtual microseconds per real millisecond.
const REAL_TIME: u64 = 1_000;
const COMMON_SPEEDS: [u64; 4] = [20, 100, REAL_TIME, 10_000];

pub(crate) fn presets(world: &World) -> [Entry; 3] {
    let config = current_config(world);
    let original = (Preset::original(&config), "the original’s set-up setup preset");
    let raft =
        (Preset::other_raft(&config), "figure 2 plain extensions prevote checkquorum preset");
    [raft, original, (Preset::standard(&config), "setup preset")].map(|(preset, also)| Entry {
        also,
        ..entry(Group::Do, Icon::Restart, preset.name, &preset.summary, preset.command)
    })
}

/// Offers the newest block with a payment, on the server that has the main chain.
pub(crate) fn tamper(world: &World) -> Option<Entry> {
    let logs = Logs::of(world);
    let server = MainChain::of(&logs).server()?;
    let indexes = (server.base().0 + 1..=server.raft().last_index().0).rev();
    let mut blocks = indexes.filter_map(|index| server.block_at(Index(index)));
    let index = blocks.find(|block| !block.body().transactions.is_empty())?.height();
    let name = format!("Tamper with block {index}");
    let id = server.id();
    let about = format!("change an amount in {id}’s copy");
    let begin = TamperCommand::Begin(id, index);
    let entry = entry(Group::Do, Icon::Code, &name, &about, Command::Tamper(begin));
    Some(Entry { also: "edit forge hack cheat steal attack", ..entry })
}

/// Lists the speeds, Pause and Play. An entry's `also` holds further search keywords.
pub(crate) fn playback() -> Vec<Entry> {
    let control = |name: &str, about, also, command| Entry {
        also,
        ..entry(Group::Do, Icon::Hold, name, about, command)
    };
    let about = "follows what matters, skips the waiting";
    let mut all = vec![control("Auto speed", about, "automatic", Command::AutoSpeed(true))];
    // Only a few results are shown, so those that span the range come first.
    let mut speeds: Vec<_> = SPEEDS.iter().enumerate().collect();
    speeds.sort_by_key(|(_, (_, speed))| !COMMON_SPEEDS.contains(speed));
    all.extend(speeds.into_iter().map(|(index, (label, speed))| {
        let (about, also) = match speed.cmp(&REAL_TIME) {
            Ordering::Less => ("slow motion", "slower down"),
            Ordering::Equal => ("real time", "normal faster"),
            Ordering::Greater => ("fast forward", "faster up"),
        };
        control(&format!("Speed {label}"), about, also, Command::Speed(index))
    }));
    all.push(control("Pause", "time stands still", "freeze", Command::Play(false)));
    all.push(control("Play", "time runs", "resume continue", Command::Play(true)));
    all
}

pub(crate) fn of_client(client: ClientId) -> [Entry; 2] {
    let action = Action::Submit { client, operation: Operation::Balance, via: None };
    let check = act(Icon::Pay, &format!("Check {client}’s balance"), "asks the cluster", action);
    let (name, open) = (format!("{client}’s statement"), Command::ShowPaymentForm(Some(client)));
    let statement = entry(Group::Do, Icon::File, &name, "money in and out", open);
    [check, Entry { also: "account transactions", ..statement }]
}

/// Lists the downloads that belong to no single server.
pub(crate) fn downloads() -> [Entry; 3] {
    let about = "the Events view has the channel’s and each server’s";
    let open = Command::Workspace(WorkspaceCommand::Open(Tab::Events));
    [
        entry(Group::Show, Icon::Show, "Download logs", about, open),
        download("the channel’s log", "every message", "logs", Download::ChannelLog),
        download("the run", "a file that replays it", "", Download::Run),
    ]
}

/// Lists the entries for what a server has recorded: its saved state and its log.
pub(crate) fn records(server: ServerId) -> [Entry; 3] {
    let (state, log) = (format!("{server}’s saved state"), format!("{server}’s log"));
    let open = Command::SearchEvents(Query::server(server));
    [
        download(&state, "as JSON", "disk storage persistent", Download::Persisted(server)),
        Entry { also: "server", ..entry(Group::Show, Icon::Show, &log, "its events", open) },
        download(&log, "as text", "logs", Download::ServerLog(server)),
    ]
}

fn download(what: &str, about: &str, also: &'static str, file: Download) -> Entry {
    let name = format!("Download {what}");
    Entry { also, ..entry(Group::Show, Icon::File, &name, about, Command::Download(file)) }
}
