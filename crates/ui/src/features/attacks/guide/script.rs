//! The guide's words for each moment: a headline, its reason, and what the words in brackets point at.
//!
//! They promise no result that the engine has yet to decide. Every word makes a step last longer, so a
//! moment has about twenty.

use super::moment::{Moment, Payment};
use crate::features::chain_strip::hash::requirement;
use crate::model::explanation::Explanation;
use crate::model::queries::votes_needed;
use crate::model::standing::members;
use crate::text::prose::{block, count_in_words, names, number};
use raftbank_bank::base::{Index, ServerId};
use raftbank_scenario::Target;
use raftbank_sim::sim::World;
use raftbank_text::capitalize;

pub(super) fn explain(moment: Moment, world: &World) -> Explanation {
    let say = Explanation::pointing;
    let servers = capitalize(&count_in_words(members(world).all().count(), "server"));
    let (majority, votes) = (majority(world), number(votes_needed(world)));
    match moment {
        Moment::FirstElection => say(
            Target::Followers,
            &format!("{servers} keep the same accounts. They need a leader."),
            &format!("A server whose [timer ring] runs out asks for votes. It wins with {votes}."),
        ),
        Moment::FirstLeader(leader) => say(
            Target::Server(leader),
            &format!("{servers} keep the same accounts. They have elected [{leader}] to lead."),
            "Only the leader adds payments to the chain, so every server stores them in the same order.",
        ),

        Moment::Restart(server) => say(
            Target::Server(server),
            &format!("First, [{server}] restarts."),
            "The leader sends it any blocks that it has missed.",
        ),
        Moment::Settling => Explanation::plain(
            "First, the bank gets ready.",
            "We wait for every server to catch up.",
        ),

        Moment::Request(Payment { id, to, amount }) => say(
            Target::Leader,
            &format!("{} asks the bank to pay {to} {amount}.", id.client),
            "Any server passes the request to the [leader].",
        ),
        Moment::Mining { leader, index } => say(
            Target::Nonce(index),
            &format!("{leader} mines the payment into {}.", block(index)),
            &format!(
                "It tries numbers ([nonces]) until the block’s fingerprint, its hash, {}.",
                goal(world)
            ),
        ),
        Moment::Copying { leader, index, term } => say(
            Target::Block(index, term),
            &format!("{leader} sends [{}] to the other servers.", block(index)),
            &format!("The payment counts when {majority} have it on disk."),
        ),

        Moment::Silence { crashed, payer } => say(
            Target::Followers,
            &format!("The leader, {crashed}, has crashed just as {payer} makes a new payment."),
            "Its regular messages, or heartbeats, no longer refill the others’ [timer rings].",
        ),
        Moment::Election => say(
            Target::Term,
            "A timeout starts an election, in a new round, or [term].",
            &format!("Each server votes once per term, so only one can get {votes}."),
        ),
        Moment::Successor { leader, payer } => say(
            Target::Retry,
            &format!("{leader} has won, and leads now."),
            &format!(
                "The crashed leader never replied to {payer}. Without a reply, a client [asks again]."
            ),
        ),

        Moment::CutOff { leader, payer } => say(
            Target::Server(leader),
            &format!("The network is cut. The leader, [{leader}], {}.", reach(world, leader)),
            &format!("It does not know that, and {payer}’s new payment goes there."),
        ),
        Moment::Stranded { leader, index, term } => say(
            Target::Block(index, term),
            &format!("{leader} has mined [{}], but cannot commit it.", block(index)),
            &format!("That takes {majority}. Only the other side has enough."),
        ),
        Moment::Rival { leader, index, payer } => say(
            Target::Server(leader),
            &format!("The majority elects [{leader}], which mines its own {}.", block(index)),
            &format!("Only this leader can commit {payer}’s payment."),
        ),
        Moment::TwoVersions { index, term } => say(
            Target::Block(index, term),
            &format!("The network is whole again, and two versions of {} meet.", block(index)),
            "The leader has the newer term, so it overwrites the [minority’s version].",
        ),
        Moment::Rejoining => rejoining(),

        Moment::Dark => say(
            Target::Disks,
            "The power is off. Every server has lost its memory.",
            "But each had written its blocks to its [disk].",
        ),
        Moment::Recovery => say(
            Target::Disks,
            "The servers restart from their [disks], and elect a leader.",
            "None votes for a server whose chain is older than its own.",
        ),

        Moment::RealBlock { server, index } => say(
            Target::Hash(index),
            &format!("This is {server}’s copy of {}.", block(index)),
            "Its [hash] is a fingerprint of its contents. The next block records it.",
        ),
        Moment::ForgedBlock { index, before, after } => say(
            Target::Hash(index),
            &format!("A forger changes {before} to {after}, and the [hash] changes too."),
            &format!("Block {} still has the old one, so the chain is broken.", Index(index.0 + 1)),
        ),

        Moment::Lie(liar) => say(
            Target::Disk(liar),
            &format!("{liar} lies: it signs a receipt for a block that is not on its [disk]."),
            "Raft trusts its servers, so the leader believes it.",
        ),
        Moment::Exposure(liar) => say(
            Target::Server(liar),
            &format!("To expose [{liar}], we ask it to run for leader."),
            "To run, a server signs which block it has last.",
        ),

        Moment::FreshBank { payer, remembers: false } => say(
            Target::Balance(payer),
            &format!("In a new bank, {payer} pays from a [full account]."),
            "One rule is off: it forgets which requests it has paid.",
        ),
        Moment::FreshBank { payer, remembers: true } => say(
            Target::Balance(payer),
            &format!("In another new bank, {payer} pays from a [full account]."),
            "This one remembers which requests it has paid.",
        ),
        Moment::ReplyLost(Payment { id, to, .. }) => say(
            Target::CurrentStep,
            &format!("{to} is paid, but the [reply] is lost."),
            &format!("{} cannot tell whether the payment went through.", id.client),
        ),
        Moment::Retry { payer, remembers } => say(
            Target::Retry,
            &format!("So {payer} [asks again]."),
            if remembers {
                "Each request has a serial number, and a repeat keeps it."
            } else {
                "To this bank, it looks like a new payment."
            },
        ),
    }
}

/// Explains a heal that ends no fork.
pub(super) fn rejoining() -> Explanation {
    Explanation::pointing(
        Target::Disks,
        "The network is whole again.",
        "A leader sends each server the blocks that its [disk] lacks.",
    )
}

/// Writes `three of the five servers`.
pub(super) fn majority(world: &World) -> String {
    let members = members(world);
    let voters = members.voters().len();
    let noun = if voters == members.all().count() { "server" } else { "voter" };
    format!("{} of the {}", number(votes_needed(world)), count_in_words(voters, noun))
}

/// Says whom a server on the minority's side reaches.
fn reach(world: &World, server: ServerId) -> String {
    match &neighbours(world, server)[..] {
        [] => "is alone".to_owned(),
        others => format!("reaches only {}", names(others)),
    }
}

/// Lists the other servers on one's side of a partition.
fn neighbours(world: &World, server: ServerId) -> Vec<ServerId> {
    let side = world.view().groups().into_iter().find(|group| group.contains(&server));
    side.into_iter().flatten().filter(|other| *other != server).collect()
}

/// Says what mining asks of a hash.
fn goal(world: &World) -> String {
    let start = requirement(world.setup().work.difficulty);
    start.map_or("fits".to_owned(), |start| format!("starts with {}", start.replace('`', "")))
}
