// The work that a folder takes over from the host's root, and what its deletions reach there: see work.js.
//
// Releases up to 0.8.0 kept the work of all folders in the place that is now the root's. Nothing says which
// course it is from, so each folder begins with a copy. But a course at the root goes on writing there, and
// what it has made its own is neither copied nor deleted.
window.raftbankWorkAdoption = (() => {
  /** The key whose text says that a folder has adopted the old work. The root adopts it where it is. */
  const ADOPTED = "raftbank-work/adopted";
  /** The list of workbooks, which no release before 0.9.0 wrote. */
  const WORKBOOKS = "raftbank-workbooks";
  /** The id, and the keys, of the one workbook of those releases. */
  const OLD_WORKBOOK = "first";
  const OLD_WORKBOOK_KEYS = /^raftbank-(work|student|answers|homework)$/;
  const { inTime } = window.raftbankIndexedDb;
  const { parse, next, continues } = window.raftbankWorkVersions;

  /** @param {WorkPlace} root */
  const readLocal = (root) => root.localKeys().flatMap((key) => root.readLocal(key) ?? []);

  /** @param {WorkVersion[]} atRoot */
  const hasCourse = (atRoot) => atRoot.some(({ key }) => key === ADOPTED || key === WORKBOOKS);

  /**
   * Leaves out what belongs to a course at the root. That is all but the old workbook, and that too once a
   * student has continued it there.
   * @param {WorkVersion[]} atRoot
   */
  function unclaimed(atRoot) {
    if (!hasCourse(atRoot)) return atRoot;
    const isContinued = atRoot.some(({ key, text }) => key === WORKBOOKS && text.split("\n").includes(OLD_WORKBOOK));
    return isContinued ? [] : atRoot.filter(({ key }) => OLD_WORKBOOK_KEYS.test(key));
  }

  return {
    async adopt(root, current) {
      if (current(ADOPTED)) return [];
      const done = next(ADOPTED, "yes");
      if (!root) return [done];
      // localStorage counts even if IndexedDB fails, and the next visit then tries again.
      const copies = await inTime(root.openCopies("readonly").then(root.readCopies)).catch(() => undefined);
      const adopted = unclaimed([...readLocal(root), ...(copies ?? []).map(parse)]);
      return copies ? [...adopted, done] : adopted;
    },

    async deleteOriginals(root, current) {
      const adoptedAt = current(ADOPTED)?.time ?? -Infinity;
      /** @type {(original: WorkVersion) => WorkVersion[]} */
      const deletionOf = (original) => {
        const own = current(original.key);
        // A history is bounded, so a text that many visits have edited no longer names its original.
        const isUnchanged = own && (continues(own, original) || original.time <= adoptedAt);
        return isUnchanged && own.text === "" && original.text !== "" ? [next(original.key, "", original)] : [];
      };
      /** @param {WorkVersion[]} copies */
      const deleteFromBoth = (copies) => {
        const local = readLocal(root);
        if (hasCourse([...local, ...copies])) return [];
        for (const deletion of local.flatMap(deletionOf)) if (!root.writeLocal(deletion)) root.removeLocal(deletion.key);
        return copies.flatMap(deletionOf);
      };
      await inTime(root.updateCopies(await inTime(root.openCopies("readwrite")), (stored) => deleteFromBoth(stored.map(parse))));
    },
  };
})();
