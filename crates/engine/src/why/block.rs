//! Answers questions about a block, and explains why an uncommitted block is not committed yet.
//!
//! Committed blocks are handled by [`committed`], absent ones by [`missing_block`].

use super::facts::BlockFact;
use super::leader::{self, hardly_leads, remedies};
use super::letter::{Fate, between};
use super::replication::missing;
use super::scene::{ExplainContext, is_quorum};
use super::words::{count, leader_of, took};
use super::{Answer, Claim, Reason, committed, fate};
use crate::base::{Index, Membership, Rule, ServerId, Set, Term};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::raft::Message;
use crate::server::{Fact, Packet, Server};
use crate::sim::World;
use crate::sim::view::is_superseded;
use crate::trace::EventKind;
use crate::view::Tally;

/// Explains the block at an index of a server's log, or its absence.
pub fn answer(scene: &ExplainContext<'_>, id: ServerId, height: Index) -> Answer {
    let Some(node) = scene.world.node(id) else {
        return Answer::nothing(format!("There is no server {id} in this cluster."));
    };
    let Some(server) = node.server() else {
        return while_down(scene, id, height).because(scene.halted(id));
    };
    if let Some(block) = server.block_at(height) {
        return about(scene, id, block);
    }
    if height < server.base() {
        return compacted(scene, id, height, server.base());
    }
    if let Some(mining) = server.mining().filter(|mining| mining.height() == height) {
        let claim = Claim::Mining { server: id, height: mining.height() };
        let headline = format!("Block {height} is not committed: {id} is still mining it.");
        return Answer::new(headline, claim).because([being_mined(scene, server)]);
    }
    fate::absent(scene, server, height)
}

/// Explains the block at an index on the disk of a server that is down.
fn while_down(scene: &ExplainContext<'_>, id: ServerId, height: Index) -> Answer {
    if let Some(block) = block_on_disk(scene, id, height) {
        return about(scene, id, &block);
    }
    if let Some(base) = scene.snapshot_on_disk(id).filter(|base| *base >= height) {
        return compacted(scene, id, height, base);
    }
    let is_unreadable = scene.stored(id, ServerKey::Block(height)).is_some();
    let headline = scene.state(BlockFact::NotOnDisk { server: id, height, is_unreadable }).text;
    let gone = fate::last_held(scene, id, height).map(|(_, block)| fate::gone(scene, id, block));
    Answer::nothing(headline).because(gone.map(|it| Reason::new(it.headline).because(it.reasons)))
}

/// Explains the block whose hash begins with this prefix.
pub fn answer_hash(scene: &ExplainContext<'_>, prefix: &str) -> Answer {
    let is_it = |block: &Block| block.hash().to_string().starts_with(prefix);
    let held = scene.up().find_map(|server| {
        let log = server.raft().log().iter().rev().map(|(_, block)| block);
        let block = log.chain(server.block_at(server.base())).find(|block| is_it(block))?;
        Some((server.id(), block.clone()))
    });
    if let Some((holder, block)) = held.or_else(|| blocks_at_rest(scene).find(|(_, it)| is_it(it)))
    {
        return about(scene, holder, &block);
    }
    let told = scene.back().find_map(|event| match &event.what {
        EventKind::Server(id, Fact::Appended(block) | Fact::Mined { block, .. })
            if is_it(block) =>
        {
            Some((*id, block.clone()))
        }
        _ => None,
    });
    match told {
        Some((holder, block))
            if scene.has_compacted(holder, block.height())
                && committed::is_committed(scene, &block) =>
        {
            about(scene, holder, &block)
        }
        Some((holder, block)) => fate::gone(scene, holder, &block),
        None => Answer::nothing(format!("No server has a block whose hash begins with {prefix}."))
            .lacking("Whether there was one", scene.trace),
    }
}

/// Returns the blocks on the disks of the servers that are down.
pub fn blocks_at_rest<'a>(
    scene: &ExplainContext<'a>,
) -> impl Iterator<Item = (ServerId, Block)> + use<'a> {
    let down = scene.world.nodes().filter(|(_, node)| node.server().is_none());
    down.flat_map(|(id, node)| {
        let texts = node.disk().image().iter();
        let blocks = texts.filter(|(key, _)| matches!(key.parse(), Ok(ServerKey::Block(_))));
        blocks.filter_map(move |(_, text)| Some((id, serde_json::from_str(text).ok()?)))
    })
}

fn block_on_disk(scene: &ExplainContext<'_>, id: ServerId, height: Index) -> Option<Block> {
    // With signatures on, the disk may hold an unfinished change, which recovery would complete.
    if scene.stored(id, ServerKey::Change).is_some()
        && let Ok(server) = scene.world.recover(id)
    {
        return server.block_at(height).cloned();
    }
    serde_json::from_str(scene.stored(id, ServerKey::Block(height))?).ok()
}

/// Explains a block that a server's snapshot has replaced.
fn compacted(scene: &ExplainContext<'_>, id: ServerId, height: Index, base: Index) -> Answer {
    let taken = scene.newest_fact(id, |fact| {
        matches!(fact, Fact::SnapshotTaken(_) | Fact::SnapshotInstalled { .. })
    });
    let headline = scene.state(BlockFact::Compacted { server: id, height, base }).text;
    let why = Reason::new("Only what is applied goes into a snapshot.");
    Answer::new(headline, Claim::Committed { height, hash: None })
        .because([why.at(taken.map(|event| event.id))])
}

/// Explains a block that a server has.
pub fn about(scene: &ExplainContext<'_>, holder: ServerId, block: &Block) -> Answer {
    if committed::is_committed(scene, block) {
        committed::answer(scene, holder, block)
    } else {
        not_committed(scene, holder, block)
    }
}

/// Explains a block that no server knows to be committed.
pub fn not_committed(scene: &ExplainContext<'_>, holder: ServerId, block: &Block) -> Answer {
    match scene.leader() {
        None => leaderless(scene, block),
        Some(leader) if leader.raft().term() < latest_block_term(scene, block) => {
            leader_replaced(scene, leader, block)
        }
        Some(leader) => match leader.block_at(block.height()) {
            Some(own) if own.hash() == block.hash() => in_leaders_log(scene, leader, block),
            other => conflicts(scene, leader, holder, block, other),
        },
    }
}

/// Returns the voters among `members` whose disks hold a block.
fn holders(scene: &ExplainContext<'_>, block: &Block) -> Set<ServerId> {
    let members = scene.members();
    let voters = members.all().filter(|id| members.is_voter(*id));
    voters.filter(|id| scene.on_disk(*id, block.height()) == Some(block.hash())).collect()
}

/// Lists the voters that hold a block: `S1 has it on disk, 1 of 3 voters, and 2 are needed.`
fn on_disks(scene: &ExplainContext<'_>, members: &Membership, block: &Block) -> String {
    let holders = Tally::of(members, |id| scene.on_disk(id, block.height()) == Some(block.hash()));
    scene.state(BlockFact::OnDisks { block, holders }).text
}

/// Returns `is not committed`, or a weaker phrase if the evidence does not prove that.
pub fn is_uncommitted(scene: &ExplainContext<'_>, block: &Block) -> String {
    let is_certain = committed::is_surely_uncommitted(scene, block);
    scene.state(BlockFact::Uncommitted { block, is_certain }).text
}

fn claim(block: &Block, have: Set<ServerId>) -> Claim {
    Claim::NotCommitted { height: block.height(), hash: block.hash(), have }
}

fn leaderless(scene: &ExplainContext<'_>, block: &Block) -> Answer {
    let (height, have) = (block.height(), holders(scene, block));
    let status = is_uncommitted(scene, block);
    let headline = format!("Block {height} {status}: only a leader commits, and there is none.");
    let members = scene.members();
    let (now, reasons) = leader::now(scene, &members);
    let holders = on_disks(scene, &members, block);
    Answer::new(headline, claim(block, have))
        .because([
            Reason::new(format!("There is no leader: {now}")).because(reasons),
            Reason::new(holders),
        ])
        .try_this(leader::answer(scene).remedies)
}

/// Returns the latest term of this block or of any block in the log of a server that is up.
fn latest_block_term(scene: &ExplainContext<'_>, block: &Block) -> Term {
    scene.up().map(|server| server.raft().last_term()).fold(block.term(), Term::max)
}

/// Explains a block when the only leader is stale: a later term has already produced a block.
fn leader_replaced(scene: &ExplainContext<'_>, former: &Server, block: &Block) -> Answer {
    let newest = scene.up().max_by_key(|server| server.raft().log().last()).unwrap_or(former);
    let members = newest.raft().membership();
    let holds = |id| scene.on_disk(id, block.height()) == Some(block.hash());
    let have = members.all().filter(|id| members.is_voter(*id) && holds(*id)).collect();
    let (height, status) = (block.height(), is_uncommitted(scene, block));
    let headline =
        format!("Block {height} {status}: only a current leader commits, and there is none.");
    let replaced = format!(
        "{} believes that it leads term {}, but a leader of term {} has made a block since.",
        former.id(),
        former.raft().term(),
        latest_block_term(scene, block),
    );
    Answer::new(headline, claim(block, have))
        .because([Reason::new(replaced), Reason::new(on_disks(scene, members, block))])
}

/// Explains a block that is in the leader's log but not committed yet.
fn in_leaders_log(scene: &ExplainContext<'_>, leader: &Server, block: &Block) -> Answer {
    let (height, id) = (block.height(), leader.id());
    let members = leader.raft().membership();
    let voters: Vec<ServerId> = members.all().filter(|voter| members.is_voter(*voter)).collect();
    let have = holders(scene, block);
    let mut lacking = Vec::new();
    let mut counted = Set::new();
    for voter in voters {
        match missing(scene, leader, voter, block) {
            Some(reason) => lacking.push(reason),
            None => _ = counted.insert(voter),
        }
    }
    let is_counted = is_quorum(members, &counted);
    let older = block.term() < leader.raft().term() && scene.is_on(Rule::CommitCurrentTerm);
    let status = is_uncommitted(scene, block);
    let headline = if older && (is_counted || is_quorum(members, &have)) {
        format!(
            "Block {height} {status}, though a majority has it: it is of term {}, and {id} \
             leads term {}. What is older is not committed by counting (§5.4.2).",
            block.term(),
            leader.raft().term(),
        )
    } else if !is_counted && is_quorum(members, &have) {
        format!("Block {height} {status} yet: a majority has it, but {id} does not know it yet.")
    } else if is_counted && block.term() == leader.raft().term() {
        format!(
            "Block {height} is about to be committed: it is of {id}'s own term, and a majority has it."
        )
    } else if is_counted {
        format!("Block {height} is about to be committed: a majority has it.")
    } else {
        format!("Block {height} {status}: {}", on_disks(scene, members, block))
    };
    let mut reasons: Vec<Reason> = hardly_leads(scene, leader).into_iter().collect();
    if !is_counted {
        let told = reasons.iter().flat_map(|reason| &reason.because).map(|it| it.text.clone());
        let told: Set<String> = told.collect();
        lacking.retain(|reason| !told.contains(&reason.text));
        reasons.extend(lacking);
    }
    if older {
        reasons.push(waits_for_own_term(scene, leader, block, is_counted));
    }
    let later = scene.latest_term();
    if later > leader.raft().term() {
        let text = format!(
            "{id} leads term {}, but others are in term {later}: their answers will depose it.",
            leader.raft().term()
        );
        reasons.push(Reason::new(text));
    }
    let answer = Answer::new(headline, claim(block, have)).because(reasons);
    if scene.view.can_commit(id) {
        return answer;
    }
    answer.try_this(remedies(scene, members, &Set::from([id])))
}

/// Explains that a block of an earlier term commits with the first block of the leader's term.
fn waits_for_own_term(
    scene: &ExplainContext<'_>,
    leader: &Server,
    block: &Block,
    is_counted: bool,
) -> Reason {
    let (id, term) = (leader.id(), leader.raft().term());
    let own = leader
        .raft()
        .log()
        .iter()
        .find(|(height, own)| *height > block.height() && own.term() == term);
    let also = if is_counted { "" } else { "Besides, it is of a former term. " };
    match own {
        Some((height, own)) => {
            let inner = in_leaders_log(scene, leader, own);
            let text =
                format!("{also}It is committed with block {height}, the first of term {term}.");
            Reason::new(text).because([Reason::new(inner.headline).because(inner.reasons)])
        }
        None if leader.mining().is_some() => {
            let text = format!(
                "{also}It is committed with the first block of term {term}, which {id} is mining."
            );
            Reason::new(text).because([being_mined(scene, leader)])
        }
        None => {
            let text = format!(
                "{also}It is committed with the first block of term {term}; {id} has nothing to \
                 put into one yet."
            );
            let rule = (!scene.is_on(Rule::OpeningBlock)).then(|| {
                Reason::new(
                    "The rule that a new leader opens its term with a block is switched off.",
                )
            });
            Reason::new(text).because(rule)
        }
    }
}

/// Describes the block that a server is mining and the time spent on it.
pub fn being_mined(scene: &ExplainContext<'_>, server: &Server) -> Reason {
    let Some(mining) = server.mining() else {
        return Reason::new(format!("{} is mining nothing.", server.id()));
    };
    let (id, height) = (server.id(), mining.height());
    let began = scene.newest_fact(
        id,
        |fact| matches!(fact, Fact::MiningBegan { height: it, .. } if *it == height),
    );
    let body = mining.candidate().body();
    let holds = match (body.transactions.len(), &body.membership) {
        (0, Some(members)) => format!("the members {members}"),
        (0, None) => format!("nothing: it opens term {}", server.raft().term()),
        (number, None) => count(number, "transfer"),
        (number, Some(members)) => {
            format!("{} and the members {members}", count(number, "transfer"))
        }
    };
    let tried = mining.attempts_by(scene.world.local_time(id));
    let bits = mining.candidate().header().difficulty;
    let expected = 1_u64 << bits.min(62);
    let since =
        began.map_or(String::new(), |event| format!(" for {}", took(scene.now().since(event.at))));
    Reason::new(format!(
        "{id} has been searching{since} for a nonce for block {height}, with {holds}: {tried} \
         tried, and one in {expected} fits."
    ))
    .at(began.map(|event| event.id))
}

/// Returns the verb for "… be dropped", for a block that the leader lacks.
///
/// It is `will` once another block is committed at that index. Until then it is `may`, because the
/// block's holder can still be elected and commit it (paper, figure 8).
pub fn will_or_may(world: &World, block: &Block) -> &'static str {
    if is_superseded(world, block) { "will" } else { "may" }
}

/// Explains a block where the leader's log has a different block, or none.
fn conflicts(
    scene: &ExplainContext<'_>,
    leader: &Server,
    holder: ServerId,
    block: &Block,
    other: Option<&Block>,
) -> Answer {
    let (height, id, term) = (block.height(), leader.id(), leader.raft().term());
    let have = holders(scene, block);
    let place = match other {
        Some(other) => format!("has another block {height}, of term {}", other.term()),
        None if height < leader.base() => {
            format!("has a snapshot of height {} in its place", leader.base())
        }
        None => format!("has a log that ends at height {}", leader.raft().last_index()),
    };
    let leader_is = leader_of(id, term);
    let (status, verb) = (is_uncommitted(scene, block), will_or_may(scene.world, block));
    if other.is_none() && height < leader.base() && !committed::is_surely_uncommitted(scene, block)
    {
        let headline = format!("Block {height} of {holder} {status}: {leader_is}, {place}.");
        let answer = Answer::new(headline, claim(block, have)).because(scene.apart(id, holder));
        return answer.lacking("Which block was committed there", scene.trace);
    }
    let headline = format!(
        "Block {height} of {holder} {status}, and {verb} be dropped: it is not in the log of \
         {leader_is}."
    );
    let holders = Reason::new(format!(
        "As for {holder}'s block, {}",
        on_disks(scene, leader.raft().membership(), block)
    ));
    let differs = Reason::new(format!("{id} {place}.")).because([holders]);
    let coming = scene.newest_letter(|passage| {
        between(passage, id, holder)
            && match &*passage.packet {
                Packet::Raft(Message::AppendEntries(append), _) => append.term == term,
                _ => false,
            }
    });
    let coming = coming.filter(|letter| !matches!(letter.fate, Fate::Arrived(_)));
    let coming =
        coming.and_then(|letter| scene.not_arrived(&letter, &format!("{id}'s append to {holder}")));
    let waits = if other.is_some() {
        format!("{holder} drops it when an append of {id} reaches it.")
    } else {
        format!("{holder} drops it when {id} has a block of its own there, and that reaches it.")
    };
    let waits = Reason::new(waits).because(scene.apart(id, holder)).because(coming);
    let answer = Answer::new(headline, claim(block, have))
        .because([differs])
        .because([waits])
        .because(super::vote::won(scene, id, term));
    if scene.apart(id, holder).is_none() {
        return answer;
    }
    answer.try_this(remedies(scene, leader.raft().membership(), &Set::from([holder])))
}
