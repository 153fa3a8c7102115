//! Answers questions about a block, and explains why an uncommitted block is not committed yet.
//!
//! Committed blocks are handled by [`committed`], absent ones by [`missing_block`].
//!
//! A block is an entry of Raft's log, and its *height* is its index. `context.leader()` is the
//! leader of the highest term among the servers that are up, so it may be stale.

use super::commit_prospect::is_within_reach;
use super::context::{ExplainContext, is_quorum};
use super::facts::BlockFact;
use super::leader::{self, lacks_quorum, remedies};
use super::replication::missing;
use super::words::{leader_of, took};
use super::{Answer, Claim, Reason, committed, extension, missing_block, signed_commit};
use raftbank_bank::base::{Index, Membership, Rule, ServerId, Set, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::Message;
use raftbank_sim::sim::World;
use raftbank_sim::sim::view::is_superseded;
use raftbank_sim::trace::EventKind;
use raftbank_text::count;
use raftbank_view::Tally;

/// Explains the block at an index of a server's log, or its absence.
pub(crate) fn answer(context: &ExplainContext<'_>, id: ServerId, height: Index) -> Answer {
    let Some(node) = context.world.node(id) else {
        return Answer::nothing(format!("There is no server {id} in this cluster."));
    };
    let Some(server) = node.server() else {
        return while_down(context, id, height).because(context.not_running(id));
    };
    if let Some(block) = server.block_at(height) {
        return about(context, id, block);
    }
    if height < server.base() {
        return compacted(context, id, height, server.base());
    }
    if let Some(mining) = server.mining().filter(|mining| mining.height() == height) {
        let claim = Claim::Mining { server: id, height: mining.height() };
        let headline = format!("Block {height} is not committed: {id} is still mining it.");
        return Answer::new(headline, claim).because([being_mined(context, server)]);
    }
    missing_block::absent(context, server, height)
}

/// Explains the block at an index on the disk of a server that is down.
fn while_down(context: &ExplainContext<'_>, id: ServerId, height: Index) -> Answer {
    if let Some(block) = block_on_disk(context, id, height) {
        return about(context, id, &block);
    }
    if let Some(base) = context.snapshot_on_disk(id).filter(|base| *base >= height) {
        return compacted(context, id, height, base);
    }
    let is_unreadable = context.stored(id, ServerKey::Block(height)).is_some();
    let headline =
        context.describe(BlockFact::NotOnDisk { server: id, height, is_unreadable }).text;
    let gone = missing_block::last_held(context, id, height)
        .map(|(_, block)| missing_block::gone(context, id, block));
    Answer::nothing(headline).because(gone.map(Answer::into_reason))
}

/// Explains the block whose hash begins with this prefix.
pub(crate) fn answer_hash(context: &ExplainContext<'_>, prefix: &str) -> Answer {
    let is_match = |block: &Block| block.hash().to_string().starts_with(prefix);

    // The block may still be in a log, or on the disk of a server that is down.
    let held = context.up().find_map(|server| {
        let log = server.raft().log().iter().rev().map(|(_, block)| block);
        let block = log.chain(server.block_at(server.base())).find(|block| is_match(block))?;
        Some((server.id(), block.clone()))
    });
    if let Some((holder, block)) =
        held.or_else(|| blocks_on_down_servers(context).find(|(_, block)| is_match(block)))
    {
        return about(context, holder, &block);
    }

    // Otherwise only the trace remembers it. It was either committed and compacted, or lost.
    let found = context.events_newest_first().find_map(|event| match &event.kind {
        EventKind::Server(id, Fact::Appended(block) | Fact::Mined { block, .. }) => {
            is_match(block).then(|| (*id, block.clone()))
        }
        _ => None,
    });
    match found {
        Some((holder, block))
            if context.has_compacted(holder, block.height())
                && committed::is_committed(context, &block) =>
        {
            about(context, holder, &block)
        }
        Some((holder, block)) => missing_block::gone(context, holder, &block),
        None => Answer::nothing(format!("No server has a block whose hash begins with {prefix}."))
            .note_missing("Any earlier record of it", context.trace),
    }
}

/// Returns the blocks on the disks of the servers that are down.
pub(crate) fn blocks_on_down_servers<'a>(
    context: &ExplainContext<'a>,
) -> impl Iterator<Item = (ServerId, Block)> + use<'a> {
    let down = context.world.nodes().filter(|(_, node)| node.server().is_none());
    down.flat_map(|(id, node)| {
        let texts = node.disk().image().iter();
        let blocks = texts.filter(|(key, _)| matches!(key.parse(), Ok(ServerKey::Block(_))));
        blocks.filter_map(move |(_, text)| Some((id, serde_json::from_str(text).ok()?)))
    })
}

fn block_on_disk(context: &ExplainContext<'_>, id: ServerId, height: Index) -> Option<Block> {
    // A server that signs its messages replaces the tail of its log atomically: it first stores the
    // new blocks under the key `change`. If it went down midway, the block keys are out of date, so
    // the block is read from the server that a restart would build.
    if context.stored(id, ServerKey::Change).is_some()
        && let Ok(server) = context.world.recover(id)
    {
        return server.block_at(height).cloned();
    }
    serde_json::from_str(context.stored(id, ServerKey::Block(height))?).ok()
}

/// Explains a block that a server's snapshot has replaced.
fn compacted(context: &ExplainContext<'_>, id: ServerId, height: Index, base: Index) -> Answer {
    let taken = context.newest_fact(id, |fact| {
        matches!(fact, Fact::SnapshotTaken(_) | Fact::SnapshotInstalled { .. })
    });
    let headline = context.describe(BlockFact::Compacted { server: id, height, base }).text;
    let why = Reason::new("A snapshot covers only blocks that were committed and applied.");
    Answer::new(headline, Claim::Committed { height, hash: None }).because([why.citing(taken)])
}

/// Explains a block that a server has.
pub(crate) fn about(context: &ExplainContext<'_>, holder: ServerId, block: &Block) -> Answer {
    if committed::is_committed(context, block) {
        committed::answer(context, holder, block)
    } else {
        not_committed(context, holder, block)
    }
}

/// Explains a block that no server knows to be committed.
pub(crate) fn not_committed(
    context: &ExplainContext<'_>,
    holder: ServerId,
    block: &Block,
) -> Answer {
    match context.leader() {
        None => leaderless(context, block),
        Some(leader) if leader.raft().term() < latest_block_term(context, block) => {
            leader_replaced(context, leader, block)
        }
        Some(leader) => match leader.block_at(block.height()) {
            Some(own) if own.hash() == block.hash() => in_leaders_log(context, leader, block),
            other => conflicts(context, leader, holder, block, other),
        },
    }
}

/// Returns the voters among `members` whose disks hold a block.
fn holders(context: &ExplainContext<'_>, members: &Membership, block: &Block) -> Set<ServerId> {
    Tally::of(members, |id| context.has_saved(id, block)).counted
}

/// Lists the voters that hold a block: `S1 has it on disk, 1 of 3 voters, and 2 are needed.`
fn on_disks(context: &ExplainContext<'_>, members: &Membership, block: &Block) -> String {
    let holders = Tally::of(members, |id| context.has_saved(id, block));
    context.describe(BlockFact::OnDisks { block, holders }).text
}

/// Returns the predicate of a sentence about the block: `is not committed`, or `is not known to be
/// committed` if the evidence does not prove more.
pub(crate) fn commit_status(context: &ExplainContext<'_>, block: &Block) -> String {
    let is_certain = committed::is_surely_uncommitted(context, block);
    context.describe(BlockFact::Uncommitted { block, is_certain }).text
}

fn claim(block: &Block, have: Set<ServerId>) -> Claim {
    Claim::NotCommitted { height: block.height(), hash: block.hash(), have }
}

/// Explains an uncommitted block while no server leads.
fn leaderless(context: &ExplainContext<'_>, block: &Block) -> Answer {
    let height = block.height();
    let have = holders(context, &context.members(), block);
    let status = commit_status(context, block);
    let headline = format!("Block {height} {status}: only a leader commits, and there is none.");
    let members = context.members();
    let (now, reasons) = leader::election_status(context);
    let holders = on_disks(context, &members, block);
    Answer::new(headline, claim(block, have))
        .because([
            Reason::new(format!("There is no leader: {now}")).because(reasons),
            Reason::new(holders),
        ])
        .with_remedies(leader::answer(context).remedies)
}

/// Returns the latest term of this block or of any block in the log of a server that is up.
fn latest_block_term(context: &ExplainContext<'_>, block: &Block) -> Term {
    context.up().map(|server| server.raft().last_term()).fold(block.term(), Term::max)
}

/// Explains a block when the only leader is stale: a later term has already produced a block.
fn leader_replaced(context: &ExplainContext<'_>, former: &Server, block: &Block) -> Answer {
    let newest = context.up().max_by_key(|server| server.raft().log().last()).unwrap_or(former);
    let members = newest.raft().membership();
    let have = holders(context, members, block);
    let height = block.height();
    let status = commit_status(context, block);
    let headline =
        format!("Block {height} {status}: only a current leader commits, and there is none.");
    let replaced = format!(
        "{} believes that it leads term {}, but a leader of term {} has mined a block since.",
        former.id(),
        former.raft().term(),
        latest_block_term(context, block),
    );
    Answer::new(headline, claim(block, have))
        .because([Reason::new(replaced), Reason::new(on_disks(context, members, block))])
}

/// Explains a block that is in the leader's log but not committed yet.
fn in_leaders_log(context: &ExplainContext<'_>, leader: &Server, block: &Block) -> Answer {
    let height = block.height();
    let id = leader.id();
    let term = leader.raft().term();
    let members = leader.raft().membership();
    let voters: Vec<ServerId> = members.all().filter(|voter| members.is_voter(*voter)).collect();
    // The cluster's membership is its leader's, so `context.members()` equals `members` here.
    let have = holders(context, &context.members(), block);
    // A block can be on more disks (`have`) than the leader has acknowledgements for (`counted`).
    let mut lacking = Vec::new();
    let mut counted = Set::new();
    for voter in voters {
        match missing(context, leader, voter, block) {
            Some(reason) => lacking.push(reason),
            None => _ = counted.insert(voter),
        }
    }

    // The headline tells apart a block of an earlier term, a majority that the leader does not know
    // of yet, missing signatures, a commit that is imminent, and too few copies.
    let is_counted = is_quorum(members, &counted);
    let is_of_earlier_term = block.term() < term && context.is_on(Rule::CommitCurrentTerm);
    let awaits_signatures = !is_of_earlier_term
        && signed_commit::awaits_signatures(context.world.config().rules, leader, height);
    let status = commit_status(context, block);
    let headline = if is_of_earlier_term && (is_counted || is_quorum(members, &have)) {
        format!(
            "Block {height} {status}, though a majority has it: it is from term {}, and {id} \
             leads term {term}. A leader never commits a block from an earlier term by counting \
             replicas (§5.4.2).",
            block.term(),
        )
    } else if !is_counted && is_quorum(members, &have) {
        format!("Block {height} {status} yet: a majority has it, but {id} does not know it yet.")
    } else if awaits_signatures {
        format!(
            "Block {height} {status} yet: a majority has acknowledged it, but {id} waits until a \
             majority has signed the same block."
        )
    } else if is_counted && block.term() == term {
        format!(
            "Block {height} is about to be committed: it is from {id}'s own term, and a majority \
             has it."
        )
    } else if is_counted {
        format!("Block {height} is about to be committed: a majority has it.")
    } else {
        format!("Block {height} {status}: {}", on_disks(context, members, block))
    };

    // A missing quorum comes first. The voters that it already names are not listed again.
    let can_commit = context.view.can_commit(id) || is_within_reach(context, id, height);
    let mut reasons: Vec<Reason> =
        lacks_quorum(context, leader).filter(|_| !can_commit).into_iter().collect();
    if !is_counted {
        let found =
            reasons.iter().flat_map(|reason| &reason.because).map(|reason| reason.text.clone());
        let found: Set<String> = found.collect();
        lacking.retain(|reason| !found.contains(&reason.text));
        reasons.extend(lacking);
    }
    if is_of_earlier_term {
        reasons.push(waits_for_own_term(context, leader, block, is_counted));
    }
    reasons.extend(awaits_signatures.then(|| signed_commit::awaited(context, leader, height)));
    reasons.extend(extension::opening_block(context, height, block.term(), block.body()));
    let later = context.latest_term();
    if later > term {
        reasons.push(Reason::new(format!(
            "{id} leads term {term}, but others are in term {later}: their replies will make it \
             step down."
        )));
    }

    // A leader that can commit needs no remedy, only time.
    let answer = Answer::new(headline, claim(block, have)).because(reasons);
    if can_commit {
        return answer;
    }
    answer.with_remedies(remedies(context, members, &Set::from([id])))
}

/// Explains that a block of an earlier term commits with the first block of the leader's term.
/// `is_counted` says whether a majority has acknowledged the earlier block.
fn waits_for_own_term(
    context: &ExplainContext<'_>,
    leader: &Server,
    block: &Block,
    is_counted: bool,
) -> Reason {
    let id = leader.id();
    let term = leader.raft().term();
    let mut log = leader.raft().log().iter();
    let own = log.find(|(height, own)| *height > block.height() && own.term() == term);
    let also = if is_counted { "" } else { "Besides, it is from an earlier term. " };

    // The term's first block is already in the log, or is being mined, or the leader has no payment
    // to put in it yet.
    match own {
        Some((height, own)) => {
            let inner = in_leaders_log(context, leader, own);
            let text =
                format!("{also}It commits together with block {height}, the first of term {term}.");
            Reason::new(text).because([inner.into_reason()])
        }
        None if leader.mining().is_some() => {
            let text = format!(
                "{also}It commits together with the first block of term {term}, which {id} is \
                 mining."
            );
            Reason::new(text).because([being_mined(context, leader)])
        }
        None => {
            let text = format!(
                "{also}It commits together with the first block of term {term}; {id} has no \
                 transfer to mine yet."
            );
            let rule = "The rule that a new leader opens its term with a block is switched off.";
            let is_off = !context.is_on(Rule::OpeningBlock);
            Reason::new(text).because(is_off.then(|| Reason::new(rule)))
        }
    }
}

/// Describes the block that a server is mining and the time spent on it.
pub(crate) fn being_mined(context: &ExplainContext<'_>, server: &Server) -> Reason {
    let Some(mining) = server.mining() else {
        return Reason::new(format!("{} is not mining.", server.id()));
    };
    let id = server.id();
    let height = mining.height();
    let began = context.newest_fact(
        id,
        |fact| matches!(fact, Fact::MiningBegan { height: mined_at, .. } if *mined_at == height),
    );
    let body = mining.candidate().body();
    let holds = match (body.transactions.len(), &body.membership) {
        (0, Some(members)) => format!("the membership {members}"),
        (0, None) => format!("no transfers (it opens term {})", server.raft().term()),
        (number, None) => count(number, "transfer"),
        (number, Some(members)) => {
            format!("{} and the membership {members}", count(number, "transfer"))
        }
    };

    // The difficulty is a number of leading zero bits, so each bit doubles the expected work. The
    // cap of 62 keeps the shift within a `u64`.
    let tried = mining.attempts_by(context.world.local_time(id));
    let bits = mining.candidate().header().difficulty;
    let expected = 1_u64 << bits.min(62);
    let since = began
        .map_or(String::new(), |event| format!(" for {}", took(context.now().since(event.at))));
    Reason::new(format!(
        "{id} has been mining block {height}{since}, with {holds}: {tried} nonces tried, and one \
         in {expected} meets the difficulty."
    ))
    .citing(began)
    .because(extension::opening_block(context, height, server.raft().term(), body))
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
    context: &ExplainContext<'_>,
    leader: &Server,
    holder: ServerId,
    block: &Block,
    other: Option<&Block>,
) -> Answer {
    let height = block.height();
    let id = leader.id();
    let term = leader.raft().term();
    let have = holders(context, &context.members(), block);
    let place = match other {
        Some(other) => format!("has a different block {height}, from term {}", other.term()),
        None if height < leader.base() => {
            format!("has replaced that index with a snapshot at index {}", leader.base())
        }
        None => format!("has a log that ends at index {}", leader.raft().last_index()),
    };
    let leader_is = leader_of(id, term);
    let status = commit_status(context, block);
    let verb = will_or_may(context.world, block);

    // The leader's snapshot hides which block is committed at this index. It may be this one.
    if other.is_none()
        && height < leader.base()
        && !committed::is_surely_uncommitted(context, block)
    {
        let headline = format!("Block {height} of {holder} {status}: {leader_is}, {place}.");
        let answer =
            Answer::new(headline, claim(block, have)).because(context.unreachable(id, holder));
        return answer.note_missing("The block that was committed there", context.trace);
    }
    let headline = format!(
        "Block {height} of {holder} {status}, and {verb} be dropped: it is not in the log of \
         {leader_is}."
    );
    let holders = Reason::new(format!(
        "As for {holder}'s block, {}",
        on_disks(context, leader.raft().membership(), block)
    ));
    let differs = Reason::new(format!("{id} {place}.")).because([holders]);

    // The holder keeps its block until the leader's append overwrites it, so explain where that
    // append is.
    let append = context.newest_between(id, holder, |message| match message {
        Message::AppendEntries(append) => append.term == term,
        _ => false,
    });
    let name = format!("{id}'s append to {holder}");
    let coming = append.and_then(|tracked| context.not_arrived(&tracked, &name));
    let waits = if other.is_some() {
        format!("{holder} drops it when an append from {id} reaches it.")
    } else {
        format!("{holder} drops it when {id} mines and sends a block with that index.")
    };
    let waits = Reason::new(waits).because(context.unreachable(id, holder)).because(coming);
    let answer = Answer::new(headline, claim(block, have))
        .because([differs, waits])
        .because(super::vote::won(context, id, term));
    if context.unreachable(id, holder).is_none() {
        return answer;
    }
    answer.with_remedies(remedies(context, leader.raft().membership(), &Set::from([holder])))
}
