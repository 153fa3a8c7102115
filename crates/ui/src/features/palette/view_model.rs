//! Lists the palette's entries for the current world: actions, lessons, glossary terms and views.

use super::{Entry, Group, controls, typed, views};
use crate::model::command::{Command, SearchCommand};
use crate::model::queries::{actions, client_ids, glossary};
use crate::model::selection::{Panel, Selection};
use crate::model::server_actions::{ServerAction, Verb};
use crate::model::standing::{Needs, leader_id};
use crate::model::workspace::Query;
use crate::text::input;
use crate::widgets::Icon;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::Groups;
use raftbank_scenario::library::LIBRARY;
use raftbank_sim::sim::{Action, LoadRate, World};

/// The payments per second of a load (automatic payments) that is started from the palette.
const LOAD: u32 = 20;

/// Lists everything that a query can find. Among equally good matches, an earlier entry wins.
pub(crate) fn entries(world: &World, offered: &[ServerAction], typed: &str) -> Vec<Entry> {
    let typed = typed.trim();
    let mut entries = Vec::new();

    // What the query itself spells out comes first, and is not listed a second time.
    entries.extend(typed_action(world, typed));
    entries.extend(typed::entries(world, typed));
    let is_new = |common: &Entry| entries.iter().all(|typed| typed.command != common.command);
    let common: Vec<Entry> = common(world).into_iter().filter(is_new).collect();
    entries.extend(common);
    entries.extend(world.nodes().flat_map(|(id, _)| of_server(world, id, offered)));
    entries.extend(links(world, typed));
    entries.extend(controls::tamper(world));
    entries.extend(controls::playback());
    entries.extend(controls::presets(world));
    entries.extend(client_ids(world).into_iter().flat_map(controls::of_client));

    // The lessons on a glossary term in the query go before the others.
    let mut lessons: Vec<_> = LIBRARY.iter().collect();
    let on_term = glossary::lessons_on(typed);
    let position = |name: &str| on_term.iter().position(|lesson| lesson.name == name);
    lessons.sort_by_key(|lesson| position(lesson.name).unwrap_or(usize::MAX));
    entries.extend(lessons.into_iter().map(|lesson| {
        let begin = Command::OpenLesson(lesson.name);
        let entry = entry(Group::Learn, Icon::Learn, lesson.title, lesson.summary, begin);
        Entry { also: lesson.words, is_on_term: position(lesson.name).is_some(), ..entry }
    }));
    entries.extend(terms(world, typed));
    entries.extend(views::entries());
    entries.extend(controls::downloads());
    entries.extend(world.nodes().flat_map(|(id, _)| controls::records(id)));

    // Any text can be searched for in the events.
    if !typed.is_empty() {
        let name = format!("Find “{typed}” in the events");
        let find = Query::find(typed);
        let about = "every event so far";
        let entry = entry(Group::Events, Icon::Find, &name, about, Command::SearchEvents(find));
        entries.push(Entry { also: "log", ..entry });
    }
    entries
}

pub(crate) fn entry(group: Group, icon: Icon, name: &str, about: &str, command: Command) -> Entry {
    let (name, about) = (name.to_owned(), about.to_owned());
    Entry { group, icon, name, about, also: "", key: None, is_on_term: false, command }
}

pub(crate) fn act(icon: Icon, name: &str, about: &str, action: Action) -> Entry {
    entry(Group::Do, icon, name, about, Command::Act(action))
}

/// Parses the query as a scenario action, or as a partition such as `S1 S2; S3`.
fn typed_action(world: &World, typed: &str) -> Option<Entry> {
    let servers = world.nodes().map(|(id, _)| id);
    let clients = world.clients().map(|client| client.id());
    let action = input::action(typed).ok().or_else(|| {
        let groups =
            // `Groups::parse` expects the members of a group joined by hyphens: `S1-S2;S3`.
            typed.split(';').map(|group| group.split_whitespace().collect::<Vec<_>>().join("-"));
        let text = groups.collect::<Vec<_>>().join(";");
        let groups = typed.contains(';').then(|| Groups::parse(&text, servers, clients).ok())??;
        Some(Action::Partition { groups })
    })?;
    // The query is the entry's name, so that it always matches.
    Some(act(Icon::Run, typed, "run this action", action))
}

/// Lists the actions on the whole bank.
fn common(world: &World) -> Vec<Entry> {
    let mut all = Vec::new();

    // The actions that have a key come first, each only if it is possible now.
    if let Some((name, action)) = actions::pay(world) {
        let pay = act(Icon::Pay, &name, "from the first client", action);
        all.push(Entry { key: Some("P"), also: "money transfer", ..pay });
    }
    if let Some(groups) = actions::minority_partition(world) {
        let about = groups.to_string().replace('-', " ").replace(';', " and ");
        let cut = act(Icon::Cut, "Partition the network", &about, Action::Partition { groups });
        all.push(Entry { key: Some("X"), also: "split brain cut", ..cut });
    }
    if actions::is_cut(world) {
        let heal = act(Icon::Heal, "Heal the network", "all links work again", Action::Heal);
        all.push(Entry { key: Some("H"), ..heal });
    }

    // The others are always on offer.
    let (name, about, rate) = if world.load().is_on() {
        ("Stop the automatic payments", "clients stop paying by themselves", LoadRate::OFF)
    } else {
        ("Start automatic payments", "20 payments a second", LoadRate::per_second(LOAD))
    };
    all.push(Entry { also: "load", ..act(Icon::Load, name, about, Action::Load { rate }) });
    let reset = Command::Reset { seed: world.seed() };
    let about = "a new bank with the same seed";
    all.push(entry(Group::Do, Icon::Restart, "Start again", about, reset));
    let about = "a run, a bank or a list of payments";
    all.push(entry(Group::Do, Icon::Run, "Open a file", about, Command::ChooseFile));
    let about = "try random runs with your settings";
    let search = SearchCommand::Start;
    let search = entry(Group::Do, Icon::Find, "Find a failure", about, Command::Search(search));
    all.push(Entry { also: "search swarm fuzz bug counterexample", ..search });
    all
}

/// Lists the entries for one server: selecting it, and the most common of its actions.
fn of_server(world: &World, server: ServerId, offered: &[ServerAction]) -> Vec<Entry> {
    let is_leader = leader_id(world, Needs::Role) == Some(server);
    let title = if is_leader { format!("{server}, the leader") } else { server.to_string() };
    let select = Command::Select(Some(Selection::Server(server)));
    let mut all = vec![entry(Group::Show, Icon::Show, &title, "its chain and its disk", select)];
    for action in offered.iter().filter(|action| action.server == server && action.is_allowed) {
        let (icon, about) = match action.verb {
            Verb::Repair => (Icon::Restart, "from the other servers’ copies"),
            Verb::Restart => (Icon::Restart, "from what its disk holds"),
            Verb::Resume => (Icon::Restart, "where it stopped"),
            Verb::Crash => (Icon::Crash, "it keeps what is on its disk"),
            Verb::CutOff => (Icon::Cut, "from the other servers"),
            Verb::Rejoin => (Icon::Heal, "it talks to the others again"),
            Verb::TakeLead => (Icon::Lead, "the leader hands over"),
            _ => continue,
        };
        let (name, also) = match action.verb {
            Verb::TakeLead => (format!("Transfer leadership to {server}"), "let"),
            _ => (format!("{} {title}", action.verb.label()), ""),
        };
        all.push(Entry { also, ..entry(Group::Do, icon, &name, about, action.command()) });
    }
    all
}

/// Lists the entries that cut a link, once the query names two servers. There are too many to list
/// all.
fn links(world: &World, typed: &str) -> Vec<Entry> {
    let words = typed.split_whitespace();
    let named: Vec<ServerId> =
        words.filter_map(|word| word.to_ascii_uppercase().parse().ok()).collect();
    let [one, other] = named[..] else { return Vec::new() };
    if one == other || world.node(one).is_none() || world.node(other).is_none() {
        return Vec::new();
    }
    let cut = |(from, to): (ServerId, ServerId)| {
        let name = format!("Cut the link from {from} to {to}");
        let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
        act(Icon::Cut, &name, "one way", Action::Cut { from, to })
    };
    [(one, other), (other, one)].map(cut).to_vec()
}

/// Lists the definitions of the glossary terms in the query, and a link to a term's live value.
fn terms(world: &World, typed: &str) -> Vec<Entry> {
    let terms = glossary::look_up(typed);
    let show = |name: &str, about: &str, command| Entry {
        is_on_term: true,
        ..entry(Group::Show, Icon::Show, name, about, command)
    };
    let server = leader_id(world, Needs::Role).or_else(|| Some(world.nodes().next()?.0));
    let live = terms.iter().find(|term| term.is_server_state()).zip(server).map(|(term, id)| {
        let select = Command::Select(Some(Selection::Server(id)));
        show(&format!("{} of {id}", term.paper), "its value now", select)
    });
    let open_glossary = Command::Show(Some(Panel::Glossary));
    let meanings = terms.iter().map(|term| show(term.paper, term.meaning, open_glossary.clone()));
    meanings.chain(live).collect()
}
