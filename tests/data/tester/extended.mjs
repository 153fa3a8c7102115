// Adds pre-votes and snapshots to the class of raft.mjs, which the test renames to BasicRaft.
// The second argument chooses how they are spelled.
/* global BasicRaft, bug */

const SPELLING = {
  paper: {
    ask: { type: "preVote" },
    answer: { type: "preVoteReply" },
    snapshot: ({ index, term, data }) => ({ lastIncludedIndex: index, lastIncludedTerm: term, data }),
    installed: { type: "installSnapshotReply" },
  },
  flags: {
    ask: { type: "requestVote", pre_vote: true },
    answer: { type: "requestVoteReply", pre_vote: true },
    snapshot: (snapshot) => ({ snapshot }),
    installed: { type: "appendEntriesReply", success: true },
  },
  unnamed: {
    ask: { type: "canvass" },
    answer: { type: "canvassed" },
    snapshot: ({ index, term, data }) => ({ last_index: index, last_term: term, data }),
    installed: { type: "installSnapshotReply", success: true },
  },
  unknown: {
    ask: { type: "requestVote", trial: true },
    answer: { type: "requestVoteReply", trial: true },
    snapshot: ({ index, term, data }) => ({ upTo: index, era: term, data }),
    installed: { type: "appendEntriesReply", success: true },
  },
}[process.argv[3]];

const fits = (body, fields) => Object.entries(fields).every(([name, value]) => body[name] === value);

export class Raft extends BasicRaft {
  constructor(io) {
    super(io);
    this.restore();
  }

  // The last compacted entry holds the store, and those before it are empty.
  restore() {
    this.base = Math.max(0, this.log.findIndex((entry) => entry.data));
    this.store = new Map(this.log[this.base].data);
    this.commitIndex = this.lastApplied = this.base;
  }

  compact(index, term, data, rest) {
    this.log = [...Array(index).fill({}), { term, data }, ...rest];
    this.saveLog();
    this.restore();
  }

  commit(commitIndex) {
    super.commit(commitIndex);
    const index = this.lastApplied;
    if (index < this.base + 3 || index > this.lastIndex) return;
    this.compact(index, this.log[index].term, [...this.store], this.log.slice(index + 1));
  }

  onWake() {
    if (this.role === "leader") return super.onWake();
    this.supporters = new Set([this.io.id]);
    this.resetTimer();
    const last = { lastLogIndex: this.lastIndex, lastLogTerm: this.log.at(-1).term };
    for (const peer of this.io.peers) this.io.send(peer, { ...SPELLING.ask, term: this.term + 1, ...last });
  }

  onMessage(src, body) {
    if (fits(body, SPELLING.ask)) {
      const lead = body.lastLogTerm - this.log.at(-1).term || body.lastLogIndex - this.lastIndex;
      const voteGranted = body.term > this.term && (lead >= 0 || bug("no-election-restriction"));
      this.io.send(src, { ...SPELLING.answer, term: voteGranted ? body.term : this.term, voteGranted });
    } else if (!fits(body, SPELLING.answer)) {
      super.onMessage(src, body);
    } else if (!body.voteGranted) {
      super.onMessage(src, { ...body, type: "requestVoteReply" });
    } else if (this.supporters && body.term === this.term + 1 && this.isMajority(this.supporters.add(src).size)) {
      this.supporters = null;
      super.onWake();
    }
  }

  replicate(peer) {
    if (this.nextIndex[peer] > this.base) return super.replicate(peer);
    const fields = SPELLING.snapshot({ index: this.base, ...this.log[this.base] });
    this.io.send(peer, { type: "installSnapshot", term: this.term, ...fields });
  }

  appendEntries(src, body) {
    if (body.term < this.term || body.prevLogIndex >= this.base) return super.appendEntries(src, body);
    const entries = body.entries.slice(this.base - body.prevLogIndex);
    super.appendEntries(src, { ...body, prevLogIndex: this.base, prevLogTerm: this.log[this.base].term, entries });
  }

  installSnapshot(src, { term, ...fields }) {
    if (term < this.term) return;
    delete fields.type;
    const [index, lastTerm, data] = Object.values(fields.snapshot ?? fields);
    [this.role, this.leader] = ["follower", src];
    this.resetTimer();
    if (index > this.lastApplied) {
      this.compact(index, lastTerm, data, this.log[index]?.term === lastTerm ? this.log.slice(index + 1) : []);
    }
    this.io.send(src, { ...SPELLING.installed, term, index });
  }

  installSnapshotReply(src, body) {
    this.appendEntriesReply(src, { ...body, success: true });
  }
}
