// n0 wins term 1 and answers every request. Its third heartbeat names the wrong leader, n2.
// n1 never leads: it only passes on each heartbeat unchanged.
import { createInterface } from "node:readline";

const FOLLOWERS = ["n1", "n2"];
const store = new Map();
let me;
let heartbeats = 0;

const send = (dest, body, src = me) => console.log(JSON.stringify({ src, dest, body }));

function heartbeat() {
  heartbeats += 1;
  const log = { prev_log_index: 0, prev_log_term: 0, entries: [], leader_commit: 0 };
  for (const peer of FOLLOWERS) send(peer, { type: "append", term: 1, leader_id: heartbeats === 3 ? "n2" : "n0", ...log });
}

function execute({ type, key, value, from, to }) {
  if (type !== "write" && !store.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { type: "read_ok", value: store.get(key) };
  if (type === "cas" && store.get(key) !== from) return { type: "error", code: 22 };
  store.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
}

for await (const line of createInterface({ input: process.stdin })) {
  const { src, body } = JSON.parse(line);
  const reply = (fields) => send(src, { ...fields, in_reply_to: body.msg_id });
  const isLeader = heartbeats > 0;
  if (body.type === "init") {
    me = body.node_id;
    reply({ type: "init_ok" });
  } else if (body.type === "vote") {
    send(src, { type: "voted", term: 1, vote_granted: true });
  } else if (body.type === "voted") {
    if (!isLeader) heartbeat();
  } else if (body.type === "append") {
    if (me === "n1") send("n2", body);
  } else if (me !== "n0") {
    send("n0", body, src);
  } else if (isLeader) {
    heartbeat();
    reply(execute(body));
  } else {
    for (const peer of FOLLOWERS) send(peer, { type: "vote", term: 1, last_log_index: 0, last_log_term: 0 });
    reply({ type: "error", code: 11 });
  }
}
