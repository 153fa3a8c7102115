//! Determines the speaker (the printing server) of lines that do not name it, and gives the servers
//! their final numbers.
//!
//! Group 0 is the unnamed Raft group, the only one in most logs.

use super::identity::{DisplayNames, only};
use crate::context::{Context, Detail, Format, Servers};
use crate::event::{EventKind, Server};
use crate::log::{Log, SourceFile};
use crate::read::names::{MAX_SERVERS, Names, compare, is_name_character};
use crate::read::output::Groups;
use crate::read::{Origin, Records, UnreadLine};
use raftbank_text::count;
use std::collections::{BTreeMap, BTreeSet};

/// The speaker state of one stream and Raft group.
#[derive(Default)]
struct Stream {
    /// Whether the speaker changed within one process. An etcd member that is added again gets a new
    /// ID, and goes on printing to its file.
    is_shared: bool,
    /// Whether a new process began since the last line that named its speaker.
    has_launched: bool,
    current: Option<Server>,
    /// Events that will get the speaker of the next line that names one.
    waiting: Vec<usize>,
}

/// Drops free text that names no server, and marks such a line of a pattern as a guess. A whole
/// cluster may have printed those lines, and two leaders would then pass for one.
///
/// A prefix names its server, and so does one of several files, unless two servers print to it.
pub(super) fn doubt_nameless(records: &mut Records, log: &mut Log) {
    let is_nameless = |origin: &Origin, context: &Context| {
        !origin.has_speaker && matches!(context.format, Format::Prose | Format::Pattern)
    };
    let Records { events, contexts, origins, streams, unread, skipped, .. } = records;
    if !origins.iter().zip(&*contexts).any(|(origin, context)| is_nameless(origin, context)) {
        return;
    }
    let file_labels = labels(&log.files);
    let label_of = |origin: &Origin| {
        let stream = &streams[origin.stream as usize];
        stream.source.as_deref().unwrap_or(&file_labels[stream.file])
    };
    let mut named: BTreeMap<&str, Servers> = BTreeMap::new();
    for (event, origin) in events.iter().zip(&*origins) {
        named
            .entry(label_of(origin))
            .or_default()
            .extend(origin.has_speaker.then_some(event.server));
    }

    let mut kept = vec![true; events.len()];
    let mut dropped = Vec::new();
    for (position, (origin, context)) in origins.iter().zip(contexts).enumerate() {
        let has_prefix = streams[origin.stream as usize].source.is_some();
        let is_one_servers = (has_prefix || named.len() > 1) && named[label_of(origin)].len() < 2;
        if !is_nameless(origin, context) || is_one_servers {
            continue;
        }
        context.is_guess = true;
        if context.format == Format::Prose {
            let line = events[position].line;
            // Wins and notes have their shapes already.
            if !matches!(events[position].kind, EventKind::Lead { .. } | EventKind::Note) {
                unread.add_shape(line, &log.message_at(line, context));
            }
            dropped.push(line);
            kept[position] = false;
        }
    }
    *skipped += dropped.len();
    log.notices.extend(dropped.first().map(|first| {
        let lines = count(dropped.len(), "line");
        format!(
            "No server's name was recognised in {lines} about Raft, from {} on. Give a pattern with \
             {{server}} to show where the name is.",
            log.place(*first)
        )
    }));
    records.retain(&kept);
}

/// Attributes each line without a speaker to the last server named in its stream, or to the next
/// one after a start. If several servers share the stream, the result is marked as a guess.
pub(super) fn resolve(records: &mut Records, groups: &mut Groups, files: &[SourceFile]) {
    if records.origins.iter().all(|origin| origin.has_speaker) {
        return;
    }

    // Follow each stream. After a start, lines wait for the new process to name itself.
    let Records { events, contexts, origins, .. } = records;
    let mut streams: BTreeMap<(u32, u16), Stream> = BTreeMap::new();
    for (position, origin) in origins.iter().enumerate() {
        let stream = streams.entry((origin.stream, origin.group)).or_default();
        if origin.has_speaker {
            let speaker = events[position].server;
            let is_new = std::mem::take(&mut stream.has_launched);
            stream.is_shared |= !is_new && stream.current.is_some_and(|current| current != speaker);
            stream.current = Some(speaker);
            stream.waiting.drain(..).for_each(|waiting| events[waiting].server = speaker);
            continue;
        }
        let is_launch = contexts[position].detail == Some(Detail::Launch);
        let is_start = is_launch || matches!(events[position].kind, EventKind::Start { .. });
        stream.has_launched |= is_launch;
        match stream.current {
            // The process ended before it named itself.
            Some(speaker) if events[position].kind == EventKind::Crash => {
                for waiting in stream.waiting.drain(..).chain([position]) {
                    events[waiting].server = speaker;
                }
            }
            Some(speaker) if !is_start && stream.waiting.is_empty() => {
                events[position].server = speaker
            }
            _ => stream.waiting.push(position),
        }
    }
    let file_labels = labels(files);
    let mut unnamed = Vec::new();
    let label_of = |number: u32| {
        let origin = &records.streams[number as usize];
        origin.source.as_deref().unwrap_or(&file_labels[origin.file])
    };
    // A rotated file may never name its server, while another file of that name does.
    let mut by_label: BTreeMap<_, Servers> = BTreeMap::new();
    for ((number, group), stream) in streams.iter().filter(|(_, stream)| !stream.is_shared) {
        by_label.entry((label_of(*number), *group)).or_default().extend(stream.current);
    }

    // Lines that are still waiting get the stream's last speaker, or that of a file with the same
    // name, or else a server named after the file or prefix.
    for ((number, group), stream) in &streams {
        let label = label_of(*number);
        let sibling = by_label.get(&(label, *group)).and_then(|speakers| only(speakers.iter()));
        let names = &mut groups.names[usize::from(*group)].1;
        match stream.current.or(sibling).or_else(|| names.label(label).ok()) {
            Some(speaker) => {
                stream.waiting.iter().for_each(|waiting| events[*waiting].server = speaker)
            }
            None => unnamed.extend(&stream.waiting),
        }
    }

    // In a stream of several servers, the speaker is only a guess.
    for ((event, context), origin) in events.iter_mut().zip(contexts).zip(&*origins) {
        if !origin.has_speaker && streams[&(origin.stream, origin.group)].is_shared {
            context.is_guess = true;
            // On the wrong server, these would be a second leader or a death.
            let is_telling = matches!(
                event.kind,
                EventKind::Lead { .. } | EventKind::Start { .. } | EventKind::Crash
            ) || matches!(
                context.detail,
                Some(Detail::Unreachable { .. } | Detail::Launch | Detail::QuorumLost)
            );
            if is_telling && context.format.is_production() {
                let is_win = matches!(event.kind, EventKind::Lead { .. });
                let unread = UnreadLine { number: event.line, has_known_logger: false };
                records.unread_lines.extend(is_win.then_some(unread));
                event.kind = EventKind::Note;
                context.detail = None;
            }
        }
    }
    records.unread_lines.sort_by_key(|line| line.number);
    records.discard_events(&unnamed.into_iter().collect());
    match_addresses(records, &mut groups.names[0].1);
}

/// Matches file names to addresses. HashiCorp's JSON names no speaker, so a server appears under
/// its file's name and, in the others' lines, under its address. Its own address is the only one
/// that it never mentions as a peer.
fn match_addresses(records: &Records, names: &mut Names) {
    // Collect the peers that each speaker mentions.
    let mut peers: BTreeMap<Server, Servers> = BTreeMap::new();
    let mut addresses = Servers::default();
    let mut self_named = Servers::default();
    let mut voters = 0;
    for (position, origin) in (0..).zip(&records.origins) {
        let (event, context) = records.at(position);
        if context.format != Format::HashiCorp {
            continue;
        }
        let named: Servers =
            context.named(event).iter().filter_map(|server| names.target(server)).collect();
        self_named.extend(origin.has_speaker.then_some(event.server));
        let own = peers.entry(event.server).or_default();
        match (event.kind, context.detail) {
            // A candidate counts its own vote.
            (EventKind::Received(_), _) | (_, Some(Detail::PreVoteAnswerReceived { .. })) => {
                continue;
            }
            // These may name the speaker itself.
            (_, Some(Detail::MemberAdded { .. } | Detail::MemberRemoved { .. })) => continue,
            (_, Some(Detail::Members(members))) => voters = voters.max(members.len()),
            (_, Some(Detail::LeaderIs { .. })) => {}
            _ => own.extend(named.iter().filter(|server| *server != event.server)),
        }
        addresses.extend(named.iter());
    }

    // `open` are the speakers known only by their files, and `free` the addresses that no speaker
    // has.
    let mut open: Vec<Server> =
        peers.keys().copied().filter(|server| !self_named.contains(*server)).collect();
    let mut free: Vec<Server> =
        addresses.iter().filter(|address| !peers.contains_key(address)).collect();
    // Unless all addresses are known, a server's own may be one that no line mentions.
    if free.len() + self_named.len() < voters.max(peers.len()) {
        return;
    }

    // Each match removes an address, which may leave just one for another speaker.
    loop {
        let with_address = |label: &Server| {
            let address = only(free.iter().filter(|address| !peers[label].contains(**address)))?;
            (peers[label].len() > 1).then_some((*label, *address))
        };
        let Some((label, address)) = open.iter().find_map(with_address) else { return };
        names.merge(address, label);
        open.retain(|other| *other != label);
        free.retain(|other| *other != address);
    }
}

/// Derives a server name from each file name. `a.log` and `a.log.1.gz` get the same name; the
/// folder is included if both `a/consul.log` and `b/consul.log` exist.
fn labels(files: &[SourceFile]) -> Vec<String> {
    let split = |file: &SourceFile| {
        let (folder, name) = file.name.rsplit_once(['/', '\\']).unwrap_or(("", &file.name));
        let extensions = [".log", ".txt", ".json", ".ndjson", ".out", ".gz"];
        let end = extensions.into_iter().filter_map(|extension| name.find(extension)).min();
        (folder.to_owned(), name[..end.unwrap_or(name.len())].to_owned())
    };
    let mut folders: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (folder, stem) in files.iter().map(split) {
        folders.entry(stem).or_default().insert(folder);
    }
    let label = |(folder, stem): (String, String)| {
        let label = if folders[&stem].len() > 1 { format!("{folder}/{stem}") } else { stem };
        let label = label.replace(|character| !is_name_character(character), "_");
        // Keep only the end of a long path, so that it fits the limit on a name's length.
        let label = &label[label.ceil_char_boundary(label.len().saturating_sub(200))..];
        if label.contains(char::is_alphanumeric) { label } else { "server" }.to_owned()
    };
    files.iter().map(split).map(label).collect()
}

/// The names of the servers by their final numbers.
pub(super) struct Naming {
    pub servers: Vec<String>,
    /// Separate names for each Raft group, if the total exceeds [`MAX_SERVERS`].
    by_group: Option<Vec<Vec<String>>>,
}

impl Naming {
    pub(super) fn of_group(&self, group: usize) -> Option<Vec<String>> {
        Some(self.by_group.as_ref()?[group].clone())
    }
}

/// Renumbers the servers that occur in events, in the order of their names.
pub(super) fn renumber(records: &mut Records, groups: &Groups, shown: &DisplayNames) -> Naming {
    // Find the servers that each group's events mention. An event that mentions one beyond the
    // limit is discarded.
    let resolved: Vec<_> = groups.names.iter().map(|(_, names)| names.resolved()).collect();
    let mut used = vec![Servers::default(); resolved.len()];
    let mut nameless = BTreeSet::new();
    for (position, origin) in records.origins.iter().enumerate() {
        let group = usize::from(origin.group);
        let (event, context) = records.at(position as u32);
        let servers = context.named(event);
        if servers.iter().all(|server| resolved[group][server.index()].is_some()) {
            used[group].extend(servers.iter());
        } else {
            used[group].insert(Server(0));
            nameless.insert(position);
        }
    }
    records.discard_events(&nameless);

    // All groups share one list of names if it fits the limit.
    let names_of = |group: usize| {
        let names = &resolved[group];
        used[group].iter().filter_map(move |server| names[server.index()])
    };
    let mut all = sorted((0..resolved.len()).flat_map(names_of));
    all.sort_by(|one, other| {
        compare(shown.get(one).unwrap_or(one), shown.get(other).unwrap_or(other))
    });
    let naming = if all.len() <= MAX_SERVERS {
        Naming { servers: all, by_group: None }
    } else {
        let by_group: Vec<_> = (0..resolved.len()).map(|group| sorted(names_of(group))).collect();
        let most = by_group.iter().map(Vec::len).max().unwrap_or_default();
        let servers = (1..=most).map(|number| format!("peer {number}")).collect();
        Naming { servers, by_group: Some(by_group) }
    };

    // Map each group's old numbers to the new ones, and rewrite the events.
    let numbers = resolved.iter().enumerate().map(|(group, old)| {
        let names = naming.by_group.as_ref().map_or(&naming.servers, |by_group| &by_group[group]);
        let number = |name: &Option<&str>| names.iter().position(|known| Some(&**known) == *name);
        old.iter().map(|name| Server(number(name).unwrap_or_default() as u8)).collect()
    });
    let numbers: Vec<Vec<Server>> = numbers.collect();
    let Records { events, contexts, origins, .. } = records;
    for ((event, context), origin) in events.iter_mut().zip(contexts).zip(origins) {
        let new = |server: Server| numbers[usize::from(origin.group)][server.index()];
        event.server = new(event.server);
        if let EventKind::Sent(message) | EventKind::Received(message) = &mut event.kind {
            message.peer = new(message.peer);
        }
        match &mut context.detail {
            Some(Detail::Members(members)) => *members = members.iter().map(new).collect(),
            Some(detail) => detail.peer_mut().into_iter().for_each(|peer| *peer = new(*peer)),
            None => {}
        }
    }
    naming
}

/// Warns if a production server is known only by its file or ID, and may be one that others mention.
pub(super) fn notice(records: &Records, ids: &[String], names: &[String]) -> Option<String> {
    let (mut speakers, mut identified) = (Servers::default(), Servers::default());
    let mut peers = [Servers::default(); MAX_SERVERS];
    for (position, origin) in (0..).zip(&records.origins) {
        let (event, context) = records.at(position);
        if context.format.is_production() && origin.group == 0 {
            let named = context.named(event);
            speakers.insert(event.server);
            let is_stated = |server: &Server| origin.has_speaker || *server != event.server;
            identified.extend(named.iter().filter(is_stated));
            // A leader may name itself, and so may a list or a change of members.
            if !matches!(
                context.detail,
                Some(
                    Detail::LeaderIs { .. }
                        | Detail::Members(_)
                        | Detail::MemberAdded { .. }
                        | Detail::MemberRemoved { .. }
                )
            ) {
                peers[event.server.index()].extend(named.iter());
            }
        }
    }

    // A speaker without an ID may be any server that never prints and that it does not mention.
    let unnamed = speakers.iter().find(|own| {
        let may_be = |other| !speakers.contains(other) && !peers[own.index()].contains(other);
        !identified.contains(*own) && identified.iter().any(may_be)
    });
    if let Some(name) = unnamed.and_then(|server| names.get(server.index())) {
        return Some(format!(
            "The server that printed the lines of {name} was not identified, so it may be counted twice."
        ));
    }
    // HashiCorp's warnings name a peer by its address, or by an ID that no line may link to that.
    let is_hashicorp = records.contexts.first()?.format == Format::HashiCorp;
    let mut silent = identified.iter().filter(|server| is_hashicorp && !speakers.contains(*server));
    let id = silent.find_map(|server| ids.get(server.index()).filter(|id| !id.contains(':')))?;
    Some(format!("No address was recognised for {id}, so it may be counted twice."))
}

fn sorted<'a>(names: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut names: Vec<_> = names.collect::<BTreeSet<_>>().into_iter().map(str::to_owned).collect();
    names.sort_by(|one, other| compare(one, other));
    names
}
