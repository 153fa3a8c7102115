// The keys of localStorage, and the database, in which one folder of a host keeps its written work: see work.js.
window.raftbankWorkPlace = (folder) => {
  const KEYS = /^raftbank-(work$|work\/|workbooks|answers|homework|student|lessons|draft|change-|lab-)/;
  const prefix = folder === "/" ? "" : `${folder} `;
  const name = `${prefix}raftbank-work`;
  /** The key of each text's time. The histories are in it too, so that one write changes both. */
  const timesKey = `${prefix}raftbank-work-times`;
  const { result, connect } = window.raftbankIndexedDb;

  /**
   * The last value of the times that was read. Every read of a key needs it, and it grows with each workbook.
   * @type {{ text: string, times: Record<string, any> }}
   */
  let parsedTimes = { text: "{}", times: {} };

  function storedTimes() {
    try {
      const text = localStorage.getItem(timesKey) ?? "{}";
      if (text !== parsedTimes.text) parsedTimes = { text, times: { ...JSON.parse(text) } };
      return parsedTimes.times;
    } catch {
      return {};
    }
  }

  /**
   * WebKit freezes a page in its back/forward cache with its transaction, which every later page would wait
   * for. So leaving aborts it: the next synchronisation makes up for that.
   * @param {IDBObjectStore} copies
   */
  function readCopies(copies) {
    /** @param {PageTransitionEvent} event */
    const abort = ({ persisted }) => persisted && copies.transaction.abort();
    addEventListener("pagehide", abort, { once: true });
    return result(copies.getAll()).finally(() => removeEventListener("pagehide", abort));
  }

  return {
    name,
    timesKey,
    readCopies,

    localKeys: () => Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length))
      .filter((key) => KEYS.test(key)),

    readLocal(key) {
      const text = localStorage.getItem(prefix + key);
      if (text === null) return undefined;
      const times = storedTimes();
      return window.raftbankWorkVersions.parse({ ...times.histories?.[key], key, text, time: Number(times[key]) || 0 });
    },

    writeLocal({ key, text, time, writes, seen }) {
      const before = localStorage.getItem(prefix + key);
      const times = storedTimes();
      const histories = { ...times.histories, [key]: { writes, seen } };
      try {
        // The text goes first, so that an old one never gets a new time.
        localStorage.setItem(prefix + key, text);
        localStorage.setItem(timesKey, JSON.stringify({ ...times, [key]: time, histories }));
        return true;
      } catch {
        if (before === null) localStorage.removeItem(prefix + key);
        else if (localStorage.getItem(prefix + key) !== before) localStorage.setItem(prefix + key, before);
        return false;
      }
    },

    removeLocal: (key) => localStorage.removeItem(prefix + key),

    // Each transaction has a connection of its own, because a browser may close one at any time.
    async openCopies(mode) {
      if (/[#&]view=embed/.test(location.hash)) throw new Error("An embed keeps no copies.");
      const database = await connect(name, "work");
      try {
        return database.transaction("work", mode, { durability: "strict" }).objectStore("work");
      } finally {
        database.close(); // This waits for the transaction.
      }
    },

    async updateCopies(copies, changesTo) {
      for (const version of changesTo(await readCopies(copies))) copies.put(version, version.key);
      await new Promise((resolve, reject) => {
        copies.transaction.oncomplete = resolve;
        copies.transaction.onabort = () => reject(copies.transaction.error);
        copies.transaction.commit?.();
      });
    },
  };
};
