// Raft as in Figure 2 of the paper, for the JavaScript starter: it replaces the starter's class.
// An argument plants one of the bugs that are named in the calls of `bug`.

const bug = (name) => process.argv[2] === name;

const ELECTION_TIMEOUT = 150;
const HEARTBEAT = 50;
const BATCH = 8;

export class Raft {
  constructor(io) {
    this.io = io;
    this.term = io.disk.vote?.term ?? 0;
    this.votedFor = io.disk.vote?.votedFor ?? null;
    this.log = [{ term: 0 }, ...(io.disk.log ?? [])];
    this.role = "follower";
    this.leader = null;
    this.commitIndex = 0;
    this.lastApplied = 0;
    this.store = new Map();
    this.resetTimer();
  }

  get lastIndex() {
    return this.log.length - 1;
  }

  isMajority(count) {
    return 2 * count > this.io.peers.length + 1;
  }

  resetTimer() {
    this.io.wakeAt = this.io.now + Math.floor(ELECTION_TIMEOUT * (1 + this.io.random()));
  }

  saveVote() {
    const term = bug("term-not-saved") ? 0 : this.term;
    this.io.save("vote", { term, votedFor: bug("vote-not-saved") ? null : this.votedFor });
  }

  saveLog() {
    this.io.save("log", this.log.slice(1));
  }

  onWake() {
    if (this.role === "leader") return this.replicateToAll();
    this.term += 1;
    [this.role, this.votedFor, this.leader, this.votes] = ["candidate", this.io.id, null, []];
    this.saveVote();
    this.resetTimer();
    const last = { lastLogIndex: this.lastIndex, lastLogTerm: this.log.at(-1).term };
    for (const peer of this.io.peers) this.io.send(peer, { type: "requestVote", term: this.term, ...last });
    this.countVote(this.io.id);
  }

  onMessage(src, body) {
    if (["read", "write", "cas"].includes(body.type)) return this.request(src, body);
    if (body.type === "forward") return this.request(body.client, body.request);
    if (body.term > this.term) {
      if (this.role === "leader") this.resetTimer();
      [this.term, this.role, this.votedFor, this.leader] = [body.term, "follower", null, null];
      this.saveVote();
    }
    this[body.type](src, body);
  }

  requestVote(src, { term, lastLogIndex, lastLogTerm }) {
    const ownTerm = this.log.at(-1).term;
    let isUpToDate = lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= this.lastIndex);
    if (bug("no-election-restriction")) isUpToDate = true;
    if (bug("compares-log-length-only")) isUpToDate = lastLogIndex >= this.lastIndex;
    const isFree = this.votedFor === null || this.votedFor === src || bug("votes-twice");
    const voteGranted = term === this.term && isFree && isUpToDate;
    if (voteGranted) {
      this.votedFor = src;
      this.saveVote();
      if (this.role !== "leader") this.resetTimer();
    }
    this.io.send(src, { type: "requestVoteReply", term: this.term, voteGranted });
  }

  requestVoteReply(src, { term, voteGranted }) {
    const isCurrent = term === this.term || bug("counts-old-votes");
    if (this.role === "candidate" && isCurrent && voteGranted) this.countVote(src);
  }

  countVote(voter) {
    if (!this.votes.includes(voter) || bug("counts-a-vote-twice")) this.votes.push(voter);
    if (!this.isMajority(this.votes.length)) return;
    [this.role, this.leader] = ["leader", this.io.id];
    this.nextIndex = Object.fromEntries(this.io.peers.map((peer) => [peer, this.lastIndex + 1]));
    this.matchIndex = Object.fromEntries(this.io.peers.map((peer) => [peer, 0]));
    this.replicateToAll();
  }

  request(client, request) {
    if (this.role !== "leader") {
      if (this.leader === null) return this.io.reply(client, request, { type: "error", code: 11 });
      return this.io.send(this.leader, { type: "forward", client, request });
    }
    if (request.type === "read" && bug("reads-locally")) {
      return this.io.reply(client, request, this.apply(request));
    }
    this.log.push({ term: this.term, client, request });
    this.saveLog();
    if (request.type === "write" && bug("answers-before-commit")) {
      this.io.reply(client, request, { type: "write_ok" });
    }
    this.replicateToAll();
    this.advanceCommit();
  }

  replicateToAll() {
    this.io.peers.forEach((peer) => this.replicate(peer));
    this.io.wakeAt = this.io.now + HEARTBEAT;
  }

  replicate(peer) {
    const next = this.nextIndex[peer];
    this.io.send(peer, {
      type: "appendEntries",
      term: this.term,
      prevLogIndex: next - 1,
      prevLogTerm: this.log[next - 1].term,
      entries: this.log.slice(next, next + BATCH),
      leaderCommit: this.commitIndex,
    });
  }

  appendEntries(src, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    const reply = (success, index) =>
      this.io.send(src, { type: "appendEntriesReply", term: this.term, success, index });
    if (term < this.term) return reply(false, prevLogIndex);
    [this.role, this.leader] = ["follower", src];
    this.resetTimer();
    if (prevLogIndex > this.lastIndex) return reply(false, this.lastIndex + 1);
    if (this.log[prevLogIndex].term !== prevLogTerm && !bug("no-previous-term-check")) {
      return reply(false, prevLogIndex);
    }
    const lastNew = prevLogIndex + entries.length;
    if (bug("acknowledges-before-saving")) reply(true, lastNew);
    const isNew = entries.some((entry, offset) => this.log[prevLogIndex + 1 + offset]?.term !== entry.term);
    if (isNew || (bug("always-truncates") && this.lastIndex > lastNew)) {
      this.log.splice(prevLogIndex + 1, Infinity, ...entries);
      this.saveLog();
    }
    if (!bug("acknowledges-before-saving")) reply(true, lastNew);
    this.commit(Math.min(leaderCommit, bug("commits-beyond-the-append") ? this.lastIndex : lastNew));
  }

  appendEntriesReply(src, { term, success, index }) {
    if (this.role !== "leader" || (term !== this.term && !bug("counts-old-acknowledgements"))) return;
    if (success) {
      this.matchIndex[src] = Math.max(this.matchIndex[src], Math.min(index, this.lastIndex));
      this.nextIndex[src] = this.matchIndex[src] + 1;
      this.advanceCommit();
    } else if (index < this.nextIndex[src] && index > this.matchIndex[src]) {
      this.nextIndex[src] = index;
      this.replicate(src);
    }
  }

  advanceCommit() {
    for (let index = this.lastIndex; index > this.commitIndex; index--) {
      const copies = 1 + this.io.peers.filter((peer) => this.matchIndex[peer] >= index).length;
      const isOwn = this.log[index].term === this.term || bug("commits-old-terms");
      if (isOwn && this.isMajority(copies)) return this.commit(index);
    }
  }

  commit(index) {
    this.commitIndex = Math.max(this.commitIndex, index);
    while (this.lastApplied < Math.min(this.commitIndex, this.lastIndex)) {
      const { client, request } = this.log[++this.lastApplied];
      const answer = this.apply(request);
      if (this.role === "leader") this.io.reply(client, request, answer);
    }
  }

  apply({ type, key, value, from, to }) {
    if (type !== "write" && !this.store.has(key)) return { type: "error", code: 20 };
    if (type === "read") return { type: "read_ok", value: this.store.get(key) };
    if (type === "cas" && this.store.get(key) !== from) return { type: "error", code: 22 };
    this.store.set(key, type === "cas" ? to : value);
    return { type: `${type}_ok` };
  }
}
