// The picture as it was when the page was left takes the still's place, and goes when the page is there.
(() => {
  const KEY = "raftbank-still";
  const boot = document.getElementById("boot");
  const app = document.getElementById("app");
  if (!boot || !app) return;
  /** @param {string} picture */
  const show = (picture) => boot.querySelectorAll(".diagram-pane").forEach((it) => (it.innerHTML = picture));
  const page = new MutationObserver(() => {
    if (!app.firstElementChild) return; // The first picture waits for the journal.
    page.disconnect();
    boot.remove();
  });
  page.observe(app, { childList: true });
  // What an address asks for is not what was left, and a frame in another page keeps nothing.
  if (/[#&](run|lesson|view)=/.test(location.hash)) return show("");
  try {
    const picture = localStorage.getItem(KEY);
    // Releases up to 0.3.0 drew another picture, which would get wrong styles.
    if (picture === "" || picture?.includes('class="tray')) show(picture);
  } catch {
    // A browser that keeps nothing shows a new bank.
  }
  addEventListener("pagehide", () => {
    if (document.documentElement.dataset.readOnly) return;
    const picture = /** @type {Element | undefined} */ (document.getElementById("picture")?.cloneNode(true));
    // Messages in flight do not survive a reload, and names are for what can be pressed.
    for (const name of ["motion", "terms", "numbers", "labels"]) {
      picture?.querySelector(`[data-layer="${name}"]`)?.replaceChildren();
    }
    const still = picture?.outerHTML.replace(/ (id|role|tabindex|(aria|data)-[a-z]+)="[^"]*"/g, "");
    try {
      localStorage.setItem(KEY, still ?? "");
    } catch {
      // The one before stays.
    }
  });
})();
