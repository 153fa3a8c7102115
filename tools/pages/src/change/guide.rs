//! The text of Change Raft's guide: the language, its functions, and where the script differs from
//! the paper. Backticks mark code.

/// The spellings that people who know Go, Python or JavaScript get wrong first.
pub(crate) const LANGUAGE: &str = "The script is written in Rhai, which resembles Rust and \
    JavaScript. `let` declares a variable, `fn` a function, `[1, 2]` a list and `#{ term: 1 }` a \
    map. `None` is no value, `/` divides whole numbers, and `//` starts a comment. `this` is one \
    server, with the variables of `initial_state()`. Call a function that uses them as \
    `this.name()`.";

/// Calls that a script can make, each with what it does.
pub(crate) const FUNCTIONS: [(&[&str], &str); 12] = [
    (&["this.id", "this.peers"], "this server’s name, and the list of the others’"),
    (&["this.log[i]"], "the entry at index `i`, with its `term` and `command`"),
    (&["this.log.lastIndex", "this.log.lastTerm"], "the end of the log; 0 if it is empty"),
    (&["this.log.append(entry)"], "adds an entry at the end"),
    (&["this.log.delete_from(i)"], "deletes entry `i` and all that follow it"),
    (&["this.log.entries_after(i, room)"], "lists at most `room` entries after index `i`"),
    (&["empty_log()"], "makes a log without entries"),
    (
        &["send_request_vote(peer, args)", "send_append_entries(peer, args)"],
        "sends a request. The receiver’s handler returns the reply, or nothing",
    ),
    (
        &["apply(i, entry)", "answer_client(command)"],
        "applies an entry to this server’s bank; tells its client “paid”",
    ),
    (&["min(a, b)", "max(a, b)", "abs(a)", "range(a, b)"], "numbers. A range ends before `b`"),
    (
        &["list.len()", "a in list", "list.push(a)", "list.pop()", "list.sort()", "list.reverse()"],
        "lists, which start at position 0",
    ),
    (&["map.len()", "key in map", "map.keys()", "map.values()", "map.remove(key)"], "maps"),
];

/// The ways in which the unchanged script is not the paper's Figure 2.
pub(crate) const DIFFERENCES: [&str; 5] = [
    "There are no timers. The search calls `on_election_timeout` and `on_heartbeat` whenever it \
     likes, so nothing resets a timeout, and a new leader sends nothing by itself.",
    "`on_heartbeat` sends every AppendEntries, also the retry after a refusal. `room` limits its \
     entries.",
    "A reply comes with the request that it answers, and is ignored if that is from an earlier \
     term. Figure 2 leaves this unsaid.",
    "A late reply can lower `matchIndex`. In Figure 2 it only rises.",
    "The script spells out `role` and `votes`, and gives `log[0]` the term 0. A server that does \
     not lead ignores a client.",
];
