// The service worker: the page opens without a network, and a new version waits until it is wanted.
//
// A version is index.html with all that it names; its files have their digests in their names, so
// the digest of index.html stands for all of them. Each version has a cache of its own, and a
// small cache beside them says which one is shown. The version shown never changes under a
// visitor: a newer one is loaded out of sight, and shown once somebody asks for it, or with the
// first visit while no other window is open. A version that the host has withdrawn stops waiting.
//
// A host that has a new version has lost the side tools of the old one. So a link to a tool opens the
// new version, and a window that asks for such a tool is offered it.
//
// A version counts once each of its files is here and is what it should be. While a new version is
// being published, or the host is being mended, many hosts answer with some other page and call it
// a success.

const SCOPE = self.registration.scope;
const PREFIX = `raftbank, whole ${SCOPE} `;
// What was kept before files were checked.
const UNCHECKED = `raftbank ${SCOPE} `;
const STATE = `${PREFIX}state`;
// Beside what index.html names, what the browser asks for by itself. It needs the large icons only to
// install the page, and then keeps its own copies.
const BESIDE = ["manifest.webmanifest", "icon.svg", "icon-192.png"];
// The side tools are large and few visitors need them, so they are kept only once they were used.
const ON_DEMAND = "raftbank-tools";
// The addresses that open a side tool: see crates/ui/src/platform/address.rs.
const TOOL_LINK = /[#&](change|grade|homework|lab|own-raft)([=&%]|$)/;
// A page that misses its tools shows the text of this file, above the button "Try again".
const TOOLS_STATUS = `${SCOPE}${ON_DEMAND}.status`;
const OUTDATED = "Raftbank has been updated. Try again to load the new version. As in any reload, only what is saved stays.";
// What is fetched last stands for the rest: a version without it is not whole.
const HOME = SCOPE;
// One file has one content here, whatever is asked along with it.
const ANY = { ignoreVary: true };
// How long a visitor waits for the host to confirm a version that is about to be shown.
const CONFIRM_TIMEOUT_MS = 2000;

self.addEventListener("install", (event) => {
  self.skipWaiting();
  // A newer worker changes the version that is shown no more than anything else does.
  event.waitUntil(shown().then((version) => (version ? look() : bring().then(show))));
});
self.addEventListener("activate", (event) => {
  event.waitUntil(Promise.all([self.clients.claim(), forget((name) => name.startsWith(UNCHECKED))]));
});

self.addEventListener("fetch", (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== "GET" || origin !== location.origin) return;
  // A cache that the browser fails to read must not keep the page from opening.
  const fromHost = () => fetch(request);
  if (request.mode === "navigate") {
    // Other pages may live in folders below this one.
    if (![HOME, `${HOME}index.html`].includes(origin + pathname)) return;
    const page = home(event).catch(fromHost);
    event.respondWith(page);
    event.waitUntil(page.then(look).catch(() => {})); // Without a network there is no newer version.
  } else if (request.url === TOOLS_STATUS) {
    event.respondWith(toolsStatus(event).catch(fromHost));
  } else if (request.url.startsWith(SCOPE + ON_DEMAND) && pathname.endsWith(".wasm")) {
    event.respondWith(toolsModule(event).catch(fromHost));
  } else if ((origin + pathname).startsWith(SCOPE)) {
    event.respondWith(file(request).catch(fromHost));
  }
});

self.addEventListener("message", (event) => {
  // A window that sends a port along can tell the answer from those to its earlier questions.
  const answer = (what) => [event.source, ...event.ports].forEach((to) => to.postMessage(what));
  if (event.data === "is there a newer version?") {
    const newer = look().catch(() => false);
    event.waitUntil(newer.then((newer) => answer(newer ? "there is" : "there is none")));
  } else if (event.data === "show it") {
    // Without a network, the visitor still gets the version that was offered.
    event.waitUntil(confirmWaiting().then(waiting).then(show).then(() => answer("load it")));
  } else if (event.data === "keep the tools") {
    // They work without being kept.
    event.waitUntil(write("tools", "used").then(keepTools).catch(() => {}));
  }
});

// The page itself.
async function home(event) {
  // Tools that are not kept need the network anyway, so the visitor can wait for its answer.
  if (TOOL_LINK.test(event.request.url) && !(await hasTools())) await showNewest().catch(() => {});
  const newer = await waiting();
  if (newer) {
    const windows = await self.clients.matchAll({ type: "window" });
    const isAlone = windows.every((window) => window.id === event.resultingClientId);
    if (isAlone && (await confirmWaiting())) await show(newer);
  }
  const version = await shown();
  const kept = version && (await (await caches.open(PREFIX + version)).match(HOME));
  return kept ?? fetch(event.request);
}

// A file of the version that is shown, or of one before that some window still shows.
async function file(request) {
  const version = await shown();
  const cache = version && (await caches.open(PREFIX + version));
  return (await cache?.match(request, ANY)) ?? (await keptBefore(request)) ?? fetch(request);
}

// The tools' module. If a new version has taken it from the host, the window is told so. If it then
// asks again, it loads that version. Pages of release 0.4.0 understand both steps.
async function toolsModule({ request, clientId }) {
  const response = await file(request);
  if (isFile(response)) return response;
  await showNewest();
  if ((await toolsOf(await shown())).includes(request.url)) return response;
  if ((await read("outdated")) === clientId) (await self.clients.get(clientId)).postMessage("load it");
  await write("outdated", clientId);
  return response;
}

async function toolsStatus({ request, clientId }) {
  return (await read("outdated")) === clientId ? new Response(OUTDATED) : fetch(request);
}

// The addresses of a version's tools.
async function toolsOf(version) {
  const index = await caches.match(HOME, { cacheName: PREFIX + version });
  return namesIn(await index.text()).filter((name) => name.startsWith(ON_DEMAND)).map((name) => SCOPE + name);
}

// Whether the version that is shown has its tools here.
async function hasTools() {
  return (await Promise.all((await toolsOf(await shown())).map(keptBefore))).every(Boolean);
}

async function showNewest() {
  if (await look()) await show(await waiting());
}

// Adds the tools to the version that is shown, and to the one that waits.
async function keepTools() {
  for (const version of [await shown(), await waiting()].filter(Boolean)) {
    const cache = await caches.open(PREFIX + version);
    for (const address of await toolsOf(version)) {
      if (!(await cache.match(address, ANY))) await cache.put(address, await whole(address));
    }
  }
}

async function keptBefore(request) {
  for (const name of await caches.keys()) {
    if (!name.startsWith(PREFIX) || name === STATE) continue;
    const kept = await (await caches.open(name)).match(request, ANY);
    if (kept) return kept;
  }
}

// Whether the host answers in time that it still publishes the waiting version.
async function confirmWaiting() {
  const published = await fetchIndex(AbortSignal.timeout(CONFIRM_TIMEOUT_MS)).catch(() => undefined);
  return published !== undefined && published.version === (await waiting());
}

// Fetches the index.html that the host has now. Any other version stops waiting.
async function fetchIndex(signal) {
  const response = await fetch(HOME, { cache: "no-cache", signal });
  const text = await response.text();
  const usesTools = await read("tools");
  const names = namesIn(text).filter((name) => usesTools || !name.startsWith(ON_DEMAND));
  const files = new Set([...names, ...BESIDE]);
  if (!response.ok || ![...files].some((name) => name.endsWith(".wasm"))) {
    throw new Error(`${HOME} is something else at the moment`);
  }
  const version = await digest(text);
  const newer = await waiting();
  if (newer && newer !== version) await write("waiting", "");
  return { version, text, files };
}

// The files that index.html names. Written small, an attribute needs no quotes.
function namesIn(text) {
  const named = [...text.matchAll(/["'`=](?:\.\/)?([\w./-]+\.(?:js|wasm|css|json|txt))["'`\s>]/g)];
  return named.map(([, name]) => name);
}

// Loads what the server has now, if it is not here yet, and says which version that is.
async function bring() {
  const { version, text, files } = await fetchIndex();
  const cache = await caches.open(PREFIX + version);
  if (await cache.match(HOME)) return version;
  const digests = integrities(text);
  await Promise.all([...files].map(async (name) => {
    await cache.put(SCOPE + name, await whole(SCOPE + name, digests.get(name)));
  }));
  const type = { "Content-Type": "text/html; charset=utf-8" };
  await cache.put(HOME, new Response(text, { headers: type }));
  return version;
}

// The digests that index.html gives for its files.
function integrities(text) {
  const attribute = (tag, name) => tag.match(new RegExp(`\\b${name}=["']?(?:\\./)?([^"'\\s>]+)`))?.[1];
  const links = [...text.matchAll(/<link\b[^>]*>/g)].map(([tag]) => tag);
  return new Map(links.map((tag) => [attribute(tag, "href"), attribute(tag, "integrity")]));
}

// A file as it should be. With a digest any copy of it will do; else the server is asked.
async function whole(address, integrity) {
  const get = (cache) => fetch(address, { cache, integrity: integrity ?? "" });
  const response = await (integrity ? get("default").catch(() => get("reload")) : get("no-cache"));
  if (!isFile(response)) throw new Error(`${address} is not there yet`);
  return response;
}

// Whether the host has sent a file, and not an error or some page in its place.
function isFile(response) {
  return response.ok && !response.headers.get("Content-Type")?.startsWith("text/html");
}

// Brings the newest version; true if it is not the one shown. It waits for an earlier look instead
// of sharing its result, because the host may have changed since that one began.
let looking = Promise.resolve();
function look() {
  looking = looking.catch(() => {}).then(bring).then(async (version) => {
    if (version === (await shown())) return false;
    await write("waiting", version);
    return true;
  });
  return looking;
}

async function digest(text) {
  const bytes = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
  return [...new Uint8Array(bytes)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

// Shows this version from now on. The one before it is kept for windows that still show it.
async function show(version) {
  if (!version) return;
  const before = await shown();
  await write("shown", version);
  await write("waiting", "");
  const wanted = [STATE, PREFIX + version, PREFIX + before];
  await forget((name) => name.startsWith(PREFIX) && !wanted.includes(name));
}

async function forget(isOld) {
  const old = (await caches.keys()).filter(isOld);
  await Promise.all(old.map((name) => caches.delete(name)));
}

const shown = () => read("shown");
const waiting = () => read("waiting");

async function read(what) {
  const response = await (await caches.open(STATE)).match(SCOPE + what);
  return response?.text();
}

async function write(what, value) {
  await (await caches.open(STATE)).put(SCOPE + what, new Response(value));
}
