#!/usr/bin/env node
// A node for `raftbank test`. Write your Raft in the class Raft; the rest is plumbing.
//
//     raftbank test --lockstep -- node node.mjs
//
// Runs repeat only if you take time from `io.now` and randomness from `io.random()`.
// Print notes with console.error.

import { createHash } from "node:crypto";
import { createInterface } from "node:readline";

/** @typedef {Record<string, any>} Body */

/**
 * A new one is made at every start, so only `io.disk` survives a crash.
 *
 * So far each node keeps a store of its own, which the tester soon notices.
 * Name your messages' fields as the paper's Figure 2 does, and it checks them too.
 */
class Raft {
  /** @param {IO} io */
  constructor(io) {
    this.io = io;
    /** @type {Map<number, number>} */
    this.store = new Map();
  }

  /**
   * Handles a client's request or another node's message.
   * @param {string} src
   * @param {Body} body
   */
  onMessage(src, body) {
    if (["read", "write", "cas"].includes(body.type)) this.io.reply(src, body, this.apply(body));
  }

  /** Runs once `io.now` has reached `io.wakeAt`. */
  onWake() {}

  /**
   * The state machine.
   * @param {Body} request
   * @returns {Body}
   */
  apply({ type, key, value, from, to }) {
    if (type !== "write" && !this.store.has(key)) return { type: "error", code: 20 };
    if (type === "read") return { type: "read_ok", value: this.store.get(key) };
    if (type === "cas" && this.store.get(key) !== from) return { type: "error", code: 22 };
    this.store.set(key, type === "cas" ? to : value);
    return { type: `${type}_ok` };
  }
}

/** The network, the disk, the clock and the random numbers of one life. */
class IO {
  #output = "";
  #draws = 0;

  /**
   * @param {Body} init
   * @param {number} now
   */
  constructor(init, now) {
    /** @type {string} */
    this.id = init.node_id;
    /** @type {string[]} */
    this.peers = init.node_ids.filter((/** @type {string} */ node) => node !== this.id);
    /** In milliseconds. */
    this.now = now;
    /** @type {number | null} Set it to have onWake called. */
    this.wakeAt = null;
    /** @type {Body} What earlier lives saved. */
    this.disk = init.disk ?? {};
    this.lockstep = "disk" in init;
    this.seed = init.seed ?? Math.random();
  }

  /** From 0 to 1, like Math.random, which cannot be seeded. */
  random() {
    const hash = createHash("sha256").update(`${this.seed} ${this.#draws++}`).digest();
    return hash.readUInt32BE() / 2 ** 32;
  }

  /**
   * @param {string} dest
   * @param {Body} body
   */
  send(dest, body) {
    this.#output += JSON.stringify({ src: this.id, dest, body }) + "\n";
  }

  /**
   * @param {string} dest
   * @param {Body} request
   * @param {Body} body
   */
  reply(dest, request, body) {
    this.send(dest, { ...body, in_reply_to: request.msg_id });
  }

  /**
   * A crash can fall between any two calls of save and send.
   * @param {string} key
   * @param {unknown} value
   */
  save(key, value) {
    if (this.lockstep) this.send("raftbank", { type: "save", key, value });
  }

  endStep() {
    if (this.lockstep) this.send("raftbank", { type: "done", wake: this.wakeAt });
    process.stdout.write(this.#output);
    this.#output = "";
  }
}

/** @type {Raft} */
let raft;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** @param {{ src: string, body: Body, now?: number }} message */
function step({ src, body, now = Math.floor(performance.now()) }) {
  if (body.type === "init") {
    const io = new IO(body, now);
    io.reply(src, body, { type: "init_ok" });
    raft = new Raft(io);
  }
  const io = raft.io;
  io.now = now;
  if (body.type !== "init" && body.type !== "wake") raft.onMessage(src, body);
  if (io.wakeAt !== null && io.wakeAt <= now) {
    io.wakeAt = null;
    raft.onWake();
  }
  io.endStep();

  clearTimeout(timer);
  if (!io.lockstep && io.wakeAt !== null) {
    timer = setTimeout(() => step({ src, body: { type: "wake" } }), io.wakeAt - now);
  }
}

createInterface({ input: process.stdin })
  .on("line", (line) => step(JSON.parse(line)))
  .on("close", () => clearTimeout(timer));
