// The archive: the banks that are not open. See crates/ui/src/runtime/session/archive.rs.
//
// The store "entries" has each bank's description, and "keys" has its localStorage keys. Both are
// JSON text under the bank's id. Listing reads only the descriptions.
window.raftbankArchive = (() => {
  const STORES = ["entries", "keys"];
  const { result, connect, inTime } = window.raftbankIndexedDb;
  const open = () => connect("raftbank-banks", ...STORES);

  // If WebKit caches a page while that creates a database, later pages wait for it in vain. So it is
  // created now, while the engine is still loading. A frame stores nothing.
  if (!/[#&]view=embed/.test(location.hash)) open().then((database) => database.close(), () => {});

  /**
   * Runs one transaction, and resolves with the results of its requests once it is flushed.
   * @param {IDBTransactionMode} mode
   * @param {(entries: IDBObjectStore, keys: IDBObjectStore) => IDBRequest[]} work
   * @returns {Promise<unknown[]>}
   */
  async function transact(mode, work) {
    const database = await open();
    try {
      const transaction = database.transaction(STORES, mode, { durability: "strict" });
      const ended = new Promise((resolve, reject) => {
        transaction.oncomplete = resolve;
        transaction.onabort = () => reject(transaction.error ?? "the browser aborted the write");
      });
      /** @type {Promise<unknown[]>} */
      let results;
      try {
        const requests = work(transaction.objectStore("entries"), transaction.objectStore("keys"));
        results = Promise.all(requests.map(result));
        // It must not wait for this page, which WebKit may freeze in its cache: later pages would wait too.
        transaction.commit?.();
      } catch (error) {
        // An entry must never be stored without its keys.
        results = Promise.reject(error);
        transaction.abort();
      }
      return (await Promise.all([results, ended]))[0];
    } finally {
      database.close();
    }
  }

  return {
    list: () => inTime(transact("readonly", (entries) => [entries.getAllKeys(), entries.getAll()])),
    read: (id) => inTime(transact("readonly", (_, keys) => [keys.get(id)])),
    put: (id, entry, bank) => inTime(transact("readwrite", (entries, keys) =>
      [entries.put(entry, id), ...(bank === undefined ? [] : [keys.put(bank, id)])])),
    remove: (id) => inTime(transact("readwrite", (entries, keys) => [entries.delete(id), keys.delete(id)])),
  };
})();
