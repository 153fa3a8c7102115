//! Parses the ways in which HashiCorp's Raft prints a server or a configuration.

use crate::context::{Detail, Servers};
use crate::event::Server;
use crate::format::production::template::Match;
use crate::read::line::Fields;
use crate::read::output::Output;

/// Parses a server given as an address, as `{Voter ID ADDRESS}`, or as the equivalent JSON object.
pub(super) fn peer(text: &str, out: &mut Output) -> Option<Server> {
    let text = text.trim().trim_matches('"');
    if text.starts_with('{') {
        member(text, out).map(|(server, _)| server)
    } else {
        out.server(text)
    }
}

/// Returns the server whose address is in the first present field of `addresses`, and records the
/// field `id` as its alias.
pub(super) fn peer_in_fields(
    found: &Match,
    addresses: &[&str],
    id: &str,
    out: &mut Output,
) -> Option<Server> {
    let server = peer(&addresses.iter().find_map(|name| found.field(name))?, out)?;
    if let Some(id) = found.field(id) {
        out.alias(&id, server);
    }
    Some(server)
}

/// Parses the voters of `[{Suffrage:Voter ID:a Address:b} …]`. Returns `None` if there are none or
/// the list is truncated.
pub(super) fn voters(list: &str, out: &mut Output) -> Option<Servers> {
    let (list, _) = list.trim_start_matches('[').split_once("}]")?;
    let mut voters = Servers::default();
    for text in list.split('}') {
        let (server, is_voter) =
            member(&format!("{}}}", text.trim_start_matches([' ', ','])), out)?;
        voters.extend(is_voter.then_some(server));
    }
    Some(voters).filter(|voters| !voters.is_empty())
}

/// Parses one member into its server and whether it is a voter.
fn member(text: &str, out: &mut Output) -> Option<(Server, bool)> {
    let mut register = |suffrage: &str, id: &str, address: &str| {
        let server = out.server(address)?;
        out.alias(id, server);
        // JSON may give the suffrage as a number, and 0 is a voter.
        Some((server, matches!(suffrage, "Voter" | "0")))
    };
    if text.starts_with("{\"") {
        let fields = Fields::parse(text)?;
        return register(&fields.get("Suffrage")?, &fields.get("ID")?, &fields.get("Address")?);
    }
    let mut words = text.strip_prefix('{')?.split_once('}')?.0.split(' ');
    let mut next = |label| words.next().map(|word| word.strip_prefix(label).unwrap_or(word));
    register(next("Suffrage:")?, next("ID:")?, next("Address:")?)
}

/// Emits the member that a configuration change adds or removes. JSON may give the command's
/// number.
pub(super) fn change(command: &str, id: &str, address: &str, out: &mut Output) -> Option<()> {
    let detail = match command {
        "AddVoter" | "AddStaging" | "AddNonvoter" | "0" | "1" => {
            Detail::MemberAdded { member: out.server(address)? }
        }
        "RemoveServer" | "3" => Detail::MemberRemoved { member: out.server_by_id(id)? },
        _ => return None,
    };
    out.detail(detail);
    Some(())
}
