//! The sidebar's contents when a server is proved to have lied: the two contradictory signed
//! statements, the possible responses, and a step-by-step check of the signatures.

use crate::model::command::Command;
use crate::model::queries::copies;
use crate::model::queries::lies::{find, payments};
use crate::model::queries::membership::remove_member;
use crate::model::sidebar::{
    Alarm, ButtonStyle, Check, Footer, FooterButton, Signed, Suggestion, Title, Tone,
};
use crate::model::standing::{Needs, can_extend, leader};
use crate::text::prose::{block as block_name, short_time};
use crate::text::typeset::typeset;
use crate::widgets::Icon;
use raftbank_bank::audit::{Conviction, Lie};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::disk::order::Seat;
use raftbank_bank::sign::{BlockId, Signature, Text};
use raftbank_sim::sim::{Simulation, World};
use raftbank_sim::trace::EventId;
use raftbank_text::{capitalize, list_or_nobody};
use std::cmp::Ordering;

/// Number of characters shown of a hash, key or signature.
const LETTERS_SHOWN: usize = 8;

/// The steps of a check: the key, the two signatures, and the conclusion.
const STEPS: usize = 4;

/// Builds the alarm for a lie that was proved at the event `proved`. `found` holds the two
/// statements and their signatures.
pub(crate) fn alarm(simulation: &Simulation, proved: EventId, found: &Conviction) -> Alarm {
    let (world, lie) = (simulation.world(), &found.lie);
    let liar = lie.liar;
    let take_out =
        remove_member(world, liar).filter(|_| can_go_on_without(world, liar)).map(|action| {
            let about = "a majority continues without it";
            let name = format!("Remove {liar} from the cluster");
            Suggestion::new(Icon::Leave, name, about, Command::Act(action))
        });
    let go = simulation.trace().get(proved).map(|event| {
        let about = format!("it was proved at {}", short_time(event.at));
        Suggestion::new(Icon::Restart, "Go to the lie", about, Command::Jump(proved.0))
    });
    let check = Command::CheckLie(Some(0));
    let check = Suggestion::new(Icon::Find, "Check the signatures", "step by step", check);
    let only = format!("The keys are simulated. Within this run, only {liar} signs as {liar}.");
    Alarm {
        title: Title::new(Tone::Alarm, "A lie is proved").closed_by(Command::DismissAlarm(proved)),
        headline: typeset(&accusation(lie)),
        signed: cards(world, found),
        suggestions: take_out.into_iter().chain(go).chain([check]).collect(),
        footer: Footer::new(only, Vec::new()),
        ..Alarm::default()
    }
}

/// Whether the leader can commit a server's removal, which takes both the old and the new members.
fn can_go_on_without(world: &World, liar: ServerId) -> bool {
    let Some(leader) = leader(world, Needs::CanCommit) else { return false };
    let old = leader.raft().membership();
    let new = Seat::Outsider.given_to(liar, old);
    let others_are_honest = world.nodes().all(|(id, node)| id == liar || node.tricks().is_empty());
    others_are_honest && new.is_some_and(|new| can_extend(world, &world.view(), leader, &new))
}

/// Says what the two statements are. A `Text::Answer` is a follower's acknowledgement of a block.
fn accusation(lie: &Lie) -> String {
    let liar = lie.liar;
    match &lie.texts {
        [Text::Block(one), Text::Block(other)] if one.height == other.height => {
            format!("{liar} lied: it signed two different versions of {}.", block_name(one.height))
        }
        [Text::Vote { candidate: one, term, .. }, Text::Vote { candidate: other, .. }]
            if one != other =>
        {
            format!("{liar} lied: it voted for {one} and for {other} in term {term}.")
        }
        [Text::Answer(block), Text::Vote { .. }] => format!(
            "{liar} lied: it said it had {}, then voted for a chain without it.",
            block_name(block.height)
        ),
        _ => format!("{lie}."),
    }
}

/// Builds one step of the signature check. Returns `None` unless both signatures are genuine. The
/// alarm’s cards then say which is not.
pub(crate) fn checked(world: &World, found: &Conviction, step: usize) -> Option<Alarm> {
    let (headline, because) = findings(world, found, step)?;
    let mut signed = cards(world, found);

    // Step 0 shows the key, so the first card is checked in step 1, and the second in step 2.
    for (place, card) in signed.iter_mut().enumerate() {
        card.check = match (place + 1).cmp(&step) {
            Ordering::Greater => Check::Waits,
            Ordering::Equal if card.check == Check::Done => Check::Now,
            Ordering::Equal | Ordering::Less => card.check,
        };
    }
    let next = if step + 1 < STEPS {
        FooterButton::new("Next", ButtonStyle::Main, Command::CheckLie(Some(step + 1)))
    } else {
        FooterButton::new("Done", ButtonStyle::Main, Command::CheckLie(None))
    };
    let title = format!("Check {} of {STEPS}", step + 1);
    Some(Alarm {
        title: Title::new(Tone::Name, title).closed_by(Command::CheckLie(None)),
        headline: typeset(&headline),
        explanation: Some(typeset(&because)),
        signed,
        footer: Footer::new("", vec![next]),
        ..Alarm::default()
    })
}

/// Returns the headline and the explanation of one step of the check.
fn findings(world: &World, found: &Conviction, step: usize) -> Option<(String, String)> {
    let Conviction { lie, signatures } = found;
    let fits = |place: usize| is_genuine(world, lie, &lie.texts[place], &signatures[place]);
    let (liar, owner) = (lie.liar, Endpoint::Server(lie.liar));
    let keys = world.setup().keys.as_ref().filter(|_| fits(0) && fits(1))?;
    let key = shown(&keys.verifier.keys().get(owner)?.to_string()).replace('-', "\u{2011}");

    // Step 0 shows the liar's key, steps 1 and 2 check a signature each, and the last concludes.
    Some(match step {
        0 => (
            format!("In this run, only {liar} signs as {liar}."),
            format!(
                "It signs with a secret key. Its public key, {key}, checks what it signed. That key is \
                 in the bank's first block, so everybody has it. The keys are simulated: whoever has \
                 this run can compute them."
            ),
        ),
        1 | 2 => {
            let which = if step == 1 { "first" } else { "second" };
            let because = format!(
                "Your browser has just checked it with {liar}'s public key. It is valid for this \
                 text alone: changing one letter invalidates it."
            );
            (format!("The {which} signature is genuine."), because)
        }
        _ => (
            format!("So {liar} has signed both, and it lied."),
            // `lie.pair` is the kind of contradiction between the two statements in `lie.texts`.
            format!("{} Anybody can check that, without trusting anybody.", lie.pair.reason()),
        ),
    })
}

fn is_genuine(world: &World, lie: &Lie, text: &Text, signature: &Signature) -> bool {
    let keys = world.setup().keys.as_ref();
    keys.is_some_and(|keys| keys.verifier.verify(Endpoint::Server(lie.liar), text, signature))
}

/// Returns a card for each of the two statements that contradict each other.
pub(crate) fn cards(world: &World, Conviction { lie, signatures }: &Conviction) -> Vec<Signed> {
    let texts = lie.texts.iter().zip(signatures);
    texts.filter_map(|(text, signature)| signed(world, lie, text, signature)).collect()
}

/// Builds the card of one signed statement. A signed transfer has none.
fn signed(world: &World, lie: &Lie, text: &Text, signature: &Signature) -> Option<Signed> {
    // Every statement that gets a card names a block. A signed block counts as sent to the servers
    // that hold it.
    let (to, headline, place, id) = match text {
        Text::Block(id) => {
            let block = find(world, id);
            let mut holders = block.map_or(Vec::new(), |block| copies(world, block));
            holders.retain(|server| *server != lie.liar);
            let to = if holders.is_empty() {
                format!("In term {term}", term = id.term)
            } else {
                format!("To {}", list_or_nobody(&holders))
            };
            let headline = block.map_or_else(|| block_name(id.height), payments);
            (to, capitalize(&headline), "Block", id)
        }
        Text::Answer(id) => {
            let headline = format!("“I have {}”", block_name(id.height));
            ("To its leader".to_owned(), headline, "Block", id)
        }
        Text::Vote { term, candidate, last } => {
            (format!("In term {term}"), format!("“I vote for {candidate}”"), "Last block", last)
        }
        Text::Transfer { .. } => return None,
    };

    // The signature is verified here, so that the card's tick does not rest on the checkers.
    let BlockId { height, term, hash } = id;
    let rows = vec![
        (place, format!("{height}, term {term}")),
        ("Hash", hash.short()),
        ("Signature", shown(&signature.to_string())),
    ];
    let check = if is_genuine(world, lie, text, signature) { Check::Done } else { Check::Failed };
    Some(Signed { to, text: typeset(&headline), rows, signer: lie.liar, check })
}

/// Shortens a long value to its first characters.
fn shown(text: &str) -> String {
    text.chars().take(LETTERS_SHOWN).chain(['…']).collect()
}
