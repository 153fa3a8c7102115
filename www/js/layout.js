// Names the window's layout in attributes of the root element, before anything is drawn. The boot
// frame, the stylesheets and Rust read these attributes, and do not ask for the window's size.
// The top of layout.css sums them up.
(() => {
  /** @param {string} query */
  const is = (query) => matchMedia(query).matches;

  /** Wide enough for two views side by side, or so narrow that controls are made for a finger. */
  function width() {
    if (is("(max-width: 48rem)")) return "narrow";
    return is("(min-width: 100rem)") ? "wide" : "medium";
  }

  /** Only a phone tells all four apart. For a laptop, `room` is enough. */
  function height() {
    if (is("(height < 40rem)")) return "tiny";
    if (is("(max-height: 45rem)")) return "short";
    return is("(max-height: 50rem)") ? "low" : "tall";
  }

  /** The grid of the page. See layout.css. */
  function layout() {
    // A phone on its side, or a laptop at 200% zoom.
    if (is("(min-width: 35rem) and (max-height: 35rem)")) return "landscape";
    if (width() === "narrow") return "phone";
    const isTablet = is("(max-width: 68rem) and (min-height: 60rem) and (orientation: portrait)");
    return isTablet ? "tablet" : "laptop";
  }

  /** How much the sidebar can show at once. */
  function room() {
    if (["phone", "landscape"].includes(layout())) return "tight";
    return height() === "tall" ? "ample" : "low";
  }

  function name() {
    const names = { layout: layout(), room: room(), width: width(), height: height() };
    Object.assign(document.documentElement.dataset, names);
  }

  name();
  // The page's own listener comes later, so it finds the new names.
  addEventListener("resize", name);
})();
