// Says that the engine is loading, and, if it cannot start, says so instead of staying blank.
(() => {
  const status = document.getElementById("boot-status");
  const details = document.getElementById("boot-error");
  if (!status || !details) return;
  status.textContent = "Opening the bank…";
  /** @param {Event & { reason?: unknown, error?: unknown, message?: string }} event */
  const fail = (event) => {
    if (event.target instanceof HTMLLinkElement) return; // The page can live without an icon.
    const cause = event.reason ?? event.error ?? event.message;
    status.setAttribute("role", "alert");
    status.textContent =
      "The bank could not open. Load the page again; it needs Chrome 117, Firefox 126, Safari 16.4 " +
      "or later, and a web server (opened as a file it cannot start).";
    details.hidden = false;
    details.textContent = String(cause ?? "A part of the page could not be loaded.");
  };
  const failures = ["error", "unhandledrejection"];
  // Capturing, since a script that fails to load tells only itself.
  failures.forEach((name) => addEventListener(name, fail, true));
  addEventListener("TrunkApplicationStarted", () =>
    failures.forEach((name) => removeEventListener(name, fail, true)));
})();
