// Tests www/js/work.js with several folders of one host, on the work that releases have stored.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const SOURCE = ["work_versions", "work_place", "work_adoption", "work"].map((name) => read(`../../www/js/${name}.js`)).join("");

const [RELEASE_0_8, RELEASE_0_9] = ["ecdc76fc", "d0325c0d"];
const ADAS_ANSWERS = "raftbank-work/8b2cf503da80f35";

/** A browser's storage for one host. Each database is a map, and a transaction ends in a later task. */
class Host {
  local = {};
  databases = new Map();

  /** Restores a release's profile. `copies` lists the keys of the root's work, with their texts. */
  static of(release) {
    const host = new Host();
    const sample = (file) => JSON.parse(read(`../released/${release}/${file}.json`));
    host.local = sample("localStorage");
    host.databases.set("raftbank-work", new Map(sample("indexedDB.work").records));
    host.texts = sample("indexedDB.work").records.map(([key, { text }]) => [key, text]);
    if (release === RELEASE_0_9) host.databases.set("/course/ raftbank-work", new Map(sample("indexedDB.course_work").records));
    return host;
  }

  /** Loads the page in a folder, and returns its store. */
  async visit(folder) {
    const localStorage = Object.setPrototypeOf(this.local, {
      getItem: (key) => this.local[key] ?? null,
      setItem: (key, text) => (this.local[key] = text),
      removeItem: (key) => delete this.local[key],
    });
    const window = {
      raftbankIndexedDb: { result: async (answer) => answer, inTime: (answer) => answer, connect: async (name) => this.#connect(name) },
      raftbankStorageAlert: (headline) => assert.fail(headline),
    };
    const ignore = () => {};
    const globals = {
      window, localStorage, location: new URL(folder, "https://example.org"), document: { documentElement: { dataset: {} } },
      addEventListener: ignore, removeEventListener: ignore, dispatchEvent: ignore, BroadcastChannel: undefined,
    };
    new Function(...Object.keys(globals), SOURCE)(...Object.values(globals));
    await window.raftbankWork.recover();
    assert.ok(await window.raftbankWork.synchronise());
    return window.raftbankWork;
  }

  #connect(name) {
    const records = this.databases.getOrInsert(name, new Map());
    const transaction = { commit: () => setImmediate(transaction.oncomplete) };
    const store = { transaction, getAll: () => [...records.values()], put: (version, key) => records.set(key, version) };
    return { transaction: () => ({ objectStore: () => store }), close() {} };
  }

  async write(folder, key, text) {
    const work = await this.visit(folder);
    work.set(key, text);
    await work.synchronise();
  }

  async delete(folder, key) {
    const work = await this.visit(folder);
    work.set(key, "");
    await work.reportDeletion(true);
  }

  async read(folder, key) {
    return (await this.visit(folder)).get(key) || undefined;
  }

  holds(text) {
    const copies = [...this.databases.values()].flatMap((records) => [...records.values()]);
    return [...Object.values(this.local), ...copies.map((copy) => copy.text)].includes(text);
  }
}

test("a new folder neither adopts nor deletes the work of a course at the root", async () => {
  for (const key of ["raftbank-work/3fa0", "raftbank-draft", "raftbank-lessons"]) {
    const host = new Host();
    await host.write("/", key, "at the root");
    assert.equal(await host.read("/two/", key), undefined, key);
    await host.write("/two/", key, "in a folder");
    await host.delete("/two/", key);
    assert.equal(await host.read("/", key), "at the root", key);
  }
});

test("the work that 0.9.0 wrote at the root opens there, and in no new folder", async () => {
  for (const isCleared of [false, true]) {
    const host = Host.of(RELEASE_0_9);
    if (isCleared) host.local = {};
    for (const [key] of host.texts) assert.equal(await host.read("/new/", key), undefined, key);
    for (const [key, text] of host.texts) assert.equal((await host.visit("/")).get(key), text, key);
  }
});

test("a workbook that 0.9.0 copied to a folder is deleted only where it is deleted", async () => {
  for (const [deleting, other] of [["/course/", "/"], ["/", "/course/"]]) {
    const host = Host.of(RELEASE_0_9);
    const answers = host.local[ADAS_ANSWERS];
    await host.delete(deleting, ADAS_ANSWERS);
    assert.equal(await host.read(deleting, ADAS_ANSWERS), undefined);
    assert.equal(await host.read(other, ADAS_ANSWERS), answers);
  }
});

test("the work of 0.8.0 opens whole in each folder, and at the root", async () => {
  for (const isCleared of [false, true]) {
    const host = Host.of(RELEASE_0_8);
    if (isCleared) host.local = {};
    for (const folder of ["/one/", "/two/", "/"]) {
      const work = await host.visit(folder);
      for (const [key, text] of host.texts) assert.equal(work.get(key), text, `${folder} ${key}`);
    }
  }
});

test("old work that is deleted leaves no copy for the next folder, however often it was edited", async () => {
  for (const visits of [0, 20]) {
    const host = Host.of(RELEASE_0_8);
    const answers = host.local["raftbank-work"];
    for (let visit = 0; visit < visits; visit++) await host.write("/one/", "raftbank-work", `${answers}\n${visit}`);
    await host.delete("/one/", "raftbank-work");
    assert.equal(host.holds(answers), false);
    for (const folder of ["/one/", "/two/", "/"]) assert.equal(await host.read(folder, "raftbank-work"), undefined, folder);
  }
});

test("old work stays in each course that has opened it", async () => {
  for (const other of ["/", "/two/"]) {
    const host = Host.of(RELEASE_0_8);
    const answers = await host.read(other, "raftbank-work");
    assert.equal(await host.read("/one/", "raftbank-work"), answers);
    await host.delete("/one/", "raftbank-work");
    assert.equal(await host.read("/one/", "raftbank-work"), undefined);
    assert.equal(await host.read(other, "raftbank-work"), answers, other);
  }
});

test("the old workbook belongs to the root once a student has continued it there", async () => {
  const host = Host.of(RELEASE_0_8);
  await host.write("/", "raftbank-workbooks", "3fa0\nfirst");
  assert.equal(await host.read("/two/", "raftbank-work"), undefined);
});

test("a deletion spares what 0.8.0 has written since in another folder", async () => {
  const host = Host.of(RELEASE_0_8);
  await host.visit("/one/");
  host.local["raftbank-work"] = "a later answer";
  host.local["raftbank-work-times"] = JSON.stringify({ "raftbank-work": Date.now() + 1000 });
  await host.delete("/one/", "raftbank-work");
  assert.equal(host.local["raftbank-work"], "a later answer");
});

test("a text is flushed once its copy is complete, whatever is written to other keys", async () => {
  const host = new Host();
  const work = await host.visit("/");
  for (const text of ["one answer", "two answers"]) {
    work.set("raftbank-work", text);
    assert.equal(work.isFlushed("raftbank-work"), false);
    await work.synchronise();
    work.set("raftbank-lessons", text);
    assert.equal(work.isFlushed("raftbank-work"), true);
  }
});
