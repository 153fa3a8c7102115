// The one store for written work: answers, scripts, lesson drafts and the lab's logs. See
// crates/ui/src/platform/work.rs.
//
// Each text is in localStorage, which all tabs can read at once. It is also copied to IndexedDB, which is
// flushed when it is told to, and which localStorage.clear() does not touch. Either place is read before
// it is written, and a version replaces only one that it continues: see work_versions.js. A deletion is
// a version too, so a missing key has been lost, or did not fit.
//
// Each folder of a host has its own work, because two courses must not share their first answers. Releases up
// to 0.8.0 had one place for all: see work_adoption.js.
window.raftbankWork = (() => {
  const { inTime } = window.raftbankIndexedDb;
  const { parse, next, continues, merge } = window.raftbankWorkVersions;
  const { adopt, deleteOriginals } = window.raftbankWorkAdoption;
  const folder = new URL(".", location.href).pathname;
  const place = window.raftbankWorkPlace(folder);
  const root = folder === "/" ? undefined : window.raftbankWorkPlace("/");

  /** @type {Map<string, WorkVersion>} For each key, the version that continues all that this tab has seen. */
  const known = new Map();
  /** @type {Map<string, WorkVersion>} The versions that IndexedDB is known to have on the disk. */
  let flushed = new Map();
  /** Brings other tabs the versions that do not fit into localStorage. */
  const otherTabs = openChannel();
  /** Whether the last use of IndexedDB has worked. */
  let canCopy = false;
  /** @type {Promise<boolean> | undefined} The synchronisation that has not read anything yet. */
  let waiting;
  /** @type {HTMLElement | undefined} */
  let deletionAlert;

  /** Firefox refuses a channel if cookies are blocked. No other tab can store anything then. */
  function openChannel() {
    try {
      return new BroadcastChannel(place.name);
    } catch {
      return undefined;
    }
  }

  const isReadOnly = () => Boolean(document.documentElement.dataset.readOnly);

  /** @type {(stored: WorkVersion | undefined, version: WorkVersion) => boolean} */
  const holds = (stored, version) => stored?.text === version.text && continues(stored, version);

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
    const local = place.readLocal(key);
    const own = known.get(key);
    // In a tie localStorage counts, because releases up to 0.5.0 change a text and record nothing.
    if (local && own && continues(local, own)) known.set(key, local);
    else if (local) learn(local);
    return known.get(key);
  }

  const learnLocal = () => place.localKeys().forEach(current);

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
    return [...known.values()].filter((version) => !holds(place.readLocal(version.key), version) && !place.writeLocal(version));
  }

  async function updateBoth() {
    const copies = await inTime(place.openCopies("readwrite")).finally(() => (waiting = undefined));
    let written = flushed;
    await inTime(place.updateCopies(copies, (stored) => {
      const uncopied = reconcile(stored);
      written = new Map(known);
      return uncopied;
    }));
    flushed = written;
    dispatchEvent(new Event("raftbank-work-flushed"));
    // An outdated text may hold something that was deleted.
    for (const { key } of updateLocal()) place.removeLocal(key);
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
  const early = inTime(place.openCopies("readonly").then(place.readCopies));
  early.catch(() => {});

  // Follow other tabs, so that a cleared localStorage does not bring back what they have since changed.
  otherTabs?.addEventListener("message", ({ data }) => learn(data));
  addEventListener("storage", ({ key }) => {
    if (key === null) synchronise();
    else if (key === place.timesKey) learnLocal();
  });
  addEventListener("pageshow", ({ persisted }) => persisted && synchronise());

  return {
    synchronise,

    async recover() {
      try {
        await early.then(reconcile).finally(async () => (await adopt(root, current)).forEach(learn));
        const uncopied = reconcile(await early);
        flushed = new Map((await early).map((copy) => [copy.key, parse(copy)]));
        canCopy = true;
        if (isReadOnly()) return;
        const tooLarge = updateLocal();
        if (uncopied.length > 0 || tooLarge.length > 0) synchronise();
      } catch {
        // The page goes on with what it has. It warns of a blocked storage when it opens the bank.
      }
    },

    get: (key) => current(key)?.text,

    isFlushed(key) {
      const version = current(key);
      return !version || holds(flushed.get(key), version);
    },

    set(key, text) {
      if (isReadOnly()) throw new Error("A newer Raftbank owns the storage.");
      const version = next(key, text, current(key));
      // This runs afterwards. Even if the text is refused, it finds out whether IndexedDB works again.
      synchronise();
      if (!place.writeLocal(version)) {
        if (!canCopy) throw new Error("Neither localStorage nor IndexedDB takes the text.");
        otherTabs?.postMessage(version);
        reportIfLost(key);
      }
      known.set(key, version);
    },

    async reportDeletion(isAccepted) {
      deletionAlert?.remove();
      const isGoneFromRoot = async () => !root || deleteOriginals(root, current).then(() => true, () => false);
      if (isAccepted && (await synchronise()) && (await isGoneFromRoot())) return;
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
