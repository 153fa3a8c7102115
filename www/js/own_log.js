// The files of somebody's own Raft: keeps them, has them read, and takes them over from the command
// line. See tools/pages/src/log_viewer.
//
// Logs are other people's data, so they stay in memory. Only the token of `--open` is stored, to fetch its
// logs again after a reload. The browser asks before a reload drops any others.
window.raftbankOwnLog = (() => {
  const { result, connect, inTime } = window.raftbankIndexedDb;
  /** The database in which releases up to 0.9.0 kept the open logs, and its two records. */
  const OLD_DATABASE = "raftbank-own-log";
  const [FILES, WORDING] = [0, 1];

  const TOKEN_KEY = "raftbank-logs-token";
  /** @type {string | null} */
  let token = null;
  /** @type {OwnLogs | undefined} The open logs. */
  let kept;
  /** @type {WeakSet<File>} The files of `--open`. */
  const fetched = new WeakSet();
  /** @type {Promise<void> | undefined} The one attempt to take the logs that a release has stored. */
  let takingStored;

  /** @param {string | null} next */
  function setToken(next) {
    token = next;
    try {
      if (next === null) sessionStorage.removeItem(TOKEN_KEY);
      else sessionStorage.setItem(TOKEN_KEY, next);
    } catch {
      // The logs then last until a reload.
    }
  }

  function storedToken() {
    try {
      return sessionStorage.getItem(TOKEN_KEY);
    } catch {
      return null;
    }
  }

  // The token leaves the address before the page can copy it into a link or the history.
  const address = new URL(location.href);
  setToken(address.searchParams.get("logs") ?? storedToken());
  if (address.searchParams.has("logs")) {
    address.searchParams.delete("logs");
    history.replaceState(history.state, "", address);
  }

  /** @param {File[]} files */
  const areFetched = (files) => files.some((file) => fetched.has(file));

  /** @param {string} folder */
  async function fetchLogs(folder) {
    /** @param {string | number} name */
    const get = async (name) => {
      const response = await fetch(`logs/${folder}/${name}`, { mode: "same-origin", cache: "no-store" });
      if (!response.ok) throw new Error(response.statusText);
      return response;
    };
    // In two parts, because the offline worker takes any file name in the page for one to cache.
    const { files: names, words, patterns } = await (await get(["index", "json"].join("."))).json();
    const files = [];
    for (const [number, name] of names.entries()) {
      files.push(new File([await (await get(number)).blob()], name));
    }
    files.forEach((file) => fetched.add(file));
    return { files, wording: JSON.stringify({ words, patterns }) };
  }

  /**
   * Chrome before 119 heeds only `returnValue`.
   * @param {BeforeUnloadEvent} event
   */
  function askFirst(event) {
    event.preventDefault();
    event.returnValue = true;
  }

  /** @type {(files: File[], wording: string) => void} */
  function keep(files, wording) {
    kept = { files, wording };
    if (!areFetched(files)) setToken(null);
    if (files.some((file) => !fetched.has(file))) addEventListener("beforeunload", askFirst);
    else removeEventListener("beforeunload", askFirst);
  }

  /** @returns {Promise<OwnLogs>} */
  async function readStored() {
    const database = await connect(OLD_DATABASE, "log");
    const log = database.transaction("log").objectStore("log");
    const answers = Promise.all([result(log.get(FILES)), result(log.get(WORDING))]);
    log.transaction.commit?.(); // As in banks.js, it must not wait for a page that is frozen.
    database.close();
    // Early releases kept a single file.
    const [stored = [], wording = "{}"] = await answers;
    // A stored file may become unreadable with its database.
    const files = [stored].flat().map(async (file) => new File([await file.arrayBuffer()], file.name));
    return { files: await Promise.all(files), wording };
  }

  /** Moves the logs that a release has stored into memory, unless the visitor has opened others meanwhile. */
  async function takeStored() {
    // Without a storage nothing was kept.
    const databases = await inTime(Promise.resolve().then(() => indexedDB.databases()).catch(() => []));
    if (!databases.some(({ name }) => name === OLD_DATABASE)) return;
    const stored = await inTime(readStored().catch(() => undefined));
    if (stored && !kept) keep(stored.files, stored.wording);
    inTime(result(indexedDB.deleteDatabase(OLD_DATABASE))).catch(() => {
      window.raftbankStorageAlert("The browser may still have a copy of the logs.", "Close Raftbank’s other tabs, and load the log viewer again.");
    });
  }

  return {
    areFetched,
    keep,

    async first() {
      if (token === null) {
        await (takingStored ??= takeStored()).catch(() => {
          if (!kept) throw "The browser’s storage does not answer. If it has logs of yours, open their files again.";
        });
      } else if (!kept) {
        if (!/^[0-9a-f]+$/i.test(token)) throw "This link to logs is damaged. Drop the files here instead.";
        const logs = await fetchLogs(token).catch(() => {
          throw "The logs could not be fetched, because the program that served them has ended. " +
            "Run it with --open again, or drop the files here.";
        });
        kept ??= logs;
      }
      return kept?.files.length ? kept : undefined;
    },

    analyze(module, files, wording, hear) {
      const worker = new Worker("log-worker.js", { type: "module" });
      worker.onmessage = ({ data }) => {
        hear(data);
        if (data instanceof Uint8Array) worker.postMessage("next");
      };
      worker.onerror = (event) => {
        event.preventDefault();
        hear("The log reader could not be loaded. Check the connection, and load the newest version of this page.");
      };
      worker.postMessage({ glue: window.raftbankTools.glue, module, files, wording });
      return () => {
        worker.onmessage = worker.onerror = null;
        worker.terminate();
      };
    },
  };
})();
