//! Checks every number in a sentence together with the words around it.
//!
//! A true claim can still be worded with a wrong count, such as "the other four" for a leader with
//! three followers. So each number must be part of a phrase that is built here. Numbers of servers
//! are counted in the world, and the others come from the claim, which `truth` has checked.

use super::super::claim::{BlockContents, Claim};
use super::super::commentary::{PlaybackSpeed, claims};
use crate::base::{Membership, ServerId};
use crate::model::queries::{can_talk, leader_id, members};
use crate::sim::World;
use crate::testing::{act, fresh, run_ms};
use crate::text::prose::number;

/// Describes the first number in `text` that no true phrase covers, if there is one.
pub fn unfounded(world: &World, claim: &Claim, text: &str) -> Option<String> {
    let plain = text.to_lowercase().replace('\u{a0}', " ").replace(['.', ',', ':'], "");
    let phrases = phrases(world, claim);
    let rest = phrases.iter().fold(format!(" {plain} "), |rest, phrase| {
        rest.replace(&format!(" {} ", phrase.to_lowercase()), " … ")
    });
    let is_number = |word: &&str| {
        word.parse::<u64>().is_ok() || *word == "both" || (1..10).any(|it| number(it) == *word)
    };
    let found = rest.split(' ').find(is_number)?;
    Some(format!("“{found}” in “{text}” is in none of {phrases:?}"))
}

/// Lists the true phrases with numbers that a claim's sentences may use.
fn phrases(world: &World, claim: &Claim) -> Vec<String> {
    let own = |id: ServerId| world.server(id).expect("it is up").raft().membership().clone();
    let all = members(world).voters().len();
    let up = world.nodes().filter(|(_, node)| node.server().is_some()).count();
    let counted = |servers: &[ServerId]| format!("{} servers", number(servers.len()));
    // The running voters to which a server has a link, and the server itself.
    let reach = |id: ServerId| {
        let runs = |it| world.server(it).is_some() && !world.node(it).unwrap().is_paused();
        own(id).voters().iter().filter(|it| runs(**it) && can_talk(world, id, **it)).count()
    };
    match claim {
        Claim::AllDown { .. } => {
            vec![servers(all) + " are down", format!("takes {} of them", number(all / 2 + 1))]
        }
        Claim::FewUp { .. } => {
            vec![format!("only {up} of the {all} servers"), format!("it takes {}", all / 2 + 1)]
        }
        Claim::NoGroup { .. } => {
            vec![format!("no group with {} servers", majority(&members(world)))]
        }
        Claim::Stranded { leader, .. } => {
            let of = own(*leader).voters().len();
            vec![format!("{} of the {of} servers itself included", reach(*leader))]
        }
        Claim::Candidate { server, .. } => vec![format!("needs {}", majority(&own(*server)))],
        Claim::Elected { leader, .. } => vec![format!("{} votes", quorum(&own(*leader)))],
        Claim::Rivals { candidates, .. } if candidates.len() == 2 => vec!["both ask".to_owned()],
        Claim::MembersChange => vec!["must both agree".to_owned()],
        Claim::Rivals { candidates: servers, .. }
        | Claim::SplitVote { candidates: servers }
        | Claim::TooDamaged { servers }
        | Claim::Abstain { servers }
        | Claim::CutOff { servers, .. } => vec![counted(servers)],
        Claim::Without { leader, servers, .. } => {
            vec![counted(servers), format!("the {} that remain", number(reach(*leader)))]
        }
        Claim::Mining { leader, height, cargo, .. }
        | Claim::Copying { leader, height, cargo, .. } => {
            let count = if let BlockContents::Payments(count) = cargo { *count } else { 0 };
            vec![
                format!("block {height}"),
                format!("until {} servers have it", quorum(&own(*leader))),
                format!("{} payments", number(count)),
                format!("{} pending payments", number(count)),
            ]
        }
        Claim::Busy { rate, cut_off, .. } => vec![format!("commits {rate}"), counted(cut_off)],
        Claim::Behind { blocks, .. } => vec![format!("missed {} blocks", number(*blocks as usize))],
        Claim::Lossy { percent, .. } => vec![format!("loses {percent} %")],
        Claim::Pending { during: Some(during), .. } => phrases(world, during),
        Claim::Paid { payment, height } => {
            vec![format!("paid {} {}", payment.to, payment.amount), format!("in block {height}")]
        }
        Claim::Refused { payment, balance } => {
            vec![format!("payment of {}", payment.amount), format!("balance was {balance}")]
        }
        Claim::Rejected { payment, .. } => vec![format!("payment of {}", payment.amount)],
        Claim::Told { balance, .. } => {
            vec![format!("answered {balance}"), format!("balance was {balance}")]
        }
        Claim::Overwritten { height, paid, .. } => {
            let again = paid.map(|(_, height)| format!("once in block {height}"));
            again.into_iter().chain([format!("uncommitted block {height}")]).collect()
        }
        Claim::Restarted(restart) => {
            let blocks = raftbank_text::count(restart.blocks, "block");
            vec![blocks, format!("term {}", restart.term)]
        }
        _ => Vec::new(),
    }
}

fn servers(count: usize) -> String {
    if count == 2 { "both servers".to_owned() } else { format!("all {} servers", number(count)) }
}

fn majority(members: &Membership) -> String {
    format!("{} of the {}", members.voters().len() / 2 + 1, members.voters().len())
}

fn quorum(members: &Membership) -> String {
    if members.voters().len() == 2 { "both".to_owned() } else { majority(members) }
}

#[test]
fn the_servers_that_remain_include_the_leader() {
    for (servers, left) in [(3, "two"), (5, "four"), (9, "eight")] {
        let mut simulation = fresh(servers);
        run_ms(&mut simulation, 2_000);
        let old = leader_id(simulation.world()).expect("somebody leads");
        act(&mut simulation, &format!("crash {old}"));
        run_ms(&mut simulation, 3_000);
        let (world, claim) = (simulation.world(), &claims(&simulation, PlaybackSpeed::STILL)[0]);
        let leads = format!("{old} has crashed, and {} leads the", leader_id(world).unwrap());
        assert_eq!(claim.now(), format!("{leads} {left} that remain."));
        assert_eq!(unfounded(world, claim, &claim.now()), None);
        assert!(unfounded(world, claim, &format!("{leads} other {left}.")).is_some());
    }
}
