//! Finds two entries that have the same index and term, but different commands.
//!
//! The lab's logs hold only terms, so such a violation of Log Matching would be lost after reading.
//! It is kept as a [`Clash`] in the layout.

use super::notation::Terms;
use super::servers::Server;
use super::token::{self, Token};
use crate::layout::Clash;
use crate::parse_term;
use raftbank_raft::Position;
use raftbank_raft::base::{Index, ServerId};
use std::collections::BTreeMap;

/// Returns a command in the form in which it is compared, so that `x <- 3` equals `x=3`.
pub(super) fn normalize(tokens: &[Token]) -> String {
    let text = token::join(tokens).to_lowercase();
    let text = ["<-", "←", ":="].iter().fold(text, |text, arrow| text.replace(arrow, "="));
    text.replace(|letter: char| letter.is_whitespace() || "()[]\"“”".contains(letter), "")
}

/// Returns the first clash. A row of commands that does not fit its log is added to `unused`. A
/// log's commands come from such a row below it, or else from its entries.
pub(super) fn find_clash(
    terms: &Terms,
    servers: &[Server],
    unused: &mut Vec<String>,
) -> Option<Clash> {
    let mut seen = BTreeMap::new();
    let mut clash = None;
    let logs = terms.rows.iter().zip(&terms.commands).zip(servers);
    for (id, ((words, inline), server)) in ServerId::first(u8::MAX).zip(logs) {
        let listed = server.commands.as_ref().filter(|listed| listed.len() == words.len());
        if listed.is_none() && server.commands.is_some() {
            unused.push("a row of commands".to_owned());
        }
        let entries = (1..).zip(words).zip(listed.unwrap_or(inline));
        for ((index, word), command) in entries.filter(|(_, command)| !command.is_empty()) {
            let Ok(term) = parse_term(word) else { continue };
            let entry = Position { term, index: Index(index) };
            let (first, known) = *seen.entry(entry).or_insert((id, command));
            if known != command {
                clash.get_or_insert(Clash { servers: [first, id], entry });
            }
        }
    }
    clash
}
