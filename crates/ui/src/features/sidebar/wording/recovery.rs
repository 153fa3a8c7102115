//! The wordings of what servers recovered from their disks.

use super::{all_servers, names};
use crate::features::sidebar::recovery::{Recovery, Restart};
use crate::text::prose::{NBSP, block, count_in_words};
use raftbank_text::{list, plural};

pub fn of_server(restart: &Restart) -> Vec<String> {
    let Restart { server, snapshot, blocks: count, term, vote } = *restart;
    let mut parts = Vec::from_iter(snapshot.map(|_| "a snapshot".to_owned()));
    parts.extend((count > 0 || snapshot.is_none()).then(|| blocks(count as u64)));
    parts.push(format!("term{NBSP}{term}"));
    let log = list(&parts);
    parts.extend(vote.map(|vote| match vote == server {
        true => "its vote for itself".to_owned(),
        false => format!("its vote for {vote}"),
    }));
    let all = list(&parts);
    wordings![
        "{server} restarted and recovered {all} from its disk.",
        "{server} recovered {all} from its disk.",
        "{server} recovered {all}.",
        "{server} recovered {log}.",
        "{server} recovered its state from its disk.",
    ]
}

pub fn of_bank(recovery: &Recovery) -> Vec<String> {
    let Recovery { started, refused, shortest, longest, .. } = recovery;
    let chain = match recovery.has_snapshot {
        true => format!("the chain up to {}", block(*longest)),
        false if shortest == longest => blocks(longest.0),
        false => format!("{shortest} to {longest}{NBSP}blocks"),
    };
    let (all, ended) = (all_servers(*started), ended(recovery));
    if !refused.is_empty() {
        let some = count_in_words(*started, "server");
        let refuse = plural(refused.len(), "refuses", "refuse");
        let but = format!("{} {refuse} to start", names(refused));
        let ended = ended.map_or(String::new(), |ended| format!(" {ended}"));
        return wordings![
            "{some} recovered {chain}, but {but}.{ended}",
            "Recovered {chain}, but {but}.{ended}",
            "Recovered {chain}, but {but}.",
            "The bank is back, but {but}.",
        ];
    }
    match ended {
        Some(ended) => wordings![
            "{all} restarted and recovered {chain}. {ended}",
            "{all} recovered {chain}. {ended}",
            "Recovered {chain}. {ended}",
            "The bank is back. {ended}",
            "{ended}",
        ],
        None => wordings![
            "{all} restarted and recovered {chain} from this browser’s storage.",
            "{all} recovered {chain} from this browser’s storage.",
            "{all} restarted and recovered {chain}.",
            "{all} recovered {chain}.",
            "Recovered {chain}.",
        ],
    }
}

fn ended(recovery: &Recovery) -> Option<&'static str> {
    Some(match (recovery.crashes_ended, recovery.partition_ended) {
        (0, false) => return None,
        (0, true) => "The partition has ended.",
        (1, false) => "The crash has ended.",
        (_, false) => "The crashes have ended.",
        (1, true) => "The crash and partition have ended.",
        (_, true) => "The crashes and partition have ended.",
    })
}

/// Writes `no blocks`, `1 block` or `7 blocks`.
fn blocks(count: u64) -> String {
    match count {
        0 => "no blocks".to_owned(),
        1 => format!("1{NBSP}block"),
        _ => format!("{count}{NBSP}blocks"),
    }
}
