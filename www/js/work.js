// The one store for written work: answers, scripts, lesson drafts and the lab's logs. See
// crates/ui/src/platform/work.rs.
//
// Each text is in localStorage, which all tabs can read at once. It is also copied to IndexedDB, which is
// flushed when it is told to, and which localStorage.clear() does not touch. Both record the time of the
// write, and the newer text counts. A key is never removed, so a missing one has been lost.
window.raftbankWork = (() => {
  /** @typedef {{ key: string, text: string, time: number }} Version */
  const KEYS = /^raftbank-(work$|answers|homework|student|lessons|draft|change-|lab-)/;
  const TIMES = "raftbank-work-times";
  const { result, connect, inTime } = window.raftbankIndexedDb;
  /** @type {Map<string, Version>} The newest version of each key that this tab has seen. */
  const known = new Map();
  /** @type {IDBDatabase | undefined} */
  let database;

  /** @returns {Record<string, number>} */
  function storedTimes() {
    try {
      return { ...JSON.parse(localStorage.getItem(TIMES) ?? "{}") };
    } catch {
      return {}; // Then the copies count.
    }
  }

  /**
   * Returns a key's newest version. In a tie localStorage counts, because earlier releases record no time.
   * @param {string} key
   * @returns {Version | undefined}
   */
  function newest(key) {
    const text = localStorage.getItem(key);
    const time = Number(storedTimes()[key]) || 0;
    if (text !== null && time >= (known.get(key)?.time ?? 0)) known.set(key, { key, text, time });
    return known.get(key);
  }

  /**
   * Writes to localStorage, and throws if that is full or blocked.
   * @param {Version} version
   */
  function write({ key, text, time }) {
    if (document.documentElement.dataset.readOnly) throw new Error("A newer Raftbank owns the storage.");
    // The text goes first, so that an old one never gets a new time.
    localStorage.setItem(key, text);
    localStorage.setItem(TIMES, JSON.stringify({ ...storedTimes(), [key]: time }));
  }

  /** @param {Version} version */
  function copy(version) {
    try {
      const transaction = database?.transaction("work", "readwrite", { durability: "strict" });
      transaction?.objectStore("work").put(version, version.key);
      transaction?.commit?.();
    } catch {
      // The browser has closed the database. The next visit copies the text from localStorage.
    }
  }

  /** @returns {Promise<Version[]>} */
  async function readCopies() {
    if (/[#&]view=embed/.test(location.hash)) return [];
    database ??= await connect("raftbank-work", "work");
    return result(database.transaction("work").objectStore("work").getAll());
  }

  /**
   * Brings each of the two places up to date with the other.
   * @param {Version[]} copies
   */
  function reconcile(copies) {
    for (const version of copies) {
      if (version.time >= (known.get(version.key)?.time ?? 0)) known.set(version.key, version);
    }
    const keys = new Set([...known.keys(), ...Object.keys(localStorage).filter((key) => KEYS.test(key))]);
    const versions = [...keys].flatMap((key) => newest(key) ?? []);
    versions.filter(({ key, text }) => copies.find((other) => other.key === key)?.text !== text).forEach(copy);
    versions.filter(({ key, text }) => localStorage.getItem(key) !== text).forEach(write);
  }

  /**
   * If one place fails, the page goes on with the other. It warns of that when it opens the bank.
   * @param {Promise<Version[]>} reading
   * @returns {Promise<void>}
   */
  const recover = (reading) => reading.then(reconcile).catch(() => {});

  // The copies are read while the engine is still loading.
  const early = inTime(readCopies());
  early.catch(() => {});

  // Follow other tabs, so that a cleared localStorage does not bring back what they have since changed.
  addEventListener("storage", ({ key }) => {
    if (key === null) recover(readCopies());
    else if (key === TIMES) Object.keys(storedTimes()).forEach(newest);
  });
  addEventListener("pageshow", ({ persisted }) => persisted && recover(readCopies()));

  return {
    recover: () => recover(early),
    get: (key) => newest(key)?.text,
    set(key, text) {
      // The time rises even if the clock is set back.
      const version = { key, text, time: Math.max(Date.now(), (newest(key)?.time ?? 0) + 1) };
      write(version);
      known.set(key, version);
      copy(version);
    },
  };
})();
