// The files of somebody's own Raft: keeps them, has them read, and takes them over from the command
// line. See tools/pages/src/log_viewer.
//
// The logs of `--open` stay in memory. The program takes a new port each time, and so a new storage,
// where no later visit could delete a copy. Only their token is stored, to fetch them after a reload.
window.raftbankOwnLog = (() => {
  const { result, connect, inTime } = window.raftbankIndexedDb;
  const [FILES, WORDING] = [0, 1];
  /** @param {IDBTransactionMode} mode */
  const store = async (mode) =>
    (await connect("raftbank-own-log", "log")).transaction("log", mode).objectStore("log");

  const TOKEN_KEY = "raftbank-logs-token";
  /** @type {string | null} */
  let token = null;
  /**
   * The logs of `--open`, with the files and the wording that the user has added.
   * @type {OwnLogs | undefined}
   */
  let fetched;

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
  const areFetched = (files) => files.some((file) => fetched?.files.includes(file));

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
    return { files, wording: JSON.stringify({ words, patterns }) };
  }

  async function readStored() {
    const log = await store("readonly");
    const answers = Promise.all([result(log.get(FILES)), result(log.get(WORDING))]);
    log.transaction.commit?.();
    const [files, wording] = await answers;
    // Earlier releases kept a single file.
    return files && { files: [files].flat(), wording: wording ?? "{}" };
  }

  /**
   * Replaces the stored files. What is too large is refused when all is written.
   * @param {File[]} files
   * @param {string} wording
   */
  async function replace(files, wording) {
    const log = await inTime(store("readwrite"));
    const written = new Promise((resolve, reject) => {
      log.transaction.oncomplete = resolve;
      log.transaction.onabort = () => reject(log.transaction.error);
    });
    log.clear();
    if (files.length > 0) {
      log.put(files, FILES);
      log.put(wording, WORDING);
    }
    log.transaction.commit?.(); // As in banks.js, it must not wait for a page that is frozen.
    return written;
  }

  return {
    areFetched,

    async first() {
      if (token === null) {
        // Without a storage nothing was kept.
        return inTime(readStored().catch(() => undefined)).catch(() => {
          throw "The browser’s storage does not answer. If it has logs of yours, open their files again.";
        });
      }
      if (!/^[0-9a-f]+$/i.test(token)) throw "This link to logs is damaged. Drop the files here instead.";
      const logs = fetched ?? await fetchLogs(token).catch(() => {
        throw "The logs could not be fetched, because the program that served them has ended. " +
          "Run it with --open again, or drop the files here.";
      });
      return (fetched ??= logs);
    },

    // Without files it forgets those that it has. The viewer itself reports files that were not kept.
    async write(files, wording) {
      if (areFetched(files)) {
        fetched = { files, wording };
        return;
      }
      fetched = undefined;
      setToken(null);
      await replace(files, wording).catch((error) => {
        if (files.length === 0) {
          window.raftbankStorageAlert("The browser may still have a copy of the log.", "Load the page again, and close the log if it returns.");
        }
        throw error;
      });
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
