// Reports a WebAssembly trap, which would otherwise freeze the page without a word. A panic shows
// its own banner first: see crates/ui/src/platform/crash_journal.rs. After any other trap the module's
// memory cannot be trusted, so this banner uses none of it.
(() => {
  /** @type {(parent: Element, tag: string, text: string) => HTMLElement} */
  const add = (parent, tag, text) => {
    const child = parent.appendChild(document.createElement(tag));
    child.textContent = text;
    return child;
  };
  /** @param {unknown} cause */
  const report = (cause) => {
    if (!(cause instanceof WebAssembly.RuntimeError) || document.querySelector(".bug")) return;
    document.querySelectorAll("#app, #tool").forEach((root) => root.setAttribute("inert", ""));
    const banner = document.createElement("div");
    banner.className = "bug";
    banner.setAttribute("role", "alert");
    const text = add(banner, "p", "");
    add(text, "strong", "The browser stopped the engine.");
    add(text, "code", cause.message);
    add(text, "span", "Load the page again to continue with your saved bank.");
    const reload = add(banner, "button", "Load the page again");
    reload.className = "primary";
    reload.addEventListener("click", () => location.reload());
    document.body.prepend(banner);
    reload.focus();
  };
  addEventListener("error", (event) => report(event.error));
  addEventListener("unhandledrejection", (event) => report(event.reason));
})();
