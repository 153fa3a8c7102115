//! Words the caption that says what part a server plays: its role, its place in a change of members,
//! or its side of a partition.

use super::Tone;
use super::captions::CaptionText;
use crate::model::queries::membership::{joint_shares, members_for};
use raftbank_bank::base::ServerId;
use raftbank_view::{ClusterView, ServerView, Tally};
use raftbank_why::server_state::ServerStatus;

/// Chooses the caption beside a server: its role, unless a challenge wants it to lead instead.
pub(super) fn role_caption(
    view: &ClusterView,
    status: &ServerStatus,
    goal: Option<bool>,
    is_partitioned: bool,
) -> Option<CaptionText> {
    let activity = &status.activity;
    if goal == Some(false) && !activity.is_leader() {
        return Some(CaptionText::new(Tone::Goal, ["should lead".to_owned()]));
    }
    let is_healthy_leader = activity.is_leader() && !activity.is_blocked_leader();
    let tone = if is_healthy_leader { Tone::Plain } else { Tone::Open };

    // A leader may reach a majority, and yet be rejected by it.
    if activity.is_blocked_leader() && view.reach(status.id).is_some_and(|reach| reach.is_quorum())
    {
        return Some(CaptionText::new(
            tone,
            ["leader in an old term", "old leader"].map(str::to_owned),
        ));
    }

    // A leader's caption says how many servers it reaches. That is a fact about the network, so it
    // counts those too that are in a later term and do not support it.
    let mut status = status.clone();
    if activity.is_leader() {
        status.tally = status.tally.and(view.reach(status.id));
    }

    // The count is of the links that work both ways. "Reaches" would deny that the others hear it.
    let verb = match view.contacts(status.id).filter(|all| !all.unheard().is_empty()) {
        None => "reaches",
        Some(all) if all.heard.counted.is_subset(&all.listeners.counted) => "hears",
        Some(_) => "talks with",
    };
    let mut forms = status.role_captions(is_partitioned, verb);
    if activity.is_leader()
        && let Some(shares) = status.tally.as_ref().and_then(joint_shares)
    {
        forms.splice(..forms.len() - 1, [format!("{verb} {shares}"), shares]);
    }
    (!forms.is_empty()).then(|| CaptionText::new(tone, forms))
}

/// Whether a group lacks a majority of the members that one of its servers is shown with.
pub(super) fn lacks_majority(view: &ClusterView, id: ServerId, group: &[ServerId]) -> bool {
    let members = view.server(id).and_then(|server| members_for(view, server));
    members.is_some_and(|members| !Tally::of(members, |other| group.contains(&other)).is_quorum())
}

/// Returns the caption of a server whose side of a partition lacks a majority.
pub(super) fn minority(
    view: &ClusterView,
    id: ServerId,
    groups: &[Vec<ServerId>],
) -> Option<CaptionText> {
    let group = groups.iter().find(|group| group.contains(&id))?;
    if groups.len() == 1 || !lacks_majority(view, id, group) {
        return None;
    }
    let is_reached =
        |other: &&ServerId| **other != id && view.server(**other).is_some_and(ServerView::is_up);
    let forms = match group.iter().filter(is_reached).collect::<Vec<_>>()[..] {
        [] => vec!["cut off".to_owned()],
        [other] if !view.is_cut(id, *other) => {
            vec![format!("reaches only {}", view.server(*other)?.name), "minority".to_owned()]
        }
        _ => vec!["minority".to_owned()],
    };
    Some(CaptionText::new(Tone::Open, forms))
}

/// Says whether a server is among the old members, the new ones or both, during joint consensus.
pub(super) fn joint_member(view: &ClusterView, server: &ServerView) -> Option<CaptionText> {
    let members = members_for(view, server).filter(|members| members.is_joint())?;
    let is_old = members.outgoing().contains(&server.id);
    let forms = match (is_old, members.voters().contains(&server.id)) {
        (true, true) => ["old and new member", "old and new"],
        (true, false) => ["old member", "old"],
        (false, true) => ["new member", "new"],
        (false, false) => return None,
    };
    Some(CaptionText::new(Tone::Plain, forms.map(str::to_owned)))
}

/// Adds "mining" to a leader's caption, unless that has something more important to say. The
/// ordinary caption is the one with a plain tone and a single wording.
pub(super) fn while_mining(usual: CaptionText) -> CaptionText {
    if usual.tone != Tone::Plain || usual.forms.len() > 1 {
        return usual;
    }
    CaptionText::new(Tone::Plain, ["leader, mining", "mining"].map(str::to_owned))
}
