//! Builds a [`ClusterDiagram`] from a [`ClusterView`], for a simulated bank or a parsed log.

use super::bank::{BankLayer, mark_tampered};
use super::blocks;
use super::captions::{self, CaptionText};
use super::draw::second_line;
use super::geometry::Rect;
use super::layout::MAX_BLOCKS;
use super::roles::{joint_member, lacks_majority, minority, role_caption, while_mining};
use super::sizes::Sizes;
use super::text_width::tight_width;
use super::{
    ClusterDiagram, Emphasis, Layout, LayoutInput, LinkMark, LinkState, PageContext, SerialNumbers,
    ServerMark, Tone,
};
use crate::model::queries::Condition;
use crate::model::selection::{DiagramState, Selection};
use raftbank_bank::base::Index;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_raft::Role;
use raftbank_scenario::Target;
use raftbank_sim::sim::Simulation;
use raftbank_view::{ClusterView, LinkFault, ServerView, Status, Tally};
use raftbank_why::server_state::ServerStatus;

impl ClusterDiagram {
    /// Builds the diagram of a simulation. The layout of the earlier diagram `before` is reused if
    /// its inputs are unchanged.
    pub(crate) fn of(
        simulation: &Simulation,
        diagram_state: &DiagramState,
        emphasis: &Emphasis,
        before: Option<&Self>,
    ) -> Self {
        Self::on_page(simulation, diagram_state, emphasis, PageContext::default(), before)
    }

    /// Like [`Self::of`], for a diagram that adapts to the rest of the page.
    pub(crate) fn on_page(
        simulation: &Simulation,
        diagram_state: &DiagramState,
        emphasis: &Emphasis,
        page: PageContext,
        before: Option<&Self>,
    ) -> Self {
        let bank = BankLayer::of(simulation);
        let mut view = simulation.view_of_indexes(|view| {
            // The view needs only the blocks that are drawn, but the layout has not yet decided how
            // many those are. A pinned block stays in sight, so each count may show other blocks, and
            // all counts are covered.
            let counts = if page.pinned().is_some() { 1 } else { MAX_BLOCKS }..=MAX_BLOCKS;
            let windows = counts.flat_map(|count| {
                view.servers.iter().map(move |server| blocks::window(server, count, page.pinned()))
            });
            windows.flatten().map(Index).collect()
        });
        page.leave_out_hidden(&mut view);
        let message = diagram_state.selection.and_then(Selection::message);
        let flight = message.and_then(|id| simulation.world().flight(id));
        // A selected message highlights its sender and receiver, and dims the others.
        let on_ends = flight.map(|flight| Emphasis {
            highlighted: vec![flight.from, flight.to],
            ..emphasis.clone()
        });
        let emphasis = on_ends.as_ref().unwrap_or(emphasis);
        Self::build(&view, Some(&bank), diagram_state, emphasis, page, before)
    }

    /// Builds the diagram of any cluster, with or without a bank.
    pub fn draw(
        view: &ClusterView,
        bank: Option<&BankLayer>,
        diagram_state: &DiagramState,
        emphasis: &Emphasis,
        before: Option<&Self>,
    ) -> Self {
        Self::build(view, bank, diagram_state, emphasis, PageContext::default(), before)
    }

    /// Lays out the diagram, marks each server, and then places the captions.
    fn build(
        view: &ClusterView,
        bank: Option<&BankLayer>,
        diagram_state: &DiagramState,
        emphasis: &Emphasis,
        page: PageContext,
        before: Option<&Self>,
    ) -> Self {
        let ids: Vec<ServerId> = view.servers.iter().map(|server| server.id).collect();
        let position = |id: &ServerId| ids.iter().position(|other| other == id).unwrap_or_default();
        let clients =
            bank.map(|bank| bank.clients(diagram_state, emphasis, page)).unwrap_or_default();

        // The diagram refers to servers by their positions, not by their ids.
        let sides = view.groups();
        let groups: Vec<Vec<usize>> =
            sides.iter().map(|side| side.iter().map(position).collect()).collect();
        let minorities = sides.iter().filter(|side| {
            !page.hides_verdicts
                && sides.len() > 1
                && side.iter().all(|id| lacks_majority(view, *id, side))
        });

        // Blocks must be wide enough for the longest index or term.
        let shows_terms = bank.is_none() || emphasis.is_about_raft;
        let top = view.last_index().max(view.commit_index()).0;
        let term = view.servers.iter().filter_map(|server| server.term).max().unwrap_or_default().0;
        let input = LayoutInput {
            pane: diagram_state.pane,
            servers: ids.len(),
            clients: clients.len(),
            paying: clients.iter().position(|client| Some(client.id) == diagram_state.paying),
            digits: match top {
                0 if bank.is_none() => 0,
                _ if shows_terms => digits(top).max(1 + digits(term)),
                _ => digits(top),
            },
            shows_terms,
        };

        // Finding an order and a layout is costly, so the earlier ones are kept if they still apply.
        let before =
            before.filter(|before| before.groups == groups && before.layout.needs == input);
        let (layout, ring) = match before {
            Some(before) => (before.layout.clone(), before.ring.clone()),
            None => Layout::of_groups(input, &groups),
        };

        // Mark each server, and note the caption that it wants. Buttons are placed first, so that
        // captions make way for them.
        let mut servers = Vec::new();
        let mut wanted = Vec::new();
        let mut buttons = Vec::new();
        for (place, own) in view.servers.iter().enumerate() {
            let status = bank.and_then(|bank| bank.status(view, own.id));
            let status = status.unwrap_or_else(|| ServerStatus::in_view(view, own));
            let mut mark = server(view, own, &status, &layout, diagram_state, emphasis);
            let indexes = blocks::window(own, layout.sizes.blocks, page.pinned()).map(Index);
            mark.blocks =
                indexes.map(|index| blocks::block(view, own, index, diagram_state)).collect();

            // A caption names a fault, or else a role, or else the server's side of a change of
            // members or of a partition.
            let fault = status.fault_caption();
            let mut caption = fault
                .map(|fault| CaptionText::new(Tone::Open, [fault.to_owned()]))
                .or_else(|| {
                    if page.hides_verdicts && status.activity.is_leader() {
                        return Some(CaptionText::new(Tone::Plain, ["leader".to_owned()]));
                    }
                    role_caption(view, &status, mark.goal, groups.len() > 1)
                })
                .or_else(|| joint_member(view, own))
                .or_else(|| minority(view, own.id, &sides).filter(|_| !page.hides_verdicts));
            if let Some(bank) = bank {
                // A damaged disk keeps the marks of its damage.
                if !matches!(own.status, Some(Status::Unreadable(_))) {
                    bank.mark_lost_blocks(&mut mark);
                }
                bank.mark_blocks(&mut mark, diagram_state);
                if bank.is_mining(own.id) && (!shows_terms || page.shows_mining) {
                    caption = caption.map(while_mining);
                }
                if page.serial_numbers == SerialNumbers::Everywhere {
                    caption = bank.sessions_caption(own.id).or(caption);
                }
                caption = mark_tampered(&mut mark, emphasis).or(bank.caption_text(&mark, caption));
                if bank.has_remedy(own.id) {
                    mark.button = captions::button(place, &groups, &layout, &buttons);
                    buttons.extend(mark.button);
                }
                // Inside a tight ring, a fault beside its button would seem to be a neighbour's.
                if mark.button.is_some() && !layout.sizes.captions {
                    caption.take_if(|caption| caption.forms.first().map(String::as_str) == fault);
                }
            }
            wanted.push((caption, fault));
            servers.push(mark);
        }

        let candidates = view.up().filter(|server| server.role == Some(Role::Candidate));
        let votes = candidates.flat_map(|candidate| {
            candidate.votes.iter().map(|voter| (position(voter), position(&candidate.id)))
        });
        let mut diagram = Self {
            clients,
            links: links(view, &ids, &groups, diagram_state, bank.filter(|_| page.offers_links)),
            client_links: Vec::new(),
            link_buttons: Vec::new(),
            votes: votes.filter(|(voter, candidate)| voter != candidate).collect(),
            groups,
            ring,
            tinted: minorities.flatten().map(position).collect(),
            servers,
            layout,
            page,
        };
        if let Some(bank) = bank {
            diagram.connect_clients(bank.world());
        }
        if page.offers_links && !diagram_state.pane.is_far {
            diagram.link_buttons = diagram.place_link_buttons();
            buttons.extend(diagram.link_buttons.iter().map(|button| button.place));
        }
        diagram.place_captions(wanted, buttons);
        diagram.make_room_for_term();
        diagram
    }

    /// Gives each server the caption that it wants, if that has room. `wanted` also has its fault.
    fn place_captions(
        &mut self,
        wanted: Vec<(Option<CaptionText>, Option<&str>)>,
        buttons: Vec<Rect>,
    ) {
        let (wanted, faults): (Vec<_>, Vec<_>) = wanted.into_iter().unzip();
        let placed = captions::beside_servers(&wanted, buttons, &self.groups, &self.layout);
        for ((server, caption), fault) in self.servers.iter_mut().zip(placed).zip(faults) {
            // A fault that no caption names goes inside the shape.
            let is_named = caption.as_ref().map(|caption| caption.words.as_str()) == fault;
            if !is_named && let Some(fault) = fault {
                server.note = fitting([fault.to_owned()], server.condition, &self.layout.sizes);
            }
            server.caption = caption;
        }
    }
}

impl PageContext {
    /// Returns the block that stays in view on the disks.
    fn pinned(self) -> Option<Index> {
        self.tampering.or(self.pointed.and_then(Target::index))
    }

    /// Removes the servers that are not drawn from a view.
    pub(crate) fn leave_out_hidden(self, view: &mut ClusterView) {
        if self.hides_spares
            && let Some(members) = view.members().cloned()
        {
            let has_joined = |server: &ServerView| server.term.is_some_and(|term| term.0 > 0);
            view.servers.retain(|server| members.contains(server.id) || has_joined(server));
        }
    }
}

fn digits(number: u64) -> usize {
    number.checked_ilog10().map_or(1, |log| log as usize + 1)
}

/// Builds a server's mark, without its blocks, caption and button.
fn server(
    view: &ClusterView,
    server: &ServerView,
    status: &ServerStatus,
    layout: &Layout,
    diagram_state: &DiagramState,
    emphasis: &Emphasis,
) -> ServerMark {
    let (id, condition) = (server.id, Condition::from_status(status));
    // During a membership change a candidate needs two majorities, and the one further off counts.
    let shares = status.tally.iter().flat_map(Tally::shares);
    let won = shares.map(|share| share.counted as f64 / share.needed as f64).reduce(f64::min);
    ServerMark {
        id,
        label: server.name.clone(),
        condition,
        term: server.term.unwrap_or_default().0,
        commit: server.commit.unwrap_or_default().0,
        note: note(view, server, condition, &layout.sizes).filter(|_| !emphasis.is_without_terms),
        button: None,
        caption: None,
        won: (condition == Condition::Candidate).then(|| won.unwrap_or_default().min(1.0)),
        blocks: Vec::new(),
        is_selected: diagram_state.selection == Some(Selection::Server(id)),
        is_dimmed: emphasis.dims(Endpoint::Server(id)),
        differs: emphasis.servers_that_differ.contains(&id),
        goal: emphasis.goal.filter(|(goal, _)| *goal == id).map(|(_, reached)| reached),
    }
}

/// Returns the line below the name of a server that is up: its vote, or else its term. In a crowded
/// diagram, followers in the leader's term omit the term.
fn note(
    view: &ClusterView,
    server: &ServerView,
    condition: Condition,
    sizes: &Sizes,
) -> Option<String> {
    let chosen = server.vote.filter(|id| *id != server.id).and_then(|id| view.server(id));
    let chosen = chosen.filter(|candidate| {
        candidate.role == Some(Role::Candidate) && candidate.term == server.term
    });
    let is_plain = condition != Condition::Leader
        && view.leader().is_some_and(|leader| leader.term == server.term);
    let term = server.term.filter(|_| sizes.all || !is_plain);
    let forms = match chosen {
        Some(candidate) => [format!("voted {}", candidate.name), format!("for {}", candidate.name)],
        None => [format!("term {}", term?), format!("t{}", term?)],
    };
    // The short form `t12` is meant for a term with many digits. A server that is too small even
    // for `term 1` gets no note, unless the diagram is one that shows terms.
    let has_room = tight_width("term 1", sizes.term) + 4.0 < room(Condition::Follower, sizes)
        || sizes.shows_terms;
    fitting(forms, condition, sizes).filter(|_| has_room && condition.is_up())
}

/// Returns the first text that fits below a server's name.
fn fitting(
    forms: impl IntoIterator<Item = String>,
    condition: Condition,
    sizes: &Sizes,
) -> Option<String> {
    forms.into_iter().find(|form| tight_width(form, sizes.term) + 4.0 < room(condition, sizes))
}

/// Returns the width of a server's shape at its second line.
fn room(condition: Condition, sizes: &Sizes) -> f64 {
    let (line, radius) = (second_line(sizes), sizes.radius);
    if condition != Condition::Leader {
        return 2.0 * (radius * radius - line * line).max(0.0).sqrt();
    }
    // A pointy-top hexagon narrows below half of its radius.
    let radius = 1.05 * radius;
    let low = (2.0 * line / radius - 1.0).clamp(0.0, 1.0);
    1.73 * radius * (1.0 - low)
}

/// Returns the links that need a mark: the selected one, and the faulty ones within a group. A link
/// between two groups is shown by the partition, unless it is itself cut in a `challenge`'s bank.
fn links(
    view: &ClusterView,
    ids: &[ServerId],
    groups: &[Vec<usize>],
    diagram_state: &DiagramState,
    challenge: Option<&BankLayer>,
) -> Vec<LinkMark> {
    let direction = |from: usize, to: usize| match view.link_fault(ids[from], ids[to]) {
        Some(LinkFault::Cut) => LinkState::Cut,
        Some(_) => LinkState::Own,
        None => LinkState::Open,
    };
    let mut links = Vec::new();
    for one in 0..ids.len() {
        for other in one + 1..ids.len() {
            let directions = [direction(one, other), direction(other, one)];
            let link = Selection::link(ids[one], ids[other]);
            let is_selected =
                [Some(link), Some(link.reversed())].contains(&diagram_state.selection);
            let is_near = groups.iter().any(|group| group.contains(&one) && group.contains(&other));
            let is_offered = challenge.is_some_and(|bank| bank.is_cut(ids[one], ids[other]));
            if is_selected || is_offered || (is_near && directions != [LinkState::Open; 2]) {
                links.push(LinkMark { ends: (one, other), directions, is_selected });
            }
        }
    }
    links
}
