// Tests www/js/work_versions.js, which merges two versions of a student's work.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const SOURCE = readFileSync(new URL("../../www/js/work_versions.js", import.meta.url), "utf8");
const LISTS = ["raftbank-work", "raftbank-lessons", "raftbank-draft-earlier", "raftbank-answers", "raftbank-homework"];

/** Loads the script as one visit to the page does, with its own id and clock. */
function visit(id, now) {
  const window = {};
  new Function("window", "crypto", "Date", SOURCE)(window, { getRandomValues: () => [id] }, { now });
  return window.raftbankWorkVersions;
}

/** Returns a seeded generator of whole numbers below a limit. */
function random(seed) {
  let state = seed;
  return (limit) => (state = (state * 48271) % 2147483647) % limit;
}

const lines = (version) => version.text.split("\n").filter(Boolean);

test("a merge continues both inputs, and loses no line", () => {
  let forks = 0;
  for (let seed = 1; seed <= 200; seed++) {
    const below = random(seed * 7919);
    const key = LISTS[below(LISTS.length)];
    // The clocks jump both ways, and often agree.
    const visits = Array.from({ length: 2 + below(24) }, (_, id) => visit(id + 1, () => 1000 + below(20)));
    const { continues, merge, parse } = visits[0];
    const versions = [visits[0].next(key, "first")];
    const any = () => versions[below(versions.length)];

    for (let step = 0; step < 40; step++) {
      const previous = any();
      versions.push(visits[below(visits.length)].next(key, `line ${step}\n${previous.text}`, previous));

      const inputs = [any(), any()];
      forks += Number(!continues(inputs[0], inputs[1]) && !continues(inputs[1], inputs[0]));
      // The result goes through storage.
      const merged = parse(JSON.parse(JSON.stringify(merge(...inputs).merged)));
      for (const input of inputs) assert.ok(continues(merged, input), `seed ${seed}, step ${step}`);
      assert.deepEqual(lines(merged).sort(), [...new Set(inputs.flatMap(lines))].sort(), `seed ${seed}, step ${step}`);
      versions.push(merged);
    }
  }
  assert.ok(forks > 1000, `only ${forks} merges had two inputs of which neither continues the other`);
});

test("a version continues only what its writer has seen, whatever the clocks say", () => {
  const early = visit(1, () => 10);
  const late = visit(2, () => 99);
  const first = early.next("raftbank-work", "a");
  const unaware = late.next("raftbank-work", "b");
  assert.equal(late.continues(unaware, first), false);
  assert.equal(early.continues(early.next("raftbank-work", "c", unaware), unaware), true);
});

test("each list keeps its order", () => {
  const merged = (key) => {
    const older = visit(1, () => 10).next(key, "old\nboth");
    const newer = visit(2, () => 20).next(key, "new\nboth");
    return visit(3, () => 30).merge(older, newer).merged.text;
  };
  for (const key of ["raftbank-work", "raftbank-work/3fa0", "raftbank-lessons/3fa0", "raftbank-workbooks"]) {
    assert.equal(merged(key), "new\nboth\nold", key);
  }
  assert.equal(merged("raftbank-answers"), "old\nboth\nnew\n");
});

test("of two drafts, the older goes to the list of earlier texts", () => {
  for (const [key, earlierKey] of [
    ["raftbank-draft", "raftbank-draft-earlier"],
    ["raftbank-change-draft", "raftbank-change-earlier"],
    ["raftbank-lab-draft", "raftbank-lab-earlier"],
  ]) {
    const { next, merge, continues } = visit(1, () => 10);
    const older = next(key, "one\ntwo");
    const newer = visit(2, () => 20).next(key, "three");
    const { merged, displaced } = merge(older, newer);
    assert.equal(merged.text, "three");
    assert.ok(continues(merged, older) && continues(merged, newer));
    assert.deepEqual(displaced.map((version) => [version.key, JSON.parse(version.text)]), [[earlierKey, "one\ntwo"]]);
    assert.deepEqual(merge(newer, older), { merged, displaced }, "every tab comes to the same result");
  }
});

test("a write by an earlier release is merged, and not taken for the version before it", () => {
  const { next, parse, continues, merge } = visit(1, () => 10);
  const known = next("raftbank-work", "a");
  const overwritten = parse({ ...known, text: "b", time: 20 });
  const other = next("raftbank-work", "c\na", known);
  assert.equal(continues(other, overwritten), false);
  assert.deepEqual(lines(merge(other, overwritten).merged), ["b", "c", "a"]);
});
