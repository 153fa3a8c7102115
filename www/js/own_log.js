// Keeps the log of somebody's own Raft until another takes its place: see src/ui/own_raft.
window.raftbankOwnLog = (() => {
  const { result, connect } = window.raftbankIndexedDb;
  /** @param {IDBTransactionMode} mode */
  const store = async (mode) =>
    (await connect("raftbank-own-log", "log")).transaction("log", mode).objectStore("log");
  return {
    read: async () => result((await store("readonly")).get(0)),
    // Without a file it forgets the one that it has. What is too large is refused when all is written.
    write: async (file) => {
      const log = await store("readwrite");
      const written = new Promise((resolve, reject) => {
        log.transaction.oncomplete = resolve;
        log.transaction.onabort = () => reject(log.transaction.error);
      });
      if (file) log.put(file, 0);
      else log.clear();
      return written;
    },
  };
})();
