// IndexedDB's requests as promises.
window.raftbankIndexedDb = {
  result: (request) => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  }),

  async connect(database, store) {
    const request = indexedDB.open(database);
    request.onupgradeneeded = () => request.result.createObjectStore(store);
    return window.raftbankIndexedDb.result(request);
  },
};
