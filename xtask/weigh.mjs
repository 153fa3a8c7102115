// Prints what each file of a built page weighs, and fails if the sum is too high.
// Usage: node xtask/weigh.mjs FOLDER

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";

/** About a second at 10 Mbit/s. */
const LIMIT_KB = 1200;

/** @type {(name: string, kilobytes: number) => void} */
const print = (name, kilobytes) => console.log(name.padEnd(48), kilobytes.toFixed(1).padStart(8), "KB");

const folder = process.argv[2] ?? "dist";
let total = 0;
for (const name of readdirSync(folder)) {
  // The default is Brotli's best quality, which static hosts precompress with.
  const kilobytes = brotliCompressSync(readFileSync(join(folder, name))).length / 1000;
  print(name, kilobytes);
  total += kilobytes;
}
print("together, with Brotli", total);
if (total === 0 || total > LIMIT_KB) {
  console.error(total === 0 ? `${folder} holds no page.` : `The page may weigh at most ${LIMIT_KB} KB.`);
  process.exitCode = 1;
}
