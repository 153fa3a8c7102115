//! Parses the lines that `raftbank test` writes about faults and clients, such as `000412ms CUT n0
//! -> n1`.

use crate::context::Detail;
use crate::event::EventKind;
use crate::read::line::Line;
use crate::read::output::Output;
use crate::read::time;

/// Parses `TIMEms KIND first`, with an optional `-> second`. Nodes are `n0`, `n1`, …, and clients
/// `c0`, `c1`, ….
pub(super) fn parse(line: &Line, out: &mut Output) -> Option<()> {
    let mut words = line.text.split(' ');
    let time = words.next().filter(|word| word.ends_with("ms"))?;
    let (kind, first) = (words.next()?, words.next()?);
    let second = words.next().filter(|word| *word == "->").and(words.next());
    let client = |name: &str| numbered(name, "c");
    // A request comes from a client, so its event belongs to the node that receives it.
    let speaker = if kind == "REQUEST" { second? } else { first };
    numbered(speaker, "n")?;
    out.speaker(speaker)?;
    out.time(time::counter(time)?);
    let detail = match kind {
        // A node's notes may look like anything.
        "NOTE" => None,
        "BOOT" => Some(Detail::Boot),
        "CUT" => Some(Detail::LinkCut { to: out.server(second?)? }),
        "DEGRADE" => Some(Detail::LinkDegraded { to: out.server(second?)? }),
        "MEND" => Some(Detail::LinkMended { to: out.server(second?)? }),
        "LOST" => Some(Detail::Lost { message: numbered(words.next()?, "packet=")? }),
        "REQUEST" => Some(Detail::Request { client: client(first)? }),
        "ANSWER" => Some(Detail::Answer { client: client(second?)? }),
        _ => return None,
    };
    out.event_with(EventKind::Note, detail);
    Some(())
}

fn numbered(word: &str, prefix: &str) -> Option<u32> {
    word.strip_prefix(prefix)?.parse().ok()
}
