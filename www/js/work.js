// The one store for written work: answers, scripts, lesson drafts and the lab's logs. See
// crates/ui/src/platform/work.rs.
//
// Each text is in localStorage, which all tabs can read at once. It is also copied to IndexedDB, which is
// flushed when it is told to, and which localStorage.clear() does not touch. Either place is read before
// it is written, and a version replaces only one that it continues: see work_versions.js. A deletion is
// a version too, so a missing key has been lost, or did not fit.
window.raftbankWork = (() => {
  const KEYS = /^raftbank-(work$|work\/|workbooks|answers|homework|student|lessons|draft|change-|lab-)/;
  /** The key of each text's time. The histories are in it too, so that one write changes both. */
  const TIMES = "raftbank-work-times";
  const { result, connect, inTime } = window.raftbankIndexedDb;
  const { parse, next, continues, merge } = window.raftbankWorkVersions;

  /** @type {Map<string, WorkVersion>} For each key, the version that continues all that this tab has seen. */
  const known = new Map();
  /** Brings other tabs the versions that do not fit into localStorage. */
  const otherTabs = openChannel();
  /**
   * The last value of TIMES that was read. Every read of a key needs it, and it grows with each workbook.
   * @type {{ text: string, times: Record<string, any> }}
   */
  let parsedTimes = { text: "{}", times: {} };
  /** Whether the last use of IndexedDB has worked. */
  let canCopy = false;
  /** @type {Promise<boolean> | undefined} The synchronisation that has not read anything yet. */
  let waiting;
  /** @type {HTMLElement | undefined} */
  let deletionAlert;

  /** Firefox refuses a channel if cookies are blocked. No other tab can store anything then. */
  function openChannel() {
    try {
      return new BroadcastChannel("raftbank-work");
    } catch {
      return undefined;
    }
  }

  const isReadOnly = () => Boolean(document.documentElement.dataset.readOnly);

  /** @type {(stored: WorkVersion | undefined, version: WorkVersion) => boolean} */
  const holds = (stored, version) => stored?.text === version.text && continues(stored, version);

  function storedTimes() {
    try {
      const text = localStorage.getItem(TIMES) ?? "{}";
      if (text !== parsedTimes.text) parsedTimes = { text, times: { ...JSON.parse(text) } };
      return parsedTimes.times;
    } catch {
      return {};
    }
  }

  /** @param {string} key */
  function readLocal(key) {
    const text = localStorage.getItem(key);
    if (text === null) return undefined;
    const times = storedTimes();
    return parse({ ...times.histories?.[key], key, text, time: Number(times[key]) || 0 });
  }

  /**
   * Returns whether localStorage has taken the version. If not, it is unchanged.
   * @param {WorkVersion} version
   */
  function writeLocal({ key, text, time, writes, seen }) {
    const before = localStorage.getItem(key);
    const times = storedTimes();
    const histories = { ...times.histories, [key]: { writes, seen } };
    try {
      // The text goes first, so that an old one never gets a new time.
      localStorage.setItem(key, text);
      localStorage.setItem(TIMES, JSON.stringify({ ...times, [key]: time, histories }));
      return true;
    } catch {
      if (before === null) localStorage.removeItem(key);
      else if (localStorage.getItem(key) !== before) localStorage.setItem(key, before);
      return false;
    }
  }

  /** @param {WorkVersion} version */
  function learn(version) {
    const own = known.get(version.key);
    if (own && continues(own, version)) return;
    if (!own || continues(version, own)) {
      known.set(version.key, version);
    } else {
      const { merged, displaced } = merge(own, version);
      known.set(version.key, merged);
      displaced.forEach(learn);
    }
  }

  /** @param {string} key */
  function current(key) {
    const local = readLocal(key);
    const own = known.get(key);
    // In a tie localStorage counts, because releases up to 0.5.0 change a text and record nothing.
    if (local && own && continues(local, own)) known.set(key, local);
    else if (local) learn(local);
    return known.get(key);
  }

  const learnLocal = () => Object.keys(localStorage).filter((key) => KEYS.test(key)).forEach(current);

  /**
   * Learns the versions in both places, and returns those that IndexedDB lacks.
   * @param {StoredWorkVersion[]} stored
   */
  function reconcile(stored) {
    const copies = new Map(stored.map((copy) => [copy.key, parse(copy)]));
    learnLocal();
    copies.forEach(learn);
    return [...known.values()].filter((version) => !holds(copies.get(version.key), version));
  }

  /** Brings localStorage up to date, and returns the versions that do not fit. */
  function updateLocal() {
    learnLocal();
    return [...known.values()].filter((version) => !holds(readLocal(version.key), version) && !writeLocal(version));
  }

  /**
   * Begins a transaction. Each has a connection of its own, because a browser may close one at any time.
   * @param {IDBTransactionMode} mode
   */
  async function openCopies(mode) {
    if (/[#&]view=embed/.test(location.hash)) throw new Error("An embed keeps no copies.");
    const database = await connect("raftbank-work", "work");
    try {
      return database.transaction("work", mode, { durability: "strict" }).objectStore("work");
    } finally {
      database.close(); // This waits for the transaction.
    }
  }

  /**
   * Reads all copies. WebKit freezes a page in its back/forward cache with its transaction, which every
   * later page would wait for. So leaving aborts it: the next synchronisation makes up for that.
   * @param {IDBObjectStore} copies
   */
  function readCopies(copies) {
    /** @param {PageTransitionEvent} event */
    const abort = ({ persisted }) => persisted && copies.transaction.abort();
    addEventListener("pagehide", abort, { once: true });
    return result(copies.getAll()).finally(() => removeEventListener("pagehide", abort));
  }

  /**
   * Brings IndexedDB up to date, and resolves once it is flushed.
   * @param {IDBObjectStore} copies
   */
  async function updateCopies(copies) {
    for (const version of reconcile(await readCopies(copies))) copies.put(version, version.key);
    await new Promise((resolve, reject) => {
      copies.transaction.oncomplete = resolve;
      copies.transaction.onabort = () => reject(copies.transaction.error);
      copies.transaction.commit?.();
    });
  }

  async function updateBoth() {
    const copies = await inTime(openCopies("readwrite")).finally(() => (waiting = undefined));
    await inTime(updateCopies(copies));
    // An outdated text may hold something that was deleted.
    for (const { key } of updateLocal()) localStorage.removeItem(key);
  }

  /** @returns {Promise<boolean>} */
  function synchronise() {
    if (isReadOnly()) return Promise.resolve(false);
    waiting ??= updateBoth().then(() => (canCopy = true), () => (canCopy = false));
    return waiting;
  }

  /** @param {string} key */
  async function reportIfLost(key) {
    if (await synchronise()) return;
    if (!updateLocal().some((version) => version.key === key)) return;
    window.raftbankStorageAlert(
      "Your last change is not saved.",
      "The browser’s storage is full or blocked. Copy your text, or hand in your answers, before you close this tab.",
    );
  }

  // The copies are read while the engine is still loading.
  const early = inTime(openCopies("readonly").then(readCopies));
  early.catch(() => {});

  // Follow other tabs, so that a cleared localStorage does not bring back what they have since changed.
  otherTabs?.addEventListener("message", ({ data }) => learn(data));
  addEventListener("storage", ({ key }) => {
    if (key === null) synchronise();
    else if (key === TIMES) learnLocal();
  });
  addEventListener("pageshow", ({ persisted }) => persisted && synchronise());

  return {
    synchronise,

    async recover() {
      try {
        const uncopied = reconcile(await early);
        canCopy = true;
        if (isReadOnly()) return;
        const tooLarge = updateLocal();
        if (uncopied.length > 0 || tooLarge.length > 0) synchronise();
      } catch {
        // The page goes on with what it has. It warns of a blocked storage when it opens the bank.
      }
    },

    get: (key) => current(key)?.text,

    set(key, text) {
      if (isReadOnly()) throw new Error("A newer Raftbank owns the storage.");
      const version = next(key, text, current(key));
      // This runs afterwards. Even if the text is refused, it finds out whether IndexedDB works again.
      synchronise();
      if (!writeLocal(version)) {
        if (!canCopy) throw new Error("Neither localStorage nor IndexedDB takes the text.");
        otherTabs?.postMessage(version);
        reportIfLost(key);
      }
      known.set(key, version);
    },

    async reportDeletion(isAccepted) {
      deletionAlert?.remove();
      if (isAccepted && (await synchronise())) return;
      if (isReadOnly()) {
        deletionAlert = window.raftbankStorageAlert(
          "Nothing was deleted.",
          "A newer Raftbank has saved your work. Reload to get that version, and delete it there.",
        );
        return;
      }
      deletionAlert = window.raftbankStorageAlert(
        isAccepted ? "The browser may still have a copy of what you deleted." : "The browser did not let this be deleted.",
        "Load the page again, and delete what is left. To be sure, clear this site’s data in the browser’s settings, which also deletes your banks.",
      );
    },
  };
})();
