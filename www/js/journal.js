// The browser's part of the journal: see disk::journal. IndexedDB is flushed when it is told to,
// which localStorage is not.
//
// Under its number stands each batch, as [whether it is a copy of everything, key, value, key, value …],
// and under 0 the number of the newest, with the times at which the first and the newest were written.
window.raftbankJournal = (() => {
  const { result, connect, inTime } = window.raftbankIndexedDb;
  /** @type {IDBDatabase} */
  let database;

  /** @type {<T>(query: (store: IDBObjectStore) => IDBRequest<T>) => Promise<T>} */
  const read = (query) => {
    const transaction = database.transaction("journal");
    const answer = result(query(transaction.objectStore("journal")));
    transaction.commit?.(); // As in banks.js, it must not wait for a page that is frozen.
    return answer;
  };
  // The first time it is asked for while the engine is still on its way. A frame keeps nothing.
  let early = /[#&]view=embed/.test(location.hash) ? undefined : connect("raftbank", "journal");
  early?.catch(() => {}); // Whoever opens it hears of that.
  const open = async () => {
    const connected = early ?? connect("raftbank", "journal");
    early = undefined;
    database = await connected;
    return (await read((store) => store.get(0))) ?? [0, 0, 0];
  };

  return {
    // What stands under 0.
    open: () => inTime(open()),

    // The batches after this one.
    read: (after) => inTime(read((store) => store.getAll(IDBKeyRange.lowerBound(after, true)))),

    // Writes what localStorage holds now under these keys, or begins anew with all that is the bank's.
    // Resolves once this batch is on the disk. If it fails, the journal is as it was before.
    async write(number, since, keys) {
      const all = keys ?? Object.keys(localStorage).filter((key) => key.startsWith("raftbank/"));
      const batch = [!keys, ...all.flatMap((key) => [key, localStorage.getItem(key)])];
      const transaction = database.transaction("journal", "readwrite", { durability: "strict" });
      const store = transaction.objectStore("journal");
      if (!keys) store.clear();
      store.put(batch, number);
      store.put([number, since, Date.now()], 0);
      // It need not wait for the page, which may be about to go.
      transaction.commit?.();
      return new Promise((resolve, reject) => {
        transaction.oncomplete = resolve;
        transaction.onabort = () => reject(transaction.error);
      });
    },
  };
})();
