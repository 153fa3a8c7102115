//! Builds the inspector for the answer to a "Why?" question.

use super::payment::remedies;
use super::{block, moment, payment, server};
use crate::features::inspector::{ActionButton, Cause, Inspector, Subject};
use crate::features::settings::preset::{TRY_PAPERS_RAFT, papers_raft};
use crate::model::command::Command;
use crate::model::queries::voters_up;
use crate::model::standing::{Needs, leader, members, running};
use crate::text::prose::{number, quorum_size};
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::{Simulation, World};
use raftbank_sim::trace::Trace;
use raftbank_text::{list_or_nobody, plural};
use raftbank_view::Tally;
use raftbank_why::{self as why, Claim, Question, Reason};

/// Maximum depth of nested reasons, and maximum number of reasons shown.
const DEPTH: usize = 2;
const CAUSES_MAX: usize = 8;

/// Builds the inspector for a question. One about a request gets that request's own inspector.
pub(crate) fn of(simulation: &Simulation, question: &Question) -> Inspector {
    let (world, trace) = (simulation.world(), simulation.trace());
    if let Question::Request(id) = question {
        return payment::of(simulation, *id);
    }
    let answer = why::answer(world, trace, question);
    let (name, explanation) = match question {
        Question::NoLeader => {
            let led =
                leader(world, Needs::Role).map(|leader| server::sentence(simulation, leader.id()));
            ("the leader".to_owned(), led.unwrap_or_else(|| nobody_leads(world)))
        }
        Question::Server(id) => {
            let is_stopping = world.node(*id).is_some_and(|node| node.is_stopping());
            let stopping = if is_stopping { " It is stopping." } else { "" };
            (id.to_string(), server::sentence(simulation, *id) + stopping)
        }
        Question::Block { server, height: index } => {
            let explanation = block::explain(simulation, *server, *index, &answer.claim);
            (format!("{server}’s copy of block {index}"), explanation)
        }
        Question::Vote { voter, candidate } => {
            (format!("{voter}'s vote"), vote(*voter, *candidate, &answer.claim))
        }
        Question::Hash(prefix) => (format!("block {prefix}…"), answer.headline.clone()),
        Question::Request(id) => (id.to_string(), String::new()),
    };

    // The causes are collapsed at first, so a hindrance or an extension is named apart from them.
    let (mut causes, mut remarks) = (Vec::new(), Vec::new());
    for reason in &answer.reasons {
        if reason.is_hindrance || reason.is_about_extension() {
            remarks.push(reason.text.clone());
        } else {
            add_causes(reason, trace, DEPTH, &mut causes);
        }
    }
    causes.truncate(CAUSES_MAX);
    // Reasons about the present go after past events.
    causes.sort_by_key(|cause| cause.at.as_ref().map_or(u64::MAX, |at| at.event));
    let start_again = papers_raft(world, &answer.reasons)
        .map(|start| ActionButton::show(TRY_PAPERS_RAFT, vec![Command::Why(None), start]));
    let actions = remedies(world, &answer).chain(start_again).collect();
    let inspector = Inspector::only(Subject::Answer, name, explanation);
    let decisions = match question {
        Question::Server(id) => server::decisions(simulation, *id),
        _ => Vec::new(),
    };
    Inspector { decisions, remarks, causes, actions, latency: answer.path, ..inspector }
}

/// Flattens a reason and those behind it into `causes`, down to `depth` levels.
fn add_causes(reason: &Reason, trace: &Trace, depth: usize, causes: &mut Vec<Cause>) {
    let at = reason.moments.last().and_then(|last| moment(trace, *last));
    // Several reasons often rest on the same event.
    if causes.iter().all(|cause| cause.text != reason.text) {
        causes.push(Cause { at, text: reason.text.clone() });
    }
    if depth > 1 {
        reason.because.iter().for_each(|inner| add_causes(inner, trace, depth - 1, causes));
    }
}

fn vote(voter: ServerId, candidate: ServerId, claim: &Claim) -> String {
    match claim {
        Claim::Voted { .. } => format!("{voter} voted for {candidate}."),
        _ => format!("{voter} has not voted for {candidate}."),
    }
}

/// Explains why there is no leader.
fn nobody_leads(world: &World) -> String {
    let up = voters_up(world);
    let members = members(world);
    let view = world.view();

    // Whatever prevents an election comes first: damage, then servers that are down, then cuts.
    // A sound voter is one that no damage to its disk keeps from voting. An abstainer has lost
    // blocks, and votes only for a candidate that is sure to have them.
    if view.sound_voters().is_some_and(|sound| !sound.is_quorum()) {
        return "There is no leader because too many disks are damaged.".to_owned();
    }
    if let abstaining @ [_, ..] = &view.blocking_abstainers()[..] {
        return format!(
            "There is no leader because {} lost blocks, and no candidate can get enough votes.",
            list_or_nobody(abstaining)
        );
    }
    if !Tally::of(&members, |id| world.server(id).is_some()).is_quorum() {
        let (are, needed) = (plural(up.len(), "is", "are"), quorum_size(&members));
        let up = number(up.len());
        return format!(
            "There is no leader because only {up} of the servers {are} up. It takes {needed}."
        );
    }
    if view.connected_voters().is_empty() {
        return "There is no leader because no server can reach a majority.".to_owned();
    }

    // An election is possible, so it either has not started or is under way.
    let candidates = running(world).filter(|server| !server.raft().votes().is_empty());
    let candidates: Vec<ServerId> = candidates.map(|server| server.id()).collect();
    match candidates.as_slice() {
        [] => "There is no leader yet. The first server to time out starts an election.".to_owned(),
        [one] => format!("There is no leader yet. {one} asks the others for votes."),
        several => {
            let rivals = list_or_nobody(several);
            format!("There is no leader yet, because {rivals} ask for votes at once.")
        }
    }
}
