//! Figure 2 in other styles. Each rewrite is as correct as the original, so none may be refused or
//! accused.

use super::with_lines;
use crate::search::{FULL_BUDGET, search_within};
use test_effort::effort;

#[rustfmt::skip]
const REWRITES: [(&str, &[(usize, &str)]); 25] = [
    ("None as less than any index", &[(78, "this.matchIndex[peer] = None;")]),
    ("a number for nobody", &[(70, "if reply.voteGranted && peer != -1 && peer !in [0] && peer !in this.votes { this.votes.push(peer); }")]),
    ("strings that resemble roles", &[
        (92, r#"term: this.currentTerm, "leaderId": this.id, "leader": this.id, role: "leaders","#),
        (102, r#"if "leaderId" in args && args.role == "leaders" && args["leaderId"] == args.leader { this.role = "follower"; }"#),
    ]),
    ("a method of a list", &[
        (70, "if reply.voteGranted { this.votes.add(peer); }"),
        (0, "fn add(item) { if item !in this { this.push(item); } }"),
    ]),
    ("methods of a number, a map and a log", &[
        (43, "this.currentTerm.bump();"),
        (85, "this.log.add(this.currentTerm, command);"),
        (123, "this.matchIndex.put(peer, args.prevLogIndex + args.entries.len());"),
        (0, "fn bump() { this += 1; } fn put(key, value) { this[key] = value; }"),
        (0, "fn add(term, command) { this.add_entry(#{ term: term, command: command }); }"),
        (0, "fn add_entry(entry) { append(this, entry); }"),
    ]),
    ("a method of an entry in the log", &[
        (85, "this.log.append(#{ term: 0, command: command }); this.log[this.log.lastIndex].stamp(this.currentTerm);"),
        (0, "fn stamp(term) { this.term = term; }"),
    ]),
    ("changes inside a variable", &[
        (77, "this.nextIndex[peer] = this.log.lastIndex; this.nextIndex[peer] += 1;"),
        (85, "this.log.append(#{ term: 0, command: command }); this.log[this.log.lastIndex].term = this.currentTerm;"),
    ]),
    ("a method that returns a changed copy", &[
        (37, "fn is_majority(count) { count > this.peers.plus(this.id).len() / 2 }"),
        (0, "fn plus(item) { this.push(item); this }"),
    ]),
    ("copies that are assigned back", &[
        (70, "let votes = this.votes; if reply.voteGranted && peer !in votes { push(votes, peer); } this.votes = votes;"),
        (85, "let log = this.log; log.append(#{ term: this.currentTerm, command: command }); this.log = log;"),
        (43, "let currentTerm = this.currentTerm + 1; this.currentTerm = currentTerm;"),
    ]),
    ("a helper that returns its changed argument", &[
        (70, "if reply.voteGranted { this.votes = including(this.votes, peer); }"),
        (0, "fn including(list, item) { if item !in list { list += item; } list }"),
    ]),
    ("copies for counting", &[
        (37, "fn is_majority(count) { let all = this.peers; all.push(this.id); 2 * count > all.len() }"),
        (133, "let held = this.matchIndex; held[this.id] = this.log.lastIndex; let copies = 0;"),
        (134, "for index in held.values() {"),
        (135, "if index >= N { copies += 1; }"),
    ]),
    ("a median", &[
        (132, "let held = this.matchIndex.values(); held.push(this.log.lastIndex); held.sort(); held.reverse(); for N in [held[held.len() / 2]] {"),
        (138, "if N > this.commitIndex { this.commitIndex = N; }"),
    ]),
    ("the server as a parameter", &[
        (71, "if this.is_majority(len(this.votes)) { promote(this); }"),
        (62, "let rf = this; rf.votedFor = args.candidateId;"),
        (0, "fn promote(self) { self.votes.clear(); self.become_leader(); }"),
    ]),
    ("switch", &[
        (41, r#"switch this.role { "follower" | "candidate" => {} _ => { return; } }"#),
        (58, "switch this.votedFor { None => {} _ => if this.votedFor != args.candidateId { return refuse; } }"),
        (122, "if switch reply.success { true => 1, false => 0 } == 1 {"),
        (127, "this.nextIndex[peer] = switch this.nextIndex[peer] { 0..=1 => 1, _ => this.nextIndex[peer] - 1 };"),
    ]),
    ("results without return", &[
        (37, "fn is_majority(count) { if count > (this.peers.len() + 1) / 2 { true } else { 0 == 1 } }"),
        (63, "#{ term: this.currentTerm, voteGranted: true }"),
        (84, "if !this.leads() { return; }"),
        (0, r#"fn leads() { this.role == "leader"; }"#),
    ]),
    ("a reply that is changed", &[
        (63, "let reply = refuse; reply.voteGranted = true; return reply;"),
        (115, r#"refuse["success"] = true; refuse"#),
    ]),
    ("loops with counters", &[
        (106, "let k = 0; while k < args.entries.len() { let entry = args.entries[k]; k += 1;"),
        (29, "let next = this.lastApplied; while this.commitIndex > next {"),
        (30, "next += 1; this.lastApplied = next;"),
    ]),
    ("a list that is used up", &[
        (106, "let rest = args.entries; rest.reverse(); while rest != [] { let entry = rest.pop();"),
    ]),
    ("whole entries are compared", &[
        (108, "if index <= this.log.lastIndex && this.log[index] != entry { this.log.delete_from(index); }"),
    ]),
    ("names that are compared", &[
        (42, r#"if this.id[0] == 'S' && 'S' == "S" && this.id < "S6" && "S6" != this.id { this.role = "candidate"; }"#),
    ]),
    ("a map of votes", &[
        (45, "this.votes = #{}; this.votes[this.id] = true;"),
        (70, "if reply.voteGranted == true { this.votes[`${peer}`] = true; }"),
    ]),
    ("comments after values", &[
        (58, "if this.votedFor != None // 1\n && this.votedFor != args.candidateId // 2\n { return refuse; }"),
        (37, "fn is_majority(count) {\n count > (this.peers.len() + 1) / 2 // 2 of 3, or 3 of 5\n}"),
        (94, "entries: this.log.entries_after(prevLogIndex, room), leaderCommit: this.commitIndex // 5.3"),
    ]),
    ("locals with the names of the server's variables", &[
        (90, "let nextIndex = this.nextIndex[peer]; let log = this.log; let prevLogIndex = nextIndex - 1;"),
        (41, r#"let role = this.role; if role !in ["follower", "candidate"] { return; }"#),
        (71, "let votes = this.votes.len(); if this.is_majority(votes) { this.become_leader(); }"),
    ]),
    ("entries that are changed before they are used", &[
        (109, "entry.seen = true; entry.remove(\"seen\"); if index > this.log.lastIndex { this.log.append(entry); }"),
    ]),
    ("parentheses and line breaks", &[
        (70, "if (reply.voteGranted && !(peer in this.votes)) {\r\n this\r\n .votes /* é */ .add(peer) // one more\r\n }"),
        (0, "fn add(item) { (this).push(item) }"),
    ]),
];

#[test]
fn no_rewrite_of_figure_2_is_refused_or_accused() {
    let budget = effort(FULL_BUDGET / 100, FULL_BUDGET / 10);
    for (style, changes) in REWRITES {
        let result = search_within(&with_lines(changes), 0, budget, &mut |_| {});
        let evidence = result.map(|report| report.failure.map(|failure| failure.evidence));
        assert_eq!(evidence, Ok(None), "{style}");
    }
}
