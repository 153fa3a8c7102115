// Starts a worker that searches for a failure or counts attacks. See crates/ui/src/platform/worker.rs.
window.raftbankSearch = (module, entry, request, listener, otherGlue) => {
  // Both builds of the page preload wasm-bindgen's glue, under a name with its digest.
  const glue = otherGlue ?? /** @type {HTMLLinkElement} */ (document.querySelector("link[rel=modulepreload]")).href;
  const worker = new Worker("search-worker.js", { type: "module" });
  worker.onmessage = ({ data }) => listener(data);
  worker.onerror = (event) => {
    event.preventDefault();
    listener(null);
  };
  const terminate = () => {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
  };
  try {
    worker.postMessage({ glue, module, entry, request });
  } catch (error) {
    terminate();
    throw error;
  }
  return terminate;
};
