// Walks the folders that are dropped on Grade homework. See tools/pages/src/grade/component/files.rs.
window.raftbankDroppedFiles = async (transfer, limit) => {
  /** @typedef {[path: string, file?: File]} Found A path has no file if it could not be read. */

  /**
   * @param {FileSystemEntry} entry
   * @param {Found[]} found
   * @returns {Promise<void>}
   */
  async function walk(entry, found) {
    const path = entry.fullPath.slice(1);
    try {
      if (entry.isFile) {
        const fileEntry = /** @type {FileSystemFileEntry} */ (entry);
        found.push([path, await new Promise((resolve, reject) => fileEntry.file(resolve, reject))]);
        return;
      }
      // A reader gives a folder's entries in batches, and then an empty one.
      const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
      while (found.length <= limit) {
        /** @type {FileSystemEntry[]} */
        const batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
        if (batch.length === 0) return;
        for (const child of batch) await walk(child, found);
      }
    } catch {
      found.push([path]);
    }
  }

  // The items can be read only during their event, so each is asked for before anything is awaited.
  const dropped = [...transfer.items].map(async (item) => {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    /** @type {Found[]} */
    const found = [];
    if (entry?.isDirectory) await walk(entry, found);
    if (found.length === 0 && file) found.push([file.name, file]);
    return found;
  });
  return (await Promise.all(dropped)).flat();
};
