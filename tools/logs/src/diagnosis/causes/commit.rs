//! Explains a commit index that stops advancing although the leader has newer entries.
//!
//! A `Link` holds the counts and the latest events of the leader's requests to one follower, and of
//! its answers.

use super::Explanation;
use crate::diagnosis::history::Link;
use crate::diagnosis::run_context::{RunContext, statement};
use crate::read::time::SECOND_US;
use crate::{CauseKind, Server, Servers};

/// An entry is overdue if it is still uncommitted this long after the leader stored it.
const OVERDUE_US: u64 = SECOND_US;

/// This many consecutive rejections are more than finding the last common entry should take.
const REJECTIONS: u32 = 10;

/// This many heartbeats at the same old index cannot be explained by a reply still in flight.
const LAGGING_HEARTBEATS: u32 = 4;

/// Explains the stall if the current leader has an overdue entry of its own term.
pub(super) fn stalled(cx: &RunContext) -> Option<Explanation> {
    let (history, leadership) = (cx.history, cx.current_leader()?);
    // A log without a single commit may just not print them.
    let (committed, commit_event) = history.commit?;
    let leader = history.member(leadership.leader);
    let name = cx.name(leadership.leader);
    let mut waiting = leader.uncommitted.iter().filter(|(index, ..)| *index > committed);
    // Entries of earlier terms correctly wait for one of the leader's own (Raft paper, §5.4.2).
    let (index, _, stored) = *waiting.find(|(_, term, _)| *term == leadership.term)?;
    let last = leader.last_event?;
    let span = cx.span(stored, last).filter(|span| span.0 >= OVERDUE_US)?;

    // The entry is overdue. See what the followers answered, to tell why.
    let text = format!("{name} stored entry {index}, and was still running {span} later.");
    let mut shown = vec![
        statement(text, [stored, last]),
        statement(format!("No commit beyond entry {committed} was recognised."), [commit_event]),
    ];
    let links = || (0..).map(Server).zip(&leadership.links);
    let acknowledgement = |link: &Link| {
        let (highest, event) = link.acknowledged?;
        (highest >= index).then_some(event)
    };
    let (holders, acks): (Servers, Vec<_>) =
        links().filter_map(|(server, link)| Some((server, acknowledgement(link)?))).unzip();
    let rejection = links().find_map(|(server, link)| {
        Some((server, link.rejected.filter(|(count, _)| *count >= REJECTIONS)?))
    });
    // Followers whose acknowledgements the leader ignores: its requests stay below the acknowledged
    // index.
    let ignored = leadership.followers(|_, link| {
        let requested = match link.lagging {
            Some((count, index)) if count >= LAGGING_HEARTBEATS && index <= committed => index,
            _ => link.last_index,
        };
        link.acknowledged.is_some_and(|(highest, _)| (1..highest).contains(&requested))
    });

    // A leader that has committed before evidently counts acknowledgements correctly. If it ignores
    // so many followers that the rest is no majority, their answers no longer reach it.
    let has_counted = leader.last_commit > Some(leadership.begin);
    if has_counted && cx.is_blocking(ignored) {
        let text =
            format!("{name}'s requests stay behind what {} acknowledged.", cx.names(ignored));
        let link = leadership.links[ignored.iter().next()?.index()];
        shown.push(statement(text, link.last_events()));
        let summary = format!("{name}'s requests stay behind its followers' answers.");
        let explanation = Explanation::new(cx, CauseKind::MajorityLost, summary, shown);
        return Some(explanation.suggesting("Its requests arrive, but the answers may be lost."));
    }

    // Otherwise a majority may have the entry, or a follower may keep rejecting it.
    let suggestion = if history.size.is_some_and(|size| holders.len() + 1 >= size.quorum) {
        let text = format!("{} acknowledged it, which makes a majority.", cx.names(holders));
        shown.push(statement(text, acks));
        Some("The leader may not get the acknowledgements, or may not count them.")
    } else if let Some((server, (count, event))) = rejection {
        let text = format!("{} rejected the last {count} requests.", cx.name(server));
        shown.push(statement(text, [event]));
        Some("The leader may not go back far enough to find where the logs agree.")
    } else {
        None
    };

    // The leader's log alone, without any answers, shows the stall but not its cause.
    let is_alone = cx.run.speakers.len() == 1 && links().all(|(_, link)| link.answered == 0);
    let advice = if is_alone { "; the followers' logs would show why" } else { "" };
    let summary = format!("No commit beyond entry {committed} was recognised for {span}{advice}.");
    let mut explanation = Explanation::new(cx, CauseKind::CommitStalled, summary, shown);
    explanation.cause.suggests = suggestion.map(str::to_owned);
    explanation.is_symptom = is_alone;
    Some(explanation)
}
