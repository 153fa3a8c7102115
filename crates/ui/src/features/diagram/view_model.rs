//! Builds a [`ClusterDiagram`] from a [`ClusterView`], for a simulated bank or a parsed log.

use super::bank::{BankLayer, mark_mining, mark_tampered};
use super::blocks::{self, Focus};
use super::captions::{CaptionText, beside_servers};
use super::draw::second_line;
use super::layout::MAX_BLOCKS;
use super::sizes::Sizes;
use super::text_width::tight_width;
use super::{
    ClusterDiagram, Emphasis, Layout, LayoutInput, LinkMark, LinkState, PageContext, ServerMark,
    Tone,
};
use crate::base::Index;
use crate::base::{Endpoint, ServerId};
use crate::model::queries::Condition;
use crate::model::selection::{Selection, ViewState};
use crate::raft::Role;
use crate::sim::Simulation;
use crate::view::{ClusterView, LinkFault, ServerView, Tally};
use crate::why::server_state::ServerStatus;

impl ClusterDiagram {
    /// Builds the diagram of a simulation. The layout of the earlier diagram `before` is reused if
    /// its inputs are unchanged.
    pub fn of(
        simulation: &Simulation,
        view_state: &ViewState,
        emphasis: &Emphasis,
        before: Option<&Self>,
    ) -> Self {
        Self::on_page(simulation, view_state, emphasis, PageContext::default(), before)
    }

    /// Like [`Self::of`], for a diagram that adapts to the rest of the page.
    pub fn on_page(
        simulation: &Simulation,
        view_state: &ViewState,
        emphasis: &Emphasis,
        page: PageContext,
        before: Option<&Self>,
    ) -> Self {
        let bank = BankLayer::of(simulation);
        let view = simulation.view(|view| {
            blocks::window(view, MAX_BLOCKS, focus(view, Some(&bank), emphasis, page))
        });
        let flight = match view_state.selection {
            Some(Selection::Message(id)) => simulation.world().flight(id),
            _ => None,
        };
        // A selected message moves the spotlight to its sender and receiver.
        let on_ends = flight.map(|it| Emphasis { lit: vec![it.from, it.to], ..emphasis.clone() });
        let emphasis = on_ends.as_ref().unwrap_or(emphasis);
        Self::build(&view, Some(&bank), view_state, emphasis, page, before)
    }

    /// Builds the diagram of any cluster, with or without a bank.
    pub fn draw(
        view: &ClusterView,
        bank: Option<&BankLayer>,
        view_state: &ViewState,
        emphasis: &Emphasis,
        before: Option<&Self>,
    ) -> Self {
        Self::build(view, bank, view_state, emphasis, PageContext::default(), before)
    }

    fn build(
        view: &ClusterView,
        bank: Option<&BankLayer>,
        view_state: &ViewState,
        emphasis: &Emphasis,
        page: PageContext,
        before: Option<&Self>,
    ) -> Self {
        let ids: Vec<ServerId> = view.servers.iter().map(|server| server.id).collect();
        let position = |id: &ServerId| ids.iter().position(|other| other == id).unwrap_or_default();
        let clients = bank.map(|bank| bank.clients(view_state, emphasis)).unwrap_or_default();
        let groups = view.groups();
        let focus = focus(view, bank, emphasis, page);
        let shows_terms = bank.is_none() || emphasis.is_about_raft;
        let top =
            view.last_index().max(view.commit_index()).max(focus.mining.unwrap_or_default()).0;
        let term = view.servers.iter().filter_map(|it| it.term).max().unwrap_or_default().0;
        let input = LayoutInput {
            pane: view_state.pane,
            groups: groups.iter().map(|group| group.iter().map(position).collect()).collect(),
            clients: clients.len(),
            paying: clients.iter().position(|client| Some(client.id) == view_state.paying),
            digits: match top {
                0 => 0,
                _ if shows_terms => digits(top).max(1 + digits(term)),
                _ => digits(top),
            },
            shows_terms,
            is_phone: page.is_phone,
        };
        let layout = match before {
            Some(before) if before.layout.needs == input => before.layout.clone(),
            _ => Layout::new(input),
        };
        let (mut servers, mut requests) = (Vec::new(), Vec::new());
        let window = blocks::window(view, layout.sizes.blocks, focus);
        for own in &view.servers {
            let status = bank.and_then(|bank| bank.status(view, own.id));
            let status = status.unwrap_or_else(|| ServerStatus::in_view(view, own));
            let mut mark = server(view, own, &status, &layout, view_state, emphasis);
            let indexes = window.clone().map(Index);
            mark.blocks = indexes.map(|it| blocks::block(view, own, it, view_state)).collect();
            let mut caption_text = role_caption(&status, mark.goal, groups.len() > 1);
            if let Some(bank) = bank {
                bank.mark_blocks(&mut mark, view_state);
                if let Some(index) = bank.mining(own.id).filter(|_| !shows_terms) {
                    mark_mining(&mut mark, index);
                    caption_text = caption_text.map(|usual| while_mining(usual, &layout));
                }
                caption_text =
                    mark_tampered(&mut mark, emphasis).or(bank.caption_text(&mark, caption_text));
            }
            // A fault that does not fit inside the shape goes beside it.
            let fault = status.fault_caption().filter(|_| mark.note.is_none());
            let caption_text =
                caption_text.or(fault.map(|it| CaptionText::new(Tone::Open, [it.to_owned()])));
            requests.extend(caption_text.map(|caption_text| (vec![servers.len()], caption_text)));
            servers.push(mark);
        }
        let divided = layout.needs.groups.iter().zip(&groups).filter(|(group, _)| group.len() > 1);
        requests
            .extend(divided.filter_map(|(group, ids)| Some((group.clone(), minority(view, ids)?))));
        let shapes: Vec<f64> = servers.iter().map(ServerMark::shape).collect();
        for (server, caption) in servers.iter_mut().zip(beside_servers(&requests, &shapes, &layout))
        {
            server.caption = caption;
        }
        let candidates = view.up().filter(|server| server.role == Some(Role::Candidate));
        let votes = candidates
            .flat_map(|it| it.votes.iter().map(|voter| (position(voter), position(&it.id))));
        Self {
            groups: layout.needs.groups.clone(),
            clients,
            links: links(view, &ids, &layout.needs.groups, view_state),
            votes: votes.filter(|(voter, candidate)| voter != candidate).collect(),
            servers,
            layout,
        }
    }
}

fn focus(
    view: &ClusterView,
    bank: Option<&BankLayer>,
    emphasis: &Emphasis,
    page: PageContext,
) -> Focus {
    let bank = bank.filter(|_| !emphasis.is_about_raft);
    let mining = view.servers.iter().filter_map(|server| bank?.mining(server.id)).max();
    Focus { mining, pinned: page.tampering }
}

/// Adds "mining" to a leader's caption, unless that has something more important to say.
fn while_mining(usual: CaptionText, layout: &Layout) -> CaptionText {
    if usual.tone != Tone::Plain || usual.forms.len() > 1 {
        return usual;
    }
    let forms = ["leader, mining", "mining"].map(str::to_owned);
    CaptionText::new(Tone::Plain, forms.into_iter().skip(usize::from(layout.cards.is_narrow)))
}

fn digits(number: u64) -> usize {
    number.checked_ilog10().map_or(1, |log| log as usize + 1)
}

/// Chooses the caption beside a server: its role, unless a challenge wants it to lead instead.
fn role_caption(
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
    let forms = status.role_captions(is_partitioned);
    (!forms.is_empty()).then(|| CaptionText::new(tone, forms))
}

/// Returns the caption of a group that lacks a majority, unless a leader in it already says so.
fn minority(view: &ClusterView, group: &[ServerId]) -> Option<CaptionText> {
    let shares = Tally::of(view.members()?, |id| group.contains(&id)).shares();
    let short = shares.into_iter().find(|it| (1..it.needed).contains(&it.counted))?;
    let is_led = view.up().any(|it| it.role == Some(Role::Leader) && group.contains(&it.id));
    let count = format!("{} of {}", short.counted, short.voters);
    (!is_led).then(|| CaptionText::new(Tone::Open, [format!("minority: {count}"), count]))
}

fn server(
    view: &ClusterView,
    server: &ServerView,
    status: &ServerStatus,
    layout: &Layout,
    view_state: &ViewState,
    emphasis: &Emphasis,
) -> ServerMark {
    let (id, condition) = (server.id, Condition::from_status(status));
    let shares = status.tally.iter().flat_map(Tally::shares);
    let won = shares.map(|it| it.counted as f64 / it.needed as f64).reduce(f64::min);
    ServerMark {
        id,
        label: server.name.clone(),
        condition,
        term: server.term.unwrap_or_default().0,
        commit: server.commit.unwrap_or_default().0,
        note: note(view, server, status, &layout.sizes),
        caption: None,
        won: (condition == Condition::Candidate).then(|| won.unwrap_or_default().min(1.0)),
        blocks: Vec::new(),
        is_selected: view_state.selection == Some(Selection::Server(id)),
        is_dimmed: emphasis.dims(Endpoint::Server(id)),
        differs: emphasis.servers_that_differ.contains(&id),
        goal: emphasis.goal.filter(|(goal, _)| *goal == id).map(|(_, reached)| reached),
    }
}

/// Returns the line below a server's name: a fault, its vote, or else its term. In a crowded
/// diagram, followers in the leader's term omit the term. A line that does not fit is shortened,
/// or else omitted.
fn note(
    view: &ClusterView,
    server: &ServerView,
    status: &ServerStatus,
    sizes: &Sizes,
) -> Option<String> {
    let condition = Condition::from_status(status);
    let chosen = server.vote.filter(|id| *id != server.id).and_then(|id| view.server(id));
    let chosen = chosen.filter(|it| it.role == Some(Role::Candidate) && it.term == server.term);
    let is_plain =
        condition != Condition::Leader && view.leader().is_some_and(|it| it.term == server.term);
    let term = server.term.filter(|_| sizes.all || !is_plain);
    let forms = match (status.fault_caption(), chosen) {
        (Some(fault), _) => vec![fault.to_owned()],
        (_, Some(it)) => vec![format!("voted {}", it.name), format!("for {}", it.name)],
        _ => vec![format!("term {}", term?), format!("t{}", term?)],
    };
    forms.into_iter().find(|form| tight_width(form, sizes.term) + 4.0 < room(condition, sizes))
}

/// Returns the width of a server's shape at its second line.
fn room(condition: Condition, sizes: &Sizes) -> f64 {
    let (line, radius) = (second_line(sizes), sizes.radius);
    if condition != Condition::Leader {
        return 2.0 * (radius * radius - line * line).max(0.0).sqrt();
    }
    // A pointy-top hexagon narrows below half of its radius.
    let radius = 1.1 * radius;
    let low = (2.0 * line / radius - 1.0).clamp(0.0, 1.0);
    1.73 * radius * (1.0 - low)
}

fn links(
    view: &ClusterView,
    ids: &[ServerId],
    groups: &[Vec<usize>],
    view_state: &ViewState,
) -> Vec<LinkMark> {
    let way = |from: usize, to: usize| match view.link_fault(ids[from], ids[to]) {
        Some(LinkFault::Cut) => LinkState::Cut,
        Some(_) => LinkState::Own,
        None => LinkState::Open,
    };
    let mut links = Vec::new();
    for one in 0..ids.len() {
        for other in one + 1..ids.len() {
            let ways = [way(one, other), way(other, one)];
            let link = Selection::link(ids[one], ids[other]);
            let is_selected =
                view_state.selection.is_some_and(|it| it == link || it == link.reversed());
            let is_near = groups.iter().any(|it| it.contains(&one) && it.contains(&other));
            if is_selected || (is_near && ways != [LinkState::Open; 2]) {
                links.push(LinkMark { ends: (one, other), ways, is_selected });
            }
        }
    }
    links
}
