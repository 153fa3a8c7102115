//! The sentences about blocks, snapshots and disks.

use super::{FORGOTTEN, Speaker, Subject, Tense, Wording, needed, share};
use crate::decision::{Shortfall, Store};
use crate::delivery::Checked;
use crate::past::OwnEntry;
use crate::server::state::Outage;
use raftbank_bank::base::{Index, Rule, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_raft::Position;
use raftbank_text::{capitalize, count, list, plural};
use raftbank_view::Tally;

impl Speaker<'_> {
    pub(super) fn mined(&self, block: &Block) -> Wording {
        let (index, body) = (block.height(), block.body());
        let say = |contents: String, reason: &str| {
            Wording::new(format!("{} {contents}block {index}.", self.they("mine", "mined")), reason)
                .pointing(format!("block {index}"), Subject::Block(index, block.term()))
        };
        let payments = match &body.transactions[..] {
            _ if body.membership.is_some() => {
                let reason = "The block changes the list of members, which applies even before it is committed.";
                return say(String::new(), reason).in_paper("6");
            }
            [] => {
                let reason = "A new leader can commit older blocks only with one of its own term, so it \
                              adds an empty one.";
                return say(String::new(), reason).in_paper("8");
            }
            [only] => format!("{}’s payment", only.id.client),
            several => count(several.len(), "payment"),
        };
        say(
            format!("{payments} into "),
            &format!("It counts once {} hears that a majority has it.", self.server()),
        )
        .in_paper("5.3")
        .in_code("on_client_request")
    }

    pub(super) fn store(&self, store: &Store) -> Wording {
        let Store { leader, first, last, replaced } = *store;
        let (index, its) = (first.index, self.its());
        let blocks_up_to = |last: Index| match last {
            _ if last == index => format!("block {index}"),
            _ if last == index.next() => format!("blocks {index} and {last}"),
            _ => format!("blocks {index} to {last}"),
        };
        let (statement, reason, marked) = match replaced {
            Some(own) => {
                let overwrites = self.they("overwrite", "overwrote");
                let marked = own.last.map_or(format!("blocks from {index} on"), blocks_up_to);
                // Later blocks may be from other terms, so the one that is compared needs its index.
                let (compared, old) = if own.last == Some(index) {
                    ("block".to_owned(), "block")
                } else {
                    (format!("block {index}"), "blocks")
                };
                let terms = match own.first {
                    OwnEntry::Term(term) => format!(
                        "{} {compared} was from term {term}, and the leader’s is from term {}. ",
                        capitalize(its),
                        first.term
                    ),
                    _ => String::new(),
                };
                let reason = format!(
                    "{terms}Where logs differ, the leader’s wins. {} had not committed the old {old}.",
                    list(&self.decision.servers)
                );
                (format!("{overwrites} {its} {marked} with {leader}’s."), reason, marked)
            }
            None => {
                let check = match index.previous() {
                    _ if !self.is_on(Rule::AppendConsistency) => {
                        "But the rule that checks the block before is off, so anything fits"
                            .to_owned()
                    }
                    Some(previous) if previous > Index::ZERO => format!(
                        "{} block {previous} matched the leader’s, so the logs agree up to there",
                        capitalize(&self.their())
                    ),
                    _ => "This is the start of the log, so nothing can conflict".to_owned(),
                };
                let blocks = blocks_up_to(last.index);
                let accepts = self.they("accept", "accepted");
                let reason = format!(
                    "A follower takes what its leader sends, if it continues the log. {check}."
                );
                (format!("{accepts} {blocks} from {leader}."), reason, blocks)
            }
        };
        let pointed = if replaced.is_some() { first } else { last };
        Wording::new(statement, reason)
            .pointing(marked, Subject::Block(pointed.index, pointed.term))
            .in_paper("5.3")
            .in_code("on_append_entries")
    }

    pub(super) fn rejection(
        &self,
        leader: ServerId,
        term: Term,
        previous: Position,
        checked: &Checked,
    ) -> Wording {
        let statement = format!("{} {leader}’s message.", self.they("reject", "rejected"));
        let say = |reason: String| Wording::new(statement.clone(), reason).at_server(leader);
        let (index, is) = (previous.index, self.then("is", "was"));
        let wording = match checked {
            Checked::StaleTerm(own) => say(format!(
                "{leader} wrote as the leader of term {term}, but {} in term {own} already. The \
                 reply tells {leader} so.",
                self.they_are()
            ))
            .in_paper("5.1"),
            Checked::LogMismatch(own) => {
                let their = self.their();
                let found = match own {
                    OwnEntry::Term(own) => format!("{their} block {index} {is} from term {own}"),
                    OwnEntry::Missing | OwnEntry::Unknown => {
                        let lacks = self.then(self.number("lacks", "lack"), "lacked");
                        format!("{their} {} {lacks} that block", self.number("log", "logs"))
                    }
                };
                say(format!(
                    "The message builds on {leader}’s block {index}, from term {}, but {found}. The \
                     leader then goes back to where their logs agree.",
                    previous.term
                ))
                .pointing(format!("block {index}"), Subject::Copy(leader, index))
                .in_paper("5.3")
            }
            _ => say(self.unchecked(checked)).in_paper("5.3"),
        };
        wording.in_code("on_append_entries")
    }

    pub(super) fn invalid_block(&self, from: ServerId, index: Index, why: &str) -> Wording {
        let statement = format!("{} block {index} from {from}.", self.they("refuse", "refused"));
        let reason = format!("A server checks each block itself, and this one is invalid: {why}.");
        Wording::new(statement, reason).at_server(self.server())
    }

    pub(super) fn wait(&self, block: Position, shortfall: &Shortfall) -> Wording {
        let (id, Position { index, term }) = (self.server(), block);
        let cannot = match self.tense {
            Tense::Past => "could not",
            Tense::Present => "cannot",
            Tense::Future => "will not",
        };
        let say = |reason: String| {
            Wording::new(format!("{id} {cannot} commit block {index} yet."), reason)
                .pointing(format!("block {index}"), Subject::Block(index, term))
        };
        let wording = match shortfall {
            Shortfall::Copies(copies) => say(format!(
                "It {} of copies only on {}: {} voters. A commit takes {}.",
                self.then("knows", "knew"),
                list(&copies.counted),
                share(copies),
                needed(copies)
            ))
            .in_paper(if copies.shares().len() > 1 { "6" } else { "5.3" }),
            Shortfall::OldTerm(own) => say(format!(
                "A majority has it, but it is from term {term}, so a later leader could still \
                 overwrite it. It has to wait for a block of term {own}."
            ))
            .in_paper("5.4.2"),
            Shortfall::Signatures => {
                return say(
                    "To catch liars, this bank needs a majority to sign the same block. They \
                     have signed different ones."
                        .to_owned(),
                );
            }
        };
        wording.in_code("advance_commit_index")
    }

    pub(super) fn commit(&self, index: Index, basis: Option<&(Term, Tally)>) -> Wording {
        let id = self.server();
        let statement = format!("{} block {index}.", self.they("commit", "committed"));
        let wording = match basis {
            None => Wording::new(statement, FORGOTTEN).at_server(id),
            Some((term, copies)) => {
                let others = copies.others(id);
                let reason = match others.len() {
                    0 => "It has the block on disk, and is a majority by itself.".to_owned(),
                    number => format!(
                        "{} {} acknowledged a copy. {} makes {}, a majority. Only now may the \
                         block change the balances.",
                        list(&others),
                        plural(number, "has", "have"),
                        if copies.counted.contains(&id) { "With its own, that" } else { "That" },
                        share(copies)
                    ),
                };
                Wording::new(statement, reason)
                    .pointing(format!("block {index}"), Subject::Block(index, *term))
            }
        };
        wording.in_paper("5.3").in_code("advance_commit_index")
    }

    pub(super) fn own_snapshot(&self, index: Index) -> Wording {
        let statement = format!("{} a snapshot up to block {index}.", self.they("take", "took"));
        let reason = "Those blocks are committed, so the balances after them can replace them. That \
                      keeps the log short.";
        Wording::new(statement, reason)
            .pointing("snapshot", Subject::Disk(self.server()))
            .in_paper("7")
    }

    pub(super) fn leaders_snapshot(&self, from: ServerId, index: Index) -> Wording {
        let installs = self.they("install", "installed");
        let reason = format!(
            "{} lacked blocks that {from} no longer keeps. So {from} sent the balances after block {index} \
             instead.",
            capitalize(self.it())
        );
        Wording::new(format!("{installs} {from}’s snapshot."), reason)
            .pointing("snapshot", Subject::Disk(self.server()))
            .in_paper("7")
    }

    pub(super) fn recovery(&self, term: Term, last: Index) -> Wording {
        let (disk, follower) = (self.its_disk(), self.number("a follower", "followers"));
        let log = match last {
            Index::ZERO => self.number("an empty log", "empty logs").to_owned(),
            last => format!("the log up to block {last}"),
        };
        let reason = format!(
            "{} read term {term} and {log} from {disk}. A crash erases all that was only in \
             memory, even who leads.",
            capitalize(self.it())
        );
        Wording::new(format!("{} as {follower}.", self.they("restart", "restarted")), reason)
            .pointing("disk", Subject::Disk(self.server()))
            .in_paper("5.2")
            .in_code("on_restart")
    }

    pub(super) fn stop(&self, outage: &Outage) -> Wording {
        let (disk, is) = (self.its_disk(), self.number("is", "are"));
        let reason = match outage {
            Outage::DiskFull { .. } => {
                format!(
                    "{} {is} full. A server must not promise what it cannot save.",
                    capitalize(disk)
                )
            }
            Outage::Unreadable { .. } => {
                format!(
                    "{} on {disk} {is} damaged. A server must not go on with data that it cannot trust.",
                    self.number("A record", "Records")
                )
            }
            _ => "It was asked to shut down. Its log stays on its disk.".to_owned(),
        };
        Wording::new(format!("{}.", self.they("stop", "stopped")), reason)
            .pointing("disk", Subject::Disk(self.server()))
    }
}

/// Words a failed consistency check at an index, as the follower would.
pub(super) fn mismatch(own: OwnEntry, index: Index) -> String {
    match own {
        OwnEntry::Term(_) => format!("my block {index} differs"),
        OwnEntry::Missing | OwnEntry::Unknown => format!("I lack your block {index}"),
    }
}
