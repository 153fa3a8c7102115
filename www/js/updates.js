// Lets the page open without a network, and tells it of a newer version: see worker.js. In a
// frame of another page nothing is kept, and `trunk serve` loads the page anew by itself.
addEventListener("TrunkApplicationStarted", async () => {
  // A sandboxed frame has no origin, and there even reading `serviceWorker` throws.
  if (window.origin === "null") return;
  const workers = navigator.serviceWorker;
  const reloads = [...document.scripts].some((it) => it.text.includes(".well-known/" + "trunk/ws"));
  if (!workers || reloads || /[#&]view=embed/.test(location.hash)) return;
  /** @param {string} what */
  const ask = (what) => workers.ready.then((it) => it.active?.postMessage(what));
  let offered = false;
  const askForNewer = () => (document.hidden ? undefined : ask("is there a newer version?"));
  workers.addEventListener("message", ({ data }) => {
    if (data === "there is" && !offered) {
      offered = true;
      dispatchEvent(new Event("raftbank-new-version"));
    }
    if (data === "load it") location.reload();
  });
  addEventListener("raftbank-load-new-version", () => ask("show it"));
  addEventListener("raftbank-tools-loaded", () => ask("keep the tools"));
  document.addEventListener("visibilitychange", askForNewer);
  // A browser that does not allow it opens the page from the server each time.
  await workers.register("worker.js").then(askForNewer, () => {});
});
