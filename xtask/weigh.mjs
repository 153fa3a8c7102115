// Prints what each file of a built page weighs with gzip, and fails if a first visit loads too much.
// Usage: node xtask/weigh.mjs FOLDER

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

/** An alarm for an accident, such as a large new dependency. Raise it rather than complicate the code. */
const LIMIT_KB = 2200;

/**
 * The files that a first visit does not load: the side tools and the licence notices are fetched when
 * they are opened, the large icons when the page is installed, and the preview by sites that show a link.
 * All others count, because the service worker caches them on that visit. An end-to-end test in
 * hosting.rs checks the same list against a browser.
 */
const ON_DEMAND = /^(raftbank-tools-|licences\.html$|(preview|icon-512|icon-maskable)\.png$)/;

/** @type {(name: string, kilobytes: number, note?: string) => void} */
const print = (name, kilobytes, note = "") =>
  console.log(name.padEnd(48), kilobytes.toFixed(1).padStart(8), `KB${note}`);

/** @type {(message: string) => void} */
const fail = (message) => {
  console.error(message);
  process.exitCode = 1;
};

const folder = process.argv[2] ?? "dist";
let firstVisit = 0;
// The only folder is the manual, which the page does not load.
for (const { name } of readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isFile())) {
  // GitHub Pages has no better compression.
  const kilobytes = gzipSync(readFileSync(join(folder, name))).length / 1000;
  const isOnDemand = ON_DEMAND.test(name);
  print(name, kilobytes, isOnDemand ? ", on demand" : "");
  if (!isOnDemand) firstVisit += kilobytes;
}
print("a first visit, with gzip", firstVisit);
if (firstVisit === 0) fail(`${folder} holds no page.`);
if (firstVisit > LIMIT_KB) fail(`A first visit may load at most ${LIMIT_KB} KB.`);
